//! The settings of a test, and the times that follow from them.

use crate::address::Address;
use crate::choices::{Consistency, Topology, Workload};
use crate::op::Op;
use netsplit_text::{Bilingual, told};
use std::ops::RangeInclusive;

const SECOND: u64 = 1_000_000;

/// An availability of 100%.
pub(crate) const TOTAL: u32 = 1_000_000;

/// The longest time over which the final reads of keys are spread.
const LONGEST_FINAL_READS: u64 = 60 * SECOND;

/// The most nodes of a test.
pub const MOST_NODES: u32 = 200;

/// A schedule is held in memory, and so is its history.
const MOST_REQUESTS: u64 = 1_000_000;

/// The settings of a test. Times are microseconds.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Test {
    /// What the clients ask for. Without a workload they ask for nothing, and no history is judged.
    pub workload: Option<Workload>,
    /// The number of nodes.
    pub nodes: u32,
    /// The number of clients. Each has one operation at a time.
    pub concurrency: u32,
    /// How long the clients make requests.
    pub time_limit: u64,
    /// The mean time between two requests of all clients together; `None` for no requests.
    pub period: Option<u64>,
    /// The network's mean latency. The timeouts of `lin-kv` and of final polls depend on it.
    pub latency: u64,
    /// The time between the time limit and the final reads.
    pub recovery: u64,
    /// The neighbours that `broadcast` suggests.
    pub topology: Topology,
    /// The share of operations that must succeed, in millionths.
    pub availability: Option<u32>,
    /// What transactions are held to.
    pub consistency: Consistency,
    /// How many keys are in use at a time; `None` for the workload's usual number.
    pub key_count: Option<u32>,
    /// The most reads and writes in a transaction.
    pub max_txn_length: u32,
    /// After so many writes, a fresh key replaces the key.
    pub max_writes_per_key: u32,
    /// The times at which faults end. After each, the clients read again what was written before.
    pub repairs: Vec<u64>,
    /// Whether the test asks more than Maelstrom's does (docs/workloads.md, "Thorough tests").
    pub thorough: bool,
    /// Whether a thorough test also sends awkward and repeated values, and judges the details of answers.
    pub strict: bool,
    /// When the requests end, if the faults go on for longer.
    pub requests_until: Option<u64>,
    /// How long a node may take to answer `init`; `None` for 10 s.
    pub init_timeout: Option<u64>,
    /// The checker gives up after so many steps; `None` for as many as `netsplit check` takes.
    pub steps: Option<u64>,
}

impl Test {
    /// A test with Maelstrom's defaults.
    pub fn new(workload: Workload) -> Test {
        Test {
            workload: Some(workload),
            nodes: 5,
            concurrency: 5,
            time_limit: 60 * SECOND,
            period: Some(SECOND / 5),
            latency: 0,
            recovery: 10 * SECOND,
            topology: Topology::Grid,
            availability: None,
            consistency: Consistency::StrictSerializable,
            key_count: None,
            max_txn_length: 4,
            max_writes_per_key: 16,
            repairs: Vec::new(),
            thorough: false,
            strict: false,
            requests_until: None,
            init_timeout: None,
            steps: None,
        }
    }

    /// Checks the settings. The other methods rely on it.
    ///
    /// # Errors
    /// Names the first setting that is out of bounds, as the command spells it.
    pub fn check(&self) -> Result<(), Bilingual> {
        let bounds = [
            ("node-count", self.nodes.into(), 1, MOST_NODES.into()),
            ("concurrency", self.concurrency.into(), 1, 2_000),
            ("time-limit", self.time_limit.div_ceil(SECOND), 0, 86_400),
            ("recovery", self.recovery.div_ceil(SECOND), 0, 86_400),
            ("init-timeout", self.timeout(&Op::Init).div_ceil(SECOND), 1, 3_600),
            ("requests-until", self.requests_until.unwrap_or(0).div_ceil(SECOND), 0, 86_400),
            ("steps", self.steps.unwrap_or(1), 1, i64::MAX.cast_unsigned()),
            ("latency", self.latency.div_ceil(1_000), 0, 3_600_000),
            ("availability", self.availability.unwrap_or(0).div_ceil(TOTAL).into(), 0, 1),
            ("key-count", self.key_count.unwrap_or(1).into(), 1, 10_000),
            ("max-txn-length", self.max_txn_length.into(), 1, 100),
            ("max-writes-per-key", self.max_writes_per_key.into(), 1, u32::MAX.into()),
        ];
        if let Some((name, value, least, most)) = bounds.iter().find(|(_, it, least, most)| it < least || it > most) {
            return Err(told!(
                "{name} is {value}, but must be from {least} to {most}",
                "{name} 为 {value}，但必须在 {least} 到 {most} 之间"
            ));
        }
        if self.strict && !self.thorough {
            return Err(told!("a strict test must be thorough, too", "strict 测试必须同时是 thorough 测试"));
        }
        if self.workload.is_none() && self.availability.is_some() {
            return Err(told!("availability needs a workload", "availability 需要工作负载"));
        }
        if self.requests() > MOST_REQUESTS {
            return Err(told!(
                "rate times time-limit is more than {MOST_REQUESTS} requests; lower one of them",
                "rate 乘以 time-limit 超过 {MOST_REQUESTS} 个请求；请调低其中之一"
            ));
        }
        Ok(())
    }

    /// The expected number of requests.
    pub(crate) fn requests(&self) -> u64 {
        self.period.map_or(0, |period| self.time_limit / period.max(1))
    }

    /// The number of keys in use at a time.
    pub(crate) fn keys(&self) -> u32 {
        match self.workload {
            Some(Workload::LinKv) => self.key_count.unwrap_or(1).max(1),
            Some(Workload::Kafka | Workload::TxnRwRegister | Workload::TxnListAppend) => {
                self.key_count.unwrap_or(10).max(1)
            }
            _ => 0,
        }
    }

    /// The node that a client talks to.
    pub fn node_of(&self, client: u32) -> u32 {
        client % self.nodes.max(1)
    }

    /// The number of the client that sets the nodes up. It follows the workload's clients.
    pub fn set_up_client(&self) -> u32 {
        self.concurrency
    }

    /// What each node is asked, in turn, whenever it starts.
    pub fn set_up(&self) -> &'static [Op] {
        if self.workload == Some(Workload::Broadcast) { &[Op::Init, Op::Topology] } else { &[Op::Init] }
    }

    /// Whether the clients ask once more after the recovery. If so, all faults must end at the time limit.
    ///
    /// `echo` and `unique-ids` have nothing to read. They ask once more only after faults, to try the restarted nodes.
    pub fn has_final_reads(&self) -> bool {
        let has_data = !matches!(self.workload, Some(Workload::Echo | Workload::UniqueIds));
        self.workload.is_some() && (has_data || !self.repairs.is_empty())
    }

    /// From then on, nothing excuses a node that does not serve: the last fault has ended, and the recovery is over.
    pub(crate) fn calm_from(&self) -> u64 {
        self.repairs.iter().max().map_or(0, |last| last.saturating_add(self.recovery))
    }

    /// Whether its final reads are ordinary reads of keys, one after the other.
    pub fn is_store(&self) -> bool {
        matches!(self.workload, Some(Workload::LinKv | Workload::TxnRwRegister | Workload::TxnListAppend))
    }

    /// From when to when the final reads are due.
    pub(crate) fn final_reads(&self) -> RangeInclusive<u64> {
        // An ordinary request would go to another node, if its client still waited for one from before the time limit.
        // Any other would be skipped.
        let waits = self.thorough
            || self.is_store()
            || matches!(self.workload, None | Some(Workload::Echo | Workload::UniqueIds));
        let first = self.time_limit.saturating_add(self.recovery.max(if waits { self.usual_timeout() } else { 0 }));
        first..=first.saturating_add(if self.is_store() { LONGEST_FINAL_READS.min(self.time_limit / 4) } else { 0 })
    }

    /// The time after which no request is due.
    pub fn last_request(&self) -> u64 {
        if self.workload.is_none() {
            // Nodes can break an invariant while they recover.
            return self.time_limit.saturating_add(self.recovery);
        }
        if self.has_final_reads() { *self.final_reads().end() } else { self.time_limit }
    }

    /// The client that takes an operation: the planned one, or else the next that is free. A final read of a whole set,
    /// counter or log is about one node, and stays with its client. Nothing if all are busy.
    pub fn free_client(&self, planned: u32, op: &Op, is_free: impl Fn(u32) -> bool) -> Option<u32> {
        let mut in_turn = (planned..self.concurrency).chain(0..planned);
        if op.is_final() { Some(planned) } else { in_turn.find(|client| is_free(*client)) }
    }

    /// How long a client waits for an operation other than a final poll.
    pub fn usual_timeout(&self) -> u64 {
        self.timeout(&if self.workload == Some(Workload::LinKv) { Op::Get { key: 0 } } else { Op::Read })
    }

    /// How long a client waits for a whole operation.
    pub fn timeout(&self, op: &Op) -> u64 {
        match op {
            Op::Init => self.init_timeout.unwrap_or(10 * SECOND),
            // It reads every log in several rounds, and the node may ask a service about one log after the other.
            // A long log counts as one for every 16 messages.
            Op::FinalPoll(_) => {
                let logs =
                    u64::from(self.keys()) + self.requests() / 2 / u64::from(self.max_writes_per_key.clamp(1, 16));
                let each = self.latency.saturating_mul(50).saturating_add(SECOND / 40);
                logs.saturating_mul(each).min(3_600 * SECOND) + 10 * SECOND
            }
            Op::Get { .. } | Op::Write { .. } | Op::Cas { .. } => self.latency.saturating_mul(10).max(SECOND),
            _ => 5 * SECOND,
        }
    }

    /// The time from the end of the set-up until the last operation has timed out.
    pub fn duration(&self) -> u64 {
        if self.workload.is_none() {
            // The verdict comes with the first event after the recovery.
            return self.last_request().saturating_add(SECOND / 100);
        }
        let timeout =
            if self.workload == Some(Workload::Kafka) { self.timeout(&Op::FinalPoll(0)) } else { self.usual_timeout() };
        self.last_request().saturating_add(timeout)
    }

    pub(crate) fn has(&self, address: Address) -> bool {
        match address {
            Address::Node(node) => node < self.nodes,
            Address::Client(client) => client <= self.set_up_client(),
            Address::Service(_) => true,
        }
    }
}
