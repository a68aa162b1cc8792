//! Gathers facts into at most eight sentences.

use super::facts::{Fact, Rank};
use crate::why::record::Record;
use crate::why::text::clauses;
use netsplit_run::notes::LONGEST_NOTE;
use netsplit_sim::{Bilingual, EventId, NodeId, told};
use netsplit_text::words::bilingual_list;

const MOST_NOTES: usize = 8;
/// A sentence of more characters is worth a second note, or leaving out asides.
const COMFORTABLE: usize = 150;
/// No more facts could fit.
const MOST_FACTS: usize = 60;
/// A second subject in a sentence is as bad as so many more characters.
const OTHER_SUBJECT: usize = 40;
/// The characters that the words on the change leave for the facts of its note.
const BESIDE_CHANGE: usize = 110;

/// The facts of one note. There is at least one.
pub(super) struct Paragraph(Vec<Fact>);

/// How much a sentence leaves out. Each also leaves out what those before it do.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Brevity {
    Whole,
    NoInputDetails,
    NoDetails,
    OnlyMain,
    /// A note also leaves out why the original would do otherwise.
    Least,
}

impl Brevity {
    pub const ALL: [Brevity; 5] =
        [Brevity::Whole, Brevity::NoInputDetails, Brevity::NoDetails, Brevity::OnlyMain, Brevity::Least];
}

/// The `change` and the `end` each end a paragraph.
pub(super) fn paragraphs(
    record: &Record,
    mut facts: Vec<Fact>,
    change: Option<EventId>,
    end: EventId,
) -> Vec<Paragraph> {
    let fits = |paragraph: &Paragraph, brevity, room| {
        let room = if Some(paragraph.event()) == change { BESIDE_CHANGE } else { room };
        // Leaving out other events would not help a paragraph that has only one.
        paragraph.0[0].event == paragraph.event() || paragraph.sentence(record, brevity).en.chars().count() < room
    };
    if facts.len() <= MOST_FACTS {
        let all = gathered(record, &facts, change, end);
        if all.iter().all(|it| fits(it, Brevity::Whole, COMFORTABLE)) {
            return all;
        }
    }
    facts.retain(|fact| fact.rank != Rank::Aside);
    loop {
        // The earliest of the least important facts goes first.
        let dispensable = (0..facts.len()).rev().filter(|nth| ![change, Some(end)].contains(&Some(facts[*nth].event)));
        let Some(least) = dispensable.max_by_key(|nth| facts[*nth].rank) else {
            return gathered(record, &facts, change, end);
        };
        if facts.len() <= MOST_FACTS {
            let all = gathered(record, &facts, change, end);
            if all.iter().all(|it| fits(it, Brevity::NoDetails, LONGEST_NOTE)) {
                return all;
            }
        }
        facts.remove(least);
    }
}

fn gathered(record: &Record, facts: &[Fact], change: Option<EventId>, end: EventId) -> Vec<Paragraph> {
    let length = |it: &Paragraph| it.sentence(record, Brevity::Whole).en.len();
    let mut all: Vec<Paragraph> = Vec::new();
    for of_event in facts.chunk_by(|one, next| one.event == next.event) {
        let event = of_event[0].event;
        let stands_alone = Some(event) == change || event == end;
        let is_opening = stands_alone || of_event.iter().any(|fact| fact.is_opening);
        let continues = |last: &Paragraph| {
            let is_restart = record.crash_before(event).is_some_and(|crash| crash.event == last.event());
            let is_alike = last.has_alike(of_event) && !stands_alone;
            is_restart || is_alike || !is_opening && length(last) < COMFORTABLE * 2 / 3
        };
        match all.last_mut() {
            Some(last) if Some(last.event()) != change && continues(last) => last.0.extend_from_slice(of_event),
            _ => all.push(Paragraph(of_event.to_vec())),
        }
    }
    while all.len() > MOST_NOTES {
        // Short ones with the same subject read best together. The change has more to say.
        let cost = |nth: &usize| {
            let (one, next) = (&all[*nth], &all[nth + 1]);
            let is_other = one.0[0].subject != next.0[0].subject;
            let is_change = Some(next.event()) == change;
            length(one) + length(next) + usize::from(is_other) * OTHER_SUBJECT + usize::from(is_change) * COMFORTABLE
        };
        let pairs = (0..all.len() - 1).filter(|nth| Some(all[*nth].event()) != change);
        let Some(nth) = pairs.min_by_key(cost) else { break };
        let Paragraph(next) = all.remove(nth + 1);
        all[nth].0.extend(next);
    }
    all
}

impl Paragraph {
    /// The last event that it tells.
    pub fn event(&self) -> EventId {
        self.0[self.0.len() - 1].event
    }

    pub fn nodes(&self) -> Vec<NodeId> {
        let mut all = Vec::new();
        for node in self.0.iter().filter_map(|fact| fact.subject) {
            if !all.contains(&node) {
                all.push(node);
            }
        }
        all
    }

    /// Whether another node has done all that in it.
    fn has_alike(&self, facts: &[Fact]) -> bool {
        facts.iter().all(|fact| self.0.iter().any(|it| it.is_like(fact)))
    }

    /// Its main fact: the last one, unless that only sets something off or repairs something.
    pub fn caption(&self, record: &Record) -> Bilingual {
        let main = self.0.iter().rev().min_by_key(|fact| (fact.rank, fact.is_input, !fact.is_opening));
        main.map(|fact| clause(record, fact.subject, fact.text.clone())).unwrap_or_default()
    }

    /// Without a full stop.
    pub fn sentence(&self, record: &Record, brevity: Brevity) -> Bilingual {
        // Each fact, with the other nodes that do the same.
        let mut merged: Vec<(&Fact, Vec<&str>)> = Vec::new();
        for fact in self.0.iter().filter(|fact| brevity < Brevity::OnlyMain || fact.rank == Rank::Main) {
            // What a node does stays with what has set it off.
            let follows = merged.last().is_some_and(|(last, _)| last.is_input && last.event == fact.event);
            let alike = merged.iter_mut().find(|(it, _)| it.is_like(fact));
            match (alike, fact.subject.map(|node| record.name(node))) {
                (Some((_, others)), Some(name)) if !follows => others.extend((!others.contains(&name)).then_some(name)),
                _ => merged.push((fact, Vec::new())),
            }
        }
        let is_same_clause = |(one, others): &(&Fact, Vec<&str>), (next, more): &(&Fact, Vec<&str>)| {
            one.subject.is_some() && one.subject == next.subject && others.is_empty() && more.is_empty()
        };
        let mut all = Vec::new();
        for parts in merged.chunk_by(is_same_clause) {
            let mut text = Bilingual::default();
            for (nth, (fact, _)) in parts.iter().enumerate() {
                let next = fact.predicate(brevity);
                text = match nth {
                    0 => next,
                    _ if nth + 1 < parts.len() => told!([text, next], "{text}, {next}", "{text}，{next}"),
                    _ => told!([text, next], "{text} and {next}", "{text}，并{next}"),
                };
            }
            let (fact, others) = &parts[0];
            let (text, who) = (clause(record, fact.subject, text), bilingual_list(others.iter().copied()));
            all.push(match others.len() {
                0 => text,
                1 => told!([text, who], "{text}, as does {who}", "{text}，{who} 也一样"),
                _ => told!([text, who], "{text}, as do {who}", "{text}，{who} 也一样"),
            });
        }
        clauses(&all)
    }
}

impl Fact {
    fn is_like(&self, other: &Fact) -> bool {
        self.subject != other.subject && self.text == other.text && self.detail == other.detail
    }

    fn predicate(&self, brevity: Brevity) -> Bilingual {
        let Fact { text, detail, .. } = self;
        let cut_at = if self.is_input { Brevity::NoInputDetails } else { Brevity::NoDetails };
        if brevity < cut_at && !detail.en.is_empty() {
            told!([text, detail], "{text} ({detail})", "{text}（{detail}）")
        } else {
            text.clone()
        }
    }
}

fn clause(record: &Record, subject: Option<NodeId>, text: Bilingual) -> Bilingual {
    match subject.map(|node| record.name(node)) {
        Some(name) => told!([text], "{name} {text}", "{name} {text}"),
        None => text,
    }
}
