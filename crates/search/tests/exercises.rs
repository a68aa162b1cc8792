//! The exercises for people who write protocols, and their grader.

use netsplit_run::script::with_other_script;
use netsplit_run::{Scenario, Verdict, file, gallery, link, open_link};
use netsplit_search::grade::{BATCHES, Difference, Exercise, Failure, Grading};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// So many batches of each level are played: a quarter of a grade.
const SAMPLE: usize = 2;

/// The exercises, each with its solution.
fn exercises() -> Vec<(Exercise, String)> {
    let solutions = Path::new(env!("CARGO_MANIFEST_DIR")).join("../script/src/script/solutions");
    let all = gallery::entries().filter_map(|entry| {
        let exercise = Exercise::new(entry.scenario().expect("the gallery is right"))?;
        let solution = fs::read_to_string(solutions.join(entry.name).with_extension("script")).expect("a solution");
        Some((exercise, solution))
    });
    all.collect()
}

/// The first batch of the sample that a script does not pass.
fn failing_batch(exercise: &Exercise, script: &str) -> Option<usize> {
    let solution = exercise.solution(script).expect("it plays");
    (0..exercise.batches()).filter(|batch| batch % BATCHES < SAMPLE).find(|batch| solution.play(*batch).is_some())
}

/// Gives `check` each exercise with each of its `wrong` or `right` solutions in `solutions/`, and that one's heading.
fn for_each_solution(verdict: &str, least: usize, check: impl Fn(&Exercise, &str, &str) + Sync) {
    std::thread::scope(|scope| {
        for (exercise, _) in exercises() {
            let check = &check;
            scope.spawn(move || {
                let name = exercise.scenario().name.replace("script/", "solutions/");
                let text = fs::read_to_string(
                    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join(&name).with_extension("txt"),
                );
                let text = text.expect("every exercise has solutions");
                let all = text.split("=== ").filter(|it| it.starts_with(verdict)).filter_map(|it| it.split_once('\n'));
                assert!(all.clone().count() >= least, "{name} needs {least} {verdict} solutions");
                all.for_each(|(heading, script)| check(&exercise, script, &format!("{name}, {heading}")));
            });
        }
    });
}

/// Why a script fails the first batch of an exercise.
fn first_failure(exercise: &Exercise, script: &str) -> Option<String> {
    let solution = exercise.solution(script).expect("it plays");
    solution.play(0).map(|finding| solution.explain(finding).reason)
}

fn parsed(text: &str) -> Exercise {
    Exercise::new(file::parse(text).expect("it is right")).expect("it has levels")
}

/// An exercise whose exam declares no requests. `balance` has no workload, and `{n}` is an amount and a label.
const PAYMENTS: &str = r#"
until = "400ms"
nodes = { node = 2 }
protocol.script = '''
disk left = {savings: 100}
on request pay(amount, account, label) { left[account] -= amount  reply }
on request balance() { reply left }
'''
config.exam = "level"
expect = [{ answered = 4 }]
[[workload]]
at = "n1"
every = "100ms"
ops = [{ pay = { amount = "{n}", account = "savings", label = "{n}" } }]
"#;

fn broadcast() -> Exercise {
    Exercise::new(gallery::find("script/broadcast").expect("it is there")).expect("it has levels")
}

/// The broadcast exercise with a change in its file.
fn changed(from: &str, to: &str) -> Exercise {
    let text = file::print(broadcast().scenario());
    assert!(text.contains(from), "{from}");
    Exercise::new(file::parse(&text.replacen(from, to, 1)).expect("it is right")).expect("it has levels")
}

/// Why the first version of an exercise fails at its third level.
fn failure(exercise: &Exercise) -> Failure {
    let solution = exercise.solution(exercise.scenario().script().expect("a script")).expect("it plays");
    solution.explain((2 * BATCHES..3 * BATCHES).find_map(|batch| solution.play(batch)).expect("it loses news"))
}

#[test]
fn every_first_version_fails_and_every_solution_passes() {
    let exercises = exercises();
    assert_eq!(exercises.len(), 7);
    std::thread::scope(|scope| {
        for (exercise, solution) in &exercises {
            scope.spawn(move || {
                let scenario = exercise.scenario();
                let first = failing_batch(exercise, scenario.script().expect("a script"));
                assert!(first.is_some(), "{}: nothing is wrong with the first version", scenario.name);
                assert_eq!(failing_batch(exercise, solution), None, "{}: the solution", scenario.name);
            });
        }
    });
}

#[test]
fn wrong_solutions_fail() {
    for_each_solution("wrong", 4, |exercise, script, name| {
        let solution = exercise.solution(script).unwrap_or_else(|failure| panic!("{name}: {}", failure.reason));
        // The last level has the most faults, so it finds most, and no time goes into levels that are passed.
        assert!((0..exercise.batches()).rev().any(|batch| solution.play(batch).is_some()), "{name} passes");
    });
}

#[test]
fn right_solutions_of_other_designs_pass() {
    for_each_solution("right", 2, |exercise, script, name| {
        assert_eq!(failing_batch(exercise, script), None, "{name}");
    });
}

#[test]
fn a_graded_node_never_forgets_what_the_exam_has_seen_on_its_slow_disk() {
    let exam = r#"'''
level crash, disk
ghost most = {}
invariant kept { for node in nodes {
    if node.ticks < default(most[node], 0) { fail "forgets" at node }
    most[node] = node.ticks
} }
'''"#;
    let script = |place: &str| {
        format!(
            "{place} ticks = 0  on start {{ start timer tick in 90ms }}  on timer tick {{ ticks += 1  start timer tick in 90ms }}"
        )
    };
    let exercise = parsed(&format!("nodes.node = 2\nprotocol.script = '{}'\nconfig.exam = {exam}", script("disk")));
    assert_eq!(failing_batch(&exercise, &script("disk")), None);
    assert_eq!(failing_batch(&exercise, &script("memory")), Some(0));
}

#[test]
fn the_grader_sends_the_exercises_own_requests_with_values_like_its_own() {
    let exercise = parsed(PAYMENTS);
    let script = |pay: &str, balance: &str| {
        format!(
            "on request pay(sum, source, note) {{ assert {pay}  reply }}
             on request balance() {{ assert {balance}  reply 1 }}
             on request extra() {{ assert false }}"
        )
    };
    let sensible = r#"sum >= 0 and sum <= 3 and source == "savings" and (note < 4 or note >= 100000)"#;
    assert_eq!(first_failure(&exercise, &script(sensible, "true")), None);
    for (pay, balance, broken) in [("note < 100000", "true", "note < 100000"), ("true", "1 == 2", "1 == 2")] {
        let reason = first_failure(&exercise, &script(pay, balance)).expect("such a request is sent");
        assert!(reason.contains(broken), "{reason}");
    }
}

#[test]
fn an_exam_declares_its_requests_and_their_values() {
    let exam = r#"'''
request pay(amount in -2..9, account in ["savings", "cash"], label in [["a{n}", 1]])
level
'''"#;
    let exercise = parsed(&PAYMENTS.replace("\"level\"", exam));
    let script = |holds: &str| {
        format!("on request pay(a, b, c) {{ assert {holds}  reply }}\non request balance() {{ assert false }}")
    };
    assert_eq!(first_failure(&exercise, &script(r#"a >= -2 and a <= 9 and b in ["savings", "cash"]"#)), None);
    for never in ["a != -2", "a != 9", r#"b != "cash""#, "number(c) != none or len(c[0]) != 7"] {
        assert!(first_failure(&exercise, &script(never)).is_some_and(|it| it.contains("fails")), "{never}");
    }
    for (wrong, words) in [("pay(a in 3..1)", "range"), ("pay(a in [])", "range"), ("pay(a, a)", "twice")] {
        let error = file::parse(&PAYMENTS.replace("\"level\"", &format!("'request {wrong}'"))).expect_err(wrong);
        assert!(error.message.contains(words), "{error}");
    }
}

#[test]
fn the_grade_is_the_same_whatever_was_typed_before() {
    let exercise = parsed(PAYMENTS);
    let mut scenario = exercise.scenario().clone();
    for typed in ["disk left = 1", "on request pay(x) { reply }\non request other() { reply }"] {
        let text = file::print(&with_other_script(&scenario, typed).expect("it runs"));
        scenario = file::parse(&text).expect("a reload");
    }
    assert!(with_other_script(&scenario, "kind server = 2 { }").is_err(), "the exercise has other nodes");
    let reloaded = Exercise::new(scenario).expect("it has levels");
    assert_eq!(reloaded.difference(&exercise), None);
    for (pay, passes) in [("reply", true), ("assert c < 100000  reply", false)] {
        let script = format!(
            "on request pay(a, b, c) {{ {pay} }}\non request balance() {{ reply }}\non request other() {{ assert false }}"
        );
        let grade = |exercise: &Exercise| {
            let solution = exercise.solution(&script).expect("it plays");
            solution.play(0).map(|finding| solution.explain(finding))
        };
        assert_eq!(grade(&reloaded), grade(&exercise));
        assert_eq!(grade(&reloaded).is_none(), passes);
    }
}

#[test]
fn a_run_without_a_verdict_is_no_pass() {
    // With values that repeat, the check cannot tell which write a read has seen.
    let exercise = parsed(
        r#"
until = "1s"
nodes = { node = 3 }
protocol.script = '''
memory written = ["k0"]
on request put(key, value) { written += [value]  start timer later(request) in 50ms..300ms }
on request get(key) { start timer read(request) in 50ms..300ms }
on timer later(client) { reply to client }
on timer read(client) { reply random(written) to client }
'''
config.exam = "promise causal\nlevel"
[[workload]]
until = "600ms"
every = "4ms"
keys = 40
ops = [{ put = { key = "x", value = "{k}" } }, { get = { key = "x" } }]
"#,
    );
    let reason = first_failure(&exercise, exercise.scenario().script().expect("a script")).expect("no pass");
    assert!(reason.contains("no verdict"), "{reason}");

    let busy = "on start { start timer spin in 500ms }
        on timer spin { for i in 0..60 { send noise() to me }  start timer spin in 1ms }
        on noise() { }
        on request pay(a, b, c) { reply }
        on request balance() { reply }";
    let reason = first_failure(&parsed(PAYMENTS), busy).expect("the run does not come to its last requests");
    assert!(reason.contains("100000 events"), "{reason}");
}

#[test]
fn exercises_of_earlier_releases_are_originals_with_their_own_exams() {
    let releases = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/stored")).expect("a folder");
    let tables = releases.filter_map(|release| fs::read_to_string(release.ok()?.path().join("links.tsv")).ok());
    let lines: String = tables.collect();
    // Most links are the same in several releases.
    let links: BTreeSet<_> =
        lines.lines().filter(|line| line.starts_with("script/")).filter_map(|line| line.rsplit('\t').next()).collect();
    let stored: Vec<_> =
        links.into_iter().filter_map(|it| Exercise::new(link::decode(it).expect("a link").scenario)).collect();
    assert!(stored.iter().filter(|it| it.newer_version().is_some()).count() >= 7);
    for exercise in stored {
        let name = &exercise.scenario().name;
        let typed = Exercise::new(with_other_script(exercise.scenario(), "on start { }").expect(name)).expect(name);
        assert_eq!(typed.difference(&typed.namesake().expect(name)), None, "{name}");
        let weakened = parsed(&file::print(exercise.scenario()).replace("in answered", "in []"));
        assert!(weakened.difference(&weakened.namesake().expect(name)).is_some(), "{name}");
    }
}

#[test]
fn the_first_failing_batch_decides_in_whatever_order_results_come() {
    let mut grading = Grading::new(&broadcast());
    grading.record(2 * BATCHES, Some("late"));
    grading.record(BATCHES + 1, Some("early"));
    assert!(grading.needs(BATCHES) && !grading.needs(BATCHES + 2));
    for batch in (0..=BATCHES).rev() {
        assert!(!grading.is_over());
        grading.record(batch, None);
    }
    assert_eq!((grading.is_over(), grading.levels_passed(), grading.failure()), (true, 1, Some(&"early")));
}

#[test]
fn the_link_of_a_failing_run_shows_the_failure_and_leads_back_to_the_exercise() {
    let own = Exercise::new(Scenario { name: String::new(), ..broadcast().scenario().clone() }).expect("it has levels");
    for exercise in [broadcast(), own] {
        let Failure { reason, run, .. } = failure(&exercise);
        assert!(reason.contains("everybody_knows is violated") && reason.contains("has not heard"), "{reason}");
        let link = link::decode(&run.expect("a run").link).expect("a link");
        let opened = open_link(&link).expect("it plays");
        assert_eq!((opened.verdict, opened.session.violations().len()), (Verdict::Verified, 1));
        assert_eq!(link.scenario.name, exercise.scenario().name);
        if link.scenario.name.is_empty() {
            assert_eq!(Exercise::new(link.scenario).expect("it has levels").difference(&exercise), None);
        }
    }
}

#[test]
fn a_weakened_exercise_is_told_from_its_original() {
    for (from, to, difference) in [
        ("seed = 2", "seed = 9", None),
        ("show heard", "", None),
        ("level lost\n", "level\n", Some(Difference::Levels)),
        ("in answered", "in []", Some(Difference::Exam)),
        ("[config]", "[nodes]\nnode = 4\n[config]", Some(Difference::Scenario)),
        ("[config]", "[tolerates]\ndown = 0\n[config]", Some(Difference::Scenario)),
    ] {
        let exercise = changed(from, to);
        assert_eq!(exercise.difference(&exercise.namesake().expect("its name")), difference, "{to}");
    }
    assert_eq!(changed("name = \"script/broadcast\"", "").namesake(), Some(broadcast()));
}

#[test]
fn a_script_that_does_not_fit_passes_nothing() {
    let exercise = broadcast();
    let few = format!("kind server = 4 {{\n{}\n}}", exercise.scenario().script().expect("a script"));
    let (many, idle) = (few.replace("= 4", "= 11"), format!("{few}\nkind idle = 1 {{ }}"));
    for (script, words) in [
        ("\non start {", "line 2"),
        ("on start { }", "n1 needs a handler `on request tell(news)`"),
        ("on request tell() { }\non request read() { }", "`on request tell(news)`"),
        ("request tell(news)", "only an exam"),
        (&few, "at least 5"),
        (&many, "at most 10"),
        (&idle, "i1 needs a handler"),
    ] {
        let reason = exercise.solution(script).expect_err(script).reason;
        assert!(reason.contains(words), "{reason}");
    }
}
