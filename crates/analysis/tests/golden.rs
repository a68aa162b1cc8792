//! What every scenario of the gallery comes to, and how two short runs of each protocol are told, held against files.
//! `NETSPLIT_BLESS=1 cargo test -p netsplit-analysis gallery::` writes them anew, to be read as a diff:
//!
//! - `runs.txt`: a line for each scenario, with its events, its hash, and its verdicts;
//! - `transcripts/`: for each protocol its calm scenario and its shortest one, not counting the intro, told event by event.

use crate::gallery::Check;
use netsplit_analysis::flaws::flaws;
use netsplit_analysis::transcript;
use netsplit_run::{Progress, Session, gallery, open};
use netsplit_sim::{Span, Time};
use std::collections::BTreeMap;
use std::path::PathBuf;

/// As many lines as somebody reads in a diff.
const LONGEST: usize = 80;

/// What gallery.rs has played so far.
#[derive(Default)]
pub struct GoldenFiles {
    runs: String,
    /// The events and the name of each protocol's scenarios, without its intro.
    lengths: BTreeMap<&'static str, Vec<(u32, String)>>,
}

impl Check for GoldenFiles {
    fn at_end(&mut self, session: &dyn Session) {
        let name = &session.scenario().name;
        self.runs.push_str(&format!("{name}: {}\n", verdicts(session)));
        if !netsplit_run::gallery::is_intro(session.scenario()) {
            self.lengths.entry(session.about().name).or_default().push((session.cursor().events, name.to_owned()));
        }
    }

    fn finish(&mut self) {
        let mut files = BTreeMap::from([("runs.txt".to_owned(), self.runs.clone())]);
        for lengths in self.lengths.values() {
            let [first, others @ ..] = lengths.as_slice() else { continue };
            for (_, name) in std::iter::once(first).chain(others.iter().min()) {
                files.insert(format!("transcripts/{}.txt", name.replace('/', "-")), told(name));
            }
        }
        hold(&files);
    }
}

fn begin(name: &str) -> Box<dyn Session> {
    open(gallery::find(name).expect(name)).expect(name)
}

fn play(session: &mut dyn Session, until: Time, events: u32) {
    while session.cursor().events < events
        && session.advance(until, events - session.cursor().events) == Progress::Violated
    {}
}

/// `501 events, hash 50e975d695c9f50f, violates election-safety at #45, not linearizable: ...`.
fn verdicts(session: &dyn Session) -> String {
    let summary = transcript::summary(session, flaws(session));
    let mut text = format!("{} events, hash {:016x}", summary.events, summary.hash);
    for violated in summary.invariants.iter().filter_map(|(_, violated)| violated.as_ref()) {
        text.push_str(&format!(", violates {} at #{}", violated.invariant, violated.event));
    }
    for history in &summary.history {
        text.extend([", ", history]);
    }
    text
}

/// As much of a run, from its beginning, as fits.
fn told(name: &str) -> String {
    let mut events = LONGEST as u32;
    loop {
        let mut session = begin(name);
        let until = session.scenario().until;
        play(&mut *session, until, events);
        let text = transcript::text(&mut *session);
        let lines = text.lines().count();
        if lines <= LONGEST {
            return text;
        }
        events -= (lines - LONGEST) as u32;
    }
}

/// Compares the folder of golden files with what it should hold, or writes it.
fn hold(files: &BTreeMap<String, String>) {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/golden");
    if std::env::var_os("NETSPLIT_BLESS").is_some() {
        let _ = std::fs::remove_dir_all(&folder);
        std::fs::create_dir_all(folder.join("transcripts")).expect("the folder of golden files can be written to");
        for (name, text) in files {
            std::fs::write(folder.join(name), text).expect("the folder of golden files can be written to");
        }
        return;
    }
    let before = |name: &String| std::fs::read_to_string(folder.join(name)).unwrap_or_default().replace("\r\n", "\n");
    let differing = files.iter().filter(|(name, now)| before(name) != **now);
    let changed: Vec<_> = differing.map(|(name, now)| format!("{name}: {}", difference(&before(name), now))).collect();
    assert!(changed.is_empty(), "NETSPLIT_BLESS=1 writes these anew:\n{}", changed.join("\n"));
    let kept = std::fs::read_dir(folder.join("transcripts")).expect("there are transcripts").count();
    assert_eq!(kept + 1, files.len(), "NETSPLIT_BLESS=1 removes the transcripts that belong to no scenario");
}

fn difference(before: &str, now: &str) -> String {
    let mut lines = before.lines().zip(now.lines()).enumerate();
    match lines.find(|(_, (before, now))| before != now) {
        Some((line, (before, now))) => format!("line {}\n  before: {before}\n  now:    {now}", line + 1),
        None => format!("{} lines before, {} now", before.lines().count(), now.lines().count()),
    }
}

#[test]
fn telling_a_run_leaves_it_as_it_was() {
    let mut session = begin("raft/leader-crash");
    session.advance(Time::ZERO + Span::millis(900), u32::MAX);
    let (cursor, hash) = (session.cursor(), session.hash());
    transcript::text(&mut *session);
    assert_eq!((session.cursor(), session.hash()), (cursor, hash));
}
