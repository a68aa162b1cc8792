//! What a program for WASI preview 1 can reach, and its limits: the calls, the clock and the disk. Nothing here executes
//! WebAssembly. An engine compiles a checked `Module`, and passes the calls of each instance to a `Process`.
//!
//! Other people's programs use `netsplit-wasi`, which has engines.

#![deny(clippy::float_arithmetic)]

mod abi;
mod calls;
mod clock;
mod descriptors;
mod guest;
mod host;
mod memory;
mod module;
mod process;
mod rewrite;
mod spin;
mod stderr_tail;
mod storage;
mod streams;

/// For Netsplit's own crates. It may change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::calls::{CALLS, Call, MODULE};
    pub use crate::guest::{Global, Guest, MEMORY, START};
    pub use crate::module::Module;
    pub use crate::process::Process;
}
