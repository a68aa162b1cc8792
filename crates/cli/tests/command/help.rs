//! What the command says to somebody who is finding their way: help, completions, and what to write instead.

use crate::{code, err, file, out, refused, run, run_with};

/// The subcommands, as the completions for fish have them.
fn commands() -> Vec<String> {
    let script = out(&run(&["completions", "fish"]));
    let names = script.lines().filter_map(|line| line.split_once("needs_command\" -f -a \"")?.1.split('"').next());
    let names: Vec<_> = names.map(str::to_owned).collect();
    assert!(names.len() > 20, "{script}");
    names
}

#[test]
fn help_has_each_command_in_one_group() {
    let help = out(&run(&["--help"]));
    let groups = help.split("Options:").next().unwrap();
    let mut listed: Vec<_> = groups.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next()).collect();
    let mut commands = commands();
    listed.sort_unstable();
    commands.sort_unstable();
    assert_eq!(listed, commands);
}

#[test]
fn help_fits_100_columns_and_names_no_file_of_the_checkout() {
    let commands = commands();
    let pages = commands.iter().filter(|name| *name != "help").map(|name| vec![name.as_str()]);
    for page in pages.chain([vec![], vec!["new", "course"], vec!["new", "node"]]) {
        for option in ["-h", "--help"] {
            let help = out(&run(&[&page[..], &[option]].concat()));
            assert!(help.contains("Usage:") && !help.contains("docs/"), "{help}");
            assert_eq!(help.lines().find(|line| line.chars().count() > 100), None);
        }
    }
}

#[test]
fn the_manuals_reference_is_the_help() {
    let mut text = String::from(
        "# Command reference\n\nTo see what a subcommand takes, look it up here, or ask for it: `netsplit help hunt`. \
         [commands.md](../../docs/commands.md) says how to name a run,\nand what the exit codes mean. `cargo xtask bless` writes this page from the command's help.\n",
    );
    for name in commands().iter().filter(|name| *name != "help") {
        let help = out(&run(&[name, "--help"]));
        let lines: Vec<_> = help.lines().map(str::trim_end).collect();
        text += &format!("\n## {name}\n\n```text\n{}\n```\n", lines.join("\n").replace("netsplit.exe", "netsplit"));
    }
    let page = concat!(env!("CARGO_MANIFEST_DIR"), "/reference.md");
    if std::env::var_os("NETSPLIT_BLESS").is_some() {
        std::fs::write(page, &text).unwrap();
    }
    assert!(std::fs::read_to_string(page).unwrap() == text, "the help has changed: run `cargo xtask bless`");
}

#[test]
fn list_of_one_protocol_is_its_part_of_the_whole_list() {
    let (all, one) = (out(&run(&["list"])), out(&run(&["list", "ping"])));
    assert!(one.starts_with("ping: ") && one.contains("ping/hello") && !one.contains("raft") && all.contains(&one));
    let json: serde_json::Value = serde_json::from_slice(&run(&["list", "ping", "--json"]).stdout).unwrap();
    assert_eq!(json["protocols"].as_array().unwrap().iter().map(|it| &it["name"]).collect::<Vec<_>>(), ["ping"]);
}

#[test]
fn a_search_lists_questions_in_the_language_asked_and_nothing_for_rubbish() {
    assert!(out(&run(&["list", "--search", "两阶段提交为什么阻塞"])).contains("两阶段提交为什么会阻塞？"));
    let json = run(&["list", "--search", "why", "add", "jitter", "--json"]).stdout;
    let best = &serde_json::from_slice::<serde_json::Value>(&json).unwrap()["results"][0];
    assert!(best["name"] == "script/retry-jitter" && best["answer"].is_string() && best["weak"] == false, "{best}");
    assert!(out(&run(&["list", "--search", "python thread lock"])).starts_with("Perhaps related:\nlock/"));
    assert_eq!(out(&run(&["list", "--search", "xyzzy"])), "");
}

#[test]
fn unknown_names_are_refused_with_what_was_meant() {
    refused(&["list", "rafd"], &["did you mean raft?"]);
    refused(&["bugs", "ping", "nosuch"], &["no such protocol: \"nosuch\""]);
    refused(&["bugs", "raft/nosuch"], &["netsplit list raft"]);
    refused(&["run", "ping/helo"], &["did you mean ping/hello?"]);
    refused(&["run", "ping/calm"], &["\"ping/calm\". `netsplit list ping`"]);
}

#[test]
fn check_without_a_model_names_those_that_fit() {
    for (operation, advice) in [
        (":write 1", "--model register or kv fits"),
        (":txn [[:append 1 2]]", "--model list-append fits"),
        (":enqueue 1", "--model queue fits"),
        (":fly 1", "no model fits"),
    ] {
        let checked = run_with(&["check", "-"], format!("0 :invoke {operation}\n0 :ok {operation}").as_bytes());
        assert_eq!((code(&checked), out(&checked).as_str()), (2, ""));
        assert!(err(&checked).contains(advice), "{}", err(&checked));
    }
}

#[test]
fn endings_may_be_in_capitals() {
    let script = file("CAPITALS.SCRIPT", b"disk heard = false\non start { heard = true }\n");
    for path in [script, file("CAPITALS.TOML", b"[protocol]\nscript = \"CAPITALS.SCRIPT\"\n")] {
        let played = run(&["run", &path, "--quiet"]);
        assert_eq!(code(&played), 0, "{}", err(&played));
    }
}
