//! The passes that simplify what is around the steps: workloads, the network and disks, the contents of requests, and the end.

use super::shrinker::{SHRINK_BUDGET, Shrinker};
use netsplit_analysis::steps::{has_random_faults, with_listed_requests};
use netsplit_program::operation;
use netsplit_run::Tree;
use netsplit_run::arguments::Arguments;
use netsplit_run::program::maelstrom::Op;
use netsplit_run::program::{self, Additions, with_clients_beside_nodes};
use netsplit_sim::{Intervention, Link, Ratio, Span, Time};

/// Puts the requests of workloads and tests on the timeline, where they are steps.
pub(super) fn list_requests(shrinker: &mut Shrinker) {
    if shrinker.scope.trunk.is_some() {
        return;
    }
    for place in (0..shrinker.scenario.workload.len()).rev() {
        shrinker.try_change(|scenario| drop(scenario.workload.remove(place)));
    }
    if program::test_of(&shrinker.scenario).is_some() {
        // With few requests, a right program could miss its share of answers.
        shrinker.try_change(|scenario| drop(scenario.config.remove("availability")));
    }
    if let Some(listed) = shrinker.played().and_then(|session| with_listed_requests(&*session)) {
        shrinker.try_scenario(listed);
    }
    // A store's final reads are on the timeline. Other workloads, and an `eventually`, must keep their time to converge.
    if program::test_of(&shrinker.scenario).is_some_and(|test| test.period.is_none() && test.is_store())
        && Additions::of(&shrinker.scenario).eventually.is_empty()
    {
        shrinker.try_change(|it| drop(it.config.insert("recovery".to_owned(), Tree::Text(Span::ZERO.exact()))));
    }
}

/// Puts the random losses and duplicates of links on the timeline, too. From then on, all faults can be counted.
pub(super) fn list_random_faults(shrinker: &mut Shrinker) {
    if has_random_faults(&shrinker.scenario)
        && let Some(followed) = shrinker.steps().and_then(|steps| shrinker.follow_within(&steps, SHRINK_BUDGET))
    {
        shrinker.try_scenario(followed.scenario);
    }
    if !has_random_faults(&shrinker.scenario) {
        shrinker.limit_faults();
    }
}

/// Tries the network and the disks of the searched scenario, and links without random faults.
pub(super) fn simplify_network(shrinker: &mut Shrinker) {
    if shrinker.scope.trunk.is_some() {
        return;
    }
    let searched = shrinker.scope.searched.unwrap_or(&shrinker.scenario);
    let (searched, disk) = (searched.link, searched.disk);
    let plain = |link| Link { loss: Ratio::ZERO, duplicate: Ratio::ZERO, reorder: Ratio::ZERO, ..link };
    if !shrinker.try_change(|scenario| scenario.link = plain(searched)) {
        shrinker.try_change(|scenario| scenario.link = plain(scenario.link));
        shrinker.try_change(|scenario| scenario.link.fifo |= searched.fifo);
    }
    shrinker.try_change(|scenario| scenario.disk = disk);
}

/// Removes the items of lists in requests, and the reads and writes of transactions.
pub(super) fn simplify_requests(shrinker: &mut Shrinker) {
    let is_test = program::test_of(&shrinker.scenario).is_some();
    let Ok(about) = netsplit_run::check::protocol(&shrinker.scenario) else { return };
    let arguments = Arguments::of(about, &shrinker.scenario);
    for place in (0..shrinker.scenario.timeline.len()).rev() {
        while let Some(Intervention::Invoke(client, op)) =
            shrinker.scenario.timeline.get(place).map(|it| it.what.clone())
        {
            let mut simpler = with_shorter_list(&op);
            simpler.retain(|it| arguments.keeps_listed_values(&op, it));
            if is_test {
                simpler.extend(shorter_transactions(&op));
            }
            let try_op =
                |op| shrinker.try_change(|it| it.timeline[place].what = Intervention::Invoke(client.clone(), op));
            if !simpler.into_iter().any(try_op) {
                break;
            }
        }
    }
}

/// Gives the requests a script's listed values in their order: A, then B. A search has drawn them at random.
pub(super) fn order_listed_values(shrinker: &mut Shrinker) {
    let Ok(about) = netsplit_run::check::protocol(&shrinker.scenario) else { return };
    let arguments = Arguments::of(about, &shrinker.scenario);
    shrinker.try_change(|scenario| {
        let requests = scenario.timeline.iter_mut().filter_map(|planned| match &mut planned.what {
            Intervention::Invoke(_, op) => Some(op),
            _ => None,
        });
        arguments.list_in_order(&mut Vec::from_iter(requests));
    });
}

fn shorter_transactions(request: &Tree) -> Vec<Tree> {
    let mut all = Vec::new();
    if let Some(Op::Txn(parts)) = operation(&request.clone().into())
        && parts.len() > 1
    {
        for place in 0..parts.len() {
            let rest = [&parts[..place], &parts[place + 1..]].concat();
            all.extend(Tree::try_from(program::request(Op::Txn(rest.into()))));
        }
    }
    all
}

/// All ways to remove one item from a list in a value. No list becomes empty, because no search sends that.
fn with_shorter_list(value: &Tree) -> Vec<Tree> {
    let mut all = Vec::new();
    match value {
        Tree::List(items) if items.len() > 1 => {
            all.extend((0..items.len()).rev().map(|place| Tree::List([&items[..place], &items[place + 1..]].concat())));
        }
        Tree::Map(fields) => {
            for (name, field) in fields {
                for shorter in with_shorter_list(field) {
                    let mut fields = fields.clone();
                    fields.insert(name.clone(), shorter);
                    all.push(Tree::Map(fields));
                }
            }
        }
        _ => {}
    }
    all
}

/// Lets a test's time limit come right after its last entry, and a run that is judged at its end, end when its failure shows.
pub(super) fn end_early(shrinker: &mut Shrinker) {
    let right_after = |time: Time| Span::millis(time.0 / 1_000_000 + 1);
    let last = shrinker.scenario.timeline.iter().map(|planned| planned.when.at).max().unwrap_or_default();
    for limit in [right_after(last), right_after(shrinker.failure)] {
        if program::test_of(&shrinker.scenario).is_some_and(|test| limit < Span::micros(test.time_limit)) {
            shrinker.try_change(|scenario| *scenario = program::with_time_limit(scenario.clone(), limit));
        }
    }
    let end = Time::ZERO + right_after(shrinker.failure);
    if !shrinker.is_settled && end < shrinker.scenario.until {
        shrinker.try_change(|scenario| scenario.until = end);
    }
}

pub(super) fn put_clients_beside_nodes(shrinker: &mut Shrinker) {
    shrinker.try_change(|scenario| *scenario = with_clients_beside_nodes(scenario.clone()));
}
