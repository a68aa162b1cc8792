//! Ghost state for monitors: interventions and happens-before. It comes from the engine's trace, never from a
//! protocol's own clocks.

use netsplit_sim::trace::What;
use netsplit_sim::{Condition, EventId, NodeId, Protocol, Scene};
use std::rc::Rc;

/// The name of the scene's intervention, such as `crash`, if its event is one.
pub fn fault<P: Protocol>(scene: &Scene<P>) -> Option<&'static str> {
    name_of(scene, scene.trace.event(scene.event)?.what)
}

/// Whether the event is a timer that a `fire` intervention triggered. Such a timer's cause is still the arming event,
/// so this looks for the intervention among the node's earlier events at the same time. A timer that was fired during a
/// pause, or at the moment the pause began, runs when the node resumes.
pub fn fired_by_hand<P: Protocol>(scene: &Scene<P>) -> bool {
    let Some(timer) = scene.trace.event(scene.event).filter(|row| matches!(row.what, What::Timer(_))) else {
        return false;
    };
    let (mut woke, mut asleep, mut fired) = (false, false, false);
    // The latest moment at which the node could have run a timer.
    let (mut before, mut awake) = (timer.before, timer.at);
    while let Some(row) = scene.trace.event(before).filter(|row| woke || row.at == timer.at) {
        match name_of(scene, row.what) {
            Some("fire") if asleep || row.at == awake => return true,
            Some("fire") => fired = true,
            Some("resume") => (woke, asleep, fired) = (true, true, false),
            Some("pause") if fired => return true, // it was paused twice, and slept in between
            Some("pause") => (asleep, awake) = (false, row.at),
            Some("crash" | "wipe") => return false,
            None if row.at < awake && row.what != What::Durable => return false, // it ran: it was not asleep
            _ => {}
        }
        before = row.before;
    }
    false
}

/// The name of the intervention, if `what` is one.
pub fn name_of<P: Protocol>(scene: &Scene<P>, what: What) -> Option<&'static str> {
    let What::Fault(number) = what else { return None };
    scene.trace.faults().get(number as usize).map(|fault| fault.name())
}

/// An append-only list whose copies share all but the last chunk, because monitors are copied at every checkpoint.
#[derive(Clone, Debug)]
pub struct Log<T> {
    full: Vec<Rc<Vec<T>>>,
    last: Vec<T>,
}

const CHUNK: usize = 256;

impl<T> Default for Log<T> {
    fn default() -> Self {
        Log { full: Vec::new(), last: Vec::new() }
    }
}

impl<T> Log<T> {
    /// Adds an item.
    pub fn push(&mut self, item: T) {
        self.last.push(item);
        if self.last.len() == CHUNK {
            self.full.push(Rc::new(std::mem::take(&mut self.last)));
        }
    }
    /// The item at a place.
    pub fn get(&self, at: usize) -> Option<&T> {
        match self.full.get(at / CHUNK) {
            Some(chunk) => chunk.get(at % CHUNK),
            None => self.last.get(at.checked_sub(self.full.len() * CHUNK)?),
        }
    }
    /// How many items there are.
    pub fn len(&self) -> usize {
        self.full.len() * CHUNK + self.last.len()
    }
    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

/// A vector clock: for each node, the number of its latest event in the causal past; 0 for none.
pub type Past = Rc<[u32]>;

/// Tracks happens-before (Lamport 1978) among the events in which a process ran. An event whose write was lost in a
/// crash is not in the past of the restarted process.
#[derive(Clone, Debug, Default)]
pub struct Flow {
    /// The vector clock of each event in which a process ran. An event in which a disk released a handler's messages
    /// has the clock of that handler.
    pasts: Log<Option<Past>>,
    lives: Vec<Life>,
}

#[derive(Clone, Copy, Debug)]
struct Life {
    /// The process's latest event that a crash has not undone.
    latest: EventId,
    /// How many events it had, lost ones included.
    events: u32,
    up: bool,
}

/// The direct causes of an event in which a process ran.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Causes {
    /// The event before it in the same process.
    pub before: Option<EventId>,
    /// The event that sent the message, if this is a delivery.
    pub sent: Option<EventId>,
}

impl Flow {
    /// Records an event. Returns its direct causes if a process ran in it.
    pub fn after<P: Protocol>(&mut self, scene: &Scene<P>) -> Option<Causes> {
        let causes = self.judge(scene);
        if self.pasts.len() == scene.event.index() {
            self.pasts.push(None); // nothing that a process did
        }
        causes
    }

    /// The past of an event, itself included, if a process ran in it.
    pub fn past(&self, event: EventId) -> Option<&Past> {
        self.pasts.get(event.index())?.as_ref()
    }

    /// Whether one event happened before another or is the same; `node` is where the first one happened.
    pub fn leads(&self, node: NodeId, first: EventId, second: EventId) -> bool {
        let at = node.index();
        match (self.past(first), self.past(second)) {
            (Some(first), Some(second)) => second[at] >= first[at],
            _ => false,
        }
    }

    /// The latest event of a node's process that a crash has not undone.
    pub fn latest(&self, node: NodeId) -> Option<EventId> {
        self.lives.get(node.index())?.latest.some()
    }

    fn judge<P: Protocol>(&mut self, scene: &Scene<P>) -> Option<Causes> {
        let Scene { world, trace, event, node, .. } = *scene;
        let node = node?;
        let row = trace.event(event)?;
        self.lives.resize(world.size(), Life { latest: EventId::NONE, events: 0, up: false });
        let was_up = std::mem::replace(&mut self.lives[node.index()].up, world.condition(node) != Condition::Down);
        let ran = match row.what {
            What::Boot | What::Deliver(_) | What::Timer(_) => true,
            What::Durable => {
                let released = self.past(row.cause).cloned();
                self.pasts.push(released);
                false
            }
            What::Fault(_) => match fault(scene) {
                Some("crash" | "wipe") => {
                    self.lives[node.index()].latest = world.kept(node);
                    false
                }
                Some("restart") => !was_up,
                Some("invoke") => world.condition(node) == Condition::Up,
                _ => false,
            },
        };
        let arrived = matches!(row.what, What::Deliver(_));
        ran.then(|| self.happened(node, event, arrived.then_some(row.cause), world.size()))
    }

    fn happened(&mut self, node: NodeId, event: EventId, sent: Option<EventId>, size: usize) -> Causes {
        let causes = Causes { before: self.lives[node.index()].latest.some(), sent };
        let mut past = vec![0; size];
        for cause in [causes.before, causes.sent].into_iter().flatten() {
            let known = self.past(cause).into_iter().flat_map(|past| past.iter());
            past.iter_mut().zip(known).for_each(|(mine, theirs)| *mine = (*mine).max(*theirs));
        }
        let life = &mut self.lives[node.index()];
        life.events += 1;
        life.latest = event;
        past[node.index()] = life.events;
        self.pasts.push(Some(past.into()));
        causes
    }
}
