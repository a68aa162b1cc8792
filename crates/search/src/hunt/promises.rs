//! Whether a script's `promise` has had something to judge. A history without a read that finds a value keeps every
//! consistency model.

use netsplit_histories::kv::{Input, Output};
use netsplit_histories::verdict::Level;
use netsplit_protocols::About;
use netsplit_run::script::{self};
use netsplit_run::{Capabilities, OpNow, Scenario, transactions, verdicts};
use netsplit_text::{Bilingual, told};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// How near the best run has come to giving a promise something to judge. Within each kind of promise, the worst comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Basis {
    /// The promise is `convergent`, which no run can disprove.
    Irrefutable,
    /// An exploration has no history.
    NoHistory,
    /// No answer was that of a transaction.
    NoTransaction,
    /// Transactions only read, or only wrote.
    NoReadAndWrite,
    /// No request was one that the check of stores knows.
    NoOperation,
    /// No write succeeded.
    NoWrite,
    /// No read succeeded.
    NoRead,
    /// Every read found nothing.
    NoValue,
    /// Nothing is missing.
    Enough,
}

/// What a scenario's own script promises, before its first run. The promises of a built-in protocol are not its user's to take
/// back, and its scenarios may be about something else.
pub(super) fn stated(scenario: &Scenario) -> BTreeMap<String, Basis> {
    let mut promises = BTreeMap::new();
    if !Capabilities::of(scenario).can_edit_source {
        return promises;
    }
    let models = script::promised_models(scenario);
    let implies_convergence = models.iter().any(|level| level.is_at_least(Level::CausalConvergence));
    for level in models {
        let is_irrefutable = level == Level::Convergent && !implies_convergence;
        promises.insert(level.name().to_owned(), if is_irrefutable { Basis::Irrefutable } else { Basis::NoOperation });
    }
    promises.extend(script::isolation(scenario).map(|level| (level.name().to_owned(), Basis::NoTransaction)));
    promises
}

impl Basis {
    /// Whether a further run can improve it.
    pub(super) fn is_open(self) -> bool {
        !matches!(self, Basis::Irrefutable | Basis::NoHistory | Basis::Enough)
    }

    /// Adds what the history of a run shows.
    pub(super) fn note(&mut self, about: &About, history: &[OpNow]) {
        let here = match self {
            Basis::Irrefutable | Basis::NoHistory | Basis::Enough => return,
            Basis::NoTransaction | Basis::NoReadAndWrite => Basis::of_transactions(history),
            Basis::NoOperation | Basis::NoWrite | Basis::NoRead | Basis::NoValue => Basis::of_store(about, history),
        };
        *self = here.max(*self);
    }

    fn of_transactions(history: &[OpNow]) -> Basis {
        let records = transactions::records(history);
        if records.is_empty() {
            return Basis::NoTransaction;
        }
        let has_both = records.iter().any(|it| !it.read.is_empty()) && records.iter().any(|it| !it.wrote.is_empty());
        if has_both { Basis::Enough } else { Basis::NoReadAndWrite }
    }

    fn of_store(about: &About, history: &[OpNow]) -> Basis {
        if !verdicts::is_store(about) || history.is_empty() {
            return Basis::NoOperation;
        }
        let has_get = about.ops.iter().any(|op| op.name == "get");
        let (mut has_write, mut has_read) = (false, false);
        for operation in verdicts::asked(about, history).1 {
            match (&operation.input.1, operation.answer.map(|(_, output)| output)) {
                (_, Some(Output::Read(Some(_)))) => return Basis::Enough,
                // It has found the value that it expected, and this store has no other way to read.
                (Input::Cas { .. }, Some(Output::Done)) if !has_get => return Basis::Enough,
                (_, Some(Output::Read(None))) => has_read = true,
                (Input::Put(_) | Input::Cas { .. }, Some(Output::Done)) => has_write = true,
                _ => {}
            }
        }
        match (has_write, has_read) {
            (false, _) => Basis::NoWrite,
            (true, false) => Basis::NoRead,
            (true, true) => Basis::NoValue,
        }
    }

    /// What is missing, as a clause. Nothing if it is enough.
    pub(super) fn lack(self) -> Option<Bilingual> {
        Some(match self {
            Basis::Irrefutable => told!(
                "no run can disprove it, so state it with `eventually` instead",
                "任何运行都无法推翻它，请改用 `eventually` 表述"
            ),
            Basis::NoHistory => told!(
                "an exploration does not see what clients are told, but a hunt does",
                "探索看不到客户端得到的响应，而搜索可以"
            ),
            Basis::NoTransaction => told!(
                "it is about transactions, and no answer had a `record`",
                "它针对事务，而没有任何响应带有 `record`"
            ),
            Basis::NoReadAndWrite => told!(
                "no run had both a transaction that read and one that wrote",
                "没有一次运行同时有读取的事务和写入的事务"
            ),
            Basis::NoOperation => told!(
                "it needs requests called `put(key, value)` and `get(key)`",
                "它需要名为 `put(key, value)` 和 `get(key)` 的请求"
            ),
            Basis::NoWrite => told!("no write with `put(key, value)` succeeded", "没有任何 `put(key, value)` 写入成功"),
            Basis::NoRead => told!("no read with `get(key)` succeeded", "没有任何 `get(key)` 读取成功"),
            Basis::NoValue => told!("no read found a value", "没有任何读取读到值"),
            Basis::Enough => return None,
        })
    }
}
