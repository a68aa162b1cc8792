//! Tells the layer of a note's subject where the nodes and the messages are.

use super::ClusterView;
use super::cards::Form;
use super::typeset;
use crate::geometry::{Point, Rect, point};
use crate::message_lane::Lane;
use crate::subject::{Backdrop, Way};
use crate::{Glance, Palette, Surface};
use netsplit_sim::{EventId, NodeId};
use netsplit_teaching::lesson::subject::Message;

/// Among more nodes than this, a label may cover some. They are dots then.
const MOST_NODES: usize = 200;

impl Backdrop for ClusterView {
    fn size(&self) -> Point {
        self.size
    }
    fn paint(&self, surface: &Surface, palette: &Palette, glance: &Glance) {
        self.paint_picture(surface, palette, glance);
    }
    fn nodes(&self) -> Vec<Rect> {
        self.ids().filter(|_| self.nodes.len() <= MOST_NODES).filter_map(|node| self.rect(node)).collect()
    }
    fn way(&self, message: &Message, _: &Glance) -> Option<Way> {
        let own = self.scene.iter().flat_map(|scene| &scene.ways).find(|(id, _)| *id == message.id);
        if let Some((_, lane)) = own {
            return Some(Way::Timed(*lane));
        }
        let (from, to) = (message.row.name.from, message.row.name.to);
        Some(Way::Between(self.port(from, to)?, self.port(to, from)?))
    }
    fn place(&self, node: NodeId, event: Option<EventId>, _: &Glance) -> Option<Rect> {
        let own = self.scene.iter().flat_map(|scene| &scene.events).find(|(id, _)| Some(*id) == event);
        if let Some((_, rect)) = own {
            return Some(*rect);
        }
        let rect = self.rect(node)?;
        // The box of a person has its bubble, too.
        let is_person = self.scene.is_none() && self.form(node) == Some(Form::Person);
        let symbol = self.texts.get(node.index()).map(|text| point(text.symbol_width, typeset::SYMBOL));
        Some(symbol.filter(|_| is_person).map_or(rect, |size| Rect::from_corner(rect.corner(), size)))
    }
    fn barrier(&self, lane: Lane) -> Option<f64> {
        self.break_on(lane).filter(|_| !self.partition.is_empty())
    }
}
