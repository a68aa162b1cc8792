//! People's own programs as processes of the engine: the protocol `program`.
//!
//! Each node runs a program for WASI preview 1 that speaks Maelstrom's JSON lines. Maelstrom's clients and services
//! are processes, too. This crate has no interpreter of its own: [`install`] one, and [`add_program`]. Scenarios and
//! reports are in `netsplit_run::program`.
//!
//! The protocol is in no list of protocols, because it cannot run without a file. A scenario holds the program's
//! SHA-256, and a run finds the program by that alone, among those that `add_program` was given. So no file or link can
//! start or open anything here. `execution/` makes a running program a value, and `judge.rs` gives the verdict.
//!
//! The network is Maelstrom's: partitions and random loss reach only messages between nodes (`netsplit_sim::Route`). A
//! cut, a custom link or a dropped message reaches clients and services too, but searches only delay the messages of
//! services.
//!
//! Requests follow from the settings and the seed, and are planned like a workload's. The plan hands a busy client's
//! request to a free one (`Protocol::taker`). The reads after a repair follow from a setting and not from the timeline,
//! because a hunt's find must have the requests of the run in which it was found.

// No float decides anything in a run: rounding differs between machines and optimisers.
#![cfg_attr(not(test), deny(clippy::float_arithmetic))]

mod about;
mod activity;
mod blocking;
mod checks;
mod config;
mod crash;
mod deployment;
mod entry;
mod execution;
mod flood;
mod inspect;
mod judge;
mod launch;
mod letter;
mod list;
mod not_given;
mod own_invariant;
mod own_request;
mod panic;
mod processes;
mod protocol;
mod reasons;
mod request;
mod shown;
mod silence;
mod tracer;

pub use about::line_prints;
pub use about::{ABOUT, CLIENT, KEEPS_RUNNING, NODE, PROGRAM};
pub use activity::Activity;
pub use blocking::blocking_calls;
pub use checks::answering::{LONGEST_WAIT, MustAnswer, unanswered};
pub use checks::{Unshown, checked_fields};
pub use config::{BAD_FILES, Config, millionths};
pub use crash::{Effect, Loss};
pub use deployment::{Checks, Rules};
pub use entry::{MISSING, PROTOCOL};
pub use execution::digest::{Digest, NotADigest};
pub use execution::interpreter::{Instance, Interpreter, Loaded, add_program, executions, install, program_bytes};
pub use execution::interpreter::{add_runtime, has_runtime};
pub use execution::javascript;
pub use execution::memo::{Outputs, collect_fresh, forget, misses, remember, take_fresh};
pub use execution::tracing::code::{CallKind, EventCode, Guard, Handler, HandlerKind};
pub use inspect::{
    emptied_points, has_no_fault, has_power_cuts, is_waiting, latest_effects, replica, shows_log, variables,
};
pub use judge::{Stopped, Summary, history, summary};
pub use judge::{
    activity, blamed_index, doubt, first_stop, ignored_locales, invariant_conditions, invariant_fields, is_liveness,
    lacking_names, lacks_service, loss_in, not_given, seen, silent_node, unserved, unshown,
};
pub use letter::label;
pub use not_given::{Missing, advice_to_give};
pub use own_invariant::name_and_condition;
pub use own_request::{RequestForm, as_own};
pub use processes::node::PRINTED;
pub use protocol::{BEGIN_TIMER, WAKE_TIMER};
pub use reasons::refused;
pub use request::operation;
pub use request::request;
pub use shown::{FIRST, LOG, LogEntry, Replica, SHOWN_ROLES, TERM, shows_state};
pub use silence::Silence;
pub use tracer::{Tracer, code_up_to};
