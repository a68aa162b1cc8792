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

use super::Kind;

/// All kinds, in the order of the course.
pub const KINDS: &[Kind] = &[
    retries::KIND,
    possible_deliveries::KIND,
    detection_time::KIND,
    lamport_clocks::KIND,
    cristian::KIND,
    vector_clocks::KIND,
    concurrent_events::KIND,
    causal_delivery::KIND,
    snapshot::KIND,
    quorum_read::KIND,
    possible_reads::KIND,
    which_model::KIND,
    ricart_agrawala::KIND,
    bully::KIND,
    who_can_win::KIND,
    safe_entries::KIND,
    paxos_value::KIND,
    commit_times::KIND,
    serializable::KIND,
    pbft_replies::KIND,
    chord_lookup::KIND,
];
