//! The labels of messages in flight. Each is a pill with the message's name and content. It travels beside its message, and gives
//! way to nodes, arrows and other pills.
//!
//! A pill takes the nearest free place. If none is near, one message of a kind gets a pill further away, and the others
//! stay markers. Where cards fill the whole canvas, all messages stay markers.
//!
//! The pills of one lane stand on it in the order of their messages, in their short form if need be. The messages that a
//! lesson's text names come first.

use super::messages::Spot;
use crate::geometry::{Point, Rect, point};
use crate::message_label::{self, Wording};
use crate::phrase::Phrase;
use crate::scene::mark_pending;
use crate::{Glance, Thing};
use netsplit_analysis::picture::{self, tone};
use netsplit_protocols::picture::first_value;
use netsplit_run::Selection;
use netsplit_sim::MsgId;
use netsplit_sim::card::Content;
use netsplit_sim::card::Value;
use netsplit_sim::ordered::Map;
use netsplit_teaching::lesson::subject::Said;
use netsplit_text::SharedSort;
use std::cmp::Reverse;

/// The height of a pill, and the room at each of its ends, in pixels.
const HEIGHT: f64 = 28.0;
pub const PADDING: f64 = 9.0;
/// The room for the arrow at the end that a pill travels toward.
pub const ARROW: f64 = 10.0;
/// The distance that a pill keeps from others and from nodes.
const CLEAR: f64 = 3.0;
/// The edge of a pill is at most so far from its message...
const REACH: f64 = 44.0;
/// ...or so far, if the cards leave no room nearer to it and no other pill says the same.
const FAR_REACH: f64 = 200.0;
/// At most so many pills are shown.
const MOST: usize = 8;
/// With more messages in flight, only the chosen one has its content read.
const MOST_READ: usize = 150;

/// In a narrower picture, a lesson labels only the messages that it names, if it names any.
pub const NARROW: f64 = 480.0;
/// Of very many messages, so many get a pill.
const SAMPLES: usize = 4;

/// Which messages get a pill, if there is room.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Labelled {
    All,
    /// A few that say different things, and the chosen one.
    Samples,
    /// The same without heartbeats, and with values alone.
    Values,
    /// The one that is selected or pointed at, and those whose type a lesson names.
    Chosen,
}

/// A message's label.
#[derive(Clone, PartialEq, Debug)]
pub struct Pill {
    pub spot: Spot,
    pub rect: Rect,
    pub phrase: Phrase,
    pub agrees: Option<bool>,
    /// Whether it stands in line with others, in place of its marker.
    pub is_in_line: bool,
}

/// All labels of messages.
#[derive(Default)]
pub struct PillLayer {
    pub pills: Vec<Pill>,
    /// The messages that another's pill stands for as well, as in a broadcast.
    pub alike: Vec<Spot>,
    said: Map<MsgId, Said>,
    /// The values that are dashed in those.
    pending: Vec<Value>,
}

impl PillLayer {
    /// Says which values the picture draws dashed.
    pub fn set_pending(&mut self, pending: &[Value]) {
        if self.pending != pending {
            self.pending = pending.to_vec();
            self.said.clear();
        }
    }

    /// What a message carries, if that was read.
    pub fn content(&self, id: MsgId) -> Option<&Content> {
        self.said.get(&id).map(|said| &said.content)
    }
    /// The tone of the value that a message carries, if it is known to carry one.
    pub fn tone(&self, id: MsgId) -> Option<usize> {
        first_value(&self.content(id)?.items).map(tone)
    }

    /// Forgets what messages said: in another future the same numbers mean other messages.
    pub fn forget(&mut self) {
        self.said.clear();
    }

    /// Labels as many of `spots` as have room between the `obstacles`.
    pub fn frame(&mut self, glance: &Glance, spots: &[Spot], which: Labelled, room: Rect, mut obstacles: Vec<Rect>) {
        let known: Vec<&Spot> =
            spots.iter().filter(|spot| spots.len() <= MOST_READ || is_chosen(glance, spot)).collect();
        self.read(glance, &known);
        let wanted = self.wanted(glance, known, which, room.size.x < NARROW);
        let before = std::mem::take(&mut self.pills);
        self.alike.clear();
        // In a scene, a far pill would stand among the data.
        let mut has_room = which != Labelled::Values;
        for &spot in &wanted {
            if self.pills.iter().any(|pill| pill.spot.id == spot.id) {
                continue;
            }
            let (is_repeated, is_chosen) = (self.is_repeated(spot), is_chosen(glance, spot));
            if !is_chosen && (is_repeated || self.pills.len() >= MOST) {
                self.alike.extend(is_repeated.then_some(*spot));
                continue;
            }
            let pill = |spot: &Spot, long: bool| pill(&self.said[&spot.id], spot, glance, long, which);
            if let Some(line) = self.line_up(spot, &wanted, &pill, room, &obstacles) {
                obstacles.extend(line.iter().map(|pill| pill.rect));
                self.pills.extend(line);
                continue;
            }
            // The head of its arrow stays in view.
            obstacles.push(Rect { middle: spot.end, size: point(14.0, 14.0) });
            let last = before.iter().find(|pill| pill.spot.id == spot.id).map(|pill| pill.rect.middle);
            let placed = |long: bool, reach: f64, obstacles: &[Rect]| {
                let mut pill = pill(spot, long)?;
                pill.rect.middle = nearest_free(pill.rect.size, spot.at, reach, last, room, obstacles)?;
                (is_chosen || self.pills.iter().all(|other| pill.is_in_order_with(other))).then_some(pill)
            };
            // Where there is room, it stands beside the ways of messages, which then stay in view as a whole.
            let ways = wanted.iter().copied().chain(spots).take(MOST).flat_map(|it| it.lane.until(it.reach).boxes());
            let with_ways: Vec<Rect> = ways.map(|it| it.grown(CLEAR)).chain(obstacles.iter().copied()).collect();
            let mut pill = placed(true, REACH / 2.0, &with_ways)
                .or_else(|| placed(true, REACH, &obstacles))
                .or_else(|| placed(false, REACH, &obstacles));
            // Whoever points at a message wants to read it, even if it covers something.
            if pill.is_none() && is_chosen {
                pill = placed(true, REACH, &[]);
            }
            let is_new = !self.is_quiet(spot) && !self.pills.iter().any(|it| self.say_the_same(&it.spot, spot));
            if pill.is_none() && has_room && is_new {
                pill = placed(false, FAR_REACH, &obstacles);
                has_room = pill.is_some();
            }
            obstacles.extend(pill.as_ref().map(|pill| pill.rect));
            self.pills.extend(pill);
        }
    }

    /// Those of `spots` that should have a pill, the most important first.
    fn wanted<'a>(&self, glance: &Glance, mut spots: Vec<&'a Spot>, which: Labelled, is_narrow: bool) -> Vec<&'a Spot> {
        let (step, chosen) = (glance.now.step.as_ref(), |spot: &Spot| is_chosen(glance, spot));
        if glance.now.subject().is_some_and(|subject| subject.is_complete) {
            spots.retain(|spot| chosen(spot));
        }
        let by_type = |spot: &Spot| step.is_some_and(|step| step.mentions.has_type(spot.tag.name));
        let by_value =
            |spot: &Spot| step.is_some_and(|step| step.mentions.has_value(&self.said[&spot.id].content.items));
        let is_named = |spot: &Spot| by_type(spot) || by_value(spot);
        let only_heartbeats = which != Labelled::Values && spots.iter().all(|spot| self.is_quiet(spot));
        spots.retain(|spot| !(spot.has_arrived && self.is_quiet(spot)));
        spots.retain(|spot| {
            chosen(spot) || by_type(spot) || (which != Labelled::Chosen && (only_heartbeats || !self.is_quiet(spot)))
        });
        // Beside a lie, only what it can be compared with has a pill: what its sender says, and what its receiver hears.
        let lies: Vec<_> = spots.iter().filter(|spot| spot.lie).map(|spot| (spot.tag, spot.name)).collect();
        let is_compared = |spot: &Spot| {
            lies.iter().any(|(tag, name)| *tag == spot.tag && (name.from == spot.name.from || name.to == spot.name.to))
        };
        spots.retain(|spot| lies.is_empty() || chosen(spot) || is_compared(spot));
        if lies.is_empty() && spots.iter().any(|spot| is_named(spot) && !spot.has_arrived) {
            spots.retain(|spot| chosen(spot) || is_named(spot) || !(is_narrow || spot.has_arrived));
        }
        let importance = |spot: &Spot| {
            let is_marked = is_named(spot) && glance.marked.contains(&spot.name.to);
            // Outside lessons, the text is the narration of the latest event.
            (spot.lie, by_type(spot), by_value(spot), is_marked, spot.has_arrived == step.is_none())
        };
        // Those that have a pill keep it, so that pills do not flicker.
        let was = |spot: &Spot| self.pills.iter().position(|pill| pill.spot.id == spot.id).unwrap_or(MOST);
        spots.shared_sort_by_key(|spot| (Reverse(importance(spot)), was(spot), !chosen(spot), spot.doomed));
        if which == Labelled::All {
            return spots;
        }
        let mut samples: Vec<&Spot> = Vec::new();
        for spot in spots {
            if chosen(spot) || (samples.len() < SAMPLES && !samples.iter().any(|it| self.say_the_same(it, spot))) {
                samples.push(spot);
            }
        }
        samples
    }

    /// The pills of all `wanted` messages on the lane of `first`, if there are several and they have room on it.
    fn line_up(
        &self,
        first: &Spot,
        wanted: &[&Spot],
        pill: &dyn Fn(&Spot, bool) -> Option<Pill>,
        room: Rect,
        obstacles: &[Rect],
    ) -> Option<Vec<Pill>> {
        let mut line = vec![first];
        for &spot in wanted.iter().filter(|spot| spot.shares_lane(first) && !self.is_repeated(spot)) {
            if !line.iter().any(|it| self.say_the_same(it, spot)) {
                line.push(spot);
            }
        }
        line.shared_sort_by(|a, b| a.share.total_cmp(&b.share).then((b.due, b.id).cmp(&(a.due, a.id))));
        // One that overtakes passes beside the other.
        let overtakes = line.windows(2).any(|pair| pair[0].due < pair[1].due);
        if line.len() < 2 || overtakes || self.pills.iter().any(|pill| pill.spot.shares_lane(first)) {
            return None;
        }
        let is_free = |rect: &Rect| {
            room.contains(rect.corner())
                && room.contains(rect.at(1.0, 1.0))
                && !obstacles.iter().any(|it| it.overlaps(*rect))
        };
        [true, false].into_iter().find_map(|long| {
            let pills: Vec<Pill> =
                line.iter().map(|spot| pill(spot, long).filter(|it| !it.phrase.is_cut)).collect::<Option<_>>()?;
            let boxes: Vec<_> = pills.iter().map(|pill| (pill.spot.share, pill.rect.size)).collect();
            let rects = first.lane.line_up(&boxes, 2.0 * CLEAR)?;
            let fits = rects
                .iter()
                .enumerate()
                .all(|(nth, it)| is_free(it) && !rects[..nth].iter().any(|other| other.overlaps(*it)));
            fits.then(|| {
                pills.into_iter().zip(rects).map(|(pill, rect)| Pill { rect, is_in_line: true, ..pill }).collect()
            })
        })
    }

    fn is_quiet(&self, spot: &Spot) -> bool {
        !spot.lie && self.said[&spot.id].content.is_heartbeat
    }
    fn say_the_same(&self, a: &Spot, b: &Spot) -> bool {
        a.tag == b.tag && self.said[&a.id].content == self.said[&b.id].content
    }
    /// Whether a pill says the same for the same sender or receiver.
    fn is_repeated(&self, spot: &Spot) -> bool {
        let shares_end = |other: &Spot| other.name.from == spot.name.from || other.name.to == spot.name.to;
        self.pills.iter().any(|it| shares_end(&it.spot) && it.spot.lie == spot.lie && self.say_the_same(&it.spot, spot))
    }

    fn read(&mut self, glance: &Glance, spots: &[&Spot]) {
        let spot = |id: MsgId| spots.binary_search_by_key(&id, |spot| spot.id).ok().map(|nth| spots[nth]);
        self.said.retain(|id, said| spot(*id).is_some_and(|spot| spot.lie == said.is_lie));
        if self.said.len() == spots.len() {
            return;
        }
        let unread = |id: MsgId| spot(id).is_some() && !self.said.contains_key(&id);
        let mut contents = Map::from_iter(picture::in_flight(glance.session, &unread));
        let arrived = spots.iter().filter(|spot| spot.has_arrived && unread(spot.id));
        for row in arrived.filter_map(|spot| glance.session.trace().message(spot.id)) {
            picture::sent(glance.session, row.cause.0..row.cause.0 + 1, &mut |id, content| {
                contents.entry(id).or_insert(content);
            });
        }
        for spot in spots {
            self.said.entry(spot.id).or_insert_with(|| {
                let truth = if spot.lie { picture::truth(glance.session, spot.id) } else { None };
                let mut content = contents.remove(&spot.id).unwrap_or_default();
                glance.now.direction().trim(&mut content.items);
                mark_pending(&mut content.items, &self.pending);
                Said { content, is_lie: spot.lie, truth }
            });
        }
    }
}

fn is_chosen(glance: &Glance, spot: &Spot) -> bool {
    glance.selection == Some(Selection::Message(spot.name)) || glance.hover == Some(Thing::Message(spot.id, spot.name))
}

impl Pill {
    /// False if both are on one lane, and the pill of the message that is ahead stands behind.
    pub fn is_in_order_with(&self, other: &Pill) -> bool {
        let ahead = self.rect.middle.minus(other.rect.middle).dot(self.spot.lane.along(0.5));
        !self.spot.shares_lane(&other.spot)
            || ahead.abs() < CLEAR
            || ahead * (self.spot.share - other.spot.share) >= 0.0
    }
}

/// The pill of a message, right on it. Nothing if the short form would be cut.
fn pill(said: &Said, spot: &Spot, glance: &Glance, long: bool, which: Labelled) -> Option<Pill> {
    let has_figures = which != Labelled::Values || is_chosen(glance, spot);
    let phrase = message_label::phrase(said, spot.tag, spot.name.to, glance, Wording { is_long: long, has_figures });
    let rect = Rect { middle: spot.at, size: point(phrase.width + 2.0 * PADDING + ARROW, HEIGHT) };
    (long || !phrase.is_cut).then_some(Pill {
        spot: *spot,
        rect,
        phrase,
        agrees: said.content.agrees,
        is_in_line: false,
    })
}

/// The free place in `room` for the middle of a box that is nearest to `wanted`, with a liking for where it was `last`.
/// Such a place lies in line with `wanted` or touches an obstacle, both across and down, so only those are tried.
pub fn nearest_free(
    size: Point,
    wanted: Point,
    reach: f64,
    last: Option<Point>,
    room: Rect,
    obstacles: &[Rect],
) -> Option<Point> {
    let inner = Rect { size: room.size.minus(size), ..room }.grown(-CLEAR);
    if inner.size.x < 0.0 || inner.size.y < 0.0 {
        return None;
    }
    let reach = Rect { middle: wanted, size }.grown(reach);
    let blocked: Vec<Rect> = obstacles.iter().map(|it| Rect { size: it.size.plus(size), ..*it }.grown(CLEAR)).collect();
    let blocked: Vec<Rect> = blocked.into_iter().filter(|it| it.overlaps(reach)).collect();
    let edges = || blocked.iter().flat_map(|it| [it.corner(), it.at(1.0, 1.0)]).chain([wanted]);
    let (least, most) = (inner.corner(), inner.at(1.0, 1.0));
    let places =
        edges().flat_map(|a| edges().map(move |b| point(a.x.clamp(least.x, most.x), b.y.clamp(least.y, most.y))));
    // A pill is wide, so it still covers its message after a long way sideways.
    let away = |a: Point, b: Point| point((a.x - b.x) * 0.5, a.y - b.y).length();
    let cost = |at: &Point| away(*at, wanted) + last.map_or(0.0, |last| 0.6 * away(*at, last));
    let mut best: Option<(Point, f64)> = None;
    for at in places.filter(|at| reach.contains(*at)) {
        let cost = cost(&at);
        if best.is_none_or(|(_, least)| cost < least) && !blocked.iter().any(|it| it.contains(at)) {
            best = Some((at, cost));
        }
    }
    best.map(|(at, _)| at)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pill_rides_on_its_message_and_gives_way() {
        let (room, size) = (Rect::from_corner(Point::default(), point(400.0, 300.0)), point(100.0, 20.0));
        let card = Rect { middle: point(200.0, 100.0), size: point(200.0, 100.0) };
        let place = |at: Point| nearest_free(size, at, REACH, None, room, &[card]);
        assert_eq!(place(point(200.0, 220.0)), Some(point(200.0, 220.0)));
        assert_eq!(place(point(200.0, 152.0)), Some(point(200.0, 163.0)));
        assert_eq!(place(point(10.0, 220.0)), Some(point(53.0, 220.0)));
        assert_eq!(place(card.middle), None, "too far from any free place");
    }
}
