//! Arrows between the nodes of the picture, which stay while messages come and go: next hops, or who told whom.

use netsplit_sim::card::{Item, Row};
use netsplit_sim::{NodeId, SharedSort};

/// What [`Entry::arrows`](crate::Entry::arrows) gives.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Arrows {
    /// What an arrow means: `next hop to n4`. The arrows have the colour of its first value.
    pub caption: Vec<Item>,
    /// The arrows.
    pub all: Vec<Arrow>,
    /// Nodes that show one large figure in place of their card: `3 hops`. Its label is only read out.
    pub figures: Vec<(NodeId, Row)>,
}

/// An arrow from one node to another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Arrow {
    /// Where it starts.
    pub from: NodeId,
    /// Where it points.
    pub to: NodeId,
    /// Whether it lies on a loop. It is then red.
    pub is_in_loop: bool,
}

impl Arrows {
    /// Arrows as pairs of (from, to). The loops among them are found.
    pub fn new(caption: impl IntoIterator<Item = Item>, pairs: impl IntoIterator<Item = (NodeId, NodeId)>) -> Arrows {
        let mut pairs: Vec<(NodeId, NodeId)> = pairs.into_iter().collect();
        pairs.shared_sort();
        let arrow = |&(from, to): &(NodeId, NodeId)| Arrow { from, to, is_in_loop: leads(&pairs, to, from) };
        Arrows { caption: caption.into_iter().collect(), all: pairs.iter().map(arrow).collect(), figures: Vec::new() }
    }
    /// Gives nodes a figure in place of their card.
    #[must_use]
    pub fn with_figures(self, figures: impl IntoIterator<Item = (NodeId, Row)>) -> Arrows {
        Arrows { figures: figures.into_iter().collect(), ..self }
    }
    /// The figure of a node, if it has one.
    pub fn figure(&self, node: NodeId) -> Option<&Row> {
        self.figures.iter().find(|(of, _)| *of == node).map(|(_, row)| row)
    }
}

/// Whether arrows lead from `start` to `goal`. `pairs` is sorted.
fn leads(pairs: &[(NodeId, NodeId)], start: NodeId, goal: NodeId) -> bool {
    let (mut open, mut followed) = (vec![start], vec![false; pairs.len()]);
    while let Some(node) = open.pop() {
        if node == goal {
            return true;
        }
        let first = pairs.partition_point(|(from, _)| *from < node);
        for nth in (first..pairs.len()).take_while(|nth| pairs[*nth].0 == node) {
            if !std::mem::replace(&mut followed[nth], true) {
                open.push(pairs[nth].1);
            }
        }
    }
    false
}
