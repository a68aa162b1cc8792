//! What the cards and messages show.

use netsplit_common::Entry;
use netsplit_groups::routing::{Op, Routing};
use netsplit_lab::{Plan, constant, n};

#[test]
fn a_route_leads_round_a_cut_until_its_destination_crashes() {
    let mut lab = Plan::<Routing> { link: constant(2), ..Plan::of(&[3]) }.start();
    lab.cut(n(1), n(3)).cut(n(3), n(1)).run(1_000);
    let whole = "farthest n3 : 2, via n2; no route none; distance n2 : 1, n3 : 2; next hop n2 via n2, n3 via n2";
    assert_eq!(lab.card(n(1)), whole);
    assert!(lab.ask(n(1), Op::Send { to: n(3) }).run(1).contents().contains(&"Packet to n3, TTL 15".to_owned()));
    lab.run(50).crash(n(3)).run(2_000);
    assert_eq!(lab.card(n(1)), "farthest n2 : 1, via n2; no route n3; distance n2 : 1; next hop n2 via n2");
}

#[test]
fn arrows_follow_the_next_hops_to_one_destination() {
    let mut lab = Plan::<Routing> { link: constant(2), ..Plan::of(&[3]) }.start();
    lab.cut(n(1), n(3)).cut(n(3), n(1)).run(1_000);
    let arrows = Routing::arrows(lab.world(), lab.run.monitor(), Some(n(3))).unwrap();
    assert_eq!(arrows.all.iter().map(|it| (it.from, it.to)).collect::<Vec<_>>(), [(n(1), n(2)), (n(2), n(3))]);
    let figures: Vec<String> = arrows.figures.iter().map(|(_, row)| row.text(&[]).en).collect();
    assert_eq!(figures, ["distance 2 hops", "distance 1 hop", "distance destination"]);
}
