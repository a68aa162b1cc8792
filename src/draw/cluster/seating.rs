//! Keeps every node in its seat: after a resize, a partition or a change of the network, and where people drag it.

use super::layout::{self, Demand, Detail, Plan};
use super::{ClusterView, Lane, Links, NO_SITE, NodeBox, fitters, quorums};
use crate::draw::Glance;
use crate::draw::geometry::{Point, Rect, point};
use netsplit_scenario::Session;
use netsplit_sim::{Face, NodeId, Prominence, Time, Topology};
use netsplit_study::picture::internal::symbols;
use netsplit_text::internal::CollectMap;

/// A card with the room round it takes so many square pixels. With more room than that, the picture is drawn larger.
const AREA: f64 = 72_000.0;
/// How much larger at most.
const LARGEST: f64 = 1.4;

impl ClusterView {
    /// Gives every node its seat, for another run or another size.
    pub fn layout(&mut self, width: f64, height: f64, session: &dyn Session) {
        let parts = session.parts();
        let cards = if self.scene.is_some() { 5 } else { parts.len().max(4) };
        let roomy = (width * height / (AREA * cards as f64)).sqrt();
        self.scale = roomy.min(width / 700.0).min(height / 400.0).clamp(1.0, LARGEST);
        self.size = point(width, height).times(1.0 / self.scale);
        if self.nodes.len() != parts.len() || self.arrived.is_some() {
            self.nodes.resize(parts.len(), NodeBox::default());
            (self.outside, self.sites) = places(session);
            self.symbols = symbols(session);
            // The scenario's sites take the place of those that a protocol has of its own.
            let plan = session.scenario().sites();
            self.has_planned_sites = !plan.groups.is_empty();
            if self.has_planned_sites {
                let sites = plan.build();
                self.sites = self.ids().map(|node| sites.site(node).unwrap_or(NO_SITE)).collect();
            }
            self.links = Links::of(session, &self.direction);
        }
        self.topology = session.scenario().topology.clone();
        if self.arrived.is_none() {
            self.seat(None);
        }
        self.read = None;
    }

    /// Seats everyone anew if the network fell apart or healed, or the data needs more room. The `first` data moves the nodes
    /// at once.
    pub(super) fn reseat(&mut self, glance: &Glance, gently: bool, first: bool) {
        let sides = &glance.session.network().sides;
        let partition: &[u16] = if sides.windows(2).any(|pair| pair[0] != pair[1]) { sides } else { &[] };
        let mut demand = self.demand;
        let boxed = fitters(glance, &self.cards).filter(|_| self.nodes.len() <= layout::MOST_LINES);
        for needs in boxed.map(|fitter| fitter.demand()) {
            demand = Demand {
                rows: demand.rows.max(needs.rows),
                card: demand.card.max(needs.card),
                line: demand.line.max(needs.line),
            };
        }
        let outgrown = demand.rows > self.demand.rows
            || match self.detail {
                Detail::Cards(_) => demand.card > self.node_size.x,
                Detail::Lines => demand.line > self.node_size.x,
                Detail::Discs => false,
            };
        let legend = !self.legend.is_empty() && !self.needs_legend;
        let moves = outgrown || legend || partition != self.partition;
        (self.demand, self.needs_legend, self.partition) = (demand, self.needs_legend || legend, partition.to_vec());
        match self.arrived.take() {
            Some(before) => self.receive(&before, gently.then_some(glance.wall_ms)),
            None if moves => {
                self.seat((gently && !first).then_some(glance.wall_ms));
            }
            None => {}
        }
    }

    /// Seats everyone: at once, or from the given moment on.
    pub(super) fn seat(&mut self, gently: Option<f64>) {
        let shown: Vec<NodeId> = self.shown().collect();
        let sides = if self.partition.is_empty() { &self.sites } else { &self.partition };
        let sides: Vec<u16> = shown.iter().filter_map(|node| sides.get(node.index()).copied()).collect();
        let outside: Vec<bool> = shown.iter().filter_map(|node| self.outside.get(node.index()).copied()).collect();
        let room = Rect::from_corner(Point::default(), self.size);
        let plan = Plan { room, topology: &self.topology, outside: &outside, sides: &sides, demand: self.demand };
        let mut seated = layout::seats(&plan);
        self.has_legend = false;
        if self.needs_legend {
            // The cards matter more than the legend.
            let below = layout::seats(&Plan { room: room.below(quorums::height(self.size.x)), ..plan });
            self.has_legend = std::mem::discriminant(&below.detail) == std::mem::discriminant(&seated.detail);
            seated = if self.has_legend { below } else { seated };
        }
        let shows_sites = self.has_planned_sites && self.partition.is_empty() && self.topology == Topology::Mesh;
        if shows_sites && seated.detail == Detail::Discs {
            let room = if self.has_legend { room.below(quorums::height(self.size.x)) } else { room };
            seated = layout::by_site(&Plan { room, ..plan });
        }
        (self.detail, self.node_size, self.grounds) = (seated.detail, seated.size, seated.grounds);
        for (id, seat) in shown.into_iter().zip(seated.at) {
            let dragged =
                self.dragged.get(&id).map(|share| self.within(point(share.x * self.size.x, share.y * self.size.y)));
            let (node, seat) = (&mut self.nodes[id.index()], dragged.unwrap_or(seat));
            match gently {
                Some(now) if seat != node.to => (node.from, node.to, node.moved) = (node.at, seat, now),
                Some(_) => {}
                None => (node.at, node.from, node.to) = (seat, seat, seat),
            }
        }
        self.bend_links();
    }

    /// Lets links go round the cards that stand in their way.
    fn bend_links(&mut self) {
        let cards = self.links.shown().filter(|_| matches!(self.detail, Detail::Cards(_)));
        let seat = |node: NodeId| self.box_at(node, self.nodes[node.index()].to);
        let bend = |(a, b): (NodeId, NodeId)| {
            let others: Vec<Rect> = self.shown().filter(|node| ![a, b].contains(node)).map(seat).collect();
            ((a, b), Lane::bend_round(seat(a), seat(b), &others, Rect::from_corner(Point::default(), self.size)))
        };
        self.bends = cards.map(bend).collect();
    }

    /// The nearest place at which a node is wholly in the picture.
    fn within(&self, at: Point) -> Point {
        let half = self.node_size.times(0.5);
        point(at.x.min(self.size.x - half.x).max(half.x), at.y.min(self.size.y - half.y).max(half.y))
    }

    /// Another run takes the place of the one that was drawn: for each of its nodes, which one it was, if it was there.
    pub fn renumber(&mut self, before: &[Option<NodeId>]) {
        let was = |id: &Option<NodeId>| Some(NodeBox { at: self.rect((*id)?)?.middle, ..self.nodes[(*id)?.index()] });
        let nodes = before.iter().map(|id| was(id).unwrap_or_default()).collect();
        let place = |(now, was): (usize, &Option<NodeId>)| Some((NodeId(now as u16), *self.dragged.get(&(*was)?)?));
        let dragged = before.iter().enumerate().filter_map(place).collect_map();
        self.forget();
        (self.nodes, self.dragged, self.arrived) = (nodes, dragged, Some(before.to_vec()));
    }
    /// Has everybody stay where they are, as if people had dragged them there.
    pub fn pin(&mut self) {
        let share = |at: Point| point(at.x / self.size.x.max(1.0), at.y / self.size.y.max(1.0));
        let seats = self.ids().zip(&self.nodes).map(|(id, node)| (id, share(self.box_at(id, node.to).middle)));
        self.dragged = seats.collect_map();
        self.seat(None);
    }
    /// Shows those to their seats who are there; who is new is there at once.
    fn receive(&mut self, before: &[Option<NodeId>], gently: Option<f64>) {
        let stand: Vec<Point> = self.nodes.iter().map(|node| node.at).collect();
        self.seat(None);
        let new = before.iter().enumerate().filter(|(_, was)| was.is_none()).map(|(id, _)| id);
        new.filter(|_| !self.dragged.is_empty()).collect::<Vec<_>>().into_iter().for_each(|id| self.make_room(id));
        let Some(now) = gently else { return };
        // They stood with their middles there, and a low card has its middle above its seat.
        let seat = |(id, middle): (NodeId, Point)| middle.minus(self.box_at(id, Point::default()).middle);
        let stand: Vec<Point> = self.ids().zip(stand).map(seat).collect();
        for ((node, stood), _) in self.nodes.iter_mut().zip(stand).zip(before).filter(|(_, was)| was.is_some()) {
            (node.at, node.from, node.moved) = (stood, stood, now);
        }
    }

    /// Where people have arranged the nodes, a new one goes where there is most room.
    fn make_room(&mut self, new: usize) {
        const STEPS: u32 = 12;
        let others: Vec<Point> =
            self.nodes.iter().enumerate().filter(|(id, _)| *id != new).map(|(_, it)| it.at).collect();
        let gap =
            |a: Point, b: Point| Rect { middle: a, size: self.node_size }.gap(Rect { middle: b, size: self.node_size });
        let room =
            |at: Point| others.iter().map(|other| gap(at, *other)).map(|it| it.x.max(it.y)).fold(f64::MAX, f64::min);
        let step = |n: u32| f64::from(n) / f64::from(STEPS);
        let places = (0..=STEPS).flat_map(|x| (0..=STEPS).map(move |y| (x, y)));
        let places = places.map(|(x, y)| self.within(point(self.size.x * step(x), self.size.y * step(y))));
        let Some(best) = places.max_by(|a, b| room(*a).total_cmp(&room(*b))) else { return };
        if room(best) > room(self.nodes[new].at) {
            self.drag(NodeId(new as u16), best.x, best.y);
        }
    }

    /// Drags a node to a place.
    pub fn drag(&mut self, node: NodeId, x: f64, y: f64) {
        let at = self.within(point(x, y));
        let Some(node_box) = self.nodes.get_mut(node.index()).filter(|_| self.scene.is_none()) else { return };
        (node_box.at, node_box.from, node_box.to) = (at, at, at);
        self.dragged.insert(node, point(at.x / self.size.x.max(1.0), at.y / self.size.y.max(1.0)));
        self.bend_links();
        self.read = None;
    }
    /// Where people dragged nodes to, in thousandths of the drawing's width and height.
    pub fn places(&self) -> Vec<(NodeId, u16, u16)> {
        let thousandths = |share: f64| (share * 1000.0).round().clamp(0.0, 1000.0) as u16;
        self.dragged.iter().map(|(node, share)| (*node, thousandths(share.x), thousandths(share.y))).collect()
    }
    /// Puts nodes where people dragged them to. Those that are not named go back to their seats.
    pub fn set_places(&mut self, places: &[(NodeId, u16, u16)]) {
        let share = |thousandths: u16| f64::from(thousandths.min(1000)) / 1000.0;
        self.dragged = places.iter().map(|(node, x, y)| (*node, point(share(*x), share(*y)))).collect_map();
        self.seat(None);
        self.read = None;
    }
}

/// Who sits beside the group, those whose part begins outside it, and who is at which site: both as it is at first, whatever
/// becomes of single nodes later. A seat must not depend on the moment, or nodes would jump about.
pub(super) fn places(session: &dyn Session) -> (Vec<bool>, Vec<u16>) {
    let (parts, about) = (session.parts(), session.about());
    let together = (vec![false; parts.len()], vec![NO_SITE; parts.len()]);
    if about.parts.len() < 2 {
        return together;
    }
    let Ok(mut start) = netsplit_scenario::open(session.scenario().clone()) else { return together };
    start.advance(Time::ZERO, u32::MAX);
    let faces: Vec<Option<Face>> = start.nodes().into_iter().map(|node| node.face).collect();
    let mut outside = vec![true; about.parts.len()];
    for (part, face) in parts.iter().zip(&faces) {
        outside[*part] &= face.as_ref().is_none_or(|face| face.prominence == Prominence::Outside);
    }
    let site = |face: &Option<Face>| face.as_ref().and_then(|face| face.site).unwrap_or(NO_SITE);
    (parts.iter().map(|part| outside[*part]).collect(), faces.iter().map(site).collect())
}
