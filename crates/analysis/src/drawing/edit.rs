//! What each stroke does to the events of a drawing.

use super::schedule::schedule;
use super::{ArrowEnd, Cause, Drawing, DrawnEvent, MessageKey};
use netsplit_protocols::DiagramKind;
use netsplit_protocols::{FieldKind, OpForm};
use netsplit_run::drawing::{LONGEST_NAME, MOST_EVENTS, MOST_STEPS, Position, is_name};
use netsplit_run::{Refusal, Scenario, Tree, form};
use netsplit_sim::{Bilingual, Localise, NodeId, told};

/// Where a line begins or ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Anchor {
    /// On the event at this position.
    Event(Position),
    /// At this position if it is free, or else just before its event.
    Gap(Position),
}

impl Anchor {
    /// Its position.
    pub fn position(self) -> Position {
        let (Anchor::Event(at) | Anchor::Gap(at)) = self;
        at
    }
}

/// One stroke. An event that is put on a taken position goes before the event there.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DrawingEdit {
    /// Adds a local event, a broadcast or the start of a snapshot.
    Dot(Position),
    /// From a gap, adds a message. From an event, moves it. But a local event or a broadcast that is dragged to another lane
    /// stays, and its message arrives there. A local event at the end of a new message becomes its arrival.
    Line(Anchor, Anchor),
    /// Deletes an event's request, with all messages that follow from it.
    Delete(Position),
    /// Loses an event's message, or lets it arrive after all.
    Lose(Position),
    /// Names an event.
    Name(Position, String),
    /// Changes the amount or the text of an event's message.
    Payload(Position, String),
    /// Hides the numbers, or shows them.
    Exercise(bool),
    /// Deletes all events.
    Clear,
}

/// Why a stroke is refused.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
#[allow(missing_docs)] // The messages below say it.
pub enum DrawingError {
    Backwards,
    Overtakes { from: String, to: String },
    SameLane,
    FixedReceiver,
    NoEvent,
    NoMessage,
    BadText,
    BadAmount,
    Full,
    Refused(#[from] Refusal),
}

impl Localise for DrawingError {
    fn localise(&self) -> Bilingual {
        match self {
            DrawingError::Backwards => told!(
                "A message cannot arrive before it is sent. End the arrow at a later step.",
                "消息不能在发出之前到达。请把箭头画到更晚的位置。"
            ),
            DrawingError::Overtakes { from, to } => told!(
                "The channel from {from} to {to} is FIFO: its messages arrive in the order of sending, so their arrows cannot cross.",
                "从 {from} 到 {to} 的信道是 FIFO 的：消息按发送顺序到达，所以箭头不能交叉。"
            ),
            DrawingError::SameLane => told!("A message must end on another line.", "消息必须画到另一条线上。"),
            DrawingError::FixedReceiver => told!(
                "Every node gets its own copy of this message. Move its end along the same line.",
                "每个节点都会收到这条消息的一份。请沿同一条线移动它的终点。"
            ),
            DrawingError::NoEvent => told!("There is no such event here.", "这里没有这样的事件。"),
            DrawingError::NoMessage => {
                told!("Select the end of the message that is to be lost.", "请选择要丢失的消息的终点。")
            }
            DrawingError::BadText => {
                told!(
                    "Write one line of at most {LONGEST_NAME} characters.",
                    "请只写一行，最多 {LONGEST_NAME} 个字符。"
                )
            }
            DrawingError::BadAmount => told!("An amount is a whole number, such as 30.", "金额是非负整数，例如 30。"),
            DrawingError::Full => told!(
                "A drawing has room for {MOST_STEPS} steps and {MOST_EVENTS} events.",
                "一幅图最多容纳 {MOST_STEPS} 步、{MOST_EVENTS} 个事件。"
            ),
            DrawingError::Refused(refusal) => refusal.localise(),
        }
    }
}

impl Drawing {
    /// The scenario after a stroke, and the position of the event that it has placed, if any.
    ///
    /// # Errors
    /// No run has such a diagram.
    pub fn edited(mut self, edit: &DrawingEdit) -> Result<(Scenario, Option<Position>), DrawingError> {
        // A message needs an end before a stroke can move it or lose it.
        if self.arrows.iter().any(|arrow| arrow.end == ArrowEnd::InFlight) {
            self = Drawing::of(&self.completed()?).ok_or(DrawingError::Full)?;
        }
        let mut placed = None;
        match edit {
            DrawingEdit::Dot(at) => {
                placed = Some(self.insert(DrawnEvent::new(*at, self.new_request(self.notation.dot, at.node))));
            }
            DrawingEdit::Line(Anchor::Gap(from), to) => placed = Some(self.add_arrow(*from, *to, String::new())?),
            DrawingEdit::Line(Anchor::Event(from), to) => placed = Some(self.drag(*from, *to)?),
            DrawingEdit::Delete(at) => {
                let request = self.take(*at)?.request();
                self.events.retain(|event| event.request() != request);
            }
            DrawingEdit::Lose(at) => {
                let end = self.take(self.message(*at).ok_or(DrawingError::NoMessage)?.to)?;
                self.events.push(DrawnEvent { is_lost: !end.is_lost, ..end });
            }
            DrawingEdit::Name(at, name) => {
                let event = self.take(*at)?;
                self.events.push(DrawnEvent { name: checked(name)?, ..event });
            }
            DrawingEdit::Payload(at, text) => self.set_payload(*at, text)?,
            DrawingEdit::Exercise(is_on) => self.is_exercise = *is_on,
            DrawingEdit::Clear => self.events.clear(),
        }
        let fixed = match placed.and_then(|at| self.event(at)) {
            Some(DrawnEvent { cause: Cause::Arrival(key), .. }) => Some(*key),
            _ => None,
        };
        Ok((schedule(&self, fixed)?, placed))
    }

    /// The event at a position, or else the gap.
    pub fn anchor(&self, at: Position) -> Anchor {
        if self.event(at).is_some() { Anchor::Event(at) } else { Anchor::Gap(at) }
    }

    /// The scenario in which every message arrives or is lost, also those of a node that was added.
    ///
    /// # Errors
    /// They do not fit.
    pub fn completed(&self) -> Result<Scenario, DrawingError> {
        schedule(self, None)
    }

    /// The amount or the text of an event's message, if it has one.
    pub fn payload(&self, at: Position) -> Option<String> {
        match self.field(self.event(at)?.request(), self.payload_kind()?)? {
            Tree::Int(amount) => Some(amount.to_string()),
            Tree::Text(text) => Some(text.clone()),
            _ => None,
        }
    }

    fn payload_kind(&self) -> Option<FieldKind> {
        self.notation.arrow.fields.iter().map(|field| field.kind).find(|kind| *kind != FieldKind::Node)
    }

    fn set_payload(&mut self, at: Position, text: &str) -> Result<(), DrawingError> {
        let (event, kind) = self.event(at).zip(self.payload_kind()).ok_or(DrawingError::NoEvent)?;
        let value = match kind {
            FieldKind::Number => Tree::Int(text.trim().parse::<u32>().map_err(|_| DrawingError::BadAmount)?.into()),
            _ => Tree::Text(checked(text)?),
        };
        self.set_field(event.request(), kind, value);
        Ok(())
    }

    /// A field of a request, if that is an arrow's and has one of this kind.
    fn field(&self, request: usize, kind: FieldKind) -> Option<&Tree> {
        let field = self.notation.arrow.fields.iter().find(|field| field.kind == kind)?;
        for event in &self.events {
            if let Cause::Request(number, Tree::Map(op)) = &event.cause
                && *number == request
                && let Some(Tree::Map(fields)) = op.get(self.notation.arrow.name)
            {
                return fields.get(field.name);
            }
        }
        None
    }

    fn set_field(&mut self, request: usize, kind: FieldKind, value: Tree) {
        let Some(field) = self.notation.arrow.fields.iter().find(|field| field.kind == kind) else { return };
        for event in &mut self.events {
            if let Cause::Request(number, Tree::Map(op)) = &mut event.cause
                && *number == request
                && let Some(Tree::Map(fields)) = op.get_mut(self.notation.arrow.name)
            {
                fields.insert(field.name.to_owned(), value);
                return;
            }
        }
    }

    fn new_request(&self, form: &OpForm, receiver: NodeId) -> Cause {
        let used: Vec<String> = self.events.iter().filter_map(|event| self.payload(event.at)).collect();
        let mut texts = (1..=used.len() + 1).map(|number| format!("m{number}"));
        let mut values = Vec::new();
        for field in form.fields {
            values.push(match field.kind {
                FieldKind::Node => self.lane(receiver),
                FieldKind::Text => texts.find(|text| !used.contains(text)).unwrap_or_default(),
                _ => field.sample.to_owned(),
            });
        }
        let number = self.events.iter().map(|event| event.request() + 1).max().unwrap_or(0);
        Cause::Request(number, form::operation(form, &values))
    }

    fn add_arrow(&mut self, from: Position, end: Anchor, name: String) -> Result<Position, DrawingError> {
        let mut to = end.position();
        let is_joined = end == Anchor::Event(to) && self.is_local(to);
        let head_name = if is_joined { self.take(to)?.name } else { String::new() };
        if from.node == to.node {
            return Err(DrawingError::SameLane);
        }
        // The head moves with the events that make room for the tail. A message takes at least one step.
        if to.step == from.step || (to.step > from.step && self.event(from).is_some()) {
            to.step += 1;
        }
        let send = DrawnEvent { name, ..DrawnEvent::new(from, self.new_request(self.notation.arrow, to.node)) };
        let key = MessageKey { request: send.request(), from: from.node, to: to.node, nth: 0 };
        self.insert(send);
        Ok(self.insert(DrawnEvent { name: head_name, ..DrawnEvent::new(to, Cause::Arrival(key)) }))
    }

    fn drag(&mut self, from: Position, end: Anchor) -> Result<Position, DrawingError> {
        let to = end.position();
        let event = self.event(from).ok_or(DrawingError::NoEvent)?;
        let request = event.request();
        if from.node == to.node {
            return self.move_event(from, to);
        }
        if self.is_local(from) {
            let name = self.take(from)?.name;
            return self.add_arrow(from, end, name);
        }
        let has_one_receiver = self.field(request, FieldKind::Node).is_some();
        if !has_one_receiver {
            let copy = self.arrows.iter().find(|arrow| arrow.from == from && arrow.to.node == to.node);
            return self.move_event(copy.ok_or(DrawingError::FixedReceiver)?.to, to);
        }
        let arrow = self.arrows.iter().find(|arrow| !arrow.is_marker && [arrow.from, arrow.to].contains(&from));
        let arrow = arrow.ok_or(DrawingError::FixedReceiver)?.clone();
        let [sender, receiver] = [arrow.from, arrow.to].map(|at| if at == from { to.node } else { at.node });
        if sender == receiver {
            return Err(DrawingError::SameLane);
        }
        self.set_field(request, FieldKind::Node, Tree::Text(self.lane(receiver)));
        let head = self.take(arrow.to)?;
        let cause = Cause::Arrival(MessageKey { request, from: sender, to: receiver, nth: 0 });
        self.events.push(DrawnEvent { cause, ..head });
        self.move_event(from, to)
    }

    fn move_event(&mut self, from: Position, to: Position) -> Result<Position, DrawingError> {
        let event = self.take(from)?;
        Ok(self.insert(DrawnEvent { at: to, ..event }))
    }

    fn lane(&self, node: NodeId) -> String {
        self.lanes.get(node.index()).cloned().unwrap_or_default()
    }

    fn is_local(&self, at: Position) -> bool {
        let Some(DrawnEvent { cause: Cause::Request(_, Tree::Map(op)), .. }) = self.event(at) else { return false };
        self.notation.kind == DiagramKind::Clocks && op.contains_key(self.notation.dot.name)
    }

    fn take(&mut self, at: Position) -> Result<DrawnEvent, DrawingError> {
        let index = self.events.iter().position(|event| event.at == at).ok_or(DrawingError::NoEvent)?;
        Ok(self.events.remove(index))
    }

    /// If the position is taken, all lanes make room, so that every arrow still points forward.
    fn insert(&mut self, event: DrawnEvent) -> Position {
        let at = event.at;
        if self.event(at).is_some() {
            for later in self.events.iter_mut().filter(|other| other.at.step >= at.step) {
                later.at.step += 1;
            }
        }
        self.events.push(event);
        at
    }
}

fn checked(text: &str) -> Result<String, DrawingError> {
    if is_name(text.trim()) { Ok(text.trim().to_owned()) } else { Err(DrawingError::BadText) }
}
