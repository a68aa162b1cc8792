//! What crashed nodes have kept, for [quorums](crate::Entry::quorums). A crashed node has no view, but what it has stored
//! or promised still counts, and its card shows that.

use netsplit_sim::card::{Card, Item, Row, RowKind};
use netsplit_sim::{NodeId, Protocol, SharedSort, Span, Time, World};

/// `running`, and the crashed nodes whose cards have a row that `counts`, in ascending order.
pub fn with_crashed<P: Protocol>(
    world: &World<P>,
    running: impl IntoIterator<Item = NodeId>,
    counts: &dyn Fn(&Row) -> bool,
) -> Vec<NodeId> {
    let card = |id: NodeId| world.node(id).card(id, Time::ZERO, Span::ZERO);
    let crashed = world.ids().filter(|id| world.view(*id).is_none());
    let counted = crashed.filter(|id| card(*id).is_some_and(|Card { rows, .. }| rows.iter().any(counts)));
    let mut all: Vec<NodeId> = running.into_iter().chain(counted).collect();
    all.shared_sort();
    all
}

/// The entry of a log at an index, counted from 1, if the row is a log and shows that index.
pub fn entry_at(row: &Row, index: u64) -> Option<&Item> {
    row.items.get(usize::try_from(index.checked_sub(row.more + 1)?).ok()?).filter(|_| row.kind == RowKind::Log)
}
