//! The row of a step: its number, its mark on a column, the changed value, the sentence and the line of code.

use super::Sequence;
use super::columns::Columns;
use super::folds::Fold;
use super::shapes::{Rect, down, partition, path, text};
use super::text::Font;
use netsplit_analysis::why::StoryStep;
use netsplit_plot::{Anchor, Shape};

/// The height of a line of text, and of a value.
pub(super) const LINE: f64 = 16.0;
/// The least height of a wide row with an arrow, which needs room for its label.
pub(super) const ROW: f64 = 44.0;
/// The same with a value, which may stand above or below the mark.
const ROW_WITH_VALUE: f64 = 54.0;
/// In narrower columns, only marked steps have their values.
const ROOM_FOR_VALUES: f64 = 300.0;
/// The height of an arrow with its label in a narrow row.
pub(super) const ARROW: f64 = 24.0;
/// The height of a fold's label in a narrow row, where a finger must hit it.
const FOLD: f64 = 28.0;
const PADDING: f64 = 8.0;

/// Lines of text, each with its class.
type Lines = Vec<(&'static str, String)>;

/// A step and its position.
pub(super) struct Row<'a> {
    step: &'a StoryStep,
    pub index: usize,
    pub fold: Option<(Fold, f64)>,
    /// A narrow row has them among its lines.
    tags: Lines,
    number_y: f64,
    pub top: f64,
    pub bottom: f64,
    /// The height of its mark.
    pub y: f64,
    value: Option<(Rect, String)>,
    text_top: f64,
    lines: Lines,
}

pub(super) fn lay_out<'a>(
    sequence: Sequence<'a>,
    columns: &Columns,
    is_expanded: &dyn Fn(usize) -> bool,
) -> Vec<Row<'a>> {
    let mut rows: Vec<Row> = Vec::new();
    for index in sequence.in_view() {
        let top = rows.last().map_or(0.0, |row| row.bottom);
        let lines = lines(sequence, &sequence.story.steps[index], columns.sentence_width, is_expanded(index));
        let row = if columns.is_narrow { narrow_row } else { wide_row };
        rows.push(row(sequence, columns, index, top, lines));
    }
    rows
}

/// The margin has the fold, and below it the number with the tags.
fn wide_row<'a>(sequence: Sequence<'a>, columns: &Columns, index: usize, top: f64, lines: Lines) -> Row<'a> {
    let step = &sequence.story.steps[index];
    let tags = sequence.tags(step);
    let fold = sequence.fold_at(index).map(|fold| (fold, top + LINE.midpoint(PADDING)));
    let margin_lines = usize::from(fold.is_some()) + tags.len().max(1);
    let mut height = lines.len().max(margin_lines) as f64 * LINE + PADDING;
    if value(sequence, index, columns, top).is_some() {
        height = height.max(ROW_WITH_VALUE);
    } else if sequence.arrows_at(index).next().is_some() {
        height = height.max(ROW);
    }
    let y = top + height / 2.0;
    let mut number_y = y - tags.len().saturating_sub(1) as f64 * LINE / 2.0;
    if let Some((_, fold_y)) = fold {
        number_y = number_y.max(fold_y + LINE);
    }
    let text_top = y - lines.len() as f64 * LINE / 2.0;
    let value = value(sequence, index, columns, y);
    Row { step, index, fold, tags, number_y, top, bottom: top + height, y, value, text_top, lines }
}

/// The fold, the arrows, the tags and the text stand below each other.
fn narrow_row<'a>(sequence: Sequence<'a>, columns: &Columns, index: usize, top: f64, lines: Lines) -> Row<'a> {
    let step = &sequence.story.steps[index];
    let lines = [sequence.tags(step), lines].concat();
    let fold = sequence.fold_at(index).map(|fold| (fold, top + FOLD / 2.0));
    let arrows_top = if fold.is_some() { top + FOLD } else { top };
    let y = arrows_top + (sequence.arrows_at(index).count() as f64 * ARROW).max(LINE);
    let value = value(sequence, index, columns, y);
    let text_top = value.as_ref().map_or(y, |(rect, _)| rect.centre.1) + 12.0;
    let bottom = text_top + lines.len() as f64 * LINE + PADDING;
    Row { step, index, fold, tags: Vec::new(), number_y: text_top + LINE / 2.0, top, bottom, y, value, text_top, lines }
}

fn lines(sequence: Sequence, step: &StoryStep, width: f64, is_expanded: bool) -> Lines {
    let mut lines = Lines::new();
    let mut add = |class, font: Font, text: String| {
        lines.extend(font.wrapped(&text, width).into_iter().map(|line| (class, line)));
    };
    let class = if step.is_conflict { "seq-conflict" } else { "" };
    add(class, Font::Sentence, sequence.say(if is_expanded { &step.heading } else { &step.summary }));
    let code = step.line.as_ref().map(|line| sequence.code(line)).unwrap_or_default();
    if is_expanded {
        for effect in &step.effects {
            let class = if effect.is_disputed { "seq-conflict" } else { "" };
            add(class, Font::Sentence, format!("· {}", sequence.say(&effect.text)));
        }
        add("seq-small seq-handler", Font::Label, sequence.say(&step.handler));
        add("seq-code seq-muted", Font::Code, code);
    } else if step.is_decisive {
        add("seq-code seq-muted", Font::Code, Font::Code.shortened(&code, width));
    }
    lines
}

/// A value stands beside its mark, on a side that has room and no arrow. Otherwise it stands above the mark, or below
/// it if an arrow arrives.
fn value(sequence: Sequence, index: usize, columns: &Columns, y: f64) -> Option<(Rect, String)> {
    let step = &sequence.story.steps[index];
    let words = sequence.say(&step.label());
    let x = columns.x(step.node.filter(|_| !words.is_empty())?);
    let width = Font::Code.width(&words) + 12.0;
    let room = columns.right - columns.left;
    let is_marked = step.is_conflict || step.is_decisive;
    if width > room || (room < ROOM_FOR_VALUES && !is_marked) {
        return None; // The sentence says it, too.
    }
    let arrows = sequence.story.arrows.iter().filter(|arrow| [arrow.sent, arrow.received].contains(&Some(index)));
    let is_above = !columns.is_narrow && arrows.clone().all(|arrow| arrow.received != Some(index));
    let ends = arrows.flat_map(|arrow| <[f64; 2]>::from(columns.ends(arrow)));
    let reach = width + 10.0;
    let is_free = |side: &f64| {
        let has_room = (columns.left..columns.right).contains(&(x + side * reach));
        has_room && ends.clone().all(|end| (end - x) * side <= 0.0)
    };
    // In a narrow row, a long label passes right above the mark.
    let beside = if columns.is_narrow { y + 6.0 } else { y };
    let side = [1.0, -1.0].into_iter().find(is_free);
    let centre =
        side.map_or((x, if is_above { y - LINE } else { y + LINE }), |side| (x + side * (reach - width / 2.0), beside));
    Some((Rect { centre, width, height: LINE + 2.0 }.within(columns.left, columns.right), words))
}

impl Row<'_> {
    pub fn band(&self, width: f64) -> Shape {
        let centre = (width / 2.0, self.top.midpoint(self.bottom));
        let class = match self.step {
            StoryStep { is_decisive: true, .. } => "seq-band seq-decisive",
            StoryStep { is_folded: true, .. } => "seq-band seq-folded",
            _ => "seq-band",
        };
        Rect { centre, width: width - 6.0, height: self.bottom - self.top - 2.0 }.shape(class)
    }

    pub fn lifelines(&self, columns: &Columns) -> Shape {
        let top = if columns.is_narrow && self.fold.is_some() { self.top + FOLD } else { self.top };
        let end = if columns.is_narrow { self.text_top } else { self.bottom };
        let lines: Vec<_> = columns.nodes.iter().map(|node| format!("M{} {top}V{end}", columns.x(*node))).collect();
        path("seq-lifeline", lines.concat())
    }

    /// Moves the value to the position around its mark where it covers least.
    pub fn move_value(&mut self, columns: &Columns, covered: impl Fn(Rect) -> f64) {
        let (Some((rect, _)), Some(node)) = (&mut self.value, self.step.node) else { return };
        let (usual, x, y) = (*rect, columns.x(node), self.y);
        let (mark, aside) = (Rect { centre: (x, y), width: 14.0, height: 14.0 }, usual.width / 2.0 + 10.0);
        // Further away, it would seem to be the value of the next node.
        let shifts = [0.0, aside - 20.0, aside].into_iter().flat_map(|it| [it, -it]);
        let centres =
            [0.0, -LINE, LINE].into_iter().flat_map(|down| shifts.clone().map(move |right| (x + right, y + down)));
        let others = centres.map(|centre| Rect { centre, ..usual }.within(columns.left, columns.right));
        let places = [usual].into_iter().chain(others.filter(|it| it.overlap(mark) <= 0.0));
        *rect = places.min_by_key(|it| covered(*it) as u32).unwrap_or(usual);
    }

    /// The boxes that no label may cover.
    pub fn boxes(&self, columns: &Columns) -> impl Iterator<Item = Rect> {
        let mark = match self.step.node {
            Some(node) => Rect { centre: (columns.x(node), self.y), width: 14.0, height: 10.0 },
            None => Rect {
                centre: (columns.left.midpoint(columns.right), self.y),
                width: columns.right - columns.left,
                height: 4.0,
            },
        };
        std::iter::once(mark).chain(self.value.as_ref().map(|(rect, _)| *rect))
    }

    pub fn shapes(&self, columns: &Columns) -> Vec<Shape> {
        let line_y = |nth: usize| self.text_top + (nth as f64 + 0.5) * LINE;
        let number = text(
            "seq-small seq-strong",
            (columns.numbers / 2.0 + 1.0, self.number_y),
            Anchor::Middle,
            &self.step.number.to_string(),
        );
        let mut shapes = vec![number];
        shapes.extend(self.mark(columns));
        for (nth, (class, word)) in self.tags.iter().enumerate() {
            shapes.push(text(class, (columns.numbers - 2.0, self.number_y + nth as f64 * LINE), Anchor::Start, word));
        }
        if let Some((rect, words)) = &self.value {
            let (background, class) = match self.step.is_conflict {
                true => ("seq-conflict", "seq-code seq-on-conflict"),
                false => ("seq-value", "seq-code"),
            };
            shapes.extend([rect.shape(background), text(class, rect.centre, Anchor::Middle, words)]);
        }
        for (nth, (class, line)) in self.lines.iter().enumerate() {
            shapes.push(text(class, (columns.sentence_left, line_y(nth)), Anchor::Start, line));
        }
        shapes
    }

    fn mark(&self, columns: &Columns) -> Vec<Shape> {
        let class = if self.step.is_conflict { "seq-conflict" } else { "seq-dot" };
        match self.step.node.map(|node| (columns.x(node), self.y)) {
            None if self.step.is_cut => vec![partition(columns.left, columns.right, self.y)],
            None => vec![path("seq-network", format!("M{:.1} {}H{:.1}", columns.left, self.y, columns.right))],
            Some(centre) if self.step.is_crash => down(centre),
            Some(centre) => vec![Rect { centre, width: 10.0, height: 10.0 }.shape(class)],
        }
    }
}
