//! Paints the background: the grid, the axis, the lanes with their names, and the cursor.

use super::Painter;
use crate::axis::Axis;
use crate::geometry::{Point, Rect, point};
use crate::palette::Ink;
use crate::ruler::{MARKS, Ruler};
use crate::spacetime::cone::Side;
use crate::spacetime::history::Stretch;
use crate::spacetime::rows::COLUMN;
use crate::surface::{Align, Meaning};
use crate::{Standing, marks, signs};
use netsplit_analysis::picture::{Symbol, symbols};
use netsplit_run::Selection;
use netsplit_sim::{Condition, NodeId, Span, Time};

/// Words fill no more of the column that they head than this leaves, in pixels.
const BESIDE: f64 = 26.0;
/// The height of the band along a marked lane, among steps.
const MARKED: f64 = 22.0;

impl Painter<'_> {
    pub(super) fn grid(&self) {
        if !self.view.is_large {
            self.ruler().grid_with(&self.field.scale.marks(self.view.axis(), MARKS));
        }
        // In an illustration, the cursor must not be taken for an arrow, or cross a label.
        if self.view.is_timed_illustration() && self.view.axis() == Axis::Physical {
            let x = self.surface.crisp(self.field.scale.x(self.view.cursor));
            self.surface.begin_path();
            self.surface.add_line(x, self.top(), x, self.bottom());
            self.surface.stroke(&self.palette.line, 1.0);
        }
        let selected = match self.glance.selection {
            Some(Selection::Node(node)) => Some(node),
            _ => None,
        };
        // The large diagram stands for the cluster, so it shows the nodes that are marked or gathered there.
        let marked = self
            .glance
            .marked
            .iter()
            .chain(self.glance.group)
            .copied()
            .filter(|_| self.view.is_large && self.view.pair.is_none());
        for lane in selected.into_iter().chain(marked).filter_map(|node| self.view.tracks.lane(node)) {
            let lanes = &self.view.lanes;
            self.surface.begin_path();
            // Among steps, a tint of the whole lane would look like a past or a snapshot.
            let is_narrow = self.field.has_steps || self.view.is_illustration;
            let height = if is_narrow { lanes.height.min(MARKED) } else { lanes.height };
            self.surface.add_rect(self.left(), lanes.y(lane) - height / 2.0, self.right(), height);
            self.surface.opacity(0.07);
            self.surface.fill(&self.palette.accent);
            self.surface.opacity(1.0);
        }
    }

    /// In the large diagram, each lane goes on faintly to the edge.
    fn tracks(&self) {
        self.surface.begin_path();
        let end = if self.field.has_steps { Time::ZERO } else { self.field.now };
        let from = self.field.scale.x(end).max(self.left());
        for y in self.view.lanes.visible().map(|lane| self.surface.crisp(self.view.lanes.y(lane))) {
            self.surface.add_line(from, y, self.right().max(from), y);
        }
        self.surface.stroke(&self.palette.line, 1.5);
    }

    pub(super) fn lanes(&self) {
        let thin = if self.view.is_large { 1.5 } else { 1.0 };
        if self.view.is_large {
            self.tracks();
        }
        let trace = self.glance.session.trace();
        let (place, window) = (|event| self.view.index.place_of(trace, event), self.field.scale.visible());
        let mut stretches: Vec<(NodeId, Stretch)> = Vec::new();
        for node in self.view.lanes.visible().filter_map(|lane| self.view.tracks.alone(lane)) {
            // Standings are known only where somebody has watched, so a link would give another illustration.
            let own = self.view.history.stretches(node, &place, window, !self.view.is_illustration);
            stretches.extend(own.map(|stretch| (node, stretch)));
        }
        let up = |standing: Standing| {
            let known = stretches.iter().filter(|(_, s)| s.condition == Condition::Up);
            known.filter(move |(_, s)| s.standing.unwrap_or_default() == standing)
        };
        // The more a standing matters, the heavier its line: colour belongs to values, so lanes have only a tinge.
        let weights = [
            (Standing::Plain, thin, 0.55),
            (Standing::Outside, thin, 0.55),
            (Standing::Striving, 3.0, 0.65),
            (Standing::Leading, 5.0, 0.75),
        ];
        for lane in stretches.chunk_by(|a, b| a.0 == b.0).filter(|_| self.field.has_steps) {
            self.surface.opacity(0.6);
            self.bars(lane.iter().filter(|(_, s)| s.condition == Condition::Up), self.node_ink(lane[0].0.index()), 2.0);
        }
        for (standing, weight, opacity) in weights.into_iter().filter(|_| !self.field.has_steps) {
            self.surface.opacity(opacity);
            self.bars(up(standing), &self.palette.plain.mix(self.palette.standing(standing), 0.35), weight);
        }
        self.surface.opacity(0.9);
        self.surface.dashes(&[6.0, 3.0]);
        self.bars(stretches.iter().filter(|(_, s)| s.condition == Condition::Paused), &self.palette.plain, 1.5);
        self.surface.opacity(0.6);
        let (dash, ink, weight) = if self.field.has_steps || self.view.is_illustration {
            (5.0, &self.palette.danger, 1.5)
        } else {
            (1.0, &self.palette.down, 1.0)
        };
        self.surface.dashes(&[dash, 5.0]);
        self.bars(stretches.iter().filter(|(_, s)| s.condition == Condition::Down), ink, weight);
        self.surface.dashes(&[]);
        self.groups();
        self.surface.opacity(1.0);
    }

    /// The lanes of groups: a line per node that is not there would be too much, a broad one says that there are several.
    fn groups(&self) {
        self.surface.begin_path();
        let (tracks, lanes) = (&self.view.tracks, &self.view.lanes);
        for lane in lanes.visible().filter(|lane| tracks.name(*lane).is_some()) {
            let ends = tracks.nodes_in(lane).iter().map(|node| self.end_of(*node));
            let to = self.field.scale.x(ends.max().unwrap_or(Time::ZERO)).min(self.right() + 8.0);
            let from = self.field.scale.x(Time::ZERO).max(self.left() - 8.0);
            if to > from {
                self.surface.add_line(from, lanes.y(lane), to, lanes.y(lane));
            }
        }
        self.surface.opacity(0.3);
        self.surface.stroke(&self.palette.plain, 8.0);
    }

    /// Up to where a node's line goes.
    fn end_of(&self, node: NodeId) -> Time {
        match self.view.axis() {
            _ if self.field.has_steps => self.view.index.furthest(),
            Axis::Physical => self.field.now,
            Axis::Logical => {
                let last = self.view.index.line(node).and_then(|line| line.place_of_latest(u32::MAX));
                last.unwrap_or(Time::ZERO)
            }
        }
    }

    fn bars<'s>(&self, stretches: impl Iterator<Item = &'s (NodeId, Stretch)>, ink: &Ink, weight: f64) {
        let scale = self.field.scale;
        self.surface.begin_path();
        for (node, stretch) in stretches {
            let Some(lane) = self.view.tracks.lane(*node) else { continue };
            let end = self.end_of(*node);
            let from = scale.x(stretch.from).max(self.left() - 8.0);
            let to = scale.x(stretch.to.unwrap_or(end).min(end)).min(self.right() + 8.0);
            let y = self.view.lanes.y(lane);
            let y = if weight <= 2.0 { self.surface.crisp(y) } else { y };
            if to > from {
                self.surface.add_line(from, y, to, y);
            }
        }
        self.surface.stroke(ink, weight);
    }

    /// How much happened where, when there is too much to show each event.
    pub(super) fn density(&self) {
        self.surface.opacity(0.55);
        self.columns(&self.palette.plain, |_| (f64::MIN, f64::MAX));
        self.surface.opacity(1.0);
    }

    /// The same of the causal past or future of an event only: at each node that is what it did up to some event, or from one
    /// on.
    pub(super) fn lit_columns(&self, side: Side, ink: &Ink) {
        let Some(cone) = self.view.cone.as_ref() else { return };
        let lines = |lane| self.view.tracks.nodes_in(lane).iter().filter_map(|node| self.view.index.line(*node));
        let x = |place: Option<Time>| place.map(|place| self.field.scale.x(place));
        self.columns(ink, |lane| match side {
            Side::Past => {
                let last = lines(lane).filter_map(|line| cone.last_of(line)).max();
                (f64::MIN, x(last).unwrap_or(f64::MIN))
            }
            Side::Future => {
                let first = lines(lane).filter_map(|line| cone.first_of(line)).min();
                (x(first).unwrap_or(f64::MAX), f64::MAX)
            }
        });
    }

    /// How high the columns are where the most happened.
    pub(super) fn tallest(&self) -> f64 {
        self.view.lanes.height.min(40.0) * 0.72
    }
    /// Columns as high as much happened, in each lane from one place to another.
    fn columns(&self, ink: &Ink, between: impl Fn(usize) -> (f64, f64)) {
        let density = &self.view.rows.density;
        let most = density.iter().flat_map(|(_, cells)| cells).copied().max().unwrap_or(0);
        if most == 0 {
            return;
        }
        let tallest = self.tallest();
        self.surface.begin_path();
        for (lane, cells) in density {
            let (y, (from, to)) = (self.view.lanes.y(*lane), between(*lane));
            for (column, count) in cells.iter().enumerate().filter(|(_, count)| **count > 0) {
                let x = self.left() + COLUMN * column as f64;
                if x + COLUMN > from && x <= to {
                    let height = (tallest * (f64::from(*count) / f64::from(most)).sqrt()).max(2.0);
                    self.surface.add_rect(x, y - height / 2.0, COLUMN - 1.0, height);
                }
            }
        }
        self.surface.fill(ink);
    }

    /// Where each lane in view has come to when so many events are over: on a logical axis no two nodes need to be at the same
    /// place. The corners of the line that says so, from lane to lane.
    fn steps(&self, events: u32) -> Vec<Point> {
        let lanes = &self.view.lanes;
        let x = |lane: usize| match self.field.has_steps {
            true => self.field.scale.x(self.view.index.step_after(events)) + self.half_step(),
            false => self.view.step_of(self.view.tracks.nodes_in(lane), events),
        };
        let corners = lanes.visible().flat_map(|lane| {
            let (x, y, half) = (x(lane), lanes.y(lane), lanes.height / 2.0);
            [point(x, y - half), point(x, y + half)]
        });
        corners.collect()
    }
    fn stroke_steps(&self, events: u32, ink: &Ink, width: f64) {
        self.ruler().clip(|| {
            self.surface.begin_path();
            for (at, corner) in self.steps(events).iter().enumerate() {
                if at == 0 {
                    self.surface.move_to(corner.x, corner.y)
                } else {
                    self.surface.line_to(corner.x, corner.y)
                }
            }
            self.surface.stroke(ink, width);
        });
    }

    /// What is recorded but lies after the cursor is seen through a veil.
    pub(super) fn veil(&self) {
        let session = self.glance.session;
        if self.view.axis() == Axis::Physical {
            // The dot at the cursor is not cut in half.
            let beyond = if self.view.is_large { self.dot_size() * self.view.window.scale.per_pixel } else { 0.0 };
            return self.ruler().veil(
                self.view.folded(self.view.cursor) + Span(beyond as u64),
                self.view.folded(session.recorded_until()),
            );
        }
        if self.view.done < session.trace().len() {
            self.surface.begin_path();
            for side in self.steps(self.view.done).chunks(2) {
                let [top, bottom] = side else { continue };
                let left = top.x.max(self.left());
                self.surface.add_rect(left, top.y, (self.right() - left).max(0.0), bottom.y - top.y);
            }
            self.ruler().draw_veil();
        }
    }

    /// The moment that is shown.
    pub(super) fn cursor(&self) {
        match self.view.axis() {
            _ if self.field.has_steps => self.ring_latest(),
            Axis::Physical => {
                let bottom = if self.view.is_illustration { self.top() } else { self.bottom() };
                Ruler { bottom, ..self.ruler() }.cursor_at(self.view.cursor, self.field.scale.x(self.view.cursor));
            }
            Axis::Logical => {
                self.stroke_steps(self.view.done, &self.palette.accent, 1.5);
                self.ruler().told_cursor(self.view.cursor);
            }
        }
    }
    /// The moment under the pointer.
    pub(super) fn moment(&self, time: Time) {
        match self.view.axis() {
            _ if self.field.has_steps => {}
            Axis::Physical => self.ruler().moment_at(time, self.field.scale.x(time)),
            Axis::Logical => {
                let events = self.glance.session.trace().first_after(time);
                self.stroke_steps(events, &self.palette.line_strong, 1.0);
                self.ruler().told_moment(self.view.place_of_moment(events, time));
            }
        }
    }

    pub(super) fn names(&self) {
        let lanes = self.view.lanes;
        if !self.view.is_large {
            self.ruler().edge();
        }
        // The word for a fault may be wider than the names.
        let width = if self.field.has_steps { self.right() } else { self.left() };
        self.surface.clipped(Rect::between(point(0.0, self.top()), point(width, self.bottom())), || {
            lanes.visible().for_each(|lane| self.name(lane, lanes.y(lane)));
            if self.field.has_steps {
                self.mark_sides();
            }
        });
    }

    /// A lane's name with its sign: beside the lane, or above it if the picture is turned.
    fn name(&self, lane: usize, y: f64) {
        let turned = self.view.showing.vertical;
        let alone = self.view.tracks.alone(lane);
        let standing = alone.map(|node| self.glance.now.node(node).map_or(Standing::Plain, Standing::of));
        let name = match alone {
            Some(node) => self.glance.names().get(node.index()).map_or("", String::as_str),
            None => self.view.tracks.name(lane).unwrap_or(""),
        };
        if self.field.has_steps
            && let Some(node) = alone
        {
            return self.symbol(node, name, y);
        }
        let font = if self.view.is_large { &self.palette.fonts.name } else { &self.palette.fonts.small_strong };
        let room = if turned { self.view.lanes.height - BESIDE } else { self.left() - 32.0 };
        let name = self.surface.shortened(name, font, room);
        let sign = match turned {
            true => point(self.left() / 2.0, y - (self.surface.width_of(&name, font) + 11.0) / 2.0),
            false => point(16.0, y),
        };
        let chosen = alone.is_some() && self.glance.selection == alone.map(Selection::Node);
        let ink = match (chosen, standing) {
            (true, _) => &self.palette.accent,
            (_, Some(Standing::Down)) => &self.palette.faint,
            _ => alone.map_or(&self.palette.text, |node| self.node_ink(node.index())),
        };
        if !self.field.has_steps {
            self.sign(alone, standing, sign);
        }
        let at = self.ruler().screen(sign);
        self.surface.standing_for(alone.map(Meaning::Node).as_slice(), || {
            self.surface.upright(|| self.surface.text(&name, at.x + 11.0, at.y, font, ink, Align::Start));
        });
    }

    /// How a node stands; or several discs for a group.
    fn sign(&self, node: Option<NodeId>, standing: Option<Standing>, at: Point) {
        let ink = self.palette.standing(standing.unwrap_or_default());
        match standing {
            None => {
                self.surface.begin_path();
                [-2.5, 2.5].into_iter().for_each(|aside| self.surface.add_disc(at.x + aside, at.y, 3.0));
            }
            Some(Standing::Outside)
                if node.is_some_and(|it| symbols(self.glance.session)[it.index()] == Symbol::Person) =>
            {
                return self.surface.upright(|| {
                    self.surface.begin_path();
                    signs::person(self.surface, self.ruler().screen(at), 5.0);
                    self.surface.fill(ink);
                });
            }
            Some(Standing::Down) if node.and_then(|it| self.glance.now.node(it)?.latest).is_some() => {
                return marks::down(self.surface, self.palette, at, 5.5);
            }
            Some(standing) => self.surface.disc(at.x, at.y, if standing == Standing::Leading { 5.0 } else { 4.0 }),
        }
        match standing {
            Some(Standing::Leading | Standing::Striving) => self.surface.fill(ink),
            _ => self.surface.stroke(ink, 1.5),
        }
    }
}
