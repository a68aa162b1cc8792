//! The nodes that a step or a note singles out.

use super::{Step, nodes};
use netsplit_run::Session;
use netsplit_sim::NodeId;
use netsplit_text::Bilingual;

/// The nodes that the picture marks. No node is in both lists.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Marks {
    /// Those to look at.
    pub look: Vec<NodeId>,
    /// Those that are wrong, each with a word that says how.
    pub wrong: Vec<(NodeId, Bilingual)>,
}

impl Marks {
    /// The marks of a step that begins at the cursor.
    pub fn of(step: &Step, session: &dyn Session) -> Marks {
        let mut wrong = Vec::new();
        for (target, word) in &step.wrong {
            wrong.extend(nodes(target, session).into_iter().map(|node| (node, word.clone())));
        }
        let mut look: Vec<NodeId> = step.look.iter().flat_map(|target| nodes(target, session)).collect();
        look.retain(|node| wrong.iter().all(|(other, _)| other != node));
        Marks { look, wrong }
    }

    /// Whether no node is marked.
    pub(super) fn is_empty(&self) -> bool {
        self.look.is_empty() && self.wrong.is_empty()
    }
    /// Whether a node is marked in either way.
    pub(super) fn has(&self, node: NodeId) -> bool {
        self.look.contains(&node) || self.wrong.iter().any(|(wrong, _)| *wrong == node)
    }
}
