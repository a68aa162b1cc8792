//! Interns digests as numbers, and keeps the set of visited digests.

use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};

/// So many things are remembered of each kind that can be worked out again.
pub const MOST: usize = 1 << 16;

/// Gives numbers to digests, in the order in which they come.
#[derive(Debug, Default)]
pub struct Numbers {
    digests: Vec<u64>,
    /// A hash table of numbers, each one too high; 0 is free. Its size is a power of two.
    slots: Vec<u32>,
}

impl Numbers {
    /// The number of a digest, and whether it is new.
    pub fn number(&mut self, digest: u64) -> (u32, bool) {
        if self.digests.len() * 2 >= self.slots.len() {
            self.grow();
        }
        let mask = self.slots.len() - 1;
        let mut place = spread(digest) as usize & mask;
        loop {
            match self.slots[place] {
                0 => {
                    self.digests.push(digest);
                    self.slots[place] = self.digests.len() as u32;
                    return (self.digests.len() as u32 - 1, true);
                }
                known if self.digests[known as usize - 1] == digest => return (known - 1, false),
                _ => place = (place + 1) & mask,
            }
        }
    }
    /// So many bytes they take.
    pub fn bytes(&self) -> usize {
        8 * self.digests.capacity() + 4 * self.slots.len()
    }

    fn grow(&mut self) {
        self.slots = vec![0; (self.slots.len() * 2).max(64)];
        let mask = self.slots.len() - 1;
        for (at, digest) in self.digests.iter().enumerate() {
            let mut place = spread(*digest) as usize & mask;
            while self.slots[place] != 0 {
                place = (place + 1) & mask;
            }
            self.slots[place] = at as u32 + 1;
        }
    }
}

/// What was worked out before, by a key.
#[derive(Debug, Default)]
pub struct Memo {
    /// A hash table: the halves of a key, and its number. [`FREE`] is no number. Its size is a power of two.
    slots: Vec<(u32, u32, u32)>,
    len: usize,
}

const FREE: u32 = u32::MAX;

impl Memo {
    /// The number that was kept under a key.
    #[inline(always)] // it is called many times for each event
    pub fn get(&self, key: u64) -> Option<u32> {
        let (.., number) = *self.slots.get(self.place(key))?;
        Some(number).filter(|number| *number != FREE)
    }
    /// Keeps a number under a key that has none.
    pub fn keep(&mut self, key: u64, number: u32) {
        if self.len * 3 >= self.slots.len() * 2 {
            let larger = vec![(0, 0, FREE); (self.slots.len() * 2).max(64)];
            for slot in std::mem::replace(&mut self.slots, larger) {
                if slot.2 != FREE {
                    let place = self.place(u64::from(slot.0) << 32 | u64::from(slot.1));
                    self.slots[place] = slot;
                }
            }
        }
        let place = self.place(key);
        self.slots[place] = ((key >> 32) as u32, key as u32, number);
        self.len += 1;
    }
    /// How many keys it has.
    pub fn len(&self) -> usize {
        self.len
    }
    /// So many bytes it takes.
    pub fn bytes(&self) -> usize {
        size_of_val(&*self.slots)
    }
    /// Where a key is, or would be.
    #[inline(always)]
    fn place(&self, key: u64) -> usize {
        let (high, low) = ((key >> 32) as u32, key as u32);
        let mask = self.slots.len().wrapping_sub(1);
        let mut place = spread(key) as usize & mask;
        while let Some(slot) = self.slots.get(place)
            && slot.2 != FREE
            && (slot.0 != high || slot.1 != low)
        {
            place = (place + 1) & mask;
        }
        place
    }
}

/// Spreads every bit of a digest over the whole word.
pub fn spread(digest: u64) -> u64 {
    let mixed = (digest ^ (digest >> 32)).wrapping_mul(0xd6e8_feb8_6659_fd93);
    mixed ^ (mixed >> 32)
}

/// The digests that were seen; several threads add to them at once.
#[derive(Debug)]
pub struct Seen {
    /// A hash table; 0 is free. Its size is a power of two.
    slots: Vec<AtomicU64>,
    len: AtomicUsize,
}

impl Seen {
    /// Room for so many without growing.
    pub fn with_room(room: usize) -> Seen {
        let size = (room * 3 / 2).next_power_of_two().max(1 << 10);
        Seen { slots: std::iter::repeat_with(|| AtomicU64::new(0)).take(size).collect(), len: AtomicUsize::new(0) }
    }
    /// Adds a digest; true if it is new. There must be room.
    pub fn insert(&self, digest: u64) -> bool {
        let digest = digest.max(1);
        let mask = self.slots.len() - 1;
        let mut place = spread(digest) as usize & mask;
        loop {
            match self.slots[place].load(Ordering::Relaxed) {
                0 => match self.slots[place].compare_exchange(0, digest, Ordering::Relaxed, Ordering::Relaxed) {
                    Ok(_) => {
                        self.len.fetch_add(1, Ordering::Relaxed);
                        return true;
                    }
                    Err(other) if other == digest => return false,
                    Err(_) => place = (place + 1) & mask,
                },
                known if known == digest => return false,
                _ => place = (place + 1) & mask,
            }
        }
    }
    /// How many there are.
    pub fn len(&self) -> usize {
        self.len.load(Ordering::Relaxed)
    }
    /// How many more there can be before it gets slow.
    pub fn room(&self) -> usize {
        (self.slots.len() / 4 * 3).saturating_sub(self.len())
    }
    /// So many bytes it takes.
    pub fn bytes(&self) -> usize {
        self.slots.len() * 8
    }
    /// Makes room for so many more.
    pub fn reserve(&mut self, more: usize) {
        if self.room() >= more {
            return;
        }
        let larger = Seen::with_room(self.len() + more);
        for slot in &mut self.slots {
            let digest = *slot.get_mut();
            if digest != 0 {
                larger.insert(digest);
            }
        }
        *self = larger;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_come_in_order_and_stay() {
        let mut numbers = Numbers::default();
        for turn in 0..2 {
            for at in 0..1_000u32 {
                assert_eq!(numbers.number(u64::from(at) << 40), (at, turn == 0));
            }
        }
    }

    #[test]
    fn a_memo_knows_what_was_kept_and_nothing_else() {
        let mut memo = Memo::default();
        for at in 0..1_000u32 {
            assert_eq!(memo.get(u64::from(at) << 31), None);
            memo.keep(u64::from(at) << 31, at);
        }
        assert!((0..1_000u32).all(|at| memo.get(u64::from(at) << 31) == Some(at)));
    }

    #[test]
    fn every_digest_is_new_once() {
        let mut seen = Seen::with_room(10);
        for digest in 0..5_000 {
            seen.reserve(1);
            assert!(seen.insert(digest * 3 + 1) && !seen.insert(digest * 3 + 1));
        }
        assert_eq!(seen.len(), 5_000);
        assert!(!seen.insert(1) && seen.insert(2));
    }
}
