//! Replays events and records what each did: its input, the state before and after, its messages, answers and lines.

use netsplit_protocols::any::{AnyExcerpts, AnyWorld};
use netsplit_run::state::tree;
use netsplit_run::{Recorded, Session};
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, MsgId, MsgName, OpId};
use netsplit_text::internal::SharedSort;
use serde_json::Value;
use std::collections::BTreeSet;

/// What one event did.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Observed {
    /// Its number in the run.
    pub event: EventId,
    pub received: Option<Value>,
    pub before: State,
    pub after: State,
    /// The name, type and content of each message.
    pub sent: Vec<(MsgName, &'static str, Value)>,
    pub answers: Vec<(OpId, Value)>,
    /// The protocol's lines and branches in the order in which they ran, as `Trace::path_of` gives them.
    pub lines: Vec<u16>,
    /// The headline figure of its node afterwards.
    pub figure: Option<u64>,
    /// For each node, its side of a partition afterwards.
    pub sides: Vec<u16>,
}

/// One of some events that are in the order of the run.
pub(super) fn find(all: &[Observed], event: EventId) -> Option<&Observed> {
    all.get(all.binary_search_by_key(&event, |it| it.event).ok()?)
}

/// A node's state. Both parts are null for an event of the network, and the volatile one while the node is down.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct State {
    pub durable: Value,
    pub volatile: Value,
}

/// What the `wanted` events did in the run.
pub(super) fn in_run(session: &dyn Session, wanted: &BTreeSet<EventId>) -> Vec<Observed> {
    let (Recorded::Run(recording), Some(first), Some(last)) = (session.recorded(), wanted.first(), wanted.last())
    else {
        return Vec::new();
    };
    let (mut before, mut all) = (recording.world_after(first.0), Vec::new());
    recording.watch(first.0..last.0.saturating_add(1), &mut |event, world| {
        if wanted.contains(&event) {
            all.push(observe(session, event, &*before, world));
        }
        if wanted.contains(&EventId(event.0 + 1)) {
            before = world.fork();
        }
    });
    all.iter_mut().for_each(|it| it.lines = session.trace().path_of(it.event).collect());
    recording.operations(&mut |op| {
        if let Some((event, _, answer)) = op.answer {
            note_answer(&mut all, event, op.id, || tree(answer, session.names()));
        }
    });
    all
}

/// What the events of `keep` do when only they happen, and the starts of the nodes before them.
pub(super) fn in_excerpt(session: &dyn Session, excerpts: &dyn AnyExcerpts, keep: &[EventId]) -> Vec<Observed> {
    let Recorded::Run(recording) = session.recorded() else { return Vec::new() };
    let (mut before, mut all, mut answers) = (recording.world_after(0), Vec::new(), Vec::new());
    let excerpt = excerpts.play_with_history(
        keep,
        &mut |event, world| {
            all.push(observe(session, event, &*before, world));
            before = world.fork();
        },
        &mut |op| answers.extend(op.answer.map(|(here, _, answer)| (here, op.id, tree(answer, session.names())))),
    );
    for (here, observed) in (0..).map(EventId).zip(&mut all) {
        observed.lines = excerpt.trace.path_of(here).collect();
    }
    for (here, op, answer) in answers {
        note_answer(&mut all, excerpt.came[here.index()], op, || answer);
    }
    all
}

fn note_answer(all: &mut [Observed], event: EventId, op: OpId, answer: impl FnOnce() -> Value) {
    if let Ok(place) = all.binary_search_by_key(&event, |observed| observed.event) {
        all[place].answers.push((op, answer()));
    }
}

fn observe(session: &dyn Session, event: EventId, before: &dyn AnyWorld, after: &dyn AnyWorld) -> Observed {
    let (trace, names) = (session.trace(), session.names());
    let row = trace.event(event);
    let node = row.and_then(|row| row.somewhere());
    let state = |world: &dyn AnyWorld| {
        node.map_or_else(State::default, |node| State {
            durable: tree(world.durable(node), names),
            volatile: world.volatile(node).map_or(Value::Null, |state| tree(state, names)),
        })
    };
    let content = |world: &dyn AnyWorld, id: MsgId| {
        let mut content = Value::Null;
        world.contents(&|other| other == id, &mut |_, message| content = tree(message.body, names));
        content
    };
    let delivered = row.and_then(|row| if let What::Deliver(id) = row.what { trace.message(id) } else { None });
    // Messages have other numbers in an excerpt, but the same names. There an event may send what it did not send in the
    // run, under the name of a later message. Of two with one name, the one that arrived is no longer in flight.
    let (earlier, mut sent) = (before.in_flight(), after.in_flight());
    let named = earlier.iter().filter(|mail| delivered.is_some_and(|row| mail.name == row.name));
    let received = named.min_by_key(|mail| sent.iter().any(|later| later.id == mail.id));
    let newest = earlier.iter().map(|mail| mail.id).max();
    sent.retain(|mail| Some(mail.id) > newest && Some(mail.name.from) == node && mail.name.copy == 0);
    sent.shared_sort_by_key(|mail| mail.id);
    Observed {
        event,
        received: received.map(|mail| content(before, mail.id)),
        before: state(before),
        after: state(after),
        sent: sent.iter().map(|mail| (mail.name, mail.tag.name, content(after, mail.id))).collect(),
        answers: Vec::new(),
        lines: Vec::new(),
        figure: node.and_then(|node| after.face(node)?.headline).map(|(_, figure)| figure),
        sides: after.network().sides.clone(),
    }
}
