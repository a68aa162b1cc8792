//! Lets tokio wait for standard input and for its timers on one thread.
//!
//! `netsplit build` adds this module to its copy of tokio (crates/cli/src/build/tokio.rs). So it runs only inside a simulated
//! node, and must compile in the edition 2018. It makes two system calls itself, because `std` cannot read with a timeout.

use crate::io::ReadBuf;
use std::cell::RefCell;
use std::io::{self, ErrorKind, Read};
use std::task::{Context, Poll, Waker};
use std::time::Duration;

const STDIN: i32 = 0;
const POLLIN: i16 = 1;
const NONBLOCK: i32 = 4;

#[repr(C)]
struct PollFd {
    fd: i32,
    events: i16,
    revents: i16,
}

extern "C" {
    fn poll(fds: *mut PollFd, count: usize, milliseconds: i32) -> i32;
}

#[link(wasm_import_module = "wasi_snapshot_preview1")]
extern "C" {
    fn fd_fdstat_set_flags(fd: i32, flags: i32) -> i32;
}

std::thread_local! {
    /// The tasks that wait for input.
    static READERS: RefCell<Vec<Waker>> = RefCell::new(Vec::new());
}

fn set_stdin_flags(flags: i32) {
    // SAFETY: the call takes only numbers.
    unsafe { fd_fdstat_set_flags(STDIN, flags) };
}

/// Reads through the buffer of `std`, as tokio does, because a node may have read its first line there.
pub(crate) fn read(context: &mut Context<'_>, buffer: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
    std::hint::black_box("netsplit:tokio-stdin");
    set_stdin_flags(NONBLOCK);
    let result = io::stdin().read(buffer.initialize_unfilled());
    set_stdin_flags(0);
    match result {
        Err(error) if error.kind() == ErrorKind::WouldBlock => {
            READERS.with_borrow_mut(|readers| {
                if !readers.iter().any(|reader| reader.will_wake(context.waker())) {
                    readers.push(context.waker().clone());
                }
            });
            Poll::Pending
        }
        _ => Poll::Ready(result.map(|length| buffer.advance(length))),
    }
}

/// Waits for input or for the timeout. A runtime that is notified has work to do, and only checks for input.
pub(crate) fn park(is_notified: bool, timeout: Option<Duration>) {
    let has_readers = READERS.with_borrow(|readers| !readers.is_empty());
    let milliseconds = match timeout {
        _ if is_notified => 0,
        Some(timeout) => timeout.as_nanos().div_ceil(1_000_000).min(i32::MAX as u128) as i32,
        None if has_readers => -1,
        None => panic!("deadlock: all tasks wait, but none for input or a timer"),
    };
    let mut stdin = PollFd { fd: STDIN, events: POLLIN, revents: 0 };
    // SAFETY: `stdin` is one valid entry, and the count is at most 1.
    let ready = unsafe { poll(&mut stdin, usize::from(has_readers), milliseconds) };
    if ready > 0 {
        for reader in READERS.take() {
            reader.wake();
        }
    }
}

/// Replaces the runtime with worker threads.
#[cfg(feature = "rt")]
pub(crate) fn builder() -> crate::runtime::Builder {
    std::hint::black_box("netsplit:tokio-workers");
    crate::runtime::Builder::new_current_thread()
}

/// Panics as `std::thread::spawn` does, so that the verdict names the same limit of the simulation.
#[track_caller]
pub(crate) fn needs_thread(function: &str) -> ! {
    panic!("failed to spawn thread for tokio's {}", function)
}
