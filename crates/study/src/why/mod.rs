//! Explains why a field has its value or an invariant is violated: which event wrote it, and which events were
//! necessary. `docs/why.md` defines the terms.

mod field;
mod needs;
mod passages;
mod writes;

pub use field::{BadField, FieldShape, StateField};
pub use needs::{Answer, Asked, Needs, Unanswered};
pub use netsplit_run::state::TreeStep;
pub use passages::{FieldChange, Passage, passages};
pub use writes::{Chain, ChainLink, FieldWrite, Reason, WriteSearch, writes};

use field::look;
