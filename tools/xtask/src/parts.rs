//! Splits the released program into parts, at the places that `later!` marks (`crates/parts`). `www/parts.js` loads them.
//!
//! Trunk has given the whole module to wasm-bindgen by then. The splitter needs it as the linker has left it, so this runs
//! wasm-bindgen again, and replaces Trunk's files.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::project::{Project, entries};
use crate::{Failure, folders, programs, scenarios, wasm_opt};

/// `cargo xtask dist` sets this variable for Trunk's hook, and builds the page with the feature `split`.
pub const SPLIT: &str = "NETSPLIT_SPLIT";

const LINKED: &str = "target/wasm32-unknown-unknown/page/page.wasm";
/// The splitter's own loader. It cannot answer at once, so ours takes its place, and only its list of chunks is read.
const ITS_LOADER: &str = "__wasm_split.js";
const LOADER: &str = "parts.js";
const NO_PARTS: &str = "const PARTS = {};";

/// The parts that are no families of protocols. `www/parts.js` knows the first and the last.
const SHARED: &str = "shared";
const TOOLS: &str = "tools";
const ENCODER: &str = "gif";

const EMPTY_MODULE: &[u8] = b"\0asm\x01\0\0\0";
/// wasm-opt takes a second to start, so modules of fewer bytes go without it.
const WORTH_OPTIMISING: u64 = 40_000;

/// Replaces `program` by its first part, and adds the others to its folder. Returns the page that names their loader.
pub fn split(project: &Project, program: &Path, html: &str) -> Result<String, Failure> {
    let site = program.parent().ok_or("the program is in no folder")?;
    let pieces = project.root.join("target/xtask/parts");
    folders::empty(&pieces)?;
    programs::run(project.command("wasm-split-cli", &[LINKED]).arg(&pieces))?;
    bind(project, &pieces.join("main.wasm"), program)?;

    let module = |name: &str| -> Result<Vec<u8>, Failure> {
        let path = pieces.join(name).with_extension("wasm");
        if fs::metadata(&path).map_err(folders::failure(&path))?.len() >= WORTH_OPTIMISING {
            wasm_opt::optimise(project, &path)?;
        }
        fs::read(&path).map_err(folders::failure(&path))
    };
    let mut parts = BTreeMap::from([(SHARED.to_owned(), EMPTY_MODULE.to_vec())]);
    for file in entries(&pieces)? {
        if let Some(name) = file.strip_prefix("split_").and_then(|rest| rest.strip_suffix(".wasm")) {
            parts.insert(name.to_owned(), module(&file)?);
        }
    }
    for (chunk, users) in chunks(&folders::read(&pieces.join(ITS_LOADER))?) {
        let part = parts.get_mut(home(&users)).ok_or_else(|| format!("{chunk} belongs to no part: {users:?}"))?;
        append(part, "chunk", &module(&chunk)?);
    }

    let families = scenarios::families(&project.root)?;
    let (mut table, mut imports) = (String::new(), String::new());
    for (name, mut part) in parts {
        let protocols = families.get(&name).map(|family| family.protocols.clone()).unwrap_or_default();
        if name == TOOLS {
            append(&mut part, "scenarios", scenarios::theory(&project.root)?.as_bytes());
        } else if let Some(family) = families.get(&name).filter(|family| !family.is_first()) {
            append(&mut part, "scenarios", family.texts.as_bytes());
        }
        let protocols = Vec::from_iter(protocols.iter().filter(|name| *name != scenarios::FIRST_PROTOCOL));
        table += &format!("  {name}: {{ bytes: {}, protocols: {protocols:?} }},\n", part.len());
        imports += &format!("export const __wasm_split_load_{name} = answer({name:?});\n");
        folders::write(&site.join("parts").join(name).with_extension("wasm"), part)?;
    }
    let loader = folders::read(&project.root.join("www").join(LOADER))?;
    if !loader.contains(NO_PARTS) {
        return Err(format!("{LOADER} has no line `{NO_PARTS}`"));
    }
    folders::write(&site.join(LOADER), loader.replace(NO_PARTS, &format!("const PARTS = {{\n{table}}};")) + &imports)?;
    let html = html.replacen(" data-wasm=", &format!(" data-parts=\"{LOADER}\" data-wasm="), 1);
    Ok(html.replacen("</head>", &format!("<link rel=\"modulepreload\" href=\"{LOADER}\"></head>"), 1))
}

/// Writes the first part and its bindings over Trunk's `program` and the script beside it.
fn bind(project: &Project, first: &Path, program: &Path) -> Result<(), Failure> {
    let name = program.file_name().and_then(|name| name.to_str()?.strip_suffix("_bg.wasm"));
    let (name, site) = name.zip(program.parent()).ok_or("Trunk has named the program in another way")?;
    // The other parts import the linker's table and stack pointer.
    let options = ["--target=web", "--no-typescript", "--keep-lld-exports", "--no-demangle", "--out-name", name];
    programs::run(project.command("wasm-bindgen", &options).arg("--out-dir").arg(site).arg(first))?;
    let script = site.join(name).with_extension("js");
    let bindings = folders::read(&script)?;
    folders::write(&script, bindings.replace(&format!("from \"./{ITS_LOADER}\""), &format!("from \"./{LOADER}\"")))
}

/// The modules with code that several parts use, each with those parts. The splitter's loader has a comment with them above
/// each chunk.
fn chunks(loader: &str) -> Vec<(String, Vec<&str>)> {
    let mut found = Vec::new();
    for (comment, line) in loader.lines().zip(loader.lines().skip(1)) {
        if let Some((number, _)) = line.strip_prefix("const __chunk_").and_then(|rest| rest.split_once(' ')) {
            let users = comment.trim_start_matches("/* ").trim_end_matches(" */");
            found.push((format!("chunk_{number}"), users.split(", ").collect()));
        }
    }
    found
}

/// The part that carries a chunk of these `users`. The tools are used only with all families, and the encoder only with the tools.
fn home<'a>(users: &[&'a str]) -> &'a str {
    match Vec::from_iter(users.iter().filter(|user| ![TOOLS, ENCODER].contains(user)))[..] {
        [] => TOOLS,
        [family] => family,
        _ => SHARED,
    }
}

/// Adds a custom section to a module.
fn append(module: &mut Vec<u8>, name: &str, contents: &[u8]) {
    module.push(0);
    // Its length, in LEB128.
    let mut length = 1 + name.len() + contents.len();
    while length >= 0x80 {
        module.push(length as u8 | 0x80);
        length >>= 7;
    }
    module.extend([length as u8, name.len() as u8]);
    module.extend([name.as_bytes(), contents].concat());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chunk_arrives_no_later_than_any_of_its_users() {
        let loader = "/* gif, tools */\nconst __chunk_7 = a;\n/* one, tools */\nconst __chunk_8 = b;\n/* one, other */\nconst __chunk_9 = c;";
        let homes = Vec::from_iter(chunks(loader).iter().map(|(chunk, users)| format!("{chunk} {}", home(users))));
        assert_eq!(homes, ["chunk_7 tools", "chunk_8 one", "chunk_9 shared"]);
    }
}
