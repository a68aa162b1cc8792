//! Bounded model checking: explores every order of events within bounds, and visits each configuration once. The search
//! is breadth-first, so it finds a shortest path.
//!
//! A configuration consists of each node's local state, all messages ever sent, and the remainder of the bounds. Any
//! sent message can arrive next, in any order, repeatedly or never. Any armed timer can expire, a client can make any
//! request (`every.rs`), and a node can crash and restart from its disk. An event without effect is skipped, because the run
//! has the same continuations without it, unless an invariant notices it. What could not be varied is reported (`fixed.rs`).
//!
//! [`Bounds::reduced`] gives the same result with far fewer configurations. Its two reductions are sound because
//! delivery never consumes a message, and no node can observe that a message was *not* sent:
//!
//! - Sending more messages never removes a continuation. So a message that leaves its receiver unchanged and only
//!   causes replies is delivered at once, without a step of its own. If such replies never end, the search begins anew without this.
//! - Messages that the receiver will always ignore ([`Protocol::is_outdated`]) do not distinguish configurations.
//!
//! The symmetry of equal nodes is not used: every protocol would have to say how its states and messages are renamed.
//!
//! [`Protocol::is_outdated`]: netsplit_sim::Protocol::is_outdated

pub(crate) mod constraint;
mod every;
pub(crate) mod exploration;
mod fifo;
pub(crate) mod fixed;
pub(crate) mod growth;
mod numbers;
mod replay;
pub(crate) mod requests;
mod rows;
mod scope;
mod sent;
pub mod shared;
mod steps;
#[cfg(test)]
mod tests;
mod walk;
mod worker;

pub use constraint::BadConstraint;
use constraint::Constraint;
pub use exploration::Exploration;
pub use fixed::Fixed;
pub use growth::Growth;
use netsplit_protocols::any::AnyLocals;
use netsplit_run::{Scenario, check, exam, names, script};
use netsplit_sim::NodeId;
use netsplit_sim::locals::Act;
use numbers::Seen;
pub use requests::UnsentRequest;
pub(crate) use requests::any_requests;
pub use requests::requests;
use requests::{Requests, Stage};
use rows::Rows;
pub use scope::{Scope, tolerated};
pub use shared::Explored;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use steps::Registry;
pub(crate) use walk::Walker;
pub use worker::Worker;

/// Larger clusters are not searched outside time: each step looks at every pair of nodes.
pub const MOST_NODES: usize = 64;

/// How much may happen besides messages that arrive.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bounds {
    /// So many timers run out.
    pub timeouts: u8,
    /// So many nodes crash, and start again.
    pub crashes: u8,
    /// So many requests are made.
    pub requests: u8,
    /// So many steps: events, but for those that are not told apart where the exploration is reduced.
    pub depth: u32,
    /// So many bytes of memory, about.
    pub memory: usize,
    /// Whether configurations are held to the invariants, and told apart by what their monitor remembers of the past.
    pub judging: bool,
    /// Whether configurations are left out that make no difference to what can be violated.
    pub reduced: bool,
}

/// An event on the way to a configuration.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Event {
    /// Where.
    pub at: NodeId,
    /// What.
    pub act: Act,
    /// A copy of the message that arrived is still on its way.
    pub again: bool,
    /// How its random choices came out.
    pub choices: Box<[u64]>,
    /// The messages that it sent, by their numbers, in the order of sending.
    pub sent: Box<[u32]>,
    /// The timer that ran out, if it is that.
    pub timer: Option<&'static str>,
}

/// An event that violates an invariant.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Find {
    /// Which event: from which configuration of the latest level, and which of those that could come next.
    step: (u32, u32),
    /// The invariant.
    pub invariant: &'static str,
}

/// In place of an event's number: the invariant is violated as soon as the nodes have started.
const AT_START: u32 = u32::MAX;

impl Find {
    /// Whether the invariant is violated before any step.
    pub fn is_at_start(&self) -> bool {
        self.step.1 == AT_START
    }
}

/// What is left of the bounds, in a word: so many timeouts and crashes, and the stage of the requests.
const TIMEOUT: u32 = 1;
const CRASH: u32 = 1 << 8;
const STAGE: u32 = 1 << 16;

fn is_left(left: u32, of: u32) -> bool {
    (left / of) & 0xff != 0
}

/// What an exploration knows of its scenario, besides the processes.
#[derive(Default)]
struct Setup {
    /// The nodes that never crash.
    reliable: BTreeSet<NodeId>,
    /// The names of the nodes.
    names: Vec<String>,
    /// Whether a script's invariants have ghost variables. Then they can notice an event without effect.
    has_ghosts: bool,
    constraint: Option<Arc<Constraint>>,
}

impl Setup {
    fn of(base: &Scenario, constraint: Option<Arc<Constraint>>) -> Setup {
        let about = check::protocol(base).ok();
        let names = about.map_or(Vec::new(), |about| names::names(about, base));
        let has_ghosts =
            script::design(base).into_iter().chain(exam::design(base)).any(|it| !it.ghosts.names.is_empty());
        Setup { reliable: base.tolerates().reliable, names, has_ghosts, constraint }
    }
}

/// What was gone through, and what comes next.
pub struct Space {
    bounds: Bounds,
    nodes: usize,
    setup: Setup,
    stages: Arc<[Stage]>,
    /// [`Requests::is_sequence`].
    is_sequence: bool,
    /// So many configurations are taken at once.
    portion: usize,
    registry: Arc<Registry>,
    seen: Seen,
    /// The configurations that are as many events from the first as levels are over.
    level: Vec<Rows>,
    /// How many portions of them are taken.
    taken: AtomicUsize,
    /// What was found of the next level.
    found: Mutex<Vec<Rows>>,
    /// Configurations that came when `seen` had no room, each with whether the constraint holds in it. Some may be known.
    waiting: Mutex<(Rows, Vec<bool>)>,
    /// So many configurations fail the constraint.
    cut_off: AtomicUsize,
    /// How each configuration was reached: from which of the level before, and by which of its events.
    trail: Vec<Vec<(u32, u32)>>,
    /// The first find of the latest level.
    find: Mutex<Option<Find>>,
    /// So many bytes all workers take.
    memos: AtomicUsize,
    /// Some process wanted to know the time, which stands still.
    clock: AtomicBool,
    /// Some handler made more random choices than were gone through.
    gambled: AtomicBool,
    /// Messages that change no node have kept causing new ones. Nothing that was found counts then.
    has_endless_answers: AtomicBool,
}

/// How an exploration stands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Standing {
    /// There is more to go through.
    Underway,
    /// All configurations within the bounds were gone through.
    Whole,
    /// All up to the greatest number of events were.
    Deep,
    /// There is no memory for more.
    Full,
    /// Somebody had enough.
    Stopped,
    /// An invariant is violated.
    Found(Find),
}

/// The most configurations that are taken at once, and the most requests that are tried in them, unless one alone has more.
const PORTION: usize = 64;
const PORTION_REQUESTS: usize = 4_096;
/// A round begins with room for so many new configurations.
const ROOM: usize = 1 << 17;

impl Space {
    /// Begins with the configuration in which every node has started and nothing else has happened.
    pub fn new(nodes: usize, bounds: Bounds, locals: Box<dyn AnyLocals>) -> (Space, Worker) {
        Space::with(Setup::default(), &Requests::in_order(locals.asked().len()), nodes, bounds, locals)
    }
    /// The same for a scenario, and with a choice of requests.
    fn with(
        setup: Setup,
        requests: &Requests,
        nodes: usize,
        bounds: Bounds,
        locals: Box<dyn AnyLocals>,
    ) -> (Space, Worker) {
        let mut space = Space {
            bounds,
            nodes,
            setup,
            stages: requests.stages.as_slice().into(),
            is_sequence: requests.is_sequence,
            portion: (PORTION_REQUESTS / requests.all.len().max(1)).clamp(1, PORTION),
            registry: Arc::default(),
            seen: Seen::with_room(2 * ROOM),
            level: Vec::new(),
            taken: AtomicUsize::new(0),
            found: Mutex::default(),
            waiting: Mutex::default(),
            cut_off: AtomicUsize::new(0),
            trail: Vec::new(),
            find: Mutex::default(),
            memos: AtomicUsize::new(0),
            clock: AtomicBool::default(),
            gambled: AtomicBool::default(),
            has_endless_answers: AtomicBool::default(),
        };
        let mut worker = space.worker(locals);
        let first = worker.begin(&space);
        space.trail.push(first.steps.clone());
        space.level.push(first);
        (space, worker)
    }
    /// One more worker, with processes of its own.
    pub(crate) fn worker(&self, locals: Box<dyn AnyLocals>) -> Worker {
        Worker::new(locals, self)
    }

    /// How many configurations there are so far.
    pub fn len(&self) -> usize {
        self.seen.len()
    }
    /// Whether there is none.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
    /// How many steps it takes to the furthest.
    pub fn depth(&self) -> usize {
        self.trail.len().saturating_sub(1)
    }
    /// How many configurations fail the constraint.
    pub fn cut_off(&self) -> usize {
        self.cut_off.load(Ordering::Relaxed)
    }
    /// Whether some random choices had more results than were gone through.
    pub fn has_gambled(&self) -> bool {
        self.gambled.load(Ordering::Relaxed)
    }
    /// Whether some process has read its clock, which stands still.
    pub(crate) fn has_read_clock(&self) -> bool {
        self.clock.load(Ordering::Relaxed)
    }
    /// So many bytes are in use for what was seen, and for what is to be gone through next.
    pub fn bytes(&self) -> (usize, usize) {
        let trail: usize = self.trail.iter().map(|steps| 8 * steps.capacity()).sum();
        let memos = self.memos.load(Ordering::Relaxed);
        (self.seen.bytes() + trail + memos, self.level.iter().map(Rows::bytes).sum())
    }

    /// The bytes that the next [`Space::settle`] takes to make room for more configurations.
    pub fn growth(&self) -> usize {
        if self.seen.room() < ROOM { 2 * self.seen.bytes() } else { 0 }
    }

    /// Between rounds: goes on to the next level if this one is over, and makes room.
    pub fn settle(&mut self) -> Standing {
        if let Some(find) = self.find() {
            return Standing::Found(find);
        }
        if *self.has_endless_answers.get_mut() {
            return Standing::Stopped;
        }
        self.admit_waiting();
        let portions: usize = self.level.iter().map(|rows| rows.len().div_ceil(self.portion)).sum();
        if *self.taken.get_mut() >= portions {
            self.level = std::mem::take(self.found.get_mut().unwrap_or_else(|poisoned| poisoned.into_inner()));
            *self.taken.get_mut() = 0;
            if self.level.is_empty() {
                return Standing::Whole;
            }
            self.trail.push(self.level.iter().flat_map(|rows| rows.steps.iter().copied()).collect());
            if self.depth() as u32 >= self.bounds.depth {
                return Standing::Deep;
            }
        }
        let next = self.found.get_mut().unwrap_or_else(|poisoned| poisoned.into_inner());
        let next: usize = next.iter().map(Rows::bytes).sum();
        let (seen, level) = self.bytes();
        let level = level + next;
        if seen + level + self.growth() > self.bounds.memory {
            return Standing::Full;
        }
        self.seen.reserve(ROOM);
        Standing::Underway
    }

    /// Makes room for the configurations that have found none, and adds the new ones to the next level.
    fn admit_waiting(&mut self) {
        let (waiting, holds) = std::mem::take(self.waiting.get_mut().unwrap_or_else(|poisoned| poisoned.into_inner()));
        let mut new = Rows::default();
        for (at, holds) in holds.into_iter().enumerate() {
            self.seen.reserve(1);
            match (self.seen.insert(waiting.digests[at]), holds) {
                (true, true) => new.push(waiting.row(at), waiting.digests[at], waiting.steps[at]),
                (true, false) => *self.cut_off.get_mut() += 1,
                (false, _) => {}
            }
        }
        if new.len() > 0 {
            self.found.get_mut().unwrap_or_else(|poisoned| poisoned.into_inner()).push(new);
        }
    }

    fn find(&mut self) -> Option<Find> {
        let find = *self.find.get_mut().unwrap_or_else(|poisoned| poisoned.into_inner());
        find.filter(|_| !*self.has_endless_answers.get_mut())
    }

    fn report(&self, find: Find) {
        let mut first = self.find.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
        *first = Some(first.map_or(find, |known| known.min(find)));
    }

    fn has_find(&self) -> bool {
        self.find.lock().unwrap_or_else(|poisoned| poisoned.into_inner()).is_some()
    }

    /// The next portion, unless something is found: how many configurations of the level come before its piece, the piece, and which of it.
    fn take(&self) -> Option<(usize, &Rows, Range<usize>)> {
        if self.seen.room() < ROOM / 2 || self.has_find() || self.has_endless_answers.load(Ordering::Relaxed) {
            return None;
        }
        let mut portion = self.taken.fetch_add(1, Ordering::Relaxed);
        let mut before = 0;
        for rows in &self.level {
            let here = rows.len().div_ceil(self.portion);
            if portion < here {
                let from = portion * self.portion;
                return Some((before, rows, from..rows.len().min(from + self.portion)));
            }
            portion -= here;
            before += rows.len();
        }
        None
    }
}
