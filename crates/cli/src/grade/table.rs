//! Writes the teacher's table again with the grades, so that it can go back to where it came from. It keeps the table's
//! separator, line ends, encoding, titles and empty rows.

use super::cells;
use super::encoding::Encoding;
use super::maximum::{self, Maximum};
use super::roster::{Layout, Roster};
use crate::args::GradeArgs;
use crate::{CommandError, output_file, remark};
use netsplit_text::words::quoted;
use std::path::PathBuf;

/// What a column gets.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Field {
    Passed,
    Levels,
    Reason,
    Points,
    Feedback,
}

/// The columns that a table gets without `--grade-column`. The last is there only if points say more than levels.
const OUR_COLUMNS: [(Field, &str); 4] =
    [(Field::Passed, "passed"), (Field::Levels, "levels"), (Field::Reason, "reason"), (Field::Points, "points")];
/// What platforms and teachers write in the place of a grade that is not required.
const EXCUSED: [&str; 4] = ["ex", "excused", "exempt", "免修"];

/// A student's grade.
pub struct Entry<'a> {
    /// Without one, only the reason counts.
    pub has_mark: bool,
    pub passed: usize,
    pub levels: usize,
    pub reason: &'a str,
    pub points: f64,
    pub feedback: &'a str,
    pub link: Option<&'a str>,
}

/// Whether a row has something to grade.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Work {
    HandedIn,
    Absent,
    /// It has nothing, and may be a footer.
    NoStudent,
}

/// A table that is being written.
pub struct Table {
    path: PathBuf,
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
    /// Checks that it can be written to `path`. `work` has an item for each row.
    pub fn create(
        path: &str,
        Roster { layout, columns_read, .. }: Roster,
        encoding: Encoding,
        work: Vec<Work>,
        how: &GradeArgs,
    ) -> Result<Table, String> {
        let grades = how.grade_column.as_deref().map(|given| layout.column(given)).transpose()?;
        let mut filled = Vec::new();
        let mut added: Vec<(Field, &str)> = Vec::new();
        match grades {
            Some(column) => filled.push((Field::Points, column)),
            None => {
                filled = columns_of_earlier_grading(&layout);
                if filled.is_empty() {
                    added.extend(&OUR_COLUMNS[..3]);
                }
            }
        }
        if let Some(given) = &how.feedback_column {
            match layout.column(given) {
                Ok(column) if filled.iter().any(|(_, taken)| *taken == column) => {
                    return Err("grades and feedback need two columns".to_owned());
                }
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
        }
        let maxima = maximum::by_row(&layout, grades, grades.is_some() && how.out_of.is_none())?;
        let added = added.into_iter().map(|(field, heading)| (field, heading.to_owned())).collect();
        let path = PathBuf::from(path);
        output_file::check(&path).map_err(|error| error.to_string())?;
        Ok(Table { path, text: String::new(), layout, encoding, filled, added, work, maxima })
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
        let is_left_alone = self.work[nth] == Work::NoStudent || self.keeps_grade(nth, entry);
        let text = |field: Field, earlier: &str| match field {
            _ if is_left_alone => earlier.to_owned(),
            Field::Passed | Field::Points | Field::Feedback if !entry.has_mark => earlier.to_owned(),
            Field::Passed => entry.passed.to_string(),
            Field::Levels => entry.levels.to_string(),
            Field::Reason => cells::guarded(entry.reason),
            Field::Points => entry.points.to_string().replace('.', &sign.to_string()),
            Field::Feedback => cells::with_feedback(earlier, entry.feedback, entry.link),
        };
        let mut cells: Vec<String> = self.padded(&record.written).into_iter().map(str::to_owned).collect();
        for &(field, column) in &self.filled {
            cells[column] = text(field, &cells[column]);
        }
        cells.extend(self.added.iter().map(|(field, _)| text(*field, "")));
        self.text.push_str(&self.record(cells.iter().map(String::as_str)));
        self.text.push_str(&self.between(record.span.end, self.start_of(nth + 1)));
    }

    /// Whether a row has a grade that stays, because the teacher has graded or excused the student in another way. Warns
    /// of every grade that differs from ours.
    fn keeps_grade(&self, nth: usize, entry: &Entry<'_>) -> bool {
        let record = &self.layout.records[nth];
        let (column, ours) = match self.filled.first() {
            Some((Field::Points, column)) => (*column, entry.points),
            Some((Field::Passed, column)) => (*column, entry.passed as f64),
            _ => return false,
        };
        let earlier = record.cell(column);
        if earlier.is_empty() || entry.has_mark && earlier.replace(',', ".").parse() == Ok(ours) {
            return false;
        }
        let why_kept = if self.work[nth] == Work::Absent {
            Some("the row has no solution")
        } else if !entry.has_mark {
            Some("the solution is not graded")
        } else if EXCUSED.contains(&&*earlier.to_lowercase()) {
            Some("the student is excused")
        } else {
            None
        };
        let fate = why_kept.map_or(format!("it is replaced by {ours}"), |why| format!("it stays, since {why}"));
        let title = self.layout.titles(&[column]);
        remark(&format!("warning: line {} has {} in {title}; {fate}", record.line, quoted(earlier)));
        why_kept.is_some()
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

    /// Creates or replaces the file.
    pub fn save(&self) -> Result<(), CommandError> {
        output_file::write(&self.path, &self.encoding.write(&self.text))
    }
}

/// Our columns, if the table has them already.
fn columns_of_earlier_grading(layout: &Layout) -> Vec<(Field, usize)> {
    let are_ours = |first: &usize| (0..3).all(|nth| layout.heading(first + nth) == OUR_COLUMNS[nth].1);
    let Some(first) = (0..layout.width).rfind(are_ours) else { return Vec::new() };
    let column = |heading: &str| (first..layout.width).find(|column| layout.heading(*column) == heading);
    OUR_COLUMNS.iter().filter_map(|(field, heading)| Some((*field, column(heading)?))).collect()
}
