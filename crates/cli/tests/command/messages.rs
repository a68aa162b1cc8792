//! Errors name their cause, and figures mean what they say.

use crate::{file, out, refused, run};

#[test]
fn a_pasted_character_is_named_only_where_it_is_the_cause() {
    for (line, words) in [
        ("ti\u{200b}tle = 'a'", "invisible character here (U+200B)"),
        ("title = “a b”", "type \""),
        ("title ＝ 'a'", "type ="),
        ("title = 'a\u{a0}b' c # “d”", "this is not TOML"),
    ] {
        refused(&["run", &file("pasted.toml", format!("protocol = 'ping'\n{line}\n").as_bytes())], &["line 2", words]);
    }
}

#[test]
fn a_pasted_file_gives_the_run_of_its_original() {
    let original = "# It's a test\nprotocol = 'ping'\nnodes.node = 3\nwatch = '''\n```\na\u{a0}b'''\n";
    let link = |text: &str| out(&run(&["link", &file("mended.toml", text.as_bytes())]));
    let expected = link(original);
    for pasted in [
        original.replace('\n', "\r"),
        original.replace(" = ", "\u{a0}=\u{3000}"),
        original.replace('3', "'3'"),
        format!("```toml\n{original}```"),
    ] {
        assert_eq!(link(&pasted), expected, "{pasted}");
    }
    // Texts stay as they are.
    assert_ne!(link(&original.replace('\u{a0}', "  ")), expected);
    assert_ne!(link(&original.replace("```", "#``")), expected);
}

#[test]
fn a_history_may_have_capitals_and_a_fence() {
    for (read, verdict) in [(1, "true"), (2, "false")] {
        let events = [("INVOKE", "WRITE", 1), ("Ok", " write ", 1), (" invoke", "Read", 0), ("OK", "READ", read)];
        let lines = events.map(|(kind, f, value)| format!(r#"{{"type": "{kind}", "f": "{f}", "value": {value}}}"#));
        let path = file("fenced.jsonl", format!("```json\n{}\n```", lines.join("\n")).as_bytes());
        assert_eq!(out(&run(&["check", "--model=register", &path])).split('\t').nth(2), Some(verdict));
    }
}

#[test]
fn an_error_names_the_kind_of_its_file() {
    refused(&["lesson", &file("untitled-lesson.toml", b"[[step]]")], &["`title` is missing in the lesson"]);
    refused(&["run", &file("untitled-lab.toml", b"[[level]]")], &["`title` is missing in the lab"]);
    let course = crate::courses::folder("untitled", &[("course.toml", "titel = 'a'\n[[section]]")]);
    assert!(out(&run(&["course", &course])).contains("unknown key \"titel\" in the course"));
}

#[test]
fn a_slip_in_a_command_gets_a_suggestion() {
    for (given, meant) in [("rn", "'run'"), ("rnu", "'run'"), ("wy", "'why'"), ("LIST", "'list'"), ("grad", "'grade'")]
    {
        refused(&[given], &[meant]);
    }
}

#[test]
fn every_command_says_that_a_file_is_missing_in_the_same_words() {
    for command in ["course", "serve", "import-shiviz", "check --model register", "export ping/hello --to shiviz -o"] {
        let arguments: Vec<_> = command.split(' ').chain(["no/such"]).collect();
        refused(&arguments, &["no/such: no such file or folder\n"]);
    }
}

#[test]
fn a_text_is_no_measure() {
    for (first, later, is_measure) in [
        ("\"waiting\"", "\"round \" + 2", false),
        ("none", "\"done\"", false),
        ("none", "[7][0]", true),
        ("none", "len(peers) + 1", true),
        ("[]", "peers", true),
        ("0", "x", true),
    ] {
        let script =
            file("measured.script", format!("memory x = {first}\nshow x\non start {{ x = {later} }}").as_bytes());
        let text = out(&run(&["run", &script, "--quiet"]));
        assert!(text.contains("verdict") && text.contains("measure x") == is_measure, "{first}, {later}: {text}");
    }
}

#[test]
fn a_system_is_up_if_one_of_the_nodes_that_are_asked_together_serves() {
    for (serves, share) in [("me == nodes[1]", "100%"), ("false", "0%")] {
        let script = format!("on request write(value) {{ if {serves} {{ reply 1 }} else {{ refuse \"no\" }} }}");
        let text =
            format!("protocol.script = '{script}'\n[[workload]]\nevery = '200ms'\nops = [{{ write.value = 1 }}]");
        let text = out(&run(&["run", &file("one-serves.toml", text.as_bytes()), "--quiet"]));
        assert!(text.contains(&format!("system      up {share} ")), "{text}");
    }
}
