//! Wraps a protocol's processes as a `stateright` model. It follows the rules of our own exploration
//! (docs/searching.md): the same actions, the same pruning and the same state equality.

use netsplit_search::space::Bounds;
use netsplit_sim::digest::StateHasher;
use netsplit_sim::{Choose, Cx, Effect, Input, NodeId, OpId, Process, Protocol, Time};
use stateright::{Checker, Model, Property};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// A process of any part that can go from one thread to another, which the engine's own nodes cannot.
pub trait Role<P: Protocol>: Send + Sync {
    /// The process after its first start, or after a crash.
    fn boot(&self, cx: &mut Cx<P>) -> Arc<dyn Role<P>>;
    /// The process after an input.
    fn on(&self, input: Input<P>, cx: &mut Cx<P>) -> Arc<dyn Role<P>>;
    /// Takes its whole state into a hash.
    fn hash_state(&self, hasher: &mut StateHasher);
}

struct Seat<P: Protocol, R: Process<P>> {
    settings: Arc<R::Config>,
    /// Nothing before the first start.
    process: Option<R>,
}

/// A process that has not started yet.
pub fn role<P: Protocol, R: Process<P> + Send + Sync>(settings: &Arc<R::Config>) -> Arc<dyn Role<P>> {
    Arc::new(Seat::<P, R> { settings: settings.clone(), process: None })
}

impl<P: Protocol, R: Process<P> + Send + Sync> Role<P> for Seat<P, R> {
    fn boot(&self, cx: &mut Cx<P>) -> Arc<dyn Role<P>> {
        let disk = self.process.as_ref().map(|process| process.disk().clone()).unwrap_or_default();
        let process = Some(R::boot(&self.settings, disk, cx));
        Arc::new(Seat { settings: self.settings.clone(), process })
    }
    fn on(&self, input: Input<P>, cx: &mut Cx<P>) -> Arc<dyn Role<P>> {
        let mut process = self.process.clone().expect("it has started");
        match input {
            Input::Msg(from, msg) => process.on_msg(from, msg, cx),
            Input::Timer(timer) => process.on_timer(timer, cx),
            Input::Op(id, op) => process.on_op(id, op, cx),
        }
        Arc::new(Seat { settings: self.settings.clone(), process: Some(process) })
    }
    fn hash_state(&self, hasher: &mut StateHasher) {
        self.process.iter().for_each(|process| process.hash_state(hasher));
    }
}

/// The model: the processes before they start, what clients ask of whom, and how much may happen.
pub struct Cluster<P: Protocol> {
    pub processes: Vec<Arc<dyn Role<P>>>,
    pub requests: Vec<(NodeId, P::Op)>,
    pub bounds: Bounds,
}

/// A state. Parts that stay the same are shared and hashed once, as far as the crate allows it.
pub struct State<P: Protocol> {
    nodes: Vec<Arc<Node<P>>>,
    /// All that were ever sent, in the order of their digests: each can arrive at any time, and again.
    messages: Vec<Arc<Message<P>>>,
    requested: u8,
    timeouts: u8,
    crashes: u8,
}

struct Node<P: Protocol> {
    process: Arc<dyn Role<P>>,
    /// The armed timers, in order.
    timers: Vec<P::Timer>,
    digest: u64,
}

struct Message<P: Protocol> {
    from: NodeId,
    to: NodeId,
    body: P::Msg,
    digest: u64,
}

/// What can happen next.
#[derive(Clone, PartialEq, Debug)]
pub enum Action {
    /// The message at that place arrives.
    Deliver(usize),
    /// A timer of a node expires.
    Fire(usize, usize),
    /// A client sends its next request.
    Request,
    /// A node crashes and restarts.
    Restart(usize),
}

impl<P: Protocol> Clone for State<P> {
    fn clone(&self) -> Self {
        State { nodes: self.nodes.clone(), messages: self.messages.clone(), ..*self }
    }
}
impl<P: Protocol> Hash for State<P> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.nodes.iter().for_each(|node| node.digest.hash(state));
        self.messages.iter().for_each(|message| message.digest.hash(state));
        (self.requested, self.timeouts, self.crashes).hash(state);
    }
}
impl<P: Protocol> PartialEq for State<P> {
    fn eq(&self, other: &Self) -> bool {
        netsplit_sim::digest::digest(self) == netsplit_sim::digest::digest(other)
    }
}
impl<P: Protocol> fmt::Debug for State<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:x}", netsplit_sim::digest::digest(self))
    }
}

/// None of the protocols that are compared makes random choices.
struct NoChoice;
impl Choose for NoChoice {
    fn choose(&mut self, _n: u64) -> u64 {
        unreachable!("a random choice")
    }
}

impl<P: Protocol> Cluster<P> {
    /// Lets a process act, and puts what comes of it into a state. Answers whether anything does.
    fn act(
        &self,
        state: &mut State<P>,
        at: usize,
        mut timers: Vec<P::Timer>,
        act: impl FnOnce(&mut Cx<P>) -> Arc<dyn Role<P>>,
    ) -> bool {
        let from = NodeId(at as u16);
        let neighbours: Vec<NodeId> = (0..self.processes.len() as u16).map(NodeId).filter(|it| *it != from).collect();
        let mut effects = Vec::new();
        let process = act(&mut Cx::new(from, &neighbours, Time::ZERO, &mut NoChoice, &mut effects));
        let before = state.messages.len();
        for effect in effects {
            match effect {
                Effect::Send(to, body) => {
                    let mut hasher = StateHasher::thorough();
                    (from, to).hash(&mut hasher);
                    P::hash_msg(&body, &mut hasher);
                    let digest = hasher.finish();
                    if let Err(place) = state.messages.binary_search_by_key(&digest, |message| message.digest) {
                        state.messages.insert(place, Arc::new(Message { from, to, body, digest }));
                    }
                }
                Effect::SetTimer(timer, _) => {
                    if let Err(place) = timers.binary_search(&timer) {
                        timers.insert(place, timer);
                    }
                }
                Effect::CancelTimer(timer) => timers.retain(|armed| *armed != timer),
                Effect::Reply(..) | Effect::Line(_) => {}
            }
        }
        let mut hasher = StateHasher::thorough();
        process.hash_state(&mut hasher);
        timers.hash(&mut hasher);
        let digest = hasher.finish();
        let changed = state.messages.len() > before || state.nodes.get(at).is_none_or(|node| node.digest != digest);
        let node = Arc::new(Node { process, timers, digest });
        match state.nodes.get_mut(at) {
            Some(known) => *known = node,
            None => state.nodes.push(node),
        }
        changed
    }
}

impl<P: Protocol + Send + Sync> Model for Cluster<P>
where
    P::Op: Send + Sync,
{
    type State = State<P>;
    type Action = Action;

    fn init_states(&self) -> Vec<State<P>> {
        let Bounds { timeouts, crashes, .. } = self.bounds;
        let mut state = State { nodes: Vec::new(), messages: Vec::new(), requested: 0, timeouts, crashes };
        for (at, process) in self.processes.iter().enumerate() {
            self.act(&mut state, at, Vec::new(), |cx| process.boot(cx));
        }
        vec![state]
    }

    fn actions(&self, state: &State<P>, actions: &mut Vec<Action>) {
        let nodes = || 0..state.nodes.len();
        actions.extend((0..state.messages.len()).map(Action::Deliver));
        if state.timeouts > 0 {
            let timers = |at: usize| (0..state.nodes[at].timers.len()).map(move |place| Action::Fire(at, place));
            actions.extend(nodes().flat_map(timers));
        }
        if usize::from(state.requested) < self.requests.len() {
            actions.push(Action::Request);
        }
        if state.crashes > 0 {
            actions.extend(nodes().map(Action::Restart));
        }
    }

    /// Nothing where nothing comes of an event, but for a request: the next one can only follow it.
    fn next_state(&self, last: &State<P>, action: Action) -> Option<State<P>> {
        let mut state = last.clone();
        let timers = |at: usize| last.nodes[at].timers.clone();
        let process = |at: usize| &last.nodes[at].process;
        let changed = match action {
            Action::Deliver(place) => {
                let message = last.messages[place].clone();
                let (at, input) = (message.to.index(), Input::Msg(message.from, message.body.clone()));
                self.act(&mut state, at, timers(at), |cx| process(at).on(input, cx))
            }
            Action::Fire(at, place) => {
                state.timeouts -= 1;
                let mut timers = timers(at);
                let input = Input::Timer(timers.remove(place));
                self.act(&mut state, at, timers, |cx| process(at).on(input, cx))
            }
            Action::Request => {
                let id = OpId(state.requested.into());
                let (at, op) = &self.requests[usize::from(state.requested)];
                state.requested += 1;
                let (at, input) = (at.index(), Input::Op(id, op.clone()));
                self.act(&mut state, at, timers(at), |cx| process(at).on(input, cx));
                true
            }
            Action::Restart(at) => {
                state.crashes -= 1;
                self.act(&mut state, at, Vec::new(), |cx| process(at).boot(cx))
            }
        };
        changed.then_some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("nothing is asked of a state", |_, _| true)]
    }
}

/// How many states the crate finds.
pub fn explore<P: Protocol + Send + Sync>(cluster: Cluster<P>, threads: usize) -> usize
where
    P::Op: Send + Sync,
    P::Msg: Send + Sync,
    P::Timer: Send + Sync,
{
    cluster.checker().threads(threads).spawn_bfs().join().unique_state_count()
}
