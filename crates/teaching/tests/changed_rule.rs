//! The scripts whose rules a reader can change.

use netsplit_analysis::Conclusion;
use netsplit_run::script::{design, with_other_script};
use netsplit_run::{Scenario, gallery, open_unhashed};
use netsplit_script::{Changed, appendix_line};
use netsplit_sim::{Span, Time};
use netsplit_teaching::changed_rule::{original, protocol_title};
use std::collections::BTreeSet;

#[test]
fn ten_protocols_lead_to_a_script_that_leads_back_to_itself_and_folds_no_rule() {
    let mut titles = BTreeSet::new();
    for scenario in gallery::entries().map(|entry| entry.scenario().unwrap()) {
        let (name, title) = (&scenario.name, protocol_title(&scenario));
        assert_eq!(original(&scenario).is_some(), title.is_some(), "{name}");
        let Some(unchanged) = original(&scenario) else { continue };
        let script = unchanged.script().unwrap();
        assert!(unchanged.bugs.is_empty(), "{name}");
        assert_eq!(original(&unchanged.clone().with_script("")).as_ref(), Some(&unchanged), "{name}");
        assert_eq!(protocol_title(&unchanged), title, "{name}");
        let mut folded = script.lines().skip(appendix_line(script).unwrap() as usize - 1);
        assert_eq!(folded.find(|line| line.trim_start().starts_with("on ")), None, "{name}");
        titles.insert(title.unwrap().en);
    }
    assert_eq!(titles.len(), 10);
}

#[test]
fn an_edit_changes_nothing_or_rules_or_checks() {
    let script = "promise linearizable\non start { print 1 }\n\n// Checks\n\ninvariant one {\n    let x = 2\n}\n";
    assert_eq!(appendix_line(script), Some(4));
    for (from, to, changed) in [
        ("print 1 }", "print 1   } // why\n", Some(Changed::Nothing)),
        ("print 1", "print 3", None),
        ("print 1", "prnt 1", None),
        ("2\n}", "2\n}\non more() { }", None),
        ("x = 2", "x = 3", Some(Changed::Checks)),
        ("2\n}", "2\n}\ninvariant two { }", Some(Changed::Checks)),
        ("promise", "// promise", Some(Changed::Checks)),
        ("on start", "promise no answers\non start", Some(Changed::Checks)),
    ] {
        let text = script.replace(from, to);
        assert_eq!(Changed::between(script, &text), changed.unwrap_or(Changed::Rules(text.clone())), "{to}");
    }
}

/// One scenario for each of the ten scripts.
fn originals() -> Vec<Scenario> {
    let mut all: Vec<Scenario> = Vec::new();
    for scenario in gallery::entries().filter_map(|entry| original(&entry.scenario().unwrap())) {
        if all.iter().all(|known| known.script() != scenario.script()) {
            all.push(scenario);
        }
    }
    all
}

/// The script with another word in place of a name, in so many of its lines.
fn renamed(script: &str, name: &str, lines: usize) -> String {
    let is_letter = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    let line = |(row, line): (usize, &str)| {
        let words = line.split_inclusive(|letter| !is_letter(letter)).map(|piece| match piece.strip_prefix(name) {
            Some(rest) if row < lines && !rest.starts_with(is_letter) => format!("renamed{rest}"),
            _ => piece.to_owned(),
        });
        String::from_iter(words) + "\n"
    };
    script.lines().enumerate().map(line).collect()
}

/// The verdict on the first second of a scenario with another script.
fn verdict(scenario: &Scenario, script: &str) -> String {
    let mut session = open_unhashed(with_other_script(scenario, script).unwrap()).unwrap();
    let until = scenario.until.min(Time::ZERO + Span::secs(1));
    session.advance(until, u32::MAX);
    Conclusion::until(&*session, until).to_string()
}

#[test]
fn the_checks_of_all_ten_follow_each_variable_to_a_new_name_and_into_memory() {
    for scenario in originals() {
        let (script, name) = (scenario.script().unwrap(), &scenario.name);
        let rules = appendix_line(script).unwrap() as usize - 1;
        let program = &design(&scenario).unwrap();
        let mut edits = Vec::new();
        for variable in program.disk.names.iter().chain(program.memory.names) {
            // Some are also a role or a kind of node, and renaming them in the same breath is another change.
            let renamed = |lines| renamed(script, variable, lines).replace("\"renamed\"", &format!("\"{variable}\""));
            edits.push((variable, [renamed(rules), renamed(usize::MAX)]));
        }
        for (variable, [in_rules, everywhere]) in edits {
            let Changed::Rules(fitted) = Changed::between(script, &in_rules) else {
                panic!("{name}: {variable}: {:?}", Changed::between(script, &in_rules))
            };
            assert!(
                verdict(&scenario, &fitted).starts_with("all holds"),
                "{name}: {variable}: {}",
                verdict(&scenario, &fitted)
            );
            assert!(!fitted.contains(&format!("node.{variable} ")), "{name}: {variable}");
            // A find's script comes back into the editor.
            assert_eq!(Changed::between(script, &fitted), Changed::Rules(fitted.clone()), "{name}: {variable}");
            assert!(matches!(Changed::between(script, &everywhere), Changed::Rules(_)), "{name}: {variable}");
        }
        for variable in program.disk.names {
            let moved = script.replace(&format!("disk {variable} "), &format!("memory {variable} "));
            let Changed::Rules(fitted) = Changed::between(script, &moved) else { panic!("{name}: {variable}") };
            assert!(verdict(&scenario, &fitted).starts_with("all holds"), "{name}: {variable}");
        }
    }
}

#[test]
fn an_edit_that_takes_away_what_a_check_reads_is_not_searched() {
    for (name, edits, lost) in [
        ("script/textbook-2pc", &[("on Vote(ok)", "on Vote(yea)"), ("not ok {", "not yea {")][..], "`ok`"),
        ("script/textbook-2pc", &[("Decision(", "Verdict(")], "`Decision`"),
        ("script/textbook-2pc", &[("\"committed\"", "\"done\"")], "`\"committed\"`"),
        ("script/textbook-raft", &[("{term: currentTerm, value", "{epoch: currentTerm, value")], "`term`"),
        ("script/textbook-raft", &[("on start {", "function default(a, b) { return b }\non start {")], "`default`"),
        // The count of a state machine's entries is not its list under another name.
        ("script/textbook-raft", &[("memory applied = []", "memory done = 0"), (APPLY, "done = index")], "`applied`"),
        ("cache/calm", &[("on request put(", "on request write(")], "`\"put\"`"),
        ("script/textbook-paxos", &[("propose(value", "propose(wish"), ("own = value", "own = wish")], "`value`"),
    ] {
        let scenario = original(&gallery::find(name).unwrap()).unwrap();
        let script = scenario.script().unwrap();
        let start = script.split_inclusive('\n').take(appendix_line(script).unwrap() as usize - 1).map(str::len).sum();
        let (rules, appendix) = script.split_at(start);
        let text = edits.iter().fold(rules.to_owned(), |rules, (old, new)| rules.replace(old, new)) + appendix;
        let changed = Changed::between(script, &text);
        assert!(matches!(&changed, Changed::Blinds(why) if why.en.contains(lost)), "{lost}");
    }
}

const APPLY: &str = "while len(applied) < commitIndex { applied += [log[len(applied)]] }";

#[test]
fn a_run_whose_check_asks_what_is_durable_of_a_memory_variable_does_not_pass() {
    let scenario = Scenario { expect: Vec::new(), ..gallery::find("script/textbook-2pc").unwrap() };
    let forgets = scenario.script().unwrap().replace("disk state = \"working\"", "memory state = \"working\"");
    let said = verdict(&scenario, &forgets);
    assert!(
        said.starts_with("unknown") && said.ends_with("`state` is a `memory` variable, so nothing of it is durable"),
        "{said}"
    );

    // Only the other kind has its variable of this name in memory.
    let kinds = "kind a { disk x = 0 }\nkind b { memory x = 0 }\ninvariant i { if durable(a.x) == 1 { fail 1 } }";
    assert_eq!(verdict(&scenario, kinds), "all holds");
    assert!(verdict(&scenario, &kinds.replace("a.x", "b.x")).starts_with("unknown"));
}
