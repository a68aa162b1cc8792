//! The one interface through which scripts, protocols in Rust and programs say what an event read, wrote and sent.

mod built_in;
pub(super) mod interface;
mod maelstrom;
mod processes;
mod program;
pub(crate) mod recording;
pub(crate) mod script;

pub(super) use interface::{Code, Output, State};
use netsplit_run::{Capabilities, Recorded, Session};
use netsplit_script::script::running_design;
use netsplit_sim::EventId;

/// The code that the nodes of a run have. It knows the events up to the `last`.
pub(super) fn code_of(session: &dyn Session, last: EventId) -> Box<dyn Code + '_> {
    if let Recorded::Run(recording) = session.recorded() {
        if let Some(design) = running_design(recording) {
            return Box::new(script::Script::new(session, design));
        }
        if Capabilities::of(session.scenario()).is_maelstrom_test {
            return Box::new(program::Program::new(session, recording, last));
        }
    }
    Box::new(built_in::BuiltIn { session })
}
