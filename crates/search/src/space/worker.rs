//! A worker of an exploration: expands configurations, using its own copies of the processes.

use super::constraint::Constrained;
use super::growth::{Growth, growth};
use super::numbers::spread;
use super::requests::{Move, Stage};
use super::rows::Rows;
use super::sent::{NO_LETTERS, Sent};
use super::steps::{NOTHING, Steps};
use super::{AT_START, Bounds, CRASH, Event, Find, STAGE, Space, TIMEOUT, is_left, replay};
use netsplit_conditions::NodeState;
use netsplit_protocols::any::AnyLocals;
use netsplit_run::{Scenario, Tree, Unplayable};
use netsplit_sim::locals::Act;
use netsplit_sim::{NodeId, Planned};
use std::sync::Arc;
use std::sync::atomic::Ordering;

/// A worker.
///
/// It writes a configuration as words: for each node the number of its local state, then for each node that of all it has ever
/// sent, then what is left of the bounds, and the number of what the monitor remembers.
pub struct Worker {
    steps: Steps,
    sent: Sent,
    nodes: usize,
    /// The node of each request that clients can make.
    asked: Vec<NodeId>,
    stages: Arc<[Stage]>,
    /// Whether a request without effect is an event, too.
    is_sequence: bool,
    /// [`Setup::has_ghosts`](super::Setup).
    has_ghosts: bool,
    constraint: Option<Constrained>,
    /// For each node, whether it may crash.
    may_crash: Vec<bool>,
    bounds: Bounds,
    found: Rows,
    /// The nodes that have sent something which the others are yet to hear.
    speakers: Vec<usize>,
    has_endless_answers: bool,
    /// So many bytes it took after the latest round.
    bytes: usize,
}

/// An event that can come next.
#[derive(Clone, Copy)]
struct Next {
    at: NodeId,
    outcome: u32,
    left: u32,
}

/// Nodes that toss coins when they start multiply the first configurations. No more than these are tried.
const MOST_BOOTS: usize = 1_024;
/// A round runs one handler or check for so many bytes of the limit. Each may leave a state of unknown size, and the memory
/// is measured only between rounds.
const MEMORY_PER_HANDLER: usize = 32 << 10;
/// If answers call forth new answers more often than this after one event, they are taken to be endless.
const MOST_ANSWERS: usize = 2_000;
/// After so many events that can come next, a worker makes sure again that there is room for what they lead to.
const ROOM_CHECK: u32 = 256;

impl Worker {
    pub(super) fn new(locals: Box<dyn AnyLocals>, space: &Space) -> Worker {
        let (registry, nodes, bounds) = (space.registry.clone(), space.nodes, space.bounds);
        let may_crash = (0..nodes as u16).map(|node| !space.setup.reliable.contains(&NodeId(node))).collect();
        let asked = locals.asked();
        let sent = Sent::new(registry.clone());
        let steps = Steps::new(locals, registry);
        Worker {
            steps,
            sent,
            nodes,
            asked,
            stages: space.stages.clone(),
            is_sequence: space.is_sequence,
            has_ghosts: space.setup.has_ghosts,
            constraint: space.setup.constraint.clone().map(Constrained::new),
            may_crash,
            bounds,
            found: Rows::default(),
            speakers: Vec::new(),
            has_endless_answers: false,
            bytes: 0,
        }
    }

    /// How many handlers and checks of invariants it has run.
    pub(super) fn executed(&self) -> u64 {
        self.steps.executed
    }

    /// The configurations in which every node has started; there are several if nodes toss coins at once.
    pub(super) fn begin(&mut self, space: &Space) -> Rows {
        let mut rows = Rows::default();
        for (nth, boots) in self.boots().into_iter().enumerate() {
            let (mut row, violated) = self.start(&boots);
            if let Some(invariant) = violated {
                space.report(Find { invariant, step: (nth as u32, AT_START) });
            }
            (0..self.nodes).for_each(|at| self.settle(&mut row, at, true));
            let digest = self.digest(&row);
            if space.seen.insert(digest) && self.is_followed(space, &row) {
                rows.push(&row, digest, (nth as u32, 0));
            }
        }
        self.tell_gaps(space);
        rows
    }

    /// Whether the constraint holds in a configuration.
    fn holds(&mut self, space: &Space, row: &[u32]) -> bool {
        let Worker { constraint, steps, nodes, .. } = self;
        constraint.as_mut().is_none_or(|it| it.holds(steps, &row[..*nodes], &space.setup.names))
    }

    /// The same for a new configuration, which is counted if the search ends there.
    fn is_followed(&mut self, space: &Space, row: &[u32]) -> bool {
        let holds = self.holds(space, row);
        if !holds {
            space.cut_off.fetch_add(1, Ordering::Relaxed);
        }
        holds
    }

    /// Tells all workers what this one could not try.
    fn tell_gaps(&self, space: &Space) {
        space.clock.fetch_or(self.steps.clock, Ordering::Relaxed);
        space.gambled.fetch_or(self.steps.gambled, Ordering::Relaxed);
        space.has_endless_answers.fetch_or(self.has_endless_answers, Ordering::Relaxed);
    }

    /// The nodes in one of the ways in which they can start.
    pub(super) fn started(&mut self, space: &Space) -> Vec<NodeState> {
        let start = |at| {
            let outcome = self.steps.outcomes(at, NOTHING, Act::Boot).start;
            self.steps.shown(at, self.steps.outcome(outcome).state, &space.setup.names)
        };
        (0..self.nodes as u16).map(NodeId).map(start).collect()
    }

    /// The variables that keep growing, if there are any.
    pub(super) fn growth(&mut self, space: &Space) -> Option<Growth> {
        growth(&mut self.steps, &space.setup.names, space.setup.constraint.as_ref().map(|it| it.text.as_str()))
    }

    /// All ways in which the nodes can start: an outcome for each.
    fn boots(&mut self) -> Vec<Vec<u32>> {
        let mut all = vec![Vec::new()];
        for at in (0..self.nodes as u16).map(NodeId) {
            let outcomes = self.steps.outcomes(at, NOTHING, Act::Boot);
            let with = |boots: &Vec<u32>, outcome| boots.iter().copied().chain([outcome]).collect();
            all = all.iter().flat_map(|boots| outcomes.clone().map(move |outcome| with(boots, outcome))).collect();
            self.steps.gambled |= all.len() > MOST_BOOTS;
            all.truncate(MOST_BOOTS);
        }
        all
    }

    /// The configuration right after the nodes have started like this, and the first invariant that they violate.
    fn start(&mut self, boots: &[u32]) -> (Vec<u32>, Option<&'static str>) {
        let Bounds { timeouts, crashes, .. } = self.bounds;
        let left = u32::from(timeouts) * TIMEOUT + u32::from(crashes) * CRASH;
        let mut row = vec![NOTHING; self.nodes];
        row.resize(2 * self.nodes, NO_LETTERS);
        row.extend([left, NOTHING]);
        let mut violated = None;
        for (at, outcome) in (0..).map(NodeId).zip(boots) {
            violated = violated.or(self.judge(&mut row, at.index(), at, *outcome));
            self.happen(&mut row, Next { at, outcome: *outcome, left });
        }
        (row, violated)
    }

    /// Goes through configurations until the level is over, so many were taken, or room must be made.
    pub fn round(&mut self, space: &Space, most: usize) {
        let mut taken = 0;
        let most_executed = self.steps.executed.saturating_add(1 + (self.bounds.memory / MEMORY_PER_HANDLER) as u64);
        while taken < most
            && !self.has_endless_answers
            && self.steps.executed < most_executed
            && self.found.bytes() <= self.bounds.memory / 16
            && let Some((before, rows, portion)) = space.take()
        {
            taken += portion.len();
            for at in portion {
                self.go_on_from(space, rows.row(at), (before + at) as u32);
            }
        }
        self.steps.make_room();
        self.sent.make_room();
        let bytes = self.steps.bytes() + self.sent.bytes();
        space.memos.fetch_add(bytes.wrapping_sub(std::mem::replace(&mut self.bytes, bytes)), Ordering::Relaxed);
        self.tell_gaps(space);
        if self.found.len() > 0 {
            let mut found = space.found.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
            found.push(std::mem::take(&mut self.found));
        }
    }

    fn go_on_from(&mut self, space: &Space, row: &[u32], place: u32) {
        let (mut after, mut count) = (row.to_vec(), 0);
        let mut has_room = true;
        self.successors(row, &mut |worker, next| {
            after.copy_from_slice(row);
            if let Some(invariant) = worker.judge(&mut after, worker.nodes, next.at, next.outcome) {
                space.report(Find { invariant, step: (place, count) });
            }
            let spoke = worker.happen(&mut after, next);
            worker.settle(&mut after, next.at.index(), spoke);
            let digest = worker.digest(&after);
            if count % ROOM_CHECK == 0 {
                has_room = space.seen.room() > 0;
            }
            if !has_room {
                let holds = worker.holds(space, &after);
                let mut waiting = space.waiting.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
                waiting.0.push(&after, digest, (place, count));
                waiting.1.push(holds);
            } else if space.seen.insert(digest) && worker.is_followed(space, &after) {
                worker.found.push(&after, digest, (place, count));
            }
            count += 1;
        });
    }

    /// Shows every event that can come next, always in the same order.
    fn successors(&mut self, row: &[u32], see: &mut dyn FnMut(&mut Worker, Next)) {
        let nodes = self.nodes;
        let (states, sent, left) = (&row[..nodes], &row[nodes..2 * nodes], row[2 * nodes]);
        for (at, state) in (0..).map(NodeId).zip(states) {
            for set in sent {
                let arrivals = self.sent.arrive(&mut self.steps, at, *state, *set);
                let answers = if self.bounds.reduced { 0..0 } else { arrivals.answers() };
                for place in arrivals.changes().chain(answers) {
                    let outcome = self.sent.outcome(place);
                    see(self, Next { at, outcome, left });
                }
            }
            if is_left(left, TIMEOUT) {
                for place in 0..self.steps.timers(*state) {
                    self.outcomes(row, at, Act::Fire(place), left - TIMEOUT, see);
                }
            }
            if is_left(left, CRASH) && self.may_crash[at.index()] {
                self.outcomes(row, at, Act::Restart, left - CRASH, see);
            }
        }
        if self.has_ghosts {
            self.outcomes(row, NodeId(0), Act::Stutter, left, see);
        }
        let stage = (left / STAGE) as usize;
        let made = self.stages[stage].made;
        for place in 0..if made < self.bounds.requests { self.stages[stage].moves.len() } else { 0 } {
            let Move { asks, next } = self.stages[stage].moves[place].clone();
            let left = left % STAGE + u32::from(next) * STAGE;
            for request in asks {
                self.outcomes(row, self.asked[request as usize], Act::Ask { request, made }, left, see);
            }
        }
    }

    fn outcomes(&mut self, row: &[u32], at: NodeId, act: Act, left: u32, see: &mut dyn FnMut(&mut Worker, Next)) {
        let state = row[at.index()];
        for outcome in self.steps.outcomes(at, state, act) {
            let sent = row[self.nodes + at.index()];
            let is_idle =
                self.steps.outcome(outcome).state == state && self.sent.add(&mut self.steps, sent, outcome) == sent;
            let is_awaited = self.is_sequence && matches!(act, Act::Ask { .. });
            let is_watched = self.steps.outcome(outcome).is_watched;
            let may_be_noticed = matches!(act, Act::Restart | Act::Stutter);
            if !is_idle || is_awaited || is_watched || may_be_noticed && self.is_noticed(row, at, outcome) {
                see(self, Next { at, outcome, left });
            }
        }
    }

    /// Whether an event makes a difference to the monitor. It sees a node go down, even if that comes back as it was, and
    /// its ghosts may differ after one more look at the same nodes.
    fn is_noticed(&mut self, row: &[u32], at: NodeId, outcome: u32) -> bool {
        let memory = row[2 * self.nodes + 1];
        self.bounds.judging && {
            let verdict = self.steps.judge(memory, &row[..self.nodes], at, outcome);
            verdict.violated.is_some() || verdict.memory != memory
        }
    }

    /// Shows an event to the monitor, before it happens, if there is one. So many nodes have started.
    fn judge(&mut self, row: &mut [u32], started: usize, at: NodeId, outcome: u32) -> Option<&'static str> {
        if !self.bounds.judging {
            return None;
        }
        let memory = 2 * self.nodes + 1;
        let verdict = self.steps.judge(row[memory], &row[..started], at, outcome);
        row[memory] = verdict.memory;
        verdict.violated
    }

    /// Lets an event happen. True if the node sends something new.
    fn happen(&mut self, row: &mut [u32], Next { at, outcome, left }: Next) -> bool {
        let sent = self.nodes + at.index();
        row[at.index()] = self.steps.outcome(outcome).state;
        row[2 * self.nodes] = left;
        let before = row[sent];
        row[sent] = self.sent.add(&mut self.steps, before, outcome);
        row[sent] != before
    }

    /// After an event at a node, which has sent something new or not: lets all messages arrive that only call forth answers, and
    /// drops those that have become meaningless to their receivers.
    fn settle(&mut self, row: &mut [u32], at: usize, mut spoke: bool) {
        if !self.bounds.reduced || self.has_endless_answers {
            return;
        }
        for from in 0..self.nodes {
            spoke |= self.hear(row, at, from);
        }
        if spoke {
            self.speakers.push(at);
        }
        let mut answers = 0;
        while let Some(from) = self.speakers.pop() {
            answers += 1;
            if answers > MOST_ANSWERS {
                self.has_endless_answers = true;
                return self.speakers.clear();
            }
            for at in 0..self.nodes {
                if self.hear(row, at, from) {
                    self.speakers.push(at);
                }
            }
        }
    }

    /// A node hears all that another has sent. True if it answers something new.
    #[inline(always)] // it is called many times for each event
    fn hear(&mut self, row: &mut [u32], at: usize, from: usize) -> bool {
        let arrivals = self.sent.arrive(&mut self.steps, NodeId(at as u16), row[at], row[self.nodes + from]);
        row[self.nodes + from] = arrivals.rest;
        arrivals.answered != NO_LETTERS && self.answer(row, at, from, arrivals.answered)
    }

    /// A node sends a set of answers to what another has sent. True if one of them is new.
    fn answer(&mut self, row: &mut [u32], at: usize, from: usize, answers: u32) -> bool {
        let Worker { steps, sent, nodes, .. } = self;
        let own = row[*nodes + at];
        // Most answers go back there, and most have become meaningless there.
        let answered = sent.arrive(steps, NodeId(from as u16), row[from], answers).rest;
        let mut all = sent.unite(steps, own, answered);
        if all == own {
            return false;
        }
        for (to, state) in (0..).map(NodeId).zip(&row[..*nodes]) {
            all = sent.arrive(steps, to, *state, all).rest;
        }
        row[*nodes + at] = all;
        all != own
    }

    /// The digest of a configuration.
    fn digest(&mut self, row: &[u32]) -> u64 {
        let nodes = self.nodes;
        let mut digest = spread(row[2 * nodes].into()).wrapping_add(self.steps.memory(row[2 * nodes + 1]));
        for at in 0..nodes {
            digest = digest.wrapping_add(self.steps.digest(row[at]));
            digest = digest.wrapping_add(self.sent.digest(&mut self.steps, row[nodes + at]));
        }
        digest
    }

    /// The digests of the nodes' local states, and of what the monitor remembers.
    #[cfg(test)]
    pub(crate) fn combination(&mut self, row: &[u32]) -> Vec<u64> {
        let memory = self.steps.memory(row[2 * self.nodes + 1]);
        row[..self.nodes].iter().map(|state| self.steps.digest(*state)).chain([memory]).collect()
    }

    /// The messages that the nodes sent when they started, and the events that lead to a find: the latest is the one that violates
    /// the invariant.
    pub(crate) fn way(&mut self, space: &Space, find: &Find) -> (Vec<u32>, Vec<Event>) {
        let mut steps = vec![find.step];
        for level in space.trail.iter().rev().filter(|_| !find.is_at_start()) {
            let (place, _) = steps[steps.len() - 1];
            steps.push(level[place as usize]);
        }
        let (first, _) = steps.pop().expect("the first configurations have a step too");
        let boots = self.boots().swap_remove(first as usize);
        let (mut row, _) = self.start(&boots);
        let mut way = Vec::new();
        self.tell_answers(&row, &mut way);
        (0..self.nodes).for_each(|at| self.settle(&mut row, at, true));
        for (_, wanted) in steps.into_iter().rev() {
            let (mut count, mut chosen) = (0, None);
            self.successors(&row, &mut |_, next| {
                chosen = chosen.or((count == wanted).then_some(next));
                count += 1;
            });
            let next = chosen.expect("it was there the first time");
            way.push((self.steps.event(next.at, row[next.at.index()], next.outcome), false));
            // What can come next depends on what the monitor remembers, too.
            self.judge(&mut row, self.nodes, next.at, next.outcome);
            let spoke = self.happen(&mut row, next);
            self.tell_answers(&row, &mut way);
            self.settle(&mut row, next.at.index(), spoke);
        }
        let first = boots.iter().flat_map(|outcome| self.steps.outcome(*outcome).sent.to_vec()).collect();
        (first, only_needed(way))
    }

    /// What [`Worker::settle`] lets happen, event by event. Each is an answer.
    fn tell_answers(&mut self, row: &[u32], way: &mut Vec<(Event, bool)>) {
        let (nodes, mut row, mut told) = (self.nodes, row.to_vec(), usize::MAX);
        while self.bounds.reduced && std::mem::replace(&mut told, way.len()) != way.len() {
            for (at, from) in (0..nodes).flat_map(|at| (0..nodes).map(move |from| (at, from))) {
                let (node, state) = (NodeId(at as u16), row[at]);
                for place in self.sent.arrive(&mut self.steps, node, state, row[nodes + from]).answers() {
                    let outcome = self.sent.outcome(place);
                    let own = self.sent.add(&mut self.steps, row[nodes + at], outcome);
                    if std::mem::replace(&mut row[nodes + at], own) != own {
                        way.push((self.steps.event(node, state, outcome), true));
                    }
                }
            }
        }
    }

    /// The scenario in which a find happens, if the ordinary engine comes to it.
    ///
    /// # Errors
    /// The scenario cannot be played.
    pub(crate) fn replay(
        &mut self,
        space: &Space,
        find: &Find,
        base: &Scenario,
        asks: &[Planned<Tree>],
    ) -> Result<Option<Scenario>, Unplayable> {
        let (first, way) = self.way(space, find);
        replay::scenario(&mut self.steps, &first, &way, find.invariant, base, asks)
    }
}

/// The events of a way, without the answers that nobody needs. A message that arrives again later stays on its way.
fn only_needed(way: Vec<(Event, bool)>) -> Vec<Event> {
    let (mut needed, mut kept) = (Vec::new(), Vec::new());
    for (mut event, answer) in way.into_iter().rev() {
        if answer && !event.sent.iter().any(|letter| needed.contains(letter)) {
            continue;
        }
        if let Act::Deliver(letter) = event.act {
            event.again = needed.contains(&letter);
            needed.push(letter);
        }
        kept.push(event);
    }
    kept.reverse();
    kept
}
