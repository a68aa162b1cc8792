//! Paints what a diagram of steps has of its own: its arrows, the tinted past and future, and the legend in place of the axis.

use super::Painter;
use crate::axis::TICK;
use crate::geometry::{Point, Rect, point};
use crate::marks;
use crate::metrics::Font;
use crate::palette::Ink;
use crate::ruler::AXIS;
use crate::scene::{Colour, Seat};
use crate::spacetime::cone::Side;
use crate::spacetime::flight::End;
use crate::spacetime::step_labels::Emphasis;
use crate::surface::Align;
use netsplit_analysis::picture::symbols;
use netsplit_run::Selection;
use netsplit_sim::{Condition, NodeId, Time};
use netsplit_text::{Words, words};

const DASHED: &[f64] = &[6.0, 4.0];
/// The room for a colour's sample in the legend, and after its word, in pixels.
const SAMPLE: f64 = 16.0;

impl Painter<'_> {
    /// Half the width of a step, in pixels.
    pub(super) fn half_step(&self) -> f64 {
        TICK.0 as f64 / self.view.window.scale.per_pixel / 2.0
    }

    pub(super) fn step_arrows(&self) {
        let (palette, surface) = (self.palette, self.surface);
        let marker = palette.differs.mix(&palette.text, 0.4);
        let looks: [(Emphasis, &Ink, f64, &[f64]); 8] = [
            (Emphasis::Minor, &palette.line_strong, 0.75, &[3.0, 3.0]),
            (Emphasis::Lost, &palette.muted, 1.5, &[]),
            (Emphasis::Plain, &palette.muted, 1.5, &[]),
            (Emphasis::LaterMarker, &palette.differs, 1.25, DASHED),
            (Emphasis::Marker, &marker, 2.25, DASHED),
            (Emphasis::Explained, &palette.text, 2.25, &[]),
            (Emphasis::InTransit, &palette.text, 2.5, &[]),
            (Emphasis::CountedTwice, &palette.danger, 2.5, &[]),
        ];
        // A minor message has no label until it arrives, so its arrow would point at nothing.
        let flights: Vec<_> = self
            .view
            .rows
            .flights
            .iter()
            .map(|it| (self.view.emphasis(it, self.field.trace), it))
            .filter(|(emphasis, it)| *emphasis != Emphasis::Minor || it.end != End::Open)
            .collect();
        for (emphasis, ink, width, dashes) in looks {
            let these = || flights.iter().filter(|it| it.0 == emphasis).map(|it| it.1);
            // Beside the subject of a note, dashes would mean that a marker is still on its way.
            surface.dashes(if self.view.is_illustration && emphasis != Emphasis::Minor { &[] } else { dashes });
            self.flight_lines(these(), ink, width);
            surface.dashes(&[]);
            if emphasis == Emphasis::Lost {
                marks::lost(surface, palette, these().map(|flight| flight.to), 5.0);
            } else {
                self.heads(these(), ink);
            }
        }
    }

    /// Why a node takes no part at the cursor.
    fn fault_word(&self, node: NodeId) -> Option<Words> {
        let (now, sides) = (self.glance.now.node(node)?, &self.glance.session.network().sides);
        let side = sides.get(node.index());
        let unreachable = sides.iter().filter(|other| Some(*other) != side).count();
        match now.condition {
            Condition::Down => now.latest.map(|_| words("down", "已崩溃")),
            Condition::Paused => Some(words("paused", "已暂停")),
            Condition::Up => (unreachable > 0 && 2 * unreachable >= sides.len()).then_some(words("cut off", "被隔离")),
        }
    }

    /// A node's symbol at the start of its lane, and a word below it if it takes no part.
    pub(super) fn symbol(&self, node: NodeId, name: &str, y: f64) {
        let Some(now) = self.glance.now.node(node) else { return };
        let (surface, palette) = (self.surface, self.palette);
        let room = self.view.turned(point(self.left() - 4.0, self.view.lanes.height - 4.0));
        let rect =
            Rect { middle: self.ruler().screen(point(self.left() / 2.0, y)), size: point(room.x, room.y.min(36.0)) };
        let fill = (self.glance.selection == Some(Selection::Node(node))).then_some(Colour::Accent);
        let seat = Seat { rect, disc: Some((name.to_owned(), fill)) };
        surface.upright(|| {
            seat.paint(surface, palette, now, name, symbols(self.glance.session)[node.index()]);
            let word = self.fault_word(node).map_or("", |word| self.glance.lang.of(word));
            let at = rect.at(0.5, 1.0).plus(point(-Font::Small.width(word) / 2.0, 9.0));
            surface.haloed(word, at.x, at.y, &palette.fonts.small, &palette.danger, &palette.surface);
        });
    }

    /// A break between the names of neighbours on different sides of a partition.
    pub(super) fn mark_sides(&self) {
        let (view, sides) = (self.view, &self.glance.session.network().sides);
        let side = |lane: usize| sides.get(view.tracks.alone(lane)?.index());
        for lane in
            view.lanes.visible().skip(1).filter(|lane| side(*lane).zip(side(*lane - 1)).is_some_and(|(a, b)| a != b))
        {
            let y = view.lanes.y(lane) - view.lanes.height / 2.0;
            marks::partition(self.surface, self.palette, point(4.0, y), point(self.left(), y), &[]);
        }
    }

    /// The cursor is a ring around the latest event.
    pub(super) fn ring_latest(&self) {
        let x = self.field.scale.x(self.view.cursor);
        let latest = self.view.rows.dots.iter().rfind(|dot| dot.id.0 < self.view.done && dot.at.x == x);
        if let Some(dot) = latest.filter(|dot| self.fades_future() && self.is_counted(dot)) {
            self.surface.disc(dot.at.x, dot.at.y, self.dot_size() + 3.25);
            self.surface.stroke(&self.palette.text, 1.25);
        }
    }

    /// Tints each lane up to its last event in the causal past, and from its first one in the causal future.
    pub(super) fn tint_cone(&self) {
        let (view, half) = (self.view, self.half_step());
        let Some(cone) = view.cone.as_ref().filter(|_| self.field.has_steps) else { return };
        let Some(apex) = self.field.place(cone.event) else { return };
        let (left, right) = (self.left() - half, self.right() + half);
        for (side, edge, ink) in [(Side::Past, left, &self.palette.past), (Side::Future, right, &self.palette.future)] {
            let corner = |lane: usize| {
                let (line, y) = (view.index.line(view.tracks.alone(lane)?)?, view.lanes.y(lane));
                let (place, beyond) =
                    if side == Side::Past { (cone.last_of(line), half) } else { (cone.first_of(line), -half) };
                let x = place.map_or(edge, |place: Time| (self.field.scale.x(place) + beyond).max(left).min(right));
                Some(if y == apex.y { apex } else { point(x, y) })
            };
            self.region(&view.lanes.visible().filter_map(corner).collect::<Vec<Point>>(), edge, ink, 1.5, 0.5);
        }
    }

    /// The words of the legend, each with its colour.
    fn legend_entries(&self) -> Vec<(Words, Option<&Ink>)> {
        let palette = self.palette;
        if self.view.cone.is_some() {
            vec![
                (words("its past", "它的过去"), Some(&palette.past)),
                (words("concurrent", "并发"), Some(&palette.surface)),
                (words("its future", "它的未来"), Some(&palette.future)),
            ]
        } else if self.view.snapshots.latest.is_some() {
            vec![
                (words("before the snapshot", "快照之前"), Some(&palette.differs)),
                (words("after it", "快照之后"), Some(&palette.surface)),
            ]
        } else {
            vec![(words("one step for each event →", "每个事件一步 →"), None)]
        }
    }

    pub(super) fn legend(&self) {
        if self.view.showing.vertical {
            return;
        }
        let (surface, palette, mut x) = (self.surface, self.palette, self.left());
        for (word, ink) in self.legend_entries() {
            if let Some(ink) = ink {
                surface.rounded(x, AXIS / 2.0 - 6.0, 12.0, 12.0, 3.0);
                surface.fill(&palette.surface.mix(ink, 0.3));
                surface.stroke(&palette.line_strong, 1.0);
                x += SAMPLE;
            }
            let word = self.glance.lang.of(word);
            surface.text(word, x, AXIS / 2.0, &palette.fonts.small, &palette.muted, Align::Start);
            x += Font::Small.width(word) + SAMPLE;
        }
        if self.awaits_second_event() {
            self.remark(self.glance.lang.of(words("Pick a second event to compare.", "再选一个事件来比较。")));
        }
    }

    pub(super) fn awaits_second_event(&self) -> bool {
        self.view.cone.as_ref().is_some_and(|cone| self.glance.selection == Some(Selection::Event(cone.event)))
    }

    /// A few words beside the legend, if there is room.
    pub(super) fn remark(&self, text: &str) {
        let taken: f64 =
            self.legend_entries().iter().map(|it| Font::Small.width(self.glance.lang.of(it.0)) + 2.0 * SAMPLE).sum();
        let x = self.right() - SAMPLE - Font::Small.width(text);
        if x > self.left() + taken && !self.view.showing.vertical {
            self.surface.text(text, x, AXIS / 2.0, &self.palette.fonts.small, &self.palette.text, Align::Start);
        }
    }
}
