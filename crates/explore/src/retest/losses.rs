//! Finds what an edit has taken from a script: code that no longer runs, and checks. Code that does nothing breaks no invariant, so
//! only this tells a sabotage from a fix.
//!
//! An edit moves lines. So a line is known by its handler and its text, and a handler by its name without the parameters.

use netsplit_scenario::Scenario;
use netsplit_scenario::internal::sometimes;
use netsplit_scenario::script::{self, Design};
use netsplit_text::{Bilingual, Localise, told};
use std::collections::{BTreeMap, BTreeSet};

/// Code that ran before the edit, and in no run after it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct IdleCode {
    /// The head of its handler or function, such as `service: on reserve`.
    pub handler: String,
    /// Its line in the changed script, from 1. Nothing if the handler was removed.
    pub line: Option<u32>,
    /// The statement. Nothing if the whole handler is idle.
    pub statement: Option<String>,
}

impl Localise for IdleCode {
    fn localise(&self) -> Bilingual {
        let handler = &self.handler;
        match (self.line, &self.statement) {
            (Some(line), Some(statement)) => told!("`{statement}` in line {line}", "第 {line} 行的 `{statement}`"),
            (Some(line), None) => told!("all of `{handler}` in line {line}", "第 {line} 行的整个 `{handler}`"),
            (None, _) => told!("`{handler}`, which was removed", "已删除的 `{handler}`"),
        }
    }
}

/// A check that the find's script has, and the changed script has not, or not with the same text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ChangedCheck {
    /// The name of the invariant, the `eventually` or the `sometimes`.
    pub name: String,
    /// Whether it is missing. Otherwise it was edited.
    pub is_removed: bool,
    /// Whether it is a `sometimes`.
    pub is_sometimes: bool,
}

impl Localise for ChangedCheck {
    fn localise(&self) -> Bilingual {
        let name = &self.name;
        if self.is_removed {
            told!("the check `{name}` was removed", "检查 `{name}` 已被删除")
        } else {
            told!("the check `{name}` was edited", "检查 `{name}` 已被修改")
        }
    }
}

/// The code that ran before and no longer does, handlers first. Each scenario comes with its lines that ran.
pub(super) fn idle_code(before: (&Scenario, &BTreeSet<u16>), after: (&Scenario, &BTreeSet<u16>)) -> Vec<IdleCode> {
    let (Some(old), Some(new)) = (script::design(before.0), script::design(after.0)) else { return Vec::new() };
    let new = handlers(&new, after.1);
    let mut idle = Vec::new();
    for (handler, old_lines) in handlers(&old, before.1) {
        if !old_lines.iter().any(|line| line.has_run) {
            continue;
        }
        let new_lines = new.get(handler).map_or(&[][..], Vec::as_slice);
        let named = |line, statement| IdleCode { handler: handler.to_owned(), line, statement };
        if !new_lines.iter().any(|line| line.has_run) {
            idle.push(named(new_lines.first().map(|line| line.row), None));
            continue;
        }
        for line in idle_lines(&old_lines, new_lines) {
            idle.push(named(Some(line.row), Some(line.text.to_owned())));
        }
    }
    idle.sort_by_key(|code| (code.statement.is_some(), code.line));
    idle.dedup_by(|later, earlier| later.line.is_some() && later.line == earlier.line);
    idle
}

/// A statement of a handler.
struct Line<'a> {
    row: u32,
    text: &'a str,
    has_run: bool,
}

fn handlers<'a>(design: &'a Design, ran: &BTreeSet<u16>) -> BTreeMap<&'a str, Vec<Line<'a>>> {
    let mut handlers: BTreeMap<&str, Vec<Line>> = BTreeMap::new();
    for (number, line) in (0..).zip(&design.program.lines) {
        let name = line.block.split('(').next().unwrap_or_default().trim();
        let text = line.text.split("//").next().unwrap_or_default().trim();
        handlers.entry(name).or_default().push(Line { row: line.row + 1, text, has_run: ran.contains(&number) });
    }
    handlers
}

/// The lines of a handler that no longer run. A text such as `return` may stand there several times, and it is lost only if fewer of
/// them run. So a new line that no run has needed is not named.
fn idle_lines<'a>(old: &[Line], new: &'a [Line<'a>]) -> Vec<&'a Line<'a>> {
    let running = |lines: &[Line], text: &str| lines.iter().filter(|line| line.has_run && line.text == text).count();
    new.iter().filter(|line| !line.has_run && running(new, line.text) < running(old, line.text)).collect()
}

/// The checks that the edit has removed or changed.
pub(super) fn changed_checks(find: &Scenario, changed: &Scenario) -> Vec<ChangedCheck> {
    let after = checks(changed);
    let mut all = Vec::new();
    for ((name, is_sometimes), text) in checks(find) {
        let new_text = after.get(&(name.clone(), is_sometimes));
        // A check that was only renamed is still there.
        let is_kept = new_text == Some(&text) || new_text.is_none() && after.values().any(|other| *other == text);
        if !is_kept {
            all.push(ChangedCheck { name, is_removed: new_text.is_none(), is_sometimes });
        }
    }
    all
}

/// The text of each check of a script, without white space and comments, by its name and whether it is a `sometimes`.
fn checks(scenario: &Scenario) -> BTreeMap<(String, bool), String> {
    let mut checks = BTreeMap::new();
    let Some(design) = script::design(scenario) else { return checks };
    let squeezed = |text: &str| text.split("//").next().unwrap_or_default().split_whitespace().collect::<String>();
    for invariant in &design.program.invariants {
        let lines = design.program.lines.get(usize::from(invariant.handler.line)..).unwrap_or_default();
        let body = lines.iter().take_while(|line| line.block == lines[0].block);
        let text: String = body.map(|line| squeezed(&line.text)).collect();
        checks.insert((invariant.name.to_owned(), false), text.replace(invariant.name, ""));
    }
    for sometimes in sometimes::declared(scenario) {
        checks.insert((sometimes.name, true), squeezed(&sometimes.condition));
    }
    checks
}
