//! Tells the layer of a note's subject where the nodes and the messages are.

use super::ClusterView;
use super::cards::Form;
use super::typeset;
use crate::geometry::{Point, Rect, point};
use crate::message_label::{self, Wording};
use crate::message_lane::Lane;
use crate::phrase::{Phrase, Typesetter};
use crate::scene::mark_pending;
use crate::subject::{Backdrop, Way};
use crate::{Glance, Palette, Surface};
use netsplit_analysis::picture::log_message;
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::card::{Item, Value, words};
use netsplit_sim::{EventId, NodeId};
use netsplit_teaching::lesson::subject::{Acts, Message, Said};

/// Among more nodes than this, a label may cover some. They are dots then.
const MOST_NODES: usize = 200;

impl Backdrop for ClusterView {
    fn canvas_size(&self) -> Point {
        self.size
    }
    fn paint(&self, surface: &Surface, palette: &Palette, glance: &Glance) {
        self.paint_picture(surface, palette, glance);
    }
    fn nodes(&self) -> Vec<Rect> {
        let nodes = self.ids().filter(|_| self.nodes.len() <= MOST_NODES).filter_map(|node| self.solid_part(node));
        nodes.chain(self.scene.iter().flat_map(|scene| scene.marks.iter().copied())).collect()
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
    fn words(&self, message: &Message, glance: &Glance) -> Option<Phrase> {
        if let Some((_, own)) = self.scene.iter().flat_map(|scene| &scene.wordings).find(|(id, _)| *id == message.id) {
            return Some(own.clone());
        }
        if let Some(said) = self.fitted_to_picture(message, glance) {
            let wording = Wording { is_long: true, has_figures: true };
            return Some(message_label::phrase(&said, message.row.tag, message.row.name.to, glance, wording));
        }
        let names_type = glance.now.step.as_ref().is_some_and(|it| it.mentions.has_type(message.row.tag.name));
        let (name, mut items) = log_message(glance.session, message.id, names_type)?;
        glance.now.direction().trim(&mut items);
        items.insert(0, name);
        Some(Typesetter { names: glance.names(), lang: glance.lang }.phrase(&items, None))
    }
    fn spared(&self) -> &[Rect] {
        self.scene.as_ref().map_or(&[], |scene| &scene.spared)
    }
    fn pending(&self) -> &[Value] {
        self.scene.as_ref().map_or(&[], |scene| &scene.pending)
    }
    fn barrier(&self, lane: Lane) -> Option<f64> {
        self.break_on(lane).filter(|_| !self.partition.is_empty())
    }
}

impl ClusterView {
    /// The box that hides an arrow. Beside the disc above a large figure, there is nothing that could.
    fn solid_part(&self, node: NodeId) -> Option<Rect> {
        let rect = self.rect(node)?;
        let is_large = self.cards.nodes.get(node.index()).is_some_and(|data| data.is_large);
        if self.scene.is_some() || !is_large || self.form(node) != Some(Form::Figure) {
            return Some(rect);
        }
        let width = self.texts.get(node.index())?.symbol_width;
        Some(Rect { size: point(width, rect.size.y), ..rect })
    }

    /// What a message says, if the picture needs that in another form.
    fn fitted_to_picture(&self, message: &Message, glance: &Glance) -> Option<Said> {
        let mut said = glance.now.subject()?.acts.iter().find_map(|acts| match &acts.what {
            Acts::Messages(messages, said) if messages.contains(message) => Some(said.clone()),
            _ => None,
        })?;
        let items = &mut said.content.items;
        // On a ruler, colours are kept for tokens and results.
        if self.kind == PictureKind::Ruler
            && let Some(Item::Value(value)) = items.first_mut()
            && value.key.is_none()
        {
            *value = value.clone().neutral();
            glance.now.direction().trim(items);
            return Some(said);
        }
        // In a pipeline, the nodes that a message names can be read at its sender.
        let names_node = |item: &Item| item.parts().iter().any(|part| matches!(part, Item::Node(_)));
        if self.kind == PictureKind::Pipeline && !glance.now.direction().shows_figures() && items.iter().any(names_node)
        {
            items.retain(|item| !names_node(item));
            glance.now.direction().trim(items);
            mark_pending(items, self.pending());
            return Some(said);
        }
        // Where the arrows are about one node, so is a message that has an entry for each.
        let about = self.arrows.as_ref()?.caption.iter().find(|item| matches!(item, Item::Node(_)))?;
        if items.is_empty() || !items.iter().all(|item| matches!(item.parts(), [Item::Node(_), _, ..])) {
            return None;
        }
        items.retain(|item| item.parts().first() == Some(about));
        if items.is_empty() {
            items.push(Item::group([Item::note(words("without", "不含")), about.clone()]));
        }
        Some(said)
    }
}
