//! A store's reports to the drivers, and how it carries out their orders.

use super::replica::{Kept, Replica};
use super::request::Command;
use super::{Bug, Held, Line, Msg, Order, RegionKv, Route, State, Store};
use netsplit_raft::raft;
use netsplit_sim::Cx;
use netsplit_sim::digest::Digested;
use std::sync::Arc;

impl Store {
    pub(super) fn report(&mut self, cx: &mut Cx<RegionKv>) {
        cx.line(Line::Report);
        let tick = self.settings.config.tick;
        let held = |(kept, replica): (&Kept, &Replica)| Held {
            region: kept.state.region.clone(),
            peer: kept.peer,
            leads: replica.leads().then(|| (replica.server().current_term(), replica.load(&kept.state, tick))),
        };
        let held: Digested<Vec<Held>> = Digested::new(self.regions().map(held).collect());
        let frozen =
            self.regions().filter(|(_, replica)| replica.leads()).filter_map(|(kept, _)| kept.state.merging.as_ref());
        let targets: Vec<_> = frozen.map(|merge| merge.start.clone()).collect();
        for driver in &self.settings.drivers {
            cx.send(*driver, Msg::Report { held: held.clone() });
            targets.iter().for_each(|key| cx.send(*driver, Msg::Locate { key: key.clone() }));
        }
    }

    /// A driver says where the region is now that a frozen one is to become part of.
    pub(super) fn offer(&mut self, route: Route, cx: &mut Cx<RegionKv>) {
        let meant = |(kept, replica): &(&Kept, &Replica)| {
            replica.leads() && kept.state.merging.as_ref().is_some_and(|merge| route.region.covers(&merge.start))
        };
        let sources: Vec<Arc<State>> = self.regions().filter(meant).map(|(kept, _)| kept.state.clone()).collect();
        for source in sources {
            cx.line(Line::OfferMerge);
            cx.send(route.leader, Msg::Absorb { source });
        }
    }

    pub(super) fn on_order(&mut self, order: Order, cx: &mut Cx<RegionKv>) {
        let (Order::Remove { region, .. }
        | Order::Split { region, .. }
        | Order::Merge { region, .. }
        | Order::Transfer { region, .. }
        | Order::Configure { region, .. }) = order;
        let Some(Kept { peer: here, state, .. }) = self.disk.replicas.get(&region).map(|kept| &**kept) else { return };
        cx.line(Line::Obey);
        match order {
            Order::Remove { peer, .. } if peer == *here || self.settings.broken(Bug::RemovedTwice) => {
                self.remove(region, cx);
            }
            Order::Split { version, new, .. } => {
                if let Some(at) = state.middle() {
                    self.propose(region, Command::Split { version, at, new }, cx);
                }
            }
            Order::Merge { version, into, .. } => {
                cx.line(Line::Freeze);
                self.propose(region, Command::Freeze { version, into }, cx);
            }
            Order::Transfer { to, .. } => self.manage(region, raft::Op::Transfer { to }, cx),
            Order::Configure { configuration, peers, .. } if state.region.configuration == configuration => {
                self.manage(region, raft::Op::Configure { servers: peers }, cx);
            }
            Order::Remove { .. } | Order::Configure { .. } => cx.line(Line::OldOrder),
        }
    }
}
