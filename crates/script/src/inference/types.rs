//! The inferred type of an expression: all that its value may be in any run.

use crate::parameter::Kinds;
use std::sync::Arc;

/// What is nested deeper than this is unknown.
const DEEPEST: u32 = 6;

/// Where a value can stand in a list or map.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Slot {
    /// Anywhere in a list.
    Item,
    /// At this index of a list that is written out, such as `[term, me]`.
    Index(usize),
    /// As a computed key of a map, or a member of a set.
    Key,
    /// Under a computed key.
    Value,
    /// Under a key that is written out.
    Field(Arc<str>),
}

/// A value that a client has sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Argument {
    /// The number of the parameter, among those that are inferred.
    pub parameter: usize,
    /// Whether it is an item of what was sent.
    pub is_item: bool,
}

/// The default is a number, a text or anything else without parts.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Type {
    /// It may be a node of these kinds.
    pub nodes: Kinds,
    /// It may be the `text` of a node.
    pub is_name: bool,
    /// It may be anything.
    pub is_unknown: bool,
    pub arguments: Vec<Argument>,
    pub parts: Vec<(Slot, Type)>,
}

impl Type {
    pub fn unknown() -> Type {
        Type { is_unknown: true, ..Type::default() }
    }
    pub fn node(nodes: Kinds) -> Type {
        Type { nodes, ..Type::default() }
    }
    pub fn list(item: &Type) -> Type {
        let mut list = Type::default();
        list.put(Slot::Item, item);
        list
    }
    pub fn as_text(&self) -> Type {
        Type { is_name: self.nodes != 0 || self.is_name, arguments: self.arguments.clone(), ..Type::default() }
    }
    pub fn size(&self) -> usize {
        1 + self.arguments.len() + self.parts.iter().map(|(_, part)| part.size()).sum::<usize>()
    }
    pub fn has(&self, slot: &Slot) -> bool {
        self.parts.iter().any(|(known, _)| known == slot)
    }
    pub fn is_list(&self) -> bool {
        self.parts.iter().any(|(slot, _)| matches!(slot, Slot::Item | Slot::Index(_)))
    }

    /// Adds all that another may be.
    pub fn join(&mut self, other: &Type) {
        self.join_within(other, DEEPEST);
    }
    /// Adds what may stand in a slot.
    pub fn put(&mut self, slot: Slot, part: &Type) {
        self.part_mut(slot).join_within(part, DEEPEST - 1);
    }

    fn join_within(&mut self, other: &Type, depth: u32) {
        self.nodes |= other.nodes;
        self.is_name |= other.is_name;
        self.is_unknown |= other.is_unknown;
        for argument in &other.arguments {
            if !self.arguments.contains(argument) {
                self.arguments.push(*argument);
            }
        }
        for (slot, part) in &other.parts {
            match depth {
                0 => self.is_unknown = true,
                _ => self.part_mut(slot.clone()).join_within(part, depth - 1),
            }
        }
    }

    fn part_mut(&mut self, slot: Slot) -> &mut Type {
        let at = self.parts.iter().position(|(known, _)| *known == slot).unwrap_or(self.parts.len());
        if at == self.parts.len() {
            self.parts.push((slot, Type::default()));
        }
        &mut self.parts[at].1
    }

    /// The items of a list, or the keys of a map.
    pub fn items(&self) -> Type {
        self.select(&|slot| matches!(slot, Slot::Item | Slot::Index(_) | Slot::Key))
    }
    /// What stands at an index, at a field, or at any key for [`Slot::Value`].
    pub fn at(&self, key: &Slot) -> Type {
        self.select(&|slot| match (slot, key) {
            (Slot::Key, _) => false,
            (Slot::Value, _) | (_, Slot::Value) | (Slot::Item, Slot::Index(_)) => true,
            _ => slot == key,
        })
    }

    fn select(&self, is_wanted: &dyn Fn(&Slot) -> bool) -> Type {
        let mut found = Type { is_unknown: self.is_unknown, ..Type::default() };
        if is_wanted(&Slot::Item) {
            let lists = self.arguments.iter().filter(|it| !it.is_item);
            found.arguments.extend(lists.map(|it| Argument { is_item: true, ..*it }));
        }
        for (_, part) in self.parts.iter().filter(|(slot, _)| is_wanted(slot)) {
            found.join(part);
        }
        found
    }

    /// The same after the items of a list may have moved.
    pub fn shifted(mut self) -> Type {
        for (slot, part) in std::mem::take(&mut self.parts) {
            self.put(if matches!(slot, Slot::Index(_)) { Slot::Item } else { slot }, &part);
        }
        self
    }
}
