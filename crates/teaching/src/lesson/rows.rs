//! The rows that a note or a step can name.

use netsplit_analysis::picture;
use netsplit_protocols::label;
use netsplit_run::{NodeNow, Session};
use netsplit_sim::Localise;
use netsplit_sim::card::{Item, Row, words};

/// The rows of a node's card, with its role and its number.
pub(super) fn rows_of(node: &NodeNow, session: &dyn Session) -> Vec<Row> {
    let mut rows = picture::card_of(session, node.id).rows;
    let Some(face) = &node.face else { return rows };
    if let Some(role) = session.about().roles.iter().find(|role| role.name == face.role) {
        rows.insert(0, Row::new(words("role", "角色"), [Item::Text(role.word.localise())]));
    }
    if let Some((name, number)) = face.headline.filter(|(name, _)| rows.iter().all(|row| row.label.en != *name)) {
        rows.push(Row::new(label(name).localise(), [Item::number(number)]));
    }
    rows
}
