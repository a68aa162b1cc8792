//! Processes without time, for a model checker that explores every order of events.
//!
//! A configuration of an asynchronous system is a local state for each node, plus the messages in flight. A step
//! depends only on the local state and the input, so each step is computed once, however many configurations contain
//! it. The caller stores local states and messages under numbers of its choice; equal ones have equal digests.
//!
//! No time passes here. An armed timer can fire at any moment, a message can take any time or never arrive, and a write
//! is durable when its handler returns. [`Came::clock`] reports whether a process read its clock.

use crate::digest::StateHasher;
use crate::face::Face;
use crate::history::History;
use crate::ids::{EventId, MsgId, MsgName, NodeId, OpId};
use crate::intervention::Intervention;
use crate::invariant::{Monitor, Scene};
use crate::process::{Choose, Cx, Effect, ErasedSerialize, Input, Node, Protocol};
use crate::recorder::{Kind, Recorder, Sent};
use crate::time::Time;
use crate::trace::{Trace, Tracer};
use crate::world::{Aim, World};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// What can happen to a node.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Act {
    /// It starts for the first time.
    Boot,
    /// The message of that number arrives.
    Deliver(u32),
    /// The armed timer at this index fires.
    Fire(u8),
    /// A client makes a request.
    Ask {
        /// Its place among the requests that clients can make.
        request: u32,
        /// How many requests were made before it. That is its id.
        made: u8,
    },
    /// It crashes, and starts from its disk.
    Restart,
    /// Nothing: a stuttering step. It stands for any event without effect, after which the monitor runs, too.
    Stutter,
}

/// The result of an [`Act`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Came {
    /// The digest of the resulting local state.
    pub state: u64,
    /// How many timers are armed.
    pub timers: u8,
    /// The messages sent, each as its receiver and a digest of sender, receiver and content.
    pub sent: Vec<(NodeId, u64)>,
    /// Whether the monitor looks at one of them ([`Protocol::is_watched`]).
    pub is_watched: bool,
    /// The number of alternatives of each random choice. The first choices took the requested values, the rest zero.
    pub choices: Vec<u64>,
    /// Whether the process read its clock, which stands still here.
    pub clock: bool,
}

/// A monitor's verdict on an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Judged {
    /// The digest of the monitor's ghost state.
    pub memory: u64,
    /// The nodes whose local states the monitor read, one bit for each.
    pub looked: u64,
    /// The invariant that the event violates.
    pub violated: Option<&'static str>,
}

/// A local state, as conditions read it.
pub struct Shown<'a> {
    /// What the node shows.
    pub face: Option<Face>,
    /// What a crash leaves of it.
    pub durable: &'a dyn ErasedSerialize,
    /// The rest.
    pub volatile: Option<&'a dyn ErasedSerialize>,
}

/// A store of local states, messages and monitor states, each under a number that the caller chooses.
pub struct Locals<P: Protocol, M> {
    /// The processes, as they were before they ever ran.
    first: Vec<Rc<dyn Node<P>>>,
    neighbours: Vec<Vec<NodeId>>,
    asks: Vec<(NodeId, P::Op)>,
    states: Vec<Option<Local<P>>>,
    messages: Vec<Option<Letter<P>>>,
    /// The local state after the latest act, not yet stored under a number.
    fresh: Option<Local<P>>,
    sent: Vec<Letter<P>>,
    path: Vec<u16>,
    effects: Vec<Effect<P>>,
    memories: Vec<Option<M>>,
    fresh_memory: Option<M>,
    /// The world that monitors inspect.
    stage: Stage<P>,
}

/// A world without time, set up again for each check. It reuses the first few event ids.
struct Stage<P: Protocol> {
    world: World<P>,
    trace: Trace,
    history: History<P>,
}

struct Local<P: Protocol> {
    node: Rc<dyn Node<P>>,
    /// The armed timers, in order.
    timers: Vec<P::Timer>,
}

#[derive(Clone)]
struct Letter<P: Protocol> {
    from: NodeId,
    to: NodeId,
    body: P::Msg,
}

/// Choices from a list, and zero once the list is used up.
struct Listed<'a> {
    given: &'a [u64],
    made: &'a mut Vec<u64>,
}

impl Choose for Listed<'_> {
    fn choose(&mut self, n: u64) -> u64 {
        let choice = self.given.get(self.made.len()).copied().unwrap_or(0);
        self.made.push(n);
        choice.min(n.saturating_sub(1))
    }
}

impl<P: Protocol, M: Monitor<P>> Locals<P, M> {
    /// Takes the processes of a world that has not started, and the requests that clients can make.
    pub fn new(first: Vec<Rc<dyn Node<P>>>, world: World<P>, asks: Vec<(NodeId, P::Op)>) -> Locals<P, M> {
        let neighbours = world.ids().map(|node| world.neighbours(node).to_vec()).collect();
        let mut trace = Trace::default();
        for node in world.ids() {
            let boot = EventId(node.0.into());
            Tracer::new(&mut trace).event(boot, Time::ZERO, Some(node), EventId::NONE, Kind::<P>::Boot);
        }
        Locals {
            first,
            neighbours,
            asks,
            states: Vec::new(),
            messages: Vec::new(),
            fresh: None,
            sent: Vec::new(),
            path: Vec::new(),
            effects: Vec::new(),
            memories: Vec::new(),
            fresh_memory: None,
            stage: Stage { world, trace, history: History::default() },
        }
    }

    /// The target node of each client request, in order.
    pub fn asked(&self) -> Vec<NodeId> {
        self.asks.iter().map(|(node, _)| *node).collect()
    }
    /// Whether a local state is stored under this number.
    pub fn has_state(&self, number: u32) -> bool {
        self.states.get(number as usize).is_some_and(Option::is_some)
    }
    /// Whether a message is stored under this number.
    pub fn has_message(&self, number: u32) -> bool {
        self.messages.get(number as usize).is_some_and(Option::is_some)
    }
    /// The name of the armed timer at index `place` in a local state.
    pub fn timer(&self, state: u32, place: u8) -> &'static str {
        P::timer_name(self.local(state).timers[usize::from(place)])
    }
    /// The local state of that number.
    pub fn shown(&self, state: u32) -> Shown<'_> {
        let node = &self.local(state).node;
        Shown { face: node.face(), durable: node.disk(), volatile: node.volatile() }
    }
    /// The lines and branches that the latest act ran, numbered as in [`Trace::path_of`].
    pub fn path(&self) -> &[u16] {
        &self.path
    }
    /// Stores the local state after the latest act under `number`.
    pub fn keep_state(&mut self, number: u32) {
        put(&mut self.states, number, self.fresh.take());
    }
    /// Stores the latest act's message at index `place` under `number`.
    pub fn keep_message(&mut self, place: usize, number: u32) {
        put(&mut self.messages, number, self.sent.get(place).cloned());
    }

    /// Whether a receiver in this local state will always ignore the message ([`Protocol::is_outdated`]).
    ///
    /// # Panics
    /// There is no such state or message.
    pub fn is_outdated(&self, message: u32, state: u32) -> bool {
        let letter = self.messages[message as usize].as_ref().expect("a message that is here");
        self.local(state).node.view().is_some_and(|receiver| P::is_outdated(&letter.body, receiver))
    }

    /// Runs one step of a node from a local state. Its random choices take the values in `choices`.
    ///
    /// # Panics
    /// There is no such state or message.
    pub fn act(&mut self, at: NodeId, state: u32, act: Act, choices: &[u64]) -> Came {
        let mut came = Came::default();
        let (mut node, mut timers) = match act {
            Act::Boot => (self.first[at.index()].fork(), Vec::new()),
            Act::Restart => (self.local(state).node.durable(), Vec::new()),
            Act::Deliver(_) | Act::Fire(_) | Act::Ask { .. } | Act::Stutter => {
                let local = self.local(state);
                (local.node.fork(), local.timers.clone())
            }
        };
        let input = match act {
            Act::Boot | Act::Restart | Act::Stutter => None,
            Act::Deliver(number) => {
                let letter = self.messages[number as usize].as_ref().expect("a message that is here");
                Some(Input::Msg(letter.from, letter.body.clone()))
            }
            Act::Fire(place) => Some(Input::Timer(timers.remove(usize::from(place)))),
            Act::Ask { request, made } => Some(Input::Op(OpId(made.into()), self.asks[request as usize].1.clone())),
        };
        let process = Rc::get_mut(&mut node).expect("nobody else has the copy yet");
        let mut listed = Listed { given: choices, made: &mut came.choices };
        let mut cx = Cx::new(at, &self.neighbours[at.index()], Time::ZERO, &mut listed, &mut self.effects);
        match input {
            Some(input) => process.on(input, &mut cx),
            None if act == Act::Stutter => {}
            None => process.boot(&mut cx),
        }
        came.clock = cx.looked_at_clock();
        self.carry_out(at, &mut timers, &mut came);
        came.is_watched = self.sent.iter().any(|it| node.view().is_some_and(|sender| P::is_watched(&it.body, sender)));
        let mut hasher = StateHasher::thorough();
        at.hash(&mut hasher);
        node.hash_into(&mut hasher);
        timers.hash(&mut hasher);
        came.state = hasher.finish();
        came.timers = timers.len() as u8;
        self.fresh = Some(Local { node, timers });
        came
    }

    /// Whether a monitor state is stored under this number.
    pub fn has_memory(&self, number: u32) -> bool {
        self.memories.get(number as usize).is_some_and(Option::is_some)
    }
    /// The monitor after the latest [`Locals::judge`], until it is stored.
    pub fn monitor(&self) -> Option<&M> {
        self.fresh_memory.as_ref()
    }
    /// Stores the monitor's state after the latest [`Locals::judge`] under `number`.
    pub fn keep_memory(&mut self, number: u32) {
        put(&mut self.memories, number, self.fresh_memory.take());
    }

    /// Runs the monitor on one step of a node. `before` holds the local states of the nodes that have started, and
    /// `after` is the node's state after the step, with the messages that it has `sent` in it. The monitor first drops
    /// what it has cached about the node, if need be by a simulated crash of it. One monitor state then serves all
    /// configurations with the same past, whatever the node's current state.
    pub fn judge(
        &mut self,
        memory: Option<u32>,
        before: &[u32],
        at: NodeId,
        act: Act,
        after: u32,
        sent: &[u32],
    ) -> Judged {
        let remembered = |memories: &[Option<M>]| memories.get(memory? as usize)?.clone();
        let mut monitor = remembered(&self.memories).unwrap_or_else(M::timeless);
        let has_caches = !monitor.drop_caches();
        let size = self.first.len() as u32;
        for node in self.stage.world.ids() {
            let started = before.get(node.index()).map(|number| &self.local(*number).node);
            let process = started.unwrap_or(&self.first[node.index()]).clone();
            self.stage.world.seat(node, process, EventId(node.0.into()));
        }
        self.stage.trace.truncate(size, Time::ZERO);
        self.stage.world.clear_in_flight();
        self.stage.world.looked_at();
        let letters = sent.iter().filter_map(|number| self.messages[*number as usize].as_ref());
        let mut violated = None;
        let mut look = |stage: &Stage<P>, event, really| {
            let Stage { world, trace, history } = stage;
            match monitor.after(&Scene { world, trace, history, event, node: Some(at), ahead: &[] }) {
                Err(violation) if really => violated = violated.or(Some(violation.invariant)),
                // The crash was only simulated. Reset the monitor, so that it does not count this as reported.
                Err(_) => monitor = remembered(&self.memories).unwrap_or_else(M::timeless),
                Ok(()) => {}
            }
        };
        let (crash, restart) = (Intervention::crash(at.into()), Intervention::Restart(at.into()));
        let process = self.local(after).node.clone();
        if act == Act::Boot {
            let event = EventId(at.0.into());
            self.stage.world.seat(at, process, event);
            self.stage.send(event, letters);
            look(&self.stage, event, true);
        } else {
            let now = self.local(before[at.index()]).node.clone();
            if has_caches || act == Act::Restart {
                self.stage.happen(EventId(size), at, &crash, now.durable());
                look(&self.stage, EventId(size), act == Act::Restart);
            }
            if has_caches && act != Act::Restart {
                self.stage.happen(EventId(size + 1), at, &restart, now);
                look(&self.stage, EventId(size + 1), false);
            }
            let event = EventId(self.stage.trace.len());
            match act {
                Act::Restart => self.stage.happen(event, at, &restart, process),
                Act::Ask { request, .. } => {
                    let asked = Intervention::Invoke(at.into(), self.asks[request as usize].1.clone());
                    self.stage.happen(event, at, &asked, process);
                }
                Act::Boot | Act::Deliver(_) => self.stage.go_on(event, at, Kind::Deliver(MsgId(0)), process),
                Act::Fire(_) | Act::Stutter => self.stage.go_on(event, at, Kind::Timer(""), process),
            }
            self.stage.send(event, letters);
            look(&self.stage, event, true);
        }
        let mut hasher = StateHasher::thorough();
        monitor.hash_memory(&mut hasher);
        self.fresh_memory = Some(monitor);
        Judged { memory: hasher.finish(), looked: self.stage.world.looked_at(), violated }
    }

    fn local(&self, number: u32) -> &Local<P> {
        self.states[number as usize].as_ref().expect("a local state that is here")
    }

    fn carry_out(&mut self, at: NodeId, timers: &mut Vec<P::Timer>, came: &mut Came) {
        self.sent.clear();
        self.path.clear();
        for effect in self.effects.drain(..) {
            match effect {
                // A message to a node that is not there is not sent.
                Effect::Send(to, body) if to.index() < self.first.len() => {
                    let mut hasher = StateHasher::thorough();
                    (at, to).hash(&mut hasher);
                    P::hash_msg(&body, &mut hasher);
                    came.sent.push((to, hasher.finish()));
                    self.sent.push(Letter { from: at, to, body });
                }
                Effect::SetTimer(timer, _) => {
                    if let Err(place) = timers.binary_search(&timer) {
                        timers.insert(place, timer);
                    }
                }
                Effect::CancelTimer(timer) => {
                    if let Ok(place) = timers.binary_search(&timer) {
                        timers.remove(place);
                    }
                }
                Effect::Line(line) => self.path.push(line.into()),
                Effect::Send(..) | Effect::Reply(..) => {}
            }
        }
    }
}

impl<P: Protocol> Stage<P> {
    /// Records an event at a node, and installs the resulting process.
    fn go_on(&mut self, event: EventId, at: NodeId, kind: Kind<P>, process: Rc<dyn Node<P>>) {
        Tracer::new(&mut self.trace).event(event, Time::ZERO, Some(at), EventId::NONE, kind);
        self.world.seat(at, process, event);
    }
    /// Puts the messages of an event in flight.
    fn send<'a>(&mut self, cause: EventId, letters: impl Iterator<Item = &'a Letter<P>>) {
        for (nth, Letter { from, to, body }) in (0..).zip(letters) {
            let name = MsgName { from: *from, to: *to, nth, copy: 0 };
            let sent = Sent { id: MsgId(nth), name, cause, at: Time::ZERO, due: Time::ZERO, doomed: false, lie: false };
            self.world.put_in_flight(sent, body.clone());
        }
    }
    /// Records an intervention at a node, and installs the resulting process.
    fn happen(&mut self, event: EventId, at: NodeId, what: &Intervention<P::Op>, process: Rc<dyn Node<P>>) {
        let aim = Aim { nodes: vec![at], message: None };
        self.go_on(event, at, Kind::Fault(what, &aim), process);
    }
}

fn put<T>(list: &mut Vec<Option<T>>, number: u32, item: Option<T>) {
    let place = number as usize;
    if list.len() <= place {
        list.resize_with(place + 1, || None);
    }
    list[place] = item;
}
