//! Paints the protocol's own picture, with the faults of the network and the messages on it.

use super::Painter;
use crate::Thing;
use crate::scene::Scene;
use netsplit_run::Selection;

impl Painter<'_> {
    pub(super) fn scene(&self, scene: &Scene) {
        self.sides();
        scene.paint_shapes(self.surface, self.palette, false, &self.view.words);
        self.breaks();
        self.cuts();
        if scene.messages.is_none() {
            self.streams();
        }
        self.chosen_link();
        self.marks();
        self.messages();
        scene.paint_shapes(self.surface, self.palette, true, &[]);
        self.seats(scene);
        self.side_captions();
        self.footer();
        for node in self.glance.group {
            self.view.outline(self.surface, *node, 5.0);
            self.surface.stroke(&self.palette.accent, 1.5);
        }
        self.chosen_own_messages(scene);
        self.chosen_nodes();
        self.lost_messages();
        self.pills();
        self.scissors();
        self.wrong_nodes();
    }

    /// A ring round the scene's own message that is selected or pointed at.
    fn chosen_own_messages(&self, scene: &Scene) {
        for message in scene.messages.iter().flatten() {
            if self.glance.selection == Some(Selection::Message(message.name))
                || self.glance.hover == Some(Thing::Message(message.id, message.name))
            {
                self.surface.disc(message.tip.x, message.tip.y, 12.0);
                self.surface.stroke(&self.palette.accent, 2.0);
            }
        }
    }

    pub(super) fn footer(&self) {
        let scene = &self.view.footer.scene;
        scene.paint_shapes(self.surface, self.palette, false, &self.view.words);
        scene.paint_shapes(self.surface, self.palette, true, &[]);
        self.seats(scene);
    }

    fn seats(&self, scene: &Scene) {
        for (now, name) in self.glance.now.nodes().iter().zip(self.glance.names()) {
            let Some(Some(seat)) = scene.seats.get(now.id.index()) else { continue };
            seat.paint(self.surface, self.palette, now, name, self.symbol(now.id));
        }
    }
}
