//! Protocols that people write themselves: a small language that reads like pseudo-code (`docs/protocols/script.md`), and a process that
//! runs it on the simulated network. A script sees nothing but its own state and messages. It runs the same to the last bit
//! everywhere: it has no fractions, no clock but the node's, and draws from the run's seed alone.

// No float decides anything in a run: rounding differs between machines and optimisers.
#![cfg_attr(not(test), deny(clippy::float_arithmetic))]

pub mod machine;
mod mistake;
mod names;
mod node;
pub mod program;
mod read;
pub mod script;
pub mod token;
mod value;

pub use mistake::{Mistake, Wrong};
pub use names::{lasting, lasting_list};
pub use node::{Answer, Disk, Letter, Line, NODE, Request, Script, ScriptNode, Settings, Timer};
pub use program::Program;
pub use read::{Declared, LONGEST, Signature, read};
pub use value::Value;
