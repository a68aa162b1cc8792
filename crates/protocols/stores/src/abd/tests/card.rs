//! What the cards and messages show.

use netsplit_common::Entry;
use netsplit_common::shared::kv::Op;
use netsplit_lab::{Plan, n};
use netsplit_stores::abd::Abd;

#[test]
fn a_read_meets_the_servers_that_stored_the_write() {
    let mut lab = Plan::<Abd>::of(&[3, 1]).start();
    lab.together(&[n(1), n(2), n(4)]).ask(n(4), Op::Put { key: "x".into(), value: "1".into() }).run(25);
    assert_eq!(lab.card(n(4)), "replies 0 of 2; stores x=1 #1 n4");
    assert!(lab.contents().contains(&"Update x=1 #1 n4".to_owned()));
    lab.run(50).heal().together(&[n(2), n(4)]).ask(n(4), Op::Get { key: "x".into() }).run(25);
    let members: Vec<_> = Abd::quorums(lab.world()).into_iter().map(|it| it.members).collect();
    assert_eq!(members, [vec![n(1), n(2)], vec![n(2)]]);
    assert_eq!(lab.crash(n(1)).card(n(1)), "data x=1; tags x #1 n4");
    assert_eq!(Abd::quorums(lab.world())[0].members, [n(1), n(2)], "a crashed server still stores it");
}
