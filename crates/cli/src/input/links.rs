//! Recognises and reads the links of runs and lessons.

use super::{Input, InputError};
use crate::remark;
use netsplit_run::link::{LinkError, decode};
use netsplit_run::{Link, Problem, drawing, file, link, script};

/// The file of a lesson or of notes, with what its link says beside it.
pub struct LessonFile {
    /// The file.
    pub text: String,
    /// The step, from 0.
    pub step: usize,
    /// The run that notes are about, if their file does not name it.
    pub run: Option<Box<Link>>,
}

impl From<String> for LessonFile {
    fn from(text: String) -> LessonFile {
        LessonFile { text, step: 0, run: None }
    }
}

/// Reads the link of a lesson or of notes, which may be broken over lines; nothing if the text is no such link.
pub fn lesson_link(text: &str) -> Option<Result<LessonFile, LinkError>> {
    // A lesson's text may hold the link of another.
    if link::without_punctuation(text).contains(['"', '\'']) {
        return None;
    }
    let joined: String = text.split_whitespace().collect();
    Some(link::lesson::decode(&joined)?.and_then(|(text, step)| {
        let run = if file::has_notes(&text) { link::lesson::moves(&joined).transpose()? } else { None };
        Ok(LessonFile { text, step, run: run.map(Box::new) })
    }))
}

/// A link is one word, and a scenario file never is. Mail programs break long words over lines, so a text counts as well that
/// is a link without its white space.
pub(super) fn as_link(text: &str) -> Option<Result<Input, InputError>> {
    let is_address = |word: &str| word.contains("/#") || (word.starts_with("http") && word.contains('#'));
    let looks = |word: &str| word.starts_with(|c: char| c.is_ascii_digit() || c == '#') || is_address(word);
    let joined: String = text.split_whitespace().collect();
    let whole = looks(&joined) && !link::without_punctuation(&joined).contains(['"', '\'']);
    let read: Result<Input, InputError> = whole.then(|| Ok(of_link(decode(&joined)?)))?;
    let certain = joined.starts_with(|c: char| c.is_ascii_digit()) || text.split_whitespace().nth(1).is_none();
    (certain || read.is_ok()).then_some(read)
}

pub(super) fn of_link(link: Link) -> Input {
    for warning in script::warnings(&link.scenario) {
        if let Problem::Impossible(it) = *warning.problem
            && let Some((line, _)) = it.place
        {
            remark(&format!("warning: line {line} of the {}: {it}", it.setting));
        }
    }
    for warning in drawing::warnings(&link.scenario) {
        remark(&format!("warning: {warning}"));
    }
    Input { interventions: link.interventions, claim: Some((link.cursor, link.hash)), ..Input::from(link.scenario) }
}
