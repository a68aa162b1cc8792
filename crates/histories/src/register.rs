//! Describes operations on a single-valued object as reads and writes of whole values. The checkers that infer the
//! reads-from relation from values need nothing else.

/// What such an object holds: a text, or nothing.
pub type Held<'a> = Option<&'a str>;

/// What an operation says about the value that it found.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Found<'a> {
    /// It was this value.
    Is(Held<'a>),
    /// It was another value: a compare-and-set failed.
    IsNot(Held<'a>),
    /// No value explains the answer.
    Impossible,
}

impl Found<'_> {
    /// Whether it can have found this value.
    pub(crate) fn admits(self, value: Held) -> bool {
        match self {
            Found::Is(found) => value == found,
            Found::IsNot(missed) => value != missed,
            Found::Impossible => false,
        }
    }
}

/// What an operation read and wrote. One that compared and set did both at once. Of a pending one this is what it did if it
/// took effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Access<'a> {
    /// What it says about the value that it found, if it says anything.
    pub found: Option<Found<'a>>,
    /// The value that it left, if it wrote one.
    pub wrote: Option<Held<'a>>,
}
