//! The settings of the sharded store, and the bugs that can be switched on.

use netsplit_common::about::Bugs;
use netsplit_common::impossible::{long_enough, somebody, within};
use netsplit_common::{Cast, Impossible, words};
use netsplit_sim::{NodeId, Span};
use serde::{Deserialize, Serialize};

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// How many owners a key has.
    pub replicas: u32,
    /// At how many places of the circle each node stands.
    pub points: u32,
    /// How many nodes, the last ones, are no members at the start.
    pub spares: u32,
    /// How often a node looks whether there is something to ask again or to hand over.
    pub tick: Span,
    /// How long a client waits before it asks another node.
    pub client_timeout: Span,
}

impl Default for Config {
    fn default() -> Config {
        Config { replicas: 3, points: 16, spares: 0, tick: Span::millis(40), client_timeout: Span::millis(400) }
    }
}

/// The rules that can be broken on purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// A key's place is its hash modulo the number of members.
    ModuloPlacement,
    /// A delete removes the key at the primary, and leaves it at the others.
    FallbackReadsDeleted,
    /// A node drops what is no longer its own at once.
    DropsBeforeHandover,
    /// When members change, nobody hands anything over.
    NoHandover,
    /// The primary answers before the other owners have it.
    AnswersTooSoon,
    /// Nodes compare how many joins and leaves they know of, not who is a member.
    CountsChanges,
    /// What a new primary writes replaces all that was written before it.
    NewPrimaryWins,
}

/// What every process knows from the start.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    pub bugs: Bugs,
    /// All nodes, members or not, in ascending order.
    pub nodes: Vec<NodeId>,
}

impl Settings {
    /// The settings for the processes of a cast, if they are possible.
    pub fn new(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Settings, Impossible> {
        for (setting, span) in [("tick", config.tick), ("client-timeout", config.client_timeout)] {
            long_enough(setting, span)?;
        }
        for (setting, number, most) in [("replicas", config.replicas, 100), ("points", config.points, 1_000)] {
            within(setting, number, 1..=most)?;
        }
        let nodes = cast.playing(super::NODE);
        somebody("node", nodes.len())?;
        if config.spares as usize >= nodes.len() {
            let words = words(
                "{spares} of {nodes} nodes: at least one must be a member",
                "{nodes} 个节点中的 {spares} 个：至少须有一个成员",
            );
            return Err(Impossible::new("spares", words).with("spares", config.spares).with("nodes", nodes.len()));
        }
        Ok(Settings { config: config.clone(), bugs, nodes })
    }

    /// The members at the start.
    pub fn founders(&self) -> &[NodeId] {
        &self.nodes[..self.nodes.len() - self.config.spares as usize]
    }
    /// Whether a rule is broken.
    pub(crate) fn broken(&self, bug: Bug) -> bool {
        self.bugs.on(bug as usize)
    }
    /// What a node is called.
    pub(crate) fn name(&self, node: NodeId) -> String {
        let place = self.nodes.iter().position(|other| *other == node);
        place.map_or_else(|| format!("node {}", node.0), |place| format!("n{}", place + 1))
    }
}
