//! The set of messages that each node has sent, and the effect of delivering them. The effect is computed once for each
//! set and each local state of a receiver.

use super::numbers::{MOST, Memo};
use super::steps::{Registry, Steps, keep};
use netsplit_sim::NodeId;
use netsplit_sim::locals::Act;
use std::ops::Range;
use std::sync::Arc;

/// A set of messages from one node.
#[derive(Clone, Debug)]
struct Set {
    /// Their numbers, in order.
    letters: Arc<[u32]>,
    digest: u64,
}

/// What can come of the messages of a set when they arrive at a node in some local state.
#[derive(Clone, Copy, Debug)]
pub struct Arrivals {
    /// The places of outcomes ([`Sent::outcome`]) that change the receiver, and after them of those that only call forth answers.
    start: u32,
    answers: u32,
    end: u32,
    /// The set of all such answers.
    pub answered: u32,
    /// The set without the messages that have become meaningless to the receiver.
    pub rest: u32,
}

impl Arrivals {
    /// The outcomes that change the receiver, or that the monitor must see.
    pub fn changes(&self) -> Range<u32> {
        self.start..self.answers
    }
    /// The outcomes that only call forth answers.
    pub fn answers(&self) -> Range<u32> {
        self.answers..self.end
    }
}

/// What a thread knows of sets of messages.
pub struct Sent {
    registry: Arc<Registry>,
    sets: Vec<Option<Set>>,
    /// For each set, the nodes for which it is known to have no message, as [`bit`]s.
    spared: Vec<u16>,
    /// The sets that others become with the messages of an outcome.
    added: Memo,
    /// The sets that two others make up.
    united: Memo,
    /// What comes of a set in a local state.
    met: Memo,
    arrivals: Vec<Arrivals>,
    outcomes: Vec<u32>,
}

/// The set of no messages.
pub const NO_LETTERS: u32 = 0;

/// A node in a set of nodes. Every sixteenth has the same bit.
fn bit(node: NodeId) -> u16 {
    1 << (node.0 % 16)
}

impl Sent {
    /// Knows nothing yet.
    pub fn new(registry: Arc<Registry>) -> Sent {
        let (sets, spared, added, united, met, arrivals, outcomes) = Default::default();
        let mut sent = Sent { registry, sets, spared, added, united, met, arrivals, outcomes };
        sent.number(Set { letters: Arc::default(), digest: 0 });
        sent
    }

    /// So many bytes it takes, about.
    pub fn bytes(&self) -> usize {
        let sets: usize = self.sets.iter().flatten().map(|set| 56 + 4 * set.letters.len()).sum();
        let memos = self.added.bytes() + self.united.bytes() + self.met.bytes();
        sets + memos + 2 * self.spared.capacity() + 20 * self.arrivals.capacity() + 4 * self.outcomes.capacity()
    }
    /// Forgets what comes of sets if that is a lot. Later configurations seldom need what earlier ones did.
    pub fn make_room(&mut self) {
        if self.arrivals.len() > MOST {
            (self.met, self.arrivals, self.outcomes) = Default::default();
        }
    }

    /// The digest of a set.
    pub fn digest(&mut self, steps: &mut Steps, set: u32) -> u64 {
        // The usual case saves a call.
        match self.sets.get(set as usize) {
            Some(Some(known)) => known.digest,
            _ => self.set(steps, set).digest,
        }
    }
    /// The outcome at a place.
    pub fn outcome(&self, place: u32) -> u32 {
        self.outcomes[place as usize]
    }

    /// A set with the messages of an outcome.
    pub fn add(&mut self, steps: &mut Steps, set: u32, outcome: u32) -> u32 {
        if steps.outcome(outcome).sent.is_empty() {
            return set;
        }
        let key = u64::from(set) << 32 | u64::from(outcome);
        self.added.get(key).unwrap_or_else(|| {
            let sent = steps.outcome(outcome).sent.clone();
            let with = self.with(steps, set, &sent);
            self.added.keep(key, with);
            with
        })
    }

    /// A set with the messages of another.
    pub fn unite(&mut self, steps: &mut Steps, set: u32, other: u32) -> u32 {
        if other == NO_LETTERS || other == set {
            return set;
        }
        let key = u64::from(set) << 32 | u64::from(other);
        self.united.get(key).unwrap_or_else(|| {
            let letters = self.set(steps, other).letters.clone();
            let with = self.with(steps, set, &letters);
            self.united.keep(key, with);
            with
        })
    }

    /// What can come of the messages of a set that arrive at a node in this local state.
    #[inline(always)] // it is called many times for each event
    pub fn arrive(&mut self, steps: &mut Steps, at: NodeId, state: u32, set: u32) -> Arrivals {
        if self.spared.get(set as usize).is_some_and(|spared| spared & bit(at) != 0) {
            return Arrivals { start: 0, answers: 0, end: 0, answered: NO_LETTERS, rest: set };
        }
        *self.look_up(steps, at, state, set)
    }

    fn look_up(&mut self, steps: &mut Steps, at: NodeId, state: u32, set: u32) -> &Arrivals {
        let key = u64::from(set) << 32 | u64::from(state);
        let place = self.met.get(key).unwrap_or_else(|| {
            let arrivals = self.work_out(steps, at, state, set);
            self.arrivals.push(arrivals);
            self.met.keep(key, self.arrivals.len() as u32 - 1);
            self.arrivals.len() as u32 - 1
        });
        &self.arrivals[place as usize]
    }

    #[inline(never)] // rare, and it would slow down every look-up
    fn work_out(&mut self, steps: &mut Steps, at: NodeId, state: u32, set: u32) -> Arrivals {
        let (start, letters) = (self.outcomes.len() as u32, self.set(steps, set).letters.clone());
        let (mut rest, mut answers, mut answered) = (Vec::new(), Vec::new(), NO_LETTERS);
        let mut spared = u16::MAX;
        for letter in letters.iter().copied() {
            let (to, _) = steps.letter(letter);
            spared &= !bit(to);
            if to == at && steps.is_outdated(letter, state) {
                continue;
            }
            rest.push(letter);
            let outcomes = if to == at { steps.outcomes(at, state, Act::Deliver(letter)) } else { 0..0 };
            for number in outcomes {
                let outcome = steps.outcome(number);
                if outcome.state != state || outcome.is_watched {
                    self.outcomes.push(number);
                } else if !outcome.sent.is_empty() {
                    answers.push(number);
                    answered = self.add(steps, answered, number);
                }
            }
        }
        keep(&mut self.spared, set, spared);
        let middle = self.outcomes.len() as u32;
        self.outcomes.append(&mut answers);
        let rest = if rest.len() == letters.len() { set } else { self.with(steps, NO_LETTERS, &rest) };
        Arrivals { start, answers: middle, end: self.outcomes.len() as u32, answered, rest }
    }

    /// A set with more messages.
    fn with(&mut self, steps: &mut Steps, set: u32, more: &[u32]) -> u32 {
        let Set { letters, mut digest } = self.set(steps, set).clone();
        let mut all = letters.to_vec();
        for letter in more {
            if let Err(place) = all.binary_search(letter) {
                all.insert(place, *letter);
                digest = digest.wrapping_add(steps.letter(*letter).1);
            }
        }
        if all.len() == letters.len() { set } else { self.number(Set { letters: all.into(), digest }) }
    }

    fn number(&mut self, set: Set) -> u32 {
        let number = self.registry.number(set.digest, &set.letters);
        keep(&mut self.sets, number, Some(set));
        number
    }

    fn set(&mut self, steps: &mut Steps, number: u32) -> &Set {
        if !matches!(self.sets.get(number as usize), Some(Some(_))) {
            let letters = self.registry.letters(number);
            let digest = letters.iter().fold(0u64, |sum, letter| sum.wrapping_add(steps.letter(*letter).1));
            keep(&mut self.sets, number, Some(Set { letters, digest }));
        }
        self.sets[number as usize].as_ref().expect("it was kept just now")
    }
}
