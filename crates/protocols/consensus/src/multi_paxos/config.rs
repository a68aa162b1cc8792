//! The settings of Multi-Paxos, and the bugs that can be switched on.

use netsplit_common::about::Bugs;
use netsplit_common::impossible::{in_order, long_enough};
use netsplit_common::{Cast, Impossible, words};
use netsplit_sim::{NodeId, Span};
use serde::{Deserialize, Serialize};

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// How long a leader waits for word of another one before it sends a scout; drawn anew each time.
    pub patience: (Span, Span),
    /// How often an active leader says that it is there, and everything again that has had no answer since the last time.
    pub beat: Span,
    /// How long a replica waits for a decision before it proposes again.
    pub retry: Span,
    /// For how many slots a replica may have proposed without a decision.
    pub window: u64,
}

impl Default for Config {
    fn default() -> Config {
        let ms = Span::millis;
        Config { patience: (ms(150), ms(300)), beat: ms(50), retry: ms(200), window: 5 }
    }
}

/// The rules that can be broken on purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// A leader that comes back goes on in its old ballot, and asks nobody what it has used of it.
    SlotReusedAfterRestart,
    /// A leader that is pre-empted takes a higher ballot, and asks nobody to adopt it.
    PreemptedGoesOn,
}

/// What every process knows from the start.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    pub bugs: Bugs,
    /// The replicas, in ascending order.
    pub replicas: Vec<NodeId>,
    /// The leaders.
    pub leaders: Vec<NodeId>,
    /// The acceptors.
    pub acceptors: Vec<NodeId>,
}

impl Settings {
    /// The settings for a cast, if they are possible.
    pub fn new(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Settings, Impossible> {
        for (setting, span) in [("patience", config.patience.0), ("beat", config.beat), ("retry", config.retry)] {
            long_enough(setting, span)?;
        }
        in_order("patience", config.patience)?;
        if config.window == 0 {
            let words =
                words("with 0 slots, nothing can be proposed: at least 1", "槽位为 0 个时什么也无法提议：至少 1 个");
            return Err(Impossible::new("window", words));
        }
        Ok(Settings {
            config: config.clone(),
            bugs,
            replicas: cast.playing(super::REPLICA),
            leaders: cast.playing(super::LEADER),
            acceptors: cast.playing(super::ACCEPTOR),
        })
    }

    /// How many acceptors are a majority.
    pub(crate) fn majority(&self) -> usize {
        self.acceptors.len() / 2 + 1
    }
    /// The number of a leader, from 1.
    pub(super) fn number(&self, leader: NodeId) -> u16 {
        self.leaders.iter().take_while(|other| **other < leader).count() as u16 + 1
    }
    /// Whether a rule is broken.
    pub(crate) fn broken(&self, bug: Bug) -> bool {
        self.bugs.on(bug as usize)
    }
}
