//! Display data of nodes and messages. A protocol returns this plain data and has no drawing code; the page draws every
//! protocol from it alone.

use crate::Bilingual;
use serde::Serialize;

/// The display data of a node.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct Face {
    /// Its current role, such as `leader`. Scenarios select nodes by role, and the page uses it to look up the label.
    pub role: &'static str,
    /// How the role stands out.
    pub prominence: Prominence,
    /// The label and number under the node, such as `term 3`. When a scenario names a role that several nodes have, it
    /// means the node with the highest number.
    pub headline: Option<(&'static str, u64)>,
    /// A strip of cells, such as a log.
    pub strip: Vec<Cell>,
    /// How many cells precede the first one shown.
    pub strip_start: u64,
    /// Whether the cells are replicated shards of one whole, such as key ranges. A cell is then named after the start
    /// of its shard, and the level with the same tone shows the shard's load.
    #[serde(skip)]
    pub shares: bool,
    /// The timer whose countdown is drawn as a ring round the node.
    pub ring: Option<&'static str>,
    /// Small bars, such as the entries of a clock vector, a level of suspicion, a share of votes.
    pub levels: Vec<Level>,
    /// A one-word badge for something that the node holds, such as a token or a lock.
    pub badge: Option<&'static str>,
    /// The node's site. Nodes of one site are drawn together.
    #[serde(skip)]
    pub site: Option<u16>,
    /// A short remark: what it is waiting for, what it believes.
    pub note: Option<String>,
    /// The same in Simplified Chinese.
    #[serde(skip)]
    pub note_zh: Option<String>,
}

impl Face {
    /// Adds a short remark in both languages; build it with [`told!`](crate::told).
    #[must_use]
    pub fn noting(self, note: Option<Bilingual>) -> Face {
        let (note, note_zh) = note.map(|Bilingual { en, zh }| (en, zh)).unzip();
        Face { note, note_zh, ..self }
    }
}

/// How a role stands out from the others; the page has a colour and a glyph for each.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Prominence {
    /// One of many: a follower, a participant.
    #[default]
    Plain,
    /// Trying to lead: a candidate, a proposer.
    Striving,
    /// In charge: a leader, a coordinator.
    Leading,
    /// Outside the group: a client.
    Outside,
}

/// One small bar.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Level {
    /// Selects the colour: equal numbers get the same colour.
    pub tone: u64,
    /// The bar's value.
    pub value: u64,
    /// The value of a full bar; zero scales the bar against the longest one beside it.
    pub of: u64,
}

/// One cell of a strip.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Cell {
    /// Selects the colour: equal numbers get the same colour. For a log entry, its term.
    pub tone: u64,
    /// Settled (committed, stable) or not yet.
    pub solid: bool,
    /// What it holds, in a few characters.
    pub text: String,
}

/// The display data of a message: its name and shape.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Tag {
    /// Its type, as the paper writes it: `AppendEntries`.
    pub name: &'static str,
    /// Its shape.
    pub shape: Shape,
}

/// Whether a message is a request, a reply or client traffic.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Shape {
    /// Asks for an answer.
    Request,
    /// Is an answer.
    Reply,
    /// To or from a client.
    Client,
}
