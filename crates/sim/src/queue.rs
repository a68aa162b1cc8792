//! The event queue: a heap of packed 16-byte keys over a slab of payloads.
//!
//! Moving whole events through a heap costs a third of the engine's speed; a key of (time, sequence, slot) in one
//! 128-bit integer compares in two instructions and leaves the payload where it is.

use crate::time::Time;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// A priority queue ordered by time. Items with the same time come out in the order of scheduling.
#[derive(Clone, Debug)]
pub struct Queue<T> {
    heap: BinaryHeap<Reverse<u128>>,
    slab: Vec<Option<T>>,
    free: Vec<u32>,
    scheduled: u32,
}

impl<T> Default for Queue<T> {
    fn default() -> Self {
        Queue { heap: BinaryHeap::new(), slab: Vec::new(), free: Vec::new(), scheduled: 0 }
    }
}

impl<T> Queue<T> {
    /// Adds an item; it comes after all items of the same time that are there already.
    pub fn push(&mut self, at: Time, item: T) {
        let turn = self.turn();
        self.push_in_turn(at, turn, item);
    }

    /// Reserves a sequence number, which orders items of the same time, for an item that is added later.
    pub fn turn(&mut self) -> u32 {
        self.scheduled += 1;
        self.scheduled - 1
    }

    /// Adds an item with a sequence number from [`Queue::turn`], as if it had been added then.
    pub fn push_in_turn(&mut self, at: Time, turn: u32, item: T) {
        let slot = match self.free.pop() {
            Some(slot) => {
                self.slab[slot as usize] = Some(item);
                slot
            }
            None => {
                self.slab.push(Some(item));
                (self.slab.len() - 1) as u32
            }
        };
        self.heap.push(Reverse(u128::from(at.0) << 64 | u128::from(turn) << 32 | u128::from(slot)));
    }

    /// Takes the earliest item.
    pub fn pop(&mut self) -> Option<(Time, T)> {
        let Reverse(key) = self.heap.pop()?;
        let slot = key as u32;
        let item = self.slab[slot as usize].take().expect("a key in the heap owns its slot");
        self.free.push(slot);
        Some((Time((key >> 64) as u64), item))
    }

    /// The earliest item, left where it is.
    pub fn peek(&self) -> Option<(Time, &T)> {
        let Reverse(key) = self.heap.peek()?;
        let item = self.slab[*key as u32 as usize].as_ref().expect("a key in the heap owns its slot");
        Some((Time((key >> 64) as u64), item))
    }

    /// How many items there are.
    pub fn len(&self) -> usize {
        self.heap.len()
    }
    /// The most items that there have been at once. The queue, and each copy of it, keeps room for so many.
    pub(crate) fn peak(&self) -> usize {
        self.slab.len()
    }
    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.heap.is_empty()
    }

    /// All items, in no particular order.
    pub fn iter(&self) -> impl Iterator<Item = (Time, &T)> {
        self.heap.iter().filter_map(|Reverse(key)| {
            self.slab[*key as u32 as usize].as_ref().map(|item| (Time((key >> 64) as u64), item))
        })
    }

    /// The time of the earliest item that the predicate picks.
    pub(crate) fn first_time(&self, pick: &dyn Fn(&T) -> bool) -> Option<Time> {
        self.first_key(pick).map(|key| Time((key >> 64) as u64))
    }

    /// Takes the earliest item that the predicate picks.
    pub(crate) fn pop_first(&mut self, pick: &dyn Fn(&T) -> bool) -> Option<(Time, T)> {
        let key = self.first_key(pick)?;
        remove_key(&mut self.heap, key);
        self.free.push(key as u32);
        Some((Time((key >> 64) as u64), self.slab[key as u32 as usize].take()?))
    }

    fn first_key(&self, pick: &dyn Fn(&T) -> bool) -> Option<u128> {
        let keys = self.heap.iter().map(|Reverse(key)| *key);
        keys.filter(|key| self.slab[*key as u32 as usize].as_ref().is_some_and(pick)).min()
    }

    /// Takes every item that the predicate picks, in order of time.
    pub fn extract(&mut self, pick: &mut dyn FnMut(&T) -> bool) -> Vec<(Time, T)> {
        let mut keys: Vec<u128> = Vec::new();
        let slab = &self.slab;
        self.heap.retain(|Reverse(key)| {
            let picked = slab[*key as u32 as usize].as_ref().is_some_and(&mut *pick);
            if picked {
                keys.push(*key);
            }
            !picked
        });
        keys.sort_unstable();
        let take = |key: u128| {
            let slot = key as u32;
            self.free.push(slot);
            self.slab[slot as usize].take().map(|item| (Time((key >> 64) as u64), item))
        };
        keys.into_iter().filter_map(take).collect()
    }
}

/// Not generic, so that rebuilding the heap is compiled once.
fn remove_key(heap: &mut BinaryHeap<Reverse<u128>>, key: u128) {
    heap.retain(|other| other.0 != key);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn items_come_by_time_and_then_in_order_of_scheduling() {
        let mut queue = Queue::default();
        for (at, name) in [(5, "e"), (1, "a"), (3, "c"), (1, "b"), (3, "d")] {
            queue.push(Time(at), name);
        }
        assert_eq!(queue.extract(&mut |name| *name == "c"), [(Time(3), "c")]);
        let turn = queue.turn();
        queue.push(Time(3), "g");
        queue.push_in_turn(Time(3), turn, "f");
        let order: Vec<_> = std::iter::from_fn(|| queue.pop()).map(|(_, name)| name).collect();
        assert_eq!(order, ["a", "b", "d", "f", "g", "e"]);
    }
}
