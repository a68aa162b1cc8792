//! Draws the subject of a note over any picture: its messages as whole arrows, its other acts as marks at their nodes, and
//! the rows and counts that the picture has left out. All have labels, in the accent colour.
//!
//! The picture is first painted without them, as a recording. That tells where there is room, so no painter needs to. `route.rs`
//! finds the ways of arrows, `wording.rs` the words of labels, and `placing.rs` their places.

mod check;
mod paint;
mod placing;
mod route;
mod wording;

pub use check::{Undrawn, undrawn};

use crate::geometry::{Point, Rect, point};
use crate::message_lane::Lane;
use crate::phrase::Phrase;
use crate::surface::{Meaning, Recording};
use crate::{Glance, Palette, Surface, Thing};
use netsplit_analysis::picture::Act;
use netsplit_protocols::picture::Progress;
use netsplit_sim::card::Value;
use netsplit_sim::{EventId, MsgId, NodeId};
use netsplit_teaching::lesson::Subject;
use netsplit_teaching::lesson::subject::{Acts, Labelled, Message};
use netsplit_text::SharedSort;
use placing::{Placer, Target};

/// Of more repetitions along a time axis, one label counts all.
const MOST_MOMENTS: usize = 3;
/// A tag keeps so much further from a marked node, for its halo. In pixels.
const HALO: f64 = 6.0;

/// What a picture tells the layer. All places are in the picture's own pixels.
pub(crate) trait Backdrop {
    /// The width and height of its canvas, in pixels.
    fn canvas_size(&self) -> Point;
    /// Paints it without the layer.
    fn paint(&self, surface: &Surface, palette: &Palette, glance: &Glance);
    /// The boxes of its nodes. No arrow crosses one, and no label covers one.
    fn nodes(&self) -> Vec<Rect>;
    /// The way of a message, unless one of its ends has no place.
    fn way(&self, message: &Message, glance: &Glance) -> Option<Way>;
    /// The place of a node, or of one of its events.
    fn place(&self, node: NodeId, event: Option<EventId>, glance: &Glance) -> Option<Rect>;
    /// The share of its lane after which something stops a lost message.
    fn barrier(&self, _lane: Lane) -> Option<f64> {
        None
    }
    /// What arrows and labels keep clear of, if there is room elsewhere.
    fn spared(&self) -> &[Rect] {
        &[]
    }
    /// Whether the picture says what a bare number on a message is, such as a timestamp or an amount.
    fn explains_numbers(&self) -> bool {
        false
    }
    /// The values that the picture draws dashed.
    fn pending(&self) -> &[Value] {
        &[]
    }
    /// The words for a message, if the picture has better ones than the usual.
    fn words(&self, _message: &Message, _glance: &Glance) -> Option<Phrase> {
        None
    }
}

/// Where a message's arrow goes.
#[derive(Clone, Copy)]
pub(crate) enum Way {
    /// A picture with a time axis decides. The lane of a lost message ends at its cross.
    Timed(Lane),
    /// The layer finds a way from one box to the other.
    Between(Rect, Rect),
}

/// A subject that is laid out.
#[derive(Default)]
pub(crate) struct SubjectLayer {
    arrows: Vec<Arrow>,
    labels: Vec<Label>,
    /// The frames round those rows and counts that the picture has itself.
    frames: Vec<Rect>,
    /// What lines pass behind: the picture's words and nodes.
    in_front: Vec<Rect>,
}

struct Arrow {
    message: Message,
    /// That message, and those that it repeats.
    stands_for: Vec<MsgId>,
    /// Up to its head or its cross.
    lane: Lane,
    is_lie: bool,
}

struct Label {
    rect: Rect,
    number: Option<usize>,
    /// Empty on the further arrows of a broadcast, which have only its number.
    phrase: Phrase,
    form: Form,
    /// The point that a line ties it to, unless it lies on its arrow.
    tie: Option<Point>,
    meanings: Vec<Meaning>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Message,
    /// A message that is lost or a lie.
    BadMessage,
    /// A mark, a row or a count.
    Tag,
    /// The mark of a fault.
    Fault,
}

impl SubjectLayer {
    /// Lays out the subject of the note that the run stands at, if there is one.
    pub fn of(backdrop: &dyn Backdrop, glance: &Glance) -> SubjectLayer {
        let Some(subject) = glance.now.subject().filter(|it| !it.is_empty()) else { return SubjectLayer::default() };
        let picture = record(backdrop, glance);
        let mut footprint = picture.footprint();
        footprint.signs.extend(backdrop.spared());
        let mut placer = Placer::new(picture.size, footprint, backdrop.nodes());
        let mut layer = SubjectLayer { in_front: placer.in_front(), ..SubjectLayer::default() };
        let mut needs_numbers = false;
        for acts in &subject.acts {
            needs_numbers |= layer.add_arrows(acts, backdrop, glance, &mut placer);
        }
        // Along a time axis, the order can be seen.
        needs_numbers |= layer.arrows.is_empty();
        // Not so where rounds that overlap stand side by side.
        needs_numbers |= layer.arrows.windows(2).any(|it| it[1].lane.end.x < it[0].lane.start.x);
        layer.add_rows_and_counts(subject, &picture, backdrop, glance, &mut placer);
        // A mark has only the room round its node, so it chooses first.
        let (marks, messages): (Vec<_>, Vec<_>) = subject.acts.iter().partition(|it| it.messages().is_empty());
        for acts in marks.into_iter().chain(messages) {
            for part in if needs_numbers { vec![acts.clone()] } else { by_moment(acts) } {
                layer.add_label(&part, acts.number.filter(|_| needs_numbers), backdrop, glance, &mut placer);
            }
        }
        for acts in subject.acts.iter().filter(|_| needs_numbers) {
            layer.add_numbers(acts, &mut placer);
        }
        layer
    }

    /// True if it has found a way by itself, so that the picture does not show when that message was sent.
    fn add_arrows(&mut self, acts: &Labelled, backdrop: &dyn Backdrop, glance: &Glance, placer: &mut Placer) -> bool {
        let Acts::Messages(messages, said) = &acts.what else { return false };
        let mut is_routed = false;
        for (place, message) in messages.iter().enumerate() {
            let Some(way) = backdrop.way(message, glance) else { continue };
            let mut stands_for = vec![message.id];
            if let Way::Between(..) = way {
                is_routed = true;
                // One arrow stands for all on its link, and the label counts them.
                let link = |it: &Message| (it.row.name.from, it.row.name.to);
                if messages[place + 1..].iter().any(|later| link(later) == link(message)) {
                    continue;
                }
                stands_for.extend(messages[..place].iter().filter(|it| link(it) == link(message)).map(|it| it.id));
            }
            let lane =
                placer.add_arrow(route::lane(way, message, backdrop, placer), message.progress == Progress::Lost);
            self.arrows.push(Arrow { message: *message, stands_for, lane, is_lie: said.is_lie });
        }
        is_routed
    }

    fn add_label(
        &mut self,
        acts: &Labelled,
        number: Option<usize>,
        backdrop: &dyn Backdrop,
        glance: &Glance,
        placer: &mut Placer,
    ) {
        let (form, phrases) = wording::of_acts(acts, number.is_some(), backdrop, glance);
        let target = match acts.what {
            Acts::Mark(event, Some(node), _) => at_node(node, Some(event), backdrop, glance),
            Acts::Mark(_, None, _) => Some(Target::Picture),
            Acts::Messages(..) => Some(Target::Arrows(self.lanes(acts))),
        };
        let meanings = acts.acts().into_iter().map(Meaning::Label).collect();
        self.labels.extend(target.and_then(|target| placer.label(&target, number, phrases, form, meanings)));
    }

    fn lanes(&self, acts: &Labelled) -> Vec<Lane> {
        self.arrows.iter().filter(|it| acts.messages().contains(&it.message)).map(|it| it.lane).collect()
    }

    /// Gives its number to each arrow of a broadcast that its label is not at.
    fn add_numbers(&mut self, acts: &Labelled, placer: &mut Placer) {
        let Some(first) = acts.acts().first().map(|act| Meaning::Label(*act)) else { return };
        let Some(label) = self.labels.iter().find(|it| it.meanings.contains(&first)) else { return };
        let (at, form) = (label.tie.unwrap_or(label.rect.middle), label.form);
        let mut lanes = self.lanes(acts);
        lanes.shared_sort_by(|a, b| a.distance(at).total_cmp(&b.distance(at)));
        for lane in lanes.into_iter().skip(1) {
            self.labels.extend(acts.number.and_then(|number| placer.number_on(lane, number, form)));
        }
    }

    fn add_rows_and_counts(
        &mut self,
        subject: &Subject,
        picture: &Recording,
        backdrop: &dyn Backdrop,
        glance: &Glance,
        placer: &mut Placer,
    ) {
        let rows = subject.rows.iter().enumerate();
        let rows = rows.map(|(nth, (node, row))| (Meaning::Row(nth), Some(*node), wording::of_row(row, glance)));
        let counts = subject.counts.iter().enumerate();
        let counts = counts.map(|(nth, count)| (Meaning::Count(nth), None, wording::of_count(count, glance)));
        for (meaning, node, phrases) in rows.chain(counts) {
            if let Some(rect) = picture.bounds_of(meaning) {
                self.frames
                    .push(Rect { middle: rect.middle, size: point(rect.size.x + 8.0, rect.size.y.max(19.0) + 3.0) });
                continue;
            }
            let target = node.map_or(Some(Target::Picture), |node| at_node(node, None, backdrop, glance));
            self.labels.extend(target.and_then(|it| placer.label(&it, None, phrases, Form::Tag, vec![meaning])));
        }
    }

    /// The message in flight whose arrow or label is within `reach` of the pointer.
    pub fn hit(&self, pointer: Point, reach: f64) -> Option<Thing> {
        let in_flight = || self.arrows.iter().filter(|it| matches!(it.message.progress, Progress::InFlight(_)));
        let label = self.labels.iter().find(|label| label.rect.contains(pointer));
        let has_label = |arrow: &&Arrow| label.is_some_and(|it| it.meanings.contains(&arrow.label()));
        let candidates = in_flight().filter(|arrow| has_label(arrow) || arrow.lane.distance(pointer) <= reach);
        let nearest = candidates.min_by(|a, b| a.lane.distance(pointer).total_cmp(&b.lane.distance(pointer)))?;
        Some(Thing::Message(nearest.message.id, nearest.message.row.name))
    }

    /// The boxes of its labels.
    pub fn obstacles(&self) -> impl Iterator<Item = Rect> {
        self.labels.iter().map(|label| label.rect)
    }
}

impl Arrow {
    fn label(&self) -> Meaning {
        Meaning::Label(Act::Message(self.message.id))
    }
}

fn at_node(node: NodeId, event: Option<EventId>, backdrop: &dyn Backdrop, glance: &Glance) -> Option<Target> {
    let is_marked = glance.marked.contains(&node) || glance.now.wrong.iter().any(|(wrong, _)| *wrong == node);
    Some(Target::Node(backdrop.place(node, event, glance)?, if is_marked { HALO } else { 0.0 }))
}

/// Along a time axis, a few messages that were sent at different times lie apart, and each gets a label.
fn by_moment(acts: &Labelled) -> Vec<Labelled> {
    let Acts::Messages(messages, said) = &acts.what else { return vec![acts.clone()] };
    let is_apart = acts.times > 1 || messages.iter().any(|it| it.row.sent > messages[0].row.ends);
    let moments = Vec::from_iter(messages.chunk_by(|one, next| one.row.sent == next.row.sent));
    if !is_apart || moments.len() > MOST_MOMENTS {
        return vec![acts.clone()];
    }
    let part = |messages: &[Message]| {
        let mut part = acts.clone();
        (part.what, part.times) = (Acts::Messages(messages.to_vec(), said.clone()), 1);
        part
    };
    moments.into_iter().map(part).collect()
}

/// The picture as it is without a pointer or a selection, which must not move the labels.
fn record(backdrop: &dyn Backdrop, glance: &Glance) -> Recording {
    let surface = Surface::recorder((backdrop.canvas_size().x, backdrop.canvas_size().y));
    surface.begin();
    backdrop.paint(&surface, &Palette::from_tokens(|_| None), &Glance { hover: None, selection: None, ..*glance });
    surface.take_recording()
}
