//! The setting `must-answer` of a program's test, and the requests that it adds after the test.
//!
//! Every node gets the request twice: after half of `within`, and after all of it. Writes get fresh values.

use super::additions::Additions;
use crate::model::Scenario;
use crate::program_test::{MUST_ANSWER, end, must_answer_of, test_of};
use crate::tree::Tree;
use netsplit_maelstrom::Repeater;
use netsplit_program::{MustAnswer, operation, request};
use netsplit_sim::{Dice, Intervention, Moment, NodeId, Planned, Seed};

/// The same test with this setting or without it, and with the end that it needs.
#[must_use]
pub fn with_must_answer(mut scenario: Scenario, setting: Option<&MustAnswer>) -> Scenario {
    match setting.and_then(|it| Tree::try_from(serde_json::to_value(it).ok()?).ok()) {
        Some(tree) => scenario.config.insert(MUST_ANSWER.to_owned(), tree),
        None => scenario.config.remove(MUST_ANSWER),
    };
    Scenario { until: end(&scenario).unwrap_or(scenario.until), ..scenario }
}

/// The two requests to each node. Nothing without the setting.
pub(super) fn last_requests(scenario: &Scenario) -> Vec<Planned<Tree>> {
    let Some(setting) = must_answer_of(scenario) else { return Vec::new() };
    let Some(test) = test_of(scenario) else { return Vec::new() };
    let times = setting.times(&test);
    let additions = Additions::of(scenario);
    let mut repeater = Repeater::default();
    let mut dice = Dice::new(Seed(scenario.seed));
    let mut all = Vec::new();
    for at in [times.first, times.second] {
        for node in 0..test.nodes {
            let (target, asked) = if let Some(name) = setting.request.as_str() {
                (node, additions.draw_named(name, test.nodes, &mut dice))
            } else if node < test.concurrency {
                // The first clients are those of the nodes, in their order.
                let op = operation(&setting.request).map(|op| repeater.again(&op));
                (test.nodes + node, op.and_then(|op| request(op).try_into().ok()))
            } else {
                continue;
            };
            if let Some(asked) = asked {
                let what = Intervention::Invoke(NodeId(target as u16).into(), asked);
                all.push(Planned { when: Moment { at, after: 0 }, what });
            }
        }
    }
    all
}
