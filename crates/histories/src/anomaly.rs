//! Names for what is wrong with a history.

use crate::verdict::{Refutation, Verdict};
use netsplit_text::Bilingual;

/// The kind of failure that a verdict's evidence shows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Anomaly {
    /// Its name, such as `G1a` or `lost-write`. `docs/histories.md` and `docs/consistency.md` list them.
    pub name: &'static str,
    /// What happened, in a sentence.
    pub sentence: Bilingual,
}

/// A verdict, and the anomaly that makes it fail if that has a name.
pub(crate) type Named = (Verdict, Option<Anomaly>);

/// An anomaly, and the indexes of the operations that show it.
#[derive(Debug)]
pub(crate) struct Violation {
    anomaly: Anomaly,
    operations: Vec<usize>,
}

impl Violation {
    pub fn new(name: &'static str, sentence: Bilingual, operations: impl IntoIterator<Item = usize>) -> Violation {
        Violation { anomaly: Anomaly { name, sentence }, operations: operations.into_iter().collect() }
    }

    /// The verdict that follows from it.
    pub fn named(self) -> Named {
        let mut minimal = self.operations;
        minimal.sort_unstable();
        minimal.dedup();
        (Verdict::Fails(Refutation { minimal, ..Refutation::default() }), Some(self.anomaly))
    }
}
