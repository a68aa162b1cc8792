//! Drives an instance with lines of text.

use crate::engines::{Instance, Program};
use netsplit_wasi::{Boot, Disk, Input, Output, Stop};
use std::path::Path;
use std::process::Command;

pub const MILLISECOND: u64 = 1_000_000;
pub const SECOND: u64 = 1000 * MILLISECOND;
/// The wall clock at the start, in seconds.
pub const DATE: u64 = 1_800_000_000;

/// Runs a compiler on a file of tests/guests, and loads the result.
pub fn compiled(mut compiler: Command, source: &str) -> Program {
    let module = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{source}.{}.wasm", std::process::id()));
    compiler.current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/guests"));
    let ended = compiler.arg("-o").arg(&module).arg(source).output().expect("the compiler runs");
    assert!(ended.status.success(), "{}", String::from_utf8_lossy(&ended.stderr));
    let wasm = std::fs::read(&module).expect("a module");
    std::fs::remove_file(&module).expect("the module is ours");
    Program::load(&wasm).expect("a program for WASI")
}

pub struct Node {
    pub instance: Instance,
    pub now: u64,
    /// The disk that it would find after a crash.
    pub disk: Disk,
}

impl Node {
    pub fn new(program: &Program, boot: Boot) -> Self {
        Node { disk: boot.disk.clone(), instance: program.start(boot), now: 0 }
    }

    fn step(&mut self, stdin: Vec<u8>) -> Output {
        let output = self.instance.step(&Input { monotonic: self.now, wall: DATE * SECOND + self.now, stdin });
        output.disk.iter().for_each(|change| self.disk.apply(change));
        assert!(output.wake_at.is_none_or(|time| time > self.now));
        output
    }

    pub fn send(&mut self, line: &str) -> Output {
        self.step(format!("{line}\n").into())
    }

    pub fn wake(&mut self, now: u64) -> Output {
        self.now = now;
        self.step(Vec::new())
    }

    /// Sends a line, and wakes the program as it asks until it prints or stops. Returns that output, and the number of steps.
    pub fn finish(&mut self, line: &str) -> (Output, u32) {
        let (mut output, mut steps) = (self.send(line), 1);
        while output.stdout.is_empty() && output.stop.is_none() {
            assert!(steps < 1000, "no answer to `{line}`");
            (output, steps) = (self.wake(output.wake_at.expect("the program goes on")), steps + 1);
        }
        (output, steps)
    }

    #[track_caller]
    pub fn ask(&mut self, line: &str) -> String {
        let (output, _) = self.finish(line);
        assert_eq!(output.stop, None);
        output.stdout.join("\n")
    }

    #[track_caller]
    pub fn stop(&mut self, line: &str) -> Stop {
        self.finish(line).0.stop.expect("the program stops")
    }
}
