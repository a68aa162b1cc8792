//! What the cards and messages show.

use netsplit_common::Entry;
use netsplit_consensus::paxos::{Config, Op, Paxos};
use netsplit_lab::{Plan, n};
use netsplit_sim::Span;
use netsplit_sim::card::text;

#[test]
fn a_promise_from_the_server_in_both_majorities_forces_the_old_value() {
    let propose = |value: &str| Op::Propose { value: value.into() };
    let config = Config { patience: (Span::secs(60), Span::secs(60)), ..Config::default() };
    let mut lab = Plan::<Paxos>::of(&[3]).config(config).start();
    lab.together(&[n(1), n(2)]).ask(n(1), propose("red")).run(100);
    assert_eq!(lab.card(n(1)), "accepted red in 1.1; promised ballot 1.1; chosen red; replies none");

    lab.heal().together(&[n(2), n(3)]).ask(n(3), propose("blue")).run(15);
    assert_eq!(lab.card(n(3)), "accepted none; promised ballot 1.3; wants blue (pending); promises 1 of 2 (n3)");
    assert_eq!(lab.contents(), ["Promise yes, 1.3 has red (pending) in 1.1"]);
    let outlined: Vec<_> =
        Paxos::quorums(lab.world()).into_iter().map(|it| (text(&it.label, &[]).en, it.members)).collect();
    assert_eq!(outlined[0], ("accepted red in 1.1".to_owned(), vec![n(1), n(2)]));
    assert_eq!(outlined[1], ("promised ballot 1.3".to_owned(), vec![n(2), n(3)]));

    assert!(lab.run(10).card(n(3)).ends_with("proposes red (pending) not blue (pending); accepts 1 of 2 (n3)"));
    let kept = "accepted red (pending) in 1.1; promised ballot 1.1; chosen none; replies none";
    assert_eq!(lab.crash(n(1)).card(n(1)), kept);
    lab.crash(n(3));
    assert_eq!(Paxos::quorums(lab.world())[0].members.len(), 2, "a crashed acceptor still counts");
}
