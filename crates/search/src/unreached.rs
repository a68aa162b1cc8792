//! How far a search looked: the lines and branches of the protocol that none of its runs reached.

use crate::hunt::Covered;
use netsplit_protocols::{Line, Words};
use netsplit_run::{Capabilities, Scenario, check, script};
use netsplit_sim::trace::Trace;
use netsplit_sim::{Bilingual, EventId, Localise, told};
use std::sync::atomic::{AtomicBool, Ordering};

/// What never ran, in the order of the text.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Unreached {
    /// Whether the protocol reports the lines that run. If not, nothing is known.
    pub has_lines: bool,
    /// The lines that never ran.
    pub lines: Vec<Place>,
    /// The outcomes that conditions of a script never had, on lines that ran.
    pub branches: Vec<Place>,
}

/// A line, or one outcome of a condition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Place {
    /// Its line in the script, from 1. Pseudo-code has no numbers.
    pub line: Option<u32>,
    /// The heading that pseudo-code stands under.
    pub heading: Option<Words>,
    /// The statement or the condition.
    pub text: Bilingual,
    /// The outcome, if it is a condition.
    pub outcome: Option<bool>,
}

impl Localise for Place {
    fn localise(&self) -> Bilingual {
        let text = &self.text;
        let what = match self.outcome {
            None => text.clone(),
            Some(true) => told!([text], "`{text}` was never true", "`{text}` 从未为真"),
            Some(false) => told!([text], "`{text}` was never false", "`{text}` 从未为假"),
        };
        match (self.line, self.heading.map(owned)) {
            (Some(line), _) => told!([what], "line {line} of the script: {what}", "脚本第 {line} 行：{what}"),
            (None, Some(heading)) => told!([heading, what], "{heading}: {what}", "{heading}：{what}"),
            (None, None) => what,
        }
    }
}

fn owned(words: Words) -> Bilingual {
    Bilingual { en: words.en.trim().to_owned(), zh: words.chinese().trim().to_owned() }
}

impl Unreached {
    /// What a search of a scenario has not covered.
    pub fn of(scenario: &Scenario, covered: &Covered) -> Unreached {
        let Ok(about) = check::protocol(scenario) else { return Unreached::default() };
        if !Capabilities::of(scenario).has_coverage {
            return Unreached::default();
        }
        let places: Vec<Place> = match script::design(scenario) {
            Some(design) => {
                let ran = |step: u16| match step & Trace::BRANCH {
                    0 => covered.lines.contains(&step),
                    _ => covered.branches.contains(&(step & !Trace::BRANCH)),
                };
                let place = |script::SourceLine { row, text, outcome, .. }| Place {
                    line: Some(row),
                    heading: None,
                    text: Bilingual { en: text.clone(), zh: text },
                    outcome,
                };
                design.never_ran(ran).into_iter().map(place).collect()
            }
            None => {
                let place = |line: u16| {
                    let Line { block, text, .. } = about.lines[usize::from(line)];
                    Place { line: None, heading: Some(block), text: owned(text), outcome: None }
                };
                covered.lines_never_run(about).into_iter().map(place).collect()
            }
        };
        let (lines, branches) = places.into_iter().partition(|place| place.outcome.is_none());
        Unreached { has_lines: !about.lines.is_empty(), lines, branches }
    }
}

/// The lines and branches of whole runs, collected by any number of threads.
pub struct Reached(Vec<AtomicBool>);

impl Default for Reached {
    fn default() -> Reached {
        Reached((0..=u16::MAX).map(|_| AtomicBool::new(false)).collect())
    }
}

impl Reached {
    /// Adds a run.
    pub fn add(&self, trace: &Trace) {
        for step in (0..trace.len()).flat_map(|event| trace.path_of(EventId(event))) {
            let reached = &self.0[usize::from(step)];
            // Threads that only read do not slow each other down.
            if !reached.load(Ordering::Relaxed) {
                reached.store(true, Ordering::Relaxed);
            }
        }
    }

    /// The same as a hunt has it.
    pub fn covered(&self) -> Covered {
        Covered::of_path((0..=u16::MAX).filter(|step| self.0[usize::from(*step)].load(Ordering::Relaxed)))
    }
}

impl Covered {
    /// Of lines and branches that are numbered as in [`Trace::path_of`].
    pub(crate) fn of_path(path: impl Iterator<Item = u16>) -> Covered {
        let mut covered = Covered::default();
        for step in path {
            let set = if step & Trace::BRANCH == 0 { &mut covered.lines } else { &mut covered.branches };
            set.insert(step & !Trace::BRANCH);
        }
        covered
    }
}
