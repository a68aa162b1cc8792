//! What the cards and messages show.

use netsplit_clocks::clock_sync::{ClockSync, Config, Msg, Op};
use netsplit_lab::{Plan, constant, n};
use netsplit_sim::Protocol;
use netsplit_sim::{Intervention, Span};

#[test]
fn a_wrong_clock_shows_until_the_server_has_answered() {
    let config = Config { period: Span::secs(3_600), ..Config::default() };
    let mut lab = Plan::<ClockSync> { config, link: constant(10), ..Plan::of(&[1, 1]) }.start();
    lab.apply(Intervention::Clock(n(2).into(), 700_000_000, 0)).ask(n(2), Op::Sync {}).run(15);
    assert_eq!(lab.contents(), ["Tell 10 ms"]);
    assert_eq!(lab.card(n(1)), "clock 15 ms");
    assert_eq!(lab.card(n(2)), "clock 715 ms; set by none; ahead none; round trip none; estimate none");
    assert_eq!(
        lab.run(15).card(n(2)),
        "clock 30 ms; set by n1 ±10 ms; ahead none; round trip 20 ms; estimate 10 + 10 = 20 ms"
    );
}

#[test]
fn an_adjustment_has_a_sign() {
    assert_eq!(ClockSync::content(&Msg::Adjust { by: -2_500_000 }).unwrap().text(&[]).en, "-2.5 ms");
}
