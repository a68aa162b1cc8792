//! What the large diagram explains of logical clocks: how two events are ordered, and what a receive does to a clock.

use super::steps::Topic;
use netsplit_analysis::picture;
use netsplit_run::{Selection, Session};
use netsplit_sim::causality::{Relation, latest_at, relation, vector};
use netsplit_sim::trace::What;
use netsplit_sim::{Bilingual, EventId, MsgId, NodeId, Trace, told};
use netsplit_text::{Words, words};

/// Longer vectors are not stacked.
const MOST_ENTRIES: usize = 12;

/// The two events to compare: the pinned and the selected one. If a lesson on clocks marks two nodes, their latest events.
pub fn compared_events(
    session: &dyn Session,
    pinned: Option<EventId>,
    selection: Option<Selection>,
    marked: &[NodeId],
) -> Option<[EventId; 2]> {
    let latest = |node: &NodeId| latest_at(session.trace(), *node, session.cursor().events);
    match (selection, marked) {
        (Some(Selection::Event(other)), _) => {
            pinned.filter(|one| *one != other && one.0 < session.trace().len()).map(|one| [one, other])
        }
        (_, [one, other]) if Topic::of(session) == Some(Topic::Clocks) => Some([latest(one)?, latest(other)?]),
        _ => None,
    }
}

/// Two events that are compared.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pair {
    /// A and B, in the order in which they were picked.
    pub events: [EventId; 2],
    /// The protocol's own clocks at them, or else their vector times. Empty if they are too long.
    pub clocks: [Vec<u64>; 2],
    /// It comes from the trace, so it is right even if the clocks are wrong.
    pub relation: Relation,
}

impl Pair {
    /// It replays both events.
    pub fn of(session: &dyn Session, events: [EventId; 2]) -> Pair {
        let time = |event| vector(session.trace(), event, session.names().len()).into_iter().map(u64::from).collect();
        let clocks: [Vec<u64>; 2] = match events.map(|event| replayed(session, event)) {
            [Some(a), Some(b)] => [a.after, b.after],
            [None, None] => events.map(time),
            // A crash has no clock.
            _ => Default::default(),
        };
        let clocks = if clocks[0].len() <= MOST_ENTRIES { clocks } else { Default::default() };
        Pair { events, clocks, relation: relation(session.trace(), events[0], events[1]) }
    }

    /// How the events are ordered, and what their clocks say of that.
    pub fn verdict(&self) -> (Words, Option<Words>) {
        let [a, b] = &self.clocks;
        let exceeds = |one: &[u64], other: &[u64]| one.iter().zip(other).any(|(one, other)| one > other);
        let verdict = match self.relation {
            Relation::Before => words("A happened before B", "A 先于 B 发生"),
            Relation::After => words("A happened after B", "A 后于 B 发生"),
            Relation::Concurrent | Relation::Same => words("A and B are concurrent", "A 与 B 并发"),
        };
        let reason = match (self.relation, exceeds(a, b), exceeds(b, a)) {
            (Relation::Before, false, true) if a.len() == 1 => {
                words("So A has the smaller clock.", "所以 A 的时钟值较小。")
            }
            (Relation::After, true, false) if a.len() == 1 => {
                words("So A has the greater clock.", "所以 A 的时钟值较大。")
            }
            (Relation::Before, false, true) => words("No entry of A is greater.", "A 没有更大的分量。"),
            (Relation::After, true, false) => words("No entry of B is greater.", "B 没有更大的分量。"),
            (Relation::Concurrent, true, true) => words("Each has a greater entry.", "各有一个更大的分量。"),
            _ => words("The clocks do not show it.", "从时钟看不出这一点。"),
        };
        (verdict, Some(reason).filter(|_| !a.is_empty()))
    }
}

/// The entries of a node's clock around an event.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ClockChange {
    pub before: Vec<u64>,
    pub after: Vec<u64>,
}

fn replayed(session: &dyn Session, event: EventId) -> Option<ClockChange> {
    let mut change = None;
    picture::clocks(session, event.0..event.0 + 1, &mut |_, after, before| {
        let before = before.and_then(picture::counts).unwrap_or_default();
        change = picture::counts(after).map(|after| ClockChange { before, after });
    });
    change
}

/// A receive: the receiver takes the maximum of two clocks, and counts the event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Merge {
    pub event: EventId,
    pub node: NodeId,
    pub message: MsgId,
    /// The receiver's clock.
    pub own: ClockChange,
    /// The message's clock.
    pub sent: Vec<u64>,
    pub maximum: Vec<u64>,
    /// What the rule gives. With a bug, the receiver has something else.
    pub expected: Vec<u64>,
}

impl Merge {
    /// `None` if the event is no receive, or if `clock` does not know it or its send.
    pub fn at(trace: &Trace, event: EventId, clock: &dyn Fn(EventId) -> Option<ClockChange>) -> Option<Merge> {
        let row = trace.event(event)?;
        let What::Deliver(message) = row.what else { return None };
        let (own, sent) = (clock(event)?, clock(trace.message(message)?.cause)?.after);
        let maximum: Vec<u64> = own.before.iter().zip(&sent).map(|(own, sent)| *own.max(sent)).collect();
        let mut expected = maximum.clone();
        *expected.get_mut(if sent.len() == 1 { 0 } else { row.node.index() })? += 1;
        Some(Merge { event, node: row.node, message, own, sent, maximum, expected })
    }
}

/// For screen readers: the comparison, or else the receive at the cursor. It replays two events.
pub fn clocks_in_words(session: &dyn Session, names: &[String], compared: Option<[EventId; 2]>) -> Option<Bilingual> {
    if let Some(events) = compared {
        let pair = Pair::of(session, events);
        let ([a, b], (verdict, _)) = (&pair.clocks, pair.verdict());
        return Some(told!([verdict], "A {a:?}, B {b:?}: {verdict}", "A {a:?}，B {b:?}：{verdict}"));
    }
    let merge = Merge::at(session.trace(), session.cursor().latest()?, &|event| replayed(session, event))?;
    let (name, Merge { own: ClockChange { before, after }, sent, maximum, .. }) =
        (names.get(merge.node.index())?, merge);
    Some(told!(
        "{name} had {before:?} and receives {sent:?}. The maximum is {maximum:?}. {name} has {after:?}.",
        "{name} 原为 {before:?}，收到 {sent:?}。最大值是 {maximum:?}。{name} 变为 {after:?}。"
    ))
}
