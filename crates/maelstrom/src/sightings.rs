//! Follows each element of a set through the reads of a history.
//!
//! Every read repeats nearly all elements. This pass looks at one read at a time, and keeps a few numbers per element.

use crate::choices::Workload;
use crate::json;
use crate::op::Op;
use crate::record::{Moment, Record};
use std::collections::BTreeMap;

/// What the clients saw of an element that one of them added.
#[derive(Default)]
pub struct Sighting {
    /// The index of its first add that was not refused, or else of a refused one.
    pub add: usize,
    /// When the first add of it was acknowledged.
    pub acknowledged: Option<Moment>,
    /// The first answer to a read that has it: when, and the read's index.
    pub first_seen: Option<(Moment, usize)>,
    /// When the latest read that has it was invoked.
    pub last_present: Option<Moment>,
    /// When the latest read that lacks it was invoked.
    pub last_absent: Option<Moment>,
}

/// What the clients saw of a set.
pub struct Sightings {
    /// By element, for all that were added.
    pub elements: BTreeMap<u32, Sighting>,
    /// The index of the first read with a number that cannot have been added by then, and that number.
    pub invented: Option<(usize, u32)>,
}

/// Follows all elements. The records are in the order of invocation.
pub fn sightings(workload: Option<Workload>, records: &[Record]) -> Sightings {
    let mut invented = None;
    let mut all: BTreeMap<u32, Sighting> = BTreeMap::new();
    for (place, record) in records.iter().enumerate().filter(|(_, record)| record.counts()) {
        if let Op::Broadcast(element) | Op::Insert(element) = record.op {
            let sighting = all.entry(element).or_insert_with(|| Sighting { add: place, ..Sighting::default() });
            if records[sighting.add].is_refused() {
                sighting.add = place;
            }
            sighting.acknowledged = sighting.acknowledged.or(record.succeeded());
        }
    }
    for (place, read) in records.iter().enumerate().filter(|(_, it)| matches!(it.op, Op::Read | Op::FinalRead)) {
        let Some((answered, found)) = read.succeeded().zip(read.result(workload).and_then(json::elements)) else {
            continue;
        };
        let mut found: Vec<u32> = found.filter_map(|element| element.parse().ok()).collect();
        found.sort_unstable();
        found.dedup();
        let mut found = found.into_iter().peekable();
        for (element, sighting) in &mut all {
            while let Some(other) = found.next_if(|other| other < element) {
                invented.get_or_insert((place, other));
            }
            if found.next_if_eq(element).is_some() {
                if records[sighting.add].invoked > answered || records[sighting.add].is_refused() {
                    invented.get_or_insert((place, *element));
                }
                sighting.last_present = Some(read.invoked);
                sighting.first_seen = sighting.first_seen.into_iter().chain([(answered, place)]).min();
            } else {
                sighting.last_absent = Some(read.invoked);
            }
        }
        invented = invented.or(found.next().map(|other| (place, other)));
    }
    Sightings { elements: all, invented }
}
