//! The caption below the large diagram: what a receive has done, or what a snapshot has recorded, or what the stamps mean.

use super::SpaceTimeView;
use super::clocks::Merge;
use super::steps::Topic;
use crate::phrase::{Look, Phrase, Typesetter};
use crate::{Glance, Thing};
use netsplit_text::{Words, words};

/// The height of the caption, in pixels.
pub const HEIGHT: f64 = 76.0;

const LAMPORT: Words = words("A number is the node's logical clock.", "数字是节点的逻辑时钟。");
const VECTOR: Words = words("A vector counts the known events of each node.", "向量记录已知的各节点的事件数。");
const FAINT: Words = words("A faint message has changed nothing shown here.", "浅色的消息没有改变这里显示的状态。");

impl SpaceTimeView {
    /// The receive that the caption explains: the one under the pointer, or else the latest in view.
    pub(super) fn explained_merge(&self, glance: &Glance) -> Option<Merge> {
        if self.topic != Some(Topic::Clocks) || self.pair.is_some() {
            return None;
        }
        let merge =
            |event| Merge::at(glance.session.trace(), event, &|it| Some(self.readings.stamp(it)?.clock.clone()));
        match glance.hover {
            Some(Thing::Event(event)) => merge(event),
            _ => {
                let past = self.rows.dots.iter().rev().map(|dot| dot.id).filter(|event| event.0 < self.done);
                // A receive that the note does not tell of would take the eye.
                let subject = self.told(glance).filter(|it| it.is_complete);
                past.filter_map(merge).find(|it| subject.is_none_or(|subject| subject.has_message(it.message)))
            }
        }
    }

    /// How many entries the clocks in view have, if the protocol keeps any.
    pub(super) fn entries(&self) -> Option<usize> {
        self.rows
            .dots
            .iter()
            .filter_map(|dot| self.readings.stamp(dot.id))
            .map(|it| it.entries())
            .find(|count| *count > 0)
    }

    /// The lines of the caption, unless two events are compared. Each is at most `room` pixels wide.
    pub(super) fn caption(&self, glance: &Glance, room: f64) -> Vec<Phrase> {
        if self.is_timed_illustration() {
            return Vec::new();
        }
        let Some(snapshot) = &self.snapshots.latest else {
            let legend = self.entries().map(|count| if count == 1 { LAMPORT } else { VECTOR });
            let legend = legend.or((self.fades_messages() && self.size.y < self.screen.y).then_some(FAINT));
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
