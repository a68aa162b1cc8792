//! The client workload of a hunt's run. Many bugs need a skewed load: many reads and few writes, the same few values
//! repeatedly, or a series of membership changes.
//!
//! So that a compare-and-set can succeed, its `expect` is usually the latest `value` that was sent for its `key`.

use super::Attack;
use crate::sweep;
use crate::sweep::Draw;
use netsplit_protocols::About;
use netsplit_run::Tree;
use netsplit_sim::{Intervention, NodeId, Span, Time};
use netsplit_text::CollectMap;
use std::collections::BTreeMap;

/// A load.
#[derive(Clone, Debug, Default)]
pub struct ClientLoad {
    /// The operations, with their gaps. Those that stand here several times are asked more often.
    ops: Vec<Tree>,
    /// How many different keys there are; 0 for as many as earlier loads of the run had.
    pub keys: u64,
    /// Whether values come from a few, or each is another.
    pub few_values: bool,
    pub asked: Asked,
}

/// Where requests begin.
#[derive(Clone, Copy, Debug, Default)]
pub enum Asked {
    #[default]
    Anywhere,
    Clients,
    Leaders,
}

/// Most loads use the first few of these.
const KEYS: [&str; 4] = ["k0", sweep::ANOTHER_KEY, "k1", "k2"];
/// Others have so many keys, so that stores grow and divide their data.
const MANY_KEYS: u64 = 32;

impl ClientLoad {
    /// A load of some requests, with or without changes of the cluster.
    pub fn draw(draw: &mut Draw, about: &About, requests: Vec<Tree>, changes: bool) -> ClientLoad {
        let mut ops = Vec::new();
        for op in requests {
            ops.extend(std::iter::repeat_n(op, [1, 1, 2, 8][draw.0.below(4) as usize]));
        }
        if changes || ops.is_empty() {
            ops.extend((0..=ops.len() >> draw.0.below(3)).filter_map(|_| draw.change(about)));
        }
        ClientLoad {
            ops,
            keys: [1, 1, 2, 4, MANY_KEYS][draw.0.below(5) as usize],
            few_values: draw.one_in(4),
            asked: if changes && draw.one_in(2) {
                Asked::Anywhere
            } else {
                [Asked::Anywhere, Asked::Clients, Asked::Leaders][draw.0.below(3) as usize]
            },
        }
    }
}

impl Attack {
    /// When the load has its next request.
    pub(super) fn next_request(&mut self) -> Time {
        let Some(pace) = self.phase.pace else { return Time::NEVER };
        self.now() + Span(1 + self.draw.0.below(2 * pace.0))
    }

    /// A request of the load.
    pub(super) fn request(&mut self) -> Option<Intervention<Tree>> {
        let node = match self.phase.client_load.asked {
            Asked::Clients if !self.draw.one_in(8) => self.draw.0.pick(&self.clients).copied(),
            Asked::Leaders if !self.draw.one_in(8) => {
                self.leader().or_else(|| self.draw.0.pick(&self.clients).copied())
            }
            _ => None,
        };
        let node = node.unwrap_or_else(|| self.anybody());
        self.ask(node)
    }

    /// A request that begins at this node.
    pub(super) fn ask(&mut self, node: NodeId) -> Option<Intervention<Tree>> {
        let op = self.operation()?;
        self.requests_left = self.requests_left.saturating_sub(1);
        Some(Intervention::Invoke(node.into(), self.completed(op)))
    }

    /// An operation of the load, with its gaps.
    pub(super) fn operation(&mut self) -> Option<Tree> {
        self.draw.0.pick(&self.phase.client_load.ops).cloned().or_else(|| match &self.exam_load {
            Some(load) => self.draw.0.pick(&load.names()).cloned(),
            None => self.draw.op(self.about),
        })
    }

    /// An operation with each of its gaps filled in by itself: a compare-and-set expects another value than it writes.
    pub(super) fn filled_in(&mut self, op: Tree) -> Tree {
        match op {
            Tree::Text(text) => {
                self.values += 1;
                let few = self.phase.client_load.few_values.then(|| self.draw.0.below(3));
                let value = few.filter(|_| self.repeats_values).unwrap_or(self.values);
                if text.contains("{n}") {
                    self.last_value = value;
                }
                let keys = self.phase.client_load.keys;
                self.keys = self.keys.max(keys);
                let key = self.draw.0.below(if keys == 0 { self.keys } else { keys }) as usize;
                let key = KEYS.get(key).map_or_else(|| format!("k{}", key + KEYS.len()), |key| (*key).to_owned());
                let node = if self.draw.one_in(8) { self.anybody() } else { self.server() };
                let node = &self.session.names()[node.index()];
                Tree::Text(text.replace("{k}", &key).replace("{n}", &value.to_string()).replace("{node}", node))
            }
            Tree::List(gaps) => {
                let mut items = Vec::new();
                for gap in gaps {
                    let item = self.filled_in(gap.clone());
                    // Nobody names a node twice, but a list that is written out stays as it is.
                    if item == gap || !items.contains(&item) {
                        items.push(item);
                    }
                }
                Tree::List(items)
            }
            Tree::Map(fields) => {
                let mut fields = fields.into_iter().map(|(name, it)| (name, self.filled_in(it))).collect_map();
                if !self.repeats_values && self.exam_load.is_none() {
                    self.expect_written(&mut fields);
                }
                Tree::Map(fields)
            }
            other => other,
        }
    }

    /// Lets most compare-and-sets expect the latest value of their key. Where values never repeat, none would succeed otherwise.
    fn expect_written(&mut self, fields: &mut BTreeMap<String, Tree>) {
        let Some(value) = fields.get("value").cloned() else { return };
        let key = fields.get("key").cloned();
        let place = self.written.iter().position(|(other, _)| *other == key);
        let is_listed = self.about.ops.iter().any(|op| self.arguments.listed(op.name, "expect").is_some());
        if !is_listed && let Some(expected) = fields.get_mut("expect") {
            match place {
                Some(place) if !self.draw.one_in(4) => *expected = self.written[place].1.clone(),
                _ => return,
            }
        }
        match place {
            Some(place) => self.written[place].1 = value,
            None => self.written.push((key, value)),
        }
    }
}
