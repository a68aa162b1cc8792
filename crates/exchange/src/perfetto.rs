//! Exports a run as JSON for Perfetto and Chrome's tracing: a thread for each node, a slice for each event, and an
//! arrow for each delivered message. Times are microseconds with three decimals, which keeps the run's nanoseconds.

use crate::story::{Outcome, Scene, Story};
use netsplit_sim::trace::{FaultRow, MessageRow, What};
use netsplit_sim::{EventId, InterventionKind, MsgId, NodeId, Time};
use serde_json::{Value, json};
use std::io::{self, Write};
use std::ops::Range;

/// How long an event is drawn, if the next one at its node leaves it the time: it has no length of its own.
const DRAWN: u64 = 1_000;
/// An event is drawn at least so many nanoseconds after the one before it at its node, and after the one that sent its message.
/// Perfetto sorts equal times by length and not by the file's order, and would give arrows to the wrong events. One
/// nanosecond could get lost in a reader's floats.
const APART: u64 = 2;

/// Writes the file, and returns its events.
pub fn write(story: &Story<'_>, out: &mut dyn Write) -> io::Result<Range<u32>> {
    out.write_all(b"{\"displayTimeUnit\":\"ms\",\"traceEvents\":[")?;
    let mut file = File { out, separator: "" };
    file.fixed(json!({ "ph": "M", "name": "process_name", "pid": 1, "tid": 0, "args": { "name": story.title() } }))?;
    for (node, name) in story.session().names().iter().enumerate() {
        file.fixed(json!({ "ph": "M", "name": "thread_name", "pid": 1, "tid": node + 1, "args": { "name": name } }))?;
        file.fixed(json!({ "ph": "M", "name": "thread_sort_index", "pid": 1, "tid": node + 1, "args": { "sort_index": node } }))?;
    }
    for (scene, slice) in story.scenes().zip(slices(story)) {
        file.event(story, scene, slice)?;
        arrows(story, scene, slice.start, &mut file)?;
    }
    downtimes(story, &mut file)?;
    let verdict = story.conclusion().map(|conclusion| format!(",\"otherData\":{}", conclusion.added_to(json!({}))));
    writeln!(out, "]{}}}", verdict.unwrap_or_default())?;
    Ok(story.events())
}

/// Where an event is drawn.
#[derive(Clone, Copy)]
struct Slice {
    start: Time,
    /// In nanoseconds.
    length: u64,
}

struct File<'a> {
    out: &'a mut dyn Write,
    /// What comes before the next entry.
    separator: &'static str,
}

impl File<'_> {
    fn add(&mut self, entry: &str) -> io::Result<()> {
        write!(self.out, "{}{entry}", std::mem::replace(&mut self.separator, ",\n"))
    }
    /// An entry without a time.
    fn fixed(&mut self, entry: Value) -> io::Result<()> {
        self.add(&entry.to_string())
    }
    /// An entry at a time, with a length if it has one. They are written by hand: no float holds all nanoseconds of a run.
    fn timed(&mut self, entry: Value, at: Time, length: Option<u64>) -> io::Result<()> {
        let mut text = entry.to_string();
        text.pop();
        text.push_str(&format!(",\"ts\":{}", micros(at.0)));
        if let Some(length) = length {
            text.push_str(&format!(",\"dur\":{}", micros(length)));
        }
        text.push('}');
        self.add(&text)
    }

    fn event(&mut self, story: &Story<'_>, scene: Scene<'_>, Slice { start, length }: Slice) -> io::Result<()> {
        let Scene { id, row, told } = scene;
        let args = json!({
            "event": id.0, "told": told.told, "sent": told.sent, "answers": told.answers, "lamport": row.lamport,
            "violated": told.violated.iter().map(|violated| violated.statement).collect::<Vec<_>>(),
        });
        let name = match row.what {
            What::Deliver(message) => {
                story.session().trace().message(message).map_or("", |row| row.tag.name).to_owned()
            }
            What::Timer(timer) => timer.to_owned(),
            _ => told.what.clone(),
        };
        let category = match row.what {
            What::Fault(_) => "fault",
            What::Deliver(_) => "message",
            What::Timer(_) => "timer",
            What::Boot | What::Durable => "node",
        };
        match row.somewhere() {
            Some(node) => {
                let slice =
                    json!({ "ph": "X", "name": name, "cat": category, "pid": 1, "tid": thread(node), "args": args });
                self.timed(slice, start, Some(length))?;
            }
            None => {
                let all =
                    json!({ "ph": "i", "s": "g", "name": name, "cat": category, "pid": 1, "tid": 0, "args": args });
                self.timed(all, start, None)?;
            }
        }
        for violated in &told.violated {
            let name = format!("violated: {}", violated.invariant);
            let entry = json!({ "ph": "i", "s": "g", "name": name, "cat": "violation", "pid": 1, "tid": 0 });
            self.timed(entry, start, None)?;
        }
        Ok(())
    }
}

fn micros(nanos: u64) -> String {
    format!("{}.{:03}", nanos / 1_000, nanos % 1_000)
}

fn thread(node: NodeId) -> usize {
    node.index() + 1
}

/// The slice of each event. Those of a node never touch.
fn slices(story: &Story<'_>) -> Vec<Slice> {
    let mut slices: Vec<Slice> = Vec::new();
    let place = |event: EventId| Some(event.0.checked_sub(story.events().start)? as usize);
    // By node: the place of its latest slice.
    let mut latest = vec![None; story.session().names().len()];
    for Scene { row, .. } in story.scenes() {
        let before = row.somewhere().and_then(|node| latest.get_mut(node.index())?.replace(slices.len()));
        let cause = row.cause.some().and_then(place);
        let earlier = [before, cause].into_iter().filter_map(|place| slices.get(place?));
        let start = earlier.map(|slice| Time(slice.start.0 + APART)).fold(row.at, Time::max);
        if let Some(before) = before.map(|place| &mut slices[place]) {
            before.length = DRAWN.min(start.since(before.start).0 / 2);
        }
        slices.push(Slice { start, length: DRAWN });
    }
    slices
}

/// The ends of arrows that an event has. An arrow belongs to the slice that is open on its track.
fn arrows(story: &Story<'_>, scene: Scene<'_>, at: Time, file: &mut File<'_>) -> io::Result<()> {
    let trace = story.session().trace();
    let mut end = |phase: &str, id: MsgId, message: &MessageRow, node| {
        let name = message.tag.name;
        let end = json!({ "ph": phase, "bp": "e", "id": id.0, "name": name, "cat": "message", "pid": 1, "tid": thread(node) });
        file.timed(end, at, None)
    };
    if let What::Deliver(id) = scene.row.what
        && let Some(message) = trace.message(id).filter(|message| story.events().contains(&message.cause.0))
    {
        end("f", id, message, message.name.to)?;
    }
    for (id, message) in trace.sent_by(scene.id) {
        if let Outcome::Arrived(_) = story.outcome(message) {
            end("s", id, message, message.name.from)?;
        }
    }
    Ok(())
}

/// The times that nodes were down, as spans beside their threads' slices, which must not overlap.
fn downtimes(story: &Story<'_>, file: &mut File<'_>) -> io::Result<()> {
    let trace = story.session().trace();
    let mut down: Vec<Option<Time>> = vec![None; story.session().names().len()];
    let mut spans = Vec::new();
    let within = |fault: &&FaultRow| story.events().contains(&fault.event.0);
    for fault in trace.faults().iter().filter(within) {
        let Some((node, at)) = fault.aim.nodes.first().zip(trace.event(fault.event).map(|row| row.at)) else {
            continue;
        };
        match (fault.kind, &mut down[node.index()]) {
            (kind, since @ None) if kind.is_crash() => *since = Some(at),
            (InterventionKind::Restart, since) => spans.extend(since.take().map(|from| (*node, from, at))),
            _ => {}
        }
    }
    let end =
        story.events().end.checked_sub(1).and_then(|last| trace.event(EventId(last))).map_or(Time::ZERO, |row| row.at);
    let still = (0..).map(NodeId).zip(down).filter_map(|(node, since)| Some((node, since?, end)));
    for (number, (node, from, to)) in spans.into_iter().chain(still).enumerate() {
        let edge = |phase: &str| json!({ "ph": phase, "id": format!("down-{number}"), "name": format!("{} is down", story.name(node)), "cat": "down", "pid": 1, "tid": thread(node) });
        file.timed(edge("b"), from, None)?;
        file.timed(edge("e"), to, None)?;
    }
    Ok(())
}
