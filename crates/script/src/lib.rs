//! A scripting language for users' own protocols (`docs/protocols/script.md`), and the process that runs scripts on the
//! simulated network. The language reads like pseudo-code. A script sees only its own state and messages. It is
//! deterministic on every platform: it has no floats, no clock but the node's, and no randomness but the run's seed.

// No float decides anything in a run: rounding differs between machines and optimisers.
#![cfg_attr(not(test), deny(clippy::float_arithmetic))]

mod cost;
mod design;
mod exam;
mod intern;
mod intrinsic;
pub mod machine;
mod mistake;
mod node;
mod picture;
pub mod program;
mod read;
pub mod script;
pub mod systems;
mod timed;
pub mod token;
mod value;

pub use design::{Design, NODE, Setting, SourceLine};
pub use intern::{lasting, lasting_list};
pub use mistake::{Mistake, Wrong};
pub use node::{Answer, Disk, Letter, Line, PRINTED, Request, Script, ScriptNode, Settings, Timer};
pub use program::Program;
pub use read::{CONTEXTUAL, Declared, LONGEST, Signature, design, highlight, read, vocabulary, warnings};
pub use value::Value;
