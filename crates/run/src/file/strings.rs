//! Finds the end of a string in TOML, for code that looks only at what stands between strings.

/// Where the string ends that begins with the quote at `start`.
pub(super) fn after_string(text: &[u8], start: usize) -> usize {
    let quote = text[start];
    let quotes = |at: usize| text[at..].iter().take_while(|byte| **byte == quote).count();
    let width = if quotes(start) >= 3 { 3 } else { 1 };
    let mut at = start + width;
    while at < text.len() {
        match quotes(at) {
            // A text in triple quotes may itself end with quotes.
            count if count >= width => return at + if width == 3 { count } else { 1 },
            _ => at += if text[at] == b'\\' && quote == b'"' { 2 } else { 1 },
        }
    }
    text.len()
}
