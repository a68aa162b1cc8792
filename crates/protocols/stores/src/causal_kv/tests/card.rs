//! What the cards and messages show.

use netsplit_common::shared::kv::Op;
use netsplit_lab::{Plan, n};
use netsplit_stores::causal_kv::CausalKv;

#[test]
fn a_write_carries_what_its_client_has_seen() {
    let put = |key: &str| Op::Put { key: key.into(), value: "1".into() };
    let mut lab = Plan::<CausalKv>::of(&[3, 1]).start();
    assert_eq!(lab.ask(n(4), put("x")).run(100).card(n(4)), "has seen x #1");
    assert!(lab.ask(n(4), put("y")).contents().iter().any(|it| it.ends_with("y=1 after x #1")));
    assert_eq!(lab.run(200).crash(n(3)).card(n(3)), "data x=1 y=1; held back none; waits for none");
}
