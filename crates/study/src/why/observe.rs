//! Replays events and records what each did: its input, the state before and after, its messages, answers and lines.

use super::narrator::Narrator;
use super::text::whole;
use netsplit_protocols::any::{AnyExcerpts, AnyWorld};
use netsplit_run::Recorded;
use netsplit_run::script::PRINTED;
use netsplit_run::state::tree;
use netsplit_sim::{EventId, MsgId, MsgName, NodeId, OpId};
use netsplit_text::internal::SharedSort;
use serde_json::{Map, Value};
use std::collections::BTreeSet;

/// A program's file counts as a variable whose name begins like this: `file(n2.json)`.
pub(super) const FILE: &str = "file(";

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

impl State {
    /// What a node prints is output, and no state. The state of a program is what it shows, and its files.
    pub fn of(narrator: &Narrator, world: &dyn AnyWorld, node: NodeId) -> State {
        let names = narrator.session.names();
        let mut durable = tree(world.durable(node), names);
        let mut volatile = world.volatile(node).map_or(Value::Null, |state| tree(state, names));
        if let Value::Object(variables) = &mut volatile {
            variables.remove(PRINTED);
            if narrator.is_test {
                *variables =
                    if let Some(Value::Object(shown)) = variables.remove("state") { shown } else { Map::new() };
            }
        }
        if let (true, Value::Object(texts)) = (narrator.is_test, &mut durable) {
            let parsed =
                |text: &str| serde_json::from_str(text).unwrap_or_else(|_| Value::from(text.trim().replace('\n', " ")));
            let name = |key: &str| if narrator.is_service(node) { whole(&parsed(key)) } else { file_variable(key) };
            *texts = texts.iter().map(|(key, text)| (name(key), parsed(&whole(text)))).collect();
        }
        State { durable, volatile }
    }
}

/// The variable that stands for a program's file.
pub(super) fn file_variable(path: &str) -> String {
    format!("{FILE}{path})")
}

/// What a message in flight carries.
pub(super) fn content(narrator: &Narrator, world: &dyn AnyWorld, id: MsgId) -> Value {
    let mut content = Value::Null;
    world.contents(&|other| other == id, &mut |_, message| content = tree(message.body, narrator.session.names()));
    without_ids(narrator, content)
}

/// The ids in a program's message only pair it with its reply.
pub(super) fn without_ids(narrator: &Narrator, mut content: Value) -> Value {
    if let Some(Value::Object(fields)) = content.as_object_mut().and_then(|it| it.values_mut().next()) {
        fields.retain(|name, _| !narrator.is_test || name != "msg_id" && name != "in_reply_to");
    }
    content
}

/// What the `wanted` events did in the run.
pub(super) fn in_run(narrator: &Narrator, wanted: &BTreeSet<EventId>) -> Vec<Observed> {
    let session = narrator.session;
    let (Recorded::Run(recording), Some(first), Some(last)) = (session.recorded(), wanted.first(), wanted.last())
    else {
        return Vec::new();
    };
    let (mut before, mut all) = (recording.world_after(first.0), Vec::new());
    recording.watch(first.0..last.0.saturating_add(1), &mut |event, world| {
        if wanted.contains(&event) {
            all.push(observe(narrator, event, &*before, world));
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
pub(super) fn in_excerpt(narrator: &Narrator, excerpts: &dyn AnyExcerpts, keep: &[EventId]) -> Vec<Observed> {
    let session = narrator.session;
    let Recorded::Run(recording) = session.recorded() else { return Vec::new() };
    let (mut before, mut all, mut answers) = (recording.world_after(0), Vec::new(), Vec::new());
    let excerpt = excerpts.play_with_history(
        keep,
        &mut |event, world| {
            all.push(observe(narrator, event, &*before, world));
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

fn observe(narrator: &Narrator, event: EventId, before: &dyn AnyWorld, after: &dyn AnyWorld) -> Observed {
    let (node, delivered) = (narrator.node(event), narrator.mail_of(event));
    let state = |world| node.map_or_else(State::default, |node| State::of(narrator, world, node));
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
        received: received.map(|mail| content(narrator, before, mail.id)),
        before: state(before),
        after: state(after),
        sent: sent.iter().map(|mail| (mail.name, mail.tag.name, content(narrator, after, mail.id))).collect(),
        answers: Vec::new(),
        lines: Vec::new(),
        figure: node.and_then(|node| after.face(node)?.headline).map(|(_, figure)| figure),
        sides: after.network().sides.clone(),
    }
}
