//! How much simulated time a lesson takes.

use super::puzzle::Puzzle;
use super::{Aids, Lesson, begin, play_with_aids};
use netsplit_sim::{Span, Time};

/// The time at which a lesson ends if every step is played as it is meant. `None` if it cannot be played.
pub fn end(lesson: &Lesson) -> Option<Time> {
    end_with_aids(lesson, &[])
}

/// As [`end`], for the longest run of a lesson that has reruns. A puzzle has no end.
pub fn end_with_aids(lesson: &Lesson, aids: &[Aids]) -> Option<Time> {
    if Puzzle::of(aids).is_some() {
        return None;
    }
    let (mut session, mut latest) = (begin(lesson).ok()?, Time::ZERO);
    for (place, step) in lesson.steps.iter().enumerate() {
        let aids = aids.get(place).cloned().unwrap_or_default();
        play_with_aids(step, &aids, &mut session, Time(Span::secs(60).0)).ok()?;
        latest = latest.max(session.cursor().time);
    }
    Some(latest)
}
