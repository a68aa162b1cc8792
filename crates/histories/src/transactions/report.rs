//! The result of checking transactions: the anomalies found, and the isolation levels that remain possible.

use super::cycles::{self, Phenomenon, Scope};
use super::graph::{Graph, real_time, sessions};
use super::versions::{Failure, Moments, Search};
use super::{Found, Inferred, Micro, Step, Transaction};
use crate::causal::Meter;
use crate::verdict::{Because, Budget, Edge, Refutation, Unknown, Verdict};
use netsplit_text::{Bilingual, Localise, told};
use std::collections::HashMap;

/// What transactions may count on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Isolation {
    /// Nobody writes through another's writes (Adya's PL-1).
    ReadUncommitted,
    /// Nobody reads what is never to be (PL-2).
    ReadCommitted,
    /// As if all reads had come from one moment, and of two that write the same one had seen the other.
    SnapshotIsolation,
    /// As if one transaction had come after another (PL-3).
    Serializable,
    /// And those of each client in its order.
    StrongSessionSerializable,
    /// And each at one instant between its question and its answer.
    StrictSerializable,
}

impl Isolation {
    /// All, the weakest first. Each has what those before it have.
    pub const ALL: [Isolation; 6] = [
        Isolation::ReadUncommitted,
        Isolation::ReadCommitted,
        Isolation::SnapshotIsolation,
        Isolation::Serializable,
        Isolation::StrongSessionSerializable,
        Isolation::StrictSerializable,
    ];

    /// Its name, as the command takes it.
    pub fn name(self) -> &'static str {
        match self {
            Isolation::ReadUncommitted => "read-uncommitted",
            Isolation::ReadCommitted => "read-committed",
            Isolation::SnapshotIsolation => "snapshot-isolation",
            Isolation::Serializable => "serializable",
            Isolation::StrongSessionSerializable => "strong-session-serializable",
            Isolation::StrictSerializable => "strict-serializable",
        }
    }
}

/// What can be wrong.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Kind {
    /// A transaction does not read what it wrote itself.
    Internal,
    /// Something comes before itself.
    Cycle(Phenomenon, Scope),
    /// Somebody read what an aborted transaction wrote.
    G1a,
    /// Somebody read what was not yet the last word of a transaction.
    G1b,
    /// Somebody read what nobody wrote.
    ThinAir,
    /// Somebody read an element twice in one list.
    DuplicateElements,
    /// Two read lists of which neither is the beginning of the other.
    IncompatibleOrder,
    /// A version would have been replaced by one that it had replaced.
    CyclicVersions,
    /// Two replaced the same version.
    LostUpdate,
    /// A transaction read a key twice, and not the same.
    UnrepeatableRead,
}

impl Kind {
    /// What it is called.
    pub fn name(self) -> &'static str {
        use Phenomenon::{G0, G1c, G2, GNonadjacent, GSingle};
        match self {
            Kind::Internal => "internal",
            Kind::Cycle(G0, Scope::Dependencies) => "G0",
            Kind::Cycle(G0, Scope::Session) => "G0-session",
            Kind::Cycle(G0, Scope::RealTime) => "G0-realtime",
            Kind::Cycle(G1c, Scope::Dependencies) => "G1c",
            Kind::Cycle(G1c, Scope::Session) => "G1c-session",
            Kind::Cycle(G1c, Scope::RealTime) => "G1c-realtime",
            Kind::Cycle(GSingle, Scope::Dependencies) => "G-single",
            Kind::Cycle(GSingle, Scope::Session) => "G-single-session",
            Kind::Cycle(GSingle, Scope::RealTime) => "G-single-realtime",
            Kind::Cycle(GNonadjacent, Scope::Dependencies) => "G-nonadjacent",
            Kind::Cycle(GNonadjacent, Scope::Session) => "G-nonadjacent-session",
            Kind::Cycle(GNonadjacent, Scope::RealTime) => "G-nonadjacent-realtime",
            Kind::Cycle(G2, Scope::Dependencies) => "G2",
            Kind::Cycle(G2, Scope::Session) => "G2-session",
            Kind::Cycle(G2, Scope::RealTime) => "G2-realtime",
            Kind::G1a => "G1a",
            Kind::G1b => "G1b",
            Kind::ThinAir => "thin-air",
            Kind::DuplicateElements => "duplicate-elements",
            Kind::IncompatibleOrder => "incompatible-order",
            Kind::CyclicVersions => "cyclic-versions",
            Kind::LostUpdate => "lost-update",
            Kind::UnrepeatableRead => "unrepeatable-read",
        }
    }

    /// Whether it is this, or something worse of the kind: fewer reads that miss something, or less that comes before
    /// something else.
    fn is_at_least(self, other: Kind) -> bool {
        match (self, other) {
            (Kind::Cycle(phenomenon, scope), Kind::Cycle(other, wider)) => {
                phenomenon.is_at_least(other) && scope <= wider
            }
            _ => self == other,
        }
    }

    /// The weakest isolation that forbids it.
    pub fn forbidden_by(self) -> Isolation {
        match self {
            Kind::Internal | Kind::Cycle(Phenomenon::G0, Scope::Dependencies) => Isolation::ReadUncommitted,
            Kind::Cycle(Phenomenon::G1c, Scope::Dependencies) => Isolation::ReadCommitted,
            Kind::G1a | Kind::G1b | Kind::ThinAir => Isolation::ReadCommitted,
            Kind::DuplicateElements | Kind::IncompatibleOrder | Kind::CyclicVersions => Isolation::ReadCommitted,
            Kind::LostUpdate | Kind::UnrepeatableRead => Isolation::SnapshotIsolation,
            Kind::Cycle(Phenomenon::GSingle | Phenomenon::GNonadjacent, Scope::Dependencies) => {
                Isolation::SnapshotIsolation
            }
            Kind::Cycle(Phenomenon::G2, Scope::Dependencies) => Isolation::Serializable,
            Kind::Cycle(_, Scope::Session) => Isolation::StrongSessionSerializable,
            Kind::Cycle(_, Scope::RealTime) => Isolation::StrictSerializable,
        }
    }
}

impl Localise for Kind {
    fn localise(&self) -> Bilingual {
        match self {
            Kind::Internal => told!("a transaction did not read its own write", "事务没有读到自己的写入"),
            Kind::Cycle(Phenomenon::G0, _) => told!("writes are ordered in a cycle", "写入的先后顺序构成环"),
            Kind::Cycle(Phenomenon::G1c, _) => told!("information flows in a cycle", "信息流构成环"),
            Kind::Cycle(Phenomenon::GSingle, _) => {
                told!("a transaction missed a write that came before it", "事务漏读了先于它的写入")
            }
            Kind::Cycle(Phenomenon::GNonadjacent | Phenomenon::G2, _) => {
                told!("transactions missed each other's writes", "事务互相漏读了对方的写入")
            }
            Kind::G1a => told!("a transaction read what an aborted one wrote", "事务读到了已中止事务的写入"),
            Kind::G1b => told!("a transaction read an intermediate value of another", "事务读到了另一事务的中间值"),
            Kind::ThinAir => told!("a transaction read what nobody wrote", "事务读到了从未写入的值"),
            Kind::DuplicateElements => told!("a list has an element twice", "列表中同一元素出现两次"),
            Kind::IncompatibleOrder => told!("two reads disagree on the order of a list", "两次读取的列表顺序不一致"),
            Kind::CyclicVersions => told!("versions of a key replaced each other", "同一个键的版本互相覆盖"),
            Kind::LostUpdate => told!("two transactions replaced the same version", "两个事务覆盖了同一个版本"),
            Kind::UnrepeatableRead => told!("a transaction read two versions of a key", "事务读到了同一个键的两个版本"),
        }
    }
}

/// Something wrong, and what shows it. Transactions are named by their places in the history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Anomaly<K> {
    /// What is wrong.
    pub kind: Kind,
    /// The key at which it shows, where it is one.
    pub key: Option<K>,
    /// A few transactions among which it already shows: without any one of them it does not.
    pub minimal: Vec<usize>,
    /// The cycle, if it is one.
    pub cycle: Vec<Dependency<K>>,
}

/// A step of a cycle.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Dependency<K> {
    /// What comes before what, and why.
    pub edge: Edge,
    /// The key that makes one depend on the other.
    pub key: Option<K>,
}

/// What a history comes to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Report<K> {
    /// What is wrong: some of each kind.
    pub anomalies: Vec<Anomaly<K>>,
    /// Why there may be more.
    pub unknown: Option<Unknown>,
    /// Up to this isolation there is no more, whatever is unknown.
    pub certain: Option<Isolation>,
}

impl<K> Report<K> {
    /// The smallest anomaly that this isolation forbids.
    pub(crate) fn evidence(&self, isolation: Isolation) -> Option<&Anomaly<K>> {
        let forbidden = self.anomalies.iter().filter(|anomaly| anomaly.kind.forbidden_by() <= isolation);
        forbidden.min_by_key(|anomaly| anomaly.minimal.len())
    }

    /// Whether the history can have had this isolation.
    pub fn verdict(&self, isolation: Isolation) -> Verdict {
        let unknown = self.unknown.filter(|_| self.certain.is_none_or(|certain| certain < isolation));
        match (self.evidence(isolation), unknown) {
            (Some(anomaly), _) => {
                let cycle = anomaly.cycle.iter().map(|step| step.edge).collect();
                Verdict::Fails(Refutation { minimal: anomaly.minimal.clone(), cycle, ..Refutation::default() })
            }
            (None, Some(unknown)) => Verdict::Unknown(unknown),
            (None, None) => Verdict::Holds { order: None },
        }
    }

    /// The strongest isolation that the history can have had, as far as is known.
    pub fn strongest(&self) -> Option<Isolation> {
        let holds = |isolation: &&Isolation| !matches!(self.verdict(**isolation), Verdict::Fails(_));
        Isolation::ALL.iter().take_while(holds).last().copied()
    }
}

/// So many anomalies of a kind are shown.
const SHOWN: usize = 8;

/// A dependency is kept as it was inferred, in the graph, and with more beside it in the search for an order of versions.
const STEP_BYTES: usize = 4 * size_of::<Step>();

pub(super) fn report<M: Micro>(history: &[Transaction<M>], budget: Budget) -> Report<M::Key> {
    let all: Vec<&Transaction<M>> = history.iter().collect();
    let most = budget.bytes / STEP_BYTES;
    let inferred = M::infer_at_most(&all, most);
    let mut meter = Meter::new(budget);
    let mut found = inferred.found.clone();
    let (unknown, certain) = if let Some(graph) = graph(&all, &inferred, most) {
        let gave_up = find_cycles(&graph, &mut found, &mut meter).err();
        match gave_up.or(inferred.ambiguous.then_some(Unknown::Ambiguous)) {
            Some(unknown) => (Some(unknown), None),
            None => look_for_orders(&all, &inferred, &graph, Isolation::StrictSerializable, &mut found, &mut meter),
        }
    } else {
        (Some(Unknown::Bytes(budget.bytes)), None)
    };
    found.sort_by_key(|found| found.kind);
    let mut shown: HashMap<Kind, usize> = HashMap::new();
    let mut anomalies = Vec::new();
    for found in found {
        let shown = shown.entry(found.kind).or_default();
        *shown += 1;
        if *shown <= SHOWN {
            anomalies.push(anomaly(&all, &inferred, found, budget));
        }
    }
    Report { anomalies, unknown, certain }
}

/// What comes before what, for certain; `None` if that takes more than `most` steps.
fn graph<M: Micro>(history: &[&Transaction<M>], inferred: &Inferred<M::Key>, most: usize) -> Option<Graph> {
    let mut steps = inferred.dependencies.clone();
    steps.extend(sessions(history, &inferred.present));
    steps.extend(real_time(history, &inferred.present, most.checked_sub(steps.len())?));
    (steps.len() <= most).then(|| Graph::new(history.len(), steps))
}

/// Adds the cycles to what was found: one of each phenomenon, unless something worse was found already.
fn find_cycles(graph: &Graph, found: &mut Vec<Found>, meter: &mut Meter) -> Result<(), Unknown> {
    meter.spend(graph.steps().len() as u64)?;
    if cycles::is_acyclic(graph, Scope::RealTime) {
        return Ok(());
    }
    for (scope, phenomenon) in
        Scope::ALL.into_iter().flat_map(|scope| Phenomenon::ALL.map(|phenomenon| (scope, phenomenon)))
    {
        let kind = Kind::Cycle(phenomenon, scope);
        if found.iter().any(|found| found.kind.is_at_least(kind)) {
            continue;
        }
        if let Some(cycle) = cycles::find(graph, phenomenon, scope, meter)? {
            let transactions = cycle.iter().map(|step| step.from).collect();
            found.push(Found { kind, key: None, transactions, cycle });
        }
    }
    Ok(())
}

/// Adds what is wrong because no order of versions explains the history, up to an isolation. Why some isolation is unknown, and
/// the strongest of which it is certain that there is no more wrong.
fn look_for_orders<M: Micro>(
    history: &[&Transaction<M>],
    inferred: &Inferred<M::Key>,
    graph: &Graph,
    most: Isolation,
    found: &mut Vec<Found>,
    meter: &mut Meter,
) -> (Option<Unknown>, Option<Isolation>) {
    let mut unknown = None;
    for isolation in Isolation::ALL.into_iter().rev().filter(|isolation| *isolation <= most) {
        if fails_anyway(found, isolation) {
            continue;
        }
        match without_order(history, inferred, graph, isolation, meter) {
            Ok(None) => return (unknown, Some(isolation)),
            Ok(Some(wrong)) => found.push(wrong),
            Err(gave_up) => unknown = Some(gave_up),
        }
    }
    (unknown, None)
}

/// Whether a history cannot have this isolation whatever the order of versions. What nobody wrote has no place in that order.
fn fails_anyway(found: &[Found], isolation: Isolation) -> bool {
    found.iter().any(|found| found.kind != Kind::ThinAir && found.kind.forbidden_by() <= isolation)
}

/// What shows that versions came in no order for which the history has this isolation, if nothing else is wrong with it.
fn without_order<M: Micro>(
    history: &[&Transaction<M>],
    inferred: &Inferred<M::Key>,
    graph: &Graph,
    isolation: Isolation,
    meter: &mut Meter,
) -> Result<Option<Found>, Unknown> {
    let (phenomenon, scope, moments) = match isolation {
        // Any order will do that keeps to what is certain.
        Isolation::ReadUncommitted | Isolation::ReadCommitted => return Ok(None),
        Isolation::SnapshotIsolation => (Phenomenon::GNonadjacent, Scope::Dependencies, Moments::Two),
        Isolation::Serializable => (Phenomenon::G2, Scope::Dependencies, Moments::One),
        Isolation::StrongSessionSerializable => (Phenomenon::G2, Scope::Session, Moments::One),
        Isolation::StrictSerializable => (Phenomenon::G2, Scope::RealTime, Moments::One),
    };
    let search = Search::new(history, &inferred.versions, graph, moments, |step| scope.has(step.because));
    let Some(Failure { cycle, mut grounds, .. }) = search.refute(meter)? else { return Ok(None) };
    let concerned = inferred.versions.iter().filter(|version| grounds.contains(&version.by));
    let shown_by: Vec<usize> = concerned.filter_map(|version| inferred.shown_by[version.key]).collect();
    grounds.extend(shown_by);
    Ok(Some(Found { kind: Kind::Cycle(phenomenon, scope), key: None, transactions: grounds, cycle }))
}

/// As few transactions as show what was found, if they do alone.
fn anomaly<M: Micro>(
    history: &[&Transaction<M>],
    inferred: &Inferred<M::Key>,
    found: Found,
    budget: Budget,
) -> Anomaly<M::Key> {
    let mut minimal = found.transactions;
    let told = |step: &Step| inferred.shown_by[step.key?].filter(|_| step.because != Because::ReadFrom);
    minimal.extend(found.cycle.iter().filter_map(told));
    minimal.sort_unstable();
    minimal.dedup();
    let mut cycle = named(&found.cycle, &inferred.keys, |place| place);
    if let Some(shown) = among(history, &minimal, found.kind, budget) {
        cycle = shown;
        let mut at = 0;
        while at < minimal.len() {
            let mut others = minimal.clone();
            others.remove(at);
            match among(history, &others, found.kind, budget) {
                Some(shown) => (minimal, cycle, at) = (others, shown, 0),
                None => at += 1,
            }
        }
    }
    let key = found.key.map(|key| inferred.keys[key].clone());
    Anomaly { kind: found.kind, key, minimal, cycle }
}

/// The cycle, if there is one, if this or something of the kind that is worse shows among these transactions alone.
fn among<M: Micro>(
    history: &[&Transaction<M>],
    places: &[usize],
    kind: Kind,
    budget: Budget,
) -> Option<Vec<Dependency<M::Key>>> {
    let part: Vec<&Transaction<M>> = places.iter().map(|place| history[*place]).collect();
    let inferred = M::infer(&part);
    let (mut found, mut meter) = (inferred.found.clone(), Meter::new(budget));
    let graph = graph(&part, &inferred, usize::MAX)?;
    find_cycles(&graph, &mut found, &mut meter).ok()?;
    let alike = |found: &Vec<Found>| found.iter().position(|found| found.kind.is_at_least(kind));
    if alike(&found).is_none() && matches!(kind, Kind::Cycle(Phenomenon::GNonadjacent | Phenomenon::G2, _)) {
        look_for_orders(&part, &inferred, &graph, kind.forbidden_by(), &mut found, &mut meter);
    }
    Some(named(&found[alike(&found)?].cycle, &inferred.keys, |place| places[place]))
}

fn named<K: Clone>(cycle: &[Step], keys: &[K], place: impl Fn(usize) -> usize) -> Vec<Dependency<K>> {
    let dependency = |step: &Step| Dependency {
        edge: Edge { from: place(step.from), to: place(step.to), because: step.because },
        key: step.key.map(|key| keys[key].clone()),
    };
    cycle.iter().map(dependency).collect()
}
