//! Text from outside: decoded where it comes in, escaped where it is shown. Also texts in two languages, and
//! numbers as people read them.

mod bilingual;
mod decode;
mod escape;
mod number;
mod sort;
pub mod words;

pub use bilingual::{Bilingual, Localise, Words, words};
pub use decode::{BEGINNING, decode, reader, text};
pub use escape::{Printed, cell, line, lines, markup};
pub use number::grouped;
pub use sort::{CollectMap, SharedSort};
