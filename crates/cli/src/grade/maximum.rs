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
    let of_row = |row: &Record| match written(table, row, grades) {
        Some(text) if is_needed && read(text).is_none() => {
            Err(format!("the maximum for line {} is {}: give a number as --out-of", row.line, quoted(text)))
        }
        text => Ok(text.and_then(read)),
    };
    let all: Vec<_> = table.records.iter().map(of_row).collect::<Result<_, _>>()?;
    if is_needed && all.iter().all(Option::is_none) {
        remark("the table names no maximum, so the points are not scaled. --out-of gives one");
    }
    Ok(all)
}

/// A row's maximum as it is written: in a row below the headings (Canvas), in the heading of the grades (Blackboard,
/// Brightspace), or in a column (Moodle).
fn written<'a>(table: &'a Layout, row: &'a Record, grades: Option<usize>) -> Option<&'a str> {
    let in_row = grades.zip(table.subheadings.last()).map(|(column, possible)| possible.cell(column));
    let is_maximum = |column: &usize| Some(*column) != grades && NAMES.contains(&&*letters(table.heading(*column)));
    // Of several, the first one after the grades belongs to them.
    let in_column = (grades.unwrap_or(0)..table.width).chain(0..table.width).find(is_maximum).map(|it| row.cell(it));
    let places = [in_row, grades.and_then(|column| in_heading(table.heading(column))), in_column];
    places.into_iter().flatten().find(|it| !it.is_empty())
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
