//! Cuts a table's text into records and cells, and finds its separator.

use super::vocabulary::{NAMES, mentions};
use crate::grade::feedback::without_feedback;
use crate::grade::links::has_link;
use netsplit_text::csv::SEPARATORS;
use std::ops::Range;

/// A line of a table, or several if a cell has line breaks.
pub struct Record {
    /// The number of its first line.
    pub line: usize,
    /// Where it stands in the text, with its line break.
    pub span: Range<usize>,
    /// Its cells with the spaces around them...
    pub written: Vec<String>,
    /// ...and without these and our feedback.
    pub(super) cells: Vec<String>,
    /// The columns in which it has a link.
    pub(super) links: Vec<usize>,
}

impl Record {
    /// Empty beyond the last one.
    pub fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }
    pub(super) fn columns_about(&self, words: &[&str]) -> Vec<usize> {
        (0..self.cells.len()).filter(|column| mentions(self.cell(*column), words)).collect()
    }
}

/// The separator, with its records, that gives headings as wide as a student's row. Next, it leaves the most links in cells
/// of their own, and cuts the most rows.
pub(super) fn best_records(text: &str) -> (char, Vec<Record>) {
    let score = |(_, records): &(char, Vec<Record>)| {
        let is_alone = |cell: &str| !cell.contains(SEPARATORS) && !cell.contains('"');
        let alone = records.iter().filter(|it| it.links.iter().any(|column| is_alone(it.cell(*column)))).count();
        let (top, rows) = records.split_at(records.iter().take_while(|it| it.links.is_empty()).count());
        let fits =
            |it: &Record| it.cells.len() > 1 && rows.iter().take(10).any(|row| row.cells.len() == it.cells.len());
        let is_headed = top.iter().any(|it| fits(it) && !it.columns_about(NAMES).is_empty());
        (is_headed, alone, records.iter().filter(|it| it.cells.len() > 1).count())
    };
    // Of equals, the last one counts.
    let all = SEPARATORS.into_iter().rev().map(|separator| (separator, records(text, separator)));
    all.max_by_key(score).unwrap_or_default()
}

/// The records that are not empty. The text's lines end in line feeds.
fn records(text: &str, separator: char) -> Vec<Record> {
    let mut builder = csv::ReaderBuilder::new();
    builder.has_headers(false).flexible(true).delimiter(separator as u8);
    // The reader has begun at `start`, and the next record begins at `at`.
    let (mut reader, mut start, mut at) = (builder.from_reader(text.as_bytes()), 0, 0);
    let (mut records, mut line) = (Vec::new(), 1);
    while let Some(Ok(record)) = reader.records().next() {
        let begin = text.len() - text[at..].trim_start_matches('\n').len();
        let mut end = start + reader.position().byte() as usize;
        let mut written: Vec<String> = record.iter().map(str::to_owned).collect();
        // A quote that is never closed would swallow the rows below it.
        let is_row = |line: &str| line.contains(separator) && line.split(separator).any(has_link);
        let is_closed = |cell: &str| {
            let after = text[begin..end].split_once(&format!("\"{}\"", cell.replace('"', "\"\"")));
            after.is_some_and(|(_, rest)| rest.is_empty() || rest.starts_with([separator, '\n']))
        };
        if written.iter().any(|cell| cell.lines().skip(1).any(is_row) && !is_closed(cell)) {
            let own = text[begin..].lines().next().unwrap_or_default();
            (written, end) = (own.split(separator).map(str::to_owned).collect(), text.len().min(begin + own.len() + 1));
            (reader, start) = (builder.from_reader(&text.as_bytes()[end..]), end);
        }
        let cells: Vec<String> = written.iter().map(|cell| bare(&without_feedback(cell))).collect();
        // A line of dashes counts as empty.
        if cells.iter().any(|cell| cell.contains(char::is_alphanumeric)) {
            let links = (0..cells.len()).filter(|column| has_link(&cells[*column])).collect();
            records.push(Record { line: line + begin - at, span: begin..end, written, cells, links });
        }
        line += text[at..end].matches('\n').count();
        at = end;
    }
    records
}

/// A cell without spaces around it. After a space, the library leaves quotes as they stand.
fn bare(cell: &str) -> String {
    let cell = cell.trim();
    cell.strip_prefix('"').and_then(|it| it.strip_suffix('"')).unwrap_or(cell).to_owned()
}
