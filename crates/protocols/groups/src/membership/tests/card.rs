//! What the cards and messages show.

use netsplit_groups::membership::Membership;
use netsplit_lab::{Plan, constant, n};

#[test]
fn a_crashed_member_is_failed_until_it_returns_in_its_next_incarnation() {
    let mut lab = Plan::<Membership> { link: constant(8), ..Plan::of(&[3]) }.start();
    lab.run(100).crash(n(3)).run(2_000);
    assert_eq!(lab.card(n(1)), "suspects none; failed n3; active n1 n2; itself inc. 1");
    assert_eq!(lab.card(n(3)), "suspects none; failed none; active n1 n2 n3");
    assert!((0..80).any(|_| lab.run(1).contents().iter().any(|it| it.starts_with("Ping news: n3 failed"))));
    assert_eq!(lab.restart(n(3)).run(1_000).card(n(3)), "suspects none; failed none; active n1 n2 n3; itself inc. 2");
}
