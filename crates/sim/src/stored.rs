//! What an intervention adds to the run's hash. Links store that hash, so no number or order here may change, whatever becomes
//! of the types. A further kind of intervention or of latency takes the next free number.

use crate::digest::StateHasher;
use crate::ids::MsgName;
use crate::intervention::{Intervention, Target};
use crate::latency::Latency;
use crate::liar::Manner;
use crate::network::Link;
use std::hash::{Hash, Hasher};

/// A part of an intervention, which hashes as it is stored.
struct Stored<T>(T);

/// The digest of an intervention.
pub(crate) fn digest<Op: Hash>(what: &Intervention<Op>) -> u64 {
    let hasher = &mut StateHasher::default();
    match what {
        Intervention::Crash(node) => (0, Stored(node)).hash(hasher),
        Intervention::Restart(node) => (1, Stored(node)).hash(hasher),
        Intervention::Pause(node) => (2, Stored(node)).hash(hasher),
        Intervention::Resume(node) => (3, Stored(node)).hash(hasher),
        Intervention::Fire(node, None) => (4, Stored(node), 0).hash(hasher),
        Intervention::Fire(node, Some(timer)) => (4, Stored(node), 1, timer).hash(hasher),
        Intervention::Clock(node, offset, drift) => (5, Stored(node), offset, drift).hash(hasher),
        Intervention::Disk(node, latency, lies) => (6, Stored(node), latency, lies).hash(hasher),
        Intervention::Invoke(node, op) => (7, Stored(node), op).hash(hasher),
        Intervention::Cut(from, to) => (8, Stored(from), Stored(to)).hash(hasher),
        Intervention::Mend(from, to) => (9, Stored(from), Stored(to)).hash(hasher),
        Intervention::Partition(groups) => (10, Stored(&groups[..])).hash(hasher),
        Intervention::Heal => 11.hash(hasher),
        Intervention::Relink(from, to, link) => (12, Stored(from), Stored(to), Stored(*link)).hash(hasher),
        Intervention::Network(link) => (13, Stored(*link)).hash(hasher),
        Intervention::Drop(message) => (14, Stored(*message)).hash(hasher),
        Intervention::Duplicate(message) => (15, Stored(*message)).hash(hasher),
        Intervention::Deliver(message) => (16, Stored(*message)).hash(hasher),
        Intervention::Delay(message, by) => (17, Stored(*message), by).hash(hasher),
        Intervention::Turn(node, manner) => (18, Stored(node), Stored(*manner)).hash(hasher),
        Intervention::Wipe(node) => (19, Stored(node)).hash(hasher),
        Intervention::Damage(message) => (20, Stored(*message)).hash(hasher),
    }
    hasher.finish()
}

impl Hash for Stored<&Target> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match self.0 {
            Target::Node(node) => (0, node).hash(hasher),
            Target::Role(role) => (1, role).hash(hasher),
        }
    }
}

impl Hash for Stored<&[Vec<Target>]> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.0.len().hash(hasher);
        for group in self.0 {
            group.len().hash(hasher);
            for node in group {
                Stored(node).hash(hasher);
            }
        }
    }
}

impl Hash for Stored<Link> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Link { latency, loss, duplicate, reorder, fifo } = self.0;
        match latency {
            Latency::Constant(span) => (0, span).hash(hasher),
            Latency::Uniform(first, second) => (1, first, second).hash(hasher),
            Latency::Normal(first, second) => (2, first, second).hash(hasher),
            Latency::Exponential(first, second) => (3, first, second).hash(hasher),
            Latency::HeavyTail(first, second) => (4, first, second).hash(hasher),
        }
        (loss, duplicate, reorder, fifo).hash(hasher);
    }
}

impl Hash for Stored<MsgName> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let MsgName { from, to, nth, copy } = self.0;
        (from, to, nth, copy).hash(hasher);
    }
}

impl Hash for Stored<Manner> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u8(match self.0 {
            Manner::Honest => 0,
            Manner::Silent => 1,
            Manner::Equivocating => 2,
            Manner::Replaying => 3,
            Manner::Corrupting => 4,
            Manner::Deceiving => 5,
        });
    }
}
