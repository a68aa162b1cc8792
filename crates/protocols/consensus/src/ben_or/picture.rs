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
    // What a process has proposed before a crash is on its disk.
    let down = world.ids().filter(|node| world.view(*node).is_none());
    let disks: Vec<_> = down.map(|node| serde_json::to_value(world.node(node).disk()).unwrap_or_default()).collect();
    // A process takes its bit from a proposal of the round before, or else from a coin. It does not record which.
    let was_tossed = |round: usize, bit: Bit| {
        round > 1
            && running().all(|record| proposal(record, round - 1) != Some(Some(bit)))
            && disks.iter().all(|disk| disk["said"][round - 2]["proposal"].as_u64() != Some(u64::from(bit)))
    };
    let cell = |record: &Record, round: usize| match (record.decided, record.said.get(round - 1)) {
        (Some((bit, at)), said) if at as usize == round => {
            let is_own_coin = said.is_some_and(|it| it.report == bit) && was_tossed(round, bit);
            let coin = is_own_coin.then(|| Item::note(words("coin toss →", "掷硬币 →")));
            Cell::new(
                [Item::from(Value::new(bit))].into_iter().chain(coin).chain([Item::yes(words("decided", "已决定"))]),
            )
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
    let votes = |bit| running().filter(|record| record.said.get(last - 1).is_some_and(|it| it.report == bit)).count();
    let (zeros, ones) = (votes(0), votes(1));
    let first = running().filter_map(|record| record.decided).min_by_key(|(_, round)| *round);
    Picture::new(grid).captioned(match first {
        Some((bit, round)) => told!("Round {round} has decided {bit}", "第 {round} 轮决定了 {bit}"),
        None if zeros + ones == 0 => told!("The processes must agree on one bit", "各进程须就一个比特达成共识"),
        None => told!(
            "No agreement yet: round {last} has {zeros} for 0 and {ones} for 1",
            "尚无共识：第 {last} 轮 {zeros} 票投 0，{ones} 票投 1"
        ),
    })
}
