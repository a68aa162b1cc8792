//! The world: nodes, the network between them, and the queue of pending events.
//!
//! A world is a value. Cloning it is a checkpoint: nodes are shared until one of the two copies changes them.
//! They are held by `Rc`, because the atomic operations of `Arc` would slow every event. So a sweep has one world per thread.

mod again;
mod aim;
mod by_hand;
mod configuration;
mod disk;
mod effects;
mod faults;
mod lies;
mod routes;
mod size;
mod step;

use crate::clock::Clock;
use crate::draw::Seed;
use crate::face::Face;
use crate::ids::{EventId, MsgId, MsgName, NodeId, OpId};
use crate::intervention::Moment;
use crate::liar::Liar;
use crate::network::Network;
use crate::process::{Effect, Node, Protocol};
use crate::queue::Queue;
use crate::remark::Remark;
use crate::sites::Sites;
use crate::time::{Span, Time};
use crate::topology::Topology;
use disk::Writes;
use routes::Routes;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;

pub use aim::Aim;
pub use step::Step;

/// Nodes on a network, at one moment of a run.
#[derive(Clone)]
pub struct World<P: Protocol> {
    seed: Seed,
    now: Time,
    slots: Vec<Slot<P>>,
    neighbours: Arc<Vec<Vec<NodeId>>>,
    network: Arc<Network>,
    sites: Option<Arc<Sites>>,
    queue: Queue<Due<P>>,
    by_hand: bool,
    events: u32,
    messages: u32,
    ops: u32,
    /// The number of steps at the current time, including messages that caused no event.
    of_instant: u32,
    hashing: bool,
    chain: u64,
    /// The digest of the latest event's input and resulting state, independent of events elsewhere.
    sealed: u64,
    /// Kept between handlers so that none has to allocate; empty between events.
    effects: Vec<Effect<P>>,
    /// What handlers say of their decisions. Only a replay for a reader collects that.
    pub(crate) remarks: Option<RefCell<Vec<Remark>>>,
    /// The nodes whose views were read since the last call of `looked_at`. Node `n` sets bit `n % 64`.
    looked: Cell<u64>,
}

/// What a world is made of.
pub struct Setup<P: Protocol> {
    /// Decides every draw of the run.
    pub seed: Seed,
    /// The processes, down; all start at time zero, in this order.
    pub nodes: Vec<Rc<dyn Node<P>>>,
    /// Who has a link to whom.
    pub topology: Topology,
    /// How links behave.
    pub network: Network,
    /// How long every disk takes to make a write durable, and whether it lies about it.
    pub disk: (Span, bool),
    /// Whether to keep the run's hash, at the price of hashing one node an event.
    pub hashing: bool,
}

/// A node's process, and the state that the world keeps for it.
#[derive(Clone)]
struct Slot<P: Protocol> {
    /// Shared with checkpoints until it changes. An `Arc` would cost a fifth of the engine's speed in atomic
    /// operations, and no run is ever shared between threads.
    node: Rc<dyn Node<P>>,
    condition: Condition,
    clock: Clock,
    timers: Vec<Armed<P::Timer>>,
    routes: Routes,
    choices: u64,
    /// Its latest event.
    latest: EventId,
    disk: Writes<P>,
    /// The inputs that arrived while it was paused, with their arrival times.
    held: Vec<(Time, Due<P>)>,
    /// If it lies, or has lied.
    liar: Option<Box<Liar<P>>>,
}

/// Whether a node runs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Condition {
    /// It runs.
    Up,
    /// It is suspended, and does not notice.
    Paused,
    /// It has crashed, or has not started.
    Down,
}

#[derive(Clone, Copy)]
struct Armed<T> {
    timer: T,
    /// How many times it has been armed: keys the draw, and tells the latest arming from stale ones in the queue.
    count: u32,
    due: Option<Time>,
    /// How long it was armed for, in the world's time.
    timeout: Span,
    cause: EventId,
    /// Its sequence number among queue items of the same time.
    turn: u32,
    /// The arming count and due time of its entry in the queue. Most timers are re-armed before they fire; the new
    /// entry is queued only when the old one reaches the head.
    queued: Option<(u32, Time)>,
}

#[derive(Clone)]
enum Due<P: Protocol> {
    Mail(Mail<P>),
    /// The timer at this place in the node's list.
    Timer {
        node: NodeId,
        place: u32,
        count: u32,
    },
    Durable {
        node: NodeId,
        write: u32,
    },
}

impl<P: Protocol> Due<P> {
    fn is_mail(&self, name: MsgName) -> bool {
        matches!(self, Due::Mail(mail) if mail.name == name)
    }
}

/// A message on its way.
#[derive(Clone, Debug)]
pub struct Mail<P: Protocol> {
    /// Its number in this run.
    pub id: MsgId,
    /// Its name, the same in runs that differ elsewhere.
    pub name: MsgName,
    /// Its content.
    pub body: P::Msg,
    /// When it was sent.
    pub sent: Time,
    /// The event that sent it.
    pub cause: EventId,
    /// It will be lost instead of delivered.
    pub doomed: bool,
    /// It is not what the sender's process said: a liar sent it, or it was damaged on its way.
    pub lie: bool,
}

impl<P: Protocol> World<P> {
    /// A world before its first event: every node is yet to start, in order, at time zero.
    pub fn new(setup: Setup<P>) -> World<P> {
        let count = setup.nodes.len() as u16;
        let slot = |node| Slot {
            node,
            condition: Condition::Down,
            clock: Clock::default(),
            timers: Vec::new(),
            routes: Routes::default(),
            choices: 0,
            latest: EventId::NONE,
            disk: Writes::new(setup.disk.0, setup.disk.1),
            held: Vec::new(),
            liar: None,
        };
        World {
            seed: setup.seed,
            now: Time::ZERO,
            slots: setup.nodes.into_iter().map(slot).collect(),
            neighbours: Arc::new(setup.topology.neighbours(count, setup.seed)),
            network: Arc::new(setup.network),
            sites: None,
            queue: Queue::default(),
            by_hand: false,
            events: 0,
            messages: 0,
            ops: 0,
            of_instant: 0,
            hashing: setup.hashing,
            chain: 0,
            sealed: 0,
            effects: Vec::new(),
            remarks: None,
            looked: Cell::new(0),
        }
    }

    /// Puts the nodes at sites. It affects the messages that are sent from now on.
    pub(crate) fn set_sites(&mut self, sites: Sites) {
        self.sites = Some(Arc::new(sites));
    }
    /// The sites of its nodes, if it has any.
    pub fn sites(&self) -> Option<&Sites> {
        self.sites.as_deref()
    }

    /// The world's time: that of the last event, or later if nothing happened since.
    pub fn now(&self) -> Time {
        self.now
    }
    /// How many events have happened.
    pub fn events(&self) -> u32 {
        self.events
    }
    /// The run's hash: it covers every event so far and the state that each left at its node. Zero with hashing off.
    pub fn hash(&self) -> u64 {
        self.chain
    }
    /// The digest of the latest event alone: its input, and the resulting state of its node. It excludes the event's id
    /// and time, so that events of two runs can be compared. Zero with hashing off.
    pub(crate) fn sealed(&self) -> u64 {
        self.sealed
    }
    /// How many nodes there are.
    pub fn size(&self) -> usize {
        self.slots.len()
    }
    /// All nodes.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<P> {
        (0..self.slots.len() as u16).map(NodeId)
    }
    /// Whether there is such a node.
    pub fn has(&self, node: NodeId) -> bool {
        node.index() < self.slots.len()
    }
    /// The latest event at a node; [`EventId::NONE`] before its first.
    pub fn latest(&self, node: NodeId) -> EventId {
        self.slots[node.index()].latest
    }
    /// The process at a node.
    pub fn node(&self, node: NodeId) -> &dyn Node<P> {
        &*self.slots[node.index()].node
    }
    /// What invariants see of a node; nothing while it is down.
    pub fn view(&self, node: NodeId) -> Option<P::View<'_>> {
        self.looked.set(self.looked.get() | 1 << (node.0 % 64));
        self.slots[node.index()].node.view()
    }
    /// The display data of a node; `None` while it is down.
    pub fn face(&self, node: NodeId) -> Option<Face> {
        self.slots[node.index()].node.face()
    }
    /// Whether a node runs.
    pub fn condition(&self, node: NodeId) -> Condition {
        self.slots[node.index()].condition
    }
    /// A node's own clock.
    pub fn clock(&self, node: NodeId) -> &Clock {
        &self.slots[node.index()].clock
    }
    /// How long a node's disk takes to make a write durable, and whether it lies about it.
    pub fn disk(&self, node: NodeId) -> (Span, bool) {
        self.slots[node.index()].disk.manner()
    }
    /// How many writes of a node are not durable yet.
    pub fn unsynced(&self, node: NodeId) -> usize {
        self.slots[node.index()].disk.pending()
    }
    /// The latest event of a node whose writes are all durable; [`EventId::NONE`] before its first. A crash would undo
    /// the node's later events.
    pub fn kept(&self, node: NodeId) -> EventId {
        self.slots[node.index()].disk.kept()
    }
    /// The armed timers of a node, as (timer, arming event, due time).
    pub fn timers(&self, node: NodeId) -> impl Iterator<Item = (P::Timer, EventId, Time)> {
        self.slots[node.index()].timers.iter().filter_map(|armed| Some((armed.timer, armed.cause, armed.due?)))
    }
    /// The nodes that a node has links to.
    pub fn neighbours(&self, node: NodeId) -> &[NodeId] {
        &self.neighbours[node.index()]
    }
    /// The network as it is now.
    pub fn network(&self) -> &Network {
        &self.network
    }
    /// The messages in flight, in no particular order, each with the time at which it arrives or is lost. A message
    /// that is held at a paused node has the time at which it arrived there.
    pub fn in_flight(&self) -> impl Iterator<Item = (Time, &Mail<P>)> {
        let held = self.slots.iter().flat_map(|slot| slot.held.iter().map(|(at, due)| (*at, due)));
        self.queue.iter().chain(held).filter_map(|(at, due)| match due {
            Due::Mail(mail) => Some((at, mail)),
            _ => None,
        })
    }
    /// The length of the queue: messages, timers and writes, including some disarmed timers.
    pub fn upcoming(&self) -> usize {
        self.queue.len()
    }
    /// The moment right after everything that has happened.
    pub fn moment(&self) -> Moment {
        Moment { at: self.now, after: self.of_instant }
    }
    /// Lets time pass without an event, but not beyond the next one.
    pub fn wait_until(&mut self, time: Time) {
        let next = if self.by_hand { self.next_unattended() } else { self.queue.peek().map(|(at, _)| at) };
        let time = time.min(next.unwrap_or(Time::NEVER));
        if time > self.now {
            self.now = time;
            self.of_instant = 0;
        }
    }

    fn next_event(&mut self, node: Option<NodeId>) -> EventId {
        let id = EventId(self.events);
        self.events += 1;
        if let Some(node) = node {
            self.slots[node.index()].latest = id;
        }
        id
    }
    fn next_op(&mut self) -> OpId {
        let id = OpId(self.ops);
        self.ops += 1;
        id
    }
}
