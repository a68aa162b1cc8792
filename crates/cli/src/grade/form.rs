//! Tells what kind of file was handed in.

use super::links::has_link;
use crate::input_files;
use crate::io_error::describe;
use netsplit_program::javascript::{is_javascript, typescript_advice};
use netsplit_run::{file, program};
use netsplit_text::csv::SEPARATORS;
use std::io::Read;
use std::path::Path;

/// The largest file that is read, in bytes: the zip file of a class.
const LARGEST: u64 = 256 << 20;
/// The commands that start a file with such an ending.
const INTERPRETERS: [(&str, &str); 5] = [
    (".py", if cfg!(windows) { "python" } else { "python3" }),
    (".java", "java"),
    (".jar", "java -jar"),
    (".rb", "ruby"),
    (".sh", "bash"),
];
/// The first bytes of programs for Linux and macOS.
const EXECUTABLES: [&[u8]; 2] = [b"\x7fELF", b"\xcf\xfa\xed\xfe"];

/// A kind of file.
#[derive(PartialEq, Eq)]
pub enum Form {
    Table,
    Link,
    /// JavaScript or WebAssembly.
    Program,
    /// A program that cannot be simulated, with the interpreter for its ending.
    Process(Option<&'static str>),
    SavedRun,
    Lab,
    Scenario,
    Script,
    /// A workbook, a document, a picture or an archive.
    Packed,
    /// None of these, unless it is a script with another ending.
    Other,
}

/// The bytes of a file, or of standard input for `-`.
pub fn bytes(path: &Path) -> Result<Vec<u8>, String> {
    let from: Box<dyn Read> = if path == Path::new("-") {
        Box::new(crate::input_files::stdin())
    } else {
        Box::new(crate::input_files::open(path).map_err(|error| describe(&error))?)
    };
    let mut bytes = Vec::new();
    from.take(LARGEST + 1).read_to_end(&mut bytes).map_err(|error| describe(&error))?;
    if bytes.len() as u64 > LARGEST {
        return Err(format!("the file has more than {} MB", LARGEST >> 20));
    }
    Ok(bytes)
}

/// What a file is, by its ending or else by its content.
pub fn of(path: &str, bytes: &[u8]) -> Form {
    let ends = |endings: &[&str]| endings.iter().any(|ending| path.to_lowercase().ends_with(ending));
    let begins = |all: &[&[u8]]| all.iter().any(|first| bytes.starts_with(first));
    if let Some((_, interpreter)) = INTERPRETERS.iter().find(|(ending, _)| ends(&[ending])) {
        return Form::Process(Some(interpreter));
    }
    if begins(&[b"PK\x03\x04", b"\xd0\xcf\x11\xe0", b"%PDF", b"\x89PNG", b"\xff\xd8\xff"]) {
        return Form::Packed;
    }
    let text = &input_files::text(bytes);
    let code = || text.lines().filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n");
    match () {
        () if program::is_saved(bytes) => Form::SavedRun,
        () if ends(&[".wasm"]) || begins(&[b"\0asm"]) => Form::Program,
        () if is_javascript(path) || typescript_advice(path).is_some() => Form::Program,
        () if ends(&[".csv", ".tsv"]) => Form::Table,
        () if ends(&[".script"]) => Form::Script,
        () if ends(&[".exe"]) || begins(&EXECUTABLES) || begins(&[b"#!"]) => Form::Process(None),
        () if file::kind(text) == file::Kind::Lab => Form::Lab,
        () if ends(&[".toml"]) || file::script_text(text).is_some() => Form::Scenario,
        () if ends(&[".html", ".htm", ".eml", ".url", ".webloc", ".rtf"]) => Form::Link,
        () if !code().lines().any(has_link) && !has_link(&code()) => Form::Other,
        () if !text.trim_start().starts_with('<') && has_rows(text) => Form::Table,
        () => Form::Link,
    }
}

/// Whether the first line after any comments loads a module of JavaScript.
pub fn begins_like_javascript(text: &str) -> bool {
    let is_code = |line: &&str| !line.is_empty() && !line.starts_with(['/', '*']) && !line.contains("use strict");
    let first = text.lines().map(str::trim).find(is_code).unwrap_or_default();
    first.starts_with("import {")
        || first.starts_with("import ") && first.contains(" from ")
        || first.contains("require(")
}

/// Whether a text with links is a table, and not a letter.
fn has_rows(text: &str) -> bool {
    let is_link = |cell: &str| !cell.trim().contains(' ') && has_link(cell);
    let is_row = |line: &str| line.contains('\t') || line.contains(SEPARATORS) && line.split(SEPARATORS).any(is_link);
    let lines = || text.lines().filter(|line| has_link(line));
    lines().any(is_row) || lines().filter(|line| line.contains(['#', '/'])).count() > 1
}
