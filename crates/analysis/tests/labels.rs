//! Checks that the gallery's runs have words for all that they show, in both languages. gallery.rs plays them.

use crate::gallery::Check;
use netsplit_analysis::picture;
use netsplit_protocols::label;
use netsplit_protocols::script::systems::SYSTEMS;
use netsplit_run::Session;
use netsplit_sample::sample;
use netsplit_sim::card::{Item, Row};
use netsplit_sim::trace::What;
use netsplit_sim::{Bilingual, Time};
use std::collections::BTreeSet;

fn assert_translated(en: &str, zh: &str) {
    let is_chinese = zh.chars().any(|sign| ('\u{4e00}'..='\u{9fff}').contains(&sign));
    assert!(is_chinese || !en.contains(char::is_alphabetic), "{en:?} is {zh:?} in Chinese");
}

/// A user's script speaks in its author's words.
fn has_our_words(run: &dyn Session) -> bool {
    run.scenario().script().is_none()
}

fn fired_timers(run: &dyn Session) -> BTreeSet<&'static str> {
    let mut names = BTreeSet::new();
    for (_, row) in run.trace().events() {
        if let What::Timer(name) = row.what {
            names.insert(name);
        }
    }
    names
}

/// The notes beside nodes.
pub struct NotesHaveChinese;

impl Check for NotesHaveChinese {
    fn begin(&mut self, run: &dyn Session) -> bool {
        // A script's note lists variables by their names in the code.
        has_our_words(run) && netsplit_run::script::design(run.scenario()).is_none()
    }

    fn at_stop(&mut self, run: &dyn Session, _stop: Time) {
        for face in run.nodes().into_iter().filter_map(|node| node.face) {
            assert_translated(&face.note.unwrap_or_default(), &face.note_zh.unwrap_or_default());
        }
    }
}

/// The evidence of violations, and the scenario's expectations.
#[derive(Default)]
pub struct EvidenceHasChinese {
    violations: usize,
}

impl Check for EvidenceHasChinese {
    fn begin(&mut self, run: &dyn Session) -> bool {
        has_our_words(run)
    }

    fn at_end(&mut self, run: &dyn Session) {
        for piece in run.violations().iter().flat_map(|violation| &violation.evidence) {
            assert_translated(&piece.text, &piece.zh);
        }
        for expected in &run.scenario().expect {
            let text = netsplit_run::expectation_text(expected, run.about().roles);
            assert_translated(&text.en, &text.zh);
        }
        self.violations += run.violations().len();
    }

    fn finish(&mut self) {
        assert!(self.violations > 50, "only {} violations", self.violations);
    }
}

/// The badges, headlines and timers of nodes.
#[derive(Default)]
pub struct LabelsHaveChinese {
    events_between_looks: u32,
    labels: BTreeSet<&'static str>,
}

impl Check for LabelsHaveChinese {
    fn begin(&mut self, run: &dyn Session) -> bool {
        // It looks after every fifth event, or after a sample of those.
        self.events_between_looks = sample((0..).step_by(5)).nth(1).expect("the range has no end");
        self.labels.clear();
        has_our_words(run)
    }

    fn after_event(&mut self, run: &dyn Session) {
        if run.cursor().events.is_multiple_of(self.events_between_looks) {
            for face in run.nodes().into_iter().filter_map(|node| node.face) {
                self.labels.extend(face.badge.into_iter().chain(face.headline.map(|(name, _)| name)));
            }
        }
    }

    fn at_end(&mut self, run: &dyn Session) {
        self.labels.extend(fired_timers(run));
        let lacking: Vec<_> = self.labels.iter().filter(|name| label(name).zh == **name).collect();
        assert!(lacking.is_empty(), "add these to the `LABELS` of the protocol: {lacking:?}");
    }
}

/// Every timer is named by what it does.
#[derive(Default)]
pub struct TimersHaveActions {
    timers: BTreeSet<&'static str>,
}

impl Check for TimersHaveActions {
    fn begin(&mut self, run: &dyn Session) -> bool {
        self.timers.clear();
        has_our_words(run)
    }

    /// Some timers never fire.
    fn after_event(&mut self, run: &dyn Session) {
        let events = run.cursor().events;
        if events <= 1_000 && events.is_multiple_of(50) {
            self.timers.extend(run.nodes().into_iter().flat_map(|node| node.timers).map(|timer| timer.name));
        }
    }

    fn at_end(&mut self, run: &dyn Session) {
        self.timers.extend(fired_timers(run));
        let lacking: Vec<_> =
            self.timers.iter().filter(|name| run.about().timer_action(name, None).is_none()).collect();
        assert!(lacking.is_empty(), "add these to `timers` in the protocol's about.rs: {lacking:?}");
    }
}

/// The names of the fields among some items.
fn fields(items: &[Item]) -> Vec<Bilingual> {
    let name = |item: &Item| match item.parts() {
        [Item::Note(name), _, ..] => Some(name.clone()),
        _ => None,
    };
    items.iter().filter_map(name).collect()
}

fn names(row: &Row) -> Vec<Bilingual> {
    [vec![row.label.clone()], fields(&row.items)].concat()
}

/// In Chinese, the pictures of the catalogue's scripts show no English names of variables, requests or fields.
pub struct SystemsHaveChinese;

impl Check for SystemsHaveChinese {
    fn begin(&mut self, run: &dyn Session) -> bool {
        SYSTEMS.iter().any(|system| system.name == run.about().name)
    }

    fn at_end(&mut self, run: &dyn Session) {
        let mut shown: Vec<_> = picture::cards(run).iter().flat_map(|card| &card.rows).flat_map(names).collect();
        shown.extend(run.history().iter().flat_map(|op| names(&picture::operation(run, op).0)));
        picture::sent(run, 0..run.cursor().events, &mut |_, content| shown.extend(fields(&content.items)));
        assert!(!shown.is_empty());
        let lacking: BTreeSet<_> = shown.into_iter().filter(|name| name.en == name.zh).map(|name| name.en).collect();
        assert!(lacking.is_empty(), "add these to the labels in about.rs: {lacking:?}");
    }
}
