//! Checks histories of key-value stores against any of the consistency models.

use crate::causal::{self, StoreOperation};
use crate::convergence;
use crate::kv::Key;
use crate::order::{self, Judging, Order};
use crate::sequential;
use crate::session::{self, Guarantee};
use crate::verdict::{Budget, Level, Verdict};

/// Judges what the clients of a store saw. `key` is what each key is at first. Where no one order is asked for, nothing may
/// be appended, and no key has a value at first.
pub fn judge(key: &Key, level: Level, history: &[StoreOperation], budget: Budget) -> Verdict {
    // All read the same in the end only if the one order keeps real time.
    let follows = level.order().is_none() && level != Level::Convergent;
    if follows && is_in_order(key, history, budget) {
        return Verdict::Holds { order: None };
    }
    match level {
        Level::Linearizable => order::judge(key, Order::RealTime, history, budget),
        Level::Sequential => sequential::judge(key, history, budget, true),
        Level::Causal => causal::judge(history, budget),
        Level::ReadYourWrites => session::judge(Guarantee::ReadYourWrites, history, budget),
        Level::MonotonicReads => session::judge(Guarantee::MonotonicReads, history, budget),
        Level::MonotonicWrites => session::judge(Guarantee::MonotonicWrites, history, budget),
        Level::WritesFollowReads => session::judge(Guarantee::WritesFollowReads, history, budget),
        Level::Convergent => convergence::judge(history),
        Level::CausalConvergence => causal::judge_convergence(history, budget),
    }
}

/// Whether one order that is soon found explains the history. Then causal consistency holds and all that it implies, and
/// nobody needs to find out which of several versions each read read.
fn is_in_order(key: &Key, history: &[StoreOperation], budget: Budget) -> bool {
    let mut search = Judging::new(key.clone(), Order::Client, history.to_vec(), budget).without_minimizing();
    matches!(search.run(&mut sequential::easy_steps(history, budget)), Some(Verdict::Holds { .. }))
}
