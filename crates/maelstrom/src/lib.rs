//! Maelstrom's messages, workloads and services, without input, output or a clock.
//!
//! Maelstrom (Kingsbury) tests programs that speak JSON lines. This crate is everything around such a program: the
//! [`Client`]s and their [schedule](Test::schedule), the [`Service`]s, and the [`judge`]. A driver carries the messages
//! and keeps the time, simulated or real. All times are microseconds. `docs/workloads.md` is the reference.
//!
//! In this example, a node answers an `echo` with other words than it was sent:
//!
//! ```
//! use netsplit_maelstrom::{Client, Message, Moment, Op, Record, Step, Test, Workload, judge};
//!
//! let test = Test::new(Workload::Echo);
//! let (mut client, op) = (Client::new(0, 0), Op::Echo(netsplit_maelstrom::Payload::Hello(7)));
//! let Step::Send(request) = client.start(&test, op.clone()) else { unreachable!() };
//! assert_eq!(request.body.text(), r#"{"type":"echo","msg_id":1,"echo":"hello 7"}"#);
//!
//! let line = br#"{"src":"n0","dest":"c0","body":{"type":"echo_ok","in_reply_to":1,"echo":"goodbye"}}"#;
//! let answer = Message::parse(line, &test)?.unwrap();
//! let Some(Step::Done(outcome)) = client.receive(&test, &answer.body) else { unreachable!() };
//!
//! let (invoked, answered) = (Moment { order: 0, at: 0 }, Moment { order: 1, at: 500 });
//! let report = judge(&test, &[Record { client: 0, op, invoked, completed: Some((answered, outcome)) }]);
//! assert_eq!(report.failure().unwrap().anomaly, Some("wrong-echo"));
//! # Ok::<(), netsplit_maelstrom::NoMessage>(())
//! ```

#![deny(clippy::float_arithmetic)]

mod address;
mod again;
mod answer;
mod body;
mod choices;
mod client;
mod flood;
mod json;
mod judge;
mod message;
mod op;
mod outcome;
mod payload;
mod random;
mod record;
mod request;
mod schedule;
mod service;
mod settings;
mod sightings;
mod statistics;
mod values;

pub use address::Address;
pub use again::Repeater;
pub use body::{Body, NoMessage};
pub use choices::{Consistency, ServiceKind, Topology, Workload};
pub use choices::{workload_choices, workload_name};
pub use client::{Client, Step};
pub use flood::Repeats;
pub use judge::{BUDGET, Missing, finding, is_too_hard, judge_excusing_outages, missing};
pub use judge::{Finding, Report, judge};
pub use message::Message;
pub use op::as_received;
pub use op::{Micro, Op};
pub use outcome::{Flaw, Outcome};
pub use payload::Payload;
pub use random::Random;
pub use record::clause;
pub use record::{Moment, Record};
pub use schedule::Planned;
pub use service::Service;
pub use settings::MOST_NODES;
pub use settings::Test;
pub use statistics::{Quantiles, Statistics, Traffic};
