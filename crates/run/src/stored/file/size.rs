//! Refuses a text that is too large to parse, in one pass over its bytes.
//!
//! The length alone says little: TOML's parser needs a kilobyte for each table, and `a.` is one. So the bounds are on what
//! costs memory. Each is well above what the longest timeline needs.

use super::LONGEST_FILE;
use super::misread::Misread;
use super::strings::after_string;
use crate::check::MOST_PLANNED;
use crate::problem::Problem;
use netsplit_protocols::{Impossible, Words, words};

/// In bytes. The edges of a topology are written in one line.
const LONGEST_LINE: usize = 512 << 10;
/// An entry of the timeline has up to three.
const MOST_TABLES: usize = 5 * MOST_PLANNED;
/// Texts, comments, signs, spaces and line breaks.
const MOST_TOKENS: usize = 150 * MOST_PLANNED;

const LINE: Words = words("this line is too long: {most} bytes at most are read", "此行太长：最多读取 {most} 字节");
const TABLES: Words =
    words("the file has too many tables: {most} at most are read", "文件中的表太多：最多读取 {most} 个");
const TOKENS: Words = words(
    "the file has too many texts, signs and spaces: {most} at most are read",
    "文件中的文本、符号和空格太多：最多读取 {most} 个",
);

/// The position at which a text becomes too large, and how.
pub(super) fn excess(text: &str) -> Option<(usize, Misread)> {
    if text.len() > LONGEST_FILE {
        return Some((0, Misread::TooLong { bytes: text.len(), most: LONGEST_FILE }));
    }
    let mut start = 0;
    for line in text.split_inclusive('\n') {
        if line.len() > LONGEST_LINE {
            return Some((start, beyond(LINE, LONGEST_LINE)));
        }
        start += line.len();
    }
    let bytes = text.as_bytes();
    let (mut at, mut tables, mut tokens) = (0, 0, 0);
    let mut begins_line = true;
    while let Some(&byte) = bytes.get(at) {
        tables += usize::from(matches!(byte, b'{' | b'.') || byte == b'[' && begins_line);
        tokens += usize::from(!byte.is_ascii_alphanumeric());
        if tables > MOST_TABLES {
            return Some((at, beyond(TABLES, MOST_TABLES)));
        }
        if tokens > MOST_TOKENS {
            return Some((0, beyond(TOKENS, MOST_TOKENS)));
        }
        begins_line = byte == b'\n' || begins_line && byte.is_ascii_whitespace();
        at = match byte {
            b'"' | b'\'' => after_string(bytes, at),
            b'#' => text[at..].find(['\n', '\r']).map_or(text.len(), |length| at + length),
            _ => at + 1,
        };
    }
    None
}

fn beyond(what: Words, most: usize) -> Misread {
    Problem::Impossible(Impossible::new("", what).with("most", most)).into()
}
