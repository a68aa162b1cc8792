//! What the cards and messages show.

use netsplit_groups::failure_detector::FailureDetection;
use netsplit_lab::{Plan, constant, n};

#[test]
fn the_bar_of_a_crashed_neighbour_fills_until_it_is_suspected() {
    let mut lab = Plan::<FailureDetection> { link: constant(5), ..Plan::of(&[2]) }.start();
    assert_eq!(lab.run(1).contents(), ["Heartbeat #0"; 2]);
    lab.run(9).crash(n(2));
    assert_eq!(lab.run_until(180).card(n(1)), "suspects none; silence n2 500 of 1000; longest n2 175 ms; trusts n2");
    assert_eq!(lab.run_until(405).card(n(1)), "suspects n2; silence n2 1000 of 1000; longest n2 400 ms; trusts none");
    assert_eq!(lab.card(n(2)), "epoch 1");
}
