//! A protocol's own picture, for an idea that cards cannot show. [`Entry::picture`](crate::Entry::picture) returns it as plain
//! data, and the page draws it.
//!
//! ```
//! use netsplit_common::picture::{Cell, Grid, Picture, mention};
//! use netsplit_sim::card::{Item, words};
//! use netsplit_sim::{NodeId, told};
//!
//! let (n1, n2) = (NodeId(0), NodeId(1));
//! let mut grid = Grid::new(words("thinks of", "如何看待"), [vec![Item::Node(n2)]]);
//! grid.add_row(n1, [Cell::new([Item::no(words("dead", "已失效"))])]);
//! let who = mention(n1);
//! let picture = Picture::new(grid).captioned(told!("{who} has given up", "{who} 已放弃"));
//!
//! let names = ["n1".to_owned(), "n2".to_owned()];
//! let text: Vec<String> = picture.text(&names).into_iter().map(|line| line.en).collect();
//! assert_eq!(text, ["n1 has given up", "n1 thinks of n2: dead"]);
//! ```

mod grid;
mod latest;
pub(crate) mod phases;
mod pipeline;
mod ring;
mod ruler;
mod snapshot;

pub use grid::{Cell, Emphasis, Grid};
pub use latest::LatestRequest;
pub use phases::{
    ANSWER, ANSWERS, AddEvent, Column, Count, Mark, Outgoing, PhaseArrow, Phases, Progress, Replayed, Round, RoundKey,
    first_value,
};
pub use pipeline::{Entries, Pipeline, PipelineArrow, Queue, Station};
pub use ring::{ArcStyle, Ring, RingArrow, RingKey, RingMember, RingSection, Tint};
pub use ruler::{Gauge, Interval, Lane, Ruler, Stamp};
pub use snapshot::Snapshot;

use netsplit_sim::card::{Words, words};
use netsplit_sim::{Bilingual, Localise, NodeId};
use serde::{Deserialize, Serialize};

/// A way to draw a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum PictureKind {
    /// A card for each node: who holds which value.
    #[default]
    Cards,
    /// Clocks, stamps, leases and waits along one scale of time.
    Ruler,
    /// Nodes and keys at their places on a circle.
    Ring,
    /// Roles from left to right, with their queues and logs.
    Pipeline,
    /// A row for each node: what it thinks of each column.
    Grid,
    /// The space-time diagram.
    Diagram,
    /// A request from left to right, with a column for each phase.
    Phases,
}

impl PictureKind {
    /// All of them.
    pub const ALL: &[PictureKind] =
        &[Self::Cards, Self::Ruler, Self::Ring, Self::Pipeline, Self::Grid, Self::Diagram, Self::Phases];

    /// Its name in files and scripts.
    pub fn name(self) -> &'static str {
        self.names().0
    }
    /// Its name for people.
    pub fn word(self) -> Words {
        self.names().1
    }
    /// The one with this name in files and scripts.
    pub fn named(name: &str) -> Option<PictureKind> {
        Self::ALL.iter().copied().find(|kind| kind.name() == name)
    }

    fn names(self) -> (&'static str, Words) {
        match self {
            Self::Cards => ("cards", words("Cards", "卡片")),
            Self::Ruler => ("ruler", words("Ruler", "时间标尺")),
            Self::Ring => ("ring", words("Ring", "环")),
            Self::Pipeline => ("pipeline", words("Pipeline", "流水线")),
            Self::Grid => ("grid", words("Grid", "表格")),
            Self::Diagram => ("diagram", words("Diagram", "时空图")),
            Self::Phases => ("phases", words("Phases", "阶段")),
        }
    }
}

/// One moment of a run. Nodes that the body leaves out stand beside it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Picture {
    /// One short sentence that says what there is to see. It names nodes by [`mention`].
    pub caption: Bilingual,
    /// What is drawn.
    pub body: Body,
}

/// What a [`Picture`] draws. It keeps its kind during a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Body {
    /// A row for each node.
    Grid(Grid),
    /// A lane for each node, along a scale of time.
    Ruler(Ruler),
    /// Nodes and keys on a circle.
    Ring(Ring),
    /// Roles from left to right.
    Pipeline(Pipeline),
    /// A column for each phase of a request.
    Phases(phases::Phases),
}

impl Picture {
    /// A picture without a caption.
    pub fn new(body: impl Into<Body>) -> Picture {
        Picture { caption: Bilingual::default(), body: body.into() }
    }
    /// Gives it a caption.
    #[must_use]
    pub fn captioned(self, caption: impl Localise) -> Picture {
        Picture { caption: caption.localise(), ..self }
    }
    /// Which kind it is.
    pub fn kind(&self) -> PictureKind {
        match self.body {
            Body::Grid(_) => PictureKind::Grid,
            Body::Ruler(_) => PictureKind::Ruler,
            Body::Ring(_) => PictureKind::Ring,
            Body::Pipeline(_) => PictureKind::Pipeline,
            Body::Phases(_) => PictureKind::Phases,
        }
    }
    /// The caption, with the nodes' names in place of their mentions. `names` are by id.
    pub fn caption(&self, names: &[String]) -> Bilingual {
        Bilingual { en: with_names(&self.caption.en, names), zh: with_names(&self.caption.zh, names) }
    }
    /// All that it shows, in words: the caption, and a line for each of its parts. `names` are by id.
    pub fn text(&self, names: &[String]) -> Vec<Bilingual> {
        let body = match &self.body {
            Body::Grid(grid) => grid.text(names),
            Body::Ruler(ruler) => ruler.text(names),
            Body::Ring(ring) => ring.text(names),
            Body::Pipeline(pipeline) => pipeline.text(names),
            Body::Phases(phases) => phases.text(names),
        };
        Some(self.caption(names)).filter(|caption| !caption.en.is_empty()).into_iter().chain(body).collect()
    }
}

/// Stands for a node's name in a caption. A protocol does not know what its nodes are called.
pub fn mention(node: NodeId) -> String {
    format!("{MENTION}{}{MENTION}", node.index())
}

/// Unicode's object replacement character.
const MENTION: char = '\u{fffc}';

pub(crate) fn with_names(text: &str, names: &[String]) -> String {
    let name = |number: &str| names.get(number.parse::<usize>().ok()?).map(String::as_str);
    text.split(MENTION)
        .enumerate()
        .map(|(nth, part)| if nth % 2 == 1 { name(part).unwrap_or("?") } else { part })
        .collect()
}
