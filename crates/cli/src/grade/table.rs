//! Writes the teacher's table again with the grades, so that it can go back to where it came from. It keeps the table's
//! separator, line ends, encoding, titles and empty rows.

use super::encoding::Encoding;
use super::maximum::{self, Maximum};
use super::roster::{Layout, Roster};
use crate::args::GradeArgs;
use crate::remark;
use netsplit_text::line;
use netsplit_text::words::quoted;
use std::fs::File;
use std::io::{Result, Write};

/// What a column gets.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Field {
    Passed,
    Levels,
    Reason,
    Points,
    Feedback,
}

/// A student's grade. Its texts begin with our words, so no spreadsheet takes them for formulas.
pub struct Entry<'a> {
    pub passed: usize,
    pub levels: usize,
    pub reason: &'a str,
    pub points: f64,
    pub feedback: &'a str,
}

/// What becomes of a student's work.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Work {
    Graded,
    /// It was handed in, but the command cannot grade it.
    Ungraded,
    Absent,
}

/// A table that is being written.
pub struct Table {
    file: File,
    /// The file gets this only at the end, so that a run that fails leaves the earlier grades there.
    text: String,
    layout: Layout,
    encoding: Encoding,
    /// The table's own columns that are filled.
    filled: Vec<(Field, usize)>,
    /// The new columns, with their headings.
    added: Vec<(Field, String)>,
    /// By row.
    work: Vec<Work>,
    /// By row.
    maxima: Vec<Option<Maximum>>,
}

impl Table {
    /// Opens or creates the file at `path`. `work` has an item for each row.
    pub fn create(
        path: &str,
        Roster { layout, columns_read, .. }: Roster,
        encoding: Encoding,
        work: Vec<Work>,
        how: &GradeArgs,
    ) -> std::result::Result<Table, String> {
        let grades = how.grade_column.as_deref().map(|given| layout.column(given)).transpose()?;
        let (mut filled, mut added) = (Vec::new(), Vec::new());
        match grades {
            Some(column) => filled.push((Field::Points, column)),
            None => added.extend([(Field::Passed, "passed"), (Field::Levels, "levels"), (Field::Reason, "reason")]),
        }
        if let Some(given) = &how.feedback_column {
            match layout.column(given) {
                Ok(column) if Some(column) == grades => return Err("grades and feedback need two columns".to_owned()),
                Ok(column) => filled.push((Field::Feedback, column)),
                Err(why) if given.parse::<usize>().is_ok() => return Err(why),
                Err(_) => {
                    remark(&format!("the table has no column {}, so it is added", quoted(given)));
                    added.push((Field::Feedback, given));
                }
            }
            if how.site.is_none() {
                remark("give your page's address as --site, so that students can click the links in their feedback");
            }
        }
        for &(_, column) in &filled {
            let title = layout.titles(&[column]);
            if columns_read.contains(&column) {
                return Err(format!("{title} has the names or the links: choose another column to write to"));
            }
            for (record, work) in layout.records.iter().zip(&work).filter(|(it, _)| !it.cell(column).is_empty()) {
                let fate = match work {
                    Work::Graded => "it is replaced",
                    Work::Ungraded => "it stays, since the solution is not graded",
                    Work::Absent => "it stays, since the row has no solution",
                };
                remark(&format!(
                    "warning: line {} has {} in {title}; {fate}",
                    record.line,
                    quoted(record.cell(column))
                ));
            }
        }
        let maxima = maximum::by_row(&layout, grades, grades.is_some() && how.out_of.is_none())?;
        let added = added.into_iter().map(|(field, heading)| (field, heading.to_owned())).collect();
        let file = File::options().write(true).create(true).truncate(false).open(path);
        let file = file.map_err(|error| format!("cannot write {path}: {error}"))?;
        Ok(Table { file, text: String::new(), layout, encoding, filled, added, work, maxima })
    }

    /// The most points of a student's row, counted from 0. A row that names none has those of the others.
    pub fn maximum(&self, nth: usize) -> Option<f64> {
        self.maxima[nth..].iter().chain(&self.maxima).find_map(|it| it.map(|(most, _)| most))
    }

    /// Writes all that stands above the first student.
    pub fn begin(&mut self, has_points: bool) {
        if has_points && self.filled.iter().all(|(field, _)| *field != Field::Points) {
            self.added.push((Field::Points, "points".to_owned()));
        }
        if self.encoding == Encoding::MarkedUtf8 {
            self.text.push('\u{feff}');
        }
        let mut written = 0;
        for (nth, record) in self.layout.header.iter().chain(&self.layout.subheadings).enumerate() {
            self.text.push_str(&self.between(written, record.span.start));
            let added = self.added.iter().map(|(_, heading)| if nth == 0 { heading.as_str() } else { "" });
            self.text.push_str(&self.record(self.padded(&record.written).into_iter().chain(added)));
            written = record.span.end;
        }
        self.text.push_str(&self.between(written, self.start_of(0)));
    }

    /// Writes a student's row, counted from 0, and the empty ones below it.
    pub fn row(&mut self, nth: usize, entry: &Entry<'_>) {
        let record = &self.layout.records[nth];
        // Spreadsheets put semicolons between cells where numbers have commas.
        let usual = if self.layout.separator == ';' { ',' } else { '.' };
        let sign = self.maxima[nth].and_then(|(_, sign)| sign).unwrap_or(usual);
        let work = self.work[nth];
        let text = |field: Field| match field {
            Field::Passed | Field::Points | Field::Feedback if work == Work::Ungraded => String::new(),
            Field::Passed => entry.passed.to_string(),
            Field::Levels => entry.levels.to_string(),
            Field::Reason => line(entry.reason).into_owned(),
            Field::Points => entry.points.to_string().replace('.', &sign.to_string()),
            Field::Feedback => line(entry.feedback).into_owned(),
        };
        // The teacher has graded or excused this student in another way.
        let stays = |column: usize| work != Work::Graded && !record.cell(column).is_empty();
        let is_excused = self.filled.iter().any(|(field, column)| *field == Field::Points && stays(*column));
        let mut cells: Vec<String> = self.padded(&record.written).into_iter().map(str::to_owned).collect();
        for &(field, column) in self.filled.iter().filter(|(_, column)| !is_excused && !stays(*column)) {
            cells[column] = text(field);
        }
        cells.extend(self.added.iter().map(|(field, _)| if is_excused { String::new() } else { text(*field) }));
        self.text.push_str(&self.record(cells.iter().map(String::as_str)));
        self.text.push_str(&self.between(record.span.end, self.start_of(nth + 1)));
    }

    fn start_of(&self, nth: usize) -> usize {
        self.layout.records.get(nth).map_or(self.layout.text.len(), |record| record.span.start)
    }

    /// A row's cells, as many as the widest row has.
    fn padded<'a>(&self, cells: &'a [String]) -> Vec<&'a str> {
        cells.iter().map(String::as_str).chain(std::iter::repeat("")).take(self.layout.width).collect()
    }

    fn record<'a>(&self, cells: impl Iterator<Item = &'a str>) -> String {
        let Layout { separator, line_end, .. } = self.layout;
        let quoted = |cell: &str| match cell.contains([separator, '"', '\n']) {
            true => format!("\"{}\"", cell.replace('"', "\"\"")),
            false => cell.to_owned(),
        };
        cells.map(quoted).collect::<Vec<_>>().join(&separator.to_string()) + line_end
    }

    /// A part of the input as it is.
    fn between(&self, from: usize, to: usize) -> String {
        self.layout.text[from..to].replace('\n', self.layout.line_end)
    }

    /// Replaces what the file holds.
    pub fn save(&self) -> Result<()> {
        // A pipe has no length.
        if self.file.metadata().is_ok_and(|it| it.is_file()) {
            self.file.set_len(0)?;
        }
        (&self.file).write_all(&self.encoding.write(&self.text))
    }
}
