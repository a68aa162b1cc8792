//! Writes the teacher's table again with the grades, so that it can go back to where it came from. It keeps the table's
//! separator, line ends, encoding, titles and empty rows.

use super::roster::{Layout, Roster};
use crate::remark;
use std::fs::File;
use std::io::{Result, Write};

/// The headings of the columns that are added.
const HEADINGS: [&str; 3] = ["passed", "levels", "reason"];

/// How a table's letters are written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Encoding {
    Utf8,
    /// With a byte-order mark, by which spreadsheets know it. A table in UTF-16 becomes this, too.
    MarkedUtf8,
    /// Some code page. Each byte stands for the character of its number, so it is written back as it was.
    Unknown,
}

impl Encoding {
    /// A file's text and encoding.
    pub fn read(bytes: Vec<u8>) -> (String, Encoding) {
        match String::from_utf8(netsplit_text::decode(bytes.clone())) {
            Ok(text) if text.as_bytes() == bytes => (text, Encoding::Utf8),
            Ok(text) => (text, Encoding::MarkedUtf8),
            Err(_) => (bytes.into_iter().map(char::from).collect(), Encoding::Unknown),
        }
    }
}

/// A table that is being written.
pub struct Table {
    file: File,
    layout: Layout,
    encoding: Encoding,
    /// The column that gets the grades, if none are added.
    column: Option<usize>,
}

impl Table {
    /// Creates the file at `path`. `grade_column` is a heading, or a number from 1.
    pub fn create(
        path: &str,
        roster: Roster,
        encoding: Encoding,
        grade_column: Option<&str>,
    ) -> std::result::Result<Table, String> {
        let layout = roster.layout;
        let column = grade_column.map(|given| layout.column(given)).transpose()?;
        if let Some(column) = column {
            if roster.columns_read.contains(&column) {
                return Err(format!(
                    "{} has the names or the links: choose another --grade-column",
                    layout.titles(&[column])
                ));
            }
            for record in layout.records.iter().filter(|record| !record.cell(column).is_empty()) {
                let (line, title, cell) = (record.line, layout.titles(&[column]), record.cell(column));
                let fate =
                    if record.has_link() { "the grade replaces it" } else { "it stays, since the row has no link" };
                remark(&format!("warning: line {line} has {cell:?} in {title}; {fate}"));
            }
        }
        let file = File::create(path).map_err(|error| format!("cannot write {path}: {error}"))?;
        Ok(Table { file, layout, encoding, column })
    }

    /// Writes all that stands above the first student.
    pub fn begin(&self) -> Result<()> {
        if self.encoding == Encoding::MarkedUtf8 {
            (&self.file).write_all("\u{feff}".as_bytes())?;
        }
        let mut written = 0;
        if let Some(header) = &self.layout.header {
            self.between(0, header.span.start)?;
            let added = if self.column.is_none() { &HEADINGS[..] } else { &[] };
            self.record(self.padded(&header.written).into_iter().chain(added.iter().copied()))?;
            written = header.span.end;
        }
        self.between(written, self.start_of(0))
    }

    /// Writes a student's row, counted from 0, and the empty ones below it.
    pub fn row(&self, nth: usize, passed: usize, levels: usize, reason: &str) -> Result<()> {
        let record = &self.layout.records[nth];
        let (passed, levels) = (passed.to_string(), levels.to_string());
        // A reason begins with our words, so no spreadsheet takes it for a formula.
        let mut reason = netsplit_text::line(reason).to_string();
        if self.encoding == Encoding::Unknown {
            reason = reason.replace(|c: char| !c.is_ascii(), "?");
        }
        let mut cells = self.padded(&record.written);
        match self.column {
            // The teacher has graded or excused this student in another way.
            Some(column) if !record.has_link() && !record.cell(column).is_empty() => {}
            Some(column) => cells[column] = &passed,
            None => cells.extend([passed.as_str(), &levels, &reason]),
        }
        self.record(cells.into_iter())?;
        self.between(record.span.end, self.start_of(nth + 1))
    }

    fn start_of(&self, nth: usize) -> usize {
        self.layout.records.get(nth).map_or(self.layout.text.len(), |record| record.span.start)
    }

    /// A row's cells, as many as the widest row has.
    fn padded<'a>(&self, cells: &'a [String]) -> Vec<&'a str> {
        cells.iter().map(String::as_str).chain(std::iter::repeat("")).take(self.layout.width).collect()
    }

    fn record<'a>(&self, cells: impl Iterator<Item = &'a str>) -> Result<()> {
        let Layout { separator, line_end, .. } = self.layout;
        let quoted = |cell: &str| match cell.contains([separator, '"', '\n']) {
            true => format!("\"{}\"", cell.replace('"', "\"\"")),
            false => cell.to_owned(),
        };
        self.write(&(cells.map(quoted).collect::<Vec<_>>().join(&separator.to_string()) + line_end))
    }

    /// Writes a part of the input as it is.
    fn between(&self, from: usize, to: usize) -> Result<()> {
        self.write(&self.layout.text[from..to].replace('\n', self.layout.line_end))
    }

    fn write(&self, text: &str) -> Result<()> {
        match self.encoding {
            Encoding::Unknown => (&self.file).write_all(&text.chars().map(|c| c as u8).collect::<Vec<_>>()),
            Encoding::Utf8 | Encoding::MarkedUtf8 => (&self.file).write_all(text.as_bytes()),
        }
    }
}
