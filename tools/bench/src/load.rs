//! Five Raft servers under the load of four clients, natively and in wasm.

use netsplit_protocols::raft::{Config, Raft};
use netsplit_protocols::raft_kv::RaftKv;
use netsplit_protocols::shared::kv::Op;
use netsplit_protocols::{Bugs, Cast, Entry, Listed};
use netsplit_sim::{
    Intervention, Latency, Link, Network, NodeId, Protocol, Seed, Setup, Span, Time, Topology, Trace, Tracer, World,
    recorder::Recorder,
};

/// What is run.
#[derive(Clone, Copy)]
pub enum Cluster {
    /// Raft as in Figure 2; clients write.
    Raft,
    /// The store on it, as it usually is; clients write, read, and compare and set.
    Store,
}

/// Plays so many events; returns how many.
pub fn run(cluster: Cluster, events: u32, hashing: bool, tracing: bool) -> u32 {
    let mut world = cluster.world(hashing);
    let mut ask = |turn| (NodeId(5 + turn % 4), cluster.op(turn / 4).into());
    if tracing {
        let mut trace = Trace::default();
        drive(&mut world, Span::millis(3), &mut ask, events, &mut Tracer::new(&mut trace));
    } else {
        drive(&mut world, Span::millis(3), &mut ask, events, &mut ());
    }
    world.events()
}

/// One or two milliseconds between nodes.
pub const NEAR: Latency = Latency::Uniform(Span::millis(1), Span::millis(2));

/// The nodes of a cast, all linked.
pub fn world<P: Entry>(config: &P::Config, cast: &Cast, latency: Latency, hashing: bool) -> World<P> {
    let nodes = P::processes(config, Bugs::NONE, cast).expect("the settings are possible");
    World::new(Setup {
        seed: Seed(1),
        nodes,
        topology: Topology::Mesh,
        network: Network { link: Link { latency, ..Link::default() }, ..Network::default() },
        disk: (Span::ZERO, false),
        hashing,
    })
}

impl Cluster {
    fn world(self, hashing: bool) -> World<Raft> {
        let config: Config = match self {
            Cluster::Raft => Config::default(),
            Cluster::Store => serde_json::from_str(RaftKv::USUAL).expect("the usual settings are settings"),
        };
        let cast = Cast { parts: [[0; 5].as_slice(), &[1; 4]].concat() };
        world(&config, &cast, NEAR, hashing)
    }

    fn op(self, turn: u16) -> Op {
        let key = || "x".into();
        match (self, turn % 4) {
            (Cluster::Raft, _) | (Cluster::Store, 0) => Op::Put { key: key(), value: "1".into() },
            (Cluster::Store, 1) => Op::Cas { key: key(), expect: "1".into(), value: "2".into() },
            (Cluster::Store, _) => Op::Get { key: key() },
        }
    }
}

/// Every client gets its next operation when the one before has been answered, or soon after.
pub fn drive<P: Protocol>(
    world: &mut World<P>,
    every: Span,
    ask: &mut impl FnMut(u16) -> (NodeId, P::Op),
    events: u32,
    record: &mut impl Recorder<P>,
) {
    world.boot_all(record);
    let mut next = Time::ZERO + Span::millis(500);
    let mut turn = 0u16;
    while world.events() < events {
        if world.next_due().is_some_and(|due| due >= next) {
            world.wait_until(next);
            let (client, op) = ask(turn);
            world.apply(&Intervention::Invoke(client.into(), op), record);
            turn = turn.wrapping_add(1);
            next += every;
        } else {
            world.step(record);
        }
    }
}
