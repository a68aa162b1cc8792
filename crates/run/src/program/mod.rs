//! Scenarios whose nodes run somebody's own program ([`PROGRAM`]): makes them from Maelstrom's options, reads their
//! results, and saves them with their program.

pub(crate) mod additions;
pub mod held;
pub(crate) mod kills;
pub(crate) mod must_answer;
pub(crate) mod nemesis;
pub(crate) mod options;
mod requests;
mod saved;

pub use crate::program_test::test_of;
pub use additions::Additions;
pub use kills::{Kills, has_power_cuts, unusual_crash, with_crash_modes};
pub use must_answer::with_must_answer;
pub use nemesis::Nemesis;
pub use nemesis::read_nemesis;
pub use netsplit_maelstrom as maelstrom;
pub(crate) use netsplit_program::MISSING;
pub use netsplit_program::{
    ABOUT, CLIENT, Config, Digest, Instance, Interpreter, KEEPS_RUNNING, Loaded, NODE, Outputs, PRINTED, PROGRAM,
    PROTOCOL, Stopped, Summary, add_program, collect_fresh, executions, forget, history, install, misses,
    program_bytes, refused, remember, request, summary, take_fresh,
};
pub use netsplit_wasi_types as wasi;
pub(crate) use options::PACE;
pub use options::with_checks;
pub use options::{LatencyDist, Options, faults, scenario, with_clients_beside_nodes};
pub(crate) use requests::scheduled;
pub use requests::{usual_faults, with_listed_requests, with_requests, with_time_limit};
pub use saved::{SAVED_ENDING, Saved, is_saved, pack, unpack};

use crate::check::Unplayable;
use crate::model::{Code, Scenario};
use crate::problem::Problem;
use crate::session::{Recorded, Session};
use netsplit_parts::later;
use netsplit_protocols::any::AnyRecording;

/// The program that a scenario names.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Named {
    /// The name of its file, relative to the scenario's.
    pub name: String,
    /// A file that somebody wrote by hand has none, until [`with_program`] sets it.
    pub digest: Option<Digest>,
}

/// The program of a scenario; nothing if it has another protocol.
pub fn named(scenario: &Scenario) -> Option<Named> {
    scenario.program().map(|program| Named { name: program.name.clone(), digest: program.digest })
}

/// The same scenario for this program. If that is JavaScript that was [added](add_program), the scenario holds its files,
/// unless they are too large for a link.
#[must_use]
pub fn with_program(mut scenario: Scenario, name: &str, digest: Digest) -> Scenario {
    if let Code::Program(program) = &mut scenario.code {
        (program.name, program.digest) = (name.to_owned(), Some(digest));
        held::hold(program, digest);
    }
    scenario
}

/// Whether a scenario cannot be opened because its program was not [added](add_program).
pub fn missing(error: &Unplayable) -> bool {
    matches!(&*error.problem, Problem::Impossible(it) if it.words == MISSING)
}

/// How a program's test went, as far as it is recorded. Nothing for another protocol, and before the first event.
pub fn report(session: &dyn Session) -> Option<Summary> {
    match session.recorded() {
        // The checkers of tests are large, and no program is played before they have arrived.
        Recorded::Run(recording) => later!(|recording: &dyn AnyRecording| -> Option<Summary> { summary(recording) })?,
        Recorded::Log(_) => None,
    }
}
