//! Compares the nodes' cards at two notes.

use crate::lesson::marks::Marks;
use crate::lesson::rows::rows_of;
use netsplit_run::Session;
use netsplit_sim::NodeId;
use netsplit_sim::card::{Item, Row};

/// With more nodes than this, the picture has no cards to compare.
const MOST_NODES: usize = 64;
/// More changes than this would compete with the note's sentence.
const MOST_CHANGES: usize = 3;
/// A longer row is marked only if the note asks for it.
const MOST_ITEMS: usize = 3;

/// A row of a node that differs from what it was at the note before.
#[derive(Clone, PartialEq, Debug)]
pub struct RowChange {
    /// The node.
    pub node: NodeId,
    /// Its items at the note before.
    pub was: Vec<Item>,
    /// The row at this note.
    pub row: Row,
}

/// The rows of each node at one moment. Its role and its number count as rows.
pub(super) struct Cards(Vec<Vec<Row>>);

impl Cards {
    pub fn of(session: &dyn Session) -> Cards {
        Cards(session.nodes().iter().take(MOST_NODES).map(|node| rows_of(node, session)).collect())
    }

    /// Takes the rows at the cursor. A node that is down keeps those from before, so that its restart shows what it has lost.
    pub fn follow(&mut self, session: &dyn Session) {
        for (kept, node) in self.0.iter_mut().zip(session.nodes()).filter(|(_, node)| node.face.is_some()) {
            *kept = rows_of(&node, session);
        }
    }

    /// What has changed since then at the marked nodes: the rows that are `named`, or else the short ones of nodes that run.
    pub fn changes(&self, marks: &Marks, named: Option<&[String]>, session: &dyn Session) -> Vec<RowChange> {
        let nodes = session.nodes();
        let mut changes = Vec::new();
        for node in marks.wrong.iter().map(|(node, _)| node).chain(&marks.look) {
            let (Some(before), Some(now)) = (self.0.get(node.index()), nodes.get(node.index())) else { continue };
            for row in rows_of(now, session) {
                let was = before.iter().find(|it| it.label == row.label).map(|it| it.items.clone());
                let is_wanted = match named {
                    Some(named) => named.contains(&row.label.en),
                    None => {
                        now.face.is_some()
                            && was.as_ref().is_some_and(|was| was.len().max(row.items.len()) <= MOST_ITEMS)
                    }
                };
                let was = was.unwrap_or_default();
                if is_wanted && was != row.items {
                    changes.push(RowChange { node: *node, was, row });
                }
            }
        }
        changes.truncate(MOST_CHANGES);
        changes
    }
}
