//! Protocols that people write themselves: a small language that reads like pseudo-code (`docs/protocols/script.md`), and a process that
//! runs it on the simulated network. A script sees nothing but its own state and messages. It runs the same to the last bit
//! everywhere: it has no fractions, no clock but the node's, and draws from the run's seed alone.

mod intern;
pub mod machine;
mod mistake;
mod node;
pub mod program;
mod read;
pub mod token;
mod value;

pub use intern::{lasting, lasting_list};
pub use mistake::{Mistake, Wrong};
pub use node::{Answer, Disk, Letter, Line, NODE, Request, Script, ScriptNode, Settings, Timer};
pub use program::Program;
pub use read::{Declared, LONGEST, Signature, read};
pub use value::Value;
