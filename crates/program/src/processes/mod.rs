//! The three kinds of process.

pub(crate) mod client;
pub(crate) mod node;
pub(crate) mod service;

use crate::activity::Activity;
use crate::deployment::Deployment;
use crate::letter::{Envelope, Letter};
use crate::protocol::{Program, Timer};
use crate::request::{Answer, Request};
use netsplit_maelstrom::Outcome;
use netsplit_sim::{Cx, Fixed, OpId, Span};
use std::sync::Arc;

/// The settings of a process. The judge keeps a copy.
type Settings = Fixed<Arc<Deployment>>;

/// Sends a message, if its receiver is a process.
fn send(deployment: &Deployment, envelope: Envelope, activity: &mut Activity, cx: &mut Cx<Program>) {
    if let Some(to) = deployment.id(envelope.message.dest) {
        activity.sent.push(envelope.message.clone());
        cx.send(to, Letter::new(deployment.address(cx.me), envelope));
    }
}

fn arm(timer: Timer, after: Span, cx: &mut Cx<Program>) {
    cx.set_timer(timer, after..after);
}

/// Refuses an operation that was invoked where there is no free client.
fn skip(id: OpId, request: Request, cx: &mut Cx<Program>) {
    if let Request::Workload(op) = request {
        cx.reply(id, Answer::Workload(op, Outcome::Skipped));
    }
}
