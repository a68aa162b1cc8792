//! Phases in which all tell all. Only what one node hears is drawn.

use super::subject;
use crate::scene::setting::Setting;
use netsplit_protocols::picture::{Column, PhaseArrow};
use netsplit_sim::ordered::Set;
use netsplit_sim::{Manner, NodeId};

/// So many thin arrows can still be told apart.
const FEW_LINKS: usize = 4;

/// Whether only some arrows of a column are drawn. Beside a note's subject, that is so even in a small mesh.
pub(super) fn is_thinned(column: &Column, setting: &Setting) -> bool {
    if !subject::is_exclusive(setting) {
        return is_mesh(column);
    }
    let links: Set<_> = column.arrows.iter().map(|it| (it.name.from, it.name.to)).collect();
    let senders: Set<_> = links.iter().map(|(from, _)| *from).collect();
    let broadcasts = senders.iter().filter(|sender| links.iter().filter(|(from, _)| from == *sender).count() > 1);
    broadcasts.count() > 1 && (links.len() > FEW_LINKS || subject::is_told(column, setting))
}

/// Whether an arrow of a thinned column is drawn.
pub(super) fn is_drawn(arrow: &PhaseArrow, column: &Column, followed: Option<NodeId>, setting: &Setting) -> bool {
    let has_only_subject = subject::is_exclusive(setting) && subject::is_told(column, setting);
    setting.told(arrow.id).is_some() || (followed == Some(arrow.name.to) && !has_only_subject)
}

/// Whether several nodes each tell several others, so that their arrows could not be told apart.
fn is_mesh(column: &Column) -> bool {
    let links: Set<_> = column.arrows.iter().map(|it| (it.name.from, it.name.to)).collect();
    let (senders, receivers): (Set<_>, Set<_>) = links.iter().copied().unzip();
    links.len() > senders.len() + receivers.len()
}

/// The node whose part of each mesh is drawn: one that gets messages of the subject, or the selected one, or else an honest
/// one that is up, if possible one that counts, that the subject goes on with, or that is lied to.
pub(super) fn followed(columns: &[Column], setting: &Setting) -> Option<NodeId> {
    let meshes = columns.iter().filter(|it| is_thinned(it, setting));
    let arrows = meshes.flat_map(|column| column.arrows.iter().map(move |it| (column, it)));
    let best = arrows.filter(|(_, it)| setting.shows(it.name.to)).min_by_key(|(column, it)| {
        let node = it.name.to;
        let is_faulty =
            setting.is_down(node) || setting.nodes.get(node.index()).is_some_and(|it| it.manner != Manner::Honest);
        let told = || setting.subject.into_iter().flat_map(|subject| subject.messages()).map(|it| it.row.name);
        let is_aside = setting.subject.is_some() && !column.marks.contains_key(&node);
        let in_subject = (is_aside, !told().any(|it| it.from == node), !told().any(|it| it.to == node));
        (setting.told(it.id).is_none(), setting.selected != Some(node), is_faulty, in_subject, !it.is_lie, node)
    });
    best.map(|(_, it)| it.name.to)
}
