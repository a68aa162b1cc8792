//! Plays a scenario, and reads its drawing from the trace and from the nodes' cards.

use super::{ArrowEnd, Cause, Drawing, DrawnArrow, DrawnCut, DrawnEvent, EventEffect, MessageKey};
use crate::picture::diagram::{recordings, snapshots};
use crate::picture::{self, card_of, clock, counts};
use netsplit_protocols::{DiagramKind, Notation};
use netsplit_run::drawing::{Annotations, Position, drawn_node, is_drawing};
use netsplit_run::{Scenario, Session, Tree, open_unhashed};
use netsplit_sim::card::{Card, Item, RowKind};
use netsplit_sim::trace::{Fate, What};
use netsplit_sim::{EventId, Intervention, InterventionKind, Target, Time, Trace};
use netsplit_text::SharedSort;

impl Drawing {
    /// The drawing that a scenario holds, if it is one.
    pub fn of(scenario: &Scenario) -> Option<Drawing> {
        if !is_drawing(scenario) {
            return None;
        }
        let mut session = open_unhashed(scenario.clone()).ok()?;
        session.advance(Time::ZERO, u32::MAX);
        let Annotations { names, is_exercise } = Annotations::of(scenario);
        let mut drawing = Drawing {
            scenario: scenario.clone(),
            trace: Trace::default(),
            notation: Notation::of(&scenario.protocol)?,
            lanes: session.names().to_vec(),
            initial: picture::cards(&*session).iter().map(numbers).collect(),
            events: Vec::new(),
            arrows: Vec::new(),
            cuts: Vec::new(),
            is_exercise,
        };
        drawing.read_events(&mut *session)?;
        drawing.read_arrows(&*session);
        drawing.read_cuts(&*session);
        drawing.mark_blocked_arrivals();
        drawing.trace = session.trace().clone();
        for (at, name) in names {
            if let Some(event) = drawing.events.iter_mut().find(|event| event.at == at) {
                event.name = name;
            }
        }
        Some(drawing)
    }

    /// The positions at which the timeline delivers or drops a message that is not in flight. Nothing is drawn there.
    pub fn missed(&self) -> Vec<Position> {
        let planned = self.scenario.timeline.iter().filter_map(|it| Position::at(drawn_node(&it.what)?, it.when.at));
        planned.filter(|at| self.event(*at).is_none()).collect()
    }

    fn read_events(&mut self, session: &mut dyn Session) -> Option<()> {
        let mut cards = picture::cards(session);
        let mut keys: Vec<MessageKey> = Vec::new();
        while session.step() {
            let (trace, id) = (session.trace(), session.cursor().latest()?);
            if let Some((at, message)) = loss(trace, id) {
                let cause = Cause::Arrival(*keys.get(message)?);
                self.events.push(DrawnEvent { id, is_lost: true, ..DrawnEvent::new(at, cause) });
                continue;
            }
            let Some(at) = position(session, id) else { continue };
            let cause = match trace.event(id)?.what {
                What::Deliver(message) => Cause::Arrival(*keys.get(message.index())?),
                What::Fault(fault) if trace.faults().get(fault as usize)?.kind == InterventionKind::Invoke => {
                    Cause::Request(self.events.len(), self.planned_request(at)?.clone())
                }
                _ => continue,
            };
            let card = card_of(session, at.node);
            let mut event = DrawnEvent { id, numbers: numbers(&card), ..DrawnEvent::new(at, cause) };
            if self.notation.kind == DiagramKind::Broadcasts && matches!(event.cause, Cause::Arrival(_)) {
                event.effect = delivery(&cards[at.node.index()], &card);
            }
            cards[at.node.index()] = card;
            for (_, message) in trace.sent_by(id) {
                keys.push(MessageKey::after(&keys, event.request(), message.name));
            }
            self.events.push(event);
        }
        Some(())
    }

    fn planned_request(&self, at: Position) -> Option<&Tree> {
        self.scenario.timeline.iter().find_map(|planned| match &planned.what {
            Intervention::Invoke(Target::Node(node), op) if *node == at.node && planned.when.at == at.time() => {
                Some(op)
            }
            _ => None,
        })
    }

    fn read_arrows(&mut self, session: &dyn Session) {
        let after_all = self.last_step() + 1;
        picture::sent(session, 0..session.trace().len(), &mut |id, content| {
            let Some(message) = session.trace().message(id) else { return };
            let (to, end) = match message.fate {
                Fate::Delivered(arrival) => (position(session, arrival), ArrowEnd::Arrives),
                Fate::Lost => (Position::at(message.name.to, message.ends), ArrowEnd::Lost),
                _ => (Some(Position { step: after_all, node: message.name.to }), ArrowEnd::InFlight),
            };
            let Some((from, to)) = position(session, message.cause).zip(to) else { return };
            let value = match content.items.into_iter().next() {
                Some(Item::Value(value)) => Some(value),
                _ => None,
            };
            let is_marker = self.notation.kind == DiagramKind::Snapshots && value.is_none();
            self.arrows.push(DrawnArrow { from, to, end, value, is_marker, id });
        });
    }

    /// A FIFO channel hands up nothing that was sent after a lost message.
    fn mark_blocked_arrivals(&mut self) {
        if !self.needs_fifo() {
            return;
        }
        for (index, arrow) in self.arrows.iter().enumerate() {
            let blocks = |earlier: &DrawnArrow| {
                earlier.end == ArrowEnd::Lost
                    && earlier.from.node == arrow.from.node
                    && earlier.to.node == arrow.to.node
            };
            if self.arrows[..index].iter().any(blocks)
                && let Some(event) = self.events.iter_mut().find(|event| event.at == arrow.to && !event.is_lost)
            {
                event.effect = Some(EventEffect::HoldsBack);
            }
        }
    }

    fn read_cuts(&mut self, session: &dyn Session) {
        if self.notation.kind != DiagramKind::Snapshots {
            return;
        }
        let mut recorded = Vec::new();
        recordings(session, 0..session.trace().len(), &mut |snapshot, _, event| {
            recorded.extend(position(session, event).map(|at| (snapshot, at)));
        });
        recorded.shared_sort_by_key(|(_, at)| at.node);
        for event in &mut self.events {
            if recorded.iter().any(|(_, at)| *at == event.at) {
                event.effect = Some(EventEffect::Records);
            } else if self.arrows.iter().any(|arrow| arrow.is_marker && arrow.to == event.at) {
                event.numbers.clear();
            }
        }
        for snapshot in snapshots(session) {
            let events = recorded.iter().filter(|(id, _)| *id == snapshot.id).map(|(_, at)| *at).collect();
            self.cuts.push(DrawnCut { events, summary: snapshot.summary });
        }
    }
}

fn position(session: &dyn Session, event: EventId) -> Option<Position> {
    let row = session.trace().event(event)?;
    Position::at(row.somewhere()?, row.at)
}

/// If an event drops a message: where that would have arrived, and its index among the messages.
fn loss(trace: &Trace, event: EventId) -> Option<(Position, usize)> {
    let row = trace.event(event)?;
    let What::Fault(fault) = row.what else { return None };
    let fault = trace.faults().get(fault as usize).filter(|fault| fault.kind == InterventionKind::Drop)?;
    let name = fault.aim.message?;
    let (id, message) = trace.messages_in(0..trace.sent()).find(|(_, message)| message.name == name)?;
    if message.fate != Fate::Lost || message.ends != row.at {
        return None;
    }
    Some((Position::at(name.to, row.at)?, id.index()))
}

/// A card's clock, or else the number in its first row.
fn numbers(card: &Card) -> Vec<u64> {
    clock(card).or_else(|| card.rows.first()?.items.first()).and_then(counts).unwrap_or_default()
}

/// What an arrival has added to the log of delivered broadcasts.
fn delivery(before: &Card, after: &Card) -> Option<EventEffect> {
    let (before, after) = before.rows.iter().zip(&after.rows).find(|(row, _)| row.kind == RowKind::Log)?;
    let known = (before.items.len() + before.more as usize).saturating_sub(after.more as usize);
    let mut added = after.items.get(known..)?.to_vec();
    for item in &mut added {
        if let Item::Value(value) = item {
            // The arrow shows the sender.
            value.detail = None;
        }
    }
    Some(if added.is_empty() { EventEffect::HoldsBack } else { EventEffect::Delivers(added) })
}
