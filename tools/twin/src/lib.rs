//! Differential testing of our Raft against TiKV's (the `raft` crate, also known as raft-rs). Both get the same inputs,
//! message by message. After every step they must be in the same state and have sent the same messages, so a bug goes
//! unnoticed only if both have it.
//!
//! A [`Twin`] is a cluster in which every server exists twice: once as our core and once as theirs. The messages in
//! flight come from one implementation, the *host*; the other, the *guest*, receives translations. Only the
//! `differences` module compensates for deliberate differences, and it gives the reason for each.

mod differences;
mod ours;
mod store;
mod theirs;
mod twin;

pub use ours::Ours;
pub use theirs::Theirs;
pub use twin::{Host, Letter, Plan, Twin};

use netsplit_protocols::raft::{Configuration, Index, Term};
use netsplit_sim::NodeId;

/// What a server is, as far as both implementations have a notion of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct State {
    /// Its term.
    pub term: Term,
    /// Who has its vote in this term.
    pub voted_for: Option<NodeId>,
    /// What it does.
    pub role: Role,
    /// Who leads, as far as it knows.
    pub leader: Option<NodeId>,
    /// Up to where it knows that entries are committed.
    pub commit: Index,
    /// Who decides, by the latest configuration in its log.
    pub configuration: Configuration,
    /// Its log, behind its snapshot if it has one: each entry's term, and its value, if it is no no-op.
    pub log: Vec<(Term, Option<String>)>,
}

/// What a server does in its term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Role {
    /// It follows.
    Follower,
    /// It asks whether it would be voted for.
    PreCandidate,
    /// It asks for votes.
    Candidate,
    /// It leads.
    Leader,
}

/// How many nanoseconds a tick is: raft-rs counts time in ticks.
pub const TICK: u64 = 10_000_000;
