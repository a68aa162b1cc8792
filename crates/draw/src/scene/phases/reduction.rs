//! Chooses how much of each round is drawn. The phases in which something still happens are drawn in full. Where the room is
//! short, the others are reduced to their outcome, the oldest first.

use super::{GAP, marks, span, subject};
use crate::scene::setting::Setting;
use netsplit_protocols::picture::{ANSWER, Column, Count, Phases, Progress, Round, first_value};
use netsplit_sim::card::{Words, words};

/// The name of the only column of a round that is reduced as a whole.
pub(super) const OUTCOME: Words = words("outcome", "结果");
/// The width that a column wants beside other rounds, and the least that it needs, in pixels.
const COMFORTABLE: f64 = 68.0;
const NARROWEST: f64 = 46.0;
/// The labels of a note's subject want wider columns, as far as the room allows for so many.
const LABELLED: f64 = 88.0;
const FEWEST_COLUMNS: f64 = 4.0;
/// An earlier round stands beside the subject's if the two have no more columns than this.
const MOST_COLUMNS: f64 = 6.0;
/// A round beside the subject's keeps at most so many columns, unless its last phase has more.
const CONTEXT: usize = 3;
/// With more lanes than this, labels have no room between them. The phases that have not begun then give up their width.
const FEW_LANES: usize = 3;
/// What has come of the subject stays until its columns have only this share of that width.
const LEAST_SHARE: f64 = 0.75;

/// The columns that go where a note's subject needs the room, in this order.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Cut {
    /// The earlier phases of a round without the subject.
    Context,
    /// Those after the subject that have only messages and counts.
    Messages,
    /// Those before the subject.
    Before,
    /// All after the subject.
    After,
}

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

/// The rounds that have messages of a note's subject, with those columns in full. Nothing if there are none.
pub(super) fn told(phases: &Phases, room: f64, setting: &Setting) -> Option<Vec<Round>> {
    let is_told = |round: &Round| subject::columns(round, setting).is_some();
    let mut rounds: Vec<Round> = phases.rounds.iter().filter(|it| is_told(it)).cloned().collect();
    let first = rounds.first()?;
    // Side by side means one after the other, so a round that has ended meanwhile is no context.
    let began = |column: &Column| column.arrows.first().map(|it| it.id);
    let is_before = |it: &&Round| it.columns.iter().rev().find_map(began) < first.columns.iter().find_map(began);
    let mut related = first.related.iter().filter_map(|number| phases.rounds.iter().find(|it| it.number == *number));
    // Coins owe nothing to the round before, so only a decision there is of interest.
    let has_coins = first.start.values().any(|it| it.is_coin);
    let has_decided = |it: &Round| {
        it.columns.iter().flat_map(|it| it.marks.values()).any(|it| first_value(&it.items).is_some_and(|it| it.settled))
    };
    let context = related.find(is_before).filter(|it| rounds.len() == 1 && (!has_coins || has_decided(it))).cloned();
    if subject::is_exclusive(setting) {
        rounds.iter_mut().for_each(|round| leave_out_what_follows(round, setting));
    }
    let wanted = LABELLED.min(room / FEWEST_COLUMNS);
    if let Some(context) = context {
        let mut both = [vec![context], rounds.clone()].concat();
        reduce_around_subject(&mut both, room, wanted, setting);
        if column_width(&both, room) >= wanted.min(NARROWEST.max(room / MOST_COLUMNS)) {
            return Some(both);
        }
    }
    if let [round] = &mut rounds[..]
        && phases.lanes.len() > FEW_LANES
    {
        let is_empty = |it: &Column| it.arrows.is_empty() && it.marks.is_empty();
        while round.columns.len() > CONTEXT && round.columns.pop_if(|it| is_empty(it)).is_some() {}
    }
    reduce_around_subject(&mut rounds, room, wanted, setting);
    Some(rounds)
}

/// After the subject's last column, removes the messages that have only just left, and the phases that have led to nothing yet.
fn leave_out_what_follows(round: &mut Round, setting: &Setting) {
    let Some(told) = subject::columns(round, setting) else { return };
    for column in &mut round.columns[told.end..] {
        let has_results = column.is_complete() || !column.marks.values().all(marks::is_only_count);
        column.arrows.retain(|it| has_results && !matches!(it.progress, Progress::InFlight(_)));
        if column.arrows.is_empty() {
            column.marks.retain(|_, mark| !marks::is_only_count(mark));
        }
    }
}

fn reduce_around_subject(rounds: &mut [Round], room: f64, wanted: f64, setting: &Setting) {
    if rounds.len() > 1 || column_width(rounds, room) < wanted {
        rounds.iter_mut().for_each(|round| apply(Reduction::Future, round));
    }
    for round in rounds.iter_mut() {
        while round.columns.len() > CONTEXT && cut_column(round, Cut::Context, setting) {}
    }
    for cut in [Cut::Context, Cut::Messages, Cut::Before, Cut::After] {
        let enough = if cut == Cut::After { LEAST_SHARE * wanted } else { wanted };
        for nth in 0..rounds.len() {
            while column_width(rounds, room) < enough && cut_column(&mut rounds[nth], cut, setting) {}
        }
    }
}

/// Takes one column or one round trip off a round. False if it has none of that kind.
fn cut_column(round: &mut Round, cut: Cut, setting: &Setting) -> bool {
    let told = subject::columns(round, setting);
    let has_results = round.columns.last().is_some_and(|it| it.marks.values().any(|mark| !mark.items.is_empty()));
    let kept = match (cut, told) {
        (Cut::Context, None) => last_phase(round),
        (Cut::Before, Some(told)) => told.start,
        (Cut::Messages | Cut::After, Some(told)) => {
            let is_spare = told.end < round.columns.len() && (cut == Cut::After || !has_results);
            round.columns.truncate(round.columns.len() - usize::from(is_spare));
            return is_spare;
        }
        _ => return false,
    };
    // An answer has no heading without its question.
    let count = 1 + usize::from(round.columns.get(1).is_some_and(|it| it.name == ANSWER));
    if count > kept {
        return false;
    }
    round.start = round.columns.drain(..count).next_back().map(|it| it.marks).unwrap_or_default();
    true
}

/// One round alone, up to the last message of a note's subject.
pub(super) fn up_to_subject(round: &Round, room: f64, setting: &Setting) -> Vec<Round> {
    let mut round = round.clone();
    round.columns.truncate(subject::columns(&round, setting).map_or(usize::MAX, |told| told.end));
    only(&round, room)
}

/// One round alone.
fn only(round: &Round, room: f64) -> Vec<Round> {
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
                // Beside a later value, an earlier count would seem to be for that.
                if !mark.items.is_empty() {
                    kept.clone_from(mark);
                }
            }
            let quorum = round.columns.iter().rev().find_map(|column| column.quorum.clone());
            let Some(mut last) = round.columns.pop() else { return };
            last.down.retain(|node| !marks.contains_key(node));
            round.columns = vec![Column { name: OUTCOME, arrows: Vec::new(), marks, quorum, ..last }];
        }
    }
}
