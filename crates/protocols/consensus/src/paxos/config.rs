//! The settings of Paxos, and the bugs that can be switched on.

use netsplit_common::about::Bugs;
use netsplit_common::impossible::{in_order, long_enough};
use netsplit_common::{Cast, Impossible, words};
use netsplit_sim::{NodeId, Span};
use serde::{Deserialize, Serialize};

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// How long a server that nobody asked waits to be told what is chosen, before it proposes something itself.
    pub patience: (Span, Span),
    /// How long a proposer tries to get a ballot through its two phases.
    pub timeout: Span,
    /// How long a proposer that failed waits before it tries again.
    pub back_off: (Span, Span),
}

impl Default for Config {
    fn default() -> Config {
        let ms = Span::millis;
        Config { patience: (ms(500), ms(3_000)), timeout: ms(60), back_off: (Span::ZERO, ms(60)) }
    }
}

/// The rules that can be broken on purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// A restart forgets what was promised.
    PromiseNotDurable,
    /// A proposer proposes its own value, whatever has been accepted.
    OwnValue,
    /// Half of the servers, rounded down, pass for a majority.
    QuorumOfHalf,
    /// An acceptor accepts in ballots below its promise.
    AcceptsBelowPromise,
}

/// What every server knows from the start.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    pub bugs: Bugs,
    /// The servers, in ascending order.
    pub servers: Vec<NodeId>,
}

impl Settings {
    /// The settings for a cast, if they are possible.
    pub fn new(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Settings, Impossible> {
        for (setting, span) in [("timeout", config.timeout), ("patience", config.patience.0)] {
            long_enough(setting, span)?;
        }
        in_order("patience", config.patience)?;
        in_order("back-off", config.back_off)?;
        let servers = cast.playing(super::SERVER);
        if servers.is_empty() {
            let words = words("there must be at least 1 server that votes", "至少需要 1 个投票的服务器");
            return Err(Impossible::new("server", words));
        }
        Ok(Settings { config: config.clone(), bugs, servers })
    }

    /// Within this time a message counts as timely: four of them, and the three writes between, fit into a ballot's time.
    pub(crate) fn bound(&self) -> Span {
        self.config.timeout.scale(1, 8)
    }
    /// How many servers are a majority.
    pub(crate) fn majority(&self) -> usize {
        self.servers.len() / 2 + 1
    }
    /// How many servers are enough, in their own opinion.
    pub(super) fn quorum(&self) -> usize {
        if self.broken(Bug::QuorumOfHalf) { (self.servers.len() / 2).max(1) } else { self.majority() }
    }
    /// The servers other than this one.
    pub(super) fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + '_ {
        self.servers.iter().copied().filter(move |server| *server != me)
    }
    /// Whether a rule is broken.
    pub(crate) fn broken(&self, bug: Bug) -> bool {
        self.bugs.on(bug as usize)
    }
}
