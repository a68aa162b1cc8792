//! Distance-vector routing: how a router uses its neighbours' distances (RFC 2453, sections 3.4 and 3.8 to 3.10).

use super::{Bug, Distance, Line, Msg, Route, Router, Routing, SplitHorizon, Timer};
use netsplit_sim::ordered::Map;
use netsplit_sim::{Cx, NodeId};

impl Router {
    /// Every period: tells the neighbours, and gives up routes that nobody confirms.
    pub(super) fn update_and_age(&mut self, cx: &mut Cx<Routing>) {
        self.update(cx);
        let (infinity, timeout) = (self.settings.infinity(), self.settings.config.timeout);
        let mut expired = false;
        for route in self.table.values_mut() {
            route.age = route.age.saturating_add(1);
            if route.age > timeout && route.distance < infinity {
                route.distance = infinity;
                expired = true;
            }
        }
        if expired {
            cx.line(Line::GiveUp);
            self.trigger(cx);
        }
    }

    /// Tells every neighbour how far it is to everywhere.
    pub(super) fn update(&mut self, cx: &mut Cx<Routing>) {
        cx.line(Line::Update);
        if self.triggered {
            self.triggered = false;
            cx.cancel_timer(Timer::Trigger);
        }
        for neighbour in cx.neighbours {
            let mut distances = Map::from([(cx.me, 0)]);
            for (to, route) in &self.table {
                let told = match self.settings.config.split_horizon {
                    SplitHorizon::Simple if route.next == *neighbour => continue,
                    SplitHorizon::PoisonedReverse if route.next == *neighbour => self.settings.infinity(),
                    _ => route.distance,
                };
                distances.insert(*to, told);
            }
            cx.send(*neighbour, Msg::Update { distances });
        }
    }

    /// The algorithm of Bellman and Ford, one neighbour at a time.
    pub(super) fn on_update(&mut self, from: NodeId, distances: Map<NodeId, Distance>, cx: &mut Cx<Routing>) {
        let infinity = self.settings.infinity();
        let (mut shorter, mut longer) = (false, false);
        for (to, distance) in distances {
            let offer = Route { distance: distance.saturating_add(1).min(infinity), next: from, age: 0 };
            if to == cx.me {
                continue;
            }
            let route = self.table.entry(to).or_insert(Route { distance: infinity, ..offer });
            if route.next == from {
                route.age = 0;
                // The next hop knows best: who keeps the shorter distance sends packets where there is no way.
                if offer.distance > route.distance && self.settings.broken(Bug::LongerIgnored) {
                    continue;
                }
            } else if offer.distance >= route.distance {
                continue;
            }
            shorter |= offer.distance < route.distance;
            longer |= offer.distance > route.distance;
            *route = offer;
        }
        if shorter {
            cx.line(Line::Shorter);
        }
        if longer {
            cx.line(Line::Longer);
        }
        if shorter || longer {
            self.trigger(cx);
        }
    }

    /// A change is worth telling at once; a moment later, so that several changes are told together.
    fn trigger(&mut self, cx: &mut Cx<Routing>) {
        if self.settings.config.triggered_updates && !self.triggered {
            cx.line(Line::Trigger);
            self.triggered = true;
            let period = self.settings.config.period;
            cx.set_timer(Timer::Trigger, period.scale(1, 30)..period.scale(1, 6));
        }
    }
}
