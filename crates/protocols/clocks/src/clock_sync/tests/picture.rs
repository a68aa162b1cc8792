//! What the protocol's own picture shows.

use netsplit_clocks::clock_sync::{ClockSync, Config, Op};
use netsplit_lab::{Plan, constant, n};
use netsplit_sim::{Intervention, Span};

#[test]
fn an_offset_is_gone_with_the_answer_and_a_later_one_is_worked_off() {
    let config = Config { period: Span::secs(3_600), ..Config::default() };
    let mut lab = Plan::<ClockSync> { config, link: constant(10), ..Plan::of(&[1, 1]) }.start();
    lab.apply(Intervention::Clock(n(2).into(), 700_000_000, 0)).ask(n(2), Op::Sync {}).run(15);
    assert_eq!(
        lab.picture(),
        ["The server sends n2 the time to set its clock by", "n1: time server", "n2: 700 ms ahead"]
    );
    assert_eq!(
        lab.run(15).picture(),
        ["The clients have taken the server's time: all clocks agree", "n1: time server", "n2: on time"]
    );
    lab.apply(Intervention::Clock(n(2).into(), 100_000_000, 0)).ask(n(2), Op::Sync {}).run(60);
    assert_eq!(
        lab.picture(),
        ["n2 must not turn its clock back, so it runs at half speed", "n1: time server", "n2: 80 ms ahead"]
    );
}
