//! What the cards and messages show.

use netsplit_lab::{Plan, n};
use netsplit_stores::crdt::{Crdt, Op};

#[test]
fn a_replica_shows_the_merged_state_and_who_counted_what() {
    let mut lab = Plan::<Crdt>::of(&[2]).start();
    lab.ask(n(1), Op::Count { by: 2 }).ask(n(2), Op::Count { by: 3 }).ask(n(2), Op::Add { element: "milk".into() });
    assert_eq!(lab.card(n(1)), "set none; count 2 [2]; balance none; register none");
    assert_eq!(lab.run(300).crash(n(1)).card(n(1)), "set milk; count 5 [2 3]; balance none; register none");
}
