//! A scenario's given start: the `[start]` table, and the settings that questions vary. The protocol describes both, and
//! judges the cells.
//!
//! A protocol's `start.rs` describes its table and makes disks from it, with
//! `crates/protocols/common/src/start.rs`.

use crate::model::{GivenStart, Scenario};
use crate::names;
use crate::problem::Problem;
use netsplit_protocols::start::{Given, Review, Unfit};
use netsplit_protocols::{About, Cast};
use netsplit_protocols::{DiagramKind, Notation};
use netsplit_sim::{Bilingual, NodeId, told};
use serde_json::Value;

pub use netsplit_protocols::start::{Column, Form, StartTable, Varied, WrongCell};

/// The name of the table in files.
pub(crate) const KEY: &str = "start";
/// The most characters in a cell.
pub(crate) const LONGEST_CELL: usize = 400;

/// Whether the scenario's nodes start from a given state.
pub fn has_start(scenario: &Scenario) -> bool {
    !scenario.start.is_empty()
}

/// The scenario's table. It is empty if the scenario has none, or has not passed its check.
pub fn start_of(scenario: &Scenario) -> StartTable {
    read(scenario).unwrap_or_default()
}

/// The same scenario with another table.
pub(crate) fn with_start(mut scenario: Scenario, table: &StartTable) -> Scenario {
    let names = names_of(&scenario);
    let mut start = GivenStart::default();
    for (node, column, text) in table.cells().filter(|(.., text)| !text.trim().is_empty()) {
        let cells = match node.map(|node| names.get(node.index())) {
            None => &mut start.shared,
            Some(Some(name)) => start.rows.entry(name.clone()).or_default(),
            Some(None) => continue,
        };
        cells.insert(column.to_owned(), text.trim().to_owned());
    }
    scenario.start = start;
    scenario
}

/// A table as the protocol gets it.
pub(crate) fn given(scenario: &Scenario, table: StartTable) -> Given {
    let names = if table.is_empty() { Vec::new() } else { names_of(scenario) };
    Given { table, names }
}

/// The scenario after a person has edited its table: on the picture that shows the start.
///
/// # Errors
/// A cell is wrong.
pub fn edited(scenario: &Scenario, typed: &StartTable) -> Result<Scenario, WrongCell> {
    let mut table = StartTable::default();
    for (node, column, text) in typed.cells() {
        table.set(node, column, &text.chars().map(half_width).collect::<String>());
    }
    let Review { form, wrong } = review(scenario, &table);
    if let Some(wrong) = wrong {
        return Err(wrong);
    }
    let mut scenario = with_start(scenario.clone(), &table);
    if let Some(picture) = form.picture.filter(|_| has_start(&scenario)) {
        scenario.picture = Some(picture);
    }
    Ok(scenario)
}

/// Fills a table with text from a spreadsheet, from the cell of `first` in `column` on: a line for each node, and a tab
/// between its cells. Returns the number of lines for which there is no node.
///
/// An exam's table has a cell for each entry of a log. So if the fields do not fit the columns, each line is one cell.
pub fn paste(scenario: &Scenario, table: &mut StartTable, (first, column): (NodeId, &str), text: &str) -> usize {
    let Some(about) = scenario.about() else { return 0 };
    let (form, names, cast) = (form(scenario), names_of(scenario), names::cast(scenario, about));
    let columns: Vec<&Column> = form.columns.iter().skip_while(|it| it.name != column).collect();
    let has_cell = |node: &usize| columns.first().is_some_and(|it| it.parts.contains(&cast.parts[*node]));
    let nodes: Vec<usize> = (first.index()..names.len()).filter(has_cell).collect();
    let (mut by_columns, mut by_lines, mut is_too_wide) = (table.clone(), table.clone(), false);
    for (&node, line) in nodes.iter().zip(text.lines()) {
        let mut fields: Vec<&str> = line.trim_end().split('\t').collect();
        if fields.len() > 1 && fields[0].trim().eq_ignore_ascii_case(&names[node]) {
            fields.remove(0);
        }
        let node = Some(NodeId(node as u16));
        for (column, field) in columns.iter().zip(&fields) {
            by_columns.set(node, column.name, field.trim());
        }
        by_lines.set(node, column, fields.join(" ").trim());
        is_too_wide |= fields.len() > columns.len();
    }
    let prefers_lines = edited(scenario, &by_columns).is_err() && edited(scenario, &by_lines).is_ok();
    *table = if is_too_wide || prefers_lines { by_lines } else { by_columns };
    text.trim_end().lines().count().saturating_sub(nodes.len())
}

/// The ASCII sign for one that a Chinese keyboard types in its place.
fn half_width(sign: char) -> char {
    match sign {
        '！'..='～' => char::from((u32::from(sign) - u32::from('！')) as u8 + b'!'),
        '【' => '[',
        '】' => ']',
        '。' => '.',
        '“' | '”' => '"',
        other => other,
    }
}

/// What a question can set in a scenario.
pub fn form(scenario: &Scenario) -> Form {
    review(scenario, &StartTable::default()).form
}

/// The key that requests should ask for after the scenario's start, if the usual one does not fit it.
pub(crate) fn key(scenario: &Scenario) -> Option<String> {
    if has_start(scenario) { review(scenario, &start_of(scenario)).form.key } else { None }
}

/// The scenario without the cells that no longer fit its nodes, settings or script.
pub fn fitted(scenario: Scenario) -> Scenario {
    if !has_start(&scenario) {
        return scenario;
    }
    let mut table = start_of(&scenario);
    while let Some(WrongCell { node, column, .. }) = review(&scenario, &table).wrong {
        if table.get(node, &column).is_empty() {
            break; // Its default does not fit, and the check says so.
        }
        table.set(node, &column, "");
    }
    with_start(scenario, &table)
}

/// Whether links keep their messages in order; nothing where that is not what a question asks.
pub fn fifo(scenario: &Scenario) -> Option<bool> {
    match Notation::of(&scenario.protocol) {
        Some(Notation { fifo_unless: Some(bug), .. }) => Some(scenario.bugs.iter().all(|on| on != bug)),
        Some(Notation { kind: DiagramKind::Broadcasts, .. }) => Some(scenario.link.fifo),
        _ => scenario.script().map(|_| scenario.link.fifo),
    }
}

/// The same scenario with another answer of [`fifo`].
pub fn with_fifo(mut scenario: Scenario, is_fifo: bool) -> Scenario {
    // Such a protocol orders its channels by itself, unless that rule is switched off.
    match Notation::of(&scenario.protocol).and_then(|notation| notation.fifo_unless) {
        Some(bug) => {
            scenario.bugs.retain(|on| on != bug);
            scenario.bugs.extend((!is_fifo).then(|| bug.to_owned()));
        }
        None => scenario.link.fifo = is_fifo,
    }
    scenario
}

/// What is wrong with a stored table, and where.
pub(crate) struct TableError {
    pub why: Bilingual,
    /// The keys that lead there, the innermost first.
    pub keys: Vec<String>,
}

impl TableError {
    fn at(key: Option<&str>, why: Bilingual) -> TableError {
        TableError { why, keys: Vec::from_iter(key.map(str::to_owned)) }
    }
}

/// Checks the table of a scenario whose nodes have been checked.
pub(crate) fn check(scenario: &Scenario) -> Result<(), TableError> {
    if !has_start(scenario) {
        return Ok(());
    }
    let Some(WrongCell { node, column, why }) = review(scenario, &read(scenario)?).wrong else { return Ok(()) };
    let row = node.map(|node| names_of(scenario).swap_remove(node.index()));
    Err(TableError { why, keys: std::iter::once(column).chain(row).collect() })
}

/// What is said about an entry that should be a node's row, and is none.
pub(crate) fn no_row() -> Bilingual {
    told!(
        "write a row for each node, such as n1 = {{ log = \"1 1 2\" }}",
        "请为每个节点写一行，例如 n1 = {{ log = \"1 1 2\" }}"
    )
}

/// A link can hold any names.
fn read(scenario: &Scenario) -> Result<StartTable, TableError> {
    let mut table = StartTable::default();
    if !has_start(scenario) {
        return Ok(table);
    }
    let Some(about) = scenario.about() else { return Err(TableError::at(None, no_row())) };
    for (column, text) in &scenario.start.shared {
        if names::find(about, scenario, column).is_some() {
            return Err(TableError::at(Some(column), no_row()));
        }
        table.set(None, column, text);
    }
    for (name, row) in &scenario.start.rows {
        let Some(node) = names::find(about, scenario, name) else {
            return Err(TableError::at(Some(name), told!("there is no node {name}", "没有节点 {name}")));
        };
        for (column, text) in row {
            table.set(Some(node), column, text);
        }
    }
    Ok(table)
}

fn review(scenario: &Scenario, table: &StartTable) -> Review {
    let Some(about) = scenario.about() else { return Review::default() };
    let cast = names::cast(scenario, about);
    let ask = |table: &StartTable| {
        let given = given(scenario, table.clone());
        let Value::Object(config) = scenario.protocol_config() else { return Review::default() };
        netsplit_protocols::catalogue::review(&scenario.protocol, config, &given, &cast)
    };
    let blank = ask(&StartTable::default());
    // A protocol reads only its own columns, and its errors quote the cells.
    for (node, column, text) in table.cells() {
        if let Some(why) = out_of_form(about, &blank.form, &cast, (node, column), text) {
            return Review { wrong: Some(WrongCell { node, column: column.to_owned(), why }), ..blank };
        }
    }
    if table.is_empty() { blank } else { ask(table) }
}

/// Why a cell has no place in the form, if so.
fn out_of_form(
    about: &About,
    form: &Form,
    cast: &Cast,
    (node, column): (Option<NodeId>, &str),
    text: &str,
) -> Option<Bilingual> {
    if form.columns.is_empty() {
        return Some(told!("the start of {} cannot be set", "{} 的初始状态不能设置", about.name));
    }
    let part = node.and_then(|node| cast.parts.get(node.index()));
    let is_here = |it: &&Column| part.map_or(it.parts.is_empty(), |part| it.parts.contains(part));
    let known: Vec<&str> = form.columns.iter().filter(is_here).map(|it| it.name).collect();
    if known.contains(&column) {
        let is_long = text.chars().nth(LONGEST_CELL).is_some();
        return is_long
            .then(|| told!("a cell holds at most {LONGEST_CELL} characters", "一格最多 {LONGEST_CELL} 个字符"));
    }
    let known = known.join(", ");
    Some(match part {
        Some(part) if known.is_empty() => {
            told!("a {} has no row in the start", "{} 在初始状态中没有行", about.parts[*part].name)
        }
        Some(_) => told!("there is no column `{column}`: write {known}", "没有 `{column}` 这一列：请写 {known}"),
        None if known.is_empty() => told!("`{column}` is not a node", "`{column}` 不是节点"),
        None => {
            told!("`{column}` is neither a node nor one of these: {known}", "`{column}` 既不是节点，也不是 {known}")
        }
    })
}

/// What is wrong with the table, as the problem of a file.
pub(crate) fn problem(why: Bilingual) -> Problem {
    Problem::Impossible(Unfit::Cell(WrongCell { node: None, column: String::new(), why }).into())
}

fn names_of(scenario: &Scenario) -> Vec<String> {
    scenario.about().map(|about| names::names(about, scenario)).unwrap_or_default()
}
