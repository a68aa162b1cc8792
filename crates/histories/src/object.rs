//! The named object types that a history file can be checked against.

use crate::KeyedOperation;
use crate::anomaly::{Anomaly, Named};
use crate::collections::{self, search};
use crate::formats::{self, Call, Mistake};
use crate::initial::{begin_with, without_initial};
use crate::models::{counter::Counter, kv, lock::Lock};
use crate::order::Order;
use crate::sequential;
use crate::store;
use crate::transactions::{self, Isolation};
use crate::verdict::{Budget, Level, Unknown, Verdict};
use netsplit_text::Localise;
use std::fmt;

/// An object that clients share.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Object {
    /// A register with compare-and-set, without a value at first; or several, with keys.
    Register,
    /// A store of keys and values, to which can be appended.
    Kv,
    /// A lock.
    Lock,
    /// A queue, first in, first out.
    Queue,
    /// A set.
    Set,
    /// A counter.
    Counter,
    /// Transactions on lists that grow.
    ListAppend,
    /// Transactions on registers.
    RwRegister,
}

/// What a history is held to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Standard {
    /// A consistency model.
    Consistency(Level),
    /// An isolation of transactions.
    Isolation(Isolation),
}

impl Standard {
    /// All, the strongest first.
    pub fn all() -> impl Iterator<Item = Standard> {
        let isolations = Isolation::ALL.into_iter().rev().map(Standard::Isolation);
        Level::ALL.into_iter().map(Standard::Consistency).chain(isolations)
    }

    /// Whether it matters how long each operation took, and not only in which order each client had its answers.
    pub(crate) fn needs_questions(self) -> bool {
        match self {
            Standard::Consistency(level) => level.order() == Some(Order::RealTime),
            Standard::Isolation(isolation) => isolation == Isolation::StrictSerializable,
        }
    }

    /// Its name, as the command takes it.
    pub fn name(self) -> &'static str {
        match self {
            Standard::Consistency(level) => level.name(),
            Standard::Isolation(isolation) => isolation.name(),
        }
    }
}

/// Why a history cannot be judged.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Unfit {
    /// Something in the file is none of the object's operations.
    Mistake(Mistake),
    /// The object is not held to that.
    Standard(Object, Standard),
    /// Values that grow are not judged by that consistency model.
    Append(Level),
    /// The object cannot begin with a value; or something is appended to it, and then it begins with the empty text.
    Initial(Object),
}

impl fmt::Display for Unfit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Unfit::Mistake(mistake) => mistake.fmt(f),
            Unfit::Standard(object, standard) => {
                let can: Vec<&str> = object.standards().map(Standard::name).collect();
                write!(f, "{} cannot be {}; it can be {}", object.name(), standard.name(), can.join(", "))
            }
            Unfit::Append(level) => {
                write!(f, "a history with append is not judged {}; it can be linearizable, sequential", level.name())
            }
            Unfit::Initial(object) => no_initial(f, object.name()),
        }
    }
}

/// Says that a model has no initial value.
pub(crate) fn no_initial(f: &mut fmt::Formatter<'_>, model: &str) -> fmt::Result {
    let can = "register, kv (both without append) and rw-register can";
    write!(f, "{model} cannot begin with another value than usual; {can}")
}

impl std::error::Error for Unfit {}

impl From<Mistake> for Unfit {
    fn from(mistake: Mistake) -> Self {
        Unfit::Mistake(mistake)
    }
}

impl Object {
    /// All.
    pub const ALL: [Object; 8] = [
        Object::Register,
        Object::Kv,
        Object::Lock,
        Object::Queue,
        Object::Set,
        Object::Counter,
        Object::ListAppend,
        Object::RwRegister,
    ];

    /// Its name, as the command takes it.
    pub fn name(self) -> &'static str {
        match self {
            Object::Register => "register",
            Object::Kv => "kv",
            Object::Lock => "lock",
            Object::Queue => "queue",
            Object::Set => "set",
            Object::Counter => "counter",
            Object::ListAppend => "list-append",
            Object::RwRegister => "rw-register",
        }
    }

    /// Whether its registers or keys can hold a value at first.
    pub fn takes_initial(self) -> bool {
        matches!(self, Object::Register | Object::Kv | Object::RwRegister)
    }

    /// What it can be held to, the strongest first.
    pub fn standards(self) -> impl Iterator<Item = Standard> {
        Standard::all().filter(move |standard| match (self, standard) {
            (Object::ListAppend | Object::RwRegister, _) => matches!(standard, Standard::Isolation(_)),
            (Object::Register | Object::Kv, _) => matches!(standard, Standard::Consistency(_)),
            (_, Standard::Consistency(level)) => level.order().is_some(),
            (_, Standard::Isolation(_)) => false,
        })
    }

    /// What it is held to if nobody says.
    pub fn usual_standard(self) -> Standard {
        match self {
            Object::ListAppend | Object::RwRegister => Standard::Isolation(Isolation::Serializable),
            _ => Standard::Consistency(Level::Linearizable),
        }
    }

    /// Judges operations on it. The verdict names them by their places in `calls`; only if it is to explain itself, it has
    /// the few that already fail.
    pub fn judge(self, standard: Standard, calls: &[Call], budget: Budget, explain: bool) -> Result<Verdict, Unfit> {
        self.judge_from(None, standard, calls, budget, explain)
    }

    /// The same where every register, or every key, holds a value at first, if one is given.
    pub(crate) fn judge_from(
        self,
        initial: Option<&str>,
        standard: Standard,
        calls: &[Call],
        budget: Budget,
        explain: bool,
    ) -> Result<Verdict, Unfit> {
        Ok(self.examine(initial, standard, calls, budget, explain)?.0)
    }

    /// The same with the name of the anomaly.
    pub(crate) fn examine(
        self,
        initial: Option<&str>,
        standard: Standard,
        calls: &[Call],
        budget: Budget,
        explain: bool,
    ) -> Result<Named, Unfit> {
        if !self.standards().any(|other| other == standard) {
            return Err(Unfit::Standard(self, standard));
        }
        if initial.is_some() && !self.takes_initial() {
            return Err(Unfit::Initial(self));
        }
        match (self, standard) {
            (Object::ListAppend, Standard::Isolation(isolation)) => {
                Ok(named(&transactions::judge(&formats::lists(calls)?, budget), isolation))
            }
            (_, Standard::Isolation(isolation)) => {
                let mut history = formats::registers(calls)?;
                let unclear = begin_with(initial, &mut history);
                let mut report = transactions::judge(&history, budget);
                if unclear {
                    (report.unknown, report.certain) = (Some(Unknown::Ambiguous), None);
                }
                Ok(named(&report, isolation))
            }
            (_, Standard::Consistency(level)) if calls.iter().any(|call| call.failed) => {
                let (places, happened) = without_failed(calls);
                let (verdict, anomaly) = self.judge_consistency(initial, level, &happened, budget, explain)?;
                Ok((verdict.in_places(&places), anomaly))
            }
            (_, Standard::Consistency(level)) => self.judge_consistency(initial, level, calls, budget, explain),
        }
    }

    /// What each key is at first, and the operations on keys, if a level can judge them.
    fn as_store(
        self,
        initial: Option<&str>,
        level: Level,
        calls: &[Call],
    ) -> Result<(kv::Key, Vec<KeyedOperation<kv::Key>>), Unfit> {
        let (mut key, mut history) = formats::stores(calls, self == Object::Register)?;
        let appends = |operation: &KeyedOperation<kv::Key>| matches!(operation.input.1, kv::Input::Append(_));
        let grows = history.iter().any(appends);
        if level.order().is_none() && grows {
            return Err(Unfit::Append(level));
        }
        if let Some(initial) = initial {
            if grows {
                return Err(Unfit::Initial(self));
            }
            without_initial(initial, &mut history);
            key = kv::Key::default();
        }
        Ok((key, history))
    }

    fn judge_consistency(
        self,
        initial: Option<&str>,
        level: Level,
        calls: &[Call],
        budget: Budget,
        explain: bool,
    ) -> Result<Named, Unfit> {
        let order = level.order().unwrap_or(Order::RealTime);
        let verdict = match self {
            Object::Register | Object::Kv => {
                let (key, history) = self.as_store(initial, level, calls)?;
                match level {
                    Level::Linearizable => search(&key, order, &history, budget, explain),
                    Level::Sequential => sequential::judge(&key, &history, budget, explain),
                    _ => store::judge(&key, level, &history, budget),
                }
            }
            Object::Lock => search(&Lock, order, &formats::locks(calls)?, budget, explain),
            Object::Queue => return Ok(collections::judge_queues(order, calls, budget, explain)?),
            Object::Set => return Ok(collections::judge_sets(order, calls, budget, explain)?),
            Object::Counter => search(&Counter, order, &formats::counters(calls)?, budget, explain),
            Object::ListAppend | Object::RwRegister => {
                return Err(Unfit::Standard(self, Standard::Consistency(level)));
            }
        };
        Ok((verdict, None))
    }
}

/// The calls that may have happened, and their places.
fn without_failed(calls: &[Call]) -> (Vec<usize>, Vec<Call>) {
    calls.iter().cloned().enumerate().filter(|(_, call)| !call.failed).unzip()
}

/// The verdict on transactions, with the anomaly that its evidence shows.
fn named<K>(report: &transactions::Report<K>, isolation: Isolation) -> Named {
    let kind = report.evidence(isolation).map(|anomaly| anomaly.kind);
    (report.verdict(isolation), kind.map(|kind| Anomaly { name: kind.name(), sentence: kind.localise() }))
}
