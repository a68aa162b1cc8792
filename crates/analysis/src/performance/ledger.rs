//! Collects the data that metrics need and the trace lacks: message sizes and leadership. It replays the run's events
//! to get them, unless it has observed them as they were played.
//!
//! Recording them would slow down every run, so the replay happens in pieces, and only while somebody looks. A
//! message's size is that of its encoding in links, which every type of message has already.

use netsplit_protocols::any::{AnyObserver, AnyWorld, Seen};
use netsplit_run::{Recorded, Session, Tree};
use netsplit_sim::process::ErasedSerialize;
use netsplit_sim::{Condition, EventId, MsgId, NodeId, Planned, Time, Trace};
use postcard::ser_flavors::Size;
use std::cell::RefCell;
use std::ops::ControlFlow;
use std::rc::Rc;

/// What is known of the first events of a run.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Ledger {
    /// What people did in it: with something else done, it is another run.
    deeds: Vec<Planned<Tree>>,
    events: u32,
    bytes: Vec<u32>,
    /// Which nodes lead.
    leading: Vec<NodeId>,
    changes: Vec<Change>,
    role: Option<&'static str>,
}

/// From an event on, so many nodes lead.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Change {
    event: EventId,
    at: Time,
    leaders: usize,
}

impl Ledger {
    /// How many events it covers.
    pub fn events(&self) -> u32 {
        self.events
    }
    /// The size of a message in bytes.
    pub fn bytes(&self, message: MsgId) -> Option<u32> {
        self.bytes.get(message.index()).copied()
    }
    /// What the first node that led was called by its role then; nothing if none ever did.
    pub fn role(&self) -> Option<&'static str> {
        self.role
    }
    /// Whether anybody leads, from each time on, within the first `events` events.
    pub fn led(&self, events: u32) -> impl Iterator<Item = (Time, bool)> {
        let known = self.changes.iter().take_while(move |change| change.event.0 < events);
        known.map(|change| (change.at, change.leaders > 0))
    }

    /// Of all that is recorded.
    pub fn of(session: &dyn Session) -> Ledger {
        let mut ledger = Ledger::default();
        ledger.go_on(session, u32::MAX);
        ledger
    }
    /// A ledger that fills while a run is played [forward only](Session::forward_only). Call it only before playing, and
    /// [`Ledger::go_on`] afterwards for any events that it has not seen.
    pub fn observing(session: &mut dyn Session) -> Rc<RefCell<Ledger>> {
        let ledger = Rc::new(RefCell::new(Ledger { deeds: session.interventions().to_vec(), ..Ledger::default() }));
        session.forward_only(ledger.clone());
        ledger
    }
    /// Goes through at most so many events more of a run, always the same one. A log says nothing of this.
    pub fn go_on(&mut self, session: &dyn Session, budget: u32) {
        let Recorded::Run(recording) = session.recorded() else { return };
        if self.deeds != session.interventions() {
            *self = Ledger { deeds: session.interventions().to_vec(), ..Ledger::default() };
        }
        let end = recording.trace().len().min(self.events.saturating_add(budget));
        if end <= self.events {
            return;
        }
        recording.review(self.events..end, &mut |seen| {
            match seen {
                Seen::Sent(body) => self.sent(body),
                Seen::Over(event, world) => self.after(event, recording.trace(), world),
            }
            ControlFlow::Continue(())
        });
        self.events = end;
    }
}

impl AnyObserver for Ledger {
    fn sent(&mut self, body: &dyn ErasedSerialize) {
        self.bytes.push(size(body));
    }

    fn after(&mut self, event: EventId, trace: &Trace, world: &dyn AnyWorld) {
        self.events = event.0 + 1;
        let Some(row) = trace.event(event) else { return };
        let Some(node) = row.somewhere() else { return };
        let place = self.leading.iter().position(|leading| *leading == node);
        match (place, world.condition(node) == Condition::Up && world.leads(node)) {
            (None, true) => {
                self.leading.push(node);
                self.role = self.role.or_else(|| Some(world.face(node)?.role));
            }
            (Some(place), false) => drop(self.leading.swap_remove(place)),
            _ => return,
        }
        self.changes.push(Change { event, at: row.at, leaders: self.leading.len() });
    }
}

/// How many bytes a message takes in the compact encoding that links use too: whole numbers as short as they can be, and
/// no names of fields.
fn size(body: &dyn ErasedSerialize) -> u32 {
    let size = postcard::serialize_with_flavor(body, Size::default());
    size.map_or(0, |size| u32::try_from(size).unwrap_or(u32::MAX))
}
