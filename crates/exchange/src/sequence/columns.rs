//! Orders the nodes of a story, and divides the width between them and the sentences.

use super::shapes::text;
use super::text::Font;
use super::{Sequence, SequenceDrawing};
use netsplit_analysis::why::Arrow;
use netsplit_plot::{Anchor, Shape};
use netsplit_sim::NodeId;

/// The room for the numbers of the steps up to 99, and for each further digit.
const NUMBERS: f64 = 30.0;
const DIGIT: f64 = 8.0;
/// The room for numbers, tags and folds, left of the columns of a wide diagram.
const MARGIN: f64 = 84.0;
/// The room around the sentences.
const PADDING: f64 = 8.0;
/// Sentences stand beside the columns if they get this width, and each column gets `NARROWEST_COLUMN`.
const NARROWEST_SENTENCE: f64 = 280.0;
const NARROWEST_COLUMN: f64 = 40.0;
const WIDEST_COLUMN: f64 = 220.0;
/// Most summaries take two lines of this width. The columns grow only once the sentences have it.
const USUAL_SENTENCE: f64 = 420.0;
/// The length of an arrow whose other end has no column.
const STUB: f64 = 56.0;

/// Where things stand from left to right.
pub(super) struct Columns {
    pub nodes: Vec<NodeId>,
    /// Where the room for the numbers ends.
    pub numbers: f64,
    /// The edges of all columns together.
    pub left: f64,
    pub right: f64,
    /// Whether the sentences stand below their steps.
    pub is_narrow: bool,
    pub sentence_left: f64,
    pub sentence_width: f64,
}

impl Columns {
    pub fn new(sequence: Sequence, width: f64) -> Columns {
        let nodes = order(sequence);
        let count = nodes.len().max(1) as f64;
        // Labels and values need the room of a few columns, even if there are only two.
        let names = nodes.iter().map(|node| Font::Strong.width(sequence.name(*node)));
        let least = (count * names.fold(NARROWEST_COLUMN, f64::max)).max(5.0 * NARROWEST_COLUMN);
        let further_digits = DIGIT * f64::from(sequence.story.steps.len().max(10).ilog10() - 1);
        let (numbers, margin) = (NUMBERS + further_digits, MARGIN + further_digits);
        let is_narrow = width - margin - least < NARROWEST_SENTENCE;
        let room = (width - margin - USUAL_SENTENCE.max(width * 0.48)).min(count * WIDEST_COLUMN).max(least);
        let right = if is_narrow { width - PADDING } else { margin + room };
        let (left, sentence_left) = if is_narrow { (PADDING, numbers) } else { (margin, right + PADDING) };
        Columns {
            nodes,
            numbers,
            left,
            right,
            is_narrow,
            sentence_left,
            sentence_width: width - PADDING - sentence_left,
        }
    }

    /// The distance between two columns.
    pub fn gap(&self) -> f64 {
        (self.right - self.left) / self.nodes.len().max(1) as f64
    }

    pub fn x(&self, node: NodeId) -> f64 {
        (self.left + (position(&self.nodes, node) as f64 + 0.5) * self.gap()).round()
    }

    pub fn has(&self, node: NodeId) -> bool {
        self.nodes.contains(&node)
    }

    /// Where an arrow starts and ends. Without a column at one end, it comes from the left or leaves to the right.
    pub fn ends(&self, arrow: &Arrow) -> (f64, f64) {
        let (from, to) = (self.x(arrow.from), self.x(arrow.to));
        // It must not seem to reach the next column.
        let stub = STUB.min(self.gap() / 2.0);
        match (self.has(arrow.from), self.has(arrow.to)) {
            (false, _) => (to - stub, to),
            (_, false) => (from, from + stub),
            _ => (from, to),
        }
    }

    pub fn heads(&self, sequence: Sequence) -> Vec<Shape> {
        let head = |node: &NodeId| {
            let name = sequence.name(*node);
            text("seq-strong", (self.x(*node), SequenceDrawing::HEAD_HEIGHT / 2.0), Anchor::Middle, name)
        };
        self.nodes.iter().map(head).collect()
    }
}

fn position(nodes: &[NodeId], node: NodeId) -> usize {
    nodes.iter().position(|it| *it == node).unwrap_or(0)
}

/// The nodes that have a step in view, in the order of their first steps. A node moves if that makes the arrows shorter.
pub(super) fn order(sequence: Sequence) -> Vec<NodeId> {
    let in_view = sequence.in_view();
    let mut nodes = Vec::new();
    for node in in_view.iter().filter_map(|index| sequence.story.steps[*index].node) {
        if !nodes.contains(&node) {
            nodes.push(node);
        }
    }
    let mut arrows: Vec<_> = in_view.iter().flat_map(|index| sequence.arrows_at(*index)).collect();
    arrows.retain(|arrow| nodes.contains(&arrow.from) && nodes.contains(&arrow.to));
    let length = |nodes: &[NodeId]| -> usize {
        arrows.iter().map(|arrow| position(nodes, arrow.from).abs_diff(position(nodes, arrow.to))).sum()
    };
    for node in nodes.clone().into_iter().rev() {
        for to in 0..nodes.len() {
            let mut moved = nodes.clone();
            moved.retain(|it| *it != node);
            moved.insert(to, node);
            if length(&moved) < length(&nodes) {
                nodes = moved;
            }
        }
    }
    nodes
}
