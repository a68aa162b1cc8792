//! Paints logical clocks: stamps in the colours of the lanes, two clocks compared, and the maximum that a receive takes.

use super::Painter;
use crate::geometry::{Point, point};
use crate::metrics::Font;
use crate::palette::Ink;
use crate::phrase::{HEIGHT, Look, Phrase};
use crate::signs;
use crate::spacetime::clocks::{Merge, Pair};
use crate::spacetime::steps::Topic;
use crate::spacetime::{caption, lane_tone};
use crate::surface::Align;
use netsplit_sim::{NodeId, told};
use netsplit_text::words;

/// Where the headings and the two stacked clocks are, from the middle of the caption, in pixels.
const HEADING: f64 = -24.0;
const ROWS: [f64; 2] = [-5.0, 18.0];
/// The radius of the ring of a compared event.
const RING: f64 = 9.5;
/// The room between the parts of a caption.
const GAP: f64 = 10.0;
/// The room for an arrow from one clock to the next.
const ARROW: f64 = 34.0;
const LETTERS: [&str; 2] = ["A", "B"];

impl Painter<'_> {
    /// Where clocks are the topic, a lane and its entry of each vector have one colour.
    pub(super) fn node_ink(&self, node: usize) -> &Ink {
        if self.view.topic == Some(Topic::Clocks) {
            self.palette.legible(&self.palette.tones[lane_tone(node)])
        } else {
            &self.palette.text
        }
    }

    /// A label that belongs to `owner`. If it is a clock, its entries have the colours of the lanes. A faded one has
    /// none marked, because light figures would be illegible.
    pub(super) fn stamp(&self, phrase: &Phrase, at: Point, owner: Option<NodeId>, is_faded: bool) {
        if !self.field.has_steps || phrase.pieces.iter().any(|piece| piece.look != Look::Entry) {
            return phrase.paint(self.surface, self.palette, at, 0.0);
        }
        for (nth, piece) in phrase.pieces.iter().enumerate() {
            let ink = self.node_ink(owner.filter(|_| phrase.pieces.len() == 1).map_or(nth, |it| it.index()));
            self.entry(&piece.text, point(at.x + piece.left, at.y), piece.width, ink, piece.is_new && !is_faded);
        }
    }

    fn entry(&self, text: &str, at: Point, width: f64, ink: &Ink, is_marked: bool) {
        let palette = self.palette;
        self.surface.rounded(at.x, at.y - HEIGHT / 2.0, width, HEIGHT, 3.0);
        self.surface.fill(&palette.surface.mix(ink, if is_marked { 1.0 } else { 0.18 }));
        let figure = if is_marked { &palette.surface } else { &palette.text };
        self.write(text, point(at.x + width / 2.0, at.y), Font::Data, figure, Align::Middle);
    }

    fn write(&self, text: &str, at: Point, font: Font, ink: &Ink, align: Align) {
        self.surface.text(text, at.x, at.y, &font.css(&self.palette.fonts), ink, align);
    }

    /// A clock of `owner` in columns of this width. The entries that exceed those of `other` are marked.
    fn clock(&self, clock: &[u64], other: &[u64], owner: NodeId, at: Point, column: f64) {
        for (nth, (count, other)) in clock.iter().zip(other).enumerate() {
            let ink = self.node_ink(if clock.len() == 1 { owner.index() } else { nth });
            self.entry(&count.to_string(), point(at.x + column * nth as f64, at.y), column - 1.0, ink, count > other);
        }
    }

    /// Two clocks above each other, below the names of their entries.
    fn stack(&self, clocks: [&[u64]; 2], owners: [NodeId; 2], left: f64, column: f64) {
        let count = clocks[0].len();
        for (nth, name) in self.glance.names().iter().enumerate().take(count).filter(|_| count > 1) {
            let at = point(left + column * (nth as f64 + 0.5), HEADING);
            self.write(&Font::Small.shortened(name, column), at, Font::Small, self.node_ink(nth), Align::Middle);
        }
        for (row, y) in ROWS.into_iter().enumerate() {
            self.clock(clocks[row], clocks[1 - row], owners[row], point(left, y), column);
        }
    }

    /// The width of a stack's columns. Those of a short vector also have room for names such as "Alice".
    fn stack_column(&self, clock: &[u64]) -> f64 {
        let names = self.glance.names().iter().filter(|_| (2..=4).contains(&clock.len()));
        names.map(|name| Font::Small.width(name).min(44.0) + 4.0).fold(column_width(clock), f64::max)
    }

    fn panel_ink(&self) -> Ink {
        self.palette.surface.mix(&self.palette.text, 0.055)
    }

    /// The caption's background, as near to `x` as it can be. `paint` has the middle of its left edge as the origin, and is
    /// scaled down if `width` does not fit.
    fn panel(&self, x: f64, width: f64, paint: &dyn Fn()) {
        let (screen, whole) = (self.view.screen, width + 2.0 * GAP);
        let scale = ((screen.x - 8.0) / whole).min(1.0);
        let left = (x - whole * scale / 2.0).min(screen.x - 4.0 - whole * scale).max(4.0);
        self.surface.rounded(left, screen.y - caption::HEIGHT, whole * scale, caption::HEIGHT - 3.0, 6.0);
        self.surface.fill(&self.panel_ink());
        self.surface.scaled(point(left + GAP * scale, screen.y - caption::HEIGHT / 2.0), scale, paint);
    }

    /// The two clocks, with the verdict beside them.
    pub(super) fn pair(&self, pair: &Pair) {
        let ((verdict, reason), lang, [a, b]) = (pair.verdict(), self.glance.lang, &pair.clocks);
        let (verdict, reason) = (lang.of(verdict), reason.map_or("", |it| lang.of(it)));
        let (left, column) = (2.0 * RING + GAP, self.stack_column(a).max(self.stack_column(b)));
        let right = left + column * a.len() as f64 + 1.5 * GAP;
        let owners = pair.events.map(|event| self.field.trace.event(event).map_or(NodeId(0), |row| row.node));
        self.panel(
            self.view.screen.x / 2.0,
            right + Font::Caption.width(verdict).max(Font::Small.width(reason)),
            &|| {
                ROWS.into_iter().zip(LETTERS).for_each(|(y, letter)| self.ring(point(RING, y), letter));
                self.stack([a, b], owners, left, column);
                self.write(verdict, point(right, ROWS[0]), Font::Caption, &self.palette.text, Align::Start);
                self.write(reason, point(right, ROWS[1]), Font::Small, &self.palette.muted, Align::Start);
            },
        );
    }

    /// The receive that the caption explains, unless the diagram is turned.
    fn merge_place(&self) -> Option<Point> {
        self.field.place(self.view.merge.as_ref()?.event).filter(|_| !self.view.showing.vertical)
    }

    /// Ties a receive to its caption.
    pub(super) fn merge_column(&self) {
        let Some(at) = self.merge_place() else { return };
        let half = RING + 5.0;
        self.surface.rounded(at.x - half, at.y - half, 2.0 * half, self.bottom() - at.y + 2.0 * half, half);
        self.surface.fill(&self.panel_ink());
    }

    /// From left to right: the two clocks, their maximum, and the receiver's clock.
    pub(super) fn merge(&self, merge: &Merge) {
        let (lang, palette, Merge { node, own, sent, maximum, expected, .. }) = (self.glance.lang, self.palette, merge);
        let name = &self.glance.names()[node.index()];
        let (had, message) = (lang.pick(told!("{name} had", "{name} 原有")), lang.of(words("message", "消息")));
        let mut stages = vec![
            (lang.pick(told!("maximum", "取最大值")), maximum, &own.before, false),
            (lang.pick(told!("{name} adds 1", "{name} 加 1")), expected, &own.before, false),
        ];
        if own.after != *expected {
            stages[1].0 = lang.pick(told!("plus 1", "加 1"));
            stages.push((lang.pick(told!("but {name} has", "{name} 却是")), &own.after, &own.after, true));
        }
        let (left, column) = (Font::Small.width(&had).max(Font::Small.width(message)) + GAP, column_width(expected));
        let (clock, y) = (column * sent.len() as f64, ROWS[0].midpoint(ROWS[1]));
        let stage = stages.iter().map(|it| Font::SmallStrong.width(&it.0) - GAP).fold(clock, f64::max);
        let sender = self.field.trace.message(merge.message).map_or(*node, |row| row.name.from);
        let x = self.merge_place().map_or(self.view.screen.x / 2.0, |at| at.x);
        let stack_column = self.stack_column(expected);
        let stacked = left + stack_column * sent.len() as f64;
        self.panel(x, stacked + (ARROW + stage) * stages.len() as f64, &|| {
            self.write(&had, point(0.0, ROWS[0]), Font::Small, &palette.text, Align::Start);
            self.write(message, point(0.0, ROWS[1]), Font::Small, &palette.text, Align::Start);
            self.stack([&own.before, sent], [*node, sender], left, stack_column);
            let mut from = stacked;
            for (nth, (heading, counts, before, is_wrong)) in stages.iter().enumerate() {
                let middle = stacked + (ARROW + stage) * (nth + 1) as f64 - stage / 2.0;
                let (start, ink) =
                    (point(middle - clock / 2.0, y), if *is_wrong { &palette.danger } else { &palette.text });
                self.write(heading, point(middle, y - HEIGHT - 2.0), Font::SmallStrong, ink, Align::Middle);
                self.clock(counts, before, *node, start, column);
                if *is_wrong {
                    self.write("≠", point(from.midpoint(start.x), y), Font::Caption, ink, Align::Middle);
                    self.surface.rounded(start.x - 2.0, y - HEIGHT / 2.0 - 2.0, clock + 3.0, HEIGHT + 4.0, 4.0);
                    self.surface.stroke(ink, 2.0);
                } else {
                    self.joining_arrow(from + 4.0, if nth == 0 { ROWS } else { [y, y] }, point(start.x - 4.0, y));
                }
                from = start.x + clock;
            }
        });
    }

    /// An arrow that begins at two heights.
    fn joining_arrow(&self, x: f64, heights: [f64; 2], tip: Point) {
        let end = tip.x - 6.0;
        self.surface.begin_path();
        for y in heights {
            self.surface.move_to(x, y);
            self.surface.cubic_to(point(x.midpoint(end), y), point(x, tip.y), point(end, tip.y));
        }
        self.surface.stroke(&self.palette.muted, 1.25);
        self.surface.begin_path();
        signs::arrow_head(self.surface, tip, point(1.0, 0.0), 7.0);
        self.surface.fill(&self.palette.muted);
    }

    /// The rings of the compared events, on the screen.
    pub(super) fn rings(&self) {
        for (event, letter) in self.view.pair.iter().flat_map(|pair| pair.events.into_iter().zip(LETTERS)) {
            if let Some(at) = self.field.place(event).filter(|at| self.in_view(at.x)) {
                self.ring(self.view.turned(at), letter);
            }
        }
    }

    fn ring(&self, at: Point, letter: &str) {
        self.surface.disc(at.x, at.y, RING);
        self.surface.fill(&self.palette.text);
        self.write(letter, at, Font::SmallStrong, &self.palette.surface, Align::Middle);
    }
}

/// The width of a column that has room for each of these entries.
fn column_width(clock: &[u64]) -> f64 {
    clock.iter().map(|count| Font::Data.width(&count.to_string()) + GAP).fold(22.0, f64::max)
}
