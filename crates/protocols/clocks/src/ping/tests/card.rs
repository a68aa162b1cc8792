//! What the cards and messages show.

use netsplit_clocks::ping::{Op, Ping};
use netsplit_lab::{Plan, constant, n};

#[test]
fn a_crashed_neighbour_keeps_its_data_and_is_not_heard() {
    let mut lab = Plan::<Ping> { link: constant(5), ..Plan::of(&[3]) }.start();
    lab.run(20).ask(n(1), Op::Store { key: "x".into(), value: "1".into() }).run(1);
    assert_eq!(lab.contents(), ["Data x=1"; 2]);
    lab.run(20).crash(n(3)).ask(n(1), Op::Ping {}).run(600);
    assert_eq!([lab.card(n(1)), lab.card(n(3))], ["data x=1; hears n2 pong; waits for n3", "data x=1"]);
}
