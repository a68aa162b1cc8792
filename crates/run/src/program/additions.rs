//! The conditions and requests that a user adds to a program's test.

use crate::capabilities::Capabilities;
use crate::model::Scenario;
use crate::tree::Tree;
use netsplit_maelstrom::Test;
use netsplit_program::RequestForm;
use netsplit_sim::{Dice, Intervention, Moment, NodeId, Planned, Seed, Span, Time};

const INVARIANTS: &str = "invariants";
const EVENTUALLY: &str = "eventually";
const SOMETIMES: &str = "sometimes";
const REQUESTS: &str = "requests";
/// What sets the draws of these requests apart from others of a seed.
const SCHEDULE: u64 = 0x0b5e_9e57_0000_0000;
/// A workload makes so many requests for each one of the user's.
const RARITY: u64 = 10;

/// The conditions and requests of the user's own, as they are written.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Additions {
    /// Each is `NAME=CONDITION`.
    pub invariants: Vec<String>,
    /// The same, for what must be true when the recovery is over. So no search may shorten that.
    pub eventually: Vec<String>,
    /// The same, for what a search must reach.
    pub sometimes: Vec<String>,
    /// Each is like `transfer(to: node)`.
    pub requests: Vec<String>,
}

impl Additions {
    /// Those of a scenario. Only a program's test has any.
    pub fn of(scenario: &Scenario) -> Additions {
        let texts = |key: &str| match scenario.config.get(key) {
            Some(Tree::List(items)) if Capabilities::of(scenario).is_maelstrom_test => items
                .iter()
                .filter_map(|it| if let Tree::Text(text) = it { Some(text.clone()) } else { None })
                .collect(),
            _ => Vec::new(),
        };
        Additions {
            invariants: texts(INVARIANTS),
            eventually: texts(EVENTUALLY),
            sometimes: texts(SOMETIMES),
            requests: texts(REQUESTS),
        }
    }

    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        !self.has_conditions() && self.requests.is_empty()
    }

    /// Whether any of them reads what the nodes show.
    pub fn has_conditions(&self) -> bool {
        !(self.invariants.is_empty() && self.eventually.is_empty() && self.sometimes.is_empty())
    }

    /// Gives a test those that it does not have yet.
    pub fn add_to(&self, scenario: &mut Scenario) {
        let known = Additions::of(scenario);
        for (key, known, added) in [
            (INVARIANTS, known.invariants, &self.invariants),
            (EVENTUALLY, known.eventually, &self.eventually),
            (SOMETIMES, known.sometimes, &self.sometimes),
            (REQUESTS, known.requests, &self.requests),
        ] {
            if !added.is_empty() {
                let all = known.iter().chain(added.iter().filter(|it| !known.contains(it)));
                scenario.config.insert(key.to_owned(), Tree::List(all.cloned().map(Tree::Text).collect()));
            }
        }
    }

    /// One of the requests with random values, for a test of so many nodes.
    pub fn draw_request(&self, nodes: u32, dice: &mut Dice) -> Option<Tree> {
        RequestForm::read(dice.pick(&self.requests)?).ok()?.draw(nodes, dice).try_into().ok()
    }

    /// The request of this name with random values.
    pub fn draw_named(&self, name: &str, nodes: u32, dice: &mut Dice) -> Option<Tree> {
        let mut forms = self.requests.iter().filter_map(|entry| RequestForm::read(entry).ok());
        forms.find(|form| form.name == name)?.draw(nodes, dice).try_into().ok()
    }

    /// The requests of a test, at random times and nodes. Beside a workload they are rare, like faults.
    pub(super) fn schedule(&self, test: &Test, seed: u64) -> Vec<Planned<Tree>> {
        let mut all = Vec::new();
        let Some(period) = test.period else { return all };
        let gap = if test.workload.is_none() { period } else { period.saturating_mul(RARITY) };
        let end = test.time_limit.min(test.requests_until.unwrap_or(u64::MAX));
        let mut dice = Dice::new(Seed(seed ^ SCHEDULE));
        // The first comes early, so that a short test has one.
        let mut at = 1 + dice.below(period.saturating_mul(2).max(1));
        while at < end
            && let Some(request) = self.draw_request(test.nodes, &mut dice)
        {
            let node = NodeId(dice.below(test.nodes.into()) as u16);
            let when = Moment { at: Time::ZERO + Span::micros(at), after: 0 };
            all.push(Planned { when, what: Intervention::Invoke(node.into(), request) });
            at = at.saturating_add(1 + dice.below(gap.saturating_mul(2).max(1)));
        }
        all
    }
}
