//! Finds the link in what somebody has pasted into a form or a mail.

use netsplit_scenario::Scenario;
use netsplit_scenario::link::{LinkError, decode};

/// The link to a script is longer than this, and names, dates and numbers are shorter.
const SHORTEST: usize = 70;

/// What may be links in a text: the runs of a link's letters that begin with a digit, at its start or after a `#`.
fn candidates(text: &str) -> Vec<String> {
    // Mail programs break long words over lines.
    let joined: String = text.split_whitespace().collect();
    [unbroken(text), unbroken(&joined)].concat()
}

fn unbroken(text: &str) -> Vec<String> {
    // Mail programs wrap addresses in their own.
    let text = text.replace("%23", "#");
    let is_letter = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
    let starts = text.trim_start_matches([' ', '\'', '"', '<']).split('#');
    let runs = starts.filter(|it| it.starts_with(|c: char| c.is_ascii_digit()));
    runs.filter_map(|it| it.split(|c| !is_letter(c)).next())
        .filter(|it| it.len() >= SHORTEST)
        .map(str::to_owned)
        .collect()
}

/// Whether a text seems to have a link in it.
pub fn has_link(text: &str) -> bool {
    !candidates(text).is_empty()
}

/// How many different links a text has. HTML has each one twice: as an address, and as a text.
pub fn count(text: &str) -> usize {
    // `netsplit link` prints links without a `#`.
    text.split([' ', '\n', '\t', ',', ';']).flat_map(unbroken).collect::<std::collections::BTreeSet<_>>().len()
}

/// The scenario of the first link in a text that opens, or why there is none.
pub fn scenario(text: &str) -> Result<Scenario, String> {
    let mut error: Option<LinkError> = None;
    for candidate in candidates(text) {
        match decode(&candidate) {
            Ok(link) => return Ok(link.scenario),
            Err(first) => drop(error.get_or_insert(first)),
        }
    }
    Err(match error {
        Some(error) => error.to_string(),
        None if text.trim().is_empty() => "no link was handed in".to_owned(),
        None => {
            let end = text.trim().rfind('#').map_or(text.trim(), |at| &text.trim()[at..]);
            format!(
                "{} is no link with a script: \"Copy link\" in the page gives one",
                netsplit_text::words::quoted(end)
            )
        }
    })
}
