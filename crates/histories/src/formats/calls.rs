//! Pairs invocation and completion events into operations.

use super::source::{Mistake, Position};
use super::{Contents, MOST_OPERATIONS, Names, Value, packed};
use crate::footprint;
use std::collections::{BTreeMap, BTreeSet};

/// Something that happened at a client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Event {
    /// Where it is told.
    pub at: Position,
    /// Whose it is.
    pub process: i64,
    /// What happened.
    pub kind: EventKind,
    /// What it was about: `read`, `write`.
    pub function: String,
    /// On which key, if it is said apart.
    pub key: Option<Value>,
    /// With which value.
    pub value: Value,
}

impl Event {
    /// The process of events that are none of a client.
    pub const NOBODY: i64 = i64::MIN;
}

/// What can happen at a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EventKind {
    /// It asked for something.
    Invoke,
    /// It was done.
    Ok,
    /// It did not happen.
    Fail,
    /// Nobody knows whether it happens.
    Info,
}

impl EventKind {
    /// The kind of a name.
    pub fn of(at: Position, value: &Value) -> Result<EventKind, Mistake> {
        match value {
            Value::Name(name) | Value::Text(name) => match name.trim().to_ascii_lowercase().as_str() {
                "invoke" => Some(EventKind::Invoke),
                "ok" => Some(EventKind::Ok),
                "fail" => Some(EventKind::Fail),
                "info" => Some(EventKind::Info),
                _ => None,
            },
            _ => None,
        }
        .ok_or_else(|| Mistake::new(at, value.to_string(), "one of invoke, ok, fail, info"))
    }
}

/// An operation: what was asked, and what was answered to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Call {
    /// Where it is told.
    pub at: Position,
    /// Whose it is. Of a client with a name, [`Names`] has it.
    pub process: i64,
    /// What was asked for: `read`, `write`.
    pub function: String,
    /// On which key.
    pub key: Option<Value>,
    /// With which value.
    pub value: Value,
    /// When it was asked for.
    pub invoked: u64,
    /// When it was answered, and with which value; `None` while it is pending.
    pub answer: Option<(u64, Value)>,
    /// Whether the answer is that it did not happen.
    pub failed: bool,
}

/// A time in billionths of the file's unit.
pub type Stamp = i128;

/// An event, and what is said of when it happened.
pub struct Dated {
    /// The event.
    pub event: Event,
    /// When it happened, if that is said, in any unit.
    pub time: Option<Stamp>,
    /// Its place among all events, if that is said.
    pub index: Option<i64>,
    /// Whether it is marked `final?`.
    pub is_final: bool,
}

/// An operation with the times of its question and its answer, in any unit.
pub struct Timed {
    /// When it was asked for.
    pub invoked: Stamp,
    /// When it was answered, if it was.
    pub answered: Option<Stamp>,
    /// The operation; its places in the order of events are still to be found.
    pub call: Call,
    /// Whether it is marked `final?`.
    pub is_final: bool,
}

/// What a file tells of, before it is put in order.
#[derive(Default)]
pub struct Pairing {
    names: Names,
    events: Vec<Dated>,
    operations: Vec<Timed>,
    of_nemesis: u64,
    other_lines: u64,
    unused: BTreeSet<String>,
    /// Where the first event with a process stands, and the first without one.
    with_process: Option<Position>,
    without_process: Option<Position>,
    /// Whether long reads are packed.
    packs: bool,
    /// Whether ` WRITE` is read as `write`. Other people's models may have capitals in their operations' names.
    ignores_case: bool,
    /// How many bytes of memory it takes at its peak, and may take.
    bytes: usize,
    most_bytes: usize,
}

impl Pairing {
    /// Nothing has been read yet.
    pub fn new(packs: bool, most_bytes: usize) -> Pairing {
        Pairing { packs, most_bytes, ..Pairing::default() }
    }

    /// The same for our own models, whose operations have names in small letters.
    pub fn ignoring_case(self) -> Pairing {
        Pairing { ignores_case: true, ..self }
    }

    fn normalise(&self, function: &mut String) {
        if self.ignores_case {
            *function = function.trim().to_ascii_lowercase();
        }
    }

    /// Whether the file takes more memory than it may.
    pub fn is_full(&self) -> bool {
        self.bytes > self.most_bytes
    }

    /// Takes memory for an entry and its value, which it packs first if it may.
    fn keep(&mut self, at: Position, function: &str, value: &mut Value, entry: usize) -> Result<(), Mistake> {
        if self.packs && function == "read" {
            packed::pack(value);
        }
        self.bytes = self.bytes.saturating_add(entry + footprint::value(value));
        if self.is_full() {
            return Err(Mistake::new(at, "more operations", format!("at most {} bytes of them", self.most_bytes)));
        }
        Ok(())
    }

    /// Whether a process is no client but Jepsen's nemesis, whose events are left out.
    pub fn is_nemesis(&mut self, process: &Value) -> bool {
        let is_nemesis = matches!(process, Value::Name(name) | Value::Text(name) if name == "nemesis");
        self.of_nemesis += u64::from(is_nemesis);
        is_nemesis
    }

    /// The number of a client. Either all events name their process, or none does.
    pub fn client(&mut self, at: Position, process: Option<&Value>) -> Result<i64, Mistake> {
        if process.is_some() { &mut self.with_process } else { &mut self.without_process }.get_or_insert(at);
        if let (Some(with), Some(without)) = (self.with_process, self.without_process) {
            let expected = format!("`process` in every map, as in line {}", with.line);
            return Err(Mistake::new(without, "a map without `process`", expected));
        }
        Ok(match process {
            Some(process) => self.names.number(process),
            None => self.names.anonymous(),
        })
    }

    /// An event of a client.
    pub fn event(&mut self, mut event: Dated) -> Result<(), Mistake> {
        let at = event.event.at;
        if !self.operations.is_empty() {
            return Err(Mistake::new(at, "an event among operations", EITHER));
        }
        // Each operation has two.
        if self.events.len() >= 2 * MOST_OPERATIONS {
            return Err(too_many(at));
        }
        let Event { function, key, value, .. } = &mut event.event;
        self.normalise(function);
        // An event takes room as itself, and later as half an operation.
        let entry = size_of::<Dated>() + size_of::<Timed>() / 2 + footprint::heap(function.len());
        self.keep(at, function, value, entry + key.as_ref().map_or(0, footprint::value))?;
        self.events.push(event);
        Ok(())
    }

    /// A whole operation.
    pub fn operation(&mut self, mut operation: Timed) -> Result<(), Mistake> {
        if !self.events.is_empty() {
            return Err(Mistake::new(operation.call.at, "an operation among events", EITHER));
        }
        if self.operations.len() >= MOST_OPERATIONS {
            return Err(too_many(operation.call.at));
        }
        let Call { at, function, key, value, answer, .. } = &mut operation.call;
        self.normalise(function);
        let entry = size_of::<Timed>() + size_of::<Call>() / 2 + footprint::heap(function.len());
        self.keep(*at, function, value, entry + key.as_ref().map_or(0, footprint::value))?;
        answer.iter_mut().try_for_each(|(_, said)| self.keep(*at, function, said, 0))?;
        self.operations.push(operation);
        Ok(())
    }

    /// Lines that tell of nothing.
    pub fn other_lines(&mut self, count: u64) {
        self.other_lines += count;
    }

    /// Fields of which nothing is read.
    pub fn unused<'a>(&mut self, names: impl Iterator<Item = &'a Value>) {
        for name in names {
            // A file whose maps have other keys every time has no names for fields.
            if self.unused.len() < MOST_NAMES && !self.unused.contains(&name.plain()) {
                self.unused.insert(name.plain());
            }
        }
    }

    /// All operations, in the order in which they are told of, and the indexes of those that are marked `final?`.
    pub fn finish(self) -> Result<(Contents, BTreeSet<usize>), Mistake> {
        let Pairing { names, events, operations, of_nemesis, other_lines, unused, .. } = self;
        if events.is_empty() && operations.is_empty() && of_nemesis == 0 {
            let expected = "a Jepsen log, a Jepsen history in EDN, or JSON";
            return Err(Mistake::new(Position::START, "no operation in the whole file", expected));
        }
        let only_answers = !events.is_empty() && events.iter().all(|dated| dated.event.kind != EventKind::Invoke);
        let operations = match (events.is_empty(), only_answers) {
            (true, _) => operations,
            (false, true) => in_time(events).map(|(when, event)| answer_alone(when, event)).collect(),
            (false, false) => pair(in_time(events), &names)?,
        };
        let marked = (0..operations.len()).filter(|place| operations[*place].is_final).collect();
        let calls = split_tuples(in_order(operations));
        Ok((Contents { calls, names, only_answers, of_nemesis, other_lines, unused }, marked))
    }
}

const EITHER: &str = "either events with `type`, or operations with `invoked`";

/// So many names of fields are remembered.
const MOST_NAMES: usize = 20;

fn too_many(at: Position) -> Mistake {
    Mistake::new(at, "one more operation", format!("at most {MOST_OPERATIONS}"))
}

/// Events in the order in which they happened, each with its place in it: by their indexes if each has one of its own, else by
/// their times if each has one, else as the file has them. What has the same time has the same place.
fn in_time(mut events: Vec<Dated>) -> impl Iterator<Item = (Stamp, Dated)> {
    let mut indexes: Vec<Option<i64>> = events.iter().map(|event| event.index).collect();
    indexes.sort_unstable();
    let by_index = indexes.first().is_some_and(Option::is_some) && indexes.windows(2).all(|pair| pair[0] != pair[1]);
    if by_index {
        events.sort_by_key(|event| event.index);
    }
    // Where the file is in the order of its times, it also says what came first at the same time.
    let times = |events: &[Dated]| events.iter().all(|event| event.time.is_some());
    let by_time = !by_index && times(&events) && !events.is_sorted_by_key(|event| event.time);
    if by_time {
        events.sort_by_key(|event| event.time);
    }
    let when = move |place: Stamp, time: Option<Stamp>| time.filter(|_| by_time).unwrap_or(place);
    (0..).zip(events).map(move |(place, dated)| (when(place, dated.time), dated))
}

/// Puts questions and answers together.
fn pair(events: impl Iterator<Item = (Stamp, Dated)>, names: &Names) -> Result<Vec<Timed>, Mistake> {
    let mut operations: Vec<Timed> = Vec::new();
    // The operation that each process waits for.
    let mut open: BTreeMap<i64, usize> = BTreeMap::new();
    for (when, Dated { event, is_final, .. }) in events {
        let Event { at, process, kind, function, key, value } = event;
        let who = || names.client(process);
        if kind == EventKind::Invoke {
            if let Some(open) = open.insert(process, operations.len()) {
                let line = operations[open].call.at.line;
                if names.has_anonymous() {
                    let found = format!("an operation that overlaps that of line {line}, and no `process`");
                    return Err(Mistake::new(at, found, "`process` in every event, to tell whose answer is which"));
                }
                let found = format!("{} asking for {function}", who());
                return Err(Mistake::new(at, found, format!("first an answer to what it asked for in line {line}")));
            }
            if operations.len() >= MOST_OPERATIONS {
                return Err(too_many(at));
            }
            let call = Call { at, process, function, key, value, invoked: 0, answer: None, failed: false };
            operations.push(Timed { invoked: when, answered: None, call, is_final });
            continue;
        }
        let Some(Timed { answered, call, is_final: marked, .. }) =
            open.remove(&process).and_then(|place| operations.get_mut(place))
        else {
            let found = format!("an answer to {function} for {}, which waits for nothing", who());
            return Err(Mistake::new(at, found, "an invoke before it"));
        };
        if call.function != function {
            let found = format!("an answer to {function} for {}", who());
            let expected = format!("one to {}, asked for in line {}", call.function, call.at.line);
            return Err(Mistake::new(at, found, expected));
        }
        if kind != EventKind::Info {
            (*answered, call.answer) = (Some(when), Some((0, value)));
        }
        call.failed = kind == EventKind::Fail;
        *marked |= is_final;
    }
    Ok(operations)
}

/// An operation of a history that says of none when it was asked for.
fn answer_alone(when: Stamp, Dated { event, is_final, .. }: Dated) -> Timed {
    let Event { at, process, kind, function, key, value } = event;
    let answer = (kind != EventKind::Info).then(|| (0, value.clone()));
    let failed = kind == EventKind::Fail;
    let call = Call { at, process, function, key, value, invoked: 0, answer, failed };
    Timed { invoked: when, answered: (kind != EventKind::Info).then_some(when), call, is_final }
}

/// The operations with their places among all events. What happens at the same time overlaps: questions come before answers.
fn in_order(operations: Vec<Timed>) -> Vec<Call> {
    let times = operations.iter().enumerate().flat_map(|(place, Timed { invoked, answered, .. })| {
        [Some((*invoked, false, place)), answered.map(|answered| (answered, true, place))]
    });
    let mut times: Vec<(Stamp, bool, usize)> = times.flatten().collect();
    times.sort_unstable();
    let mut calls: Vec<Call> = operations.into_iter().map(|operation| operation.call).collect();
    for (now, (_, answers, place)) in times.into_iter().enumerate() {
        match (&mut calls[place].answer, answers) {
            (Some((answered, _)), true) => *answered = now as u64,
            _ => calls[place].invoked = now as u64,
        }
    }
    calls
}

/// Where every value is a pair of a key and a value, as Jepsen's independent tests have it, takes them apart.
fn split_tuples(mut calls: Vec<Call>) -> Vec<Call> {
    let pair = |value: &Value| matches!(value.list(), Some([key, _]) if key.list().is_none());
    let is_triple = |call: &Call| call.function == "cas" && call.value.list().is_some_and(|all| all.len() == 3);
    let is_tuple = |call: &Call| {
        let inner = call.value.list().and_then(|pair| pair.get(1));
        let whole = call.function != "cas" || inner.and_then(Value::list).is_some_and(|values| values.len() == 2);
        let answered = call.failed || call.answer.as_ref().is_none_or(|(_, value)| pair(value));
        call.key.is_none() && (is_triple(call) || pair(&call.value) && whole && answered)
    };
    if calls.iter().all(is_tuple) {
        for call in &mut calls {
            // `[KEY EXPECTED NEW]` means `[KEY [EXPECTED NEW]]`.
            if is_triple(call) {
                let answer = call.answer.iter_mut().map(|(_, said)| said);
                for value in answer.chain([&mut call.value]) {
                    if let Value::List(all) = value
                        && all.len() == 3
                    {
                        let values = all.split_off(1);
                        all.push(Value::List(values));
                    }
                }
            }
            if let Value::List(pair) = std::mem::replace(&mut call.value, Value::Nil) {
                let mut pair = pair.into_iter();
                (call.key, call.value) = (pair.next(), pair.next().unwrap_or(Value::Nil));
            }
            if let Some((_, Value::List(pair))) = call.answer.as_mut().filter(|_| !call.failed) {
                let value = pair.pop().unwrap_or(Value::Nil);
                call.answer = call.answer.take().map(|(when, _)| (when, value));
            }
        }
    }
    calls
}
