//! Lets a search go on from a run that a person has left by hand. In that run, nothing more would happen.

use netsplit_run::{Scenario, Tree};
use netsplit_sim::{Control, Intervention, Moment, Planned, Span, in_order};

/// The switch that lets a scenario go on by itself after its last move, if it ends by hand.
pub fn hand_back(scenario: &Scenario) -> Option<Planned<Tree>> {
    let plan = in_order(scenario.timeline.clone());
    if plan.iter().rev().find_map(|planned| Control::of(&planned.what))? != Control::ByHand(true) {
        return None;
    }
    let when = Moment { at: plan.last()?.when.at + Span::millis(1), after: 0 };
    Some(Planned { when, what: Intervention::Control(Control::ByHand(false)) })
}
