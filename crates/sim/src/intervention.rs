//! Interventions: the faults and client requests that users, scenarios and sweeps inject into a run, as data.

use crate::control::{Control, PlanPart};
use crate::crash::CrashMode;
use crate::ids::{MsgName, NodeId};
use crate::liar::Manner;
use crate::network::Link;
use crate::time::{Span, Time};
use serde::{Deserialize, Serialize};

/// The node that an intervention applies to.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Target {
    /// This one.
    Node(NodeId),
    /// The node that has this role at that moment, according to its [`Face`](crate::Face). Ties go to the highest
    /// headline, then to the lowest id. If no node has the role, the intervention does nothing.
    Role(String),
}

impl From<NodeId> for Target {
    fn from(node: NodeId) -> Target {
        Target::Node(node)
    }
}

/// A change to the world, or a client's request, at one moment of a run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Intervention<Op> {
    /// The process stops and loses everything but its disk.
    Crash(Target, CrashMode),
    /// The process starts from its disk; nothing happens if it is up.
    Restart(Target),
    /// The process stops for a while without noticing, as in a long garbage collection.
    Pause(Target),
    /// A paused process resumes and handles everything that arrived in the meantime.
    Resume(Target),
    /// A timer fires now: the named one, or else the one that is due first.
    Fire(Target, Option<String>),
    /// A clock is set forward or back by nanoseconds, and drifts by parts per million from now on.
    Clock(Target, i64, i32),
    /// Sets how long a disk takes to make a write durable. A lying disk confirms the write at once, and a crash within
    /// that time loses it.
    Disk(Target, Span, Lying),
    /// A client invokes an operation at a node.
    Invoke(Target, Op),
    /// The link from one node to another drops all messages, including those in flight.
    Cut(Target, Target),
    /// The link works again.
    Mend(Target, Target),
    /// Partitions the network into these groups. The nodes that are in no group form one more group.
    Partition(Vec<Vec<Target>>),
    /// Partitions and cuts end.
    Heal,
    /// Sets the behaviour of the link from one node to another.
    Relink(Target, Target, Link),
    /// Sets the behaviour of all links that have no custom behaviour.
    Network(Link),
    /// A message in flight vanishes.
    Drop(MsgName),
    /// A message in flight is doubled: the copy arrives right after it.
    Duplicate(MsgName),
    /// A message in flight arrives now.
    Deliver(MsgName),
    /// A message in flight takes this much longer.
    Delay(MsgName, Span),
    /// A node becomes a liar (Byzantine), or honest again. A liar's process runs correctly, but its output is altered.
    Turn(Target, Manner),
    /// A node loses its disk: the process stops, and the next start is like its first.
    Wipe(Target),
    /// Corrupts a field of a message in flight, using [`Protocol::forge`](crate::Protocol::forge). Nothing happens if
    /// the protocol does not implement that method.
    Damage(MsgName),
    /// Changes who drives the run.
    Control(Control),
}

impl PlanPart {
    /// The part that an intervention belongs to.
    pub fn of<Op>(what: &Intervention<Op>) -> PlanPart {
        if matches!(what, Intervention::Invoke(..)) { PlanPart::Requests } else { PlanPart::Faults }
    }

    /// The part that an intervention cancels, if it does.
    pub fn cancelled_by<Op>(what: &Intervention<Op>) -> Option<PlanPart> {
        match Control::of(what)? {
            Control::Cancel(part) => Some(part),
            Control::ByHand(_) => None,
        }
    }
}

impl Control {
    /// The control that an intervention is, if it is one.
    pub fn of<Op>(what: &Intervention<Op>) -> Option<Control> {
        if let Intervention::Control(control) = what { Some(*control) } else { None }
    }
}

/// Whether a disk says that a write is durable before it is.
pub(crate) type Lying = bool;

/// When in a run an intervention takes effect: a time, and after how many of that instant's events. A click on a
/// paused run must land between two events even if they happen in the same nanosecond.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Moment {
    /// The instant.
    pub at: Time,
    /// How many events of that instant come first.
    pub after: u32,
}

/// An intervention and the moment at which it applies.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Planned<Op> {
    /// When.
    pub when: Moment,
    /// What.
    pub what: Intervention<Op>,
}

/// Sorts interventions by moment. The sort is stable.
pub fn in_order<Op>(planned: Vec<Planned<Op>>) -> Vec<Planned<Op>> {
    let order = order(planned.iter().map(|entry| entry.when).collect());
    let mut planned: Vec<_> = planned.into_iter().map(Some).collect();
    order.into_iter().filter_map(|place| planned[place].take()).collect()
}

/// The indices of `moments` in sorted order. Not generic, so that the large sorting code is compiled only once.
fn order(moments: Vec<Moment>) -> Vec<usize> {
    let mut places: Vec<usize> = (0..moments.len()).collect();
    places.sort_by_key(|place| moments[*place]);
    places
}

/// The targets of an intervention, as shared or mutable references.
macro_rules! targets {
    ($of:expr, $iter:ident) => {
        match $of {
            Intervention::Crash(target, _)
            | Intervention::Restart(target)
            | Intervention::Pause(target)
            | Intervention::Resume(target)
            | Intervention::Wipe(target)
            | Intervention::Fire(target, _)
            | Intervention::Clock(target, ..)
            | Intervention::Disk(target, ..)
            | Intervention::Turn(target, _)
            | Intervention::Invoke(target, _) => vec![target],
            Intervention::Cut(from, to) | Intervention::Mend(from, to) | Intervention::Relink(from, to, _) => {
                vec![from, to]
            }
            Intervention::Partition(groups) => groups.$iter().flatten().collect(),
            Intervention::Heal
            | Intervention::Network(_)
            | Intervention::Control(_)
            | Intervention::Drop(_)
            | Intervention::Duplicate(_)
            | Intervention::Deliver(_)
            | Intervention::Damage(_)
            | Intervention::Delay(..) => Vec::new(),
        }
    };
}

/// The message of an intervention, as a shared or mutable reference.
macro_rules! message {
    ($of:expr) => {
        match $of {
            Intervention::Drop(name)
            | Intervention::Duplicate(name)
            | Intervention::Deliver(name)
            | Intervention::Damage(name)
            | Intervention::Delay(name, _) => Some(name),
            Intervention::Crash(..)
            | Intervention::Restart(_)
            | Intervention::Pause(_)
            | Intervention::Resume(_)
            | Intervention::Fire(..)
            | Intervention::Clock(..)
            | Intervention::Disk(..)
            | Intervention::Invoke(..)
            | Intervention::Cut(..)
            | Intervention::Mend(..)
            | Intervention::Partition(_)
            | Intervention::Heal
            | Intervention::Relink(..)
            | Intervention::Network(_)
            | Intervention::Control(_)
            | Intervention::Turn(..)
            | Intervention::Wipe(_) => None,
        }
    };
}

macro_rules! kinds {
    ($($kind:ident = $name:literal, $about:literal;)*) => {
        /// The kind of an intervention. Each way of lying is a kind of its own.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum InterventionKind { $(#[doc = $about] $kind),* }

        impl InterventionKind {
            /// Its name in scenario files and transcripts.
            pub fn name(self) -> &'static str {
                match self { $(InterventionKind::$kind => $name),* }
            }
        }

        /// The names of all kinds of intervention ([`Intervention::name`]).
        pub const DEEDS: [&str; [$($name),*].len()] = [$($name),*];
    };
}

kinds! {
    Crash = "crash", "A node crashes.";
    Restart = "restart", "It comes back.";
    Pause = "pause", "A node stands still.";
    Resume = "resume", "It goes on.";
    Fire = "fire", "A timer runs out.";
    Clock = "clock", "A node's clock goes wrong.";
    Disk = "disk", "A node's disk becomes slow, or lies.";
    Invoke = "invoke", "A client asks for something.";
    Cut = "cut", "A link is cut.";
    Mend = "mend", "It is mended.";
    Partition = "partition", "The network is partitioned.";
    Heal = "heal", "All of it is mended.";
    Relink = "link", "A link behaves in another way.";
    Network = "network", "All links do.";
    Drop = "drop", "A message is lost.";
    Duplicate = "duplicate", "It arrives twice.";
    Deliver = "deliver", "It arrives at once.";
    Delay = "delay", "It arrives later.";
    Silence = "silence", "A node falls silent.";
    Equivocate = "equivocate", "It says one thing to some and another to others.";
    Replay = "replay", "It says again what it said before.";
    Corrupt = "corrupt", "It alters what it says.";
    Deceive = "deceive", "It deceives clients.";
    Honest = "honest", "It is honest again.";
    Wipe = "wipe", "A node loses its disk.";
    Damage = "damage", "A message is altered on its way.";
    Control = "by-hand", "Playing by hand begins or ends. Other controls leave no event.";
}

impl InterventionKind {
    /// Whether its node goes down: the process stops, and loses its memory.
    pub fn is_crash(self) -> bool {
        matches!(self, InterventionKind::Crash | InterventionKind::Wipe)
    }

    /// Whether its node stops working: it goes down, or is paused.
    pub fn stops_node(self) -> bool {
        self.is_crash() || self == InterventionKind::Pause
    }

    /// Whether it is a fault, and not a request, a repair, a control, or a setting of links or disks.
    pub fn is_fault(self) -> bool {
        use InterventionKind::{Control, Disk, Heal, Honest, Invoke, Mend, Network, Relink, Restart, Resume};
        !matches!(self, Invoke | Restart | Resume | Mend | Heal | Honest | Relink | Network | Disk | Control)
    }
}

impl<Op> Intervention<Op> {
    /// An ordinary crash.
    pub fn crash(target: Target) -> Self {
        Intervention::Crash(target, CrashMode::default())
    }

    /// Its kind.
    pub fn kind(&self) -> InterventionKind {
        match self {
            Intervention::Crash(..) => InterventionKind::Crash,
            Intervention::Restart(_) => InterventionKind::Restart,
            Intervention::Pause(_) => InterventionKind::Pause,
            Intervention::Resume(_) => InterventionKind::Resume,
            Intervention::Fire(..) => InterventionKind::Fire,
            Intervention::Clock(..) => InterventionKind::Clock,
            Intervention::Disk(..) => InterventionKind::Disk,
            Intervention::Invoke(..) => InterventionKind::Invoke,
            Intervention::Cut(..) => InterventionKind::Cut,
            Intervention::Mend(..) => InterventionKind::Mend,
            Intervention::Partition(_) => InterventionKind::Partition,
            Intervention::Heal => InterventionKind::Heal,
            Intervention::Relink(..) => InterventionKind::Relink,
            Intervention::Network(_) => InterventionKind::Network,
            Intervention::Control(_) => InterventionKind::Control,
            Intervention::Drop(_) => InterventionKind::Drop,
            Intervention::Duplicate(_) => InterventionKind::Duplicate,
            Intervention::Deliver(_) => InterventionKind::Deliver,
            Intervention::Delay(..) => InterventionKind::Delay,
            Intervention::Turn(_, Manner::Honest) => InterventionKind::Honest,
            Intervention::Turn(_, Manner::Silent) => InterventionKind::Silence,
            Intervention::Turn(_, Manner::Equivocating) => InterventionKind::Equivocate,
            Intervention::Turn(_, Manner::Replaying) => InterventionKind::Replay,
            Intervention::Turn(_, Manner::Corrupting) => InterventionKind::Corrupt,
            Intervention::Turn(_, Manner::Deceiving) => InterventionKind::Deceive,
            Intervention::Wipe(_) => InterventionKind::Wipe,
            Intervention::Damage(_) => InterventionKind::Damage,
        }
    }
    /// Its name in scenario files and transcripts.
    pub fn name(&self) -> &'static str {
        self.kind().name()
    }

    /// Converts the operation to another type, and keeps the rest.
    pub fn try_map_op<To, E>(self, form: impl FnOnce(Op) -> Result<To, E>) -> Result<Intervention<To>, E> {
        Ok(match self {
            Intervention::Invoke(target, op) => Intervention::Invoke(target, form(op)?),
            Intervention::Crash(target, mode) => Intervention::Crash(target, mode),
            Intervention::Restart(target) => Intervention::Restart(target),
            Intervention::Pause(target) => Intervention::Pause(target),
            Intervention::Resume(target) => Intervention::Resume(target),
            Intervention::Fire(target, timer) => Intervention::Fire(target, timer),
            Intervention::Clock(target, offset, drift) => Intervention::Clock(target, offset, drift),
            Intervention::Disk(target, latency, lying) => Intervention::Disk(target, latency, lying),
            Intervention::Cut(from, to) => Intervention::Cut(from, to),
            Intervention::Mend(from, to) => Intervention::Mend(from, to),
            Intervention::Partition(groups) => Intervention::Partition(groups),
            Intervention::Heal => Intervention::Heal,
            Intervention::Relink(from, to, link) => Intervention::Relink(from, to, link),
            Intervention::Network(link) => Intervention::Network(link),
            Intervention::Drop(name) => Intervention::Drop(name),
            Intervention::Duplicate(name) => Intervention::Duplicate(name),
            Intervention::Deliver(name) => Intervention::Deliver(name),
            Intervention::Delay(name, by) => Intervention::Delay(name, by),
            Intervention::Turn(target, manner) => Intervention::Turn(target, manner),
            Intervention::Wipe(target) => Intervention::Wipe(target),
            Intervention::Damage(name) => Intervention::Damage(name),
            Intervention::Control(control) => Intervention::Control(control),
        })
    }

    /// A copy whose targets are replaced by `at`, the nodes that they resolved to.
    pub fn aimed(&self, at: &[NodeId]) -> Intervention<Op>
    where
        Op: Clone,
    {
        let mut aimed = self.clone();
        let targets = aimed.targets_mut();
        // If a target did not resolve, the nodes cannot be matched to the targets.
        if targets.len() == at.len() {
            for (target, node) in targets.into_iter().zip(at) {
                *target = Target::Node(*node);
            }
        }
        aimed
    }

    /// The message that it applies to, if any.
    pub fn message(&self) -> Option<MsgName> {
        message!(self).copied()
    }
    /// The same, to change it.
    pub fn message_mut(&mut self) -> Option<&mut MsgName> {
        message!(self)
    }

    /// The nodes that it applies to, to change them.
    pub fn targets_mut(&mut self) -> Vec<&mut Target> {
        targets!(self, iter_mut)
    }
    /// The nodes that it applies to.
    pub fn targets(&self) -> Vec<&Target> {
        targets!(self, iter)
    }
}
