//! The cluster view: nodes, links, and messages in transit.
//!
//! It draws the plain data of `netsplit_analysis::picture`. `layout/` tries cards, then single lines, then discs, and
//! takes the first in which nothing overlaps. Thumbnails are the same picture on a small canvas.
//!
//! Nodes keep their seats during a run, unless a partition comes whose sides do not sit together. Those of a planned one do so from
//! the start (`planned.rs`). A partition is cut between the seats (`division.rs`), and a quorum is drawn round them (`quorums.rs`).
//! The rim of cards depends on the number of nodes alone as long as it fits. The room that the data needs only grows during a run,
//! so cards keep their size. A lesson is measured ahead, so there they have that room from the first step (`lesson_layout.rs`).
//! So are notes (`notes_layout.rs`).
//!
//! In a program's test, all nodes but the servers are in `footer.rs`.
//!
//! `gallery_tests.rs` lays out every scenario and every step of every lesson.

mod annotations;
mod backdrop;
mod boxes;
mod captions;
mod cards;
mod division;
mod footer;
mod layout;
mod lesson_layout;
mod links;
mod losses;
mod messages;
mod node_box;
mod notes_layout;
mod own_picture;
mod paint;
mod pills;
mod planned;
mod quorums;
mod scale;
mod seating;
mod sides;
mod tally;
mod typeset;
mod zoom;

use super::geometry::{Point, Rect, point};
use super::message_lane::Lane;
use super::metrics::Font;
use super::scene::{SEAT, Scene};
use super::subject::SubjectLayer;
use super::{Glance, Language, LessonStep, Shown, Thing};
use captions::Caption;
use cards::CardLayer;
use footer::Footer;
use layout::{Demand, Detail};
use lesson_layout::LessonLayout;
use links::Links;
use losses::Losses;
use messages::{MessageLayer, Spot};
use netsplit_analysis::picture::{self, Partition, PictureHistory, Symbol};
use netsplit_protocols::Arrows;
use netsplit_run::by_hand::is_by_hand;
use netsplit_run::{Cursor, Selection};
use netsplit_sim::card::Quorum;
use netsplit_sim::ordered::Map;
use netsplit_sim::{NodeId, Topology};
use netsplit_teaching::lesson::Direction;
use node_box::NodeBox;
use notes_layout::NotesLayout;
use pills::{Labelled, PillLayer};
use sides::Sides;
use typeset::{BoxText, Fitter};
use zoom::Zoom;

/// The drawing of the cluster.
#[derive(Default)]
pub struct ClusterView {
    /// The size of the canvas, in CSS pixels.
    canvas: Point,
    /// The size of the picture: that of the canvas, divided by `scale`.
    size: Point,
    /// How much larger than usual a few nodes are drawn on a large canvas.
    scale: f64,
    topology: Topology,
    nodes: Vec<NodeBox>,
    detail: Detail,
    /// The size of the largest node.
    node_size: Point,
    /// The most room that the data has needed so far. It never shrinks, so that cards do not keep changing their size.
    demand: Demand,
    /// Whether a strip above the nodes is wanted for captions.
    needs_captions: bool,
    /// For each node, whether it stands outside the group.
    outside: Vec<bool>,
    /// What each node looks like.
    symbols: Vec<Symbol>,
    /// The protocol's own picture, while it is shown in place of the cards.
    scene: Option<Scene>,
    kind: netsplit_protocols::picture::PictureKind,
    history: PictureHistory,
    /// For each node, the site that it is at.
    sites: Vec<u16>,
    /// Whether those are a lesson's or the scenario's, which are shown in every layout.
    has_planned_sites: bool,
    /// For each node, its side of the partition; empty while there is none.
    partition: Vec<u16>,
    /// The groups whose break stands for the cut links between them.
    groups: Partition,
    /// The groups that sit together: those of the current partition, or else of the next or the last one.
    planned: Vec<Vec<NodeId>>,
    /// The part of the picture that each site has to itself.
    grounds: Vec<(u16, Rect)>,
    /// For each node of a changed network, which one it was: those who stay go gently to their new seats.
    arrived: Option<Vec<Option<NodeId>>>,
    /// Where people dragged nodes to, as shares of width and height.
    dragged: Map<NodeId, Point>,
    /// The bend of each link that goes round a card, by its lower and its higher node.
    bends: Map<(NodeId, NodeId), f64>,
    links: Links,
    sides: Sides,
    cards: CardLayer,
    /// By node; empty for discs.
    texts: Vec<BoxText>,
    /// Quorums to show in place of the protocol's.
    picked: Vec<Quorum>,
    areas: Vec<quorums::Area>,
    /// The protocol's arrows between nodes, and their caption.
    arrows: Option<Arrows>,
    arrows_caption: Option<Caption>,
    /// The selected node, which the arrows are about.
    selected: Option<NodeId>,
    /// What the data was last read for.
    read: Option<(Cursor, u64, Language, Shown)>,
    mail: MessageLayer,
    losses: Losses,
    pills: PillLayer,
    /// Whether somebody is at work on the links: messages would only be in the way.
    editing: bool,
    /// Where the nodes' inboxes are, if they have any.
    inboxes: Option<InboxPlace>,
    footer: Footer,
    /// The nodes that were marked as wrong when the data was read.
    wrong: Vec<(NodeId, String)>,
    /// The places of their tags.
    tags: Vec<Option<Rect>>,
    caption: Option<netsplit_text::Bilingual>,
    /// What a lesson shows of the run.
    direction: Direction,
    lesson: Option<LessonLayout>,
    notes: NotesLayout,
    /// The step or the note that the data was read for.
    step: Option<LessonStep>,
    subject: SubjectLayer,
    /// The boxes of the words between the nodes. Lines pass behind them.
    words: Vec<Rect>,
    zoom: Zoom,
}

/// Where the inboxes stand, seen from the picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum InboxPlace {
    /// At its side.
    Beside,
    /// Under it.
    Below,
}

/// The site of nodes that have none, such as clients.
const NO_SITE: u16 = u16::MAX;
/// A picture below this height, in pixels, is low.
const LOW: f64 = 260.0;
/// How near the pointer must be to a disc, and to a link, in pixels.
const NEAR: f64 = 8.0;
const NEAR_LINK: f64 = 12.0;
/// How near a finger must be to a message.
const FINGER: f64 = 14.0;

impl ClusterView {
    /// An empty drawing.
    pub fn new() -> ClusterView {
        ClusterView::default()
    }
    /// Forgets the run that was drawn, and where people dragged its nodes to.
    pub fn forget(&mut self) {
        *self = ClusterView { canvas: self.canvas, size: self.size, scale: self.scale, ..ClusterView::default() };
    }
    /// The same run comes to something else from here on.
    pub fn another_future(&mut self) {
        self.pills.forget();
        self.losses = Losses::default();
        self.cards.forget();
        self.history = PictureHistory::default();
        self.read = None;
    }

    /// Shows these quorums in place of the protocol's, or the protocol's again if there are none.
    pub fn pick(&mut self, quorums: Vec<Quorum>) {
        if self.picked != quorums {
            self.picked = quorums;
            self.read = None;
        }
    }

    /// Reads everything anew if a lesson shows something else, and seats everyone anew if it shows other nodes or places.
    fn follow_direction(&mut self, glance: &Glance) {
        let direction = glance.now.direction();
        if self.direction == *direction {
            return;
        }
        let before = std::mem::replace(&mut self.direction, direction.clone());
        self.another_future();
        if before.named_rows() != direction.named_rows() {
            self.cards = CardLayer::default();
        }
        let nodes = self.nodes.len();
        if before.hidden() != direction.hidden() || before.sites(nodes) != direction.sites(nodes) {
            self.find_sites(glance.session);
            self.links = Links::of(glance.session, direction);
            self.seat(None);
        }
    }

    /// Reads everything anew for another step or note.
    fn follow_step(&mut self, glance: &Glance) {
        if self.step == glance.now.step {
            return;
        }
        (self.step, self.read) = (glance.now.step.clone(), None);
        if self.step.is_some() && self.lesson.is_none() {
            self.arrive_at_note();
        }
    }

    /// What of the picture is at a place of the canvas.
    pub fn under(&self, x: f64, y: f64) -> (f64, f64) {
        let Point { x, y } = self.zoom.under(point(x, y).times(1.0 / self.scale()));
        (x, y)
    }
    /// Where on the canvas a place of the picture is.
    pub fn on_canvas(&self, x: f64, y: f64) -> (f64, f64) {
        let Point { x, y } = self.zoom.on_canvas(point(x, y)).times(self.scale());
        (x, y)
    }
    /// One finger drags the picture, and two zoom it. Each pair is (grabbed point of the picture, finger position).
    pub fn hold(&mut self, one: [(f64, f64); 2], other: Option<[(f64, f64); 2]>) {
        let shrink = 1.0 / self.scale();
        let finger = |[held, at]: [(f64, f64); 2]| (point(held.0, held.1), point(at.0, at.1).times(shrink));
        match (finger(one), other.map(finger)) {
            ((held, at), None) => self.zoom.drag(held, at, self.size),
            (one, Some(other)) => self.zoom.pinch([one, other], self.size),
        }
    }
    /// Shows the picture around a place larger, or smaller.
    pub fn zoom(&mut self, factor: f64, x: f64, y: f64) {
        self.zoom.closer(factor, point(x, y), self.size);
    }

    /// Brings everything to the present moment. True while something still moves by itself.
    pub fn frame(&mut self, glance: &Glance) -> bool {
        if self.nodes.len() != glance.now.nodes().len() {
            self.layout(self.canvas.x, self.canvas.y, glance.session);
        }
        self.follow_direction(glance);
        self.follow_step(glance);
        self.editing = glance.editing;
        let gently = !glance.calm && !self.mail.hurried;
        let changed = self.read_data(glance, gently);
        if changed {
            let labels = self.scene.iter().chain([&self.footer.scene]).flat_map(Scene::labels);
            let names = self.shown().filter_map(|node| self.name_below_symbol(node, glance));
            self.words = labels.chain(names).chain(self.captions().map(|caption| caption.rect.grown(-3.0))).collect();
        }
        let mut moving = changed || self.cards.is_marking(glance);
        for (node, now) in self.nodes.iter_mut().zip(glance.now.nodes()) {
            moving |= node.frame(now, glance, gently);
        }
        moving |= self.sides.frame(self.partition.is_empty(), glance.wall_ms, gently);
        self.links.frame(glance.session.network(), &self.groups);
        let mut mail = std::mem::take(&mut self.mail);
        moving |= mail.frame(glance, |from, to| self.message_lane(from, to), |lane| self.break_on(lane));
        // A scene shows what a message has done. It shows the message as well only at that moment, and if it has room or a note may name it.
        let cursor = glance.now.cursor();
        let is_at_event =
            cursor.latest().and_then(|id| glance.session.trace().event(id)).is_some_and(|it| it.at == cursor.time);
        let has_room = self.size.x >= pills::NARROW || glance.now.is_told;
        let says_it = self.scene.is_some() || self.arrows.is_some();
        mail.spots.retain(|spot| !spot.has_arrived || !says_it || (is_at_event && has_room));
        if self.lesson.is_none() {
            mail.spots.retain(|spot| !spot.has_arrived || !self.has_arrow(spot.name.from, spot.name.to));
        }
        if self.inboxes.is_some() && self.has_rows() {
            // The inboxes show them, and in a column their lines would only cross.
            mail.spots.retain(|spot| glance.hover == Some(Thing::Message(spot.id, spot.name)));
        }
        if let Some(subject) = glance.now.subject() {
            // Beside inboxes, the next move needs the other messages, so they only fade.
            let goes = |spot: &Spot| subject.is_complete && (spot.has_arrived || self.inboxes.is_none());
            mail.spots.retain(|spot| !subject.has_message(spot.id) && !goes(spot));
        }
        self.mail = mail;
        let room = self.room();
        let mut obstacles = self.obstacles();
        self.place_tags(&obstacles);
        // The tag of a note says its point, so that may even cover an arrow.
        if let Some(scene) = self.scene.as_ref().filter(|_| glance.now.is_told && self.tags.contains(&None)) {
            self.place_tags(&scene.obstacles());
        }
        obstacles.extend(self.tags.iter().flatten());
        let labelled = match self.detail {
            // The inboxes name them all.
            _ if is_by_hand(glance.session) && self.mail.spots.len() > self.nodes.len() => Labelled::Chosen,
            _ if self.scene.as_ref().is_some_and(|scene| scene.has_pills && scene.has_short_pills) => Labelled::Values,
            _ if self.scene.as_ref().is_some_and(|scene| scene.has_pills) => Labelled::Samples,
            _ if self.scene.is_some() => Labelled::Chosen,
            Detail::Discs => Labelled::Chosen,
            // The arrows and the large figures show what the figures of messages do.
            _ if self.arrows.is_some() && self.lesson.is_none() && self.partition.is_empty() => Labelled::Values,
            _ if self.is_low() => Labelled::Samples,
            _ if self.mail.spots.len() <= 3 * self.nodes.len().clamp(4, 12) => Labelled::All,
            Detail::Cards(_) => Labelled::Samples,
            Detail::Lines => Labelled::Chosen,
        };
        self.find_losses(glance, &obstacles);
        obstacles.extend(self.losses.all.iter().flat_map(|loss| &loss.label).map(|it| it.rect));
        self.pills.set_pending(self.scene.as_ref().map_or(&[], |scene| &scene.pending));
        self.pills.frame(glance, if self.editing { &[] } else { &self.mail.spots }, labelled, room, obstacles);
        if moving {
            self.subject = SubjectLayer::of(self, glance);
        }
        moving
    }

    /// Reads what the nodes hold, gives them more room if that asks for it, and fits their texts. False if nothing
    /// has changed since the last time.
    fn read_data(&mut self, glance: &Glance, gently: bool) -> bool {
        let (session, cursor) = (glance.session, glance.now.cursor());
        let same = |(at, hash, lang, shown): &(Cursor, u64, Language, Shown)| {
            (*at, *hash, *lang, shown) == (cursor, session.hash(), glance.lang, &glance.asked.shown)
        };
        let selected = if let Some(Selection::Node(node)) = glance.selection { Some(node) } else { None };
        let is_marked_alike = self.wrong == glance.now.wrong && self.caption == glance.now.caption;
        if self.selected == selected && is_marked_alike && self.read.as_ref().is_some_and(same) {
            return false;
        }
        (self.selected, self.wrong) = (selected, glance.now.wrong.clone());
        self.caption.clone_from(&glance.now.caption);
        if self.read.as_ref().is_some_and(|(before, ..)| cursor.events < before.events) {
            self.pills.forget();
        }
        self.read = Some((cursor, session.hash(), glance.lang, glance.asked.shown.clone()));
        let first = self.cards.nodes.is_empty() && self.demand == Demand::default();
        let had_arrows = self.arrows.is_some();
        self.arrows = self.scene.is_none().then(|| picture::arrows(session, selected)).flatten();
        self.leave_out_tangle(glance);
        self.cards.read(glance, &self.outside, self.arrows.as_ref());
        self.read_partition(session, (gently && !first).then_some(glance.wall_ms));
        self.read_footer(glance);
        if self.scene.is_some() {
            self.read_scene(glance);
            self.divide_scene(glance);
            return true;
        }
        let matters = |it: &Quorum| self.direction.shows_quorum(it) && !self.is_low() && !self.is_on_a_card(it);
        let own = || picture::quorums(session).into_iter().filter(matters).collect();
        let quorums: Vec<Quorum> = if self.picked.is_empty() { own() } else { self.picked.clone() };
        let row_counts = self.lesson.as_ref().map(|lesson| &lesson.row_counts[..]);
        self.cards.choose_forms(glance, &self.symbols, row_counts);
        if self.arrows.is_some() && !had_arrows && self.lesson.is_some() {
            // A lesson has its seats from the start, but they depend on the arrows.
            self.seat(None);
        }
        self.make_room_for_data(glance, !quorums.is_empty(), gently, first);
        self.annotate(&quorums, glance);
        true
    }

    fn fitters<'a>(&'a self, glance: &'a Glance) -> impl Iterator<Item = Fitter<'a>> {
        let nodes = glance.now.nodes().iter().zip(&self.cards.nodes).zip(&self.symbols).take(self.seated());
        nodes.map(move |((now, data), symbol)| Fitter {
            glance,
            now,
            data,
            symbol: *symbol,
            asked_keys: &self.cards.asked_keys,
        })
    }
    fn fit_texts(&mut self, glance: &Glance) {
        let fitted = self.fitters(glance).filter(|_| self.detail != Detail::Discs);
        self.texts = fitted.map(|fitter| fitter.fit(self.detail, self.node_size.x)).collect();
    }

    /// Whether the picture is too low for more than the nodes and a few pills.
    fn is_low(&self) -> bool {
        self.size.y < LOW
    }

    fn scale(&self) -> f64 {
        self.scale.max(1.0)
    }

    /// The nodes that are drawn above the footer.
    fn shown(&self) -> impl Iterator<Item = NodeId> {
        self.ids().filter(|node| self.is_shown(*node))
    }
    fn is_shown(&self, node: NodeId) -> bool {
        self.direction.shows_node(node) && !self.footer.has(node)
    }
    fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes.len() as u16).map(NodeId)
    }
    /// What no label may cover: nodes, words, values and the protocol's arrows.
    fn obstacles(&self) -> Vec<Rect> {
        if let Some(scene) = &self.scene {
            return [scene.obstacles(), scene.arrows(), self.captions().map(|it| it.rect).collect()].concat();
        }
        if self.detail == Detail::Discs {
            return Vec::new();
        }
        let arrows = self.arrows.iter().flat_map(|it| &it.all).filter_map(|it| self.arrow_lane(it));
        let nodes = self.ids().filter_map(|node| self.rect(node));
        nodes.chain(self.captions().map(|caption| caption.rect)).chain(arrows.flat_map(Lane::boxes)).collect()
    }
    /// The box of a client's name. No disc hides the lines behind it.
    fn name_below_symbol(&self, node: NodeId, glance: &Glance) -> Option<Rect> {
        let mut seat = self.rect(node).filter(|_| self.symbols[node.index()] == Symbol::Person)?;
        if self.scene.is_none() {
            // Its bubble stands beside it.
            seat = Rect::from_corner(seat.corner(), point(self.texts.get(node.index())?.symbol_width, typeset::SYMBOL));
        }
        let size = point(Font::Name.width(&glance.names()[node.index()]), Font::Name.size());
        Some(Rect { middle: seat.at(0.5, 1.0).minus(point(0.0, size.y / 2.0)), size })
    }
    fn captions(&self) -> impl Iterator<Item = &Caption> {
        self.areas.iter().map(|area| &area.caption).chain(&self.sides.captions).chain(&self.arrows_caption)
    }

    /// What is at a place.
    pub fn hit(&self, x: f64, y: f64) -> Option<Thing> {
        let pointer = point(x, y);
        let message = || self.message_at(pointer).filter(|_| !self.editing);
        let in_scene = || self.scene.as_ref()?.hit(pointer, FINGER);
        let told = || self.subject.hit(pointer, NEAR).filter(|_| !self.editing);
        self.node_at(pointer).or_else(told).or_else(in_scene).or_else(message).or_else(|| self.link_at(pointer))
    }
    fn node_at(&self, pointer: Point) -> Option<Thing> {
        let slack = if self.detail == Detail::Discs { NEAR.min(self.radius() * 0.5 + 3.0) } else { 1.0 };
        let near = self
            .ids()
            .filter_map(|node| Some((node, self.rect(node)?)))
            .filter(|(_, it)| it.grown(slack).contains(pointer));
        let (node, _) = near.min_by(|a, b| a.1.middle.distance(pointer).total_cmp(&b.1.middle.distance(pointer)))?;
        Some(Thing::Node(node))
    }
    fn message_at(&self, pointer: Point) -> Option<Thing> {
        let pill = self.pills.pills.iter().find(|pill| pill.rect.grown(3.0).contains(pointer)).map(|pill| &pill.spot);
        let near =
            self.mail.spots.iter().filter(|spot| !spot.has_arrived).map(|spot| (spot, spot.at.distance(pointer)));
        let near = near.filter(|(_, away)| *away <= FINGER).min_by(|a, b| a.1.total_cmp(&b.1));
        pill.or(near.map(|(spot, _)| spot)).map(|spot| Thing::Message(spot.id, spot.name))
    }
    fn link_at(&self, pointer: Point) -> Option<Thing> {
        // Among many nodes, some link would be near every place of a scene.
        let is_open =
            |scene: &Scene| self.seated() <= layout::MOST_CARDS && !scene.labels().any(|it| it.contains(pointer));
        let offers_all = self.scene.as_ref().is_none_or(is_open);
        let is_offered = |link: &(NodeId, NodeId)| offers_all || self.links.cut().any(|cut| cut == *link);
        let lanes = self
            .links
            .shown()
            .filter(|(_, higher)| self.rect(*higher).is_some())
            .filter(is_offered)
            .flat_map(|(a, b)| [(a, b), (b, a)]);
        let near = lanes.filter_map(|(from, to)| Some((from, to, self.lane(from, to)?.distance(pointer))));
        let (from, to, _) = near.filter(|lane| lane.2 <= NEAR_LINK).min_by(|a, b| a.2.total_cmp(&b.2))?;
        Some(Thing::Link(from, to))
    }

    /// Where a node's middle is, in CSS pixels.
    pub fn position(&self, node: NodeId) -> (f64, f64) {
        let Point { x, y } = self.rect(node).map_or(self.size.times(0.5), |rect| rect.middle);
        (x, y)
    }
    /// The seat of a node on the canvas. Unlike the middle of its card, its middle does not change with the node's data.
    pub fn seat_on_canvas(&self, node: NodeId) -> Option<Rect> {
        let rect = self.rect(node)?;
        let middle =
            if self.scene.is_some() || self.footer.has(node) { rect.middle } else { self.nodes[node.index()].to };
        Some(self.rect_on_canvas(Rect { middle, ..rect }))
    }
    /// What nothing should cover on the canvas.
    pub fn obstacles_on_canvas(&self) -> Vec<Rect> {
        let pills = self.pills.pills.iter().map(|pill| pill.rect);
        self.obstacles()
            .into_iter()
            .chain(pills)
            .chain(self.subject.obstacles())
            .map(|rect| self.rect_on_canvas(rect))
            .collect()
    }
    /// The seats of all nodes but one, on the canvas.
    pub fn other_seats(&self, node: NodeId) -> Vec<Rect> {
        self.ids().filter(|other| *other != node).filter_map(|other| self.seat_on_canvas(other)).collect()
    }
    fn rect_on_canvas(&self, rect: Rect) -> Rect {
        let (x, y) = self.on_canvas(rect.middle.x, rect.middle.y);
        Rect { middle: point(x, y), size: rect.size.times(self.zoom.times * self.scale()) }
    }
    /// Whether the nodes stand in one column, each at the head of its own row.
    pub fn has_rows(&self) -> bool {
        let places = || self.shown().filter_map(|node| Some(self.seat_on_canvas(node)?.middle.x));
        places().fold(f64::MIN, f64::max) - places().fold(f64::MAX, f64::min) < self.size.x / 4.0
    }
    /// Says where the inboxes are. With one, a node wants a row of its own. Lay it out again if this returns true.
    pub fn set_inboxes(&mut self, place: Option<InboxPlace>) -> bool {
        std::mem::replace(&mut self.inboxes, place) != place
    }

    /// The words of the tags that are as near to another node as to their own.
    pub fn stray_tags(&self) -> Vec<String> {
        let away = |node: NodeId, tag: Rect| self.rect(node).map_or(f64::MAX, |it| it.gap(tag).x.max(it.gap(tag).y));
        let is_stray = |node: NodeId, tag: Rect| {
            self.shown().any(|other| other != node && away(other, tag) < away(node, tag) + 3.0)
        };
        let tags =
            self.wrong.iter().zip(&self.tags).filter(|((node, _), tag)| tag.is_some_and(|tag| is_stray(*node, tag)));
        tags.map(|((_, word), _)| word.clone()).collect()
    }

    /// Half the width of a node, in CSS pixels.
    pub fn radius(&self) -> f64 {
        self.scene.as_ref().map_or(self.node_size.x, |_| SEAT) / 2.0
    }
}

#[cfg(test)]
mod gallery_tests;
#[cfg(test)]
mod lesson_tests;
#[cfg(test)]
mod logs_tests;
#[cfg(test)]
mod own_picture_tests;
#[cfg(test)]
mod tests;
