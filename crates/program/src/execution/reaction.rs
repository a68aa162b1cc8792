//! What a program did in one step, with its lines read as messages.

use super::effects::{self, Divided, Fsync, Progress};
use super::javascript::stop::has_uncaught;
use crate::deployment::Deployment;
use crate::letter::Envelope;
use crate::reasons;
use crate::shown::shows_state;
use netsplit_maelstrom::Message;
use netsplit_sim::digest::digest;
use netsplit_sim::{Bilingual, Localise};
use netsplit_wasi_types::{DiskChange, Journal, Output, Reason};
use serde::{Deserialize, Serialize};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// About the bytes that a message, a line or a change takes beside its text.
const OVERHEAD: usize = 96;

/// A step's output as the memo keeps it. Messages share their text with the run's.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Reaction {
    pub messages: Vec<Envelope>,
    pub stderr: Vec<Arc<str>>,
    /// Whether that ends with lines of standard output, which a lab has tolerated.
    #[serde(default)]
    pub has_logged_to_stdout: bool,
    /// When the program wants to be woken, in nanoseconds on its monotonic clock.
    pub wake_at: Option<u64>,
    pub changes: Arc<[DiskChange]>,
    pub syncs: Vec<Fsync>,
    /// How far the step has come after each of its effects.
    pub effects: Vec<Progress>,
    /// How far it has come wherever it has emptied a file and not yet written it.
    #[serde(default)]
    pub emptied: Vec<Progress>,
    /// The paths that it asked for in vain.
    pub missing: Vec<String>,
    /// Whether its standard output ends within a line.
    pub has_unfinished_line: bool,
    /// Whether it has left some of its standard input unread.
    pub has_unread_input: bool,
    pub stop: Option<Arc<Stop>>,
    /// The digest of the output, for the run's hash.
    pub digest: u64,
    /// About how much memory it takes. It is the same on every platform.
    pub bytes: u64,
    /// The fuel that the step has used. It is the same in every engine, and no part of the run's hash.
    #[serde(default)]
    pub instructions: u64,
}

/// Why a node has stopped.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Stop {
    en: String,
    zh: String,
    /// The end of its standard error, if the interpreter stopped it.
    pub stderr: Vec<String>,
    pub kind: StopKind,
}

/// Who has stopped a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum StopKind {
    /// The program, with an exit code other than 0.
    Exit,
    /// The test, because a request of the set-up got no answer at all.
    Silence,
    /// A panic, a trap, a limit or a rule of the test.
    Other,
}

impl Stop {
    pub fn new(Bilingual { en, zh }: Bilingual, stderr: Vec<String>, kind: StopKind) -> Arc<Stop> {
        Arc::new(Stop { en, zh, stderr, kind })
    }
    /// The end of its standard error, without the lines that show its state.
    pub fn log(&self) -> Vec<String> {
        self.stderr.iter().filter(|line| !shows_state(line)).cloned().collect()
    }
    /// A clause without the node's name.
    pub fn reason(&self) -> Bilingual {
        Bilingual { en: self.en.clone(), zh: self.zh.clone() }
    }
}

/// Without the reason: a link keeps its hash when we reword a sentence.
impl Hash for Stop {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.stderr.hash(state);
    }
}

impl Reaction {
    /// The messages up to the first line that is none. That line stops the node. `explain` says why a program has stopped,
    /// given the step's standard error.
    pub fn of(
        output: Output,
        journal: Journal,
        instructions: u64,
        Deployment { test, launch, .. }: &Deployment,
        explain: impl FnOnce(&netsplit_wasi_types::Stop, &[String]) -> Bilingual,
    ) -> Reaction {
        let change = |change: &DiskChange| match change {
            DiskChange::Write { path, bytes, .. } => path.len() + bytes.len(),
            DiskChange::Resize { path, .. } | DiskChange::MakeDirectory { path } | DiskChange::Remove { path } => {
                path.len()
            }
            DiskChange::Rename { from, to } => from.len() + to.len(),
        };
        let lengths = output.stdout.iter().chain(&output.stderr).map(String::len).chain(output.disk.iter().map(change));
        let bytes = lengths.fold(3 * OVERHEAD, |sum, length| sum + length + OVERHEAD) as u64;
        let digest = digest(&(&output.stdout, &output.stderr, output.wake_at));
        let mut stop = output.stop.map(|stop| {
            // An uncaught exception ends with an exit code, too.
            let is_exit = matches!(stop.reason, Reason::Exited { code: 1.. }) && !has_uncaught(&output.stderr);
            let kind = if is_exit { StopKind::Exit } else { StopKind::Other };
            Stop::new(explain(&stop, &output.stderr), stop.stderr, kind)
        });
        let mut messages = Vec::new();
        let mut message_lines = Vec::new();
        let mut stderr: Vec<Arc<str>> = output.stderr.into_iter().map(Arc::from).collect();
        let mut has_logged_to_stdout = false;
        for (index, line) in output.stdout.iter().enumerate() {
            match Message::parse(line.as_bytes(), test) {
                Ok(None) => {}
                Ok(Some(message)) => {
                    messages.push(Envelope::new(message));
                    message_lines.push(index);
                }
                Err(_) if launch.tolerates_logs && !is_meant_as_message(line) => {
                    stderr.push(line.as_str().into());
                    has_logged_to_stdout = true;
                }
                Err(why) => {
                    stop.get_or_insert_with(|| {
                        Stop::new(reasons::no_message(&why.localise()), Vec::new(), StopKind::Other)
                    });
                    break;
                }
            }
        }
        let Divided { effects, emptied, syncs } = effects::divide(journal.calls, &message_lines, &output.disk);
        Reaction {
            messages,
            stderr,
            has_logged_to_stdout,
            wake_at: output.wake_at,
            changes: output.disk.into(),
            syncs,
            effects,
            emptied,
            missing: journal.missing,
            has_unfinished_line: journal.has_unfinished_line,
            has_unread_input: journal.has_unread_input,
            stop,
            digest,
            bytes,
            instructions,
        }
    }
}

/// A message with a mistake must stop its node, or it would only seem to be lost.
fn is_meant_as_message(line: &str) -> bool {
    line.starts_with('{') && (line.contains("\"dest\"") || line.contains("\"body\""))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stop_is_hashed_by_what_the_program_wrote_and_not_by_our_words() {
        let hash = |words: &str, line: &str| {
            digest(&Stop::new(
                Bilingual { en: words.to_owned(), zh: words.to_owned() },
                vec![line.to_owned()],
                StopKind::Other,
            ))
        };
        assert_eq!(hash("panicked", "at line 1"), hash("has panicked", "at line 1"));
        assert_ne!(hash("panicked", "at line 1"), hash("panicked", "at line 2"));
    }
}
