//! The state constraint of an exploration. As in TLC, a state that fails it is held to the invariants, but nothing follows it.

use super::numbers::{MOST, Memo, spread};
use super::steps::{Steps, keep};
use netsplit_analysis::find::Lexicon;
use netsplit_conditions::{Constraint as Condition, Mistake, Query};
use netsplit_run::{Scenario, Unplayable, open_to_judge};
use netsplit_sim::NodeId;
use netsplit_sim::digest::digest;
use netsplit_text::{Bilingual, Localise, told};
use std::sync::Arc;

/// A condition on the states of a scenario's nodes.
#[derive(Debug)]
pub(super) struct Constraint {
    /// As it was written.
    pub text: String,
    pub condition: Condition,
}

/// Why a text is no constraint.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum BadConstraint {
    /// It is no condition, or has a name that the scenario lacks.
    Mistake(Box<Mistake>),
    /// It speaks of events, time or faults.
    NotAboutStates,
    /// It reads a variable of nodes that lack it.
    Misplaced {
        /// The variable.
        variable: String,
        /// A node that has it.
        owner: String,
    },
    /// No state would be left to go on from.
    FalseAtStart,
}

impl Localise for BadConstraint {
    fn localise(&self) -> Bilingual {
        match self {
            BadConstraint::Mistake(mistake) => mistake.localise(),
            BadConstraint::NotAboutStates => told!(
                "it speaks of events, time or faults, which a state does not have: compare variables of nodes, as in `all node.term <= 3`",
                "它涉及事件、时间或故障，而状态中没有这些：请比较节点的变量，例如 `all node.term <= 3`"
            ),
            BadConstraint::Misplaced { variable, owner } => told!(
                "it reads `{variable}` only of nodes that lack it: {owner} has it",
                "它只在没有 `{variable}` 的节点上读取该变量：{owner} 有这个变量"
            ),
            BadConstraint::FalseAtStart => told!(
                "it is false as soon as the nodes have started, so nothing would be explored: write what holds in the states that you want, and `len(…)` for a list",
                "节点一启动它就不成立，因此不会探索任何状态：请写出所需状态满足的条件，列表请用 `len(…)`"
            ),
        }
    }
}

impl Constraint {
    /// Reads one in the words of a scenario's protocol.
    pub fn read(text: &str, base: &Scenario) -> Result<Result<Constraint, BadConstraint>, Unplayable> {
        let session = open_to_judge(base.clone())?;
        let mut names = Lexicon::of(&*session).names(&*session);
        // The figure under a node is never negative, so it is no good for the variable of its name.
        names.headlines.retain(|name| names.durable.field(name).or(names.volatile.field(name)).is_none());
        let query = Query::read(text, &names).map_err(|mistake| BadConstraint::Mistake(mistake.into()));
        let condition = query.and_then(|query| Condition::new(query).ok_or(BadConstraint::NotAboutStates));
        Ok(condition.map(|condition| Constraint { text: text.trim().to_owned(), condition }))
    }
}

/// What a thread knows of a constraint. It is judged once for each combination of the values that it reads.
pub(super) struct Constrained {
    constraint: Arc<Constraint>,
    /// For each local state, the digest of what the constraint reads of it; 0 if that is not known yet.
    readings: Vec<u64>,
    /// By the readings of all nodes: 1 if it holds.
    verdicts: Memo,
}

impl Constrained {
    pub fn new(constraint: Arc<Constraint>) -> Constrained {
        Constrained { constraint, readings: Vec::new(), verdicts: Memo::default() }
    }

    /// Whether it holds for the nodes of these names in these local states.
    pub fn holds(&mut self, steps: &mut Steps, states: &[u32], names: &[String]) -> bool {
        let condition = &self.constraint.condition;
        let nodes = || (0..).map(NodeId).zip(states.iter().copied());
        let mut key = 0;
        for (at, state) in nodes() {
            if self.readings.get(state as usize).is_none_or(|reading| *reading == 0) {
                let reading = condition.reading(&steps.shown(at, state, names));
                keep(&mut self.readings, state, digest(reading.as_str()).max(1));
            }
            key = spread(key ^ self.readings[state as usize]);
        }
        if let Some(known) = self.verdicts.get(key) {
            return known == 1;
        }
        if self.verdicts.len() > MOST {
            self.verdicts = Memo::default();
        }
        let shown: Vec<_> = nodes().map(|(at, state)| steps.shown(at, state, names)).collect();
        let holds = condition.holds(&shown);
        self.verdicts.keep(key, holds.into());
        holds
    }
}
