//! Finds the most points that a table allows, in the places where learning platforms write them.

use super::roster::{Layout, Record};
use crate::remark;
use netsplit_text::words::quoted;
use unicode_normalization::UnicodeNormalization;

/// The most points, and the decimal sign if they are written with one.
pub type Maximum = (f64, Option<char>);

/// What the maximum is called, in small letters and without spaces and signs.
const NAMES: &[&str] = &[
    "maximumgrade",
    "maxgrade",
    "maximumpoints",
    "maxpoints",
    "maximumscore",
    "maxscore",
    "pointspossible",
    "totalpts",
    "outof",
    "maximum",
    "max",
    "bestwertung",
    "maximumcijfer",
    "notemaximale",
    "calificaciónmáxima",
    "最高成绩",
    "最高分",
    "满分",
];

fn letters(text: &str) -> String {
    text.to_lowercase().chars().filter(|c| c.is_alphabetic()).collect()
}

/// Each student's maximum for the column of grades. If that `is_needed`, one that is no number is an error.
pub fn by_row(table: &Layout, grades: Option<usize>, is_needed: bool) -> Result<Vec<Option<Maximum>>, String> {
    let columns = columns(table, grades);
    let of_row = |row: &Record| match written(table, row, grades, &columns)[..] {
        [] => Ok(None),
        [first, ref others @ ..] if others.iter().any(|other| read(other) != read(first)) => match is_needed {
            true => Err(format!("several columns may have the maximum, in line {}: give it as --out-of", row.line)),
            false => Ok(None),
        },
        [text, ..] if is_needed && read(text).is_none() => {
            Err(format!("the maximum for line {} is {}: give a number as --out-of", row.line, quoted(text)))
        }
        [text, ..] => Ok(read(text)),
    };
    let all: Vec<_> = table.records.iter().map(of_row).collect::<Result<_, _>>()?;
    if is_needed && all.iter().all(Option::is_none) {
        remark("the table names no maximum, so the points are not scaled. --out-of gives one");
    }
    Ok(all)
}

/// The columns that may have the maximum: one that names the assignment, as "Lab 1 - Max Points" does, or else those that name none.
fn columns(table: &Layout, grades: Option<usize>) -> Vec<usize> {
    let after = |assignment: &str| -> Vec<usize> {
        let is_maximum = |column: &usize| {
            let rest = table.heading(*column).strip_prefix(assignment);
            Some(*column) != grades
                && rest.is_some_and(|it| {
                    NAMES.contains(&&*letters(it)) && (assignment.is_empty() || !it.contains(char::is_numeric))
                })
        };
        (0..table.width).filter(is_maximum).collect()
    };
    let own = grades.map(|column| after(table.heading(column))).unwrap_or_default();
    if own.is_empty() { after("") } else { own }
}

/// What may be a row's maximum, as it is written: in a row below the headings (Canvas), in the heading of the grades
/// (Blackboard, Brightspace), or else in columns (Moodle).
fn written<'a>(table: &'a Layout, row: &'a Record, grades: Option<usize>, columns: &[usize]) -> Vec<&'a str> {
    let in_row = grades.zip(table.subheadings.last()).map(|(column, possible)| possible.cell(column));
    let places = [in_row, grades.and_then(|column| in_heading(table.heading(column)))];
    match places.into_iter().flatten().find(|it| !it.is_empty()) {
        Some(sure) => vec![sure],
        None => columns.iter().map(|column| row.cell(*column)).filter(|it| !it.is_empty()).collect(),
    }
}

fn in_heading(heading: &str) -> Option<&str> {
    // Moodle's quizzes have "Grade/20.00". "Lab 1/2" and "Due 3/14" name no maximum.
    if let Some((before, most)) = heading.rsplit_once('/')
        && let Some((_, sign)) = read(most)
        && (sign.is_some() && !before.ends_with(|c: char| c.is_ascii_digit())
            || ["grade", "points", "score"].contains(&before.to_lowercase().trim()))
    {
        return Some(most.trim());
    }
    let is_named = |before: &str| NAMES.iter().any(|name| letters(before).ends_with(name));
    let mut digits = heading.char_indices().take(200).filter(|(_, c)| c.is_ascii_digit());
    let (at, _) = digits.find(|(at, _)| is_named(&heading[..*at]))?;
    Some(heading[at..].split(|c: char| !c.is_ascii_digit() && !".,".contains(c)).next()?.trim_end_matches(['.', ',']))
}

/// Nothing for `1,000`, which may mean two numbers.
fn read(written: &str) -> Option<Maximum> {
    let written: &str = &written.nfkc().collect::<String>();
    let (whole, fraction) = written.rsplit_once(['.', ',']).unwrap_or((written, ""));
    let value: f64 = format!("{}.{fraction}", whole.replace(['.', ',', ' '], "")).parse().ok()?;
    (value.is_finite() && value > 0.0 && fraction.len() != 3).then(|| (value, written[whole.len()..].chars().next()))
}
