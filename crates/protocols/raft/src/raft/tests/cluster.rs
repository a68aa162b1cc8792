//! A cluster in a laboratory, in Raft's words. Servers are n1, n2...; clients come after them.

use crate::raft::tests::lone::{n, terms};
use netsplit_lab::{Lab, constant};
use netsplit_raft::raft::{Bug, Config, Op, Raft, Reads, Ret, Server, Term, View};
use netsplit_sim::{EventId, Intervention, Link, MsgId, OpId, Span};
use std::ops::Deref;

/// Every option there is, switched on.
pub fn complete() -> Config {
    Config {
        noop_on_election: true,
        pre_vote: true,
        check_quorum: true,
        snapshot_every: 3,
        sessions: true,
        reads: Reads::ReadIndex,
        ..Config::default()
    }
}

#[derive(Clone)]
pub struct Cluster {
    lab: Lab<Raft>,
    /// Earlier messages do not count.
    from: MsgId,
}

/// What every laboratory can be asked.
impl Deref for Cluster {
    type Target = Lab<Raft>;
    fn deref(&self) -> &Lab<Raft> {
        &self.lab
    }
}

pub struct Plan {
    pub servers: usize,
    pub clients: usize,
    pub config: Config,
    pub bug: Option<Bug>,
    pub seed: u64,
    pub link: Link,
    pub disk: Span,
    pub hashing: bool,
}

impl Plan {
    /// Servers that do nothing by themselves but heartbeats: elections are for the test to start.
    pub fn by_hand(servers: usize) -> Plan {
        let patient = (Span::secs(1_000), Span::secs(2_000));
        let config = Config { election_timeout: patient, ..Config::default() };
        Plan { config, link: constant(5), ..Plan::usual(servers) }
    }
    /// The usual settings.
    pub fn usual(servers: usize) -> Plan {
        Plan {
            servers,
            clients: 0,
            config: Config::default(),
            bug: None,
            seed: 1,
            link: Link::default(),
            disk: Span::ZERO,
            hashing: false,
        }
    }
    pub fn bug(self, bug: impl Into<Option<Bug>>) -> Plan {
        Plan { bug: bug.into(), ..self }
    }
    pub fn seed(self, seed: u64) -> Plan {
        Plan { seed, ..self }
    }
    pub fn clients(self, clients: usize) -> Plan {
        Plan { clients, ..self }
    }
    pub fn start(self) -> Cluster {
        let Plan { servers, clients, config, bug, seed, link, disk, hashing } = self;
        let plan = netsplit_lab::Plan::<Raft>::of(&[servers, clients]).config(config).bug(bug.map(|bug| bug as usize));
        Cluster { lab: netsplit_lab::Plan { seed, link, disk, hashing, ..plan }.start(), from: MsgId(0) }
    }
}

impl Cluster {
    /// One event; none if nothing is left to happen.
    pub fn step(&mut self) -> Option<EventId> {
        self.lab.run.step()
    }
    pub fn run(&mut self, span: Span) -> &mut Cluster {
        self.lab.run_for(span);
        self
    }
    /// Long enough for every message and its answer, and for the next heartbeat.
    pub fn settle(&mut self) -> &mut Cluster {
        self.run(Span::millis(200))
    }
    pub fn apply(&mut self, what: Intervention<Op>) -> &mut Cluster {
        self.lab.apply(what);
        self
    }
    pub fn crash(&mut self, server: u16) -> &mut Cluster {
        self.apply(Intervention::crash(n(server).into()))
    }
    pub fn restart(&mut self, server: u16) -> &mut Cluster {
        self.apply(Intervention::Restart(n(server).into()))
    }
    /// A server's election timeout passes now, and what follows from it happens.
    pub fn times_out(&mut self, server: u16) -> &mut Cluster {
        self.apply(Intervention::Fire(n(server).into(), Some("election".to_owned()))).settle()
    }
    /// Only these can speak to each other.
    pub fn together(&mut self, servers: &[u16]) -> &mut Cluster {
        self.apply(Intervention::Partition(vec![servers.iter().map(|server| n(*server).into()).collect()]))
    }
    pub fn heal(&mut self) -> &mut Cluster {
        self.apply(Intervention::Heal)
    }
    pub fn invoke(&mut self, node: u16, op: impl Into<Op>) -> &mut Cluster {
        self.apply(Intervention::Invoke(n(node).into(), op.into()))
    }
    pub fn put(&mut self, node: u16, value: &str) -> &mut Cluster {
        self.invoke(node, crate::raft::tests::lone::put("x", value))
    }

    pub fn server(&self, server: u16) -> &Server {
        match self.world().view(n(server)) {
            Some(View::Server(server)) => server,
            _ => panic!("n{server} is no server, or down"),
        }
    }
    pub fn servers(&self) -> impl Iterator<Item = &Server> {
        self.world().ids().filter_map(|node| match self.world().view(node) {
            Some(View::Server(server)) => Some(server),
            _ => None,
        })
    }
    pub fn leads(&self, server: u16) -> Option<Term> {
        Some(self.server(server)).filter(|server| server.is_leader()).map(Server::current_term)
    }
    pub fn log(&self, server: u16) -> Vec<Term> {
        terms(self.server(server).log())
    }
    pub fn value(&self, server: u16) -> Option<String> {
        self.server(server).state_machine().get("x").map(|value| value.to_string())
    }
    /// What clients were told, in the order of the answers.
    pub fn replies(&self) -> Vec<(OpId, Ret)> {
        let answered = |operation: &netsplit_sim::Operation<Raft>| {
            let (event, _, ret) = operation.answer.clone()?;
            Some((event, operation.id, ret))
        };
        let mut replies: Vec<_> = self.run.history().operations().iter().filter_map(answered).collect();
        replies.sort_by_key(|(event, ..)| *event);
        replies.into_iter().map(|(_, id, ret)| (id, ret)).collect()
    }
    /// Messages that were sent before do not count any more.
    pub fn count_from_here(&mut self) {
        self.from = MsgId(self.run.trace().sent());
    }
    /// How many messages have been sent since.
    pub fn messages(&self) -> usize {
        (self.run.trace().sent() - self.from.0) as usize
    }
    /// The same of a name.
    pub fn sent(&self, name: &str) -> usize {
        let trace = self.run.trace();
        trace.messages_in(self.from.0..trace.sent()).filter(|(_, mail)| mail.tag.name == name).count()
    }
}
