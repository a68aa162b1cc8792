//! The messages of a round. An arrow grows while its message travels. If that is lost, it ends in a cross.
//! A lie that is not counted ends at a bar.

use super::marks::{Boxes, DOT, phrase};
use super::mesh::{followed, is_drawn, is_thinned};
use super::{BAND, PLAIN, Panel, crosses, is_clear, subject, wording, write};
use crate::geometry::{Point, Rect, point};
use crate::message_lane::Lane;
use crate::metrics::Font;
use crate::phrase::{HEIGHT, Look, Phrase};
use crate::scene::setting::Setting;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::scene::{OwnMessage, Scene};
use crate::surface::Align;
use netsplit_analysis::picture::tone;
use netsplit_protocols::picture::{Column, PhaseArrow, Progress, first_value};
use netsplit_sim::card::words;
use netsplit_sim::ordered::Map;
use netsplit_sim::{NodeId, told};

/// More arrows in a column cannot be told apart, so an even share of them is drawn.
const MOST: usize = 400;
/// So many arrows of a column get a label.
const MOST_LABELS: usize = 3;
/// Half the width of a cross, in pixels.
const CROSS: f64 = 5.0;
/// A cross moves by at most so many of those, to keep its line clear.
const MOST_SHIFTS: u32 = 6;
/// Thin amber and pink lines look like red ones, so they are grey in a round with lies.
const REDDISH: [usize; 2] = [1, 4];

/// An arrow with the ends of its whole way.
struct Placed<'a> {
    arrow: &'a PhaseArrow,
    start: Point,
    end: Point,
    /// How far it has come.
    tip: Point,
    /// Where it ends if it is lost.
    cross: Point,
}

/// Keeps one of the arrows that would lie on each other: the subject's, or else the one that has got furthest.
pub(super) fn one_for_each_link(column: &mut Column, setting: &Setting) {
    let link = |it: &PhaseArrow| (it.name.from, it.name.to, it.is_lie, it.is_refusal);
    let rank = |it: &PhaseArrow| {
        (setting.told(it.id).is_some(), it.progress == Progress::Arrived, it.progress != Progress::Lost)
    };
    let mut best = Map::new();
    for arrow in &column.arrows {
        let so_far = best.entry(link(arrow)).or_insert(rank(arrow));
        *so_far = rank(arrow).max(*so_far);
    }
    // While the run plays, a repeated message must be seen to travel.
    let is_live = |it: &PhaseArrow| setting.subject.is_none() && matches!(it.progress, Progress::InFlight(_));
    column.arrows.retain(|it| setting.told(it.id).is_some() || is_live(it) || best[&link(it)] == rank(it));
    // A node that gets a message of the subject has restarted in time.
    let arrows = &column.arrows;
    let gets = |node: NodeId| {
        arrows
            .iter()
            .any(|it| it.name.to == node && setting.told(it.id).is_some_and(|it| it.progress != Progress::Lost))
    };
    column.down.retain(|node| setting.is_down(*node) || !gets(*node));
}

/// Draws and labels the arrows. Their lines go before the shape at `behind_marks`.
pub(super) fn lay_out(panel: &Panel, boxes: &Boxes, behind_marks: usize, setting: &Setting, scene: &mut Scene) {
    let columns = &panel.round.columns;
    let has_lies = columns.iter().flat_map(|it| &it.arrows).any(|it| it.is_lie);
    let followed = followed(columns, setting);
    let mut shapes = Vec::new();
    let mut labelled: Vec<(usize, Placed)> = Vec::new();
    let is_exclusive = subject::is_exclusive(setting);
    let has_labels = !setting.subject.is_some_and(|it| it.is_complete);
    // A request or a crash must take the eye as much as a message of the subject would.
    let stands_back = setting.subject.is_some_and(|it| it.is_complete && !it.acts.is_empty());
    // Whether arrows are left out, and whether the rest is more than what one node hears.
    let (mut has_gaps, mut has_others) = (false, false);
    for (nth, column) in columns.iter().enumerate() {
        let is_mesh = is_thinned(column, setting);
        // Beside the subject, a part of another round's mesh would look like stray arrows. Its marks say enough.
        if is_mesh && is_exclusive && panel.is_faded {
            continue;
        }
        for arrow in column.arrows.iter().step_by(column.arrows.len() / MOST + 1) {
            let told = setting.told(arrow.id);
            if is_mesh && !is_drawn(arrow, column, followed, setting) {
                has_gaps |= !column.down.contains(&arrow.name.to);
                has_others |= followed == Some(arrow.name.to) && arrow.progress == Progress::Arrived;
                continue;
            }
            has_others |= is_mesh && followed != Some(arrow.name.to);
            let Some(it) = Placed::new(arrow, column, nth, boxes) else { continue };
            if let Some(told) = told {
                let end = if told.progress == Progress::Lost { it.cross } else { it.end };
                scene.ways.push((arrow.id, Lane::straight(it.start, end)));
                scene.wordings.push((arrow.id, wording::of_message(arrow, told, column, &panel.round.title, setting)));
                shapes.extend(dot(boxes, (arrow.name.from, nth), Colour::Accent));
                if told.progress == Progress::Arrived {
                    shapes.extend(dot(boxes, (arrow.name.to, nth + 1), Colour::Accent));
                }
                continue;
            }
            it.draw(pen(arrow, nth, panel, has_lies, stands_back), nth, !has_labels, boxes, &mut shapes);
            let is_in_flight = matches!(arrow.progress, Progress::InFlight(_));
            if is_in_flight {
                let message = OwnMessage { id: arrow.id, name: arrow.name, start: it.start, tip: it.tip, label: None };
                scene.messages.get_or_insert_default().push(message);
            }
            let said = || labelled.iter().filter(|(column, _)| *column == nth).map(|(_, it)| it.arrow);
            let is_said = said().any(|other| other.is_lie == arrow.is_lie && other.items == arrow.items);
            let is_news = arrow.is_lie || (is_in_flight && !is_mesh && !arrow.items.is_empty());
            if has_labels && is_news && !is_said && said().count() < MOST_LABELS {
                labelled.push((nth, it));
            }
        }
    }
    scene.shapes.splice(behind_marks..behind_marks, shapes);
    labelled.iter().for_each(|(_, it)| it.label(panel.area, setting, scene));
    if let Some(node) = followed.filter(|_| has_gaps) {
        let name = setting.name(node);
        let mut note = setting.lang.pick(told!(
            "Where all send to all, only what {name} hears is drawn",
            "两两互发的阶段只画出发给 {name} 的箭头"
        ));
        if has_others || panel.is_faded || Font::SmallStrong.width(&note) >= panel.area.size.x {
            note = setting.lang.pick(told!("Some arrows are left out", "略去了部分箭头"));
        }
        let beside = (panel.area.size.x - Font::SmallStrong.width(&note)) / 2.0 - 1.0;
        let places = [point(0.0, -0.5 * BAND), point(beside, -0.5 * BAND), point(0.0, -1.2 * BAND)];
        let places = places.map(|offset| panel.area.at(0.5, 1.0).plus(offset));
        write(&note, Colour::Muted, places, panel.area, scene);
    }
}

/// The dot at which arrows meet, unless there is a mark.
fn dot(boxes: &Boxes, place: (NodeId, usize), colour: Colour) -> Option<Shape> {
    let rect = *boxes.get(&place).filter(|it| it.size == DOT)?;
    Some(Shape::Box { rect, corner: DOT.x, fill: Some(colour), pen: Some(Pen::solid(colour, 1.0)) })
}

fn pen(arrow: &PhaseArrow, nth: usize, panel: &Panel, has_lies: bool, is_beside_subject: bool) -> Pen {
    let (columns, column) = (&panel.round.columns, &panel.round.columns[nth]);
    // Where quorums overlap, only the round trip to the quorum stands out.
    let is_aside =
        panel.round.overlap.is_some() && columns[nth.saturating_sub(1)..=nth].iter().all(|it| it.quorum.is_none());
    let count = column.marks.get(&arrow.name.to).and_then(|it| it.count.as_ref());
    let is_late = count.is_some_and(|it| it.is_complete() && !it.from.contains(&arrow.name.from));
    let has_ended = !matches!(arrow.progress, Progress::InFlight(_));
    let tone = first_value(&arrow.items).map(tone).or(panel.tone()).unwrap_or(PLAIN);
    let (colour, width) = if arrow.is_lie {
        (Colour::Danger, if is_beside_subject { 0.75 } else { 2.0 })
    } else if is_beside_subject || (has_ended && (panel.is_faded || is_late || is_aside)) {
        (Colour::StrongLine, 0.75)
    } else if arrow.is_refusal {
        (Colour::Text, 1.75)
    } else {
        (Colour::Tone(if has_lies && REDDISH.contains(&tone) { 0 } else { tone }), 1.75)
    };
    Pen::solid(colour, width)
}

impl<'a> Placed<'a> {
    fn new(arrow: &'a PhaseArrow, column: &Column, nth: usize, boxes: &Boxes) -> Option<Placed<'a>> {
        let (from, to) = (*boxes.get(&(arrow.name.from, nth))?, *boxes.get(&(arrow.name.to, nth + 1))?);
        let is_blocked = |start: Point, end: Point, margin: f64| {
            boxes.values().any(|it| it.size != DOT && *it != from && *it != to && crosses(start, end, it.grown(margin)))
        };
        // From the side of a mark, it can pass the marks of the lanes that it crosses.
        let target = to.grown(2.0);
        let (right, left) = (from.at(1.0, 0.5), target.at(0.0, 0.5));
        let ways = [
            (from.edge_toward(to.middle), target.edge_toward(from.middle)),
            (from.edge_toward(left), left),
            (right, target.edge_toward(right)),
            (right, left),
        ];
        let (start, end) = ways.into_iter().find(|(start, end)| !is_blocked(*start, *end, 2.0)).unwrap_or(ways[0]);
        let count = column.marks.get(&arrow.name.to).and_then(|it| it.count.as_ref());
        let is_ignored = arrow.is_lie && count.is_some_and(|it| !it.from.contains(&arrow.name.from));
        let has_arrived_there = |it: &PhaseArrow| it.name.to == arrow.name.to && it.progress == Progress::Arrived;
        let before_end = |distance: f64| start.toward(end, (1.0 - distance / start.distance(end)).max(0.6));
        // At the receiver, a cross would seem to end the arrows that have arrived. Far from it, it would lie on another lane.
        let is_taken = to.size != DOT || column.arrows.iter().any(has_arrived_there);
        let cross =
            if is_taken { before_end((0.2 * start.distance(end)).clamp(3.0 * CROSS, 8.0 * CROSS)) } else { to.middle };
        // On the receiver's lane, it moves left until the line passes the marks of the lanes between.
        let mut shifted = (0..=MOST_SHIFTS).map(|steps| cross.minus(point(CROSS * f64::from(steps), 0.0)));
        let cross = shifted.find(|it| !is_taken && !is_blocked(start, *it, 5.0)).unwrap_or(cross);
        let tip = match arrow.progress {
            Progress::Arrived if is_ignored => before_end(3.0 * CROSS),
            Progress::Arrived => end,
            // A message that has just left shows its direction, and one that is nearly there must not seem to have arrived.
            Progress::InFlight(part) => start.toward(end, 0.15 + 0.6 * part as f64 / 1_000.0),
            Progress::Lost => cross,
        };
        Some(Placed { arrow, start, end, tip, cross })
    }

    /// In a figure that `is_still`, a message on its way has a whole, dashed arrow, as in the subject.
    fn draw(&self, pen: Pen, column: usize, is_still: bool, boxes: &Boxes, shapes: &mut Vec<Shape>) {
        let Placed { arrow, start, end, tip, .. } = *self;
        shapes.extend(dot(boxes, (arrow.name.from, column), pen.colour));
        match arrow.progress {
            Progress::Lost => {
                shapes.push(Shape::line(start, tip, Pen::dashed(pen.colour, pen.width.min(1.25))));
                shapes.push(Shape::Lost { at: tip });
                return;
            }
            Progress::InFlight(_) if is_still => {
                return shapes.push(Shape::arrow(start, end, Pen::dashed(pen.colour, pen.width.min(1.25))));
            }
            Progress::InFlight(_) => shapes.push(Shape::line(tip, end, Pen::dashed(Colour::StrongLine, 0.75))),
            Progress::Arrived if tip != end => {
                let across = end.minus(start).unit().right().times(1.5 * CROSS);
                let bar = Shape::line(tip.minus(across), tip.plus(across), Pen::solid(pen.colour, 3.5));
                return shapes.extend([Shape::line(start, tip, pen), bar]);
            }
            Progress::Arrived => shapes.extend(dot(boxes, (arrow.name.to, column + 1), pen.colour)),
        }
        shapes.push(Shape::arrow(start, tip, pen));
    }

    /// Writes what it carries beside it, where that covers nothing.
    fn label(&self, area: Rect, setting: &Setting, scene: &mut Scene) {
        let mut forms = vec![phrase(&self.arrow.items, setting)];
        if self.arrow.is_lie {
            let lie = Phrase::of(setting.lang.of(words("lie", "谎言")).to_owned(), Look::Warning, false);
            let mut full = lie.clone();
            full.append(forms.remove(0));
            forms = vec![full, lie];
        }
        let across = self.end.minus(self.start).unit().right();
        let shares = if self.arrow.is_lie { [0.15, 0.3, 0.5, 0.7, 0.0] } else { [0.8, 0.6, 1.0, 0.4, 0.2] };
        for form in forms {
            let size = point(form.width, HEIGHT);
            let distance = (across.x.abs() * size.x + across.y.abs() * size.y) / 2.0 + 6.0;
            let beside =
                |share: f64| [distance, -distance].map(|it| self.start.toward(self.tip, share).plus(across.times(it)));
            let places = shares.into_iter().flat_map(beside).map(|middle| Rect { middle, size });
            // On the lane of another node, it would seem to say what that node has done.
            let others = || {
                scene
                    .seats
                    .iter()
                    .flatten()
                    .map(|seat| seat.rect.middle.y)
                    .filter(|y| (y - self.start.y).abs() > HEIGHT)
            };
            let is_on_lane = |it: &Rect| others().any(|y| (y - it.middle.y).abs() < HEIGHT);
            let Some(rect) = places.filter(|it| is_clear(*it, area, scene)).min_by_key(is_on_lane) else { continue };
            if let Some(message) = scene.messages.iter_mut().flatten().find(|it| it.id == self.arrow.id) {
                message.label = Some(rect);
            }
            return scene
                .shapes
                .extend([Shape::filled(rect, 4.0, Colour::Surface), Shape::phrase(form, rect.middle, Align::Middle)]);
        }
    }
}
