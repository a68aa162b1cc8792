//! Changes of the textbook scripts get their published answers, with short runs.

use netsplit_analysis::flaws::flaws;
use netsplit_run::{Scenario, file, gallery, names, open_to_judge};
use netsplit_search::hunt::change::{ChangeSearch, Finding};
use netsplit_search::hunt::{Catch, Hunter, Small};
use netsplit_search::why_change_is_unknown;
use netsplit_sim::{Span, Time};

const FIGURE_8: (&str, &str) = (" and termAt(N) == currentTerm { commit(N) }", " { commit(N) }");

fn changed(name: &str, (old, new): (&str, &str)) -> Scenario {
    let text = file::print(&gallery::find(name).unwrap());
    assert!(text.contains(old), "{name} has no `{old}`");
    Scenario { expect: Vec::new(), ..file::open(&text.replacen(old, new, 1)).unwrap().scenario().clone() }
}

fn answer(name: &str, change: (&str, &str)) -> Option<Finding> {
    let mut search = ChangeSearch::new(&gallery::find(name).unwrap(), &changed(name, change), 0, 1).unwrap();
    while search.progress().percent < 100 {
        if let Some(finding) = search.turn().unwrap() {
            return Some(finding);
        }
    }
    None
}

fn failure(find: &Small) -> String {
    let mut session = open_to_judge(find.scenario.clone()).unwrap();
    session.advance(find.scenario.until, u32::MAX);
    flaws(&*session)[0].1.subject()
}

#[test]
fn figure_8_is_found_with_three_servers_and_the_values_a_and_b() {
    let Some(Finding::Unsafe(find)) = answer("script/textbook-raft", FIGURE_8) else { panic!("it is unsafe") };
    assert_eq!((failure(&find).as_str(), names::size(&find.scenario)), ("leader_completeness", 3));
    assert!(find.events <= 40, "{} events", find.events);
    let timeline = format!("{:?}", find.scenario.timeline);
    assert!(timeline.find("\"A\"").unwrap() < timeline.find("\"B\"").unwrap());
}

#[test]
fn a_quorum_of_two_needs_five_servers_to_fail() {
    let change = ("if majority(len(promises))", "if len(promises) >= 2");
    let Some(Finding::Unsafe(find)) = answer("script/textbook-paxos", change) else { panic!("it is unsafe") };
    assert!(names::size(&find.scenario) > 3);
}

#[test]
fn a_proposer_that_waits_for_everybody_stalls_while_a_server_is_down() {
    let change = ("if majority(len(promises))", "if len(promises) == len(nodes)");
    let Some(Finding::Stalls(find)) = answer("script/textbook-paxos", change) else { panic!("it stalls") };
    assert_eq!(failure(&find), "termination");
}

#[test]
fn a_change_that_stalls_and_is_unsafe_is_called_unsafe() {
    let change = ("disk state = \"idle\"", "memory state = \"idle\"");
    assert!(matches!(answer("script/textbook-2pc", change), Some(Finding::Unsafe(_))));
}

#[test]
fn a_proposer_that_forgets_its_round_is_unsafe() {
    assert!(matches!(answer("script/textbook-paxos", ("disk round", "memory round")), Some(Finding::Unsafe(_))));
}

#[test]
fn a_candidate_that_counts_the_votes_of_an_earlier_term_is_unsafe() {
    let change = ("\"candidate\" or term != currentTerm", "\"candidate\"");
    let Some(Finding::Unsafe(find)) = answer("script/textbook-raft", change) else { panic!("it is unsafe") };
    assert_eq!(failure(&find), "election_safety");
}

#[test]
fn a_check_that_has_nothing_left_to_judge_makes_the_answer_unknown() {
    let doubt = |change| {
        let changed = changed("script/textbook-2pc", change);
        let mut hunter = Hunter::new(changed.clone(), None, 0, 1).unwrap();
        while hunter.done.runs < 300 {
            assert!(hunter.turn().unwrap().is_none());
        }
        why_change_is_unknown(&changed, &hunter.covered(), hunter.done.runs).map(|why| why.en)
    };
    assert_eq!(doubt(("len(yes) == len", "len(yes) >= len")), None);
    let never_commits = doubt(("len(yes) == len", "len(yes) > len")).unwrap();
    assert!(never_commits.contains("was never true, so the invariant had nothing to judge"), "{never_commits}");
}

#[test]
fn a_run_that_is_only_slow_is_no_stall() {
    // The deadline is 3 s.
    let asks_after = |wait| answer("script/textbook-2pc", ("start timer votes in 100ms", wait));
    assert!(asks_after("start timer votes in 5s").is_none());
    assert!(matches!(asks_after("start timer votes in 50s"), Some(Finding::Stalls(_))));
}

#[test]
fn an_exploration_shows_an_invariant_the_messages_of_a_step_that_changes_no_state() {
    let script = "on start { if me == nodes[0] { send ask() to nodes[1] } }
        on ask() from asker { send answer() to asker }
        on answer() { }
        ghost answers = 0
        invariant once { answers += len(sent(answer)); if answers > 1 { fail \"answers twice\" } }";
    let scenario = file::parse(&format!("[nodes]\nnode = 2\n[protocol]\nscript = '''{script}'''")).unwrap();
    let catch = Hunter::new(scenario, None, 0, 1).unwrap().turn().unwrap().expect("the first turn explores");
    assert_eq!(catch.subject(), "once is violated");
}

#[test]
fn a_hunt_of_a_script_begins_with_an_exploration() {
    let scenario = changed("script/textbook-raft", ("votedFor == none or votedFor == candidate", "true"));
    let mut hunter = Hunter::new(scenario, None, 0, 1).unwrap();
    let catch = hunter.turn().unwrap().expect("the first turn finds it");
    // Three starts, the switch, two timeouts, and a request and a vote for each.
    assert_eq!((catch.subject().as_str(), catch.events), ("election_safety is violated", 10));
}

/// A run on the clock in which a leader commits at once, and is cut off after seconds of heartbeats.
fn long_catch(tolerates: &str) -> (Hunter, Catch) {
    let hasty = changed("script/textbook-raft", ("    reply len(log)", "    commit(len(log))\n    reply len(log)"));
    let text = file::print(&Scenario { timeline: Vec::new(), until: Time::ZERO + Span::secs(5), ..hasty }) + tolerates;
    let base = file::open(&text).unwrap().scenario().clone();
    let faults = r#"
[[timeline]]
at = "1ms"
fire = "n1"
[[timeline]]
at = "3s"
partition = [["n1"]]
[[timeline]]
at = "3010ms"
invoke = "n1"
op = { command = { value = "D" } }
"#;
    let mut session = file::open(&(text + faults)).unwrap();
    session.advance(base.until, u32::MAX);
    let (flaw, events) = (Some(flaws(&*session).remove(0).1), session.cursor().events);
    let catch = Catch { number: 0, flaw, scenario: session.scenario().clone(), events, wanted: None, trunk: None };
    (Hunter::new(base, None, 0, 1).unwrap(), catch)
}

#[test]
fn a_long_find_loses_its_heartbeats_unless_the_scenario_bounds_delays() {
    let (mut hunter, catch) = long_catch("");
    let find = hunter.news(&catch, &mut |_| true).unwrap().unwrap();
    assert!(catch.events > 200 && find.events <= 12, "{} events became {}", catch.events, find.events);

    let (mut hunter, catch) = long_catch("\n[tolerates]\ndelay = \"100ms\"\n");
    let find = hunter.news(&catch, &mut |_| true).unwrap().unwrap();
    assert!(!file::print(&find.scenario).contains("by-hand"));
}
