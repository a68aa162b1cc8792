//! Causal convergence (CCv in Bouajjani, Enea, Guerraoui, Hamza 2017): there is one order of all writes that respects causes,
//! and each read returns the last, in that order, of the writes of its key that are among its causes.
//!
//! So each such write must come before the one that was read. By the paper's theorem, an order exists unless these edges and
//! the causes form a cycle, or a read returns the initial value after a write.

use super::accesses::{Accesses, Source};
use super::budget::Meter;
use super::graph::members;
use super::sources::{Sources, cause};
use super::views::{Failure, stale, without, writes_as_sets};
use crate::verdict::Unknown;

pub(super) fn refute(accesses: &Accesses, sources: &Sources, meter: &mut Meter) -> Result<Option<Failure>, Unknown> {
    let mut cause = cause(accesses, sources);
    if let Some(failure) = Failure::of_cycle(&mut cause, meter)? {
        return Ok(Some(failure));
    }
    // What a read has seen follows from the causes alone, and not from the order of the writes.
    let (writes, mut order) = (writes_as_sets(accesses), cause.clone());
    for (read, source) in sources.iter().enumerate() {
        let Some(source) = *source else { continue };
        meter.spend(1 + accesses.all.len() as u64 / 256)?;
        let seen: Vec<u64> =
            cause.before(read).iter().zip(&writes[accesses.all[read].key]).map(|(a, b)| a & b).collect();
        match source {
            Source::Initial => {
                if let Some(write) = members(&seen).next() {
                    return stale(&cause, read, source, write, meter).map(Some);
                }
            }
            Source::Write(source) => {
                let mut rivals = without(&seen, order.before(source));
                rivals[source / 64] &= !(1 << (source % 64));
                order.infer(&rivals, source, read);
                order.fits(meter)?;
            }
        }
    }
    Failure::of_cycle(&mut order, meter)
}
