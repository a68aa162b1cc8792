//! A lab as data: a task, a first version in JavaScript, and levels of tests that any program can take (docs/labs.md).
//!
//! A scenario holds its JavaScript and names its lab in settings of the protocol. So links, finds and shrunk runs keep
//! both without another format. The source decides, and the program's digest is computed from it. The library travels
//! in the link too, so a later library changes no stored run.

mod aim;
mod diff;
mod exam;
mod level;
mod origin;

pub use aim::Aim;
pub use level::{Cost, Costs, Level, costs};
pub use origin::{NAMES, Origin, PREFIX, SiteLab, origin};

use crate::model::{Prose, Scenario};
use crate::program::{self, Digest, held};
use netsplit_maelstrom::Test;
use netsplit_program::javascript::bundle;
use netsplit_text::Bilingual;

/// The main file of every node that is written in a lab.
pub const MAIN: &str = "node.mjs";
/// Each seed of a grade has so many seeds of tests to itself. No lab has more tests.
const SEEDS: u64 = 10_000;

/// A lab. Its Chinese is the English where nobody has translated it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LabFile {
    /// The file's text.
    pub written: String,
    /// Where the page finds it. Without one, its scenarios hold the whole file.
    pub address: Option<String>,
    /// What it is called.
    pub title: Bilingual,
    /// A sentence for lists.
    pub about: Bilingual,
    /// The task, as Markdown.
    pub text: Bilingual,
    /// A sequence diagram; may be empty.
    pub picture: Bilingual<Vec<Stroke>>,
    /// Markdown, from a nudge to nearly the code.
    pub hints: Vec<Bilingual>,
    /// The code that students begin with.
    pub first_version: String,
    /// The name of the file of the lab before it, without `.toml`.
    pub after: Option<String>,
    /// At least one.
    pub levels: Vec<Level>,
    /// Decides the seeds of its tests. It is 0, unless a teacher grades with another.
    pub seed: u32,
}

/// A line of a sequence diagram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stroke {
    /// The sender, or the participant that a note is about.
    pub from: String,
    /// The receiver; nothing for a note.
    pub to: Option<String>,
    /// Whether the message does not arrive.
    pub is_lost: bool,
    /// The message or the note.
    pub label: String,
}

impl LabFile {
    /// The address of the lab before it.
    pub fn address_before(&self) -> Option<String> {
        let (folder, file) = self.address.as_ref()?.rsplit_once('/')?;
        Some(format!("{folder}/{}{}", self.after.as_ref()?, if file.ends_with(".toml") { ".toml" } else { "" }))
    }

    /// The number of a level's first test. Tests are counted from 0 through all levels.
    pub fn first_test(&self, level: usize) -> usize {
        self.levels.iter().take(level).map(|level| level.runs).sum()
    }

    /// The level of a test, and its number within that.
    pub fn level_of(&self, test: usize) -> (&Level, usize) {
        let level = (1..self.levels.len()).take_while(|level| self.first_test(*level) <= test).count();
        (&self.levels[level], test - self.first_test(level))
    }

    /// The level that a run is a test of, by its seed. Nothing if it has other requests, as a shrunk run has.
    pub fn level_of_run(&self, scenario: &Scenario) -> Option<&Level> {
        let (level, _) = self.level_of((scenario.seed % SEEDS).checked_sub(1)? as usize);
        let shape = |test: &Test| (test.workload, test.time_limit, test.period);
        (shape(&program::test_of(scenario)?) == shape(&level.options.test)).then_some(level)
    }

    /// The seed of a test.
    pub fn seed_of(&self, test: usize) -> u64 {
        u64::from(self.seed) * SEEDS + test as u64 + 1
    }

    /// A test of a program that was added.
    ///
    /// # Errors
    /// The level's options are impossible.
    pub fn test(&self, test: usize, name: &str, digest: Digest) -> Result<Scenario, Bilingual> {
        let (level, nth) = self.level_of(test);
        let scenario = level.scenario(nth, self.seed_of(test), name, digest)?;
        Ok(origin::with_origin(self.with_prose(scenario), self.address.as_deref(), &self.written))
    }

    /// A test of this text as the node's main file. Its program is added.
    ///
    /// # Errors
    /// As for [`LabFile::test`] and [`held::with_source`].
    pub fn test_of_source(&self, test: usize, source: &str) -> Result<Scenario, Bilingual> {
        let empty = bundle(MAIN, String::new(), |_| None)?;
        held::with_source(&self.test(test, MAIN, Digest::of(&empty))?, source)
    }

    /// The same scenario under the lab's title.
    #[must_use]
    pub fn with_prose(&self, scenario: Scenario) -> Scenario {
        let prose = |title: &String, about: &String| Prose { title: title.clone(), watch: about.clone() };
        let prose_zh = Some(prose(&self.title.zh, &self.about.zh));
        Scenario { prose: prose(&self.title.en, &self.about.en), prose_zh, ..scenario }
    }
}
