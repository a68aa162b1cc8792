//! Searches for a version order under which a history satisfies an isolation level. Lists reveal their version order;
//! registers mostly do not.
//!
//! A version is read before it is overwritten. So if one transaction wrote a version, a second read it, and a third
//! wrote the same key, the third came before the first or after the second. The search sorts all transactions by the
//! known constraints. Where the third lands between the other two, it tries one alternative, and backtracks to the
//! other if that fails. An order without such a case explains the history.

use super::graph::Graph;
use super::{Step, Transaction};
use crate::causal::Meter;
use crate::verdict::{Because, Unknown};
use std::cmp::Reverse;
use std::collections::{BTreeSet, BinaryHeap, HashMap, VecDeque};

/// The last version that a transaction wrote of a key.
#[derive(Clone, Debug)]
pub(super) struct Version {
    pub key: usize,
    pub by: usize,
    /// The others who read it.
    pub readers: Vec<usize>,
}

/// The versions that transactions left, given by key and writer, and those that others read, each with its reader.
pub(super) fn versions(
    left: impl Iterator<Item = (usize, usize)>,
    read: impl Iterator<Item = (usize, usize, usize)>,
) -> Vec<Version> {
    let mut versions: Vec<Version> = Vec::new();
    let mut places: HashMap<(usize, usize), usize> = HashMap::new();
    for (key, by) in left {
        places.entry((key, by)).or_insert_with(|| {
            versions.push(Version { key, by, readers: Vec::new() });
            versions.len() - 1
        });
    }
    for (key, by, reader) in read {
        let version = places.get(&(key, by)).map(|place| &mut versions[*place]);
        if let Some(Version { readers, .. }) = version.filter(|_| by != reader)
            && readers.last() != Some(&reader)
        {
            readers.push(reader);
        }
    }
    versions
}

/// Why there is no such order.
#[derive(Clone, Debug, Default)]
pub(super) struct Failure {
    /// Each of these must come before the next, and the last before the first.
    pub cycle: Vec<Step>,
    /// The transactions that show it.
    pub grounds: Vec<usize>,
    /// The choices on which it depends.
    blamed: Vec<usize>,
}

impl Failure {
    /// Both of these, and so neither of two ways.
    fn and(mut self, other: Failure) -> Failure {
        self.grounds.extend(other.grounds);
        self.blamed.extend(other.blamed);
        self
    }
}

/// When a transaction reads and when it writes: with snapshots first the one and then the other, else both at once.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Moments {
    One,
    Two,
}

impl Moments {
    fn reads(self, transaction: usize) -> usize {
        if self == Moments::One { transaction } else { 2 * transaction }
    }

    fn writes(self, transaction: usize) -> usize {
        if self == Moments::One { transaction } else { 2 * transaction + 1 }
    }

    /// From when to when a step leads: who missed a version read before it was written, and else one was over.
    fn of(self, step: &Step) -> (usize, usize) {
        match step.because {
            Because::ReadBefore => (self.reads(step.from), self.writes(step.to)),
            _ => (self.writes(step.from), self.reads(step.to)),
        }
    }
}

/// What comes after a moment.
#[derive(Clone, Copy, Debug)]
struct Link {
    to: usize,
    /// Nothing from a transaction's reads to its writes.
    step: Option<Step>,
    /// The choice that it is, if it is one.
    choice: Option<usize>,
}

/// One of two steps, taken.
#[derive(Debug)]
struct Choice {
    taken: Step,
    /// What can still be taken instead.
    other: Option<Step>,
    /// Why not the one that was excluded.
    excluded: Failure,
}

/// Two steps of which there must be one, since a version was overwritten too early.
struct Clash {
    steps: [Step; 2],
    /// All whom it concerns.
    grounds: [usize; 3],
}

/// A search for an order.
pub(super) struct Search<'a> {
    moments: Moments,
    versions: &'a [Version],
    keys: usize,
    /// By transaction, the versions that it wrote, and those of others that it read.
    wrote: Vec<Vec<usize>>,
    read: Vec<Vec<usize>>,
    /// By transaction, when it probably took place.
    likely: Vec<u64>,
    links: Vec<Vec<Link>>,
    choices: Vec<Choice>,
}

impl<'a> Search<'a> {
    /// A search for an order that keeps to those steps of a graph that are wanted.
    pub fn new<M>(
        history: &[&Transaction<M>],
        versions: &'a [Version],
        graph: &Graph,
        moments: Moments,
        wanted: impl Fn(&Step) -> bool,
    ) -> Self {
        let nothing = || vec![Vec::new(); history.len()];
        let (mut wrote, mut read) = (nothing(), nothing());
        for (place, version) in versions.iter().enumerate() {
            wrote[version.by].push(place);
            version.readers.iter().for_each(|reader| read[*reader].push(place));
        }
        let mut links = vec![Vec::new(); moments.reads(history.len())];
        if moments == Moments::Two {
            for transaction in 0..history.len() {
                let to = moments.writes(transaction);
                links[moments.reads(transaction)].push(Link { to, step: None, choice: None });
            }
        }
        for step in graph.steps().iter().filter(|step| wanted(step)) {
            let (from, to) = moments.of(step);
            links[from].push(Link { to, step: Some(*step), choice: None });
        }
        let keys = versions.iter().map(|version| version.key + 1).max().unwrap_or(0);
        let likely = history.iter().map(|transaction| transaction.answered.unwrap_or(transaction.invoked)).collect();
        Search { moments, versions, keys, wrote, read, likely, links, choices: Vec::new() }
    }

    /// Why there is no order; nothing if there is one, or if what is certain already goes round in a circle.
    pub fn refute(mut self, meter: &mut Meter) -> Result<Option<Failure>, Unknown> {
        loop {
            meter.spend(self.links.iter().map(|links| 1 + links.len() as u64).sum())?;
            let (places, clashes) = self.arrange();
            if clashes.is_empty() || places.contains(&usize::MAX) {
                return Ok(None);
            }
            // What was chosen changes the order up to here.
            let mut changed = 0;
            for clash in clashes {
                let ends = clash.steps.iter().map(|step| self.moments.of(step));
                let ends = ends.flat_map(|(from, to)| [places[from], places[to]]);
                let (first, last) = ends.fold((usize::MAX, 0), |(first, last), at| (first.min(at), last.max(at)));
                if first < changed {
                    continue;
                }
                changed = last + 1;
                let Some(failure) = self.choose(&clash, &places, meter)? else { continue };
                if let Some(failure) = self.go_back(failure) {
                    return Ok(Some(failure));
                }
                break;
            }
        }
    }

    /// Puts all moments in an order that keeps to the links, and in which versions are overwritten as late as can be. By
    /// moment its place, and where a version was overwritten too early.
    fn arrange(&self) -> (Vec<usize>, Vec<Clash>) {
        let mut waits_for = vec![0_usize; self.links.len()];
        self.links.iter().flatten().for_each(|link| waits_for[link.to] += 1);
        let time = |moment: usize| match self.moments {
            Moments::One => (self.likely[moment], moment),
            Moments::Two => (self.likely[moment / 2], moment),
        };
        let mut next: BinaryHeap<Reverse<(u64, usize)>> = (0..self.links.len())
            .filter(|moment| waits_for[*moment] == 0)
            .map(|moment| Reverse(time(moment)))
            .collect();
        // Who would overwrite what somebody is still to read, and by version who waits for that.
        let mut waiting: BTreeSet<(u64, usize)> = BTreeSet::new();
        let mut waiting_for: Vec<Vec<usize>> = vec![Vec::new(); self.versions.len()];
        let mut unread: Vec<usize> = self.versions.iter().map(|version| version.readers.len()).collect();
        let mut latest: Vec<Option<usize>> = vec![None; self.keys];
        let (mut places, mut clashes) = (vec![usize::MAX; self.links.len()], Vec::new());
        let mut place = 0;
        loop {
            let (moment, patient) = match next.pop() {
                Some(Reverse((_, moment))) => (moment, true),
                None => match waiting.pop_first() {
                    Some((_, moment)) => (moment, false),
                    None => return (places, clashes),
                },
            };
            let transaction = if self.moments == Moments::One { moment } else { moment / 2 };
            let (reads, writes) = (self.moments.reads(transaction), self.moments.writes(transaction));
            if moment == writes && patient {
                let own = |version: usize| usize::from(moment == reads && self.read[transaction].contains(&version));
                let mut overwritten = self.wrote[transaction].iter().filter_map(|new| latest[self.versions[*new].key]);
                if let Some(wanted) = overwritten.find(|version| unread[*version] > own(*version)) {
                    waiting_for[wanted].push(moment);
                    waiting.insert(time(moment));
                    continue;
                }
            }
            places[moment] = place;
            place += 1;
            if moment == reads {
                for version in &self.read[transaction] {
                    unread[*version] -= 1;
                    // The last to read it may be who waits.
                    if unread[*version] <= 1 {
                        let free = waiting_for[*version].drain(..).map(time).filter(|free| waiting.remove(free));
                        next.extend(free.map(Reverse));
                    }
                }
            }
            if moment == writes {
                for new in &self.wrote[transaction] {
                    let key = self.versions[*new].key;
                    if let Some(old) = latest[key].replace(*new) {
                        self.clashes(transaction, &self.versions[old], &places, &mut clashes);
                    }
                }
            }
            for link in &self.links[moment] {
                waits_for[link.to] -= 1;
                if waits_for[link.to] == 0 {
                    next.push(Reverse(time(link.to)));
                }
            }
        }
    }

    /// What is wrong if a transaction overwrites a version now.
    fn clashes(&self, by: usize, old: &Version, places: &[usize], clashes: &mut Vec<Clash>) {
        let step = |from, to, because| Step { from, to, because, key: Some(old.key) };
        if places[self.moments.writes(old.by)] > places[self.moments.reads(by)] && self.moments == Moments::Two {
            let steps = [step(by, old.by, Because::WrittenAfter), step(old.by, by, Because::WrittenAfter)];
            clashes.push(Clash { steps, grounds: [by, old.by, by] });
        }
        for reader in old.readers.iter().copied() {
            if places[self.moments.reads(reader)] == usize::MAX {
                let steps = [step(by, old.by, Because::WrittenAfter), step(reader, by, Because::ReadBefore)];
                clashes.push(Clash { steps, grounds: [by, old.by, reader] });
            }
        }
    }

    /// Takes one of the two steps; or says why neither can be.
    fn choose(&mut self, clash: &Clash, places: &[usize], meter: &mut Meter) -> Result<Option<Failure>, Unknown> {
        let [first, second] = clash.steps;
        let excluded = [self.excluded(&first, places, meter)?, self.excluded(&second, places, meter)?];
        let grounds = Failure { grounds: clash.grounds.to_vec(), ..Failure::default() };
        match excluded {
            [Some(first), Some(second)] => return Ok(Some(second.and(first).and(grounds))),
            [Some(failure), None] => self.take(second, None, failure.and(grounds)),
            [None, Some(failure)] => self.take(first, None, failure.and(grounds)),
            [None, None] if self.likely[second.from] < self.likely[second.to] => {
                self.take(second, Some(first), grounds);
            }
            [None, None] => self.take(first, Some(second), grounds),
        }
        Ok(None)
    }

    fn take(&mut self, taken: Step, other: Option<Step>, excluded: Failure) {
        let (from, to) = self.moments.of(&taken);
        self.links[from].push(Link { to, step: Some(taken), choice: Some(self.choices.len()) });
        self.choices.push(Choice { taken, other, excluded });
    }

    /// Why a step cannot be, if something would then come before itself.
    fn excluded(&self, step: &Step, places: &[usize], meter: &mut Meter) -> Result<Option<Failure>, Unknown> {
        let (end, start) = self.moments.of(step);
        let mut came: Vec<(usize, Link)> = Vec::new();
        let mut met: BTreeSet<usize> = BTreeSet::from([start]);
        let mut queue = VecDeque::from([(start, usize::MAX)]);
        while let Some((moment, nth)) = queue.pop_front() {
            meter.spend(1 + self.links[moment].len() as u64)?;
            for link in self.links[moment].iter().filter(|link| places[link.to] <= places[end]) {
                if !met.insert(link.to) {
                    continue;
                }
                came.push((nth, *link));
                if link.to == end {
                    return Ok(Some(around(step, &came)));
                }
                queue.push_back((link.to, came.len() - 1));
            }
        }
        Ok(None)
    }

    /// Undoes choices up to one on which the failure depends and that can be made otherwise. The failure if there is none.
    fn go_back(&mut self, mut failure: Failure) -> Option<Failure> {
        loop {
            failure.blamed.sort_unstable();
            failure.blamed.dedup();
            let Some(last) = failure.blamed.pop() else { return Some(failure) };
            while self.choices.len() > last + 1 {
                self.undo();
            }
            let Some(Choice { other, excluded, .. }) = self.undo() else { return Some(failure) };
            failure = failure.and(excluded);
            if let Some(other) = other {
                self.take(other, None, failure);
                return None;
            }
        }
    }

    fn undo(&mut self) -> Option<Choice> {
        let choice = self.choices.pop()?;
        self.links[self.moments.of(&choice.taken).0].pop();
        Some(choice)
    }
}

/// The cycle of a step and the links by which a search came back to where it begins.
fn around(step: &Step, came: &[(usize, Link)]) -> Failure {
    let mut failure = Failure { cycle: vec![*step], grounds: vec![step.from, step.to], blamed: Vec::new() };
    let mut at = came.len() - 1;
    while let Some((before, link)) = came.get(at) {
        failure.cycle.extend(link.step);
        failure.grounds.extend(link.step.map(|step| step.from));
        failure.blamed.extend(link.choice);
        at = *before;
    }
    failure.cycle[1..].reverse();
    failure
}
