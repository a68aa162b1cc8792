//! `netsplit why --against`: reads the original of a changed script, and prints a failure as notes.

use super::story::{print_indented, print_text};
use crate::input::{self, Input, InputError};
use crate::terminal::Style;
use netsplit_analysis::why::ToldRun;
use netsplit_run::{Scenario, script};
use netsplit_text::Localise;
use netsplit_text::words::listed;
use std::collections::BTreeSet;
use std::io::Write;

/// The scenario that `--against` names, if the run's script can be a changed one of its script.
pub fn original(name: &str, run: &Input) -> Result<Scenario, InputError> {
    let refused = |why: &str| InputError::Unknown(format!("--against {name}: {why}"));
    let Some(changed) = run.scenario.script() else {
        return Err(refused("the run has no script of its own, so nothing can have been changed. Leave out --against"));
    };
    let original = input::read_other(name)?;
    let original = script::editable(&original).unwrap_or(original);
    let Some(text) = original.script() else {
        return Err(refused("this is no script. Name the script as it was before the change"));
    };
    let (before, after) = (rules(text), rules(changed));
    if before == after {
        return Err(refused("the run has the same script. Name the script as it was before the change"));
    }
    let kept = BTreeSet::from_iter(&after);
    if 2 * before.iter().filter(|line| kept.contains(line)).count() < before.len().min(after.len()) {
        return Err(refused("the two scripts share less than half of their lines, so one is no change of the other"));
    }
    script::with_other_script(&run.scenario, text)
        .map_err(|why| refused(&format!("it does not fit the run: {why}")))?;
    Ok(original)
}

/// The lines of a script that are neither comments nor only brackets.
fn rules(script: &str) -> Vec<&str> {
    let is_rule = |line: &&str| !line.starts_with("//") && line.chars().any(char::is_alphanumeric);
    script.lines().map(str::trim).filter(is_rule).collect()
}

pub fn print_notes(told: &ToldRun, out: &mut impl Write) -> std::io::Result<()> {
    print_text(&format!("{}.", told.headline.en), Some(Style::Bad), out)?;
    writeln!(out)?;
    for (index, note) in told.notes.iter().enumerate() {
        let (mark, style) = if told.marked.contains(&index) { ('>', Some(Style::Doubtful)) } else { (' ', None) };
        let margin = format!("{mark} {}  ", index + 1);
        print_indented(&margin, margin.len(), &note.text.en, style, out)?;
    }
    writeln!(out)?;
    let steps = Vec::from_iter(told.marked.iter().map(|index| (index + 1).to_string()));
    let verdict = match (&told.remark, &steps[..]) {
        (Some(remark), _) => remark.en.clone(),
        (None, []) => told.original.as_ref().map(|it| it.localise().en).unwrap_or_default(),
        (None, [step]) => format!("The change acts in step {step}."),
        (None, _) => format!("The change acts in steps {}.", listed(steps.iter().map(String::as_str))),
    };
    print_text(&verdict, Some(Style::Doubtful), out)?;
    print_text("`--all` tells every event, with its values and lines", Some(Style::Faint), out)
}
