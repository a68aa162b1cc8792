//! A script as one run uses it: which node is of which kind, and which bugs are on.

use super::list_of;
use crate::design::{Design, NodeKind};
use crate::exam::ExamRequest;
use crate::idle::InvariantOutcomes;
use crate::value::Value;
use netsplit_common::Bugs;
use netsplit_sim::NodeId;
use std::sync::Arc;

/// What all nodes of a run know from the start.
#[derive(Debug)]
pub struct Deployment {
    pub(crate) design: Arc<Design>,
    pub(crate) exam: Option<Arc<Design>>,
    pub(crate) bugs: Bugs,
    /// For the warnings after a search. The run never reads it.
    pub(crate) outcomes: InvariantOutcomes,
    /// For each kind, the id after that of its last node.
    ends: Vec<u16>,
    /// The list of each kind's nodes, and each node's name. Both are empty if the script declares no kinds.
    pub(crate) lists: Vec<Value>,
    pub(crate) names: Vec<Value>,
}

impl Deployment {
    /// `counts` has the number of nodes of each kind.
    pub(crate) fn new(design: Arc<Design>, exam: Option<Arc<Design>>, bugs: Bugs, counts: &[u16]) -> Deployment {
        let ends = (1..=counts.len()).map(|kinds| counts[..kinds].iter().sum()).collect();
        let outcomes = InvariantOutcomes::new(&design);
        let mut all =
            Deployment { design: design.clone(), exam, bugs, outcomes, ends, lists: Vec::new(), names: Vec::new() };
        for ((number, kind), count) in (0..).zip(&design.kinds).zip(counts).filter(|_| design.declares_kinds) {
            all.lists.push(list_of(all.members(number)));
            all.names.extend((1..=*count).map(|nth| Value::text(&format!("{}{nth}", kind.prefix))));
        }
        all
    }

    /// The requests that the exam declares.
    pub(crate) fn exam_requests(&self) -> &[ExamRequest] {
        self.exam.as_ref().map_or(&[], |exam| &exam.exam_requests)
    }
    /// How many nodes there are.
    pub(crate) fn size(&self) -> u16 {
        self.ends.last().copied().unwrap_or(0)
    }
    pub(crate) fn kind_of(&self, node: NodeId) -> &NodeKind {
        &self.design.kinds[self.ends.iter().position(|end| node.0 < *end).unwrap_or(0)]
    }
    pub(crate) fn members(&self, kind: u16) -> impl Iterator<Item = NodeId> + use<> {
        let end = |kind: u16| self.ends.get(usize::from(kind)).copied().unwrap_or(0);
        (kind.checked_sub(1).map_or(0, end)..end(kind)).map(NodeId)
    }
}
