//! An immutable set of small numbers that is cheap to copy, for the many reads and states of one set.

use std::collections::BTreeMap;
use std::rc::Rc;

/// A bit set without its empty words: each entry is a word's index and its bits, sorted by index.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Members(Rc<[(usize, u64)]>);

impl Members {
    fn word(&self, index: usize) -> u64 {
        self.0.binary_search_by_key(&index, |(index, _)| *index).map_or(0, |at| self.0[at].1)
    }

    pub fn contains(&self, element: usize) -> bool {
        self.word(element / 64) >> (element % 64) & 1 == 1
    }

    pub fn count(&self) -> u32 {
        self.0.iter().map(|(_, bits)| bits.count_ones()).sum()
    }

    /// The same set with an element, or without it.
    pub fn with(&self, element: usize, present: bool) -> Members {
        if self.contains(element) == present {
            return self.clone();
        }
        let index = element / 64;
        let changed = Some((index, self.word(index) ^ 1 << (element % 64))).filter(|(_, bits)| *bits != 0);
        let before = self.0.iter().copied().take_while(|(other, _)| *other < index);
        let after = self.0.iter().copied().skip_while(|(other, _)| *other <= index);
        Members(before.chain(changed).chain(after).collect())
    }

    /// Its elements that the other set lacks, in ascending order.
    pub fn difference<'a>(&'a self, other: &'a Members) -> impl Iterator<Item = usize> + 'a {
        let words = self.0.iter().map(|&(index, bits)| (index, bits & !other.word(index)));
        let words = words.filter(|(_, bits)| *bits != 0);
        words.flat_map(|(index, bits)| (0..64).filter(move |bit| bits >> bit & 1 == 1).map(move |bit| 64 * index + bit))
    }

    /// How many bytes it takes on the heap.
    pub fn bytes(&self) -> usize {
        crate::footprint::heap(2 * size_of::<usize>() + size_of_val(&*self.0))
    }
}

impl FromIterator<usize> for Members {
    fn from_iter<I: IntoIterator<Item = usize>>(elements: I) -> Members {
        let mut words: BTreeMap<usize, u64> = BTreeMap::new();
        for element in elements {
            *words.entry(element / 64).or_default() |= 1 << (element % 64);
        }
        Members(words.into_iter().collect())
    }
}
