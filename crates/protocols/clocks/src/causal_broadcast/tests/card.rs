//! What the cards and messages show.

use netsplit_clocks::causal_broadcast::{CausalBroadcast, Config, Op};
use netsplit_lab::{Plan, constant, n};

#[test]
fn an_answer_is_held_back_until_its_question_is_there() {
    let config = Config { spontaneous: false, ..Config::default() };
    let mut lab = Plan::<CausalBroadcast> { config, link: constant(5), ..Plan::of(&[3]) }.start();
    lab.cut(n(1), n(3)).ask(n(1), Op::Broadcast { text: "why?".into() }).run(20);
    lab.ask(n(2), Op::Broadcast { text: "because".into() }).run(1);
    assert_eq!(lab.contents(), ["Post because [1 1]"; 2]);
    assert_eq!(lab.run(20).card(n(3)), "delivered none; held back because (pending); clock []; waits for n1 post 1");
    lab.heal().run(400).crash(n(3));
    assert_eq!(lab.card(n(3)), "delivered why? because; held back none; clock [1 1]; waits for none");
}
