//! Tells a program's node that stays silent from one that is only slow.
//!
//! A request without an answer proves nothing: a fault may have lost it. So after the test, the hunt makes each such request again,
//! in the same run. A right node usually answers at once, which costs a few events. A slow one is asked until the hunt's patience ends.
//! The run is then played anew with the setting `must-answer`, and that replay decides, because a find must fail by itself.

use super::timing::Timing;
use netsplit_program::{LONGEST_WAIT, MustAnswer, WAKE_TIMER, has_no_fault, is_waiting, unanswered};
use netsplit_run::program::maelstrom::{Micro, Op, Outcome, Repeater, Test};
use netsplit_run::program::{self, Additions, with_must_answer};
use netsplit_run::{Progress, Recorded, Scenario, Session, Tree, must_answer_of};
use netsplit_sim::{Dice, EventId, Intervention, NodeId, Seed, Span, Time};
use serde_json::Value;
use std::collections::BTreeSet;

/// Every node gets at least this long to answer again.
const PATIENCE: Span = Span::secs(60);
/// A message that takes longer is late, and the calm begins only when it has arrived.
const LATE: Span = Span::secs(1);
/// The shortest time between two requests to a silent node. A request of the user's own has this long for its answer.
const PAUSE: Span = Span::secs(1);
/// The number of requests that are made again after one test.
const MOST_SUSPECTS: usize = 8;
/// A find is shrunk with this fraction of its wait, because every replay has to play the wait.
const WAIT_IN_SHRINKING: u64 = 8;

/// A request that got no answer, although its node has answered no later one like it.
#[derive(Clone, Debug)]
pub(super) enum Suspect {
    Workload { client: NodeId, op: Op },
    Own { node: NodeId, name: String },
}

impl Suspect {
    /// The request as `must-answer` has it.
    pub fn request(&self) -> Value {
        match self {
            Suspect::Workload { op, .. } => program::request(Repeater::default().again(op)),
            Suspect::Own { name, .. } => name.clone().into(),
        }
    }
}

/// Returns the suspects of a test that is over, the latest first.
pub(super) fn suspects(session: &dyn Session, test: &Test) -> Vec<Suspect> {
    let Recorded::Run(run) = session.recorded() else { return Vec::new() };
    let mut all = Vec::new();
    let mut seen = BTreeSet::new();
    for record in program::history(run).into_iter().rev() {
        let outcome = record.completed.map_or(Outcome::Timeout, |(_, outcome)| outcome);
        // A node may hang for one key, such as one that it has locked.
        let kind = (test.node_of(record.client), record.op.name(), keys_of(&record.op));
        if outcome != Outcome::Skipped && seen.insert(kind) && outcome == Outcome::Timeout {
            all.push(Suspect::Workload { client: NodeId((test.nodes + record.client) as u16), op: record.op });
        }
    }
    all.truncate(MOST_SUSPECTS);
    if Additions::of(session.scenario()).requests.is_empty() {
        return all;
    }
    let mut seen = BTreeSet::new();
    for request in session.history().into_iter().rev() {
        if let Some(name) = own_name(session, &request.op)
            && seen.insert((request.node, name))
            && request.answer.is_none()
        {
            all.push(Suspect::Own { node: request.node, name: name.to_owned() });
        }
    }
    all
}

/// The name of a request, if it is one of the user's own.
fn own_name(session: &dyn Session, request: &Value) -> Option<&'static str> {
    session.about().ops.iter().find(|form| form.cluster && request.get(form.name).is_some()).map(|form| form.name)
}

/// The keys of a request, each with whether a transaction writes it.
fn keys_of(op: &Op) -> Vec<(u32, bool)> {
    match op {
        Op::Get { key } | Op::Write { key, .. } | Op::Cas { key, .. } | Op::Send { key, .. } => vec![(*key, false)],
        Op::Txn(parts) => parts
            .iter()
            .map(|part| match part {
                Micro::Read(key) => (*key, false),
                Micro::Write(key, _) | Micro::Append(key, _) => (*key, true),
            })
            .collect(),
        _ => Vec::new(),
    }
}

/// Returns when the faults of a test ended, late messages included. Nothing if one lasts.
pub(super) fn calm_since(session: &dyn Session, test: &Test) -> Option<Time> {
    let Recorded::Run(run) = session.recorded() else { return None };
    if !has_no_fault(run.world()) {
        return None;
    }
    let mut since = Time::ZERO + Span::micros(test.time_limit);
    for planned in session.scenario().timeline.iter().chain(session.interventions()) {
        since = since.max(planned.when.at);
    }
    for (_, message) in session.trace().messages_in(0..u32::MAX) {
        if message.ends.since(message.sent) > LATE {
            since = since.max(message.ends);
        }
    }
    Some(since)
}

/// Returns how long the nodes of a test get to answer again, in whole seconds. A node that backs off can wait as long as the
/// faults have lasted, and one with a long timer acts only when that expires.
pub(super) fn patience(session: &dyn Session, test: &Test, timing: Timing) -> Span {
    let mut longest = Span::micros(test.time_limit).max(timing.timeout().scale(4, 1));
    if let Recorded::Run(run) = session.recorded() {
        for node in 0..test.nodes {
            for (name, _, due) in run.world().timers(NodeId(node as u16)) {
                if name == WAKE_TIMER {
                    longest = longest.max(due.since(session.cursor().time));
                }
            }
        }
    }
    whole_seconds(longest.min(LONGEST_WAIT).scale(2, 1).clamp(PATIENCE, LONGEST_WAIT))
}

/// Rounds up.
pub(super) fn whole_seconds(span: Span) -> Span {
    Span(span.0.next_multiple_of(Span::secs(1).0))
}

/// Asks the nodes of a test that is over.
pub(super) struct Asker<'a> {
    session: &'a mut dyn Session,
    nodes: u32,
    /// Nobody is asked after this time...
    deadline: Time,
    /// ...or after this number of events.
    most_events: u32,
    repeater: Repeater,
    dice: Dice,
}

impl<'a> Asker<'a> {
    pub fn new(session: &'a mut dyn Session, test: &Test, deadline: Time, timing: Timing) -> Asker<'a> {
        let now = session.cursor();
        let most_events = now.events.saturating_add(timing.most_events(deadline.since(now.time)));
        let dice = Dice::new(Seed(session.scenario().seed));
        Asker { session, nodes: test.nodes, deadline, most_events, repeater: Repeater::default(), dice }
    }

    /// Makes a request again and again, with growing pauses. Returns whether the node answered none by the deadline.
    /// Nothing if the run cannot go on.
    pub fn stays_silent(&mut self, suspect: &Suspect) -> Option<bool> {
        let begun = self.session.cursor();
        let mut requests = 0;
        loop {
            self.ask(suspect)?;
            requests += 1;
            if self.has_answered(suspect, EventId(begun.events), requests) {
                return Some(false);
            }
            let now = self.session.cursor().time;
            // A node that has stopped will never answer, and the replay tells why.
            if now >= self.deadline || !self.session.violations().is_empty() {
                return Some(true);
            }
            self.play((now + now.since(begun.time).scale(1, 2).max(PAUSE)).min(self.deadline), u32::MAX)?;
        }
    }

    /// Makes a request, and plays until it is answered or given up.
    fn ask(&mut self, suspect: &Suspect) -> Option<()> {
        match suspect {
            Suspect::Workload { client, op } => {
                let request = Tree::try_from(program::request(self.repeater.again(op))).ok()?;
                self.session.intervene(Intervention::Invoke((*client).into(), request)).ok()?;
                while self.is_waiting(*client) {
                    self.play(self.session.cursor().time + PAUSE, 1)?;
                }
                Some(())
            }
            Suspect::Own { node, name } => {
                let request = Additions::of(self.session.scenario()).draw_named(name, self.nodes, &mut self.dice)?;
                self.session.intervene(Intervention::Invoke((*node).into(), request)).ok()?;
                self.play(self.session.cursor().time + PAUSE, u32::MAX)
            }
        }
    }

    /// Whether any of so many requests since an event has an answer, however late.
    fn has_answered(&self, suspect: &Suspect, since: EventId, requests: usize) -> bool {
        match suspect {
            Suspect::Workload { client, .. } => {
                let trace = self.session.trace();
                unanswered(trace, *client, since.0..trace.len()) < requests
            }
            Suspect::Own { .. } => self.session.history().iter().any(|it| it.invoked.0 >= since && it.answer.is_some()),
        }
    }

    fn is_waiting(&self, client: NodeId) -> bool {
        matches!(self.session.recorded(), Recorded::Run(run) if is_waiting(run.world(), client))
    }

    /// Returns nothing if the run has reached a limit.
    fn play(&mut self, until: Time, events: u32) -> Option<()> {
        let left = self.most_events.saturating_sub(self.session.cursor().events);
        (left > 0 && self.session.advance(until, events.min(left)) != Progress::Full).then_some(())
    }
}

/// Shrinks a find whose test has `must-answer` with a short wait, and gives the result the whole wait back. Returns nothing if either
/// run does not fail. The smaller run may only show a node that is slow.
pub(super) fn shrink_with_short_wait(
    find: &Scenario,
    fails: &dyn Fn(&Scenario) -> bool,
    shrink: &mut dyn FnMut(Scenario) -> Scenario,
) -> Option<Scenario> {
    let whole = must_answer_of(find)?;
    let short = MustAnswer { within: whole_seconds(whole.within.scale(1, WAIT_IN_SHRINKING)), ..whole.clone() };
    let hurried = with_must_answer(find.clone(), Some(&short));
    if !fails(&hurried) {
        return None;
    }
    let small = with_must_answer(shrink(hurried), Some(&whole));
    fails(&small).then_some(small)
}
