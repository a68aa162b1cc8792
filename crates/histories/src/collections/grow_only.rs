//! Decides linearizability of a set to which each element is added once, and from which none is removed.
//!
//! The set only grows, so of any two reads one contains the other. That fixes their order, and puts each add after the
//! answers that lack its element and before those that have it. Each operation takes effect as early as these constraints
//! allow. The history is linearizable exactly if that is never after the operation's answer.

use super::set::{Set, Step};
use super::{Linearization, Members, answered};
use crate::KeyedOperation;
use crate::anomaly::Violation;
use netsplit_text::told;
use std::collections::BTreeMap;

/// The operations on one element, by their indexes.
#[derive(Default)]
struct Element {
    add: Option<usize>,
    /// Each `contains` that did not find it, and each that did.
    missed: Vec<usize>,
    found: Vec<usize>,
}

/// An operation cannot take effect before this.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Bound {
    instant: u64,
    /// The operation that was invoked then.
    cause: usize,
    /// A read that comes between the two.
    read: Option<usize>,
}

/// A linearization in the making.
struct Placing<'a> {
    history: &'a [KeyedOperation<Set>],
    instants: Vec<(u64, usize)>,
}

/// A linearization of the operations with these indexes; `None` if an element is removed, or added twice.
pub fn decide(history: &[KeyedOperation<Set>], places: &[usize]) -> Option<Linearization> {
    let mut elements: BTreeMap<usize, Element> = BTreeMap::new();
    let mut reads: Vec<(&Members, usize)> = Vec::new();
    for &place in places {
        match &history[place].input.1 {
            Step::Update(element, added) => {
                if !added || elements.entry(*element).or_default().add.replace(place).is_some() {
                    return None;
                }
            }
            Step::Contains(element, true) => elements.entry(*element).or_default().found.push(place),
            Step::Contains(element, false) => elements.entry(*element).or_default().missed.push(place),
            Step::Read(members) => reads.push((members, place)),
            Step::Unanswered => {}
        }
    }
    reads.sort_by_cached_key(|(members, _)| members.count());
    let mut placing = Placing { history, instants: Vec::with_capacity(places.len()) };
    Some(placing.place_all(elements, &reads).map(|()| placing.instants))
}

impl Placing<'_> {
    /// `reads` are sorted by size.
    fn place_all(
        &mut self,
        mut elements: BTreeMap<usize, Element>,
        reads: &[(&Members, usize)],
    ) -> Result<(), Violation> {
        let empty = Members::default();
        let (mut smaller, mut smaller_read, mut after_reads) = (&empty, None, None);
        for equal in reads.chunk_by(|one, other| one.0 == other.0) {
            let (members, read) = equal[0];
            if smaller.difference(members).next().is_some() {
                let sentence =
                    told!("each of two reads has an element that the other lacks", "两次读取各有对方缺少的元素");
                return Err(Violation::new("incompatible-reads", sentence, smaller_read.into_iter().chain([read])));
            }
            let mut after_adds = after_reads;
            for element in members.difference(smaller) {
                let element = elements.remove(&element).unwrap_or_default();
                after_adds = after_adds.max(self.place_element(&element, after_reads, Some(read))?);
            }
            for &(_, read) in equal {
                let bound = self.place(read, after_adds)?;
                after_reads = after_reads.max(Some(Bound { read: Some(read), ..bound }));
            }
            (smaller, smaller_read) = (members, Some(read));
        }
        elements.values().try_for_each(|element| self.place_element(element, after_reads, None).map(drop))
    }

    /// Places an element's operations. `read` is a read that has the element. When its add takes effect.
    fn place_element(
        &mut self,
        element: &Element,
        mut after: Option<Bound>,
        read: Option<usize>,
    ) -> Result<Option<Bound>, Violation> {
        for &missed in &element.missed {
            after = after.max(Some(self.place(missed, None)?));
        }
        let Some(add) = element.add else {
            let Some(seen) = read.or(element.found.first().copied()) else { return Ok(None) };
            let sentence = told!("an element was found that nobody added", "读到了从未添加的元素");
            return Err(Violation::new("thin-air", sentence, [seen]));
        };
        let added = Some(self.place(add, after)?);
        element.found.iter().try_for_each(|found| self.place(*found, added).map(drop))?;
        Ok(added)
    }

    /// Lets an operation take effect as early as it can.
    fn place(&mut self, place: usize, after: Option<Bound>) -> Result<Bound, Violation> {
        let own = Bound { instant: self.history[place].invoked, cause: place, read: None };
        let bound = after.map_or(own, |after| after.max(own));
        if bound.instant > answered(&self.history[place]) {
            return Err(self.too_late(place, bound));
        }
        self.instants.push((bound.instant, place));
        Ok(bound)
    }

    /// An operation was answered before another began that must come before it.
    fn too_late(&self, place: usize, Bound { cause, read, .. }: Bound) -> Violation {
        let step = |place: usize| &self.history[place].input.1;
        // A read says something about every element, so it needs no other read to order it.
        let direct = read.is_none() || [cause, place].into_iter().any(|end| matches!(step(end), Step::Read(_)));
        let (name, sentence) = match (direct, step(cause)) {
            (true, Step::Update(..)) => {
                ("future-read", told!("an element was found before its add began", "元素在开始添加之前就被读到"))
            }
            (true, _) => (
                "stale-read",
                told!(
                    "an answer lacks an element that had been added or found before",
                    "应答缺少此前已添加或已读到的元素"
                ),
            ),
            (false, _) => (
                "out-of-order",
                told!("a read has a later element, but lacks an earlier one", "读取含有较晚的元素，却缺少较早的元素"),
            ),
        };
        Violation::new(name, sentence, [place, cause].into_iter().chain(read.filter(|_| !direct)))
    }
}
