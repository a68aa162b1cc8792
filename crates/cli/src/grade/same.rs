//! Finds the solutions that differ only in white space and in the names of their files.

use super::file::code_digest;
use super::solutions::{Content, Submission};
use netsplit_program::Digest;
use netsplit_program::javascript::{LIBRARY, files};
use netsplit_run::program;
use netsplit_search::grade::{Answer, Assignment};
use netsplit_text::words::listed;
use std::collections::BTreeMap;

/// The sorted digests of a solution's files.
pub fn digests(content: &Content) -> Option<Vec<Digest>> {
    let mut digests: Vec<_> = match content {
        Content::Answer(Answer::Script(text)) => vec![code_digest(text.as_bytes())],
        Content::Answer(Answer::Program { digest, .. }) => match files(&program::program_bytes(*digest)?) {
            Some((main, imports)) => {
                let own = imports.iter().filter(|(name, _)| *name != LIBRARY.0).map(|(_, text)| text);
                own.chain([&main]).map(|text| code_digest(text.as_bytes())).collect()
            }
            None => vec![*digest],
        },
        Content::Process(process) => process.digests.clone(),
        Content::Missing(_) | Content::Ungraded(_) | Content::WrongInput(_) => Vec::new(),
    };
    digests.sort();
    (!digests.is_empty()).then_some(digests)
}

/// Fills in `same_as`, and returns a sentence for each group of equal solutions.
pub fn mark(all: &mut [Submission], assignment: &Assignment) -> Vec<String> {
    let first_version = match assignment {
        Assignment::Exercise(exercise) => exercise.scenario().script().unwrap_or_default(),
        Assignment::Lab(lab) => &lab.first_version,
    };
    let mut groups: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (place, submission) in all.iter().enumerate() {
        if let Some(digests) = digests(&submission.content) {
            groups.entry(digests).or_default().push(place);
        }
    }
    let mut groups: Vec<_> = groups.into_iter().filter(|(_, places)| places.len() > 1).collect();
    groups.sort_by_key(|(_, places)| places[0]);
    let mut sentences = Vec::new();
    for (digests, places) in groups {
        for (nth, place) in places.iter().enumerate() {
            all[*place].same_as = Some(all[places[usize::from(nth == 0)]].name.clone());
        }
        let which = if digests == [code_digest(first_version.as_bytes())] { " (the first version)" } else { "" };
        sentences.push(format!("the same solution{which}: {}", listed(places.iter().map(|it| all[*it].name.as_str()))));
    }
    sentences
}
