//! Lists that know the digest of each of their prefixes, such as replicated logs.

use super::StateHasher;
use std::hash::{Hash, Hasher};

/// A list with a hash chain, such as a replicated log. It can be appended to, truncated, or compacted by forgetting its
/// first items. It keeps the digest of every prefix, forgotten items included. Hashing it takes constant time, and two
/// lists agree up to an index exactly when their prefix digests there are equal (Raft's Log Matching in one
/// comparison).
#[derive(Debug)]
pub struct Chained<T> {
    /// The digest of the forgotten prefix.
    start: u64,
    items: Vec<T>,
    digests: Vec<u64>,
}

impl<T> Default for Chained<T> {
    fn default() -> Self {
        Chained::after(0)
    }
}

impl<T> Chained<T> {
    /// An empty list that continues a forgotten prefix with this digest.
    pub fn after(digest: u64) -> Self {
        Chained { start: digest, items: Vec::new(), digests: Vec::new() }
    }
    /// Forgets the first `len` items.
    pub fn forget_first(&mut self, len: usize) {
        let len = len.min(self.items.len());
        self.start = self.digest_of_first(len);
        self.items.drain(..len);
        self.digests.drain(..len);
    }
    /// Whether two lists are equal, forgotten prefixes included.
    pub fn is_same(&self, other: &Self) -> bool {
        self.items.len() == other.items.len() && self.digest_of_first(usize::MAX) == other.digest_of_first(usize::MAX)
    }
    /// The digest of the forgotten prefix and the first `len` items; of all items if there are fewer.
    pub fn digest_of_first(&self, len: usize) -> u64 {
        match len.min(self.digests.len()) {
            0 => self.start,
            n => self.digests[n - 1],
        }
    }
}

impl<T: Hash> Chained<T> {
    /// Adds an item at the end.
    pub fn push(&mut self, item: T) {
        let mut hasher = StateHasher::after(self.digest_of_first(self.items.len()));
        item.hash(&mut hasher);
        if self.items.len() == self.items.capacity() {
            // Grow by an eighth instead of doubling as `Vec` does: checkpoints keep many long lists that never grow.
            let more = self.items.len() / 8 + 4;
            self.items.reserve_exact(more);
            self.digests.reserve_exact(more);
        }
        self.items.push(item);
        self.digests.push(hasher.finish());
    }
    /// Keeps the first `len` items.
    pub fn truncate(&mut self, len: usize) {
        self.items.truncate(len);
        self.digests.truncate(len);
    }
}

impl<T: Clone> Clone for Chained<T> {
    fn clone(&self) -> Self {
        Chained { start: self.start, items: self.items.clone(), digests: self.digests.clone() }
    }
    /// Copies only the items after the common prefix.
    fn clone_from(&mut self, other: &Self) {
        if self.start != other.start {
            // The other list may have forgotten a longer prefix.
            match self.digests.iter().position(|digest| *digest == other.start) {
                Some(last) => self.forget_first(last + 1),
                None => *self = Chained::after(other.start),
            }
        }
        let both = self.digests.iter().zip(&other.digests);
        let same = match both.clone().next_back() {
            Some((last, others)) if last == others => both.len(),
            _ => both.take_while(|(digest, others)| digest == others).count(),
        };
        self.items.truncate(same);
        self.digests.truncate(same);
        self.items.extend_from_slice(&other.items[same..]);
        self.digests.extend_from_slice(&other.digests[same..]);
    }
}

impl<T> std::ops::Deref for Chained<T> {
    type Target = [T];
    fn deref(&self) -> &[T] {
        &self.items
    }
}
impl<T: PartialEq> PartialEq for Chained<T> {
    fn eq(&self, other: &Self) -> bool {
        self.items == other.items
    }
}
impl<T: Eq> Eq for Chained<T> {}
impl<T> Hash for Chained<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.items.len());
        state.write_u64(self.digests.last().copied().unwrap_or(self.start));
    }
}
impl<T: Hash> FromIterator<T> for Chained<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut list = Chained::default();
        items.into_iter().for_each(|item| list.push(item));
        list
    }
}
impl<T: serde::Serialize> serde::Serialize for Chained<T> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.items.serialize(serializer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest::digest;

    #[test]
    fn a_chained_list_tells_prefixes_apart() {
        let a: Chained<u32> = [1, 2, 3].into_iter().collect();
        let mut b: Chained<u32> = [1, 2, 4].into_iter().collect();
        assert_eq!(a.digest_of_first(2), b.digest_of_first(2));
        assert_ne!(a.digest_of_first(3), b.digest_of_first(3));
        b.truncate(2);
        b.push(3);
        assert_eq!(digest(&a), digest(&b));
    }

    #[test]
    fn a_chained_list_that_forgot_its_beginning_goes_on_from_its_digest() {
        let whole: Chained<u32> = [1, 2, 3, 4].into_iter().collect();
        let mut list: Chained<u32> = [1, 2, 3].into_iter().collect();
        list.forget_first(2);
        list.push(4);
        assert_eq!(*list, [3, 4]);
        assert_eq!(
            (list.digest_of_first(0), list.digest_of_first(2)),
            (whole.digest_of_first(2), whole.digest_of_first(4))
        );
        let mut anew = Chained::after(whole.digest_of_first(3));
        anew.push(4);
        assert_eq!(anew.digest_of_first(1), whole.digest_of_first(4));
    }

    #[test]
    fn a_chained_list_catches_up_with_another() {
        let whole: Chained<u32> = (1..=6).collect();
        let (mut longer, mut other, mut later) = (whole.clone(), whole.clone(), whole.clone());
        longer.push(7);
        other.truncate(3);
        other.push(9);
        later.forget_first(4);
        later.push(8);
        let lists = [&whole, &longer, &other, &later, &Chained::after(5)];
        for (from, to) in lists.iter().flat_map(|from| lists.iter().map(move |to| (*from, *to))) {
            let mut list = from.clone();
            list.clone_from(to);
            assert!(list.is_same(to) && *list == **to && list.digests == to.digests && list.start == to.start);
            assert_eq!(from.is_same(to), std::ptr::eq(from, to));
        }
    }
}
