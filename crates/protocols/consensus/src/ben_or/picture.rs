//! The phases of Ben-Or's protocol: the latest round in which somebody is undecided, beside the one before it.

use super::{BenOr, Bit, Line, Msg, Voter};
use netsplit_common::picture::{Mark, Phases, Picture, Replayed, Round, RoundKey, first_value};
use netsplit_sim::card::{Item, Value, Words, words};
use netsplit_sim::{Bilingual, NodeId, told};

const COLUMNS: [Words; 2] = [words("report", "报告"), words("propose", "提议")];
const REPORT: usize = 0;
const PROPOSE: usize = 1;
const REPORTS: Words = words("reports", "报告");
const PROPOSALS: Words = words("proposals", "提议");

pub(super) fn empty() -> Picture {
    Picture::new(Phases::empty(&COLUMNS))
        .captioned(words("The processes must agree on one bit", "各进程须就一个比特达成共识"))
}

pub(super) fn add(phases: &mut Phases, event: &Replayed<BenOr>) {
    if let Some(node) = event.node
        && let Some(voter) = event.world.view(node)
    {
        count_proposal(phases, voter, event);
        // One event can take a process through several rounds.
        let begun = event.lines.iter().filter(|line| **line == u16::from(Line::Report)).count();
        let mut number = voter.round() - begun as u64;
        let mut is_coin = false;
        for line in event.lines.iter().copied() {
            if line == u16::from(Line::Report) {
                add_state(phases, node, voter, number, is_coin);
                number += 1;
                enter(phases, node, voter, number, is_coin);
            }
            is_coin = line == u16::from(Line::Toss);
        }
        add_state(phases, node, voter, number, false);
        compare_decisions(phases);
    }
    for message in &event.sent {
        let (number, column, bit) = match message.body {
            Msg::Report { round, bit, .. } => (round, REPORT, Some(bit)),
            Msg::Propose { round, bit, .. } => (round, PROPOSE, bit),
        };
        if let Some(round) = phases.round(key(number)) {
            round.columns[column].send(message.sent, bit.into_iter().map(pending).collect(), false);
        }
    }
}

fn key(round: u64) -> RoundKey {
    ("round", round, 0)
}

fn pending(bit: Bit) -> Item {
    Value::new(bit).settled(false).into()
}

fn enter(phases: &mut Phases, node: NodeId, voter: &Voter, number: u64, is_coin: bool) {
    if phases.rounds.last().is_none_or(|it| it.keys[0] < key(number)) {
        let title = vec![Item::word(told!("Round {number}", "第 {number} 轮"))];
        phases.begin(vec![key(number)], title, &COLUMNS).related.truncate(1);
    }
    let Some(round) = phases.round(key(number)) else { return };
    let items = vec![pending(voter.record().said[number as usize - 1].report)];
    round.start.insert(node, Mark { items, is_coin, ..Mark::default() });
    let entered = Some(round.number);
    if voter.record().decided.is_none_or(|(_, at)| at >= number) {
        phases.current = phases.current.max(entered);
    }
}

/// Counts a proposed bit that arrives before its receiver has left the round.
fn count_proposal(phases: &mut Phases, voter: &Voter, event: &Replayed<BenOr>) {
    let Some((round, PROPOSE, arrow)) = phases.find(event.delivered) else { return };
    let has_left = round.columns[PROPOSE].marks.get(&arrow.name.to).is_some_and(|it| !it.items.is_empty());
    if !arrow.items.is_empty() && !has_left {
        let (needed, all) = (voter.settings().decides(), voter.settings().processes.len());
        round.columns[PROPOSE].mark(arrow.name.to).add(PROPOSALS, &[arrow.name.from], needed, all);
    }
}

/// Shows the reports that a process has while it waits, and then the majority that it has found among them.
fn add_reports(round: &mut Round, node: NodeId, voter: &Voter, number: u64) {
    let (settings, proposal) = (voter.settings(), voter.record().said[number as usize - 1].proposal);
    let all = settings.processes.len();
    let reports = || voter.reports.get(&number).into_iter().flat_map(|it| it.iter());
    let mark = round.columns[REPORT].mark(node);
    if !mark.items.is_empty() {
        return;
    }
    *mark = Mark::default();
    match proposal {
        None => mark.add(REPORTS, &Vec::from_iter(reports().map(|(from, _)| *from)), settings.enough(), all),
        Some(None) => mark.items = vec![Item::word(words("split", "分歧"))],
        Some(Some(bit)) => {
            mark.items = vec![Item::note(words("majority", "多数")), pending(bit)];
            // It has forgotten the reports if the same event has ended the round.
            let from: Vec<NodeId> = reports().filter(|(_, it)| **it == bit).map(|(from, _)| *from).collect();
            if !from.is_empty() {
                mark.add(REPORTS, &from, from.len(), all);
            }
            round.columns[PROPOSE].mark(node).add(PROPOSALS, &[node], settings.decides(), all);
        }
    }
}

fn add_state(phases: &mut Phases, node: NodeId, voter: &Voter, number: u64, tosses: bool) {
    let Some(round) = phases.round(key(number)) else { return };
    let record = voter.record();
    add_reports(round, node, voter, number);
    if let Some(next) = record.said.get(number as usize) {
        round.columns[PROPOSE].mark(node).items = match record.decided {
            Some((bit, at)) if at <= number => vec![Value::new(bit).into(), Item::yes(words("decided", "已决定"))],
            _ if tosses => vec![Item::word(words("toss", "抛硬币"))],
            _ => vec![Item::note(words("takes", "采用")), pending(next.report)],
        };
    }
    round.caption = caption(round);
}

fn decisions(round: &Round) -> impl Iterator<Item = &Value> {
    round.columns[PROPOSE].marks.values().filter_map(|it| first_value(&it.items)).filter(|it| it.settled)
}

/// Keeps the round of the first decision in view, because later ones must agree with it.
fn compare_decisions(phases: &mut Phases) {
    let first = phases.rounds.iter().find_map(|it| Some((it.number, decisions(it).next()?.clone())));
    let Some((number, bit)) = first else { return };
    for round in phases.rounds.iter_mut().filter(|it| it.number >= number) {
        if round.number > number {
            round.related = vec![number];
        }
        if decisions(round).any(|it| *it != bit) {
            round.caption = told!("Both 0 and 1 are decided", "0 和 1 都被决定了");
        }
    }
}

fn caption(round: &Round) -> Bilingual {
    let majority = round.columns[REPORT].marks.values().find_map(|it| first_value(&it.items));
    let has_coins = round.start.values().all(|it| it.is_coin);
    match (decisions(round).next(), majority) {
        (Some(bit), _) if has_coins => told!(
            "Coins have broken the tie: enough show {bit}, so {bit} is decided",
            "硬币打破了平局：足够多的硬币是 {bit}，于是决定 {bit}"
        ),
        (Some(bit), _) => {
            told!("Enough processes propose {bit}, so {bit} is decided", "足够多的进程提议 {bit}，于是决定 {bit}")
        }
        (_, Some(bit)) => {
            told!("A process that sees a majority for {bit} proposes it", "看到 {bit} 占多数的进程就提议它")
        }
        _ if round.columns[REPORT].marks.values().any(|it| !it.items.is_empty()) => {
            told!("A process that finds no majority must toss a coin", "找不到多数的进程只能抛硬币")
        }
        _ if has_coins => {
            told!("They found no majority, so each tosses a coin and tries again", "没有找到多数，于是各抛一枚硬币再试")
        }
        _ => told!("Each process reports its bit, and looks for a majority", "每个进程报告自己的比特，看哪个占多数"),
    }
}
