//! The settings of the ABD registers, and the bugs that can be switched on.

use super::Tag;
use netsplit_common::about::Bugs;
use netsplit_common::impossible::{long_enough, somebody};
use netsplit_common::{Cast, Impossible};
use netsplit_sim::{Bilingual, NodeId, Span, told};
use serde::{Deserialize, Serialize};

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// How long a client waits before it asks the servers again that have not answered.
    pub retry: Span,
}

impl Default for Config {
    fn default() -> Config {
        Config { retry: Span::millis(200) }
    }
}

/// The rules that can be broken on purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// A read returns what it found at once.
    NoWriteBack,
    /// A writer counts its own writes only.
    NoQueryBeforeWrite,
    /// Half of the servers are enough.
    MinorityQuorum,
    /// A writer does not remember in a crash which tags it has used.
    TagNotDurable,
    /// A phase ends when every server has answered.
    WaitsForAll,
}

/// What every process knows from the start.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    pub bugs: Bugs,
    /// The servers, in ascending order.
    pub servers: Vec<NodeId>,
    /// The clients, in ascending order.
    clients: Vec<NodeId>,
}

impl Settings {
    /// The settings for the processes of a cast, if they are possible.
    pub fn new(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Settings, Impossible> {
        long_enough("retry", config.retry)?;
        let servers = cast.playing(super::SERVER);
        somebody("server", servers.len())?;
        Ok(Settings { config: config.clone(), bugs, servers, clients: cast.playing(super::CLIENT) })
    }

    /// How many servers are a majority: any two share one.
    pub(crate) fn majority(&self) -> usize {
        self.servers.len() / 2 + 1
    }
    /// How many answers end a phase.
    pub(crate) fn enough(&self) -> usize {
        let all = self.servers.len();
        match () {
            () if self.broken(Bug::WaitsForAll) => all,
            () if self.broken(Bug::MinorityQuorum) => (all / 2).max(1),
            () => self.majority(),
        }
    }
    /// A tag in words: `3 of c1`.
    pub fn told(&self, tag: Tag) -> Bilingual {
        let writer = self.clients.iter().position(|client| Some(*client) == tag.writer);
        match writer {
            Some(place) => told!("({}, c{})", "({}, c{})", tag.number, place + 1),
            None => told!("{}", "{}", tag.number),
        }
    }
    /// Whether a rule is broken.
    pub(crate) fn broken(&self, bug: Bug) -> bool {
        self.bugs.on(bug as usize)
    }
}
