//! Random mutation of the messages of a Byzantine node.

use crate::draw::{Dice, Seed};
use crate::ids::NodeId;
use std::sync::Arc;

/// The source of random choices for altering a liar's message.
pub struct Forger {
    /// The liar.
    pub me: NodeId,
    /// How many nodes there are.
    pub nodes: u16,
    dice: Dice,
}

impl Forger {
    /// A forger for one lie. The same draw alters the same message in the same way.
    pub fn new(me: NodeId, nodes: u16, draw: u64) -> Forger {
        Forger { me, nodes, dice: Dice::new(Seed(draw)) }
    }
    /// A number of `0..n`.
    pub fn below(&mut self, n: u64) -> u64 {
        self.dice.below(n)
    }
    /// Alters one of `parts`, chosen at random.
    pub fn one(&mut self, parts: &mut [&mut dyn Alter]) {
        let at = self.dice.below(parts.len() as u64) as usize;
        if let Some(part) = parts.get_mut(at) {
            part.alter(self);
        }
    }
}

/// A value that a liar can alter. Numbers change only slightly, so that the lie stays plausible.
pub trait Alter {
    /// Changes to a different value, if there is one.
    fn alter(&mut self, forger: &mut Forger);
}

macro_rules! numbers {
    ($($number:ty),*) => {$(
        impl Alter for $number {
            fn alter(&mut self, forger: &mut Forger) {
                *self = match forger.below(4) {
                    0 => self.saturating_sub(1),
                    more => self.saturating_add(more as $number),
                };
            }
        }
    )*};
}
numbers!(u16, u32, u64, i64);

impl Alter for bool {
    fn alter(&mut self, _forger: &mut Forger) {
        *self = !*self;
    }
}
impl Alter for NodeId {
    fn alter(&mut self, forger: &mut Forger) {
        let step = 1 + forger.below(u64::from(forger.nodes.saturating_sub(1))) as u16;
        self.0 = (self.0 + step) % forger.nodes.max(1);
    }
}
impl Alter for Arc<str> {
    fn alter(&mut self, _forger: &mut Forger) {
        *self = format!("{self}'").into();
    }
}
impl<T: Alter + Clone> Alter for Arc<T> {
    fn alter(&mut self, forger: &mut Forger) {
        Arc::make_mut(self).alter(forger);
    }
}
impl<T: Alter> Alter for Option<T> {
    fn alter(&mut self, forger: &mut Forger) {
        match self {
            Some(value) if forger.below(2) == 0 => value.alter(forger),
            _ => *self = None,
        }
    }
}
impl<T: Alter> Alter for Vec<T> {
    fn alter(&mut self, forger: &mut Forger) {
        let at = forger.below(self.len() as u64 + 1) as usize;
        match self.get_mut(at) {
            Some(item) => item.alter(forger),
            None => drop(self.pop()),
        }
    }
}
