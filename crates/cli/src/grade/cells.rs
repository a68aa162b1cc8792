//! The texts that we put into a spreadsheet. They quote what students wrote, and share cells with what teachers wrote.

use std::ops::Range;

/// What may stand between cells.
pub const SEPARATORS: [char; 4] = [',', ';', '\t', '|'];
/// These stand around our part of a cell, so that the next grading finds it.
const BEGIN: &str = "[Netsplit]";
const END: &str = "[/Netsplit]";
/// Excel breaks a row that has a longer cell.
const LONGEST: usize = 32_767;

/// A text in one line, with an apostrophe wherever a formula could begin: at its start, and after a separator, since a
/// spreadsheet may split the row at another one than the table's.
pub fn guarded(text: &str) -> String {
    let mut guarded = String::new();
    for part in netsplit_text::line(text).split_inclusive(SEPARATORS) {
        let bare = part.trim_start_matches(|c: char| c.is_whitespace() || c == '"');
        let is_number = bare.trim_end_matches(SEPARATORS).trim_end_matches([']', '}']).parse::<f64>().is_ok();
        if bare.starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']) && !is_number {
            guarded.push('\'');
        }
        guarded.push_str(part);
    }
    guarded
}

/// A guarded text as a cell between commas.
pub fn csv(text: &str) -> String {
    let text = guarded(text);
    if text.starts_with('\'') || text.contains([',', '"']) {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        text
    }
}

fn our_part(cell: &str) -> Option<Range<usize>> {
    let end = cell.rfind(END)?;
    Some(cell[..end].rfind(BEGIN)?..end + END.len())
}

/// A cell without the feedback of an earlier grading.
pub fn without_feedback(cell: &str) -> String {
    let ours = our_part(cell).unwrap_or_default();
    [&cell[..ours.start], &cell[ours.end..]].concat()
}

/// A cell with our feedback in the place of the earlier one, or else at its end.
pub fn with_feedback(cell: &str, text: &str, link: Option<&str>) -> String {
    let (before, gap, after) = match our_part(cell) {
        Some(ours) => (&cell[..ours.start], "", &cell[ours.end..]),
        None => (cell, if cell.is_empty() { "" } else { " " }, ""),
    };
    let text = guarded(text).replace(BEGIN, "(Netsplit)").replace(END, "(/Netsplit)");
    let whole = |text: &str| format!("{before}{gap}{BEGIN} {text} {END}{after}");
    let linked = link.map(|link| whole(&format!("{text}. The failing run: {link}")));
    linked.filter(|cell| cell.len() <= LONGEST).unwrap_or_else(|| whole(&text))
}
