//! The messages of a story as arrows. Each label takes the position beside its arrow where it covers least.

use super::Sequence;
use super::columns::Columns;
use super::rows::{ARROW, ROW, Row};
use super::shapes::{Point, Rect, cross, path, text};
use super::text::Font;
use netsplit_analysis::why::Arrow;
use netsplit_plot::{Anchor, Shape};

/// A lost message ends this share of a column before its receiver.
const LOST_BEFORE: f64 = 0.25;
/// How far a message to its own sender bends away from the column.
const LOOP: f64 = 44.0;
/// How far an arrow falls if only one of its ends has a row.
const SLOPE: f64 = 6.0;
const LABEL_HEIGHT: f64 = 14.0;
/// To cover an arrow is as bad as to cover a strip of a text that is this high.
const LINE_WEIGHT: f64 = 4.0;
/// A label that would cover more of a text or a mark is left out. In square pixels.
const MOST_OVERLAP: f64 = 150.0;

struct Line<'a> {
    arrow: &'a Arrow,
    start: Point,
    end: Point,
    /// The index of the step in whose row it ends.
    row: usize,
    /// Where its label may stand: -1 is above, 1 is below. Within a row, what arrives is above and what leaves is below.
    sides: &'static [f64],
}

pub(super) fn draw(sequence: Sequence, columns: &Columns, rows: &mut [Row]) -> Vec<Shape> {
    let lines = lines(&sequence, columns, rows);
    let mut shapes: Vec<Shape> = lines.iter().flat_map(Line::shapes).collect();
    let mut taken: Vec<Rect> = lines.iter().map(|line| Rect { centre: line.end, width: 20.0, height: 10.0 }).collect();
    for row in rows {
        if !columns.is_narrow {
            row.move_value(columns, covered_near(row.y, row.y, &lines, &taken));
        }
        taken.extend(row.boxes(columns));
    }
    let room = columns.right - columns.left;
    for (nth, line) in lines.iter().enumerate() {
        let arrow = line.arrow;
        if !columns.is_narrow && lines[..nth].iter().any(|other| line.shares_label(other)) {
            continue;
        }
        let [mut whole, kind] = sequence.labels(arrow);
        let mut labelled = vec![arrow];
        if columns.is_narrow {
            whole = sequence.label_in_row(arrow);
        } else {
            labelled.extend(lines[nth + 1..].iter().filter(|other| line.shares_label(other)).map(|other| other.arrow));
        }
        let others = sequence.absent_ends(&labelled, &columns.nodes);
        let covered = covered_near(line.start.1, line.end.1, &lines, &taken);
        let cost = |rect: Rect| if columns.is_narrow { 0 } else { covered(rect) as u32 };
        // Where the whole label has no room, the message's type may have.
        let fitting =
            [others.clone() + &whole, others + &kind].into_iter().filter(|label| Font::Label.width(label) <= room);
        let placed = fitting.map(|label| (line.label_box(Font::Label.width(&label), columns, cost), label));
        let Some((rect, label)) = placed.min_by_key(|(rect, _)| cost(*rect)) else { continue };
        let is_illegible = taken.iter().any(|other| rect.overlap(*other) > MOST_OVERLAP);
        if is_illegible && !columns.is_narrow {
            continue; // The sentence names the message, too.
        }
        taken.push(rect);
        let class = if arrow.is_lost { "seq-small seq-label seq-muted" } else { "seq-small seq-label" };
        shapes.push(text(class, rect.centre, Anchor::Middle, &label));
    }
    shapes
}

/// Measures how much a box between two heights covers. An open fold has hundreds of arrows, so only near ones count.
fn covered_near(top: f64, bottom: f64, lines: &[Line], taken: &[Rect]) -> impl Fn(Rect) -> f64 + use<> {
    let is_near = |from: f64, to: f64| from < bottom + ROW && to > top - ROW;
    let lines: Vec<_> = lines.iter().filter(|it| is_near(it.start.1, it.end.1)).map(|it| (it.start, it.end)).collect();
    let boxes: Vec<Rect> = taken.iter().copied().filter(|it| is_near(it.centre.1, it.centre.1)).collect();
    move |rect| {
        let length: f64 = lines.iter().map(|(start, end)| rect.covers(*start, *end)).sum();
        length * LINE_WEIGHT + boxes.iter().map(|other| rect.overlap(*other)).sum::<f64>()
    }
}

fn lines<'a>(sequence: &'a Sequence, columns: &Columns, rows: &[Row]) -> Vec<Line<'a>> {
    let mut lines = Vec::new();
    for row in rows {
        let index = row.index;
        let count = sequence.arrows_at(index).count();
        for (nth, arrow) in sequence.arrows_at(index).enumerate() {
            let (mut start, end, sides): (_, _, &[f64]) = match rows.iter().find(|it| Some(it.index) == arrow.sent) {
                _ if columns.is_narrow => {
                    let y = row.y - (count - 1 - nth) as f64 * ARROW;
                    (y, y, &[-1.0])
                }
                Some(sent) if sent.index < index => (sent.y, row.y, &[-1.0, 1.0]),
                Some(_) if !columns.has(arrow.to) => (row.y, row.y + SLOPE, &[1.0]),
                Some(_) => (row.y, arrival(sequence, arrow, rows).unwrap_or(row.y + SLOPE), &[1.0]),
                None => (row.y - SLOPE, row.y, &[-1.0]),
            };
            let (from, mut to) = columns.ends(arrow);
            if arrow.from == arrow.to {
                start = start.min(end - LABEL_HEIGHT);
            } else if columns.has(arrow.to) && (arrow.is_lost || is_under_way(arrow, index, columns)) {
                to -= (to - from).signum() * columns.gap() * LOST_BEFORE;
            }
            lines.push(Line { arrow, start: (from, start), end: (to, end), row: index, sides });
        }
    }
    lines
}

/// The height at which a message ends that no step in view receives: at its fold, or below all steps if it is still in flight.
fn arrival(sequence: &Sequence, arrow: &Arrow, rows: &[Row]) -> Option<f64> {
    match arrow.received.or(arrow.arrives_before) {
        Some(index) => rows.iter().find(|row| row.index == sequence.owner(index)).map(|row| row.top),
        None => rows.last().filter(|_| arrow.is_in_flight).map(|row| row.bottom - SLOPE),
    }
}

/// Whether an arrow must end before its receiver, because the message has not arrived by then.
fn is_under_way(arrow: &Arrow, row: usize, columns: &Columns) -> bool {
    arrow.is_in_flight || columns.is_narrow && arrow.received.or(arrow.arrives_before).is_some_and(|index| index > row)
}

impl Line<'_> {
    /// The arrows of a broadcast lie close together if they end in the same row.
    fn shares_label(&self, other: &Line) -> bool {
        let is_alike = self.arrow.is_lost == other.arrow.is_lost
            && self.arrow.kind == other.arrow.kind
            && self.arrow.fields == other.arrow.fields;
        is_alike && self.arrow.sent == other.arrow.sent && self.row == other.row
    }

    fn at(&self, share: f64) -> Point {
        (self.start.0 + (self.end.0 - self.start.0) * share, self.start.1 + (self.end.1 - self.start.1) * share)
    }

    fn shapes(&self) -> [Shape; 2] {
        let ((x0, y0), (x1, y1), (x, y)) = (self.start, self.end, self.at(0.5));
        let x = if self.arrow.from == self.arrow.to { x + LOOP } else { x };
        let line = format!("M{x0:.1} {y0:.1}Q{x:.1} {y:.1} {x1:.1} {y1:.1}");
        if self.arrow.is_lost {
            return [path("seq-arrow seq-lost", line), cross(self.end)];
        }
        let length = (x1 - x).hypot(y1 - y).max(1.0);
        let (dx, dy) = ((x1 - x) / length, (y1 - y) / length);
        // The head ends at the edge of the step's mark.
        let tip = if self.arrow.received == Some(self.row) { 5.0 } else { 0.0 };
        let corners = [(tip, 0.0), (tip + 9.0, 4.0), (tip + 9.0, -4.0)];
        let corners =
            corners.map(|(back, side)| format!("{:.1} {:.1}", x1 - dx * back - dy * side, y1 - dy * back + dx * side));
        [path("seq-arrow", line), path("seq-muted", format!("M{}z", corners.join("L")))]
    }

    fn label_box(&self, width: f64, columns: &Columns, cost: impl Fn(Rect) -> u32) -> Rect {
        let place = |share: f64, (right, down): Point| {
            let (x, y) = self.at(share);
            let centre = (x + right, (y + down).max(LABEL_HEIGHT / 2.0));
            Rect { centre, width, height: LABEL_HEIGHT }.within(columns.left, columns.right)
        };
        let above = place(0.5, (0.0, -12.0));
        if columns.is_narrow {
            return above;
        }
        // Above the arrow and then below it, with a corner next to it.
        let forward = (self.end.0 - self.start.0).signum();
        let shares = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9, 0.0, 1.0];
        let offsets = [(0.0, 11.0), (width / 4.0, 12.0), (width / 2.0 + 3.0, 9.0), (-width / 4.0, 11.0)];
        let offsets = offsets
            .into_iter()
            .flat_map(|(right, away)| self.sides.iter().map(move |side| (-side * forward * right, side * away)));
        let places = shares.into_iter().flat_map(|share| offsets.clone().map(move |by| place(share, by)));
        places.min_by_key(|rect| cost(*rect)).unwrap_or(above)
    }
}
