//! Waits for a line of standard input, with a timeout.

pub(crate) use platform::Input;

pub(crate) enum Received {
    Line(Vec<u8>),
    Timeout,
    End,
}

/// WASI preview 1 has no threads, but it can poll.
#[cfg(target_os = "wasi")]
mod platform {
    use super::Received;
    use rustix::event::{PollFd, PollFlags, poll};
    use std::io::{self, BufRead, BufReader, Stdin};
    use std::time::Duration;

    /// `poll` counts milliseconds in 32 bits. After an early timeout, the caller waits again.
    const LONGEST_WAIT: Duration = Duration::from_secs(24 * 60 * 60);

    pub(crate) struct Input(BufReader<Stdin>);

    impl Input {
        pub fn open() -> Input {
            // A larger buffer bypasses the one inside `Stdin`, whose content `poll` cannot see.
            Input(BufReader::with_capacity(1 << 16, io::stdin()))
        }

        pub fn receive(&mut self, timeout: Option<Duration>) -> io::Result<Received> {
            if let Some(timeout) = timeout
                && self.0.buffer().is_empty()
            {
                let timeout = timeout.min(LONGEST_WAIT).try_into().expect("a day fits");
                if poll(&mut [PollFd::new(self.0.get_ref(), PollFlags::IN)], Some(&timeout))? == 0 {
                    return Ok(Received::Timeout);
                }
            }
            // The simulation delivers whole lines, so this does not wait in the middle of one.
            let mut line = Vec::new();
            self.0.read_until(b'\n', &mut line)?;
            Ok(if line.is_empty() { Received::End } else { Received::Line(line) })
        }
    }
}

/// Windows cannot poll a pipe, so a real process reads in a thread. That thread runs none of the node's code.
#[cfg(not(target_os = "wasi"))]
mod platform {
    use super::Received;
    use std::io::{self, BufRead, BufReader, Read};
    use std::sync::mpsc::{Receiver, RecvTimeoutError, sync_channel};
    use std::time::Duration;

    /// The number of lines that are read ahead. A node that falls further behind leaves the rest in the pipe.
    const READ_AHEAD: usize = 64;

    pub(crate) struct Input(Receiver<io::Result<Vec<u8>>>);

    impl Input {
        pub fn open() -> Input {
            Input::of(io::stdin())
        }

        pub fn of(source: impl Read + Send + 'static) -> Input {
            let (sender, receiver) = sync_channel(READ_AHEAD);
            std::thread::spawn(move || {
                for line in BufReader::new(source).split(b'\n') {
                    let has_failed = line.is_err();
                    if sender.send(line).is_err() || has_failed {
                        break;
                    }
                }
            });
            Input(receiver)
        }

        pub fn receive(&mut self, timeout: Option<Duration>) -> io::Result<Received> {
            match self.0.recv_timeout(timeout.unwrap_or(Duration::MAX)) {
                Ok(line) => line.map(Received::Line),
                Err(RecvTimeoutError::Timeout) => Ok(Received::Timeout),
                Err(RecvTimeoutError::Disconnected) => Ok(Received::End),
            }
        }
    }
}
