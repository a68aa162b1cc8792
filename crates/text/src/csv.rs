//! Keeps text from becoming a formula in a spreadsheet. Cells hold names and code that other people wrote.

/// What may stand between cells.
pub const SEPARATORS: [char; 4] = [',', ';', '\t', '|'];
const FORMULA_SIGNS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

/// A text with an apostrophe wherever a formula could begin: at its start, and after a separator or a line break, since a
/// spreadsheet may split the rows at another separator than the table's.
pub fn guarded(text: &str) -> String {
    let mut guarded = String::new();
    let mut may_begin_cell = true;
    for (at, sign) in text.char_indices() {
        if may_begin_cell && FORMULA_SIGNS.contains(&sign) && !is_harmless(&text[at..]) {
            guarded.push('\'');
        }
        guarded.push(sign);
        may_begin_cell = ends_cell(sign) || may_begin_cell && (sign.is_whitespace() || sign == '"');
    }
    guarded
}

fn ends_cell(sign: char) -> bool {
    SEPARATORS.contains(&sign) || ['\n', '\r'].contains(&sign)
}

/// Whether a cell that begins here is a signed number, or the dash of an empty one. Platforms must read those again.
fn is_harmless(text: &str) -> bool {
    let Some(mut rest) = text.strip_prefix(['+', '-']) else { return false };
    let is_digit = |sign: char| sign.is_ascii_digit() || sign == '.';
    rest = rest.trim_start_matches(is_digit);
    // After a decimal comma, a formula could go on.
    if let Some(fraction) = rest.strip_prefix(',').filter(|it| it.starts_with(is_digit)) {
        rest = fraction.trim_start_matches(is_digit);
    }
    rest.trim_start_matches(['%', ']', '}', ' ']).chars().next().is_none_or(ends_cell)
}

/// A guarded text in one line, as a cell between commas (RFC 4180).
pub fn cell(text: &str) -> String {
    let text = guarded(&crate::line(text));
    if text.starts_with('\'') || text.contains([',', '"']) {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        text
    }
}
