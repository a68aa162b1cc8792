//! Long random walks through untimed orders of events: the adversary of the asynchronous model. It reorders and
//! duplicates messages, fires timers and restarts nodes at any moment, and cuts some links for a while.

use super::steps::{NOTHING, Registry, Steps};
use super::{Event, replay};
use crate::sweep::Draw;
use netsplit_protocols::any::AnyLocals;
use netsplit_run::{Scenario, Tree, Unplayable};
use netsplit_sim::locals::Act;
use netsplit_sim::{NodeId, Planned};
use std::sync::Arc;

/// Whoever walks, with processes of its own.
pub(crate) struct Walker {
    steps: Steps,
    nodes: usize,
    asked: Vec<NodeId>,
}

/// An order of events of which the last violates an invariant.
#[derive(Clone, Debug)]
pub(crate) struct Counterexample {
    /// The events.
    pub events: Vec<Event>,
    /// The invariant.
    pub invariant: &'static str,
}

/// A configuration on a walk.
#[derive(Clone)]
struct Here {
    states: Vec<u32>,
    /// The messages on their way, the oldest first.
    letters: Vec<u32>,
    memory: u32,
    asked: usize,
}

/// What an adversary likes: shares of a hundred, drawn for each walk.
struct Habits {
    /// How often something else than a message comes next.
    other: u64,
    /// How often it is any message that comes next, and not the oldest.
    rush: u64,
    /// How many links are silent.
    silent: u64,
    /// How many of a hundred messages arrive twice.
    again: u64,
    /// Whether nodes restart.
    restarts: bool,
}

/// More messages than this are not kept: the oldest are lost.
const MOST_LETTERS: usize = 40;
/// After so many local states, a walker is better replaced: it keeps them all.
const MOST_STATES: usize = 60_000;

impl Walker {
    /// A walker that has seen nothing yet.
    pub fn new(nodes: usize, locals: Box<dyn AnyLocals>) -> Walker {
        let asked = locals.asked();
        Walker { steps: Steps::new(locals, Arc::new(Registry::default())), nodes, asked }
    }
    /// Whether it has seen so much that another should go on.
    pub(crate) fn is_full(&self) -> bool {
        self.steps.len() > MOST_STATES
    }
    /// How many local states and messages it keeps.
    pub(crate) fn kept(&self) -> usize {
        self.steps.len() + self.steps.letters()
    }

    /// Walks for so many events, or until an invariant is violated. Answers with how many events there were, too.
    pub(crate) fn walk(&mut self, draw: &mut Draw, length: usize) -> (usize, Option<Counterexample>) {
        let habits = Habits {
            other: 2 + draw.0.below(25),
            rush: draw.0.below(100),
            silent: if draw.one_in(3) { 0 } else { draw.0.below(60) },
            again: if draw.one_in(2) { 0 } else { draw.0.below(15) },
            restarts: !draw.one_in(3),
        };
        let mut here = self.start();
        let mut events = Vec::new();
        let mut silent = Vec::new();
        for _ in 0..length {
            if draw.one_in(12) {
                silent = self.silence(draw, &habits);
            }
            let Some((at, act, again)) = self.choose(draw, &habits, &here, &silent) else { continue };
            let lucky = draw.0.below(1 << 20) as usize;
            let (next, event, violated) = self.go(&here, at, act, again, lucky);
            events.push(event);
            if let Some(invariant) = violated {
                return (events.len(), Some(Counterexample { events, invariant }));
            }
            here = next;
        }
        (events.len(), None)
    }

    fn start(&mut self) -> Here {
        let mut here = Here { states: Vec::new(), letters: Vec::new(), memory: NOTHING, asked: 0 };
        for at in (0..self.nodes as u16).map(NodeId) {
            here.states.push(NOTHING);
            here = self.go(&here, at, Act::Boot, false, 0).0;
        }
        here
    }

    /// The links that are silent from now on: perhaps all of one node's.
    fn silence(&self, draw: &mut Draw, habits: &Habits) -> Vec<(NodeId, NodeId)> {
        let lonely = draw.0.below(self.nodes as u64 + 2) as u16;
        let nodes = || (0..self.nodes as u16).map(NodeId);
        let links = nodes().flat_map(|from| nodes().map(move |to| (from, to)));
        let alone = habits.silent > 20;
        let is_silent = |(from, to): &(NodeId, NodeId)| {
            draw.0.below(100) < habits.silent || alone && (from.0 == lonely || to.0 == lonely)
        };
        links.filter(is_silent).collect()
    }

    /// What happens next, and whether it is a message of which a copy arrives later.
    fn choose(
        &mut self,
        draw: &mut Draw,
        habits: &Habits,
        here: &Here,
        silent: &[(NodeId, NodeId)],
    ) -> Option<(NodeId, Act, bool)> {
        if draw.0.below(100) >= habits.other {
            let mut open = here.letters.clone();
            open.retain(|letter| !silent.contains(&self.steps.ends(*letter)));
            let any = draw.0.below(100) < habits.rush;
            let letter = if any { draw.0.pick(&open).copied() } else { open.first().copied() };
            if let Some(letter) = letter {
                return Some((self.steps.letter(letter).0, Act::Deliver(letter), draw.0.below(100) < habits.again));
            }
        }
        let mut acts = Vec::new();
        for (at, state) in (0..).map(NodeId).zip(&here.states) {
            acts.extend((0..self.steps.timers(*state)).map(|place| (at, Act::Fire(place))));
        }
        let ask = Act::Ask { request: here.asked as u32, made: here.asked as u8 };
        acts.extend(self.asked.get(here.asked).map(|at| (*at, ask)));
        if habits.restarts && draw.one_in(3) {
            acts.extend((0..self.nodes as u16).map(|at| (NodeId(at), Act::Restart)));
        }
        draw.0.pick(&acts).map(|(at, act)| (*at, *act, false))
    }

    /// One event further; of several ways in which random choices can come out, the one that luck has it.
    fn go(
        &mut self,
        here: &Here,
        at: NodeId,
        act: Act,
        again: bool,
        luck: usize,
    ) -> (Here, Event, Option<&'static str>) {
        let state = here.states[at.index()];
        let outcomes = self.steps.outcomes(at, state, act);
        let outcome = outcomes.start + (luck % outcomes.len()) as u32;
        let started = if act == Act::Boot { &here.states[..at.index()] } else { &here.states };
        let verdict = self.steps.judge(here.memory, started, at, outcome);
        let event = Event { again, ..self.steps.event(at, state, outcome) };
        let mut next = here.clone();
        next.states[at.index()] = self.steps.outcome(outcome).state;
        next.memory = verdict.memory;
        if let Act::Deliver(letter) = act
            && !again
            && let Some(place) = next.letters.iter().position(|it| *it == letter)
        {
            next.letters.remove(place);
        }
        next.asked += usize::from(matches!(act, Act::Ask { .. }));
        next.letters.extend(&event.sent);
        let lost = next.letters.len().saturating_sub(MOST_LETTERS);
        next.letters.drain(..lost);
        (next, event, verdict.violated)
    }

    /// The same violation by fewer events: each is left out that it does not need.
    pub(crate) fn shorten(&mut self, found: Counterexample) -> Counterexample {
        let Some(mut short) = self.again(&found.events, found.invariant) else { return found };
        loop {
            let before = short.len();
            let mut place = before;
            while place > 0 {
                place -= 1;
                let mut without = short.clone();
                without.remove(place);
                if let Some(shorter) = self.again(&without, found.invariant) {
                    place = place.min(shorter.len());
                    short = shorter;
                }
            }
            if short.len() >= before {
                return Counterexample { events: short, invariant: found.invariant };
            }
        }
    }

    /// Goes through events once more, as far as they can happen. Answers with those, if they violate the invariant.
    fn again(&mut self, events: &[Event], invariant: &'static str) -> Option<Vec<Event>> {
        let mut here = self.start();
        let mut came = Vec::new();
        for event in events {
            let can = match event.act {
                Act::Deliver(letter) => here.letters.contains(&letter),
                Act::Fire(place) => place < self.steps.timers(here.states[event.at.index()]),
                Act::Ask { made, .. } => usize::from(made) >= here.asked,
                Act::Restart | Act::Stutter => true,
                Act::Boot => false,
            };
            if !can {
                continue;
            }
            let outcomes = self.steps.outcomes(event.at, here.states[event.at.index()], event.act);
            let same = outcomes.clone().position(|outcome| self.steps.outcome(outcome).choices == event.choices);
            let (next, event, violated) = self.go(&here, event.at, event.act, event.again, same.unwrap_or(0));
            came.push(event);
            if violated == Some(invariant) {
                return Some(came);
            }
            here = next;
        }
        None
    }

    /// The scenario in which the same happens, if the ordinary engine comes to it.
    ///
    /// # Errors
    /// The scenario cannot be played.
    pub(crate) fn replay(
        &mut self,
        found: &Counterexample,
        base: &Scenario,
        asks: &[Planned<Tree>],
    ) -> Result<Option<Scenario>, Unplayable> {
        let first = self.start().letters;
        replay::scenario(&mut self.steps, &first, &found.events, found.invariant, base, asks)
    }
}
