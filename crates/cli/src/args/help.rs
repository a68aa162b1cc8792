//! The first page of help: the commands in groups, examples, and the exit codes.

use clap::Command;
use clap::error::{ContextKind, ContextValue, Error};
use netsplit_run::gallery;
use netsplit_text::words::nearest;

/// No line of help is longer.
const COLUMNS: usize = 100;

/// The commands, by what people want to do.
const GROUPS: [(&str, &[&str]); 7] = [
    ("Play and share runs", &["list", "run", "open", "show", "link"]),
    ("Ask about a run", &["why", "find", "vary"]),
    ("Search for a run that fails", &["hunt", "retest", "sweep", "explore", "bugs"]),
    ("Test your own program or system", &["build", "test", "check"]),
    ("Learn and teach", &["lesson", "practice", "new", "course", "serve", "site", "grade"]),
    ("Exchange runs with other tools", &["export", "import-shiviz"]),
    ("Get help", &["help", "completions"]),
];

const NOTES: &str = "\
Exit codes:
  0  everything holds; a search has found no failure
  1  something is violated or unknown, or the run stopped early; for `find` and `hunt --find`, there
     is no match; for `grade`, a solution fails a level; for `retest`, a find fails again
  2  the input is wrong, or the output cannot be written

The manual is part of the site: run `netsplit serve`, and add read/#manual to its address.";

/// Gives the command its help. Clap itself has only one heading for all subcommands.
pub fn with_help(command: Command) -> Command {
    let template = format!(
        "{{about}}\n\n{{usage-heading}} {{usage}}\n\n{}Options:\n{{options}}{{after-help}}",
        groups(command.clone())
    );
    command.max_term_width(COLUMNS).help_template(template).after_help(format!("{}\n{NOTES}", examples()))
}

/// Names the command that was probably meant. Clap's own measure misses slips in short words.
pub fn with_suggestion(mut error: Error) -> Error {
    if let Some(ContextValue::String(given)) = error.get(ContextKind::InvalidSubcommand)
        && error.get(ContextKind::SuggestedSubcommand).is_none()
    {
        let given = given.to_lowercase();
        let names = GROUPS.map(|(_, names)| names).concat();
        let has_same_letters = |name: &&str| name.len() == given.len() && name.chars().all(|c| given.contains(c));
        if let Some(meant) = names.iter().copied().find(has_same_letters).or_else(|| nearest(&given, &names)) {
            error.insert(ContextKind::SuggestedSubcommand, ContextValue::String(meant.to_owned()));
        }
    }
    // Clap advises `--` before an unknown option. A test would then hand it to the program, and run without it.
    if error.kind() == clap::error::ErrorKind::UnknownArgument {
        error.remove(ContextKind::Suggested);
    }
    error
}

fn groups(command: Command) -> String {
    let width = command.get_subcommands().map(|it| it.get_name().len()).max().unwrap_or(0);
    let line = |name: &&str| {
        // Clap adds `help` later.
        let about = command.find_subcommand(name).and_then(Command::get_about).map(ToString::to_string);
        format!("  {name:<width$}  {}\n", about.as_deref().unwrap_or("Print the options of a command"))
    };
    GROUPS.map(|(heading, names)| format!("{heading}:\n{}\n", names.iter().map(line).collect::<String>())).concat()
}

/// Examples that work, since they come from the gallery.
fn examples() -> String {
    let calm = gallery::first();
    let mut gallery = gallery::entries().skip_while(|entry| entry.full_name() != calm);
    let (first, protocol, bug) = gallery.next().map_or_else(Default::default, |entry| {
        (entry.full_name(), entry.about.name, entry.about.bugs.first().map_or("NAME", |bug| bug.name))
    });
    let second = gallery.next().map_or_else(|| first.clone(), |entry| entry.full_name());
    let examples = [
        (format!("list {protocol}"), "a protocol's scenarios and bugs"),
        (format!("run {second}"), "every event, then the verdict"),
        (format!("show {first} > mine.toml"), "a scenario file to change"),
        ("open mine.toml".to_owned(), "the run in the browser"),
        (format!("hunt {first} --first --bug {bug}"), "a run that shows the bug"),
        ("test -w broadcast --bin node.wasm".to_owned(), "your own Maelstrom node"),
        ("new node my-node".to_owned(), "a node in Rust to begin with"),
        ("new course autumn".to_owned(), "a course to begin with"),
    ];
    let width = examples.iter().map(|(example, _)| example.len()).max().unwrap_or(0);
    let lines = examples.map(|(example, what)| format!("  netsplit {example:<width$}  {what}\n")).concat();
    format!(
        "A RUN is the name of a scenario ({first}), a scenario file, a link, or - for standard input.\n\n\
         Examples:\n{lines}"
    )
}
