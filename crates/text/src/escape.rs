//! What a text must not do to the place where it is shown.

use std::borrow::Cow;
use std::io::{self, Write};

/// A text as part of a line: nothing in it ends the line, commands a terminal, or turns around the order of letters. Such
/// characters are written as in JSON, `\n` or `\u001b`.
pub fn line(text: &str) -> Cow<'_, str> {
    if !text.contains(acts) {
        return Cow::Borrowed(text);
    }
    let mut escaped = String::with_capacity(text.len() + 8);
    for c in text.chars() {
        match c {
            '\n' => escaped.push_str("\\n"),
            '\r' => escaped.push_str("\\r"),
            '\t' => escaped.push_str("\\t"),
            c if acts(c) => escaped.push_str(&format!("\\u{:04x}", u32::from(c))),
            c => escaped.push(c),
        }
    }
    Cow::Owned(escaped)
}

/// Whether a character does something instead of being seen.
fn acts(c: char) -> bool {
    c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// A text as XML has it, in an element or in an attribute between double quotes. What acts is a space in a picture.
pub fn markup(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            '\u{fffe}' | '\u{ffff}' => {} // XML has no place for them.
            c if acts(c) => escaped.push(' '),
            c => escaped.push(c),
        }
    }
    escaped
}

/// A text of several lines, in which lines and columns are the writer's own and every other character that acts is escaped.
pub fn lines(text: &str) -> Cow<'_, str> {
    if !text.contains(|c| acts(c) && c != '\n' && c != '\t') {
        return Cow::Borrowed(text);
    }
    let own = |part: &str| {
        let inner = part.trim_end_matches(['\n', '\t']);
        line(inner).into_owned() + &part[inner.len()..]
    };
    Cow::Owned(text.split_inclusive(['\n', '\t']).map(own).collect())
}

/// What a program prints for people: [`lines`].
pub struct Printed<W>(pub W);

impl<W: Write> Write for Printed<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.write_all(lines(&String::from_utf8_lossy(bytes)).as_bytes())?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}
