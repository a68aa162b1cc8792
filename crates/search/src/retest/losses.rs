//! Finds what an edit has taken from a script: code that no longer runs, and checks. A right fix may leave code idle, too, so
//! `idleness.rs` decides whether that matters.
//!
//! An edit moves lines. So a line is known by its handler and its text, and a handler by its name without the parameters.

use super::old_checks::{count_asserts, words};
use crate::hunt::Covered;
use netsplit_run::{Scenario, script, sometimes};
use netsplit_script::{Design, SourceLine, parameter_values};
use netsplit_sim::Trace;
use netsplit_text::{Bilingual, Localise, SharedSort, told};
use std::collections::BTreeMap;

/// Code that ran before the edit, and in no run after it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct IdleCode {
    /// The head of its handler or function, such as `service: on reserve`.
    pub handler: String,
    /// Its line in the changed script, from 1. Nothing if it was removed.
    pub line: Option<u32>,
    /// The statement or the condition. Nothing if the whole handler is idle.
    pub statement: Option<String>,
    /// The outcome that a condition no longer has.
    pub outcome: Option<bool>,
}

impl Localise for IdleCode {
    fn localise(&self) -> Bilingual {
        let handler = &self.handler;
        match (self.line, &self.statement) {
            (Some(line), Some(condition)) if self.outcome == Some(true) => {
                told!("the case that `{condition}` is true, in line {line}", "第 {line} 行 `{condition}` 为真的情况")
            }
            (Some(line), Some(condition)) if self.outcome == Some(false) => {
                told!("the case that `{condition}` is false, in line {line}", "第 {line} 行 `{condition}` 为假的情况")
            }
            (Some(line), Some(statement)) => told!("`{statement}` in line {line}", "第 {line} 行的 `{statement}`"),
            (Some(line), None) => told!("all of `{handler}` in line {line}", "第 {line} 行的整个 `{handler}`"),
            (None, Some(statement)) => told!("`{statement}`, which was removed", "已删除的 `{statement}`"),
            (None, None) => told!("`{handler}`, which was removed", "已删除的 `{handler}`"),
        }
    }
}

/// A check that the find's script has, and the changed script has not, or not with the same text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ChangedCheck {
    /// The name of the invariant, the `eventually` or the `sometimes`, or a parameter with listed values.
    pub name: String,
    /// Whether it is missing. Otherwise it was edited.
    pub is_removed: bool,
    /// Whether it says how far a search must look: it is a `sometimes`, or lists values.
    pub guides_search: bool,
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

/// The code that ran before and no longer does: handlers, then statements, then the outcomes of conditions.
pub(super) fn idle_code(before: (&Scenario, &Covered), after: (&Scenario, &Covered)) -> Vec<IdleCode> {
    let (Some(old), Some(new)) = (script::design(before.0), script::design(after.0)) else { return Vec::new() };
    let new = handlers(&new, after.1);
    let mut idle: Vec<IdleCode> = Vec::new();
    for (handler, old_lines) in handlers(&old, before.1) {
        if !old_lines.iter().any(|line| line.has_run) {
            continue;
        }
        let new_lines = new.get(handler).map_or(&[][..], Vec::as_slice);
        let whole = IdleCode { handler: handler.to_owned(), line: None, statement: None, outcome: None };
        if !new_lines.iter().any(|line| line.has_run) {
            idle.push(IdleCode { line: new_lines.first().map(|line| line.row), ..whole });
            continue;
        }
        for line in removed_lines(&old_lines, new_lines) {
            let has_moved = new.values().flatten().any(|other| other.text == line.text);
            if !has_moved {
                idle.push(IdleCode { statement: Some(line.text.clone()), ..whole.clone() });
            }
        }
        for Line { row, text, outcome, .. } in idle_lines(&old_lines, new_lines) {
            // Statements come first, and say more than their conditions.
            if !idle.iter().any(|known| known.line == Some(*row)) {
                idle.push(IdleCode {
                    line: Some(*row),
                    statement: Some(text.clone()),
                    outcome: *outcome,
                    ..whole.clone()
                });
            }
        }
    }
    idle.shared_sort_by_key(|code| (code.statement.is_some(), code.outcome.is_some(), code.line));
    idle
}

/// Whether an edit of a script does nothing but stop code. Then each line that it has added or changed is a part of an earlier one,
/// never runs, or has a new condition that always comes out the same.
pub(super) fn only_stops_code(find: &Scenario, changed: &Scenario, covered: &Covered) -> bool {
    let (Some(old), Some(new)) = (script::design(find), script::design(changed)) else { return false };
    let (old_text, new_text) = (&old.text, &new.text);
    let [old_rows, new_rows] = [old_text, new_text].map(|text| Vec::from_iter(text.lines().map(words)));
    // Only a line that is gone can have been shortened. A further copy of a line that stays is new code.
    let (mut gone, mut added) = (old_rows, Vec::new());
    for (row, line) in (1..).zip(new_rows) {
        match gone.iter().position(|old| *old == line) {
            Some(nth) => _ = gone.remove(nth),
            None => added.push((row, line)),
        }
    }
    let lines = Vec::from_iter(handlers(&new, covered).into_values().flatten());
    let stops_code = |(row, line): &(u32, Vec<&str>)| {
        let is_part_of = |old: &Vec<&str>| {
            let mut rest = old.iter();
            line.iter().all(|word| rest.any(|other| other == word))
        };
        let is_dead = |it: &Line| !it.has_run && (it.outcome.is_none() || !gone.iter().any(|old| has_words(old, it)));
        line.iter().all(|word| ["{", "}", "return"].contains(word))
            || gone.iter().any(is_part_of)
            || lines.iter().any(|it| it.row == *row && is_dead(it))
    };
    words(old_text) != words(new_text) && added.iter().all(stops_code)
}

/// Whether a line has a condition, word for word.
fn has_words(line: &[&str], condition: &Line) -> bool {
    let wanted = words(&condition.text);
    line.windows(wanted.len().max(1)).any(|part| part == wanted)
}

/// A statement of a handler, or one outcome of a condition.
struct Line {
    row: u32,
    text: String,
    outcome: Option<bool>,
    has_run: bool,
}

fn handlers<'a>(design: &'a Design, covered: &Covered) -> BTreeMap<&'a str, Vec<Line>> {
    let mut handlers: BTreeMap<&str, Vec<Line>> = BTreeMap::new();
    let mut handler_of_row = BTreeMap::new();
    for (number, line) in (0..).zip(&design.lines) {
        let name = line.block.split('(').next().unwrap_or_default().trim();
        let text = line.text.split("//").next().unwrap_or_default().trim().to_owned();
        let has_run = covered.lines.contains(&number);
        handlers.entry(name).or_default().push(Line { row: line.row + 1, text, outcome: None, has_run });
        handler_of_row.insert(line.row + 1, name);
    }
    for number in 0..Trace::BRANCH {
        let Some(SourceLine { row, text, outcome, .. }) = design.line(Trace::BRANCH | number) else { break };
        if let Some((_, name)) = handler_of_row.range(..=row).next_back() {
            let has_run = covered.branches.contains(&number);
            handlers.entry(name).or_default().push(Line { row, text, outcome, has_run });
        }
    }
    handlers
}

/// The lines of a handler that no longer run. A text such as `return` may stand there several times, and it is lost only if fewer of
/// them run. So a new line that no run has needed is not named.
fn idle_lines<'a>(old: &[Line], new: &'a [Line]) -> Vec<&'a Line> {
    let running = |lines: &[Line], like: &Line| {
        lines.iter().filter(|line| line.has_run && line.text == like.text && line.outcome == like.outcome).count()
    };
    let is_lost = |line: &Line| running(new, line) < running(old, line) || guards_lost_code(line, old, new);
    new.iter().filter(|line| !line.has_run && is_lost(line)).collect()
}

/// Whether a condition that is never true stands before code in its own line that used to run, as in `if never { paid += 1 }`.
/// The line counts as run, because its condition was.
fn guards_lost_code(condition: &Line, old: &[Line], new: &[Line]) -> bool {
    let own = new.iter().find(|line| line.row == condition.row && line.outcome.is_none());
    let Some((_, rest)) = own.and_then(|line| line.text.split_once(&condition.text)) else { return false };
    let Some(first) = rest.split(['{', '}', ';']).map(str::trim).find(|piece| !piece.is_empty()) else { return false };
    let running = |lines: &[Line]| {
        lines.iter().filter(|line| line.has_run && line.outcome.is_none() && line.text.contains(first)).count()
    };
    condition.outcome == Some(true)
        && running(new) <= running(old)
        && !old.iter().any(|line| line.text == condition.text)
}

/// The statements that ran and were deleted from a handler. Nothing if it also has others than before, which may replace them.
fn removed_lines<'a>(old: &'a [Line], new: &[Line]) -> Vec<&'a Line> {
    let has = |lines: &[Line], like: &Line| lines.iter().any(|line| line.text == like.text);
    if !new.iter().all(|line| has(old, line)) {
        return Vec::new();
    }
    old.iter().filter(|line| line.has_run && line.outcome.is_none() && !has(new, line)).collect()
}

/// Whether the edit has removed an `assert`.
pub(super) fn has_fewer_asserts(find: &Scenario, changed: &Scenario) -> bool {
    changed.script().map(count_asserts) < find.script().map(count_asserts)
}

/// The checks that the edit has removed or changed.
pub(super) fn changed_checks(find: &Scenario, changed: &Scenario) -> Vec<ChangedCheck> {
    let after = checks(changed);
    let mut all = Vec::new();
    for ((name, guides_search), text) in checks(find) {
        let new_text = after.get(&(name.clone(), guides_search));
        // A check that was only renamed is still there.
        let is_kept = new_text == Some(&text) || new_text.is_none() && after.values().any(|other| *other == text);
        if !is_kept {
            all.push(ChangedCheck { name, is_removed: new_text.is_none(), guides_search });
        }
    }
    all
}

/// The text of each check of a script, without white space and comments, by its name and whether it guides searches.
fn checks(scenario: &Scenario) -> BTreeMap<(String, bool), String> {
    let mut checks = BTreeMap::new();
    let Some(design) = script::design(scenario) else { return checks };
    let squeezed = |text: &str| text.split("//").next().unwrap_or_default().split_whitespace().collect::<String>();
    for invariant in &design.invariants {
        let lines = design.lines.get(usize::from(invariant.handler.line)..).unwrap_or_default();
        let body = lines.iter().take_while(|line| line.block == lines[0].block);
        let text: String = body.map(|line| squeezed(&line.text)).collect();
        checks.insert((invariant.name.to_owned(), false), text.replace(invariant.name, ""));
    }
    for sometimes in sometimes::declared(scenario) {
        checks.insert((sometimes.name, true), squeezed(&sometimes.condition));
    }
    // Without its listed values, the fresh hunt would repeat none, and miss half a fix of a find that repeats one.
    for listed in parameter_values(&design) {
        checks.insert((format!("{}({} in …)", listed.request, listed.name), true), format!("{listed:?}"));
    }
    checks
}
