//! Judges a history by what its workload promises, as `netsplit check` does. The workloads are the [objects](Object) and
//! those of Maelstrom, Jepsen's workbench.
//!
//! In this example, the final read lacks a message that was acknowledged:
//!
//! ```
//! use netsplit_histories::verdict::{Budget, Verdict};
//! use netsplit_histories::workload::{Finding, History, Options, Workload};
//!
//! let log = "0 :invoke :broadcast 7\n0 :ok :broadcast 7\n1 :invoke :read nil\n1 :ok :read []";
//! let workload = Workload::Broadcast;
//! let history = History::read(workload, None, log.as_bytes(), usize::MAX)?;
//! let options = Options::new(Budget { steps: 10_000, bytes: 1 << 20 });
//! match workload.judge(workload.usual_promise(), &history, &options)? {
//!     Finding::Verdict(Verdict::Fails(_), Some(anomaly)) => assert_eq!(anomaly.name, "lost-write"),
//!     other => panic!("{other:?}"),
//! }
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod changed_type;
mod convergent;
mod history;
mod kafka;
mod refusals;
mod unique_ids;

pub use crate::anomaly::Anomaly;
pub use history::{History, Unread};

use crate::anomaly::Violation;
use crate::formats::Mistake;
use crate::object::{Object, Standard, Unfit};
use crate::verdict::{Budget, Level, Unknown, Verdict};
use changed_type::ChangedType;
use netsplit_text::{Bilingual, told};
use std::fmt;

/// What the clients of a test did.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Workload {
    /// Operations on an object.
    Object(Object),
    /// Messages that must reach every node: a set whose `add` is called `broadcast`.
    Broadcast,
    /// A set that only grows, and converges.
    GSet,
    /// A counter that only grows, and converges.
    GCounter,
    /// A counter that grows and shrinks, and converges.
    PnCounter,
    /// Identifiers that must all differ.
    UniqueIds,
    /// Append-only logs with offsets.
    Kafka,
}

/// What a workload's history is held to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Promise {
    /// A consistency model or an isolation level.
    Standard(Standard),
    /// No identifier is given out twice.
    Unique,
    /// Each offset has one message, and clients see all messages in their order.
    OrderedLog,
}

impl Promise {
    /// The final reads return all that was written.
    pub const CONVERGENT: Promise = Promise::Standard(Standard::Consistency(Level::Convergent));

    /// All; of the standards, the strongest first.
    pub fn all() -> impl Iterator<Item = Promise> {
        Standard::all().map(Promise::Standard).chain([Promise::Unique, Promise::OrderedLog])
    }

    /// Its name, as the command takes it.
    pub fn name(self) -> &'static str {
        match self {
            Promise::Standard(standard) => standard.name(),
            Promise::Unique => "unique",
            Promise::OrderedLog => "ordered-log",
        }
    }

    /// Whether it matters when each operation was invoked.
    pub fn needs_questions(self) -> bool {
        matches!(self, Promise::Standard(standard) if standard.needs_questions())
    }
}

/// How to judge.
#[derive(Clone, Debug)]
pub struct Options {
    /// What a search may use.
    pub budget: Budget,
    /// Whether the history and the checker's copies of it count towards the budget's bytes.
    pub count_history: bool,
    /// Whether a search that fails goes on to find a few operations that already fail.
    pub explain: bool,
    /// The value that every register or key holds at first.
    pub initial: Option<String>,
}

impl Options {
    /// A budget for the search, and nothing else.
    pub fn new(budget: Budget) -> Options {
        Options { budget, count_history: false, explain: false, initial: None }
    }
}

/// The result of judging.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Finding {
    /// A verdict, which names operations by their indexes in the history's calls; and the anomaly, if it has a name.
    Verdict(Verdict, Option<Anomaly>),
    /// The history has no answer that could break the promise, for this reason. So nobody knows whether it is kept.
    NothingJudged(Bilingual),
}

impl Finding {
    /// Whether the promise is kept; `None` if that is unknown.
    pub fn holds(&self) -> Option<bool> {
        match self {
            Finding::Verdict(Verdict::Holds { .. }, _) => Some(true),
            Finding::Verdict(Verdict::Fails(_), _) => Some(false),
            Finding::Verdict(Verdict::Unknown(_), _) | Finding::NothingJudged(_) => None,
        }
    }

    fn of(checked: Result<(), Violation>) -> Finding {
        let (verdict, anomaly) = checked.map_or_else(Violation::named, |()| (Verdict::Holds { order: None }, None));
        Finding::Verdict(verdict, anomaly)
    }
}

/// Why a workload's history cannot be judged.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Refusal {
    /// The history or an option does not fit.
    Unfit(Unfit),
    /// The workload is not held to that promise.
    Promise(Workload, Promise),
    /// The workload has no initial value.
    Initial(Workload),
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Refusal::Unfit(unfit) => unfit.fmt(f),
            Refusal::Promise(workload, promise) => {
                let can: Vec<&str> = workload.promises().map(Promise::name).collect();
                write!(f, "{} cannot be {}; it can be {}", workload.name(), promise.name(), can.join(", "))
            }
            Refusal::Initial(workload) => crate::object::no_initial(f, workload.name()),
        }
    }
}

impl std::error::Error for Refusal {}

impl From<Mistake> for Refusal {
    fn from(mistake: Mistake) -> Self {
        Refusal::Unfit(mistake.into())
    }
}

impl Workload {
    /// All.
    pub fn all() -> impl Iterator<Item = Workload> {
        use Workload::{Broadcast, GCounter, GSet, Kafka, PnCounter, UniqueIds};
        Object::ALL.into_iter().map(Workload::Object).chain([Broadcast, GSet, GCounter, PnCounter, UniqueIds, Kafka])
    }

    /// The workload of a name. Maelstrom's names for the objects are understood too.
    pub fn named(name: &str) -> Option<Workload> {
        match name {
            "lin-kv" => Some(Workload::Object(Object::Register)),
            "txn-list-append" => Some(Workload::Object(Object::ListAppend)),
            "txn-rw-register" => Some(Workload::Object(Object::RwRegister)),
            _ => Workload::all().find(|workload| workload.name() == name),
        }
    }

    /// Its name, as the command takes it.
    pub fn name(self) -> &'static str {
        match self {
            Workload::Object(object) => object.name(),
            Workload::Broadcast => "broadcast",
            Workload::GSet => "g-set",
            Workload::GCounter => "g-counter",
            Workload::PnCounter => "pn-counter",
            Workload::UniqueIds => "unique-ids",
            Workload::Kafka => "kafka",
        }
    }

    /// The object that its clients use, if it is one.
    pub fn object(self) -> Option<Object> {
        match self {
            Workload::Object(object) => Some(object),
            Workload::Broadcast | Workload::GSet => Some(Object::Set),
            Workload::GCounter | Workload::PnCounter => Some(Object::Counter),
            Workload::UniqueIds | Workload::Kafka => None,
        }
    }

    /// What it is held to if nobody says.
    pub fn usual_promise(self) -> Promise {
        match self {
            Workload::Object(object) => Promise::Standard(object.usual_standard()),
            Workload::Broadcast | Workload::GSet | Workload::GCounter | Workload::PnCounter => Promise::CONVERGENT,
            Workload::UniqueIds => Promise::Unique,
            Workload::Kafka => Promise::OrderedLog,
        }
    }

    /// What it can be held to, the strongest first.
    pub fn promises(self) -> impl Iterator<Item = Promise> {
        Promise::all().filter(move |promise| match (self.object(), *promise) {
            (Some(Object::Set | Object::Counter), Promise::CONVERGENT) => true,
            (Some(object), Promise::Standard(standard)) => object.standards().any(|other| other == standard),
            _ => *promise == self.usual_promise(),
        })
    }

    /// Judges a history. It is refused if it has other operations than the workload's, or if the workload has no such
    /// promise or option.
    pub fn judge(self, promise: Promise, history: &History, options: &Options) -> Result<Finding, Refusal> {
        if !self.promises().any(|other| other == promise) {
            return Err(Refusal::Promise(self, promise));
        }
        if options.initial.is_some() && !self.object().is_some_and(Object::takes_initial) {
            return Err(Refusal::Initial(self));
        }
        let whole = options.budget.bytes;
        let too_large = Finding::Verdict(Verdict::Unknown(Unknown::Bytes(whole)), None);
        let held = if options.count_history { history.bytes_to_judge(self, promise) } else { 0 };
        let Some(bytes) = whole.checked_sub(held) else { return Ok(too_large) };
        let calls = &history.contents().calls;
        if let Some(changed) = self.tells_types_apart().then(|| ChangedType::find(calls)).flatten() {
            return Ok(Finding::of(Err(changed.violation())));
        }
        let finding = match (self.object(), promise) {
            (Some(Object::Set), Promise::CONVERGENT) => convergent::judge_sets(history)?,
            (Some(Object::Counter), Promise::CONVERGENT) => {
                convergent::judge_counters(history, Budget { bytes, ..options.budget })?
            }
            (Some(object), Promise::Standard(standard)) => {
                let Options { budget, explain, initial, .. } = options;
                let (budget, initial) = (Budget { bytes, ..*budget }, initial.as_deref());
                let (verdict, anomaly) =
                    object.examine(initial, standard, calls, budget, *explain).map_err(Refusal::Unfit)?;
                Finding::Verdict(verdict, anomaly)
            }
            (_, Promise::Unique) => unique_ids::judge(calls)?,
            _ => kafka::judge(calls)?,
        };
        let has_answer = calls.iter().any(|call| call.answer.is_some() && !call.failed);
        let is_register = self == Workload::Object(Object::Register);
        let compares = promise == Promise::CONVERGENT && (is_register || self == Workload::Object(Object::Kv));
        Ok(match finding {
            _ if !has_answer => Finding::NothingJudged(told!("no operation succeeded", "没有任何操作成功")),
            _ if compares && !convergent::compares_reads(calls, is_register)? => Finding::NothingJudged(told!(
                "no key was read by two clients after all its writes were answered",
                "没有任何键在其写入全部得到应答之后被两个客户端读取"
            )),
            Finding::Verdict(Verdict::Unknown(Unknown::Bytes(_)), _) => too_large,
            finding => finding,
        })
    }

    /// Maelstrom's sets must return `3` as `3`, not as `"3"`.
    fn tells_types_apart(self) -> bool {
        matches!(self, Workload::Broadcast | Workload::GSet)
    }

    /// What a reader should know about a history, although it breaks no promise.
    pub fn remarks(self, history: &History) -> Vec<Bilingual> {
        let calls = &history.contents().calls;
        let remark = match self.object() {
            Some(Object::Register | Object::Kv | Object::Queue | Object::Set) if !self.tells_types_apart() => {
                ChangedType::find(calls).map(ChangedType::remark)
            }
            None if self == Workload::Kafka => kafka::unseen(calls),
            _ => None,
        };
        remark.into_iter().chain(refusals::counted_as_done(calls)).collect()
    }
}
