//! Makes a scenario of a drawing's events.
//!
//! Only the protocol knows which messages an event sends, so it runs here, step by step. A message arrives, or is lost, where it
//! is drawn. If it is not drawn, as a new marker is not, or can no longer arrive there, it takes the next free position.

use super::{Cause, Drawing, DrawingError, DrawnEvent, MessageKey};
use netsplit_run::drawing::{Annotations, MOST_EVENTS, MOST_STEPS, Position, STEP};
use netsplit_run::{Refusal, Scenario, Session, Tree, open_unhashed};
use netsplit_sim::{Control, Intervention, Latency, Moment, MsgName, NodeId, Planned, Time};

struct Waiting<'a> {
    key: MessageKey,
    name: MsgName,
    sent: u32,
    drawn: Option<&'a DrawnEvent>,
}

impl Waiting<'_> {
    fn is_lost(&self) -> bool {
        self.drawn.is_some_and(|event| event.is_lost)
    }
}

struct Scheduler<'a> {
    drawing: &'a Drawing,
    /// The message that the person has just drawn. It arrives exactly there, or the edit is refused.
    fixed: Option<MessageKey>,
    is_fifo: bool,
    session: Box<dyn Session>,
    keys: Vec<MessageKey>,
    /// In the order of sending.
    waiting: Vec<Waiting<'a>>,
    timeline: Vec<Planned<Tree>>,
    names: Vec<(Position, String)>,
}

pub(super) fn schedule(drawing: &Drawing, fixed: Option<MessageKey>) -> Result<Scenario, DrawingError> {
    let by_hand = Planned { when: Moment::default(), what: Intervention::Control(Control::ByHand(true)) };
    let mut scenario = Scenario { timeline: vec![by_hand], expect: Vec::new(), ..drawing.scenario.clone() };
    scenario.link.latency = Latency::Constant(STEP);
    let mut scheduler = Scheduler {
        drawing,
        fixed,
        is_fifo: drawing.needs_fifo() || scenario.link.fifo,
        session: open_unhashed(scenario.clone()).map_err(Refusal::from)?,
        keys: Vec::new(),
        waiting: Vec::new(),
        timeline: Vec::new(),
        names: Vec::new(),
    };
    scheduler.run()?;
    scenario.until = scheduler.timeline.last().map_or(Time::ZERO, |last| last.when.at) + STEP;
    scenario.timeline.extend(scheduler.timeline);
    scenario.drawing = Annotations { names: scheduler.names, is_exercise: drawing.is_exercise };
    Ok(scenario)
}

impl Scheduler<'_> {
    fn run(&mut self) -> Result<(), DrawingError> {
        self.session.advance(Time::ZERO, u32::MAX);
        let mut step = 0;
        while step < self.drawing.last_step() || !self.waiting.is_empty() {
            step += 1;
            for lane in 0..self.drawing.lanes.len() as u16 {
                self.fill(Position { step, node: NodeId(lane) })?;
            }
            if step > MOST_STEPS || self.timeline.len() > MOST_EVENTS {
                return Err(DrawingError::Full);
            }
        }
        Ok(())
    }

    fn fill(&mut self, at: Position) -> Result<(), DrawingError> {
        let drawn = self.drawing.event(at);
        let arriving = match drawn.map(|event| &event.cause) {
            Some(Cause::Request(request, op)) => {
                return self.play(at, Intervention::Invoke(at.node.into(), op.clone()), *request, drawn);
            }
            Some(Cause::Arrival(key)) => self.as_drawn(*key, at)?,
            None => None,
        };
        let Some(index) = arriving.or_else(|| self.first_due(at)) else { return Ok(()) };
        let message = self.waiting.remove(index);
        let what =
            if message.is_lost() { Intervention::Drop(message.name) } else { Intervention::Deliver(message.name) };
        self.play(at, what, message.key.request, message.drawn)
    }

    /// The index of a waiting message, if it can arrive where it is drawn.
    fn as_drawn(&self, key: MessageKey, at: Position) -> Result<Option<usize>, DrawingError> {
        let is_fixed = self.fixed == Some(key);
        let Some(index) = self.waiting.iter().position(|it| it.key == key && it.sent < at.step) else {
            return if is_fixed { Err(DrawingError::Backwards) } else { Ok(None) };
        };
        match self.overtaken_by(index) {
            Some(overtaken) if is_fixed || self.fixed == Some(overtaken) => {
                let [from, to] = [key.from, key.to].map(|node| self.drawing.lanes[node.index()].clone());
                Err(DrawingError::Overtakes { from, to })
            }
            Some(_) => Ok(None),
            None => Ok(Some(index)),
        }
    }

    /// The index of the oldest message that waits for a free position on this lane.
    fn first_due(&self, at: Position) -> Option<usize> {
        self.waiting.iter().enumerate().position(|(index, message)| {
            let is_due = message.sent < at.step && message.drawn.is_none_or(|event| event.at.step < at.step);
            message.key.to == at.node && is_due && self.overtaken_by(index).is_none()
        })
    }

    /// A message that must arrive before the one with this index. A lost one neither overtakes nor is overtaken.
    fn overtaken_by(&self, index: usize) -> Option<MessageKey> {
        if !self.is_fifo || self.waiting[index].is_lost() {
            return None;
        }
        let MessageKey { from, to, .. } = self.waiting[index].key;
        let arriving = self.waiting[..index].iter().filter(|it| !it.is_lost());
        arriving.map(|it| it.key).find(|key| key.from == from && key.to == to)
    }

    fn play(
        &mut self,
        at: Position,
        what: Intervention<Tree>,
        request: usize,
        drawn: Option<&DrawnEvent>,
    ) -> Result<(), DrawingError> {
        let event = self.session.intervene(what.clone())?;
        for (_, message) in self.session.trace().sent_by(event) {
            let key = MessageKey::after(&self.keys, request, message.name);
            let drawn = self.drawing.events.iter().find(|event| event.cause == Cause::Arrival(key));
            self.keys.push(key);
            self.waiting.push(Waiting { key, name: message.name, sent: at.step, drawn });
        }
        self.timeline.push(Planned { when: Moment { at: at.time(), after: 0 }, what });
        if let Some(event) = drawn.filter(|event| !event.name.is_empty()) {
            self.names.push((at, event.name.clone()));
        }
        Ok(())
    }
}
