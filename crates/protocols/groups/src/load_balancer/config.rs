//! The settings of the load balancer, and the bugs that can be switched on.

use super::Policy;
use netsplit_common::about::Bugs;
use netsplit_common::impossible::{in_order, long_enough, within};
use netsplit_common::{Cast, Impossible};
use netsplit_sim::{NodeId, Span};
use serde::{Deserialize, Serialize};

/// How long a server may be silent at most, however long a request may take.
const HEALTH_TIMEOUT: Span = Span::secs(1);

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// How the balancer chooses a server.
    pub policy: Policy,
    /// How fast each server is, in percent; 100 where nothing is said. The weighted policy goes by it.
    pub speeds: Vec<u32>,
    /// The range from which is drawn how long a server of speed 100 works on a request.
    pub work: (Span, Span),
    /// How many requests a server has at most, with the one that it works on.
    pub queue: u32,
    /// How long the balancer waits for a server to answer a request. A later answer to a health check does not count either.
    pub timeout: Span,
    /// How often it tries another server for one request.
    pub retries: u32,
    /// Of a hundred requests that are open at the balancer, how many may be retries. With 100 there is no limit.
    pub retry_budget: u32,
    /// The time from one health check to the next; zero for none.
    pub health_check: Span,
    /// After how many failures in a row the circuit breaker gives a server a rest; zero for never.
    pub breaker: u32,
    /// How long that rest is.
    pub cool_down: Span,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            policy: Policy::TwoChoices,
            speeds: Vec::new(),
            work: (Span::millis(10), Span::millis(30)),
            queue: 10,
            timeout: Span::millis(200),
            retries: 2,
            retry_budget: 20,
            health_check: Span::millis(100),
            breaker: 5,
            cool_down: Span::millis(300),
        }
    }
}

/// The rules that can be broken on purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// A server's queue takes everything.
    NoBackPressure,
    /// A timeout ends an attempt but not its connection.
    TimeoutKeepsConnection,
    /// The retry budget takes retries for new requests.
    RetryCountsAsNew,
    /// A trial request that times out does not end the trial.
    BreakerStaysOpen,
    /// A retry goes to the server that has just failed.
    RetriesSameServer,
}

/// What every process knows from the start.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    bugs: Bugs,
    /// The servers, in ascending order.
    pub servers: Vec<NodeId>,
    pub(super) balancers: Vec<NodeId>,
}

impl Settings {
    /// The settings for the processes of a cast, if they are possible.
    pub fn new(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Settings, Impossible> {
        in_order("work", config.work)?;
        long_enough("work", config.work.0)?;
        long_enough("timeout", config.timeout)?;
        long_enough("cool-down", config.cool_down)?;
        within("queue", config.queue, 1..=u32::MAX)?;
        if config.health_check != Span::ZERO {
            long_enough("health-check", config.health_check)?;
        }
        for speed in &config.speeds {
            within("speeds", *speed, 1..=10_000)?;
        }
        let (servers, balancers) = (cast.playing(super::SERVER), cast.playing(super::BALANCER));
        Ok(Settings { config: config.clone(), bugs, servers, balancers })
    }

    /// Whether a rule is broken.
    pub(crate) fn broken(&self, bug: Bug) -> bool {
        self.bugs.on(bug as usize)
    }
    /// The balancer of a client: if there are several, they share the clients.
    pub(crate) fn balancer(&self, client: NodeId) -> Option<NodeId> {
        self.balancers.get(client.index() % self.balancers.len().max(1)).copied()
    }
    /// How long a client waits: for every attempt that there may be, and for the messages in between.
    pub fn patience(&self) -> Span {
        self.config.timeout.scale(u64::from(self.config.retries) + 2, 1)
    }
    /// An answer to a health check counts until so many more are sent: two, or as many as are sent within `timeout`.
    /// Otherwise a distant server would be taken for down while its answers are on their way.
    pub(super) fn misses(&self) -> u64 {
        self.checks_within(self.config.timeout)
    }
    /// A server is taken for down if no answer arrives while so many health checks are sent. The answers of a distant
    /// server come as often as those of a near one, so this need not grow with `timeout`.
    pub(super) fn silent_checks(&self) -> u64 {
        self.checks_within(self.config.timeout.min(HEALTH_TIMEOUT))
    }
    /// By so many health checks an answer may be late, and still count like one to the latest.
    pub(super) fn late_checks(&self) -> u64 {
        self.misses() - self.silent_checks()
    }
    fn checks_within(&self, span: Span) -> u64 {
        span.0.div_ceil(self.config.health_check.0.max(1)).max(2)
    }
    /// How fast a server is, in percent.
    pub fn speed(&self, server: NodeId) -> u64 {
        u64::from(self.config.speeds.get(self.place(server)).copied().unwrap_or(100))
    }
    /// What a server is called.
    pub(crate) fn name(&self, server: NodeId) -> String {
        format!("s{}", self.place(server) + 1)
    }
    fn place(&self, server: NodeId) -> usize {
        self.servers.partition_point(|other| *other < server)
    }
}
