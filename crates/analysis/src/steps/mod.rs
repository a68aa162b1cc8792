//! A run as steps that name what happened: "n2 gets n1's `vote`", "n3's timer `election` expires", "n1 crashes".
//!
//! A timeline has clock times and numbers of messages. They mean nothing once the code has changed, an earlier entry is gone, or
//! the seed is another. Steps keep their meaning (Scott et al.: Minimizing Faulty Executions of Distributed Systems, 2016).
//!
//! `read.rs` gets the steps from a run, `edit.rs` changes them, and `follow.rs` steers another run along them. The result is an
//! ordinary timeline again, so nothing stores steps. Shrinking and retests both work this way.

mod bounds;
mod edit;
mod follow;
mod injector;
mod matching;
mod read;
mod rename;

pub use bounds::Bounds;
pub use follow::{Followed, follow};
pub use read::has_random_faults;
pub use read::with_listed_requests;

use netsplit_run::fault_budget::FaultKind;
use netsplit_run::{Scenario, Tree};
use netsplit_sim::{EventId, Intervention, InterventionKind, MsgId, MsgName, NodeId, Span};
use std::rc::Rc;

/// A run as steps.
#[derive(Clone, Debug)]
pub struct Steps {
    /// Its scenario, without the timeline.
    pub scenario: Scenario,
    /// The steps, in the order of the run.
    pub list: Vec<Step>,
    /// Whether a node may take the place of another, if it is the first to time out.
    pub may_swap: bool,
    /// What happens to the messages that stand for no step.
    pub extra: ExtraMessages,
}

/// What happens to the messages that stand for no step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExtraMessages {
    /// They arrive as the network brings them.
    Arrive,
    /// A node that is to time out misses those of a kind that was dropped or late before. A longer timeout needs that.
    RepeatFaults,
    /// Up to `count` of them are delayed, or else dropped. `seed` picks about half of their kinds. That overcomes half a fix, such as one retry.
    Fail {
        /// How long each is delayed. Without it, they are dropped.
        delay: Option<Span>,
        /// The most messages that fail.
        count: u32,
        /// Picks the kinds of messages that fail.
        seed: u64,
    },
}

/// One thing that happened in a run.
#[derive(Clone, Debug)]
pub struct Step {
    /// What happens.
    pub action: Action,
    /// The time since the step before.
    pub gap: Span,
    /// Its event in the run that was read. A step without one has the next event.
    pub event: EventId,
    /// The messages that it has sent.
    pub sent: Rc<[Message]>,
}

/// What happens in a step.
#[derive(Clone, Debug)]
pub enum Action {
    /// A message reaches its receiver, or a partition or crash stops it.
    Arrival(Message, Delivery),
    /// A node's timer expires.
    Timeout(Timeout),
    /// A node's write becomes durable.
    Write(NodeId),
    /// A request, a fault or a repair, with the message that it applies to.
    Intervention(Intervention<Tree>, Option<Message>),
    /// The end of the run, or the time limit of a program's test. Only arrivals come after it.
    End,
}

/// A message of the run that was read.
#[derive(Clone, Copy, Debug)]
pub struct Message {
    /// Its number in the run that was read.
    pub id: MsgId,
    /// The event that has sent it there.
    pub cause: EventId,
    /// What another run must send in its place.
    pub kind: MessageKind,
}

/// Messages of one kind can stand for each other.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct MessageKind {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The name of its type.
    pub tag: &'static str,
}

/// When a message may arrive.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Delivery {
    /// Whenever the network brings it.
    Free,
    /// After the earlier steps of its receiver, and the earlier interventions. That may take a delay which the run did not have.
    InOrder,
    /// At its step, because the run has delayed it.
    Late,
}

/// A timer that expires.
#[derive(Clone, Copy, Debug)]
pub struct Timeout {
    /// The node that started it.
    pub node: NodeId,
    /// The timer's name.
    pub name: &'static str,
    /// How long the node had waited for it.
    pub waited: Span,
    /// Whether it sends what the node's last timeout of this name sent, as a heartbeat does. Nothing waits long for it.
    pub is_repeat: bool,
    /// When it expires in a run that follows the step.
    pub expiry: Expiry,
}

/// When a timer expires.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Expiry {
    /// When it is due.
    Free,
    /// At its step at the latest. That may take an early timeout which the run did not have.
    InOrder,
    /// At its step, because the run has made it expire.
    Early,
}

impl Message {
    /// The action that drops it.
    pub fn dropped(self) -> Action {
        // The run that follows the step gives the message its name.
        let name = MsgName { from: self.kind.from, to: self.kind.to, nth: 0, copy: 0 };
        Action::Intervention(Intervention::Drop(name), Some(self))
    }
}

impl Step {
    /// The operation, if it is a request of a client.
    pub fn request(&self) -> Option<&Tree> {
        match &self.action {
            Action::Intervention(Intervention::Invoke(_, op), _) => Some(op),
            _ => None,
        }
    }

    /// The kind of the entry that it takes on a timeline, if any.
    pub fn entry(&self) -> Option<InterventionKind> {
        match &self.action {
            Action::Intervention(what, _) => Some(what.kind()),
            Action::Arrival(_, Delivery::Late) => Some(InterventionKind::Delay),
            Action::Timeout(Timeout { expiry: Expiry::Early, .. }) => Some(InterventionKind::Fire),
            _ => None,
        }
    }

    /// The kind of fault that it begins, if any.
    pub fn fault(&self) -> Option<FaultKind> {
        match &self.action {
            Action::Intervention(what, _) => FaultKind::of(what),
            _ => netsplit_run::faults::of_kind(self.entry()?).family,
        }
    }

    /// Whether it drops, duplicates or damages a message. That happens as soon as the message is sent.
    pub(crate) fn is_message_fault(&self) -> bool {
        matches!(self.entry(), Some(InterventionKind::Drop | InterventionKind::Duplicate | InterventionKind::Damage))
    }

    /// Whether it is any other intervention. Those keep their places among the steps.
    pub fn is_barrier(&self) -> bool {
        matches!(self.action, Action::Intervention(..)) && !self.is_message_fault()
    }

    /// Whether something begins with it: an intervention, or a timeout that is no repeat.
    pub fn is_beginning(&self) -> bool {
        match &self.action {
            Action::Timeout(timeout) => timeout.expiry == Expiry::Early || !timeout.is_repeat && !self.sent.is_empty(),
            _ => self.is_barrier(),
        }
    }
}
