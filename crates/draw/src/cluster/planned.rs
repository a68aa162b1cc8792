//! The partition by which nodes are seated. The sides of one that is planned sit together from the start.

use super::ClusterView;
use netsplit_analysis::picture::Partition;
use netsplit_run::{Capabilities, Progress, Session, Tree, open_unhashed};
use netsplit_sim::{Intervention, Network, NodeId, Target};

/// A run is played so many events ahead, at most, to see which nodes a partition by roles hits.
const AHEAD: u32 = 3_000;

impl ClusterView {
    /// Seats the nodes for the first partition among `deeds`, which a theory page is going to offer.
    pub fn prepare_for<'a>(&mut self, deeds: impl IntoIterator<Item = &'a Intervention<Tree>>) {
        let planned = deeds.into_iter().find_map(targets).map(named);
        if let Some(planned) = planned.filter(|planned| *planned != self.planned) {
            self.planned = planned;
            self.seat(None);
            self.read = None;
        }
    }

    /// Reads the partition at the cursor. In a scene and in people's own runs, cut links can make one too. If it is not the
    /// planned one, its sides move together: at once, or from the given moment on.
    pub(super) fn read_partition(&mut self, session: &dyn Session, gently: Option<f64>) {
        let Network { sides, cut, .. } = session.network();
        let may_be_cuts = sides.is_empty() && cut.len() > 2 && Capabilities::of(session.scenario()).can_edit_source;
        if self.scene.is_some() || self.footer.servers.is_some() || may_be_cuts {
            self.groups = Partition::of(session);
            let count = self.groups.groups.len();
            let side = |node| self.groups.side(node).unwrap_or(count) as u16;
            self.partition = self.ids().filter(|_| count > 0).map(side).collect();
        } else {
            self.groups = Partition::default();
            self.partition = if sides.windows(2).any(|pair| pair[0] != pair[1]) { sides.clone() } else { Vec::new() };
        }
        if self.partition.is_empty() {
            return;
        }
        let current = groups(self.with_seats().map(|node| (node, self.partition[node.index()])));
        if current != groups(self.with_seats().zip(self.planned_sides())) {
            self.planned = groups(self.ids().zip(self.partition.iter().copied()));
            self.seat(gently);
        }
    }

    /// The side of each seated node in the planned partition. Those that it does not name are on the last.
    pub(super) fn planned_sides(&self) -> Vec<u16> {
        let side = |node| self.planned.iter().position(|group| group.contains(&node)).unwrap_or(self.planned.len());
        self.with_seats().map(|node| side(node) as u16).collect()
    }
}

/// The nodes of each side, in the order of their first nodes.
fn groups(sides: impl Iterator<Item = (NodeId, u16)>) -> Vec<Vec<NodeId>> {
    let mut all: Vec<(u16, Vec<NodeId>)> = Vec::new();
    for (node, side) in sides {
        match all.iter_mut().find(|(known, _)| *known == side) {
            Some((_, group)) => group.push(node),
            None => all.push((side, vec![node])),
        }
    }
    all.into_iter().map(|(_, group)| group).collect()
}

/// The groups of the first partition in a session's scenario.
pub(super) fn of_scenario(session: &dyn Session) -> Vec<Vec<NodeId>> {
    let timeline = &session.scenario().timeline;
    let first = timeline.iter().filter_map(|it| Some((it.when.at, targets(&it.what)?))).min_by_key(|(at, _)| *at);
    let Some((at, groups)) = first else { return Vec::new() };
    let has_roles = groups.iter().flatten().any(|target| matches!(target, Target::Role(_)));
    let Some(Ok(mut ahead)) = has_roles.then(|| open_unhashed(session.scenario().clone())) else {
        return named(groups);
    };
    while ahead.cursor().events < AHEAD && matches!(ahead.advance(at, AHEAD), Progress::Violated) {}
    let sides = &ahead.network().sides;
    let on = |side: u16| (0..sides.len() as u16).map(NodeId).filter(|node| sides[node.index()] == side).collect();
    (1..=groups.len() as u16).map(on).collect()
}

fn targets(deed: &Intervention<Tree>) -> Option<&[Vec<Target>]> {
    if let Intervention::Partition(groups) = deed { Some(groups) } else { None }
}

fn named(groups: &[Vec<Target>]) -> Vec<Vec<NodeId>> {
    let node = |target: &Target| if let Target::Node(node) = target { Some(*node) } else { None };
    groups.iter().map(|group| group.iter().filter_map(node).collect()).collect()
}
