//! Lists in sentences.

use netsplit_text::{Bilingual, Localise, Words, told, words};

/// What is said of a set without members.
pub(super) const NONE: Words = words("none", "没有");

/// Whole sentences one after the other.
pub(super) fn sentences(all: &[Bilingual]) -> Bilingual {
    Bilingual::joined(all, words(" ", ""))
}

/// `n1, n2 and n4`, or `none`. The names are the same in both languages.
pub(super) fn and(names: &[String]) -> Bilingual {
    match names {
        [] => NONE.localise(),
        [one] => told!("{one}", "{one}"),
        [first @ .., last] => {
            let first = Bilingual::list(first);
            told!([first], "{first} and {last}", "{first} 和 {last}")
        }
    }
}
