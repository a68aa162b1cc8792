//! The texts that we put into a spreadsheet. They quote what students wrote.

/// What may stand between cells.
pub const SEPARATORS: [char; 4] = [',', ';', '\t', '|'];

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
