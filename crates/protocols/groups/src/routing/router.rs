//! The router: its routing table and packet forwarding.

use super::{
    Bug, Distance, Held, Line, Load, Mode, Msg, Neighbour, Op, Packet, Ret, Route, Routing, Settings, Table, Timer,
};
use netsplit_sim::card::Card;
use netsplit_sim::ordered::Map;
use netsplit_sim::{Cx, Face, Fixed, Level, NodeId, OpId, Process, Prominence, Span, Time, told};
use serde::Serialize;
use std::sync::Arc;

/// A router.
#[derive(Clone, Hash, Debug, Serialize)]
pub struct Router {
    #[serde(skip)]
    pub(super) settings: Fixed<Settings>,
    /// How far it is to each destination, and through whom.
    pub(super) table: Table,
    /// Distance vector: whether a triggered update is due.
    pub(super) triggered: bool,
    /// Link state: what it drew when it started.
    pub(super) generation: u64,
    /// Link state: the neighbours that it hears.
    pub(super) neighbours: Map<NodeId, Neighbour>,
    /// Link state: the latest advertisement of each router.
    pub(super) database: Map<NodeId, Held>,
}

/// For so many periods a client waits for a report.
pub(super) const PATIENCE: u64 = 10;

impl Process<Routing> for Router {
    type Config = Settings;
    type Disk = ();

    fn boot(settings: &Arc<Settings>, (): (), cx: &mut Cx<Routing>) -> Router {
        let mut router = Router {
            settings: Fixed::new(settings),
            table: Table::new(),
            triggered: false,
            generation: 0,
            neighbours: Map::new(),
            database: Map::new(),
        };
        if settings.config.mode == Mode::LinkState {
            router.generation = cx.choose(u64::from(u32::MAX));
            router.advertise(cx);
        }
        cx.set_timer(Timer::Period, Span::ZERO..settings.config.period); // routers are not in step
        router
    }

    fn disk(&self) -> &() {
        &()
    }

    fn on_op(&mut self, id: OpId, Op::Send { to }: Op, cx: &mut Cx<Routing>) {
        let wait = self.settings.config.period.scale(PATIENCE, 1);
        cx.set_timer(Timer::Report(id), wait..wait);
        self.forward(self.packet(to, Load::Data { from: cx.me, id }), cx);
    }

    fn on_msg(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<Routing>) {
        match msg {
            Msg::Update { distances } => self.on_update(from, distances, cx),
            Msg::Hello { generation, heard } => self.on_hello(from, generation, heard.contains(&cx.me), cx),
            Msg::Advertise { advertisement, age } => self.on_advertise(from, Held { advertisement, age }, cx),
            Msg::Ack { advertisement } => self.on_ack(from, advertisement, cx),
            Msg::Packet(packet) => self.forward(packet, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<Routing>) {
        match timer {
            Timer::Period => {
                match self.settings.config.mode {
                    Mode::DistanceVector => self.update_and_age(cx),
                    Mode::LinkState => self.greet_and_age(cx),
                }
                let period = self.settings.config.period;
                cx.set_timer(Timer::Period, period.scale(5, 6)..period.scale(7, 6));
            }
            Timer::Trigger => self.update(cx),
            Timer::Report(id) => {
                cx.line(Line::Lost);
                cx.reply(id, Ret::Lost);
            }
        }
    }

    fn view(&self) -> &Router {
        self
    }

    fn card(&self, me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        Some(super::card::router(self, me))
    }

    fn disk_card(_settings: &Settings, _disk: &()) -> Option<Card> {
        Some(Card::default())
    }

    fn face(&self) -> Face {
        let of = u64::from(self.settings.config.infinity);
        let level = |route: &Route| {
            let value = u64::from(route.distance).min(of);
            Level { tone: u64::from(route.next.0), value, of }
        };
        let farthest = self.table.iter().max_by_key(|(_, route)| route.distance);
        let complete = farthest.is_none_or(|(_, route)| self.works(route));
        Face {
            role: if complete { "complete" } else { "incomplete" },
            prominence: if complete { Prominence::Plain } else { Prominence::Striving },
            headline: Some(("routes", self.routes().count() as u64)),
            levels: self.table.values().take(12).map(level).collect(),
            ring: Some("period"),
            ..Face::default()
        }
        .noting(farthest.map(|(to, Route { distance, next, .. })| {
            let (to, next) = (to.0 + 1, next.0 + 1);
            if complete {
                told!("n{to} via n{next}: distance {distance}", "到 n{to} 经 n{next}：距离 {distance}")
            } else {
                told!("no route to n{to}", "没有到 n{to} 的路由")
            }
        }))
    }
}

impl Router {
    /// Passes a packet on, or ends its way and reports that to where it came from.
    fn forward(&mut self, mut packet: Packet, cx: &mut Cx<Routing>) {
        let hops = packet.hops;
        let (line, end) = match self.next(packet.to) {
            _ if packet.to == cx.me => (Line::Arrive, Ret::Arrived { hops }),
            None => (Line::NoRoute, Ret::NoRoute { hops }),
            Some(_) if packet.ttl == 0 => (Line::Expire, Ret::Expired { hops }),
            Some(next) => {
                cx.line(Line::Forward);
                packet.hops += 1;
                if !self.settings.broken(Bug::TtlKept) {
                    packet.ttl -= 1;
                }
                return cx.send(next, Msg::Packet(packet));
            }
        };
        match packet.load {
            Load::Data { from, id } => {
                cx.line(line);
                self.forward(self.packet(from, Load::Report { id, end }), cx);
            }
            Load::Report { id, end } if packet.to == cx.me => {
                cx.line(Line::Report);
                cx.cancel_timer(Timer::Report(id));
                cx.reply(id, end);
            }
            Load::Report { .. } => {}
        }
    }

    fn packet(&self, to: NodeId, load: Load) -> Packet {
        Packet { to, ttl: self.settings.config.ttl, hops: 0, load }
    }

    pub(super) fn works(&self, route: &Route) -> bool {
        route.distance < self.settings.infinity()
    }
    /// The routes that it would send packets by.
    pub fn routes(&self) -> impl Iterator<Item = (NodeId, &Route)> {
        self.table.iter().filter(|(_, route)| self.works(route)).map(|(to, route)| (*to, route))
    }
    fn route(&self, to: NodeId) -> Option<&Route> {
        self.table.get(&to).filter(|route| self.works(route))
    }
    /// How far it believes a destination to be, if it has a route there.
    pub fn distance(&self, to: NodeId) -> Option<Distance> {
        self.route(to).map(|route| route.distance)
    }
    /// The neighbour to whom it would send a packet.
    pub(crate) fn next(&self, to: NodeId) -> Option<NodeId> {
        self.route(to).map(|route| route.next)
    }
    /// The latest advertisement of each router.
    pub fn database(&self) -> &Map<NodeId, Held> {
        &self.database
    }
    /// What it knows from the start.
    pub(crate) fn settings(&self) -> &Settings {
        &self.settings
    }
}
