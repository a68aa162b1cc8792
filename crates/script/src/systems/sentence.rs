//! A system's own words for its events. They stand beside its script, so the script's text does not change with them.
//!
//! Of the lines that ran in an event, the one with the highest weight is told. A sentence must be true whenever its line
//! wins: with each bug, in each mode, and for late or duplicate messages. An `if` has run even if its condition was
//! false. So a guard may say "refuses" only if a weightier line always runs after the guard lets the message pass.
//!
//! Routine has weight 1, an arrival 2 or 3, and a decision up to 8. A line that sets `role` has 7 unless it is listed.

use crate::design::Design;
use crate::program::Handler;
use netsplit_common::about::{Line, Words, words};

/// What is told when a line of a script runs.
#[derive(Debug)]
pub(crate) struct Sentence {
    /// A piece of source that only this line has. The head of a handler stands for its first step.
    fragment: &'static str,
    weight: u8,
    say: Words,
}

/// A sentence that begins with `{node}`. It may have `{from}` if only a message leads to its line.
pub(super) const fn say(fragment: &'static str, weight: u8, en: &'static str, zh: &'static str) -> Sentence {
    Sentence { fragment, weight, say: words(en, zh) }
}

impl Sentence {
    /// The number of its line. `if … { role = … }` is two lines, and the later one is the assignment.
    fn line(&self, design: &Design) -> usize {
        let found = design.lines.iter().rposition(|line| line.text.contains(self.fragment));
        let found = found.unwrap_or_else(|| panic!("no line of the script has `{}`", self.fragment));
        handlers(design).find(|handler| usize::from(handler.line) == found).map_or(found, first_step)
    }
}

/// The lines of a script, with the sentences in their places.
pub(super) fn narrated(lines: &[Line], design: &Design, sentences: &[Sentence]) -> Vec<Line> {
    let mut lines: Vec<_> = lines.iter().map(|line| Line { ..*line }).collect();
    for sentence in sentences {
        let line = &mut lines[sentence.line(design)];
        (line.say, line.weight) = (sentence.say, sentence.weight);
    }
    lines
}

/// The handlers of messages and timers.
fn handlers(design: &Design) -> impl Iterator<Item = &Handler> {
    let timers = design.timers.iter().map(|(_, handler)| handler);
    design.messages.iter().map(|message| &message.handler).chain(timers)
}

/// A trace records steps, not heads. So an empty handler is never told.
fn first_step(handler: &Handler) -> usize {
    handler.body.first().map_or(handler.line, |step| step.line).into()
}

#[cfg(test)]
mod tests {
    use super::{first_step, handlers};
    use crate::systems::SYSTEMS;
    use std::collections::BTreeSet;

    #[test]
    fn each_sentence_has_one_line_and_each_handler_has_a_sentence() {
        for system in SYSTEMS {
            let (name, design) = (system.name, crate::read(system.script).expect("it reads"));
            let mut told = BTreeSet::new();
            for sentence in system.sentences {
                let fragment = sentence.fragment;
                assert_eq!(system.script.lines().filter(|row| row.contains(fragment)).count(), 1, "{name}: {fragment}");
                assert!(told.insert(sentence.line(&design)), "{name}: the line of `{fragment}` has two sentences");
            }
            for line in handlers(&design).map(first_step) {
                assert!(told.contains(&line), "{name}: `{}` has no sentence", design.lines[line].block);
            }
        }
    }
}
