//! Replays some events, and follows the differences between two such replays back to where they begin.

use super::Culprit;
use crate::why::code::State;
use crate::why::code::script::variables_read;
use crate::why::failure::Failure;
use crate::why::outline::Outline;
use crate::why::record::Input;
use crate::why::recorder::fields;
use crate::why::value::size;
use netsplit_protocols::any::{AnyExcerpts, AnyWorld};
use netsplit_run::script::Design;
use netsplit_run::state::tree;
use netsplit_run::{Recorded, Session};
use netsplit_script::flow;
use netsplit_script::script::running_design;
use netsplit_sim::{EventId, NodeId, Span};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// A replay may always have this many events. A bug is replayed for each node, and gets no more.
const MOST_EVENTS: usize = 5_000;
/// A longer replay of a change may hold this many parts of values, which is some hundred megabytes...
const MOST_PARTS: usize = 2_000_000;
/// ...if each event counts as this many besides.
const PARTS_OF_EVENT: usize = 20;

/// What an event did in an excerpt.
#[derive(Clone, PartialEq, Default)]
pub(super) struct Replayed {
    /// Empty while the node is down.
    pub state: State,
    /// The receiver, type and fields of each message.
    pub sent: Vec<(NodeId, &'static str, Value)>,
    pub answers: Vec<Value>,
    /// The lines and branches that ran.
    pub path: Vec<u16>,
    /// For a change: the timers that it has started, each with its length.
    pub timers: Vec<(&'static str, Span)>,
    /// For a change: whether it has a write under way, for which its messages and answers wait.
    pub is_writing: bool,
}

pub(super) type Replay = BTreeMap<EventId, Replayed>;

/// What the `wanted` ones of some events do when only those events happen. Nothing if that is too much to keep.
pub(super) fn replay(
    session: &dyn Session,
    excerpts: &dyn AnyExcerpts,
    events: &[EventId],
    wanted: &dyn Fn(EventId) -> bool,
    culprit: &Culprit,
) -> Option<Replay> {
    let count = events.iter().filter(|event| wanted(**event)).count();
    let is_long = count > MOST_EVENTS;
    let mut parts = count * PARTS_OF_EVENT;
    if is_long && (culprit.bug().is_some() || parts > MOST_PARTS) {
        return None;
    }
    let names = session.names();
    let mut seen = Vec::new();
    let mut bodies = BTreeMap::new();
    let mut answers: BTreeMap<EventId, Vec<Value>> = BTreeMap::new();
    let mut see = |event, world: &dyn AnyWorld| {
        if parts > MOST_PARTS || !wanted(event) {
            return;
        }
        let mut it = Replayed::default();
        if let Some(row) = session.trace().event(event)
            && let Some(node) = row.somewhere()
        {
            it.state = State::of(world, node, names).unwrap_or_default();
            it.is_writing = culprit.bug().is_none() && world.unsynced(node) > 0;
            for (name, started, due) in world.timers(node) {
                if started == world.latest(node) && culprit.bug().is_none() {
                    it.timers.push((name, due.since(row.at)));
                }
            }
        }
        if is_long {
            parts += it.state.durable.values().chain(it.state.volatile.values()).map(size).sum::<usize>();
        }
        seen.push((EventId(world.events() - 1), it));
        let newest = bodies.keys().next_back().copied();
        world.contents(&|id| Some(id) > newest, &mut |id, content| _ = bodies.insert(id, tree(content.body, names)));
    };
    let excerpt = excerpts.play_with_history(events, &mut see, &mut |op| {
        if let Some((here, _, answer)) = op.answer {
            answers.entry(here).or_default().push(tree(answer, names));
        }
    });
    if parts > MOST_PARTS {
        return None;
    }
    let mut all = Replay::new();
    for (here, mut it) in seen {
        it.path = excerpt.trace.path_of(here).collect();
        for (id, mail) in excerpt.trace.sent_by(here).filter(|(_, mail)| mail.name.copy == 0) {
            it.sent
                .extend(bodies.get(&id).map(|body| (mail.name.to, mail.tag.name, fields(mail.tag.name, body).clone())));
        }
        it.answers = answers.remove(&here).unwrap_or_default();
        if let Culprit::Change { original, changed, .. } = culprit {
            it.keep_shared(original, changed);
        }
        all.insert(excerpt.came[here.index()], it);
    }
    Some(all)
}

/// The fields of a script's message. Nothing if it has no such message.
pub(super) fn fields_in(design: &Design, kind: &str) -> Option<&'static [&'static str]> {
    design.messages.iter().find(|message| message.name == kind).map(|message| message.fields)
}

impl Replayed {
    /// Leaves out the variables and fields that only one of two scripts has. They count by what they do to the others.
    fn keep_shared(&mut self, one: &Design, other: &Design) {
        let has = |it: &Design, name: &str| it.disk.names.contains(&name) || it.memory.names.contains(&name);
        for variables in [&mut self.state.durable, &mut self.state.volatile] {
            variables.retain(|name, _| has(one, name) == has(other, name));
        }
        for (_, kind, content) in &mut self.sent {
            if let (Some(one), Some(other)) = (fields_in(one, kind), fields_in(other, kind)) {
                let mut shared = content.as_object().cloned().unwrap_or_default();
                shared.retain(|name, _| one.contains(&name.as_str()) && other.contains(&name.as_str()));
                *content = shared.into();
            }
        }
    }

    /// The variables that it has read, if its run is a script's.
    fn reads(&self, session: &dyn Session) -> Option<BTreeSet<String>> {
        let Recorded::Run(recording) = session.recorded() else { return None };
        Some(variables_read(&flow(&*running_design(recording)?, &session.scenario().bugs, &self.path)))
    }

    fn sent_to(&self, node: NodeId) -> Vec<&(NodeId, &'static str, Value)> {
        self.sent.iter().filter(|(to, ..)| *to == node).collect()
    }
}

/// A node in both replays.
struct Twins<'a> {
    with: &'a State,
    without: &'a State,
    /// The variables that differ, each with the origin of its difference.
    origins: Vec<(&'a str, EventId)>,
}

impl<'a> Twins<'a> {
    /// Takes on the states after an event. Returns whether that has written a variable that differs.
    fn follow(&mut self, own: &'a State, twin: &'a State, origin: EventId) -> bool {
        // A node that is down shows no state, and an event that does not happen changes none.
        let with = if *own == State::default() { self.with } else { own };
        let without = if *twin == State::default() { self.without } else { twin };
        let differing = with.differing(without);
        self.origins.retain(|(name, _)| differing.contains(name));
        let mut has_written = false;
        for name in differing {
            if with.get(name) != self.with.get(name) || without.get(name) != self.without.get(name) {
                self.origins.retain(|(known, _)| *known != name);
                self.origins.push((name, origin));
                has_written = true;
            }
        }
        (self.with, self.without) = (with, without);
        has_written
    }
}

/// The event at which the differences that reach the contradiction begin. The `replays` come with their runs: first the one
/// with the culprit, and then the one in which the `mended_nodes` are without it.
///
/// An event that goes otherwise although it gets and reads the same is an origin. Any other that goes otherwise inherits the
/// earliest origin of what it gets and reads. So a difference that passes, or that nothing reads, does not count.
pub(super) fn origin(
    outline: &Outline,
    failure: &Failure,
    culprit: &Culprit,
    replays: [(&dyn Session, &Replay); 2],
    mended_nodes: &[NodeId],
) -> Option<EventId> {
    let [(session, with), (mended, without)] = replays;
    let record = outline.record;
    let missing = Replayed::default();
    let at_start = |_| Twins { with: &missing.state, without: &missing.state, origins: Vec::new() };
    let mut nodes = Vec::from_iter(record.names.iter().map(at_start));
    let mut origins: BTreeMap<EventId, EventId> = BTreeMap::new();
    for (&event, own) in with {
        let row = session.trace().event(event)?;
        let Some(node) = row.somewhere() else { continue };
        let (twins, twin) = (&mut nodes[node.index()], without.get(&event).unwrap_or(&missing));
        let is_missing = !without.contains_key(&event);
        let has_other_input = match (record.received(event), culprit) {
            // What a node does with a further message says more than its sending.
            (Some(it), Culprit::Change { original, .. }) if fields_in(original, &it.kind).is_none() => false,
            (Some(_), _) => {
                let [one, other] = [with, without].map(|it| it.get(&row.cause).unwrap_or(&missing).sent_to(node));
                is_missing || one != other
            }
            (None, _) => is_missing || matches!(record[event].input, Input::Continues(_)),
        };
        let mut origin = origins.get(&row.cause).filter(|_| has_other_input).map_or(event, |earlier| *earlier);
        let sends_otherwise = own.sent != twin.sent || own.answers != twin.answers;
        if twins.origins.is_empty() && !sends_otherwise && own.state == twin.state {
            twins.follow(&own.state, &twin.state, origin);
            continue;
        }
        let reads = own.reads(session).zip(twin.reads(if mended_nodes.contains(&node) { mended } else { session }));
        // A restart reads the disk, and so does the end of a write.
        let reads_all = matches!(record[event].input, Input::Fault(_) | Input::Continues(_));
        // What is known of a handler's reads leaves out where its messages go.
        let is_redirected = own.sent.iter().zip(&twin.sent).any(|(own, twin)| own.1 == twin.1 && own.0 != twin.0);
        for (name, earlier) in &twins.origins {
            if reads_all
                || is_redirected
                || reads.as_ref().is_none_or(|(own, twin)| own.contains(*name) || twin.contains(*name))
            {
                origin = origin.min(*earlier);
            }
        }
        // Code in Rust does not show all its state, so a difference that has come out cannot be said to pass.
        if reads.is_none() && (sends_otherwise || is_missing) {
            return Some(origin);
        }
        if twins.follow(&own.state, &twin.state, origin) || sends_otherwise {
            origins.insert(event, origin);
        }
    }
    let conflicts = outline.steps.iter().filter(|(_, step)| step.is_conflict);
    let of_conflicts = conflicts.filter_map(|(event, _)| origins.get(event)).min();
    if let Some(origin) = of_conflicts {
        return Some(*origin);
    }
    if let Some(origin) = origins.values().next_back() {
        if !failure.is_stall() {
            return Some(*origin);
        }
        // A stall needs the culprit at every attempt. The last one is only the last before the deadline.
        let is_alike = |event: &EventId| with.get(event).map(|it| &it.path) == with.get(origin).map(|it| &it.path);
        return origins.values().copied().filter(is_alike).min();
    }
    // Only timers differ. The lines of two scripts cannot be compared.
    let mut events = with.keys().copied();
    match culprit {
        Culprit::Bug(_) => events.rfind(|event| with.get(event) != without.get(event)),
        Culprit::Change { .. } => events.find(|it| without.get(it).is_some_and(|twin| twin.timers != with[it].timers)),
    }
}
