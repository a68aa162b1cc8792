//! The picture of Ben-Or's protocol: each process's bit, round by round.

use super::{BenOr, Bit, Record};
use netsplit_common::picture::{Cell, Grid, Picture};
use netsplit_sim::card::{Item, Value, words};
use netsplit_sim::{World, told};

/// So many of the latest rounds are shown.
const MOST_ROUNDS: usize = 12;

pub(super) fn picture(world: &World<BenOr>) -> Picture {
    let records: Vec<Option<&Record>> = world.ids().map(|node| world.view(node).map(|voter| voter.record())).collect();
    let running = || records.iter().flatten();
    let last = running().map(|record| record.decided.map_or(record.said.len(), |(_, round)| round as usize)).max();
    let last = last.unwrap_or(0).max(1);
    let rounds = last.saturating_sub(MOST_ROUNDS) + 1..=last;
    let proposal = |record: &Record, round: usize| record.said.get(round.checked_sub(1)?)?.proposal;
    // A process takes its bit from a proposal of the round before, or else from a coin. It does not record which.
    let was_tossed = |round: usize, bit: Bit| {
        round > 1 && records.iter().all(|record| record.is_some_and(|it| proposal(it, round - 1) != Some(Some(bit))))
    };
    let cell = |record: &Record, round: usize| match (record.decided, record.said.get(round - 1)) {
        (Some((bit, at)), _) if at as usize == round => {
            Cell::new([Value::new(bit).into(), Item::yes(words("decided", "已决定"))])
        }
        (Some((_, at)), _) if (at as usize) < round => Cell::new([]),
        (_, None) => Cell::new([]),
        (_, Some(said)) => {
            let coin = was_tossed(round, said.report).then(|| Item::note(words("coin toss", "掷硬币")));
            Cell::new(std::iter::once(Value::new(said.report).settled(false).into()).chain(coin))
        }
    };
    let heads = rounds.clone().map(|round| vec![Item::word(told!("round {round}", "第 {round} 轮"))]);
    let mut grid = Grid::new(words("votes in", "的投票"), heads);
    for (node, record) in world.ids().zip(&records) {
        grid.add_row(node, record.iter().flat_map(|record| rounds.clone().map(|round| cell(record, round))));
    }
    let first = running().filter_map(|record| record.decided).min_by_key(|(_, round)| *round);
    Picture::new(grid).captioned(match first {
        Some((bit, round)) => told!("Round {round} has decided {bit}", "第 {round} 轮决定了 {bit}"),
        None => {
            told!("Without a majority for one bit, the processes toss coins", "没有一个比特得到多数票时，各进程掷硬币")
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ben_or::Config;
    use netsplit_lab::Plan;

    #[test]
    fn a_decision_ends_its_row_and_a_coin_follows_a_round_without_a_majority() {
        let mut lab = Plan::<BenOr>::of(&[3]).config(Config { inputs: vec![1], ..Config::default() }).start();
        assert_eq!(lab.run(1_000).picture()[..2], ["Round 1 has decided 1", "n1 votes in round 1: 1 decided"]);
        let mut split =
            Plan::<BenOr>::of(&[4]).config(Config { inputs: vec![0, 1, 0, 1], ..Config::default() }).start();
        let row = &split.run(5_000).picture()[1];
        assert!(row.starts_with("n1 votes in round 1: 0 (pending); round 2: "), "{row}");
        assert!(
            row.contains("coin toss") || row.contains("round 2: 0 decided") || row.contains("round 2: 1 decided"),
            "{row}"
        );
    }
}
