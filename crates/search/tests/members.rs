//! Searches in scripts whose requests name nodes and change the members.

use netsplit_analysis::flaws::Flaw;
use netsplit_run::{Scenario, file, open};
use netsplit_search::hunt::Hunter;
use netsplit_search::space::requests;
use netsplit_search::sweep::generate;

fn scripted(script: &str, more: &str) -> Scenario {
    file::parse(&format!("{more}\n[protocol]\nscript = '''{script}'''")).unwrap()
}

/// The flaws of the catches within so many events.
fn flaws(mut hunter: Hunter, events: u64) -> impl Iterator<Item = Flaw> {
    let turns = std::iter::from_fn(move || (hunter.done.events < events).then(|| hunter.turn().unwrap()));
    turns.filter_map(|caught| caught?.flaw)
}

fn members(bugs: &[&str]) -> Hunter {
    let scenario = scripted(include_str!("members.script"), &format!("bugs = {bugs:?}\n[nodes]\nnode = 4"));
    Hunter::new(scenario, None, 0, 1).unwrap()
}

#[test]
fn a_change_of_members_is_interrupted_with_few_faults() {
    for (bug, budget, invariant) in [
        ("skips-old-majority", "partition=4", "one_lineage"),
        ("removed-too-early", "partition=1,crash=1", "has_leader"),
    ] {
        let hunter = members(&[bug]).with_only(budget.parse().unwrap());
        assert_eq!(flaws(hunter, 100_000).next(), Some(Flaw::Invariant(invariant)), "{bug}");
    }
}

#[test]
fn a_right_change_of_members_holds() {
    assert_eq!(flaws(members(&[]), 50_000).next(), None);
}

#[test]
fn every_search_sends_nodes_that_can_handle_what_they_get() {
    let script = "kind admin { on request greet(one, more: {server}) { send hello() to more + {one}  reply } }
        kind server = 2 { memory is_greeted = false  on hello() { is_greeted = true } }
        invariant left_alone { if count(n in servers: n.is_greeted) == 2 { fail \"all are greeted\" } }";
    let base = scripted(script, "");
    let mut hunted: Vec<_> = flaws(Hunter::new(base.clone(), None, 0, 1).unwrap(), 1_000).collect();
    hunted.dedup();
    assert_eq!(hunted, [Flaw::Invariant("left_alone")]);

    let mut timeline = requests(open(base.clone()).unwrap().about(), &base, 12);
    timeline.iter_mut().for_each(|planned| planned.when.after = 3);
    for scenario in [generate(&base, 1), Scenario { timeline, ..base }] {
        let mut session = open(scenario.clone()).unwrap();
        session.advance(scenario.until, u32::MAX);
        assert_eq!(session.violations()[0].invariant, "left_alone");
    }
}
