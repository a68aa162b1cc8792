//! Paints the protocol's own picture, with the faults of the network and the messages on it.

use super::Painter;
use crate::draw::scene::Scene;

impl Painter<'_> {
    pub(super) fn scene(&self, scene: &Scene) {
        scene.paint_shapes(self.surface, self.palette, false);
        self.cuts();
        self.streams();
        self.chosen_link();
        self.marks();
        self.messages();
        scene.paint_shapes(self.surface, self.palette, true);
        let sides = &self.glance.session.network().sides;
        let size = |side: &&u16| sides.iter().filter(|other| other == side).count();
        let largest = sides.iter().rev().max_by_key(size);
        for (now, name) in self.glance.now.nodes().iter().zip(self.glance.names()) {
            let Some(Some(seat)) = scene.seats.get(now.id.index()) else { continue };
            let symbol = self.symbol(now.id);
            seat.paint(self.surface, self.palette, (now, name, symbol), sides.get(now.id.index()) != largest);
        }
        for node in self.glance.group {
            self.view.outline(self.surface, *node, 5.0);
            self.surface.stroke(&self.palette.accent, 1.5);
        }
        self.chosen_nodes();
        self.wrong_nodes();
        self.lost_messages();
        self.pills();
    }
}
