//! The entries of the catalogue that are written as scripts. Each has a folder with its script, its scenarios, an
//! `about.rs` and a `sentences.rs`. They all run on the engine of the protocol `script`, which gets their text as its
//! setting.
//!
//! So they add no compiled code, and their links hold only a name.

mod sentence;

use crate::script::PROTOCOL as SCRIPT;
use netsplit_common::any::{AnyProtocol, Obstacle, Outset};
use netsplit_common::start::{Form, Given, Review, Unfit, WrongCell};
use netsplit_common::{About, Bug, Cast, Impossible, Invariant, OpForm, Role, Sandbox, TimerAction, Words, words};
use netsplit_parts::later;
use sentence::{Sentence, narrated};
use serde_json::{Value as Json, json};
use std::sync::LazyLock;

/// What a script cannot say about itself.
#[derive(Debug)]
pub struct System {
    /// Its name in files and links. Its folder has the same, with `_` for `-`.
    pub name: &'static str,
    /// Its name for people.
    pub title: Words,
    /// What it does, in a sentence.
    pub summary: Words,
    /// The paper, with year.
    pub source: &'static str,
    /// The script.
    pub script: &'static str,
    /// The Chinese for its roles, requests, timers, shown variables, and the fields of messages.
    pub labels: &'static [Words],
    /// As [`About::scenarios`].
    pub scenarios: &'static [(&'static str, &'static str)],
    /// As [`About::best_scenarios`].
    pub best_scenarios: &'static [&'static str],
    /// The name of each bug, with its [rule](Bug::rule).
    pub rules: &'static [(&'static str, Words)],
    /// As [`About::timers`].
    pub timers: &'static [TimerAction],
    /// As [`About::sandbox`].
    pub sandbox: Sandbox,
    /// What is told when its lines run.
    pub(crate) sentences: &'static [Sentence],
}

/// A table of the start that changes a system's script, in place of the table of its `disk` variables.
pub(crate) struct OwnStart {
    form: fn(&Given) -> Form,
    /// The script for a table that is not empty.
    script: fn(&str, &Given) -> Result<String, WrongCell>,
}

macro_rules! systems {
    ($($folder:ident $(with $start:ident)?,)+) => {
        $(mod $folder {
            pub mod about;
            mod sentences;
            $(pub mod $start;)?
        })+

        static OWN_STARTS: &[(&System, OwnStart)] = &[$($((&$folder::about::SYSTEM, $folder::$start::START),)?)+];

        /// All of them, in the order of showing.
        pub static SYSTEMS: &[&System] = &[$(&$folder::about::SYSTEM),+];

        /// The same as entries of the catalogue. Their scripts are read when somebody first looks.
        pub static PROTOCOLS: LazyLock<Vec<AnyProtocol>> = LazyLock::new(|| vec![$({
            use $folder::about::SYSTEM;
            static ABOUT: LazyLock<About> = LazyLock::new(|| SYSTEM.about());
            AnyProtocol {
                about: &ABOUT,
                about_with: |settings| (SCRIPT.about_with)(SYSTEM.settings(settings)?).map(|_| &*ABOUT),
                start: |outset| (engine()?.start)(SYSTEM.outset(outset)?),
                refuses: |_| None,
                locals: Some(|outset| engine()?.locals.expect("scripts are explored")(SYSTEM.outset(outset)?)),
            }
        }),+]);
    };
}

systems! {
    mutual_exclusion,
    primary_backup,
    kafka_replication,
    chain_replication,
    spanner,
    chord with start,
    cache,
}

/// The protocol `script`, if the page has the code that plays it. Reading a script needs none of that.
fn engine() -> Result<&'static AnyProtocol, Obstacle> {
    later!(netsplit_script, || -> &'static AnyProtocol { &SCRIPT }).ok_or_else(Obstacle::not_loaded)
}

/// The one of this name.
pub fn find(name: &str) -> Option<&'static System> {
    SYSTEMS.iter().find(|system| system.name == name).copied()
}

impl System {
    fn about(&self) -> About {
        let own = match (SCRIPT.about_with)(json!({ "script": self.script })) {
            Ok(about) => about,
            Err(Obstacle::Impossible(it)) => {
                panic!("the script of {} has a mistake at {:?}: {it}", self.name, it.place)
            }
            Err(_) => unreachable!("a text is a script"),
        };
        let design = crate::design(self.script).expect("it was read above");
        let word = |name: &str, word: Words| {
            self.labels.iter().find(|label| label.en == name).map_or(word, |label| words(word.en, label.zh))
        };
        let roles = own.roles.iter().map(|role| Role { word: word(role.name, role.word), ..*role });
        let ops = own.ops.iter().map(|op| OpForm { word: word(op.name, op.word), ..*op });
        let invariants = own.invariants.iter().map(|invariant| Invariant { source: self.source, ..*invariant });
        let measures = own.measures.iter().map(|it| netsplit_common::Measure { word: word(it.name, it.word), ..*it });
        let rule = |bug: &Bug| self.rules.iter().find(|(name, _)| *name == bug.name).map(|(_, rule)| *rule);
        let bugs = own.bugs.iter().map(|bug| Bug { rule: rule(bug), ..*bug });
        About {
            name: self.name,
            title: self.title,
            summary: self.summary,
            source: self.source,
            roles: roles.collect::<Vec<_>>().leak(),
            ops: ops.collect::<Vec<_>>().leak(),
            invariants: invariants.collect::<Vec<_>>().leak(),
            measures: measures.collect::<Vec<_>>().leak(),
            lines: narrated(own.lines, &design, self.sentences).leak(),
            bugs: bugs.collect::<Vec<_>>().leak(),
            scenarios: self.scenarios,
            best_scenarios: self.best_scenarios,
            timers: self.timers,
            sandbox: self.sandbox,
            ..*own
        }
    }

    /// A scenario's settings, with the script among them.
    fn settings(&self, settings: Json) -> Result<Json, Obstacle> {
        let mut all = if let Json::Object(all) = settings { all } else { Default::default() };
        if let Some(name) = ["script", "exam"].into_iter().find(|name| all.contains_key(*name)) {
            let words = words("only the protocol \"script\" has this setting", "只有协议 \"script\" 才有此设置");
            return Err(Obstacle::Impossible(Impossible::new(name, words)));
        }
        all.insert("script".to_owned(), self.script.into());
        Ok(all.into())
    }

    fn outset<'a>(&self, outset: Outset<'a>) -> Result<Outset<'a>, Obstacle> {
        let mut settings = self.settings(outset.settings)?;
        let Some(own) = self.own_start().filter(|_| !outset.start.is_empty()) else {
            return Ok(Outset { settings, ..outset });
        };
        // A table of the system's own is written into the script, so the engine gets none.
        let script = (own.script)(self.script, &outset.start);
        settings["script"] = script.map_err(|cell| Obstacle::Impossible(Unfit::Cell(cell).into()))?.into();
        Ok(Outset { settings, start: Given::default(), ..outset })
    }

    fn own_start(&self) -> Option<&'static OwnStart> {
        OWN_STARTS.iter().find(|(system, _)| system.name == self.name).map(|(_, start)| start)
    }

    /// Reviews the table of the start.
    pub fn review(&self, settings: Json, given: &Given, cast: &Cast) -> Review {
        let Ok(settings) = self.settings(settings) else { return Review::default() };
        match self.own_start() {
            Some(own) => {
                let wrong = if given.is_empty() { None } else { (own.script)(self.script, given).err() };
                Review { form: (own.form)(given), wrong }
            }
            None => crate::script::review(settings, given, cast),
        }
    }
}
