//! The random choices of one seed.

use netsplit_sim::digest::digest;
use netsplit_sim::draw::{Dice, Seed};
use std::ops::{Range, RangeInclusive};

/// The sizes repeat after so many seeds, so that there is no end of small problems.
const CYCLE: u32 = 100;

/// How large and how hard a problem is. The last two digits of its seed decide.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Size {
    /// One step of the rule, for somebody who has just met it.
    Small,
    /// A few steps.
    Medium,
    /// As in an exam.
    Large,
}

impl Size {
    /// All of them, from small to large.
    pub const ALL: [Size; 3] = [Size::Small, Size::Medium, Size::Large];

    /// The size of a seed's problem.
    pub fn of(seed: u32) -> Size {
        Size::ALL.into_iter().find(|size| size.endings().contains(&(seed % CYCLE))).unwrap_or(Size::Large)
    }

    /// The seeds of this size in order, from `nth` = 0. They begin again after the largest.
    pub fn seed(self, nth: u32) -> u32 {
        let (first, count) = (self.endings().start, self.endings().len() as u32);
        nth / count % (u32::MAX / CYCLE) * CYCLE + first + nth % count
    }

    fn endings(self) -> Range<u32> {
        match self {
            Size::Small => 0..10,
            Size::Medium => 10..30,
            Size::Large => 30..CYCLE,
        }
    }
}

/// The choices for a kind's instance. Further attempts go on with the same dice.
pub(super) struct Draw {
    pub size: Size,
    dice: Dice,
    aim: u64,
}

impl Draw {
    pub fn new(kind: &str, seed: u32) -> Draw {
        let mut dice = Dice::new(Seed(digest(kind) ^ u64::from(seed)));
        Draw { size: Size::of(seed), aim: dice.below(u64::from(u32::MAX)), dice }
    }

    /// One of three values: that for a small, a medium or a large problem.
    pub fn by_size<T>(&self, [small, medium, large]: [T; 3]) -> T {
        match self.size {
            Size::Small => small,
            Size::Medium => medium,
            Size::Large => large,
        }
    }

    /// A number below `count` that is the same in every attempt. A kind that takes only instances with this outcome keeps a rare
    /// answer as frequent as a common one.
    pub fn aim(&self, count: u64) -> u64 {
        self.aim % count
    }

    pub fn within(&mut self, range: RangeInclusive<u64>) -> u64 {
        range.start() + self.dice.below(range.end() - range.start() + 1)
    }

    /// An index into a list of this length.
    pub fn index(&mut self, length: usize) -> usize {
        self.dice.below(length as u64) as usize
    }

    /// True once in so many times.
    pub fn one_in(&mut self, times: u64) -> bool {
        self.dice.below(times) == 0
    }

    pub fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            items.swap(last, self.index(last + 1));
        }
    }
}
