//! The path of a file that the site's owner has put beside the page (docs/teaching.md). An address that names one may come from
//! anybody, so it can lead only into the site's own folder.

use super::AddressError;
use netsplit_run::Scenario;
use netsplit_run::link::without_punctuation;
use netsplit_text::{Bilingual, Localise, told};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// What the addresses of these files begin with, and the names of their scenarios.
const PREFIX: &str = "file/";
const TOML: &str = ".toml";
const SCRIPT: &str = ".script";
/// A scenario's name has at most so many bytes.
const LONGEST_NAME: usize = 100;
/// What JavaScript's `encodeURIComponent` escapes, but for `/`. Progress is stored under the result, so it must not change.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'/')
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'!')
    .remove(b'~')
    .remove(b'*')
    .remove(b'\'')
    .remove(b'(')
    .remove(b')');

/// The path of a file below the site's folder, without percent-encoding.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SitePath(String);

impl SitePath {
    /// A path as people write it.
    ///
    /// # Errors
    /// A browser or a host could take it for a way out of the folder, even after decoding it once more.
    pub fn new(path: &str) -> Result<SitePath, AddressError> {
        let is_special = |c: char| c.is_control() || "\\:?#%".contains(c);
        let is_name =
            |name: &str| !name.trim().is_empty() && !name.trim().starts_with('.') && !name.contains(is_special);
        if path.split('/').all(is_name) {
            Ok(SitePath(path.to_owned()))
        } else {
            Err(AddressError::Path(path.to_owned()))
        }
    }

    /// The file and the step, from 0, that a fragment names. Nothing if it is of another kind.
    pub(super) fn parse(fragment: &str) -> Option<Result<(SitePath, usize), AddressError>> {
        let written = fragment.strip_prefix(PREFIX)?;
        // A name may end with any sign. Only after an ending or a step is that a sentence's punctuation.
        let bare = without_punctuation(written);
        let (folder, name) = bare.rsplit_once('/').unwrap_or(("", bare));
        let path = if name.contains('.') || folder.ends_with(TOML) { bare } else { written };
        let with_step = path.rsplit_once('/').filter(|(file, _)| file.ends_with(TOML));
        let (path, step) =
            with_step.and_then(|(file, step)| Some((file, step.parse().ok()?))).unwrap_or((path, 1_usize));
        let decoded = percent_decode_str(path).decode_utf8().unwrap_or(path.into());
        Some(SitePath::new(&decoded).map(|path| (path, step.saturating_sub(1))))
    }

    /// Whether the name of a scenario, or the key under which a lab is kept, says that it comes from such a file.
    pub fn is_in_name(name: &str) -> bool {
        name.starts_with(PREFIX)
    }
    /// The file that a scenario's name stands for, if it stands for one.
    pub fn of_scenario(scenario: &Scenario) -> Option<SitePath> {
        SitePath::new(&format!("{}{TOML}", scenario.name.strip_prefix(PREFIX)?)).ok()
    }
    /// The name that leads from this file's scenario back to it. Nothing if it would be too long, or the file is a script.
    pub fn scenario_name(&self) -> Option<String> {
        Some(format!("{PREFIX}{}", self.0.strip_suffix(TOML)?)).filter(|name| name.len() <= LONGEST_NAME)
    }
    /// The address by which a scenario names the lab in this file. It has no percent-encoding.
    pub fn lab_address(&self) -> String {
        format!("{PREFIX}{}", self.0)
    }

    /// The file that this one names.
    ///
    /// # Errors
    /// As [`SitePath::new`].
    pub fn beside(&self, other: &str) -> Result<SitePath, AddressError> {
        let folder = self.0.rfind('/').map_or("", |at| &self.0[..=at]);
        SitePath::new(&format!("{folder}{}", other.strip_prefix("./").unwrap_or(other)))
    }

    /// The path as people write it.
    pub fn as_str(&self) -> &str {
        &self.0
    }
    /// The same with percent-encoding.
    pub fn encoded(&self) -> String {
        utf8_percent_encode(&self.0, ESCAPED).to_string()
    }
    pub(super) fn fragment(&self) -> String {
        format!("{PREFIX}{}", self.encoded())
    }
    /// The file's own name.
    pub fn file_name(&self) -> &str {
        self.0.rsplit('/').next().unwrap_or_default()
    }
    /// Whether it is a script.
    pub fn is_script(&self) -> bool {
        self.0.ends_with(SCRIPT)
    }
    /// Whether it is a scenario, a lesson, a lab, a course or a script.
    pub fn is_text(&self) -> bool {
        self.0.ends_with(TOML) || self.is_script()
    }

    /// An error that names the file.
    pub fn error(&self, what: impl Localise) -> Bilingual {
        let what = what.localise();
        told!([what], "{}: {what}", "{}：{what}", self.0)
    }
}
