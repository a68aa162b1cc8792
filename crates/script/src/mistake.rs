//! Errors in a script, with their positions.

use crate::token::with_line_feeds;
use netsplit_sim::{Bilingual, told};
use std::fmt;
use std::ops::Range;

/// A mistake, found while reading a script or while running it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    /// Where, in bytes of the script.
    pub span: Range<u32>,
    /// What is wrong, and what would be right.
    pub what: Bilingual,
}

/// What is wrong, where the place is known further out.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Wrong(pub Bilingual);

impl Wrong {
    /// With its place.
    pub(crate) fn at(self, span: &Range<u32>) -> Mistake {
        Mistake { span: span.clone(), what: self.0 }
    }
}

pub(crate) fn only_invariants_see_messages() -> Wrong {
    Wrong(told!("only an invariant can ask what was sent", "只有不变式可以询问发送了什么"))
}

impl Mistake {
    /// Its line and column in the script, both from 1; a column is a character.
    pub fn place(&self, script: &str) -> (usize, usize) {
        let script = with_line_feeds(script);
        let before = script.get(..self.span.start as usize).unwrap_or(&script);
        let line = before.matches('\n').count() + 1;
        (line, before.rsplit('\n').next().unwrap_or("").chars().count() + 1)
    }
}

/// What is wrong, in English.
impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.what.en)
    }
}

impl std::error::Error for Mistake {}
