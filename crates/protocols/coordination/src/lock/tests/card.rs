//! What the cards and messages show.

use netsplit_common::Entry;
use netsplit_coordination::lock::{Lock, Op};
use netsplit_lab::{Plan, constant, n};
use netsplit_sim::card::words;
use netsplit_sim::card::{Item, Quorum};

#[test]
fn one_token_stands_at_servers_holder_and_resource() {
    let mut lab = Plan::<Lock> { link: constant(5), ..Plan::of(&[3, 1, 1]) }.start();
    lab.cut(n(4), n(3)).ask(n(4), Op::Write { value: "red".into() }).run(7);
    assert_eq!(lab.contents(), ["Granted yes, token 1"; 2]);
    assert_eq!(lab.card(n(4)), "lock 0 of 2; to write red (pending)");
    assert_eq!(lab.run(7).card(n(4)), "lock held token 1; to write red (pending)");
    let token = Item::group([Item::note(words("token", "令牌")), Item::number(1)]);
    assert_eq!(Lock::quorums(lab.world()), [Quorum::new([Item::Node(n(4)), token], [n(1), n(2)], 2)]);
    assert_eq!(lab.crash(n(1)).card(n(1)), "leased to n4 token 1; highest token 1");
    assert_eq!(Lock::quorums(lab.world())[0].members, [n(1), n(2)], "a crashed server is bound by its lease");
    assert_eq!(lab.run(300).card(n(5)), "value red token 1; before none; refused none");
}
