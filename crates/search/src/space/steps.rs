//! Memoised transitions: the effect of each action in each local state.
//!
//! Local states and messages have numbers that all threads share. Processes cannot move between threads, so each thread
//! has its own, and rebuilds a missing one from its predecessor.

use super::Event;
use super::numbers::{MOST, Memo, Numbers, spread};
use crate::hunt::Covered;
use netsplit_conditions::NodeState;
use netsplit_protocols::any::AnyLocals;
use netsplit_run::state::tree;
use netsplit_script::InvariantOutcomes;
use netsplit_script::script::invariant_outcomes;
use netsplit_sim::NodeId;
use netsplit_sim::locals::{Act, Shown};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard};

/// No local state: before a node starts.
pub const NOTHING: u32 = u32::MAX;
/// A handler that makes more random choices than can be gone through in so many ways is not gone through.
const MOST_WAYS: usize = 256;
/// So many of a node's longest chains of local states are looked at for variables that grow.
const CHAINS: usize = 4;

/// Where a local state or a message comes from.
#[derive(Clone, Debug)]
struct Origin {
    at: NodeId,
    state: u32,
    act: Act,
    choices: Box<[u64]>,
}

/// The numbers of all local states and messages.
#[derive(Debug, Default)]
pub struct Registry(Mutex<Known>);

#[derive(Debug, Default)]
struct Known {
    states: Numbers,
    made: Vec<Origin>,
    messages: Numbers,
    sent: Vec<Origin>,
    /// What monitors remember.
    memories: Numbers,
    judged: Vec<Judgement>,
    /// All that a node has ever sent, in order of the messages' numbers.
    letters: Numbers,
    sets: Vec<Arc<[u32]>>,
    /// The lines and branches that any process has run.
    ran: BTreeSet<u16>,
    /// For each thread, how the conditions of a script's invariants have come out.
    invariant_outcomes: Vec<InvariantOutcomes>,
}

/// Where it comes from that a monitor remembers something.
#[derive(Clone, Debug)]
struct Judgement {
    memory: u32,
    before: Box<[u32]>,
    at: NodeId,
    act: Act,
    after: u32,
    sent: Box<[u32]>,
}

impl Registry {
    fn lock(&self) -> MutexGuard<'_, Known> {
        self.0.lock().unwrap_or_else(|poisoned| poisoned.into_inner())
    }
    /// The number of a set of messages, by its digest.
    pub fn number(&self, digest: u64, letters: &Arc<[u32]>) -> u32 {
        let mut known = self.lock();
        let (number, new) = known.letters.number(digest);
        if new {
            known.sets.push(letters.clone());
        }
        number
    }
    /// The lines and branches that any process has run, and the outcomes that any invariant has had.
    pub fn covered(&self) -> Covered {
        let known = self.lock();
        let mut covered = Covered::of_path(known.ran.iter().copied());
        covered.evidence.invariant_outcomes.extend(known.invariant_outcomes.iter().flat_map(InvariantOutcomes::seen));
        covered
    }
    /// The set of messages of that number.
    pub fn letters(&self, number: u32) -> Arc<[u32]> {
        self.lock().sets[number as usize].clone()
    }
}

/// One thing that can come of an act.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// The act.
    pub act: Act,
    /// The local state that it leaves.
    pub state: u32,
    /// The messages that it sends, in this order.
    pub sent: Box<[u32]>,
    /// Whether the monitor looks at one of them. Then it must see this outcome, even if nothing else comes of it.
    pub is_watched: bool,
    /// The random choices that it takes.
    pub choices: Box<[u64]>,
}

/// What a monitor says of an event.
#[derive(Clone, Copy, Debug)]
pub struct Verdict {
    /// What it remembers from then on.
    pub memory: u32,
    /// The invariant that is violated.
    pub violated: Option<&'static str>,
}

/// What a thread knows of a local state.
#[derive(Clone, Copy, Debug, Default)]
struct State {
    digest: u64,
    timers: u8,
}

/// What a thread knows of a message.
#[derive(Clone, Copy, Debug)]
struct Letter {
    digest: u64,
    from: NodeId,
    to: NodeId,
}

impl Default for Letter {
    fn default() -> Self {
        Letter { digest: 0, from: NodeId(0), to: NodeId(0) }
    }
}

/// A thread's own processes, and all it has worked out.
pub struct Steps {
    locals: Box<dyn AnyLocals>,
    registry: Arc<Registry>,
    states: Vec<State>,
    letters: Vec<Letter>,
    /// The acts that were worked out, each with its local state; and which outcomes each has.
    known: Numbers,
    ranges: Vec<Range<u32>>,
    outcomes: Vec<Outcome>,
    /// The events that were judged, each with what the monitor remembered; and at which other nodes it looked then.
    looks: Numbers,
    looked: Vec<u64>,
    /// The same with the local states of those.
    scenes: Memo,
    verdicts: Vec<Verdict>,
    /// The digests of what the monitor remembers.
    memories: Vec<u64>,
    /// Some process wanted to know the time.
    pub clock: bool,
    /// Some handler made more random choices than were gone through.
    pub gambled: bool,
    /// How many handlers and checks of invariants have run.
    pub executed: u64,
}

impl Steps {
    /// Knows nothing yet.
    pub fn new(locals: Box<dyn AnyLocals>, registry: Arc<Registry>) -> Steps {
        Steps {
            locals,
            registry,
            states: Vec::new(),
            letters: Vec::new(),
            known: Numbers::default(),
            ranges: Vec::new(),
            outcomes: Vec::new(),
            looks: Numbers::default(),
            looked: Vec::new(),
            scenes: Memo::default(),
            verdicts: Vec::new(),
            memories: Vec::new(),
            clock: false,
            gambled: false,
            executed: 0,
        }
    }

    /// So many bytes it takes, about, the processes aside.
    pub fn bytes(&self) -> usize {
        let outcomes = 80 * self.outcomes.capacity() + 8 * self.ranges.capacity();
        let looks = self.looks.bytes() + 8 * self.looked.capacity();
        let verdicts = self.scenes.bytes() + size_of::<Verdict>() * self.verdicts.capacity();
        self.known.bytes() + outcomes + looks + verdicts
    }
    /// Forgets what monitors said if that is a lot.
    pub fn make_room(&mut self) {
        if self.verdicts.len() > MOST {
            (self.looks, self.looked, self.scenes, self.verdicts) = Default::default();
        }
    }

    /// Where a message goes, and what it adds to a configuration's digest.
    pub fn letter(&mut self, number: u32) -> (NodeId, u64) {
        if self.letters.get(number as usize).is_none_or(|letter| letter.digest == 0) {
            let origin = self.registry.lock().sent[number as usize].clone();
            self.make(&origin);
        }
        let Letter { digest, to, .. } = self.letters[number as usize];
        (to, digest)
    }
    /// From where a message goes, and where to.
    pub fn ends(&mut self, number: u32) -> (NodeId, NodeId) {
        self.letter(number);
        let Letter { from, to, .. } = self.letters[number as usize];
        (from, to)
    }
    /// How many local states there are here.
    pub fn len(&self) -> usize {
        self.states.len()
    }
    /// How many messages there are here.
    pub fn letters(&self) -> usize {
        self.letters.len()
    }
    /// An event, as it is told: one of the outcomes of an act.
    pub fn event(&mut self, at: NodeId, state: u32, outcome: u32) -> Event {
        let Outcome { act, sent, choices, .. } = self.outcome(outcome).clone();
        let timer = if let Act::Fire(place) = act {
            self.need(state);
            Some(self.locals.timer(state, place))
        } else {
            None
        };
        Event { at, act, again: false, choices, sent, timer }
    }

    /// How many timers are armed in a local state.
    pub fn timers(&mut self, number: u32) -> u8 {
        self.need(number);
        self.states[number as usize].timers
    }
    /// The digest of a local state.
    pub fn digest(&mut self, number: u32) -> u64 {
        // The usual case saves a call.
        if let Some(known) = self.states.get(number as usize)
            && known.digest != 0
        {
            return known.digest;
        }
        self.need(number);
        self.states[number as usize].digest
    }

    /// A local state of a node, as conditions read it. `names` are those of all nodes.
    pub fn shown(&mut self, at: NodeId, state: u32, names: &[String]) -> NodeState {
        self.need(state);
        let Shown { face, durable, volatile } = self.locals.shown(state);
        let name = names.get(at.index()).cloned().unwrap_or_default();
        NodeState { name, face, durable: tree(durable, names), volatile: volatile.map(|state| tree(state, names)) }
    }
    /// The local states in which the nodes can start.
    pub fn first_states(&self) -> Vec<(NodeId, u32)> {
        let known = self.registry.lock();
        known.made.iter().zip(0..).filter(|(it, _)| it.act == Act::Boot).map(|(it, state)| (it.at, state)).collect()
    }
    /// For each node, some of the longest chains in which a local state was made from the one before, if they have more than so many.
    pub fn longest_chains(&self, least: usize) -> Vec<(NodeId, Vec<u32>)> {
        let known = self.registry.lock();
        let before = |state: &u32| Some(known.made[*state as usize].state).filter(|it| *it != NOTHING);
        let mut lengths: Vec<u32> = Vec::with_capacity(known.made.len());
        let mut longest: BTreeMap<NodeId, (u32, Vec<u32>)> = BTreeMap::new();
        for (origin, state) in known.made.iter().zip(0..) {
            let length = if origin.act == Act::Boot { 1 } else { lengths[origin.state as usize] + 1 };
            lengths.push(length);
            let (most, ends) = longest.entry(origin.at).or_default();
            if length > *most {
                (*most, *ends) = (length, vec![state]);
            } else if length == *most {
                ends.push(state);
            }
        }
        let mut chains = Vec::new();
        for (at, (_, ends)) in longest.into_iter().filter(|(_, (length, _))| *length as usize > least) {
            let places: BTreeSet<usize> = (0..CHAINS).map(|nth| nth * (ends.len() - 1) / (CHAINS - 1)).collect();
            for place in places {
                let mut chain: Vec<u32> = std::iter::successors(Some(ends[place]), before).collect();
                chain.reverse();
                chains.push((at, chain));
            }
        }
        chains
    }

    /// Whether a message has become meaningless to its receiver, which is in some local state.
    pub fn is_outdated(&mut self, letter: u32, state: u32) -> bool {
        self.letter(letter);
        self.need(state);
        self.locals.is_outdated(letter, state)
    }

    /// What can come of an act: numbers of outcomes.
    pub fn outcomes(&mut self, at: NodeId, state: u32, act: Act) -> Range<u32> {
        let (kind, number) = match act {
            Act::Boot => (0, u64::from(at.0)),
            Act::Deliver(letter) => (1, u64::from(letter)),
            Act::Fire(place) => (2, u64::from(place)),
            Act::Ask { request, made } => (3, u64::from(request) << u8::BITS | u64::from(made)),
            Act::Restart => (4, 0),
            Act::Stutter => (5, 0),
        };
        let (place, new) = self.known.number(u64::from(state) << 32 | number << 3 | kind);
        if new {
            let outcomes = self.work_out(at, state, act);
            let start = self.outcomes.len() as u32;
            self.ranges.push(start..start + outcomes.len() as u32);
            self.outcomes.extend(outcomes);
        }
        self.ranges[place as usize].clone()
    }
    /// The outcome of that number.
    pub fn outcome(&self, number: u32) -> &Outcome {
        &self.outcomes[number as usize]
    }

    /// What the monitor says of an event: one of the outcomes of an act. The monitor is asked only where it has not seen the
    /// same; it remembers something, and looks at some nodes.
    pub fn judge(&mut self, memory: u32, states: &[u32], at: NodeId, outcome: u32) -> Verdict {
        let event = u64::from(memory) << 32 | u64::from(outcome);
        let (look, new) = self.looks.number(event);
        if new {
            self.looked.push(0);
        }
        let scene = |looked: u64| {
            let others = (0..states.len()).filter(|node| *node != at.index() && looked >> (node % 64) & 1 == 1);
            others.fold(spread(spread(event) ^ looked), |mixed, node| spread(mixed ^ u64::from(states[node])))
        };
        if let Some(known) = self.scenes.get(scene(self.looked[look as usize])).filter(|_| !new) {
            return self.verdicts[known as usize];
        }
        let Outcome { act, state: after, is_watched, ref sent, .. } = *self.outcome(outcome);
        let sent = if is_watched { sent.clone() } else { Box::default() };
        let (verdict, looked) = self.ask_monitor(&Judgement { memory, before: states.into(), at, act, after, sent });
        self.looked[look as usize] |= looked;
        let scene = scene(self.looked[look as usize]);
        if self.scenes.get(scene).is_none() {
            self.scenes.keep(scene, self.verdicts.len() as u32);
            self.verdicts.push(verdict);
        }
        verdict
    }

    /// The digest of what the monitor remembers under a number.
    pub fn memory(&mut self, number: u32) -> u64 {
        if number != NOTHING && self.memories.get(number as usize).is_none_or(|digest| *digest == 0) {
            let origin = self.registry.lock().judged[number as usize].clone();
            self.ask_monitor(&origin);
        }
        self.memories.get(number as usize).copied().unwrap_or(0)
    }

    fn ask_monitor(&mut self, judgement: &Judgement) -> (Verdict, u64) {
        let Judgement { memory, before, at, act, after, sent } = judgement;
        self.memory(*memory);
        before.iter().chain([after]).for_each(|state| self.need(*state));
        for letter in sent {
            self.letter(*letter);
        }
        let memory = Some(*memory).filter(|memory| *memory != NOTHING);
        self.executed += 1;
        let judged = self.locals.judge(memory, before, *at, *act, *after, sent);
        let mut known = self.registry.lock();
        // All monitors of a thread share their outcomes, so the first one is enough.
        if self.memories.is_empty() {
            known.invariant_outcomes.extend(self.locals.monitor().and_then(invariant_outcomes).cloned());
        }
        let (number, new) = known.memories.number(judged.memory);
        if new {
            known.judged.push(judgement.clone());
        }
        drop(known);
        if !self.locals.has_memory(number) {
            self.locals.keep_memory(number);
            keep(&mut self.memories, number, spread(judged.memory));
        }
        (Verdict { memory: number, violated: judged.violated }, judged.looked)
    }

    fn need(&mut self, state: u32) {
        // Another thread may have counted up through more states than calls would fit on the stack.
        let (mut missing, mut state) = (Vec::new(), state);
        while state != NOTHING && self.states.get(state as usize).is_none_or(|state| state.digest == 0) {
            let origin = self.registry.lock().made[state as usize].clone();
            state = origin.state;
            missing.push(origin);
        }
        missing.iter().rev().for_each(|origin| self.make(origin));
    }

    /// Makes a local state or a message again.
    fn make(&mut self, origin: &Origin) {
        self.act(origin.at, origin.state, origin.act, &origin.choices);
    }

    fn work_out(&mut self, at: NodeId, state: u32, act: Act) -> Vec<Outcome> {
        let (mut outcomes, mut choices): (Vec<Outcome>, Vec<u64>) = (Vec::new(), Vec::new());
        for _ in 0..MOST_WAYS {
            let (outcome, of) = self.act(at, state, act, &choices);
            if outcomes.iter().all(|known| (known.state, &known.sent) != (outcome.state, &outcome.sent)) {
                outcomes.push(outcome);
            }
            choices.resize(of.len(), 0);
            // The next way to choose, as one counts: the last choice that has another goes on, and those after it begin anew.
            let Some(last) = (0..of.len()).rev().find(|at| choices[*at] + 1 < of[*at]) else { return outcomes };
            choices[last] += 1;
            choices.truncate(last + 1);
        }
        self.gambled = true;
        outcomes
    }

    /// Lets a process act, and keeps what came of it. Answers with the outcome, and out of how many each choice was.
    fn act(&mut self, at: NodeId, state: u32, act: Act, choices: &[u64]) -> (Outcome, Vec<u64>) {
        self.need(state);
        if let Act::Deliver(letter) = act
            && !self.locals.has_message(letter)
        {
            self.letter(letter);
        }
        self.executed += 1;
        let came = self.locals.act(at, state, act, choices);
        self.clock |= came.clock;
        let origin = || Origin { at, state, act, choices: choices.into() };
        let mut known = self.registry.lock();
        known.ran.extend(self.locals.path());
        let (left, new) = known.states.number(came.state);
        if new {
            known.made.push(origin());
        }
        let mut sent = Vec::new();
        for (_, digest) in &came.sent {
            let (number, new) = known.messages.number(*digest);
            if new {
                known.sent.push(origin());
            }
            sent.push(number);
        }
        drop(known);
        if !self.locals.has_state(left) {
            self.locals.keep_state(left);
            keep(&mut self.states, left, State { digest: spread(came.state), timers: came.timers });
        }
        for (place, ((to, digest), number)) in came.sent.iter().zip(&sent).enumerate() {
            if !self.locals.has_message(*number) {
                let digest = spread(digest.rotate_left(32)).max(1);
                self.locals.keep_message(place, *number);
                keep(&mut self.letters, *number, Letter { digest, from: at, to: *to });
            }
        }
        (
            Outcome { act, state: left, sent: sent.into(), is_watched: came.is_watched, choices: choices.into() },
            came.choices,
        )
    }
}

/// Puts something under a number.
pub fn keep<T: Clone + Default>(list: &mut Vec<T>, number: u32, item: T) {
    let place = number as usize;
    if list.len() <= place {
        list.resize(place + 1, T::default());
    }
    list[place] = item;
}
