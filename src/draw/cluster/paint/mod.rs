//! Paints the cluster from back to front: links, hulls, messages, nodes, labels. Numerous shapes share one path and one
//! fill per colour.

mod figures;
mod messages;
mod network;
mod nodes;
mod ring;

use super::{ClusterView, layout};
use crate::draw::geometry::Point;
use crate::draw::{Glance, Palette, Surface, Thing};
use netsplit_scenario::Selection;
use netsplit_sim::NodeId;

impl ClusterView {
    /// Paints it.
    pub fn paint(&self, surface: &Surface, palette: &Palette, glance: &Glance) {
        surface.begin();
        surface.look_closer(self.zoom.times, self.zoom.corner);
        let painter = Painter { view: self, surface, palette, glance };
        painter.hulls();
        painter.links();
        painter.ring();
        painter.streams();
        painter.chosen_link();
        if !self.editing {
            painter.messages();
        }
        painter.marks();
        if self.radius >= layout::SMALL {
            painter.large_nodes();
        } else {
            painter.small_nodes();
        }
        if !self.editing {
            painter.lost_messages();
            painter.labels();
        }
    }
}

/// All that painting needs, in one hand.
struct Painter<'a> {
    view: &'a ClusterView,
    surface: &'a Surface,
    palette: &'a Palette,
    glance: &'a Glance<'a>,
}

impl Painter<'_> {
    fn at(&self, node: NodeId) -> Point {
        self.view.nodes.get(node.index()).map_or(Point::default(), |node_box| node_box.at)
    }
    fn is_outside(&self, node: NodeId) -> bool {
        self.view.outside.get(node.index()).copied().unwrap_or(false)
    }
    fn is_selected(&self, node: NodeId) -> bool {
        self.glance.selection == Some(Selection::Node(node))
    }
    fn is_hovered(&self, node: NodeId) -> bool {
        self.glance.hover == Some(Thing::Node(node))
    }
}
