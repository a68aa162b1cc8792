//! The inputs and outputs of a program that `netsplit-wasi` runs, as plain data.
//!
//! They have a crate of their own so that the page can use them without the interpreter, which it loads later.

mod disk;
mod journal;
mod reasons;
mod text;

pub use disk::{Disk, DiskChange};
pub use journal::{Call, Journal};
pub use reasons::{Reason, Refusal, Stop, Trap};
use serde::{Deserialize, Serialize};
pub use text::shortened;

/// Everything that a program is started with. The same boot and the same inputs give the same outputs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Boot {
    /// The arguments after the program's name, which is always `node`.
    pub args: Vec<String>,
    /// The environment, as names and values.
    pub env: Vec<(String, String)>,
    /// The seed of the program's random bytes.
    pub seed: u64,
    /// The files that the program finds.
    pub disk: Disk,
    /// The limits at which the program is stopped.
    pub limits: Limits,
}

/// The limits at which a program is stopped. A step lasts from one [`Input`] until the program waits again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Limits {
    /// Fuel per step. A unit is about one instruction of WebAssembly.
    pub fuel: u64,
    /// Bytes of memory.
    pub memory: u64,
    /// Bytes on the disk. Each file and directory counts with its path and [`Disk::ENTRY_BYTES`] more.
    pub disk: u64,
    /// Bytes of standard output and standard error per step, and bytes of one line.
    pub output: u64,
}

impl Default for Limits {
    fn default() -> Self {
        Limits { fuel: 2_000_000_000, memory: 256 << 20, disk: 64 << 20, output: 8 << 20 }
    }
}

/// One step's input: the time, and more bytes for standard input.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Input {
    /// The monotonic clock in nanoseconds, from any start (0 will do). A value below an earlier one counts as that one.
    pub monotonic: u64,
    /// The wall clock in nanoseconds since 1970. It may jump. Generators of ids expect a recent date.
    pub wall: u64,
    /// Bytes for standard input, with their line ends. Empty when the program is only woken.
    pub stdin: Vec<u8>,
}

/// What a program did in one step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Output {
    /// Whole lines of standard output, without their ends. Bytes that are not UTF-8 are replaced.
    pub stdout: Vec<String>,
    /// Whole lines of standard error, in the same form.
    pub stderr: Vec<String>,
    /// When the program wants its next step even without input, on the clock of [`Input::monotonic`]. It is always later
    /// than this step, and it replaces the time that an earlier step asked for.
    pub wake_at: Option<u64>,
    /// Changes to the disk, in order. See [`Disk::apply`].
    pub disk: Vec<DiskChange>,
    /// Why the program stopped. Later steps do nothing and give the same reason.
    pub stop: Option<Stop>,
}
