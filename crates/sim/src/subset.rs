//! Draws some of a list's items, for requests that take a set of nodes.

use crate::Dice;

/// One or more of the items, in their order. Every size is as likely. Of no items, it draws none.
pub fn draw_subset<T>(items: impl ExactSizeIterator<Item = T>, dice: &mut Dice) -> Vec<T> {
    let count = items.len();
    let size = 1 + dice.below(count.max(1) as u64);
    let mut chosen = Vec::new();
    for (at, item) in items.enumerate() {
        if dice.below((count - at) as u64) < size - chosen.len() as u64 {
            chosen.push(item);
        }
    }
    chosen
}
