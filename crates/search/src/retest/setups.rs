//! Chooses the scenarios in which a retest hunts afresh.
//!
//! A find is a poor place for that. Shrinking has taken away its load, and often some nodes. Its network may be one that a hunt has
//! drawn, and no design promises to recover while that lasts. So the hunt goes back to what `netsplit hunt` makes of the code alone, and
//! keeps only what the find says about the design: its settings, its topology, and the faults that it tolerates.
//!
//! A script gets the usual network, if the find tolerates that, and its default nodes. If the find has fewer, a shorter
//! hunt follows with those. A program gets a whole test on the find's network and nodes, but three in place of a shrunk
//! find's two.
//!
//! Finds with the same settings, nodes, network and tolerated faults share one hunt. A script may be meant for one
//! number of nodes. So a number is skipped if, with that many nodes, the old script has another failure even without
//! faults.

use crate::shrink::can_lose_nodes;
use netsplit_analysis::tolerance::Allowance;
use netsplit_run::fault_budget::{FaultBudget, FaultKind};
use netsplit_run::{Capabilities, Expectation, Scenario, check, lab, names, program, script};
use netsplit_sim::{Link, Span, Timing};

/// The first run of a hunt in a program is a test with this time limit, and this number of requests per second.
const TEST_LIMIT: Span = Span::secs(3);
const TEST_RATE: u32 = 20;

/// A scenario to hunt in. Like finds have equal ones, so they share the hunt.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Setup {
    pub scenario: Scenario,
    /// The faults of the find's level, in an exercise or a lab.
    pub level: Option<FaultBudget>,
}

/// The setups for a find with its changed code. There are two if nobody knows whether the find has lost nodes, and the larger
/// comes first. `given` is the scenario that the code came in.
pub(super) fn setups(changed: &Scenario, given: Option<&Scenario>) -> Vec<Setup> {
    let level = level_of(changed);
    let setup = |scenario| Setup { scenario, level };
    if Capabilities::of(changed).is_maelstrom_test {
        return vec![setup(whole_test(changed, level.is_some()))];
    }
    if level.is_some() {
        return vec![setup(without_plan(changed))];
    }
    if let Some(given) = given.and_then(|given| as_given(changed, given)) {
        return vec![setup(given)];
    }
    let own = with_usual_network(without_plan(changed));
    with_usual_nodes(&own).into_iter().chain([own]).map(setup).collect()
}

/// The scenario without its timeline, and without all else that differs between finds of one hunt.
fn without_plan(find: &Scenario) -> Scenario {
    let Scenario { name, prose, prose_zh, seed, pace, timeline, until, .. } = Scenario::new(&find.protocol);
    let mut scenario = Scenario { name, prose, prose_zh, seed, pace, timeline, until, ..find.clone() };
    scenario.expect.retain(|expected| matches!(expected, Expectation::Consistent(_, true)));
    if !scenario.workload.is_empty() {
        scenario.until = until.max(find.until);
    }
    scenario
}

/// The nodes, the network and the load of the scenario that the code came in. Nothing if that only wraps a script.
fn as_given(changed: &Scenario, given: &Scenario) -> Option<Scenario> {
    if given.protocol != changed.protocol || Capabilities::of(given).can_edit_source && given.nodes.is_empty() {
        return None;
    }
    let mut scenario = Scenario { bugs: changed.bugs.clone(), until: given.until, ..without_plan(given) };
    scenario.config.extend(changed.config.clone());
    scenario.code.replace_with(&changed.code);
    if changed.tolerates().is_stated() {
        scenario = scenario.with_tolerance(&changed.tolerates());
    }
    check::check(&scenario).is_ok().then_some(scenario)
}

/// The scenario with the usual links and disks, if a hunt may have drawn its own. Any hunt may then draw the usual ones, too.
fn with_usual_network(scenario: Scenario) -> Scenario {
    let Ok(about) = check::protocol(&scenario) else { return scenario };
    if scenario.timing != Timing::Asynchronous || scenario.disk_lies {
        return scenario;
    }
    let usual = Link { fifo: scenario.link.fifo, ..Link::default() };
    let (link, disk) = Allowance::new(about, &scenario, None).network(&scenario, usual, Span::ZERO);
    Scenario { link, disk, ..scenario }
}

/// The scenario with as many nodes as its script has by itself. Nothing if shrinking cannot have removed any.
fn with_usual_nodes(scenario: &Scenario) -> Option<Scenario> {
    // Without messages, a further node is only a copy that knows nothing of the others.
    if !can_lose_nodes(scenario) || script::design(scenario)?.messages.is_empty() {
        return None;
    }
    let mut larger = scenario.clone();
    for part in check::protocol(scenario).ok()?.parts {
        if names::count(scenario, part) <= part.usual {
            larger.nodes.remove(part.name);
        }
    }
    (names::size(&larger) > names::size(scenario) && check::check(&larger).is_ok()).then_some(larger)
}

/// A program's test with the load, the clients and the recovery that shrinking takes away.
fn whole_test(find: &Scenario, is_of_lab: bool) -> Scenario {
    let mut scenario = without_plan(find);
    let Some(test) = program::test_of(find) else { return scenario };
    scenario.config.remove("repairs");
    if test.recovery == 0 {
        scenario.config.remove("recovery");
    }
    if is_of_lab {
        // A level asks for its share of answers under its own load and faults, and a hunt has others.
        scenario.config.remove("availability");
    }
    if test.period.is_none() && !is_of_lab && can_lose_nodes(find) {
        // A program for one node need not work on several. Two are what is left of a cluster, and have no minority.
        let nodes = if test.nodes == 2 { 3 } else { test.nodes as u16 };
        scenario.nodes.insert(program::NODE.to_owned(), nodes);
        scenario.nodes.insert(program::CLIENT.to_owned(), (test.concurrency as u16).max(2 * nodes));
    } else if test.period.is_none() && test.concurrency < test.nodes {
        scenario.nodes.remove(program::CLIENT);
    }
    program::with_time_limit(program::with_requests(scenario, TEST_RATE), TEST_LIMIT)
}

/// The faults that an exercise or a lab surely asks the code to survive. A find does not name its level, and a solution need not pass
/// the later ones.
pub(super) fn level_of(find: &Scenario) -> Option<FaultBudget> {
    let kinds: Vec<FaultKind> = find.timeline.iter().filter_map(|planned| FaultKind::of(&planned.what)).collect();
    let own = kinds.iter().fold(FaultBudget::default(), |budget, kind| budget.with(*kind, None));
    if lab::origin(find).is_some() {
        return Some(own);
    }
    let levels: Vec<FaultBudget> = script::levels(find).iter().filter_map(|it| it.join(",").parse().ok()).collect();
    let with_faults = levels.iter().find(|level| kinds.iter().all(|kind| level.allows(*kind)));
    with_faults.or(levels.first()).copied()
}
