//! `netsplit why` in a terminal: its width, its colours, and what it leaves to `--all`.

use super::{file, netsplit, out, run};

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
