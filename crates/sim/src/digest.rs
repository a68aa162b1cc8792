//! Hashing that gives the same result on every machine. It shows that two runs are identical.

mod chained;

pub use chained::Chained;
use std::cell::Cell;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A 64-bit hasher whose result depends only on its input: not on pointer width, byte order or library version. It
/// detects accidental differences and does not resist deliberate collisions.
#[derive(Clone, Debug)]
pub struct StateHasher {
    state: u64,
    /// Whether an idle [`Added`] field changes the hash.
    thorough: bool,
}

const MULTIPLIER: u64 = 0x9e37_79b9_7f4a_7c15; // 2^64 / golden ratio, odd

impl Default for StateHasher {
    fn default() -> Self {
        StateHasher::after(0x243f_6a88_85a3_08d3) // the first bits of pi: an arbitrary, fixed start
    }
}

impl StateHasher {
    /// A hasher that continues from an earlier digest.
    pub fn after(digest: u64) -> StateHasher {
        StateHasher { state: digest, thorough: false }
    }
    /// A hasher that also distinguishes states that differ only in which of several [`Added`] fields is in use. Runs
    /// use the default hasher, which may not distinguish them, because run hashes must never change.
    pub fn thorough() -> StateHasher {
        StateHasher { state: 0x1319_8a2e_0370_7344, thorough: true } // the next bits of pi
    }
    fn word(&mut self, word: u64) {
        let mixed = (self.state ^ word).wrapping_mul(MULTIPLIER);
        self.state = (mixed ^ (mixed >> 29)).rotate_left(23);
    }
}

/// Spreads every input bit over the whole word (the finaliser of SplitMix64, Steele et al. 2014).
pub(crate) fn avalanche(mut z: u64) -> u64 {
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

impl Hasher for StateHasher {
    fn finish(&self) -> u64 {
        avalanche(self.state)
    }
    fn write(&mut self, bytes: &[u8]) {
        let mut chunks = bytes.chunks_exact(8);
        for chunk in &mut chunks {
            self.word(u64::from_le_bytes(chunk.try_into().expect("chunks of eight")));
        }
        let rest = chunks.remainder();
        if !rest.is_empty() {
            let mut last = [0; 8];
            last[..rest.len()].copy_from_slice(rest);
            self.word(u64::from_le_bytes(last) ^ ((rest.len() as u64) << 56));
        }
        if bytes.is_empty() && self.thorough {
            self.word(MULTIPLIER);
        }
    }
    fn write_u8(&mut self, n: u8) {
        self.word(u64::from(n));
    }
    fn write_u16(&mut self, n: u16) {
        self.word(u64::from(n));
    }
    fn write_u32(&mut self, n: u32) {
        self.word(u64::from(n));
    }
    fn write_u64(&mut self, n: u64) {
        self.word(n);
    }
    fn write_u128(&mut self, n: u128) {
        self.word(n as u64);
        self.word((n >> 64) as u64);
    }
    fn write_usize(&mut self, n: usize) {
        self.word(n as u64); // lengths and enum tags: as wide as a pointer natively, half that in wasm
    }
    fn write_i8(&mut self, n: i8) {
        self.word(n as u64);
    }
    fn write_i16(&mut self, n: i16) {
        self.word(n as u64);
    }
    fn write_i32(&mut self, n: i32) {
        self.word(n as u64);
    }
    fn write_i64(&mut self, n: i64) {
        self.word(n as u64);
    }
    fn write_i128(&mut self, n: i128) {
        self.write_u128(n as u128);
    }
    fn write_isize(&mut self, n: isize) {
        self.word(n as u64);
    }
}

/// The digest of one value.
pub fn digest<T: Hash + ?Sized>(value: &T) -> u64 {
    let mut hasher = StateHasher::default();
    value.hash(&mut hasher);
    hasher.finish()
}

/// A large value that is often copied, sent and hashed, and seldom changed. Copies share it, and the result of hashing
/// it is cached for each recent starting state of the hasher.
///
/// [`Hash`] reads the whole value. [`Shared::hash_into`] gives the same result from the cache; call it in
/// [`Process::hash_state`] and [`Protocol::hash_msg`].
///
/// [`Process::hash_state`]: crate::Process::hash_state
/// [`Protocol::hash_msg`]: crate::Protocol::hash_msg
#[derive(Debug, Default)]
pub struct Shared<T>(Rc<Known<T>>);

#[derive(Debug, Default)]
struct Known<T> {
    value: T,
    /// The cache: pairs of the hasher's state before and after hashing the value, most recent first.
    hashed: Cell<[Option<(u64, u64)>; PLACES]>,
}

/// The size of the cache: enough for a process's own state and a few kinds of messages.
const PLACES: usize = 4;

impl<T> Shared<T> {
    /// Shares a value.
    pub fn new(value: T) -> Shared<T> {
        Shared(Rc::new(Known { value, hashed: Cell::default() }))
    }
    /// Whether both point to the same allocation, like `Rc::ptr_eq`.
    pub fn is(&self, other: &Shared<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T: Clone> Shared<T> {
    /// Mutable access, with copy on write: other copies keep the old value.
    pub fn to_mut(&mut self) -> &mut T {
        if Rc::get_mut(&mut self.0).is_none() {
            *self = Shared::new(self.0.value.clone());
        }
        let known = Rc::get_mut(&mut self.0).expect("just made");
        known.hashed = Cell::default();
        &mut known.value
    }
}

impl<T: Hash> Shared<T> {
    /// Hashes the value as [`Hash`] does, from the cache if possible.
    pub fn hash_into(&self, hasher: &mut StateHasher) {
        let (before, mut hashed) = (hasher.state, self.0.hashed.get());
        if let Some((_, after)) = hashed.iter().flatten().find(|(start, _)| *start == before) {
            debug_assert_eq!(*after, self.hashed_anew(hasher.clone()), "a change went unnoticed");
            hasher.state = *after;
            return;
        }
        hasher.state = self.hashed_anew(hasher.clone());
        hashed.rotate_right(1);
        hashed[0] = Some((before, hasher.state));
        self.0.hashed.set(hashed);
    }
    fn hashed_anew(&self, mut hasher: StateHasher) -> u64 {
        self.0.value.hash(&mut hasher);
        hasher.state
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Shared(self.0.clone())
    }
}
impl<T> std::ops::Deref for Shared<T> {
    type Target = T;
    fn deref(&self) -> &T {
        &self.0.value
    }
}
impl<T: PartialEq> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        self.is(other) || self.0.value == other.0.value
    }
}
impl<T: Eq> Eq for Shared<T> {}
impl<T: Hash> Hash for Shared<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.value.hash(state);
    }
}
impl<T: serde::Serialize> serde::Serialize for Shared<T> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.value.serialize(serializer)
    }
}

/// A copy-on-write value that caches its digest until it changes; [`Hash`] hashes only that digest. Use it for a state
/// with many parts, of which an event changes few.
#[derive(Debug)]
pub struct Digested<T>(Rc<T>, Cell<Option<u64>>);

impl<T> Digested<T> {
    /// Wraps a value.
    pub fn new(value: T) -> Digested<T> {
        Digested(Rc::new(value), Cell::new(None))
    }
}

impl<T> Clone for Digested<T> {
    fn clone(&self) -> Self {
        Digested(self.0.clone(), self.1.clone())
    }
}
impl<T> std::ops::Deref for Digested<T> {
    type Target = T;
    fn deref(&self) -> &T {
        &self.0
    }
}
/// Copy on write: other copies keep the old value.
impl<T: Clone> std::ops::DerefMut for Digested<T> {
    fn deref_mut(&mut self) -> &mut T {
        self.1.set(None);
        Rc::make_mut(&mut self.0)
    }
}
impl<T: Hash> Hash for Digested<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let digest = self.1.get().unwrap_or_else(|| digest(&*self.0));
        self.1.set(Some(digest));
        state.write_u64(digest);
    }
}
impl<T: PartialEq> PartialEq for Digested<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0) || self.0 == other.0
    }
}
impl<T: Eq> Eq for Digested<T> {}
impl<T: serde::Serialize> serde::Serialize for Digested<T> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.serialize(serializer)
    }
}

/// A cached value that is derived from the rest of the state. Hashing and equality ignore it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Derived<T>(pub T);

impl<T> Hash for Derived<T> {
    fn hash<H: Hasher>(&self, _state: &mut H) {}
}
impl<T> PartialEq for Derived<T> {
    fn eq(&self, _other: &Self) -> bool {
        true
    }
}
impl<T> Eq for Derived<T> {}

/// A field that is left out of the hash while it has its default value. Use it to add state to a protocol, such as that
/// of an optional feature, without changing the hashes of existing runs. With
/// `#[serde(skip_serializing_if = "Added::is_idle")]`, the default value is not shown either.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, serde::Serialize)]
#[serde(transparent)]
pub struct Added<T>(pub T);

impl<T: Default + PartialEq> Added<T> {
    /// Whether it has its default value.
    pub fn is_idle(&self) -> bool {
        self.0 == T::default()
    }
}
impl<T> std::ops::Deref for Added<T> {
    type Target = T;
    fn deref(&self) -> &T {
        &self.0
    }
}
impl<T> std::ops::DerefMut for Added<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}
impl<T: Default + PartialEq + Hash> Hash for Added<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self.is_idle() {
            true => state.write(&[]), // nothing, except for a thorough hasher
            false => self.0.hash(state),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_added_is_hashed_only_where_it_is_in_use() {
        assert_eq!(digest(&(1u64, Added(0u64))), digest(&1u64));
        assert_eq!(digest(&(1u64, Added(2u64))), digest(&(1u64, 2u64)));
    }

    #[test]
    fn a_thorough_hasher_notices_which_of_two_added_parts_is_in_use() {
        let (first, second) = ((Added(1u64), Added(0u64)), (Added(0u64), Added(1u64)));
        assert_eq!(digest(&first), digest(&second));
        let thorough = |parts: &(Added<u64>, Added<u64>)| {
            let mut hasher = StateHasher::thorough();
            parts.hash(&mut hasher);
            hasher.finish()
        };
        assert_ne!(thorough(&first), thorough(&second));
    }

    #[test]
    fn digests_are_pinned() {
        // A change here breaks every link ever copied: the run hash rests on these numbers.
        assert_eq!(digest(&0u64), 10_187_659_860_249_429_636);
        assert_eq!(digest(&(1u8, "n1", [7u32, 9])), 17_409_455_496_277_958_329);
        assert_eq!(digest(&Some(-1i64)), 501_782_526_166_989_680);
    }

    #[test]
    fn a_kept_digest_is_that_of_the_value() {
        let mut part = Digested::new(vec![1u32, 2]);
        let before = (part.clone(), digest(&part));
        part.push(3);
        assert_eq!(digest(&part), digest(&digest(&vec![1u32, 2, 3])));
        assert_eq!((digest(&before.0), &**before.0), (before.1, &[1, 2][..]));
    }

    #[test]
    fn a_shared_value_hashes_as_the_value_does_wherever_it_stands() {
        let mut list = Shared::new(vec![1u32, 2, 3]);
        let kept = list.clone();
        for change in 0..3 {
            for place in 0..2 * PLACES as u64 {
                let (mut quick, mut plain) = (StateHasher::after(place), StateHasher::after(place));
                list.hash_into(&mut quick);
                list.hash_into(&mut quick);
                (&list, &list).hash(&mut plain);
                assert_eq!(quick.finish(), plain.finish());
            }
            list.to_mut().push(change);
        }
        assert_eq!(*kept, [1, 2, 3]);
        assert!(!kept.is(&list) && kept != list);
    }
}
