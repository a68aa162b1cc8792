//! Leaves out the nodes that a failure does not need. A protocol may rely on their number, and a smaller system may fail for
//! another reason. So a node goes only if the same promise breaks at the same nanosecond without it, and still needs the faults.

use super::Smaller;
use super::steps::with_message;
use netsplit_protocols::About;
use netsplit_run::check::protocol;
use netsplit_run::model::Scenario;
use netsplit_run::names;
use netsplit_run::tree::Tree;
use netsplit_sim::{Intervention, MsgName, NodeId, Planned, Target, Topology};

impl Smaller<'_> {
    /// Nothing may be shrunk after this: the faults could go, and leave a failure of the smaller system.
    pub(super) fn drop_nodes(&mut self) {
        let Some(about) = protocol(&self.scenario).ok().filter(|_| can_lose_nodes(&self.scenario)) else { return };
        for part in (0..about.parts.len()).rev() {
            while let Some(other) = without_last(about, part, &self.scenario)
                && let Some((end, events)) = self.admitted(&other).filter(|(end, _)| *end == self.end)
                && self.needs_faults(&other)
            {
                self.accept(other, end, events);
            }
        }
    }

    /// Whether a run holds without its faults, if it has any.
    fn needs_faults(&mut self, scenario: &Scenario) -> bool {
        let mut calm = scenario.clone();
        calm.timeline.retain(is_request);
        self.scenario.timeline.iter().all(is_request) || !self.is_over() && self.happens(&calm).is_none()
    }
}

pub(super) fn is_request(planned: &Planned<Tree>) -> bool {
    matches!(planned.what, Intervention::Invoke(..))
}

/// An exercise has its number of nodes, and only the timeline is renumbered.
fn can_lose_nodes(scenario: &Scenario) -> bool {
    scenario.exam().is_none()
        && scenario.workload.is_empty()
        && scenario.special.is_empty()
        && scenario.tolerates().reliable.is_empty()
        && scenario.sites() == Default::default()
        && !matches!(scenario.topology, Topology::Edges(_))
}

/// The scenario without the last node of a part, and without the entries about it.
pub(super) fn without_last(about: &About, part: usize, scenario: &Scenario) -> Option<Scenario> {
    let counts: Vec<u16> = about.parts.iter().map(|part| names::count(scenario, part)).collect();
    let left = counts[part].checked_sub(1).filter(|left| *left >= about.parts[part].least)?;
    let gone = NodeId(counts[..part].iter().sum::<u16>() + left);
    let mut other = scenario.clone();
    other.nodes.extend(about.parts.iter().map(|part| part.name.to_owned()).zip(counts));
    other.nodes.insert(about.parts[part].name.to_owned(), left);
    let entry = |planned: &Planned<Tree>| Some(Planned { when: planned.when, what: without(gone, &planned.what)? });
    other.timeline = scenario.timeline.iter().filter_map(entry).collect();
    (names::liars(about, &other) == names::liars(about, scenario)).then_some(other)
}

/// The same intervention after a node has gone; nothing if it is about that node.
fn without(gone: NodeId, what: &Intervention<Tree>) -> Option<Intervention<Tree>> {
    let renumbered = |node: NodeId| (node != gone).then(|| NodeId(node.0 - u16::from(node.0 > gone.0)));
    let mut what = what.clone();
    if let Intervention::Partition(groups) = &mut what {
        groups.iter_mut().for_each(|group| group.retain(|target| *target != Target::Node(gone)));
        groups.retain(|group| !group.is_empty());
    }
    if let Some(name) = what.message() {
        return Some(with_message(what, MsgName { from: renumbered(name.from)?, to: renumbered(name.to)?, ..name }));
    }
    let named = what.targets().into_iter().filter_map(|target| match target {
        Target::Node(node) => Some(renumbered(*node)),
        Target::Role(_) => None,
    });
    Some(what.aimed(&named.collect::<Option<Vec<_>>>()?))
}
