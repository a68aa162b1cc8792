//! The variables of a node at an event, and the event and the line that last changed them. A script's run has them, and for
//! JavaScript a worker finds them.

use crate::app::state::State;
use netsplit_analysis::why::{TreeStep, last_change, part_at, variables_after};
use netsplit_program::EventCode;
use netsplit_run::Recorded;
use netsplit_script::script::running_design;
use netsplit_script::{Output, flow};
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, NodeId};
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// The variables of an event's node.
#[derive(PartialEq)]
pub(crate) struct Variables {
    pub event: EventId,
    pub node: NodeId,
    /// After the event, as a table by their names.
    pub now: Value,
    /// Nothing if the node has only just started.
    pub before: Option<Value>,
}

impl Variables {
    /// Nothing for an event of the network, of a client or of a node that is down, and until the worker has come that far.
    pub fn at(state: &State, event: EventId) -> Option<Variables> {
        let session = state.run.session();
        let row = session.trace().event(event)?;
        let node = row.somewhere()?;
        let (now, before) = if state.editor.is_javascript {
            if matches!(row.what, What::Fault(index) if session.trace().faults()[index as usize].kind.is_crash()) {
                return None;
            }
            (of_javascript(state, event)?, of_javascript(state, row.before))
        } else {
            (variables_after(session, node, event.0 + 1)?, variables_after(session, node, event.0))
        };
        Some(Variables { event, node, now: now.into(), before: before.map(Value::Object) })
    }

    /// Whether the event has changed anything at a path.
    pub fn has_changed(&self, path: &[TreeStep]) -> bool {
        self.before.as_ref().is_some_and(|before| part_at(before, path) != part_at(&self.now, path))
    }

    /// The last event before this one that has changed anything at a path. A start gives a variable its first value.
    pub fn earlier_change(&self, state: &State, path: &[TreeStep]) -> Option<EventId> {
        let session = state.run.session();
        if !state.editor.is_javascript {
            return last_change(session, self.node, path, self.event.0);
        }
        let [TreeStep::Key(name), rest @ ..] = path else { return None };
        let mut later: Option<(EventId, Value)> = None;
        for (event, code) in executed_back_from(state, session.trace().event(self.event)?.before) {
            let Some(change) = code.change_of(name) else { continue };
            let value = part_at(&change.value().unwrap_or_default(), rest).clone();
            if later.as_ref().is_some_and(|(_, later)| *later != value) {
                break;
            }
            later = Some((event, value));
        }
        Some(later?.0)
    }

    /// The last line that has written to a variable in this event, from 1.
    pub fn writer(&self, state: &State, variable: &str) -> Option<u32> {
        if state.editor.is_javascript {
            return state.programs.code(&state.run)?.get(&self.event)?.change_of(variable)?.line;
        }
        let session = state.run.session();
        let Recorded::Run(recording) = session.recorded() else { return None };
        let design = running_design(recording)?;
        let path: Vec<u16> = session.trace().path_of(self.event).collect();
        let effects = flow(&design, &session.scenario().bugs, &path).effects;
        Some(design.line(effects.iter().rfind(|effect| effect.output == Output::Variable(variable))?.line)?.row)
    }
}

/// The events in which a node's program ran, from one of them backwards.
fn executed_back_from(state: &State, event: EventId) -> impl Iterator<Item = (EventId, &EventCode)> {
    let (trace, code) = (state.run.session().trace(), state.programs.code(&state.run));
    let events = std::iter::successors(event.some(), |event| trace.event(*event)?.before.some());
    events.filter_map(move |event| Some((event, code?.get(&event)?)))
}

fn of_javascript(state: &State, event: EventId) -> Option<Map<String, Value>> {
    // The worker traces events in their order, so it has not come that far.
    let is_traced = |code: &BTreeMap<EventId, EventCode>| {
        code.contains_key(&event) || state.run.session().trace().lines_of(event).next().is_none()
    };
    state.programs.code(&state.run).filter(|code| event.some().is_some() && is_traced(code))?;
    let mut latest = BTreeMap::new();
    for (_, code) in executed_back_from(state, event) {
        for change in code.variables.as_ref()?.iter().rev() {
            latest.entry(&change.name).or_insert(change);
        }
        if code.is_start {
            return Some(
                latest.into_iter().filter_map(|(name, change)| Some((name.clone(), change.value()?))).collect(),
            );
        }
    }
    None
}

/// The event that has sent the message which another receives. A test's clients have no code to show.
pub(crate) fn sender_of(state: &State, event: EventId) -> Option<EventId> {
    let (trace, parts) = (state.run.session().trace(), state.run.session().parts());
    let mut sender = trace.event(event).filter(|row| matches!(row.what, What::Deliver(_)))?.cause;
    // A message leaves when its handler's write is durable.
    while let Some(row) = trace.event(sender).filter(|row| row.what == What::Durable) {
        sender = row.cause;
    }
    let part = state.run.about().parts.get(*parts.get(trace.event(sender)?.somewhere()?.index())?)?;
    (!state.editor.is_javascript || part.name != netsplit_program::CLIENT).then_some(sender)
}
