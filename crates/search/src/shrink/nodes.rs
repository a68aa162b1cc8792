//! The passes that remove clients and nodes.
//!
//! A protocol may rely on the number of its nodes, and a smaller system may fail for another reason. So a node goes only if the
//! others exchange the same messages without it, and the failure still needs the faults.

use super::shrinker::Shrinker;
use netsplit_analysis::steps::{Action, Steps};
use netsplit_protocols::About;
use netsplit_run::check::protocol;
use netsplit_run::program::{self, Additions, CLIENT};
use netsplit_run::start_table::has_start;
use netsplit_run::{Scenario, names};
use netsplit_sim::{Intervention, NodeId, Target, Topology};

/// Hands the requests for each node of a program's test to as few clients as will do.
pub(super) fn remove_clients(shrinker: &mut Shrinker) {
    let Some(steps) = shrinker.steps() else { return };
    for per_node in [1, 2, u16::MAX] {
        let Some(fewer) = with_fewer_clients(&steps, per_node) else { return };
        // Services get other numbers, and so their messages get other latencies.
        for steps in [fewer.clone(), fewer.with_ordered_arrivals()] {
            if shrinker.try_steps(&steps) {
                return;
            }
        }
    }
}

/// A client's number decides its node, so the idle ones before the last busy one stay. Nothing if none can go.
fn with_fewer_clients(steps: &Steps, per_node: u16) -> Option<Steps> {
    let test = program::test_of(&steps.scenario).filter(|test| test.period.is_none())?;
    let nodes = test.nodes as u16;
    // Every node keeps a client for its final read.
    let mut count = if test.has_final_reads() && !test.is_store() { nodes } else { 1 };
    let mut takers = vec![None; test.concurrency as usize];
    let mut busy = vec![0; nodes.into()];
    for step in &steps.list {
        let Action::Intervention(Intervention::Invoke(Target::Node(id), _), _) = &step.action else { continue };
        let Some(client) = id.0.checked_sub(nodes) else { continue };
        let node = test.node_of(client.into()) as u16;
        if let taker @ None = takers.get_mut(usize::from(client))? {
            let number = node + nodes * (busy[usize::from(node)] % per_node);
            *taker = Some(NodeId(nodes + number));
            busy[usize::from(node)] += 1;
            count = count.max(number + 1);
        }
    }
    let removed = (test.concurrency as u16).checked_sub(count).filter(|removed| *removed > 0)?;
    let mut fewer = steps.renamed(&|id| match id.0.checked_sub(nodes) {
        None => Some(id),
        Some(client) => takers.get(usize::from(client)).copied().unwrap_or_else(|| Some(NodeId(id.0 - removed))),
    });
    fewer.scenario.nodes.insert(CLIENT.to_owned(), count);
    Some(fewer)
}

pub(super) fn remove_nodes(shrinker: &mut Shrinker) {
    let Ok(about) = protocol(&shrinker.scenario) else { return };
    if !shrinker.scope.removes_nodes || !can_lose_nodes(&shrinker.scenario) {
        return;
    }
    for node in (0..names::total(about, &shrinker.scenario) as u16).rev() {
        let Some(steps) = shrinker.steps() else { return };
        let Some(fewer) = without_node(about, &steps, NodeId(node)) else { continue };
        let Some(followed) = shrinker.follow(&fewer) else { continue };
        let arrivals = fewer.places(|step| matches!(step.action, Action::Arrival(..)));
        let keeps_its_messages = !arrivals.into_iter().any(|index| followed.has_missed(index));
        if keeps_its_messages
            && let Some(replay) = shrinker.fails(&followed.scenario)
            && needs_faults(shrinker, &followed.scenario)
        {
            shrinker.accept(followed.scenario, replay);
        }
    }
}

/// Whether a run holds without its faults, if the smallest run has any.
fn needs_faults(shrinker: &mut Shrinker, scenario: &Scenario) -> bool {
    let mut calm = scenario.clone();
    calm.timeline.retain(|planned| matches!(planned.what, Intervention::Invoke(..)));
    let has_faults = shrinker.scenario.timeline.iter().any(|planned| !matches!(planned.what, Intervention::Invoke(..)));
    !has_faults || shrinker.fails(&calm).is_none() && !shrinker.is_over()
}

/// Whether shrinking may remove nodes. An exercise has its number of nodes, and only the steps are renumbered.
/// A user's invariants and requests may name or count nodes.
pub(crate) fn can_lose_nodes(scenario: &Scenario) -> bool {
    scenario.exam().is_none()
        && Additions::of(scenario).is_empty()
        && !has_start(scenario)
        && scenario.workload.is_empty()
        && scenario.special.is_empty()
        && scenario.tolerates().reliable.is_empty()
        && scenario.site_plan() == Default::default()
        && !matches!(scenario.topology, Topology::Edges(_))
}

/// Nothing if the node's part cannot be smaller, or the node gets a request.
fn without_node(about: &About, steps: &Steps, gone: NodeId) -> Option<Steps> {
    let mut fewer = steps.renamed(&|node| (node != gone).then(|| NodeId(node.0 - u16::from(node.0 > gone.0))));
    fewer.may_swap = false;
    let mut first = 0;
    for part in about.parts {
        let count = names::count(&steps.scenario, part);
        let left = count - u16::from((first..first + count).contains(&gone.0));
        if left < part.least {
            return None;
        }
        fewer.scenario.nodes.insert(part.name.to_owned(), left);
        first += count;
    }
    let requests = |steps: &Steps| steps.places(|step| step.request().is_some()).len();
    let has_same_liars = names::liars(about, &fewer.scenario) == names::liars(about, &steps.scenario);
    (has_same_liars && requests(&fewer) == requests(steps)).then_some(fewer)
}
