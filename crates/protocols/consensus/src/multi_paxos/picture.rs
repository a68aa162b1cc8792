//! The picture of Multi-Paxos: what each acceptor has accepted for each slot.

use super::{MultiPaxos, Slot};
use netsplit_common::picture::{Cell, Grid, Picture};
use netsplit_common::shared::disk_card::entry_at;
use netsplit_sim::card::{Item, Row, Value, words};
use netsplit_sim::{Span, Time, World, told};

/// So many of the latest slots are shown.
const MOST_SLOTS: Slot = 12;

pub(super) fn picture(world: &World<MultiPaxos>) -> Option<Picture> {
    let view = world.ids().find_map(|node| world.view(node))?;
    let (acceptors, needed) = (&view.settings().acceptors, view.settings().majority());
    // What a crashed acceptor has accepted still counts, and only its card has that.
    let log = |node| world.node(node).card(node, Time::ZERO, Span::ZERO)?.rows.into_iter().next();
    let logs: Vec<Option<Row>> = acceptors.iter().map(|node| log(*node)).collect();
    let last = logs.iter().flatten().map(|log| log.more + log.items.len() as Slot).max().unwrap_or(0).max(1);
    let slots = last.saturating_sub(MOST_SLOTS) + 1..=last;
    let votes = |slot, vote: &Value| logs.iter().filter(|log| accepted(log, slot) == Some(vote)).count();

    let heads = slots.clone().map(|slot| vec![Item::word(told!("slot {slot}", "槽位 {slot}"))]);
    let mut grid = Grid::new(words("has accepted for", "已接受"), heads);
    for (node, log) in acceptors.iter().zip(&logs) {
        let cell = |slot| {
            let Some(vote) = accepted(log, slot) else { return Cell::new([Item::note(words("–", "–"))]) };
            let mut command = vote.clone().settled(votes(slot, vote) >= needed);
            let ballot = command.detail.take().map(Item::Note);
            Cell::new(std::iter::once(command.into()).chain(ballot))
        };
        grid.add_row(*node, slots.clone().map(cell));
    }
    let most = logs.iter().filter_map(|log| accepted(log, last)).map(|vote| votes(last, vote)).max().unwrap_or(0);
    let all = acceptors.len();
    Some(Picture::new(grid).captioned(match most >= needed {
        true => told!(
            "Slot {last} is chosen: {most} of {all} acceptors agree",
            "槽位 {last} 已选定：{all} 个接受者中有 {most} 个一致"
        ),
        false => told!(
            "Slot {last} is open: it has {most} of the {needed} votes that it needs",
            "槽位 {last} 未定：需要 {needed} 票，已有 {most} 票"
        ),
    }))
}

fn accepted(log: &Option<Row>, slot: Slot) -> Option<&Value> {
    match entry_at(log.as_ref()?, slot)? {
        Item::Value(vote) => Some(vote),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::super::Op;
    use super::*;
    use netsplit_lab::{Plan, n};

    #[test]
    fn a_slot_is_settled_by_a_majority_that_may_have_crashed() {
        let mut lab = Plan::<MultiPaxos>::of(&[1, 1, 3]).start();
        lab.run_until(500).crash(n(5));
        assert_eq!(lab.picture()[0], "Slot 1 is open: it has 0 of the 2 votes that it needs");
        lab.ask(n(1), Op::Put { key: "x".into(), value: "1".into() });
        assert_eq!(
            lab.run(100).crash(n(3)).picture(),
            [
                "Slot 1 is chosen: 2 of 3 acceptors agree",
                "n3 has accepted for slot 1: x=1 ballot 1.1",
                "n4 has accepted for slot 1: x=1 ballot 1.1",
                "n5 has accepted for slot 1: –"
            ]
        );
    }
}
