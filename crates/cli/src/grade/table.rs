//! Writes the teacher's table again with the grades, so that it can go back to where it came from. It keeps the table's
//! separator, line ends, encoding, titles and empty rows.

use super::absent::says_submitted;
use super::encoding::Encoding;
use super::feedback::{Feedback, Mark};
use super::maximum::{self, Maximum};
use super::roster::{Layout, Roster};
use crate::args::GradeArgs;
use crate::{CommandError, output_file, remark};
use netsplit_text::csv::guarded;
use netsplit_text::words::quoted;
use std::path::PathBuf;

/// What a column gets.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Field {
    Passed,
    Levels,
    Reason,
    Points,
    /// The mark as we gave it. It shows later whether the teacher has changed `Passed` or `Points`.
    Summary,
    Feedback,
}

/// The columns that a table gets without `--grade-column`. Points are there only if they say more than levels.
const OUR_COLUMNS: [(Field, &str); 5] = [
    (Field::Passed, "passed"),
    (Field::Levels, "levels"),
    (Field::Reason, "reason"),
    (Field::Points, "points"),
    (Field::Summary, "graded as"),
];

/// What happens to the grade that a row has already.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Update {
    Write,
    /// The teacher's mark equals ours. It gets feedback, but does not become ours.
    Confirm,
    Keep,
    Clear,
}

/// A mark in the input.
struct EarlierMark {
    column: usize,
    /// Nothing for a text, such as `EX`.
    number: Option<f64>,
    /// Whether the row's summary or feedback shows that we wrote it.
    is_ours: bool,
    /// What this grading gives in its place.
    new: f64,
}

/// A student's grade.
pub struct Entry<'a> {
    pub name: &'a str,
    /// Without one, only the reason counts.
    pub has_mark: bool,
    pub passed: usize,
    pub levels: usize,
    pub reason: &'a str,
    pub points: f64,
    /// The mark in words.
    pub summary: &'a str,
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
    feedback: Feedback,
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
                return Err(format!(
                    "{title} has the names, the links or the files: choose another column to write to"
                ));
            }
        }
        let maxima = maximum::by_row(&layout, grades, grades.is_some() && how.out_of.is_none())?;
        let added = added.into_iter().map(|(field, heading)| (field, heading.to_owned())).collect();
        let path = PathBuf::from(path);
        output_file::check(&path).map_err(|error| error.to_string())?;
        let feedback = Feedback::new(grades.map_or("", |column| layout.unique_name(column)));
        Ok(Table { path, text: String::new(), layout, encoding, feedback, filled, added, work, maxima })
    }

    /// The most points of a student's row, counted from 0. A row that names none has those of the others.
    pub fn maximum(&self, nth: usize) -> Option<f64> {
        self.maxima[nth..].iter().chain(&self.maxima).find_map(|it| it.map(|(most, _)| most))
    }

    /// Writes all that stands above the first student.
    pub fn begin(&mut self, has_points: bool) {
        let has_our_columns = self.has(Field::Passed);
        for (field, heading) in &OUR_COLUMNS[3..] {
            if has_our_columns && !self.has(*field) && (has_points || *field != Field::Points) {
                self.added.push((*field, (*heading).to_owned()));
            }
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
        let update = self.update(nth, entry);
        // Only a text that begins with the mark claims it as ours.
        let lead = if update == Update::Confirm { "confirmed: " } else { "" };
        let text = |field: Field, earlier: &str| match field {
            _ if update == Update::Keep => earlier.to_owned(),
            Field::Passed | Field::Points | Field::Summary if update == Update::Clear => String::new(),
            Field::Feedback if update == Update::Clear => self.feedback.remove(earlier),
            Field::Passed | Field::Points | Field::Summary | Field::Feedback if !entry.has_mark => earlier.to_owned(),
            Field::Passed => entry.passed.to_string(),
            Field::Levels => entry.levels.to_string(),
            Field::Reason => netsplit_text::line(entry.reason).to_string(),
            Field::Points => entry.points.to_string().replace('.', &sign.to_string()),
            Field::Summary => format!("{lead}{}", entry.summary),
            Field::Feedback => self.feedback.write(earlier, &format!("{lead}{}", entry.feedback), entry.link),
        };
        let mut cells: Vec<String> = self.padded(&record.written).into_iter().map(str::to_owned).collect();
        for &(field, column) in &self.filled {
            cells[column] = text(field, &cells[column]);
        }
        cells.extend(self.added.iter().map(|(field, _)| text(*field, "")));
        self.text.push_str(&self.record(cells.iter().map(String::as_str)));
        self.text.push_str(&self.between(record.span.end, self.start_of(nth + 1)));
    }

    fn has(&self, wanted: Field) -> bool {
        self.column(wanted).is_some() || self.added.iter().any(|(field, _)| *field == wanted)
    }

    /// The table's own column that gets a field.
    fn column(&self, wanted: Field) -> Option<usize> {
        self.filled.iter().find(|(field, _)| *field == wanted).map(|(_, column)| *column)
    }

    /// The marks that a row has already.
    fn earlier_marks(&self, nth: usize, entry: &Entry<'_>) -> Vec<EarlierMark> {
        let record = &self.layout.records[nth];
        let cell = |field| record.written.get(self.column(field)?).map(String::as_str);
        let given = cell(Field::Summary).and_then(Mark::read).or_else(|| self.feedback.mark(cell(Field::Feedback)?));
        let mut marks = Vec::new();
        for (field, new, given) in [
            (Field::Points, entry.points, given.as_ref().map(|it| it.points)),
            (Field::Passed, entry.passed as f64, given.as_ref().map(|it| it.passed)),
        ] {
            let Some(column) = self.column(field) else { continue };
            let text = record.cell(column);
            if !["", "-"].contains(&text) && !says_submitted(text) {
                let number: Option<f64> = text.replace(',', ".").parse().ok();
                marks.push(EarlierMark { column, number, is_ours: number.is_some() && number == given, new });
            }
        }
        marks
    }

    /// What happens to the grade that a row has. Warns if it differs from ours.
    fn update(&self, nth: usize, entry: &Entry<'_>) -> Update {
        if self.work[nth] == Work::NoStudent {
            return Update::Keep;
        }
        let marks = self.earlier_marks(nth, entry);
        let are_ours = marks.iter().all(|mark| mark.is_ours);
        let is_absent = self.work[nth] == Work::Absent;
        let Some(mark) = marks.iter().find(|mark| !entry.has_mark || mark.number != Some(mark.new)) else {
            return match () {
                () if marks.is_empty() => Update::Write,
                // Feedback would replace the reason for the 0 of an earlier batch.
                () if is_absent => Update::Keep,
                () if are_ours => Update::Write,
                () => Update::Confirm,
            };
        };
        let (update, fate) = if is_absent {
            (Update::Keep, "it stays, since the row has no solution".to_owned())
        } else if !entry.has_mark && are_ours && mark.number == Some(0.0) {
            (Update::Clear, "it is removed, since it was ours and the solution is not graded".to_owned())
        } else if !entry.has_mark {
            (Update::Keep, "it stays, since the solution is not graded".to_owned())
        } else if are_ours {
            (Update::Write, format!("it was ours, and is replaced by {}", mark.new))
        } else {
            (
                Update::Keep,
                format!("it stays, since you may have entered it. Empty the row's marks to get {}", mark.new),
            )
        };
        let record = &self.layout.records[nth];
        let (earlier, title) = (quoted(record.cell(mark.column)), self.layout.titles(&[mark.column]));
        remark(&format!("warning: {}: line {} has {earlier} in {title}; {fate}", entry.name, record.line));
        update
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
        let terminator = match line_end.as_bytes() {
            [end] => csv::Terminator::Any(*end),
            _ => csv::Terminator::CRLF,
        };
        let mut writer =
            csv::WriterBuilder::new().delimiter(separator as u8).terminator(terminator).from_writer(Vec::new());
        writer.write_record(cells.map(guarded)).expect("writing to memory cannot fail");
        let bytes = writer.into_inner().expect("writing to memory cannot fail");
        String::from_utf8(bytes).expect("cells are text, and separators are ASCII")
    }

    /// A part of the input that has no student's row, such as a title or a summary.
    fn between(&self, from: usize, to: usize) -> String {
        guarded(&self.layout.text[from..to]).replace('\n', self.layout.line_end)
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
