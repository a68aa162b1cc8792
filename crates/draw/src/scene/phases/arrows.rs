//! The messages of a round. An arrow grows while its message travels. If that is lost, it ends in a cross.
//! A lie that is not counted ends at a bar.

use super::marks::{Boxes, DOT, phrase};
use super::mesh::{followed, is_mesh};
use super::{BAND, PLAIN, Panel, crosses, is_clear, write};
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
use netsplit_sim::{NodeId, told};

/// More arrows in a column cannot be told apart, so an even share of them is drawn.
const MOST: usize = 400;
/// So many arrows of a column get a label.
const MOST_LABELS: usize = 3;
/// Half the width of a cross, in pixels.
const CROSS: f64 = 5.0;
/// Thin amber and pink lines look like red ones, so they are grey in a round with lies.
const REDDISH: [usize; 2] = [1, 4];

/// An arrow with the ends of its whole way.
struct Placed<'a> {
    arrow: &'a PhaseArrow,
    start: Point,
    end: Point,
    /// How far it has come.
    tip: Point,
}

/// Draws and labels the arrows. Their lines go before the shape at `behind_marks`.
pub(super) fn lay_out(panel: &Panel, boxes: &Boxes, behind_marks: usize, setting: &Setting, scene: &mut Scene) {
    let columns = &panel.round.columns;
    let has_lies = columns.iter().flat_map(|it| &it.arrows).any(|it| it.is_lie);
    let followed = followed(columns, setting);
    let mut shapes = Vec::new();
    let mut labelled: Vec<(usize, Placed)> = Vec::new();
    for (nth, column) in columns.iter().enumerate() {
        let is_mesh = is_mesh(column);
        for arrow in column.arrows.iter().step_by(column.arrows.len() / MOST + 1) {
            let told = setting.told(arrow.id);
            if is_mesh && followed != Some(arrow.name.to) && told.is_none() {
                continue;
            }
            let Some(it) = Placed::new(arrow, column, nth, boxes) else { continue };
            if let Some(told) = told {
                let end =
                    if told.progress == Progress::Lost && arrow.progress == Progress::Lost { it.tip } else { it.end };
                scene.ways.push((arrow.id, Lane::straight(it.start, end)));
                continue;
            }
            it.draw(pen(arrow, nth, panel, has_lies), nth, boxes, &mut shapes);
            let is_in_flight = matches!(arrow.progress, Progress::InFlight(_));
            if is_in_flight {
                let message = OwnMessage { id: arrow.id, name: arrow.name, start: it.start, tip: it.tip, label: None };
                scene.messages.get_or_insert_default().push(message);
            }
            let said = || labelled.iter().filter(|(column, _)| *column == nth).map(|(_, it)| it.arrow);
            let is_said = said().any(|other| other.is_lie == arrow.is_lie && other.items == arrow.items);
            let is_news = arrow.is_lie || (is_in_flight && !is_mesh && !arrow.items.is_empty());
            if is_news && !is_said && said().count() < MOST_LABELS {
                labelled.push((nth, it));
            }
        }
    }
    scene.shapes.splice(behind_marks..behind_marks, shapes);
    labelled.iter().for_each(|(_, it)| it.label(panel.area, setting, scene));
    if let Some(node) = followed {
        let name = setting.name(node);
        let mut note = setting.lang.pick(told!(
            "Where all send to all, only what {name} hears is drawn",
            "两两互发的阶段只画出发给 {name} 的箭头"
        ));
        if panel.is_faded || Font::SmallStrong.width(&note) >= panel.area.size.x {
            note = setting.lang.pick(told!("Some arrows are left out", "略去了部分箭头"));
        }
        let places = [0.5, 1.2].map(|up| panel.area.at(0.5, 1.0).minus(point(0.0, up * BAND)));
        write(&note, Colour::Muted, places, panel.area, scene);
    }
}

fn pen(arrow: &PhaseArrow, nth: usize, panel: &Panel, has_lies: bool) -> Pen {
    let (columns, column) = (&panel.round.columns, &panel.round.columns[nth]);
    // Where quorums overlap, only the round trip to the quorum stands out.
    let is_aside =
        panel.round.overlap.is_some() && columns[nth.saturating_sub(1)..=nth].iter().all(|it| it.quorum.is_none());
    let count = column.marks.get(&arrow.name.to).and_then(|it| it.count.as_ref());
    let is_late = count.is_some_and(|it| it.is_complete() && !it.from.contains(&arrow.name.from));
    let has_ended = !matches!(arrow.progress, Progress::InFlight(_));
    let tone = first_value(&arrow.items).map(tone).or(panel.tone()).unwrap_or(PLAIN);
    let (colour, width) = if arrow.is_lie {
        (Colour::Danger, 2.0)
    } else if has_ended && (panel.is_faded || is_late || is_aside) {
        (Colour::StrongLine, 0.75)
    } else if arrow.is_refusal {
        (Colour::Text, 1.75)
    } else {
        (Colour::Tone(if has_lies && REDDISH.contains(&tone) { 0 } else { tone }), 1.75)
    };
    Pen { colour, width, is_dashed: arrow.is_refusal }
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
        let tip = match arrow.progress {
            Progress::Arrived if is_ignored => start.toward(end, 0.75),
            Progress::Arrived => end,
            // A message that has just left shows its direction, and one that is nearly there must not seem to have arrived.
            Progress::InFlight(part) => start.toward(end, 0.15 + 0.6 * part as f64 / 1_000.0),
            // At the receiver, the cross would seem to end the arrows that have arrived. Far from it, it would lie on another lane.
            Progress::Lost if column.arrows.iter().any(has_arrived_there) => {
                start.toward(end, (1.0 - 3.0 * CROSS / start.distance(end)).max(0.82))
            }
            Progress::Lost => {
                let mut tip = to.at(0.0, 0.5).minus(point(2.0 * CROSS, 0.0));
                while tip.x > start.x + 3.0 * CROSS && is_blocked(start, tip, 8.0) {
                    tip.x -= CROSS;
                }
                tip
            }
        };
        Some(Placed { arrow, start, end, tip })
    }

    fn draw(&self, pen: Pen, column: usize, boxes: &Boxes, shapes: &mut Vec<Shape>) {
        let Placed { arrow, start, end, tip } = *self;
        let dot = |node: NodeId, edge: usize| {
            boxes.get(&(node, edge)).filter(|it| it.size == DOT).map(|it| Shape::Box {
                rect: *it,
                corner: DOT.x,
                fill: Some(pen.colour),
                pen: Some(Pen::solid(pen.colour, 1.0)),
            })
        };
        shapes.extend(dot(arrow.name.from, column));
        match arrow.progress {
            Progress::Lost => {
                shapes.push(Shape::line(start, tip, Pen::dashed(pen.colour, pen.width.min(1.25))));
                shapes.push(Shape::Lost { at: tip });
                return;
            }
            Progress::InFlight(_) => shapes.push(Shape::line(tip, end, Pen::dashed(Colour::StrongLine, 0.75))),
            Progress::Arrived if tip != end => {
                let across = end.minus(start).unit().right().times(1.5 * CROSS);
                let bar = Shape::line(tip.minus(across), tip.plus(across), Pen::solid(pen.colour, 3.5));
                return shapes.extend([Shape::line(start, tip, pen), bar]);
            }
            Progress::Arrived => shapes.extend(dot(arrow.name.to, column + 1)),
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
