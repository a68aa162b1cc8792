//! Orders the results of a search.

use super::Search;
use super::documents::Document;
use netsplit_text::internal::SharedSort;

/// The places of the documents that answer a search, the best first. Equal ones keep their order.
pub fn ranked(search: &Search, documents: &[&Document]) -> Vec<usize> {
    let scores = documents.iter().enumerate().filter_map(|(place, it)| Some((search.score(it)?, place)));
    let mut found: Vec<(u32, usize)> = scores.collect();
    found.shared_sort_by_key(|(score, place)| (std::cmp::Reverse(*score), *place));
    found.into_iter().map(|(_, place)| place).collect()
}
