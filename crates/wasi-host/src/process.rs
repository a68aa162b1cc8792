//! A running program without its engine: its calls, how it waits, and why it stops.

use crate::abi::Args;
use crate::calls::{Call, Halt};
use crate::guest::{Global, Guest};
use crate::host::Host;
use crate::module::Module;
use crate::rewrite::{OUT_OF_MEMORY, PAGE_BYTES, PAGES_OF_4_GIB};
use crate::stderr_tail::StderrTail;
use crate::streams::Stream;
use netsplit_wasi_types::{Boot, Input, Journal, Limits, Output, Reason};

/// So much of standard error is reported for a step that printed too much.
const FLOOD_BYTES: usize = 4096;

enum State {
    Running,
    Waiting { call: &'static Call, args: Args, until: Option<u64> },
    Stopped(Reason),
}

/// The host's side of one instance.
///
/// A step begins with [`begin_step`](Self::begin_step). Unless the process has stopped, the engine then calls
/// [`start`](Self::start) and `_start` in the first step, and [`retry`](Self::retry) in later ones. It passes each call on to
/// [`call`](Self::call). When either gives no answer, it suspends the instance; when `_start` is over, it says
/// [`end`](Self::end). Both end the step, and [`output`](Self::output) has its result.
pub struct Process {
    host: Host,
    limits: Limits,
    stderr: StderrTail,
    state: State,
    instructions: u64,
}

impl Process {
    /// A process that has not run yet. It has stopped already if the module begins with too much memory.
    pub fn new(module: &Module, boot: Boot) -> Self {
        let limits = boot.limits;
        let fits = module.fits(page_limit(limits));
        let state = if fits { State::Running } else { State::Stopped(Reason::Memory { limit: limits.memory }) };
        Process { host: Host::new(boot), limits, stderr: StderrTail::default(), state, instructions: 0 }
    }

    /// Whether none of its code may run any more.
    pub fn has_stopped(&self) -> bool {
        matches!(self.state, State::Stopped(_))
    }

    /// Sets the clocks, and adds to standard input.
    pub fn begin_step(&mut self, input: &Input) {
        self.instructions = 0;
        self.host.journal.journal = Journal::default();
        if !self.has_stopped() {
            self.host.begin_step(input);
        }
    }

    /// Gives a new instance its limits.
    pub fn start(&mut self, guest: &mut dyn Guest) {
        guest.set(Global::PageLimit, page_limit(self.limits).cast_signed());
        self.refuel(guest);
    }

    /// Makes a call, and returns its error number. Arguments of 32 bits may come with any upper half.
    pub fn call(
        &mut self,
        guest: &mut dyn Guest,
        call: &'static Call,
        given: impl Iterator<Item = i64>,
    ) -> Option<i32> {
        self.host.call_began = self.host.clock.now();
        let left = guest.get(Global::Fuel);
        let Some((errno, price)) = self.attempt(guest, call, call.args(given)) else {
            self.instructions = if self.has_stopped() { 0 } else { self.full_fuel().abs_diff(left) };
            return None;
        };
        let left = left.saturating_sub_unsigned(price);
        if left < 0 {
            self.stop(Reason::Looped { fuel: self.limits.fuel });
            return None;
        }
        guest.set(Global::Fuel, left);
        Some(errno)
    }

    /// Tries the call again in which the program waits.
    pub fn retry(&mut self, guest: &mut dyn Guest) -> Option<i32> {
        let State::Waiting { call, args, .. } = self.state else { return None };
        let (errno, _) = self.attempt(guest, call, args)?;
        self.state = State::Running;
        self.refuel(guest);
        Some(errno)
    }

    /// `_start` has returned or trapped. The module enforces its limits with a trap, so those go before the engine's reason.
    pub fn end(&mut self, guest: &mut dyn Guest, reason: Reason) {
        self.stop(match guest.get(Global::Fuel) {
            OUT_OF_MEMORY => Reason::Memory { limit: self.limits.memory },
            left if left < 0 => Reason::Looped { fuel: self.limits.fuel },
            _ => reason,
        });
    }

    /// Stops the program for this reason, also one that never got an instance.
    pub fn stop(&mut self, reason: Reason) {
        self.state = State::Stopped(reason);
    }

    /// The limits at which it is stopped.
    pub fn limits(&self) -> Limits {
        self.limits
    }

    /// The fuel that this step has used. It is 0 if the program has stopped, because engines overflow their stacks at
    /// different depths.
    pub fn instructions(&self) -> u64 {
        self.instructions
    }

    /// The calls of this step.
    pub fn journal(&self) -> &Journal {
        &self.host.journal.journal
    }

    /// Takes what the program printed and stored in this step.
    pub fn output(&mut self) -> Output {
        let Host { streams, storage, journal, stdin, .. } = &mut self.host;
        if let State::Stopped(reason) = &self.state {
            if let Reason::Output { .. } = reason {
                streams.discard(Stream::Stdout, 0);
                streams.discard(Stream::Stderr, FLOOD_BYTES);
            }
            streams.end_line(Stream::Stderr);
        }
        let (stdout, stderr) = (streams.take_lines(Stream::Stdout), streams.take_lines(Stream::Stderr));
        self.stderr.extend(&stderr);
        journal.journal.has_unfinished_line = streams.has_text(Stream::Stdout);
        journal.journal.has_unread_input = !stdin.is_empty();
        let (wake_at, stop) = match &self.state {
            State::Running => unreachable!("a step ends when the program waits or stops"),
            State::Waiting { until, .. } => (*until, None),
            State::Stopped(reason) => (None, Some(self.stderr.stop(reason.clone()))),
        };
        Output { stdout, stderr, wake_at, disk: storage.take_changes(), stop }
    }

    fn attempt(&mut self, guest: &mut dyn Guest, call: &'static Call, args: Args) -> Option<(i32, u64)> {
        self.state = match call.attempt(&mut self.host, guest, args) {
            Ok(answer) => return Some(answer),
            Err(Halt::Wait(until)) => State::Waiting { call, args, until },
            Err(Halt::Stop(reason)) => State::Stopped(reason),
        };
        None
    }

    fn refuel(&self, guest: &mut dyn Guest) {
        guest.set(Global::Fuel, self.full_fuel());
    }

    fn full_fuel(&self) -> i64 {
        i64::try_from(self.limits.fuel).unwrap_or(i64::MAX)
    }
}

fn page_limit(limits: Limits) -> u64 {
    (limits.memory / PAGE_BYTES).min(PAGES_OF_4_GIB - 1)
}
