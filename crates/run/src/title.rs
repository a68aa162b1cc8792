//! Titles that are made of people's texts, such as a condition.

use crate::check::LONGEST_NAME;

/// The title, cut short if a scenario with it could not be opened.
pub fn fitted_title(title: String) -> String {
    if title.chars().count() <= LONGEST_NAME {
        return title;
    }
    title.chars().take(LONGEST_NAME - 1).chain(['…']).collect()
}
