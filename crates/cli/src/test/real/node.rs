//! One node as a real process: its pipes, and the limits that it must keep.
//!
//! Each pipe has a thread, so that no process can block the test by not reading, or by not ending a line.

use super::children::Child;
use netsplit_program::shows_state;
use std::collections::VecDeque;
use std::io::{self, BufRead, BufReader, PipeReader, PipeWriter, Read, Write};
use std::process::{Command, ExitStatus};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, Sender, SyncSender, channel};
use std::thread::Builder;
use std::time::Duration;

/// The longest message, in bytes.
const LONGEST_MESSAGE: usize = 16 << 20;
/// A longer line of standard error is split, in bytes.
const LONGEST_ERROR_LINE: usize = 4_000;
/// A node floods if it writes so many lines between two messages that it is sent.
const FLOOD_LINES: usize = 100_000;
/// A node floods, or does not read, if so many bytes pile up.
const MOST_BYTES: usize = 64 << 20;
/// A node does not read if its input is full for so long.
const LONGEST_BLOCK: Duration = Duration::from_secs(10);
/// A node may hang if it writes nothing for so long after a message. A client gives up a second later.
const LONGEST_SILENCE: Duration = Duration::from_secs(4);
/// So many last lines of standard error are kept.
const LAST_LINES: usize = 20;

/// What came through a pipe.
pub enum Output {
    /// A line of standard output, with its line break if it has one.
    Message(Vec<u8>),
    /// A line of standard error.
    Error(Vec<u8>),
    /// The end of either.
    Closed,
}

/// Why a node cannot go on. Each text follows the node's name.
#[derive(Debug, thiserror::Error)]
pub enum Stop {
    #[error("exited before the test was over ({0}). A node must run until its standard input ends")]
    Ended(ExitStatus),
    #[error("exited before the test was over ({0})")]
    Failed(ExitStatus),
    #[error("does not read its standard input: {0} bytes of messages are waiting")]
    NotReading(usize),
    #[error("hangs: it does not read its standard input, and has written nothing for {} s", .0.as_secs())]
    Hangs(Duration),
    #[error("does not read its standard input as fast as messages arrive: {0} bytes of them are waiting")]
    Behind(usize),
    #[error("floods its output: it wrote {lines} lines with {bytes} bytes since it was last sent a message")]
    Flood { lines: usize, bytes: usize },
    #[error("wrote more than {LONGEST_MESSAGE} bytes without a line break. Each message is one line")]
    LongLine,
}

/// A running node.
pub struct Node {
    child: Child,
    input: Sender<String>,
    /// Its own end of that pipe, where we can see afterwards what it left unread.
    unread: PipeReader,
    /// When it was sent the first message after its last output.
    silent_since: Option<Duration>,
    /// Bytes that were sent to it, and those of them that its pipe has taken.
    sent: usize,
    taken: Arc<AtomicUsize>,
    /// The number of messages that its pipe has not taken yet.
    waiting: Arc<AtomicUsize>,
    /// When the pipe last took bytes or had none to take, and how many it had taken by then.
    progress: (Duration, usize),
    /// Its output since it was last sent a message.
    lines: usize,
    bytes: usize,
    has_written_line: bool,
    has_unfinished_line: Arc<AtomicBool>,
    open_pipes: u8,
    last_errors: VecDeque<String>,
}

impl Node {
    /// Starts a process. Its output goes to `heard`, with `index`.
    pub fn start(mut command: Command, index: usize, heard: &SyncSender<(usize, Output)>) -> io::Result<Node> {
        let (unread, stdin) = io::pipe()?;
        command.stdin(unread.try_clone()?);
        let (child, stdout, stderr) = Child::start(command)?;
        let ((input, queue), taken) = (channel(), Arc::new(AtomicUsize::new(0)));
        let (counted, messages, errors) = (taken.clone(), heard.clone(), heard.clone());
        let waiting = Arc::new(AtomicUsize::new(0));
        let queued = waiting.clone();
        let has_unfinished_line = Arc::new(AtomicBool::new(false));
        let stdout = WatchedOutput { pipe: stdout, has_unfinished_line: has_unfinished_line.clone() };
        Builder::new().spawn(move || feed(stdin, &queue, &counted, &queued))?;
        Builder::new().spawn(move || drain(stdout, LONGEST_MESSAGE + 1, index, Output::Message, &messages))?;
        Builder::new().spawn(move || drain(stderr, LONGEST_ERROR_LINE, index, Output::Error, &errors))?;
        let (progress, last_errors) = ((Duration::ZERO, 0), VecDeque::new());
        Ok(Node {
            child,
            input,
            unread,
            silent_since: None,
            sent: 0,
            taken,
            waiting,
            progress,
            lines: 0,
            bytes: 0,
            has_written_line: false,
            has_unfinished_line,
            open_pipes: 2,
            last_errors,
        })
    }

    /// Queues a line for its standard input.
    pub fn send(&mut self, now: Duration, line: String) {
        self.silent_since.get_or_insert(now);
        if self.taken.load(Ordering::Relaxed) == self.sent {
            self.progress = (now, self.sent);
        }
        (self.sent, self.lines, self.bytes) = (self.sent + line.len(), 0, 0);
        self.waiting.fetch_add(1, Ordering::Relaxed);
        let _check_notices = self.input.send(line);
    }

    /// The number of messages that wait for room in its pipe.
    pub fn waiting_messages(&self) -> usize {
        self.waiting.load(Ordering::Relaxed)
    }

    /// Takes note of its output, and holds it to the limits.
    pub fn wrote(&mut self, output: &Output) -> Result<(), Stop> {
        let length = match output {
            Output::Message(line) if line.len() > LONGEST_MESSAGE => return Err(Stop::LongLine),
            Output::Message(line) => {
                self.has_written_line = true;
                line.len()
            }
            Output::Error(line) => {
                self.last_errors.extend(Some(text(line)).filter(|text| !shows_state(text)));
                if self.last_errors.len() > LAST_LINES {
                    self.last_errors.pop_front();
                }
                line.len()
            }
            Output::Closed => {
                self.open_pipes -= 1;
                return Ok(());
            }
        };
        self.silent_since = None;
        (self.lines, self.bytes) = (self.lines + 1, self.bytes + length);
        if self.lines >= FLOOD_LINES || self.bytes >= MOST_BYTES {
            return Err(Stop::Flood { lines: self.lines, bytes: self.bytes });
        }
        Ok(())
    }

    /// Whether it still runs and reads.
    pub fn check(&mut self, now: Duration, is_paused: bool) -> Result<(), Stop> {
        if let Some(status) = self.child.exited() {
            return Err(if status.success() { Stop::Ended(status) } else { Stop::Failed(status) });
        }
        let taken = self.taken.load(Ordering::Relaxed);
        if is_paused || taken == self.sent || taken != self.progress.1 {
            self.progress = (now, taken);
        }
        match self.sent - taken {
            waiting if now - self.progress.0 > LONGEST_BLOCK => Err(Stop::NotReading(waiting)),
            waiting if waiting > MOST_BYTES => Err(Stop::Behind(waiting)),
            _ => Ok(()),
        }
    }

    /// How long it has been silent after a message, if that is suspiciously long.
    pub fn long_silence(&self, now: Duration) -> Option<Duration> {
        self.silent_since.map(|since| now - since).filter(|silence| *silence > LONGEST_SILENCE)
    }

    /// Whether it has ever written a whole line to its standard output.
    pub fn has_written_line(&self) -> bool {
        self.has_written_line
    }

    /// Whether its standard output ends within a line.
    pub fn has_unfinished_line(&self) -> bool {
        self.has_unfinished_line.load(Ordering::Relaxed)
    }

    /// Ends the process, and says whether it left input unread. A pipe hides that until it is full.
    pub fn leaves_input_unread(&mut self) -> bool {
        self.end();
        // Closes the pipe, so that an empty one does not block.
        self.input = channel().0;
        self.unread.read(&mut [0]).is_ok_and(|bytes| bytes > 0)
    }

    /// Freezes the process, or lets it go on.
    pub fn pause(&self, is_paused: bool) {
        self.child.pause(is_paused);
    }

    /// Ends the process. What it has written can still be read.
    pub fn end(&self) {
        self.child.end();
    }

    /// Whether all its output has been read.
    pub fn is_drained(&self) -> bool {
        self.open_pipes == 0
    }

    /// The last lines of its standard error.
    pub fn last_errors(&self) -> Vec<String> {
        self.last_errors.iter().cloned().collect()
    }
}

/// A standard output that notes how it ends. Its reader reports only whole lines.
struct WatchedOutput<R> {
    pipe: R,
    has_unfinished_line: Arc<AtomicBool>,
}

impl<R: Read> Read for WatchedOutput<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.pipe.read(buffer)?;
        if let Some(last) = buffer[..length].last() {
            self.has_unfinished_line.store(*last != b'\n', Ordering::Relaxed);
        }
        Ok(length)
    }
}

/// A line as text, without its line break.
pub fn text(line: &[u8]) -> String {
    String::from_utf8_lossy(line).trim_end_matches(['\n', '\r']).to_owned()
}

fn feed(mut pipe: PipeWriter, queue: &Receiver<String>, taken: &AtomicUsize, waiting: &AtomicUsize) -> io::Result<()> {
    for line in queue {
        // In pieces, so that a node that is slowly reading a long message shows progress.
        for piece in line.as_bytes().chunks(4_096) {
            pipe.write_all(piece)?;
            taken.fetch_add(piece.len(), Ordering::Relaxed);
        }
        waiting.fetch_sub(1, Ordering::Relaxed);
    }
    Ok(())
}

fn drain(
    pipe: impl Read,
    longest: usize,
    index: usize,
    kind: fn(Vec<u8>) -> Output,
    heard: &SyncSender<(usize, Output)>,
) {
    let mut pipe = BufReader::new(pipe);
    loop {
        let mut line = Vec::new();
        let is_open = pipe.by_ref().take(longest as u64).read_until(b'\n', &mut line).is_ok_and(|bytes| bytes > 0);
        if heard.send((index, if is_open { kind(line) } else { Output::Closed })).is_err() || !is_open {
            return;
        }
    }
}
