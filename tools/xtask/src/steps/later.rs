//! The native tests that the first tier leaves to a later one, by parts of their names.

/// They take more than about three seconds, and no sample would do. The step `slow` of `--all` runs them.
pub const SLOW: &[&str] = &[
    "a_run_that_stops_early_says_so",
    "branches::whatever_is_done",
    "causality::vector_clocks_order",
    "change::a_candidate_that_counts",
    "change::a_check_that_has_nothing_left",
    "change::a_proposer_that_waits",
    "change::a_quorum_of_two_needs",
    "collections::ten_thousand_operations_of_five",
    "courses::a_new_course_has",
    "courses::a_site_that_would_give",
    "crash::the_same_with_every_option",
    "device_coordinator::tests::a_crash_at_any_event",
    "exercises::the_link_of_a_failing",
    "exercises::wrong_solutions_fail",
    "explanations::a_flood_shows",
    "explanations::a_token_is_not_followed",
    "files::a_long_timeline_is_read",
    "find::a_run_is_played_until",
    "gradebooks::points_are_scaled",
    "hunt::a_catch_is_a_link",
    "hunt::a_find_among_branches_is",
    "hunt::a_find_in_which_every_fault",
    "hunt::the_scripts_from_practice",
    "invariants::a_hunt_places_own",
    "kills::searches_interrupt_handlers",
    "lessons::after_a_wrong_action",
    "levels::one_home_keeps",
    "liars::a_run_with_liars_is_the_same",
    "pattern::the_least_number",
    "pbft::tests::whoever_forgets",
    "program_history::an_exported_history_gets",
    "programs::a_failure_is_saved",
    "programs::a_failure_names_its_operations",
    "questions::a_short_search",
    "raft::tests::crash::a_crash_at_any_event",
    "real_processes::a_node_that_never_answers",
    "real_processes::requests_wait_until",
    "retest::a_folder_is_a_suite",
    "retest::a_hunt_saves_the_old",
    "retest::a_margin_fails_if",
    "retest::an_edit_after_which_the_checks",
    "runs::a_shiviz_log_imports",
    "runs::an_informal_trace",
    "script::a_run_at_a_limit",
    "searches::no_search_sends",
    "space::one_state_can_have_more",
    "space::tests::with_and_without_reduction",
    "sweep::every_generated_run",
    "sweep::without_a_bug_nothing",
    "systems::chord_finds_each_owner",
    "systems::chord_is_judged",
    "told::a_long_run_has_the_step",
    "tolerance::hunts_among_branches",
    "tolerance::hunts_keep_to",
    "tolerance::searches_keep_to_bounds",
    "uploads::work_that_cannot_be_read",
    "valency::what_comes_too_late",
    "verdicts::every_form_of_the_verdict",
    "why::the_last_writer",
    "workloads::a_flood_ends",
    "workloads::a_node_that_forgets",
    "workloads::a_node_that_stops_serving",
    "workloads::unusual_right_nodes",
];

/// Only `--long` runs them, in the step `native-long`. Most try thousands of runs, or play the whole gallery once more.
pub const LONG: &[&str] = &[
    "bodies::all_messages_of_a_stretch",
    "branches::each_place_of_a_longer_walk",
    "building::a_node_on_the_real_tokio",
    "change::a_run_that_is_only_slow",
    "collections::queues_are_decided",
    "collections::sets_agree_with_the_search",
    "every_failure_of_the_gallery_has_its_faults_in_view",
    "exercises::every_first_version_fails",
    "exercises::right_solutions",
    "faults::every_rule_runs_under_faults",
    "find::a_watch_misses",
    "find::pursuits_find",
    "floods::every_flood_ends",
    "go::the_example_broadcasts",
    "go::the_example_passes_kafka",
    "go::the_example_passes_transactions",
    "hunt::a_find_whose_faults_all",
    "hunt::no_right_protocol",
    "hunt::rare_bugs",
    "levels::causal_kv_keeps_causes",
    "liars::no_protocol_falls",
    "load_balancer::tests::two_choices_keep",
    "mechanical::a_variable_that_nothing_uses",
    "mechanical::every_mechanical_change",
    "membership::tests::the_first_to_notice",
    "performance::every_run_of_the_gallery",
    "questions::a_whole_round",
    "sequential::refutations_are_right_in_more",
    "sharded_kv::tests::a_crash_at_any_event",
    "sweep::a_seed_stands_for_one_run",
    "sweep::every_bug_is_caught",
    "sweep::every_storm_ends",
    "sweep::lost_disks",
    "theory::the_scheduler_wins",
    "valency::the_adversary",
    "valency::the_same_adversary",
    "verdicts::a_primary_copy",
    "why::a_violation_needed_little",
    "why::what_a_write_needed",
    "workloads::kills_show_what_a_node_forgets",
    "workloads::the_figures_of_a_broadcast",
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::project::Project;

    #[test]
    fn every_name_belongs_to_a_test() {
        let project = Project::find().expect("the checkout");
        let found =
            project.command("git", &["grep", "--untracked", "-hoE", "fn [a-z0-9_]{10,}", "--", "*.rs"]).output();
        let functions = String::from_utf8(found.expect("git is there").stdout).expect("names are ASCII");
        for name in SLOW.iter().chain(LONG) {
            let function = name.rsplit("::").next().expect("it is not empty");
            assert!(
                functions.contains(function),
                "no test is called {name}: a slow one may be in the first tier again"
            );
        }
    }
}
