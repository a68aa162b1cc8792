//! A server: its state (Figure 2, State), and the rules that hold for servers in every role (Rules for Servers, All).

use super::membership::{CatchUp, InForce};
use super::progress::Peer;
use super::reads::Queries;
use super::sessions::{Output, StateMachine};
use super::snapshot::Dropped;
use super::{
    AppendEntriesReply, Bug, Command, Index, InstallSnapshotReply, Line, Log, Msg, Op, Raft, RegisterClientReply,
    Response, Ret, SessionExpired, Settings, Snapshot, Term, Timer, Transfer, View, reasons,
};
use netsplit_common::narration::causes;
use netsplit_sim::card::Card;
use netsplit_sim::digest::{Added, Derived};
use netsplit_sim::ordered::Set;
use netsplit_sim::{Cx, Face, Fixed, NodeId, OpId, Process, Span, Time};
use serde::Serialize;
use std::collections::VecDeque;
use std::sync::Arc;

/// A server's persistent state. It is written to stable storage before the server replies, and survives a crash.
#[derive(PartialEq, Eq, Hash, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Disk {
    /// The latest term the server has seen.
    pub current_term: Term,
    /// The candidate that has its vote in this term.
    pub voted_for: Option<NodeId>,
    /// Its log.
    pub log: Log,
    /// The snapshot that replaces the entries before the log's first.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub snapshot: Added<Option<Arc<Snapshot>>>,
}

impl Disk {
    /// Whether two disks are equal. The logs are compared in constant time.
    pub fn is_same(&self, other: &Disk) -> bool {
        self.current_term == other.current_term
            && self.voted_for == other.voted_for
            && self.log.is_same(&other.log)
            && self.snapshot == other.snapshot
    }
}

impl Clone for Disk {
    fn clone(&self) -> Disk {
        let Disk { current_term, voted_for, log, snapshot } = self;
        Disk { current_term: *current_term, voted_for: *voted_for, log: log.clone(), snapshot: snapshot.clone() }
    }
    /// Copies only the part of the log that differs.
    fn clone_from(&mut self, other: &Disk) {
        (self.current_term, self.voted_for) = (other.current_term, other.voted_for);
        self.log.clone_from(&other.log);
        self.snapshot.clone_from(&other.snapshot);
    }
}

/// A server.
#[derive(Clone, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Server {
    #[serde(skip)]
    pub(super) settings: Fixed<Settings>,
    #[serde(skip)]
    pub(super) me: Derived<NodeId>,
    #[serde(skip)]
    pub(crate) disk: Disk,
    pub(super) role: Role,
    /// The leader of this term, if known. Clients are redirected to it.
    pub(super) leader_id: Option<NodeId>,
    /// Whether it has heard from a leader within the minimum election timeout; kept only with PreVote or CheckQuorum.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub(super) hears_leader: Added<bool>,
    /// Until when a leader's lease may depend on this server, by its monotonic clock.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub(super) promised: Added<Span>,
    /// The highest entry known to be committed.
    pub(super) commit_index: Index,
    /// The highest entry applied to the state machine.
    pub(super) last_applied: Index,
    pub(crate) state_machine: StateMachine,
    /// Commands it took as a leader and has not answered yet, by index.
    pub(super) waiting: VecDeque<Waiting>,
    /// The leadership transfer in progress.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub(super) transfer: Added<Option<Transfer>>,
    /// The catch-up phase of a membership change.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub(super) catch_up: Added<Option<CatchUp>>,
    /// The latest configuration in its log.
    #[serde(skip)]
    pub(super) in_force: Derived<InForce>,
    /// The entries that its last two snapshots replaced, for the monitor and for an outer protocol.
    #[serde(skip)]
    pub(super) dropped: Derived<[Vec<Dropped>; 2]>,
    /// As leader: its pending reads, heartbeat rounds and lease.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub(super) queries: Added<Queries>,
}

/// A server's role in its term, with the state of that role.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Role {
    /// It only responds to requests.
    Follower,
    /// It is collecting votes.
    Candidate {
        /// Who voted for it.
        votes: Set<NodeId>,
    },
    /// It leads.
    Leader {
        /// The other servers, as the leader knows them.
        peers: Vec<Peer>,
    },
    /// It is collecting pre-votes, before it raises its term (PreVote).
    PreCandidate {
        /// Who would vote for it.
        votes: Set<NodeId>,
    },
}

/// A client's command that is in the log and not applied yet.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub(super) struct Waiting {
    pub index: Index,
    pub id: OpId,
    pub asker: Asker,
}

/// Who invoked an operation.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum Asker {
    /// A client process.
    Client(NodeId),
    /// An operation invoked directly at this server.
    Here,
}

impl Process<Raft> for Server {
    type Config = Settings;
    type Disk = Disk;

    fn boot(settings: &Arc<Settings>, mut disk: Disk, cx: &mut Cx<Raft>) -> Server {
        if disk.current_term > 0 {
            cx.line(Line::Restart);
        }
        if settings.broken(Bug::VoteNotDurable) && disk.voted_for.take().is_some() {
            cx.because(Line::Restart, super::reasons::vote_forgotten);
        }
        cx.set_timer(Timer::Election, settings.election_timeout());
        let mut server = Server {
            settings: Fixed::new(settings),
            me: Derived(cx.me),
            disk,
            role: Role::Follower,
            leader_id: None,
            hears_leader: Added(false),
            promised: Added::default(),
            commit_index: 0,
            last_applied: 0,
            state_machine: StateMachine::default(),
            waiting: VecDeque::new(),
            transfer: Added(None),
            catch_up: Added(None),
            in_force: Derived(InForce { index: 0, configuration: settings.members.clone() }),
            dropped: Derived::default(),
            queries: Added::default(),
        };
        server.restore_snapshot(cx);
        server.adopt_latest_configuration();
        server.respect_leases(cx);
        server
    }

    fn disk(&self) -> &Disk {
        &self.disk
    }

    fn on_msg(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<Raft>) {
        if self.ignores(&msg, cx) {
            return;
        }
        if let Some(term) = msg.term() {
            self.see_term(term, cx);
        }
        if let (Role::Follower, Msg::RequestVote(_) | Msg::AppendEntries(_)) = (&self.role, &msg) {
            cx.line(Line::AnswerRpcs);
        }
        match msg {
            Msg::RequestVote(msg) => self.on_request_vote(from, msg, cx),
            Msg::RequestVoteReply(msg) => self.on_request_vote_reply(from, msg, cx),
            Msg::AppendEntries(msg) => self.on_append_entries(from, msg, cx),
            Msg::AppendEntriesReply(msg) => self.on_append_entries_reply(from, msg, cx),
            Msg::RequestPreVote(msg) => self.on_request_pre_vote(from, msg, cx),
            Msg::RequestPreVoteReply(msg) => self.on_request_pre_vote_reply(from, msg, cx),
            Msg::TimeoutNow(msg) => self.on_timeout_now(msg, cx),
            Msg::InstallSnapshot(msg) => self.on_install_snapshot(from, msg, cx),
            Msg::InstallSnapshotReply(InstallSnapshotReply { term, last_index }) => {
                let reply = AppendEntriesReply { term, success: true, last_index, ..AppendEntriesReply::default() };
                self.on_append_entries_reply(from, reply, cx);
            }
            Msg::Request(msg) => self.on_command(Asker::Client(from), msg.id, Command::Run(msg.command), cx),
            Msg::RegisterClient(msg) => self.on_command(Asker::Client(from), msg.id, Command::Register, cx),
            Msg::ClientRequest(msg) => self.on_command(Asker::Client(from), msg.id, Command::Once(msg.command), cx),
            Msg::ClientQuery(msg) => self.on_query(Asker::Client(from), msg.id, msg.query, cx),
            Msg::Response(_) | Msg::RegisterClientReply(_) | Msg::SessionExpired(_) => cx.ignores(causes::other_role),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<Raft>) {
        match timer {
            Timer::Election => self.on_election_timeout(cx),
            Timer::Heartbeat => self.on_heartbeat(cx),
            Timer::Silence => *self.hears_leader = false,
            Timer::Transfer => self.abort_transfer(cx),
            Timer::CatchUp => self.on_late_round(cx),
            Timer::Retry => {} // for clients
        }
    }

    fn on_op(&mut self, id: OpId, op: Op, cx: &mut Cx<Raft>) {
        match op {
            Op::Run(query) if self.settings.config.is_query(&query) => self.on_query(Asker::Here, id, query, cx),
            Op::Run(command) => self.on_command(Asker::Here, id, Command::Run(command), cx),
            Op::Foreign(command) => self.on_command(Asker::Here, id, Command::Foreign(command), cx),
            Op::Transfer { to } => self.on_transfer(id, to, cx),
            Op::Configure { servers } => self.on_configure(id, servers, cx),
        }
    }

    fn view(&self) -> View<'_> {
        View::Server(self)
    }

    fn card(&self, _me: NodeId, _clock: Time, counted: Span) -> Option<Card> {
        Some(super::card::server(self, counted))
    }

    fn disk_card(settings: &Settings, disk: &Disk) -> Option<Card> {
        Some(super::card::disk(settings, disk))
    }

    fn face(&self) -> Face {
        super::face::server(self)
    }
}

impl Server {
    /// All servers, second rule: on seeing a higher term, adopt it and become a follower.
    fn see_term(&mut self, term: Term, cx: &mut Cx<Raft>) {
        if term > self.disk.current_term {
            cx.line_because(Line::SeeTerm, || reasons::new_term(self.disk.current_term));
            self.disk.current_term = term;
            self.disk.voted_for = None;
            self.leader_id = None;
            if self.settings.broken(Bug::LeaderForgotten) {
                self.forget_leader();
            }
            self.become_follower(cx);
        }
    }

    /// Becomes a follower. A former leader restarts its election timer; any other server keeps its timer running.
    pub(super) fn become_follower(&mut self, cx: &mut Cx<Raft>) {
        if self.is_leader() {
            self.refuse_queries(cx);
            cx.cancel_timer(Timer::Heartbeat);
            self.reset_election_timer(cx);
            self.abort_catch_up("this server leads no longer", cx);
        }
        self.role = Role::Follower;
    }

    /// All servers, first rule: apply committed entries in order, and answer the clients that wait for them.
    pub(super) fn apply_committed(&mut self, cx: &mut Cx<Raft>) {
        while self.last_applied < self.commit_index {
            let Some(entry) = self.disk.log.get(self.last_applied + 1) else {
                break;
            };
            cx.line(Line::Apply);
            let command = entry.command.clone();
            self.last_applied += 1;
            let output = self.run(command, cx);
            if let Some(waiting) = self.waiting.pop_front_if(|waiting| waiting.index == self.last_applied) {
                self.respond(waiting, output, cx);
            }
        }
        self.take_snapshot(cx);
    }

    fn respond(&self, Waiting { id, asker, .. }: Waiting, output: Output, cx: &mut Cx<Raft>) {
        match (output, asker) {
            (Output::Ret(ret), _) => {
                cx.line(Line::Respond);
                answer(asker, id, ret, cx);
            }
            (Output::Session(client_id), Asker::Client(client)) => {
                cx.line(Line::Respond);
                cx.send(client, RegisterClientReply { id, client_id });
            }
            (Output::Expired, Asker::Client(client)) => {
                cx.line(Line::Respond);
                cx.send(client, SessionExpired { id });
            }
            (Output::Session(_) | Output::Expired | Output::Nothing, _) => {}
        }
    }

    pub(super) fn reset_election_timer(&self, cx: &mut Cx<Raft>) {
        cx.set_timer(Timer::Election, self.settings.election_timeout());
    }

    /// What is on its disk.
    pub fn disk(&self) -> &Disk {
        &self.disk
    }
    /// The settings of its cluster.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }
    /// The latest term it has seen.
    pub fn current_term(&self) -> Term {
        self.disk.current_term
    }
    /// Its log.
    pub fn log(&self) -> &Log {
        &self.disk.log
    }
    /// Its role in the current term.
    pub fn role(&self) -> &Role {
        &self.role
    }
    /// Whether it leads.
    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }
    /// Whether it is a quorum by itself.
    pub(super) fn is_majority(&self) -> bool {
        self.in_force.0.configuration.decided(|server| server == self.me.0)
    }
    /// Who leads its term, as far as it knows.
    pub fn leader_id(&self) -> Option<NodeId> {
        self.leader_id
    }
    /// The highest entry it knows to be committed.
    pub fn commit_index(&self) -> Index {
        self.commit_index
    }
    /// The highest entry it has applied.
    pub fn last_applied(&self) -> Index {
        self.last_applied
    }
    /// Whether it still has to answer this operation.
    pub(super) fn owes(&self, id: OpId) -> bool {
        let changes = [self.transfer.map(|transfer| transfer.id), self.catch_up.as_ref().map(|catch_up| catch_up.id)];
        changes.contains(&Some(id)) || self.queries.wait(id) || self.waiting.iter().any(|waiting| waiting.id == id)
    }
    /// Whether it is an idle leader: every server has its whole log, it has applied all of it, and nothing is pending.
    pub fn is_quiet(&self) -> bool {
        let Role::Leader { peers } = &self.role else { return false };
        let last = self.disk.log.last_index();
        let everywhere = self.last_applied == last && peers.iter().all(|peer| peer.match_index == last);
        everywhere && self.queries.none_waits() && self.transfer.is_none() && self.catch_up.is_none()
    }
    /// Its state machine.
    pub fn state_machine(&self) -> &StateMachine {
        &self.state_machine
    }
}

/// Sends the result of an operation to whoever invoked it.
pub(super) fn answer(asker: Asker, id: OpId, ret: Ret, cx: &mut Cx<Raft>) {
    match asker {
        Asker::Client(client) => cx.send(client, Response { id, ret }),
        Asker::Here => cx.reply(id, ret),
    }
}
