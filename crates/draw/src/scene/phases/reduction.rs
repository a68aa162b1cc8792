//! Chooses how much of each round is drawn. The phases in which something still happens are drawn in full. Where the room is
//! short, the others are reduced to their outcome, the oldest first.

use super::{GAP, span};
use netsplit_protocols::picture::{ANSWER, Column, Count, Phases, Progress, Round};
use netsplit_sim::card::{Words, words};

/// The name of the only column of a round that is reduced as a whole.
pub(super) const OUTCOME: Words = words("outcome", "结果");
/// The width that a column wants beside other rounds, and the least that it needs, in pixels.
const COMFORTABLE: f64 = 68.0;
const NARROWEST: f64 = 46.0;

/// The ways to save room, the mildest first.
#[derive(Clone, Copy)]
enum Reduction {
    /// Phases that have not begun are left out.
    Future,
    /// All but its last phase are reduced to what the nodes have after them.
    EarlierPhases,
    /// The whole round is reduced to that.
    Whole,
}

/// The rounds to draw, from left to right. The latest is always among them.
pub(super) fn fitting(phases: &Phases, room: f64) -> Vec<Round> {
    let Some(latest) = phases.rounds.last() else { return Vec::new() };
    for others in (1..=latest.related.len()).rev() {
        let is_shown = |it: &&Round| it.number == latest.number || latest.related[..others].contains(&it.number);
        let mut rounds: Vec<Round> = phases.rounds.iter().filter(is_shown).cloned().collect();
        // Before the last other round goes, the columns become narrow.
        let least = if others == 1 { NARROWEST } else { COMFORTABLE };
        if reduce(&mut rounds, room, COMFORTABLE, least) {
            return rounds;
        }
    }
    only(latest, room)
}

/// One round alone.
pub(super) fn only(round: &Round, room: f64) -> Vec<Round> {
    let mut rounds = vec![round.clone()];
    reduce(&mut rounds, room, NARROWEST, NARROWEST);
    rounds
}

pub(super) fn column_width(rounds: &[Round], room: f64) -> f64 {
    let columns: f64 = rounds.iter().map(span).sum();
    ((room - GAP * (rounds.len() as f64 - 1.0)) / columns).max(1.0)
}

/// Reduces rounds until a column has the `wanted` width. False if it does not even get the `least`.
fn reduce(rounds: &mut [Round], room: f64, wanted: f64, least: f64) -> bool {
    let latest = rounds.len() - 1;
    let (busy, quiet): (Vec<usize>, Vec<usize>) = (0..latest).partition(|nth| is_busy(&rounds[*nth]));
    let mut mild = Vec::from_iter((0..=latest).map(|nth| (nth, Reduction::Future)));
    mild.extend((0..latest).map(|nth| (nth, Reduction::EarlierPhases)));
    mild.extend(quiet.into_iter().map(|nth| (nth, Reduction::Whole)));
    // These take away what is still of interest.
    let mut harsh = vec![(latest, Reduction::EarlierPhases)];
    harsh.extend(busy.into_iter().map(|nth| (nth, Reduction::Whole)));
    for (steps, enough) in [(mild, wanted), (harsh, least)] {
        for (nth, reduction) in steps {
            if column_width(rounds, room) < enough {
                apply(reduction, &mut rounds[nth]);
            }
        }
    }
    column_width(rounds, room) >= least
}

/// Whether a message of its last phase is on its way.
fn is_busy(round: &Round) -> bool {
    let mut arrows = round.columns[last_phase(round)..].iter().flat_map(|column| &column.arrows);
    arrows.any(|arrow| matches!(arrow.progress, Progress::InFlight(_)))
}

/// The column in which the last phase begins. A phase that ends in a count begins with the question that is answered.
fn last_phase(round: &Round) -> usize {
    let last = round.columns.iter().rposition(|column| !column.arrows.is_empty()).unwrap_or(0);
    let is_answer = |it: &Column| it.name == ANSWER || it.marks.values().any(|mark| mark.count.is_some());
    last.saturating_sub(usize::from(round.columns.get(last).is_some_and(is_answer)))
}

fn apply(reduction: Reduction, round: &mut Round) {
    match reduction {
        Reduction::Future => {
            let begun = round.columns.iter().rposition(|it| !it.arrows.is_empty() || !it.marks.is_empty());
            round.columns.truncate(begun.map_or(usize::MAX, |last| last + 1));
        }
        Reduction::EarlierPhases => {
            let earlier: Vec<Column> = round.columns.drain(..last_phase(round)).collect();
            if let Some(last) = earlier.into_iter().next_back() {
                round.start = last.marks;
            }
        }
        Reduction::Whole => {
            // Each node keeps what it has last said or stored, and its last count that was enough.
            let mut marks = std::mem::take(&mut round.start);
            for (node, mark) in round.columns.iter().flat_map(|column| &column.marks) {
                let kept = marks.entry(*node).or_default();
                if kept.count.is_none() || mark.count.as_ref().is_some_and(Count::is_complete) {
                    kept.count.clone_from(&mark.count);
                }
                if !mark.items.is_empty() {
                    (kept.items, kept.is_coin) = (mark.items.clone(), mark.is_coin);
                }
            }
            let quorum = round.columns.iter().rev().find_map(|column| column.quorum.clone());
            let Some(last) = round.columns.pop() else { return };
            round.columns = vec![Column { name: OUTCOME, arrows: Vec::new(), marks, quorum, ..last }];
        }
    }
}
