//! A node that stays silent after all faults is a find, a slow or refusing one is none, and other runs get a verdict or a reason.

use super::forwarder::Mode;
use super::{Wasi, played, wrong};
use netsplit_analysis::flaws::Flaw;
use netsplit_run::{Scenario, file, link, program};
use netsplit_search::hunt::{Catch, Covered, Hunter, NoVerdictReason, NotGreen, runs_without_verdict, why_not_green};

const UNANSWERED: Flaw = Flaw::Invariant("every-request-answered");
const STORE: &str = "workload = 'lin-kv'";
const OWN_REQUESTS: &str = "workload = 'none'\nrequests = ['sync', 'compact']";
const ASKS_AGAIN: &str = "workload = 'lin-kv'\nmust-answer = { request = { read = { key = 0 } }, within = '60s' }";
const CUT: &str = "[[timeline]]\nat = '1s'\ncut = ['n1', 'n0']\n";
const HEAL: &str = "[[timeline]]\nat = '3s'\nheal = true\n";

fn with_mode(scenario: Scenario, mode: Mode) -> Scenario {
    program::install(Box::new(Wasi));
    program::with_program(scenario, "forwarder", program::add_program(mode.to_bytes().into()).expect("a program"))
}

/// The store is only in the memory of n0, so that node never crashes.
fn test(mode: Mode, nodes: u32, settings: &str, more: &str) -> Scenario {
    let text = format!(
        "[protocol]\nprogram = 'forwarder'\ntime-limit = '3s'\nrecovery = '3s'\nrate = 10\n{settings}\n[nodes]\nnode = {nodes}\n\
         [tolerates]\nfaults = 'partition,cut,late,lost,crash,pause'\nreliable = ['n0']\n{more}"
    );
    with_mode(file::parse(&text).expect("a scenario"), mode)
}

/// Hunts up to the first find.
fn hunt(base: Scenario, runs: u64) -> (Hunter, Option<Catch>) {
    let mut hunter = Hunter::new(base, None, 0, 1).expect("a hunt");
    let mut catch = None;
    while catch.is_none() && hunter.done.runs < runs {
        catch = hunter.turn().expect("a turn");
    }
    (hunter, catch)
}

fn is_blamed(scenario: Scenario) -> bool {
    wrong(scenario).contains(&UNANSWERED)
}

#[test]
fn a_node_that_stays_silent_is_a_find_that_fails_by_itself_and_only_with_the_bug() {
    let cases = [
        (Mode::Hangs, 3, STORE),
        (Mode::OneHangs, 5, STORE),
        (Mode::CasHangs, 3, STORE),
        (Mode::Hangs, 3, OWN_REQUESTS),
    ];
    for (mode, nodes, settings) in cases {
        let (mut hunter, catch) = hunt(test(mode, nodes, settings, ""), 100);
        let catch = catch.unwrap_or_else(|| panic!("{mode:?} with {settings} is not found"));
        assert_eq!(catch.flaw, Some(UNANSWERED), "{mode:?}");
        let small = hunter.news(&catch, &mut |_| true).expect("a run").expect("the first find").scenario;
        assert!(small.timeline.len() <= 4, "{}", file::print(&small));
        let saved = file::parse(&file::print(&small)).expect("a scenario");
        assert_eq!(wrong(saved.clone()), [UNANSWERED], "{mode:?}");
        for right in [Mode::Right, Mode::Rests] {
            assert!(!is_blamed(with_mode(saved.clone(), right)), "{mode:?} as {right:?}");
        }
    }
}

#[test]
fn right_nodes_are_not_blamed_and_their_runs_have_a_verdict() {
    let cases = [(Mode::Right, STORE), (Mode::Rests, STORE), (Mode::RefusesAWhile, STORE), (Mode::Rests, OWN_REQUESTS)];
    for (mode, settings) in cases {
        let (hunter, catch) = hunt(test(mode, 3, settings, ""), 30);
        assert_eq!(catch.map(|catch| catch.subject()), None, "{mode:?}");
        assert!(hunter.covered().without_verdict <= 1, "{mode:?}: {:?}", hunter.covered().first_without_verdict);
    }
}

#[test]
fn a_refusal_and_a_late_answer_are_answers_and_a_fault_that_lasts_is_an_excuse() {
    let healed = format!("{CUT}{HEAL}");
    assert!(is_blamed(test(Mode::Hangs, 3, ASKS_AGAIN, &healed)));
    for mode in [Mode::Right, Mode::Rests, Mode::Lags, Mode::Refuses] {
        assert!(!is_blamed(test(mode, 3, ASKS_AGAIN, &healed)), "{mode:?}");
    }
    let healed_late = format!("{CUT}{}", HEAL.replace("3s", "60s"));
    for faults in [CUT, &healed_late, "[network]\nloss = '90%'"] {
        assert!(!is_blamed(test(Mode::Hangs, 3, ASKS_AGAIN, faults)), "{faults}");
    }
}

#[test]
fn a_test_has_not_passed_before_its_nodes_were_asked_again() {
    let mut scenario = test(Mode::Right, 3, ASKS_AGAIN, "");
    let holds = |scenario| program::report(&*played(scenario)).expect("a report").holds();
    assert_eq!(holds(scenario.clone()), Some(true));
    scenario.until = netsplit_sim::Time(scenario.until.0 / 2);
    assert_eq!(holds(scenario), None);
}

#[test]
fn a_request_that_the_test_cannot_make_is_refused() {
    for request in ["'sync'", "{ final-read = {} }", "{ broadcast = { message = 1 } }", "7"] {
        let text =
            format!("[protocol]\nprogram = 'x'\n{STORE}\nmust-answer = {{ request = {request}, within = '60s' }}");
        let error = file::open(&text).err().map(|error| error.to_string()).unwrap_or_default();
        assert!(error.contains("must be a request of the workload"), "{request}: {error}");
    }
}

#[test]
fn runs_without_a_verdict_are_counted_by_reason_each_with_such_a_run() {
    let (hunter, catch) = hunt(test(Mode::Lags, 3, STORE, ""), 20);
    assert!(catch.is_none());
    let mut twice = hunter.covered();
    twice.add(&hunter.covered());
    let groups = runs_without_verdict(&twice);
    assert_eq!(groups.iter().map(|group| group.runs).sum::<u64>(), twice.without_verdict);
    assert!(groups.iter().any(|group| group.reason == NoVerdictReason::StoppedServing), "{groups:?}");
    for group in groups {
        let scenario = link::decode(group.link.as_ref().expect("a link")).expect("a run").scenario;
        assert_eq!(wrong(scenario).iter().map(Flaw::to_string).collect::<Vec<_>>(), [group.text.as_str()]);
    }
}

#[test]
fn a_hunt_is_not_green_if_most_runs_have_no_verdict() {
    let reasons = |without_verdict, at_limit| {
        let mut covered = Covered::default();
        (covered.without_verdict, covered.at_limit) = (without_verdict, at_limit);
        why_not_green(&covered, 100)
    };
    assert_eq!(reasons(50, 1), []);
    assert_eq!(reasons(51, 0), [NotGreen::MostlyWithoutVerdict { count: 51, runs: 100 }]);
    assert_eq!(reasons(2, 2), [NotGreen::OftenAtLimit { count: 2, runs: 100 }]);
    assert_eq!(why_not_green(&Covered::default(), 0), [NotGreen::NoRuns]);
}
