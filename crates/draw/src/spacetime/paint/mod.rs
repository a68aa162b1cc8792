//! Paints the space-time diagram: grid, lanes, messages, events, the shading over the future, the cursor, and the fixed
//! column of names.

mod axis;
mod caption;
mod chosen;
mod clocks;
mod contrast;
mod ends;
mod figure;
mod ground;
mod lit;
mod rows;
mod steps;
mod words;

use super::SpaceTimeView;
use super::rows::Field;
use crate::Glance;
use crate::palette::Palette;
use crate::ruler::Ruler;
use crate::surface::Surface;

impl SpaceTimeView {
    /// Paints it.
    pub fn paint(&self, surface: &Surface, palette: &Palette, glance: &Glance) {
        surface.begin();
        self.paint_picture(surface, palette, glance);
        surface.upright(|| self.subject.paint(surface, palette, glance));
    }

    /// Paints all but the subject of a note.
    pub(super) fn paint_picture(&self, surface: &Surface, palette: &Palette, glance: &Glance) {
        surface.turn(self.showing.vertical);
        let field = self.field(glance.session.trace(), self.drawn_until(glance));
        let painter = Painter { view: self, surface, palette, glance, field };
        let ruler = painter.ruler();
        ruler.clip(|| {
            painter.grid();
            painter.merge_column();
            painter.tint_cone();
            painter.lanes();
            painter.requests();
            painter.breaks();
            painter.density();
            painter.bridges();
            painter.snapshot();
            painter.flights();
            painter.dots();
            painter.contrast();
            painter.chosen();
            if painter.fades_future() {
                painter.veil();
            }
            painter.cone();
            painter.lit();
            painter.way();
            painter.cut();
            painter.ends();
        });
        painter.axis();
        painter.marks();
        painter.parting();
        painter.names();
        if self.printed.is_none() {
            painter.cursor();
        }
        painter.break_lengths();
        surface.upright(|| {
            painter.labels();
            painter.wrong_nodes();
            if self.is_large {
                painter.rings();
                painter.caption();
            }
        });
        painter.told();
        painter.pointer();
    }
}

struct Painter<'a> {
    view: &'a SpaceTimeView,
    surface: &'a Surface,
    palette: &'a Palette,
    glance: &'a Glance<'a>,
    field: Field<'a>,
}

impl Painter<'_> {
    /// Beside another run, between two events, or in a tinted future, what is yet to come is compared as well.
    fn fades_future(&self) -> bool {
        self.glance.contrast.is_none()
            && self.view.printed.is_none()
            && !self.view.is_timed_illustration()
            && self.view.pair.is_none()
            && !(self.field.has_steps && self.view.cone.is_some())
    }
    fn left(&self) -> f64 {
        self.view.gutter
    }
    fn top(&self) -> f64 {
        self.view.lanes.top
    }
    fn right(&self) -> f64 {
        self.view.size.x
    }
    fn bottom(&self) -> f64 {
        self.view.size.y
    }
    fn in_view(&self, x: f64) -> bool {
        x >= self.left() && x <= self.right()
    }

    fn ruler(&self) -> Ruler<'_> {
        let (right, bottom, showing) = (self.right(), self.bottom(), &self.view.showing);
        let (axis, top, turned) = (self.view.axis(), self.top(), showing.vertical);
        let (surface, palette, scale) = (self.surface, self.palette, &self.view.window.scale);
        Ruler { surface, palette, scale, axis, top, right, bottom, turned }
    }
}
