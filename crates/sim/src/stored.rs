//! What an intervention adds to the run's hash. Links store that hash, so no number or order here may change, whatever becomes
//! of the types. A further kind of intervention or of latency takes the next free number.
//!
//! Two kinds are stored as others: a crash with a mode as a timer with a reserved name, and a control as a network with an
//! impossible latency. Links and the digests of exercises use these forms too.

use crate::control::{Control, PlanPart};
use crate::crash::CrashMode;
use crate::ids::MsgName;
use crate::intervention::{Intervention, Target};
use crate::latency::Latency;
use crate::liar::Manner;
use crate::network::Link;
use crate::time::Span;
use std::hash::{Hash, Hasher};

/// A part of an intervention, which hashes as it is stored.
struct Stored<T>(T);

const CRASH_PREFIX: &str = "crash/";

/// The name of the timer that stands for a crash in this mode. An ordinary crash is stored as itself.
pub fn timer_of_crash(mode: CrashMode) -> String {
    let effects = mode.effects.map(|it| it.to_string()).unwrap_or_default();
    let power_cut = mode.power_cut.map(|it| it.to_string()).unwrap_or_default();
    let emptied = mode.emptied.map(|it| format!("/{it}")).unwrap_or_default();
    format!("{CRASH_PREFIX}{effects}/{power_cut}{emptied}")
}

/// The mode of the crash that a timer's name stands for. Nothing if the name is not reserved.
pub fn crash_of_timer(name: &str) -> Option<CrashMode> {
    let (effects, rest) = name.strip_prefix(CRASH_PREFIX)?.split_once('/')?;
    let (power_cut, emptied) = rest.split_once('/').unwrap_or((rest, ""));
    Some(CrashMode { effects: effects.parse().ok(), emptied: emptied.parse().ok(), power_cut: power_cut.parse().ok() })
}

/// The behaviour of links that stands for a control.
pub fn link_of_control(control: Control) -> Link {
    let number = match control {
        Control::ByHand(true) => 1,
        Control::ByHand(false) => 2,
        Control::Cancel(PlanPart::Faults) => 3,
        Control::Cancel(PlanPart::Requests) => 4,
    };
    Link { latency: Latency::Constant(Span::MAX - Span::secs(number)), ..Link::default() }
}

impl<Op: Hash> Hash for Intervention<Op> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match self {
            Intervention::Crash(node, mode) if mode.is_ordinary() => (0, Stored(node)).hash(hasher),
            Intervention::Crash(node, mode) => (4, Stored(node), 1, timer_of_crash(*mode)).hash(hasher),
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
            Intervention::Control(control) => (13, Stored(link_of_control(*control))).hash(hasher),
            Intervention::Drop(message) => (14, Stored(*message)).hash(hasher),
            Intervention::Duplicate(message) => (15, Stored(*message)).hash(hasher),
            Intervention::Deliver(message) => (16, Stored(*message)).hash(hasher),
            Intervention::Delay(message, by) => (17, Stored(*message), by).hash(hasher),
            Intervention::Turn(node, manner) => (18, Stored(node), Stored(*manner)).hash(hasher),
            Intervention::Wipe(node) => (19, Stored(node)).hash(hasher),
            Intervention::Damage(message) => (20, Stored(*message)).hash(hasher),
        }
    }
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
