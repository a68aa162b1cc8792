//! What a teacher does with the command: links of lessons, and grades.

use super::{code, err, file, out, refused, run};
use serde_json::Value;

/// Every node must hear of the start of n1. Its runs are short, so that a whole grade is quick.
pub const EXERCISE: &str = r#"
title = "Hello"
until = "400ms"
nodes = { node = 2 }
protocol.script = '''
disk heard = false
on start { start timer greet in 10ms }
on timer greet { send hello() to peers }
on hello() { heard = true }
'''
config.exam = '''
level
level lost
eventually all_hear within 300ms {
    for node in nodes { if not node.heard { fail "has heard nothing" at node } }
}
'''
"#;
pub const GOOD: &str = "disk heard = true\n";
pub const BAD: &str = "disk heard = false\n";

pub fn link(path: &str) -> String {
    out(&run(&["link", path])).trim().to_owned()
}

pub fn rows(text: &str) -> Vec<Value> {
    text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

#[test]
fn a_class_is_graded_row_by_row_by_the_teachers_exam() {
    let exercise = file("class-exercise.toml", EXERCISE.as_bytes());
    let good = link(&file("class-good.script", GOOD.as_bytes()));
    let gutted = link(&file("class-gutted.toml", EXERCISE.replace("in nodes", "in []").as_bytes()));
    let table = format!(
        "Time;Name;Link\r\n9:00;Ada;see https://a.b/#{good}.\r\n9:01;=Bo();{gutted}\r\n9:02;Cy;#{}\r\n9:03;Di;\r\n",
        &gutted[..gutted.len() - 9]
    );
    let table = file("class.csv", table.as_bytes());
    let output = run(&["grade", &exercise, &table, "--json", "--threads", "1"]);
    assert_eq!(code(&output), 1, "{}", err(&output));
    let grades = rows(&out(&output));
    let passed: Vec<_> =
        grades.iter().map(|it| (it["name"].as_str().unwrap(), it["passed"].as_u64().unwrap())).collect();
    assert_eq!(passed, [("Ada", 2), ("=Bo()", 1), ("Cy", 0), ("Di", 0)]);
    for (row, words) in [(1, "all_hear is violated"), (2, "damaged"), (3, "no link")] {
        assert!(grades[row]["reason"].as_str().unwrap().contains(words), "{}", grades[row]);
    }
    let failing = run(&["run", grades[1]["link"].as_str().unwrap(), "--quiet"]);
    assert!(code(&failing) == 1 && out(&failing).contains("all_hear is violated"), "{}", out(&failing));
    assert!(err(&failing).contains("netsplit grade"), "{}", err(&failing));

    // Other threads and another share change neither the grade nor the failing run.
    let share = out(&run(&["grade", &exercise, &table, "--csv", "--threads", "3", "--part", "2/2"]));
    let lines: Vec<_> = share.lines().collect();
    assert_eq!(lines.len(), 3, "{share}");
    assert!(
        lines[1].starts_with("\"'=Bo()\",1,2,") && lines[1].contains(grades[1]["link"].as_str().unwrap()),
        "{share}"
    );
}

#[test]
fn the_exit_code_tells_failed_solutions_from_wrong_input() {
    let exercise = file("codes-exercise.toml", EXERCISE.replace("level lost\n", "").as_bytes());
    let good = file("codes-good.script", GOOD.as_bytes());
    let output = run(&["grade", &exercise, &good]);
    assert!(code(&output) == 0 && out(&output).ends_with("passed every level: 1 of 1\n"), "{}", out(&output));

    let (bad, broken) = (file("codes-bad.txt", BAD.as_bytes()), file("codes-broken.script", b"\non start {"));
    let beside = file("codes-beside.toml", b"protocol.script = 'codes-bad.txt'");
    let above = file("codes-above.toml", b"protocol.script = '../tmp/codes-good.script'");
    let output = run(&["grade", &exercise, &bad, &beside, &broken, &above]);
    assert_eq!((code(&output), out(&output).matches("level 1 (no faults)").count()), (1, 1), "{}", out(&output));
    assert!(out(&output).contains("line 2 of the script"));
    assert_eq!(out(&output).matches("is not among the student's files").count(), 2);

    // The link to a failing run has another seed than its exercise, so the seed must not count.
    let seeded = file("codes-seeded.toml", format!("seed = 77{}", EXERCISE.replace("level lost\n", "")).as_bytes());
    assert_eq!(out(&run(&["grade", &seeded, &bad])), out(&run(&["grade", &exercise, &bad])));

    let output = run(&["grade", &exercise, "nobody.script", &bad]);
    assert!(code(&output) == 2 && err(&output).contains("nobody.script: no such file"), "{}", err(&output));
    assert!(out(&output).contains("all_hear is violated"), "the others are graded");
    refused(&["grade", "raft/calm", &good], &["no exercise", "script/broadcast"]);
}

#[test]
fn the_table_comes_back_whole_with_the_grades() {
    let exercise = file("table-exercise.toml", EXERCISE.replace("level lost\n", "").as_bytes());
    let (good, bad) =
        (link(&file("table-good.script", GOOD.as_bytes())), link(&file("table-bad.script", BAD.as_bytes())));
    let table = |rows: [&str; 5]| {
        let [headings, first, second, third, fourth] = rows;
        format!(
            "\u{feff}Week 3\r\nId;Name;Link;Grade{headings}\r\n007; Sam ;#{good};{first}\r\n\r\n;;;\r\n\
             8;Sam;\"#{good}; or\n#{bad}\";{second}\r\n9;\"Zoë \"\"Z\"\"\";;{third}\r\n10;Di{fourth}\r\n"
        )
    };
    let given = file("table.csv", table([""; 5]).as_bytes());
    let graded = file("table-graded.csv", b"");
    let written = || std::fs::read(&graded).unwrap();
    let output = run(&["grade", &exercise, &given, "--table", &graded]);
    let missing = ";0;1;no link was handed in;0 of 1 levels";
    let passed = ";1;1;;1 of 1 levels";
    let expected = table([";passed;levels;reason;graded as", passed, passed, missing, &format!(";;{missing}")]);
    assert_eq!((code(&output), String::from_utf8(written()).unwrap()), (1, expected), "{}", err(&output));
    for warning in ["table.csv:6: \"Sam\" is also in line 3", "table.csv:6: there are 2 links"] {
        assert!(err(&output).contains(warning), "{}", err(&output));
    }
    run(&["grade", &exercise, &given, "--table", &graded, "--grade-column", "grade"]);
    assert_eq!(written(), table(["", "1", "1", "0", ";;0"]).as_bytes());
    let marked = file("table-marked.csv", table(["", "5", "", "excused", ""]).as_bytes());
    let output = run(&["grade", &exercise, &marked, "--table", &graded, "--grade-column", "grade"]);
    assert_eq!(written(), table(["", "5", "1", "excused", ";;0"]).as_bytes());
    assert!(err(&output).contains("line 3 has \"5\"") && err(&output).contains("it stays"), "{}", err(&output));

    // Without headings, and in a code page.
    let rows = |first: &str, second: &str| {
        [b"Zo\xeb,soon", first.as_bytes(), format!("\nBo,#{good}{second}").as_bytes()].concat()
    };
    let output =
        run(&["grade", &exercise, &file("table-bare.csv", &rows(",", ",")), "--table", &graded, "--grade-column", "3"]);
    assert_eq!(written(), rows(",", ",1\n"), "{}", err(&output));

    refused(
        &["grade", &exercise, &given, "--table", &graded, "--grade-column", "Link"],
        &["names, the links or the files"],
    );
    refused(&["grade", &exercise, &given, &given, "--table", &graded], &["exactly one"]);
    refused(&["grade", &exercise, &given, "--table", &given], &["overwrite"]);
    refused(&["grade", &exercise, &exercise, "--table", &graded], &["needs a table"]);
}

#[test]
fn a_compiled_program_is_told_that_exercises_take_scripts() {
    let output = run(&["grade", "script/counter", &file("handed-in.bin", b"\0asm\x01\0\0\0\xff")]);
    assert!(code(&output) == 1 && out(&output).contains("an exercise takes a script"), "{}", out(&output));
    assert!(!err(&output).contains("UTF-8"), "{}", err(&output));
}

#[test]
fn a_lesson_that_shows_a_row_that_never_occurs_fails() {
    let text = "title = 'T'\nabout = 'x'\nminutes = 1\nscenario = 'raft/calm'\n[[step]]\ntext = 'The end'\n";
    let played = run(&["lesson", &file("unseen-row.toml", format!("{text}show = {{ rows = ['logs'] }}").as_bytes())]);
    assert_eq!(code(&played), 1);
    assert!(out(&played).contains("`rows` of step 1: \"logs\"; did you mean log?"), "{}", out(&played));
}

#[test]
fn a_lesson_is_a_link_that_the_command_opens_again() {
    let text = "title = 'Mine'\nabout = 'x'\nminutes = 1\nscenario = 'raft/calm'\n[[step]]\ntext = 'The end'\n";
    let path = file("own-lesson.toml", text.as_bytes());
    let link = link(&path);
    assert!(link.starts_with("lesson/1"), "{link}");
    let address = format!("https://a.b/?embed#{link}/1");
    assert_eq!(out(&run(&["show", &address])), text);
    assert_eq!(out(&run(&["link", &address])).trim(), link);
    assert_eq!(out(&run(&["lesson", &address])), out(&run(&["lesson", &path])));
    let played = run(&["run", &address, "--quiet"]);
    assert!(code(&played) == 0 && err(&played).contains("netsplit lesson"), "{}", err(&played));
    refused(&["lesson", &link[..link.len() - 5]], &["damaged"]);
    refused(&["link", &path, "--seed", "3"], &["--seed"]);
    refused(&["link", &file("wrong-lesson.toml", text.replace("minutes", "minuts").as_bytes())], &["line 3"]);
}

#[test]
fn a_link_with_notes_is_printed_as_text_and_stands_for_its_run() {
    use netsplit_run::link::lesson::{encode, with_moves};
    let notes = "title = 'Mine'\n[[note]]\nevent = 5\ntext = \"Look \\u001b[2J here.\"\n";
    let plain = link("raft/leader-crash");
    let noted = with_moves(&encode(notes), &plain);
    let address = format!("https://a.b/#{noted}");
    let printed = out(&run(&["lesson", &address]));
    assert!(printed.starts_with("Mine\n") && printed.contains("Look  [2J here.\n   event #5"), "{printed}");
    assert_eq!(link(&address), noted);
    for command in ["run", "show"] {
        assert_eq!(out(&run(&[command, &address])), out(&run(&[command, &plain])), "{command}");
    }
    refused(&["lesson", &noted[..noted.len() - 5]], &["damaged"]);
    refused(&["run", &encode(notes)], &["scenario"]);

    let path = file("own-notes.toml", format!("scenario = 'raft/leader-crash'\n{notes}").as_bytes());
    assert_eq!(out(&run(&["lesson", &link(&path)])), printed);
}

#[test]
fn the_short_link_of_a_changed_rule_gets_its_notes_again() {
    // The page has made it. It is never changed, since every later release must open it.
    let link = include_str!("../../../../tests/stored/scripts/find.txt").trim();
    let printed = out(&run(&["lesson", link]));
    assert!(printed.starts_with("Unsafe: n2 acts as leader in term 1"), "{printed}");
    assert!(printed.contains("has forgotten votedFor = n1"), "{printed}");
}

#[test]
fn a_step_that_hits_nobody_is_a_mistake() {
    for (step, words) in [
        (
            "do = { crash = 'leader' }",
            "no node has the role leader at this moment. Name a node or its role: n1 (follower)",
        ),
        ("do = { partition = [['n1', 'leader']] }", "no node has the role leader"),
        (
            "do = { crash = 'n2' }\n[[step]]\ntext = 'c'\nfor = '1ms'\ndo = { crash = 'n2', effects = 1 }",
            "n2 is down already",
        ),
        ("do = { restart = 'n2' }", "n2 is not down"),
        ("do = { drop = { from = 'n1', to = 'n2', nth = 1 } }", "its message is not in flight"),
        ("look = ['leader']", "no node has the role leader"),
    ] {
        let top = "title = 'T'\nabout = 'x'\nminutes = 1\nscenario = 'raft/calm'";
        let text = format!("{top}\n[[step]]\ntext = 'a'\nfor = '1ms'\n{step}\n[[step]]\ntext = 'b'");
        let played = run(&["lesson", &file("hits-nobody.toml", text.as_bytes())]);
        let said = out(&played) + &err(&played);
        assert!(code(&played) == 1 && said.contains(&format!("HITS NOBODY: {words}")), "{said}");
    }
}

#[test]
fn a_question_with_a_wrong_answer_is_refuted() {
    let top = "title = 'T'\nabout = 'x'\nminutes = 1\nscenario = 'script/textbook-2pc'\n[puzzle]\ntext = 'a'";
    let change =
        r#"change = { old = 'send Vote(state != "aborted") to coordinator', new = 'send Vote(true) to coordinator' }"#;
    let moves = "solution = [{ invoke = 'p1', op = { give_up = {} } }, { invoke = 'c1', op = { begin = {} } }]";
    for (rest, words) in [
        ("answer = 'harmless'".to_owned(), "WRONG ANSWER: the change is unsafe"),
        (format!("answer = 'stalls'\n{moves}"), "which is no check of progress"),
        ("answer = 'stalls'\nsolution = []".to_owned(), "NO STALL"),
        (format!("answer = 'unsafe'\n{moves}"), "NOT SOLVED"),
    ] {
        let played = run(&["lesson", &file("wrong-answer.toml", format!("{top}\n{change}\n{rest}").as_bytes())]);
        let said = out(&played) + &err(&played);
        assert!(code(&played) == 1 && said.contains(words) && said.contains("send Vote(true)"), "{said}");
    }
}
