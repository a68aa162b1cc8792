//! The smallest parts in which two values differ.

use super::TreeStep;
use super::value::{Printer, is_empty, is_word, named_parts, part_at, path_text, size, variant};
use netsplit_sim::{Bilingual, told};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// A list of so many plain items is told whole.
const SHORT_LIST: usize = 4;
/// A record with so many parts is told whole if several of them change.
const SMALL_RECORD: usize = 10;

/// A variable, or a part of one, with its old and its new value. Null also stands for a part that is not there.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Change {
    /// The variable's name, and the way from there.
    pub path: Vec<TreeStep>,
    /// The value before.
    pub old: Value,
    /// The value after.
    pub new: Value,
    /// Whether `old` and `new` are only the items that a list has lost and gained.
    pub is_items: bool,
}

impl Change {
    /// Its path as text: `pending[0].job`.
    pub fn place(&self) -> String {
        path_text(&self.path)
    }

    pub(super) fn variable(&self) -> &str {
        if let Some(TreeStep::Key(name)) = self.path.first() { name } else { "" }
    }

    /// Whether it says anything about a path.
    pub(super) fn overlaps(&self, path: &[TreeStep]) -> bool {
        path.starts_with(&self.path) || self.path.starts_with(path)
    }

    /// Whether it changes anything at a path.
    pub(super) fn touches(&self, path: &[TreeStep]) -> bool {
        match path.strip_prefix(&self.path[..]) {
            Some(rest) => self.is_items || part_at(&self.old, rest) != part_at(&self.new, rest),
            None => self.path.starts_with(path),
        }
    }

    /// Whether one case takes the place of another, as a role does.
    pub(super) fn is_other_case(&self) -> bool {
        let cases = variant(&self.old).zip(variant(&self.new));
        cases.is_some_and(|((name, old), (_, new))| is_word(name) && (old.is_object() || new.is_object()))
    }

    /// Whether its path has only words and numbers.
    pub(super) fn has_plain_path(&self) -> bool {
        self.path.iter().all(|step| !matches!(step, TreeStep::Key(name) if !is_word(name)))
    }

    /// Whether nothing is left of a value.
    pub(super) fn is_loss(&self) -> bool {
        is_empty(&self.new) && !is_empty(&self.old)
    }

    /// `term 1 → 2`, or `term = 2` without an old value.
    pub(super) fn text(&self, printer: Printer) -> Bilingual {
        let place = self.place();
        let old = printer.value(&self.old);
        let new = printer.value(&self.new);
        if !self.is_items && self.old.is_null() {
            told!("{place} = {new}", "{place} = {new}")
        } else if !self.is_items {
            told!("{place} {old} → {new}", "{place} {old} → {new}")
        } else if is_empty(&self.old) {
            told!("{place} gains {new}", "{place} 增加 {new}")
        } else if is_empty(&self.new) {
            told!("{place} loses {old}", "{place} 失去 {old}")
        } else {
            told!("{place} loses {old} and gains {new}", "{place} 失去 {old}，增加 {new}")
        }
    }
}

/// What differs between two values at a path.
pub fn changes(path: &[TreeStep], old: &Value, new: &Value) -> Vec<Change> {
    if old == new {
        return Vec::new();
    }
    let is_other_case = variant(old).zip(variant(new)).is_some_and(|(old, new)| old.0 != new.0);
    let is_fresh_variable = path.len() == 1 && old.is_null() && size(new) > SHORT_LIST;
    if new.is_object() && (old.is_object() || is_fresh_variable) && !is_other_case {
        let found = of_parts(path, old, new);
        // One line says more than several if a table is emptied, or a small record is replaced.
        let is_replaced = is_empty(new) || path.len() > 1 && size(old).max(size(new)) <= SMALL_RECORD;
        if found.len() < 2 || !is_replaced {
            return found;
        }
    }
    if let (Value::Array(before), Value::Array(after)) = (old, new) {
        let is_plain = before.iter().chain(after).all(|item| size(item) == 1);
        let pairs = before.iter().zip(after);
        let replaced = pairs.filter(|(old, new)| old != new).count();
        let is_in_place = if before.len() == after.len() { replaced <= 1 } else { replaced == 0 && !is_plain };
        if !is_plain || before.len().max(after.len()) > SHORT_LIST {
            let lost = without(before, after);
            let gained = without(after, before);
            let has_shifted = lost.len().min(gained.len()) < replaced || is_plain;
            if is_in_place || !has_shifted || lost.len() + gained.len() == 0 {
                return of_parts(path, old, new);
            }
            return vec![Change { path: path.to_vec(), old: lost.into(), new: gained.into(), is_items: true }];
        }
    }
    vec![Change { path: path.to_vec(), old: old.clone(), new: new.clone(), is_items: false }]
}

fn of_parts(path: &[TreeStep], old: &Value, new: &Value) -> Vec<Change> {
    let mut pairs = BTreeMap::new();
    for (step, part) in named_parts(old) {
        pairs.insert(step, [Some(part), None]);
    }
    for (step, part) in named_parts(new) {
        pairs.entry(step).or_default()[1] = Some(part);
    }
    let mut found = Vec::new();
    for (step, pair) in pairs.into_iter().filter(|(_, [old, new])| old != new) {
        let path = [path, &[step]].concat();
        match pair.map(|part| part.unwrap_or(&Value::Null)) {
            // A table has gained or lost a key that holds none.
            [Value::Null, Value::Null] => {
                found.push(Change { path, old: Value::Null, new: Value::Null, is_items: false })
            }
            [old, new] => found.extend(changes(&path, old, new)),
        }
    }
    found
}

/// The items that are left when each of `others` has taken away one that is equal.
fn without(items: &[Value], others: &[Value]) -> Vec<Value> {
    let shared = items.iter().zip(others).take_while(|(item, other)| item == other).count();
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for other in &others[shared..] {
        *counts.entry(other.to_string()).or_default() += 1;
    }
    let mut left = Vec::new();
    for item in &items[shared..] {
        match counts.get_mut(&item.to_string()) {
            Some(count @ 1..) => *count -= 1,
            _ => left.push(item.clone()),
        }
    }
    left
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn told(old: Value, new: Value) -> Vec<String> {
        changes(&[TreeStep::Key("x".to_owned())], &old, &new).iter().map(|it| it.text(Printer::new(&[])).en).collect()
    }

    #[test]
    fn a_change_is_the_smallest_part() {
        assert_eq!(told(json!([{"id": 1, "job": 1}]), json!([{"id": 1, "job": 2}])), ["x[0].job 1 → 2"]);
        assert_eq!(told(json!({"7": 1}), json!({"7": 1, "a b": 2})), ["x[\"a b\"] = 2"]);
        assert_eq!(told(json!({}), json!({"n1": null})), ["x.n1 = none"]);
        assert_eq!(told(json!([1]), json!([1, 2])), ["x [1] → [1, 2]"]);
        assert_eq!(told(json!({"a": 1, "b": 2}), json!({})), ["x {a: 1, b: 2} → {}"]);
        assert_eq!(
            told(json!({"a": {"b": 1, "c": 1}}), json!({"a": {"b": 2, "c": 2}})),
            ["x.a {b: 1, c: 1} → {b: 2, c: 2}"]
        );
    }

    #[test]
    fn items_that_only_shift_have_not_changed() {
        assert_eq!(told(json!([1, 2, 3, 4, 5]), json!([2, 3, 4, 5, 5])), ["x loses [1] and gains [5]"]);
        assert_eq!(told(json!([{"id": 1}, {"id": 2}]), json!([{"id": 2}])), ["x loses [{id: 1}]"]);
    }
}
