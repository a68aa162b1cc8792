//! The liveness invariants, which no bug switch violates, notice servers that are broken in other ways.

use crate::raft::tests::lone::put;
use netsplit_lab::{Plan, n};
use netsplit_raft::raft::Raft;

#[test]
pub fn a_request_without_an_answer_is_noticed() {
    let mut cluster = Plan::<Raft>::of(&[3, 1]).ignoring(|_| true);
    cluster.ask(n(4), put("x", "1").into()).run_until_violated("every-request-answered", 60_000);
}

#[test]
pub fn a_flood_of_messages_is_noticed() {
    Plan::<Raft>::of(&[3]).echoing().run_until_violated("messages-bounded", 1_000);
}
