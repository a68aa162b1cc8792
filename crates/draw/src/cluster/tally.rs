//! Keeps a count of votes on its card after the last vote. A process forgets the count in the event that completes it, so
//! the picture would never show the majority.

use crate::Glance;
use netsplit_analysis::picture;
use netsplit_run::{NodeNow, Recorded};
use netsplit_sim::card::{Card, Item, Row};
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, NodeId};

/// A complete count, in the place of the row that has followed it.
#[derive(Clone, PartialEq, Debug)]
pub struct Tally {
    row: Row,
    place: usize,
    replaced: Option<Row>,
    event: EventId,
    role: &'static str,
    /// The step of the lesson that shows it.
    step: Option<usize>,
}

impl Tally {
    /// The count that the node's latest event has completed and taken off its `card`. It replays that event.
    pub fn completed(glance: &Glance, now: &NodeNow, card: &Card) -> Option<Tally> {
        let (session, step) = (glance.session, glance.now.step.as_ref().map(|step| step.place));
        let event = now.latest.filter(|_| step.is_some() || now.latest == glance.now.cursor().latest())?;
        let (What::Deliver(id), Recorded::Run(recording)) = (session.trace().event(event)?.what, session.recorded())
        else {
            return None;
        };
        let vote = session.trace().message(id)?;
        let before = picture::card(session, &*recording.world_after(event.0), now.id);
        let is_gone = |row: &Row| card.rows.iter().all(|it| it.label != row.label || it.items.is_empty());
        let rows = before.rows.iter().enumerate();
        let mut gone = rows.filter(|(_, row)| is_gone(row) && glance.now.direction().shows_row(&row.label));
        let (place, row) = gone.find_map(|(place, row)| Some((place, with_last_vote(row, vote.name.from)?)))?;
        let mut agrees = false;
        picture::sent(session, vote.cause.0..vote.cause.0 + 1, &mut |sent, content| {
            agrees |= sent == id && content.agrees == Some(true);
        });
        let (replaced, role) = (card.rows.get(place).cloned(), now.face.as_ref()?.role);
        agrees.then_some(Tally { row, place, replaced, event, role, step })
    }

    /// Whether it stays: until the next step of the lesson or of the run, unless it would hide a change.
    pub fn stays(&self, glance: &Glance, now: &NodeNow, card: &Card) -> bool {
        let latest = glance.now.cursor().latest();
        let is_same_step = match &glance.now.step {
            Some(step) => self.step == Some(step.place) && latest >= Some(self.event),
            None => latest == Some(self.event),
        };
        let has_same_role = now.face.as_ref().is_some_and(|face| face.role == self.role);
        is_same_step && has_same_role && card.rows.get(self.place) == self.replaced.as_ref()
    }

    pub fn put_on(&self, card: &mut Card) {
        match card.rows.get_mut(self.place) {
            Some(row) => row.clone_from(&self.row),
            None => card.rows.push(self.row.clone()),
        }
    }
}

/// A row of votes with that of `voter`, if no other was missing.
fn with_last_vote(row: &Row, voter: NodeId) -> Option<Row> {
    let [Item::Votes { from, needed, .. }] = &row.items[..] else { return None };
    let mut complete = row.clone();
    complete.items = vec![Item::votes(from.iter().copied().chain([voter]), *needed)];
    (from.len() + 1 == *needed && !from.contains(&voter)).then_some(complete)
}
