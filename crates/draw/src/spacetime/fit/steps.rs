//! The visible range of an axis of steps: about a dozen of them, which move on when the cursor leaves them.

use crate::axis::TICK;
use crate::spacetime::SpaceTimeView;
use crate::spacetime::steps::Topic;

/// The room before the first step in view, for its stamp, and after the last, for messages in flight. In steps.
const MARGINS: (f64, f64) = (0.7, 1.2);
/// A short run is spread over the width, but as if it had at least so many steps.
const FEWEST: u32 = 6;
/// A step is at least so wide, in pixels...
const NARROWEST: f64 = 32.0;
/// ...and so wide for each entry of a vector. Stamps that are wider than a step stand on both sides of their lane.
const ENTRY: f64 = 16.0;

impl SpaceTimeView {
    /// How many steps after the first one are in view, unless somebody zooms.
    pub(super) fn steps_in_view(&self) -> f64 {
        // A snapshot takes a step for the marker of each channel.
        let most = if self.topic == Some(Topic::Snapshots) { 18 } else { 11 };
        let forecast = &self.fit.forecast;
        let wanted = if forecast.is_short { forecast.steps.clamp(FEWEST, most) } else { most };
        let room = self.window.scale.width / NARROWEST.max(ENTRY * self.fit.entries as f64) - MARGINS.0 - MARGINS.1;
        room.floor().clamp(2.0, f64::from(wanted))
    }

    /// Keeps the steps at their width, and the cursor among them.
    pub(super) fn fit_steps(&mut self) {
        self.fit.entries = self.entries().unwrap_or(self.fit.entries);
        let (tick, margins) = (TICK.0 as f64, MARGINS.0 + MARGINS.1);
        if !self.fit.is_released {
            self.window.scale.per_pixel = (self.steps_in_view() + margins) * tick / self.window.scale.width;
        }
        let scale = self.window.scale;
        let (first, count) = (scale.from / tick + MARGINS.0, (scale.span() / tick - margins).max(0.0));
        let (cursor, last) = (self.cursor.0 as f64 / tick, self.index.furthest().0 as f64 / tick);
        // After a jump back, the steps that led to the cursor matter more than those after it.
        let wanted =
            if self.is_at_note || cursor < first - 1.5 { cursor - count } else { first.clamp(cursor - count, cursor) };
        self.window.follow_to((wanted.min(last - count).max(0.0) - MARGINS.0) * tick);
    }

    /// Gives steps their usual width again. An axis of time keeps its zoom.
    pub fn reset_step_width(&mut self) {
        self.fit.is_released &= self.topic.is_none();
    }

    /// Shows all steps that are recorded.
    pub(super) fn show_all_steps(&mut self) {
        let (tick, last) = (TICK.0 as f64, self.index.furthest().0 as f64);
        self.fit.is_released = last > self.steps_in_view() * tick;
        self.window.fit(-MARGINS.0 * tick, last + MARGINS.1 * tick);
        self.window.follow();
    }
}
