//! The settings of a cluster, and the bugs that can be switched on.

use super::Configuration;
use netsplit_common::about::Bugs;
use netsplit_common::impossible::{in_order, long_enough};
use netsplit_common::shared::kv::Op;
use netsplit_common::{Cast, Impossible, words};
use netsplit_sim::{NodeId, Span};
use serde::{Deserialize, Serialize};
use std::ops::Range;
use std::sync::Arc;

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// The range from which a server draws its election timeout, each time anew, so that split votes are rare (§5.2).
    pub election_timeout: (Span, Span),
    /// The interval between a leader's heartbeats.
    pub heartbeat: Span,
    /// How many entries one AppendEntries carries at most.
    pub max_entries: u32,
    /// How many AppendEntries with entries may be in flight to one follower (thesis, §10.2.2). A higher value helps on
    /// links with high latency, and hurts on links that reorder messages.
    pub pipeline: u32,
    /// How long a client waits for an answer before it asks another server.
    pub client_timeout: Span,
    /// Whether a new leader opens its term with a no-op entry, so that older entries are committed without waiting for
    /// a client (§8). Off by default: Figure 2 has no such rule, and it would prevent the scenario of Figure 8.
    /// ReadIndex and lease reads need an entry of the leader's term, so they always turn it on.
    pub noop_on_election: bool,
    /// Whether a server checks that it could win an election before it raises its term (thesis, §9.6).
    pub pre_vote: bool,
    /// Whether a leader steps down after an election timeout without replies from a majority (thesis, §6.2), and
    /// servers ignore candidates while they hear from a leader (§4.2.3).
    pub check_quorum: bool,
    /// After how many applied entries a server writes a snapshot and drops them from its log (thesis, §5); 0 is never.
    pub snapshot_every: u32,
    /// The size of the initial cluster, counted from n1; the other servers wait to be added (thesis, §4). 0 means all.
    pub members: u16,
    /// Whether clients open sessions, in which a command takes effect once however often it is sent (thesis, §6.3). Off
    /// by default: Figure 2 has none.
    pub sessions: bool,
    /// The maximum number of sessions; beyond it, the least recently used one expires (thesis, §6.3). 0 is no limit.
    pub session_limit: u16,
    /// How reads are served.
    pub reads: Reads,
    /// With leases, how much faster one clock may run than another, in parts per million.
    pub clock_drift_bound: u32,
}

/// The ways to read.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Reads {
    /// A read is an entry of the log, as a write is.
    #[default]
    Log,
    /// The leader answers from its store once a majority has confirmed that it leads (thesis, §6.4).
    ReadIndex,
    /// Like `ReadIndex`, but a confirmation stays valid for a time that clocks measure (§6.4.1).
    Lease,
    /// Any server answers from its store at once, however old that is.
    Stale,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            election_timeout: (Span::millis(150), Span::millis(300)), // §9.3
            heartbeat: Span::millis(50),
            max_entries: 64,
            pipeline: 1,
            client_timeout: Span::millis(300),
            noop_on_election: false,
            pre_vote: false,
            check_quorum: false,
            snapshot_every: 0,
            members: 0,
            sessions: false,
            session_limit: 0,
            reads: Reads::Log,
            clock_drift_bound: 200_000,
        }
    }
}

impl Config {
    /// Validates the settings.
    fn check(&self) -> Result<(), Impossible> {
        let spans = [
            ("election-timeout", self.election_timeout.0),
            ("heartbeat", self.heartbeat),
            ("client-timeout", self.client_timeout),
        ];
        for (setting, span) in spans {
            long_enough(setting, span)?;
        }
        in_order("election-timeout", self.election_timeout)?;
        if self.max_entries == 0 {
            let words =
                words("with 0 entries, nothing is replicated: at least 1", "条目为 0 个时什么也不会复制：至少 1 个");
            return Err(Impossible::new("max-entries", words));
        }
        if self.pipeline == 0 {
            let words =
                words("with 0 messages, nothing is replicated: at least 1", "消息为 0 条时什么也不会复制：至少 1 条");
            return Err(Impossible::new("pipeline", words));
        }
        if self.reads == Reads::Lease && !self.check_quorum {
            let words = words(
                "leases need check-quorum = true, so that servers that hear from a leader elect no other",
                "租约需要 check-quorum = true：这样，仍能收到领导者消息的服务器不会另选领导者",
            );
            return Err(Impossible::new("reads", words));
        }
        Ok(())
    }

    /// Whether an operation is a read that bypasses the log.
    pub(crate) fn is_query(&self, op: &Op) -> bool {
        self.reads != Reads::Log && matches!(op, Op::Get { .. })
    }

    /// Whether a new leader opens its term with a no-op.
    pub(crate) fn opens_with_noop(&self) -> bool {
        self.noop_on_election || matches!(self.reads, Reads::ReadIndex | Reads::Lease)
    }

    /// The length of a lease, from the sending of a heartbeat that a majority acknowledges. It is the minimum election
    /// timeout, shortened by the bound on clock drift.
    pub fn lease(&self) -> Span {
        const MILLION: u64 = 1_000_000;
        self.election_timeout.0.scale(MILLION, MILLION + u64::from(self.clock_drift_bound))
    }
}

/// The bugs that can be switched on. Those that Raft's own page lists come first.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// A restart forgets the vote.
    VoteNotDurable,
    /// A leader commits entries of earlier terms by counting copies.
    CommitOlderTerms,
    /// A vote goes to candidates with older logs too.
    NoUpToDateCheck,
    /// A follower keeps entries that conflict with its leader's.
    NoConflictTruncation,
    /// Several servers are added or removed in one step.
    SingleStepChange,
    /// A command that was sent twice takes effect twice, even in a session.
    DoubleApply,
    /// A leader answers reads from its store without asking whether it still leads.
    StaleRead,
    /// A command from an expired session is run as the first command of a new one.
    ExpiredRunsAgain,
    /// A server that learns of a higher term forgets that it has just heard from a leader.
    LeaderForgotten,
}

/// What every process of a cluster knows from the start.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    pub bugs: Bugs,
    /// All servers that there are, in ascending order.
    pub servers: Vec<NodeId>,
    /// The initial configuration.
    pub members: Arc<Configuration>,
    /// Whether Raft runs inside another protocol. The outer protocol then decides which nodes can become servers. It
    /// also reads every applied entry, so entries that a snapshot has just replaced are kept for it.
    pub inside: bool,
}

impl Settings {
    /// The settings for the servers of a cast, if they are possible.
    pub fn new(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Settings, Impossible> {
        config.check()?;
        let servers = cast.playing(super::SERVER);
        if servers.is_empty() {
            let words = words("a cluster needs at least 1 server", "集群至少需要 1 个服务器");
            return Err(Impossible::new("server", words));
        }
        let members = match usize::from(config.members) {
            0 => servers.clone(),
            some => servers.get(..some).map(<[_]>::to_vec).ok_or_else(|| {
                let words = words(
                    "{some} servers are to begin, but there are only {all}",
                    "开始时应有 {some} 个服务器，但总共只有 {all} 个",
                );
                Impossible::new("members", words).with("some", some).with("all", servers.len())
            })?,
        };
        let members = Arc::new(Configuration::of(members));
        Ok(Settings { config: config.clone(), bugs, servers, members, inside: false })
    }
    /// The settings of a cluster inside another protocol.
    pub fn inside(config: Config, members: Arc<Configuration>) -> Settings {
        Settings { config, bugs: Bugs::NONE, servers: members.servers.clone(), members, inside: true }
    }

    /// The range from which election timeouts are drawn.
    pub(crate) fn election_timeout(&self) -> Range<Span> {
        let (shortest, longest) = self.config.election_timeout;
        shortest..longest
    }
    /// Whether a rule is broken.
    pub(crate) fn broken(&self, bug: Bug) -> bool {
        self.bugs.on(bug as usize)
    }
    /// The display name of a server, such as `n1`.
    pub(crate) fn name(&self, server: NodeId) -> String {
        let place = self.servers.iter().position(|other| *other == server);
        place.map_or_else(|| format!("node {}", server.0), |place| format!("n{}", place + 1))
    }
}
