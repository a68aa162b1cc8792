//! The event queue: a heap of packed 16-byte keys over a slab of payloads.
//!
//! Moving whole events through a heap costs a third of the engine's speed; a key of (time, sequence, slot) in one
//! 128-bit integer compares in two instructions and leaves the payload where it is.
//!
//! By hand, most items wait until somebody picks them. They are *parked*: out of the heap, and sorted by a label. So a move
//! need not look at all that waits.

mod parked;

use crate::time::Time;
use parked::Parked;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// A priority queue ordered by time. Items with the same time come out in the order of scheduling.
#[derive(Clone, Debug)]
pub struct Queue<T> {
    heap: BinaryHeap<Reverse<u128>>,
    parked: Parked,
    slab: Vec<Option<T>>,
    free: Vec<u32>,
    scheduled: u32,
}

impl<T> Default for Queue<T> {
    fn default() -> Self {
        Queue { heap: BinaryHeap::new(), parked: Parked::default(), slab: Vec::new(), free: Vec::new(), scheduled: 0 }
    }
}

impl<T> Queue<T> {
    /// Adds an item; it comes after all items of the same time that are there already.
    pub fn push(&mut self, at: Time, item: T) {
        let turn = self.turn();
        self.push_in_turn(at, turn, item);
    }

    /// Reserves a sequence number, which orders items of the same time, for an item that is added later.
    pub(crate) fn turn(&mut self) -> u32 {
        self.scheduled += 1;
        self.scheduled - 1
    }

    /// Adds an item with a sequence number from [`Queue::turn`], as if it had been added then.
    pub(crate) fn push_in_turn(&mut self, at: Time, turn: u32, item: T) {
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
    pub(crate) fn peek(&self) -> Option<(Time, &T)> {
        let Reverse(key) = self.heap.peek()?;
        let item = self.slab[*key as u32 as usize].as_ref().expect("a key in the heap owns its slot");
        Some((Time((key >> 64) as u64), item))
    }

    /// How many items there are.
    pub fn len(&self) -> usize {
        self.heap.len() + self.parked.len()
    }
    /// The most items that there have been at once. The queue, and each copy of it, keeps room for so many.
    pub(crate) fn peak(&self) -> usize {
        self.slab.len()
    }
    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// All items, in no particular order.
    pub fn iter(&self) -> impl Iterator<Item = (Time, &T)> {
        let keys = self.heap.iter().map(|Reverse(key)| *key).chain(self.parked.keys());
        keys.filter_map(|key| self.slab[key as u32 as usize].as_ref().map(|item| (Time((key >> 64) as u64), item)))
    }

    /// Parks items from the head on, as long as they have a label. [`Queue::pop`] and [`Queue::peek`] pass over parked items.
    pub(crate) fn park(&mut self, label_of: &dyn Fn(&T) -> Option<u128>) {
        while let Some(label) = self.peek().and_then(|(_, item)| label_of(item)) {
            self.parked.take_head(&mut self.heap, label);
        }
    }

    /// Puts all parked items back in their places.
    pub(crate) fn unpark(&mut self) {
        self.parked.return_to(&mut self.heap);
    }

    /// The time of the earliest item that the predicate picks. Of the parked items, only those with this label count.
    pub(crate) fn first_time(&self, label: u128, pick: &dyn Fn(&T) -> bool) -> Option<Time> {
        self.first_key(label, pick).map(|key| Time((key >> 64) as u64))
    }

    /// Takes that item.
    pub(crate) fn pop_first(&mut self, label: u128, pick: &dyn Fn(&T) -> bool) -> Option<(Time, T)> {
        let key = self.first_key(label, pick)?;
        if !self.parked.remove(label, key) {
            remove_key(&mut self.heap, key);
        }
        self.free.push(key as u32);
        Some((Time((key >> 64) as u64), self.slab[key as u32 as usize].take()?))
    }

    fn first_key(&self, label: u128, pick: &dyn Fn(&T) -> bool) -> Option<u128> {
        let is_picked = |key: u128| self.slab[key as u32 as usize].as_ref().is_some_and(pick);
        let keys = self.heap.iter().map(|Reverse(key)| *key).filter(|key| is_picked(*key));
        keys.chain(self.parked.first(label, &is_picked)).min()
    }

    /// Takes every item that the predicate picks, in order of time.
    pub(crate) fn extract(&mut self, pick: &mut dyn FnMut(&T) -> bool) -> Vec<(Time, T)> {
        self.unpark();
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

    #[test]
    fn parked_items_are_found_by_label_and_keep_their_order() {
        let mut queue = Queue::default();
        for (at, number) in [(1, 1u128), (2, 3), (2, 1), (3, 2), (4, 1)] {
            queue.push(Time(at), number);
        }
        queue.park(&|number| (number % 2 == 1).then_some(*number));
        assert_eq!((queue.peek(), queue.len(), queue.iter().count()), (Some((Time(3), &2)), 5, 5));
        assert_eq!(queue.pop_first(1, &|number| *number == 1), Some((Time(1), 1)));
        assert_eq!(queue.first_time(1, &|number| *number == 1), Some(Time(2)));
        queue.unpark();
        let order: Vec<_> = std::iter::from_fn(|| queue.pop()).map(|(_, number)| number).collect();
        assert_eq!(order, [3, 1, 2, 1]);
    }
}
