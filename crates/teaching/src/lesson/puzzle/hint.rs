//! Finds a next move for a puzzle's player, who may have left the recorded solution.
//!
//! It tries every ending of that solution, with the nodes of a part in each other's places, and leaves out impossible moves. It
//! also tries any two deliveries or timeouts. The hint is the first move of the shortest try that the judge accepts. The rest of
//! that try is among the tries for the next hint, so a player who follows the hints arrives.

use super::{Move, Puzzle, PuzzleVerdict, copy, judge, moves, violation};
use netsplit_run::Session;
use netsplit_run::by_hand::possible_moves;
use netsplit_run::puzzle::WaitingMessage;
use netsplit_sim::{NodeId, Target};

/// All orders of four nodes.
const MOST_RENAMINGS: usize = 24;
/// The search for two moves tries so many for each.
const MOST_CHOICES: usize = 16;
/// Further back than this, the player may as well start again.
const MOST_BACK: usize = 5;

/// Advice for a puzzle's player.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Hint {
    /// A solution goes on with this move.
    Next {
        /// The move.
        next: Move,
        /// The number of moves that this solution still needs, with that one.
        left: usize,
    },
    /// No solution was found from here, but one from an earlier moment.
    GoBack {
        /// The number of moves since then.
        moves: usize,
        /// The number of events until then.
        events: u32,
    },
    /// No solution was found from the latest moments.
    StartAgain,
}

/// A hint for an unsolved run at its cursor.
pub fn hint(puzzle: &Puzzle, session: &dyn Session) -> Hint {
    if let Some(mut solution) = solve(puzzle, session) {
        return Hint::Next { left: solution.len(), next: solution.swap_remove(0) };
    }
    let mut earlier = copy(session);
    for (back, played) in (1..=MOST_BACK).zip(moves(session).iter().rev()) {
        earlier.seek(played.events);
        if solve(puzzle, &*earlier).is_some() {
            return Hint::GoBack { moves: back, events: played.events };
        }
    }
    Hint::StartAgain
}

/// Which of several messages with the same type, sender and receiver a try takes.
#[derive(Clone, Copy)]
enum Preference {
    AsRecorded,
    /// After a timeout too many, the older ones are out of date.
    Newest,
}

/// The shortest solution that is found from the cursor. It has at least one move.
fn solve(puzzle: &Puzzle, session: &dyn Session) -> Option<Vec<Move>> {
    if session.cursor().events < puzzle.start_events || judge(puzzle, session) != PuzzleVerdict::Open {
        return None;
    }
    let mut search = Search { puzzle, session, best: None };
    for renaming in renamings(session.parts()) {
        let solution: Vec<_> = puzzle.solution.iter().map(|recorded| renamed(recorded, &renaming)).collect();
        for first in 0..solution.len() {
            search.attempt(&solution[first..], Preference::AsRecorded);
            search.attempt(&solution[first..], Preference::Newest);
        }
    }
    for first in choices(session) {
        search.attempt(std::slice::from_ref(&first), Preference::AsRecorded);
        let mut after = copy(session);
        first.make(&mut *after);
        for second in choices(&*after) {
            search.attempt(&[first.clone(), second], Preference::AsRecorded);
        }
    }
    search.best
}

fn choices(session: &dyn Session) -> Vec<Move> {
    possible_moves(session).iter().take(MOST_CHOICES).map(|what| Move::of(what, session)).collect()
}

struct Search<'a> {
    puzzle: &'a Puzzle,
    session: &'a dyn Session,
    best: Option<Vec<Move>>,
}

impl Search<'_> {
    /// Makes the possible moves of a list, and keeps them if they are the shortest solution so far.
    fn attempt(&mut self, list: &[Move], preference: Preference) {
        let mut run = copy(self.session);
        let mut made = Vec::new();
        for next in list {
            if self.best.as_ref().is_some_and(|best| best.len() <= made.len() + 1) {
                return;
            }
            let mut next = next.clone();
            if let (Move::Message(_, message), Preference::Newest) = (&mut next, preference) {
                message.skip = message.candidates(&*run).len().saturating_sub(1);
            }
            if next.make(&mut *run) {
                made.push(next);
            } else if made.is_empty() {
                return; // The next ending is the same try.
            }
            if violation(self.puzzle, &*run).is_some() {
                if judge(self.puzzle, &*run) == PuzzleVerdict::Solved {
                    self.best = Some(made);
                }
                return;
            }
        }
    }
}

/// Permutations of the nodes that keep each in its part. The first changes nothing.
fn renamings(parts: &[usize]) -> Vec<Vec<NodeId>> {
    let mut all = vec![Vec::from_iter((0..parts.len() as u16).map(NodeId))];
    for node in 0..parts.len() {
        for known in all.clone() {
            for other in (0..node).filter(|other| parts[*other] == parts[node]) {
                let mut swapped = known.clone();
                swapped.swap(node, other);
                all.push(swapped);
            }
        }
        all.truncate(MOST_RENAMINGS);
    }
    all
}

fn renamed(recorded: &Move, renaming: &[NodeId]) -> Move {
    match recorded {
        Move::Message(action, message) => {
            let from = renaming[message.from.index()];
            let to = renaming[message.to.index()];
            Move::Message(*action, WaitingMessage { from, to, ..message.clone() })
        }
        Move::Other(what) => {
            let mut nodes = Vec::new();
            for target in what.targets() {
                if let Target::Node(node) = target {
                    nodes.push(renaming[node.index()]);
                }
            }
            Move::Other(what.aimed(&nodes))
        }
    }
}
