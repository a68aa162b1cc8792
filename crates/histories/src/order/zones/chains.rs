//! The zone test for linearizability (Gibbons, Korach 1997), for histories whose reads-from relation is known.
//!
//! A write and its reads form a *cluster*: in a valid order, no other write comes between them. A successful
//! compare-and-set links the cluster that it read to the one that it wrote, so clusters form *chains*.
//!
//! Two times of a chain matter: its earliest response and its latest invocation. If the invocation is later, the object
//! held the chain's values during the whole interval between them: a *forward zone*. If the response is later, the
//! whole chain can have happened at any one instant of the interval: a *backward zone*. A valid order exists if and
//! only if no two forward zones overlap and no backward zone lies within a forward zone.

use super::accesses::{Access, Accesses, FIRST, Found, NEVER};

/// Why there is no order. Operations are named by their numbers among the accesses.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Clash {
    /// There is nothing that this can have read.
    NoSource(usize),
    /// Two replaced what the same write had written.
    Twice { write: usize, replaced: [usize; 2] },
    /// Each found what the one before it had written, and the first what the last had.
    Round(Vec<usize>),
    /// The one must come after the other by what was read, but was answered before the other was asked for.
    Within { first: usize, then: usize },
    /// Two chains would each have to come before the other.
    Between(Zone, Zone),
}

/// What matters of a chain.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Zone {
    /// The operation that was answered first, and when.
    pub answered: (u64, usize),
    /// The operation that was asked for last, and when.
    pub asked: (u64, usize),
}

impl Zone {
    fn is_forward(&self) -> bool {
        self.answered.0 < self.asked.0
    }
}

/// Who comes after whom for what was read.
pub struct Chains<'a> {
    accesses: &'a Accesses,
    /// By access, the write that it read, if that is decided.
    sources: &'a [Option<usize>],
    /// Which operations took effect: those that were answered, and those whose writes somebody read.
    present: Vec<bool>,
    /// By write, who replaced what it wrote.
    replaced_by: Vec<Option<usize>>,
    /// Those who only read, by what they read: those of a write begin where it says.
    readers: Vec<usize>,
    starts: Vec<usize>,
}

impl<'a> Chains<'a> {
    /// What follows from what was read.
    pub fn new(accesses: &'a Accesses, sources: &'a [Option<usize>]) -> Result<Chains<'a>, Clash> {
        let all = &accesses.all;
        let mut present: Vec<bool> = all.iter().map(|access| access.to != NEVER).collect();
        for read in 0..all.len() {
            let mut at = read;
            while let Some(write) = sources[at].filter(|write| present[at] && !present[*write]) {
                present[write] = true;
                at = write;
            }
        }
        let mut replaced_by: Vec<Option<usize>> = vec![None; all.len()];
        let mut starts = vec![0; all.len() + 1];
        for at in (0..all.len()).filter(|at| present[*at]) {
            let Some(write) = sources[at] else { continue };
            if all[at].wrote.is_none() {
                starts[write] += 1;
            } else if let Some(other) = replaced_by[write].replace(at) {
                return Err(Clash::Twice { write, replaced: [other, at] });
            }
        }
        let mut end = 0;
        for start in &mut starts {
            end += *start;
            *start = end;
        }
        let mut readers = vec![0; end];
        for at in (0..all.len()).rev() {
            let Some(write) = sources[at].filter(|_| present[at] && all[at].wrote.is_none()) else { continue };
            starts[write] -= 1;
            readers[starts[write]] = at;
        }
        Ok(Chains { accesses, sources, present, replaced_by, readers, starts })
    }

    fn access(&self, at: usize) -> &Access {
        &self.accesses.all[at]
    }

    fn readers(&self, write: usize) -> &[usize] {
        &self.readers[self.starts[write]..self.starts[write + 1]]
    }

    /// The writes of the chain that begins with this one.
    pub fn writes(&self, first: usize) -> impl Iterator<Item = usize> + '_ {
        std::iter::successors(Some(first), |write| self.replaced_by[*write])
    }

    /// One order of all operations of which it is known what they read, and of all writes.
    pub fn order(&self) -> Result<Vec<usize>, Clash> {
        let all = &self.accesses.all;
        let begins = |at: &usize| self.present[*at] && all[*at].wrote.is_some() && self.sources[*at].is_none();
        let mut zones: Vec<(usize, Zone)> = Vec::new();
        let mut met = 0;
        for first in (0..all.len()).filter(begins) {
            met += self.writes(first).count();
            zones.push((first, self.zone(first)?));
        }
        if met < (0..all.len()).filter(|at| self.present[*at] && all[*at].wrote.is_some()).count() {
            return Err(Clash::Round(self.round()));
        }
        let mut order = Vec::with_capacity(all.len());
        for first in self.one_after_another(zones)? {
            for write in self.writes(first) {
                order.push(write);
                order.extend(self.readers(write));
            }
        }
        Ok(order)
    }

    /// The zone of a chain, if its operations can have come one after another.
    fn zone(&self, first: usize) -> Result<Zone, Clash> {
        let of = |at: usize| (self.access(at).to, self.access(at).from, at);
        let (to, from, _) = of(first);
        let mut zone = Zone { answered: (to, first), asked: (from, first) };
        for write in self.writes(first) {
            let before = zone.asked;
            for (to, from, at) in std::iter::once(write).chain(self.readers(write).iter().copied()).map(of) {
                // The write comes before its readers, and they in any order.
                let before = if at == write { before } else { before.max((self.access(write).from, write)) };
                if to < before.0 {
                    return Err(Clash::Within { first: before.1, then: at });
                }
                zone.answered = zone.answered.min((to, at));
                zone.asked = zone.asked.max((from, at));
            }
        }
        Ok(zone)
    }

    /// Puts chains in order, by their first writes.
    fn one_after_another(&self, mut zones: Vec<(usize, Zone)>) -> Result<Vec<usize>, Clash> {
        let mut forward: Vec<Zone> = zones.iter().map(|(_, zone)| *zone).filter(Zone::is_forward).collect();
        forward.sort_unstable_by_key(|zone| zone.answered);
        if let Some(pair) = forward.windows(2).find(|pair| pair[1].answered.0 < pair[0].asked.0) {
            return Err(Clash::Between(pair[0], pair[1]));
        }
        let mut order: Vec<(u64, usize)> = Vec::with_capacity(zones.len());
        for (first, zone) in zones.drain(..) {
            if zone.is_forward() {
                order.push((zone.answered.0, first));
                continue;
            }
            // As early as it can be: when the last question was asked, or when that zone ends in which it was.
            let around = forward.partition_point(|other| other.answered.0 < zone.asked.0).checked_sub(1);
            let until = around.map(|at| forward[at]).filter(|around| zone.asked.0 < around.asked.0);
            if let Some(around) = until.filter(|around| zone.answered.0 < around.asked.0) {
                return Err(Clash::Between(around, zone));
            }
            order.push((until.map_or(zone.asked.0, |around| around.asked.0), first));
        }
        order.sort_unstable();
        Ok(order.into_iter().map(|(_, first)| first).collect())
    }

    /// Writes each of which replaced what the one before it had written.
    fn round(&self) -> Vec<usize> {
        let all = &self.accesses.all;
        let mut met = vec![false; all.len()];
        for first in (0..all.len()).filter(|at| self.sources[*at].is_none()) {
            self.writes(first).for_each(|write| met[write] = true);
        }
        let left = (0..all.len()).find(|at| self.present[*at] && all[*at].wrote.is_some() && !met[*at]);
        let Some(first) = left else { return Vec::new() };
        std::iter::once(first).chain(self.writes(first).skip(1).take_while(|write| *write != first)).collect()
    }

    /// Whether an operation took effect, as far as it is decided what others read.
    pub fn is_present(&self, at: usize) -> bool {
        self.present[at]
    }

    /// Whether it is not decided yet what an operation found that says something about it.
    pub fn is_open(&self, at: usize) -> bool {
        self.present[at] && at != FIRST && self.sources[at].is_none() && self.access(at).found != Found::Nothing
    }
}
