//! The crosses that lost messages leave: with their number. They are read from the trace, so a link and a
//! step back show them too.

use super::captions::{Caption, Placer};
use super::messages::{doom, is_lost};
use super::{ClusterView, Detail};
use crate::Glance;
use crate::geometry::{Rect, point};
use crate::message_label::in_words;
use crate::message_lane::Lane;
use crate::phrase::{Look, Phrase, Typesetter, name_beside};
use netsplit_analysis::picture;
use netsplit_protocols::picture::first_value;
use netsplit_sim::card::{Content, Item};
use netsplit_sim::ordered::Map;
use netsplit_sim::trace::{Fate, MessageRow};
use netsplit_sim::{MsgId, Time, told};

/// Outside lessons, a cross stays for so many seconds of watching, and then until the next event.
const SECONDS: f64 = 2.0;
/// Only so many of the latest messages are looked at.
const RECENT: u32 = 1_000;
/// The most crosses, and the most that say what was lost.
const MOST: usize = 40;
const MOST_NAMED: usize = 2;
/// Crosses that would be nearer to each other than this become one, in pixels.
const APART: f64 = 28.0;
/// A message to a node that is down gets this share of its way.
const AT_RECEIVER: f64 = 0.9;
/// A label stands so far beside its lane that a pill can pass, in pixels: beside an upright lane, and below a level one.
const ASIDE: (f64, f64) = (66.0, 36.0);

/// The messages that one cross stands for: those of one lane, or in a scene those of one sender.
pub struct Loss {
    /// The latest of them.
    id: MsgId,
    pub message: MessageRow,
    pub count: usize,
    /// From the sender to the cross.
    pub way: Lane,
    pub label: Option<Caption>,
    /// Whether the label says what was lost, and not only how many.
    pub is_named: bool,
}

#[derive(Default)]
pub struct Losses {
    pub all: Vec<Loss>,
    contents: Map<MsgId, Content>,
}

impl Losses {
    /// Reads what messages carried, which replays their sending.
    fn read(&mut self, glance: &Glance, lost: &[(MsgId, MessageRow)]) {
        self.contents.retain(|id, _| lost.iter().any(|(it, _)| it == id));
        let unread = lost.iter().filter(|(id, _)| !self.contents.contains_key(id)).map(|(_, row)| row.cause.0);
        let Some((first, last)) = unread.clone().min().zip(unread.max()) else { return };
        for (id, _) in lost {
            self.contents.entry(*id).or_default();
        }
        picture::sent(glance.session, first..last + 1, &mut |id, content| {
            if let Some(known) = self.contents.get_mut(&id) {
                *known = content;
            }
        });
    }
}

impl Loss {
    /// `Data B lost` or `3 messages lost`. A value alone would read as a lost write.
    fn phrase(&self, content: Option<&Content>, glance: &Glance) -> Phrase {
        let (count, typesetter) = (self.count, Typesetter { names: glance.names(), lang: glance.lang });
        if count > 1 {
            return Phrase::of(
                glance.lang.pick(told!("{count} messages lost", "丢失 {count} 条消息")),
                Look::Warning,
                false,
            );
        }
        let value = content.and_then(|content| first_value(&content.items)).cloned().map(Item::from);
        let value = value.map(|value| typesetter.fitted(&[value], 0, false, None, 130.0)).unwrap_or_default();
        let mut phrase = Phrase::of(in_words(name_beside(self.message.tag.name, &value)), Look::Name, false);
        phrase.append(value);
        phrase.append(Phrase::of(glance.lang.pick(told!("lost", "丢失")), Look::Warning, false));
        phrase
    }
}

impl ClusterView {
    /// Finds the crosses at the cursor. Their labels keep off the `obstacles`.
    pub(super) fn find_losses(&mut self, glance: &Glance, obstacles: &[Rect]) {
        self.losses.all.clear();
        if self.mail.hurried {
            return;
        }
        let (trace, since) = (glance.session.trace(), self.losses_since(glance));
        let sent = trace.sent_before(glance.now.cursor().events);
        let recent = trace.messages_in(sent.saturating_sub(RECENT)..sent).rev();
        let lost = recent.filter(|(id, row)| row.ends >= since && is_lost(glance, *id, row));
        let mut lost: Vec<_> =
            lost.filter(|(_, row)| self.direction.shows_type(row.tag.name)).map(|(id, row)| (id, *row)).collect();
        if let Some(subject) = glance.now.subject() {
            lost.retain(|(id, _)| !subject.is_complete && !subject.has_message(*id));
        }
        // A node that is down has its own cross.
        lost.retain(|(_, row)| row.fate != Fate::NobodyThere || (self.lesson.is_some() && self.scene.is_none()));
        // A cut link has its break where the cross would be.
        lost.retain(|(_, row)| self.lesson.is_some() || !self.links.is_cut(row.name.from, row.name.to));
        let has_cards = self.scene.is_none() && matches!(self.detail, Detail::Cards(_));
        // Elsewhere words would come and go too fast to be read.
        let has_words = has_cards && (glance.pace == 0.0 || self.lesson.is_some());
        if !self.direction.shows_heartbeats() || (has_words && lost.len() <= MOST) {
            self.losses.read(glance, &lost);
            lost.retain(|(id, _)| self.direction.shows_heartbeats() || !self.losses.contents[id].is_heartbeat);
        }
        lost.into_iter().for_each(|(id, message)| self.add_loss(id, message));
        // The break of a partition says why messages are lost, and a scene has its headline.
        if self.scene.is_none() && self.partition.is_empty() {
            self.label_losses(glance, has_words, obstacles);
        }
    }

    fn losses_since(&self, glance: &Glance) -> Time {
        if let Some((lesson, step)) = self.lesson.as_ref().zip(glance.now.step.as_ref()) {
            return lesson.told_since(step);
        }
        let latest = glance.now.cursor().latest().and_then(|event| glance.session.trace().event(event));
        let second = (glance.pace * 1_000.0).max(glance.session.scenario().pace.0 as f64);
        Time(latest.map_or(0, |event| event.at.0).saturating_sub((SECONDS * second) as u64))
    }

    fn add_loss(&mut self, id: MsgId, message: MessageRow) {
        let Some(lane) = self.message_lane(message.name.from, message.name.to) else { return };
        let share =
            if message.fate == Fate::NobodyThere { AT_RECEIVER } else { self.break_on(lane).unwrap_or(doom(id)) };
        let way = lane.until(share);
        let shares_cross = |loss: &&mut Loss| {
            let (one, other) = (loss.message.name, message.name);
            (one.from == other.from && (one.to == other.to || self.scene.is_some()))
                || loss.way.end.distance(way.end) < APART
        };
        if let Some(loss) = self.losses.all.iter_mut().find(shares_cross) {
            loss.count += 1;
        } else if self.losses.all.len() < MOST {
            self.losses.all.push(Loss { id, message, count: 1, way, label: None, is_named: false });
        }
    }

    fn label_losses(&mut self, glance: &Glance, has_words: bool, obstacles: &[Rect]) {
        let (room, has_words) = (self.room(), has_words && self.losses.all.len() <= MOST_NAMED);
        let crosses = self.losses.all.iter().map(|loss| Rect { middle: loss.way.end, size: point(4.0, 4.0) });
        let mut placer = Placer { obstacles: obstacles.iter().copied().chain(crosses).collect(), reach: 0.0 };
        for loss in &mut self.losses.all {
            let (at, right) = (loss.way.end, loss.way.along(1.0).right());
            if has_words && loss.message.fate == Fate::Lost {
                let phrase = loss.phrase(self.losses.contents.get(&loss.id), glance);
                let aside = point(right.x * (ASIDE.0 + Placer::size(&phrase).x / 2.0), right.y * ASIDE.1);
                loss.label = placer.place(phrase, [at.plus(aside), at.minus(aside)].map(|wanted| (wanted, 16.0, room)));
            }
            loss.is_named = loss.label.is_some();
            if !loss.is_named && loss.count > 1 {
                let count =
                    Phrase::of(glance.lang.pick(told!("{} lost", "丢失 {} 条", loss.count)), Look::Warning, false);
                let beside = at.plus(point(6.0 + Placer::size(&count).x / 2.0, 0.0));
                loss.label = placer.place(count, [(beside, 4.0, room)]);
            }
        }
    }
}
