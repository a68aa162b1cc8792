//! Messages in the cluster view: their positions, and a stream on each link when they are too
//! fast to follow.

use crate::Glance;
use crate::geometry::Point;
use crate::message_lane::Lane;
use netsplit_analysis::picture::WAITS_AT;
use netsplit_run::MailNow;
use netsplit_run::by_hand::is_by_hand;
use netsplit_sim::trace::{Fate, MessageRow, What};
use netsplit_sim::{MsgId, MsgName, NodeId, Tag, Time};
use std::collections::BTreeMap;

/// A message in the picture.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Spot {
    /// Its number.
    pub id: MsgId,
    /// Its name.
    pub name: MsgName,
    /// How it is drawn and called.
    pub tag: Tag,
    /// Where it is.
    pub at: Point,
    /// Where it is heading, of length one.
    pub along: Point,
    /// It is not what the sender's process said.
    pub lie: bool,
    /// It will be lost.
    pub doomed: bool,
    /// The latest event has delivered it.
    pub has_arrived: bool,
    /// Where it will arrive or be lost.
    pub end: Point,
    /// The share of its lane up to there.
    pub reach: f64,
    pub lane: Lane,
    /// The share of its lane that it has behind it.
    pub share: f64,
    /// When it will arrive or be lost.
    pub due: Time,
}

/// A flight that takes less than this of the browser's time, in milliseconds, is too quick to follow...
const TOO_QUICK_MS: f64 = 60.0;
/// ...until it takes longer than this again.
const SLOW_ENOUGH_MS: f64 = 80.0;
/// More messages than this are not drawn.
const MOST: usize = 20_000;
/// A message that will vanish does so after this share of its way, and up to as much more as `DOOM_SPREAD` says.
const DOOM: f64 = 0.42;
const DOOM_SPREAD: f64 = 0.2;
/// A message that has just arrived stands at this share of its way, so that its pill has room beside the receiver.
const ARRIVED: f64 = 0.7;

/// All messages in the picture.
#[derive(Default)]
pub struct MessageLayer {
    /// On their way.
    pub spots: Vec<Spot>,
    /// How much goes from whom to whom, when time runs too fast to follow single messages.
    pub streams: BTreeMap<(NodeId, NodeId), f64>,
    /// Whether time runs too fast for that.
    pub hurried: bool,
}

/// The share of its way that a message has behind it.
pub fn progress(mail: &MailNow, now: Time) -> f64 {
    let (gone, whole) = (now.since(mail.sent).0 as f64, mail.due.since(mail.sent).0 as f64);
    if whole > 0.0 { (gone / whole).min(1.0) } else { 1.0 }
}

/// Where on its way a doomed message vanishes: the same place whenever it is looked at.
pub fn doom(id: MsgId) -> f64 {
    let spread = f64::from(id.0.wrapping_mul(0x9e37_79b9) >> 16) / 65_536.0;
    DOOM + DOOM_SPREAD * spread
}

/// The longest time that a message takes which arrives, in simulated nanoseconds.
fn longest_flight(mail: &[MailNow]) -> Option<f64> {
    mail.iter().filter(|one| !one.doomed).map(|one| one.due.since(one.sent).0 as f64).reduce(f64::max)
}

impl MessageLayer {
    /// Brings the picture to the present. True while something in it moves by itself. `barrier` says after which share of a
    /// lane something is in the way.
    pub fn frame(
        &mut self,
        glance: &Glance,
        lane: impl Fn(NodeId, NodeId) -> Option<Lane>,
        barrier: impl Fn(Lane) -> Option<f64>,
    ) -> bool {
        self.hurry(glance);
        self.place(glance, &lane, &barrier);
        self.stream(glance);
        !self.streams.is_empty() && !glance.calm
    }

    fn hurry(&mut self, glance: &Glance) {
        if let Some(flight) = longest_flight(glance.now.mail()) {
            let limit = if self.hurried { SLOW_ENOUGH_MS } else { TOO_QUICK_MS };
            self.hurried = glance.pace > 0.0 && flight / glance.pace < limit;
        } else if glance.pace <= 0.0 {
            self.hurried = false;
        }
    }

    fn place(
        &mut self,
        glance: &Glance,
        lane: &impl Fn(NodeId, NodeId) -> Option<Lane>,
        barrier: &impl Fn(Lane) -> Option<f64>,
    ) {
        self.spots.clear();
        if self.hurried {
            return;
        }
        let time = glance.now.cursor().time;
        let spot = |mail: &MailNow, arrived_at: Option<f64>| {
            let lane = lane(mail.name.from, mail.name.to)?;
            let reach = if mail.doomed { barrier(lane).unwrap_or_else(|| doom(mail.id)) } else { 1.0 };
            let flown = if is_by_hand(glance.session) { WAITS_AT as f64 / 1000.0 } else { progress(mail, time) };
            let share = arrived_at.unwrap_or(flown * reach);
            let (along, end) = (lane.along(share), lane.at(reach));
            // A copy runs beside its original, a little further out.
            let at = lane.at(share).plus(along.right().times(if mail.name.copy > 0 { 7.0 } else { 0.0 }));
            Some(Spot {
                id: mail.id,
                name: mail.name,
                tag: mail.tag,
                at,
                along,
                lie: mail.lie,
                doomed: mail.doomed,
                has_arrived: arrived_at.is_some(),
                end,
                reach,
                lane,
                share,
                due: mail.due,
            })
        };
        // A loss is no event, so the list of messages may still have one.
        let is_gone = |mail: &MailNow| {
            mail.due < time && glance.session.trace().message(mail.id).is_some_and(|row| is_lost(glance, mail.id, row))
        };
        self.spots.extend(sample(glance.now.mail()).filter(|mail| !is_gone(mail)).filter_map(|mail| spot(mail, None)));
        let ahead_of_all = |mail: &MailNow| {
            let behind = self.spots.iter().filter(|it| (it.name.from, it.name.to) == (mail.name.from, mail.name.to));
            behind.map(|it| it.share.midpoint(1.0)).fold(ARRIVED, f64::max)
        };
        if let Some(arrived) = just_arrived(glance).and_then(|mail| spot(&mail, Some(ahead_of_all(&mail)))) {
            self.spots.insert(self.spots.partition_point(|it| it.id < arrived.id), arrived);
        }
    }

    fn stream(&mut self, glance: &Glance) {
        if !self.hurried {
            self.streams.clear();
            return;
        }
        // A frame sees a sample of what passes by: each moves the stream's strength a little.
        self.streams.values_mut().for_each(|strength| *strength *= 0.9);
        for mail in sample(glance.now.mail()) {
            *self.streams.entry((mail.name.from, mail.name.to)).or_default() += 0.1;
        }
        self.streams.retain(|_, strength| *strength > 0.01);
    }
}

/// The message that the latest event has delivered, while the run is paused. Without it, a still picture would show an effect
/// and not its cause. Once time has passed, it gives way to messages in flight.
fn just_arrived(glance: &Glance) -> Option<MailNow> {
    let (trace, cursor, direction) = (glance.session.trace(), glance.now.cursor(), glance.now.direction());
    // It would look like one that still waits.
    if is_by_hand(glance.session) {
        return None;
    }
    let event = trace.event(cursor.latest()?).filter(|it| it.at == cursor.time || glance.now.mail().is_empty())?;
    let What::Deliver(id) = event.what else { return None };
    let row = trace.message(id).filter(|row| glance.pace == 0.0 && direction.shows_type(row.tag.name))?;
    Some(MailNow {
        id,
        name: row.name,
        tag: row.tag,
        sent: row.sent,
        due: row.ends,
        doomed: false,
        lie: trace.is_lie(id),
    })
}

/// All messages or, when there are more than can be told apart, an even share, and the same ones in every frame.
fn sample(mail: &[MailNow]) -> impl Iterator<Item = &MailNow> {
    let share = mail.len().div_ceil(MOST).max(1) as u32;
    mail.iter().filter(move |one| one.id.0 % share == 0)
}

/// Whether a message has been lost by the cursor. The trace may know more than that.
pub fn is_lost(glance: &Glance, id: MsgId, row: &MessageRow) -> bool {
    let time = glance.now.cursor().time;
    let is_in_flight = || glance.now.mail().binary_search_by_key(&id, |mail| mail.id).is_ok();
    matches!(row.fate, Fate::Lost | Fate::NobodyThere) && (row.ends < time || (row.ends == time && !is_in_flight()))
}

impl Spot {
    pub fn shares_lane(&self, other: &Spot) -> bool {
        (self.name.from, self.name.to) == (other.name.from, other.name.to)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::Shape;

    fn mail(id: u32, sent: u64, due: u64, doomed: bool) -> MailNow {
        MailNow {
            id: MsgId(id),
            name: MsgName { from: NodeId(0), to: NodeId(1), nth: id, copy: 0 },
            tag: Tag { name: "Ping", shape: Shape::Request },
            sent: Time(sent),
            due: Time(due),
            doomed,
            lie: false,
        }
    }

    #[test]
    fn a_message_is_where_its_time_says() {
        assert_eq!(progress(&mail(1, 100, 300, false), Time(150)), 0.25);
        assert_eq!(progress(&mail(1, 100, 300, false), Time(900)), 1.0);
        assert_eq!(progress(&mail(1, 100, 100, false), Time(100)), 1.0);
    }

    #[test]
    fn a_doomed_message_stops_part_way() {
        for id in 0..500 {
            let end = doom(MsgId(id));
            assert!((DOOM..=DOOM + DOOM_SPREAD).contains(&end), "{id}: {end}");
        }
    }
}
