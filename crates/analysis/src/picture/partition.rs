//! The groups into which the servers have fallen, whether by one partition or by many cut links.

use super::clients::server_count;
use netsplit_run::Session;
use netsplit_sim::{Bilingual, Network, NodeId, told};
use netsplit_text::SharedSort;

/// Who cannot reach whom. The clients and services of a program's test reach everybody, so they are in no group.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Partition {
    /// No message passes between two of them. There are none, or at least two, in the order of their first nodes.
    pub groups: Vec<Vec<NodeId>>,
    /// The cut links that the groups do not explain, as (from, to).
    pub cuts: Vec<(NodeId, NodeId)>,
}

impl Partition {
    /// At the cursor.
    pub fn of(session: &dyn Session) -> Partition {
        Partition::among(server_count(session).unwrap_or(session.names().len()), session.network())
    }

    fn among(servers: usize, network: &Network) -> Partition {
        let mut left: Vec<NodeId> = (0..servers as u16).map(NodeId).collect();
        let mut partition = Partition::default();
        while !left.is_empty() {
            let (mut group, mut next) = (vec![left.remove(0)], 0);
            while let Some(&node) = group.get(next) {
                group.extend(left.extract_if(.., |it| !network.severed(node, *it) || !network.severed(*it, node)));
                next += 1;
            }
            group.shared_sort();
            partition.groups.push(group);
        }
        if partition.groups.len() == 1 {
            partition.groups.clear();
        }
        partition.cuts = network.cut.iter().copied().filter(|(from, to)| !partition.separates(*from, *to)).collect();
        partition
    }

    /// The number of a node's group.
    pub fn side(&self, node: NodeId) -> Option<usize> {
        self.groups.iter().position(|group| group.binary_search(&node).is_ok())
    }

    /// Whether two nodes are in different groups.
    pub fn separates(&self, one: NodeId, other: NodeId) -> bool {
        self.side(one).zip(self.side(other)).is_some_and(|(one, other)| one != other)
    }

    /// The cuts in words: `cut: n0 ↔ n1, n2 → n0`.
    pub fn cuts_text(&self, names: &[String]) -> Option<Bilingual> {
        let one = |&(from, to): &(NodeId, NodeId)| {
            let is_mutual = self.cuts.binary_search(&(to, from)).is_ok();
            let sign = if is_mutual { '↔' } else { '→' };
            (!is_mutual || from < to).then(|| format!("{} {sign} {}", names[from.index()], names[to.index()]))
        };
        let all = self.cuts.iter().filter_map(one).collect::<Vec<_>>().join(", ");
        (!all.is_empty()).then(|| told!("cut: {all}", "已切断：{all}"))
    }

    /// The groups and the cuts in words.
    pub fn text(&self, names: &[String]) -> Vec<Bilingual> {
        let group = |it: &Vec<NodeId>| it.iter().map(|node| &*names[node.index()]).collect::<Vec<_>>().join(", ");
        let all = self.groups.iter().map(group).collect::<Vec<_>>().join(" | ");
        let groups = (!all.is_empty()).then(|| told!("partition: {all}", "网络分区：{all}"));
        groups.into_iter().chain(self.cuts_text(names)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(sides: &[u16], cuts: &[(u16, u16)]) -> Vec<String> {
        let cut = cuts.iter().map(|(from, to)| (NodeId(*from), NodeId(*to))).collect();
        let partition = Partition::among(3, &Network { sides: sides.to_vec(), cut, ..Network::default() });
        partition.text(&["a", "b", "c", "client"].map(String::from)).into_iter().map(|line| line.en).collect()
    }

    #[test]
    fn cut_links_make_groups_only_if_nothing_passes() {
        assert_eq!(text(&[], &[(1, 0), (0, 1), (1, 2), (2, 1)]), ["partition: a, c | b"]);
        assert_eq!(text(&[], &[(1, 0), (0, 1), (1, 2)]), ["cut: a ↔ b, b → c"]);
        assert_eq!(text(&[1, 1, 0, 2], &[(0, 1)]), ["partition: a, b | c", "cut: a → b"]);
        assert!(text(&[0, 0, 0, 1], &[]).is_empty());
    }
}
