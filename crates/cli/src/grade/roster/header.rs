//! Tells headings and summaries from the rows of students.

use super::records::Record;
use super::vocabulary::{LINKS, MAILS, NAMES, SUMMARIES, SUMMARIES_OR_NAMES};
use crate::grade::links::has_link;

/// Which record has the headings. Titles may stand above it, and rows without a link below. A student's row that is taken
/// for headings would get no grade, so in doubt there are none. `asked_for` are the columns that somebody has named.
pub(super) fn header(records: &[Record], asked_for: &[&str], warnings: &mut Vec<(usize, String)>) -> Option<usize> {
    let top = &records[..records.iter().take_while(|record| record.links.is_empty()).count()];
    let student = records.get(top.len());
    let filled = |record: &Record| record.cells.iter().filter(|cell| !cell.is_empty()).count();
    let width = student.map_or(2, |first| filled(first).min(2));
    // For each time, number or address in the student's row, whether a record has one above it.
    let data_above = |record: &Record| -> Vec<bool> {
        let is_data = |cell: &str| cell.contains(|c: char| c.is_ascii_digit() || c == '@') && !has_link(cell);
        let cells = student.into_iter().flat_map(|it| it.cells.iter().zip(&record.cells));
        cells.filter(|(own, above)| is_data(own) && !above.is_empty()).map(|(_, above)| is_data(above)).collect()
    };
    let is_heading = |cell: &String| {
        let cell = cell.to_lowercase();
        let is_asked_for = |given: &&str| given.parse::<usize>().is_err() && given.trim().to_lowercase() == cell;
        [NAMES, MAILS, LINKS].concat().contains(&cell.replace(' ', "").as_str()) || asked_for.iter().any(is_asked_for)
    };
    let known =
        |record: &Record| [NAMES, MAILS, LINKS].iter().filter(|it| !record.columns_about(it).is_empty()).count();
    let candidates = || top.iter().enumerate().filter(|(_, record)| filled(record) >= width);
    let is_sure = |record: &Record| {
        let is_like_student = data_above(record).first() == Some(&true);
        record.cells.iter().any(is_heading) || known(record) >= 2 && !is_like_student
    };
    if let Some((at, _)) = candidates().filter(|(_, it)| is_sure(it)).min_by_key(|(_, it)| known(it) < 2) {
        return Some(at);
    }
    let is_likely = |record: &Record| {
        let data = data_above(record);
        let has_names = !record.columns_about(NAMES).is_empty() || !record.columns_about(MAILS).is_empty();
        let is_full = student.is_none_or(|it| !record.cell(it.links[0]).is_empty());
        is_full && data.first().map_or(has_names, |is_data| !is_data)
    };
    let likely = candidates().find(|(_, record)| is_likely(record));
    let (_, record) = likely.or_else(|| candidates().next())?;
    let warning = match likely {
        Some(_) => {
            "this row is taken for the headings. If it is a student's, add headings such as Name and Link above it"
        }
        None => {
            "this row has no link, and is graded as a student's. It may be headings: then name one with --link-column"
        }
    };
    warnings.push((record.line, warning.to_owned()));
    likely.map(|(at, _)| at)
}

/// How many records below the headings are no students. Canvas has a row without a name that says how grades are posted,
/// and then one with the possible points. It translates that row's name, but indents it and gives it no ID.
pub(super) fn subheadings(header: &Record, records: &[Record]) -> usize {
    let name = header.columns_about(NAMES).first().copied().unwrap_or(0);
    let nameless = records.iter().take_while(|it| it.cell(name).is_empty() && it.links.is_empty()).count();
    let has_points = |record: &Record| {
        let lacks_id = header.cells.iter().position(|it| it == "ID").is_some_and(|id| record.cell(id).is_empty());
        let is_named = record.cell(name).eq_ignore_ascii_case("points possible");
        record.links.is_empty()
            && (is_named || lacks_id && record.written.get(name).is_some_and(|it| it.starts_with("    ")))
    };
    if records.get(nameless).is_some_and(has_points) { nameless + 1 } else { 0 }
}

/// Whether a record has no link, and begins with a label such as "Class average". In doubt it is a student's.
pub(super) fn is_summary(record: &Record, follows_summary: bool) -> bool {
    let mut filled = record.cells.iter().filter(|cell| !cell.is_empty());
    let label = filled.next().map_or(String::new(), |cell| cell.to_lowercase().replace(['.', ':', '：'], ""));
    // A formula, or its error such as `#DIV/0!`, is no part of a name.
    let is_alone = filled.next().is_none_or(|it| it.starts_with(['=', '#']) || !it.contains(char::is_alphabetic));
    let is_label = label.rsplit(' ').next().is_some_and(|word| SUMMARIES.contains(&word))
        || follows_summary && SUMMARIES_OR_NAMES.contains(&label.as_str());
    record.links.is_empty() && is_alone && is_label
}
