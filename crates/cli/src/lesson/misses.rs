//! Finds the actions of a step that hit nobody, and what it looks at in vain.

use crate::misses::reason;
use netsplit_analysis::{Miss, misses};
use netsplit_run::{NodeNow, Session};
use netsplit_sim::{EventId, Target};
use netsplit_teaching::lesson;
use netsplit_teaching::lesson::Step;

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
        let missed = misses(session, EventId(self.events));
        let mut found = Vec::new();
        let mut faults = session.trace().faults().iter().filter(|fault| fault.event.0 >= self.events);
        for deed in &step.deeds {
            let Some(fault) = faults.find(|fault| fault.kind == deed.kind()) else { break };
            let Some(&(_, miss)) = missed.get(&fault.event) else { continue };
            let why = match miss {
                Miss::Role => self.lacking_role(&deed.targets(), session),
                Miss::Message(_) => "its message is not in flight. End the step before when that is sent".to_owned(),
                Miss::NotDown(_) => format!("{}. Crash it first", reason(miss, deed, session.names())),
                _ => reason(miss, deed, session.names()),
            };
            found.push(format!("`{}` HITS NOBODY: {why}", fault.name()));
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
