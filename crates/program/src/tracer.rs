//! Collects the events of a run in which programs ran, and gives the code of each (`execution/tracing`).

use crate::execution::tracing::code::EventCode;
use crate::execution::tracing::{Executed, Replays};
use crate::protocol::Program;
use crate::shown::Shown;
use netsplit_common::any::{AnyRecording, AnyWorld};
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, Trace, World};
use std::collections::{BTreeMap, VecDeque};

/// So many nodes are replayed side by side. A browser has room for few instances.
const GROUP: usize = 7;

/// Is given all events of a run from its beginning, and then replays them one by one.
#[derive(Default)]
pub struct Tracer {
    /// By group of nodes: each event, with the restart that it follows.
    groups: VecDeque<VecDeque<(EventId, Option<EventId>, Executed)>>,
    noted: Option<EventId>,
    replays: Replays,
}

impl Tracer {
    /// Notes an event, given the world right after it. This executes nothing.
    pub fn note(&mut self, trace: &Trace, event: EventId, world: &dyn AnyWorld) {
        let is_new = self.noted.replace(event) != Some(event);
        let is_input = |what| match what {
            What::Deliver(_) | What::Timer(_) => true,
            // A request of the user's own runs the program.
            What::Fault(_) => trace.lines_of(event).next().is_some(),
            What::Boot | What::Durable => false,
        };
        let row = trace.event(event).filter(|row| is_new && is_input(row.what));
        let Some((row, world)) = row.zip(world.typed().and_then(|it| it.downcast_ref::<World<Program>>())) else {
            return;
        };
        let Some(view) = world.view(row.node) else { return };
        let Some((execution, reactions)) = view.executed.filter(|(_, reactions)| !reactions.is_empty()) else { return };
        let (deployment, execution, reactions) = (view.deployment.clone(), execution.clone(), reactions.to_vec());
        let executed = Executed { node: row.node, deployment, execution, reactions };
        let is_restart = executed.is_start()
            && trace.event(row.cause).is_some_and(|it| it.node == row.node && matches!(it.what, What::Fault(_)));
        let group = row.node.index() / GROUP;
        self.groups.resize_with(self.groups.len().max(group + 1), VecDeque::new);
        self.groups[group].push_back((event, is_restart.then_some(row.cause), executed));
    }

    /// Replays one more event, and adds its code to `found`. False if none was left.
    pub fn step(&mut self, found: &mut BTreeMap<EventId, EventCode>) -> bool {
        while self.groups.front().is_some_and(VecDeque::is_empty) {
            self.groups.pop_front();
            self.replays = Replays::default();
        }
        let Some((event, restart, executed)) = self.groups.front_mut().and_then(VecDeque::pop_front) else {
            return false;
        };
        let code = EventCode { is_start: executed.is_start(), ..self.replays.code(&executed).unwrap_or_default() };
        // A program starts one event after its restart, but a story tells both as one step.
        found.extend(restart.map(|restart| (restart, code.clone())));
        let stderr = executed.reactions.iter().flat_map(|it| &it.stderr);
        let printed = stderr.filter(|line| Shown::of(line).is_none()).map(ToString::to_string).collect();
        let has_logged_to_stdout = executed.reactions.iter().any(|it| it.has_logged_to_stdout);
        found.insert(event, EventCode { printed, has_logged_to_stdout, ..code });
        true
    }
}

/// The code of all events up to the `last`.
pub fn code_up_to(recording: &dyn AnyRecording, last: EventId) -> BTreeMap<EventId, EventCode> {
    let (trace, mut tracer, mut found) = (recording.trace(), Tracer::default(), BTreeMap::new());
    recording.watch(0..last.0.saturating_add(1).min(trace.len()), &mut |event, world| tracer.note(trace, event, world));
    while tracer.step(&mut found) {}
    found
}
