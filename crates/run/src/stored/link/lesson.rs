//! A lesson in a link: `lesson/DATA/STEP`. `DATA` is the digit of its version and the lesson's whole file, packed like a
//! run. The name of a built-in lesson stands in the same place, and never begins with a digit.
//!
//! The link holds the file as text. So its reader can edit the lesson again, and the format of links need not follow
//! that of lessons.
//!
//! A puzzle's moves, and the run that notes are about, follow as `?moves=RUN`.

use super::Link;
use super::codec::{self, MOVES, pack, unpack};
use super::error::{Damage, LinkError};
use crate::file::LONGEST_FILE;

/// What the link of every lesson begins with.
pub const PREFIX: &str = "lesson/";
const VERSION: char = '1';

/// The link to a lesson's file, without `#` and without a step.
pub fn encode(file: &str) -> String {
    format!("{PREFIX}{VERSION}{}", pack(file.as_bytes()))
}

/// The file of a lesson and the step, counted from 0. Takes the bare link, or a whole address. Nothing if the text is no
/// link that holds a lesson; an error if it is one that does not open.
pub fn decode(text: &str) -> Option<Result<(String, usize), LinkError>> {
    let text = text.trim();
    let rest = text.rsplit_once('#').map_or(text, |(_, fragment)| fragment).strip_prefix(PREFIX)?;
    let rest = codec::without_punctuation(without_moves(rest));
    let (data, step) = rest.split_once('/').unwrap_or((rest, ""));
    let version = data.chars().next().filter(char::is_ascii_digit)?;
    if version != VERSION {
        return Some(Err(LinkError::Newer(version)));
    }
    let bytes = unpack(&data[1..], LONGEST_FILE);
    let file = bytes.and_then(|it| String::from_utf8(it).map_err(|_| LinkError::Damaged(Damage::Content)));
    Some(file.map(|file| (file, step.parse::<usize>().unwrap_or(1).saturating_sub(1))))
}

/// The link to a puzzle or to notes, followed by that of a run.
pub fn with_moves(lesson: &str, run: &str) -> String {
    format!("{lesson}{MOVES}{run}")
}

/// The part of such a link before its run.
pub fn without_moves(link: &str) -> &str {
    link.split_once(MOVES).map_or(link, |(lesson, _)| lesson)
}

/// The part that is the link of its run, if it has one.
pub fn link_of_moves(link: &str) -> Option<&str> {
    link.split_once(MOVES).map(|(_, run)| run)
}

/// That run.
pub fn moves(link: &str) -> Option<Result<Link, LinkError>> {
    link_of_moves(link).map(codec::decode)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::link::Excess;

    #[test]
    fn a_file_comes_back_as_it_was_with_its_step() {
        let file = "# 注释\r\ntitle = 'x'\n";
        let link = encode(file);
        for (text, step) in
            [(link.clone(), 0), (format!("https://a.b/?embed#{link}/3\n"), 2), (format!("#{link}/0"), 0)]
        {
            assert_eq!(decode(&text), Some(Ok((file.to_owned(), step))), "{text}");
        }
    }

    #[test]
    fn other_addresses_are_left_alone() {
        for text in ["", "lesson/", "lesson/split-brain/2", "raft/calm", "1abc"] {
            assert_eq!(decode(text), None, "{text}");
        }
    }

    #[test]
    fn a_link_that_is_cut_off_newer_or_too_large_says_so() {
        let link = encode("title = 'A lesson'");
        assert_eq!(decode(&link[..link.len() - 4]), Some(Err(LinkError::Damaged(Damage::Checksum))));
        assert_eq!(decode("lesson/2abc"), Some(Err(LinkError::Newer('2'))));
        let bomb = encode(&" ".repeat(LONGEST_FILE + 1));
        assert!(matches!(decode(&bomb), Some(Err(LinkError::TooLarge(Excess::Content { .. })))));
    }
}
