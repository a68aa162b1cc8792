//! Raft (Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, extended version, 2014). Sections and
//! figures cited here are that paper's.
//!
//! Each server keeps a log of commands, and Raft keeps the logs the same. Every server applies the commands of its log
//! to a state machine (here a key-value store), so all stores go through the same states. Clients see one store that
//! works as long as a majority of the servers do.
//!
//! Time is divided into *terms*, numbered from 1. A term has at most one *leader*. A server that hears from no leader
//! for its election timeout raises its term and becomes a *candidate*. It leads if a majority votes for it. A server
//! votes once per term, and only for a candidate whose log is at least as up to date as its own (election.rs).
//!
//! Clients send commands to the leader. It appends each one to its log and replicates the log with AppendEntries. That
//! message carries the index and term of the entry before the new ones, and a *follower* that lacks this entry refuses
//! it. The leader then goes back until the logs match, and the follower overwrites its conflicting entries. An entry of
//! the leader's own term is *committed* once a majority has stored it, and so are all entries before it. The leader
//! then applies it and answers the client (replication.rs).
//!
//! Raft is safe by induction over its leaders (§5.4.3). A majority stored a committed entry in the entry's own term, so
//! a later leader needs the vote of a server that has it, and a log at least as up to date. If both logs end in the
//! same term, the leader's contains the voter's. Otherwise its last entry comes from a leader in between, which had the
//! entry.
//!
//! Only [`Disk`] survives a crash. The properties of Figure 3 are checked after every event (invariants/).

mod about;
mod card;
mod check_quorum;
mod client;
mod config;
mod election;
mod face;
mod foreign;
mod invariants;
mod lines;
mod log;
mod membership;
mod op;
mod pre_vote;
mod progress;
mod promises;
mod quorum;
mod reads;
mod reasons;
mod replication;
mod server;
mod sessions;
mod snapshot;
pub(crate) mod start;
mod transfer;

pub use about::ABOUT;
pub use client::Client;
pub use config::{Bug, Config, Reads, Settings};
pub use foreign::Foreign;
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub(crate) use log::ClientId;
pub use log::{Command, Entry, Log, Once};
pub use op::{OPS, Op};
pub use progress::Peer;
pub use quorum::Configuration;
pub use server::{Disk, Role, Server};
pub use sessions::{Session, StateMachine};

pub use netsplit_common::shared::kv::{Ret, Store, Text};
pub use snapshot::Snapshot;
pub use transfer::Transfer;

use netsplit_common::about::{About, Bugs};
use netsplit_common::shared::kv;
use netsplit_common::start::Setup;
use netsplit_common::{Cast, Impossible};
use netsplit_consistency::Level;
use netsplit_sim::card::{Content, Item, Quorum, Row};
use netsplit_sim::digest::Added;
use netsplit_sim::{Forger, Node, NodeId, OpId, Protocol, Seat, Shape, Tag, World};
use serde::Serialize;
use std::hash::{Hash, Hasher};
use std::rc::Rc;
use std::sync::Arc;

/// A period with at most one leader; 0 before the first election.
pub type Term = u64;
/// A place in the log, from 1; 0 is the place before the first.
pub type Index = u64;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Raft;

/// What servers and clients send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Msg {
    /// A candidate asks for a vote.
    RequestVote(RequestVote),
    /// The answer to it.
    RequestVoteReply(RequestVoteReply),
    /// A leader replicates entries; without entries, it is a heartbeat.
    AppendEntries(AppendEntries),
    /// The answer to it.
    AppendEntriesReply(AppendEntriesReply),
    /// A client submits a command.
    Request(Request),
    /// The answer to it.
    Response(Response),
    /// A server asks whether it would get a vote (PreVote).
    RequestPreVote(RequestPreVote),
    /// The answer to it.
    RequestPreVoteReply(RequestPreVoteReply),
    /// The leader tells a server to stand for election.
    TimeoutNow(TimeoutNow),
    /// A leader sends its snapshot in place of entries that it has compacted.
    InstallSnapshot(InstallSnapshot),
    /// The answer to it.
    InstallSnapshotReply(InstallSnapshotReply),
    /// A client asks for a session.
    RegisterClient(RegisterClient),
    /// The answer to it, if the server leads; a [`Response`] if it does not.
    RegisterClientReply(RegisterClientReply),
    /// A client submits a command in its session; the answer is a [`Response`].
    ClientRequest(ClientRequest),
    /// A client submits a read that bypasses the log; the answer is a [`Response`].
    ClientQuery(ClientQuery),
    /// Tells a client that its session has expired.
    SessionExpired(SessionExpired),
}

/// Sent by candidates to gather votes (Figure 2, RequestVote RPC, arguments).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RequestVote {
    /// The candidate's term.
    pub term: Term,
    /// The candidate.
    pub candidate_id: NodeId,
    /// The index of the candidate's last entry...
    pub last_log_index: Index,
    /// ...and its term.
    pub last_log_term: Term,
    /// Set in a leadership transfer: servers may vote even if they hear from a leader (thesis, §4.2.3).
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub disrupt: Added<bool>,
}

/// What a server answers (Figure 2, RequestVote RPC, results).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RequestVoteReply {
    /// The voter's term.
    pub term: Term,
    /// Whether the candidate has its vote.
    pub vote_granted: bool,
}

/// Sent by a server that is about to become a candidate (thesis, §9.6): RequestVote, but for a term that has not begun.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RequestPreVote {
    /// The term in which it would stand for election: the one after its own.
    pub next_term: Term,
    /// The index of its last entry...
    pub last_log_index: Index,
    /// ...and its term.
    pub last_log_term: Term,
}

/// What a server answers to it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RequestPreVoteReply {
    /// The voter's current term.
    pub term: Term,
    /// Whether it would grant the vote.
    pub vote_granted: bool,
}

/// Sent by a leader that transfers its leadership: start an election as if the election timeout had expired (thesis,
/// §3.10).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct TimeoutNow {
    /// The leader's term.
    pub term: Term,
}

/// Sent by the leader to replicate its log, and as a heartbeat (Figure 2, AppendEntries RPC, arguments).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AppendEntries {
    /// The leader's term.
    pub term: Term,
    /// The leader.
    pub leader_id: NodeId,
    /// The index of the entry right before the new ones...
    pub prev_log_index: Index,
    /// ...and its term.
    pub prev_log_term: Term,
    /// What to store; nothing in a heartbeat.
    pub entries: Vec<Entry>,
    /// How far the leader has committed.
    pub leader_commit: Index,
    /// The number of the current heartbeat round in this term; used only for reads (thesis, §6.4).
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub round: Added<u64>,
    /// How often the leader has backtracked in its log for this follower.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub attempt: Added<u32>,
}

/// What a follower answers (Figure 2, AppendEntries RPC, results).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AppendEntriesReply {
    /// The follower's term.
    pub term: Term,
    /// Whether the follower had the previous entry, and so has stored the new ones.
    pub success: bool,
    /// The index up to which the logs match; on refusal, up to which they may match. In Figure 2 the leader remembers
    /// what it sent. Here the reply says it, so replies may be late, duplicated or lost.
    pub last_index: Index,
    /// On refusal, the term of the follower's entry at `last_index`. It lets the leader skip all conflicting entries of
    /// a term at once (the optimisation at the end of §5.3).
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub last_term: Added<Term>,
    /// The `round` of the request.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub round: Added<u64>,
    /// The `attempt` of the request. A refusal of an earlier attempt is stale.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub attempt: Added<u32>,
}

/// Sent by the leader to a follower that lacks entries which the leader has dropped (thesis, Figure 5.3, arguments).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct InstallSnapshot {
    /// The leader's term.
    pub term: Term,
    /// The leader.
    pub leader_id: NodeId,
    /// The snapshot that replaces those entries.
    pub snapshot: Arc<Snapshot>,
}

/// What a follower answers (thesis, Figure 5.3, results).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct InstallSnapshotReply {
    /// The follower's term.
    pub term: Term,
    /// The index up to which the logs match. (In the thesis, the leader remembers what it sent.)
    pub last_index: Index,
}

/// Sent by a client (§8).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Request {
    /// The operation's id, the same in every retry.
    pub id: OpId,
    /// The command.
    pub command: Arc<kv::Op>,
}

/// What a server answers to a client.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Response {
    /// The operation.
    pub id: OpId,
    /// Its result.
    pub ret: Ret,
}

/// Invoked by new clients to open a session (thesis, Figure 6.1).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct RegisterClient {
    /// The operation that the client wants a session for.
    pub id: OpId,
}

/// A session is open (thesis, Figure 6.1, RegisterClient RPC, results).
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RegisterClientReply {
    /// The operation that the client requested the session for. A late reply to an earlier request may name a session
    /// that has expired.
    pub id: OpId,
    /// The session's id.
    pub client_id: ClientId,
}

/// Leaves `id` out of the hash, so that released links keep their hashes. The request has hashed it already.
impl Hash for RegisterClientReply {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.client_id.hash(state);
    }
}

/// Invoked by clients to modify the replicated state (thesis, Figure 6.1).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct ClientRequest {
    /// The operation's id, which the reply repeats.
    pub id: OpId,
    /// The command with its session and sequence number, the same in every retry.
    pub command: Once,
}

/// Invoked by clients to query the replicated state (thesis, Figure 6.1).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct ClientQuery {
    /// The operation's id, which the reply repeats.
    pub id: OpId,
    /// The read.
    pub query: Arc<kv::Op>,
}

/// The command's session has expired. Whether an earlier attempt took effect is unknown (thesis, §6.3).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct SessionExpired {
    /// The operation.
    pub id: OpId,
}

impl Msg {
    /// The sender's term, in messages between servers. RequestPreVote has none: its term has not begun.
    fn term(&self) -> Option<Term> {
        match self {
            Msg::RequestVote(msg) => Some(msg.term),
            Msg::RequestVoteReply(msg) => Some(msg.term),
            Msg::AppendEntries(msg) => Some(msg.term),
            Msg::AppendEntriesReply(msg) => Some(msg.term),
            Msg::RequestPreVoteReply(msg) => Some(msg.term),
            Msg::TimeoutNow(msg) => Some(msg.term),
            Msg::InstallSnapshot(msg) => Some(msg.term),
            Msg::InstallSnapshotReply(msg) => Some(msg.term),
            Msg::Request(_) | Msg::Response(_) | Msg::RequestPreVote(_) => None,
            Msg::RegisterClient(_) | Msg::RegisterClientReply(_) | Msg::ClientRequest(_) | Msg::ClientQuery(_) => None,
            Msg::SessionExpired(_) => None,
        }
    }
}

macro_rules! into_msg {
    ($($name:ident)*) => {
        $( impl From<$name> for Msg {
            fn from(msg: $name) -> Msg {
                Msg::$name(msg)
            }
        } )*
    };
}
into_msg!(RequestVote RequestVoteReply AppendEntries AppendEntriesReply Request Response);
into_msg!(RequestPreVote RequestPreVoteReply TimeoutNow InstallSnapshot InstallSnapshotReply);
into_msg!(RegisterClient RegisterClientReply ClientRequest ClientQuery SessionExpired);

/// The timers of servers and clients.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// Followers and candidates: the election timeout. Leaders: time to check that a majority replies (CheckQuorum).
    Election,
    /// Leaders: it is time for the next heartbeat.
    Heartbeat,
    /// Clients: no answer has come.
    Retry,
    /// Followers: the leader has been silent for the shortest election timeout.
    Silence,
    /// Leaders: the target of a leadership transfer has not taken over in time.
    Transfer,
    /// Leaders: new servers have had an election timeout to catch up.
    CatchUp,
}

impl Timer {
    /// All timers.
    pub const ALL: [Timer; 6] =
        [Timer::Election, Timer::Heartbeat, Timer::Retry, Timer::Silence, Timer::Transfer, Timer::CatchUp];
}

/// What invariants see of a process.
#[derive(Clone, Copy, Debug)]
pub enum View<'a> {
    /// A server.
    Server(&'a Server),
    /// A client.
    Client(&'a Client),
}

impl<'a> View<'a> {
    /// The settings of the cluster.
    fn settings(self) -> &'a Settings {
        match self {
            View::Server(server) => &server.settings,
            View::Client(client) => &client.settings,
        }
    }
}

impl Protocol for Raft {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = View<'a>;

    fn tag(msg: &Msg) -> Tag {
        let (name, shape) = match msg {
            Msg::RequestVote(_) => ("RequestVote", Shape::Request),
            Msg::RequestVoteReply(_) => ("RequestVoteReply", Shape::Reply),
            Msg::AppendEntries(_) => ("AppendEntries", Shape::Request),
            Msg::AppendEntriesReply(_) => ("AppendEntriesReply", Shape::Reply),
            Msg::Request(_) => ("Request", Shape::Client),
            Msg::Response(_) => ("Response", Shape::Client),
            Msg::RequestPreVote(_) => ("RequestPreVote", Shape::Request),
            Msg::RequestPreVoteReply(_) => ("RequestPreVoteReply", Shape::Reply),
            Msg::TimeoutNow(_) => ("TimeoutNow", Shape::Request),
            Msg::InstallSnapshot(_) => ("InstallSnapshot", Shape::Request),
            Msg::InstallSnapshotReply(_) => ("InstallSnapshotReply", Shape::Reply),
            Msg::RegisterClient(_) => ("RegisterClient", Shape::Client),
            Msg::RegisterClientReply(_) => ("RegisterClientReply", Shape::Client),
            Msg::ClientRequest(_) => ("ClientRequest", Shape::Client),
            Msg::ClientQuery(_) => ("ClientQuery", Shape::Client),
            Msg::SessionExpired(_) => ("SessionExpired", Shape::Client),
        };
        Tag { name, shape }
    }

    fn content(msg: &Msg) -> Option<Content> {
        Some(card::content(msg))
    }
    fn request(op: &Op) -> Option<Row> {
        Some(card::request(op))
    }
    fn answer(op: &Op, ret: &Ret) -> Option<Vec<Item>> {
        Some(card::answer(op, ret))
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Election => "election",
            Timer::Heartbeat => "heartbeat",
            Timer::Retry => "retry",
            Timer::Silence => "silence",
            Timer::Transfer => "transfer",
            Timer::CatchUp => "catch-up",
        }
    }
    /// A vote matters only to a candidate of its term, and an AppendEntries reply only to the leader of its term.
    fn is_outdated(msg: &Msg, receiver: View<'_>) -> bool {
        let View::Server(server) = receiver else { return false };
        let (term, may_count) = match msg {
            Msg::RequestVoteReply(it) => (it.term, it.vote_granted && matches!(server.role(), Role::Candidate { .. })),
            Msg::AppendEntriesReply(it) => {
                (it.term, matches!(server.role(), Role::Candidate { .. } | Role::Leader { .. }))
            }
            _ => return false,
        };
        term < server.current_term() || term == server.current_term() && !may_count
    }
    fn forge(msg: &mut Msg, forger: &mut Forger) {
        match msg {
            Msg::RequestVote(it) => forger.one(&mut [&mut it.term, &mut it.last_log_index, &mut it.last_log_term]),
            Msg::RequestPreVote(it) => forger.one(&mut [&mut it.last_log_index, &mut it.last_log_term]),
            Msg::RequestVoteReply(RequestVoteReply { vote_granted, .. })
            | Msg::RequestPreVoteReply(RequestPreVoteReply { vote_granted, .. }) => forger.one(&mut [vote_granted]),
            Msg::AppendEntries(it) => match it.entries.first_mut() {
                Some(Entry { command: Command::Run(op) | Command::Once(Once { op, .. }), .. }) => forger.one(&mut [op]),
                Some(Entry { term, .. }) => forger.one(&mut [term]),
                None => forger.one(&mut [&mut it.term, &mut it.leader_commit]),
            },
            Msg::AppendEntriesReply(it) => forger.one(&mut [&mut it.success]),
            Msg::InstallSnapshot(InstallSnapshot { term, .. }) | Msg::TimeoutNow(TimeoutNow { term }) => {
                forger.one(&mut [term]);
            }
            Msg::InstallSnapshotReply(it) => forger.one(&mut [&mut it.last_index]),
            Msg::Request(it) => forger.one(&mut [&mut it.command]),
            Msg::Response(it) => forger.one(&mut [&mut it.ret]),
            Msg::RegisterClient(_) | Msg::SessionExpired(_) => {} // there is nothing in it to lie about
            Msg::RegisterClientReply(it) => forger.one(&mut [&mut it.client_id]),
            Msg::ClientRequest(it) => forger.one(&mut [&mut it.command.op]),
            Msg::ClientQuery(it) => forger.one(&mut [&mut it.query]),
        }
    }
    fn forge_answer(ret: &mut Ret, forger: &mut Forger) {
        forger.one(&mut [ret]);
    }
}

/// The index of the server part in the `parts` of [`ABOUT`].
const SERVER: usize = 0;

netsplit_common::register!(Raft);

impl netsplit_common::Entry for Raft {
    const ABOUT: &'static About = &ABOUT;
    const LABELS: &'static [netsplit_common::Words] = about::LABELS;
    const SETUP: Option<Setup<Self>> = Some(start::SETUP);
    type Config = Config;
    type Monitor = Invariants;
    const TIMELESS: &'static [&'static str] = &[
        "election-safety",
        "leader-append-only",
        "log-matching",
        "leader-completeness",
        "state-machine-safety",
        "exactly-once",
    ];

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Raft>>>, Impossible> {
        let settings = Arc::new(Settings::new(config, bugs, cast)?);
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, Server>::new, Seat::<Self, Client>::new])
    }

    fn promise(config: &Config) -> Option<Level> {
        // Without sessions, a retried command may take effect twice (thesis, §6.3).
        let once = config.sessions && config.reads != Reads::Stale;
        Some(if once { Level::Linearizable } else { Level::Convergent })
    }

    fn quorums(world: &World<Self>) -> Vec<Quorum> {
        card::quorums(world)
    }

    fn measure(world: &World<Raft>, _monitor: &Invariants) -> Vec<u64> {
        let (mut term, mut committed, mut longest) = (0, 0, 0);
        for view in world.ids().filter_map(|node| world.view(node)) {
            let View::Server(server) = view else { continue };
            term = term.max(server.current_term());
            committed = committed.max(server.commit_index());
            longest = longest.max(server.log().last_index());
        }
        vec![term, committed, longest.saturating_sub(committed)]
    }

    fn leads(view: Self::View<'_>) -> Option<bool> {
        Some(matches!(view, View::Server(server) if server.is_leader()))
    }
}
