//! Fault rules. Each rule waits for a trigger at a node, and then injects faults there or at other nodes.

use super::FaultKind;
use crate::sweep::Draw;
use netsplit_sim::{Manner, NodeId, Span, Time};

/// What happens in an event, in words that every protocol has.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Trigger {
    /// Anything happens.
    Anything,
    /// Something happens that seldom does. Frequent events count only now and then, so every sort of event has its turn.
    Rare,
    /// A rare event sends a message.
    Spoke,
    /// A rare event sends several messages.
    Broadcast,
    /// A node that neither leads nor tries to has answered a request.
    Replied,
    /// A server has sent something to a client.
    Answered,
    /// A message of this type is sent.
    Sent(&'static str),
    /// A client asks for something.
    Asked,
}

/// A trigger, and what is done at it.
#[derive(Clone, Debug)]
pub struct FaultRule {
    /// What it waits for.
    pub trigger: Trigger,
    /// It fires once in so many times.
    pub odds: u64,
    /// It fires so many times at most.
    pub left: u32,
    /// After it has fired, it does not for this time...
    pub rest: Span,
    /// ...which ends then.
    pub ready: Time,
    /// What is done, each so long after the trigger.
    pub actions: Vec<(Span, Action)>,
}

/// Selects the node that an action affects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Selector {
    /// The node where the trigger was.
    Here,
    /// Any other node, drawn anew each time.
    Another,
    /// Always this one.
    This(NodeId),
}

/// Which of the messages of an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Share {
    One,
    /// At least half of them.
    Most,
    All,
    /// Of those of this type, each in so many of eight cases.
    Eighths(&'static str, u64),
    /// The same of those to this node...
    To(NodeId, u64),
    /// ...and from it.
    From(NodeId, u64),
    /// Not of the event, but of all that are in flight and not late, each in so many of eight cases.
    InFlight(u64),
}

/// The lengths of a rule's faults. Nobody knows the protocol's timeouts, so every order of magnitude is as likely.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Lengths {
    pub longest: Span,
    /// That is halved up to so many times.
    pub halvings: u64,
}

impl Lengths {
    pub fn draw(self, draw: &mut Draw) -> Span {
        let length = self.longest.scale(draw.between(8, 16), 16 << draw.between(0, self.halvings));
        // Finer times make links longer and find no more.
        Span::millis(length.0.div_ceil(Span::millis(1).0))
    }
}

/// A fault or a request that a rule injects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Action {
    /// The node crashes and is back after this time.
    Crash(Selector, Span),
    /// It loses its disk, and is back after this time.
    Wipe(Selector, Span),
    /// It sleeps for this time.
    Pause(Selector, Span),
    /// It is cut off from so many others for this time.
    Part(Selector, u16, Span),
    /// It is cut off together with this one for this time.
    PartWith(Selector, Selector, Span),
    /// What it sends to this one is lost for this time.
    Cut(Selector, Selector, Span),
    /// What it sends to this one takes the first time, during the second.
    Slow(Selector, Selector, Span, Span),
    /// What the event has sent arrives so much later.
    Hold(Share, Span),
    /// What the event has sent is lost.
    Lose(Share),
    /// What the event has sent arrives again so much later.
    Again(Share, Span),
    /// Messages that were made late arrive now; those to this node, if there are any.
    Release,
    /// All messages between servers that are on their way are lost.
    Blackout,
    /// One of its timers runs out now.
    Fire(Selector),
    /// A client asks it for something.
    Ask(Selector),
    /// A node gets one of the requests that the user has added to a program's test.
    OwnRequest(Selector),
    /// Both are asked at once, for a change of the cluster if there is one, and do not hear each other for this time.
    AskBoth(Selector, Selector, Span),
    /// One more node lies, or a liar changes its manner: to one of these.
    Lie(&'static [Manner]),
    /// Its clock is set and drifts, by so many milliseconds and thousandths.
    Clock(Selector, i64, i32),
    /// Its disk takes so long.
    Disk(Selector, Span),
    /// Some fault of this kind, drawn anew each time.
    Random(FaultKind, Lengths),
    /// Of a broadcast of this type, half is lost or late, rounded down. So is each other message in so many of eight cases.
    ThinOut(&'static str, u64, Lengths),
}

impl FaultRule {
    /// A rule that does these at once, at one of so many times that the trigger comes.
    pub fn at(trigger: Trigger, odds: u64, actions: &[Action]) -> FaultRule {
        FaultRule {
            trigger,
            odds,
            left: u32::MAX,
            rest: Span::ZERO,
            ready: Time::ZERO,
            actions: actions.iter().map(|action| (Span::ZERO, *action)).collect(),
        }
    }
}
