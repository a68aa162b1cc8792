//! Runs a program for WASI preview 1 as a state machine, with a simulated clock and disk.
//!
//! [`Instance::step`] gives the program the time and more input, and runs it until it waits. The call in which it waits is
//! suspended, and tried again at the next step. The program can reach nothing but its standard streams, its clock, its
//! random bytes and its disk. So its outputs follow from its [`Boot`] and its inputs, on any machine and inside WebAssembly.
//!
//! With the feature `wasmtime`, which is on by default, programs are compiled. Where that is not possible, wasmi interprets
//! them. Both use the calls and limits of `netsplit-wasi-host`.
//!
//! ```no_run
//! use netsplit_wasi::{Boot, Input, Program};
//!
//! let program = Program::load(&std::fs::read("node.wasm")?)?;
//! let mut node = program.start(Boot::default());
//! let output = node.step(&Input { stdin: b"hello\n".to_vec(), ..Input::default() });
//! println!("{:?}, and the next step is due at {:?}", output.stdout, output.wake_at);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod engines;
mod instance;
mod program;

pub use engines::Engine;
pub use instance::Instance;
pub use netsplit_wasi_types::{Boot, Disk, Input, Limits, Output, Reason, Refusal, Stop, Trap};
pub use program::Program;
pub use program::start_in;
