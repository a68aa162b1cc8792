//! Finds the actions of a step that hit nobody, and what it looks at in vain.

use netsplit_scenario::{NodeNow, Session, Tree};
use netsplit_sim::trace::Fate;
use netsplit_sim::{Condition, EventId, Intervention, InterventionKind, Target};
use netsplit_study::lesson::{self, Step};

/// A hint names at most so many nodes.
const MOST_NAMED: usize = 12;

/// A run at the beginning of a step.
pub struct Before {
    events: u32,
    nodes: Vec<NodeNow>,
}

fn role_of(node: &NodeNow) -> &str {
    node.face.as_ref().map_or("down", |face| face.role)
}

impl Before {
    /// Call this before the step is played.
    pub fn of(session: &dyn Session) -> Before {
        Before { events: session.trace().len(), nodes: session.nodes() }
    }

    /// A sentence for each miss of the step, which has been played since.
    pub fn misses(&self, step: &Step, session: &dyn Session) -> Vec<String> {
        let (mut found, mut touched) = (Vec::new(), Vec::new());
        let mut faults = session.trace().faults().iter().filter(|fault| fault.event.0 >= self.events);
        for deed in &step.deeds {
            let Some(fault) = faults.find(|fault| fault.kind == deed.kind()) else { break };
            let why = match fault.aim.nodes[..] {
                ref hit if hit.len() < deed.targets().len() => Some(self.lacking_role(&deed.targets(), session)),
                [node] if !touched.contains(&node) => without_effect(deed, &self.nodes[node.index()])
                    .map(|why| format!("{} {why}", session.names()[node.index()])),
                _ => lacking_message(deed, fault.event, session),
            };
            touched.extend(fault.aim.nodes.iter().copied());
            found.extend(why.map(|why| format!("`{}` HITS NOBODY: {why}", fault.name())));
        }
        let unseen = step.look.iter().filter(|it| self.vacant(it).is_some() && lesson::nodes(it, session).is_empty());
        found.extend(unseen.map(|it| format!("`look` HITS NOBODY: {}", self.lacking_role(&[it], session))));
        found
    }

    /// A target's role, if no node has it.
    fn vacant<'t>(&self, target: &'t Target) -> Option<&'t str> {
        let Target::Role(role) = target else { return None };
        self.nodes.iter().all(|node| role_of(node) != role).then_some(role)
    }

    fn lacking_role(&self, targets: &[&Target], session: &dyn Session) -> String {
        let lack = match targets.iter().find_map(|target| self.vacant(target)) {
            Some(role) => format!("no node has the role {role} at this moment"),
            None => "too few nodes have its role".to_owned(),
        };
        let nodes = self.nodes.iter().zip(session.names()).take(MOST_NAMED);
        let nodes: Vec<_> = nodes.map(|(node, name)| format!("{name} ({})", role_of(node))).collect();
        format!("{lack}. Name a node or its role: {}", nodes.join(", "))
    }
}

fn without_effect(deed: &Intervention<Tree>, node: &NodeNow) -> Option<&'static str> {
    let is_armed =
        |name: &Option<String>| node.timers.iter().any(|it| name.as_ref().is_none_or(|name| name == it.name));
    match (deed, node.condition) {
        (Intervention::Crash(_) | Intervention::Pause(_), Condition::Down) => Some("is down already"),
        (Intervention::Restart(_), Condition::Up | Condition::Paused) => Some("is not down. Crash it first"),
        (Intervention::Resume(_), Condition::Up | Condition::Down) => Some("is not paused"),
        (Intervention::Fire(_, name), _) if deed.kind() == InterventionKind::Fire && !is_armed(name) => {
            Some("has no such timer running")
        }
        _ => None,
    }
}

fn lacking_message(deed: &Intervention<Tree>, event: EventId, session: &dyn Session) -> Option<String> {
    let (name, trace) = (deed.message()?, session.trace());
    let now = trace.event(event)?.at;
    let arrived_before = |fate| matches!(fate, Fate::Delivered(arrival) if arrival < event);
    let mut sent = trace.messages_in(0..trace.sent_before(event.0));
    let is_in_flight = sent.any(|(_, it)| it.name == name && it.ends >= now && !arrived_before(it.fate));
    (!is_in_flight).then(|| "its message is not in flight. End the step before when that is sent".to_owned())
}
