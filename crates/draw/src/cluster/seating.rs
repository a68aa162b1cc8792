//! Keeps every node in its seat: after a resize or a change of the network, and where people drag it.

use super::layout::{self, Demand, Detail, Plan};
use super::{ClusterView, InboxPlace, Lane, Links, NO_SITE, NodeBox, captions, planned};
use crate::Glance;
use crate::geometry::{Point, Rect, point};
use netsplit_analysis::picture::{server_count, symbols};
use netsplit_run::Session;
use netsplit_sim::card::Item;
use netsplit_sim::{Face, NodeId, Prominence, Time, Topology};

/// Among so many lines at most, links go round those in their way.
const MOST_BENT: usize = 24;
/// Among many servers, a line asks for at most so many pixels: a shortened value says more than a disc.
const CROWDED_LINE: f64 = 120.0;

impl ClusterView {
    /// Gives every node its seat, for another run or another size.
    pub fn layout(&mut self, width: f64, height: f64, session: &dyn Session) {
        self.footer.servers = server_count(session);
        self.canvas = point(width, height);
        self.set_scale(self.scale());
        self.find_nodes(session);
        self.topology = session.scenario().topology.clone();
        if self.arrived.is_none() {
            self.seat(None);
        }
        self.read = None;
    }

    /// Reads the nodes and links of a run that is new to the picture.
    pub(super) fn find_nodes(&mut self, session: &dyn Session) {
        let parts = session.parts();
        if self.nodes.len() != parts.len() || self.arrived.is_some() {
            self.nodes.resize(parts.len(), NodeBox::default());
            self.find_sites(session);
            self.symbols = symbols(session);
            self.links = Links::of(session, &self.direction);
            if self.planned.is_empty() {
                self.planned = planned::of_scenario(session);
            }
        }
    }

    /// Finds who sits beside the group, and who at which site. A lesson's places come before the scenario's sites, and those
    /// before the sites that a protocol has of its own.
    pub(super) fn find_sites(&mut self, session: &dyn Session) {
        let (outside, own) = places(session);
        let plan = session.scenario().site_plan();
        let of_scenario = (!plan.groups.is_empty()).then(|| {
            let sites = plan.build();
            self.ids().map(|node| sites.site(node).unwrap_or(NO_SITE)).collect()
        });
        let planned = self.direction.sites(self.nodes.len()).or(of_scenario);
        (self.outside, self.has_planned_sites) = (outside, planned.is_some());
        self.sites = planned.unwrap_or(own);
    }

    /// Fits the texts into the boxes, and makes the boxes larger first if the data needs that. The `first` data moves the
    /// nodes at once.
    pub(super) fn make_room_for_data(&mut self, glance: &Glance, has_quorums: bool, gently: bool, first: bool) {
        let boxed = self.fitters(glance).filter(|it| self.seated() <= layout::MOST_LINES && self.is_shown(it.now.id));
        let mut demand = boxed.map(|fitter| fitter.demand()).fold(self.demand, Demand::max);
        if self.footer.servers.is_some_and(|count| count > layout::MOST_CARDS) {
            demand.line = demand.line.min(CROWDED_LINE);
        }
        let outgrown = demand.rows > self.demand.rows
            || match self.detail {
                Detail::Cards(_) => demand.card > self.node_size.x,
                Detail::Lines => demand.line > self.node_size.x,
                Detail::Discs => false,
            };
        let votes = self.cards.nodes.iter().any(|data| data.quorum_size.is_some());
        let is_planned = !self.planned.is_empty();
        let needs_captions = self.needs_captions || has_quorums || votes || self.arrows.is_some() || is_planned;
        let moves = std::mem::take(&mut self.notes.needs_seats) || outgrown || needs_captions != self.needs_captions;
        (self.demand, self.needs_captions) = (demand, needs_captions);
        if let Some(before) = self.arrived.take() {
            return self.receive(&before, glance, gently);
        }
        if moves {
            self.seat((gently && !first).then_some(glance.wall_ms));
            // The picture may have another size.
            self.read_footer(glance);
        }
        self.fit_texts(glance);
    }

    /// The seats in a room for cards that need so much.
    pub(super) fn seats(&self, shown: &[NodeId], whole: Rect, demand: Demand) -> layout::Layout {
        let sites: Vec<u16> = shown.iter().filter_map(|node| self.sites.get(node.index()).copied()).collect();
        let outside: Vec<bool> = shown.iter().filter_map(|node| self.outside.get(node.index()).copied()).collect();
        // The colour of a disc shows a value, but no number.
        let is_value = |item: &Item| matches!(item, Item::Value(_));
        let skips_lines =
            self.arrows.as_ref().is_some_and(|it| it.figures.iter().all(|(_, row)| row.items.iter().all(is_value)));
        let mut plan =
            Plan { room: whole, topology: &self.topology, outside: &outside, sites: &sites, demand, skips_lines };
        // Arrows need the open space between the nodes.
        if self.inboxes == Some(InboxPlace::Beside) && self.arrows.is_none() {
            let room = if self.needs_captions { whole.below(captions::STRIP) } else { whole };
            if let Some(column) = layout::column(&Plan { room, ..plan }) {
                return column;
            }
        }
        let mut seated = layout::seats(&plan);
        // Sites have a strip each, and the cards matter more than a strip.
        if self.needs_captions && seated.grounds.is_empty() && whole.size.y > 8.0 * captions::STRIP {
            let below = Plan { room: whole.below(captions::STRIP), ..plan };
            let lower = layout::seats(&below);
            if std::mem::discriminant(&lower.detail) == std::mem::discriminant(&seated.detail) {
                (plan, seated) = (below, lower);
            }
        }
        if self.topology == Topology::Mesh && self.has_planned_sites && seated.detail == Detail::Discs {
            seated = layout::by_site(&plan);
        }
        if self.topology == Topology::Mesh && seated.grounds.is_empty() && !self.planned.is_empty() {
            seated = layout::by_side(seated, &plan, &self.planned_sides());
        }
        seated
    }

    /// Seats everyone: at once, or from the given moment on.
    pub(super) fn seat(&mut self, gently: Option<f64>) {
        let shown: Vec<NodeId> = self.with_seats().collect();
        self.set_scale(self.fitting_scale(&shown));
        let seated = self.seats(&shown, self.room(), self.demand);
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
        let cards = self.links.shown().filter(|_| self.detail != Detail::Discs && self.seated() <= MOST_BENT);
        let cards = cards.filter(|(_, higher)| !self.footer.has(*higher));
        let seat = |node: NodeId| self.seat_of(node);
        let bend = |(a, b): (NodeId, NodeId)| {
            let others: Vec<Rect> = self.shown().filter(|node| ![a, b].contains(node)).map(seat).collect();
            ((a, b), Lane::bend_round(seat(a), seat(b), &others, self.room()))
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
        let dragged = before.iter().enumerate().filter_map(place).collect();
        self.forget();
        (self.nodes, self.dragged, self.arrived) = (nodes, dragged, Some(before.to_vec()));
    }
    /// Has everybody stay where they are, as if people had dragged them there.
    pub fn pin(&mut self) {
        let share = |at: Point| point(at.x / self.size.x.max(1.0), at.y / self.size.y.max(1.0));
        let seats = self.ids().zip(&self.nodes).map(|(id, node)| (id, share(self.box_at(id, node.to).middle)));
        self.dragged = seats.collect();
        self.seat(None);
    }
    /// Shows those to their seats who are there; who is new is there at once.
    fn receive(&mut self, before: &[Option<NodeId>], glance: &Glance, gently: bool) {
        let stand: Vec<Point> = self.nodes.iter().map(|node| node.at).collect();
        self.seat(None);
        self.fit_texts(glance);
        let new = before.iter().enumerate().filter(|(_, was)| was.is_none()).map(|(id, _)| id);
        new.filter(|_| !self.dragged.is_empty()).collect::<Vec<_>>().into_iter().for_each(|id| self.make_room(id));
        let Some(now) = gently.then_some(glance.wall_ms) else { return };
        // They stood with their middles there, and a low card has its middle above its seat.
        let seat = |(id, middle): (NodeId, Point)| middle.minus(self.box_at(id, Point::default()).middle);
        let stand: Vec<Point> = self.ids().zip(stand).map(seat).collect();
        for ((node, stood), _) in self.nodes.iter_mut().zip(stand).zip(before).filter(|(_, was)| was.is_some()) {
            (node.at, node.from, node.moved) = (stood, stood, now);
        }
    }

    /// Where people have arranged the nodes, a new one goes where there is most room.
    fn make_room(&mut self, new: usize) {
        let (best, room) = self.freest_place(new);
        if room > self.room_at(self.nodes[new].at, new) {
            self.drag(NodeId(new as u16), best.x, best.y);
        }
    }
    /// The place at which a node is furthest from the others, and [its room there](Self::room_at).
    fn freest_place(&self, node: usize) -> (Point, f64) {
        const STEPS: u32 = 12;
        let step = |n: u32| f64::from(n) / f64::from(STEPS);
        let places = (0..=STEPS).flat_map(|x| (0..=STEPS).map(move |y| (x, y)));
        let places = places.map(|(x, y)| self.within(point(self.size.x * step(x), self.size.y * step(y))));
        places.map(|at| (at, self.room_at(at, node))).max_by(|a, b| a.1.total_cmp(&b.1)).unwrap_or_default()
    }
    /// The gap between a node at a place and the nearest other one, in pixels. It is negative if they overlap.
    fn room_at(&self, at: Point, node: usize) -> f64 {
        let seat = |middle: Point| Rect { middle, size: self.node_size };
        let others = self.shown().filter(|other| other.index() != node).map(|other| self.nodes[other.index()].at);
        others.map(|other| seat(at).gap(seat(other))).map(|it| it.x.max(it.y)).fold(f64::MAX, f64::min)
    }

    /// Drags a node to a place.
    pub fn drag(&mut self, node: NodeId, x: f64, y: f64) {
        let at = self.within(point(x, y));
        let can_move = self.scene.is_none() && !self.footer.has(node);
        let Some(node_box) = self.nodes.get_mut(node.index()).filter(|_| can_move) else { return };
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
        self.dragged = places.iter().map(|(node, x, y)| (*node, point(share(*x), share(*y)))).collect();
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
    let Ok(mut start) = netsplit_run::open(session.scenario().clone()) else { return together };
    start.advance(Time::ZERO, u32::MAX);
    let faces: Vec<Option<Face>> = start.nodes().into_iter().map(|node| node.face).collect();
    let mut outside = vec![true; about.parts.len()];
    for (part, face) in parts.iter().zip(&faces) {
        outside[*part] &= face.as_ref().is_none_or(|face| face.prominence == Prominence::Outside);
    }
    let site = |face: &Option<Face>| face.as_ref().and_then(|face| face.site).unwrap_or(NO_SITE);
    (parts.iter().map(|part| outside[*part]).collect(), faces.iter().map(site).collect())
}
