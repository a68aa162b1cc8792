//! Shows the protocol's own picture, or the logs, in place of the cards.

use super::ClusterView;
use super::cards::NodeData;
use crate::Glance;
use crate::metrics::Font;
use crate::scene::{LogsView, Past, Scene, Setting};
use netsplit_analysis::picture::{Logs, of_kind};
use netsplit_protocols::picture::PictureKind;

impl ClusterView {
    /// Chooses between the cards and the protocol's own picture. Lay it out again if this returns true.
    pub fn show(&mut self, kind: PictureKind) -> bool {
        let is_own = !matches!(kind, PictureKind::Cards | PictureKind::Diagram);
        let changes = is_own != self.scene.is_some() || (is_own && kind != self.kind);
        self.kind = kind;
        if changes {
            (self.scene, self.read) = (is_own.then(Scene::default), None);
            // What the cards have placed between them does not fit a scene.
            (self.areas, self.arrows_caption, self.sides) = Default::default();
        }
        changes
    }

    /// Lays the picture out at the cursor. The cards must have been read.
    pub(super) fn read_scene(&mut self, glance: &Glance) {
        let told = glance.now.subject().into_iter().flat_map(|subject| subject.messages());
        self.history.keep_messages(told.map(|it| it.id).collect());
        let mut picture = of_kind(glance.session, self.kind, &mut self.history);
        let mut logs = picture
            .is_none()
            .then(|| Logs::of(glance.session, glance.names(), &mut self.cards.before_crashes))
            .flatten();
        let own_caption =
            picture.as_mut().map(|it| &mut it.caption).or(logs.as_mut().and_then(|it| it.caption.as_mut()));
        if let (Some(own), Some(caption)) = (own_caption, &glance.now.caption) {
            own.clone_from(caption);
        }
        let setting = Setting { past: Past::of(picture.as_ref(), glance), ..self.setting(glance) };
        let scene = match &logs {
            Some(logs) => Scene::of_logs(&LogsView { logs, direction: &self.direction }, self.room().size, &setting),
            None => Scene::of(picture.as_ref(), self.size, &setting),
        };
        self.scene = Some(scene);
    }

    pub(super) fn setting<'a>(&'a self, glance: &'a Glance) -> Setting<'a> {
        let summary = |node: usize| Some(&self.cards.nodes.get(node)?.summary()?.row);
        Setting {
            names: glance.names(),
            hidden: self.ids().filter(|node| !self.is_shown(*node)).collect(),
            tags: &glance.now.wrong,
            nodes: glance.now.nodes(),
            summaries: (0..self.nodes.len()).map(summary).collect(),
            requests: self.cards.nodes.iter().map(NodeData::request).collect(),
            partition: &self.groups,
            planned: &self.planned,
            selected: self.selected,
            picked: &self.picked,
            subject: glance.now.subject(),
            direction: &self.direction,
            symbols: &self.symbols,
            lang: glance.lang,
            caption: (!self.direction.has_caption()).then_some(if glance.now.is_told {
                Font::Text
            } else {
                Font::Caption
            }),
            past: Past::default(),
            has_inboxes: self.inboxes.is_some(),
            is_of_problem: self.direction.is_of_problem(),
            is_of_lesson: self.lesson.is_some(),
        }
    }
}
