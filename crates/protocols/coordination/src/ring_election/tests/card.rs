//! What the cards and messages show.

use netsplit_coordination::ring_election::{Config, Op, Order, RingElection};
use netsplit_lab::{Plan, constant, n};

#[test]
fn the_highest_id_goes_round_and_becomes_the_leader() {
    let config = Config { order: Order::Descending, ..Config::default() };
    let mut lab = Plan::<RingElection> { config, link: constant(5), ..Plan::of(&[3]) }.start();
    assert_eq!(lab.ask(n(1), Op::Elect {}).run(1).contents(), ["Election 3 (pending)"]);
    assert_eq!(lab.card(n(1)), "leader none; passes on 3 (pending) to n2");
    assert_eq!(lab.run(60).card(n(3)), "leader 3 n1; passes on none");
}
