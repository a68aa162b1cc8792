//! Names in error messages: lists of them, and the one that was probably meant.

pub use netsplit_text::words::{Misspelt, bilingual_list, listed, nearest, quoted};

/// The hint for an unknown name, in English: the nearest known name, and then all of them.
pub fn known(given: &str, names: &[&str]) -> String {
    let meant = nearest(given, names).map(|name| format!("did you mean {name}? ")).unwrap_or_default();
    format!("{meant}known: {}", listed(names.iter().copied()))
}
