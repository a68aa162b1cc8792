//! How much simulated time a lesson takes, and what its steps are called.

use super::direction::Direction;
use super::{Lesson, begin, take};
use netsplit_sim::{Span, Time};
use netsplit_text::Bilingual;

/// What a lesson comes to if every step is played as it is meant.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outline {
    /// The caption of each step, with the names that it has there.
    pub captions: Vec<Option<Bilingual>>,
    /// When it ends. Of a lesson with reruns, that is the end of the longest run.
    pub end: Time,
}

/// Plays a lesson as it is meant. Nothing if that fails, or for a puzzle, which has no end.
pub fn outline(lesson: &Lesson) -> Option<Outline> {
    if lesson.puzzle.is_some() {
        return None;
    }
    let mut session = begin(lesson).ok()?;
    let mut outline = Outline { captions: Vec::new(), end: Time::ZERO };
    for step in &lesson.steps {
        let direction = Direction::of(step, &*session);
        outline.captions.push(step.caption.as_ref().map(|caption| direction.say(caption, &*session)));
        take(step, &mut session, Time(Span::secs(60).0)).ok()?;
        outline.end = outline.end.max(session.cursor().time);
    }
    Some(outline)
}
