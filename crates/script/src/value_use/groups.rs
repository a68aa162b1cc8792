//! Makes groups, and unites them.

use super::{Analysis, Group, Item, Name, Part, Use};
use crate::read::DURABLE;
use crate::value::Value;
use std::collections::BTreeMap;

impl Analysis<'_> {
    pub(super) fn add(&mut self, group: Group) -> usize {
        self.state.groups.push(group);
        self.state.groups.len() - 1
    }
    pub(super) fn fresh(&mut self) -> usize {
        self.add(Group::default())
    }
    pub(super) fn computed(&mut self) -> usize {
        self.add(Group { how: Use::Computation, ..Group::default() })
    }
    pub(super) fn node(&mut self) -> usize {
        self.add(Group { is_node: true, ..Group::default() })
    }
    pub(super) fn truth(&mut self) -> usize {
        self.add(Group { constants: [false, true].map(Value::Bool).into(), ..Group::default() })
    }
    pub(super) fn list_of(&mut self, item: usize) -> usize {
        let of = self.add(Group { is_list: true, ..Group::default() });
        self.state.items.push(Item { of, item, sees_order: false });
        of
    }
    pub(super) fn named(&mut self, name: Name) -> usize {
        let fresh = self.fresh();
        *self.state.named.entry(name).or_insert(fresh)
    }

    pub(super) fn root(&self, mut group: usize) -> usize {
        while let Some(next) = self.state.groups[group].joined {
            group = next;
        }
        group
    }
    pub(super) fn group(&mut self, group: usize) -> &mut Group {
        let root = self.root(group);
        &mut self.state.groups[root]
    }

    pub(super) fn unite(&mut self, one: usize, other: usize) -> usize {
        // The older group stays the root, which keeps the ways to the roots short.
        let (root, younger) = (self.root(one).min(self.root(other)), self.root(one).max(self.root(other)));
        if root != younger {
            let joined = Group { joined: Some(root), ..Group::default() };
            let other = std::mem::replace(&mut self.state.groups[younger], joined);
            let group = &mut self.state.groups[root];
            group.how = group.how.max(other.how);
            group.how_within = group.how_within.max(other.how_within);
            group.constants.extend(other.constants);
            group.has_many_listed |= other.has_many_listed;
            group.is_node |= other.is_node;
            group.is_list |= other.is_list;
            group.is_map |= other.is_map;
            group.is_added |= other.is_added;
            group.has_any_key |= other.has_any_key;
            self.state.has_changed = true;
        }
        root
    }

    pub(super) fn uses(&mut self, group: usize, how: Use) {
        self.state.has_changed |= how > self.group(group).how;
        self.group(group).how = how.max(self.group(group).how);
    }
    /// The same for a value with all that is in it.
    pub(super) fn uses_whole(&mut self, group: usize, how: Use) {
        self.uses(group, how);
        self.state.has_changed |= how > self.group(group).how_within;
        self.group(group).how_within = how.max(self.group(group).how_within);
    }

    pub(super) fn part(&mut self, of: usize, key: usize, literal: Option<Value>) -> usize {
        let value = self.fresh();
        self.uses(of, Use::Parts);
        self.state.parts.push(Part { of, key, literal, value });
        value
    }
    pub(super) fn nth(&mut self, list: usize, place: usize) -> usize {
        let key = self.fresh();
        self.part(list, key, Some(Value::Number(place as i64)))
    }
    pub(super) fn item(&mut self, of: usize, sees_order: bool) -> usize {
        let item = self.fresh();
        self.uses(of, Use::Parts);
        self.state.items.push(Item { of, item, sees_order });
        item
    }

    /// Unites what stands at the same place of a list or map, until nothing changes.
    pub(super) fn solve(&mut self) {
        let (parts, items) = (std::mem::take(&mut self.state.parts), std::mem::take(&mut self.state.items));
        let unused: Vec<usize> = items.iter().map(|_| self.fresh()).collect();
        while std::mem::take(&mut self.state.has_changed) {
            let (mut keys, mut values) = (BTreeMap::new(), BTreeMap::new());
            let mut all = parts.clone();
            for (Item { of, item, sees_order }, unused) in items.iter().copied().zip(unused.iter().copied()) {
                if self.group(of).may_be_map() {
                    all.push(Part { of, key: item, literal: None, value: unused });
                    self.uses_whole(item, if sees_order { Use::Order } else { Use::Equality });
                }
                if self.group(of).is_list {
                    all.push(Part { of, key: unused, literal: None, value: item });
                }
            }
            for part in &all {
                self.place(part.clone(), &mut keys, &mut values);
            }
            // Once all is known: what is taken apart, and is not made by the script, may have anything in it.
            for Part { of, .. } in if self.state.has_changed { Vec::new() } else { all } {
                let Group { is_node, is_list, is_map, .. } = *self.group(of);
                if !(is_node || is_list || is_map) {
                    self.uses_whole(of, Use::Computation);
                }
            }
        }
    }

    /// `keys` has the group of each map's keys, and `values` that of each field, or of all fields.
    fn place(
        &mut self,
        Part { of, key, literal, value }: Part,
        keys: &mut BTreeMap<usize, usize>,
        values: &mut BTreeMap<(usize, Option<Value>), usize>,
    ) {
        let of = self.root(of);
        let &Group { is_node, is_list, is_map, is_added, has_any_key, mut how_within, ref constants, .. } =
            &self.state.groups[of];
        // Beside a text, `+` makes a text of anything.
        if is_added && constants.iter().any(|it| matches!(it, Value::Text(_))) {
            how_within = Use::Computation;
        }
        let has_own_place = match &literal {
            Some(Value::Number(place)) => *place >= 0 && !(is_list && is_added),
            other => other.is_some(),
        };
        if !has_own_place && !has_any_key {
            self.group(of).has_any_key = true;
            self.state.has_changed = true;
        }
        match &literal {
            Some(Value::Text(name)) if is_node => {
                let name = name.strip_prefix(DURABLE).unwrap_or(name);
                let design = self.design;
                if let Some(known) = design.disk.names.iter().chain(design.memory.names).find(|it| **it == name) {
                    let variable = self.named(Name::Variable(known));
                    self.unite(variable, value);
                }
            }
            // It could be any variable of the node.
            None if is_node && !is_list && !is_map => self.state.gave_up = true,
            _ => {}
        }
        let field = literal.filter(|_| has_own_place && !has_any_key);
        if self.group(of).may_be_map() && field.is_none() {
            self.unite(*keys.entry(of).or_insert(key), key);
        }
        self.unite(*values.entry((of, field)).or_insert(value), value);
        if is_list {
            self.uses(key, Use::Computation);
        }
        self.uses_whole(key, how_within);
        self.uses_whole(value, how_within);
    }
}
