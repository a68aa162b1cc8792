//! The store has Raft's processes and monitor, so Raft's tests violate its invariants.

use crate::raft::tests::{figure3, forgetful, mutants};
use netsplit_lab::violations;
use netsplit_raft::raft_kv::RaftKv;

#[test]
fn the_description_agrees_with_itself() {
    netsplit_lab::agrees_with_itself::<RaftKv>();
}

violations! {
    RaftKv:
    "election-safety" => figure3::election_safety_fails_when_votes_are_forgotten,
    "leader-append-only" => forgetful::leader_append_only_fails_when_a_leader_deletes_from_its_log,
    "log-matching" => figure3::log_matching_fails_when_a_term_has_two_leaders,
    "leader-completeness" => figure3::leader_completeness_fails_when_logs_are_not_compared,
    "state-machine-safety" => figure3::state_machine_safety_fails_when_conflicts_are_kept,
    "every-request-answered" => mutants::a_request_without_an_answer_is_noticed,
    "messages-bounded" => mutants::a_flood_of_messages_is_noticed,
}
