//! Phases in which all tell all. Only what one node hears is drawn.

use crate::scene::setting::Setting;
use netsplit_protocols::picture::Column;
use netsplit_sim::{Manner, NodeId};
use std::collections::BTreeSet;

/// Whether several nodes each tell several others, so that their arrows could not be told apart.
pub(super) fn is_mesh(column: &Column) -> bool {
    let links: BTreeSet<_> = column.arrows.iter().map(|it| (it.name.from, it.name.to)).collect();
    let (senders, receivers): (BTreeSet<_>, BTreeSet<_>) = links.iter().copied().unzip();
    links.len() > senders.len() + receivers.len()
}

/// The node whose part of each mesh is drawn: the selected one, or else an honest one that is up, if possible one that is lied to.
pub(super) fn followed(columns: &[Column], setting: &Setting) -> Option<NodeId> {
    let arrows = columns.iter().filter(|it| is_mesh(it)).flat_map(|it| &it.arrows);
    let best = arrows.filter(|it| setting.shows(it.name.to)).min_by_key(|it| {
        let node = it.name.to;
        let is_faulty =
            setting.is_down(node) || setting.nodes.get(node.index()).is_some_and(|it| it.manner != Manner::Honest);
        (setting.selected != Some(node), is_faulty, !it.is_lie, node)
    });
    best.map(|it| it.name.to)
}
