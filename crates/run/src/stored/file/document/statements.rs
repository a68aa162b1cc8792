//! Splits valid TOML into its headers and pairs, with their places in the text.

use crate::check::Step;
use crate::file::strings::after_string;
use std::ops::Range;
use toml::de::{DeTable, DeValue};

/// A header such as `[network]`, or a pair such as `loss = "5%"`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Statement {
    /// The table or the value that it defines, from the top of the file.
    pub path: Vec<Step>,
    /// Its lines, with the last line break.
    pub lines: Range<usize>,
    /// The value of a pair; nothing for a header.
    pub value: Option<Range<usize>>,
    /// The comments on its lines.
    pub comments: Vec<Range<usize>>,
}

/// The statements of a text that is valid TOML.
pub(super) fn statements(text: &str) -> Vec<Statement> {
    let (mut all, mut table) = (Vec::new(), Vec::new());
    // The lists of tables so far, each with its length.
    let mut lists: Vec<(Vec<Step>, usize)> = Vec::new();
    let mut start = if text.starts_with('\u{feff}') { '\u{feff}'.len_utf8() } else { 0 };
    while start < text.len() {
        let Scanned { end, equals, code_end, comments } = scan(text.as_bytes(), start);
        let (lines, code) = (start..end, text[start..code_end].trim());
        if let Some(equals) = equals {
            let path = table.iter().cloned().chain(keys(&text[start..equals])).collect();
            let value = code_end - text[equals + 1..code_end].trim_start().len()..code_end;
            all.push(Statement { path, lines, value: Some(value), comments });
        } else if !code.is_empty() {
            table = header(code, &mut lists);
            all.push(Statement { path: table.clone(), lines, value: None, comments });
        }
        start = end;
    }
    all
}

/// The path of a header's table. A key that names a list of tables stands for the latest of them.
fn header(code: &str, lists: &mut Vec<(Vec<Step>, usize)>) -> Vec<Step> {
    let (keys, mut path) = (keys(code.trim_matches(['[', ']'])), Vec::new());
    let last = keys.len();
    for (depth, key) in (1..).zip(keys) {
        path.push(key);
        let is_added = depth == last && code.starts_with("[[");
        match lists.iter_mut().find(|(list, _)| *list == path) {
            Some((_, length)) => {
                *length += usize::from(is_added);
                path.push(Step::Index(*length - 1));
            }
            None if is_added => {
                lists.push((path.clone(), 1));
                path.push(Step::Index(0));
            }
            None => {}
        }
    }
    path
}

/// The parts of a key, which may have dots and quotes.
fn keys(written: &str) -> Vec<Step> {
    let line = format!("{written} = 0");
    let Ok(parsed) = DeTable::parse(&line) else { return Vec::new() };
    let (mut table, mut keys) = (Some(parsed.get_ref()), Vec::new());
    while let Some((key, value)) = table.and_then(|table| table.iter().next()) {
        keys.push(Step::Key(key.get_ref().to_string()));
        table = if let DeValue::Table(inner) = value.get_ref() { Some(inner) } else { None };
    }
    keys
}

/// A line, together with the lines that its value continues on.
struct Scanned {
    end: usize,
    /// Where its `=` is.
    equals: Option<usize>,
    /// After the last character that is no space and in no comment.
    code_end: usize,
    comments: Vec<Range<usize>>,
}

fn scan(text: &[u8], start: usize) -> Scanned {
    let (mut at, mut depth) = (start, 0);
    let mut found = Scanned { end: text.len(), equals: None, code_end: start, comments: Vec::new() };
    while let Some(byte) = text.get(at) {
        let mut next = at + 1;
        match byte {
            b'\n' if depth == 0 => return Scanned { end: next, ..found },
            b'#' => {
                next = at + text[at..].iter().take_while(|byte| !b"\r\n".contains(byte)).count();
                found.comments.push(at..next);
            }
            b'"' | b'\'' => next = after_string(text, at),
            b'[' | b'{' => depth += 1,
            b']' | b'}' => depth -= 1,
            b'=' => found.equals = found.equals.or(Some(at)),
            _ => {}
        }
        if *byte != b'#' && !byte.is_ascii_whitespace() {
            found.code_end = next;
        }
        at = next;
    }
    found
}
