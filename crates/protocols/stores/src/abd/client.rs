//! The client: reads and writes registers, one operation at a time, each in two phases.

use super::{Abd, Bug, Line, Msg, Op, Register, Ret, Settings, Tag, Text, Timer, View, reasons};
use netsplit_common::narration::causes;
use netsplit_sim::card::Card;
use netsplit_sim::ordered::Set;
use netsplit_sim::{Bilingual, Cx, Face, Fixed, Level, NodeId, OpId, Process, Prominence, Span, Time, told};
use serde::Serialize;
use std::collections::VecDeque;
use std::sync::Arc;

/// What a client has on its disk before it uses it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ClientDisk {
    /// The highest number it has ever written with. A write that a crash cut short may have left its tag with a few
    /// servers, where the next query need not find it.
    pub used: u64,
}

/// A client. A crash leaves none of its operations.
#[derive(Clone, Hash, Debug, Serialize)]
pub struct Client {
    #[serde(skip)]
    settings: Fixed<Settings>,
    #[serde(skip)]
    disk: ClientDisk,
    /// The operation it works on.
    work: Option<Work>,
    /// Operations that wait for their turn.
    queue: VecDeque<Work>,
    /// The operation that ended last.
    ended: Option<Ended>,
}

/// An operation under way.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Work {
    /// Which.
    pub id: OpId,
    /// The key.
    pub key: Text,
    /// What it is to do.
    pub kind: Kind,
    /// How far it is.
    pub phase: Phase,
    /// The newest that was found; from the update on, what the servers are to take.
    pub register: Register,
    /// Who has answered in this phase.
    pub answered: Set<NodeId>,
}

/// What an operation does.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Kind {
    /// It reads.
    Read,
    /// It writes this; nothing in a delete.
    Write(Option<Text>),
}

/// The phases of an operation.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Phase {
    /// What is the newest?
    Query,
    /// Take this.
    Update,
}

/// An operation that has ended, for those who judge the run.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Ended {
    /// Which.
    pub id: OpId,
    /// The key.
    pub key: Text,
    /// Whether it read.
    pub read: bool,
    /// What it read or wrote.
    pub register: Register,
}

impl Process<Abd> for Client {
    type Config = Settings;
    type Disk = ClientDisk;

    fn boot(settings: &Arc<Settings>, mut disk: ClientDisk, cx: &mut Cx<Abd>) -> Client {
        if disk.used > 0 {
            cx.line(Line::ClientRecovers);
        }
        if settings.broken(Bug::TagNotDurable) {
            disk.used = 0;
        }
        Client { settings: Fixed::new(settings), disk, work: None, queue: VecDeque::new(), ended: None }
    }

    fn disk(&self) -> &ClientDisk {
        &self.disk
    }

    fn on_op(&mut self, id: OpId, op: Op, cx: &mut Cx<Abd>) {
        let (key, kind) = match op {
            Op::Get { key } => (key, Kind::Read),
            Op::Put { key, value } => (key, Kind::Write(Some(value))),
            Op::Delete { key } => (key, Kind::Write(None)),
            Op::Cas { .. } => {
                cx.line(Line::NoCompareAndSet);
                return cx.reply(id, Ret::Unsupported);
            }
            Op::Keys {} => return cx.reply(id, Ret::Unsupported),
        };
        self.queue.push_back(Work::new(id, key, kind));
        self.next(cx);
    }

    fn on_msg(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<Abd>) {
        match msg {
            Msg::Have { id, register } if self.awaits(id, Phase::Query) => self.on_have(from, register, cx),
            Msg::Ack { id } if self.awaits(id, Phase::Update) => self.on_ack(from, cx),
            _ => cx.ignores(causes::too_late),
        }
    }

    fn on_timer(&mut self, Timer::Retry: Timer, cx: &mut Cx<Abd>) {
        cx.line(Line::AskAgain);
        self.ask(cx);
    }

    fn view(&self) -> View<'_> {
        View::Client(self)
    }

    fn card(&self, _me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        Some(super::card::client(Some(self)))
    }

    fn disk_card(_settings: &Settings, _disk: &ClientDisk) -> Option<Card> {
        Some(super::card::client(None))
    }

    fn face(&self) -> Face {
        let Some(work) = &self.work else {
            return Face { role: "client", prominence: Prominence::Outside, ..Face::default() };
        };
        let phase = match (work.phase, &work.kind) {
            (Phase::Query, _) => "QUERY",
            (Phase::Update, Kind::Write(_)) => "WRITE",
            (Phase::Update, Kind::Read) => "BACK",
        };
        let (have, need) = (work.answered.len(), self.settings.enough());
        let asked = self.asked(work);
        Face {
            role: "asking",
            prominence: Prominence::Striving,
            badge: Some(phase),
            headline: Some(("tag", work.register.tag.number)),
            levels: vec![Level { tone: work.register.tag.number, value: have as u64, of: need as u64 }],
            ring: Some("retry"),
            ..Face::default()
        }
        .noting(Some(told!(
            [asked],
            "{asked}: {have} of {need} answers",
            "{asked}：已有 {have}/{need} 个响应"
        )))
    }
}

impl Work {
    fn new(id: OpId, key: Text, kind: Kind) -> Work {
        Work { id, key, kind, phase: Phase::Query, register: Register::default(), answered: Set::new() }
    }
}

impl Client {
    /// Takes up the next operation, if none is under way.
    fn next(&mut self, cx: &mut Cx<Abd>) {
        if self.work.is_some() {
            return;
        }
        let Some(work) = self.queue.pop_front() else { return };
        let skips = work.kind != Kind::Read && self.settings.broken(Bug::NoQueryBeforeWrite);
        self.work = Some(work);
        if skips {
            return self.found(cx);
        }
        cx.line(Line::Query);
        self.ask(cx);
    }

    /// One more server tells what it has.
    fn on_have(&mut self, from: NodeId, register: Register, cx: &mut Cx<Abd>) {
        let enough = self.settings.enough();
        let Some(work) = &mut self.work else { return };
        work.answered.insert(from);
        let next = if work.kind == Kind::Read { Line::WriteBack } else { Line::ChooseTag };
        cx.does(next, || reasons::counts_answer(from, work.answered.len(), enough));
        if register.tag > work.register.tag {
            work.register = register;
        }
        if work.answered.len() >= enough {
            self.found(cx);
        }
    }

    /// The query is over: have a majority take what was found, or what is to be written under a higher tag.
    fn found(&mut self, cx: &mut Cx<Abd>) {
        let Some(work) = &mut self.work else { return };
        if let Kind::Write(value) = &work.kind {
            cx.line(Line::ChooseTag);
            let number = work.register.tag.number.max(self.disk.used).saturating_add(1);
            self.disk.used = number;
            work.register = Register { tag: Tag { number, writer: Some(cx.me) }, value: value.clone() };
        } else if self.settings.broken(Bug::NoWriteBack) {
            return self.end(cx);
        } else {
            cx.line(Line::WriteBack);
        }
        work.phase = Phase::Update;
        work.answered.clear();
        self.ask(cx);
    }

    /// One more server has what it was to take.
    fn on_ack(&mut self, from: NodeId, cx: &mut Cx<Abd>) {
        let enough = self.settings.enough();
        let Some(work) = &mut self.work else { return };
        work.answered.insert(from);
        let next = if work.kind == Kind::Read { Line::EndRead } else { Line::EndWrite };
        cx.does(next, || reasons::counts_answer(from, work.answered.len(), enough));
        if work.answered.len() >= enough {
            self.end(cx);
        }
    }

    fn end(&mut self, cx: &mut Cx<Abd>) {
        let Some(Work { id, key, kind, register, .. }) = self.work.take() else { return };
        cx.cancel_timer(Timer::Retry);
        let read = kind == Kind::Read;
        if read {
            cx.line(Line::EndRead);
            cx.reply(id, register.value.clone().map_or(Ret::Absent, Ret::Value));
        } else {
            cx.line(Line::EndWrite);
            cx.reply(id, Ret::Ok);
        }
        self.ended = Some(Ended { id, key, read, register });
        self.next(cx);
    }

    /// Asks the servers that have not answered.
    fn ask(&self, cx: &mut Cx<Abd>) {
        let Some(Work { id, key, phase, register, answered, .. }) = &self.work else { return };
        for server in self.settings.servers.iter().filter(|server| !answered.contains(server)) {
            let (id, key) = (*id, key.clone());
            cx.send(
                *server,
                match phase {
                    Phase::Query => Msg::Query { id, key },
                    Phase::Update => Msg::Update { id, key, register: register.clone() },
                },
            );
        }
        cx.set_timer(Timer::Retry, self.settings.config.retry..self.settings.config.retry);
    }

    fn awaits(&self, id: OpId, phase: Phase) -> bool {
        self.work.as_ref().is_some_and(|work| work.id == id && work.phase == phase)
    }

    fn asked(&self, work: &Work) -> Bilingual {
        let Work { key, kind, .. } = work;
        let more = if self.queue.is_empty() {
            Bilingual::default()
        } else {
            told!(" (and {} more)", "（另有 {} 个）", self.queue.len())
        };
        match kind {
            Kind::Read => told!([more], "get {key}{more}", "get {key}{more}"),
            Kind::Write(Some(value)) => told!([more], "put {key}={value}{more}", "put {key}={value}{more}"),
            Kind::Write(None) => told!([more], "delete {key}{more}", "delete {key}{more}"),
        }
    }

    /// The operation it works on.
    pub fn work(&self) -> Option<&Work> {
        self.work.as_ref()
    }
    /// Operations that wait for their turn.
    pub(crate) fn waiting(&self) -> impl DoubleEndedIterator<Item = OpId> {
        self.queue.iter().map(|work| work.id)
    }
    /// The operation that ended last.
    pub(crate) fn ended(&self) -> Option<&Ended> {
        self.ended.as_ref()
    }
    /// What it knows from the start.
    pub(crate) fn settings(&self) -> &Settings {
        &self.settings
    }
}
