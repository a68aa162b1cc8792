//! A deterministic world for processes that talk over a network: time, randomness, faults, a trace of what happened,
//! and checkpoints to go back to. It names no protocol.
//!
//! A run is a pure function of its [`Setup`] and its [`Intervention`]s: the same events, with the same state after
//! each, on every machine.
//!
//! In this example, the first of three nodes sends a number to the others:
//!
//! ```
//! use netsplit_sim::{Cx, Face, Network, NodeId, Process, Protocol, Recording, Seat, Seed, Setup, Shape};
//! use netsplit_sim::{Span, Tag, Time, Topology, World};
//! use std::sync::Arc;
//!
//! #[derive(Clone, Copy, Debug)]
//! struct Broadcast;
//!
//! impl Protocol for Broadcast {
//!     type Msg = u64;
//!     type Timer = ();
//!     type Op = ();
//!     type Ret = ();
//!     type Line = u16;
//!     type View<'a> = Option<u64>;
//!
//!     fn tag(_: &u64) -> Tag {
//!         Tag { name: "Number", shape: Shape::Request }
//!     }
//!     fn timer_name(_: ()) -> &'static str {
//!         "none"
//!     }
//! }
//!
//! #[derive(Clone, Hash, serde::Serialize)]
//! struct Peer {
//!     received: Option<u64>,
//! }
//!
//! impl Process<Broadcast> for Peer {
//!     type Config = ();
//!     type Disk = ();
//!
//!     fn boot(_: &Arc<()>, _: (), cx: &mut Cx<Broadcast>) -> Peer {
//!         if cx.me == NodeId(0) {
//!             cx.neighbours.iter().for_each(|other| cx.send(*other, 42_u64));
//!         }
//!         Peer { received: None }
//!     }
//!     fn on_msg(&mut self, _from: NodeId, number: u64, _: &mut Cx<Broadcast>) {
//!         self.received = Some(number);
//!     }
//!     fn disk(&self) -> &() {
//!         &()
//!     }
//!     fn view(&self) -> Option<u64> {
//!         self.received
//!     }
//!     fn face(&self) -> Face {
//!         Face::default()
//!     }
//! }
//!
//! let play = |seed| {
//!     let world = World::new(Setup {
//!         seed: Seed(seed),
//!         nodes: (0..3).map(|_| Seat::<Broadcast, Peer>::new(Arc::new(()))).collect(),
//!         topology: Topology::Mesh,
//!         network: Network::default(),
//!         disk: (Span::ZERO, false),
//!         hashing: true,
//!     });
//!     let mut run: Recording<Broadcast, ()> = Recording::new(world, Vec::new());
//!     run.advance(Time::ZERO + Span::secs(1), u32::MAX);
//!     run
//! };
//! assert_eq!(play(1).world().view(NodeId(2)), Some(Some(42)));
//! // The same seed gives the same run.
//! assert_eq!(play(1).world().hash(), play(1).world().hash());
//! ```

// No float decides anything in a run: rounding differs between machines and optimisers.
#![cfg_attr(not(test), deny(clippy::float_arithmetic))]

pub mod card;
pub mod causality;
pub mod clock;
mod closed_loop;
mod control;
mod crash;
pub mod curves;
pub mod digest;
pub mod draw;
mod excerpt;
pub mod face;
mod forger;
pub mod history;
pub mod ids;
pub mod inner;
pub mod intervention;
pub mod invariant;
pub mod latency;
pub mod liar;
pub mod locals;
pub mod network;
mod observer;
pub mod ordered;
mod plan;
pub mod process;
pub mod queue;
pub mod ratio;
pub mod recorder;
pub mod recording;
mod remark;
mod sites;
pub mod stored;
mod subset;
pub mod time;
pub mod topology;
pub mod trace;
pub mod world;

pub use clock::Clock;
pub use closed_loop::{ClosedLoop, WriteBack};
pub use control::{Control, PlanPart};
pub use crash::CrashMode;
pub use curves::Sample;
pub use digest::{Chained, Derived, Shared};
pub use draw::{Dice, Seed};
pub use excerpt::{Excerpt, Excerpts};
pub use face::{Cell, Face, Level, Prominence, Shape, Tag};
pub use forger::{Alter, Forger};
pub use history::{History, Operation};
pub use ids::{EventId, MsgId, MsgName, NodeId, OpId};
pub use inner::{Inner, InnerDisk};
pub use intervention::{DEEDS, Intervention, InterventionKind, Moment, Planned, Target, in_order};
pub use invariant::{Evidence, Monitor, Reported, Scene, Violation};
pub use latency::Latency;
pub use liar::Manner;
pub use netsplit_text::{Localise, SharedSort, told};
pub use network::{Link, Network, Route, Timing};
pub use observer::Observer;
pub use process::{Choose, Cx, Effect, ErasedSerialize, Fixed, Input, Node, Process, Protocol, Seat};
pub use ratio::Ratio;
pub use recorder::{Ending, Kind, Recorder, Sent};
pub use recording::{Fork, Gauge, Played, Recording};
pub use remark::{Remark, Said};
pub use sites::Sites;
pub use subset::draw_subset;
pub use time::{Span, Time};
pub use topology::Topology;
pub use trace::{Trace, Tracer};
pub use world::{Aim, Condition, Mail, Setup, Step, World};

/// A text in English and in Simplified Chinese, as [`told!`] formats it.
pub type Bilingual = netsplit_text::Bilingual<String>;
