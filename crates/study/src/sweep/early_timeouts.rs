//! Tells early timeouts from late ones. A `fire` makes a timer expire now. For a timer that came due during a pause, that only
//! puts it behind the messages that wait, and is no fault of its own.

use netsplit_run::session::Session;
use netsplit_sim::{Intervention, InterventionKind, in_order};

/// How many timers a run that has been played makes expire before their time. This moves its cursor.
pub fn early_timeouts(session: &mut dyn Session) -> usize {
    let planned = in_order([&session.scenario().timeline[..], session.interventions()].concat());
    let names = planned.into_iter().filter(|it| it.what.kind() == InterventionKind::Fire).filter_map(|planned| {
        match planned.what {
            Intervention::Fire(_, name) => Some(name),
            _ => None,
        }
    });
    let fired = session.trace().faults().iter().filter(|fault| fault.kind == InterventionKind::Fire);
    let fired: Vec<_> = fired.map(|fault| (fault.event, fault.aim.nodes.first().copied())).collect();
    let mut early = 0;
    for ((event, node), name) in fired.into_iter().zip(names) {
        let Some((node, at)) = node.zip(session.trace().event(event).map(|row| row.at)) else { continue };
        session.seek(event.0);
        let timers = session.nodes().swap_remove(node.index()).timers;
        let meant = timers.iter().filter(|timer| name.as_ref().is_none_or(|name| *name == timer.name));
        early += usize::from(meant.map(|timer| timer.due).min().is_some_and(|due| due > at));
    }
    early
}
