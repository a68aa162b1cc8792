//! Interactive theory pages. A page shows two or three runs side by side, applies the user's interventions to all of
//! them, and has counters and goals.
//!
//! A page is data (`pages.rs`): its scenario files, what is counted in each run, what can be done to all runs at once,
//! and the goal. A `Game` keeps the runs at the same moment, and decides by the counts whether the goal is reached.
//! `texts/pictures.toml` directs the pictures. Where people deliver the messages themselves (`schedule.rs`),
//! `valency.rs` finds the decisions that are still possible. It uses other random numbers than the run, because an
//! adversary must not know the coins to come.

mod counts;
mod game;
mod pages;
pub(crate) mod pictures;
mod schedule;
mod texts;
mod valency;

pub use counts::{Count, CountUnit, Counted, figure};
pub use game::{Act, Game};
pub use pages::PAGES;
pub use pictures::{request_times, show_of, wrong_nodes};
pub use schedule::{Choice, Schedule, Scheduler};
pub use texts::text;
pub use valency::{Configuration, Memory, Reach, ValencySearch};

use netsplit_protocols::Words;
use netsplit_run::model::Scenario;
use netsplit_run::tree::Tree;
use netsplit_sim::{Intervention, Manner};
/// A page.
pub struct Page {
    /// Its name in the address: `cap`.
    pub name: &'static str,
    /// Its name for people...
    pub title: Words,
    /// ...and in a few letters.
    pub short: Words,
    /// Where its theorem is from.
    pub source: &'static str,
    /// The names of the runs' scenario files (texts.rs). They end at the same time and have the same pace.
    pub runs: &'static [&'static str],
    /// Other set-ups of the same runs to choose from, the usual one first; none if there is only that.
    pub variants: &'static [Variant],
    /// What is counted of each run.
    pub counts: &'static [Count],
    /// What can be done at the push of a button, to all runs at once.
    pub deeds: &'static [Deed],
    /// Which runs, the first ones, wait for somebody to deliver their messages, and how they are decided.
    pub schedule: Option<(usize, Schedule)>,
    /// What the chosen nodes, if they are clients, can be made to ask.
    pub asks: &'static [Ask],
    /// How nodes may be made to lie.
    pub lies: &'static [Manner],
    /// What there is to be achieved, one after the other.
    pub goals: &'static [Goal],
    /// What the score is: a count, and of which run.
    pub score: (usize, Count),
}

/// No two pages have the same name.
impl PartialEq for Page {
    fn eq(&self, other: &Page) -> bool {
        self.name == other.name
    }
}
impl Eq for Page {}

impl std::fmt::Debug for Page {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.name)
    }
}

impl Page {
    /// What it invites people to do.
    pub fn invitation(&self) -> Words {
        self.words(0)
    }
    /// Why it comes out as it does: the theorem.
    pub fn reason(&self) -> Words {
        self.words(2)
    }
    /// Two lines of its text, the second in Chinese.
    fn words(&self, line: usize) -> Words {
        let mut lines = text(&format!("{}.txt", self.name)).lines().skip(line);
        let mut next = || lines.next().unwrap_or_default();
        Words { en: next(), zh: next() }
    }
}

/// Another set-up of a page's runs.
pub struct Variant {
    /// What it is called.
    pub title: Words,
    /// What it changes about a scenario.
    pub change: fn(&mut Scenario),
}

/// Something to do to all runs at once.
pub struct Deed {
    /// What it is called.
    pub title: Words,
    /// What is done.
    pub what: fn() -> Intervention<Tree>,
}

/// Something for a client to ask.
pub struct Ask {
    /// What it is called.
    pub title: Words,
    /// The operation, the so-manieth.
    pub op: fn(u64) -> Tree,
}

/// Something to achieve.
pub struct Goal {
    /// In words.
    pub what: Words,
    /// It is achieved when all of these hold.
    pub when: &'static [Holds],
}

/// What can hold of the runs as they stand; runs are named by their places.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Holds {
    /// A run's figure is so high at least...
    AtLeast(usize, Count, u64),
    /// ...or so high at most.
    AtMost(usize, Count, u64),
    /// The first run's figure is higher than the second's, by so much at least.
    Ahead((usize, Count), (usize, Count), u64),
}

/// The page of that name.
pub fn find(name: &str) -> Option<&'static Page> {
    PAGES.iter().find(|page| page.name == name)
}
