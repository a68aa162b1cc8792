//! The kinds of problem, and what several of them share. docs/recipes.md says how to add one.

mod bully;
mod causal_delivery;
mod chord_lookup;
mod commit_times;
mod concurrent_events;
mod cristian;
mod detection_time;
mod history;
mod lamport_clocks;
mod numbered_nodes;
mod paxos_value;
mod pbft_replies;
mod possible_deliveries;
mod possible_reads;
mod quorum_read;
mod raft_logs;
mod retries;
mod ricart_agrawala;
mod safe_entries;
mod serializable;
mod sketch;
mod snapshot;
mod stop_and_wait;
mod vector_clocks;
mod which_model;
mod who_can_win;

use super::{Kind, Pose};

macro_rules! kinds {
    ($($kind:ident,)+) => {
        /// All kinds, in the order of the course.
        pub const KINDS: &[Kind] = &[$($kind::KIND),+];
        /// The code of each. It stands apart, so that the page can read addresses before it has that.
        pub(super) const POSES: &[Pose] = &[$($kind::POSE),+];
    };
}

kinds! {
    retries,
    possible_deliveries,
    detection_time,
    lamport_clocks,
    cristian,
    vector_clocks,
    concurrent_events,
    causal_delivery,
    snapshot,
    quorum_read,
    possible_reads,
    which_model,
    ricart_agrawala,
    bully,
    who_can_win,
    safe_entries,
    paxos_value,
    commit_times,
    serializable,
    pbft_replies,
    chord_lookup,
}
