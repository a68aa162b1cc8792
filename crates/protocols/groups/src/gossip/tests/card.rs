//! What the cards and messages show.

use netsplit_groups::gossip::{Config, Gossip, Mode, Op};
use netsplit_lab::{Plan, constant, n};

#[test]
fn a_rumour_stays_known_when_it_is_too_old_to_pass_on() {
    let config = Config { mode: Mode::Push, max_age: 2, ..Config::default() };
    let mut lab = Plan::<Gossip> { config, link: constant(60), ..Plan::of(&[2]) }.start();
    assert_eq!(lab.ask(n(1), Op::Tell { rumour: "fire".into() }).card(n(1)), "knows fire; passes on fire age 0");
    assert_eq!(lab.run(50).contents(), ["Push fire"]);
    assert_eq!(lab.run(500).card(n(2)), "knows fire; passes on none");
    assert_eq!(lab.crash(n(2)).card(n(2)), "knows fire");
}
