//! Gathers acts under labels, and numbers those. A broadcast has one label, and so have equal answers to one node.

use super::Ordered;
use netsplit_analysis::picture::{self, Act, Request, WAITS_AT};
use netsplit_protocols::picture::Progress;
use netsplit_run::Session;
use netsplit_sim::card::Content;
use netsplit_sim::trace::{Fate, MessageRow, What};
use netsplit_sim::{EventId, InterventionKind, MsgId, MsgName, NodeId, Time};
use netsplit_text::SharedSort;

/// Of more acts, only the latest are drawn.
const MOST_ACTS: usize = 64;
/// The same for labels.
const MOST_LABELS: usize = 12;
/// With more labels than this, an act that is repeated later is only counted.
const FEW: usize = 6;
/// The whole way of a message, as [`Progress::InFlight`] counts it.
const WAY: u64 = 1_000;

/// Acts that share a label.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Labelled {
    /// Its place in the order, from 1. Nothing if all acts happen together.
    pub number: Option<usize>,
    /// How often it has happened at one node, or on one link.
    pub times: usize,
    /// What it is.
    pub what: Acts,
    /// When the first of them is told.
    at: Time,
}

/// What a label stands for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Acts {
    /// Messages that say the same, from one sender or to one receiver. Either all are lost, or none.
    Messages(Vec<Message>, Said),
    /// An event, with its node unless it happens to the network.
    Mark(EventId, Option<NodeId>, Mark),
}

/// A message of a subject.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Message {
    /// Its number.
    pub id: MsgId,
    /// Its row of the trace.
    pub row: MessageRow,
    /// How far it has come at the text.
    pub progress: Progress,
}

/// What a message says.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Said {
    /// What it carries.
    pub content: Content,
    /// Whether a liar has sent it, or it was damaged on its way.
    pub is_lie: bool,
    /// What it would have carried otherwise.
    pub truth: Option<Content>,
}

/// An event that is no arrival.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Mark {
    /// The timer with this name runs out.
    Timeout(&'static str),
    /// A node gets a request from outside.
    Request(Request),
    /// Any other intervention.
    Fault(InterventionKind),
}

impl Labelled {
    /// Its messages.
    pub fn messages(&self) -> &[Message] {
        if let Acts::Messages(messages, _) = &self.what { messages } else { &[] }
    }
    /// The node of its mark.
    pub fn node(&self) -> Option<NodeId> {
        if let Acts::Mark(_, node, _) = self.what { node } else { None }
    }
    /// Its acts.
    pub fn acts(&self) -> Vec<Act> {
        match &self.what {
            Acts::Messages(messages, _) => messages.iter().map(|it| Act::Message(it.id)).collect(),
            Acts::Mark(event, ..) => vec![Act::Event(*event)],
        }
    }

    /// Takes in a label of one act, if it can stand for that, too. Only if it `counts`, it takes in a repetition.
    fn absorb(&mut self, other: &Labelled, counts: bool) -> bool {
        match (&mut self.what, &other.what) {
            (Acts::Mark(event, node, mark), Acts::Mark(later, other_node, other_mark)) => {
                let repeats = counts && node == other_node && mark == other_mark;
                if repeats {
                    (*event, self.times) = (*later, self.times + 1);
                }
                repeats
            }
            (Acts::Messages(messages, said), Acts::Messages(others, other_said)) => {
                let new = others[0];
                let is_alike = said == other_said
                    && messages[0].row.tag == new.row.tag
                    && (messages[0].progress == Progress::Lost) == (new.progress == Progress::Lost);
                let has_sender = |it: &Message| it.row.name.from == new.row.name.from;
                let has_receiver = |it: &Message| it.row.name.to == new.row.name.to;
                let repeats = messages.iter().filter(|it| has_sender(it) && has_receiver(it)).count();
                let shares_an_end = messages.iter().all(has_sender) || messages.iter().all(has_receiver);
                let fits = is_alike && shares_an_end && (counts || repeats == 0);
                if fits {
                    messages.push(new);
                    self.times = self.times.max(repeats + 1);
                }
                fits
            }
            _ => false,
        }
    }

    /// Whether it shares its number with the label before. An arrow without a label of its own is known by its number.
    fn goes_with(&self, before: &Labelled) -> bool {
        let is_same_kind = match (&self.what, &before.what) {
            (Acts::Mark(.., mark), Acts::Mark(.., other)) => mark == other,
            (Acts::Messages(messages, said), Acts::Messages(others, other_said)) => {
                let has_other_sender =
                    |it: &Message| others.iter().all(|other| other.row.name.from != it.row.name.from);
                let are_broadcasts =
                    is_of_one_event(messages) && is_of_one_event(others) && has_other_sender(&messages[0]);
                let is_clear = said == other_said || messages.len() + others.len() == 2 || are_broadcasts;
                let answers = messages.iter().any(|it| it.row.sent > others[0].row.sent);
                messages[0].row.tag == others[0].row.tag && is_clear && !answers
            }
            _ => false,
        };
        is_same_kind && self.at == before.at
    }
}

fn is_of_one_event(messages: &[Message]) -> bool {
    messages.iter().all(|it| it.row.cause == messages[0].row.cause)
}

pub(super) fn gather(mut acts: Vec<Ordered>, session: &dyn Session) -> Vec<Labelled> {
    // A message that is named twice keeps its earlier place.
    acts.shared_sort_by_key(|(order, act)| (*act, *order));
    acts.dedup_by_key(|(_, act)| *act);
    acts.shared_sort();
    let latest = &acts[acts.len().saturating_sub(MOST_ACTS)..];
    let singles: Vec<Labelled> = latest.iter().filter_map(|((event, _), act)| single(*event, *act, session)).collect();
    let mut labels = merged(&singles, false);
    if labels.len() > FEW {
        labels = merged(&singles, true);
    }
    labels.drain(..labels.len().saturating_sub(MOST_LABELS));
    let mut number = 0;
    for place in 0..labels.len() {
        number += usize::from(place == 0 || !labels[place].goes_with(&labels[place - 1]));
        labels[place].number = Some(number);
    }
    if number == 1 {
        labels.iter_mut().for_each(|label| label.number = None);
    }
    labels
}

/// Unless it `counts_all`, a repetition is counted only if nothing comes between, and no message moves before a mark.
fn merged(singles: &[Labelled], counts_all: bool) -> Vec<Labelled> {
    let mut labels: Vec<Labelled> = Vec::new();
    for single in singles {
        let latest_mark = labels.iter().rposition(|it| it.messages().is_empty()).filter(|_| !counts_all);
        let mut latest_first = labels[latest_mark.unwrap_or(0)..].iter_mut().rev().enumerate();
        if !latest_first.any(|(back, label)| label.absorb(single, counts_all || back == 0)) {
            labels.push(single.clone());
        }
    }
    labels
}

/// The label of one act that is told at an event. A message of a node to itself has no way to draw.
fn single(told_at: EventId, act: Act, session: &dyn Session) -> Option<Labelled> {
    let trace = session.trace();
    let what = match act {
        Act::Message(id) => {
            let row = *trace.message(id).filter(|row| row.name.from != row.name.to)?;
            Acts::Messages(vec![Message { id, row, progress: progress(&row, session) }], said(id, &row, session))
        }
        Act::Event(event) => {
            let row = trace.event(event)?;
            let mark = match row.what {
                What::Timer(name) => Mark::Timeout(name),
                What::Fault(index) => match trace.faults().get(index as usize)?.kind {
                    InterventionKind::Invoke => Mark::Request(picture::request_of(session, event)?),
                    kind => Mark::Fault(kind),
                },
                What::Boot | What::Deliver(_) | What::Durable => return None,
            };
            Acts::Mark(event, row.somewhere(), mark)
        }
    };
    Some(Labelled { number: None, times: 1, what, at: trace.event(told_at)?.at })
}

/// The trace may know more than the cursor. A loss that lies ahead shows only on a cut link, where anybody can foresee it.
fn progress(row: &MessageRow, session: &dyn Session) -> Progress {
    let cursor = session.cursor();
    let is_over = row.ends <= cursor.time;
    match row.fate {
        Fate::Delivered(event) if event.0 < cursor.events => Progress::Arrived,
        Fate::Lost | Fate::Doomed if is_over || session.network().severed(row.name.from, row.name.to) => Progress::Lost,
        Fate::NobodyThere if is_over => Progress::Lost,
        _ if session.trace().is_by_hand(cursor.events) => Progress::InFlight(WAITS_AT),
        _ => {
            let (gone, whole) = (cursor.time.since(row.sent).0, row.ends.since(row.sent).0);
            Progress::InFlight(gone.saturating_mul(WAY).checked_div(whole).unwrap_or(0).min(WAY))
        }
    }
}

fn said(id: MsgId, row: &MessageRow, session: &dyn Session) -> Said {
    let trace = session.trace();
    // What a damaged message has become is not recorded.
    if trace.damage(row.name).is_some_and(|event| event.0 < session.cursor().events) {
        return Said { is_lie: true, truth: picture::truth(session, id), ..Said::default() };
    }
    // Only the original of a copy was sent by a process.
    let original = MsgName { copy: 0, ..row.name };
    let (id, row) = trace.messages_in(0..id.0 + 1).rfind(|(_, it)| it.name == original).unwrap_or((id, row));
    let mut said = Said { is_lie: trace.is_lie(id), ..Said::default() };
    picture::sent(session, row.cause.0..row.cause.0 + 1, &mut |sent, content| {
        if sent == id {
            said.content = content;
        }
    });
    if said.is_lie {
        said.truth = picture::truth(session, id);
    }
    said
}
