//! Finds the requests that the engine dropped because their node was paused. No invariant blames a node for them.

use netsplit_run::Session;
use netsplit_sim::trace::What;
use netsplit_sim::{Condition, InterventionKind, NodeId};
use std::collections::BTreeMap;

/// A sentence that counts them and names the first; nothing if there are none.
pub(crate) fn at_paused_nodes(session: &dyn Session) -> Option<String> {
    let trace = session.trace();
    let mut conditions: BTreeMap<NodeId, Condition> = BTreeMap::new();
    let mut dropped = Vec::new();
    for (event, row) in trace.events() {
        let (What::Fault(index), Some(node)) = (row.what, row.somewhere()) else { continue };
        let condition = conditions.entry(node).or_insert(Condition::Up);
        match (trace.faults().get(index as usize)?.kind, *condition) {
            (InterventionKind::Invoke, Condition::Paused) => dropped.push((event, node)),
            (kind, _) if kind.is_crash() => *condition = Condition::Down,
            (InterventionKind::Pause, Condition::Up) => *condition = Condition::Paused,
            (InterventionKind::Resume, Condition::Paused) | (InterventionKind::Restart, Condition::Down) => {
                *condition = Condition::Up;
            }
            _ => {}
        }
    }
    let (event, node) = dropped.first()?;
    let node = session.names().get(node.index())?;
    Some(match dropped.len() {
        1 => format!("1 request was dropped and never answered, because {node} was paused ({event})"),
        all => format!(
            "{all} requests were dropped and never answered, because their nodes were paused (first {node}, {event})"
        ),
    })
}
