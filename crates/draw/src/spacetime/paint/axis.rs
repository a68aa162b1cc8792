//! Paints the time axis with the breaks of its folds.

use super::Painter;
use crate::folds::Idle;
use crate::geometry::point;
use crate::ruler::MARKS;
use crate::scale::time_text;
use crate::surface::Align;
use netsplit_sim::told;
use netsplit_text::SharedSort;

/// Half the width of a break, in pixels.
const HALF: f64 = 3.5;
/// How far the edge of a break goes down from one corner to the next, and how far to each side.
const ZIGZAG: (f64, f64) = (7.0, 2.0);

impl Painter<'_> {
    /// The axis with its times.
    pub(super) fn axis(&self) {
        if self.field.has_steps {
            return self.legend();
        }
        let marks = self.field.scale.marks(self.view.axis(), MARKS);
        self.ruler().axis_with(&marks, self.view.cursor, self.field.scale.x(self.view.cursor));
    }

    /// The folds that the run has come to.
    fn folds(&self) -> impl Iterator<Item = (Idle, f64)> {
        let now = self.field.scale.x(self.field.now);
        self.field.scale.breaks().filter(move |(_, x)| *x <= now)
    }

    /// A gap with jagged edges through all lanes for each fold.
    pub(super) fn breaks(&self) {
        let (step, aside) = ZIGZAG;
        let corners = ((self.bottom() - self.top()) / step).ceil() as u32;
        let corner =
            |x: f64, nth: u32| point(x + [aside, -aside][nth as usize % 2], self.top() + step * f64::from(nth));
        for (_, x) in self.folds() {
            self.surface.begin_path();
            let left = (0..=corners).map(|nth| corner(x - HALF, nth));
            left.chain((0..=corners).rev().map(|nth| corner(x + HALF, nth)))
                .for_each(|at| self.surface.line_to(at.x, at.y));
            self.surface.fill(&self.palette.surface);
            self.surface.stroke(&self.palette.line.mix(&self.palette.line_strong, 0.5), 1.0);
        }
    }

    /// Paints over the events that an explanation has folded away.
    pub(super) fn clear_folds(&self) {
        self.surface.begin_path();
        for (stretch, _) in self.folds().filter(|(stretch, _)| self.events_in(*stretch) > 0) {
            let [from, to] = [stretch.from, stretch.to].map(|time| self.field.scale.x(time));
            self.surface.add_rect(from, self.top(), to - from, self.bottom() - self.top());
        }
        self.surface.fill(&self.palette.surface);
        self.breaks();
    }

    fn events_in(&self, stretch: Idle) -> u32 {
        stretch.events(self.glance.session.trace())
    }

    /// How long each fold is, at the end of its break. Where they crowd, they take two lines, and lose their word.
    pub(super) fn break_lengths(&self) {
        let (font, (least, most)) = (&self.palette.fonts.small, self.ruler().field());
        let is_crowded = self.folds().count() as f64 * 130.0 > most.x - least.x && !self.view.showing.vertical;
        let (mut folds, mut taken) = (self.folds().collect::<Vec<_>>(), Vec::<(usize, f64, f64)>::new());
        // The longest gets its label first.
        folds.shared_sort_by_key(|(stretch, _)| std::cmp::Reverse(stretch.length().0));
        for (stretch, x) in folds {
            let length =
                time_text(stretch.length().0, usize::from(!(10_000_000..1_000_000_000).contains(&stretch.length().0)));
            let text = match self.events_in(stretch) {
                _ if is_crowded => length,
                0 => self.glance.lang.pick(told!("{length} idle", "空闲 {length}")),
                events => {
                    self.glance.lang.pick(told!("{length}, other events: {events}", "{length}，其他事件 {events} 个"))
                }
            };
            let width = self.surface.width_of(&text, font) + 8.0;
            let mut at = self.ruler().screen(point(x, self.bottom() - 10.0));
            at.x = at.x.min(most.x - width / 2.0);
            if !self.view.showing.vertical {
                let meets =
                    |line: usize| taken.iter().any(|it| it.0 == line && (it.1 - at.x).abs() < (it.2 + width) / 2.0);
                let Some(line) = (0..2).find(|line| !meets(*line)) else { continue };
                taken.push((line, at.x, width));
                at.y -= 16.0 * line as f64;
            }
            self.surface.upright(|| {
                self.surface.rounded(at.x - width / 2.0, at.y - 8.0, width, 16.0, 4.0);
                self.surface.fill(&self.palette.well);
                self.surface.text(&text, at.x, at.y, font, &self.palette.muted, Align::Middle);
            });
        }
    }
}
