//! Shareable links: a run encoded in the URL fragment, after the `#`.

mod checksum;
mod codec;
mod error;
pub mod lesson;
mod v1;
mod v2;
mod v4;

pub use codec::{LONGEST_LINK, decode, encode, encode_unchecked, without_punctuation};
pub use error::{Damage, Excess, LinkError};

use crate::branches::Branches;
use crate::model::Scenario;
use crate::session::Cursor;
use crate::tree::Tree;
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{EventId, MsgName, NodeId, Planned};
use serde::{Deserialize, Serialize};

/// All that a link carries.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Link {
    /// The scenario, with its seed.
    pub scenario: Scenario,
    /// What people did.
    pub interventions: Vec<Planned<Tree>>,
    /// How far the run was played, and where the reader looks.
    pub cursor: Cursor,
    /// The run's hash at the cursor: whoever opens the link checks it.
    pub hash: u64,
    /// What is shown beside it.
    pub view: View,
    /// What else the run could have come to; the interventions are those of the branch that is played.
    #[serde(default)]
    pub branches: Branches,
}

/// What the page shows of a run.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct View {
    /// What is selected, in all views at once.
    pub selection: Option<Selection>,
    /// How the panels stand.
    pub panels: Panels,
    /// The picture that somebody has switched to, if it is not the run's first.
    pub picture: Option<PictureKind>,
    /// Whether the run's notes are being read.
    pub is_reading: bool,
    /// The number of the branch that the run is compared with.
    pub compared: Option<u32>,
    /// Where people dragged nodes to: node, and thousandths of the drawing's width and height.
    pub places: Vec<(NodeId, u16, u16)>,
}

impl View {
    /// Whether it says nothing of the page's layout, as in the command's links.
    pub fn leaves_layout_open(&self) -> bool {
        self.panels == Panels::default() && self.picture.is_none() && !self.is_reading && self.compared.is_none()
    }
}

/// How the page's panels stand. By default, all are open.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Panels {
    /// Whether the guide is folded.
    pub is_left_folded: bool,
    /// Whether the inspector is folded.
    pub is_right_folded: bool,
    /// Whether the inspector opens only when there is something to inspect.
    pub is_right_unpinned: bool,
    /// Whether the measures are folded.
    pub are_measures_folded: bool,
    /// What fills the middle.
    pub middle: Middle,
    /// The diagram below the cluster.
    pub diagram: Diagram,
}

/// What fills the middle.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Middle {
    /// The cluster above the diagram.
    #[default]
    Both,
    /// The cluster alone.
    Cluster,
    /// The diagram alone.
    SpaceTime,
}

/// The diagram below the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Diagram {
    /// A lane per node: events and messages.
    #[default]
    SpaceTime,
    /// A lane per client: operations.
    Operations,
    /// A table: logs by index, and keys by replica.
    Replicas,
}

/// Something to look at.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Selection {
    /// A node.
    Node(NodeId),
    /// An event.
    Event(EventId),
    /// A message.
    Message(MsgName),
    /// The link from one node to another.
    Link(NodeId, NodeId),
}
