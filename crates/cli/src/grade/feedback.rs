//! Our part of a cell that also holds the teacher's comments, and our feedback for other assignments.

use super::points::Score;
use netsplit_text::csv::guarded;
use std::ops::Range;

/// These stand around our part, so that the next grading finds it. The assignment and a bracket follow the first.
const BEGIN: &str = "[Netsplit";
const END: &str = "[/Netsplit]";
/// Excel breaks a row that has a longer cell.
const LONGEST: usize = 32_767;

/// The mark that we have given. Stored in the table, it tells our marks from the teacher's.
pub struct Mark {
    pub passed: f64,
    pub points: f64,
}

impl Mark {
    /// `1 of 2 levels, 3 of 10 points`. Without a score, each level is a point.
    pub fn write(passed: usize, levels: usize, score: Option<Score>) -> String {
        let scored = score.map(|Score { points, maximum }| format!(", {points} of {maximum} points"));
        format!("{passed} of {levels} levels{}", scored.unwrap_or_default())
    }

    /// Reads the start of our feedback, or a cell that holds only what [`Mark::write`] wrote.
    pub fn read(feedback: &str) -> Option<Mark> {
        let written = feedback.split(';').next()?;
        let mut numbers = written.split(',').map_while(|part| part.split_whitespace().next()?.parse().ok());
        let passed = numbers.next()?;
        Some(Mark { passed, points: numbers.next().unwrap_or(passed) })
    }
}

/// Our parts of a cell, for any assignment, the last one first.
fn parts(cell: &str) -> Vec<Range<usize>> {
    let mut parts = Vec::new();
    let mut rest = cell;
    while let Some(end) = rest.rfind(END)
        && let Some(start) = rest[..end].rfind(BEGIN)
    {
        // If the teacher has deleted a part's beginning, the nearest one is another part's.
        let end = rest[start..].find(END).map_or(end, |length| start + length);
        parts.push(start..end + END.len());
        rest = &rest[..start];
    }
    parts
}

/// A cell without any of our parts.
pub fn without_feedback(cell: &str) -> String {
    let mut rest = cell.to_owned();
    for part in parts(cell) {
        rest.drain(part);
    }
    rest
}

/// Reads and writes the part for one assignment.
pub struct Feedback {
    begin: String,
}

impl Feedback {
    /// The assignment's name may be empty.
    pub fn new(assignment: &str) -> Feedback {
        let words = assignment.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
        let name = words.collect::<Vec<_>>().join(" ");
        Feedback { begin: if name.is_empty() { format!("{BEGIN}]") } else { format!("{BEGIN}: {name}]") } }
    }

    fn find(&self, cell: &str) -> Option<Range<usize>> {
        parts(cell).into_iter().find(|part| cell[part.clone()].starts_with(&self.begin))
    }

    /// The mark of the earlier grading.
    pub fn mark(&self, cell: &str) -> Option<Mark> {
        Mark::read(cell[self.find(cell)?].strip_prefix(&self.begin)?)
    }

    /// The cell without the earlier feedback.
    pub fn remove(&self, cell: &str) -> String {
        let ours = self.find(cell).unwrap_or_default();
        [cell[..ours.start].trim_end(), &cell[ours.end..]].concat()
    }

    /// The cell with a text in the place of the earlier feedback, or else at its end.
    pub fn write(&self, cell: &str, text: &str, link: Option<&str>) -> String {
        let (before, gap, after) = match self.find(cell) {
            Some(ours) => (&cell[..ours.start], "", &cell[ours.end..]),
            None => (cell, if cell.is_empty() { "" } else { " " }, ""),
        };
        let text = guarded(&netsplit_text::line(text)).replace(BEGIN, "(Netsplit").replace(END, "(/Netsplit)");
        let whole = |text: &str| format!("{before}{gap}{} {text} {END}{after}", self.begin);
        let linked = link.map(|link| whole(&format!("{text}. The failing run: {link}")));
        linked.filter(|cell| cell.len() <= LONGEST).unwrap_or_else(|| whole(&text))
    }
}
