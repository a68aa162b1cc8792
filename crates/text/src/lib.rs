//! Text from outside, escaped where it is shown. Also texts in two languages, and numbers as people read them.

mod bilingual;
pub mod csv;
mod escape;
mod number;
mod sort;
pub mod words;

pub use bilingual::{Bilingual, Localise, Words, words};
pub use escape::{Printed, line, lines, markup};
pub use number::grouped;
pub use sort::{CollectMap, CollectSet, SharedSort};
