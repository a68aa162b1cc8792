//! The frames of a moving picture: which moment of the run each shows, and for how long. No clock has a say in it.

use crate::app::state::playing::run::reading_time;
use netsplit_sim::{Span, Time};
use netsplit_teaching::lesson::notes::PlacedNote;
use std::ops::{Range, RangeInclusive};

/// How long a frame is shown while the run moves, in milliseconds. A GIF counts in tens.
pub(super) const FRAME: u32 = 50;
/// The number of frames from one note to the next. Within these bounds, the run has its own pace.
const TO_NEXT_NOTE: RangeInclusive<u64> = 16..=40;
/// The same for a stretch without notes.
const IN_STRETCH: RangeInclusive<u64> = 20..=300;
/// How long the end of a stretch is shown before the picture begins again, in milliseconds.
const AT_END: u32 = 2_000;

/// One frame.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Shot {
    pub time: Time,
    /// The place of the note whose sentence stands above the figure.
    pub note: Option<usize>,
    /// Whether the run stands still here: at that note, or at the end of the stretch.
    pub is_still: bool,
    /// In milliseconds.
    pub lasts: u32,
}

/// Waits at each note, and moves from one to the next. `pace` is the simulated time in a second of watching.
pub(super) fn of_notes(notes: &[PlacedNote], pace: Span) -> Vec<Shot> {
    let mut shots = Vec::new();
    for (place, note) in notes.iter().enumerate() {
        let before = place.checked_sub(1);
        // Chats show the first frame until the picture plays, so that has a sentence. But a single note would never move.
        if before.is_some() || notes.len() == 1 {
            let from = before.map_or(Time::ZERO, |before| notes[before].at.time);
            shots.extend(moving(from..note.at.time, pace, TO_NEXT_NOTE, before));
        }
        shots.push(Shot { time: note.at.time, note: Some(place), is_still: true, lasts: reading_time(note) as u32 });
    }
    shots
}

/// Moves through a stretch of time, and waits at its end.
pub(super) fn of_stretch(times: Range<Time>, pace: Span) -> Vec<Shot> {
    let end = Shot { time: times.end, note: None, is_still: true, lasts: AT_END };
    moving(times, pace, IN_STRETCH, None).chain([end]).collect()
}

/// Frames at even steps of time, none of them at the end of `times`.
fn moving(
    times: Range<Time>,
    pace: Span,
    frames: RangeInclusive<u64>,
    note: Option<usize>,
) -> impl Iterator<Item = Shot> {
    let span = times.end.since(times.start);
    let at_own_pace = span.0 / pace.scale(FRAME.into(), 1000).0.max(1);
    let count = at_own_pace.clamp(*frames.start(), *frames.end()).min(span.0);
    (0..count).map(move |nth| Shot { time: times.start + span.scale(nth, count), note, is_still: false, lasts: FRAME })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stretch_has_its_own_pace_unless_that_is_too_short_or_too_long() {
        let frames = |millis| {
            let shots = of_stretch(Time(7)..Time(7) + Span::millis(millis), Span::millis(100));
            assert!(shots.is_sorted_by(|one, next| one.time < next.time));
            assert_eq!((shots[0].time, shots.last().unwrap().time), (Time(7), Time(7) + Span::millis(millis)));
            shots.len() - 1
        };
        assert_eq!([0, 1, 500, 3_600_000].map(frames), [0, 20, 100, 300]);
    }
}
