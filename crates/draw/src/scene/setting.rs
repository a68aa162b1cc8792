//! What a layout needs to know beside the protocol's picture.

use super::Past;
use crate::geometry::{Point, point};
use crate::metrics::Font;
use crate::phrase::{Phrase, Typesetter};
use crate::wording::Language;
use netsplit_analysis::picture::{Partition, Symbol};
use netsplit_run::NodeNow;
use netsplit_sim::card::{Item, Quorum, Row};
use netsplit_sim::{Condition, MsgId, NodeId};
use netsplit_teaching::lesson::subject::Message;
use netsplit_teaching::lesson::{Direction, Subject};

/// The height of a node with its symbol, and its least width, in pixels.
pub const SEAT: f64 = 44.0;

/// The nodes of a run at this moment. All lists are by node.
#[derive(Clone)]
pub(crate) struct Setting<'a> {
    pub names: &'a [String],
    /// The nodes that a lesson leaves out, or that the footer has. It is not by node.
    pub hidden: Vec<NodeId>,
    /// The nodes that are marked as wrong, each with the word on its tag.
    pub tags: &'a [(NodeId, String)],
    pub nodes: &'a [NodeNow],
    /// The row that says most about each node: for a client, its request or the answer.
    pub summaries: Vec<Option<&'a Row>>,
    /// A client's request and its answer.
    pub requests: Vec<Option<[&'a Row; 2]>>,
    pub partition: &'a Partition,
    /// The groups of that partition, or else of the next or the last one. It is not by node.
    pub planned: &'a [Vec<NodeId>],
    /// The node that is selected.
    pub selected: Option<NodeId>,
    /// The quorums that the reader of a lesson picks. It is not by node.
    pub picked: &'a [Quorum],
    /// What the note that the run stands at is about. It outranks the saving of room.
    pub subject: Option<&'a Subject>,
    pub direction: &'a Direction,
    pub symbols: &'a [Symbol],
    pub lang: Language,
    pub past: Past,
    /// The font of the picture's caption. Nothing if a lesson has its own.
    pub caption: Option<Font>,
    /// Whether an inbox stands before each node. The nodes then form a column, in which clients have rows, too.
    pub has_inboxes: bool,
    /// Whether it is the figure of a problem, which must show all that is given, and no more.
    pub is_of_problem: bool,
    /// Whether it is a step of a lesson, in which no seat may depend on the moment.
    pub is_of_lesson: bool,
}

impl Setting<'_> {
    /// Whether a node is in the picture.
    pub fn shows(&self, node: NodeId) -> bool {
        node.index() < self.names.len() && !self.hidden.contains(&node)
    }
    /// A message, if the subject has it.
    pub fn told(&self, id: MsgId) -> Option<&Message> {
        self.subject?.messages().find(|message| message.id == id)
    }
    /// The nodes in the picture that pass a test.
    pub fn shown(&self, test: impl Fn(NodeId) -> bool) -> Vec<NodeId> {
        (0..self.names.len() as u16).map(NodeId).filter(|node| self.shows(*node) && test(*node)).collect()
    }
    /// The side on which a node is seated. Those that the planned partition does not name are on the last.
    pub fn side(&self, node: NodeId) -> usize {
        self.planned.iter().position(|group| group.contains(&node)).unwrap_or(self.planned.len())
    }
    pub fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }
    pub fn tag(&self, node: NodeId) -> Option<&str> {
        self.tags.iter().find(|(wrong, _)| *wrong == node).map(|(_, word)| word.as_str())
    }
    pub fn is_down(&self, node: NodeId) -> bool {
        self.nodes.get(node.index()).is_some_and(|now| now.condition == Condition::Down && now.latest.is_some())
    }
    pub fn is_client(&self, node: NodeId) -> bool {
        self.symbols.get(node.index()) == Some(&Symbol::Person)
    }
    /// The room that a node's symbol and name need.
    pub fn seat_size(&self, node: NodeId) -> Point {
        point((Font::Name.width(self.name(node)) + 14.0).clamp(SEAT, 2.5 * SEAT), SEAT)
    }

    /// As many of some items as fit into `room` pixels.
    pub fn phrase(&self, items: &[Item], room: f64) -> Phrase {
        self.typesetter().fitted(items, 0, false, None, room)
    }
    /// The same, but the last ones are kept.
    pub fn phrase_from_end(&self, items: &[Item], room: f64) -> Phrase {
        self.typesetter().fitted(items, 0, true, None, room)
    }
    /// A node's summary, or nothing if it has none or that does not fit into `room` pixels.
    pub fn summary(&self, node: NodeId, room: f64) -> Phrase {
        let row = self.summaries.get(node.index()).copied().flatten().filter(|row| !row.items.is_empty());
        let Some(row) = row else { return Phrase::default() };
        let mut phrase = self.typesetter().phrase(&[Item::Note(row.label.clone())], None);
        let items = self.typesetter().row(row, None, room - phrase.width - 5.0);
        if items.is_cut || items.pieces.is_empty() {
            return Some(self.typesetter().row(row, None, room)).filter(|bare| !bare.is_cut).unwrap_or_default();
        }
        phrase.append(items);
        phrase
    }
    /// A client's request and the answer, as far as they fit into `room` pixels.
    pub fn request_lines(&self, client: NodeId, room: f64) -> Vec<Phrase> {
        let Some(Some([asked, answer])) = self.requests.get(client.index()) else {
            return vec![self.summary(client, room)];
        };
        let mut request = self.phrase(&[Item::Note(asked.label.clone())], room);
        let bare = self.phrase(&asked.items, room);
        request.append(bare.clone());
        let lines = [if request.width <= room { request } else { bare }, self.phrase(&answer.items, room)];
        lines.into_iter().filter(|line| !line.is_cut).collect()
    }
    fn typesetter(&self) -> Typesetter<'_> {
        Typesetter { names: self.names, lang: self.lang }
    }
}
