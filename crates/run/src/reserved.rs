//! What a scenario says beyond its fields. [`Scenario`] cannot get another field, so such tables are kept among its
//! settings, under keys that protocols never see. Links carry them as they carry any setting.

use crate::model::Scenario;
use crate::tree::Tree;
use crate::{catalogue, names};
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::NodeId;
use netsplit_text::CollectMap;
use std::collections::BTreeMap;

/// The key of what the protocol tolerates.
pub(crate) const TOLERATES: &str = "tolerates";
/// The key of the sites. No setting has a dot in its name, and some are called `sites`.
pub(crate) const SITES: &str = "network.sites";
/// The key of the picture that the scenario opens on.
pub(crate) const PICTURE: &str = "view.picture";
/// The key of a drawing's annotations.
pub(crate) const DRAWING: &str = "view.drawing";
/// The key of the given start.
pub(crate) const START: &str = netsplit_protocols::start::START;
/// The keys of [`Scenario::config`] that are no settings.
pub(crate) const KEYS: &[&str] = &[TOLERATES, SITES, PICTURE, DRAWING, START];

impl Scenario {
    /// The settings that the protocol sees.
    pub fn settings(&self) -> BTreeMap<String, Tree> {
        let own = self.config.iter().filter(|(key, _)| !KEYS.contains(&key.as_str()));
        own.map(|(key, value)| (key.clone(), value.clone())).collect_map()
    }

    /// The picture that it opens on, if it names one that this release knows.
    pub fn picture(&self) -> Option<PictureKind> {
        match self.config.get(PICTURE) {
            Some(Tree::Text(name)) => PictureKind::named(name),
            _ => None,
        }
    }

    /// Keeps a table under a reserved key, or removes the key if the table is empty.
    pub(crate) fn reserve(&mut self, key: &str, table: Vec<(&'static str, Tree)>) {
        self.config.remove(key);
        if !table.is_empty() {
            let entries = table.into_iter().map(|(key, value)| (key.to_owned(), value));
            self.config.insert(key.to_owned(), Tree::Map(entries.collect_map()));
        }
    }

    /// Nodes as reserved tables hold them: by name, which stays the same when another part grows.
    pub(crate) fn named<'n>(&self, nodes: impl IntoIterator<Item = &'n NodeId>) -> Tree {
        let about = catalogue::about_with(&self.protocol, &self.config);
        let names = about.map(|about| names::names(about, self)).unwrap_or_default();
        Tree::List(nodes.into_iter().filter_map(|node| names.get(node.index())).cloned().map(Tree::Text).collect())
    }

    /// The nodes of such a list, without those that the scenario does not have. Nothing if it is no list of texts.
    pub(crate) fn nodes_in(&self, list: &Tree) -> Option<Vec<NodeId>> {
        let (Tree::List(items), about) = (list, catalogue::about_with(&self.protocol, &self.config)) else {
            return None;
        };
        let mut nodes = Vec::new();
        for item in items {
            let Tree::Text(name) = item else { return None };
            nodes.extend(about.and_then(|about| names::find(about, self, name)));
        }
        Some(nodes)
    }
}
