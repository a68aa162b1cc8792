//! The reader picks two quorums, and sees which nodes they share.

use super::Pick;
use netsplit_run::Session;
use netsplit_sim::card::{Item, Quorum, words};
use netsplit_sim::{Manner, NodeId, told};
use netsplit_text::Bilingual;
use netsplit_text::SharedSort;
use netsplit_text::words::bilingual_list;

/// Two quorums, as far as they have been picked.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Picking {
    pick: Pick,
    quorums: [Vec<NodeId>; 2],
}

impl Picking {
    /// Nothing is picked yet.
    pub fn new(pick: Pick) -> Picking {
        Picking { pick, quorums: Default::default() }
    }
    /// The nodes to pick from.
    pub fn among(&self) -> &[NodeId] {
        &self.pick.among
    }
    /// Whether both quorums are complete.
    pub fn is_complete(&self) -> bool {
        self.quorums[1].len() == self.pick.size
    }
    /// Whether a node is in the quorum that is being picked.
    pub fn has(&self, node: NodeId) -> bool {
        self.quorums[self.current()].contains(&node)
    }

    /// Adds a node to the quorum that is being picked, or takes it out. When both are complete, it begins another second one.
    pub fn toggle(&mut self, node: NodeId) {
        if !self.pick.among.contains(&node) {
            return;
        }
        if self.is_complete() {
            self.quorums[1].clear();
        }
        let quorum = &mut self.quorums[self.current()];
        match quorum.binary_search(&node) {
            Ok(place) => drop(quorum.remove(place)),
            Err(place) => quorum.insert(place, node),
        }
    }
    /// Forgets what was picked.
    pub fn clear(&mut self) {
        self.quorums = Default::default();
    }
    /// Completes both quorums so that they share few nodes, and liars rather than honest ones. In a partition the first
    /// is from the largest side, because only that can have acted.
    pub fn complete(&mut self, session: &dyn Session) {
        let liars = liars(session);
        let sides = &session.network().sides;
        let unreachable = |node: &NodeId| sides.iter().filter(|side| Some(*side) != sides.get(node.index())).count();
        for nth in 0..2 {
            let mut free: Vec<_> = self.among().iter().copied().filter(|it| !self.quorums[nth].contains(it)).collect();
            free.shared_sort_by_key(|node| {
                (nth == 1 && self.quorums[0].contains(node), !liars.contains(node), unreachable(node))
            });
            free.truncate(self.pick.size - self.quorums[nth].len());
            self.quorums[nth].extend(free);
            self.quorums[nth].sort_unstable();
        }
    }

    /// The quorums for the picture.
    pub fn quorums(&self) -> Vec<Quorum> {
        let labels = [words("first group", "第一组"), words("second group", "第二组")];
        let quorum =
            |(label, members): (_, &Vec<NodeId>)| Quorum::new([Item::word(label)], members.clone(), self.pick.size);
        labels.into_iter().zip(&self.quorums).map(quorum).collect()
    }
    /// The nodes that are in both quorums.
    pub fn shared(&self) -> Vec<NodeId> {
        self.quorums[0].iter().copied().filter(|node| self.quorums[1].contains(node)).collect()
    }
    /// What to pick next, or what the quorums share. If some node lies, it also counts the honest ones.
    pub fn status(&self, session: &dyn Session) -> Bilingual {
        let (count, size) = (self.quorums[self.current()].len(), self.pick.size);
        let names = |nodes: &[NodeId]| {
            bilingual_list(nodes.iter().filter_map(|node| session.names().get(node.index())).map(String::as_str))
        };
        let (mut shared, liars) = (self.shared(), liars(session));
        let both = names(&shared);
        if self.current() == 0 {
            told!("Pick the first group: {count} of {size}.", "请选第一组：已选 {count} 个，共需 {size} 个。")
        } else if !self.is_complete() {
            told!("Pick the second group: {count} of {size}.", "请选第二组：已选 {count} 个，共需 {size} 个。")
        } else if shared.is_empty() {
            told!("No node is in both groups.", "两组没有共同的节点。")
        } else if liars.is_empty() {
            told!([both], "In both groups: {both}.", "两组共有：{both}。")
        } else {
            shared.retain(|node| !liars.contains(node));
            let honest = shared.len();
            told!(
                [both],
                "In both groups: {both}. Honest among them: {honest}.",
                "两组共有：{both}。其中诚实的有 {honest} 个。"
            )
        }
    }

    /// Which quorum is being picked.
    fn current(&self) -> usize {
        usize::from(self.quorums[0].len() == self.pick.size)
    }
}

fn liars(session: &dyn Session) -> Vec<NodeId> {
    session.nodes().iter().filter(|node| node.manner != Manner::Honest).map(|node| node.id).collect()
}
