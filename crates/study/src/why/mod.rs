//! Why a field has its value, and why an invariant does not hold: who wrote it, and what that needed. `docs/why.md` defines
//! the words.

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
