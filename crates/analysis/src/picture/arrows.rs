//! The arrows between the cards, and the node that they are about.

use super::recording;
use netsplit_protocols::Arrows;
use netsplit_run::Session;
use netsplit_run::tree::Tree;
use netsplit_sim::card::{Item, words};
use netsplit_sim::{Intervention, NodeId};

/// The protocol's arrows at the cursor, if it has any. They are about the `selected` node, or else about the first that a
/// request of the scenario names. The caption names the nodes on a loop.
pub fn arrows(session: &dyn Session, selected: Option<NodeId>) -> Option<Arrows> {
    let planned = || {
        session.scenario().timeline.iter().find_map(|planned| match &planned.what {
            Intervention::Invoke(_, op) => named(op, session.names()),
            _ => None,
        })
    };
    let mut arrows = recording(session)?.arrows(selected.or_else(planned))?;
    let looped: Vec<Item> = arrows.all.iter().filter(|it| it.is_in_loop).map(|it| Item::Node(it.from)).collect();
    if !looped.is_empty() {
        arrows.caption.push(Item::no(words("loop", "环路")));
        arrows.caption.extend(looped);
    }
    Some(arrows)
}

fn named(op: &Tree, names: &[String]) -> Option<NodeId> {
    match op {
        Tree::Text(text) => names.iter().position(|name| name == text).map(|id| NodeId(id as u16)),
        Tree::Map(fields) => fields.values().find_map(|field| named(field, names)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_run::{gallery, open_unhashed};
    use netsplit_sim::Time;

    /// The arrows of a scenario at a time, as (from, to, whether it lies on a loop), with nodes counted from 1.
    fn at(name: &str, ms: u64, selected: Option<NodeId>) -> Vec<(u16, u16, bool)> {
        let mut session = open_unhashed(gallery::find(name).unwrap()).unwrap();
        session.advance(Time((ms + 100) * 1_000_000), u32::MAX);
        session.seek_time(Time(ms * 1_000_000));
        let all = arrows(&*session, selected).unwrap().all;
        all.iter().map(|it| (it.from.0 + 1, it.to.0 + 1, it.is_in_loop)).collect()
    }

    #[test]
    fn routers_that_count_to_infinity_point_at_each_other() {
        let name = "routing/counting-to-infinity";
        assert_eq!(at(name, 700, None), [(2, 1, false), (3, 2, false), (4, 3, false)]);
        assert_eq!(at(name, 1_700, None), [(2, 3, true), (3, 2, true), (4, 3, false)]);
        assert_eq!(at(name, 700, Some(NodeId(3))), [(1, 2, false), (2, 3, false), (3, 4, false)]);
    }

    #[test]
    fn a_rumour_reaches_each_node_by_one_arrow() {
        assert_eq!(at("gossip/calm", 90, None), []);
        let mut hearers: Vec<u16> = at("gossip/calm", 900, None).iter().map(|(_, to, _)| *to).collect();
        hearers.sort_unstable();
        assert_eq!(hearers, Vec::from_iter(2..=16));
    }
}
