//! What is asked of a run: how well it went, why something is so, what else it could have come to, how other runs go, and what
//! there is to tell of it. Each module asks in its own way; all of them see a run through [`netsplit_run::Session`], and
//! what that does not say through its one door, [`recorded`](netsplit_run::Session::recorded).

pub mod compare;
pub mod curve;
pub mod find;
pub mod flaws;
pub mod lesson;
pub mod moments;
pub mod performance;
pub mod sweep;
pub mod synonyms;
pub mod tag;
pub mod theory;
pub mod transcript;
pub mod vary;
pub mod why;

pub use curve::Curve;
pub use synonyms as search;
