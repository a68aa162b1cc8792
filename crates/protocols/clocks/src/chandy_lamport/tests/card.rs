//! What the cards and messages show.

use netsplit_clocks::chandy_lamport::{ChandyLamport, Config, Op};
use netsplit_common::Entry;
use netsplit_lab::{Plan, constant, n};
use netsplit_sim::World;

#[test]
fn the_cards_add_up_to_the_money_of_the_bank() {
    let config = Config { spontaneous: false, ..Config::default() };
    let mut lab = Plan::<ChandyLamport> { config, link: constant(10), ..Plan::of(&[2]) }.start();
    lab.ask(n(2), Op::Transfer { to: n(1), amount: 30 }).run(1).ask(n(1), Op::Snapshot {}).run(1);
    assert_eq!(lab.contents(), ["Transfer 30", "Marker n1 #1"]);
    assert_eq!(lab.card(n(1)), "money 100; recorded 100 n1 #1; in transit none; waits for n2");
    let sum =
        |world: &World<ChandyLamport>| netsplit_sim::card::text(&ChandyLamport::snapshots(world)[0].summary, &[]).en;
    assert_eq!(sum(lab.world()), "Recorded: 100 at n1 + …");
    lab.run(50);
    assert_eq!(sum(lab.world()), "Recorded: 100 at n1 + 70 at n2 + 30 in transit = 200 all the money");
    lab.crash(n(2));
    assert_eq!(lab.card(n(1)), "money 130; recorded 100 n1 #1; in transit 30 from n2; waits for none");
    assert_eq!(lab.card(n(2)), "money 70; recorded 70 n1 #1; in transit none; waits for none");
}
