//! `netsplit why` in a terminal: its width, its colours, and what it leaves to `--all`.

use super::{file, netsplit, out, refused, run};

fn printed(arguments: &[&str], environment: &[(&str, &str)]) -> String {
    let mut command = netsplit();
    command.env_remove("NO_COLOR").envs(environment.iter().copied());
    out(&command.args(arguments).output().unwrap())
}

#[test]
fn a_story_keeps_to_the_width_and_loses_no_word() {
    let story = |columns| printed(&["why", "raft/figure-8-rule-off"], &[("COLUMNS", columns)]);
    let (narrow, wide) = (story("72"), story("1000"));
    let width = |text: &str| text.lines().map(|line| line.chars().count()).max().unwrap();
    assert!(width(&narrow) <= 72 && width(&wide) > 72, "{narrow}");
    assert!(narrow.split_whitespace().eq(wide.split_whitespace()));
}

#[test]
fn a_pipe_gets_colour_only_if_it_is_forced_and_not_forbidden() {
    for arguments in [&["why", "raft/vote-not-durable"][..], &["run", "raft/vote-not-durable", "--quiet"]] {
        let forced = ("CLICOLOR_FORCE", "1");
        assert!(printed(arguments, &[forced]).contains("\x1b[31m"));
        assert!(!printed(arguments, &[forced, ("NO_COLOR", "1")]).contains('\x1b'));
        assert!(!printed(arguments, &[]).contains('\x1b'));
    }
    assert!(!printed(&["why", "raft/vote-not-durable", "--json"], &[("CLICOLOR_FORCE", "1")]).contains('\x1b'));
}

#[test]
fn a_script_cannot_command_a_terminal_that_has_colour() {
    let script = r#"protocol.script = "invariant never { fail \"\u001b[2J\u001b]0;title\" }""#;
    let story = printed(&["why", &file("escapes.toml", script.as_bytes())], &[("CLICOLOR_FORCE", "1")]);
    assert!(story.contains("title") && !story.contains("\x1b[2J") && !story.contains("\x1b]"), "{story:?}");
}

#[test]
fn a_field_has_its_needed_events_only_on_request() {
    let asked = ["why", "raft/vote-not-durable", "--node", "n1", "--field", "volatile.role"];
    assert!(!out(&run(&asked)).contains("\nit needed"));
    assert!(out(&run(&[&asked[..], &["--all"]].concat())).contains("\nit needed"));
}

const ONCE: &str = "\
memory paid = 0
on request pay() {
    if paid > 0 { refuse 'paid'; return }
    paid += 1
    reply
}
invariant once { for n in nodes { if n.paid > 1 { fail 'pays twice' at n } } }
";

/// The files of a script, and of a run that fails after a change of it.
fn original_and_find(name: &str) -> (String, String) {
    let script = ONCE.replace('\'', "\"");
    let pay = |at| format!("{{ at = '{at}ms', invoke = 'n1', op.pay = {{}} }}");
    let changed = script.replace("paid > 0", "paid > 1");
    let find = format!("timeline = [{}, {}]\nnodes.node = 1\nprotocol.script = '''\n{changed}'''", pay(1), pay(2));
    (file(&format!("{name}.script"), script.as_bytes()), file(&format!("{name}.toml"), find.as_bytes()))
}

#[test]
fn against_an_original_a_failure_is_told_in_notes() {
    let (original, find) = original_and_find("pay");
    let notes = printed(&["why", &find, "--against", &original], &[("COLUMNS", "1000")]);
    let expected = "\
The check says of n1: “pays twice”.

  1  n1 gets the request `pay` and sets paid = 1.
> 2  n1 gets the request `pay`, sets paid = 2 and answers `pay` with ok. \
The change acts here: the original would answer refused {reason: \"paid\"}, because `paid > 0` is true, with paid = 1. \
`once` is violated: the check says of n1: “pays twice”.

The change acts in step 2.
";
    assert!(notes.starts_with(expected), "{notes}");
    let json = out(&run(&["why", &find, "--against", &original, "--json"]));
    let json: serde_json::Value = serde_json::from_str(&json).unwrap();
    assert_eq!((&json["check"], &json["caused_by_change"]), (&"once".into(), &true.into()));
    assert_eq!((&json["notes"][1]["decisive"], &json["notes"][1]["wrong"][0]), (&true.into(), &"n1".into()));
    let edited = file("pay-edited.script", ONCE.replace('\'', "\"").replace("paid > 0", "paid > 2").as_bytes());
    let other = printed(&["why", &find, "--program", &edited, "--against", &original], &[("COLUMNS", "1000")]);
    assert!(other.starts_with(expected), "{other}");
    let story = printed(&["why", &find, "--against", &original, "--all"], &[("COLUMNS", "1000")]);
    assert!(story.contains("The change acts in step 2. The original would answer"), "{story}");
}

#[test]
fn an_original_that_is_the_same_unrelated_or_broken_is_refused() {
    let (original, find) = original_and_find("pay-again");
    refused(&["why", &find, "--against", &find], &["the run has the same script"]);
    refused(&["why", &find, "--against", "script/textbook-raft"], &["share less than half of their lines"]);
    refused(&["why", &find, "--against", "raft/calm"], &["--against raft/calm: this is no script"]);
    refused(
        &["why", &find, "--against", &file("no-paid.script", b"on start { paid = 1 }")],
        &["no-paid.script: line 1"],
    );
    refused(&["why", "raft/vote-not-durable", "--against", &original], &["the run has no script of its own"]);
}
