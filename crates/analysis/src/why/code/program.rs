//! A simulated program with Maelstrom's services. Its variables are what it shows, its files, and in JavaScript its
//! top-level variables.

use super::interface::{Code, Output, State, Wanted, Wording};
use super::maelstrom::{hide_clients, pair_replies, set_values};
use crate::why::TreeStep;
use crate::why::changes::Change;
use crate::why::record::request::KEY;
use crate::why::record::{Input, Record};
use crate::why::text::{Detail, part, same};
use crate::why::value::{bare, contains, parts, shortened};
use netsplit_program::{
    BEGIN_TIMER, CallKind, EventCode, FIRST, Guard, LOG, Loss, TERM, WAKE_TIMER, code_up_to, loss_in, operation,
};
use netsplit_protocols::any::AnyRecording;
use netsplit_run::program::held::main_source;
use netsplit_run::program::maelstrom::as_received;
use netsplit_run::{Session, program};
use netsplit_sim::trace::Fate;
use netsplit_sim::{Bilingual, EventId, Localise, NodeId, told};
use netsplit_text::CollectSet;
use serde_json::{Map, Value};
use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};

/// A bundler can put a whole program into one line.
const LONGEST_LINE: usize = 160;

pub(super) struct Program<'a> {
    session: &'a dyn Session,
    recording: &'a dyn AnyRecording,
    /// The lines of the main file, if it is JavaScript.
    source: Vec<String>,
    /// The handlers that a kill has interrupted.
    interrupted: BTreeMap<EventId, &'a Loss>,
    /// The JavaScript that ran in the events up to the `last`. Finding it takes a replay.
    traced: OnceCell<BTreeMap<EventId, EventCode>>,
    last: EventId,
    variables: RefCell<BTreeMap<NodeId, Variables>>,
}

/// A node's top-level variables, and the first event that they lack.
type Variables = (Map<String, Value>, EventId);

impl<'a> Program<'a> {
    pub fn new(session: &'a dyn Session, recording: &'a dyn AnyRecording, last: EventId) -> Program<'a> {
        let trace = session.trace();
        let mut interrupted = BTreeMap::new();
        for fault in trace.faults() {
            if let Some(loss) = loss_in(recording, fault.event) {
                let mut earlier = std::iter::successors(Some(fault.event), |it| trace.event(*it)?.before.some());
                interrupted.extend(earlier.find(|it| trace.lines_of(*it).next().is_some()).map(|it| (it, loss)));
            }
        }
        let source = main_source(session.scenario()).unwrap_or_default();
        let source = source.lines().map(|line| shortened(line.trim(), LONGEST_LINE)).collect();
        Program {
            session,
            recording,
            source,
            interrupted,
            traced: OnceCell::new(),
            last,
            variables: RefCell::default(),
        }
    }

    fn traced(&self) -> &BTreeMap<EventId, EventCode> {
        self.traced.get_or_init(|| {
            if self.source.is_empty() { BTreeMap::new() } else { code_up_to(self.recording, self.last) }
        })
    }

    /// A node's top-level variables after an event. Events must be asked for in their order.
    fn variables_after(&self, node: NodeId, event: EventId) -> Map<String, Value> {
        let mut all = self.variables.borrow_mut();
        let (variables, next) = all.entry(node).or_insert((Map::new(), EventId(0)));
        for (earlier, code) in self.traced().range(*next..=event) {
            if self.session.trace().event(*earlier).is_some_and(|row| row.node == node) {
                code.apply_to(variables);
            }
        }
        *next = event;
        variables.clone()
    }

    fn runs_service(&self, node: NodeId) -> bool {
        ![program::CLIENT, program::NODE].contains(&part(self.session, node))
    }

    fn line(&self, number: u32) -> Option<(u32, String)> {
        Some((number, self.source.get(number.checked_sub(1)? as usize)?.clone()))
    }

    /// The variable of the key that a service is asked for.
    fn key(&self, record: &Record, event: EventId) -> Option<String> {
        let request = record.received(event).filter(|message| self.runs_service(message.to))?;
        Some(key_variable(request.fields().get(KEY)?))
    }

    /// Whether a service answers a read with a value that it has replaced.
    fn is_stale(&self, record: &Record, event: EventId) -> Option<bool> {
        let newest = record.value(event, &self.key(record, event)?)?;
        let reply = &record[*record[event].sent.first()?];
        Some(record.received(event)?.kind == "read" && reply.fields()["value"] != *newest)
    }
}

impl Code for Program<'_> {
    fn has_hidden_state(&self) -> bool {
        true
    }

    fn state(&self, event: EventId, before: &State, mut inspected: State) -> Option<State> {
        // A program runs one event after its node has started.
        self.session.trace().lines_of(event).next()?;
        let node = self.session.trace().event(event)?.node;
        let is_service = self.runs_service(node);
        let mut state = State::default();
        if let Some(Value::Object(shown)) = inspected.volatile.remove("state") {
            state.volatile = with_indexed_log(shown);
        }
        for (name, value) in self.variables_after(node, event) {
            // A check names the entries of the shown log.
            let is_shown_log = [LOG, FIRST].contains(&name.as_str()) && state.volatile.contains_key(FIRST);
            if !is_shown_log {
                state.volatile.insert(name, value);
            }
        }
        for (name, text) in inspected.durable.iter().filter(|(_, text)| !text.is_null()) {
            let name = if is_service { key_variable(&parsed(name)) } else { file_variable(name) };
            state.durable.insert(name, parsed(&bare(text)));
        }
        for path in self.interrupted.get(&event).into_iter().flat_map(|loss| &loss.unwritten) {
            state.durable.insert(file_variable(path), before.get(&file_variable(path)).clone());
        }
        Some(state)
    }

    fn changes(&self, before: &State, after: &State) -> Vec<Change> {
        let mut all = before.changes(after);
        // A program that has not shown its state since its restart may have anything.
        all.retain(|change| !after.volatile.is_empty() || !before.volatile.contains_key(change.variable()));
        if let Some(first) = after.get(FIRST).as_u64()
            && after.get(LOG).is_object()
        {
            all.retain(|change| ![LOG, FIRST].contains(&change.variable()));
            let first = first.max(before.get(FIRST).as_u64().unwrap_or(0));
            all.splice(..0, changed_entries(before.get(LOG), after.get(LOG), first));
        }
        // What a node shows under another name is told once, under the name in its code.
        let variables = self.variables.borrow();
        let is_variable = |change: &Change| variables.values().any(|(known, _)| known.contains_key(change.variable()));
        let own: Vec<Change> = all.iter().filter(|change| is_variable(change)).cloned().collect();
        all.retain(|change| {
            let is_copy = own.iter().any(|it| (&it.old, &it.new) == (&change.old, &change.new));
            is_variable(change) || !is_copy || after.durable.contains_key(change.variable())
        });
        // Files mostly repeat the shown state, unless they hold a number of their own.
        if all.iter().any(|change| after.volatile.contains_key(change.variable())) {
            let is_news = |change: &Change| {
                let is_shown = after.volatile.values().any(|shown| contains(shown, &bare(&change.new)));
                change.new.is_number() && (change.path.len() == 1 || !is_shown)
            };
            all.retain(|change| !after.durable.contains_key(change.variable()) || is_news(change));
        }
        all
    }

    fn amend(&self, record: &mut Record) {
        for event in (0..record.events.len() as u32).map(EventId) {
            if let (Input::Timer(BEGIN_TIMER), Some(start)) = (record[event].input, record[event].cause) {
                record.merge(event, start);
            }
        }
        // The trace has the messages that a kill has taken back as lost at once.
        for (event, _) in self.interrupted.iter().filter(|(_, loss)| !loss.unsent.is_empty()) {
            for (id, row) in self.session.trace().sent_by(*event) {
                if row.fate == Fate::Lost
                    && row.ends == row.sent
                    && let Some(sender) = record.messages.get_mut(id.index()).and_then(|it| it.sender.take())
                {
                    record.events[sender.index()].sent.retain(|sent| *sent != id);
                }
            }
        }
        for (request, op) in record.requests.iter_mut().zip(self.session.history()) {
            if !record.clients.contains(&op.node) {
                // Nobody knows what the fields of the user's own request mean.
                request.keys.clear();
                request.writes.clear();
            } else if let Some(asked) = operation(&op.op) {
                set_values(request, &asked);
                request.text = shortened(&as_received(&asked), LONGEST_LINE / 2);
            }
            if let Some(described) = parts(&request.answer).next() {
                request.answer_text = shortened(&bare(described), LONGEST_LINE / 2);
            }
        }
        record.messages.iter_mut().for_each(|message| message.description = None);
        pair_replies(record);
        hide_clients(record);
        // A start only gives every variable its first value.
        for event in record.events.iter_mut().filter(|event| event.input == Input::Start) {
            event.changes.clear();
        }
        // A step cannot say what a variable holds if its changes are not told.
        for variables in record.variables.iter_mut().filter(|all| all.values().any(|it| !it.is_durable)) {
            for (name, variable) in variables {
                if variable.is_durable || [LOG, FIRST].contains(&name.as_str()) {
                    variable.writes.iter_mut().for_each(|(_, value)| *value = None);
                }
            }
        }
    }

    fn is_service(&self, record: &Record, event: EventId) -> bool {
        record[event].node.is_some_and(|node| self.runs_service(node))
    }

    fn reads(&self, record: &Record, event: EventId) -> BTreeSet<String> {
        self.key(record, event).collect_set()
    }

    fn wordings(&self, record: &Record, events: &[Wanted]) -> Vec<Wording> {
        let unknown = EventCode::default();
        let mut all = Vec::new();
        for Wanted { event, outputs, disputed } in events {
            let code = self.traced().get(event).unwrap_or(&unknown);
            let mut wording = Wording::default();
            if record[*event].input == Input::Timer(WAKE_TIMER) {
                wording.timer = Some(code.timer.localise());
            }
            if record.fault(*event).is_none() {
                let has_loss = outputs.iter().any(|it| matches!(it, Output::Message(id) if record[*id].is_lost));
                let preferred = if has_loss { CallKind::Send } else { CallKind::Reply };
                let sent = (!record[*event].sent.is_empty()).then_some(preferred);
                // If the answer is wrong, a change beside it says nothing, unless that is in dispute too.
                let disputed = &outputs[..*disputed];
                let telling = if disputed.contains(&Output::Answer) { disputed } else { &outputs[..] };
                let writer = telling.iter().find_map(|output| match output {
                    Output::Change(nth) => code.change_of(record[(*event, *nth)].variable())?.line,
                    _ => None,
                });
                let guard = code.guard.as_ref().filter(|_| record[*event].changes_nothing);
                let throws = code.calls.iter().any(|call| call.kind == CallKind::Throw);
                let line = writer.or(guard.map(|it| it.line)).filter(|_| !throws).or(code.main_line(sent));
                wording.line = line.and_then(|number| self.line(number));
                let quoted = wording.line.as_ref().map(|(number, _)| *number);
                wording.handler = code.handlers.first().map(|it| it.beside(quoted)).unwrap_or_default();
                if let Some(Guard { condition, .. }) = guard {
                    let condition = shortened(&Vec::from_iter(condition.split_whitespace()).join(" "), LONGEST_LINE);
                    wording.conditions.push(told!("`{condition}` is true", "`{condition}` 为真"));
                }
            }
            if record.received(*event).is_some()
                && record.before(*event).next().is_some_and(|it| record.crash_before(it).is_some())
            {
                wording.remark = Some(told!("its program starts only in this step", "其程序到这一步才启动"));
            }
            if self.is_stale(record, *event) == Some(true) {
                wording.remark = Some(told!("that answer is stale", "该响应已过期"));
            }
            all.push(wording);
        }
        all
    }

    fn change_text(&self, record: &Record, change: &Change) -> Option<Bilingual> {
        let (LOG, [_, TreeStep::Key(index)]) = (change.variable(), &change.path[..]) else {
            return Some(change.text(record.printer()));
        };
        Some(match (entry_text(&change.old), entry_text(&change.new)) {
            (Some(old), Some(new)) => {
                told!([old, new], "entry {index}, {old}, is replaced by {new}", "第 {index} 条（{old}）被替换为{new}")
            }
            (Some(old), None) => told!([old], "entry {index}, {old}, is removed", "第 {index} 条（{old}）被删除"),
            (None, Some(new)) => told!([new], "entry {index} is {new}", "第 {index} 条是{new}"),
            (None, None) => change.text(record.printer()),
        })
    }

    fn lines(&self, event: EventId, _in_full: bool) -> Vec<Detail> {
        let code = self.traced().get(&event).cloned().unwrap_or_default();
        let mut all: Vec<_> =
            code.handlers.iter().map(|it| Detail::new(told!("runs", "运行"), it.localise())).collect();
        for (number, text) in code.lines().into_iter().filter_map(|(number, _)| self.line(number)) {
            all.push(Detail::new(told!("line {number}", "第 {number} 行"), same(text)));
        }
        all
    }
}

fn file_variable(path: &str) -> String {
    format!("file({path})")
}

fn key_variable(key: &Value) -> String {
    format!("key({})", bare(key))
}

/// A file as JSON, as a list of its lines, or as a text.
fn parsed(text: &str) -> Value {
    match serde_json::from_str(text) {
        Ok(value) => value,
        Err(_) if text.contains('\n') => text.lines().map(parsed).collect(),
        Err(_) => text.into(),
    }
}

/// A node with a term shows the end of its log as a list. That becomes a table by index, so that entries keep their places.
fn with_indexed_log(mut shown: Map<String, Value>) -> Map<String, Value> {
    if let Some(Value::Array(entries)) = shown.get(LOG).cloned()
        && shown.contains_key(TERM)
    {
        let has_placeholder = entries.first().is_some_and(|it| it.is_null() || it.get(TERM).unwrap_or(it) == 0);
        let first = shown.get(FIRST).and_then(Value::as_u64).unwrap_or(0).clamp((!has_placeholder).into(), 1 << 53);
        shown.insert(LOG.to_owned(), (first..).map(|index| index.to_string()).zip(entries).collect());
        shown.insert(FIRST.to_owned(), first.into());
    }
    shown
}

/// The entries that differ, from the `first` index that both logs show.
fn changed_entries(old: &Value, new: &Value, first: u64) -> Vec<Change> {
    let mut all = Vec::new();
    for index in (first.max(1)..).map(|index| index.to_string()) {
        let (old, new) = (old[&index].clone(), new[&index].clone());
        if old != new {
            all.push(Change {
                path: vec![TreeStep::Key(LOG.to_owned()), TreeStep::Key(index)],
                old,
                new,
                is_items: false,
            });
        } else if old.is_null() {
            break;
        }
    }
    all
}

/// An entry of a log with a request in it: `` `write 0 3` of term 2 ``.
fn entry_text(entry: &Value) -> Option<Bilingual> {
    let term = entry.get(TERM)?.as_u64()?;
    let Some(request) = parts(entry).chain([entry]).find(|part| part.get("type").is_some()) else {
        return Some(told!("an entry of term {term}", "任期 {term} 的条目"));
    };
    let words: Vec<_> =
        ["type", KEY, "value", "from", "to"].iter().filter_map(|field| request.get(field)).map(bare).collect();
    Some(told!("`{}` of term {term}", "任期 {term} 的 `{}`", words.join(" ")))
}
