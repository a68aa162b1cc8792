//! Records a run of real processes as a ShiViz log, which the page opens like the log of any real system.
//! `netsplit why` reads the lines back, in the study's `why/code/recording.rs`, so their words are a format.

use netsplit_exchange::shiviz::{MOST_EVENTS, USUAL_PARSER};
use netsplit_exchange::{NETWORK, OPERATION, STDERR, VERDICT};
use netsplit_run::program::wasi::shortened;
use netsplit_text::line;
use std::collections::BTreeMap;
use std::io::{self, Write};
use std::time::Duration;

/// The log ends when it has so many bytes, because a page must be able to hold it.
const MOST_BYTES: usize = 256 << 20;
/// An event's text is cut after so many characters.
const LONGEST_TEXT: usize = 4_000;
/// The verdict comes with at most so many lines of evidence of each kind. A full log has room left for them.
pub const MOST_EVIDENCE: usize = 20;

/// A vector clock: by host, the number of its events that are known.
pub type Clock = Vec<u32>;

/// A log that is being written.
pub struct Recording<W> {
    out: W,
    /// The hosts in the order of their first events, each with its clock.
    hosts: Vec<(String, Clock)>,
    places: BTreeMap<String, usize>,
    events: usize,
    bytes: usize,
    /// When the log became full.
    full_at: Option<Duration>,
    /// The first error. A full disk ends the log, and not the test.
    error: Option<io::Error>,
}

impl<W: Write> Recording<W> {
    /// Begins a log with the two lines that say how to read it.
    pub fn new(mut out: W) -> Self {
        let error = write!(out, "(?<time>\\S*) {USUAL_PARSER}\n\n").err();
        Recording { out, hosts: Vec::new(), places: BTreeMap::new(), events: 0, bytes: 0, full_at: None, error }
    }

    /// Adds an event at a host, whose name needs no escapes. `heard` is the clock of the event that sent it a message.
    /// Returns the event's clock.
    pub fn add(&mut self, now: Duration, host: &str, text: &str, heard: &[u32]) -> Clock {
        if self.events + 2 * MOST_EVIDENCE + 1 >= MOST_EVENTS || self.bytes >= MOST_BYTES {
            self.full_at.get_or_insert(now);
        }
        if self.full_at.is_some() { Clock::new() } else { self.write(now, host, text, heard) }
    }

    /// Adds the last events, also to a full log: the end of a stopped node's standard error, the operations that show a
    /// failure, and the verdict as `netsplit test` prints it.
    pub fn conclude(&mut self, now: Duration, stderr: &[String], operations: &[String], verdict: &str) {
        let stderr = stderr[stderr.len().saturating_sub(MOST_EVIDENCE)..].iter().map(|text| format!("{STDERR}{text}"));
        let operations = operations.iter().take(MOST_EVIDENCE).map(|text| format!("{OPERATION}{text}"));
        for text in stderr.chain(operations).chain([format!("{VERDICT}{verdict}")]) {
            self.write(now, NETWORK, &text, &self.everything());
        }
    }

    fn write(&mut self, now: Duration, host: &str, text: &str, heard: &[u32]) -> Clock {
        if self.error.is_some() {
            return Clock::new();
        }
        let clock = self.tick(host, heard);
        let known = self.hosts.iter().zip(&clock).filter(|(_, count)| **count > 0);
        let entries: Vec<String> = known.map(|((name, _), count)| format!("\"{name}\":{count}")).collect();
        let time = now.as_secs_f64();
        let text = shortened(text, LONGEST_TEXT);
        let event = format!("{time:.6}s {}\n{host} {{{}}}\n", line(&text), entries.join(","));
        (self.events, self.bytes) = (self.events + 1, self.bytes + event.len());
        self.error = self.out.write_all(event.as_bytes()).err();
        clock
    }

    fn tick(&mut self, host: &str, heard: &[u32]) -> Clock {
        let place = *self.places.entry(host.to_owned()).or_insert_with(|| {
            self.hosts.push((host.to_owned(), Clock::new()));
            self.hosts.len() - 1
        });
        let hosts = self.hosts.len();
        let clock = &mut self.hosts[place].1;
        clock.resize(hosts, 0);
        clock.iter_mut().zip(heard).for_each(|(known, heard)| *known = (*known).max(*heard));
        clock[place] += 1;
        clock.clone()
    }

    /// A clock that knows all events so far.
    fn everything(&self) -> Clock {
        self.hosts.iter().enumerate().map(|(place, (_, clock))| clock[place]).collect()
    }

    /// Writes what is buffered.
    pub fn flush(&mut self) {
        if self.error.is_none() {
            self.error = self.out.flush().err();
        }
    }

    /// Ends the log. Returns the time after which events are missing, if it became full.
    pub fn finish(mut self) -> io::Result<Option<Duration>> {
        self.flush();
        self.error.map_or(Ok(self.full_at), Err)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_exchange::RecordedTest;
    use netsplit_exchange::shiviz::read_file;

    #[test]
    fn a_full_recording_still_ends_with_the_verdict_and_its_operations() {
        let mut bytes = Vec::new();
        let mut recording = Recording::new(&mut bytes);
        recording.add(Duration::ZERO, "n0", "starts", &[]);
        recording.bytes = MOST_BYTES;
        recording.add(Duration::from_secs(1), "n0", "is left out", &[]);
        recording.conclude(Duration::from_secs(2), &[], &["c1 reads 7".to_owned()], "fails: a stale read");
        assert_eq!(recording.finish().unwrap(), Some(Duration::from_secs(1)));
        let execution = read_file(&String::from_utf8(bytes).unwrap(), None, None).unwrap().remove(0);
        let test = RecordedTest::of(&execution).unwrap();
        assert_eq!((execution.events.len(), test.holds, &*test.reason), (3, Some(false), "a stale read"));
        assert_eq!(test.operations[0].1, "c1 reads 7");
    }
}
