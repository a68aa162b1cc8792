//! Inserts ambiguous reads and failed compare-and-sets into an existing order. Each goes to the first position where
//! the value matches and real-time order is preserved.

use super::accesses::Accesses;
use std::collections::HashMap;

/// An order of some operations, and where others would fit into it.
pub struct Placing<'a> {
    accesses: &'a Accesses,
    order: &'a [usize],
    /// The value after each operation of the order.
    values: Vec<u32>,
    /// Where the operations come that leave a value, by value, and all of them.
    left: HashMap<u32, Vec<usize>>,
    /// When the last of the first so many was asked for, and when the first of the others was answered.
    asked: Vec<u64>,
    answered: Vec<u64>,
}

impl<'a> Placing<'a> {
    /// An order, which begins with what was there at first.
    pub fn new(accesses: &'a Accesses, order: &'a [usize]) -> Self {
        let all = &accesses.all;
        let (mut values, mut left) = (Vec::with_capacity(order.len()), HashMap::<u32, Vec<usize>>::new());
        let mut asked = Vec::with_capacity(order.len());
        for (at, access) in order.iter().enumerate() {
            let value = all[*access].wrote.or(values.last().copied()).unwrap_or_default();
            if values.last() != Some(&value) {
                left.entry(value).or_default().push(at);
            }
            values.push(value);
            asked.push(all[*access].from.max(asked.last().copied().unwrap_or(0)));
        }
        let mut answered = vec![u64::MAX; order.len()];
        for at in (1..order.len()).rev() {
            answered[at - 1] = answered[at].min(all[order[at]].to);
        }
        Placing { accesses, order, values, left, asked, answered }
    }

    /// The whole order with these put in as well; or else the first of them that fits nowhere.
    pub fn place(&self, mut others: Vec<usize>) -> Result<Vec<usize>, usize> {
        let all = &self.accesses.all;
        others.sort_by_key(|other| all[*other].to);
        // Of those that were answered first, how far back the last of them went.
        let mut placed: Vec<(u64, usize)> = Vec::with_capacity(others.len());
        let mut after: Vec<(usize, bool, usize, usize)> = Vec::with_capacity(self.order.len() + others.len());
        after.extend(self.order.iter().enumerate().map(|(at, access)| (at, false, 0, *access)));
        for other in others {
            let over = placed.partition_point(|(to, _)| *to < all[other].from);
            let least = over.checked_sub(1).map_or(0, |before| placed[before].1);
            let place = self.first_place(other, least).ok_or(other)?;
            placed.push((all[other].to, place.max(placed.last().map_or(0, |(_, most)| *most))));
            // Those that stand together come in the order in which they were asked for, which is that of their numbers.
            after.push((place, true, other, other));
        }
        after.sort_unstable();
        Ok(after.into_iter().map(|(.., access)| access).collect())
    }

    /// After which place of the order an operation can come first, of those from `least` on.
    fn first_place(&self, access: usize, least: usize) -> Option<usize> {
        let wanted = &self.accesses.all[access];
        let first = self.answered.partition_point(|answered| *answered < wanted.from).max(least);
        let end = self.asked.partition_point(|asked| *asked < wanted.to);
        if first >= end {
            return None;
        }
        if wanted.found.admits(self.values[first]) {
            return Some(first);
        }
        use super::accesses::Found;
        let next = match wanted.found {
            Found::Is(value) => {
                let left = self.left.get(&value)?;
                left.get(left.partition_point(|at| *at < first)).copied()
            }
            _ => (first..end).find(|at| wanted.found.admits(self.values[*at])),
        };
        next.filter(|at| *at < end)
    }

    /// The first writer that did not find what it says it found.
    pub fn unsuited(&self, is_open: impl Fn(usize) -> bool) -> Option<usize> {
        let all = &self.accesses.all;
        let suits = |at: usize| all[self.order[at]].found.admits(self.values[at - 1]);
        (1..self.order.len()).find(|at| is_open(self.order[*at]) && !suits(*at)).map(|at| self.order[at])
    }
}
