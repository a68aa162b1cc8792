//! Reads the recording of real processes that `netsplit test` writes. No other part of a story knows its lines.
//!
//! A log is sorted by Lamport time, but a stale read is stale only in real time. So the record has the order of the file,
//! and its own numbers for events and messages.

use super::maelstrom::{hide_clients, pair_replies, set_values};
use crate::why::record::request::{Outcome, Request};
use crate::why::record::{Event, Fault, Input, Message, Record};
use netsplit_run::program::maelstrom::as_received;
use netsplit_run::{Recorded, Session};
use netsplit_sim::InterventionKind::{self, Crash, Cut, Heal, Partition, Pause, Restart, Resume};
use netsplit_sim::trace::Fate;
use netsplit_sim::{Bilingual, EventId, MsgId, NodeId, Span, Time, told};
use serde_json::Value;
use std::collections::{BTreeMap, VecDeque};

/// Two events of a node can be one step if no more time lies between them.
const AT_ONCE: Span = Span::millis(5);
/// A line is cut at 4,000 characters. So many bytes of a body are the same in all its lines.
const UNCUT: usize = 3_900;

#[derive(Default)]
pub(in crate::why) struct Recording {
    pub record: Record,
    /// The log's number of each event.
    pub events: Vec<EventId>,
    /// The log's number of the event that sent each message.
    pub sends: Vec<EventId>,
    /// The invocations of the operations that show the failure. Older recordings do not say.
    pub guilty: Vec<EventId>,
    /// The event in which the test gives up on a node.
    pub stop: Option<EventId>,
}

/// The sender, the receiver and the beginning of the body.
type Envelope<'a> = (NodeId, NodeId, &'a [u8]);

struct Reader<'a> {
    session: &'a dyn Session,
    read: Recording,
    /// The event that is being read, and its host.
    event: EventId,
    host: NodeId,
    /// The latest such message, and those in flight.
    sent: BTreeMap<Envelope<'a>, (MsgId, VecDeque<MsgId>)>,
    /// By client: the index of its request, and the `msg_id` that it waits for.
    open: BTreeMap<NodeId, (usize, Value)>,
    /// By the number of an operation in the history.
    invocations: BTreeMap<u64, EventId>,
}

/// Nothing if the log does not say what its failure is about.
pub(in crate::why) fn read(session: &dyn Session) -> Option<Recording> {
    let Recorded::Log(log) = session.recorded() else { return None };
    let mut lines = BTreeMap::new();
    for (logged, row) in session.trace().events() {
        let fields = log.sight(logged.0 + 1, row.at).volatile(row.node)?;
        let (seconds, micros) = fields["time"].as_str()?.strip_suffix('s')?.split_once('.')?;
        let at = Time(format!("{seconds}{micros:0<9}").parse().ok()?);
        lines.insert(fields["line"].as_u64()?, (logged, row.node, at));
    }
    let (read, sent, open, invocations) = Default::default();
    let mut reader = Reader { session, read, event: EventId(0), host: NodeId(0), sent, open, invocations };
    for (node, name) in (0..).map(NodeId).zip(session.names()) {
        reader.read.record.names.push(name.clone());
        reader.read.record.variables.push(BTreeMap::new());
        if name.starts_with('c') {
            reader.read.record.clients.push(node);
        }
    }
    for (logged, host, at) in lines.into_values() {
        reader.host = host;
        reader.read.events.push(logged);
        reader.read.record.events.push(Event { at, node: Some(host), ..Event::default() });
        let input = reader.line(session.said(logged)?).unwrap_or(Input::Outside);
        reader.read.record.events[reader.event.index()].input = input;
        reader.event.0 += 1;
    }
    let mut read = reader.read;
    pair_replies(&mut read.record);
    join_sends(&mut read.record);
    hide_clients(&mut read.record);
    (read.stop.is_some() || !read.guilty.is_empty()).then_some(read)
}

/// Why a recorded test has failed, if this is the event of its verdict.
pub(in crate::why) fn reason(session: &dyn Session, event: EventId) -> Option<&str> {
    session.said(event)?.strip_prefix("verdict: fails: ")
}

/// The fault or repair that an event of a recording is.
pub fn recorded_fault(session: &dyn Session, event: EventId) -> Option<InterventionKind> {
    Some(fault_line("", session.said(event)?)?.0)
}

/// A fault's kind, the names in its line, and its words.
fn fault_line<'a>(node: &str, line: &'a str) -> Option<(InterventionKind, &'a str, Bilingual)> {
    if let Some(from) = line.strip_prefix("partition: does not hear ") {
        return Some((Cut, from, told!("the link {from} → {node} is cut", "链路 {from} → {node} 被切断")));
    }
    if let Some(sides) = line.strip_prefix("partition: ") {
        return Some((Partition, sides, told!("the network is partitioned into {sides}", "网络分区为 {sides}")));
    }
    match line {
        "the partition ends" => Some((Heal, "", told!("the partition is lifted", "网络分区被解除"))),
        "is killed" => Some((Crash, "", told!("{node} crashes", "{node} 崩溃"))),
        "starts again" => Some((Restart, "", told!("{node} restarts", "{node} 重启"))),
        "is paused" => Some((Pause, "", told!("{node} is paused", "{node} 被暂停"))),
        "goes on" => Some((Resume, "", told!("{node} resumes", "{node} 继续运行"))),
        _ => None,
    }
}

impl<'a> Reader<'a> {
    /// Nothing for a line that can be no step.
    fn line(&mut self, line: &'a str) -> Option<Input> {
        let (head, body) = line.split_once(": ").unwrap_or((line, ""));
        match head.split(' ').collect::<Vec<_>>()[..] {
            ["sends", "to", to] => Some(self.send(self.node(to)?, body)),
            ["receives", "from", from] => self.receive(self.node(from)?, body),
            ["a", "message", "from", from, "to", to, "is", "lost", ref why @ ..] => {
                self.lose(self.node(from)?, self.node(to)?, why, body)
            }
            ["begins", "operation", number] => self.begin(number.parse().ok()?, body),
            ["evidence"] => self.evidence(&serde_json::from_str(body).ok()?),
            // A client's only other line ends its operation.
            _ if self.open.contains_key(&self.host) => {
                let (index, _) = self.open.remove(&self.host)?;
                self.read.record.requests[index].ended.get_or_insert(self.event);
                None
            }
            _ => self.fault(line),
        }
    }

    fn node(&self, name: &str) -> Option<NodeId> {
        Some(NodeId(self.session.names().iter().position(|known| known == name)? as u16))
    }

    fn send(&mut self, to: NodeId, body: &'a str) -> Input {
        let id = self.add_message(self.host, to, body, self.event);
        let record = &mut self.read.record;
        record.events[self.event.index()].sent.push(id);
        let (latest, in_flight) = self.sent.entry((self.host, to, beginning(body))).or_insert((id, VecDeque::new()));
        *latest = id;
        in_flight.push_back(id);
        if let Some((index, awaited)) = self.open.get_mut(&self.host) {
            *awaited = record[id].fields()["msg_id"].clone();
            record.requests[*index].ended = None;
            record.requests[*index].outcome = Outcome::Unknown;
        }
        Input::Unknown
    }

    /// A long body is cut in the recording, so its fields are unknown.
    fn add_message(&mut self, from: NodeId, to: NodeId, body: &str, sender: EventId) -> MsgId {
        let mut kind = Value::Null;
        let mut json = String::new();
        if let Ok(Value::Object(mut fields)) = serde_json::from_str(body) {
            kind = fields.remove("type").unwrap_or_default();
            json = Value::Object(fields).to_string();
        }
        self.read.sends.push(self.read.events[sender.index()]);
        self.read.record.messages.push(Message {
            from,
            to,
            kind: kind
                .as_str()
                .unwrap_or(if json.is_empty() { "(too long to record)" } else { "(no type)" })
                .to_owned(),
            json,
            description: None,
            sender: Some(sender),
            arrival: None,
            is_lost: false,
            lost_by: None,
            copy_of: None,
            reply_to: None,
            is_lie: false,
        });
        MsgId(self.read.sends.len() as u32 - 1)
    }

    /// The message that arrives or is lost now. Among equal ones the clocks decide, or else it is the oldest.
    fn take(&mut self, from: NodeId, to: NodeId, body: &'a str) -> Option<MsgId> {
        let (latest, in_flight) = self.sent.get_mut(&(from, to, beginning(body)))?;
        let here = Fate::Delivered(self.read.events[self.event.index()]);
        let trace = self.session.trace();
        let leads_here = |id: &MsgId| trace.sent_by(self.read.sends[id.index()]).any(|(_, edge)| edge.fate == here);
        if let Some(id) = in_flight.remove(in_flight.iter().position(leads_here).unwrap_or(0)) {
            return Some(id);
        }
        let original = *latest;
        let copy = self.add_message(from, to, body, self.read.record[original].sender?);
        self.read.record.messages[copy.index()].copy_of = Some(original);
        Some(copy)
    }

    fn receive(&mut self, from: NodeId, body: &'a str) -> Option<Input> {
        let id = self.take(from, self.host, body)?;
        let record = &mut self.read.record;
        let message = &mut record.messages[id.index()];
        message.arrival = Some(self.event);
        if let Some((index, awaited)) = self.open.get(&self.host)
            && (message.json.is_empty() || message.fields()["in_reply_to"] == *awaited)
        {
            let request = &mut record.requests[*index];
            request.ended = Some(self.event);
            request.reply = Some(id);
            request.answer_text.clone_from(&message.kind);
            if message.kind != "error" {
                request.outcome = Outcome::Served;
            }
        }
        Some(Input::Message(id))
    }

    fn lose(&mut self, from: NodeId, to: NodeId, why: &[&str], body: &'a str) -> Option<Input> {
        let id = self.take(from, to, body)?;
        let Record { messages, faults, .. } = &mut self.read.record;
        messages[id.index()].is_lost = true;
        messages[id.index()].lost_by = match why {
            ["(partition)"] => faults.iter().rposition(|fault| fault.severs(from, to)),
            ["(it", "is", "down)"] => faults.iter().rposition(|fault| fault.is_crash() && fault.nodes == [to]),
            _ => None,
        };
        None
    }

    fn begin(&mut self, number: u64, op: &str) -> Option<Input> {
        let op = serde_json::from_str(op).ok()?;
        let mut request = Request {
            invoked: self.event,
            ended: None,
            node: self.host,
            asked: self.event,
            answered: None,
            calls: Vec::new(),
            reply: None,
            text: as_received(&op),
            answer: Value::Null,
            answer_text: String::new(),
            outcome: Outcome::Unknown,
            keys: Vec::new(),
            writes: Vec::new(),
            is_final: false,
        };
        set_values(&mut request, &op);
        self.invocations.insert(number, self.event);
        self.open.insert(self.host, (self.read.record.requests.len(), Value::Null));
        self.read.record.requests.push(request);
        None
    }

    fn evidence(&mut self, evidence: &Value) -> Option<Input> {
        if let Some(name) = evidence["stopped"].as_str() {
            self.read.record.events[self.event.index()].node = Some(self.node(name)?);
            self.read.stop = Some(self.event);
            return Some(Input::Unknown);
        }
        for number in evidence["operations"].as_array()? {
            self.read.guilty.extend(self.invocations.get(&number.as_u64()?));
        }
        None
    }

    fn fault(&mut self, line: &str) -> Option<Input> {
        let (kind, names, text) = fault_line(self.read.record.name(self.host), line)?;
        let mut nodes = vec![self.host];
        let mut sides = Vec::new();
        match kind {
            // Every node has a line for these.
            Partition | Heal if self.host != NodeId(0) => return None,
            Partition => {
                sides.resize(self.session.names().len(), 0);
                for (side, group) in (0..u16::MAX).zip(names.split(" | ")) {
                    for name in group.split(' ') {
                        sides[self.node(name)?.index()] = side;
                    }
                }
            }
            Cut => nodes.insert(0, self.node(names)?),
            _ => {}
        }
        let record = &mut self.read.record;
        if matches!(kind, Partition | Heal | Cut) {
            record.events[self.event.index()].node = None;
        }
        let event = self.event;
        record.faults.push(Fault {
            event,
            kind,
            nodes,
            message: None,
            sides,
            is_unusual: false,
            is_move: false,
            puts_off_timer: false,
            text,
        });
        Some(Input::Fault(record.faults.len() - 1))
    }
}

fn beginning(body: &str) -> &[u8] {
    &body.as_bytes()[..body.len().min(UNCUT)]
}

/// Makes one step of a message and its immediate reply, and of equal messages to several nodes. Only a reply has a cause.
fn join_sends(record: &mut Record) {
    let mut latest = BTreeMap::new();
    for event in (0..record.events.len() as u32).map(EventId) {
        if record[event].input == Input::Outside || record.is_at_client(event) {
            continue;
        }
        // No step spans a fault.
        if record.fault(event).is_some() {
            latest.clear();
        }
        let before = latest.insert(record[event].node, event).map(|before| record.handler(before));
        let Some(message) = record[event].sent.first().map(|id| &record[*id]) else { continue };
        let cause = message.reply_to.and_then(|call| record[call].arrival_by(event));
        if let Some(before) = before {
            let is_alike = |other: &Message| {
                other.reply_to.is_none()
                    && other.to != message.to
                    && other.kind == message.kind
                    && other.json == message.json
            };
            let others = &record[before].sent;
            let is_multicast = cause.is_none() && !others.is_empty() && others.iter().all(|id| is_alike(&record[*id]));
            if (cause == Some(before) || is_multicast) && record[event].at.since(record[before].at) <= AT_ONCE {
                record.merge(event, before);
            }
        }
        record.events[event.index()].cause = cause;
    }
    for id in (0..record.messages.len() as u32).map(MsgId) {
        record.messages[id.index()].sender = record[record.original(id)].sender;
    }
}
