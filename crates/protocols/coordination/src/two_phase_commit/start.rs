//! The start as exams give it: what each node has logged of one transaction, which writes x = 1. All nodes then recover.

use super::{Config, Coordinator, Log, Outcome, PARTICIPANT, Participant, Record, Settings, TwoPhaseCommit};
use netsplit_common::picture::PictureKind;
use netsplit_common::start::{Cell, Column, Form, Given, Nodes, Setup, Unfit, WrongCell};
use netsplit_common::transactions::GIVEN;
use netsplit_common::{Bugs, Cast, Entry, words};
use netsplit_sim::{NodeId, Seat, told};
use std::sync::Arc;

const LOG: &str = "log";
const COORDINATOR: usize = 0;

pub(super) const SETUP: Setup<TwoPhaseCommit> = Setup { form, processes };

/// A record, as the table names it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Word {
    Prepared,
    Decided(Outcome),
    End,
}

fn form(_config: &Config, _cast: &Cast, _given: &Given) -> Form {
    let log = Column {
        is_short: false,
        ..Column::new(LOG, words("has logged", "已记入日志"), &[COORDINATOR, PARTICIPANT])
    };
    let help = words(
        "One transaction writes x = 1, and all nodes have restarted. A participant has logged `prepared`, `commit` or `abort`. \
         The coordinator has logged `commit` or `abort`, and perhaps `end`.",
        "一个事务写入 x = 1，所有节点都刚重启。参与者的日志是 `prepared`、`commit` 或 `abort`。协调者的日志是 `commit` 或 `abort`，其后可以有 `end`。",
    );
    Form { columns: vec![log], help: Some(help), picture: Some(PictureKind::Cards), ..Form::default() }
}

fn processes(config: &Config, bugs: Bugs, cast: &Cast, given: &Given) -> Result<Nodes<TwoPhaseCommit>, Unfit> {
    let mut nodes = TwoPhaseCommit::processes(config, bugs, cast)?;
    let settings = Arc::new(Settings { config: config.clone(), bugs, participants: cast.playing(PARTICIPANT) });
    let coordinators = cast.playing(COORDINATOR);
    let mut logged = coordinators.iter().copied().filter(|node| !given.cell(*node, LOG).is_empty());
    let Some(coordinator) = logged.next().or(coordinators.first().copied()) else { return Ok(nodes) };
    if let Some(second) = logged.next() {
        let first = given.name(coordinator);
        let why = told!("the transaction has one coordinator, {first}", "事务只有一个协调者，即 {first}");
        return Err(given.cell(second, LOG).wrong(why).into());
    }
    let log = coordinator_log(given.cell(coordinator, LOG))?;
    nodes[coordinator.index()] = Seat::<TwoPhaseCommit, Coordinator>::with_disk(settings.clone(), log);
    for participant in &settings.participants {
        let log = participant_log(given.cell(*participant, LOG), coordinator)?;
        nodes[participant.index()] = Seat::<TwoPhaseCommit, Participant>::with_disk(settings.clone(), log);
    }
    Ok(nodes)
}

fn coordinator_log(cell: Cell) -> Result<Log, WrongCell> {
    let decided = |outcome| Record::Decided { txn: GIVEN, outcome };
    let records = match read(cell).as_deref() {
        Some([]) => Vec::new(),
        Some([Word::Decided(outcome)]) => vec![decided(*outcome)],
        Some([Word::Decided(outcome), Word::End]) => vec![decided(*outcome), Record::End { txn: GIVEN }],
        _ => {
            return Err(cell.wrong(told!(
                "a coordinator logs nothing, \"commit\" or \"abort\", and then perhaps \"end\"",
                "协调者的日志为空，或是“commit”或“abort”，其后可以有“end”"
            )));
        }
    };
    Ok(records.into_iter().collect())
}

fn participant_log(cell: Cell, coordinator: NodeId) -> Result<Log, WrongCell> {
    let prepared = Record::Prepared { txn: GIVEN, coordinator, key: "x".into(), value: "1".into() };
    let decided = |outcome| Record::Decided { txn: GIVEN, outcome };
    let records = match read(cell).as_deref() {
        Some([]) => Vec::new(),
        Some([Word::Prepared]) => vec![prepared],
        // It has voted no.
        Some([Word::Decided(Outcome::Aborted)]) => vec![decided(Outcome::Aborted)],
        Some([Word::Decided(outcome)] | [Word::Prepared, Word::Decided(outcome)]) => vec![prepared, decided(*outcome)],
        _ => {
            return Err(cell.wrong(told!(
                "a participant logs nothing, \"prepared\", \"commit\", \"abort\" or \"prepared abort\"",
                "参与者的日志为空，或是“prepared”、“commit”、“abort”或“prepared abort”"
            )));
        }
    };
    Ok(records.into_iter().collect())
}

/// The words of a cell, with the synonyms that books use. Nothing if one is unknown.
fn read(cell: Cell) -> Option<Vec<Word>> {
    if cell.says_none() {
        return Some(Vec::new());
    }
    let word = |word: &str| match word.to_lowercase().as_str() {
        "prepared" | "prepare" | "ready" | "yes" => Some(Word::Prepared),
        "commit" | "committed" => Some(Word::Decided(Outcome::Committed)),
        "abort" | "aborted" | "no" => Some(Word::Decided(Outcome::Aborted)),
        "end" | "done" => Some(Word::End),
        _ => None,
    };
    cell.words().into_iter().map(word).collect()
}
