//! All protocols of Netsplit, their [`catalogue`], and what a protocol of your own needs: [`Entry`], [`About`] and the macros
//! [`lines!`], [`scenario!`] and [`register!`]. Each family of protocols is a crate of its own, which this one re-exports.
//!
//! ```
//! use netsplit_protocols::catalogue;
//!
//! let raft = catalogue::all().find(|protocol| protocol.about.name == "raft").expect("Raft is in the catalogue").about;
//!
//! // A protocol describes itself: its invariants, the bugs that can be switched on, and its scenarios.
//! assert!(raft.invariants.iter().any(|invariant| invariant.name == "election-safety"));
//! let bug = raft.bugs.iter().find(|bug| bug.name == "vote-not-durable").expect("it is a known bug");
//! assert_eq!(bug.breaks, "election-safety");
//! assert!(raft.scenarios.iter().any(|(name, _)| *name == "leader-crash"));
//! ```

pub mod catalogue;
pub mod subjects;

pub use catalogue::label;
pub use netsplit_clocks::{DRAWING_SETTINGS, DiagramKind, Notation, TEXTBOOK};
pub use netsplit_clocks::{
    causal_broadcast, chandy_lamport, clock_sync, lamport_clock, ping, reliable_link, vector_clock,
};
pub use netsplit_common::{
    About, Bug, Bugs, Cast, Entry, Field, FieldKind, HashRing, Impossible, Invariant, LABELS, Liars, Line, Listed,
    MakeSeat, Measure, OpForm, Part, Role, Words, about, any, impossible, lines, once_loaded, picture, register,
    scenario, shared, words,
};
pub use netsplit_common::{
    Arrow, Arrows, Assumptions, FirstRequest, Narration, Narrator, Sandbox, TimerAction, start, told_line,
};
pub use netsplit_consensus::{ben_or, multi_paxos, paxos, pbft};
pub use netsplit_coordination::{bully, lock, ring_election, three_phase_commit, two_phase_commit};
pub use netsplit_groups::{failure_detector, gossip, load_balancer, membership, routing};
pub use netsplit_raft::{raft, raft_kv};
pub use netsplit_script::script;
pub use netsplit_stores::{abd, causal_kv, crdt, quorum_kv, sharded_kv};
pub use netsplit_systems::{device_coordinator, region_kv};

/// The best-known protocols, with which the gallery begins.
pub const FEATURED: [&str; 4] = ["raft", "paxos", "vector-clock", "two-phase-commit"];
