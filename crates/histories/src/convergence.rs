//! Checks eventual convergence (Terry et al. 1995): once writes stop, all clients eventually read the same value. A
//! history is finite, so the verdict describes its end, and one more read can change it.

use crate::causal::{Accesses, StoreOperation};
use crate::register::Found;
use crate::verdict::{Refutation, Verdict};

/// Whether, of each key of which all writes are answered, the latest reads of all clients agree: of those reads that began
/// after the last write was answered.
pub fn judge(history: &[StoreOperation]) -> Verdict {
    let accesses = Accesses::new(history, 0..history.len());
    let clash = (0..accesses.writes.len()).find_map(|key| {
        let latest = latest_reads(&accesses, key)?;
        let pairs = latest.iter().flat_map(|one| latest.iter().map(move |other| (*one, *other)));
        pairs.into_iter().find(|(one, other)| contradict(accesses.all[*one].read, accesses.all[*other].read))
    });
    let Some((one, other)) = clash else { return Verdict::Holds { order: None } };
    let mut minimal = vec![accesses.all[one].place, accesses.all[other].place];
    minimal.sort_unstable();
    Verdict::Fails(Refutation { minimal, ..Refutation::default() })
}

/// Whether two clients read a key after its last write. If not, [`judge`] has nothing to compare.
pub(crate) fn compares_reads(history: &[StoreOperation]) -> bool {
    let accesses = Accesses::new(history, 0..history.len());
    (0..accesses.writes.len())
        .filter_map(|key| latest_reads(&accesses, key))
        .any(|latest| latest.iter().filter(|read| accesses.all[**read].read.is_some()).count() > 1)
}

/// The latest read of each client that began when all writes of a key were over. `None` if one is pending.
fn latest_reads(accesses: &Accesses, key: usize) -> Option<Vec<usize>> {
    let answers: Option<Vec<u64>> = accesses.writes[key].iter().map(|write| accesses.all[*write].answered()).collect();
    let last = answers?.into_iter().max();
    let after = |access: &&usize| {
        let access = &accesses.all[**access];
        access.key == key && last.is_none_or(|last| access.invoked() > last)
    };
    Some(accesses.clients.iter().filter_map(|asked| asked.iter().rev().find(after).copied()).collect())
}

/// Whether no one version explains both.
fn contradict(one: Option<Found>, other: Option<Found>) -> bool {
    match (one, other) {
        (Some(Found::Is(one)), Some(Found::Is(other))) => one != other,
        (Some(Found::Is(value)), Some(Found::IsNot(other))) => value == other,
        _ => false,
    }
}
