//! Decides whether a row without a solution gets 0. It does only if it is surely a student's who has handed in nothing.

use super::roster::{Record, Roster, mentions};

/// Canvas lists the teacher's own trial account among the students.
const TRIAL_ACCOUNTS: [&str; 2] = ["Student, Test", "Test Student"];
/// Words of footers.
const LABELS: &[&str] =
    &["total", "count", "sum", "mean", "average", "students", "rows", "exported", "generated", "人数"];

/// Whether a row may be a footer or a note. `has_work` has an item for each row.
pub fn may_be_no_student(roster: &Roster, nth: usize, has_work: &[bool]) -> bool {
    let (row, record) = (&roster.rows[nth], &roster.layout.records[nth]);
    if TRIAL_ACCOUNTS.contains(&row.name.as_str()) || row.name.is_empty() {
        return true;
    }
    let students = || roster.rows.iter().zip(has_work).filter(|(_, has)| **has).map(|(row, _)| row);
    let has_odd_digit = has_digit(&row.name) && students().all(|it| !has_digit(&it.name));
    if has_odd_digit || row.name.contains([':', '：']) || mentions(&row.name, LABELS) {
        return true;
    }
    let have_logins = students().all(|it| !it.logins.is_empty());
    if have_logins && row.logins.is_empty() {
        return true;
    }
    if students().all(|it| has_digit(&it.id)) {
        // A footer's words or its count may stand in the column of the IDs.
        return !has_digit(&row.id) || students().all(|it| it.id.len().abs_diff(row.id.len()) > 1);
    }
    // Only the place of the row tells a name from a label.
    let is_among_students = has_work[nth..].contains(&true);
    !have_logins && !is_among_students || record.written.len() == 1
}

/// Why the others in a student's team or section speak against a 0, as a clause.
pub fn doubt_from_others(roster: &Roster, nth: usize, has_work: &[bool]) -> Option<&'static str> {
    let records = &roster.layout.records;
    let fellow_has_work = |headings: &[&str]| {
        let column = *roster.layout.columns_about(headings).first()?;
        let own = Some(records[nth].cell(column)).filter(|cell| !cell.is_empty())?;
        Some(records.iter().zip(has_work).any(|(other, has)| *has && other.cell(column) == own))
    };
    if fellow_has_work(&["group", "team", "小组"]) == Some(true) {
        return Some("but somebody in the same group has one");
    }
    (fellow_has_work(&["section", "班级"]) == Some(false)).then_some("here or in the rest of the section")
}

/// Whether the table itself says that there is work: Moodle's status, or Blackboard's grade.
pub fn is_listed_as_submitted(record: &Record) -> bool {
    record.written.iter().any(|cell| says_submitted(cell))
}

pub fn says_submitted(cell: &str) -> bool {
    let cell = cell.trim().to_lowercase();
    ["submitted", "needs grading", "needs marking", "zur bewertung", "已提交"].iter().any(|it| cell.starts_with(it))
}

fn has_digit(text: &str) -> bool {
    text.contains(|c: char| c.is_ascii_digit())
}
