//! The lab that the code in the editor belongs to. A scenario names it or holds it, so a link leads back to its task and levels.

use crate::app::browser::load::Load;
use crate::app::browser::site_files;
use crate::app::state::editor::code::key_of;
use crate::locale::ErrorMessage;
use netsplit_run::lab::{LabFile, Origin, SiteLab};
use netsplit_run::{Scenario, lab};
use netsplit_teaching::address::{Address, SitePath};
use netsplit_text::told;

type Loaded = Result<LabFile, ErrorMessage>;

/// A lab, as far as it is loaded.
#[derive(Default)]
pub(crate) struct OpenLab {
    /// Tells it from other labs and from its other versions; nothing if no lab is open.
    key: Option<String>,
    /// Nothing for a lab that its link holds.
    address: Option<Address>,
    loading: Load<Loaded>,
    loaded: Option<Loaded>,
    /// So many of its hints are open.
    pub hints: usize,
}

impl OpenLab {
    /// Turns to the lab of the scenario in the editor, if it has one.
    pub fn follow(&mut self, opened: Option<&Scenario>) {
        let key = opened.and_then(versioned_key);
        if key == self.key {
            return;
        }
        *self = OpenLab { key, address: opened.and_then(address_of), ..OpenLab::default() };
        match opened.and_then(lab::origin) {
            Some(Origin::Text(text)) => self.loaded = Some(LabFile::read(text, None).map_err(ErrorMessage::from)),
            Some(Origin::Address(address)) => self.loading = Load::start(load_named(address)),
            None => {}
        }
    }
    /// Takes a lab that is about to open, and need not be loaded again.
    pub fn take(&mut self, lab: LabFile, first_test: &Scenario) {
        let (key, address) = (versioned_key(first_test), address_of(first_test));
        *self = OpenLab { key, address, loaded: Some(Ok(lab)), ..OpenLab::default() };
    }
    /// Takes the file if it has come; true if so.
    pub fn listen(&mut self) -> bool {
        self.loading.take().map(|loaded| self.loaded = Some(loaded)).is_some()
    }

    /// Its key, if a lab is open, loaded or not.
    pub fn key(&self) -> Option<&str> {
        self.key.as_deref()
    }
    /// Where it is.
    pub fn address(&self) -> Option<&Address> {
        self.address.as_ref()
    }
    /// The lab, once it is loaded.
    pub fn file(&self) -> Option<&LabFile> {
        self.loaded.as_ref()?.as_ref().ok()
    }
    /// Why it could not be loaded.
    pub fn error(&self) -> Option<&ErrorMessage> {
        self.loaded.as_ref()?.as_ref().err()
    }
    /// The address of the site's next lab.
    pub fn next(&self) -> Option<String> {
        SiteLab::at(self.key()?)?.next_address()
    }
}

fn versioned_key(scenario: &Scenario) -> Option<String> {
    Some(match lab::origin(scenario)? {
        Origin::Address(address) => address,
        Origin::Text(_) => key_of(scenario),
    })
}

fn address_of(scenario: &Scenario) -> Option<Address> {
    let Origin::Address(address) = lab::origin(scenario)? else { return None };
    Some(Address::parse(&address).ok()?.0)
}

/// The lab at an address that a scenario or another lab names.
pub(crate) async fn load_named(address: String) -> Loaded {
    load(&Address::parse(&address)?.0).await
}

/// The lab at an address: one of the site's, or a file beside the page.
pub(crate) async fn load(address: &Address) -> Loaded {
    let lab = match address {
        Address::Lab(lab) => lab,
        Address::File(path) => return of_file(path, &site_files::text(path).await?),
        _ => return Err(told!("{address} is no lab.", "{address} 不是实验。").into()),
    };
    let mut files = Vec::new();
    for path in lab.paths() {
        files.push(site_files::built_in_text(&path).await?);
    }
    let misfit = || site_files::outdated(told!("the lab's files do not fit each other", "实验的各个文件互不匹配"));
    LabFile::read(&SiteLab::text(&files).ok_or_else(misfit)?, Some(&address.to_string())).map_err(site_files::outdated)
}

/// The lab of a file beside the page with this text.
pub(crate) fn of_file(path: &SitePath, text: &str) -> Loaded {
    Ok(LabFile::read(text, Some(&path.lab_address())).map_err(|error| path.error(error))?)
}
