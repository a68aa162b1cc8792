//! What the protocol's own picture shows.

use netsplit_common::Entry;
use netsplit_common::picture::Body;
use netsplit_coordination::ring_election::{Config, Op, Order, RingElection};
use netsplit_lab::{Plan, constant, n};

#[test]
fn a_token_leaves_its_trail_until_its_owner_leads() {
    let config = Config { order: Order::Descending, ..Config::default() };
    let mut lab = Plan::<RingElection> { config, link: constant(10), ..Plan::of(&[3]) }.start();
    lab.ask(n(1), Op::Elect {}).run(15);
    assert_eq!(lab.picture()[..2], ["Id 3 goes round: if it comes back, it wins", "on its way: 3 (pending)"]);
    let Some(Body::Ring(ring)) = RingElection::picture(lab.world(), None).map(|it| it.body) else {
        panic!("it is a ring")
    };
    assert_eq!((ring.arcs[0].from, ring.arcs[0].length), (0, 1_500), "halfway from n2 to n3");
    let elected = lab.run(30).picture();
    assert_eq!(elected[0], "n1 leads with id 3, and 2 of 3 know it");
    assert!(lab.view(n(1)).leads() && elected.contains(&"n1: id 3; leads; successor n2".to_owned()));
    let crashed = lab.run(30).crash(n(1)).picture();
    assert_eq!(crashed[0], "The leader n1 has crashed");
    assert!(crashed.contains(&"n1: id 3".to_owned()), "it keeps its place");
    assert!(crashed.contains(&"n3: id 1; successor n2".to_owned()), "it is skipped");
}
