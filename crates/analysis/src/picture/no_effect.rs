//! The reasons for which an entry of a log changes nothing.

use netsplit_sim::{Bilingual, told};

/// Why an entry's command does not change the data.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoEffect {
    /// Another entry is committed in its place, or in that of an entry before it.
    Conflict,
    /// It is committed and refused, because its session has expired.
    SessionExpired,
    /// It is a committed compare-and-set that has found another value.
    OtherValue,
    /// It is committed, but an earlier entry has run the same request.
    Retry,
}

impl NoEffect {
    /// In a word.
    pub fn word(self) -> Bilingual {
        match self {
            NoEffect::Conflict => told!("conflicts", "冲突"),
            NoEffect::SessionExpired | NoEffect::OtherValue => told!("refused", "被拒绝"),
            NoEffect::Retry => told!("retry", "重试"),
        }
    }
}
