//! Scenarios, links, the catalogue, and the session that the page, the command line and the JavaScript API drive.
//!
//! Programs use this crate through `netsplit-scenario`, which re-exports it together with `netsplit-study`.

pub mod branches;
mod cast;
pub mod catalogue;
pub mod check;
pub mod clients;
pub mod course;
pub mod edit;
mod exercise_digest;
mod expectation;
pub mod fault_budget;
mod faults;
pub mod file;
pub mod form;
pub mod gallery;
pub mod lesson;
pub mod link;
pub mod model;
pub mod names;
mod now;
pub mod open;
pub mod problem;
pub mod program;
mod program_test;
mod reserved;
pub mod rules;
mod run;
mod sandbox;
pub mod script;
pub mod session;
pub mod settings;
pub mod sites;
mod start;
pub mod state;
pub mod tolerance;
pub mod transactions;
pub mod tree;
pub mod verdicts;
mod workload;

use netsplit_check::verdict::Budget;

/// For Netsplit's own crates. It can change in any release.
#[doc(hidden)]
pub mod internal {
    pub mod arguments;
    pub mod by_hand;
    mod capabilities;
    pub mod chapter;
    pub mod drawing;
    pub mod edits;
    pub mod exam;
    pub mod lab;
    pub mod notes;
    pub mod offers;
    pub mod puzzle;
    pub mod rival;
    pub mod sometimes;
    pub mod start_table;
    pub mod timers;
    mod title;

    pub use crate::expectation::{expectation_text, model_in_sentence, model_title};
    pub use crate::file::reading::parse_reading;
    pub use crate::program::additions::Additions;
    pub use crate::program::kills::{Kills, unusual_crash, with_crash_modes};
    pub use crate::program::must_answer::with_must_answer;
    pub use crate::program::options::with_checks;
    pub use crate::program_test::must_answer_of;
    pub use crate::sandbox::{SANDBOX, get_ready, is_sandbox, is_unplayed_sandbox, sandbox_like, sandbox_name};
    pub use capabilities::{Capabilities, LOG};
    /// The internal items of the script language.
    pub use netsplit_protocols::script::internal as language;
    pub use netsplit_protocols::script::internal::{
        ABANDONED, NO_MISTAKES, RunMistake, checks_progress_with_majority, durations, has_exceeded_event_limit,
        is_progress_check, is_recovering, mistake,
    };
    pub use title::fitted_title;

    /// Whether a scenario's script or exam says `promise causal_convergence`.
    pub fn script_promises_causal_convergence(scenario: &crate::Scenario) -> bool {
        let mut designs = crate::script::design(scenario).into_iter().chain(exam::design(scenario));
        designs.any(|design| netsplit_protocols::script::internal::promises_causal_convergence(&design))
    }

    /// The name of a request.
    pub fn request_name(op: &crate::Tree) -> &str {
        crate::names::name_of(op)
    }

    /// Whether a scenario is a short one that introduces its protocol.
    pub fn is_intro(scenario: &crate::Scenario) -> bool {
        let Some((protocol, name)) = scenario.name.split_once('/') else { return false };
        protocol == scenario.protocol && crate::gallery::INTROS.contains(&name)
    }

    /// Reads the table `name` of a file as a lesson's `[show]` for a scenario.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn read_show(
        text: &str,
        name: &'static str,
        scenario: &crate::Scenario,
    ) -> Result<crate::lesson::Show, crate::file::FileError> {
        crate::file::show_of(text, name, scenario)
    }

    /// The JavaScript that a scenario holds.
    pub mod held {
        pub use crate::program::held::{LONGEST_SOURCE, bundle_of, imports, main_source, source, with_source};
    }

    /// The table of faults.
    pub mod faults {
        pub use crate::faults::*;
        pub use crate::program::kills::has_power_cuts;
        pub use crate::program::nemesis::read_nemesis;
    }
}

pub use check::Unplayable;
pub use exercise_digest::exercise_digest;
pub use link::{Link, Selection, View};
pub use model::{Expectation, Prose, Scenario, Workload};
pub use open::{Opened, Verdict, locals, open, open_link, open_to_judge, open_unhashed};
pub use problem::Problem;
pub use session::{Cursor, MailNow, NodeNow, OpNow, Outcome, Progress, Recorded, Refusal, Session, StateNow, TimerNow};
pub use tree::Tree;

/// So much the judgement of a whole history by one consistency model may take: about a second.
pub const JUDGED_WITHIN: Budget = Budget { steps: 5_000_000, bytes: 256 << 20 };

/// The same for one run of thousands: most histories take a hundredth of it.
const ONE_OF_MANY: Budget = Budget { steps: 200_000, bytes: 32 << 20 };

/// The longest run there can be, in events: beyond it, memory in a browser tab runs out.
pub const LONGEST_RUN: u32 = 2_000_000;
