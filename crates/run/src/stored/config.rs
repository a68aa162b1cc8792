//! The table `config` of files, links and digests. Besides a protocol's settings, it holds several fields of a scenario under
//! reserved keys. FROZEN: earlier releases had no other place for them.
//!
//! A file has tables of its own for most of them, and its `[config]` only has the code. But it may use any of the keys.

use crate::model::annotations::{Annotations, MOST_STEPS, Position, is_name};
use crate::model::{Code, Files, GivenStart, LabReference, Program, Scenario};
use crate::problem::Problem;
use crate::sites::{self, MOST_SITES, SitePlan};
use crate::start_table;
use crate::tolerance::{self, TOLERATES, Tolerance};
use crate::tree::Tree;
use netsplit_program::BAD_FILES;
use netsplit_protocols::picture::PictureKind;
use netsplit_protocols::{Impossible, Words, words};
use netsplit_sim::{NodeId, Span};
use netsplit_text::CollectMap;
use serde::Deserialize;
use std::collections::BTreeMap;

// These keys are reserved for every protocol, as is `tolerates`. No setting has a dot in its name.
const SITES: &str = "network.sites";
const PICTURE: &str = "view.picture";
const DRAWING: &str = "view.drawing";
const START: &str = "start.table";

// These are reserved for scripts...
pub(super) const SCRIPT: &str = "script";
pub(super) const EXAM: &str = "exam";

// ...and these for programs.
const PROGRAM: &str = "program";
const DIGEST: &str = "digest";
const SOURCE: &str = "source";
const IMPORTS: &str = "imports";
const FILES: &str = "files";
const LAB: &str = "lab";

type Table = BTreeMap<String, Tree>;
/// Keys and values, in the order in which a file has them.
type Entries = Vec<(&'static str, Tree)>;

/// The table as links and digests have it.
pub(crate) fn whole(scenario: &Scenario) -> Table {
    let mut table = with_code(&scenario.config, &scenario.code);
    let reserved = [
        (TOLERATES, unless_empty(tolerance_entries(&scenario.tolerance))),
        (SITES, unless_empty(site_entries(&scenario.sites))),
        (PICTURE, scenario.picture.map(|picture| text(picture.name()))),
        (DRAWING, unless_empty(drawing_entries(&scenario.drawing))),
        (START, (!scenario.start.is_empty()).then(|| start_tree(&scenario.start))),
    ];
    for (key, value) in reserved {
        if let Some(value) = value {
            table.insert(key.to_owned(), value);
        }
    }
    table
}

/// The table as files have it.
pub(super) fn with_code(settings: &Table, code: &Code) -> Table {
    let texts = match code {
        Code::BuiltIn => Vec::new(),
        Code::Script { text, exam } => vec![(SCRIPT, text.clone()), (EXAM, exam.clone())],
        Code::Program(Program { name, digest, source, imports, files, lab }) => vec![
            (PROGRAM, (!name.is_empty()).then(|| name.clone())),
            (DIGEST, digest.map(|digest| digest.to_string())),
            (SOURCE, source.clone()),
            (IMPORTS, written(imports)),
            (FILES, written(files)),
            (LAB, lab.clone().map(|(LabReference::Address(text) | LabReference::File(text))| text)),
        ],
    };
    let mut table = settings.clone();
    for (key, text) in texts {
        if let Some(text) = text {
            table.insert(key.to_owned(), Tree::Text(text));
        }
    }
    table
}

/// Reads an entry of the table `config` into a scenario that has its protocol: as a setting, or into the field that its key is
/// reserved for.
///
/// # Errors
/// The value does not fit a reserved key. A picture or a drawing's name that makes no sense is only left out.
pub fn set_config(scenario: &mut Scenario, key: &str, value: Tree) -> Result<(), Problem> {
    scenario.config.remove(key);
    let mut is_setting = false;
    match (key, &mut scenario.code) {
        (TOLERATES, _) => scenario.tolerance = read_tolerance(&value)?,
        (SITES, _) => scenario.sites = read_sites(&value).ok_or_else(|| sites::problem(sites::NO_GROUPS, &[]))?,
        (PICTURE, _) => scenario.picture = text_in(&value).and_then(PictureKind::named),
        (DRAWING, _) => scenario.drawing = read_drawing(&value),
        (START, _) => {
            scenario.start = read_start(&value).ok_or_else(|| start_table::problem(start_table::no_row()))?;
        }
        // The protocol reads these four, too. So a wrong value stays a setting, and the protocol says what is wrong with it.
        (SCRIPT, Code::Script { text: script, .. }) | (EXAM, Code::Script { exam: script, .. }) => {
            *script = text_in(&value).map(str::to_owned);
            is_setting = script.is_none();
        }
        (PROGRAM, Code::Program(program)) => {
            program.name = text_in(&value).unwrap_or_default().to_owned();
            is_setting = text_in(&value).is_none();
        }
        (DIGEST, Code::Program(program)) => {
            program.digest = text_in(&value).and_then(|text| text.parse().ok());
            is_setting = program.digest.is_none();
        }
        (SOURCE, Code::Program(program)) => program.source = Some(need_text(&value)?),
        (IMPORTS, Code::Program(program)) => {
            let json = need_text(&value)?;
            program.imports = spelt(serde_json::from_str(&json).unwrap_or_default(), json);
        }
        (FILES, Code::Program(program)) => {
            let json = need_text(&value)?;
            let wrong = |_| Problem::Impossible(Impossible::new(FILES, BAD_FILES));
            program.files = spelt(serde_json::from_str(&json).map_err(wrong)?, json);
        }
        (LAB, Code::Program(program)) => {
            // Its line break tells a file from an address.
            let text = need_text(&value)?;
            program.lab =
                Some(if text.contains('\n') { LabReference::File(text) } else { LabReference::Address(text) });
        }
        _ => is_setting = true,
    }
    if is_setting {
        scenario.config.insert(key.to_owned(), value);
    }
    Ok(())
}

fn text(text: &str) -> Tree {
    Tree::Text(text.to_owned())
}

fn texts(list: &[String]) -> Tree {
    Tree::List(list.iter().map(|item| text(item)).collect())
}

fn unless_empty(entries: Entries) -> Option<Tree> {
    (!entries.is_empty())
        .then(|| Tree::Map(entries.into_iter().map(|(key, value)| (key.to_owned(), value)).collect_map()))
}

fn text_in(value: &Tree) -> Option<&str> {
    if let Tree::Text(text) = value { Some(text) } else { None }
}

fn texts_in(value: &Tree) -> Option<Vec<String>> {
    let Tree::List(items) = value else { return None };
    items.iter().map(|item| text_in(item).map(str::to_owned)).collect()
}

fn span_in(value: &Tree) -> Option<Span> {
    text_in(value)?.parse().ok()
}

fn need_text(value: &Tree) -> Result<String, Problem> {
    String::deserialize(serde_json::Value::from(value.clone())).map_err(|error| Problem::Unreadable(error.to_string()))
}

/// Files are a JSON object in a text, because a link can hold a long text, but no large table.
fn written(files: &Files) -> Option<String> {
    match &files.spelling {
        Some(json) => Some(json.clone()),
        None if files.by_path.is_empty() => None,
        None => serde_json::to_string(&files.by_path).ok(),
    }
}

/// Files that are written back as this JSON.
fn spelt(by_path: BTreeMap<String, String>, json: String) -> Files {
    let mut files = Files::from(by_path);
    if written(&files).as_ref() != Some(&json) {
        files.spelling = Some(json);
    }
    files
}

pub(super) fn tolerance_entries(tolerance: &Tolerance<Vec<String>>) -> Entries {
    let Tolerance { faults, down, reliable, delay, fifo, drift, offset, requests } = tolerance;
    let intervals = requests.iter().map(|(name, interval)| (name.clone(), Tree::Text(interval.exact())));
    let entries = [
        ("faults", faults.map(|faults| Tree::Text(faults.to_string()))),
        ("down", down.map(|down| Tree::Int(down.into()))),
        ("reliable", (!reliable.is_empty()).then(|| texts(reliable))),
        ("delay", delay.map(|delay| Tree::Text(delay.exact()))),
        ("fifo", fifo.then_some(Tree::Bool(true))),
        ("drift", drift.map(|drift| Tree::Text(format!("{drift}ppm")))),
        ("offset", offset.map(|offset| Tree::Text(offset.exact()))),
        ("requests", (!requests.is_empty()).then(|| Tree::Map(intervals.collect_map()))),
    ];
    entries.into_iter().filter_map(|(key, value)| Some((key, value?))).collect()
}

fn read_tolerance(table: &Tree) -> Result<Tolerance<Vec<String>>, Problem> {
    let Tree::Map(fields) = table else { return Err(no_tolerance()) };
    let span = |value| span_in(value).ok_or_else(no_tolerance);
    let mut read = Tolerance::default();
    for (key, value) in fields {
        match (key.as_str(), value) {
            ("faults", Tree::Text(text)) => read.faults = Some(tolerance::faults(text)?),
            ("down", Tree::Int(count)) => read.down = Some(u16::try_from(*count).map_err(|_| no_tolerance())?),
            ("reliable", names) => read.reliable = texts_in(names).ok_or_else(no_tolerance)?,
            ("delay", delay) => read.delay = Some(span(delay)?),
            ("fifo", Tree::Bool(fifo)) => read.fifo = *fifo,
            ("drift", Tree::Text(text)) => {
                read.drift = Some(text.strip_suffix("ppm").and_then(|ppm| ppm.parse().ok()).ok_or_else(no_tolerance)?);
            }
            ("offset", offset) => read.offset = Some(span(offset)?),
            ("requests", Tree::Map(intervals)) => {
                for (name, interval) in intervals {
                    read.requests.insert(name.clone(), span(interval)?);
                }
            }
            _ => return Err(no_tolerance()),
        }
    }
    Ok(read)
}

fn no_tolerance() -> Problem {
    const FORM: Words = words(
        "this is not what a protocol tolerates: write a table like \
         { faults = \"crash=2,lost\", down = 1, reliable = [\"n1\"], delay = \"50ms\" }",
        "这不是协议容忍范围的写法：请写成表，如 \
         { faults = \"crash=2,lost\", down = 1, reliable = [\"n1\"], delay = \"50ms\" }",
    );
    Problem::Impossible(Impossible::new(TOLERATES, FORM))
}

pub(super) fn site_entries(plan: &SitePlan<String>) -> Entries {
    let SitePlan { groups, latency, pairs } = plan;
    if groups.is_empty() {
        return Vec::new();
    }
    let pair = |((a, b), latency): (&(u16, u16), &Span)| {
        (format!("{}-{}", u32::from(*a) + 1, u32::from(*b) + 1), Tree::Text(latency.exact()))
    };
    let mut entries = vec![
        ("sites", Tree::List(groups.iter().map(|group| texts(group)).collect())),
        ("site-latency", Tree::Text(latency.exact())),
    ];
    if !pairs.is_empty() {
        entries.push(("site-pairs", Tree::Map(pairs.iter().map(pair).collect_map())));
    }
    entries
}

fn read_sites(table: &Tree) -> Option<SitePlan<String>> {
    let Tree::Map(fields) = table else { return None };
    let Tree::List(groups) = fields.get("sites")? else { return None };
    if groups.len() > MOST_SITES {
        return None;
    }
    let mut plan = SitePlan { latency: span_in(fields.get("site-latency")?)?, ..SitePlan::<String>::default() };
    if let Some(pairs) = fields.get("site-pairs") {
        let Tree::Map(pairs) = pairs else { return None };
        for (key, latency) in pairs {
            plan.pairs.insert(sites::pair(key, groups.len())?, span_in(latency)?);
        }
    }
    Some(plan.with_groups(groups.iter().map(texts_in).collect::<Option<_>>()?))
}

fn drawing_entries(Annotations { names, is_exercise }: &Annotations) -> Entries {
    let stored = |(at, name): &(Position, String)| {
        Tree::List(vec![Tree::Int(at.node.0.into()), Tree::Int(at.step.into()), text(name)])
    };
    let mut entries = Vec::new();
    if !names.is_empty() {
        entries.push(("names", Tree::List(names.iter().map(stored).collect())));
    }
    if *is_exercise {
        entries.push(("exercise", Tree::Bool(true)));
    }
    entries
}

fn read_drawing(table: &Tree) -> Annotations {
    let Tree::Map(fields) = table else { return Annotations::default() };
    let names = match fields.get("names") {
        Some(Tree::List(names)) => names.iter().filter_map(read_name).collect(),
        _ => Vec::new(),
    };
    Annotations { names, is_exercise: fields.get("exercise") == Some(&Tree::Bool(true)) }
}

fn read_name(stored: &Tree) -> Option<(Position, String)> {
    let Tree::List(parts) = stored else { return None };
    let [Tree::Int(node), Tree::Int(step), Tree::Text(name)] = &parts[..] else { return None };
    let at = Position { step: u32::try_from(*step).ok()?, node: NodeId(u16::try_from(*node).ok()?) };
    ((1..=MOST_STEPS).contains(&at.step) && is_name(name)).then(|| (at, name.clone()))
}

/// A cell of the whole run is a text, and a node's row a table of texts.
fn start_tree(GivenStart { shared, rows }: &GivenStart) -> Tree {
    let cells = |cells: &BTreeMap<String, String>| -> Table {
        cells.iter().map(|(column, cell)| (column.clone(), text(cell))).collect_map()
    };
    let mut table = cells(shared);
    for (node, row) in rows {
        table.insert(node.clone(), Tree::Map(cells(row)));
    }
    Tree::Map(table)
}

fn read_start(table: &Tree) -> Option<GivenStart> {
    let Tree::Map(entries) = table else { return None };
    let mut start = GivenStart::default();
    for (key, entry) in entries {
        if let Tree::Map(cells) = entry {
            let row = start.rows.entry(key.clone()).or_default();
            for (column, cell) in cells {
                row.insert(column.clone(), text_in(cell)?.to_owned());
            }
        } else {
            start.shared.insert(key.clone(), text_in(entry)?.to_owned());
        }
    }
    Some(start)
}
