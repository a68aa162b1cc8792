//! Follows the values of a failure back to where they came from: through variables and messages, to a request or to the
//! line that computed them.
//!
//! A step back goes to a place that holds the same value. Numbers and flags are equal by chance all the time. So they are
//! followed only to what the line of the script names, and then the whole of that is followed.

use super::history::{History, Write};
use super::step::Narrator;
use super::text::{Sentence, at_most, brief, carried, joined, listed, name, parts, words};
use netsplit_protocols::script::internal::{Reads, lines_that_set};
use netsplit_run::state::tree;
use netsplit_run::verdicts::values;
use netsplit_run::{OpNow, form};
use netsplit_sim::trace::What;
use netsplit_sim::{Bilingual, EventId, NodeId, told};
use netsplit_text::internal::SharedSort;
use serde_json::Value;
use std::collections::BTreeSet;

/// So many of the variables that an invariant read last are told. Those that never changed give way to others.
const MOST_VALUES: usize = 4;
/// A value is followed through so many variables and messages.
const MOST_HOPS: usize = 9;
/// Terms, indices and counters of a short run stay below this.
const LARGE: u64 = 100;

/// Where the values of a failure came from.
#[derive(Default)]
pub(super) struct Origins {
    pub told: Vec<Sentence>,
    /// The events that wrote the values themselves.
    pub writers: BTreeSet<EventId>,
    /// All events that are named.
    pub events: BTreeSet<EventId>,
}

/// Follows values back from the event `end`.
pub(super) struct Tracer<'a> {
    pub narrator: &'a Narrator<'a>,
    pub history: &'a History,
    pub end: EventId,
    pub found: Origins,
}

/// The way of a value, from its last place backwards.
#[derive(Default)]
struct Trail {
    hops: Vec<Bilingual>,
    /// The newer value that an earlier holder has.
    stale: Option<Bilingual>,
}

/// A value that an event used, and the names in the line that used it.
struct Use {
    event: EventId,
    value: Value,
    names: BTreeSet<String>,
}

impl<'a> Tracer<'a> {
    /// Tells the values that an invariant of a script read.
    pub fn of_invariant(&mut self, reads: &Reads) {
        let (session, history, end) = (self.narrator.session, self.history, self.end);
        let latest = |(node, variable): &(NodeId, &str)| history.writes(*node, variable, end).next();
        let mut writes: Vec<&Write> = reads.variables.iter().rev().filter_map(latest).collect();
        writes.shared_sort_by_key(|it| self.is_start(it));
        writes.truncate(MOST_VALUES);
        let ghosts: Vec<_> = reads.ghosts.iter().map(|(name, value)| (*name, tree(value, session.names()))).collect();
        for write in &writes {
            let others = writes.iter().filter(|it| it.variable == write.variable).filter_map(|it| it.value.as_ref());
            let earlier = history.writes(write.node, &write.variable, end).nth(1).and_then(|it| it.value.as_ref());
            match (&write.value, reads.is_liveness) {
                (Some(value), true) => self.waits(write, value),
                (Some(value), false) => {
                    let rivals = ghosts.iter().map(|(_, value)| value).chain(others).chain(earlier);
                    self.of_variable(write, differing_part(value, rivals));
                }
                (None, _) => {}
            }
        }
        for (ghost, value) in ghosts.iter().take(MOST_VALUES).filter(|_| !reads.is_liveness) {
            let (place, part) = differing_part(value, writes.iter().filter_map(|it| it.value.as_ref()));
            let is_read = |variable: &str| writes.iter().any(|it| it.variable == variable);
            let holds = |variable: &str, held: &Value| match place.is_empty() {
                true => is_read(variable) && self.is_distinct(part) && place_of(part, held).is_some(),
                false => is_read(variable) && held.pointer(&place) == Some(part),
            };
            let (moves, place, shown) = (history.moves(session, holds), indices(&place), brief(part));
            self.found.told.push(Sentence::plain(match moves {
                Some((moves, events)) => {
                    self.found.events.extend(events);
                    told!(
                        [moves],
                        "The invariant remembers {ghost}{place} = {shown}, which {moves}.",
                        "不变式记得 {ghost}{place} = {shown}，它{moves}。"
                    )
                }
                None => {
                    told!("The invariant remembers {ghost}{place} = {shown}.", "不变式记得 {ghost}{place} = {shown}。")
                }
            }));
        }
    }

    /// Tells where the value came from that an operation read.
    pub fn of_answer(&mut self, op: &OpNow) {
        let (Some((event, _, answer)), Some(read)) = (&op.answer, values(op).0) else { return };
        let Some(value) = parts(answer).find(|part| form::short(part) == read) else { return };
        let names = self.names(*event, |text| text.contains("reply ").then_some(text));
        let mut trail = Trail::default();
        self.follow(Use { event: *event, value: value.clone(), names }, None, &mut trail);
        let who = name(self.narrator.session, op.node);
        self.tell(*event, &told!("The {read} that {who} read at {event}", "{who} 在 {event} 读到的 {read}"), trail);
    }

    fn of_variable(&mut self, write: &'a Write, (place, value): (String, &Value)) {
        // A small number in a list cannot be told from others, but the list can.
        let whole = write.value.as_ref().filter(|_| !self.is_distinct(value));
        let (place, value) = whole.map_or((place, value), |whole| (String::new(), whole));
        let what = format!("{}{} = {}", self.variable(write), indices(&place), brief(value));
        let (mut trail, since) = (Trail::default(), self.since(write, value));
        if self.is_start(since) {
            return self.found.told.push(Sentence::plain(told!("{what} from the start.", "从一开始 {what}。")));
        }
        if let Some(used) = self.hop(since, value.clone(), &mut trail) {
            self.follow(used, Some(since), &mut trail);
        }
        self.found.writers.insert(since.event);
        self.tell(since.event, &told!("{what}", "{what}"), trail);
    }

    fn tell(&mut self, event: EventId, what: &Bilingual, Trail { mut hops, stale }: Trail) {
        hops.reverse();
        let (way, stale) = (joined(&hops, " → ", " → "), stale.unwrap_or_default());
        let text = told!([what, way, stale], "{what} comes from {way}.{stale}", "{what} 来自 {way}。{stale}");
        self.found.told.push(Sentence::at(event, text));
    }

    /// Says since when a variable has its value, and which lines could change it.
    fn waits(&mut self, write: &Write, value: &Value) {
        let (what, shown, event) = (self.variable(write), brief(value), write.event);
        let since = match self.is_start(write) {
            true => told!("from the start", "从一开始"),
            false => told!("from {event} on", "从 {event} 起"),
        };
        let setters = self.setters(write).into_iter().filter_map(|line| {
            let line = self.narrator.design.as_ref()?.program.lines.get(usize::from(line))?;
            let (row, block) = (line.row + 1, &line.block);
            Some(told!("line {row} of `{block}`", " `{block}` 中的第 {row} 行"))
        });
        let setters = listed(&at_most(setters.collect(), 3, ("lines", "行")));
        let setters = match setters.en.is_empty() {
            true => told!("No line sets it.", "没有哪一行给它赋值。"),
            false => told!([setters], "It changes only in {setters}.", "只有{setters}会改变它。"),
        };
        let text = told!(
            [since, setters],
            "The promise waits for {what}, which stays {shown} {since}. {setters}",
            "承诺在等待 {what}，而{since}它一直是 {shown}。{setters}"
        );
        self.found.writers.extend(Some(event).filter(|_| !self.is_start(write)));
        self.found.told.push(Sentence::at(event, text));
    }

    /// Goes back from a use: to the event's input, or else to a variable of its node other than `target`.
    fn follow(&mut self, used: Use, target: Option<&Write>, trail: &mut Trail) {
        let (narrator, Use { event, value, names }) = (self.narrator, used);
        let Some(row) = narrator.session.trace().event(event) else { return };
        if trail.hops.len() >= MOST_HOPS {
            return trail.hops.push(told!("…", "…"));
        }
        if row.what == What::Durable {
            return self.follow(Use { event: row.cause, value, names }, target, trail);
        }
        self.found.events.insert(event);
        let is_distinct = self.is_distinct(&value);
        let source = |name: &str, whole: &Value| {
            let is_source = (is_distinct || names.contains(name)) && place_of(&value, whole).is_some();
            is_source.then(|| if is_distinct { value.clone() } else { whole.clone() })
        };
        let (body, mail) = match row.what {
            What::Deliver(id) => (narrator.session.message(id), narrator.session.trace().message(id)),
            _ => (narrator.invoked(event).map(|op| op.op.clone()), None),
        };
        let fields = body.as_ref().map(|body| carried(mail.map_or("", |mail| mail.tag.name), body));
        let mut fields = fields.and_then(Value::as_object).into_iter().flatten();
        let input = fields.find_map(|(field, whole)| Some((field, source(field, whole)?)));
        if let (Some((field, value)), Some(mail)) = (&input, mail) {
            let kind = mail.tag.name;
            trail.hops.push(told!("`{kind}`", "`{kind}`"));
            let names = self.argument(mail.cause, kind, field);
            return self.follow(Use { event: mail.cause, value: value.clone(), names }, None, trail);
        }
        let others =
            self.history.variables(row.node, event).filter(|it| target.is_none_or(|to| to.variable != it.variable));
        let others: Vec<(&Write, &Value)> = others.filter_map(|it| Some((it, it.value.as_ref()?))).collect();
        let holders = others.iter().filter_map(|(it, whole)| Some((*it, source(&it.variable, whole)?)));
        let holders = holders.map(|(it, value)| (self.since(it, &value), value));
        // A variable that the line does not name can have passed the value on only if it had it before.
        let holders = holders.filter(|(it, _)| it.event < event || names.contains(&it.variable) || target.is_none());
        let holder = holders.min_by_key(|(it, _)| !names.contains(&it.variable));
        if let Some((holder, value)) = holder.as_ref().filter(|_| target.is_none() && input.is_none()) {
            // The value has left this variable in a message or an answer.
            trail.stale = self.newer(holder, value).or(trail.stale.take());
        }
        // What is computed from one variable comes from that.
        let named: Vec<_> = others.iter().filter(|(it, _)| names.contains(&it.variable)).collect();
        let only = if let [(it, whole)] = named[..] { Some((*it, (*whole).clone())) } else { None };
        match holder.or(only).filter(|_| input.is_none()) {
            Some((holder, value)) => {
                if let Some(used) = self.hop(holder, value, trail) {
                    self.follow(used, Some(holder), trail);
                }
            }
            None => trail.hops.push(narrator.trigger(event)),
        }
    }

    /// Notes a variable that got a value, and returns the use that put it there, if that is known.
    fn hop(&mut self, write: &Write, value: Value, trail: &mut Trail) -> Option<Use> {
        let (what, event, setters) = (self.variable(write), write.event, self.setters(write));
        if write.is_older || self.is_start(write) {
            trail.hops.push(told!("{what}", "{what}"));
            return None;
        }
        let line = self.narrator.session.trace().lines_of(event).rfind(|line| setters.contains(line));
        let line = line.and_then(|line| self.narrator.line(line));
        trail.hops.push(match line {
            Some((row, _)) => told!("{what} ({event}, line {row})", "{what}（{event}，第 {row} 行）"),
            None => told!("{what} ({event})", "{what}（{event}）"),
        });
        // The condition before a statement passes no value on.
        let statement = line.map(|(_, line)| line.text.en).map(|text| {
            let from = text.rfind(&format!("{{ {}", write.variable)).map_or(text, |at| &text[at..]);
            from.split(" else ").next().unwrap_or(from)
        });
        Some(Use { event, value, names: statement.into_iter().flat_map(words).map(str::to_owned).collect() })
    }

    /// Says that a value is stale, if a variable which had it has another one in that place by the end.
    fn newer(&mut self, write: &Write, value: &Value) -> Option<Bilingual> {
        let place = place_of(value, write.value.as_ref()?)?;
        let latest = self.history.writes(write.node, &write.variable, self.end).next()?;
        let newer = latest.value.as_ref()?.pointer(&place).filter(|newer| *newer != value)?;
        let row = self.narrator.session.trace().event(latest.event)?;
        // What a restart or a finished job has emptied is no newer value.
        let is_emptied = parts(newer).next().is_none() && (newer.is_array() || newer.is_object());
        if is_emptied || matches!(row.what, What::Fault(_)) && self.narrator.invoked(latest.event).is_none() {
            return None;
        }
        let same = self.history.writes(write.node, &write.variable, self.end);
        let since =
            same.take_while(|it| it.value.as_ref().and_then(|it| it.pointer(&place)) == Some(newer)).last()?.event;
        self.found.events.insert(since);
        let (what, old, newer) = (self.variable(write) + &indices(&place), brief(value), brief(newer));
        Some(told!(
            " It is stale: {what} was {old}, and is {newer} since {since}.",
            "它已经过期：{what} 原为 {old}，从 {since} 起是 {newer}。"
        ))
    }

    /// The write since which a variable holds a value.
    fn since(&self, write: &'a Write, value: &Value) -> &'a Write {
        let holds = |it: &&Write| it.value.as_ref().is_some_and(|held| place_of(value, held).is_some());
        let is_same = |it: &&Write| if self.is_distinct(value) { holds(it) } else { it.value == write.value };
        self.history.writes(write.node, &write.variable, write.event).take_while(is_same).last().unwrap_or(write)
    }

    /// The names in the argument that the `send` of an event gave for a field.
    fn argument(&self, event: EventId, kind: &str, field: &str) -> BTreeSet<String> {
        let messages = self.narrator.design.iter().flat_map(|design| &design.program.messages);
        let nth = messages.filter(|it| it.name == kind).find_map(|it| it.fields.iter().position(|name| *name == field));
        self.names(event, |text| {
            let (arguments, mut depth) = (text.split_once(&format!("send {kind}("))?.1, 0);
            let mut arguments = arguments.split(|letter| {
                depth += i32::from("([{".contains(letter)) - i32::from(")]}".contains(letter));
                depth < 0 || depth == 0 && letter == ','
            });
            arguments.nth(nth?)
        })
    }

    /// The names in a part of the script's lines that ran in an event, or in the one that waited for its write.
    fn names(&self, event: EventId, part: impl Fn(&'static str) -> Option<&'static str>) -> BTreeSet<String> {
        let trace = self.narrator.session.trace();
        let event = trace.event(event).filter(|row| row.what == What::Durable).map_or(event, |row| row.cause);
        let lines = trace.lines_of(event).filter_map(|line| self.narrator.line(line)).filter(|(row, _)| *row > 0);
        lines.filter_map(|(_, line)| part(line.text.en)).flat_map(words).map(str::to_owned).collect()
    }

    fn setters(&self, write: &Write) -> Vec<u16> {
        let kind = self.narrator.session.parts().get(write.node.index());
        let design = self.narrator.design.as_deref().zip(kind);
        design.map(|(design, kind)| lines_that_set(design, *kind, &write.variable)).unwrap_or_default()
    }

    /// Whether an equal value is the same value: it has parts, or a client gave it and no counter is likely to be there.
    fn is_distinct(&self, value: &Value) -> bool {
        let is_given = || self.narrator.history.iter().any(|op| place_of(value, &op.op).is_some());
        parts(value).next().is_some() || (value.is_string() || value.as_u64() >= Some(LARGE)) && is_given()
    }

    fn is_start(&self, write: &Write) -> bool {
        self.narrator.session.trace().event(write.event).is_some_and(|row| row.what == What::Boot)
    }

    fn variable(&self, write: &Write) -> String {
        format!("{}.{}", name(self.narrator.session, write.node), write.variable)
    }
}

fn named_parts(value: &Value) -> impl Iterator<Item = (String, &Value)> {
    let fields = value.as_object().into_iter().flatten().map(|(name, part)| (name.clone(), part));
    value.as_array().into_iter().flatten().enumerate().map(|(at, item)| (at.to_string(), item)).chain(fields)
}

/// Where a value is inside another, as a JSON pointer.
fn place_of(value: &Value, whole: &Value) -> Option<String> {
    if value == whole {
        return Some(String::new());
    }
    named_parts(whole).find_map(|(name, part)| Some(format!("/{name}{}", place_of(value, part)?)))
}

/// A JSON pointer as a script would write it: `[2][term]`.
fn indices(pointer: &str) -> String {
    pointer.split('/').skip(1).map(|name| format!("[{name}]")).collect()
}

/// The first item of a list or map that one of its rivals has otherwise, with its JSON pointer. Else the whole.
fn differing_part<'a, 'b>(value: &'a Value, mut rivals: impl Iterator<Item = &'b Value>) -> (String, &'a Value) {
    let differing = |rival: &Value| {
        let is_alike = value.is_array() == rival.is_array() && value.is_object() == rival.is_object();
        named_parts(value).filter(|_| is_alike).find(|(name, part)| rival.pointer(&format!("/{name}")) != Some(part))
    };
    // The fields of a record belong together.
    let is_record = value.is_object() && parts(value).any(|part| !part.is_array() && !part.is_object());
    let found = rivals.find_map(differing).filter(|_| !is_record);
    found.map_or((String::new(), value), |(name, part)| (format!("/{name}"), part))
}
