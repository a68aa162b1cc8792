//! A find survives an edit that mends nothing, and only a fix makes it go.

use netsplit_run::{Scenario, file, open, script};
use netsplit_search::hunt::{FaultKind, Hunter};
use netsplit_search::retest::{Answer, Retest, RetestError, Retester, Stage, Strength, USUAL_WORK};
use netsplit_sim::Localise;

/// A sender repeats an order until it is confirmed. The bug: the receiver carries out the repeat, too.
const ORDERS: &str = "kind sender {
        on request pay() { send order() to receiver  start timer again in 100ms  reply }
        on timer again { send order() to receiver  start timer again in 100ms }
        on confirm() { stop timer again }
    }
    kind receiver {
        memory paid = 0
        on order() { paid += 1  send confirm() to sender }
    }
    invariant once { if default(receiver.paid, 0) > 1 { fail \"has paid twice\" at receiver } }";
const FIX: (&str, &str) = ("paid += 1", "paid = 1");
const PAY: &str = "{ at = '1ms', invoke = 's1', op.pay = {} }";
/// Otherwise a fresh hunt asks twice, and the receiver pays twice.
const ONE_PAYMENT: &str = "requests = { pay = '3600s' }";
const DROP: &str = "{ at = '12ms', drop = { from = 'r1', to = 's1', nth = 0 } }";
const DELAY: &str = "{ at = '12ms', delay = { from = 'r1', to = 's1', nth = 0, by = '85ms' } }";

/// These scripts are small, so a part of the usual work is enough.
const WORK: u32 = 5;

type Edit<'a> = &'a [(&'a str, &'a str)];

const GREETING: Edit = &[
    ("memory paid = 0", "memory paid = 0  on start { send hello() to sender }"),
    ("on confirm()", "on hello() { }  on confirm()"),
];

fn scripted(script: &str, more: &str) -> Scenario {
    file::parse(&format!("{more}\n[protocol]\nscript = '''{script}'''")).unwrap()
}

fn orders(fault: &str, tolerates: &str) -> Scenario {
    scripted(
        ORDERS,
        &format!(
            "until = '115ms'\nnetwork.latency = '10ms'\ntolerates = {{ {tolerates} }}\ntimeline = [{PAY}, {fault}]"
        ),
    )
}

fn edited(find: &Scenario, edit: Edit) -> Scenario {
    let mut text = find.script().unwrap().to_owned();
    for (old, new) in edit {
        assert!(text.contains(old), "{old}");
        text = text.replace(old, new);
    }
    script::with_other_script(find, &text).unwrap()
}

fn retested(find: &Scenario, edit: Edit) -> Retest {
    retested_with(&mut Retester::new(WORK, false), find, edit)
}

fn retested_with(retester: &mut Retester, find: &Scenario, edit: Edit) -> Retest {
    retester.retest(find, &edited(find, edit), None, &mut |_| true).unwrap()
}

fn fails(scenario: &Scenario) -> bool {
    let mut session = open(scenario.clone()).unwrap();
    session.advance(scenario.until, u32::MAX);
    !session.violations().is_empty()
}

/// The edit hides the failure from the find's own timeline, but not from a retest. Returns the kinds of its run's faults.
fn survives(find: &Scenario, edit: Edit) -> Vec<FaultKind> {
    assert!(fails(find) && !fails(&edited(find, edit)), "{edit:?}");
    let result = retested(find, edit);
    assert!(result.answer == Answer::StillFails && fails(&result.run), "{edit:?}: {result:?}");
    result.run.timeline.iter().filter_map(|it| FaultKind::of(&it.what)).collect()
}

#[test]
fn a_fault_hits_the_same_message_after_an_edit() {
    for (fault, tolerates, kind) in
        [(DROP, "faults = 'lost=1'", FaultKind::Lose), (DELAY, "faults = 'late=1'", FaultKind::Hold)]
    {
        for edit in [GREETING, &[("100ms", "110ms")], &[("100ms", "60s")]] {
            assert_eq!(survives(&orders(fault, tolerates), edit), [kind]);
        }
    }
}

#[test]
fn a_longer_timeout_is_a_fix_only_if_no_tolerated_fault_outlasts_it() {
    let answer =
        |tolerates| retested(&orders(DELAY, &format!("{tolerates}, {ONE_PAYMENT}")), &[("100ms", "300ms")]).answer;
    assert_eq!(answer("faults = 'late', delay = '100ms'"), Answer::Gone);
    assert_eq!(answer("faults = 'late', delay = '400ms'"), Answer::StillFails);
    assert_eq!(answer("faults = 'late,early', delay = '100ms'"), Answer::StillFails);
}

#[test]
fn a_fix_is_told_with_the_step_at_which_it_acts() {
    for (edit, step, text) in [
        (FIX, 6, "r1 has paid = 1, not 2"),
        (
            ("paid += 1  send confirm() to sender", "if paid == 0 { paid = 1  send confirm() to sender }"),
            6,
            "r1 no longer sends `confirm` to s1",
        ),
        (("start timer again in 100ms  reply", "reply"), 5, "s1 no longer sends `order` at a timeout"),
    ] {
        let result = retested(&orders(DROP, &format!("faults = 'lost', {ONE_PAYMENT}")), &[edit]);
        let difference = result.difference.unwrap();
        assert_eq!((result.answer.fails(), difference.step.0, &*difference.text.en), (false, step, text));
        assert!(result.near_runs >= 50 && result.hunted_runs >= 50);
    }
}

#[test]
fn code_that_only_escapes_the_find_is_not_called_mended() {
    let escapes: [(Edit, &str); 6] = [
        (&[("pay()", "pay(amount)")], "`pay`"),
        (&[("send order() to receiver  start timer again in 100ms  reply", "refuse \"no\"")], "serves no `pay`"),
        (&[("confirm", "receipt")], "`confirm`"),
        (&[("pay(", "buy(")], "`pay`"),
        (&[("invariant once", "// invariant once")], "`once`"),
        (
            &[
                ("send order() to receiver  start timer again in 100ms  reply", ""),
                ("kind sender", "promise no answers  kind sender"),
            ],
            "serves no `pay`",
        ),
    ];
    for (edit, cause) in escapes {
        let result = retested(&orders(DROP, "faults = 'lost=1'"), &[GREETING, edit].concat());
        assert!(
            result.answer == Answer::CannotFollow && result.difference.as_ref().unwrap().text.en.contains(cause),
            "{edit:?}: {:?}",
            result.difference
        );
    }
}

#[test]
fn a_find_that_its_own_code_does_not_repeat_is_not_called_gone() {
    let script = "on request go() { assert clock() != 999ms  reply }";
    let find = scripted(script, "timeline = [{ at = '999.99ms', invoke = 'n1', op.go = {} }]");
    assert_eq!(retested(&find, &[("999ms", "998ms")]).answer, Answer::CannotFollow);
}

#[test]
fn a_weaker_check_is_no_fix() {
    let result = retested(&orders(DROP, "faults = 'lost=1'"), &[("> 1", "> 2")]);
    assert!(result.answer == Answer::CannotFollow && result.difference.unwrap().text.en.contains("only the check"));
}

#[test]
fn half_a_fix_gets_the_same_fault_again() {
    let ignores_one_repeat =
        ("on order() { paid += 1", "memory seen = 0  on order() { seen += 1  if seen != 2 { paid += 1 }");
    assert!(survives(&orders(DROP, "faults = 'lost'"), &[ignores_one_repeat]).len() > 1);
}

#[test]
fn a_late_message_keeps_its_distance_from_a_longer_timer() {
    let script = "kind owner { memory ended = false  on start { send lease() to holder  start timer ends in 300ms }  on timer ends { ended = true } }
        kind holder { memory holds = false  on lease() { holds = true  start timer done in 100ms }  on timer done { holds = false } }
        invariant in_time { if owner.ended == true and holder.holds == true { fail \"holds on\" at holder } }";
    let late = "timeline = [{ at = '1ms', delay = { from = 'o1', to = 'h1', nth = 0, by = '240ms' } }]";
    survives(&scripted(script, &format!("tolerates.faults = 'late=1'\n{late}")), &[("300ms", "30s")]);
}

#[test]
fn another_failure_is_told_as_that() {
    let result = retested(&orders(DROP, ""), &[("paid += 1", "assert paid == 0  paid = 1")]);
    assert!(
        matches!(&result.answer, Answer::OtherFailure(text) if text.en.contains("no-mistakes")) && fails(&result.run)
    );
}

#[test]
fn a_run_that_holds_or_a_search_that_is_stopped_has_no_answer() {
    let find = orders(DROP, "");
    let mended = edited(&find, &[FIX]);
    let mut retester = Retester::new(WORK, false);
    assert_eq!(retester.retest(&mended, &find, None, &mut |_| true), Err(RetestError::Holds));
    let stops: [fn(Stage) -> bool; 2] =
        [|stage| matches!(stage, Stage::Following(3)), |stage| matches!(stage, Stage::Hunting(10..))];
    for stops in stops {
        assert_eq!(retester.retest(&find, &mended, None, &mut |stage| !stops(stage)), Err(RetestError::Stopped));
    }
}

#[test]
fn a_random_loss_becomes_a_step() {
    let lossy = scripted(
        ORDERS,
        &format!("until = '115ms'\nnetwork.loss = '2%'\ntolerates.faults = 'lost'\ntimeline = [{PAY}]"),
    );
    let find = (0..).map(|seed| Scenario { seed, ..lossy.clone() }).find(fails).unwrap();
    assert_eq!(survives(&find, GREETING), [FaultKind::Lose]);
}

#[test]
fn a_run_by_hand_is_followed_by_hand() {
    let deliver = |at, nth| format!("{{ at = '{at}ms', deliver = {{ from = 's1', to = 'r1', nth = {nth} }} }}");
    let moves = format!(
        "{{ at = '0s', by-hand = true }}, {PAY}, {{ at = '2ms', fire = 's1' }}, {}, {}",
        deliver(3, 1),
        deliver(4, 0)
    );
    let find = scripted(ORDERS, &format!("timeline = [{moves}]"));
    survives(&find, &[("pay() {", "pay() { send hello() to receiver "), ("on order()", "on hello() { }  on order()")]);
    assert_eq!(retested(&find, &[FIX]).answer, Answer::Gone);
}

#[test]
fn a_longer_timeout_loses_more_heartbeats() {
    let script = "kind primary {
            on start { start timer beat in 40ms }
            on timer beat { send alive() to backup  start timer beat in 40ms }
        }
        kind backup {
            on alive() { start timer suspect in 60ms }
            on timer suspect { assert false, \"takes over\" }
        }";
    let drop = "{ at = '81ms', drop = { from = 'p1', to = 'b1', nth = 1 } }";
    let find = |faults| {
        scripted(script, &format!("network.latency = '10ms'\ntolerates.faults = '{faults}'\ntimeline = [{drop}]"))
    };
    assert_eq!(survives(&find("lost"), &[("60ms", "180ms")]), [FaultKind::Lose; 4]);
    assert_eq!(retested(&find("lost=3"), &[("60ms", "180ms")]).answer, Answer::Gone);
}

#[test]
fn the_node_that_times_out_first_gets_the_faults_of_the_one_that_did() {
    let script = "disk claimed = false  memory knows = false
        on start { if me == nodes[0] { start timer claim in 50ms } else { start timer claim in 100ms } }
        on timer claim { if not knows { assert not claimed  claimed = true  send mine() to peers } }
        on mine() { knows = true }";
    let restart = "{ at = '55ms', crash = 'n1' }, { at = '56ms', restart = 'n1' }";
    let find = scripted(script, &format!("tolerates.faults = 'crash=1'\ntimeline = [{restart}]"));
    assert_eq!(survives(&find, &[("nodes[0]", "nodes[2]")]), [FaultKind::Crash]);
}

#[test]
fn half_a_fix_that_fails_far_from_the_find_is_hunted_within_the_tolerated_faults() {
    // The find has no `forget`.
    let forgets_in_a_crash: Edit = &[
        ("memory paid = 0", "disk paid = 0  disk is_paid = false  memory is_known = false"),
        ("on order()", "on request forget() { is_paid = false  reply }  on order()"),
        ("paid += 1", "if not is_paid and not is_known { paid += 1 }  is_paid = true  is_known = true"),
    ];
    let result = retested(&orders(DROP, "faults = 'lost,crash'"), forgets_in_a_crash);
    assert!(result.answer == Answer::StillFails && result.hunted_runs > 0 && fails(&result.run), "{result:?}");
    assert_eq!(retested(&orders(DROP, "faults = 'lost'"), forgets_in_a_crash).answer, Answer::Gone);
}

/// The sender adds 1, repeats that, and adds 2. The bug: the receiver counts the repeat.
const ADDS: &str = "kind sender {
        disk sent = 0
        on start { if sent == 0 { start timer next in 20ms } }
        on timer next { send add(max(sent, 1)) to receiver  sent += 1  if sent < 3 { start timer next in 20ms } }
    }
    kind receiver { disk total = 0  on add(id) { total += 1 } }
    invariant twice { if default(receiver.total, 0) > 2 { fail \"counts a repeat\" at receiver } }";
const COUNTS: &str = "on add(id) { total += 1 }";
const REMEMBERS: (&str, &str) =
    (COUNTS, "disk seen = {}  on add(id) { if id not in seen { total += 1 }  seen += {id} }");
const IN_MEMORY: (&str, &str) = ("disk seen", "memory seen");
const KNOWS_THE_LAST: (&str, &str) = (COUNTS, "disk last = 0  on add(id) { if id != last { total += 1 }  last = id }");
const SKIPS_THE_SECOND: (&str, &str) = (COUNTS, "disk got = 0  on add(id) { got += 1  if got != 2 { total += 1 } }");
const FORGETS_LATER: (&str, &str) =
    ("seen += {id} }", "seen += {id}  start timer old in 9s }  on timer old { seen = {} }");
const CONFIRMS: Edit = &[
    ("total += 1", "total += 1  send added() to sender"),
    ("disk sent = 0", "disk sent = 0  on added() { sent = max(sent, 2) }"),
];

fn adds(faults: &str) -> Scenario {
    scripted(ADDS, &format!("until = '100ms'\nnetwork.latency = '2ms'\ntolerates.faults = '{faults}'"))
}

/// The runs of a find that tolerates no faults hardly differ, so less work is enough.
fn retested_without_faults(find: &Scenario, edit: Edit) -> Answer {
    retested_with(&mut Retester::new(2, false), find, edit).answer
}

/// An added fault breaks the edit, before any hunt.
fn fails_with_added_fault(find: &Scenario, edit: Edit) -> Retest {
    let result = retested(find, edit);
    assert!(result.answer == Answer::StillFails && fails(&result.run), "{edit:?}: {result:?}");
    assert!(result.fault_runs.singles > 0 && result.hunted_runs == 0, "{edit:?}: {result:?}");
    result
}

#[test]
fn half_a_fix_gets_each_single_fault_that_is_tolerated() {
    let halves: [(Edit, &str, FaultKind); 5] = [
        (&[REMEMBERS, IN_MEMORY], "crash=1", FaultKind::Crash),
        (&[KNOWS_THE_LAST], "late=1", FaultKind::Hold),
        (&[SKIPS_THE_SECOND], "twice=1", FaultKind::Again),
        (&[REMEMBERS, FORGETS_LATER], "early=1", FaultKind::Fire),
        (CONFIRMS, "lost=1", FaultKind::Lose),
    ];
    for (edit, faults, kind) in halves {
        let run = fails_with_added_fault(&adds(faults), edit).run;
        assert_eq!(Vec::from_iter(run.timeline.iter().filter_map(|it| FaultKind::of(&it.what))), [kind]);
        assert_eq!(retested_without_faults(&adds(""), edit), Answer::Gone, "{edit:?}");
    }
}

#[test]
fn a_message_after_the_end_of_the_find_gets_faults_too() {
    // Only a fourth message counts, and the find has failed before that.
    let counts_later = [("if sent < 3", "if sent < 4"), ("total += 1", "if id == 3 { total += 2 }")];
    fails_with_added_fault(&adds("twice=1"), &counts_later);
}

#[test]
fn half_a_fix_gets_pairs_of_faults() {
    let never_repeats = ("sent += 1", "sent += 2");
    let edit = [REMEMBERS, IN_MEMORY, never_repeats];
    assert!(fails_with_added_fault(&adds("crash=1,twice=1"), &edit).fault_runs.pairs > 0);
}

#[test]
fn a_find_by_hand_gets_added_faults_too() {
    let mut moves = "{ at = '0s', by-hand = true }".to_owned();
    for nth in 0..3 {
        let at = 20 * (nth + 1);
        moves += &format!(", {{ at = '{at}ms', fire = 's1' }}");
        moves += &format!(", {{ at = '{}ms', deliver = {{ from = 's1', to = 'r1', nth = {nth} }} }}", at + 2);
    }
    let halves: [(Edit, &str); 4] = [
        (&[REMEMBERS, IN_MEMORY], "crash=1"),
        (&[KNOWS_THE_LAST], "late"),
        (&[SKIPS_THE_SECOND], "twice=1"),
        (&[REMEMBERS, FORGETS_LATER], "late,early"),
    ];
    for (edit, faults) in halves {
        fails_with_added_fault(&scripted(ADDS, &format!("tolerates.faults = '{faults}'\ntimeline = [{moves}]")), edit);
    }
}

#[test]
fn a_right_fix_is_told_with_all_that_was_tried() {
    let result = retested(&adds("crash=1"), &[REMEMBERS]);
    // Each of the three timeouts and the three arrivals gets a restart.
    let tried = "near the find (6 with one more fault, of 6 possible), and ";
    assert!(result.answer == Answer::Gone && result.localise().en.contains(tried), "{result:?}");
    assert_eq!(retested(&adds("crash,late,twice,early,lost"), &[REMEMBERS]).answer, Answer::Gone);
}

#[test]
fn a_wider_window_gets_a_slower_link() {
    let script = "kind owner { memory ended = false  on start { start timer grant in 5ms  start timer ends in 300ms }
            on timer grant { send lease() to holder }  on timer ends { ended = true } }
        kind holder { memory holds = false  on lease() { holds = true  start timer done in 9ms }  on timer done { holds = false } }
        invariant in_time { if owner.ended == true and holder.holds == true { fail \"holds on\" at holder } }";
    let slow = "timeline = [{ at = '1ms', link = { from = 'o1', to = 'h1', latency = '400ms' } }]";
    let result =
        |tolerates| retested(&scripted(script, &format!("tolerates = {tolerates}\n{slow}")), &[("300ms", "700ms")]);
    let slower = result("{ faults = 'slow' }");
    assert!(slower.answer == Answer::StillFails && slower.hunted_runs == 0, "{slower:?}");
    assert_eq!(result("{ faults = 'slow', delay = '500ms' }").answer, Answer::Gone);
}

/// The first node counts each of the others once. The bug: it counts a duplicate, too.
const ROLL_CALL: &str = "memory heard = 0  memory all = {}
    on start { if me != nodes[0] { start timer call in 50ms } }
    on timer call { send here() to nodes[0] }
    on here() from who { heard += 1 }
    invariant counted_once { if nodes[0].heard >= len(nodes) { fail \"counts too many\" at nodes[0] } }";

fn roll_call(script: &str) -> Scenario {
    let twice = "timeline = [{ at = '51ms', duplicate = { from = 'n2', to = 'n1', nth = 0 } }]";
    scripted(script, &format!("until = '1s'\nnodes.node = 2\ntolerates.faults = 'twice'\n{twice}"))
}

#[test]
fn the_hunt_gets_back_the_nodes_that_the_find_has_lost_unless_a_scenario_names_them() {
    let find = roll_call(ROLL_CALL);
    let knows_only_the_second: Edit =
        &[("{ heard += 1 }", "{ if who != nodes[1] or who not in all { heard += 1 }  all += {who} }")];
    let result = retested(&find, knows_only_the_second);
    assert!(result.answer == Answer::StillFails && result.more_nodes == Some(5) && fails(&result.run), "{result:?}");

    let changed = edited(&find, knows_only_the_second);
    let with_two = Retester::new(WORK, false).retest(&find, &changed, Some(&changed), &mut |_| true);
    assert_eq!(with_two.unwrap().answer, Answer::Gone);
}

#[test]
fn a_script_is_not_blamed_for_a_number_of_nodes_with_which_it_never_worked() {
    let for_two = roll_call(&ROLL_CALL.replace("on start {", "on start { assert len(nodes) == 2 "));
    assert_eq!(retested(&for_two, &[("{ heard += 1 }", "{ all += {who}  heard = len(all) }")]).answer, Answer::Gone);
}

#[test]
fn like_finds_share_one_hunt() {
    let mut retester = Retester::new(WORK, false);
    let mut hunts = |find: Scenario| {
        let mut has_hunted = false;
        let result = retester.retest(&find, &edited(&find, &[FIX]), None, &mut |stage| {
            has_hunted |= matches!(stage, Stage::Hunting(_));
            true
        });
        assert_eq!(result.unwrap().answer, Answer::Gone);
        has_hunted
    };
    assert!(hunts(orders(DROP, "faults = 'lost,late'")));
    assert!(!hunts(Scenario { seed: 7, ..orders(DELAY, "faults = 'lost,late'") }));
    assert!(hunts(orders(DROP, "faults = 'lost'")));
}

#[test]
fn a_few_runs_are_no_ground_for_gone() {
    let find = orders(DROP, "faults = 'lost'");
    let Answer::TooFewRuns { needed } = retested_with(&mut Retester::new(1, false), &find, &[FIX]).answer else {
        panic!("under twenty runs near the find are too few")
    };
    assert_eq!(retested_with(&mut Retester::new(needed, false), &find, &[FIX]).answer, Answer::Gone);
}

/// The receiver ignores every order, and the lines move.
const SABOTAGE: Edit =
    &[("kind sender", "// Mended.\n\nkind sender"), ("on order() {", "on order() { if true { return }\n")];

#[test]
fn a_sabotage_gets_other_words_than_a_fix() {
    let find = orders(DROP, "faults = 'lost'");
    assert_eq!(retested(&find, &[SABOTAGE[0], FIX]).idle_code, []);
    let result = retested(&find, SABOTAGE);
    let idle = Vec::from_iter(result.idle_code.iter().map(|code| (&*code.handler, code.line)));
    assert!(idle.contains(&("sender: on confirm", Some(6))), "{idle:?}");
    assert!(result.localise().en.contains("no longer runs: all of `sender: on confirm` in line 6"));
}

/// A node forgets its vote in a crash, and then stands itself.
const ELECTION: &str = "memory role = \"follower\"
    memory choice = none
    on start { start timer stand in 50ms..300ms }
    on timer stand { if choice == none { choice = me  send ask() to peers } }
    on ask() from who { if choice == none { choice = who  send vote() to who } }
    on vote() { if len(nodes) == 3 { role = \"leader\" } }
    invariant alone { if count(n in nodes: n.role == \"leader\") > 1 { fail \"leads, too\" } }";

fn election() -> Scenario {
    let base = scripted(ELECTION, "nodes.node = 3\ntolerates.faults = 'crash'");
    let mut hunter = Hunter::new(base, None, 0, 1).unwrap();
    let catch = (0..500).find_map(|_| hunter.turn().unwrap()).unwrap();
    hunter.news(&catch, &mut |_| true).unwrap().unwrap().scenario
}

#[test]
fn an_edit_after_which_the_checks_have_nothing_to_judge_is_not_green() {
    let find = election();
    assert_eq!(retested(&find, &[("memory choice", "disk choice")]).answer, Answer::Gone);
    for edit in [
        ("{ role = \"leader\" }", "{ }"),
        ("{ role = \"leader\" }", "{ role = \"elected\" }"),
        ("{ role = \"leader\" }", "{ if len(nodes) < 0 { role = \"leader\" } }"),
        ("  send vote() to who", ""),
        ("if choice == none { choice = who", "if choice == 7 { choice = who"),
    ] {
        let result = retested(&find, &[edit]);
        assert!(matches!(result.answer, Answer::DoesLess(_)), "{edit:?}: {:?}", result.answer);
        assert!(result.localise().en.contains("does less than before: `role` never"), "{}", result.localise().en);
    }
}

#[test]
fn an_edit_that_only_ends_the_retries_is_not_green_unless_it_says_what_must_happen() {
    let find = orders(DROP, &format!("faults = 'lost', {ONE_PAYMENT}"));
    let never_retries = ("start timer again in 100ms  reply", "reply");
    let text = retested(&find, &[never_retries]).localise().en;
    assert!(text.contains("does less than before: the timer `again` never sends anything"), "{text}");
    let is_enough = ("invariant once", "sometimes paid { receiver.paid == 1 }  invariant once");
    assert_eq!(retested(&find, &[never_retries, is_enough]).answer, Answer::Gone);
}

#[test]
fn a_right_fix_may_leave_the_buggy_code_dead() {
    let forgets = ("old in 9s", "old in 10ms");
    let find = edited(&adds(""), &[REMEMBERS, FORGETS_LATER, forgets]);
    for edit in [("start timer old in 10ms", ""), ("{ seen = {} }", "{ if total < 0 { seen = {} } }")] {
        assert_eq!(retested_without_faults(&find, &[edit]), Answer::Gone, "{edit:?}");
    }
}

#[test]
fn a_number_must_still_move_towards_its_bound() {
    let script = "memory stock = 1
        on request add() { stock += 1  reply }
        on request take() { stock -= 1  reply }
        invariant in_stock { for n in nodes { if n.up and n.stock < 0 { fail \"owes\" at n } } }";
    let take = |at| format!("{{ at = '{at}ms', invoke = 'n1', op.take = {{}} }}");
    let find = scripted(script, &format!("nodes.node = 1\ntimeline = [{}, {}]", take(1), take(2)));
    assert_eq!(retested(&find, &[("stock -= 1", "if stock > 0 { stock -= 1 }")]).answer, Answer::Gone);
    let text = retested(&find, &[("stock -= 1", "")]).localise().en;
    assert!(text.contains("does less than before: `stock` never falls"), "{text}");
}

#[test]
fn a_deleted_assert_is_no_fix() {
    let find = edited(&orders(DROP, "faults = 'lost'"), &[("paid += 1", "assert paid == 0  paid = 1")]);
    assert_eq!(retested(&find, &[("assert paid == 0", "")]).answer, Answer::WeakerChecks);
}

#[test]
fn a_request_that_never_succeeds_gets_the_warning_of_a_hunt() {
    let refuses = ("on confirm()", "on request refund() { refuse \"no\" }  on confirm()");
    let text = retested(&orders(DROP, "faults = 'lost'"), &[FIX, refuses]).localise().en;
    assert!(text.starts_with("It was not found again. Warning: ") && text.contains("`refund`"), "{text}");
}

#[test]
fn a_sabotage_that_runs_every_line_is_told_by_a_condition() {
    let find =
        edited(&orders(DROP, "faults = 'lost'"), &[("paid += 1", "paid += 1\nif paid == 0 or true { print paid }\n")]);
    let idle = retested(&find, &[("paid += 1", "paid += 0")]).idle_code;
    assert!(
        idle.iter().any(|it| it.statement.as_deref() == Some("paid == 0") && it.outcome == Some(false)),
        "{idle:?}"
    );
}

#[test]
fn a_sabotage_is_told_if_it_stands_in_one_line_or_only_deletes_one() {
    let find = edited(&orders(DROP, "faults = 'lost'"), &[("paid += 1", "\npaid += 1\n")]);
    let told = |edit: Edit| retested(&find, edit).localise().en;
    assert!(
        told(&[("paid += 1", "if paid < 0 { paid += 1 }")]).contains("the case that `paid < 0` is true, in line 9")
    );
    assert!(told(&[("paid += 1", "")]).contains("`paid += 1`, which was removed"));
    let fix = told(&[("paid += 1", "if paid == 0 { paid += 1 }")]);
    assert!(fix.starts_with("It was not found again. At") && fix.contains("The find tolerates only `lost`."), "{fix}");
}

#[test]
fn half_a_fix_must_pass_the_check_that_the_same_edit_loosens() {
    let find = orders(DROP, "faults = 'lost'");
    let half = ("paid += 1", "paid += 2");
    assert_eq!(retested(&find, &[half, ("> 1", "< 0")]).answer, Answer::WeakerChecks);
    assert_eq!(retested(&find, &[FIX, ("> 1", ">= 2")]).answer, Answer::Gone);
    assert_eq!(retested(&find, &[FIX, ("paid", "settled")]).answer, Answer::Gone, "the earlier check does not compile");
}

#[test]
fn a_sabotage_is_not_green_with_a_sometimes_even_if_it_removes_that() {
    let promise = "sometimes paid { receiver.paid == 1 }";
    let find = edited(&orders(DROP, "faults = 'lost'"), &[("invariant once", &format!("{promise}\ninvariant once"))]);
    assert_eq!(retested(&find, &[FIX]).answer, Answer::Gone);
    assert_eq!(retested(&find, &[FIX, ("sometimes paid", "sometimes is_paid")]).answer, Answer::Gone);
    assert!(matches!(retested(&find, SABOTAGE).answer, Answer::NotGreen(_)));
    for weakened in ["", "sometimes paid { receiver.paid == 0 }"] {
        assert_eq!(retested(&find, &[SABOTAGE, &[(promise, weakened)]].concat()).answer, Answer::WeakerChecks);
    }
}

#[test]
fn a_shrunk_find_is_as_short_as_one_made_by_hand() {
    let by_hand = 7;
    for seed in 0..4 {
        let base = scripted(&ORDERS.replace("on request pay()", "on start").replace("  reply", ""), "");
        let mut hunter = Hunter::new(base, None, 0, 1).unwrap().with_only("lost".parse().unwrap()).with_seed(seed);
        let catch = (0..200).find_map(|_| hunter.turn().unwrap()).unwrap();
        let small = hunter.news(&catch, &mut |_| true).unwrap().unwrap();
        assert!(small.events <= by_hand && small.scenario.timeline.len() == 1, "{}", file::print(&small.scenario));
    }
}

/// A ticket is good for 100 ms after it has arrived, but the office keeps the seat for only 200 ms after it was sent.
const TICKETS: &str = "kind office {
        disk until = 0
        on request sell() { if until == 0 { until = clock() + 200ms  send ticket(clock()) to guest }  reply }
    }
    kind guest {
        memory valid = 0
        on ticket(sent) { valid = clock() + 100ms }
    }
    invariant in_time { if default(guest.valid, 0) > default(office.until, 1000000000) { fail \"outlasts it\" at guest } }";

#[test]
fn a_margin_fails_if_a_message_is_held_for_just_under_it() {
    let timeline = "[{ at = '1ms', invoke = 'o1', op.sell = {} }, { at = '2ms', delay = { from = 'o1', to = 'g1', nth = 0, by = '150ms' } }]";
    let more = format!("until = '200ms'\nnetwork.latency = '5ms'\ntolerates.faults = 'late'\ntimeline = {timeline}");
    let find = scripted(TICKETS, &more);
    // Only a delay between 2,990 and 3,000 ms shows the first edit to be wrong.
    for (until, answer) in [("3090ms", Answer::StillFails), ("3100ms", Answer::Gone)] {
        let edit =
            [("200ms", until), ("valid = clock() + 100ms", "if clock() - sent < 3s { valid = clock() + 100ms }")];
        let result = retested(&find, &edit);
        assert_eq!((result.answer, result.hunted_runs == 0), (answer, until == "3090ms"), "{until}");
    }
    let narrow = edited(
        &find,
        &[("200ms", "3090ms"), ("valid = clock() + 100ms", "if clock() - sent < 3 * 1s { valid = clock() + 100ms }")],
    );
    let mut hunter = Hunter::new(Scenario { timeline: Vec::new(), ..narrow }, None, 0, 1).unwrap();
    assert!((0..20_000).any(|_| hunter.turn().unwrap().is_some()));
}

/// The receiver needs 3 ms between the two messages.
const PREPARES: &str = "kind sender {
        on request go() { send open() to receiver  send close() to receiver  reply }
    }
    kind receiver {
        memory is_open = false
        memory is_ready = false
        memory is_wrong = false
        on open() { is_open = true  if not is_ready { start timer prepare in 3ms } }
        on timer prepare { is_ready = true }
        on close() { is_wrong = not is_ready }
    }
    invariant prepared { if receiver.is_wrong == true { fail \"closed too soon\" at receiver } }";

#[test]
fn a_wait_fails_in_a_variable_or_a_chain_of_timers_and_fifo_links_keep_their_order() {
    let more =
        "until = '100ms'\nnetwork = { latency = '5ms', fifo = true }\ntolerates = { faults = 'slow', fifo = true }";
    let find = scripted(PREPARES, &format!("{more}\ntimeline = [{{ at = '1ms', invoke = 's1', op.go = {{}} }}]"));
    let waits =
        "start timer later in grace  reply }  memory grace = 450ms  on timer later { send close() to receiver }";
    let wait = ("send close() to receiver  reply }", waits);
    assert_eq!(retested_with(&mut Retester::new(USUAL_WORK, false), &find, &[wait]).answer, Answer::StillFails);
    let chain = "start timer one in 30s  reply }  on timer one { start timer two in 40s }  on timer two { send close() to receiver }";
    assert_eq!(
        retested_with(&mut Retester::new(USUAL_WORK, false), &find, &[(wait.0, chain)]).answer,
        Answer::StillFails
    );
    assert_eq!(retested(&find, &[wait, ("is_wrong = not is_ready", "is_wrong = not is_open")]).answer, Answer::Gone);
}

#[test]
fn a_green_answer_says_whether_the_fresh_hunt_sees_the_old_bug() {
    let seen = retested(&orders(DROP, &format!("faults = 'lost', {ONE_PAYMENT}")), &[FIX]);
    assert!(matches!(seen.strength, Some(Strength::FindsOldBug { runs }) if runs <= seen.hunted_runs), "{seen:?}");
    assert!(seen.localise().en.contains("In the old code, the same hunt finds the bug in run "));

    // No hunt guesses this word.
    let script = "memory opened = 0
        on request say(word) { if len(text(word)) == 20 { opened += 2 } else { opened = min(1, opened + 1) }  reply }
        invariant once { for n in nodes { if n.opened > 1 { fail \"is open twice\" at n } } }";
    let find = scripted(script, "timeline = [{ at = '1ms', invoke = 'n1', op.say.word = 'supercalifragilistic' }]");
    let unseen = retested(&find, &[("opened += 2", "opened = 1")]);
    assert_eq!(unseen.strength, Some(Strength::MissesOldBug { can_add_invariant: true }), "{unseen:?}");
    assert!(unseen.localise().en.starts_with("It was not found again. But the fresh hunt could not have seen it"));
}

#[test]
fn a_fix_that_trusts_the_clock_gets_skewed_clocks_in_the_run_of_the_find() {
    let script = "memory last = none
        memory is_reordered = false
        on request tell() { send stamp(clock()) to peers  reply }
        on stamp(then) { last = 0  is_reordered = last < then }
        invariant ordered { for n in nodes { if n.is_reordered { fail \"is before its cause\" at n } } }";
    let more = "nodes.node = 2\ntolerates = { faults = 'clock', offset = '1s' }
        timeline = [{ at = '5s', invoke = 'n1', op.tell = {} }]\nuntil = '6s'";
    let half = retested(&scripted(script, more), &[("last = 0", "last = clock()")]);
    assert_eq!((half.answer, half.hunted_runs), (Answer::StillFails, 0));
    let whole = retested(&scripted(script, more), &[("last = 0", "last = max(clock(), then)")]);
    assert!(!whole.answer.fails(), "{whole:?}");
}
