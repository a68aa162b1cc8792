//! Repeats one life of a node with `trace.js`, and reads its reports.

use super::code::{Call, EventCode, Handler, HandlerKind, TimerName};
use crate::deployment::Deployment;
use crate::execution::interpreter::Instance;
use crate::execution::javascript::Entry;
use crate::execution::reaction::Reaction;
use crate::execution::{Execution, Step};
use netsplit_maelstrom::Test;
use netsplit_sim::Bilingual;
use serde::Deserialize;
use std::sync::Arc;

/// What a report begins with. `trace.js` has the same.
const MARK: &str = "\u{1}netsplit:trace ";
/// An event keeps so many different calls, and so many handlers.
const MOST_REPORTS: usize = 100;

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Report {
    Handler(Handler),
    Call(Call),
    Expired(TimerName),
    Next(TimerName),
}

/// An instance that has done the same as the run's node so far.
pub(super) struct Replay {
    instance: Box<dyn Instance>,
    /// The beginning of a line of standard error that a report has interrupted.
    unfinished: String,
}

impl Replay {
    /// Nothing for a program that is no JavaScript, and without an interpreter.
    pub fn start(deployment: &Deployment, execution: &Execution) -> Option<Replay> {
        Some(Replay { instance: execution.start_replay(deployment, Entry::Trace)?, unfinished: String::new() })
    }

    /// Repeats the steps of one event. Nothing if one of them does not do what it did in the run.
    pub fn event(&mut self, steps: &[(&Step, &Arc<Reaction>)], test: &Test) -> Option<EventCode> {
        let mut code = EventCode::default();
        for (step, expected) in steps {
            let mut output = self.instance.step(&step.input());
            let reports = self.take_reports(&mut output.stderr);
            if !are_alike(&Reaction::of(output, Default::default(), 0, test, |_, _| Bilingual::default()), expected) {
                return None;
            }
            add(&mut code, reports);
        }
        // The top level runs at every start. Beside a handler, it matters only if it has an effect.
        let is_top = |it: &Handler| it.kind == HandlerKind::TopLevel;
        let is_handled = |line| code.handlers.iter().any(|it| !is_top(it) && it.lines.contains(line));
        if code.handlers.len() > 1 && code.calls.iter().filter_map(|call| call.lines.last()).all(is_handled) {
            code.handlers.retain(|it| !is_top(it));
        }
        Some(code)
    }

    /// Leaves the lines that the node itself has written.
    fn take_reports(&mut self, stderr: &mut Vec<String>) -> Vec<Report> {
        let mut reports = Vec::new();
        for line in std::mem::take(stderr) {
            match line.split_once(MARK) {
                Some((own, report)) => {
                    self.unfinished += own;
                    reports.extend(serde_json::from_str(report).ok());
                }
                None => stderr.push(std::mem::take(&mut self.unfinished) + &line),
            }
        }
        reports
    }
}

/// A printed stack may differ, because the frames of `trace.js` count towards its limit.
fn are_alike(one: &Reaction, other: &Reaction) -> bool {
    let [ones, others] = [one, other].map(|it| it.stderr.iter().filter(|line| !line.trim_start().starts_with("at ")));
    ones.eq(others)
        && one.messages.iter().map(|it| &it.message).eq(other.messages.iter().map(|it| &it.message))
        && (one.wake_at, &one.changes, one.stop.is_some()) == (other.wake_at, &other.changes, other.stop.is_some())
}

/// Adds the reports of one step.
fn add(code: &mut EventCode, reports: Vec<Report>) {
    let (earlier, earlier_calls) = (code.handlers.len(), code.calls.len());
    for report in reports {
        // After a pause, several timers expire at once. The first that does something names the event.
        let has_acted = code.calls.len() > earlier_calls;
        match report {
            Report::Handler(handler) if code.handlers.len() < MOST_REPORTS && !code.handlers.contains(&handler) => {
                // A dispatcher runs before the handler that it calls, and a helper continues before its caller. The later one says more.
                let is_in_order =
                    handler.kind == HandlerKind::Called || handler.kind == HandlerKind::Timer && has_acted;
                let stays_before = |it: &&Handler| it.kind < handler.kind || it.kind == handler.kind && is_in_order;
                let place = earlier + code.handlers[earlier..].iter().take_while(stays_before).count();
                code.handlers.insert(place, handler);
            }
            Report::Call(mut call) if code.calls.len() < MOST_REPORTS => {
                call.lines.dedup();
                if !call.lines.is_empty() && !code.calls.contains(&call) {
                    code.calls.push(call);
                }
            }
            Report::Expired(timer) if code.timer == TimerName::default() || !has_acted => code.timer = timer,
            Report::Next(timer) => code.next_timer = timer,
            Report::Handler(_) | Report::Call(_) | Report::Expired(_) => {}
        }
    }
}
