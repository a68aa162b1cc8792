//! What the protocol's own picture shows.

use netsplit_groups::membership::Membership;
use netsplit_lab::{Plan, constant, n};

#[test]
fn the_news_of_a_crash_reaches_every_row() {
    let mut lab = Plan::<Membership> { link: constant(8), ..Plan::of(&[3]) }.start();
    let says = |lines: &[String], opinion: &str| lines[1..].iter().filter(|line| line.ends_with(opinion)).count();
    let before = lab.run(100).crash(n(3)).picture();
    assert_eq!((&*before[0], says(&before, "n3: active")), ("n3 has crashed: 0 of 2 suspect it, and 0 are sure", 2));
    let after = lab.run(2_000).picture();
    assert_eq!((&*after[0], says(&after, "n3: failed")), ("n3 has crashed, and everybody knows it", 2));
}
