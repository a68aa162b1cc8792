//! Keeps the clients and services of a program's test below the servers, in every picture. No partition reaches them.

use super::ClusterView;
use crate::Glance;
use crate::geometry::{Point, Rect, point};
use crate::scene::Scene;
use netsplit_analysis::picture::{Clients, Symbol};
use netsplit_sim::NodeId;
use netsplit_text::SharedSort;

/// The lines below the servers. Other runs have none.
#[derive(Default)]
pub struct Footer {
    /// The number of servers. The footer has all later nodes.
    pub servers: Option<usize>,
    pub scene: Scene,
    height: f64,
    /// The services to which one of the first `sent` messages goes.
    services: Vec<NodeId>,
    sent: u32,
}

impl Footer {
    pub fn has(&self, node: NodeId) -> bool {
        self.servers.is_some_and(|servers| node.index() >= servers)
    }
}

impl ClusterView {
    /// The picture above the footer.
    pub(super) fn room(&self) -> Rect {
        Rect::from_corner(Point::default(), point(self.size.x, (self.size.y - self.footer.height).max(0.0)))
    }

    /// The number of nodes above the footer.
    pub(super) fn seated(&self) -> usize {
        self.footer.servers.unwrap_or(self.nodes.len())
    }

    /// Lays the footer out at the cursor. The cards must have been read.
    pub(super) fn read_footer(&mut self, glance: &Glance) {
        if self.footer.servers.is_none() {
            return;
        }
        let (footer, trace) = (&mut self.footer, glance.session.trace());
        let seen = std::mem::replace(&mut footer.sent, trace.sent()).min(trace.sent());
        for node in trace.messages_in(seen..trace.sent()).map(|(_, message)| message.name.to) {
            if footer.has(node) && self.symbols[node.index()] != Symbol::Person && !footer.services.contains(&node) {
                footer.services.push(node);
                footer.services.shared_sort();
            }
        }
        let clients = Clients::of(glance.session, self.selected, !glance.now.wrong.is_empty());
        let (scene, height) = Scene::footer(&self.footer.services, &clients, self.size, &self.setting(glance), glance);
        self.footer.scene = scene;
        if std::mem::replace(&mut self.footer.height, height) != height && self.arrived.is_none() {
            self.seat(None);
        }
    }
}
