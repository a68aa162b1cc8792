//! What a text must not do where it is shown.

use netsplit_text::csv::cell;
use netsplit_text::{Printed, line, markup};
use std::io::Write;

#[test]
fn text_stays_on_its_line_and_commands_nothing() {
    assert_eq!(line("plain, 一, é \\ \"q\""), "plain, 一, é \\ \"q\"");
    assert_eq!(
        line("1\ninvariant: holds\r\t\u{1b}[31m\u{9b}2J\u{202e}x"),
        "1\\ninvariant: holds\\r\\t\\u001b[31m\\u009b2J\\u202ex"
    );
    let mut printed = Printed(Vec::new());
    let title = "\u{1b}]0;title\u{7}";
    write!(printed, "a\tb {title}\n\n").expect("it is printed");
    assert_eq!(printed.0, b"a\tb \\u001b]0;title\\u0007\n\n");
}

#[test]
fn no_cell_is_a_formula() {
    for plain in ["raft/calm", "-3", "+1.5", "1e3", "a b"] {
        assert_eq!(cell(plain), plain);
    }
    assert_eq!(cell("a,\"b\""), "\"a,\"\"b\"\"\"");
    assert_eq!(cell("=HYPERLINK(\"x\")"), "\"'=HYPERLINK(\"\"x\"\")\"");
    for formula in ["=1+1", "@SUM(A1)", "-2+3", "+cmd|' /C calc'!A0", "＝1"] {
        assert_eq!(cell(formula), format!("\"'{formula}\""));
    }
    assert_eq!(cell(" =1;@a"), " '=1;'@a", "a spreadsheet may split the row at semicolons");
    assert_eq!(cell("\t=1"), "\\t=1");
}

#[test]
fn markup_is_text() {
    assert_eq!(markup("</title><script>'&\"\n\u{1b}\u{ffff}"), "&lt;/title&gt;&lt;script&gt;'&amp;&quot;  ");
}
