//! What the protocol's own picture shows.

use netsplit_common::Entry;
use netsplit_common::picture::Body;
use netsplit_groups::failure_detector::FailureDetection;
use netsplit_lab::{Plan, constant, n};
use netsplit_sim::Time;

#[test]
fn the_silence_of_a_crashed_node_rises_until_it_is_suspected() {
    let mut lab = Plan::<FailureDetection> { link: constant(5), ..Plan::of(&[2]) }.start();
    assert_eq!(
        lab.run(10).crash(n(2)).run_until(180).picture(),
        ["n2 has crashed, but n1 still trusts it", "n1: listens to the others", "n2: silent 175 ms timeout 350 ms"]
    );
    let Some(Body::Ruler(ruler)) = FailureDetection::picture(lab.world(), None).map(|it| it.body) else {
        panic!("it is a ruler")
    };
    assert_eq!(ruler.lanes[1].curves, [[(Time(5_000_000), 0), (Time(355_000_000), 1_000)]]);
    assert_eq!(
        lab.run_until(405).picture(),
        [
            "n2 has crashed, and n1 suspects it",
            "n1: listens to the others",
            "n2: silent 400 ms timeout 350 ms; suspected (from 405 ms)"
        ]
    );
}
