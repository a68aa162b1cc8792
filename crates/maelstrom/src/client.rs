//! A client: turns an operation into requests, and their answers into an outcome.

use crate::address::Address;
use crate::body::Body;
use crate::message::Message;
use crate::op::Op;
use crate::outcome::{Flaw, Outcome};
use crate::request::{Offsets, Request};
use crate::settings::Test;
use crate::{answer, json};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};

/// A schedule sends about half as many messages as it has requests. A short one may have more by chance.
const SPARE_MESSAGES: u64 = 100;

/// A file can plan a final poll of any number of logs. No schedule has more than these.
const MOST_LOGS: u32 = 1_000_000;

/// A final read is tried so many times more. One error must not leave a whole test without a verdict.
const RETRIES: u8 = 8;

/// A client of one node, with one operation at a time. It sends no request twice, except a final read that got an error.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Client {
    number: u32,
    node: u32,
    /// The `msg_id` of its latest request.
    sent: u64,
    pending: Option<Pending>,
    /// For each log that it polls, the next offset.
    offsets: Offsets,
    /// The logs that have acknowledged one of its messages, or returned one. A node may refuse to poll any other.
    #[serde(skip)]
    known: Unhashed<BTreeSet<u32>>,
    /// How many of its latest answers in a row were errors of a final read.
    #[serde(skip)]
    errors: Unhashed<u8>,
}

/// State that follows from the answers, which a run's hash has already.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Unhashed<T>(T);

impl<T> Hash for Unhashed<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// An operation in progress.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
struct Pending {
    op: Op,
    /// The type of its latest request.
    request: &'static str,
    /// The answers to its polls so far.
    polled: Vec<Body>,
    /// How often they moved an offset on.
    progress: u64,
    /// The client's offsets once the operation has succeeded.
    offsets: Offsets,
    /// An answer of the right type without `in_reply_to`. It explains a timeout.
    unaddressed: Option<Body>,
}

/// What a client does next.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Step {
    /// It sends a request, and waits.
    Send(Message),
    /// The operation is over.
    Done(Outcome),
}

impl Client {
    /// The client with this number, which talks to that node.
    pub fn new(number: u32, node: u32) -> Client {
        Client {
            number,
            node,
            sent: 0,
            pending: None,
            offsets: Offsets::new(),
            known: Unhashed::default(),
            errors: Unhashed(0),
        }
    }

    /// Whether it waits for an answer.
    pub fn is_busy(&self) -> bool {
        self.pending.is_some()
    }

    /// The operation that it waits for.
    pub fn op(&self) -> Option<&Op> {
        self.pending.as_ref().map(|pending| &pending.op)
    }

    /// Begins an operation. A busy client skips it, and goes on with the earlier one.
    pub fn start(&mut self, test: &Test, op: Op) -> Step {
        if self.is_busy() {
            return Step::Done(Outcome::Skipped);
        }
        let offsets = match &op {
            // A new log is read from its beginning, not from its committed offset: the judge must see every message.
            Op::Assign(keys) => keys.iter().map(|key| (*key, self.offsets.get(key).copied().unwrap_or(0))).collect(),
            Op::FinalPoll(logs) if test.thorough => (0..MOST_LOGS.min(*logs)).map(|key| (key, 0)).collect(),
            Op::FinalPoll(logs) => self.known.0.range(..logs).map(|key| (*key, 0)).collect(),
            _ => self.offsets.clone(),
        };
        let request = Request::of(test, self.node, &op, &offsets);
        self.send(
            &request,
            Pending { op, request: request.kind, polled: Vec::new(), progress: 0, offsets, unaddressed: None },
        )
    }

    /// Takes a message to this client; `None` unless it answers the latest request in time.
    pub fn receive(&mut self, test: &Test, body: &Body) -> Option<Step> {
        let (pending, kind, answers) = (self.pending.as_mut()?, body.kind(), body.in_reply_to());
        let confirms = answer::confirms(kind.as_deref(), pending.request);
        if answers.is_none() && confirms {
            pending.unaddressed = Some(body.clone());
        }
        let pending = self.pending.take_if(|_| answers == Some(self.sent))?;
        let errors = std::mem::take(&mut self.errors.0);
        let checked = match kind.as_deref() {
            Some("error") if pending.op.is_final() && errors < RETRIES => {
                self.errors.0 = errors + 1;
                return Some(self.send(&Request::of(test, self.node, &pending.op, &pending.offsets), pending));
            }
            Some("error") => return Some(Step::Done(Outcome::of_error(body.clone()))),
            _ if confirms => answer::check(test, &pending.op, pending.request, body),
            _ => Err(Flaw::Kind(pending.request)),
        };
        Some(match checked {
            Ok(()) if pending.request == "poll" => self.after_poll(test, pending, body),
            Ok(()) => self.succeed(pending, body),
            Err(flaw) => Step::Done(Outcome::Malformed(body.clone(), flaw)),
        })
    }

    /// Gives up the operation; `None` if there is none.
    pub fn time_out(&mut self) -> Option<Outcome> {
        let unaddressed = self.pending.take()?.unaddressed;
        Some(unaddressed.map_or(Outcome::Timeout, |answer| Outcome::Malformed(answer, Flaw::NoReply)))
    }

    fn send(&mut self, request: &Request, pending: Pending) -> Step {
        self.sent += 1;
        self.pending = Some(Pending { request: request.kind, unaddressed: None, ..pending });
        let (src, dest) = (Address::Client(self.number), Address::Node(self.node));
        Step::Send(Message { src, dest, body: request.body(self.sent) })
    }

    fn succeed(&mut self, pending: Pending, answer: &Body) -> Step {
        if let Op::Send { key, .. } = pending.op {
            self.known.0.insert(key);
        }
        if !pending.op.is_final() {
            self.offsets = pending.offsets;
        }
        Step::Done(Outcome::Ok(match pending.polled.as_slice() {
            [] => answer.clone(),
            [poll] => poll.clone(),
            polls => merged(polls),
        }))
    }

    /// A poll commits what it got. A final poll asks again until nothing new comes.
    fn after_poll(&mut self, test: &Test, mut pending: Pending, answer: &Body) -> Step {
        pending.polled.push(answer.clone());
        let mut latest = Offsets::new();
        for (key, records) in logs(answer) {
            let offsets = json::elements(records).into_iter().flatten();
            let last = offsets.filter_map(|record| json::tuple::<2>(record)?[0].parse::<i64>().ok()).max();
            let Some((key, last)) = key.parse::<u32>().ok().zip(last) else { continue };
            if let Some(next) = pending.offsets.get_mut(&key).filter(|next| **next <= last) {
                *next = last.saturating_add(1);
                latest.insert(key, last);
                self.known.0.insert(key);
                pending.progress += 1;
            }
        }
        // No more messages come than were sent, so a node that invents some cannot keep the client for ever.
        if latest.is_empty() || pending.progress > test.requests().saturating_add(SPARE_MESSAGES) {
            self.succeed(pending, answer)
        } else if pending.op.is_final() {
            self.send(&Request::with_offsets("poll", &pending.offsets), pending)
        } else {
            self.send(&Request::with_offsets("commit_offsets", &latest), pending)
        }
    }
}

/// The keys of a `poll_ok`, each with its list of records.
fn logs(answer: &Body) -> impl Iterator<Item = (std::borrow::Cow<'_, str>, &str)> {
    answer.field("msgs").and_then(json::fields).into_iter().flatten()
}

/// One `poll_ok` with the records of several.
fn merged(answers: &[Body]) -> Body {
    let mut all: BTreeMap<_, Vec<&str>> = BTreeMap::new();
    for (key, records) in answers.iter().flat_map(logs) {
        all.entry(key).or_default().extend(json::elements(records).into_iter().flatten());
    }
    let logs = all.iter().map(|(key, records)| format!("{}:[{}]", json::quoted(key), records.join(",")));
    Body::of_object(&format!(r#"{{"type":"poll_ok","msgs":{{{}}}}}"#, json::joined(logs)))
}
