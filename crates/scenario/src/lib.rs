//! Opens a scenario, plays it, and answers questions about the run.
//!
//! ```
//! use netsplit_scenario::{Progress, flaws, gallery, open, performance};
//!
//! let scenario = gallery::find("raft/leader-crash").expect("it is in the gallery");
//! let until = scenario.until;
//! let mut session = open(scenario)?;
//! assert_eq!(session.advance(until, u32::MAX), Progress::Reached);
//!
//! // Every invariant holds, and the clients saw a linearizable store.
//! assert!(flaws::flaws(&*session).is_empty());
//! // A new leader took over, and every request was answered.
//! assert!(session.history().iter().all(|request| request.answer.is_some()));
//! assert_eq!(performance::measure(&*session, performance::LIMIT).until, until);
//!
//! // Going back and forth recomputes the same states.
//! let (end, hash) = (session.cursor(), session.hash());
//! session.seek(100);
//! session.seek(end.events);
//! assert_eq!(session.hash(), hash);
//! # Ok::<(), netsplit_scenario::Unplayable>(())
//! ```
//!
//! This crate re-exports two others. `netsplit-run` reads scenario [files](mod@file) and [links](link), and plays them as a
//! [`Session`]. `netsplit-study` asks questions about a session: [`find`] a moment, explain [`why`] a field has its value, measure
//! [`performance`], [`compare`] two runs, or [`sweep`] over many seeds. docs/upgrading.md lists the types that have two names.

mod session_ext;

#[doc(hidden)]
pub use netsplit_run::internal;
pub use netsplit_run::{
    Cursor, Expectation, JUDGED_WITHIN, LONGEST_RUN, Link, MailNow, NodeNow, OpNow, Opened, Outcome, Problem, Progress,
    Prose, Recorded, Refusal, Scenario, Selection, Session, StateNow, TimerNow, Tree, Unplayable, Verdict, View,
    Workload, branches, catalogue, check, clients, course, edit, exercise_digest, fault_budget, file, form, gallery,
    link, locals, model, names, open, open_link, open_to_judge, open_unhashed, problem, program, rules, script,
    settings, sites, state, tolerance, transactions, tree, verdicts,
};
pub use netsplit_study::{Curve, curve, find, flaws, moments, search, sweep, synonyms, tag, transcript, vary};
pub use session_ext::SessionExt;
pub use why::Passage;

/// Compares two runs: where they diverge, and how their states differ.
pub mod compare {
    pub use netsplit_study::compare::ComparedField as Field;
    pub use netsplit_study::compare::{ComparedField, Comparison, Parting, Side, digest, fields};
}

/// Lessons: their files, and how their steps are played.
pub mod lesson {
    pub use netsplit_run::lesson::{Aids, Answer, Bilingual, Lesson, Pick, Step, Written};
    pub use netsplit_study::lesson::{NAMES, begin, filled, nearest, nodes, play, read, right, text};
}

/// Measures a run: latency, availability and traffic.
pub mod performance {
    pub use netsplit_study::performance::{
        LIMIT, Led, NodeTime, Performance, Served, chart, distribution, figure, ledger, measure, measure_by, report,
        series, traffic, uptime,
    };

    /// The requests of clients, and how each one ended.
    pub mod requests {
        pub use netsplit_study::performance::requests::RequestFate as Fate;
        pub use netsplit_study::performance::requests::{Request, RequestFate, Tally, service};
    }
}

/// One run of any protocol, and the data that it returns.
pub mod session {
    pub use netsplit_run::session::{
        AnyLog, Cursor, MailNow, NodeNow, OpNow, Outcome, Progress, Recorded, Refusal, Session, StateNow, TimerNow,
    };
    pub use netsplit_study::why::Passage;
}

/// The theory pages: runs that demonstrate a theorem.
pub mod theory {
    pub use netsplit_study::theory::{
        Act, Ask, Choice, Configuration, Count, CountUnit, Counted, Deed, Game, Goal, Holds, Memory, PAGES, Page,
        Reach, Schedule, Scheduler, ValencySearch, Variant, figure, find, text,
    };
    pub use netsplit_study::theory::{CountUnit as Unit, Counted as Figure, ValencySearch as Search};
}

/// Explains why a field has its value, and why an invariant is violated.
pub mod why {
    pub use netsplit_study::why::{
        Answer, Asked, BadField, Chain, ChainLink, Chance, DEADLOCK, Detail, Explanation, Failure, FieldChange,
        FieldShape, FieldWrite, Needs, Neighbour, Passage, Reason, Sentence, StateField, TreeStep, USUAL_STEPS,
        Unanswered, WriteSearch, contradiction_in_words, edge_in_words, explain, fault_in_words, passages, steps,
        writes,
    };
    pub use netsplit_study::why::{
        ChainLink as Link, FieldChange as Change, FieldShape as Shape, FieldWrite as Write, StateField as Field,
        TreeStep as Step, WriteSearch as Search,
    };

    /// The first events of a run, ready to be replayed in part.
    pub type Excerpts = Box<dyn netsplit_protocols::any::AnyExcerpts>;
}
