//! The process: a state machine that gets an input and returns effects (delta : S x M -> S x M*).
//!
//! A handler does nothing to the world. It changes its own state and lists effects; the world carries them out once
//! the process's disk is durable. A crash leaves only its `Disk`, so durability is visible in the types.

use crate::Bilingual;
use crate::card::{Card, Content, Item, Row};
use crate::clock::Clock;
use crate::crash::CrashMode;
use crate::digest::StateHasher;
use crate::draw::below;
use crate::face::{Face, Tag};
use crate::forger::Forger;
use crate::ids::{NodeId, OpId};
use crate::network::Route;
use crate::remark::Remark;
use crate::time::{Span, Time};
use serde::{Serialize, de::DeserializeOwned};
use std::cell::{Cell, RefCell};
use std::fmt::Debug;
use std::hash::{Hash, Hasher};
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

/// Any value that can be serialised, behind `dyn`.
pub use erased_serde::Serialize as ErasedSerialize;

/// The types that the processes of one protocol share: messages, timers and operations. Implemented by a unit type.
pub trait Protocol: Copy + Debug + 'static {
    /// What processes send each other.
    type Msg: Clone + Eq + Hash + Debug + Serialize;
    /// The timers that processes can arm.
    type Timer: Copy + Ord + Hash + Debug;
    /// What a client invokes.
    type Op: Clone + Hash + Debug + Serialize + DeserializeOwned;
    /// The result of an operation, as the history records it.
    type Ret: Clone + Hash + Debug + Serialize;
    /// The numbered lines of the protocol's pseudo-code; converts to the line's index.
    type Line: Copy + Into<u16>;
    /// What invariants see of a process: a reference to it, by role.
    type View<'a>: Copy;

    /// The name and shape that a message is drawn with.
    fn tag(msg: &Self::Msg) -> Tag;
    /// What a message carries, for the picture. Without it, the picture shows the message's serialised fields.
    fn content(_msg: &Self::Msg) -> Option<Content> {
        None
    }
    /// What a client asks, for its card: the label is the verb. Without it, the picture shows the serialised operation.
    fn request(_op: &Self::Op) -> Option<Row> {
        None
    }
    /// What a client is told, for its card. Without it, the picture shows the serialised answer.
    fn answer(_op: &Self::Op, _ret: &Self::Ret) -> Option<Vec<Item>> {
        None
    }
    /// The name of a timer.
    fn timer_name(timer: Self::Timer) -> &'static str;
    /// Hashes a message for the run's hash. Override it to compute the same result as [`Hash`] faster
    /// ([`Shared`](crate::digest::Shared)).
    fn hash_msg(msg: &Self::Msg, hasher: &mut StateHasher) {
        msg.hash(hasher);
    }
    /// Which of the network's faults can reach a message.
    fn route(_msg: &Self::Msg) -> Route {
        Route::Network
    }
    /// Whether the receiver will ignore this message in every future state, such as a reply from an earlier term. The
    /// model checker then has fewer states to distinguish.
    fn is_outdated(_msg: &Self::Msg, _receiver: Self::View<'_>) -> bool {
        false
    }
    /// Whether the monitor looks at this message when it is sent. The model checker then shows it every step that sends one.
    fn is_watched(_msg: &Self::Msg, _sender: Self::View<'_>) -> bool {
        false
    }

    /// The node that takes a request which is planned for `node`. `view` shows the nodes that are not down.
    fn taker<'a>(_op: &Self::Op, node: NodeId, _view: &dyn Fn(NodeId) -> Option<Self::View<'a>>) -> NodeId {
        node
    }

    /// If a node has a role that its face does not name: the figure that decides between several such nodes.
    fn rank_in_role(_view: Self::View<'_>, _role: &str) -> Option<u64> {
        None
    }

    /// Alters a message for a liar. It must change only the sender's own claims, not what other nodes have signed. If
    /// it changes nothing, the liar sends an earlier message of the same type instead.
    fn forge(_msg: &mut Self::Msg, _forger: &mut Forger) {}
    /// Alters a liar's answer to a client. If it changes nothing, the liar repeats its previous answer.
    fn forge_answer(_ret: &mut Self::Ret, _forger: &mut Forger) {}
}

/// The state machine of one kind of node: a server, a client, a coordinator, a liar.
pub trait Process<P: Protocol>: Clone + Hash + Serialize + 'static {
    /// Settings that are fixed for the process's life. They are shared, and never hashed or copied.
    type Config: Send + Sync + 'static;
    /// The durable state: only this survives a crash. Keep it in a field that the process's own `Serialize` skips, so
    /// that an inspector can show durable and volatile state separately.
    type Disk: Clone + Hash + Default + Serialize;

    /// Builds the process from its disk, at the first start and at every restart.
    fn boot(config: &Arc<Self::Config>, disk: Self::Disk, cx: &mut Cx<P>) -> Self;
    /// The durable part.
    fn disk(&self) -> &Self::Disk;
    /// A message arrived.
    fn on_msg(&mut self, from: NodeId, msg: P::Msg, cx: &mut Cx<P>);
    /// A timer ran out.
    fn on_timer(&mut self, _timer: P::Timer, _cx: &mut Cx<P>) {}
    /// A client invoked an operation here.
    fn on_op(&mut self, _id: OpId, _op: P::Op, _cx: &mut Cx<P>) {}
    /// What invariants see.
    fn view(&self) -> P::View<'_>;
    /// The display data that the page draws.
    fn face(&self) -> Face;
    /// The data on its card. `me` is its id, and `clock` and `counted` are what [`Cx::clock`] and [`Cx::counted`] would
    /// give. Without it, the card shows the first fields of the serialised state.
    fn card(&self, _me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        None
    }
    /// The data on its card while it is down. Without it, the card shows the first fields of the serialised disk.
    fn disk_card(_config: &Self::Config, _disk: &Self::Disk) -> Option<Card> {
        None
    }
    /// Its disk after a crash that is not ordinary, and how many of its last messages it has not sent: none, unless
    /// `can_unsend`. Nothing if such a crash is like any other.
    fn crashed(&self, _mode: CrashMode, _can_unsend: bool) -> Option<(Self::Disk, usize)> {
        None
    }
    /// Hashes the whole state for the run's hash. Override it to compute the same result as [`Hash`] faster
    /// ([`Shared`](crate::digest::Shared)).
    fn hash_state(&self, hasher: &mut StateHasher) {
        self.hash(hasher);
    }
}

/// What a handler asks of the world.
#[derive(Clone, Debug)]
pub enum Effect<P: Protocol> {
    /// Send a message.
    Send(NodeId, P::Msg),
    /// Arm or re-arm a timer. The world draws the timeout from the range, and measures it on the process's own clock. A
    /// model checker can ignore the range.
    SetTimer(P::Timer, Range<Span>),
    /// Disarm a timer.
    CancelTimer(P::Timer),
    /// Answer a client's operation.
    Reply(OpId, P::Ret),
    /// This line of the paper just ran.
    Line(P::Line),
}

/// Where a process's choices come from: keyed randomness when simulating, every possibility when model checking.
pub trait Choose {
    /// A number of `0..n`.
    fn choose(&mut self, n: u64) -> u64;
}

/// The context of a handler: the node's id, neighbours, clock and random choices, and its list of effects.
pub struct Cx<'a, P: Protocol> {
    /// This node.
    pub me: NodeId,
    /// The nodes it has links to, in ascending order, without itself.
    pub neighbours: &'a [NodeId],
    pub(crate) clock: Clock,
    pub(crate) now: Time,
    pub(crate) choices: &'a mut dyn Choose,
    pub(crate) out: &'a mut Vec<Effect<P>>,
    /// Whether the process has read its clock.
    pub(crate) looked: Cell<bool>,
    /// Where its remarks go, if anybody reads them.
    pub(crate) remarks: Option<&'a RefCell<Vec<Remark>>>,
}

impl<'a, P: Protocol> Cx<'a, P> {
    /// A context outside a world: for driving a process by hand in a test, a model checker or another engine.
    pub fn new(
        me: NodeId,
        neighbours: &'a [NodeId],
        now: Time,
        choices: &'a mut dyn Choose,
        out: &'a mut Vec<Effect<P>>,
    ) -> Self {
        Cx { me, neighbours, clock: Clock::default(), now, choices, out, looked: Cell::new(false), remarks: None }
    }
    /// Whether the process has looked at its clock in this handler.
    pub(crate) fn looked_at_clock(&self) -> bool {
        self.looked.get()
    }
    /// Sends a message.
    pub fn send(&mut self, to: NodeId, msg: impl Into<P::Msg>) {
        self.out.push(Effect::Send(to, msg.into()));
    }
    /// Arms or re-arms a timer, with a timeout drawn from the range.
    pub fn set_timer(&mut self, timer: P::Timer, after: Range<Span>) {
        self.out.push(Effect::SetTimer(timer, after));
    }
    /// Disarms a timer.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.out.push(Effect::CancelTimer(timer));
    }
    /// Answers an operation.
    pub fn reply(&mut self, id: OpId, ret: P::Ret) {
        self.out.push(Effect::Reply(id, ret));
    }
    /// Marks the line of the paper that runs.
    pub fn line(&mut self, line: P::Line) {
        self.out.push(Effect::Line(line));
    }
    /// The node's own clock, with its offset and drift; never the world's time.
    pub fn clock(&self) -> Time {
        self.looked.set(true);
        self.clock.read(self.now)
    }
    /// The node's monotonic clock. It drifts but is never set, so use it to measure durations.
    pub fn counted(&self) -> Span {
        self.looked.set(true);
        self.clock.counted(self.now)
    }
    /// A random number in `0..n`.
    pub fn choose(&mut self, n: u64) -> u64 {
        self.choices.choose(n)
    }
}

/// The settings that a process keeps: shared by all its copies, and neither hashed nor shown as state.
#[derive(Debug)]
pub struct Fixed<T>(Arc<T>);

impl<T> Fixed<T> {
    /// Keeps what [`Process::boot`] was given.
    pub fn new(config: &Arc<T>) -> Self {
        Fixed(config.clone())
    }
}
impl<T> Clone for Fixed<T> {
    fn clone(&self) -> Self {
        Fixed(self.0.clone())
    }
}
impl<T> std::ops::Deref for Fixed<T> {
    type Target = T;
    fn deref(&self) -> &T {
        &self.0
    }
}
impl<T> Hash for Fixed<T> {
    fn hash<H: Hasher>(&self, _state: &mut H) {}
}

/// An input to a process.
#[derive(Clone, Debug)]
pub enum Input<P: Protocol> {
    /// A message arrives.
    Msg(NodeId, P::Msg),
    /// A timer runs out.
    Timer(P::Timer),
    /// A client invokes an operation.
    Op(OpId, P::Op),
}

/// A type-erased process of one protocol, up or down, as the world holds it. Implemented once, for every [`Process`].
pub trait Node<P: Protocol> {
    /// Starts the process from its disk.
    fn boot(&mut self, cx: &mut Cx<P>);
    /// Runs a handler.
    fn on(&mut self, input: Input<P>, cx: &mut Cx<P>);
    /// The digest of the durable part: it changes exactly when there is something to write.
    fn disk_digest(&self) -> u64;
    /// A stopped copy of this node with its current disk: the state after a crash, if all writes were durable.
    fn durable(&self) -> Rc<dyn Node<P>>;
    /// The same with the disk of [`Process::crashed`].
    fn crashed(&self, _mode: CrashMode, _can_unsend: bool) -> Option<(Rc<dyn Node<P>>, usize)> {
        None
    }
    /// The same node as if it had never run: down, with an empty disk.
    fn blank(&self) -> Rc<dyn Node<P>>;
    /// A copy to change while others keep the original.
    fn fork(&self) -> Rc<dyn Node<P>>;
    /// Hashes the whole state.
    fn hash_into(&self, hasher: &mut StateHasher);
    /// The digest of the whole state.
    fn digest(&self) -> u64 {
        let mut hasher = StateHasher::default();
        self.hash_into(&mut hasher);
        hasher.finish()
    }
    /// What invariants see; nothing while the process is down.
    fn view(&self) -> Option<P::View<'_>>;
    /// The display data; `None` while the process is down.
    fn face(&self) -> Option<Face>;
    /// [`Process::card`], or [`Process::disk_card`] while the process is down.
    fn card(&self, _me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        None
    }
    /// The volatile state; nothing while the process is down.
    fn volatile(&self) -> Option<&dyn ErasedSerialize>;
    /// The durable state.
    fn disk(&self) -> &dyn ErasedSerialize;
    /// The same with its type.
    fn typed_disk(&self) -> &dyn std::any::Any {
        &()
    }
}

/// A process, up or down, with the settings that it boots from. It adapts a [`Process`] to [`Node`].
pub struct Seat<P: Protocol, R: Process<P>> {
    config: Arc<R::Config>,
    power: Power<R, R::Disk>,
}

#[derive(Clone)]
enum Power<R, D> {
    Up(R),
    Down(D),
}

impl<P: Protocol, R: Process<P>> Seat<P, R> {
    /// A process that has never run, with an empty disk.
    #[expect(clippy::new_ret_no_self, reason = "a seat is only ever seen as a node of the world")]
    pub fn new(config: Arc<R::Config>) -> Rc<dyn Node<P>> {
        Seat::<P, R>::with_disk(config, R::Disk::default())
    }
    /// A process that has not started yet, with an existing disk.
    pub fn with_disk(config: Arc<R::Config>, disk: R::Disk) -> Rc<dyn Node<P>> {
        Rc::new(Seat::<P, R> { config, power: Power::Down(disk) })
    }
    fn current_disk(&self) -> &R::Disk {
        match &self.power {
            Power::Up(process) => process.disk(),
            Power::Down(disk) => disk,
        }
    }
}

impl<P: Protocol, R: Process<P>> Node<P> for Seat<P, R> {
    fn boot(&mut self, cx: &mut Cx<P>) {
        let disk = self.current_disk().clone();
        self.power = Power::Up(R::boot(&self.config, disk, cx));
    }
    fn on(&mut self, input: Input<P>, cx: &mut Cx<P>) {
        let Power::Up(process) = &mut self.power else {
            return;
        };
        match input {
            Input::Msg(from, msg) => process.on_msg(from, msg, cx),
            Input::Timer(timer) => process.on_timer(timer, cx),
            Input::Op(id, op) => process.on_op(id, op, cx),
        }
    }
    fn disk_digest(&self) -> u64 {
        crate::digest::digest(self.current_disk())
    }
    fn durable(&self) -> Rc<dyn Node<P>> {
        Seat::<P, R>::with_disk(self.config.clone(), self.current_disk().clone())
    }
    fn crashed(&self, mode: CrashMode, can_unsend: bool) -> Option<(Rc<dyn Node<P>>, usize)> {
        let (disk, unsent) = self.up()?.crashed(mode, can_unsend)?;
        Some((Seat::<P, R>::with_disk(self.config.clone(), disk), unsent))
    }
    fn blank(&self) -> Rc<dyn Node<P>> {
        Seat::<P, R>::new(self.config.clone())
    }
    fn fork(&self) -> Rc<dyn Node<P>> {
        Rc::new(Seat::<P, R> { config: self.config.clone(), power: self.power.clone() })
    }
    fn hash_into(&self, hasher: &mut StateHasher) {
        std::mem::discriminant(&self.power).hash(hasher);
        match &self.power {
            Power::Up(process) => process.hash_state(hasher),
            Power::Down(disk) => disk.hash(hasher),
        }
    }
    fn view(&self) -> Option<P::View<'_>> {
        self.up().map(R::view)
    }
    fn face(&self) -> Option<Face> {
        self.up().map(R::face)
    }
    fn card(&self, me: NodeId, clock: Time, counted: Span) -> Option<Card> {
        match &self.power {
            Power::Up(process) => process.card(me, clock, counted),
            Power::Down(disk) => R::disk_card(&self.config, disk),
        }
    }
    fn volatile(&self) -> Option<&dyn ErasedSerialize> {
        self.up().map(|process| process as &dyn ErasedSerialize)
    }
    fn disk(&self) -> &dyn ErasedSerialize {
        self.current_disk()
    }
    fn typed_disk(&self) -> &dyn std::any::Any {
        self.current_disk()
    }
}

impl<P: Protocol, R: Process<P>> Seat<P, R> {
    fn up(&self) -> Option<&R> {
        match &self.power {
            Power::Up(process) => Some(process),
            Power::Down(_) => None,
        }
    }
}

/// Choices drawn from the run's seed, keyed by node and by how many it has made.
pub(crate) struct KeyedChoices {
    pub seed: crate::draw::Seed,
    pub node: NodeId,
    pub made: u64,
}

impl Choose for KeyedChoices {
    fn choose(&mut self, n: u64) -> u64 {
        self.made += 1;
        let draw = self.seed.draw(crate::draw::Purpose::Choice, u32::from(self.node.0), 0, self.made);
        below(draw, n)
    }
}

impl<P: Protocol> Cx<'_, P> {
    /// Marks the line that runs, and says why it does.
    pub fn line_because(&mut self, line: P::Line, cause: impl FnOnce() -> Bilingual) {
        self.line(line);
        self.because(line, cause);
    }
    /// Says why a line runs in this event. The last cause of a line counts.
    pub fn because(&self, line: P::Line, cause: impl FnOnce() -> Bilingual) {
        self.remark(|| Remark::Cause(line.into(), cause()));
    }
    /// Says what the node does and why, where no line with a sentence runs: it counts a vote, and waits for more.
    pub fn does(&self, line: P::Line, action_and_cause: impl FnOnce() -> (Bilingual, Bilingual)) {
        self.remark(|| {
            let (action, cause) = action_and_cause();
            Remark::Does(line.into(), action, cause)
        });
    }
    /// Says why the message changes nothing.
    pub fn ignores(&self, cause: impl FnOnce() -> Bilingual) {
        self.remark(|| Remark::Ignores(cause()));
    }
    /// Says why the node refuses the message.
    pub fn refuses(&self, cause: impl FnOnce() -> Bilingual) {
        self.remark(|| Remark::Refuses(cause()));
    }

    #[inline]
    fn remark(&self, make: impl FnOnce() -> Remark) {
        if let Some(remarks) = self.remarks {
            let remark = make();
            remarks.borrow_mut().push(remark);
        }
    }
}
