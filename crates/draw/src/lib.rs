//! The drawings: the cluster, the space-time diagram and the timeline, each on its own canvas.
//!
//! Every view has a *model* (layout and hit testing: plain Rust, tested natively) and a thin *painter* in `paint.rs`.
//! Once per frame the page calls `frame`, which updates the model and says whether it is still moving, and then
//! `paint`.
//!
//! Nothing here needs a browser. The page supplies a [`surface::Canvas`], the widths of texts ([`measure_texts_with`]) and
//! the colours ([`Palette::from_tokens`]).

pub(crate) mod anchors;
mod area;
mod axis;
pub mod cluster;
#[cfg(test)]
mod fixture;
mod folds;
mod gaps;
pub mod geometry;
pub mod lanes;
mod lesson_step;
mod marks;
pub mod measures;
mod message_label;
mod message_lane;
pub(crate) mod metrics;
pub mod operations;
pub mod palette;
pub(crate) mod phrase;
pub(crate) mod requests;
pub mod ruler;
pub mod scale;
mod scene;
mod signs;
pub mod spacetime;
pub mod subject;
pub mod surface;
pub mod timeline;
pub mod window;
pub mod wording;
mod wrong;

pub use anchors::{Wanted, beside, least_distance, spread};
pub use axis::Axis;
pub use cluster::ClusterView;
pub use lesson_step::LessonStep;
pub use measures::MeasuresView;
pub use metrics::{Font, measure_texts_with};
pub use operations::{Asked, OperationsView, Shown};
pub use palette::Palette;
pub use phrase::{Phrase, Typesetter, dots};
pub use requests::client_rows;
pub use spacetime::{Contrast, CutLine, Group, Kind, Lit, Showing, SpaceTimeView};
pub use surface::Surface;
pub use timeline::TimelineView;
pub use wording::Language;

use netsplit_run::{Cursor, MailNow, NodeNow, Selection, Session};
use netsplit_sim::{Condition, EventId, MsgId, MsgName, NodeId, Prominence, Time};
use netsplit_teaching::lesson::{Direction, Subject};

/// Something under the pointer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Thing {
    /// A node.
    Node(NodeId),
    /// A message.
    Message(MsgId, MsgName),
    /// The link between two nodes; the direction is that of the lane nearest to the pointer.
    Link(NodeId, NodeId),
    /// An event.
    Event(EventId),
    /// Where a cut goes through a node's lane.
    Handle(NodeId),
    /// A moment of the run.
    Moment(Time),
    /// What of the run another drawing shows.
    Window,
}

/// All that a frame is drawn from.
#[derive(Clone, Copy)]
pub struct Glance<'a> {
    /// The run.
    pub session: &'a dyn Session,
    /// Its nodes and messages at the cursor: [`Now::look`] before every frame.
    pub now: &'a Now,
    /// What clients asked, and what shows whether the answers are consistent.
    pub asked: &'a Asked,
    /// What is selected.
    pub selection: Option<Selection>,
    /// An event that the selected one is compared with.
    pub pinned: Option<EventId>,
    /// What something came of, as long as somebody asks.
    pub lit: Option<&'a Lit>,
    /// A cut through the run.
    pub cut: Option<&'a CutLine>,
    /// The run beside, if there is one.
    pub contrast: Option<Contrast<'a>>,
    /// What is under the pointer.
    pub hover: Option<Thing>,
    /// The nodes that a lesson speaks of.
    pub marked: &'a [NodeId],
    /// The nodes being gathered for a partition.
    pub group: &'a [NodeId],
    /// Somebody is at work on the links.
    pub editing: bool,
    /// The browser's clock, in milliseconds.
    pub wall_ms: f64,
    /// Simulated nanoseconds per millisecond of the browser's clock; zero while paused.
    pub pace: f64,
    /// Somebody asked for less motion.
    pub calm: bool,
    /// The page's language.
    pub lang: Language,
}

impl<'a> Glance<'a> {
    /// A run that nobody does anything with: it stands still, and so does the picture.
    pub fn bare(session: &'a dyn Session, now: &'a Now, asked: &'a Asked) -> Glance<'a> {
        Glance {
            session,
            now,
            asked,
            selection: None,
            pinned: None,
            lit: None,
            cut: None,
            contrast: None,
            hover: None,
            marked: &[],
            group: &[],
            editing: false,
            wall_ms: 0.0,
            pace: 0.0,
            calm: true,
            lang: Language::default(),
        }
    }
    /// What the nodes are called in the picture, by id.
    pub fn names(&self) -> &'a [String] {
        self.now.names.as_deref().unwrap_or(self.session.names())
    }
}

/// The nodes and the messages in flight at the cursor, taken from the session once for all views and only when the
/// cursor has moved to another event.
#[derive(Default)]
pub struct Now {
    seen: Option<(u32, u64, usize)>,
    cursor: Cursor,
    nodes: Vec<NodeNow>,
    mail: Vec<MailNow>,
    direction: Direction,
    /// What a lesson calls the nodes, if it renames any.
    names: Option<Vec<String>>,
    /// The nodes that a lesson marks as wrong, each with a word that says how.
    pub wrong: Vec<(NodeId, String)>,
    /// Replaces the picture's own caption.
    pub caption: Option<netsplit_text::Bilingual>,
    /// Whether a note or a lesson tells what the picture shows. Its own headline then stands back.
    pub is_told: bool,
    /// The step of the lesson that is open.
    pub step: Option<LessonStep>,
}

impl Now {
    /// From the next [`Now::look`] on, has only what `direction` shows. True if that is another picture than before.
    pub fn direct(&mut self, direction: &Direction, session: &dyn Session, lang: Language) -> bool {
        let names = direction.names(session, |name| lang.either(name));
        let changed = self.direction != *direction || self.names != names;
        if changed {
            (self.direction, self.names, self.seen) = (direction.clone(), names, None);
        }
        changed
    }
    /// What is shown of the run. Hidden nodes are still among [`Now::nodes`], so that ids stay indices.
    pub(crate) fn direction(&self) -> &Direction {
        &self.direction
    }
    /// The subject of the note or the step that the run stands at.
    pub(crate) fn subject(&self) -> Option<&Subject> {
        self.step.as_ref().filter(|step| step.start == self.cursor).map(|step| &*step.subject)
    }
    /// Brings it up to date. True if another event is the latest one than before.
    pub fn look(&mut self, session: &dyn Session) -> bool {
        self.cursor = session.cursor();
        let seen = Some((self.cursor.events, session.hash(), session.interventions().len()));
        if self.seen == seen {
            return false;
        }
        self.seen = seen;
        self.nodes = session.nodes();
        // A node that is about to start must not look crashed.
        for node in self.nodes.iter_mut().filter(|node| node.latest.is_none() && self.cursor.time == Time::ZERO) {
            node.condition = Condition::Up;
        }
        self.mail = self.direction.mail(session);
        for face in self.nodes.iter_mut().filter_map(|node| node.face.as_mut()) {
            face.headline = face.headline.filter(|_| self.direction.shows_figures());
            face.ring = face.ring.filter(|_| self.direction.shows_timers());
        }
        true
    }
    /// Forgets all, for another run.
    pub fn forget(&mut self) {
        *self = Now::default();
    }
    /// Where the cursor was.
    pub fn cursor(&self) -> Cursor {
        self.cursor
    }
    /// Every node, by id.
    pub fn nodes(&self) -> &[NodeNow] {
        &self.nodes
    }
    /// One node.
    pub fn node(&self, id: NodeId) -> Option<&NodeNow> {
        self.nodes.get(id.index())
    }
    /// The messages on their way, by number.
    pub(crate) fn mail(&self) -> &[MailNow] {
        &self.mail
    }
}

/// How a node stands among the others: what decides its colour and its glyph.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Standing {
    /// One of many.
    #[default]
    Plain,
    /// Striving to lead.
    Striving,
    /// Leading.
    Leading,
    /// Outside the group.
    Outside,
    /// Not there.
    Down,
}

impl Standing {
    /// How a node stands.
    pub fn of(node: &NodeNow) -> Standing {
        match &node.face {
            _ if node.condition == Condition::Down => Standing::Down,
            None => Standing::Plain,
            Some(face) => match face.prominence {
                Prominence::Plain => Standing::Plain,
                Prominence::Striving => Standing::Striving,
                Prominence::Leading => Standing::Leading,
                Prominence::Outside => Standing::Outside,
            },
        }
    }
}
