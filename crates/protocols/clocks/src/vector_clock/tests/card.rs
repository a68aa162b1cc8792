//! What the cards and messages show.

use netsplit_clocks::vector_clock::{Config, Op, VectorClock};
use netsplit_lab::{Plan, constant, n};
use netsplit_sim::Protocol;
use netsplit_sim::card::Content;

#[test]
fn the_vector_travels_on_the_message_and_stays_on_the_disk() {
    let config = Config { spontaneous: false, ..Config::default() };
    let mut lab = Plan::<VectorClock> { config, link: constant(5), ..Plan::of(&[3]) }.start();
    lab.ask(n(1), Op::Send { to: n(3) }).run(1);
    assert_eq!(lab.contents(), ["Note [2]"]);
    assert_eq!(lab.run(10).card(n(3)), "clock [2 0 2]");
    let compare = Op::Compare { a: n(1), b: n(3) };
    let ret = lab.ask(n(3), compare.clone()).run(1).last_reply().expect("an answer");
    assert_eq!(Content::new(VectorClock::answer(&compare, &ret).unwrap()).text(&[]).en, "n1 before n3");
    assert_eq!(lab.crash(n(3)).card(n(3)), "clock [2 0 3]");
}
