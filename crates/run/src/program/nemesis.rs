//! Plans the faults of a program's test.

use crate::check::MOST_PLANNED;
use crate::faults::{self, FaultKind};
use crate::tree::Tree;
use netsplit_conditions::timeline_key;
use netsplit_maelstrom::Test;
use netsplit_sim::{
    Bilingual, Dice, Intervention, Localise, Moment, NodeId, Planned, Seed, Span, Target, Time, in_order, told,
};
use netsplit_text::words::{Misspelt, quoted};

/// What sets the nemesis's draws apart from others of a seed.
const NEMESIS: u64 = 0x4e3e_5150_0000_0000;
/// A shorter interval counts as this, in microseconds.
const SHORTEST_INTERVAL: u64 = 10_000;

/// A kind of faults.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Nemesis {
    /// Jepsen's four partitions: one node, less than a third, two halves, or a ring of overlapping majorities.
    Partition,
    /// One node or a minority crashes, and restarts with its files.
    Kill,
    /// One node or a minority pauses.
    Pause,
}

impl Nemesis {
    /// All of them.
    pub const ALL: [Nemesis; 3] = [Nemesis::Partition, Nemesis::Kill, Nemesis::Pause];

    /// Its name as an option.
    pub fn name(self) -> &'static str {
        ["partition", "kill", "pause"][self as usize]
    }
    /// The one with that name, or with that key in a timeline: `crash` for `kill`.
    pub fn named(name: &str) -> Option<Nemesis> {
        Nemesis::ALL.into_iter().find(|it| timeline_key(name) == timeline_key(it.name()))
    }
}

/// The same as [`Nemesis::named`], or what to write instead.
///
/// # Errors
/// The nemesis has no fault of that name.
pub fn read_nemesis(name: &str) -> Result<Nemesis, Bilingual> {
    if let Some(nemesis) = Nemesis::named(name) {
        return Ok(nemesis);
    }
    let given = quoted(name);
    let known = Nemesis::ALL.map(Nemesis::name);
    let nemesis = match faults::family_of(name) {
        Some(FaultKind::Crash) => Nemesis::Kill,
        Some(FaultKind::Pause) => Nemesis::Pause,
        Some(FaultKind::Part | FaultKind::Cut) => Nemesis::Partition,
        Some(family) => {
            let (kind, known) = (faults::spelling(family), known.join(", "));
            return Err(told!(
                "the nemesis has no {given}, only {known}. To search with that fault, write `netsplit hunt RUN --only {kind}`",
                "nemesis 没有 {given}，只有 {known}。若要用这种故障搜索，请写 `netsplit hunt RUN --only {kind}`"
            ));
        }
        None => {
            let misspelt = Misspelt::new(name, &known).localise();
            return Err(told!([misspelt], "there is no {misspelt}", "没有 {misspelt}"));
        }
    };
    let nemesis = nemesis.name();
    Err(told!(
        "the nemesis has {given} only as a part of {nemesis}: write {nemesis}",
        "{given} 只是 {nemesis} 的一部分：请写 {nemesis}"
    ))
}

pub(super) fn is_repair(what: &Intervention<Tree>) -> bool {
    matches!(what, Intervention::Heal | Intervention::Mend(..) | Intervention::Restart(_) | Intervention::Resume(_))
}

/// Faults of these kinds and their repairs, on average `interval` microseconds apart.
pub(super) fn plan(kinds: &[Nemesis], test: &Test, interval: u64, seed: u64) -> Vec<Planned<Tree>> {
    let (limit, interval) = (test.time_limit, interval.clamp(SHORTEST_INTERVAL, u64::MAX / 4));
    let mut timeline = Vec::new();
    for nemesis in Nemesis::ALL.into_iter().filter(|nemesis| kinds.contains(nemesis)) {
        let mut dice = Dice::new(Seed(seed ^ NEMESIS ^ (nemesis as u64) << 32));
        // In whole milliseconds, which keep a file readable.
        let after = |from: u64, most: u64, dice: &mut Dice| (from + dice.below(most.max(1))) / 1_000 * 1_000;
        let mut begins = after(1_000, interval.min(limit) / 2, &mut dice);
        while begins < limit && timeline.len() <= MOST_PLANNED {
            let ends = after(begins + interval / 2, interval, &mut dice).min(limit);
            let nodes = test.nodes as usize;
            let (faults, repairs) = match nemesis {
                Nemesis::Partition if nodes == 1 => Default::default(),
                Nemesis::Partition => {
                    let room = (MOST_PLANNED / 2).saturating_sub(timeline.len());
                    (partition(nodes, room, &mut dice), vec![Intervention::Heal])
                }
                Nemesis::Kill => strike(nodes, [Intervention::crash, Intervention::Restart], &mut dice),
                Nemesis::Pause => strike(nodes, [Intervention::Pause, Intervention::Resume], &mut dice),
            };
            for (at, all) in [(begins, faults), (ends, repairs)] {
                let when = Moment { at: Time::ZERO + Span::micros(at), after: 0 };
                timeline.extend(all.into_iter().map(|what| Planned { when, what }));
            }
            begins = after(ends + interval / 2, interval, &mut dice);
        }
    }
    in_order(timeline)
}

/// So many random nodes, and the others.
fn pick(count: usize, nodes: usize, dice: &mut Dice) -> (Vec<Target>, Vec<Target>) {
    let mut others: Vec<Target> = (0..nodes).map(|node| NodeId(node as u16).into()).collect();
    let picked = (0..count.max(1)).map(|_| others.remove(dice.below(others.len() as u64) as usize)).collect();
    (picked, others)
}

type Interventions = Vec<Intervention<Tree>>;

/// A fault of one node or a minority, and its repair.
fn strike(
    nodes: usize,
    kinds: [fn(Target) -> Intervention<Tree>; 2],
    dice: &mut Dice,
) -> (Interventions, Interventions) {
    let (victims, _) = pick(if dice.below(2) == 0 { 1 } else { (nodes - 1) / 2 }, nodes, dice);
    kinds.map(|kind| victims.iter().cloned().map(kind).collect()).into()
}

/// One of the four partitions. A ring gives way to halves if it cuts nothing, or more links than the timeline has room for.
fn partition(nodes: usize, room: usize, dice: &mut Dice) -> Interventions {
    let count = match dice.below(4) {
        0 => 1,
        1 => (nodes - 1) / 3,
        2 => nodes / 2,
        _ => match ring(&pick(nodes, nodes, dice).0) {
            cuts if (1..=room).contains(&cuts.len()) => return cuts,
            _ => nodes / 2,
        },
    };
    let (few, others) = pick(count, nodes, dice);
    vec![Intervention::Partition(vec![few, others])]
}

/// Cuts links so that each node hears only the majority around it. As in Jepsen, the majority is exact for up to five nodes,
/// even if a link then works in one direction only.
fn ring(order: &[Target]) -> Interventions {
    let (nodes, majority) = (order.len(), order.len() / 2 + 1);
    let before = majority / 2;
    let after = if nodes <= 5 { majority - 1 - before } else { before };
    let unheard = |place: usize| (after + 1..nodes - before).map(move |ahead| ((place + ahead) % nodes, place));
    (0..nodes).flat_map(unheard).map(|(from, to)| Intervention::Cut(order[from].clone(), order[to].clone())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_maelstrom::Workload;
    use std::collections::{BTreeMap, BTreeSet};

    #[test]
    fn in_a_ring_each_node_hears_a_majority_of_its_own() {
        for nodes in 3..30 {
            let order: Vec<Target> = (0..nodes).map(|node| NodeId(node).into()).collect();
            let cuts = ring(&order);
            let heard = |to: &Target| -> Vec<bool> {
                order.iter().map(|from| !cuts.contains(&Intervention::Cut(from.clone(), to.clone()))).collect()
            };
            let all: BTreeSet<Vec<bool>> = order.iter().map(heard).collect();
            assert_eq!(all.len(), order.len(), "{nodes}");
            assert!(all.iter().all(|heard| heard.iter().filter(|it| **it).count() > order.len() / 2), "{nodes}");
        }
    }

    #[test]
    fn the_four_partitions_are_equally_common() {
        let mut test = Test::new(Workload::Echo);
        (test.nodes, test.time_limit) = (8, 800_000_000);
        // By the size of the smaller side; a ring has none.
        let mut counts = BTreeMap::new();
        let timeline = plan(&[Nemesis::Partition], &test, 1_000_000, 1);
        for fault in timeline.split(|it| it.what == Intervention::Heal).filter_map(<[_]>::first) {
            let size = if let Intervention::Partition(sides) = &fault.what { sides[0].len() } else { 0 };
            *counts.entry(size).or_insert(0) += 1;
        }
        assert_eq!(counts.keys().collect::<Vec<_>>(), [&0, &1, &2, &4]);
        assert!(counts.values().all(|count| (70..130).contains(count)), "{counts:?}");
    }

    #[test]
    fn rings_never_fill_the_timeline() {
        let mut test = Test::new(Workload::Echo);
        test.nodes = 100;
        assert!(plan(&[Nemesis::Partition], &test, 100_000, 1).len() < MOST_PLANNED);
    }
}
