//! Client sessions, which make a command take effect exactly once (thesis, §6.3).
//!
//! A client that gets no answer retries its command. If the first attempt was committed, the command is then in the log
//! twice. So clients number their commands, and the state machine keeps the number and result of each client's last
//! command. A duplicate gets the stored result and does not run again. Sessions are built from the log, so all servers
//! have the same ones, including a new leader and a restarted server.
//!
//! A client has only one command in progress at a time, so one stored result per client is enough.
//!
//! To bound their memory, servers can let sessions expire. All servers must expire the same one, so they choose the
//! least recently used session by log index. A command from an expired session may be a retry of one that has run, and
//! nobody can tell any more. So it does not run, and the client is told that its session has expired. The command's
//! outcome stays unknown, and the client opens another session for its next command.

use super::server::Server;
use super::{Bug, ClientId, Command, Index, Line, Once, Raft, Ret, Store, Text};
use netsplit_common::shared::kv::Op;
use netsplit_sim::Cx;
use netsplit_sim::digest::Added;
use netsplit_sim::ordered::Map;
use serde::Serialize;

/// The replicated state machine: the store and the client sessions.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct StateMachine {
    store: Store,
    #[serde(skip_serializing_if = "Added::is_idle")]
    sessions: Added<Map<ClientId, Session>>,
}

/// The session of one client.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Session {
    /// The number of its last command; 0 if it has sent none.
    pub sequence_num: u64,
    /// The result of that command.
    pub output: Option<Ret>,
    /// The index of the session's last entry; kept only if sessions expire.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub last_used: Added<Index>,
}

/// The result of applying a command.
pub(super) enum Output {
    /// There is nothing to answer.
    Nothing,
    /// What the store answers.
    Ret(Ret),
    /// A session was opened.
    Session(ClientId),
    /// The session has expired.
    Expired,
}

impl StateMachine {
    /// The store.
    pub fn store(&self) -> &Store {
        &self.store
    }
    /// The value of a key.
    pub fn get(&self, key: &str) -> Option<&Text> {
        self.store.get(key)
    }
    /// What the store answers to a read.
    pub(crate) fn query(&self, op: &Op) -> Ret {
        match op {
            Op::Get { key } => self.get(key).map_or(Ret::Absent, |value| Ret::Value(value.clone())),
            // Only `Get` bypasses the log. Writes and `Keys` are always log entries.
            Op::Put { .. } | Op::Delete { .. } | Op::Cas { .. } | Op::Keys {} => Ret::Unsupported,
        }
    }
    /// The session of a client.
    pub fn session(&self, client_id: ClientId) -> Option<&Session> {
        self.sessions.get(&client_id)
    }
}

impl Server {
    /// Applies the command at `last_applied`.
    pub(super) fn run(&mut self, command: Command, cx: &mut Cx<Raft>) -> Output {
        match command {
            Command::Noop | Command::Foreign(_) => Output::Nothing,
            Command::Run(op) => Output::Ret(self.state_machine.store.apply(&op)),
            Command::Configure(configuration) => {
                self.apply_configuration(&configuration, cx);
                Output::Ret(Ret::Ok)
            }
            Command::Register => {
                cx.line(Line::AllocateSession);
                self.state_machine.sessions.insert(self.last_applied, Session::default());
                self.expire_sessions(cx);
                Output::Session(self.last_applied)
            }
            Command::Once(once) => self.run_once(once, cx),
        }
    }

    /// ClientRequest RPC, steps 3 to 6.
    fn run_once(&mut self, Once { client_id, sequence_num, op }: Once, cx: &mut Cx<Raft>) -> Output {
        let StateMachine { store, sessions } = &mut self.state_machine;
        let expire = self.settings.config.session_limit > 0;
        if expire && self.settings.broken(Bug::ExpiredRunsAgain) {
            sessions.entry(client_id).or_default();
        }
        let Some(session) = sessions.get_mut(&client_id) else {
            if expire {
                cx.line(Line::RefuseExpired);
                return Output::Expired;
            }
            return Output::Nothing; // the client has not heard of a session of that name from anybody
        };
        *session.last_used = if expire { self.last_applied } else { 0 };
        if sequence_num < session.sequence_num {
            cx.line(Line::DiscardLate);
            return Output::Nothing;
        }
        if sequence_num == session.sequence_num && !self.settings.broken(Bug::DoubleApply) {
            cx.line(Line::RecogniseRetry);
            return session.output.clone().map_or(Output::Nothing, Output::Ret);
        }
        cx.line(Line::KeepAnswer);
        let output = store.apply(&op);
        (session.sequence_num, session.output) = (sequence_num, Some(output.clone()));
        Output::Ret(output)
    }

    /// After a session was opened: expires the least recently used one if there are too many.
    fn expire_sessions(&mut self, cx: &mut Cx<Raft>) {
        let limit = usize::from(self.settings.config.session_limit);
        let sessions = &mut *self.state_machine.sessions;
        if limit == 0 {
            return;
        }
        if let Some(session) = sessions.get_mut(&self.last_applied) {
            *session.last_used = self.last_applied;
        }
        while sessions.len() > limit {
            let oldest = sessions.iter().min_by_key(|(_, session)| *session.last_used).map(|(client_id, _)| *client_id);
            let Some(oldest) = oldest else { return };
            cx.line(Line::ExpireSession);
            sessions.remove(&oldest);
        }
    }
}
