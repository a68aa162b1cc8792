//! A script means the same, and has the same line numbers, however its lines end.

use crate::lab::Lab;
use netsplit_script::{design, highlight, read, warnings};

const ENDS: [&str; 3] = ["\n", "\r\n", "\r"];

const SCRIPT: &str = "// Counts.
memory count = 1
// Forgets.
bug forgets breaks small
on start { // at once
    let list = [2]
    if count > 5 or bug forgets { return }
    count += list[0]
    count = count / 0
}
// It stays small.
invariant small { }";

#[test]
fn lines_and_comments_end_in_every_way() {
    let plain = design(SCRIPT).expect("it is right");
    for end in ENDS {
        let script = SCRIPT.replace('\n', end);
        let other = design(&script).expect("it is right");
        assert_eq!(other.lines, plain.lines, "{end:?}");
        assert_eq!(other.never_ran(|step| step < 4), plain.never_ran(|step| step < 4), "{end:?}");
        assert_eq!(other.bug_lines("forgets"), plain.bug_lines("forgets"), "{end:?}");
        assert_eq!(other.invariants[0].statement, "It stays small.", "{end:?}");
        assert_eq!(highlight(&script).len(), highlight(SCRIPT).len(), "{end:?}");
        let mut lab = Lab::new(&script, 1);
        assert!(lab.play(1).violated()[0].1[0].starts_with("line 9 of the script: "), "{end:?}");
    }
}

#[test]
fn mistakes_and_warnings_have_the_same_places() {
    for end in ENDS {
        let open = ["// One.", "memory a = \"open", "memory b = \"closed\""].join(end);
        let mistake = &read(&open).expect_err("a quote is missing")[0];
        assert_eq!(
            (mistake.place(&open), mistake.to_string().contains("no closing quote")),
            ((2, 12), true),
            "{end:?}"
        );
        let divides = ["memory a = 1", "// 2", "memory b = 4 // 2", ""].join(end);
        assert_eq!(warnings(&divides).iter().map(|it| it.place(&divides)).collect::<Vec<_>>(), [(3, 14)], "{end:?}");
    }
}

#[test]
fn line_ends_may_be_mixed_and_a_text_may_hold_a_carriage_return() {
    let script = "// One.\rmemory a = len(\"x\ry\")\r\n// Two.\nmemory b = a";
    assert_eq!(Lab::new(script, 1).play(1).value(0, "b"), "3");
}

#[test]
fn a_break_that_ends_no_comment_gets_a_warning() {
    let script = "// Greets.\u{2028}on start { }";
    assert!(warnings(script)[0].to_string().starts_with("U+2028 does not end a line"));
    assert_eq!(warnings("// A page ends.\u{c}\non start { }"), []);
}

#[test]
fn a_later_step_of_a_row_is_quoted_to_the_end_of_its_block() {
    for rest in ["role = 1; s = {me}; s = {}", "role = \"}\"; if s == {} { s = {me} }"] {
        let script =
            format!("memory role = 0  memory s = {{}}\non start {{\nif s == {{}} {{ {rest} }} else {{ s = {{}} }}\n}}");
        let program = read(&script).unwrap();
        assert!(program.lines.iter().any(|line| line.text == rest), "{:?}", program.lines);
    }
}
