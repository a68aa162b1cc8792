//! A store of twelve nodes with 60 regions, under the load of its clients.

use crate::load::{NEAR, drive, world};
use netsplit_protocols::Cast;
use netsplit_protocols::region_kv::{Config, Op, RegionKv, Text};
use netsplit_protocols::shared::kv;
use netsplit_sim::{NodeId, Span, Trace, Tracer};

/// Plays so many events of twelve nodes that have 60 regions, with the trace; returns how many.
pub fn run(events: u32, hashing: bool) -> u32 {
    const CLIENTS: u16 = 32;
    let mut splits: Vec<Text> = (1..60).map(|key| format!("k{key:02}").into()).collect();
    splits.sort();
    let config = Config { splits, ..Config::default() };
    let cast = Cast { parts: [[0; 12].as_slice(), &[1; 3], &[2; CLIENTS as usize]].concat() };
    let mut world = world::<RegionKv>(&config, &cast, NEAR, hashing);
    let mut ask = |turn: u16| {
        let key = format!("k{:02}", turn % 60).into();
        (NodeId(15 + turn % CLIENTS), Op::Key(kv::Op::Put { key, value: "1".into() }))
    };
    let mut trace = Trace::default();
    drive(&mut world, Span::micros(500), &mut ask, events, &mut Tracer::new(&mut trace));
    world.events()
}
