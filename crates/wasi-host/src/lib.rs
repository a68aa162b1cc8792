//! What a program for WASI preview 1 can reach, and its limits: the calls, the clock and the disk. Nothing here executes
//! WebAssembly. An engine compiles a checked `Module`, and passes the calls of each instance to a `Process`.
//!
//! Other people's programs use `netsplit-wasi`, which has engines.
//!
//! The host validates a module, so all engines accept the same files, and `rewrite/` makes them give the same outputs.
//! `calls/mod.rs` lists the functions that a program can call, and `memory.rs` checks every address.
//!
//! Standard input blocks unless the program says otherwise. Go does, and then waits in `poll_oneoff` together with its
//! timers. Computing takes no simulated time, except for each look at the clock (`clock.rs`) and for starting
//! (`host.rs`). Busy waiting counts as waiting (`spin.rs`).
//!
//! The disk is a value: a step returns its changes, and a restart begins with them applied. Its journal says what
//! was synced. A limit stops the program, and is no error that it could handle. So the reason is the same in every language.

#![deny(clippy::float_arithmetic)]

mod abi;
mod calls;
mod clock;
mod descriptors;
mod guest;
mod host;
mod journal;
mod memory;
mod module;
mod process;
mod rewrite;
mod spin;
mod stderr_tail;
mod storage;
mod streams;

pub use calls::{CALLS, Call, MODULE};
pub use guest::{Global, Guest, MEMORY, START};
pub use module::Module;
pub use process::Process;
