//! Lays out phases: a lane for each node, and rounds side by side, as `reduction.rs` chooses. The scene draws its messages itself,
//! because they stay when they have arrived.

mod arrows;
mod events;
mod groups;
mod lanes;
mod marks;
mod mesh;
mod quorums;
mod reduction;
mod states;
mod subject;
mod wording;

use super::{Colour, Pen, Scene, Setting, Shape};
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::phrase::HEIGHT;
use crate::surface::Align;
use lanes::Lanes;
use marks::phrase;
use netsplit_analysis::picture::tone;
use netsplit_protocols::picture::{ANSWER, Phases, Round, first_value};
use netsplit_sim::card::Item;

/// The height of a round's title, and of its outcome. All lengths are in pixels.
const BAND: f64 = 28.0;
/// A lower picture leaves out titles and outcomes, so that the lanes have room.
const LOWEST: f64 = 170.0;
/// The height of a line of headings.
const HEADING: f64 = 15.0;
/// The tone of a round without a value.
const PLAIN: usize = 2;
/// The distance between two rounds.
const GAP: f64 = 8.0;
/// The width of the quorums that a reader picks. In a narrow picture they replace the rounds.
const GROUPS: f64 = 320.0;
/// The room for the marks before a round's first column, and after its last, in columns.
const TAIL: f64 = 0.5;
/// The width of a round that is reduced to its outcome, in columns.
const REDUCED: f64 = 1.4;

/// A round with its place.
struct Panel<'a> {
    round: &'a Round,
    area: Rect,
    /// The width of a column.
    width: f64,
    /// Whether it only explains a later round.
    is_faded: bool,
}

impl Panel<'_> {
    /// Where a column begins.
    fn edge(&self, column: usize) -> f64 {
        self.area.corner().x + self.width * (lead(self.round) + column as f64)
    }
    fn tone(&self) -> Option<usize> {
        // Where nodes start with values of their own, none of them is the round's.
        let first = self.round.columns.first().and_then(|it| it.arrows.first());
        let sent = if self.round.start.is_empty() { first.and_then(|it| first_value(&it.items)) } else { None };
        first_value(&self.round.title).or(sent).map(tone)
    }
}

pub(super) fn lay_out(phases: &Phases, room: Rect, setting: &Setting, scene: &mut Scene) {
    scene.messages = Some(Vec::new());
    let has_bands = room.size.y >= LOWEST;
    let band = if has_bands { BAND } else { 0.0 };
    let top = room.corner().plus(point(0.0, band + 2.0 * HEADING + if has_bands { GAP / 2.0 } else { 0.0 }));
    let lanes = Lanes::new(phases, Rect::between(top, room.at(1.0, 1.0).minus(point(0.0, band))), setting, scene);
    let mut room = Rect::between(point(lanes.left, room.corner().y), room.at(1.0, 1.0));
    let table = states::lay_out(phases, &lanes, room, top.y, setting, scene);
    room = Rect::between(room.corner().plus(point(table, 0.0)), room.at(1.0, 1.0));
    // A partition is in force only at this moment, so it divides the nodes and their states, and not the past rounds.
    let nodes: Vec<_> = lanes.rows.iter().map(|(node, _)| *node).collect();
    scene.claim_rows(&nodes, Rect::between(top, room.at(0.0, 1.0).minus(point(GAP / 2.0, band))));
    if !setting.picked.is_empty() {
        if room.size.x < 2.0 * GROUPS {
            return groups::lay_out(phases, &lanes, room, setting, scene);
        }
        let edge = room.at(1.0, 0.0).minus(point(GROUPS, 0.0));
        groups::lay_out(phases, &lanes, Rect::between(edge, room.at(1.0, 1.0)), setting, scene);
        room = Rect::from_corner(room.corner(), room.size.minus(point(GROUPS + 2.0 * GAP, 0.0)));
    }
    let mut rounds = match phases.rounds.iter().max_by_key(|it| !it.outcome.is_empty()) {
        Some(round) if !setting.picked.is_empty() => reduction::up_to_subject(round, room.size.x, setting),
        _ => reduction::told(phases, room.size.x, setting).unwrap_or_else(|| reduction::fitting(phases, room.size.x)),
    };
    let has_told = rounds.iter().any(|round| subject::columns(round, setting).is_some());
    rounds.iter_mut().flat_map(|it| &mut it.columns).for_each(|column| arrows::one_for_each_link(column, setting));
    let (width, mut corner) = (reduction::column_width(&rounds, room.size.x), room.corner());
    let mut panels = Vec::new();
    for (nth, round) in rounds.iter().enumerate() {
        let area = Rect::from_corner(corner, point(width * span(round), room.size.y));
        let is_aside = if has_told { subject::columns(round, setting).is_none() } else { nth + 1 < rounds.len() };
        panels.push(Panel { round, area, width, is_faded: is_aside && !round.never_fades });
        corner.x += area.size.x + GAP;
    }
    for (nth, panel) in panels.iter().enumerate() {
        // A crash after the last message shows in the tail.
        let is_latest = nth + 1 == panels.len() && Some(panel.round.number) == phases.rounds.last().map(|it| it.number);
        lanes.draw(panel, &|node| is_latest && setting.is_down(node), scene);
    }
    let behind_arrows = scene.shapes.len();
    let mut all_boxes = Vec::new();
    for panel in &panels {
        if has_bands {
            title_and_outcome(panel, setting, scene);
        }
        if !is_reduced(panel.round) {
            headings(panel, corner.y + band, setting, scene);
        }
        let behind_marks = scene.shapes.len();
        let boxes = marks::lay_out(panel, &lanes, setting, scene);
        arrows::lay_out(panel, &boxes, behind_marks, setting, scene);
        all_boxes.push(boxes);
    }
    let outlines = quorums::lay_out(&panels, &all_boxes, &lanes, room, setting, scene);
    scene.shapes.splice(behind_arrows..behind_arrows, outlines);
    events::lay_out(&panels, &all_boxes, &lanes, setting, scene);
    lanes.name_outages(&panels, room, setting, scene);
}

/// Whether a box is within `area`, and covers no label, mark or arrow.
fn is_clear(rect: Rect, area: Rect, scene: &Scene) -> bool {
    let is_covered = |shape: &Shape| match shape {
        Shape::Curve { start, end, .. } => start.y != end.y && crosses(*start, *end, rect.grown(2.0)),
        Shape::Box { rect: other, .. } => other.overlaps(rect.grown(2.0)),
        Shape::Lost { at } => rect.grown(8.0).contains(*at),
        _ => false,
    };
    area.contains(rect.corner())
        && area.contains(rect.at(1.0, 1.0))
        && scene.is_free(rect.grown(2.0))
        && !scene.ways.iter().any(|(_, way)| crosses(way.start, way.end, rect.grown(4.0)))
        && !scene.shapes.iter().any(is_covered)
}

/// Whether a straight line passes through a box.
fn crosses(start: Point, end: Point, rect: Rect) -> bool {
    let way = end.minus(start);
    let reach = (way.x.abs() * rect.size.y + way.y.abs() * rect.size.x) / 2.0;
    Rect::between(start.min(end), start.max(end)).overlaps(rect) && way.cross(rect.middle.minus(start)).abs() < reach
}

/// Writes a text at the first of some places that is clear.
fn write(text: &str, colour: Colour, places: impl IntoIterator<Item = Point>, area: Rect, scene: &mut Scene) {
    let mut labels =
        places.into_iter().map(|at| Shape::text(text.to_owned(), at, Align::Middle, Font::SmallStrong, colour));
    let label = labels.find(|it| it.label_rect().is_some_and(|rect| is_clear(rect, area, scene)));
    scene.shapes.extend(label);
}

/// Whether a round shows only what its nodes have in the end. Their marks stand in its middle.
fn is_reduced(round: &Round) -> bool {
    matches!(&round.columns[..], [only] if only.name == reduction::OUTCOME)
}

/// The room before a round's first column, in columns.
fn lead(round: &Round) -> f64 {
    if is_reduced(round) {
        REDUCED / 2.0 - 1.0
    } else if round.start.is_empty() {
        0.1
    } else {
        TAIL
    }
}

/// The width of a round, in columns.
fn span(round: &Round) -> f64 {
    if is_reduced(round) { REDUCED } else { lead(round) + round.columns.len() as f64 + TAIL }
}

fn title_and_outcome(panel: &Panel, setting: &Setting, scene: &mut Scene) {
    let Panel { round, area, .. } = *panel;
    let fill = if panel.is_faded { Colour::Well } else { Colour::PaleTone(panel.tone().unwrap_or(PLAIN)) };
    let band = Rect::from_corner(area.corner(), point(area.size.x, BAND));
    let fits = |items: &[Item]| phrase(items, setting).width + 4.0 <= area.size.x;
    // Without headings there is room for a second line.
    let lines = |items: &'_ [Item]| match (1..items.len()).find(|nth| fits(&items[..*nth]) && fits(&items[*nth..])) {
        _ if fits(items) => Some(vec![items.to_vec()]),
        Some(nth) if is_reduced(round) => Some(vec![items[..nth].to_vec(), items[nth..].to_vec()]),
        _ => None,
    };
    if let Some(lines) = (0..round.title.len()).find_map(|first| lines(&round.title[first..])) {
        let more = (HEIGHT + 2.0) * (lines.len() - 1) as f64;
        scene.shapes.push(Shape::filled(Rect::from_corner(band.corner(), band.size.plus(point(0.0, more))), 6.0, fill));
        for (nth, line) in lines.iter().enumerate() {
            let middle = band.middle.plus(point(0.0, (HEIGHT + 2.0) * nth as f64));
            scene.shapes.push(Shape::phrase(phrase(line, setting), middle, Align::Middle));
        }
    }
    let mut outcomes = (1..=round.outcome.len()).rev().map(|count| phrase(&round.outcome[..count], setting));
    if let Some(outcome) = outcomes.find(|it| it.width <= area.size.x) {
        let band = Rect { middle: area.at(0.5, 1.0).minus(point(0.0, BAND / 2.0)), ..band };
        scene.shapes.push(Shape::phrase(outcome, band.middle, Align::Middle));
    }
}

/// Names each phase above a line that spans it. Headings that would touch take turns on two lines.
fn headings(panel: &Panel, top: f64, setting: &Setting, scene: &mut Scene) {
    let phases: Vec<_> = panel.round.columns.chunk_by(|_, next| next.name == ANSWER).collect();
    let fits =
        phases.iter().all(|it| Font::Name.width(setting.lang.of(it[0].name)) + 12.0 <= panel.width * it.len() as f64);
    let font = if fits { Font::Name } else { Font::Small };
    let (mut left, y) = (panel.edge(0), top + 2.0 * HEADING);
    for columns in phases {
        let (name, right) = (setting.lang.of(columns[0].name), left + panel.width * columns.len() as f64);
        let is_quiet = panel.is_faded || columns[0].arrows.is_empty();
        let (colour, line) = if is_quiet { (Colour::Muted, Colour::Line) } else { (Colour::Text, Colour::StrongLine) };
        scene.shapes.push(Shape::line(point(left + 3.0, y + 2.0), point(right - 3.0, y + 2.0), Pen::solid(line, 1.5)));
        let x = left.midpoint(right).min(panel.area.at(1.0, 0.0).x - font.width(name) / 2.0);
        let labels =
            [0.55, 1.5].map(|up| Shape::text(name.to_owned(), point(x, y - HEADING * up), Align::Middle, font, colour));
        let has_room = |it: Rect| scene.is_free(Rect { size: it.size.plus(point(14.0, 0.0)), ..it });
        let label = labels.into_iter().find(|it| it.label_rect().is_some_and(has_room));
        scene.shapes.extend(label);
        left = right;
    }
}
