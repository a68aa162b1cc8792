//! A minimal protocol for testing the shared monitors. A node sends a message to its peer for each `Answer` request,
//! and answers each message with a configurable number of messages.

use netsplit_sim::{
    Cx, Face, Latency, Link, Monitor, Network, NodeId, OpId, Process, Protocol, Recording, Seat, Seed, Setup, Shape,
    Span, Tag, Time, Topology, World,
};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;
use std::sync::Arc;

#[derive(Clone, Copy, Debug)]
pub struct Echo;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Op {
    Answer,
    /// Queues the request. Each tick answers one queued request.
    Queue,
    Ignore,
}

impl Protocol for Echo {
    type Msg = ();
    type Timer = ();
    type Op = Op;
    type Ret = ();
    type Line = u16;
    type View<'a> = ();

    fn tag((): &()) -> Tag {
        Tag { name: "Echo", shape: Shape::Request }
    }
    fn timer_name((): ()) -> &'static str {
        "tick"
    }
}

#[derive(Clone, Hash, Serialize)]
struct Node {
    /// How many times it answers a message.
    answers: u32,
    queue: VecDeque<OpId>,
}

impl Process<Echo> for Node {
    type Config = u32;
    type Disk = ();

    fn boot(config: &Arc<u32>, (): (), cx: &mut Cx<Echo>) -> Node {
        cx.set_timer((), TICK..TICK);
        Node { answers: **config, queue: VecDeque::new() }
    }
    fn disk(&self) -> &() {
        &()
    }
    fn on_msg(&mut self, from: NodeId, (): (), cx: &mut Cx<Echo>) {
        (0..self.answers).for_each(|_| cx.send(from, ()));
    }
    fn on_timer(&mut self, (): (), cx: &mut Cx<Echo>) {
        self.queue.pop_front().into_iter().for_each(|id| cx.reply(id, ()));
        cx.set_timer((), TICK..TICK);
    }
    fn on_op(&mut self, id: OpId, op: Op, cx: &mut Cx<Echo>) {
        match op {
            Op::Answer => {
                cx.neighbours.iter().for_each(|to| cx.send(*to, ()));
                cx.reply(id, ());
            }
            Op::Queue => self.queue.push_back(id),
            Op::Ignore => {}
        }
    }
    fn view(&self) {}
    fn face(&self) -> Face {
        Face { role: "node", ..Face::default() }
    }
}

const TICK: Span = Span::millis(100);

/// Two nodes, 20 ms from each other.
pub fn lab<M: Monitor<Echo>>(answers: u32) -> Recording<Echo, M> {
    let config = Arc::new(answers);
    let link = Link { latency: Latency::Constant(Span::millis(20)), ..Link::default() };
    let world = World::new(Setup {
        seed: Seed(1),
        nodes: (0..2).map(|_| Seat::<Echo, Node>::new(config.clone())).collect(),
        topology: Topology::Mesh,
        network: Network { link, ..Network::default() },
        disk: (Span::ZERO, false),
        hashing: true,
    });
    let mut run = Recording::new(world, Vec::new());
    run.advance(Time::ZERO, u32::MAX);
    run
}
