//! Guesses at which of the needed steps a faulty line of a script ran: at those that do what the run seldom does.
//!
//! Like spectrum-based fault localisation, it counts what the events cover (Jones, Harrold, Stasko: Visualization of Test
//! Information to Assist Fault Localization, 2002). It compares the events of one run, not passing and failing tests.

use super::observe::{Observed, in_run};
use super::step::Narrator;
use super::text::listed;
use netsplit_sim::{Bilingual, EventId, told};
use netsplit_text::internal::SharedSort;
use serde_json::Value;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// So many steps are picked.
const MOST_SUSPECTS: usize = 3;
/// So many events up to the failure show what is usual.
const COUNTED: u32 = 1_000;
/// The score of a line or branch that ran in one event only. An odd message or change weighs twice as much.
const UNIQUE: u32 = 1_000;

/// A change that is not a step forward.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum OddChange {
    Falls,
    /// It rises by more than one.
    Jumps,
    Shrinks,
}

/// In how many events of a run each line or branch ran, and each variable changed in an odd way.
pub(super) struct Spectrum {
    lines: BTreeMap<u16, u32>,
    changes: BTreeMap<(String, OddChange), u32>,
}

impl Spectrum {
    /// Counts the latest events up to `last`.
    pub fn of(narrator: &Narrator, last: EventId) -> Spectrum {
        let mut spectrum = Spectrum { lines: BTreeMap::new(), changes: BTreeMap::new() };
        for it in in_run(narrator.session, &(last.0.saturating_sub(COUNTED)..=last.0).map(EventId).collect()) {
            for line in it.lines.iter().copied().collect::<BTreeSet<_>>() {
                *spectrum.lines.entry(line).or_default() += 1;
            }
            for change in odd_changes(&it) {
                *spectrum.changes.entry(change).or_default() += 1;
            }
        }
        spectrum
    }

    /// The most suspicious steps, the worst first. Each runs a line that those before it do not.
    pub fn suspects(&self, narrator: &Narrator, steps: &[&Observed]) -> Vec<EventId> {
        let mut ranked = steps.to_vec();
        ranked.shared_sort_by_key(|it| Reverse(self.signs(narrator, it).iter().map(|(score, _)| score).sum::<u32>()));
        let mut shown = BTreeSet::<u16>::new();
        let adds_a_line = |it: &&Observed| {
            let known = shown.len();
            shown.extend(&it.lines);
            shown.len() > known
        };
        ranked.into_iter().filter(adds_a_line).take(MOST_SUSPECTS).map(|it| it.event).collect()
    }

    /// What makes a step suspicious, in a clause.
    pub fn reasons(&self, narrator: &Narrator, it: &Observed) -> Bilingual {
        let signs = self.signs(narrator, it);
        let strongest = signs.iter().map(|(score, _)| *score).max().unwrap_or(0);
        listed(&signs.into_iter().filter(|(score, _)| 2 * score > strongest).map(|(_, why)| why).collect::<Vec<_>>())
    }

    /// An odd message, the rarest odd change and the rarest line, each with its score.
    fn signs(&self, narrator: &Narrator, it: &Observed) -> Vec<(u32, Bilingual)> {
        let is_odd = it.before != it.after && !narrator.oddity(it.event).en.is_empty();
        let message = is_odd.then(|| {
            (
                2 * UNIQUE,
                told!("a late, repeated or false message changes the state", "迟到、重复或虚假的消息改变了状态"),
            )
        });
        // A change that the run never has comes only from the events that an excerpt lacks.
        let changes = odd_changes(it).into_iter().filter_map(|change| Some((*self.changes.get(&change)?, change)));
        let change = changes.min().map(|(count, (variable, how))| {
            let (how, often) = (how.in_words(), how_often(count));
            (2 * UNIQUE / count, told!([how, often], "`{variable}` {how} {often}", "`{variable}` {how}{often}"))
        });
        let line = it.lines.iter().map(|line| *self.lines.get(line).unwrap_or(&1)).min().map(|count| {
            let often = how_often(count);
            (UNIQUE / count, told!([often], "it takes a branch that runs {often}", "它走了一个分支{often}"))
        });
        [message, change, line].into_iter().flatten().collect()
    }
}

impl OddChange {
    fn in_words(self) -> Bilingual {
        match self {
            OddChange::Falls => told!("falls", "变小"),
            OddChange::Jumps => told!("skips a number", "跳过了数值"),
            OddChange::Shrinks => told!("shrinks", "变短"),
        }
    }

    fn between(was: &Value, is: &Value) -> Option<OddChange> {
        if let Some((was, is)) = was.as_i64().zip(is.as_i64()) {
            let jumps = is > was.saturating_add(1);
            return if is < was { Some(OddChange::Falls) } else { jumps.then_some(OddChange::Jumps) };
        }
        let size = |value: &Value| value.as_array().map(Vec::len).or(value.as_object().map(|all| all.len()));
        (size(is)? < size(was)?).then_some(OddChange::Shrinks)
    }
}

fn how_often(count: u32) -> Bilingual {
    match count {
        1 => told!("only here", "（仅此一次）"),
        _ => told!("in {count} events", "（共 {count} 个事件如此）"),
    }
}

fn odd_changes(it: &Observed) -> Vec<(String, OddChange)> {
    let parts = [(&it.before.durable, &it.after.durable), (&it.before.volatile, &it.after.volatile)];
    let odd = parts.into_iter().flat_map(|(before, after)| {
        let variables = before.as_object().into_iter().flatten();
        variables.filter_map(move |(name, was)| Some((name.clone(), OddChange::between(was, after.get(name)?)?)))
    });
    odd.collect()
}
