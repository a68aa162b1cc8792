//! What scripts mean.

use crate::lab::{Lab, result};
use netsplit_script::Value;
use netsplit_sim::{Intervention, NodeId, Time};

#[test]
fn signs_bind_as_in_mathematics() {
    for (expression, value) in [
        ("1 + 2 * 3 - 4", "3"),
        ("(1 + 2) * 3", "9"),
        ("-7 / 2", "-4"),
        ("-7 % 5", "3"),
        ("1 < 2 and not 2 < 1", "true"),
        ("false or 1 + 1 == 2", "true"),
        ("2 in [1, 2] and not (3 in [1, 2])", "true"),
        ("3 not in [1, 2] and not 1 + 1 not in {2}", "true"),
        ("\"a\" + 1 + none", "a1none"),
        ("[1, 2] + [3]", "[1, 2, 3]"),
        ("[1, 2, 1] - [1]", "[2]"),
        ("{1, 2} + {2, 3}", "{1: true, 2: true, 3: true}"),
        ("{a: 1, [1 + 1]: 2, \"c d\": 3}", "{2: 2, a: 1, c d: 3}"),
        ("[5, 6, 7][-1]", "7"),
        ("[5, 6, 7][1..]", "[6, 7]"),
        ("[5, 6, 7][..-1]", "[5, 6]"),
        ("{a: {b: 5}}.a.b", "5"),
        ("{a: 1}.b", "none"),
        ("[all(x in [1, 2]: x > 0), all(x in [1, 2]: x > 1), all(x in []: false)]", "[true, false, true]"),
        ("[any(x in [1, 0]: 1 / x == 1), any(k in {a: 1}: k == 1), any(x in {}: true)]", "[true, false, false]"),
        ("count(a in 0..5: count(b in 0..a: b % 2 == 0) == 2)", "2"),
        ("2s + 5ms", "2005"),
        ("len(nodes) + len(peers)", "5"),
        ("max(3, 9, 4) - min([3, 9, 4])", "6"),
        ("sort([3, 1, 2])", "[1, 2, 3]"),
        ("find(nodes, me)", "0"),
        ("number(\" 12 \") + number(me)", "13"),
        ("values({a: 1, b: 2})", "[1, 2]"),
        ("me == nodes[0] and me < nodes[1]", "true"),
    ] {
        assert_eq!(result(&format!("result = {expression}")), value, "{expression}");
    }
}

#[test]
fn the_quantifiers_take_no_name_from_a_script() {
    assert_eq!(result("let all = [1, 2]; let count = count(any in all: any > 1); result = count"), "1");
}

#[test]
fn a_length_or_a_short_slice_does_not_cost_the_whole_list() {
    let fill = "let log = []; for i in 0..2000 { log += [{term: i, value: i}] }";
    assert_eq!(result(&format!("{fill}\nresult = count(i in 0..2000: len(log[i..i + 1]) < len(log))")), "2000");
}

#[test]
fn steps_do_what_they_say() {
    let sum = "let sum = 0\nfor i in 0..5 { if i == 3 { continue }\nsum += i }\nresult = sum";
    assert_eq!(result(sum), "7");
    assert_eq!(result("let n = 1; while true { n = n * 2; if n > 100 { break } }\nresult = n"), "128");
    assert_eq!(
        result("result = {}\nresult.log = []\nresult.log += [{term: 1}]\nresult.log[0].term = 5"),
        "{log: [{term: 5}]}"
    );
    assert_eq!(result("let all = \"\"\nfor key in {b: 1, a: 2} { all += key }\nresult = all"), "ab");
    assert_eq!(result("result = {}\nresult.a += 1\nresult.a += 1\nresult.b += [3]"), "{a: 2, b: [3]}");
    assert_eq!(result("result = 0\nfor key, value in {a: 2, b: 3} { result += value }"), "5");
    assert_eq!(result("result = random([7, 7])"), "7");
    assert_eq!(result("if 1 > 2 { result = 1 } else if 2 > 1 { result = 2 } else { result = 3 }"), "2");
}

#[test]
fn functions_have_their_own_names() {
    let script = "memory result = 0
        function power(base, exponent) {
            if exponent == 0 { return 1 }
            let rest = power(base, exponent - 1)
            return base * rest
        }
        on start { let base = 3
            result = power(2, 10) + base }";
    assert_eq!(Lab::new(script, 1).play(1).value(0, "result"), "1027");
}

const RUMOUR: &str = "disk heard = none
memory from_whom = none
on request tell(what) {
    heard = what
    send rumour(what) to peers
    reply heard
}
on rumour(what) from friend {
    if heard == none {
        heard = what
        from_whom = friend
        send rumour(what) to peers
    }
}
on request ask() { start timer later in 5..10 reply }
on timer later { heard = \"later\" }";

#[test]
fn messages_timers_and_requests_arrive() {
    let mut lab = Lab::new(RUMOUR, 4);
    lab.ask(1, r#"{"tell": {"what": "x"}}"#).play(200);
    assert_eq!(lab.value(3, "heard"), "x");
    assert_eq!(lab.value(0, "from_whom"), "n2");
    assert_eq!(lab.answers().len(), 1);
    lab.ask(3, r#"{"ask": {}}"#).play(20);
    assert_eq!(lab.value(3, "heard"), "later");
    lab.ask(3, r#"{"tell": {"whom": "x"}}"#).ask(3, r#"{"dance": {}}"#);
    let unsupported = |answer: &&_| **answer == netsplit_script::Answer::Unsupported;
    assert_eq!(lab.answers().iter().filter(unsupported).count(), 2);
}

#[test]
fn a_crash_leaves_what_is_on_the_disk() {
    let mut lab = Lab::new(RUMOUR, 4);
    lab.ask(1, r#"{"tell": {"what": "x"}}"#).play(200);
    lab.0.intervene(Intervention::crash(NodeId(0).into()));
    lab.0.intervene(Intervention::Restart(NodeId(0).into()));
    assert_eq!((lab.value(0, "heard"), lab.value(0, "from_whom")), ("x".into(), "none".into()));
}

/// Stepping back and playing again comes to the same, random draws and all.
#[test]
fn a_run_can_be_played_again() {
    let script = "memory sum = 0
        on start { start timer tick in 1..9 }
        on timer tick { sum += random(100)
            send hello(sum) to peers
            start timer tick in 1..9 }
        on hello(theirs) { sum += theirs % 7 }";
    let mut lab = Lab::new(script, 3);
    lab.play(300);
    let (hash, sum) = (lab.0.world().hash(), lab.value(0, "sum"));
    lab.0.seek_time(Time::ZERO);
    lab.play(300);
    assert_eq!((lab.0.world().hash(), lab.value(0, "sum")), (hash, sum));
}

#[test]
fn a_run_says_which_lines_ran() {
    let mut lab = Lab::new(RUMOUR, 2);
    lab.ask(1, r#"{"tell": {"what": "x"}}"#);
    let trace = lab.0.trace();
    let event = netsplit_sim::EventId(trace.len() - 1);
    let program = netsplit_script::read(RUMOUR).expect("it is right");
    let rows: Vec<_> = trace.lines_of(event).map(|line| program.lines[usize::from(line)].row).collect();
    assert_eq!(rows, [3, 4, 5]);
    assert_eq!(Value::default(), Value::None);
}

#[test]
fn a_role_is_told_only_where_it_is_taken() {
    let script = r#"memory role = "follower" memory n = 0
        on start {
            if me == nodes[0] { role = "coordinator" } else if me == nodes[1] { role = "backup" } else { n = 1 }
            if n == 0 {
                role = role } n += 1
        }"#;
    let program = netsplit_script::read(script).expect("it is right");
    let mut lab = Lab::new(script, 3);
    let trace = lab.play(1).0.trace();
    let told = |event| {
        let lines = trace.lines_of(netsplit_sim::EventId(event));
        lines.map(|line| program.lines[usize::from(line)].says.en.as_str()).collect::<String>()
    };
    assert_eq!([told(0), told(1), told(2)], ["{node} is coordinator", "{node} is backup", ""]);
}

#[test]
fn names_can_have_combining_marks() {
    for name in ["संख्या", "จำนวนที่", "ne\u{301}"] {
        assert_eq!(result(&format!("let {name} = 4\nresult = {name}")), "4");
    }
}

#[test]
fn default_replaces_none_and_nothing_else() {
    for (expression, value) in [
        ("default({a: 1}.b, 5) + 1", "6"),
        ("default(0, 5)", "0"),
        ("default(false, true)", "false"),
        ("default([], 1 / 0)", "[]"),
        ("default(none, default(none, 2))", "2"),
    ] {
        assert_eq!(result(&format!("result = {expression}")), value, "{expression}");
    }
    let own = "memory result = 0 function default(a, b) { return b } on start { result = default(1, 2) }";
    assert_eq!(Lab::new(own, 1).play(1).value(0, "result"), "2");
}
