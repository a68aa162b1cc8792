//! The progress in a puzzle: its verdict and its hint.
//!
//! Once a hint has named a move, the attempt can only end as shown. Taking moves back does not change that, but starting
//! again does. The browser keeps the positions of such attempts, because a reload or an undone restart brings them back.

use super::progress;
use crate::app::state::labs::sites;
use netsplit_run::Session;
use netsplit_run::puzzle::{Effect, Puzzle};
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::puzzle;
use netsplit_teaching::lesson::puzzle::{Hint, PuzzleVerdict};
use netsplit_text::Bilingual;

/// For each puzzle, the hashes of the latest positions that were reached with hints, and how many of them are kept.
const HINTED: &str = "hinted";
const MOST_HINTED: usize = 100;

/// The progress in a puzzle, at the cursor of its run.
pub(crate) struct PuzzleState {
    pub puzzle: Puzzle,
    pub verdict: PuzzleVerdict,
    /// The number of the player's moves.
    pub moves: usize,
    /// Whether the player has asked for the first hint, which names no move.
    pub shows_idea: bool,
    pub hint: Option<Hint>,
    /// Whether a hint has named a move in this attempt.
    pub is_hinted: bool,
    hinted_key: String,
    /// Set while the open run is the one with the rule on.
    pub rule_on: Option<RuleOn>,
    /// The hash of the run that was judged.
    judged: Option<u64>,
}

/// What the page keeps while it shows a solution's moves with the rule on.
pub(crate) struct RuleOn {
    /// The run to go back to.
    pub solution: Box<dyn Session>,
    /// Says which moves were not possible.
    pub skipped: Bilingual,
}

impl PuzzleState {
    pub fn new(puzzle: Puzzle, address: &Address) -> PuzzleState {
        PuzzleState {
            puzzle,
            verdict: PuzzleVerdict::Open,
            moves: 0,
            shows_idea: false,
            hint: None,
            is_hinted: false,
            hinted_key: progress::of_lesson(HINTED, address),
            rule_on: None,
            judged: None,
        }
    }

    /// Judges the run if it has changed, and returns whether the change solves the puzzle.
    pub fn follow(&mut self, session: &dyn Session) -> bool {
        // A stall and a harmless change leave nothing to solve.
        if self.rule_on.is_some() || self.judged == Some(session.hash()) || self.puzzle.effect() != Effect::Unsafe {
            return false;
        }
        let moves = puzzle::counted_moves(&self.puzzle, session).len();
        // A player makes one move at a time, so any other position comes from an earlier attempt or a link.
        if self.judged.is_none() || moves > self.moves + 1 {
            self.is_hinted |= progress::has_word(&self.hinted_key, &format!("{:x}", session.hash()));
        }
        // The next attempt has the same start, and no hints yet.
        if let Some(start) = self.judged.filter(|_| self.moves == 0) {
            self.store_position(start, false);
        }
        self.store_position(session.hash(), self.is_hinted);
        self.judged = Some(session.hash());
        self.verdict = puzzle::judge(&self.puzzle, session);
        self.moves = moves;
        self.hint = None;
        self.verdict == PuzzleVerdict::Solved
    }

    /// Gives the idea first, and then a move.
    pub fn give_hint(&mut self, session: &dyn Session) {
        if self.puzzle.hint.is_some() && !self.shows_idea && self.verdict == PuzzleVerdict::Open {
            self.shows_idea = true;
        } else {
            self.hint = Some(puzzle::hint(&self.puzzle, session));
        }
        if matches!(self.hint, Some(Hint::Next { .. })) {
            self.is_hinted = true;
            self.store_position(session.hash(), true);
        }
    }

    /// Stores whether the position with this hash was reached with hints.
    fn store_position(&self, hash: u64, is_hinted: bool) {
        let position = format!("{hash:x}");
        if progress::has_word(&self.hinted_key, &position) == is_hinted {
            return;
        }
        let stored = sites::recall(&self.hinted_key).unwrap_or_default();
        let mut positions = Vec::from_iter(stored.split_whitespace().filter(|known| *known != position));
        if is_hinted {
            positions.insert(0, &position);
        }
        positions.truncate(MOST_HINTED);
        sites::store(&self.hinted_key, &positions.join(" "));
    }
}
