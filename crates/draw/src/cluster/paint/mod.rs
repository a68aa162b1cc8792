//! Paints the cluster from back to front: grounds, links, messages, nodes, pills. Numerous shapes share one path and one
//! fill per colour.

mod arrows;
mod cards;
mod discs;
mod figures;
mod messages;
mod network;
mod outlines;
mod scene;
mod sides;
mod sites;

use super::captions::{Caption, PADDING};
use super::{ClusterView, Detail, Lane};
use crate::geometry::{Point, Rect, point};
use crate::palette::{Ink, Palette};
use crate::surface::Surface;
use crate::{Glance, Thing, gaps, signs};
use netsplit_analysis::picture::Symbol;
use netsplit_run::Selection;
use netsplit_sim::NodeId;

impl ClusterView {
    /// Paints it.
    pub fn paint(&self, surface: &Surface, palette: &Palette, glance: &Glance) {
        surface.begin();
        surface.look_closer(self.zoom.times * self.scale(), self.zoom.corner.times(self.scale()));
        self.paint_picture(surface, palette, glance);
        self.subject.paint(surface, palette, glance);
    }

    /// Paints all but the subject of a note.
    pub(super) fn paint_picture(&self, surface: &Surface, palette: &Palette, glance: &Glance) {
        let painter = Painter { view: self, surface, palette, glance };
        if let Some(scene) = &self.scene {
            return painter.scene(scene);
        }
        painter.grounds();
        painter.areas();
        painter.links();
        painter.arrows();
        painter.streams();
        painter.chosen_link();
        painter.marks();
        if !self.editing {
            painter.messages();
        }
        match self.detail {
            Detail::Cards(_) | Detail::Lines => painter.cards(),
            Detail::Discs => painter.discs(),
        }
        painter.footer();
        painter.side_captions();
        painter.area_captions();
        painter.site_tags();
        painter.chosen_nodes();
        painter.tabs();
        if !self.editing {
            painter.lost_messages();
            painter.pills();
            painter.scissors();
        }
        painter.wrong_nodes();
    }

    /// Begins a path round a node, `apart` pixels from its edge.
    pub fn outline(&self, surface: &Surface, node: NodeId, apart: f64) {
        let Some(rect) = self.rect(node).map(|rect| rect.grown(apart)) else { return surface.begin_path() };
        let is_disc = self.scene.is_some() || self.detail == Detail::Discs || !self.is_shown(node);
        // A close circle would run through a client's name.
        let is_disc = is_disc && (apart >= 3.0 || self.symbols.get(node.index()) != Some(&Symbol::Person));
        surface.round_rect(rect, if is_disc { rect.size.x } else { cards::CORNER + apart });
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
    fn rect(&self, node: NodeId) -> Rect {
        self.view.rect(node).unwrap_or_default()
    }
    /// Adds a lane to the path.
    fn add_lane(&self, lane: Lane) {
        gaps::add_curve(self.surface, [lane.start, lane.control, lane.end], &self.view.words);
    }
    /// A liar's mask. `ground` is the colour of its eyes.
    fn mask(&self, at: Point, size: f64, ink: &Ink, ground: &Ink) {
        self.surface.begin_path();
        signs::mask(self.surface, at, size);
        self.surface.fill(ink);
        self.surface.begin_path();
        signs::eyes(self.surface, at, size);
        self.surface.fill(ground);
    }
    fn caption(&self, caption: &Caption) {
        caption.phrase.paint(self.surface, self.palette, caption.rect.at(0.0, 0.5).plus(point(PADDING, 0.0)), 0.0);
    }
    fn symbol(&self, node: NodeId) -> Symbol {
        self.view.symbols.get(node.index()).copied().unwrap_or_default()
    }
    fn is_selected(&self, node: NodeId) -> bool {
        self.glance.selection == Some(Selection::Node(node))
    }
    fn is_hovered(&self, node: NodeId) -> bool {
        self.glance.hover == Some(Thing::Node(node))
    }
}
