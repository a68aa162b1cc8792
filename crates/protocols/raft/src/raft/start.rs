//! The start as the paper's figures give it: each server's log as its terms, with its term and vote.

use super::{Command, Config, Disk, Entry, Raft, SERVER, Server, Settings, Term};
use netsplit_common::start::{Cell, Column, Form, Given, Nodes, Setup, Unfit, WrongCell};
use netsplit_common::{Bugs, Cast, words};
use netsplit_sim::{NodeId, Seat, told};
use std::sync::Arc;

const LOG: &str = "log";
const TERM: &str = "term";
const VOTE: &str = "vote";

const HIGHEST_TERM: Term = 1_000_000;

pub(crate) const SETUP: Setup<Raft> = Setup { form, processes };

fn form(_config: &Config, _cast: &Cast, _given: &Given) -> Form {
    let columns = vec![
        Column { is_short: false, ..Column::new(LOG, words("log", "日志"), &[SERVER]) },
        Column::new(TERM, words("term", "任期"), &[SERVER]),
        Column { names_nodes: true, ..Column::new(VOTE, words("voted for", "投票给"), &[SERVER]) },
    ];
    let help = words(
        "Write each log as the terms of its entries: `1 1 2 2`. An empty term is the highest term in any log.",
        "把每份日志写成各条目的任期：`1 1 2 2`。任期留空时，取所有日志中最高的任期。",
    );
    Form { columns, help: Some(help), ..Form::default() }
}

pub(crate) fn processes(config: &Config, bugs: Bugs, cast: &Cast, given: &Given) -> Result<Nodes<Raft>, Unfit> {
    let mut nodes = <Raft as netsplit_common::Entry>::processes(config, bugs, cast)?;
    let settings = Arc::new(Settings::new(config, bugs, cast)?);
    let mut logs = Vec::new();
    for server in &settings.servers {
        logs.push(terms(given.cell(*server, LOG))?);
    }
    // From a lower term, a server could win a term that has had a leader already.
    let highest = logs.iter().flatten().copied().max().unwrap_or(0);
    for (server, terms) in settings.servers.iter().zip(logs) {
        let current_term = term(given.cell(*server, TERM), &terms, highest)?;
        let voted_for = vote(given, *server, &settings.servers, current_term)?;
        // The entries hold no command, so no client can read a value that nobody wrote.
        let log = terms.into_iter().map(|term| Entry { term, command: Command::Noop }).collect();
        let disk = Disk { current_term, voted_for, log, ..Disk::default() };
        nodes[server.index()] = Seat::<Raft, Server>::with_disk(settings.clone(), disk);
    }
    Ok(nodes)
}

fn terms(cell: Cell) -> Result<Vec<Term>, WrongCell> {
    if cell.says_none() {
        return Ok(Vec::new());
    }
    // People write `122` for three entries. No term is 0, so `10` is one entry, and so is `[12]`.
    let is_compact = cell.text.bytes().all(|sign| (b'1'..=b'9').contains(&sign));
    let words = if is_compact { cell.text.split_inclusive(|_| true).collect() } else { cell.words() };
    let mut terms: Vec<Term> = Vec::new();
    for word in words {
        let term = cell.number(word, 1..=HIGHEST_TERM)?;
        if let Some(before) = terms.last().filter(|before| **before > term) {
            return Err(cell.wrong(told!(
                "term {term} comes after term {before}, but the terms of a log never go down",
                "任期 {term} 排在任期 {before} 之后，但日志中的任期不会减小"
            )));
        }
        terms.push(term);
    }
    Ok(terms)
}

fn term(cell: Cell, log: &[Term], default: Term) -> Result<Term, WrongCell> {
    if cell.is_empty() {
        return Ok(default);
    }
    let (term, last) = (cell.number(cell.text, 0..=HIGHEST_TERM)?, log.last().copied().unwrap_or(0));
    if term < last {
        return Err(cell.wrong(told!(
            "its log ends in term {last}, so its term is at least {last}",
            "它的日志止于任期 {last}，所以它的任期至少是 {last}"
        )));
    }
    Ok(term)
}

fn vote(given: &Given, server: NodeId, servers: &[NodeId], term: Term) -> Result<Option<NodeId>, WrongCell> {
    let cell = given.cell(server, VOTE);
    if cell.is_empty() || cell.says_none() {
        return Ok(None);
    }
    let Some(candidate) = given.node(cell.text).filter(|node| servers.contains(node)) else {
        let (text, example) = (cell.text, given.name(server));
        return Err(cell.wrong(told!(
            "there is no server \"{text}\": write a name such as {example}, or nothing",
            "没有服务器“{text}”：请写 {example} 这样的名称，或留空"
        )));
    };
    if term == 0 {
        return Err(cell.wrong(told!("nobody votes in term 0: write a term first", "任期 0 没有投票：请先写任期")));
    }
    Ok(Some(candidate))
}
