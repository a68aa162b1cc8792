//! What is wrong with a script is said at its place, before the run if it can be, and else in the run.

use crate::lab::Lab;
use netsplit_script::{read, warnings};

/// The place and the words of each mistake in a script.
fn mistakes(script: &str) -> Vec<(String, String)> {
    let all = read(script).expect_err("something is wrong with it");
    all.iter().map(|one| (script[one.span.start as usize..one.span.end as usize].to_owned(), one.to_string())).collect()
}

#[test]
fn names_that_nothing_has_are_found_before_the_run() {
    for (script, place, words) in [
        ("disk term = 0 on start { trem += 1 }", "trem", "there is no variable `trem`: did you mean `term`?"),
        (
            "on start { x = 1 }",
            "x",
            "there is no variable `x` (for a new one, write `let x = ...` here, or `memory x = ...` at the top)",
        ),
        ("on start { send 问候（1） to peers } on 问候(数) { }", "（", "`（` means nothing here: write `(`"),
        ("on start { send 问候(1) to peers }\non 问候（数） { }", "（", "`（` means nothing here: write `(`"),
        ("on start ｛ ｝", "｛", "`｛` means nothing here: write `{`"),
        ("on vote() {} on start { send hello() to me }", "hello", "no node handles `hello`: add `on hello(...) { }`"),
        (
            "on start {\nif 3 > len(nodes) // 2 {\n}\n}",
            "//",
            "`//` begins a comment, so the rest of this line is ignored: write `/` to divide",
        ),
        ("on vote(t) {} on start { send vot(1) to peers }", "vot", "there is no message `vot`: did you mean `vote`?"),
        ("on start { send hello() to peers }", "hello", "no node handles `hello`: add `on hello(...) { }`"),
        ("on start { start timer t in 5 }", "t", "no node handles `t`: add `on timer t { }`"),
        ("on vote(t) {} on start { send vote() to peers }", "vote", "`vote` takes 1 values, and is given 0"),
        ("on start { let x = lenn(nodes) }", "lenn", "there is no function `lenn`: did you mean `len`?"),
        ("disk a = 0 memory a = 0", "a", "`a` is there twice"),
        ("disk from = 0", "from", "`from` is a word of the language: choose another name"),
        ("on request get() { reply 1 }", "get", "write get(key): by these names Netsplit judges what a store answers"),
        ("on start { reply 5 }", "}", "say whom: `reply ... to REQUEST`, with a request that was kept"),
        ("on start { let x = request }", "request", "`request` is known only in the handler of a request"),
        ("on start { break }", "break", "there is no loop around this `break`"),
        (
            "disk t = 0 invariant x { if t > 0 { fail 1 } }",
            "t",
            "each node has its own `t`: write `node.t` for the one you mean, as in `for node in nodes`",
        ),
        ("invariant x { send y() to nodes }", "send", "an invariant only looks: it cannot send anything"),
        ("on start { let x = \"open }", "\"open }", "this text has no closing quote"),
        ("on start { let x = 5 5 }", "5", "expected a step, such as `x = 1`, `if`, `send` or `}`, found `5`"),
        ("on start { ", "{", "this `{` is never closed"),
        ("on a() { if true {\n}\non b() {\n}", "{", "this `{` is never closed"),
        ("disk term = 0 on vote(term) { }", "term", "there is a variable `term` already: choose another name"),
        ("on start { let x = 1 let x = 2 }", "x", "there is a variable `x` already: choose another name"),
        ("on start { if 1 > 2 && true { } }", "&", "`&` means nothing here: write `and`"),
        ("on start { let x = null }", "null", "`null` means nothing here: write `none`"),
        (
            "memory l = [] on start { l.push(1) }",
            "(",
            "values have no functions of their own: write `list += [x]`, `len(list)`",
        ),
        ("memory n = 0 on start { n++ }", "+", "write `n += 1`"),
        ("on start { for (i in nodes) { } }", "(", "write `for x in list { }` or `for i in 0..5 { }`"),
        ("memory n = 0 on start { if n = 1 { } }", "=", "`=` sets a variable: write `==` to compare"),
        ("memory n = 0.5", "5", "there are only whole numbers: write a time as `100ms`"),
        ("let x = 1", "let", "outside of handlers a variable begins with `memory` or `disk`"),
        (
            "x = 1",
            "x",
            "expected a declaration: disk, memory, show, on, function, invariant, ghost, promise, eventually, sometimes, kind, setting or bug, found `x`",
        ),
    ] {
        let found = mistakes(script);
        assert_eq!(found[0], (place.to_owned(), words.to_owned()), "{script}");
    }
}

#[test]
fn every_mistake_is_reported_and_none_twice() {
    let script = "disk a = b\non start { c = 1 }\non timer t { a = 1 }\nfunction f( { }\n";
    let places: Vec<_> = mistakes(script).into_iter().map(|(place, _)| place).collect();
    assert_eq!(places, ["b", "c", "{"]);
    assert!(mistakes(&"(".repeat(40_000))[0].1.contains("bytes"));
    assert!(mistakes(&format!("disk x = {}", "(".repeat(20_000)))[0].1.contains("nested too deeply"));
}

/// What goes wrong at a node that runs these steps.
fn goes_wrong(steps: &str) -> (String, String) {
    let script = format!("function again(n) {{ return again(n + 1) }}\nmemory x = 0\non start {{ {steps} }}");
    Lab::new(&script, 2).play(1).mistake(&script).expect("it goes wrong")
}

#[test]
fn what_makes_no_sense_is_said_where_it_happens() {
    for (steps, place, words) in [
        ("x = 1 + none", "1 + none", "`+` does not work with a number and none"),
        ("x = 1 < \"a\"", "1 < \"a\"", "`<` does not work with a number and a text"),
        ("if x { }", "x", "this must be true or false, and is a number"),
        ("x = 5 / 0", "5 / 0", "nothing can be divided by 0"),
        ("x = 9223372036854775807 + 1", "9223372036854775807 + 1", "this number becomes too large"),
        ("x = [1]\nx[3] = 1", "x[3]", "the list has no place 3: it has 1 items"),
        (
            "start timer t in 5..1 } on timer t {",
            "start timer t in 5..1",
            "a timer takes from 1 ms to an hour, the shorter time first: not 5 to 1 ms",
        ),
        ("x = peers[0].x", "peers[0].x", "a node does not know what others know: only invariants do"),
    ] {
        assert_eq!(goes_wrong(steps), (place.to_owned(), words.to_owned()), "{steps}");
    }
}

/// Each of these would run for ever or take all memory.
#[test]
fn nothing_runs_away() {
    for (steps, words) in [
        ("while true { x += 1 }", "takes too long"),
        ("x = again(1)", "too deeply"),
        ("x = [1] while true { x += x }", "too large"),
        ("x = \"ab\" while true { x += x }", "too large"),
        ("x = [1] while true { x = [x, x] }", "too large"),
        ("x = [1] while true { x = [x] }", "within each other"),
        ("x = {} while true { x = {a: x} }", "within each other"),
        ("x = {} let i = 0 while true { i += 1 x[i] = x }", "too large"),
        ("for i in 0..100000 { send spam(i) to peers } } on spam(i) {", "messages at most"),
        ("let y = [1] for i in 0..15 { y += y } while true { let z = y y += [1] }", "too l"),
    ] {
        let (_, said) = goes_wrong(steps);
        assert!(said.contains(words), "{steps}: {said}");
    }
}

/// A node that went wrong does nothing until it starts again.
#[test]
fn a_mistake_stops_its_node_alone() {
    let script = "disk n = 0 on start { n += 1 } on request go() { n = n / 0 }";
    let mut lab = Lab::new(script, 2);
    lab.play(1).ask(0, r#"{"go": {}}"#).play(1);
    assert_eq!(lab.mistake(script).map(|(place, _)| place).as_deref(), Some("n / 0"));
    assert_eq!(lab.value(1, "n"), "1");
    lab.0.intervene(netsplit_sim::Intervention::crash(netsplit_sim::NodeId(0).into()));
    lab.0.intervene(netsplit_sim::Intervention::Restart(netsplit_sim::NodeId(0).into()));
    assert_eq!(lab.value(0, "n"), "2");
}

#[test]
fn a_comment_that_was_meant_to_divide_gets_a_warning() {
    for (value, count) in [
        ("len(nodes) // 2 + 1", 1),
        ("10//2", 1),
        ("[4][0] // 2 // the half", 1),
        ("10 // len(nodes)", 1),
        ("10 // (1 + 1)", 1),
        ("3 // 3 retries", 0),
        ("150 // 150ms", 0),
        ("1 // 1. the first step", 0),
        ("1 // the first", 0),
        ("1\n// 2", 0),
        ("\"a // 2\"", 0),
    ] {
        let script = format!("memory x = {value}");
        assert!(read(&script).is_ok(), "{value}");
        assert_eq!(warnings(&script).len(), count, "{value}");
    }
}

#[test]
fn a_condition_alone_is_no_invariant() {
    for body in ["all(n in nodes: false)", "return not any(n in nodes: true)", "return count(n in nodes: true) < 2"] {
        let mistakes = read(&format!("invariant i {{ {body} }}")).unwrap_err();
        assert!(mistakes[0].to_string().starts_with("nothing uses this result"), "{body}");
    }
    // Stored scripts may have these, so they still run.
    for (body, count) in
        [("ok()", 1), ("let x = {} return x", 1), ("", 0), ("seen += 1", 0), ("if ok() { } else { fail 1 }", 0)]
    {
        for head in ["invariant i", "eventually i within 1s"] {
            let script =
                format!("ghost seen = 0\n{head} {{ {body} }}\nfunction ok() {{ return all(n in nodes: false) }}");
            assert!(read(&script).is_ok(), "{script}");
            assert_eq!(warnings(&script).len(), count, "{script}");
        }
    }
}
