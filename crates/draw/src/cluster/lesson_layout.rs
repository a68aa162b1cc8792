//! Plays a lesson ahead and measures its cards, so that each node has one form and one seat in all steps.

use super::ClusterView;
use super::cards::{CardLayer, Form};
use super::layout::{Demand, MOST_LINES};
use crate::lesson_step::LessonStep;
use crate::operations::Asked;
use crate::wording::Language;
use crate::{Glance, Now};
use netsplit_analysis::picture::{self, Partition};
use netsplit_protocols::picture::PictureKind;
use netsplit_run::Session;
use netsplit_sim::{NodeId, Span, Time};
use netsplit_teaching::lesson::puzzle::play_solution;
use netsplit_teaching::lesson::{self, Direction, Lesson};

/// Of a step's events, about so many are measured.
const SAMPLES: u32 = 16;
/// A step that never ends is played until then.
const LATEST: Time = Time(Span::secs(60).0);

/// The room that all steps of a lesson need.
pub struct LessonLayout {
    lang: Language,
    /// The nodes that no step shows on cards. Nothing if no step has cards.
    hidden: Option<Vec<NodeId>>,
    /// By part, the most rows that one of its nodes has.
    pub row_counts: Vec<usize>,
    /// By part, the room for a figure and the room for a card.
    demands: Vec<[Demand; 2]>,
    needs_captions: bool,
    /// The groups of its first partition.
    planned: Vec<Vec<NodeId>>,
    /// By step, the time that it took to get there from the last other moment.
    lead_ups: Vec<Span>,
}

impl LessonLayout {
    fn of(lesson: &Lesson, lang: Language) -> LessonLayout {
        let mut layout = LessonLayout {
            lang,
            hidden: None,
            row_counts: Vec::new(),
            demands: Vec::new(),
            needs_captions: lesson.steps.iter().any(|step| step.pick.is_some()),
            planned: Vec::new(),
            lead_ups: Vec::new(),
        };
        let Ok(mut session) = lesson::begin(lesson) else { return layout };
        let (mut view, mut now, mut lead_up) = (ClusterView::new(), Now::default(), Span::ZERO);
        for (place, step) in lesson.steps.iter().enumerate() {
            let (start, direction) = (session.cursor(), Direction::of(step, &*session));
            let has_cards = step.show.picture == PictureKind::Cards;
            layout.lead_ups.push(lead_up);
            if has_cards {
                layout
                    .hidden
                    .get_or_insert_with(|| direction.hidden().to_vec())
                    .retain(|it| !direction.shows_node(*it));
                now.direct(&direction, &*session, lang);
                now.step = Some(LessonStep::new(place, start, &step.text.en));
                view.cards = CardLayer::default();
                view.find_nodes(&*session);
                layout.measure(&mut view, &mut now, &*session, 0.0);
            }
            if let Some(puzzle) = lesson.puzzle.as_ref().filter(|_| place + 1 == lesson.steps.len()) {
                play_solution(puzzle, &mut *session);
            }
            if lesson::take(step, &mut session, LATEST).is_err() {
                break;
            }
            if layout.planned.is_empty() {
                layout.planned = Partition::of(&*session).groups;
            }
            if step.rerun.is_some() {
                lead_up = Span::ZERO;
            } else if session.cursor() != start {
                lead_up = session.cursor().time.since(start.time);
                if has_cards {
                    replay(&mut *session, start.events, |session| layout.measure(&mut view, &mut now, session, 1.0));
                }
            }
        }
        layout
    }

    /// Makes room for the cards at the cursor. Their form is not known before the last step, so it measures both.
    fn measure(&mut self, view: &mut ClusterView, now: &mut Now, session: &dyn Session, pace: f64) {
        now.look(session);
        let (asked, direction, parts) = (Asked::default(), now.direction(), session.parts());
        let glance = Glance { lang: self.lang, pace, ..Glance::bare(session, now, &asked) };
        let arrows = picture::arrows(session, None);
        view.cards.read(&glance, &view.outside, arrows.as_ref());
        self.needs_captions |= arrows.is_some()
            || view.cards.nodes.iter().any(|data| data.quorum_size.is_some())
            || picture::quorums(session).iter().any(|quorum| direction.shows_quorum(quorum));
        let count = session.about().parts.len();
        self.row_counts.resize(count, 0);
        self.demands.resize(count, Default::default());
        for (nth, rows) in [Form::FIGURE_ROWS, usize::MAX].into_iter().enumerate().filter(|_| parts.len() <= MOST_LINES)
        {
            view.cards.choose_forms(&glance, &view.symbols, Some(&vec![rows; count]));
            for fitter in view.fitters(&glance).filter(|fitter| direction.shows_node(fitter.now.id)) {
                let part = parts[fitter.now.id.index()];
                self.row_counts[part] = self.row_counts[part].max(fitter.data.own_rows());
                self.demands[part][nth] = self.demands[part][nth].max(fitter.demand());
            }
        }
    }

    fn demand(&self) -> Demand {
        let parts = self.demands.iter().zip(&self.row_counts);
        parts.map(|(both, rows)| both[usize::from(*rows > Form::FIGURE_ROWS)]).fold(Demand::default(), Demand::max)
    }

    /// The time from which a step's text may tell what has happened.
    pub fn told_since(&self, step: &LessonStep) -> Time {
        Time(step.start.time.0.saturating_sub(self.lead_ups.get(step.place).map_or(0, |span| span.0)))
    }
}

/// Shows `see` some moments between the first `events` events and the cursor, and returns to the cursor.
fn replay(session: &mut dyn Session, events: u32, mut see: impl FnMut(&dyn Session)) {
    let end = session.cursor();
    let stride = end.events.saturating_sub(events) / SAMPLES + 1;
    for events in (events + 1..end.events).step_by(stride as usize) {
        session.seek(events);
        see(session);
    }
    session.seek(end.events);
    if session.cursor().time < end.time {
        session.seek_time(end.time);
    }
    see(session);
}

impl ClusterView {
    /// Keeps room for all steps of the open lesson, if there is one. Lay the picture out again if this returns true.
    /// `is_same` says whether it is the lesson of the last call.
    pub fn follow_lesson(&mut self, open: Option<&Lesson>, is_same: bool, lang: Language) -> bool {
        if is_same && self.lesson.as_ref().map(|layout| layout.lang) == open.map(|_| lang) {
            return false;
        }
        self.lesson = open.map(|lesson| LessonLayout::of(lesson, lang));
        if let Some(layout) = &self.lesson {
            (self.demand, self.needs_captions) = (layout.demand(), layout.needs_captions);
            if !layout.planned.is_empty() {
                self.planned = layout.planned.clone();
            }
            self.read = None;
        }
        self.needs_captions |= !self.planned.is_empty();
        true
    }

    /// The nodes that have a seat above the footer. One that only some steps of a lesson hide keeps its seat.
    pub(super) fn with_seats(&self) -> impl Iterator<Item = NodeId> {
        let hidden = self.lesson.as_ref().and_then(|layout| layout.hidden.as_ref());
        let is_kept =
            move |node: &NodeId| hidden.is_some_and(|hidden| !hidden.contains(node)) && !self.footer.has(*node);
        self.ids().filter(move |node| self.is_shown(*node) || is_kept(node))
    }
}
