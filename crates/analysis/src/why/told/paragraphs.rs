//! Gathers facts into at most eight notes, and leaves out the least important ones until they fit.

use super::facts::{Fact, FactKind, Rank};
use super::wording::{Brevity, sentence};
use crate::why::record::Record;
use netsplit_run::notes::LONGEST_NOTE;
use netsplit_sim::EventId;

const MOST_NOTES: usize = 8;
/// A sentence of more characters is worth a second note, or leaving out asides.
const COMFORTABLE: usize = 150;
/// No more facts could fit into all notes, and into one.
const MOST_FACTS: usize = 80;
const MOST_OF_EVENT: usize = 12;
/// A second subject in a sentence is as bad as so many more characters.
const OTHER_SUBJECT: usize = 40;

/// The facts of one note. Only that of the failure may have none.
pub(super) struct Paragraph {
    /// The last event that it tells.
    pub event: EventId,
    pub facts: Vec<Fact>,
}

pub(super) struct Layout<'a> {
    pub record: &'a Record,
    /// The events that end a note, because more is said of them: where the change acts, and last the failure.
    pub stops: Vec<EventId>,
    /// The characters of a paragraph's whole note.
    pub note_length: &'a dyn Fn(&Paragraph, Brevity) -> usize,
}

impl Layout<'_> {
    pub fn paragraphs(&self, all_facts: &[Fact]) -> Vec<Paragraph> {
        // One message can make a node store a hundred entries. They must not crowd out all other events.
        let mut facts = Vec::new();
        for of_event in all_facts.chunk_by(|one, next| one.event == next.event) {
            facts.extend(of_event.iter().take(MOST_OF_EVENT).cloned());
        }
        if facts.len() <= MOST_FACTS {
            let all = self.gathered(&facts);
            if all.iter().all(|it| self.fits(it) && (it.has_one_event() || self.length(it) < COMFORTABLE)) {
                return all;
            }
        }
        facts.retain(|fact| fact.rank != Rank::Aside);
        loop {
            // The earliest of the least important facts goes first.
            let dispensable = (0..facts.len()).rev().filter(|nth| !self.stops.contains(&facts[*nth].event));
            let Some(least) = dispensable.max_by_key(|nth| facts[*nth].rank) else { return self.gathered(&facts) };
            if facts.len() <= MOST_FACTS {
                let all = self.gathered(&facts);
                if all.iter().all(|it| self.fits(it)) {
                    return all;
                }
            }
            facts.remove(least);
        }
    }

    /// The characters of its facts alone.
    fn length(&self, paragraph: &Paragraph) -> usize {
        sentence(self.record, &paragraph.facts, Brevity::Whole).en.len()
    }

    /// Leaving out other events would not help a paragraph that has only one.
    fn fits(&self, paragraph: &Paragraph) -> bool {
        paragraph.has_one_event() || (self.note_length)(paragraph, Brevity::NoDetails) <= LONGEST_NOTE
    }

    fn gathered(&self, facts: &[Fact]) -> Vec<Paragraph> {
        let mut all: Vec<Paragraph> = Vec::new();
        for of_event in facts.chunk_by(|one, next| one.event == next.event) {
            let next = Paragraph { event: of_event[0].event, facts: of_event.to_vec() };
            match all.last_mut() {
                Some(last) if self.continues(last, &next) && self.fits(&last.joined(&next)) => {
                    *last = last.joined(&next)
                }
                _ => all.push(next),
            }
        }
        if let Some(&end) = self.stops.last()
            && all.last().is_none_or(|last| last.event != end)
        {
            all.push(Paragraph { event: end, facts: Vec::new() });
        }
        while all.len() > MOST_NOTES {
            // Short ones with the same subject read best together.
            let lengths = Vec::from_iter(all.iter().map(|it| (self.note_length)(it, Brevity::NoDetails)));
            let cost = |nth: &usize| {
                let [one, next] = [*nth, nth + 1].map(|it| all[it].facts.first().map(|fact| fact.node));
                lengths[*nth] + lengths[nth + 1] + usize::from(one != next) * OTHER_SUBJECT
            };
            let pairs = (0..all.len() - 1).filter(|nth| !self.stops.contains(&all[*nth].event));
            let Some(nth) = pairs.min_by_key(cost) else { break };
            let next = all.remove(nth + 1);
            all[nth] = all[nth].joined(&next);
        }
        all
    }

    /// Whether the facts of the `next` event belong into the `last` paragraph.
    fn continues(&self, last: &Paragraph, next: &Paragraph) -> bool {
        if self.stops.contains(&last.event) {
            return false;
        }
        if self.record.crash_before(next.event).is_some_and(|crash| crash.event == last.event) {
            return true;
        }
        // A timeout or a request is told with what comes of it.
        let awaits_effect = last.facts.iter().all(|it| it.is_input() || matches!(it.kind, FactKind::Missed { .. }));
        if self.stops.contains(&next.event) {
            return awaits_effect && last.facts[0].node == next.facts[0].node;
        }
        let is_alike = next.facts.iter().all(|fact| last.facts.iter().any(|it| it.is_like(fact)));
        let is_opening = next.facts.iter().any(|fact| fact.is_opening) && !awaits_effect;
        is_alike || !is_opening && self.length(last) < COMFORTABLE * 2 / 3
    }
}

impl Paragraph {
    fn joined(&self, next: &Paragraph) -> Paragraph {
        Paragraph { event: next.event, facts: [&self.facts[..], &next.facts].concat() }
    }

    fn has_one_event(&self) -> bool {
        self.facts.iter().all(|fact| fact.event == self.event)
    }

    /// The last of its most important facts, unless that only sets something off or repairs something.
    pub fn main_fact(&self) -> Option<&Fact> {
        self.facts.iter().rev().min_by_key(|fact| (fact.rank, fact.is_input(), !fact.is_opening))
    }
}
