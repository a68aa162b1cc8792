//! A table as it was written, and which of its columns has what.

use super::records::Record;
use super::vocabulary::{LINKS, MAILS, NAMES, mentions};
use netsplit_text::words::{listed, quoted};

/// Brightspace puts this after the name of an assignment.
const POINTS_GRADE: &str = " Points Grade";

/// A table as it was written.
pub struct Layout {
    /// All of it, with line feeds...
    pub text: String,
    /// ...in the place of these.
    pub line_end: &'static str,
    pub separator: char,
    pub header: Option<Record>,
    /// The rows between the headings and the students. The last has the possible points.
    pub subheadings: Vec<Record>,
    /// The students' rows that are not empty.
    pub records: Vec<Record>,
    /// The most cells in a row.
    pub width: usize,
}

impl Layout {
    /// What is ambiguous in a row. `is_chosen` says whether somebody has named the column of links.
    pub(super) fn doubt(&self, record: &Record, link: usize, is_chosen: bool) -> Option<String> {
        let headed = self.header.as_ref().map_or(self.width, |header| header.cells.len());
        let found = || self.titles(&record.links);
        match record.links.as_slice() {
            _ if record.cells.iter().skip(headed).any(|cell| !cell.is_empty()) => {
                Some("this row has more cells than there are headings, so some may be in the wrong column".to_owned())
            }
            _ if is_chosen => None,
            [] => None,
            [only] if *only == link => None,
            [first, ..] => {
                let graded = self.titles(&[if record.links.contains(&link) { link } else { *first }]);
                Some(format!("this row has links in {}, and the one in {graded} is graded", found()))
            }
        }
    }

    /// Empty if there is none.
    pub fn heading(&self, column: usize) -> &str {
        self.header.as_ref().map_or("", |header| header.cell(column))
    }
    /// A heading without what platforms add to an assignment's name, as in "Lab 1 (4711)".
    fn assignment(&self, column: usize) -> &str {
        let heading = self.heading(column);
        heading
            .rsplit_once(['(', '[', '<', '（'])
            .map_or(heading, |(name, _)| name)
            .trim()
            .trim_end_matches(POINTS_GRADE)
    }
    /// That name, or the whole heading if another column has the same.
    pub fn unique_name(&self, column: usize) -> &str {
        let name = self.assignment(column);
        let is_shared = (0..self.width).any(|other| other != column && self.assignment(other) == name);
        if is_shared { self.heading(column) } else { name }
    }
    /// The columns whose heading has one of the words.
    pub fn columns_about(&self, words: &[&str]) -> Vec<usize> {
        self.header.as_ref().map(|header| header.columns_about(words)).unwrap_or_default()
    }
    /// Some columns in words.
    pub fn titles(&self, columns: &[usize]) -> String {
        let title = |column: &usize| match self.heading(*column) {
            "" => format!("column {}", column + 1),
            heading => quoted(heading),
        };
        listed(columns.iter().map(title).collect::<Vec<_>>().iter().map(String::as_str))
    }

    /// The column with this heading, or with this number from 1.
    pub fn column(&self, given: &str) -> Result<usize, String> {
        let by_heading = (0..self.width).find(|it| self.heading(*it).to_lowercase() == given.trim().to_lowercase());
        let by_number = given.parse::<usize>().ok().filter(|it| (1..=self.width).contains(it)).map(|it| it - 1);
        let all: Vec<usize> = (0..self.width).collect();
        let name = given.trim().trim_end_matches(POINTS_GRADE).to_lowercase();
        let mut alike = (0..self.width).filter(|it| self.assignment(*it).to_lowercase() == name);
        let found = by_heading.or(by_number).or(alike.next().filter(|_| alike.next().is_none()));
        found.ok_or_else(|| format!("no column {}: there are {}", quoted(given), self.titles(&all)))
    }

    pub(super) fn link_column(&self) -> Result<usize, String> {
        let count = |column: usize| self.records.iter().filter(|record| record.links.contains(&column)).count();
        let counts: Vec<usize> = (0..self.width).map(count).collect();
        let most = counts.iter().copied().max().unwrap_or(0);
        let mut columns: Vec<usize> = (0..self.width).filter(|it| 2 * counts[*it] > most).collect();
        // Links beyond the last heading are in cells that have moved.
        let is_headed = |column: &usize| self.header.as_ref().is_none_or(|header| *column < header.cells.len());
        if most == 0 {
            columns = self.columns_about(LINKS);
        } else if columns.iter().any(is_headed) {
            columns.retain(is_headed);
        }
        match columns.as_slice() {
            [one] => Ok(*one),
            [] => {
                Err("no cell has a link. Each row needs a name, and the link from \"Copy link\" in the page".to_owned())
            }
            several => Err(format!("there are links in {}: choose one with --link-column", self.titles(several))),
        }
    }

    /// Those whose heading says so, or else the first one with words in it: forms begin with the time.
    pub(super) fn name_columns(&self, link: usize) -> Vec<usize> {
        let cells = |column: usize| self.records.iter().map(move |it| it.cell(column)).filter(|it| !it.is_empty());
        let is_used = |column: &usize| *column != link && cells(*column).next().is_some();
        let has_words = |column: &usize| cells(*column).any(|cell| !cell.starts_with(|c: char| c.is_ascii_digit()));
        let is_name = |column: &usize| !mentions(self.heading(*column), &["id", "number", "email"]);
        let others = || (0..self.width).filter(is_used);
        let choices: [Vec<usize>; 5] = [
            self.columns_about(NAMES).into_iter().filter(is_used).filter(is_name).collect(),
            self.columns_about(NAMES).into_iter().filter(is_used).collect(),
            self.columns_about(MAILS).into_iter().filter(is_used).take(1).collect(),
            others().filter(has_words).take(1).collect(),
            others().next_back().into_iter().collect(),
        ];
        choices.into_iter().find(|columns| !columns.is_empty()).unwrap_or_default()
    }
}
