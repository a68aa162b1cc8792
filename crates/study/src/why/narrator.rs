//! What an explanation looks up about the events of a run.

use super::held_back::HeldBack;
use super::text::shortened;
use crate::performance::requests::tag;
use netsplit_protocols::about::{REFUSALS, UNKNOWN};
use netsplit_protocols::script::internal::{Flow, flow, running_design};
use netsplit_run::internal::Capabilities;
use netsplit_run::internal::held::main_source;
use netsplit_run::program::internal::{EventCode, code_of};
use netsplit_run::program::internal::{Loss, loss_in};
use netsplit_run::script::Design;
use netsplit_run::{OpNow, Recorded, Session, program};
use netsplit_sim::trace::{EventRow, Fate, FaultRow, MessageRow, What};
use netsplit_sim::{EventId, InterventionKind, MsgId, MsgName, NodeId, Shape};
use std::cell::OnceCell;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::sync::Arc;

/// A bundler can put a whole program into one line.
const LONGEST_LINE: usize = 160;

/// Tells events of one run.
pub(super) struct Narrator<'a> {
    pub session: &'a dyn Session,
    pub history: Vec<OpNow>,
    /// The script, if the protocol is one.
    pub design: Option<Arc<Design>>,
    /// Whether the run is a program's test.
    pub is_test: bool,
    held_back: OnceCell<HeldBack>,
    /// The lines of the main file of a node in JavaScript, and the code of the events that are told.
    traced: OnceCell<(Vec<String>, BTreeMap<EventId, EventCode>)>,
}

impl<'a> Narrator<'a> {
    /// The cursor must be after the events that it tells.
    pub fn of(session: &'a dyn Session) -> Narrator<'a> {
        let design = if let Recorded::Run(recording) = session.recorded() { running_design(recording) } else { None };
        let is_test = Capabilities::of(session.scenario()).is_maelstrom_test;
        Narrator {
            session,
            history: session.history(),
            design,
            is_test,
            held_back: OnceCell::new(),
            traced: OnceCell::new(),
        }
    }

    /// Replays nodes in JavaScript, to find the code of these events. Only the first call counts.
    pub fn trace_code(&self, events: &[EventId]) {
        if let (Some(source), Recorded::Run(recording)) =
            (main_source(self.session.scenario()), self.session.recorded())
        {
            let lines = source.lines().map(|line| shortened(line.trim(), LONGEST_LINE));
            self.traced.get_or_init(|| (lines.collect(), code_of(recording, events)));
        }
    }

    /// The JavaScript that ran in one of those events.
    pub fn code(&self, event: EventId) -> Option<&EventCode> {
        self.traced.get()?.1.get(&event)
    }

    /// A line of that JavaScript, with its number.
    pub fn source_line(&self, number: u32) -> Option<(u32, String)> {
        Some((number, self.traced.get()?.0.get(number.checked_sub(1)? as usize)?.clone()))
    }

    /// Whether the protocol is written in Rust. Then it has sentences for its rules, and few readers know its variables.
    pub fn is_built_in(&self) -> bool {
        self.design.is_none() && !self.is_test
    }

    pub fn row(&self, event: EventId) -> Option<&'a EventRow> {
        self.session.trace().event(event)
    }

    pub fn node(&self, event: EventId) -> Option<NodeId> {
        self.row(event)?.somewhere()
    }

    /// Whether a node runs for the first time. A program does so one event after its node has started.
    pub fn is_start(&self, event: EventId) -> bool {
        self.row(event).is_some_and(|row| row.what == What::Boot || self.is_test && row.what == What::Timer("begin"))
    }

    /// The message that an event receives.
    pub fn mail_of(&self, event: EventId) -> Option<&'a MessageRow> {
        if let What::Deliver(id) = self.row(event)?.what { self.session.trace().message(id) } else { None }
    }

    /// The fault or repair that an event is.
    pub fn fault(&self, event: EventId) -> Option<&'a FaultRow> {
        let What::Fault(index) = self.row(event)?.what else { return None };
        self.session.trace().faults().get(index as usize).filter(|it| it.kind != InterventionKind::Invoke)
    }

    /// The crash that a restart ends.
    pub fn crash_before(&self, event: EventId) -> Option<EventId> {
        use InterventionKind::{Crash, Restart, Wipe};
        let restart = self.fault(event).filter(|it| it.kind == Restart)?;
        let mut own =
            self.session.trace().faults().iter().filter(|it| it.event < event && it.aim.nodes == restart.aim.nodes);
        own.rfind(|it| matches!(it.kind, Crash | Wipe | Restart)).filter(|it| it.kind != Restart).map(|it| it.event)
    }

    /// What a crash has kept a program's handler from doing. The event is that handler, or the crash.
    pub fn interruption(&self, event: EventId) -> Option<&'a Loss> {
        let Recorded::Run(run) = self.session.recorded() else { return None };
        let node = self.node(event).filter(|_| self.is_test)?;
        for later in (event.0..self.session.trace().len()).map(EventId) {
            if self.node(later) != Some(node) {
                continue;
            }
            if let Some(loss) = loss_in(run, later) {
                return Some(loss);
            }
            if later > event && self.fault(later).is_none() {
                break;
            }
        }
        None
    }

    /// The event itself; for the end of a write, the event that wrote.
    pub fn handler(&self, event: EventId) -> EventId {
        self.row(event).filter(|row| row.what == What::Durable).map_or(event, |row| row.cause)
    }

    fn held_back(&self) -> &HeldBack {
        self.held_back.get_or_init(|| HeldBack::of(self.session))
    }

    /// The event whose handler sent a message.
    pub fn sender(&self, mail: &MessageRow) -> EventId {
        self.held_back().messages.get(&MsgName { copy: 0, ..mail.name }).copied().unwrap_or(self.handler(mail.cause))
    }

    /// The event that sent the request whose reply an event receives, if that was answered at once.
    pub fn caller(&self, event: EventId) -> Option<EventId> {
        let reply = self.mail_of(event).filter(|it| it.tag.shape == Shape::Reply)?;
        self.mail_of(reply.cause).map(|call| self.sender(call))
    }

    /// An event, and the end of the write that its messages waited for.
    pub fn with_write(&self, event: EventId) -> impl Iterator<Item = EventId> + use<> {
        std::iter::once(event).chain(self.held_back().releases.get(&event).copied())
    }

    /// The messages that an event's handler sent.
    pub fn sent_by(&self, event: EventId) -> impl Iterator<Item = (MsgId, &'a MessageRow)> {
        let all = self.with_write(event).flat_map(|event| self.session.trace().sent_by(event));
        all.filter(move |(_, mail)| self.sender(mail) == event && !self.is_unsent(mail))
    }

    /// Whether a kill has taken a message back. The trace has it as lost at once.
    pub fn is_unsent(&self, mail: &MessageRow) -> bool {
        mail.fate == Fate::Lost
            && mail.ends == mail.sent
            && self.interruption(mail.cause).is_some_and(|it| !it.unsent.is_empty())
    }

    /// What an event of a script read and did.
    pub fn flow(&self, event: EventId) -> Option<Flow> {
        Some(flow(
            self.design.as_ref()?,
            &self.session.scenario().bugs,
            &self.session.trace().path_of(event).collect::<Vec<_>>(),
        ))
    }

    pub fn invoked(&self, event: EventId) -> Option<&OpNow> {
        let place = self.history.binary_search_by_key(&event, |op| op.invoked.0).ok()?;
        self.history.get(place)
    }

    pub fn answered(&self, event: EventId) -> Option<&OpNow> {
        self.history.iter().find(|op| op.answer.as_ref().is_some_and(|it| it.0 == event))
    }

    /// The event that tells of a request. In a test, that is its arrival at the node.
    pub fn asked_at(&self, op: &OpNow) -> EventId {
        match self.session.trace().sent_by(op.invoked.0).next().map(|(_, mail)| mail.fate) {
            Some(Fate::Delivered(arrival)) if self.is_test => arrival,
            _ => op.invoked.0,
        }
    }

    /// The arrival of the last call of a test's request that takes several, as a poll with its commit does.
    pub fn last_call(&self, op: &OpNow) -> Option<EventId> {
        let before = self.row(op.answer.as_ref()?.0)?.before.some().filter(|it| self.is_test && *it > op.invoked.0)?;
        if let Fate::Delivered(arrival) = self.sent_by(before).next()?.1.fate { Some(arrival) } else { None }
    }

    /// The event that tells of its answer, or of the request if there is none. In a test, that is the node's.
    pub fn answered_at(&self, op: &OpNow) -> EventId {
        let sent = |event| match self.is_test {
            // A poll takes several calls, and the first has its messages.
            true => {
                let own = std::iter::successors(Some(event), |it| self.row(*it)?.before.some());
                let replies = own.take_while(|it| *it > op.invoked.0).filter_map(|it| self.mail_of(it));
                let reply = replies.filter(|it| it.tag.name == "poll_ok").last();
                reply.or(self.mail_of(event)).map(|mail| self.sender(mail))
            }
            false => Some(self.held_back().answers.get(&op.id).copied().unwrap_or(event)),
        };
        op.answer.as_ref().and_then(|it| sent(it.0)).unwrap_or_else(|| self.asked_at(op))
    }

    pub fn is_client(&self, node: NodeId) -> bool {
        part(self.session, node) == program::CLIENT
    }

    /// Whether a node is one of Maelstrom's services.
    pub fn is_service(&self, node: NodeId) -> bool {
        self.is_test && ![program::CLIENT, program::NODE, ""].contains(&part(self.session, node))
    }
}

/// The name of a node's part, such as `client`.
pub(super) fn part(session: &dyn Session, node: NodeId) -> &'static str {
    session.parts().get(node.index()).and_then(|part| session.about().parts.get(*part)).map_or("", |part| part.name)
}

/// How a request has ended: less is refused, equal is open or unknown, and greater is served.
pub(super) fn success(op: &OpNow) -> Ordering {
    match op.answer.as_ref().map(|(.., said)| tag(said)) {
        None | Some(UNKNOWN) => Ordering::Equal,
        Some(said) if REFUSALS.contains(&said) => Ordering::Less,
        Some(_) => Ordering::Greater,
    }
}

/// Whether a message never arrives.
pub(super) fn is_lost(mail: &MessageRow) -> bool {
    matches!(mail.fate, Fate::Lost | Fate::Doomed | Fate::NobodyThere)
}
