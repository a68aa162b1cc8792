//! Orders the nodes of a story, and divides the width between them and the sentences.

use super::shapes::text;
use super::text::Font;
use super::{Sequence, SequenceDrawing};
use netsplit_plot::{Anchor, Shape};
use netsplit_sim::NodeId;
use netsplit_study::internal::Story;

/// The room for the numbers of the steps.
const NUMBERS: f64 = 30.0;
/// The room around the sentences.
const PADDING: f64 = 12.0;
/// Sentences stand beside the columns if they get this width, and each column gets `NARROWEST_COLUMN`.
const NARROWEST_SENTENCE: f64 = 290.0;
const NARROWEST_COLUMN: f64 = 45.0;
const WIDEST_COLUMN: f64 = 220.0;

/// Where things stand from left to right.
pub(super) struct Columns {
    pub nodes: Vec<NodeId>,
    /// The edges of all columns together.
    pub left: f64,
    pub right: f64,
    /// Whether the sentences stand below their steps.
    pub is_narrow: bool,
    pub sentence_left: f64,
    pub sentence_width: f64,
}

impl Columns {
    pub fn new(story: &Story, width: f64) -> Columns {
        let nodes = order(story);
        let count = nodes.len().max(1) as f64;
        let room = width - NUMBERS - NARROWEST_SENTENCE.max(width * 0.38);
        // Labels and values need the room of a few columns, even if there are only two.
        let is_narrow = room < count.max(6.0) * NARROWEST_COLUMN;
        let right = if is_narrow { width - PADDING } else { NUMBERS + room.min(count * WIDEST_COLUMN) };
        let (left, sentence_left) = if is_narrow { (PADDING, NUMBERS) } else { (NUMBERS, right + PADDING) };
        Columns { nodes, left, right, is_narrow, sentence_left, sentence_width: width - PADDING - sentence_left }
    }

    /// The distance between two columns.
    pub fn gap(&self) -> f64 {
        (self.right - self.left) / self.nodes.len().max(1) as f64
    }

    pub fn x(&self, node: NodeId) -> f64 {
        (self.left + (position(&self.nodes, node) as f64 + 0.5) * self.gap()).round()
    }

    pub fn heads(&self, sequence: Sequence) -> Vec<Shape> {
        let head = |node: &NodeId| {
            let name = Font::Strong.shortened(sequence.name(*node), self.gap());
            text("seq-strong", (self.x(*node), SequenceDrawing::HEAD_HEIGHT / 2.0), Anchor::Middle, &name)
        };
        self.nodes.iter().map(head).collect()
    }
}

fn position(nodes: &[NodeId], node: NodeId) -> usize {
    nodes.iter().position(|it| *it == node).unwrap_or(0)
}

/// The nodes that take part, in the order of their first steps. A node moves if that makes the arrows shorter.
pub(super) fn order(story: &Story) -> Vec<NodeId> {
    let ends = story.arrows.iter().flat_map(|arrow| [arrow.from, arrow.to]);
    let mut nodes = Vec::new();
    for node in story.steps.iter().filter_map(|step| step.node).chain(ends) {
        if !nodes.contains(&node) {
            nodes.push(node);
        }
    }
    let length = |nodes: &[NodeId]| -> usize {
        story.arrows.iter().map(|arrow| position(nodes, arrow.from).abs_diff(position(nodes, arrow.to))).sum()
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
