//! Finds the end of a string in TOML, for code that looks only at what stands between strings.

/// Where the string ends that begins with the quote at `start`. As in the parser, only triple quotes outlast their line.
pub(super) fn after_string(text: &[u8], start: usize) -> usize {
    let quote = text[start];
    // Three close a string, and two more can belong to it.
    let quotes = |at: usize| text[at..].iter().take(5).take_while(|byte| **byte == quote).count();
    let width = if quotes(start) >= 3 { 3 } else { 1 };
    let mut at = start + width;
    while at < text.len() {
        match quotes(at) {
            // A text in triple quotes may itself end with quotes.
            count if count >= width => return at + if width == 3 { count } else { 1 },
            _ if width == 1 && text[at] == b'\n' => return at,
            _ if quote == b'"' && matches!(text[at..], [b'\\', b'\\' | b'"', ..]) => at += 2,
            _ => at += 1,
        }
    }
    text.len()
}
