//! Lets tokio wait for standard input and for its timers on one thread.
//!
//! `netsplit build` adds this module to its copy of tokio (crates/cli/src/build/tokio.rs). So it runs only inside a simulated
//! node, and must compile in the edition 2018. `std` cannot read with a timeout, so the simulation has a file that sets one.

#![forbid(unsafe_code)]

use crate::io::ReadBuf;
use std::cell::RefCell;
use std::fs::File;
use std::io::{self, BufRead, ErrorKind, Read, Write};
use std::task::{Context, Poll, Waker};
use std::time::Duration;

std::thread_local! {
    /// The tasks that wait for input.
    static READERS: RefCell<Vec<Waker>> = RefCell::new(Vec::new());
    static TIMEOUT: File = File::options().read(true).write(true).open("/dev/stdin-timeout").expect("this build runs only in Netsplit");
}

/// Reads standard input, and fails with `WouldBlock` after the timeout. The node's own reads keep blocking.
fn with_timeout<T>(timeout: Option<Duration>, read: impl FnOnce() -> io::Result<T>) -> io::Result<T> {
    let set = |text: &str| TIMEOUT.with(|mut file| file.write_all(text.as_bytes()));
    if let Some(timeout) = timeout {
        set(&timeout.as_nanos().to_string())?;
    }
    let result = read();
    set("never")?;
    result
}

/// Reads through the buffer of `std`, as tokio does, because a node may have read its first line there.
pub(crate) fn read(context: &mut Context<'_>, buffer: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
    std::hint::black_box("netsplit:tokio-stdin");
    match with_timeout(Some(Duration::ZERO), || io::stdin().read(buffer.initialize_unfilled())) {
        Err(error) if error.kind() == ErrorKind::WouldBlock => {
            READERS.with_borrow_mut(|readers| {
                if !readers.iter().any(|reader| reader.will_wake(context.waker())) {
                    readers.push(context.waker().clone());
                }
            });
            Poll::Pending
        }
        result => Poll::Ready(result.map(|length| buffer.advance(length))),
    }
}

/// Waits for input or for the timeout. A runtime that is notified has work to do, and only checks for input.
pub(crate) fn park(is_notified: bool, timeout: Option<Duration>) {
    let timeout = if is_notified { Some(Duration::ZERO) } else { timeout };
    if READERS.with_borrow(Vec::is_empty) {
        assert!(timeout.is_some(), "deadlock: all tasks wait, but none for input or a timer");
        // The build would warn of `std::thread::sleep`, and blame the node.
        let _timed_out = with_timeout(timeout, || TIMEOUT.with(|mut file| file.read(&mut [0])));
    } else if with_timeout(timeout, || io::stdin().lock().fill_buf().map(drop)).is_ok() {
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
