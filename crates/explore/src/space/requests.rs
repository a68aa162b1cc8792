//! The client requests of an exploration.

use netsplit_protocols::About;
use netsplit_scenario::internal::arguments::Arguments;
use netsplit_scenario::{Scenario, Tree, names};
use netsplit_sim::{Intervention, Moment, NodeId, Planned, Target};
use netsplit_study::sweep::{self, Draw, filled_in};
use netsplit_text::internal::SharedSort;

/// So many requests: the first that the scenario plans for fixed nodes, then what its workloads ask, or else what clients of the
/// protocol ask all day.
pub fn requests(about: &'static About, scenario: &Scenario, count: u8) -> Vec<Planned<Tree>> {
    let planned = scenario.timeline.iter().filter(|planned| is_request(&planned.what));
    let mut planned: Vec<_> = planned.map(|planned| (planned.when, planned.what.clone())).collect();
    planned.shared_sort_by_key(|(when, _)| *when);
    let mut asked: Vec<(Target, Tree)> = scenario
        .workload
        .iter()
        .filter(|workload| matches!(workload.at, Target::Node(_)))
        .flat_map(|workload| workload.ops.iter().map(|op| (workload.at.clone(), op.clone())))
        .collect();
    if asked.is_empty() {
        let clients: Vec<NodeId> = names::clients(about, scenario).collect();
        let ops = sweep::requests(about);
        asked = ops.into_iter().zip(clients.iter().cycle()).map(|(op, client)| ((*client).into(), op)).collect();
    }
    let mut draw = Draw::new(scenario.seed);
    let made_up =
        (1..).zip(asked.iter().cycle()).map(|(nth, (at, op))| invoke(&mut draw, about, scenario, at, op.clone(), nth));
    planned.into_iter().map(|(_, what)| what).chain(made_up).take(count.into()).map(at_once).collect()
}

/// So many requests of any kind, changes of the cluster among them, by clients in turn.
pub fn any_requests(about: &'static About, scenario: &Scenario, count: u8) -> Vec<Planned<Tree>> {
    let clients: Vec<NodeId> = names::clients(about, scenario).collect();
    let mut draw = Draw::new(scenario.seed);
    let one = |(nth, client): (u32, &NodeId)| {
        let op = draw.op(about)?;
        Some(at_once(invoke(&mut draw, about, scenario, &(*client).into(), op, nth)))
    };
    (1..).zip(clients.iter().cycle()).take(count.into()).filter_map(one).collect()
}

fn is_request(what: &Intervention<Tree>) -> bool {
    matches!(what, Intervention::Invoke(Target::Node(_), _))
}

fn at_once(what: Intervention<Tree>) -> Planned<Tree> {
    Planned { when: Moment::default(), what }
}

/// A request with its gaps filled in.
fn invoke(
    draw: &mut Draw,
    about: &'static About,
    scenario: &Scenario,
    at: &Target,
    mut op: Tree,
    nth: u32,
) -> Intervention<Tree> {
    Arguments::of(about, scenario).fill_in(&mut op, &(nth - 1).to_string(), &mut draw.0);
    let called = names::names(about, scenario);
    let mut name = || draw.0.pick(&called).cloned().unwrap_or_default();
    let first = name();
    let at = names::receiver(about, scenario, at.clone(), &op);
    Intervention::Invoke(at, filled_in(op, &nth.to_string(), &first, &mut name))
}
