//! What the cards and messages show.

use netsplit_clocks::lamport_clock::{Config, LamportClock, Op};
use netsplit_lab::{Plan, constant, n};

#[test]
fn a_broadcast_is_dashed_until_it_is_delivered() {
    let config = Config { spontaneous: false, ..Config::default() };
    let mut lab = Plan::<LamportClock> { config, link: constant(5), ..Plan::of(&[2]) }.start();
    lab.ask(n(1), Op::Broadcast { text: "red".into() }).run(1);
    assert_eq!(lab.card(n(1)), "clock 2; order red (pending); waits for n2");
    assert_eq!(lab.contents(), ["Request 2 red (pending)"]);
    let clock = lab.run(50).view(n(1)).clock();
    assert_eq!(lab.crash(n(1)).card(n(1)), format!("clock {clock}; order red; waits for none"));
}
