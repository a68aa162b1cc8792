//! What the cards and messages show.

use netsplit_clocks::reliable_link::{Op, ReliableLink};
use netsplit_lab::{Plan, constant, n};

#[test]
fn a_parcel_that_overtakes_a_lost_one_is_shown_as_too_early() {
    let mut lab = Plan::<ReliableLink> { link: constant(5), ..Plan::of(&[1, 1]) }.start();
    lab.cut(n(1), n(2)).ask(n(1), Op::Send { text: "one".into() }).run(10).heal();
    lab.ask(n(1), Op::Send { text: "two".into() }).run(1);
    assert_eq!(lab.contents(), ["Data two #1"]);
    assert_eq!(lab.run(6).card(n(2)), "delivered none; too early two (pending) #1; expects #0 from n1");
    assert_eq!(lab.contents(), ["Ack expects #0"]);
    assert_eq!(lab.run_until(82).card(n(1)), "unacked one (pending) #0, two (pending) #1; tries 2 2; queued none");
    lab.run(50).crash(n(1)).crash(n(2));
    assert_eq!(lab.card(n(1)), "unacked none; next #2");
    assert_eq!(lab.card(n(2)), "delivered one two; too early none; expects #2 from n1");
}
