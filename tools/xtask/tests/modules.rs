//! Modules import each other in one direction: whoever reads one need not read those above it. A file and its folder are one
//! module here. The protocols are left out: the files of a protocol are the sections of one process.

use crate::source::code;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

const SOURCES: [&str; 18] = [
    "src",
    "crates/histories/src",
    "crates/cli/src",
    "crates/exchange/src",
    "crates/search/src",
    "crates/maelstrom/src",
    "crates/node/src",
    "crates/plot/src",
    "crates/conditions/src",
    "crates/run/src",
    "crates/teaching/src",
    "crates/draw/src",
    "crates/sim/src",
    "crates/analysis/src",
    "crates/text/src",
    "crates/wasi-host/src",
    "crates/wasi/src",
    "tools/xtask/src",
];

type Module = Vec<String>;

/// The code of every module of a crate, without its tests and comments.
fn modules(folder: &Path, within: &Module, found: &mut BTreeMap<Module, String>) {
    for entry in fs::read_dir(folder).expect("a folder").flatten() {
        let (path, name) = (entry.path(), entry.path().file_stem().expect("a name").display().to_string());
        let root = ["mod", "lib", "main"].contains(&name.as_str());
        let module = if root { within.clone() } else { [&within[..], &[name]].concat() };
        if path.is_dir() {
            modules(&path, &module, found);
        } else if path.extension().is_some_and(|ending| ending == "rs") && !path.ends_with("tests.rs") {
            let text = fs::read_to_string(&path).expect("a text");
            found.entry(module).or_default().push_str(&code(&text));
        }
    }
}

/// The paths that a `use` names: `a::{b, c::d}` are two.
fn expand(tree: &str, before: &[String]) -> Vec<Module> {
    let Some((head, rest)) = tree.split_once('{') else {
        return vec![before.iter().cloned().chain(names(tree)).collect()];
    };
    let before: Module = before.iter().cloned().chain(names(head)).collect();
    let (mut parts, mut depth) = (vec![String::new()], 0);
    for c in rest[..rest.rfind('}').expect("a closing bracket")].chars() {
        depth += i32::from(c == '{') - i32::from(c == '}');
        match c {
            ',' if depth == 0 => parts.push(String::new()),
            _ => parts.last_mut().expect("the first is there").push(c),
        }
    }
    parts.iter().filter(|part| !part.trim().is_empty()).flat_map(|part| expand(part, &before)).collect()
}

/// What stands between `use` and the semicolon.
fn imports(code: &str) -> impl Iterator<Item = &str> {
    let item = |(at, _): &(usize, &str)| {
        let before = code[..*at].rsplit('\n').next().unwrap_or_default().trim();
        before.is_empty() || (before.starts_with("pub") && !before.contains(' '))
    };
    code.match_indices("use ").filter(item).filter_map(|(at, found)| Some(code[at + found.len()..].split_once(';')?.0))
}

fn names(path: &str) -> impl Iterator<Item = String> + '_ {
    path.split("::").map(str::trim).filter(|name| !name.is_empty()).map(str::to_owned)
}

/// The modules that one names, in imports and elsewhere.
fn named(module: &Module, code: &str, all: &BTreeMap<Module, String>) -> BTreeSet<Module> {
    let uses = imports(code).flat_map(|tree| expand(tree, &[]));
    let words = code.split(|c: char| !(c.is_alphanumeric() || "_:".contains(c)));
    let inline = words.filter(|word| word.starts_with("crate::") || word.starts_with("super::"));
    let resolve = |path: Module| {
        let up = path.iter().take_while(|name| *name == "super").count();
        let base = match path.first().map(String::as_str) {
            Some("crate") => path[1..].to_vec(),
            Some("super") => [&module[..module.len().checked_sub(up)?], &path[up..]].concat(),
            Some("self") => [&module[..], &path[1..]].concat(),
            _ => [&module[..], &path[..]].concat(),
        };
        (1..=base.len()).rev().map(|length| base[..length].to_vec()).find(|path| all.contains_key(path))
    };
    let family = |other: &Module| module.starts_with(other) || other.starts_with(module);
    uses.chain(inline.map(|path| names(path).collect())).filter_map(resolve).filter(|other| !family(other)).collect()
}

/// The page's layers, lowest first. The files beside them start the page, and may use all.
const LAYERS: [&str; 7] = ["icons", "browser", "state", "stage", "handle", "actions", "panels"];
/// The folders of `state`, `actions` and `panels`.
const SUBJECTS: [&str; 8] = ["analysis", "editor", "gallery", "labs", "lessons", "playing", "searches", "shell"];

fn page_modules() -> BTreeMap<Module, String> {
    let mut all = BTreeMap::new();
    modules(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../src"), &Vec::new(), &mut all);
    all
}

#[test]
fn a_layer_of_the_page_uses_only_those_below_it() {
    let height = |module: &Module| match &module[..] {
        [app, layer, ..] if app == "app" => LAYERS.iter().position(|it| it == layer).unwrap_or(LAYERS.len()),
        _ => 0,
    };
    let all = page_modules();
    for (module, code) in all.iter().filter(|(module, _)| height(module) > 0) {
        for other in named(module, code, &all) {
            assert!(height(&other) <= height(module), "{} uses {}", module.join("::"), other.join("::"));
        }
    }
}

#[test]
fn the_layers_of_the_page_have_the_same_subjects() {
    let all = page_modules();
    for (layer, shared) in [("state", None), ("actions", Some("dispatch")), ("panels", Some("widgets"))] {
        let inside = all.keys().filter(|module| module.len() == 3 && module[..2] == ["app", layer]);
        let subjects: Vec<&str> = inside.map(|module| module[2].as_str()).filter(|it| Some(*it) != shared).collect();
        assert_eq!(subjects, SUBJECTS, "src/app/{layer}");
    }
}

#[test]
fn modules_import_each_other_in_one_direction() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    for folder in SOURCES {
        let mut all = BTreeMap::new();
        modules(&root.join(folder), &Vec::new(), &mut all);
        let mut open: BTreeMap<Module, BTreeSet<Module>> =
            all.iter().map(|(module, code)| (module.clone(), named(module, code, &all))).collect();
        // Whoever names none of those that are left, or is named by none, is no part of a circle.
        while let Some(module) =
            open.keys().find(|it| open[*it].is_empty() || !open.values().any(|named| named.contains(*it))).cloned()
        {
            open.remove(&module);
            for named in open.values_mut() {
                named.remove(&module);
            }
        }
        assert!(open.is_empty(), "{folder}: these modules import each other in a circle: {open:?}");
    }
}
