//! The diagram as the illustration of a text. It ends at the cursor, and leaves out all that it has no words for: how the run was set
//! up, and events that have neither an arrow nor a stamp.

use super::SpaceTimeView;
use super::flight::{End, Flight};
use super::rows::{Dot, Sort};
use crate::phrase::{Look, Phrase};
use crate::scale::span_text;
use crate::{Glance, wording};
use netsplit_analysis::picture::Act;
use netsplit_analysis::picture::diagram::is_client;
use netsplit_sim::trace::{MessageRow, What};
use netsplit_sim::{EventId, InterventionKind, Time, Trace, told};
use netsplit_text::{Words, words};

/// Messages say how long they took only if the slowest in view took so many times as long as the fastest.
const UNEVEN: f64 = 1.4;
/// With more messages in view, there is no room for that.
const MOST_TIMED: usize = 4;
/// An illustration shows at least the time that plays in so many seconds.
const SHORTEST: u64 = 2;

/// The word for a fault that an illustration shows. The others only set the run up, or are seen on an arrow.
pub(super) fn fault_word(trace: &Trace, event: EventId) -> Option<Words> {
    let What::Fault(index) = trace.event(event)?.what else { return None };
    Some(match trace.faults().get(index as usize)?.kind {
        InterventionKind::Partition => words("partition", "分区"),
        InterventionKind::Cut => words("link cut", "链路切断"),
        InterventionKind::Heal | InterventionKind::Mend => words("healed", "恢复"),
        kind => wording::outage(kind)?,
    })
}

impl SpaceTimeView {
    /// Whether it illustrates a text along an axis of time.
    pub(super) fn is_timed_illustration(&self) -> bool {
        self.is_illustration && self.topic.is_none()
    }

    /// The time up to which an illustration needs room: for the run so far, and for the whole arrows of its subject.
    pub(super) fn illustrated_until(&self, glance: &Glance) -> Time {
        let least = glance.now.cursor().time.max(Time(glance.session.scenario().pace.0.saturating_mul(SHORTEST)));
        let messages = self.told(glance).into_iter().flat_map(|subject| subject.messages());
        // A message that is held back for good would squeeze all the rest.
        messages.map(|it| it.row.ends.min(Time(least.0.saturating_mul(2)))).fold(least, Time::max)
    }

    pub(super) fn leave_out_unexplained(&mut self, glance: &Glance) {
        let (trace, done) = (glance.session.trace(), self.done);
        let is_past = |flight: &Flight| trace.message(flight.id).is_some_and(|row| row.cause.0 < done);
        self.rows.flights.retain(is_past);
        self.rows.marks.retain(|mark| mark.id.0 < done && fault_word(trace, mark.id).is_some());
        let mut dots = std::mem::take(&mut self.rows.dots);
        dots.retain(|dot| dot.id.0 < done && self.is_explained(dot, glance));
        for dot in &mut dots {
            // A fault that only set the run up may still have an arrow or a stamp.
            if matches!(dot.sort, Sort::Fault(_)) && fault_word(trace, dot.id).is_none() {
                dot.sort = Sort::Usual;
            }
        }
        self.rows.dots = dots;
        self.leave_out_overlapping_requests(glance);
    }

    /// A client waits for each answer. Another node may work on several requests at once, whose bars could not be told apart.
    fn leave_out_overlapping_requests(&mut self, glance: &Glance) {
        let bars = &mut self.requests.bars;
        let mut crowded = Vec::new();
        for (place, bar) in bars.iter().enumerate() {
            let node = glance.session.trace().event(bar.event).and_then(|row| row.somewhere());
            let overlaps = bars[..place].iter().any(|it| it.from.y == bar.from.y && it.to.x > bar.from.x);
            if overlaps && node.is_some_and(|node| !is_client(glance.session, node)) {
                crowded.push(bar.from.y);
            }
        }
        bars.retain(|bar| !crowded.contains(&bar.from.y));
    }

    fn is_explained(&self, dot: &Dot, glance: &Glance) -> bool {
        let has_arrow = self.arrows().any(|it| it.from == dot.at || (it.to == dot.at && it.end == End::Arrow));
        // The mark of a wrong node needs a place, and the answer to a request is the likely one.
        let is_answer = self.requests.bars.iter().any(|bar| bar.is_answered && bar.to == dot.at);
        let is_in_lane = |node| self.tracks.lane(node).is_some_and(|lane| self.lanes.y(lane) == dot.at.y);
        has_arrow
            || (is_answer && glance.now.wrong.iter().any(|(node, _)| is_in_lane(*node)))
            || self.readings.stamp(dot.id).is_some()
            || fault_word(glance.session.trace(), dot.id).is_some()
            || self.is_told(dot.id, glance)
    }

    /// Whether the subject has a mark at an event.
    fn is_told(&self, event: EventId, glance: &Glance) -> bool {
        self.told(glance).is_some_and(|subject| subject.acts.iter().any(|it| it.acts().contains(&Act::Event(event))))
    }

    /// The words at finished writes to a disk, and at the crashes, restarts and pauses that the subject does not mark.
    pub(super) fn event_words(&self, glance: &Glance) -> Vec<(EventId, Phrase)> {
        let mut labels = Vec::new();
        for dot in &self.rows.dots {
            let trace = glance.session.trace();
            let is_durable = trace.event(dot.id).is_some_and(|row| row.what == What::Durable);
            let word = if is_durable { Some(words("on disk", "已写入磁盘")) } else { fault_word(trace, dot.id) };
            if self.is_timed_illustration()
                && let Some(word) = word
                && !self.is_told(dot.id, glance)
            {
                labels.push((dot.id, Phrase::of(glance.lang.of(word).to_owned(), Look::Name, false)));
            }
        }
        labels
    }

    /// How long a message took, if an author has chosen the times, and the messages in them differ. A problem may ask just that.
    pub(super) fn duration_label(&self, row: &MessageRow, glance: &Glance) -> Option<Phrase> {
        let (direction, trace) = (glance.now.direction(), glance.session.trace());
        if direction.times().is_none() || !direction.shows_figures() || direction.is_of_problem() {
            return None;
        }
        let rows = self.arrows().filter(|it| it.end != End::Cross).filter_map(|it| trace.message(it.id));
        let durations = Vec::from_iter(rows.map(|it| it.ends.since(it.sent).0));
        let (least, most) = (*durations.iter().min()?, *durations.iter().max()?);
        if (most as f64) < UNEVEN * least as f64 || durations.len() > MOST_TIMED {
            return None;
        }
        let took = span_text(row.ends.since(row.sent));
        Some(Phrase::of(glance.lang.pick(told!("· takes {took}", "· 用时 {took}")), Look::Name, false))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Language;
    use crate::fixture::{glance, look, runs};
    use netsplit_protocols::picture::PictureKind;
    use netsplit_teaching::lesson::{Direction, Show};

    #[test]
    fn an_event_without_an_arrow_or_a_stamp_is_left_out() {
        for session in runs("[network]\nlatency = \"10ms\"", 20) {
            let dots = |picture| {
                let show = Show { picture, rows: Some(Vec::new()), messages: Some(Vec::new()), ..Show::default() };
                let (direction, mut now) = (Direction::of_show(&show, &*session), look(&*session));
                now.direct(&direction, &*session, Language::En);
                let mut view = SpaceTimeView::new();
                view.set_large(true, &*session);
                view.layout(840.0, 400.0, &*session);
                view.frame(&glance(&*session, &now, 0.0));
                view.show(&view.showing.directed(&direction, view.kinds()), &*session);
                view.frame(&glance(&*session, &now, 0.0));
                let is_bare = |dot: &&Dot| view.readings.stamp(dot.id).is_none();
                (view.topic.is_some(), view.rows.dots.iter().filter(is_bare).count())
            };
            let ((has_steps, usual), (_, illustrated)) = (dots(PictureKind::Cards), dots(PictureKind::Diagram));
            assert_eq!(illustrated, if has_steps { usual } else { 0 });
        }
    }
}
