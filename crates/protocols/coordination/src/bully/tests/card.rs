//! What the cards and messages show.

use netsplit_coordination::bully::Bully;
use netsplit_lab::{Plan, constant, n};

#[test]
fn the_cards_name_the_highest_node_that_is_up() {
    let mut lab = Plan::<Bully> { link: constant(5), ..Plan::of(&[3]) }.start();
    assert_eq!(lab.run(1).card(n(1)), "leader none; waits for n2 n3");
    assert!(lab.contents().contains(&"Coordinator I lead".to_owned()));
    assert_eq!(lab.run(100).card(n(1)), "leader n3; waits for none");
    assert_eq!(lab.crash(n(3)).run(1_000).card(n(1)), "leader n2; waits for none");
}
