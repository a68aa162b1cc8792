//! Judges what clients saw: from a history of operations to a verdict with its witness.
//!
//! Pure functions: this crate knows neither protocols nor networks nor clocks, only when an operation was invoked, when
//! it was answered, and what was asked and said.
//!
//! The tests compare the checkers with brute-force versions of the definitions in `docs/consistency.md`, and with the
//! examples in the papers that it cites.
//!
//! In this example, one client writes `x`. Afterwards another client reads `x` and finds nothing:
//!
//! ```
//! use netsplit_histories::kv::{Input, Key, Output};
//! use netsplit_histories::verdict::{Budget, Level, Verdict};
//! use netsplit_histories::{Operation, store};
//!
//! let x = || "x".to_owned();
//! let history = [
//!     Operation { client: 0, input: (x(), Input::Put("1".into())), invoked: 1, answer: Some((2, Output::Done)) },
//!     Operation { client: 1, input: (x(), Input::Get), invoked: 3, answer: Some((4, Output::Read(None))) },
//! ];
//! let budget = Budget { steps: 10_000, bytes: 1 << 20 };
//! let judge = |level| store::judge(&Key::default(), level, &history, budget);
//!
//! // The read is stale: the write was complete before the read began.
//! assert!(matches!(judge(Level::Linearizable), Verdict::Fails(_)));
//! // Sequential consistency may reorder the operations of different clients.
//! assert!(matches!(judge(Level::Sequential), Verdict::Holds { .. }));
//! ```

mod abandoned;
mod anomaly;
pub mod causal;
mod collections;
pub mod convergence;
mod footprint;
pub mod formats;
mod growing;
mod history;
mod initial;
pub mod models;
pub mod object;
pub mod order;
pub mod register;
pub mod sequential;
pub mod session;
pub mod store;
pub mod transactions;
pub mod verdict;
pub mod workload;

pub use abandoned::judge_with_abandoned;
pub use history::{Effect, KeyedOperation, Model, Operation};
pub use models::kv;
