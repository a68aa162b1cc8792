//! Scenarios, links, the catalogue, and the session that the page, the command line and the JavaScript API drive.

pub mod arguments;
pub mod branches;
pub mod by_hand;
mod by_name;
mod capabilities;
mod cast;
pub mod catalogue;
pub mod chapter;
pub mod check;
pub mod clients;
pub mod course;
pub mod drawing;
pub mod edit;
pub mod edits;
pub mod exam;
mod expectation;
pub mod fault_budget;
pub mod faults;
pub mod form;
pub mod gallery;
pub mod lab;
pub mod lesson;
pub mod model;
pub mod names;
pub mod notes;
mod now;
pub mod offers;
pub mod open;
pub mod problem;
pub mod program;
mod program_test;
pub mod puzzle;
pub mod rival;
mod run;
pub mod sandbox;
pub mod script;
pub mod session;
pub mod settings;
pub mod sites;
pub mod sometimes;
mod start;
pub mod start_table;
pub mod state;
mod stored;
mod title;
pub mod tolerance;
pub mod transactions;
pub mod tree;
pub mod verdicts;
mod workload;

use netsplit_histories::verdict::Budget;

pub use capabilities::{Capabilities, LOG};
pub use check::Unplayable;
pub use expectation::{expectation_text, model_in_sentence, model_title};
pub use program_test::must_answer_of;
pub use stored::{exercise_digest, file, is_earlier_exam, link};
pub use title::fitted_title;

pub use link::{Link, Selection, View};
pub use model::{Code, Expectation, Prose, Scenario, Workload};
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
