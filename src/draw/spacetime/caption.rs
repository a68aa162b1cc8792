//! The caption below the large diagram: two events compared, or what a snapshot has recorded, or what the stamps mean.

use super::SpaceTimeView;
use crate::draw::Glance;
use crate::draw::phrase::{Look, Phrase, Typesetter};
use netsplit_scenario::Selection;
use netsplit_sim::EventId;
use netsplit_sim::causality::vector;
use netsplit_study::picture;
use netsplit_text::{Words, words};

/// The height of the caption, in pixels.
pub const HEIGHT: f64 = 72.0;
/// Longer vectors are not stacked.
const MOST_ENTRIES: usize = 8;

const BEFORE: Words = words("A happened before B", "A 先于 B 发生");
const CONCURRENT: Words = words("A and B are concurrent", "A 与 B 并发");
const NONE_GREATER: Words = words("No entry of A is greater.", "A 没有更大的分量。");
const EACH_GREATER: Words = words("Each has a greater entry.", "各有一个更大的分量。");
const SMALLER: Words = words("So A has the smaller clock.", "所以 A 的时钟值较小。");
const NOT_SHOWN: Words = words("The clocks do not show it.", "从时钟看不出这一点。");
const LAMPORT: Words = words("A number is the node's logical clock.", "数字是节点的逻辑时钟。");
const VECTOR: Words = words("A vector counts the known events of each node.", "向量记录已知的各节点的事件数。");
const FAINT: Words = words("A faint message has changed nothing.", "浅色的消息没有改变任何状态。");

/// The selected event and the one that it is compared with.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pair {
    /// A and B, in the order of the run.
    pub events: [EventId; 2],
    /// The protocol's own clocks at them, or else their vector times. Empty if they are too long.
    pub clocks: [Vec<u64>; 2],
    pub is_ordered: bool,
}

impl Pair {
    /// How the events are ordered, and what their clocks say of that.
    pub fn verdict(&self) -> (Words, Option<Words>) {
        let [a, b] = &self.clocks;
        let exceeds = |one: &[u64], other: &[u64]| one.iter().zip(other).any(|(one, other)| one > other);
        let reason = match (self.is_ordered, exceeds(a, b), exceeds(b, a)) {
            (true, false, true) if a.len() == 1 => SMALLER,
            (true, false, true) => NONE_GREATER,
            (false, true, true) => EACH_GREATER,
            _ => NOT_SHOWN,
        };
        (if self.is_ordered { BEFORE } else { CONCURRENT }, Some(reason).filter(|_| !a.is_empty()))
    }
}

impl SpaceTimeView {
    /// Brings the pair of events up to date.
    pub(super) fn find_pair(&mut self, glance: &Glance) {
        let events = match (glance.pinned, glance.selection) {
            (Some(one), Some(Selection::Event(other))) if one != other && self.is_large => {
                Some([one.min(other), one.max(other)])
            }
            _ => None,
        };
        if self.pair.as_ref().map(|pair| pair.events) == events {
            return;
        }
        let session = glance.session;
        let own = |event: EventId| {
            let mut counts = None;
            picture::clocks(session, event.0..event.0 + 1, &mut |_, clock, _| counts = picture::counts(clock));
            counts
        };
        let time = |event| vector(session.trace(), event, session.names().len()).into_iter().map(u64::from).collect();
        self.pair = events.map(|events| {
            let clocks: [Vec<u64>; 2] =
                own(events[0]).zip(own(events[1])).map_or_else(|| events.map(time), <[Vec<u64>; 2]>::from);
            let clocks = if clocks[0].len() <= MOST_ENTRIES { clocks } else { Default::default() };
            Pair { events, clocks, is_ordered: !self.way.events.is_empty() }
        });
    }

    /// How many entries the clocks in view have, if the protocol keeps any.
    pub(super) fn entries(&self) -> Option<usize> {
        self.rows
            .dots
            .iter()
            .filter_map(|dot| self.readings.stamp(dot.id))
            .map(|it| it.entries)
            .find(|count| *count > 0)
    }

    /// The lines of the caption, unless two events are compared. Each is at most `room` pixels wide.
    pub(super) fn caption(&self, glance: &Glance, room: f64) -> Vec<Phrase> {
        let Some(snapshot) = &self.snapshots.latest else {
            let legend = self.entries().map(|count| if count == 1 { LAMPORT } else { VECTOR });
            let legend = legend.or((self.is_busy() && self.size.y < self.screen.y).then_some(FAINT));
            return Vec::from_iter(legend.map(|it| Phrase::of(glance.lang.of(it).to_owned(), Look::Note, false)));
        };
        let setter = Typesetter { names: glance.names(), lang: glance.lang };
        let mut lines: Vec<Phrase> = Vec::new();
        for phrase in snapshot.summary.iter().map(|item| setter.phrase(std::slice::from_ref(item), None)) {
            match lines.last_mut().filter(|line| line.width + phrase.width < room) {
                Some(line) => line.append(phrase),
                None => lines.push(phrase),
            }
        }
        lines
    }
}
