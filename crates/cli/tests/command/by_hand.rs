//! The commands on sandboxes, and on runs that a person has played.

use super::{code, last_line, out, refused, run};
use netsplit_run::by_hand::make_move;
use netsplit_run::{Link, Scenario, Session, Tree, gallery, link, open};
use netsplit_sim::{Control, Intervention, NodeId};
use serde_json::Value;

/// n2 takes over after the lease of n1 has ended, which is after the scenario's end.
const LEASE: &str = r#"
protocol = "script"
until = "50ms"
nodes = { node = 2 }
tolerates = { faults = "lost" }
[config]
script = '''
memory holds = false
on start { if me == nodes[0] { holds = true start timer lease in 100ms } else { start timer expiry in 150ms } }
on timer lease { holds = false }
on timer expiry { holds = true }
invariant one_holder { if nodes[0].holds == true and nodes[1].holds == true { fail "two holders" } }
'''
"#;

fn by_hand(scenario: Scenario, moves: &[Intervention<Tree>]) -> Box<dyn Session> {
    let mut session = open(scenario).unwrap();
    for what in [Intervention::Control(Control::ByHand(true))].iter().chain(moves) {
        make_move(&mut *session, what.clone()).unwrap();
    }
    session
}

fn link_to(session: &dyn Session) -> String {
    link::encode(&Link {
        scenario: session.scenario().clone(),
        interventions: session.interventions().to_vec(),
        cursor: session.cursor(),
        hash: session.hash(),
        view: Default::default(),
        branches: Default::default(),
    })
    .unwrap()
}

#[test]
fn a_sandbox_is_listed_played_and_suggested() {
    assert!(out(&run(&["list", "ping"])).contains("ping/sandbox"));
    assert_eq!(code(&run(&["run", "ping/sandbox", "--quiet"])), 0);
    refused(&["run", "ping/sandbx"], &["did you mean ping/sandbox?"]);
    refused(&["run", "sandbox"], &["PROTOCOL/sandbox"]);
}

#[test]
fn all_moves_of_a_link_are_played_and_the_broken_assumption_is_named() {
    let scenario = netsplit_run::file::parse(LEASE).unwrap();
    let mut session = by_hand(scenario, &[Intervention::Fire(NodeId(1).into(), None)]);
    let hash = format!("hash {:016x}", session.hash());
    session.seek(2);
    let link = link_to(&*session);
    let told = run(&["run", &link]);
    assert!(out(&told).contains(&hash) && code(&told) == 1);
    assert_eq!(
        last_line(&told),
        "verdict: unknown: one_holder is violated, but only after a move broke an assumption. The protocol assumes that \
         timers expire on time, but at #3, n2's timer `expiry` expires while n1's timer `lease` is overdue."
    );
    let json: Value = serde_json::from_str(&last_line(&run(&["run", &link, "--json"]))).unwrap();
    assert_eq!(json["broken_assumptions"][0]["event"], 3);
    assert!(out(&run(&["why", &link])).contains("assumes that timers expire on time, but in step"));
}

#[test]
fn a_hunt_goes_on_from_a_run_that_was_left_by_hand() {
    let link = link_to(&*by_hand(gallery::find("raft/sandbox").unwrap(), &[]));
    let hunted =
        run(&["hunt", &link, "--only", "lost", "--find", "any node.role == leader", "--first", "--threads", "1"]);
    assert!(out(&hunted).contains("found: "), "{}", out(&hunted));
}
