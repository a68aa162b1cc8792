//! What each kind of run can do. The page, the command and the searches ask here, and never for the kind.

use crate::catalogue::SCRIPT;
use crate::model::Scenario;
use netsplit_program::PROGRAM;

/// The protocol in the scenario of a real system's log. It is not in the catalogue, so no file or link can open it.
pub const LOG: &str = "log";

/// What can be done with a run, and what it can show.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Capabilities {
    /// People can intervene, and so begin branches.
    pub can_branch: bool,
    /// People can take it over from its scenario, and pick each delivery and timeout.
    pub can_play_by_hand: bool,
    /// It follows from its scenario. So it has a link, and can be played again with changes or in part.
    pub can_replay: bool,
    /// Searches can play other runs of its scenario.
    pub can_search: bool,
    /// The states of its nodes can be copied and compared, which model checking needs.
    pub can_explore: bool,
    /// Its scenario holds a source that people write in the page's editor.
    pub can_edit_source: bool,
    /// The lines in its trace are the code under test, so a search can say which never ran.
    pub has_coverage: bool,
    /// Its times are physical. Otherwise they are Lamport times, which only order the events.
    pub has_physical_time: bool,
    /// All of the system is known: variables, disks, network, clients, and the lines that ran.
    pub has_full_state: bool,
    /// Its nodes run in a runtime that must be loaded first. The page has that only in workers, so its own thread waits
    /// for their outputs and plays no other runs.
    pub needs_runtime: bool,
    /// It is a test as in Maelstrom: it makes its own requests and has one verdict, at its end. Its nodes have Maelstrom's
    /// names and no roles, and its clients and services never fail.
    pub is_maelstrom_test: bool,
}

const OF_CATALOGUE: Capabilities = Capabilities {
    can_branch: true,
    can_play_by_hand: true,
    can_replay: true,
    can_search: true,
    can_explore: true,
    can_edit_source: false,
    has_coverage: true,
    has_physical_time: true,
    has_full_state: true,
    needs_runtime: false,
    is_maelstrom_test: false,
};

const OF_SCRIPT: Capabilities = Capabilities { can_edit_source: true, ..OF_CATALOGUE };

const OF_PROGRAM: Capabilities = Capabilities {
    can_play_by_hand: false,
    can_explore: false,
    has_coverage: false,
    needs_runtime: true,
    is_maelstrom_test: true,
    ..OF_CATALOGUE
};

const OF_LOG: Capabilities = Capabilities {
    can_branch: false,
    can_play_by_hand: false,
    can_replay: false,
    can_search: false,
    can_explore: false,
    can_edit_source: false,
    has_coverage: false,
    has_physical_time: false,
    has_full_state: false,
    needs_runtime: false,
    is_maelstrom_test: false,
};

impl Capabilities {
    /// Those of a scenario's run. Every session has a scenario, also that of a log.
    pub fn of(scenario: &Scenario) -> Capabilities {
        match scenario.protocol.as_str() {
            // A file can name this protocol and bring no script.
            SCRIPT if scenario.script().is_none() => OF_CATALOGUE,
            PROGRAM if scenario.program().is_some_and(|it| it.source.is_some()) => {
                Capabilities { can_edit_source: true, ..OF_PROGRAM }
            }
            protocol => Capabilities::of_protocol(protocol),
        }
    }

    /// Those of a protocol's runs, for callers that have no scenario.
    pub fn of_protocol(name: &str) -> Capabilities {
        match name {
            SCRIPT => OF_SCRIPT,
            PROGRAM => OF_PROGRAM,
            LOG => OF_LOG,
            _ => OF_CATALOGUE,
        }
    }
}
