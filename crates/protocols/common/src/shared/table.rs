//! A copy-on-write map with an incremental digest: hashing it takes constant time.

use super::kv::Text;
use netsplit_sim::digest::digest;
use netsplit_sim::ordered::Map;
use serde::{Serialize, Serializer};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// Values by key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Table<V> {
    rows: Arc<Map<Text, V>>,
    /// The digests of all rows, XORed together.
    digest: u64,
}

impl<V> Default for Table<V> {
    fn default() -> Self {
        Table { rows: Arc::default(), digest: 0 }
    }
}

impl<V> Table<V> {
    /// The value of a key.
    pub fn get(&self, key: &str) -> Option<&V> {
        self.rows.get(key)
    }
    /// All keys with their values, in the order of keys.
    pub fn rows(&self) -> &Map<Text, V> {
        &self.rows
    }
}

impl<V: Clone + Hash> Table<V> {
    /// Sets the value of a key; `None` removes the key.
    pub fn set(&mut self, key: &Text, value: Option<V>) {
        let rows = Arc::make_mut(&mut self.rows);
        let old = match value {
            Some(value) => {
                self.digest ^= digest(&(key, &value));
                rows.insert(key.clone(), value)
            }
            None => rows.remove(key),
        };
        if let Some(old) = old {
            self.digest ^= digest(&(key, &old));
        }
    }

    /// Removes and returns the rows at or after `key`.
    pub fn split_off(&mut self, key: &Text) -> Table<V> {
        let other = Arc::make_mut(&mut self.rows).split_off(key).into_iter().collect::<Table<V>>();
        self.digest ^= other.digest;
        other
    }

    /// Inserts the rows of another table.
    pub fn extend(&mut self, other: &Table<V>) {
        other.rows.iter().for_each(|(key, value)| self.set(key, Some(value.clone())));
    }
}

impl<V: Clone + Hash> FromIterator<(Text, V)> for Table<V> {
    fn from_iter<I: IntoIterator<Item = (Text, V)>>(rows: I) -> Table<V> {
        let mut table = Table::default();
        rows.into_iter().for_each(|(key, value)| table.set(&key, Some(value)));
        table
    }
}

impl<V> Hash for Table<V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.digest.hash(state);
    }
}

impl<V: Serialize> Serialize for Table<V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.rows.serialize(serializer)
    }
}
