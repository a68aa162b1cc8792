//! Deals with what web pages, word processors and Chinese keyboards put into TOML. What can mean only one thing is mended.
//! The rest is named, because the parser's own message would mislead.

use super::misread::Misread;
use super::strings::after_string;
use crate::problem::Problem;
use netsplit_protocols::{Impossible, Words, words};
use toml::de::{DeTable, Error};

/// Each character that is tried parses the file again.
const MOST_TRIED: usize = 4;

const INVISIBLE: Words =
    words("there is an invisible character here (U+{code}): delete it", "此处有不可见字符（U+{code}）：请删除");
const SIGN: Words =
    words("TOML does not read {given} (U+{code}): type {plain}", "TOML 不接受 {given}（U+{code}）：请输入 {plain}");

/// A file with ordinary line ends and spaces, and with Markdown's fences as comments. Every byte keeps its position, and
/// valid TOML stays as it is.
pub(super) fn mended(text: &str) -> String {
    let mut text = if text.contains('\n') { text.to_owned() } else { text.replace('\r', "\n") };
    let mut at = 0;
    while let Some(given) = text[at..].chars().next() {
        match given {
            '"' | '\'' => at = after_string(text.as_bytes(), at),
            '#' => at = text[at..].find('\n').map_or(text.len(), |length| at + length),
            '`' if text[at..].starts_with("```") && (at == 0 || text[..at].ends_with('\n')) => {
                text.replace_range(at..=at, "#");
            }
            '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{3000}' => {
                text.replace_range(at..at + given.len_utf8(), &" ".repeat(given.len_utf8()));
            }
            _ => at += given.len_utf8(),
        }
    }
    text
}

/// The position and the description of a pasted character, if it has caused the error.
pub(super) fn cause(text: &str, error: &Error) -> Option<(usize, Misread)> {
    let start = text.get(..error.span()?.start)?.rfind('\n').map_or(0, |at| at + 1);
    let line = text[start..].lines().next()?;
    let suspects = line.char_indices().filter_map(|(at, given)| Some((start + at, given, plain(given)?)));
    for (at, given, (plain, what)) in suspects.take(MOST_TRIED) {
        // In a text or a comment it is harmless, and the error stays when it is replaced.
        let replaced = format!("{}{plain}{}", &text[..at], &text[at + given.len_utf8()..]);
        let stays = DeTable::parse(&replaced).is_err_and(|other| identity(&replaced, &other) == identity(text, error));
        if !stays {
            let code = format!("{:04X}", u32::from(given));
            let why = Impossible::new("", what).with("code", code).with("given", given).with("plain", plain);
            return Some((at, Problem::Impossible(why).into()));
        }
    }
    None
}

/// An error's message, and its position in characters.
fn identity<'a>(text: &str, error: &'a Error) -> (&'a str, usize) {
    let before = error.span().and_then(|span| text.get(..span.start)).unwrap_or_default();
    (error.message(), before.chars().count())
}

/// The character that was meant, and what to say.
fn plain(given: char) -> Option<(char, Words)> {
    Some(match given {
        '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' => (' ', INVISIBLE),
        '“' | '”' | '„' => ('"', SIGN),
        '‘' | '’' => ('\'', SIGN),
        '\u{2010}'..='\u{2014}' | '\u{2212}' => ('-', SIGN),
        '【' => ('[', SIGN),
        '】' => (']', SIGN),
        // The full-width forms of ASCII.
        '\u{ff01}'..='\u{ff5e}' => (char::from_u32(u32::from(given) - 0xfee0)?, SIGN),
        _ => return None,
    })
}
