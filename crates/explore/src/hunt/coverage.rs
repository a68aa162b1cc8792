//! The coverage of a hunt. It tells which runs are worth mutating, and which events a fault rule can wait for.

use super::fault_rule::Trigger;
use netsplit_sim::digest::digest;
use netsplit_sim::{Face, NodeId, Prominence};
use std::collections::{BTreeMap, BTreeSet};

/// All that was reached.
#[derive(Clone, Debug, Default)]
pub struct Coverage {
    /// How often each trigger was seen.
    triggers: BTreeMap<Trigger, u64>,
    /// Digests of which line ran after which at one node, and of which roles there were at once.
    combinations: BTreeSet<u64>,
    /// Events of the same sort run the same lines at a node of the same role.
    sorts: BTreeMap<u64, Sort>,
    events: u64,
    leaders: bool,
}

/// What is known of a sort of event.
#[derive(Clone, Copy, Debug, Default)]
pub struct Sort {
    times: u64,
    /// One of so many events is of this sort.
    pub rarity: u64,
    /// Whether one of them has changed what its node shows.
    pub changes: bool,
}

impl Sort {
    /// Whether it is not worth looking at the node after such an event. A look takes longer than most events.
    pub fn is_routine(&self) -> bool {
        self.times > ROUTINE && !self.changes
    }
}

/// After so many events of a sort that changed nothing, the next ones are taken to change nothing either.
const ROUTINE: u64 = 32;

/// What a hunt sees of a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Shown {
    pub role: &'static str,
    pub prominence: Prominence,
    /// Its term, view or the like.
    figure: u64,
}

impl Shown {
    pub fn of(face: &Face) -> Shown {
        let figure = face.headline.map_or(0, |(_, figure)| figure);
        Shown { role: face.role, prominence: face.prominence, figure }
    }
}

/// Whether a node is up and believes that it is in charge.
pub fn leads(shown: &Option<Shown>) -> bool {
    shown.is_some_and(|shown| shown.prominence == Prominence::Leading)
}

impl Coverage {
    /// Takes note of a trigger; true if it is new.
    pub fn note(&mut self, trigger: Trigger) -> bool {
        let times = self.triggers.entry(trigger).or_insert(0);
        *times += 1;
        *times == 1
    }
    /// Takes note of which line ran after which; true if that is new.
    pub fn follows(&mut self, line: u16, before: u16) -> bool {
        self.combinations.insert(digest(&(line, before)))
    }
    /// Takes note of the roles that nodes have, each with how far its figure is behind the highest; true if that is new. Runs
    /// go on for ever, while what matters is the difference.
    pub fn roles(&mut self, shown: &[Option<Shown>]) -> bool {
        self.leaders |= shown.iter().any(leads);
        let most = shown.iter().flatten().map(|shown| shown.figure).max().unwrap_or(0);
        let behind = |shown: Shown| (shown.role, (most - shown.figure).min(2));
        let mut sorted: Vec<_> = shown.iter().map(|it| it.map(behind)).collect();
        sorted.sort_unstable();
        self.combinations.insert(digest(&sorted))
    }
    /// Counts an event of a sort.
    pub fn count_in(&mut self, sort: u64) -> &mut Sort {
        let sort = self.sorts.entry(sort).or_default();
        self.events += 1;
        sort.times += 1;
        sort.rarity = self.events / sort.times;
        sort
    }
    /// Whether some node has ever been in charge.
    pub fn has_leaders(&self) -> bool {
        self.leaders
    }
    /// How many different things were reached.
    pub fn count(&self) -> usize {
        self.triggers.len() + self.combinations.len()
    }
    /// The triggers there are, each with about how often it comes in a thousand events.
    pub fn triggers(&self) -> Vec<(Trigger, u64)> {
        let events = self.events.max(1);
        self.triggers.iter().map(|(trigger, times)| (*trigger, (1_000 * times / events).max(1))).collect()
    }
}

/// Who is where in the pseudo-code.
#[derive(Clone, Debug, Default)]
pub struct Places(Vec<u16>);

impl Places {
    /// A line runs at a node; answers with the one before it there.
    pub fn go(&mut self, node: NodeId, line: u16) -> u16 {
        if self.0.len() <= node.index() {
            self.0.resize(node.index() + 1, u16::MAX);
        }
        std::mem::replace(&mut self.0[node.index()], line)
    }
}
