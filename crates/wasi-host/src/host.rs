//! Everything outside its memory that a program can reach.

use crate::abi::CallError;
use crate::clock::Clock;
use crate::descriptors::Descriptors;
use crate::journal::JournalWriter;
use crate::spin::Spin;
use crate::storage::Storage;
use crate::streams::Streams;
use netsplit_wasi_types::{Boot, Input};
use std::collections::VecDeque;

/// Starting takes a random time of up to so many nanoseconds. Programs seed their generators from the clock, and count on
/// it that no two of them start in the same nanosecond.
const LONGEST_START: u64 = 1_000_000;

pub struct Host {
    /// The program's name and arguments.
    pub args: Vec<String>,
    /// Each entry is `NAME=value`.
    pub env: Vec<String>,
    pub clock: Clock,
    /// When the current call was first made. Timeouts count from here.
    pub call_began: u64,
    /// Input that the program has not read yet. It never ends.
    pub stdin: VecDeque<u8>,
    /// How long a read of it blocks at most, in nanoseconds.
    pub stdin_timeout: Option<u64>,
    pub streams: Streams,
    pub descriptors: Descriptors,
    pub storage: Storage,
    pub journal: JournalWriter,
    pub spin: Spin,
    random: u64,
    has_started: bool,
}

impl Host {
    pub fn new(boot: Boot) -> Self {
        Host {
            args: ["node".to_owned()].into_iter().chain(boot.args).collect(),
            env: boot.env.iter().map(|(name, value)| format!("{name}={value}")).collect(),
            clock: Clock::default(),
            call_began: 0,
            stdin: VecDeque::new(),
            stdin_timeout: None,
            streams: Streams::new(boot.limits.output),
            descriptors: Descriptors::default(),
            storage: Storage::new(boot.disk, boot.limits.disk),
            journal: JournalWriter::default(),
            spin: Spin::default(),
            random: boot.seed,
            has_started: false,
        }
    }

    pub fn begin_step(&mut self, input: &Input) {
        self.clock.set(input.monotonic, input.wall);
        if !std::mem::replace(&mut self.has_started, true) {
            let delay = self.random() % LONGEST_START;
            self.clock.advance(delay);
        }
        self.stdin.extend(&input.stdin);
    }

    /// Suspends the current call until input comes, or until a time.
    pub fn wait(&mut self, until: Option<u64>) -> CallError {
        self.spin.reset();
        CallError::Wait(until)
    }

    /// The next number of SplitMix64 (Steele, Lea and Flood, 2014).
    pub fn random(&mut self) -> u64 {
        self.random = self.random.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.random ^ self.random >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ mixed >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ mixed >> 31
    }
}
