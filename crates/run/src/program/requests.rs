//! The requests of a program's test. They follow from the settings and the seed, so a link need not hold them. Searches
//! change them here.

use super::additions::Additions;
use super::must_answer::last_requests;
use super::nemesis::is_repair;
use crate::fault_budget::{FaultBudget, FaultKind};
use crate::model::Scenario;
use crate::program_test::{end, test_of};
use crate::tree::Tree;
use netsplit_maelstrom::{self as maelstrom, Test};
use netsplit_program::request;
use netsplit_sim::{Dice, Intervention, Moment, NodeId, Planned, Seed, Span, Time, in_order};

/// What sets the schedule's draws apart from others of a seed.
const SCHEDULE: u64 = 0x5c4e_d01e_0000_0000;

/// The faults of Maelstrom's network, which is what programs are written for. Its nodes never crash or pause.
pub fn usual_faults() -> FaultBudget {
    let kinds = [FaultKind::Part, FaultKind::Cut, FaultKind::Hold, FaultKind::Lose];
    kinds.into_iter().fold(FaultBudget::default(), |budget, kind| budget.with(kind, None))
}

/// The requests that the test's clients make, with the final reads, and the user's own. Other protocols have none.
pub(crate) fn scheduled(scenario: &Scenario) -> impl Iterator<Item = Planned<Tree>> + use<> {
    with_own_requests(scenario, schedule(scenario)).into_iter().chain(last_requests(scenario))
}

/// Some requests of the clients together with the user's own, in the order of time.
fn with_own_requests(scenario: &Scenario, of_clients: Vec<(NodeId, maelstrom::Planned)>) -> Vec<Planned<Tree>> {
    let mut all: Vec<_> = of_clients.into_iter().filter_map(planned).collect();
    let additions = Additions::of(scenario);
    if !additions.requests.is_empty()
        && let Some(test) = test_of(scenario)
    {
        all.extend(additions.schedule(&test, scenario.seed));
        all = in_order(all);
    }
    all
}

/// Each request with the id of its client.
pub(super) fn schedule(scenario: &Scenario) -> Vec<(NodeId, maelstrom::Planned)> {
    let Some(test) = test_of(scenario) else { return Vec::new() };
    let mut dice = Dice::new(Seed(scenario.seed ^ SCHEDULE));
    let all = test.schedule(&mut |bound| dice.below(bound)).into_iter();
    all.map(|planned| (NodeId((test.nodes + planned.client) as u16), planned)).collect()
}

fn planned((client, planned): (NodeId, maelstrom::Planned)) -> Option<Planned<Tree>> {
    let when = Moment { at: Time::ZERO + Span::micros(planned.at), after: 0 };
    Some(Planned { when, what: Intervention::Invoke(client.into(), request(planned.op).try_into().ok()?) })
}

/// The same test with another time limit, and the end that it needs. Of what the timeline plans for later, the repairs
/// happen at the limit, and the rest does not.
#[must_use]
pub fn with_time_limit(mut scenario: Scenario, limit: Span) -> Scenario {
    let limit = Span::micros(limit.0.div_ceil(1_000));
    scenario.config.insert("time-limit".to_owned(), Tree::Text(limit.exact()));
    let at = Time::ZERO + limit;
    let (mut timeline, later): (Vec<_>, Vec<_>) = scenario.timeline.into_iter().partition(|it| it.when.at <= at);
    let kept = timeline.len();
    for Planned { what, .. } in in_order(later) {
        if is_repair(&what) && timeline[kept..].iter().all(|other| other.what != what) {
            timeline.push(Planned { when: Moment { at, after: 0 }, what });
        }
    }
    scenario.timeline = timeline;
    Scenario { until: end(&scenario).unwrap_or(scenario.until), ..scenario }
}

/// The same test with so many requests per second.
#[must_use]
pub fn with_requests(mut scenario: Scenario, rate: u32) -> Scenario {
    scenario.config.remove("every");
    scenario.config.remove("requests-until");
    scenario.config.insert("rate".to_owned(), Tree::Int(rate.into()));
    scenario
}

/// The same test with its requests on the timeline, where they can be left out one by one. Nothing if they are more than
/// `most`, or none. The final reads of sets, counters and logs stay in the schedule; the time limit moves behind all others.
pub fn with_listed_requests(scenario: &Scenario, most: usize) -> Option<Scenario> {
    let ordinary = schedule(scenario).into_iter().filter(|(_, planned)| !planned.op.is_final());
    let mut listed = with_own_requests(scenario, ordinary.collect());
    listed.retain(|planned| planned.when.at <= scenario.until);
    let last = listed.last()?.when.at.since(Time::ZERO);
    (listed.len() <= most).then(|| {
        let timeline = in_order([scenario.timeline.clone(), listed].concat());
        let mut listed = with_requests(Scenario { timeline, ..scenario.clone() }, 0);
        listed.config.remove("repairs");
        let is_late = |test: Test| last > Span::micros(test.time_limit);
        if test_of(scenario).is_some_and(is_late) { with_time_limit(listed, last) } else { listed }
    })
}
