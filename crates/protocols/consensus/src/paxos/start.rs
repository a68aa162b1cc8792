//! The start as exams give it: what each acceptor has promised and accepted.

use super::{Ballot, Config, Disk, Paxos, Proposal, SERVER, Server, Settings};
use netsplit_common::start::{Cell, Column, Form, Given, Nodes, Setup, Unfit, WrongCell};
use netsplit_common::{Bugs, Cast, words};
use netsplit_sim::{NodeId, Seat, told};
use std::sync::Arc;

const PROMISED: &str = "promised";
const ACCEPTED: &str = "accepted";

const HIGHEST_ROUND: u64 = 1_000_000;

pub(super) const SETUP: Setup<Paxos> = Setup { form, processes };

fn form(_config: &Config, _cast: &Cast, _given: &Given) -> Form {
    let columns = vec![
        Column::new(PROMISED, words("promised", "已承诺"), &[SERVER]),
        Column { is_short: false, ..Column::new(ACCEPTED, words("accepted", "已接受"), &[SERVER]) },
    ];
    let help = words(
        "A ballot is a round, `2`, or a round and its proposer, `2.3`. Write what was accepted as ballot and value: `2 A`. \
         An empty promise is the highest accepted ballot, and `-` is none.",
        "提案编号写成轮次 `2`，或轮次加提议者 `2.3`。已接受的提案写成编号和值：`2 A`。\
         承诺留空时取已接受的最大编号，`-` 表示没有。",
    );
    Form { columns, help: Some(help), ..Form::default() }
}

fn processes(config: &Config, bugs: Bugs, cast: &Cast, given: &Given) -> Result<Nodes<Paxos>, Unfit> {
    let settings = Arc::new(Settings::new(config, bugs, cast)?);
    let servers = &settings.servers;
    let mut disks: Vec<Disk> = Vec::new();
    for server in servers {
        let cell = given.cell(*server, ACCEPTED);
        let accepted = accepted(cell, servers)?;
        if let Some(proposal) = &accepted {
            one_value(cell, proposal, &disks)?;
        }
        disks.push(Disk { accepted, ..Disk::default() });
    }
    // A majority has promised a ballot before anybody accepts in it.
    let highest = disks.iter().filter_map(|disk| Some(disk.accepted.as_ref()?.ballot)).max();
    for (server, disk) in servers.iter().zip(&mut disks) {
        let cell = given.cell(*server, PROMISED);
        disk.promised = if cell.is_empty() { highest } else { promised(cell, disk, servers)? };
    }
    // A proposer remembers its rounds, and never begins one of them again.
    let accepted = disks.iter().filter_map(|disk| Some(disk.accepted.as_ref()?.ballot));
    let ballots: Vec<Ballot> = accepted.chain(disks.iter().filter_map(|disk| disk.promised)).collect();
    for ballot in ballots {
        let proposer = &mut disks[ballot.server.index()];
        proposer.round = proposer.round.max(ballot.round);
    }
    Ok(disks.into_iter().map(|disk| Seat::<Paxos, Server>::with_disk(settings.clone(), disk)).collect())
}

/// A round alone is a ballot of the first server.
fn ballot(cell: Cell, word: &str, servers: &[NodeId]) -> Result<Ballot, WrongCell> {
    let (round, proposer) = word.split_once('.').unwrap_or((word, "1"));
    let round = cell.number(round, 1..=HIGHEST_ROUND)?;
    let nth = proposer.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
    let Some(server) = nth.and_then(|nth| servers.get(nth)) else {
        let count = servers.len();
        return Err(cell.wrong(told!(
            "in \"{word}\", the number after the dot must be a server, from 1 to {count}",
            "“{word}”中点号之后的数字须是服务器的编号：1 到 {count}"
        )));
    };
    Ok(Ballot { round, server: *server })
}

fn accepted(cell: Cell, servers: &[NodeId]) -> Result<Option<Proposal>, WrongCell> {
    match cell.words()[..] {
        _ if cell.is_empty() || cell.says_none() => Ok(None),
        [number, value] => Ok(Some(Proposal { ballot: ballot(cell, number, servers)?, value: value.into() })),
        _ => Err(cell.wrong(told!("write a ballot and a value, such as \"2 A\"", "请写提案编号和值，例如“2 A”"))),
    }
}

fn one_value(cell: Cell, proposal: &Proposal, earlier: &[Disk]) -> Result<(), WrongCell> {
    let mut others = earlier.iter().filter_map(|disk| disk.accepted.as_ref());
    match others.find(|other| other.ballot == proposal.ballot && other.value != proposal.value) {
        None => Ok(()),
        Some(Proposal { ballot, value }) => Err(cell.wrong(told!(
            "ballot {ballot} has the value {value} already, and a ballot has only one",
            "提案 {ballot} 的值已经是 {value}，而一个提案只有一个值"
        ))),
    }
}

fn promised(cell: Cell, disk: &Disk, servers: &[NodeId]) -> Result<Option<Ballot>, WrongCell> {
    let is_none = cell.says_none() || cell.text == "0";
    let promised = if is_none { None } else { Some(ballot(cell, cell.text, servers)?) };
    match &disk.accepted {
        Some(Proposal { ballot, .. }) if promised < Some(*ballot) => Err(cell.wrong(told!(
            "it has accepted in ballot {ballot}, so it has promised at least {ballot}",
            "它已接受提案 {ballot}，所以承诺至少是 {ballot}"
        ))),
        _ => Ok(promised),
    }
}
