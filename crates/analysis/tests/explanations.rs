//! Explanations of every kind of failure name the step and the line at fault.

mod causes;
mod told;

use netsplit_analysis::flaws::flaws;
use netsplit_analysis::why::{Failure, Sentence, Step, Story, all_needed, contradiction_of, explain, steps};
use netsplit_run::link::decode;
use netsplit_run::{Progress, Scenario, Session, file, gallery, open, open_link};
use netsplit_sim::trace::{Fate, What};
use netsplit_sim::{EventId, Latency, Link, Ratio, Span};

fn played(scenario: Scenario) -> Box<dyn Session> {
    let mut session = open(scenario).expect("it can be played");
    while session.advance(session.scenario().until, u32::MAX) == Progress::Violated {}
    session
}

/// Explains the first failure, and checks what holds for every explanation.
fn explained(scenario: Scenario, name: &str) -> (Box<dyn Session>, Story) {
    let mut session = played(scenario);
    let failure = Failure::all(&*session).into_iter().next().expect("it fails");
    assert_eq!(failure.name, name);
    let before = (session.cursor(), session.hash());
    let story = explain(&mut *session, &failure, None, None, &mut |_| {});
    assert_eq!((session.cursor(), session.hash()), before, "{name}");
    let Story { details, decisive, evidence, events, .. } = &story;
    story.neighbour.iter().for_each(|it| has_a_failing_and_a_holding_branch(&it.link, name));
    let contradiction = Sentence { text: contradiction_of(&failure), event: Some(failure.event) };
    for Sentence { text, event, .. } in [contradiction].iter().chain(&reasons(&story)).chain(evidence) {
        // A script's `fail` and its bugs are in its author's words.
        let is_quoted =
            text.en.split_once(' ').is_some_and(|(_, words)| file::print(session.scenario()).contains(words));
        assert!(!text.zh.is_ascii() || is_quoted, "no Chinese: {text:?}");
        assert!(event.is_none_or(|event| events.contains(&event)), "the diagram lacks {text:?}");
    }
    assert!(details.iter().chain(decisive).all(|step| events.contains(&step.event)), "{name}");
    assert!(
        story.steps.iter().filter(|it| !it.is_folded).map(|it| it.event).eq(details.iter().map(|it| it.event)),
        "{name}"
    );
    assert!(
        details.is_sorted_by_key(|it| it.event) && details.last().is_some_and(|it| it.event <= failure.event),
        "{name}"
    );
    for step in story.steps.iter().filter(|step| !step.is_folded) {
        let text = step.text().en;
        let digits = |rest: &str| rest.split(|sign: char| !sign.is_ascii_digit()).next()?.parse::<usize>().ok();
        for cited in text.split("step ").skip(1).filter_map(digits) {
            assert!(!story.steps[cited - 1].is_folded, "{name}: a folded step is named in {text:?}");
        }
    }
    for arrow in &story.arrows {
        let ends = [(arrow.sent, arrow.from), (arrow.received, arrow.to)];
        assert!(ends.iter().all(|(step, node)| step.is_none_or(|it| story.steps[it].node == Some(*node))), "{arrow:?}");
        // It must be drawn as arriving after every step that its receiver took while it was on its way.
        let arrival = match session.trace().message(arrow.message).unwrap().fate {
            Fate::Delivered(event) => event,
            _ => EventId::NONE,
        };
        let Some(sent) = arrow.sent.filter(|_| !arrow.is_lost) else { continue };
        let end =
            if arrow.is_in_flight { usize::MAX } else { arrow.received.or(arrow.arrives_before).unwrap_or(sent + 1) };
        for (index, step) in story.steps.iter().enumerate().skip(sent + 1).filter(|(_, it)| it.node == Some(arrow.to)) {
            assert_eq!(index < end, step.event < arrival, "{name}: step {} and {arrow:?}", step.number);
        }
    }
    (session, story)
}

fn has_a_failing_and_a_holding_branch(link: &str, name: &str) {
    let link = decode(link).expect("it is a link");
    let holding = open_link(&link).expect("it can be played").session;
    assert_eq!((flaws(&*holding), holding.hash()), (Vec::new(), link.hash), "{name}");
    assert!(holding.cursor().time >= link.scenario.until, "{name}");
    let mut failing = link.branches.get(0).expect("it is the first").play(&*holding).expect("it can be played");
    failing.seek_time(link.cursor.time);
    assert!(Failure::named(&*failing, name).is_some(), "{name}");
}

fn change(why: &Story) -> &str {
    &why.neighbour.as_ref().expect("a small change avoids it").change.text.en
}

fn of_gallery(name: &str) -> Scenario {
    gallery::find(name).expect("it is in the gallery")
}

fn of_script(script: &str, timeline: &str) -> Scenario {
    of_nodes(2, script, timeline)
}

fn of_nodes(nodes: u16, script: &str, timeline: &str) -> Scenario {
    let text = format!(
        "until = \"3s\"\ntimeline = [{timeline}]\n[protocol]\nscript = '''\n{script}'''\n[nodes]\nnode = {nodes}\n[network]\nlatency = \"10ms\"\n"
    );
    file::parse(&text).unwrap_or_else(|error| panic!("{error}"))
}

fn english(sentences: &[Sentence]) -> String {
    sentences.iter().map(|sentence| sentence.text.en.as_str()).collect::<Vec<_>>().join("\n")
}

/// The unusual settings, the cause, and the change that avoids the failure, as far as they are known.
fn reasons(why: &Story) -> Vec<Sentence> {
    let known = [&why.settings, &why.cause].into_iter().filter(|text| !text.en.is_empty());
    let plain = known.map(|text| Sentence { text: text.clone(), event: None });
    plain.chain(why.neighbour.iter().map(|it| it.change.clone())).collect()
}

/// The contradiction and its reasons.
fn outline(why: &Story) -> String {
    format!("{}\n{}", why.contradiction.en, english(&reasons(why)))
}

/// The whole story, with a line for each step.
fn lines(why: &Story) -> String {
    let steps = why.steps.iter().zip(1..).map(|(step, number)| {
        let code = step.line.as_ref().map(|(row, code)| format!(" // {row}: {code}")).unwrap_or_default();
        format!("\n{number} {}{code}", step.text().en)
    });
    outline(why) + "\n" + &why.origin.en + &steps.collect::<String>()
}

fn told(step: &Step) -> String {
    let details = step.details.iter().map(|detail| format!("\n{}: {}", detail.label.en, detail.text.en));
    step.text.en.clone() + &details.collect::<String>()
}

#[track_caller]
fn says(text: &str, parts: &[&str]) {
    parts.iter().for_each(|part| assert!(text.contains(part), "{part:?} is not in:\n{text}"));
}

#[test]
fn with_a_bug_the_decisive_step_is_the_one_that_the_rule_would_have_prevented() {
    let (_, why) = explained(of_gallery("raft/no-up-to-date-check"), "leader-completeness");
    says(&lines(&why), &["Servers vote for any candidate", "voteGranted = false instead of true"]);
    says(&told(&why.decisive.unwrap()), &["RequestVote(", "lastLogIndex: 0", "votedFor n1 → n4"]);
}

/// n2 counts a message twice only with the bug. The invariant is about the second tally.
const TALLY: &str = "\
// A repeated message is counted again.
bug counts_again breaks once
memory seen = {}
memory tally = {a: 0, b: 0}
on request add(name) { send add(name) to peers
    reply }
on add(name) {
    if name in seen and not bug counts_again { return }
    seen += {name}
    tally[name] += 1
    send counted(tally[name]) to peers
}
on counted(n) { }
// b is counted once.
invariant once {
    for node in nodes { if node.tally.b > 1 { fail \"counted b twice\" at node } }
}
";

fn adds(names: &[&str]) -> String {
    let add = |(nth, name)| {
        format!("{{ at = \"{}ms\", invoke = \"n1\", op = {{ add = {{ name = \"{name}\" }} }} }}", 100 * nth)
    };
    (1..).zip(names).map(add).collect::<Vec<_>>().join(", ")
}

#[test]
fn an_earlier_harmless_use_of_the_bug_is_not_blamed() {
    let scenario = of_script(TALLY, &adds(&["a", "a", "b", "b"]));
    let (session, why) = explained(Scenario { bugs: vec!["counts-again".to_owned()], ..scenario }, "once");
    let decisive = why.decisive.unwrap();
    assert_eq!(decisive.event, session.violations()[0].event);
    says(&told(&decisive), &["add(name: \"b\")", "line 8: if name in seen", "`name in seen` is true", "tally.b 1 → 2"]);
}

#[test]
fn a_step_quotes_its_last_statement_and_the_condition_that_decided_it() {
    let script = "\
memory term = 0
memory votes = 0
on request add(name) { send ask(len(name)) to peers; reply }
on ask(wanted) from candidate {
    if wanted > term { term = wanted }
    let granted = (wanted + 1) * 2 > (term + 1)
    if granted {
        send vote() to candidate
    }
}
on vote() {
    if term > 0 { return }
    votes += 1
}
invariant none_votes { for n in nodes { if n.votes > 0 { fail \"has a vote\" at n } } }
";
    let (_, why) = explained(of_script(script, &adds(&["a"])), "none_votes");
    says(
        &lines(&why),
        &[
            "term 0 → 1; sends vote to n1; `(wanted + 1) * 2 > (term + 1)` is true (line 6). // 8: send vote() to candidate",
            "votes 0 → 1; `term > 0` is false (line 12). // 13: votes += 1",
        ],
    );
}

#[test]
fn a_duplicate_is_named_and_a_fault_that_does_not_matter_is_not() {
    let script = TALLY.replace("name in seen and not bug counts_again", "bug counts_again");
    let faults = r#", { at = "105ms", duplicate = { from = "n1", to = "n2", nth = 0 } },
        { at = "106ms", crash = "n1" }, { at = "107ms", restart = "n1" }"#;
    let (_, why) = explained(of_script(&script, &(adds(&["b"]) + faults)), "once");
    says(change(&why), &["if n1's `add` to n2 of step", "is not duplicated, the run holds."]);
    says(&told(why.details.last().unwrap()), &["(a duplicate: it came in ", "line 10: tally[name] += 1"]);
}

/// n1 owns a size, and n2 polls it. Nothing keeps an old answer from replacing a newer one.
const POLLED: &str = "\
memory size = 0
memory copy = 0
memory highest = 0
on request add(name) { size = len(name)
    reply }
on start { if me == nodes[1] { start timer poll in 30ms } }
on timer poll { send fetch() to peers
    start timer poll in 30ms }
on fetch() from asker { send state(7, size) to asker }
on state(other, n) {
    copy = n
    highest = max(highest, n)
}
// The copy never falls.
invariant rises {
    for node in nodes { if node.copy < node.highest { fail \"has fallen\" at node } }
}
";

fn with_a_late_answer() -> Story {
    let late = r#", { at = "165ms", delay = { from = "n1", to = "n2", nth = 4, by = "1s" } }"#;
    explained(of_script(POLLED, &(adds(&["a", "bb"]) + late)), "rises").1
}

#[test]
fn values_are_followed_back_to_their_requests() {
    let late = "): copy 2 → 1. // 11: copy = n";
    says(
        &lines(&with_a_late_answer()),
        &[
            "the request `add a`: size 0 → 1",
            "`add bb`: size 1 → 2",
            "(late: a newer one came in step ",
            late,
            "is not delayed",
        ],
    );
}

#[test]
fn repeated_polls_are_folded_but_no_change_of_a_value_in_dispute() {
    let why = with_a_late_answer();
    let (folded, in_view): (Vec<_>, Vec<_>) = why.steps.iter().partition(|step| step.is_folded);
    assert!(folded.len() > 50 && folded.iter().all(|step| step.changes.is_empty()), "{}", lines(&why));
    assert!(in_view.len() < 20 && why.left_out.en.is_empty(), "{}", lines(&why));
}

#[test]
fn two_leaders_are_seven_steps() {
    let (session, why) = explained(of_gallery("raft/vote-not-durable"), "election-safety");
    assert_eq!(
        (why.contradiction.en.as_str(), why.steps.len()),
        ("Each of n1 and n2 became leader of term 1 (steps 4, 7).", 7)
    );
    says(&lines(&why), &["3 n3 votes for n1", "5 n3 crashes and restarts: votedFor n1 → none", "without step 5,"]);
    assert_eq!(
        (why.steps[2].summary.en.as_str(), why.steps[2].value.as_str()),
        ("n3 votes for n1 in term 1: both logs are empty.", "votedFor = n1")
    );
    let (needed, all) = all_needed(&*session, &Failure::all(&*session)[0], &why);
    assert_eq!(all.iter().map(|it| it.event).collect::<Vec<_>>(), needed.unwrap().events);
}

#[test]
fn a_ghost_has_the_value_that_it_had_at_the_failure() {
    let script = "\
memory x = 1
on start { start timer change in 10ms }
on timer change { x = 2 }
ghost first = none
invariant stays {
    if first != none and first != nodes[0].x { fail \"has changed x\" at nodes[0] }
    first = nodes[0].x
}
";
    let why = explained(of_script(script, ""), "stays").1;
    says(&lines(&why), &["The check says of n1: “has changed x”", "x 1 → 2"]);
    let values: Vec<_> = why.conflicts.iter().map(|it| (&*it.variable, &*it.value)).collect();
    assert_eq!(values, [("x", "2"), ("first", "1")]);
}

#[test]
fn the_evidence_is_the_item_that_the_check_read_when_it_failed() {
    let script = "\
memory seen = []
on request add(name) { seen += [name]; reply }
ghost marks = {}
invariant clean {
    marks = {a: \"good\", b: \"bad\", c: \"good\"}
    for name in nodes[0].seen { if marks[name] == \"bad\" { fail \"has a bad name\" at nodes[0] } }
}
";
    let why = explained(of_script(script, &adds(&["a", "b"])), "clean").1;
    let values: Vec<_> = why.conflicts.iter().map(|it| format!("{} = {}", it.variable, it.value)).collect();
    assert!(values.contains(&r#"marks.b = "bad""#.to_owned()) && !values.concat().contains("good"), "{values:?}");
}

#[test]
fn a_durable_value_is_followed_and_only_what_was_read_is_called_read() {
    let script = "\
disk x = \"good\"
memory role = \"leader\"
memory leader = \"nobody\"
memory link = 7
memory info = {link: 1}
on request add(name) { send copy(name) to peers; reply }
on copy(name) { if role == \"leader\" and info.link == 1 or link == 7 { x = name }
    if bug odd { x = leader }
    if 2 < 1 { x = link } }
bug odd breaks good
invariant good { for node in nodes { if durable(node.x) != \"good\" { fail \"is spoilt\" at node } } }
";
    let (_, why) = explained(of_script(script, &adds(&["bad"])), "good");
    says(&lines(&why), &["1 n1 gets the request `add bad`", r#"x "good" → "bad""#]);
    says(&told(&why.details[1]), &["reads: info = {link: 1}, role = \"leader\"\n"]);
}

#[test]
fn what_waits_for_another_handlers_write_is_told_with_its_own_handler() {
    let script = "\
disk count = 0
memory got = none
on request add(name) { if name == \"a\" { count += 1 }
    send tell(name) to peers
    reply name }
on tell(name) { got = name }
invariant no_b { for node in nodes { if node.got == \"b\" { fail \"has b\" at node } } }
";
    let timeline = format!(r#"{{ at = "1ms", disk = "n1", write = "500ms" }}, {}"#, adds(&["a", "b"]));
    let story = lines(&explained(of_script(script, &timeline), "no_b").1);
    says(&story, &["the request `add b`: waits for its disk; sends tell(name: \"b\") to n2; answers \"b\""]);
    assert_eq!((story.matches("tell(name: \"b\")").count(), story.matches("answers \"b\"").count()), (1, 1), "{story}");
}

#[test]
fn a_start_is_a_step_if_a_value_comes_from_it() {
    let script = "memory x = 0\nmemory n = 1\non start { n = 0; send a(n) to peers }\non a(v) { x = 5 / v }\n";
    says(
        &lines(&explained(of_script(script, ""), "no-mistakes").1),
        &["fails in line 4", "starts: n = 0; sends a(v: 0)"],
    );
}

#[test]
fn a_flood_shows_the_handler_that_feeds_it() {
    let script = "on start { send a() to nodes }\non a() { send a() to nodes }\n";
    let story = lines(&explained(of_script(script, ""), "messages-bounded").1);
    assert!(story.ends_with("sends a to n1, n2. // 2: on a() { send a() to nodes }"), "{story}");
}

#[test]
fn a_race_that_only_gets_the_request_refused_is_no_change() {
    let script = "\
memory closed = false
memory count = 0
on start { if me == nodes[1] { start timer close in 95ms } }
on timer close { send close() to peers }
on close() { closed = true }
on request add(name) { if closed { refuse \"closed\" } else { count += 1; reply } }
invariant empty { for node in nodes { if node.closed and node.count > 0 { fail \"is not empty\" at node } } }
";
    let neighbour = |script: &str| explained(of_script(script, &adds(&["a"])), "empty").1.neighbour;
    assert_eq!(neighbour(script), None);
    assert!(neighbour(&script.replace("refuse \"closed\"", "reply")).is_some());
}

#[test]
fn a_rare_message_that_changes_nothing_is_a_step_of_its_own() {
    let script = "\
memory done = false
on request add(name) { send ask() to peers
    reply }
on ask() from p { send yes() to p }
on yes() { done = true }
// Nobody is done.
invariant never {
    for node in nodes { if node.done { fail \"is done\" at node } }
}
";
    let (_, why) = explained(of_script(script, &adds(&["a"])), "never");
    says(&told(&why.details[1]), &["n2 receives ask from n1", "line 4: on ask()"]);
}

#[test]
fn every_vote_is_in_view() {
    let script = "\
memory votes = {}
memory voted = false
on request add(name) { send ask() to peers
    reply }
on ask() from p { voted = true
    send vote() to p }
on vote() from p { votes += {p} }
// Nobody has four votes.
invariant few {
    for node in nodes { if len(node.votes) > 3 { fail \"has four\" at node } }
}
";
    let text = format!("timeline = [{}]\n[protocol]\nscript = '''\n{script}'''\n[nodes]\nnode = 5\n", adds(&["a"]));
    let (_, why) = explained(file::parse(&text).unwrap(), "few");
    assert_eq!((lines(&why).matches("voted false → true").count(), why.details.len(), why.steps.len()), (4, 9, 9));
}

#[test]
fn steps_have_the_values_of_the_run_and_not_those_of_the_needed_events_alone() {
    // Without `a`, the request `b` sends a message that it does not send in the run.
    let script = "\
memory quiet = false
memory often = 0
memory count = 0
memory got = 0
on request add(name) {
    if name == \"a\" { quiet = true; often += 1 } else { count += 1 }
    if name == \"c\" or not quiet { send tell(count) to peers }
    reply
}
on tell(n) { got = n }
// Nobody hears of two.
invariant few {
    for node in nodes { if node.got == 2 { fail \"heard of two\" at node } }
}
";
    let (_, why) = explained(of_script(script, &adds(&["a", "a", "a", "a", "a", "a", "b", "c"])), "few");
    assert!(!lines(&why).contains("tell(n: 1)"), "{}", lines(&why));
    says(&told(why.details.last().unwrap()), &["receives tell(n: 2)", "got 0 → 2"]);
}

#[test]
fn a_bug_that_is_not_the_cause_is_not_blamed() {
    let mut scenario = of_gallery("raft/lost-disk");
    scenario.bugs.push("vote-not-durable".to_owned());
    let (_, why) = explained(scenario, "leader-completeness");
    assert_eq!((&why.bug, &why.decisive), (&None, &None));
    says(change(&why), &["The triggers are faults in steps"]);
    assert!(why.details.iter().any(|step| step.text.en == "n2 stops and loses its disk"));
}

const COPIED: &str = "\
promise linearizable
memory store = {}
on request put(key, value) {
    store[key] = value
    send copy(key, value) to peers
    reply
}
on copy(key, value) { store[key] = value }
on request get(key) { reply store[key] }
";
const PUT_AND_GET: &str = r#"{ at = "100ms", invoke = "n1", op = { put = { key = "x", value = "7" } } },
    { at = "300ms", invoke = "n2", op = { get = { key = "x" } } }"#;

#[test]
fn a_lost_message_is_named_whatever_lost_it() {
    let losses = [
        r#"{ at = "101ms", drop = { from = "n1", to = "n2", nth = 0 } }"#,
        r#"{ at = "50ms", partition = [["n1"]] }"#,
        r#"{ at = "105ms", partition = [["n1"]] }"#,
        r#"{ at = "50ms", cut = ["n1", "n2"] }, { at = "200ms", heal = true }"#,
        r#"{ at = "50ms", network = { loss = "100%" } }"#,
    ];
    for loss in losses {
        let (_, why) = explained(of_script(COPIED, &format!("{PUT_AND_GET}, {loss}")), "linearizable");
        says(&lines(&why), &["sends copy(key: \"x\", value: \"7\") to n2 (lost", "the run holds"]);
        assert!(why.steps.iter().any(|step| step.is_trigger && !step.faults.is_empty()), "{loss}");
        assert_eq!(lines(&why).contains("The network heals"), loss.contains("heal"));
    }
}

#[test]
fn a_delayed_message_is_named() {
    let timeline =
        format!(r#"{PUT_AND_GET}, {{ at = "101ms", delay = {{ from = "n1", to = "n2", nth = 0, by = "1s" }} }}"#);
    let (_, why) = explained(of_script(COPIED, &timeline), "linearizable");
    says(change(&why), &["n1's `copy` to n2", "is not delayed"]);
}

#[test]
fn no_change_is_named_that_only_postpones_the_failure_or_leaves_another() {
    let script = COPIED.replace("on copy(key, value) { store[key] = value }", "on copy(key, value) { }");
    let timeline = format!(r#"{PUT_AND_GET}, {{ at = "101ms", drop = {{ from = "n1", to = "n2", nth = 0 }} }}"#);
    assert_eq!(explained(of_script(&script, &timeline), "linearizable").1.neighbour, None);
}

#[test]
fn a_crash_that_loses_a_message_is_a_step_with_its_restart() {
    let script = COPIED.replace("memory store", "disk store");
    let timeline = format!(r#"{PUT_AND_GET}, {{ at = "50ms", crash = "n2" }}, {{ at = "200ms", restart = "n2" }}"#);
    let (_, why) = explained(of_script(&script, &timeline), "linearizable");
    says(&lines(&why), &["1 n2 crashes.", "to n2 (lost: it is down)", "3 n2 restarts", "without step 1,"]);
}

#[test]
fn a_value_that_a_refused_request_wrote_is_not_said_to_come_from_nowhere() {
    let script = COPIED.replace("    reply\n}", "    refuse \"timed out\"\n}");
    let (_, why) = explained(of_script(&script, PUT_AND_GET), "linearizable");
    says(&lines(&why), &["which only a refused request wrote", "n1 gets the request `put x 7`"]);
}

#[test]
fn a_stale_read_is_told_with_its_operations_and_the_way_of_the_value() {
    let script = COPIED;
    let timeline = r#"{ at = "10ms", invoke = "n1", op = { put = { key = "y", value = "5" } } },
        { at = "100ms", invoke = "n1", op = { put = { key = "x", value = "7" } } },
        { at = "105ms", invoke = "n2", op = { get = { key = "x" } } }"#;
    let (session, why) = explained(of_script(script, timeline), "linearizable");
    says(&outline(&why), &["A stale read: n2 found no value although n1 had written 7"]);
    says(change(&why), &["if n1's `copy` to n2 of step 3 arrives before step 4"]);
    says(&english(&why.evidence), &["n1: put x 7", "n2: get x → absent"]);
    assert_eq!(why.needed.as_ref().unwrap().events, [EventId(4), EventId(5)]);
    says(&lines(&why), &["copy(key: \"x\", value: \"7\") to n2 (still on its way at the end)"]);
    says(&told(&steps(&*session, &[EventId(4)])[0]), &["lines: 4-6"]);
}

/// Each node defers the other's request while it waits itself.
const POLITE: &str = "\
memory caller = none
on request lock() {
    caller = request
    send ask() to peers
}
on ask() from p {
    if caller == none { send grant() to p }
}
on grant() { reply to caller
    caller = none }
";
const LOCK: &str = r#"{ at = "100ms", invoke = "n1", op = { lock = {} } }"#;

#[test]
fn a_deadlock_names_who_waits_for_whom() {
    let (_, why) = explained(of_script(POLITE, &format!("{LOCK}, {}", LOCK.replace("n1", "n2"))), "deadlock");
    says(&outline(&why), &["n1, n2 wait for each other"]);
    says(&english(&why.evidence), &["n1 has not answered `lock` of step 1", "it sent ask to n2", "it sent ask to n1"]);
    assert!(why.details.iter().any(|step| told(step).contains("`caller == none` is false")));
}

#[test]
fn an_unanswered_request_names_the_lost_message() {
    let script =
        format!("{POLITE}on start {{ start timer tick in 100ms }}\non timer tick {{ start timer tick in 100ms }}\n");
    let timeline = format!(r#"{LOCK}, {{ at = "115ms", drop = {{ from = "n2", to = "n1", nth = 0 }} }}"#);
    let (session, why) = explained(of_script(&script, &timeline), "every-request-answered");
    says(&lines(&why), &["n1 has not answered `lock`", "sends grant to n1 (lost)", "if n2's `grant` to n1 of step"]);
    assert_eq!(why.lost.iter().map(|id| session.trace().message(*id).unwrap().tag.name).collect::<Vec<_>>(), ["grant"]);
}

#[test]
fn a_broken_eventually_tells_what_repeats_once() {
    let script = "\
memory done = false
on start { start timer retry in 50ms }
on timer retry { send hello(1) to peers
    start timer retry in 50ms }
on hello(n) { if n > 1 { done = true } }
// All are done.
eventually finishes {
    for node in nodes { if not node.done { fail \"is not done\" at node } }
}
";
    let (session, why) = explained(of_script(script, ""), "finishes");
    says(&outline(&why), &["reads done, which changes only in line 5 of `on hello(n)`"]);
    assert!(why.details.len() < 8 && session.violations()[0].event.0 > 50);
    says(&lines(&why), &["no variable changes", "`n > 1` is false"]);
}

#[test]
fn a_wait_names_what_the_promise_reads_and_folds_what_repeats() {
    let text = "[protocol]\nscript = '''
kind boss {
    memory paid = false
    on start { send bill() to payer }
    on money() { paid = true }
}
kind payer { on bill() { } }
kind watch {
    on start { start timer tick in 100ms }
    on timer tick { start timer tick in 100ms }
}
eventually settled {
    if not boss.paid { fail \"is not paid\" }
}
'''";
    let (_, why) = explained(file::parse(text).unwrap(), "settled");
    let all = outline(&why) + &why.details.iter().map(told).collect::<String>();
    says(&all, &["b1: “is not paid”", "reads paid", "line 4", "p1 receives bill from b1"]);
    // The last step is always in view.
    assert_eq!(all.matches("w1's timer").count(), 1, "{all}");
}

/// The steps in view, a line each.
fn in_view(why: &Story) -> String {
    why.steps.iter().filter(|step| !step.is_folded).map(|step| step.text().en + "\n").collect()
}

#[test]
fn a_short_story_folds_what_is_not_needed_and_changes_nothing() {
    let script = "\
memory count = 0
memory noise = 0
on start { start timer idle in 10ms; start timer busy in 20ms }
on timer idle { send hello() to peers }
on hello() { }
on timer busy { send hum() to peers }
on hum() { noise += 1 }
on request add(name) { if name == \"b\" { count += 1 }
    reply }
invariant zero { if nodes[0].count > 0 { fail \"has counted\" at nodes[0] } }
";
    let (_, why) = explained(of_script(script, &adds(&["a", "b"])), "zero");
    let shown = in_view(&why);
    says(&shown, &["`busy`", "noise 0 → 1", "`add b`"]);
    assert!(["`idle`", "hello", "`add a`"].iter().all(|it| !shown.contains(it) && lines(&why).contains(it)), "{shown}");
}

#[test]
fn a_wait_folds_an_idle_timer_but_no_refusal() {
    let script = "\
memory done = false
memory allowed = false
on start { start timer idle in 10ms; start timer retry in 20ms; start timer poll in 30ms; send ask() to peers }
on timer idle { }
on timer retry { if allowed { done = true } }
on timer poll { start timer poll in 500ms }
on ask() { if allowed { done = true } }
eventually finishes { if not nodes[0].done { fail \"is not done\" at nodes[0] } }
";
    let shown = in_view(&explained(of_script(script, ""), "finishes").1);
    assert!(shown.matches("`allowed` is false").count() == 4 && !shown.contains("`idle`"), "{shown}");
}

#[test]
fn a_gallery_is_shown_without_its_photo() {
    let (_, why) = explained(of_gallery("causal-kv/no-dependency-check"), "causal");
    says(&why.contradiction.en, &["n6 shows gallery=beach before its site has photo=beach"]);
    says(&why.details[0].text.en, &["put photo"]);
}

#[test]
fn a_rule_that_only_derails_the_run_is_not_the_decisive_one() {
    let (session, why) = explained(of_gallery("sharded-kv/modulo-placement"), "monotone");
    assert_eq!(why.decisive.unwrap().event, session.violations()[0].event);
    // With the rule, the second holder's lease only ends at another time. The first holder is at fault.
    let (session, why) = explained(of_gallery("lock/lease-on-wrong-clock"), "one-holder");
    assert_ne!(why.decisive.map(|step| step.event), Some(session.violations()[0].event));
}

#[test]
fn a_long_explanation_keeps_the_steps_of_its_story() {
    let mut session = played(of_gallery("raft-kv/stale-read"));
    let failure = Failure::all(&*session).remove(0);
    let mut in_steps = |most| explain(&mut *session, &failure, None, Some(most), &mut |_| {});
    let why = in_steps(10);
    assert!(why.details.len() < why.steps.len() && why.details.len() < in_steps(1_000).details.len());
    let decisive = why.decisive.unwrap().event;
    assert!(matches!(session.trace().event(decisive).unwrap().what, What::Deliver(_)));
    assert!([decisive, failure.event].iter().all(|event| why.details.iter().any(|step| step.event == *event)));
    assert!(Failure::named(&*session, "linearizable").is_some() && Failure::named(&*session, "deadlock").is_none());
}

#[test]
fn every_failure_of_the_gallery_has_its_faults_in_view() {
    for scenario in gallery::entries().map(|entry| of_gallery(&entry.full_name())) {
        let Some(failure) = Failure::all(&*played(scenario.clone())).into_iter().next() else { continue };
        let (_, why) = explained(scenario, failure.name);
        let mut folded = why.steps.iter().filter(|step| step.is_folded);
        assert!(!why.details.is_empty() && folded.all(|step| step.faults.is_empty()), "{}", lines(&why));
    }
}

#[test]
fn a_check_in_rust_marks_its_own_facts_and_not_a_variable_that_changes_beside_them() {
    let (_, why) = explained(of_gallery("ben-or/decides-at-f"), "agreement");
    let marked = why.steps.iter().filter(|step| step.is_conflict).map(|step| step.label());
    assert_eq!(
        marked.map(|it| format!("{} {}", it.en, it.zh)).collect::<Vec<_>>(),
        ["decided 1 决定了 1", "decided 0 决定了 0"]
    );
}

#[test]
fn a_script_can_fail_where_no_invariant_reports_it() {
    let failure = |scenario| Failure::of_script(&*played(scenario)).map(|failure| failure.name);
    assert_eq!(failure(of_script(POLITE, &format!("{LOCK}, {}", LOCK.replace("n1", "n2")))), Some("deadlock"));
    assert_eq!(failure(of_gallery("spanner/no-commit-wait")), Some("strict-serializable"));
    assert_eq!(failure(of_gallery("spanner/calm")), None);
}

#[test]
fn figure_8_has_its_elections_in_view_and_its_triggers_apart_from_the_bug() {
    let (_, why) = explained(of_gallery("raft/figure-8-rule-off"), "leader-completeness");
    let in_view: Vec<_> = why.steps.iter().filter(|step| !step.is_folded).collect();
    let text: String = in_view.iter().map(|step| step.text().en).collect();
    says(&text, &["leads term 2", "`put x 2`", "leads term 3", "`put x 3`", "leads term 4", "leads term 5"]);
    let decisive = in_view.iter().find(|step| step.is_decisive).unwrap();
    assert!(decisive.is_conflict && !decisive.is_trigger && in_view.iter().any(|step| step.is_trigger));
}

#[test]
fn a_harmless_write_is_not_blamed_for_a_lost_invalidation() {
    let (_, why) = explained(of_gallery("cache/lost-invalidation"), "cache_catches_up");
    says(&told(why.decisive.as_ref().unwrap()), &[r#"rows.x "1" → "2""#]);
    assert!(why.steps.iter().all(|step| step.line.is_none()));
}

#[test]
fn no_step_is_decisive_without_a_bug_or_a_lost_value() {
    let script = "\
disk lives = 0
memory job = none
on start { lives += 1 }
on request add(name) { job = {name: name, life: lives, tries: 0}
    reply }
invariant first { if nodes[0].up and nodes[0].job != none and nodes[0].job.life > 1 { fail \"line is busy\" at nodes[0] } }
";
    let crash = r#", { at = "150ms", crash = "n1" }, { at = "160ms", restart = "n1" }"#;
    let (_, why) = explained(of_script(script, &(adds(&["a", "a"]) + crash)), "first");
    says(&lines(&why), &["of n1: “line is busy”", "`add a`: job = {life: 1", "`add a`: job = {life: 2"]);
    assert!(why.steps.iter().all(|step| !step.is_decisive && !step.is_folded));
}

#[test]
fn a_term_is_not_taken_for_an_equal_value() {
    let script = "\
memory term = 1
memory log = []
on request add(name) { term += 1
    if term == 3 { log = [0] }
    reply }
invariant empty { if nodes[0].term == 3 and nodes[0].log != [] { fail \"has a log\" at nodes[0] } }
";
    let (_, why) = explained(of_script(script, &adds(&["2", "3"])), "empty");
    assert!(!lines(&why).contains("loses"), "{}", lines(&why));
}

#[test]
fn a_wait_names_the_timer_that_was_stopped_and_no_queue_loses_what_it_hands_on() {
    let script = "\
memory tray = []
memory printed = 0
on request add(name) { send job(name) to peers
    start timer retry in 500ms
    reply }
on job(name) from p { tray += [name]; send ack() to p; start timer work in 50ms }
on ack() { stop timer retry }
on timer retry { }
on timer work { tray = []; printed += 1 }
eventually twice { if nodes[1].printed != 2 { fail \"waits\" at nodes[0] } }
";
    let story = lines(&explained(of_script(script, &adds(&["a"])), "twice").1);
    assert!(story.contains("stops its timer `retry`") && !story.contains("loses"), "{story}");
}

#[test]
fn a_fault_is_told_with_its_values() {
    let timeline = format!(r#"{PUT_AND_GET}, {{ at = "50ms", network = {{ latency = "1s" }} }}"#);
    says(&lines(&explained(of_script(COPIED, &timeline), "linearizable").1), &["change to a latency of 1s"]);
}

#[test]
fn a_token_is_not_followed_back_for_ever() {
    let script = "\
memory laps = 0
on start { if me == nodes[0] { send token(1) to peers } }
on token(count) from p { laps = count; send token(count + 1) to p }
invariant few { if nodes[0].up and nodes[0].laps > 2100 { fail \"is dizzy\" at nodes[0] } }
";
    let until = netsplit_sim::Time::ZERO + netsplit_sim::Span::secs(30);
    let (_, why) = explained(Scenario { until, ..of_script(script, "") }, "few");
    assert_eq!(why.steps.len(), 2_000);
}

#[test]
fn a_node_that_is_down_does_not_crash_again() {
    let faults = r#"{ at = "50ms", crash = "n2" }, { at = "190ms", crash = "n2" }, { at = "200ms", restart = "n2" }"#;
    let story = lines(&explained(of_script(COPIED, &format!("{PUT_AND_GET}, {faults}")), "linearizable").1);
    assert_eq!(story.matches("n2 crashes").count(), 1, "{story}");
}

#[test]
fn a_loss_that_only_renumbers_messages_is_no_trigger() {
    let greeting =
        "on start { if me == nodes[1] { send hello() to peers } }\non hello() from p { send hi() to p }\non hi() { }\n";
    let losses = r#"{ at = "1ms", drop = { from = "n2", to = "n1", nth = 0 } }, { at = "101ms", drop = { from = "n1", to = "n2", nth = 0 } }"#;
    let (_, why) =
        explained(of_script(&format!("{COPIED}{greeting}"), &format!("{PUT_AND_GET}, {losses}")), "linearizable");
    says(change(&why), &["The trigger: if n1's `copy` to n2"]);
}

/// n1 lends a book to n2 and n3, and recalls it. A recall that overtakes the loan leaves the book with its reader.
const LENT: &str = "\
memory has_book = false
memory returned = 0
on request lend() { send loan() to peers
    start timer recall in 50ms
    reply }
on timer recall { send recall() to peers }
on loan() from library { has_book = true
    send thanks() to library }
on thanks() { }
on recall() from library { has_book = false
    send back() to library }
on back() { returned += 1 }
invariant all_back {
    for node in nodes { if nodes[0].returned == 2 and node.has_book { fail \"keeps the book\" at node } }
}
";

/// Both readers answer the recall, and only then n2 gets its loan.
fn with_a_late_loan() -> Story {
    let moves = r#"{ at = "0s", after = 3, by-hand = true }, { at = "1ms", invoke = "n1", op = { lend = {} } },
        { at = "51ms", fire = "n1", timer = "recall" },
        { at = "70ms", deliver = { from = "n1", to = "n2", nth = 1 } },
        { at = "71ms", deliver = { from = "n1", to = "n3", nth = 1 } },
        { at = "90ms", deliver = { from = "n2", to = "n1", nth = 0 } },
        { at = "91ms", deliver = { from = "n3", to = "n1", nth = 0 } },
        { at = "95ms", deliver = { from = "n1", to = "n2", nth = 0 } }"#;
    explained(of_nodes(3, LENT, moves), "all_back").1
}

#[test]
fn a_trigger_by_hand_does_not_hold_only_because_a_move_delivers_another_message() {
    // If n3 got its loan in time, its `thanks` would have the number of its `back`, and n1 would never count to two.
    let why = with_a_late_loan();
    says(change(&why), &["if n1's `loan` to n2 of step 1 arrives before step 3, the run holds."]);
    let link = decode(&why.neighbour.unwrap().link).unwrap();
    let holding = open_link(&link).unwrap().session;
    let messages = holding.trace().messages_in(0..holding.trace().sent());
    let returned = messages.filter(|(_, it)| it.tag.name == "back" && matches!(it.fate, Fate::Delivered(_)));
    assert_eq!(returned.count(), 2);
}

#[test]
fn a_message_that_another_type_overtakes_is_not_called_older() {
    let story = lines(&with_a_late_loan());
    says(&story, &["(late: `recall` was sent after it, but came in step 3)"]);
    assert!(!story.contains("a newer one"), "{story}");
}

/// n1 gives up on n2 if its answer takes 200 ms. n2 notes the question first.
const IMPATIENT: &str = "\
disk was_asked = false
memory gave_up = false
on start { if me == nodes[0] { send ping() to peers
    start timer patience in 200ms } }
on ping() from asker { was_asked = true
    send pong() to asker }
on pong() { stop timer patience }
on timer patience { gave_up = true }
invariant patient { for node in nodes { if node.gave_up { fail \"has given up\" at node } } }
";

fn settings(scenario: Scenario) -> String {
    explained(scenario, "patient").1.settings.en
}

#[test]
fn a_story_names_the_unusual_settings_that_its_failure_rests_on() {
    let calm = of_script(IMPATIENT, "");
    let slow = Link { latency: Latency::Constant(Span::millis(150)), ..calm.link };
    assert_eq!(
        settings(Scenario { link: slow, ..calm.clone() }),
        "All links take 150ms. With the defaults (links take 5ms to 15ms), the run holds."
    );
    let lossy = Link { loss: Ratio::ONE, ..calm.link };
    says(&settings(Scenario { link: lossy, ..calm.clone() }), &["Links lose 100% of the messages.", "the run holds"]);
    says(&settings(Scenario { disk: Span::millis(300), ..calm }), &["Disks take 300ms for a write.", "the run holds"]);
    let slowed = of_script(IMPATIENT, r#"{ at = "5ms", network = { latency = "1s" } }"#);
    says(&settings(slowed), &["In step ", "the links change to a latency of 1s"]);
}

#[test]
fn a_story_names_no_setting_that_is_usual_or_does_not_matter() {
    let crashed = of_script(IMPATIENT, r#"{ at = "1ms", crash = "n2" }"#);
    assert_eq!(settings(crashed.clone()), "");
    let slow = Link { latency: Latency::Constant(Span::millis(60)), ..crashed.link };
    assert_eq!(settings(Scenario { link: slow, ..crashed }), "");
}

/// n1 must apply a write within 50 ms, before anybody asks.
const APPLIES_LATER: &str = "\
memory received = 0
memory applied = 0
memory told = 1
on request write() { received = 1; start timer apply in 50ms; start timer check in 300ms; reply }
on timer apply { applied = received }
on timer check { told = applied }
invariant fresh { if nodes[0].told == 0 { fail \"is stale\" at nodes[0] } }
";

#[test]
fn an_overdue_timer_is_late_and_never_early() {
    let write = "{ at = '1ms', invoke = 'n1', op.write = {} }";
    let by_hand =
        format!("{write}, {{ at = '2ms', by-hand = true }}, {{ at = '301ms', fire = 'n1', timer = 'check' }}");
    let (_, why) = explained(of_script(APPLIES_LATER, &by_hand), "fresh");
    says(&why.settings.en, &["n1's timer `apply` is late", "250ms overdue"]);

    let paused = format!(
        "{write}, {{ at = '2ms', pause = 'n1' }}, {{ at = '401ms', resume = 'n1' }}, \
         {{ at = '401ms', after = 1, fire = 'n1', timer = 'apply' }}"
    );
    let (_, why) = explained(of_script(APPLIES_LATER, &paused), "fresh");
    says(&lines(&why), &["puts off its overdue timer `apply`", "`check` expires 100ms late"]);
    assert!(!lines(&why).contains("early"), "{}", lines(&why));

    // The waiting message starts the timer anew, and then it is on time.
    let again = "memory told = 1\non request write() { start timer apply in 50ms; reply }\n\
        on request poke() { send again() to peers; reply }\non again() { start timer apply in 50ms }\n\
        on timer apply { told = 0 }\ninvariant fresh { if nodes[0].told == 0 { fail \"is stale\" at nodes[0] } }";
    let (_, why) =
        explained(of_script(again, &format!("{paused}, {{ at = '9ms', invoke = 'n2', op.poke = {{}} }}")), "fresh");
    assert!(lines(&why).contains("`apply` expires:") && !lines(&why).contains("late"), "{}", lines(&why));
}

#[test]
fn a_trigger_lets_no_message_overtake_another_on_a_fifo_link() {
    let script = "\
memory is_closed = false
memory is_used = false
on request go() { send open() to peers; send close() to peers; reply }
on open() { is_used = not is_closed }
on close() { is_closed = true }
invariant unused { if nodes[1].is_used == true and nodes[1].is_closed { fail \"was used\" at nodes[1] } }
";
    let mut scenario = of_script(script, "{ at = '1ms', invoke = 'n1', op.go = {} }");
    says(change(&explained(scenario.clone(), "unused").1), &["`close`", "arrives before"]);
    scenario.link.fifo = true;
    assert_eq!(explained(scenario, "unused").1.neighbour, None);
}

#[test]
fn of_equal_steps_the_one_that_the_failure_needs_is_in_view() {
    let script = "\
memory is_armed = false
memory is_hit = false
on start { if me == nodes[0] { start timer tick in 100ms } }
on timer tick { send poll() to peers; start timer tick in 100ms }
on poll() from who { send found() to who }
on request arm() { is_armed = true; reply }
on found() { is_hit = is_armed }
invariant unhit { if nodes[0].is_hit { fail \"is hit\" at nodes[0] } }
";
    let (_, why) = explained(of_script(script, "{ at = '515ms', invoke = 'n1', op.arm = {} }"), "unhit");
    let shown = in_view(&why);
    says(&shown, &["n2 gets n1's poll of step 13", "n1 gets n2's found of step 14"]);
    assert_eq!(shown.matches("n2 gets n1's poll").count(), 1, "{shown}");
}
