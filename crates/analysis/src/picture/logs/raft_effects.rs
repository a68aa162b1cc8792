//! Finds the committed commands that have changed nothing. The log does not say so, so it comes from the trace.

use crate::picture::no_effect::NoEffect;
use netsplit_protocols::raft::{Line, Ret, Server, Store};
use netsplit_sim::{EventId, Trace};
use std::collections::BTreeMap;

/// So many of the last entries are looked at. In a longer log, a failed compare-and-set is not known.
const MOST_ENTRIES: u64 = 1_000;

/// By index. `latest` is the server's latest event.
pub(super) fn without_effect(trace: &Trace, latest: EventId, server: &Server) -> BTreeMap<u64, NoEffect> {
    let before_first = server.log().base_index().max(server.last_applied().saturating_sub(MOST_ENTRIES));
    let mut found = BTreeMap::new();
    let (mut index, mut event) = (server.last_applied(), latest);
    while index > before_first
        && let Some(row) = trace.event(event)
    {
        // Backwards, the lines about an entry come before the one that applies it.
        for line in trace.path_of(event).rev() {
            let is = |other: Line| line == u16::from(other);
            if is(Line::Apply) {
                index = index.saturating_sub(1);
            } else if is(Line::RefuseExpired) {
                found.insert(index, NoEffect::SessionExpired);
            } else if is(Line::RecogniseRetry) || is(Line::DiscardLate) {
                found.insert(index, NoEffect::Retry);
            }
        }
        event = row.before;
    }
    if before_first == 0 {
        let mut store = Store::default();
        for index in 1..=server.last_applied() {
            let op = server.log().get(index).and_then(|entry| entry.command.op());
            if op.is_some_and(|op| !found.contains_key(&index) && store.apply(op) == Ret::CasFailed) {
                found.insert(index, NoEffect::OtherValue);
            }
        }
    }
    found
}
