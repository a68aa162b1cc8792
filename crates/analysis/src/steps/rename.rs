//! Lets other nodes take the steps: one that has timed out first, or those that are left when some are removed.

use super::{Action, Message, MessageKind, Step, Steps, Timeout};
use netsplit_run::start_table::has_start;
use netsplit_run::{Session, Tree, program};
use netsplit_sim::{Intervention, NodeId, Target};

/// Gives the node that takes the place of another; nothing if that is removed.
type Renaming<'a> = &'a dyn Fn(NodeId) -> Option<NodeId>;

/// Which node of a run has the place of which node of the steps.
#[derive(Clone, Debug)]
pub(crate) struct Places {
    in_run: Vec<NodeId>,
    in_steps: Vec<NodeId>,
}

impl Places {
    pub fn new(session: &dyn Session) -> Places {
        let all: Vec<NodeId> = (0..session.names().len() as u16).map(NodeId).collect();
        Places { in_run: all.clone(), in_steps: all }
    }

    pub fn in_run(&self, node: NodeId) -> NodeId {
        self.in_run.get(node.index()).copied().unwrap_or(node)
    }

    pub fn in_steps(&self, node: NodeId) -> NodeId {
        self.in_steps.get(node.index()).copied().unwrap_or(node)
    }

    /// An intervention of the steps, for the nodes of the run. A request names those, too.
    pub fn intervention(&self, session: &dyn Session, what: &Intervention<Tree>) -> Option<Intervention<Tree>> {
        let mut what = renamed(what, &|node| Some(self.in_run(node)))?;
        if let Intervention::Invoke(_, request) = &mut what {
            self.rename_arguments(session.names(), request);
        }
        Some(what)
    }

    fn rename_arguments(&self, names: &[String], value: &mut Tree) {
        match value {
            Tree::Text(text) => {
                if let Some(node) = names.iter().position(|name| name == text) {
                    text.clone_from(&names[self.in_run(NodeId(node as u16)).index()]);
                }
            }
            Tree::List(items) => items.iter_mut().for_each(|item| self.rename_arguments(names, item)),
            Tree::Map(fields) => fields.values_mut().for_each(|field| self.rename_arguments(names, field)),
            Tree::Bool(_) | Tree::Int(_) => {}
        }
    }

    /// Swaps two nodes of the steps, with their clients in a program's test. Returns false if they are not alike.
    pub fn swap(&mut self, session: &dyn Session, one: NodeId, other: NodeId) -> bool {
        let (a, b) = (self.in_run(one), self.in_run(other));
        // A given start tells the nodes apart.
        if session.parts().get(a.index()) != session.parts().get(b.index()) || has_start(session.scenario()) {
            return false;
        }
        let network = session.network();
        let nodes = session.nodes();
        let tolerance = session.scenario().tolerates();
        let traits =
            |node: NodeId| (nodes[node.index()].condition, nodes[node.index()].manner, tolerance.may_fail(node));
        if traits(a) != traits(b) || network.severed(a, b) || network.severed(b, a) {
            return false;
        }
        let mut offsets = vec![0];
        if let Some(test) = program::test_of(session.scenario()) {
            let last = u32::from(one.0.max(other.0));
            offsets = (0..(test.nodes + test.concurrency).saturating_sub(last) as usize)
                .step_by(test.nodes as usize)
                .collect();
        }
        for offset in offsets {
            let (one, other) = (one.index() + offset, other.index() + offset);
            self.in_steps.swap(self.in_run[one].index(), self.in_run[other].index());
            self.in_run.swap(one, other);
        }
        true
    }
}

/// The same intervention at other nodes. Nothing if it is about a removed one.
fn renamed(what: &Intervention<Tree>, rename: Renaming) -> Option<Intervention<Tree>> {
    let target = |target: &Target| match target {
        Target::Node(node) => rename(*node).map(Target::Node),
        Target::Role(_) => Some(target.clone()),
    };
    if let Intervention::Partition(groups) = what {
        let mut groups: Vec<Vec<Target>> =
            groups.iter().map(|group| group.iter().filter_map(target).collect()).collect();
        groups.retain(|group| !group.is_empty());
        return (!groups.is_empty()).then_some(Intervention::Partition(groups));
    }
    let mut nodes = Vec::new();
    for named in what.targets() {
        if let Target::Node(node) = target(named)? {
            nodes.push(node);
        }
    }
    Some(what.aimed(&nodes))
}

impl Steps {
    /// The same steps at other nodes, without those of removed nodes. The caller sets the numbers of nodes.
    pub fn renamed(&self, rename: Renaming) -> Steps {
        let message = |it: &Message| {
            let kind = MessageKind { from: rename(it.kind.from)?, to: rename(it.kind.to)?, ..it.kind };
            Some(Message { kind, ..*it })
        };
        self.filter_map(&mut |_, step| {
            let action = match &step.action {
                Action::Arrival(it, delivery) => Action::Arrival(message(it)?, *delivery),
                Action::Timeout(it) => Action::Timeout(Timeout { node: rename(it.node)?, ..*it }),
                Action::Write(node) => Action::Write(rename(*node)?),
                Action::Intervention(what, Some(it)) => Action::Intervention(what.clone(), Some(message(it)?)),
                Action::Intervention(what, None) => Action::Intervention(renamed(what, rename)?, None),
                Action::End => Action::End,
            };
            Some(Step { action, sent: step.sent.iter().filter_map(message).collect(), ..*step })
        })
    }
}
