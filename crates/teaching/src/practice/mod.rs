//! Practice: fresh problems, which the real protocol answers.
//!
//! A [`Kind`] and a seed give a [`Problem`]. The kind draws an instance, and plays it, or hands it to the checker of histories. So no
//! rule is written a second time, and a wrong answer can be met with the run that refutes it. Each file in `kinds/` is one kind.
//!
//! A link must keep its problem. So a released kind must go on making the same draws in the same order, and must go on refusing
//! the same instances. Its words, and the runs that explain an answer, may change.

mod draw;
mod drawn;
mod form;
mod kinds;
mod play;
mod problem;
#[cfg(test)]
mod tests;
mod typed;
mod wording;

pub use draw::Size;
pub use drawn::of_drawing;
pub use form::{Answer, Choice, Counted, Field, Form, Picks, Quantity, Spot};
pub use kinds::KINDS;
pub use problem::{Explanation, Problem, Scene};

use draw::Draw;
use netsplit_text::Words;

/// So many instances are drawn for one seed at most. A kind should pose one in twenty or more.
const MOST_ATTEMPTS: usize = 2000;

/// A kind of problem.
#[derive(Debug)]
pub struct Kind {
    /// Its name in addresses: `who-can-win`.
    pub name: &'static str,
    /// Its name for people.
    pub title: Words,
    /// The rule that it practises, in a sentence or two that are true on their own. It is shown after an answer.
    pub rule: Words,
    /// The address of the lesson or the run that teaches this.
    pub lesson: &'static str,
}

/// Draws an instance of a kind and plays it. Nothing if it is not worth asking, and then another is drawn.
type Pose = fn(&mut Draw) -> Option<Problem>;

impl Kind {
    /// The kind of this name.
    pub fn named(name: &str) -> Option<&'static Kind> {
        KINDS.iter().find(|kind| kind.name == name)
    }

    /// The problem of a seed. Nothing if no instance was worth asking, which tests have never seen.
    pub fn problem(&self, seed: u32) -> Option<Problem> {
        let mut draw = Draw::new(self.name, seed);
        let pose = kinds::POSES[KINDS.iter().position(|kind| kind == self)?];
        (0..MOST_ATTEMPTS).find_map(|_| pose(&mut draw))
    }
}

/// No two kinds have the same name.
impl PartialEq for Kind {
    fn eq(&self, other: &Kind) -> bool {
        self.name == other.name
    }
}
impl Eq for Kind {}
