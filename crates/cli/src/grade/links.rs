//! Finds the link in what somebody has pasted into a form or a mail.

use netsplit_run::Scenario;
use netsplit_run::link::{LONGEST_LINK, LinkError, decode, lesson};
use netsplit_text::words::quoted;
use percent_encoding::percent_decode_str;

/// The link to a script is longer than this, and names, dates and numbers are shorter.
const SHORTEST: usize = 70;
/// So many places of a text are tried.
const MOST_CANDIDATES: usize = 20;
/// So many words may follow a link that is broken over lines.
const MOST_WORDS_AFTER: usize = 30;
/// A link may have passed so many mail filters.
const MOST_FILTERS: usize = 3;

/// The text, and then what it was before each mail filter. Outlook's Safe Links and most others percent-encode the address.
fn readings(text: &str) -> impl Iterator<Item = String> {
    let unwrapped = |text: &String| {
        let decoded = percent_decode_str(text).decode_utf8_lossy();
        (decoded != **text).then(|| decoded.into_owned())
    };
    std::iter::successors(Some(text.to_owned()), unwrapped).take(1 + MOST_FILTERS)
}

/// The words of a link's letters at the start of a text, if they may be a link. Mail programs break long words over lines.
fn candidate(text: &str) -> Option<Vec<&str>> {
    let belongs = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_') || c.is_whitespace();
    let text = Some(text.trim_start()).filter(|it| it.starts_with(|c: char| c.is_ascii_digit()))?;
    let words: Vec<_> = text.split(|c| !belongs(c)).next()?.split_whitespace().collect();
    (words.iter().map(|word| word.len()).sum::<usize>() >= SHORTEST).then_some(words)
}

/// What may be links in a text: at its start, after a `#`, or after the notes that somebody has written on their run.
fn candidates(text: &str) -> impl Iterator<Item = Vec<&str>> {
    text.trim_start_matches([' ', '\'', '"', '<'])
        .split('#')
        .filter_map(|part| candidate(part).or_else(|| candidate(lesson::link_of_moves(part)?)))
}

/// Whether a text seems to have a link in it.
pub fn has_link(text: &str) -> bool {
    text.len() >= SHORTEST && readings(text).any(|reading| candidates(&reading).next().is_some())
}

/// Opens a link whose end is not known. Words may follow it, or the underscores of a filter or of Markdown.
fn open(words: &[&str]) -> Result<Scenario, LinkError> {
    let shorter = |count: usize| {
        let text = Some(words[..count].concat()).filter(|text| text.len() <= LONGEST_LINK)?;
        ["", "_", "__", "___"].iter().find_map(|end| decode(text.strip_suffix(end)?).ok())
    };
    let mut counts = std::iter::once(1).chain((2..=words.len()).rev().take(MOST_WORDS_AFTER));
    counts.find_map(shorter).map_or_else(|| decode(&words.concat()), Ok).map(|link| link.scenario)
}

/// The different scenarios of the links in a text that open, or why there is none.
pub fn scenarios(text: &str) -> Result<Vec<Scenario>, String> {
    let (mut found, mut error) = (Vec::new(), None);
    for reading in readings(text) {
        // `netsplit link` prints links without a `#`.
        let bare = reading.split([' ', '\n', '\t', ',', ';']).filter_map(candidate);
        for words in candidates(&reading).chain(bare).take(MOST_CANDIDATES) {
            match open(&words) {
                Ok(scenario) if found.contains(&scenario) => {}
                Ok(scenario) => found.push(scenario),
                Err(first) => drop(error.get_or_insert(first)),
            }
        }
        if !found.is_empty() {
            return Ok(found);
        }
    }
    let text = text.trim();
    Err(match (error, text.rfind('#')) {
        (Some(error), _) => error.to_string(),
        _ if text.is_empty() => "no link was handed in".to_owned(),
        (_, None) if text.starts_with("http") => format!(
            "the address {} holds no solution. If a mail filter or a shortener made it, open it and use \"Copy link\"",
            quoted(text)
        ),
        (_, at) => {
            format!(
                "{} is no link with a script: \"Copy link\" in the page gives one",
                quoted(&text[at.unwrap_or(0)..])
            )
        }
    })
}
