//! The warning of a field that a check reads and nothing writes.

use netsplit_script::{read, warnings};

/// The fields that are warned of, if an invariant reads `value` at each node `n`.
fn warned(script: &str, value: &str) -> Vec<String> {
    let script = format!("{script}\ninvariant fine {{ for n in nodes {{ if {value} == 1 {{ fail \"is wrong\" }} }} }}");
    read(&script).unwrap_or_else(|mistakes| panic!("{script}: {mistakes:?}"));
    warnings(&script).iter().map(|it| script[it.span.start as usize..it.span.end as usize].to_owned()).collect()
}

#[test]
fn a_field_that_nothing_writes_is_warned_of() {
    for (script, value, field) in [
        ("disk vote = {round: 1}", "n.vote.ruond", "ruond"),
        ("disk vote = {round: 1}", "durable(n.vote).ruond.low", "ruond"),
        ("disk round = 0  disk log = []  on start { log += [{r: round}] }", "n.log[0].round", "round"),
        ("disk by = {}  on request set(k) { by[k] = {size: 1} }", "n.by.x.sise", "sise"),
        ("disk vote = {round: 1}  function of(it) { return it.ruond }", "of(n.vote)", "ruond"),
        ("on request pay(sum) { reply {left: sum} }", "answered[0].answer.lfet", "lfet"),
        ("on request pay(sum) { reply }", "asked[0].amount", "amount"),
        ("disk vote = {round: 1}  on start { assert vote.ruond == none }", "0", "ruond"),
    ] {
        assert_eq!(warned(script, value), [field], "{script}");
    }
    let misspelt = warnings("disk vote = {round: 1}  on start { assert vote.ruond == none }");
    assert!(misspelt[0].to_string().ends_with("did you mean `round`?"));
}

#[test]
fn a_field_that_may_be_written_is_not() {
    for writer in [
        "on start { it.x = 1 }",
        "on start { it += {\"x\"} }",
        "on request put(key, value) { it[key] = value }",
        "on start { send tell([{x: 1}]) to peers }  on tell(all) { for one in all { it = one } }",
        "on start { start timer later({x: 1}) in 1s }  on timer later(one) { it = one }",
        "on start { let a = 0  let b = 0  while true { it = a  a = b  b = {x: 1} } }",
        "on start { it = ([0] + [{x: 1}])[1] }",
        "on start { let all = [0]  all[len(it)] = {x: 1}  it = max(all) }",
        "on start { it = [[[[[[[[{x: 1}]]]]]]]][0][0][0][0][0][0][0][0] }",
        "function f(a, b, c) { it = a  f(b, c, {x: 1}) }  on start { f(0, 0, 0) }",
    ] {
        assert!(warned(&format!("disk it = {{}}  {writer}"), "n.it.x").is_empty(), "{writer}");
    }
    assert!(warned("", "n.log[0].term + asked[0].amount").is_empty(), "an exam reads another script");
}

#[test]
fn a_script_that_is_too_much_work_gets_no_warning() {
    let calls: String = (0..30).map(|n| format!("function f{n}() {{ f{0}()  f{0}() }}\n", n + 1)).collect();
    let script = format!("disk it = {{}}  {calls}  function f30() {{ }}  on start {{ f0()  it.x = 1 }}");
    assert!(warned(&script, "n.it.x").is_empty());
}
