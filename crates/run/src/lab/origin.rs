//! How a scenario names its lab, and where the site keeps its own.
//!
//! The site's labs have versions, so that a link keeps its task and levels. The address `lab/raft` means the current
//! version, and `lab/raft@1` the first. A scenario always says its version, except those of release a5d4e88, which had
//! the first.

use super::LabFile;
use super::diff::patched;
use crate::model::{Code, LabReference, Scenario};

/// What the addresses of the site's labs begin with.
pub const PREFIX: &str = "lab/";
/// The site's labs, in their order.
pub const NAMES: [&str; 10] = [
    "echo",
    "unique-ids",
    "broadcast",
    "partitions",
    "few-messages",
    "counter",
    "log",
    "transactions",
    "election",
    "raft",
];

const FIRST_VERSION: u32 = 1;
/// When you change the levels of a released lab, write `diff -U1 CHANGED RELEASED` for each lab to `www/labs/vN/NAME.diff` for this
/// number, and raise it.
const VERSION: u32 = 5;

/// A version of one of the site's labs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SiteLab {
    name: &'static str,
    version: u32,
}

impl SiteLab {
    /// The lab at an address, if that is one of the site's own.
    pub fn at(address: &str) -> Option<SiteLab> {
        SiteLab::read(address, VERSION)
    }

    fn read(text: &str, default_version: u32) -> Option<SiteLab> {
        let text = text.strip_prefix(PREFIX)?;
        let (name, version) = match text.split_once('@') {
            Some((name, version)) => (name, version.parse().ok()?),
            None => (text, default_version),
        };
        let name = NAMES.into_iter().find(|known| *known == name)?;
        (FIRST_VERSION..=VERSION).contains(&version).then_some(SiteLab { name, version })
    }

    /// The paths of its files in the site: the current version, and a diff for each step back.
    pub fn paths(self) -> Vec<String> {
        let diffs = (self.version..VERSION).rev().map(|version| format!("labs/v{version}/{}.diff", self.name));
        std::iter::once(format!("labs/{}.toml", self.name)).chain(diffs).collect()
    }

    /// The text of a lab, given those of its files. Nothing if they do not fit each other.
    pub fn text(files: &[String]) -> Option<String> {
        let (current, diffs) = files.split_first()?;
        diffs.iter().try_fold(current.clone(), |text, diff| patched(&text, diff))
    }

    /// The address of its current version.
    pub fn current_address(self) -> String {
        format!("{PREFIX}{}", self.name)
    }

    /// The address of the lab after it.
    pub fn next_address(self) -> Option<String> {
        NAMES.iter().skip_while(|name| **name != self.name).nth(1).map(|next| format!("{PREFIX}{next}"))
    }

    /// Whether it is the lab of release a5d4e88.
    pub fn is_first_version(self) -> bool {
        self.version == FIRST_VERSION
    }

    fn versioned_address(self) -> String {
        format!("{PREFIX}{}@{}", self.name, self.version)
    }

    /// Its address, which names the version only if that is an earlier one.
    pub fn shortest_address(self) -> String {
        if self.version == VERSION { self.current_address() } else { self.versioned_address() }
    }
}

impl LabFile {
    /// The address of the current version, if this is an earlier one of the site's.
    pub fn newer_address(&self) -> Option<String> {
        SiteLab::at(self.address.as_ref()?).filter(|lab| lab.version < VERSION).map(SiteLab::current_address)
    }
}

/// Where a scenario's lab is.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Origin<'s> {
    /// At an address of the page, such as `lab/echo` or `file/week3/mine.toml`.
    Address(String),
    /// In the scenario: this is its file.
    Text(&'s str),
}

/// The lab that a scenario belongs to.
pub fn origin(scenario: &Scenario) -> Option<Origin<'_>> {
    Some(match scenario.program()?.lab.as_ref()? {
        LabReference::Address(address) => match SiteLab::read(address, FIRST_VERSION) {
            Some(lab) => Origin::Address(lab.shortest_address()),
            None => Origin::Address(address.clone()),
        },
        LabReference::File(text) => Origin::Text(text),
    })
}

/// The same scenario as a test of the lab at an address. Without an address, it holds the lab's file.
pub(super) fn with_origin(mut scenario: Scenario, address: Option<&str>, written: &str) -> Scenario {
    let lab = match address {
        Some(address) => {
            LabReference::Address(SiteLab::at(address).map_or_else(|| address.to_owned(), SiteLab::versioned_address))
        }
        None => LabReference::File(format!("{}\n", written.trim_end())),
    };
    if let Code::Program(program) = &mut scenario.code {
        program.lab = Some(lab);
    }
    scenario
}
