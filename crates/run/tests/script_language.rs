//! What scenarios and scripts do together: kinds of nodes, settings, bugs, liveness, coverage and `print`.

use netsplit_run::{Progress, Session, Tree, file, names, script, sometimes};
use netsplit_sim::{EventId, NodeId, Target};
use std::collections::BTreeSet;

fn text(script: &str, head: &str, rest: &str) -> String {
    format!("{head}\n[protocol]\nscript = '''\n{script}\n'''\n{rest}")
}

fn played(script: &str, head: &str, rest: &str) -> Box<dyn Session> {
    let mut session = file::open(&text(script, head, rest)).unwrap_or_else(|error| panic!("{error}"));
    let until = session.scenario().until;
    while session.advance(until, u32::MAX) == Progress::Violated {}
    session
}

fn refused(script: &str, rest: &str) -> String {
    file::open(&text(script, "", rest)).err().expect("it is refused").to_string()
}

fn violated(session: &dyn Session) -> Vec<&'static str> {
    session.violations().iter().map(|violation| violation.invariant).collect()
}

fn memory(session: &dyn Session, node: u16) -> String {
    session.state(NodeId(node)).and_then(|state| state.volatile).expect("it is up").to_string()
}

const KINDS: &str = r#"
memory started = []
on start { started += ["all"] }
kind cache = 2 {
    memory store = 0
    on start { started += ["from " + me + " to " + server] }
    on request drop_all() { reply }
    on write(n) { store += 10 * n }
}
kind server {
    memory store = 0
    on write(n) { store += n }
}
kind client = 2 {
    on request add() { send write(1) to servers + caches; reply }
}
invariant few {
    for one in servers { if one.store > 3 { fail "has too much" at one } }
    for one in clients { if one.store != none { fail "has a store" at one } }
}"#;

#[test]
fn each_kind_has_its_own_variables_handlers_and_requests() {
    let workload = "[nodes]\ncache = 1\n[[workload]]\nuntil = '1s'\nevery = '500ms'\nops = [{ add = {} }]";
    let session = played(KINDS, "", workload);
    assert_eq!(session.names(), ["ca1", "s1", "c1", "c2"]);
    assert_eq!(memory(&*session, 0), r#"{"started":["all","from ca1 to s1"],"store":40}"#);
    assert_eq!(memory(&*session, 1), r#"{"started":["all"],"store":4}"#);
    assert_eq!(memory(&*session, 2), r#"{"started":["all"]}"#);
    assert_eq!(session.violations()[0].nodes(), [NodeId(1)]);
    let (about, scenario) = (session.about(), session.scenario());
    assert_eq!(file::parse(&file::print(scenario)).as_ref(), Ok(scenario));
    assert!(session.history().iter().all(|op| op.node >= NodeId(2)));
    assert_eq!(names::clients(about, scenario).collect::<Vec<_>>(), [0, 2, 3].map(NodeId));
    let add = Tree::Text("add".to_owned());
    assert_eq!(names::receiver(about, scenario, Target::Node(NodeId(1)), &add), Target::Node(NodeId(3)));
    let other = script::with_other_script(scenario, "on start { }").expect("it has no kinds");
    assert!(other.nodes.is_empty());
}

#[test]
fn mistakes_about_kinds_name_the_kind() {
    assert!(refused("kind a { memory x = 1 }\nkind b { on start { x = 2 } }", "").contains("belongs to the kind `a`"));
    assert!(refused("kind a { on m(x) { } }\nkind b { on m() { } }", "").contains("must take the same values"));
    assert!(refused("kind a {\nmemory x = 1", "").contains("never closed"));
    let session = played("kind a { on m() { } }\nkind b = 2 { on start { send m() to peers } }", "", "");
    assert!(session.violations()[0].evidence[0].text.contains("b2 has no handler for `m`"));
}

const OPTIONS: &str = r#"
setting wait_for = 20ms
setting mode = "a" or "b"
setting step = 1
bug skips_one breaks small
memory seen = [wait_for, mode, step, bug skips_one]
invariant small { for node in nodes { if node.seen[3] { fail "skips" } } }"#;

#[test]
fn a_scenario_changes_settings_and_switches_bugs() {
    let usual = played(OPTIONS, "", "");
    assert_eq!((memory(&*usual, 0).as_str(), violated(&*usual)), (r#"{"seen":[20,"a",1,false]}"#, vec![]));
    let other = played(OPTIONS, "bugs = ['skips-one']", "[config]\nwait-for = '2s'\nmode = 'b'\nstep = -3");
    assert_eq!((memory(&*other, 0).as_str(), violated(&*other)), (r#"{"seen":[2000,"b",-3,true]}"#, vec!["small"]));
    assert_eq!(script::design(other.scenario()).expect("it reads").bug_lines("skips-one")[0].row, 6);
    for (config, error) in [
        ("mode = 'c'", r#"not one of "a", "b""#),
        ("stepp = 1", "did you mean `step`"),
        ("step = 'x'", "no whole number"),
        ("wait-for = '1us'", "whole milliseconds"),
    ] {
        assert!(refused(OPTIONS, &format!("[config]\n{config}")).contains(error), "{config}");
    }
    assert!(refused("bug a breaks nothing", "").contains("there is no invariant `nothing`"));
    assert!(refused("setting a = 1\non start { a = 2 }", "").contains("the scenario sets it"));
}

#[test]
fn every_contextual_word_is_still_a_name() {
    let words =
        "answers assert breaks bug default durable eventually hash kind no of print ring setting sometimes within";
    for word in words.split(' ') {
        let variable = format!(
            "memory {word} = 1\nmemory y = {word}\npromise linearizable\non start {{\n{word} += 1\ny = {word} }}"
        );
        let function = format!("memory y = 0\nfunction {word}(x) {{ y += x }}\non start {{\n{word}(2) }}");
        let local = format!("memory y = 0\non start {{ let {word} = [1]\n{word}[0] = 2 let z = {word} y = z[0] }}");
        let message = format!("memory y = 0\non start {{ send {word}(2) to me }}\non {word}({word}) {{ y = {word} }}");
        let timer = format!("memory y = 0\non start {{ start timer {word} in 1ms }}\non timer {word} {{ y = 2 }}");
        for script in [variable, function, local, message, timer] {
            assert!(memory(&*played(&script, "", "[nodes]\nnode = 1"), 0).contains(r#""y":2"#), "{script}");
        }
    }
}

#[test]
fn timers_with_different_arguments_run_apart() {
    let script = "memory rang = []\non timer ring(x) { rang += [x] }\non start {\n\
                  for x in 1..5 { start timer ring(x) in 50 - 10 * x }\nstop timer ring(2)\nstart timer ring(4) in 90ms }";
    assert_eq!(memory(&*played(script, "", ""), 0), r#"{"rang":[3,1,4]}"#);
}

#[test]
fn lists_are_sorted_by_a_field_or_a_function_and_clocks_have_bounds() {
    let script = "function down(x) { return -x }\nmemory a = sort([{k: 2, j: 0}, {k: 1, j: 1}], \"k\")[0].j\n\
                  memory b = sort([1, 3, 2], down)\nmemory c = clock(7ms)\nmemory d = hash(me) == hash(\"n1\") and hash(1) != hash(2)";
    let expected = r#"{"a":1,"b":[3,2,1],"c":{"earliest":-7,"latest":7},"d":true}"#;
    assert_eq!(memory(&*played(script, "", ""), 0), expected);
}

#[test]
fn print_shows_at_its_event_and_assert_stops_the_node() {
    let mut session = played("on start { print \"I am\", me; print(1, [2]) }", "", "");
    assert_eq!(session.hash(), played("on start { }", "", "").hash());
    session.seek(2);
    assert_eq!(script::printed(&*session, EventId(1)), ["I am n2", "1 [2]"]);
    let session = played("on start {\nassert me != nodes[2] }", "", "");
    let evidence = &session.violations()[0].evidence[0];
    assert_eq!(
        (evidence.node, evidence.text.as_str()),
        (NodeId(2), "line 2 of the script: `assert me != nodes[2]` fails")
    );
}

#[test]
fn a_request_needs_an_answer_unless_a_fault_excuses_it() {
    const ASKS: &str = "[[workload]]\nat = 'n1'\nevery = '300ms'\nops = [{ work = {} }]\n";
    let found = |script: &str, rest: &str| violated(&*played(script, "until = '4s'", &format!("{ASKS}{rest}")));
    assert_eq!(found("on request work() { }", ""), ["every-request-answered"]);
    assert!(found("promise no answers\non request work() { }", "").is_empty());
    assert!(found("promise answers within 5s\non request work() { }", "").is_empty());
    let outage = "[[timeline]]\nat = '100ms'\ncrash = 'n2'\n[[timeline]]\nat = '200ms'\nrestart = 'n2'";
    let first =
        |step| format!("memory kept = none\non request work() {{ if clock() > 0 {{ reply }} else {{ {step} }} }}");
    assert!(found(&first(""), outage).is_empty());
    assert_eq!(found(&first("kept = request"), outage), ["every-request-answered"]);
    let majority = format!("{outage}\n{}\n[nodes]\nnode = 3", outage.replace("n2", "n3"));
    assert!(found(&first("kept = request"), &majority).is_empty());
    assert_eq!(found(&format!("promise answers\n{}", first("kept = request")), &majority), ["every-request-answered"]);
}

#[test]
fn a_queue_that_moves_behind_a_forgotten_request_is_no_wait_for_ever() {
    let script = |answers: usize| {
        format!(
            "memory jobs = []\nmemory done = 0\non request forget() {{ }}
            on request job() {{ jobs += [request]; start timer work in 200ms }}
            on timer work {{
                if done < {answers} {{ reply to jobs[done] }}
                done += 1
                if done < 30 {{ start timer work in 200ms }} }}"
        )
    };
    let asks = |forgotten: &str| {
        format!(
            "[[timeline]]\nat = '1ms'\ncut = ['n1', 'n3']\n[[timeline]]\nat = '5ms'\nheal = true
            [[timeline]]\nat = '{forgotten}'\ninvoke = 'n3'\nop = {{ forget = {{}} }}
            [[timeline]]\nat = '50ms'\nevery = '1ms'\ntimes = 12\ninvoke = 'n1'\nop = {{ job = {{}} }}"
        )
    };
    let waiting = |answers, forgotten| {
        let session = played(&script(answers), "until = '6s'", &asks(forgotten));
        session.violations().iter().map(|it| (it.invariant, it.nodes())).collect::<Vec<_>>()
    };
    assert_eq!(waiting(12, "3ms"), []);
    assert_eq!(waiting(12, "55ms"), [], "the forgotten one is in the middle");
    assert_eq!(waiting(11, "3ms"), [("every-request-answered", vec![NodeId(0)])], "the queue stops");
    assert_eq!(waiting(12, "1500ms"), [("every-request-answered", vec![NodeId(2)])], "no fault excuses it");
}

#[test]
fn eventually_may_fail_until_its_deadline() {
    let found = |timer: &str| {
        let script = format!(
            "memory n = 0\non start {{ start timer t in 100ms }}\non timer t {{ n += 1; {timer} }}\n\
             eventually counted within 500ms {{ if nodes[0].n < 3 {{ fail \"is behind\" }} }}"
        );
        violated(&*played(&script, "", ""))
    };
    assert!(found("start timer t in 100ms").is_empty());
    assert_eq!(found("start timer t in 450ms"), ["counted"]);
    assert_eq!(found(""), ["counted"], "nothing is left to happen");
}

#[test]
fn eventually_waits_for_the_first_request() {
    let script = "memory done = false\non request go() { done = true; reply }\n\
                  eventually finishes { if not nodes[0].done { fail \"waits\" } }";
    let timeline = r#"timeline = [{ at = "10ms", invoke = "n1", op = { go = {} } }]"#;
    assert!(violated(&*played(script, timeline, "")).is_empty());
}

#[test]
fn a_declaration_does_not_replace_an_earlier_one() {
    for (first, second) in [
        ("promise answers within 1s", "promise no answers"),
        ("promise no answers", "promise answers"),
        ("promise answers within 1s", "promise answers within 5s"),
        ("ring id of 64", "ring id of 32"),
    ] {
        let said = refused(&format!("{first}\nmemory id = 1\n{second}"), "");
        assert!(said.contains("lines 1 and 3"), "{said}");
    }
    played("ring id of 64\nmemory id = 1\nring id of 64", "", "");
}

#[test]
fn a_setting_changes_the_deadline_of_answers() {
    let script = "setting limit = 1s\npromise answers within limit\non request go() { }";
    let within = |config| script::answers_within(played(script, "", config).scenario()).map(|span| span.to_string());
    assert_eq!(within("").as_deref(), Some("1s"));
    assert_eq!(within("[config]\nlimit = '10s'").as_deref(), Some("10s"));
}

#[test]
fn a_name_kind_before_an_assignment_declares_nothing() {
    let script = "memory last = 0\nmemory log = []\non start { let kind = 1\nlast = kind\nlog = [{term: 1}] }";
    assert!(memory(&*played(script, "", ""), 0).contains("term"));
}

#[test]
fn a_kind_cannot_take_the_name_of_all_peers() {
    assert!(refused("kind tracker { }\nkind peer = 3 { }", "").contains("`peers` means nodes of every kind"));
}

#[test]
fn a_message_of_a_node_to_itself_can_be_dropped() {
    let script = "memory got = 0\non start { send note() to me }\non note() { got += 1 }";
    let timeline = r#"timeline = [{ at = "0ms", drop = { from = "n1", to = "n1", nth = 0 } }]"#;
    let session = played(script, timeline, "");
    assert!(memory(&*session, 0).contains("\"got\":0") && memory(&*session, 1).contains("\"got\":1"));
}

#[test]
fn lines_and_branches_that_never_ran_are_named() {
    let script = "on start {\nif me not in nodes or (1 + number(me)) / 2 > 1 {\nlet a = 1\n} else if false {\nlet b = 1\n}\n}\n\
                  function check() { return true }\ninvariant fine { if not check() { fail \"no\" } }";
    let session = played(script, "", "");
    let ran: BTreeSet<u16> = session.trace().events().flat_map(|(event, _)| session.trace().path_of(event)).collect();
    let missed = script::design(session.scenario()).expect("it reads").never_ran(|step| ran.contains(&step));
    let missed: Vec<_> = missed.iter().map(|line| (line.row, line.text.as_str(), line.outcome)).collect();
    assert_eq!(missed, [(2, "me not in nodes", Some(true)), (5, "let b = 1", None)]);
}

/// Each reads one thing, which changes only late in the run.
#[test]
fn an_invariant_runs_again_when_anything_that_it_read_changes() {
    let rest = "[[timeline]]\nat = '200ms'\ninvoke = 'n1'\nop = { go = {} }\n[[timeline]]\nat = '300ms'\ncrash = 'n3'";
    for condition in [
        "nodes[1].x.y == 1",
        "len(nodes) == 4 and clock() > 0",
        "len(asked) > 0",
        "len(answered) > 0",
        "clock() > 50",
        "calm > 50",
        "late",
    ] {
        let script = format!(
            "memory x = {{y: 0}}\non start {{ start timer t in 100ms }}\non timer t {{ x.y = 1 }}\non request go() {{ reply }}\n\
             ghost late = false\ninvariant sets {{ late = clock() > 50 }}\ninvariant reads {{ if {condition} {{ fail \"changed\" }} }}"
        );
        assert_eq!(violated(&*played(&script, "", rest)), ["reads"], "{condition}");
    }
}

#[test]
fn a_ring_has_each_node_at_its_position() {
    let session = played("memory id = 8 - 2 * number(me)\nring id of 8", "", "[nodes]\nnode = 2");
    let netsplit_run::session::Recorded::Run(recording) = session.recorded() else { panic!("it is a run") };
    assert_eq!(recording.world().ring().expect("it has a ring").nodes, [(32_768, NodeId(1)), (49_152, NodeId(0))]);
}

/// n1 counts to three, and then begins anew.
const COUNTING: &str = "memory count = 0
on start { if me == nodes[0] { start timer tick in 10ms } }
on timer tick { count = (count + 1) % 4; if count > 0 { start timer tick in 10ms } }";

fn seen(session: &dyn Session) -> Vec<(&'static str, u32)> {
    sometimes::seen(session).into_iter().map(|(name, event)| (name, event.0)).collect()
}

#[test]
fn a_sometimes_sees_a_state_of_one_event_and_changes_nothing_in_the_run() {
    let conditions = "sometimes two { any(node in nodes: node.count == 2) }
        sometimes four { any(node in nodes: node.count == 4) }
        sometimes remembered { most == 3 and nodes[0].count == 0 }
        sometimes alone { len(nodes) < 2 }";
    let rest = format!("{COUNTING}\nghost most = 0\ninvariant remember {{ most = max(most, nodes[0].count) }}");
    let plain = played(&rest, "", "[nodes]\nnode = 2");
    let watched = played(&format!("{conditions}\n{rest}"), "", "[nodes]\nnode = 2");
    // The nodes start one after the other, which is no moment at which one is alone.
    assert_eq!(seen(&*watched), [("two", 3), ("remembered", 5)]);
    assert_eq!((watched.hash(), violated(&*watched)), (plain.hash(), vec![]));
    assert_eq!(watched.about().lines.len(), plain.about().lines.len());
}

#[test]
fn a_crash_makes_a_sometimes_neither_true_nor_a_mistake() {
    let crash = "[[timeline]]\nat = '1ms'\ncrash = 's1'";
    let shop = "kind shop { disk orders = [] }\nkind client { }";
    for (condition, is_seen) in
        [("shop.orders + [1] == [1, 1]", false), ("shop.orders != []", false), ("not shop.up", true)]
    {
        let down = played(&format!("{shop}\nsometimes sold {{ {condition} }}"), "", crash);
        assert_eq!((!seen(&*down).is_empty(), violated(&*down)), (is_seen, vec![]), "{condition}");
    }
    for condition in ["shop.orders > 1 + none", "len(shop.orders)", "shop.ordres == none"] {
        let session = played(&format!("{shop}\nsometimes sold {{ {condition} }}"), "", "");
        assert_eq!((seen(&*session), violated(&*session)), (vec![], vec!["no-mistakes"]), "{condition}");
    }
}

#[test]
fn a_wrong_sometimes_or_list_of_values_is_refused_with_what_to_write() {
    for (script, advice) in [
        ("sometimes a { }", "one condition"),
        ("sometimes a { for node in nodes { return true } }", "one condition"),
        ("sometimes a within 1s { true }", "one condition"),
        ("sometimes a { true }\nsometimes a { false }", "twice"),
        ("memory x = 0\nsometimes a { x > 0 }", "write `node.x`"),
        ("on request pay(token in 3..1) { }", "write a range"),
        ("on request pay(token in []) { }", "write a range"),
        ("on pay(token in 1..3) { }", "only the parameters of a request"),
        ("kind a { on request pay(x in 1..2) { } }\nkind b { on request pay(x in 1..3) { } }", "the same values"),
    ] {
        assert!(refused(script, "").contains(advice), "{script}: {}", refused(script, ""));
    }
    assert!(refused("", "[config]\nexam = 'sometimes a { true }'").contains("an exam cannot have"));
}

#[test]
fn an_exam_replaces_the_models_of_a_script_but_not_its_causal_convergence() {
    let models = |script: &str, exam: &str| {
        let scenario = file::parse(&text(script, "", &format!("[config]\nexam = '{exam}'"))).unwrap();
        script::promised_models(&scenario).into_iter().map(|level| level.name()).collect::<Vec<_>>()
    };
    let both = "promise monotonic_reads\npromise causal_convergence";
    assert_eq!(models(both, "promise convergent"), ["convergent", "causal-convergence"]);
    assert_eq!(models("promise causal", "promise causal_convergence"), ["causal", "causal-convergence"]);
}
