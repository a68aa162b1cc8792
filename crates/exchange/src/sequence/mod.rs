//! Draws the story of a failure as a sequence diagram: a row for each step in view, and a column for each node that has one.
//!
//! The result is plain shapes, which the page and the SVG file both show with `sequence.css`. In a wide diagram, sentences
//! stand beside the columns, and an arrow runs from the step that sends to the step that receives. In a narrow one, each
//! sentence stands below its step. An arrow would cross the sentences there, so it stays within one row.
//! So does an arrow whose other end is folded. If the node at that end has no column, the arrow is short, and its label
//! names the node.
//!
//! The space-time diagram cannot do this job: Lamport time puts concurrent steps in one row, and neither the command nor a
//! screen reader can use a canvas.

mod arrows;
mod columns;
mod folds;
mod mermaid;
mod rows;
mod shapes;
mod svg;
#[cfg(test)]
mod tests;
pub(crate) mod text;

use columns::Columns;
use folds::Fold;
use netsplit_analysis::why::{Arrow, Conflict, Story, StoryStep};
use netsplit_plot::Shape;
use netsplit_sim::NodeId;
use netsplit_text::{Bilingual, told};

/// A story, with the names and the language in which to draw it.
#[derive(Clone, Copy)]
pub struct Sequence<'a> {
    /// The story.
    pub story: &'a Story,
    /// The names of the run's nodes.
    pub names: &'a [String],
    /// Chinese instead of English.
    pub is_chinese: bool,
    /// The indexes of the steps whose folds are open.
    pub opened: &'a [usize],
}

/// A story's diagram for one width, in pixels.
pub struct SequenceDrawing {
    /// The names above the columns. They have their own coordinates, so that they can stay while the rows scroll.
    pub heads: Vec<Shape>,
    /// For each step in view, the background of its row.
    pub bands: Vec<Shape>,
    /// Everything on top of the bands, the lowest first.
    pub shapes: Vec<Shape>,
    /// The folds, each with the height of its label's middle. The page makes buttons of them.
    pub folds: Vec<(Fold, f64)>,
    /// The height of all rows.
    pub height: f64,
}

impl SequenceDrawing {
    /// The height of the names above the columns.
    pub const HEAD_HEIGHT: f64 = 24.0;
}

impl Sequence<'_> {
    /// Lays the diagram out for a width. A step has only its summary, unless `is_expanded` says so of its index.
    pub fn draw(self, width: f64, is_expanded: &dyn Fn(usize) -> bool) -> SequenceDrawing {
        let columns = Columns::new(self, width);
        let mut rows = rows::lay_out(self, &columns, is_expanded);
        let mut shapes: Vec<Shape> = rows.iter().map(|row| row.lifelines(&columns)).collect();
        shapes.extend(arrows::draw(self, &columns, &mut rows));
        shapes.extend(rows.iter().flat_map(|row| row.shapes(&columns)));
        SequenceDrawing {
            heads: columns.heads(self),
            bands: rows.iter().map(|row| row.band(width)).collect(),
            shapes,
            folds: rows.iter().filter_map(|row| row.fold.clone()).collect(),
            height: rows.last().map_or(0.0, |row| row.bottom),
        }
    }

    /// All that the row of a step shows, for people who do not see it.
    pub fn describe(self, index: usize) -> String {
        let step = &self.story.steps[index];
        let mut parts = vec![format!("{}. {}", step.number, self.say(&step.text())), self.say(&step.label())];
        parts.extend(self.arrows_at(index).map(|arrow| {
            let (label, from, to) = (self.label_in_row(arrow), self.name(arrow.from), self.name(arrow.to));
            self.say(&told!("{label} from {from} to {to}", "{from} 发给 {to} 的 {label}"))
        }));
        parts.push(self.say(&step.handler));
        parts.extend(step.line.as_ref().map(|line| self.code(line)));
        parts.extend(step.is_conflict.then(|| self.say(&told!("Part of the contradiction", "矛盾的一方"))));
        parts.extend(self.tags(step).into_iter().map(|(_, word)| word));
        parts.push(self.folded_note(index));
        let parts = parts.iter().map(|part| part.trim_end_matches(['.', '。'])).filter(|part| !part.is_empty());
        parts.collect::<Vec<_>>().join(". ")
    }

    /// A text in the diagram's language.
    pub fn say(self, text: &Bilingual) -> String {
        Self::quoted(if self.is_chinese && !text.zh.is_empty() { &text.zh } else { &text.en })
    }

    /// A text with quotes for the backticks that mark code.
    pub fn quoted(text: &str) -> String {
        let mut quotes = ['“', '”'].into_iter().cycle();
        text.chars().filter_map(|letter| if letter == '`' { quotes.next() } else { Some(letter) }).collect()
    }

    /// The variables and answers that conflict, each with its step.
    pub fn values(self) -> String {
        let mut all = Vec::new();
        for Conflict { node, variable, request, value, step } in &self.story.conflicts {
            let what = match node.map(|node| self.name(node)) {
                None => told!("the check's {variable} = {value}", "检查项的 {variable} = {value}"),
                Some(node) if request.is_empty() => told!("{node}.{variable} = {value}", "{node}.{variable} = {value}"),
                Some(node) if value.is_empty() => {
                    told!("{request} at {node} → no answer", "{node}：{request} → 没有响应")
                }
                Some(node) => told!("{request} at {node} → {value}", "{node}：{request} → {value}"),
            };
            let step = step.map(|step| told!(" (step {step})", "（第 {step} 步）")).unwrap_or_default();
            all.push(self.say(&told!([what, step], "{what}{step}", "{what}{step}")));
        }
        all.join("; ")
    }

    /// The names of the check and of the bug.
    pub fn small_print(self) -> String {
        let name = &self.story.name;
        self.say(&match &self.story.bug {
            Some(bug) => told!("Check: {name}. Bug: {bug}.", "检查项：{name}。缺陷：{bug}。"),
            None => told!("Check: {name}.", "检查项：{name}。"),
        })
    }

    fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }

    fn code(self, (number, code): &(u32, String)) -> String {
        self.say(&told!("line {number}: ", "第 {number} 行：")) + code.trim()
    }

    /// The words that mark a step, each with its class.
    fn tags(self, step: &StoryStep) -> Vec<(&'static str, String)> {
        let mut tags = Vec::new();
        if step.is_decisive {
            tags.push(("seq-small seq-strong seq-origin", self.say(&told!("decisive", "关键步骤"))));
        }
        if step.is_trigger {
            tags.push(("seq-small seq-strong seq-trigger", self.say(&told!("trigger", "诱因"))));
        }
        tags
    }

    /// The arrows that a step receives, then those that it sends and no step in view receives.
    fn arrows_at(&self, index: usize) -> impl Iterator<Item = &Arrow> {
        let all = self.story.arrows.iter();
        let sent = all.clone().filter(move |arrow| arrow.sent == Some(index) && !self.is_received_in_view(arrow));
        all.filter(move |arrow| arrow.received == Some(index)).chain(sent)
    }

    fn is_received_in_view(self, arrow: &Arrow) -> bool {
        arrow.received.is_some_and(|index| self.is_in_view(index))
    }

    /// An arrow's whole label, and one with only the message's type.
    fn labels(self, arrow: &Arrow) -> [String; 2] {
        let fate = match arrow {
            Arrow { is_lost: true, .. } => self.say(&told!("lost: ", "丢失：")),
            Arrow { is_in_flight: true, .. } => self.say(&told!("on its way: ", "在途：")),
            _ => String::new(),
        };
        [format!("{fate}{}", self.say(&arrow.label)), format!("{fate}{}", arrow.kind)]
    }

    /// What stands before the label of some arrows to name their ends that are not among the `lanes`: `to c1, c2: `.
    fn absent_ends(self, arrows: &[&Arrow], lanes: &[NodeId]) -> String {
        if let Some(arrow) = arrows.iter().find(|arrow| !lanes.contains(&arrow.from)) {
            return self.say(&told!("from {}: ", "来自 {}：", self.name(arrow.from)));
        }
        let absent: Vec<_> = arrows.iter().filter(|it| !lanes.contains(&it.to)).map(|it| self.name(it.to)).collect();
        if absent.is_empty() { String::new() } else { self.say(&told!("to {}: ", "发给 {}：", absent.join(", "))) }
    }

    /// An arrow within one row cannot show that other steps came while it was in flight, so its label says so.
    fn label_in_row(self, arrow: &Arrow) -> String {
        let [label, _] = self.labels(arrow);
        let Some(sent) = arrow.sent else { return label };
        let follows_at_once = self.is_in_view(sent) && arrow.received == Some(sent + 1);
        if follows_at_once || !self.is_received_in_view(arrow) {
            return label;
        }
        let number = self.story.steps[sent].number;
        self.say(&told!("{label}, sent in step {number}", "{label}，发于第 {number} 步"))
    }
}
