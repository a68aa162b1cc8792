//! Checks that the gallery's runs are the same from a link, from an editable script, and in WebAssembly.

use super::Check;
use netsplit_protocols::script::systems::SYSTEMS;
use netsplit_run::branches::Branches;
use netsplit_run::link::{decode, encode};
use netsplit_run::{Link, Progress, Session, Verdict, View, file, open, open_link, script};
use netsplit_sim::{Span, Time};

pub struct LinksOpenAsTheSameRun;

/// When a run's link is made.
pub fn link_time(run: &dyn Session) -> Time {
    run.scenario().until.min(Time::ZERO + Span::millis(500))
}

impl Check for LinksOpenAsTheSameRun {
    fn at_stop(&mut self, run: &dyn Session, stop: Time) {
        if stop != link_time(run) {
            return;
        }
        let link = Link {
            scenario: run.scenario().clone(),
            interventions: run.interventions().to_vec(),
            cursor: run.cursor(),
            hash: run.hash(),
            view: View::default(),
            branches: Branches::default(),
        };
        let opened = open_link(&decode(&encode(&link).unwrap()).unwrap()).unwrap();
        assert_eq!(opened.verdict, Verdict::Verified);
        assert_eq!(opened.session.cursor(), link.cursor);
        assert_eq!(opened.session.interventions(), link.interventions);
    }
}

/// The scenario of a system only names its script. A copy with the script's text plays the same run.
pub struct EditableSystemsPlayTheSameRun;

impl Check for EditableSystemsPlayTheSameRun {
    fn begin(&mut self, run: &dyn Session) -> bool {
        SYSTEMS.iter().any(|system| system.name == run.about().name)
    }

    fn at_end(&mut self, run: &dyn Session) {
        assert_eq!(run.scenario().script(), None, "it holds only the name");
        let editable = script::editable(run.scenario()).expect("it is a script");
        assert_eq!(file::parse(&file::print(&editable)).expect("its file reads"), editable);
        let mut edited = open(editable).expect("it plays");
        while edited.advance(run.scenario().until, u32::MAX) == Progress::Violated {}
        assert_eq!((run.hash(), run.violations(), run.names()), (edited.hash(), edited.violations(), edited.names()));
    }
}

/// The gallery's lines in `tests/parity/expected.txt` are those of these runs. `hashes` in `src/parity.rs` defines them.
pub struct ParityHashesAreCurrent {
    expected: String,
    /// The run's hash before its first event, and after each one.
    hashes: Vec<u64>,
}

impl ParityHashesAreCurrent {
    /// A line covers at most so many events.
    const EVENTS: u32 = 3_000;

    pub fn read() -> ParityHashesAreCurrent {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/parity/expected.txt");
        ParityHashesAreCurrent { expected: std::fs::read_to_string(path).expect(path), hashes: Vec::new() }
    }
}

impl Check for ParityHashesAreCurrent {
    fn begin(&mut self, run: &dyn Session) -> bool {
        self.hashes = vec![run.hash()];
        // The test in src/parity.rs is about to write the file.
        std::env::var_os("NETSPLIT_BLESS").is_none()
    }

    fn after_event(&mut self, run: &dyn Session) {
        if run.cursor().events <= Self::EVENTS {
            self.hashes.push(run.hash());
        }
    }

    fn at_end(&mut self, run: &dyn Session) {
        let events = self.hashes.len() - 1;
        let quarters = [1, 2, 3, 4].map(|quarter| format!("{:016x}", self.hashes[events * quarter / 4]));
        let found = format!("{events} events, {}", quarters.join(" "));
        let name = format!("{}: ", run.scenario().name);
        let expected = self.expected.lines().find_map(|line| line.strip_prefix(&name));
        assert_eq!(Some(found.as_str()), expected, "if another run is meant, run `cargo xtask bless`");
    }
}
