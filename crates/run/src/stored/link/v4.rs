//! Link format, version 4: a link of version 3 whose script is one of ours with a few edits. FROZEN, like version 1.
//!
//! The link names our script by its checksum, so it means the same text in every release.

use super::checksum::crc32;
use super::error::{Damage, LinkError};
use super::v1::Few;
use super::{Link as FullLink, v2};
use crate::edits::edits;
use crate::{catalogue, gallery};
use netsplit_protocols::script::systems::{self, SYSTEMS};
use serde::{Deserialize, Serialize};

/// The earlier texts of our scripts that links may name. Before you change a script, copy its text into a file beside this one,
/// and include that here. `tests/stored/scripts` fails until you have.
const EARLIER_SCRIPTS: &[&str] = &[];

const MOST_EDITS: usize = 1_000;

#[derive(Serialize, Deserialize)]
pub(super) struct Link {
    /// Its script is empty.
    run: v2::Link,
    /// The CRC-32 of the script that was edited.
    original: [u8; 4],
    edits: Few<WireEdit, MOST_EDITS>,
}

/// Keeps so many lines of the original, leaves out so many, and adds a text in their place.
#[derive(Serialize, Deserialize)]
struct WireEdit {
    kept: u32,
    removed: u32,
    added: String,
}

impl Link {
    /// Nothing unless the scenario began as one of our scripts, and its edits give exactly its text.
    pub fn of(link: &FullLink) -> Option<Link> {
        let script = link.scenario.script()?;
        let original = script_of(&link.scenario.name)?;
        let (mut wire, mut next_line) = (Vec::new(), 1);
        for edit in edits(&ended(&original), &ended(script)) {
            let added = edit.now.iter().flat_map(|line| [line, "\n"]).collect();
            wire.push(WireEdit { kept: edit.line - next_line, removed: edit.was.len() as u32, added });
            next_line = edit.line + edit.now.len() as u32;
        }
        // Edits know nothing of carriage returns.
        if wire.len() > MOST_EDITS || edited(&original, &wire)? != script {
            return None;
        }
        let run = v2::Link::from(&FullLink { scenario: link.scenario.clone().with_script(""), ..link.clone() });
        Some(Link { run, original: checksum(&original), edits: Few(wire) })
    }

    /// The same link with its whole script.
    pub fn unpack(mut self) -> Result<v2::Link, LinkError> {
        let original = scripts().find(|script| checksum(script) == self.original).ok_or(LinkError::NewerScript)?;
        let script = edited(&original, &self.edits.0).ok_or(LinkError::Damaged(Damage::Content))?;
        self.run.set_script(script);
        Ok(self.run)
    }
}

/// The full names of the scenarios whose scripts are protocols in Rust, too.
fn textbooks() -> impl Iterator<Item = &'static str> {
    catalogue::protocols().iter().filter_map(|about| about.textbook_script)
}

/// Our script that a scenario of this name began with.
fn script_of(name: &str) -> Option<String> {
    if textbooks().any(|textbook| textbook == name) {
        return Some(gallery::find(name)?.script()?.to_owned());
    }
    Some(systems::find(name.split('/').next()?)?.script.to_owned())
}

/// All scripts that a link can name.
fn scripts() -> impl Iterator<Item = String> {
    let current = SYSTEMS.iter().map(|system| system.name).chain(textbooks()).filter_map(script_of);
    current.chain(EARLIER_SCRIPTS.iter().map(|script| (*script).to_owned()))
}

fn checksum(script: &str) -> [u8; 4] {
    crc32(script.as_bytes()).to_le_bytes()
}

/// A text with a further line feed. Its last line then has one in any case, and a missing one is an edit like any other.
fn ended(text: &str) -> String {
    format!("{text}\n")
}

/// Nothing if the original has too few lines for the edits.
fn edited(original: &str, edits: &[WireEdit]) -> Option<String> {
    let original = ended(original);
    let (mut lines, mut text) = (original.split_inclusive('\n'), String::new());
    for WireEdit { kept, removed, added } in edits {
        for _ in 0..*kept {
            text += lines.next()?;
        }
        for _ in 0..*removed {
            lines.next()?;
        }
        text += added;
    }
    text.extend(lines);
    text.pop()?;
    Some(text)
}
