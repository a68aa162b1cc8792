//! How much simulated time a lesson takes, and what its steps are called.

use super::direction::Direction;
use super::puzzle::Puzzle;
use super::{Aids, Bilingual, Lesson, begin, play_with_aids};
use netsplit_sim::{Span, Time};

/// The time at which a lesson ends if every step is played as it is meant. `None` if it cannot be played.
pub fn end(lesson: &Lesson) -> Option<Time> {
    outline(lesson, &[]).map(|outline| outline.end)
}

/// What a lesson comes to if every step is played as it is meant.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outline {
    /// The caption of each step, with the names that it has there.
    pub captions: Vec<Option<Bilingual>>,
    /// When it ends. Of a lesson with reruns, that is the end of the longest run.
    pub end: Time,
}

/// Plays a lesson as it is meant. Nothing if that fails, or for a puzzle, which has no end.
pub fn outline(lesson: &Lesson, aids: &[Aids]) -> Option<Outline> {
    if Puzzle::of(aids).is_some() {
        return None;
    }
    let mut session = begin(lesson).ok()?;
    let mut outline = Outline { captions: Vec::new(), end: Time::ZERO };
    for (place, step) in lesson.steps.iter().enumerate() {
        let aids = aids.get(place).cloned().unwrap_or_default();
        let direction = Direction::of(&aids, &*session);
        outline.captions.push(aids.caption.as_ref().map(|caption| direction.say(caption, &*session)));
        play_with_aids(step, &aids, &mut session, Time(Span::secs(60).0)).ok()?;
        outline.end = outline.end.max(session.cursor().time);
    }
    Some(outline)
}
