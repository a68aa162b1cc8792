//! Judges the run of a puzzle.
//!
//! Any moves that violate the invariant solve it, if the missing rule is to blame. Two checks make sure of that. The player may
//! only do what a network, a crash or a client can do. And the same moves must not violate the invariant with the rule on.
//! The second alone would accept a wiped disk whenever the replay happens to take another course.

mod hint;
mod texts;

pub use hint::{Hint, hint};
pub use netsplit_run::puzzle::{Effect, Move, Puzzle, Question, RuleOff};
pub use texts::instruction;

use netsplit_run::branches::begun;
use netsplit_run::by_hand::{is_paced, send_paced};
use netsplit_run::puzzle::{open_by_hand, run_on};
use netsplit_run::{Refusal, Session, Tree};
use netsplit_sim::{Fork, Intervention, InterventionKind, PlanPart, Span, Time, Violation};

/// How a puzzle's run stands at its cursor.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PuzzleVerdict {
    /// The invariant still holds.
    Open,
    /// It is violated, because the rule is off.
    Solved,
    /// The player has used a fault that puzzles do not allow.
    Forbidden(InterventionKind),
    /// The player went back into the start, and moved there.
    StartChanged,
    /// The same moves violate the invariant with the rule on, too.
    FailsWithRule,
}

/// One of the player's moves.
pub struct PlayedMove {
    /// The number of events before it.
    events: u32,
    time: Time,
    what: Intervention<Tree>,
}

/// The player's moves up to the cursor.
fn moves(session: &dyn Session) -> Vec<PlayedMove> {
    let mut moves = Vec::new();
    for done in session.interventions() {
        let events = begun(done.when, session.trace()).events;
        if events < session.cursor().events && PlanPart::cancelled_by(&done.what).is_none() && !is_paced(session, done)
        {
            moves.push(PlayedMove { events, time: done.when.at, what: done.what.clone() });
        }
    }
    moves
}

/// Plays the start in a run that has just begun.
pub fn play_start(puzzle: &Puzzle, session: &mut dyn Session) {
    while session.cursor().events < puzzle.start_events && session.step() {}
}

/// Plays the start and the recorded solution in a run that has just begun.
pub fn play_solution(puzzle: &Puzzle, session: &mut dyn Session) {
    play_start(puzzle, session);
    for next in &puzzle.solution {
        next.make(session);
    }
}

/// The violation that the puzzle asks for, if it has happened by the cursor.
pub fn violation<'s>(puzzle: &Puzzle, session: &'s dyn Session) -> Option<&'s Violation> {
    session.violations().iter().find(|it| puzzle.asks_for(it) && it.event.0 < session.cursor().events)
}

/// The moves that count: none after the violation.
pub fn counted_moves(puzzle: &Puzzle, session: &dyn Session) -> Vec<PlayedMove> {
    let mut moves = moves(session);
    if let Some(violation) = violation(puzzle, session) {
        moves.retain(|played| played.events <= violation.event.0);
    }
    moves
}

/// Judges the run at its cursor.
pub fn judge(puzzle: &Puzzle, session: &dyn Session) -> PuzzleVerdict {
    for played in counted_moves(puzzle, session) {
        if played.events < puzzle.start_events {
            return PuzzleVerdict::StartChanged;
        }
        if !is_allowed(played.what.kind()) {
            return PuzzleVerdict::Forbidden(played.what.kind());
        }
    }
    if violation(puzzle, session).is_none() {
        return PuzzleVerdict::Open;
    }
    match with_rule(puzzle, session) {
        Ok(replay) if violation(puzzle, &*replay.session).is_none() => PuzzleVerdict::Solved,
        _ => PuzzleVerdict::FailsWithRule,
    }
}

fn is_allowed(kind: InterventionKind) -> bool {
    use InterventionKind as Kind;
    match kind {
        Kind::Deliver | Kind::Drop | Kind::Duplicate | Kind::Delay | Kind::Fire | Kind::Invoke => true,
        Kind::Crash | Kind::Restart | Kind::Pause | Kind::Resume | Kind::Honest => true,
        Kind::Cut | Kind::Mend | Kind::Partition | Kind::Heal | Kind::Relink => true,
        Kind::Wipe | Kind::Disk | Kind::Clock | Kind::Damage | Kind::Network | Kind::Control => false,
        Kind::Silence | Kind::Equivocate | Kind::Replay | Kind::Corrupt | Kind::Deceive => false,
    }
}

/// The player's moves, made again with the rule on.
pub struct RuleReplay {
    /// The run, after the last move.
    pub session: Box<dyn Session>,
    /// The moves that were not possible in it, counted from 1.
    pub skipped: Vec<usize>,
}

/// Makes the moves that count again, with the rule on.
///
/// # Errors
/// The scenario cannot be played with the rule on.
pub fn with_rule(puzzle: &Puzzle, session: &dyn Session) -> Result<RuleReplay, Refusal> {
    let mut scenario = session.scenario().clone();
    match &puzzle.rule_off {
        RuleOff::Bug(bug) => scenario.bugs.retain(|name| name != bug.name),
        RuleOff::Change(question) => scenario = scenario.configured_like(&question.original),
    }
    let mut replay = open_by_hand(scenario)?;
    for opening in &puzzle.start {
        opening.make(&mut *replay);
    }
    if puzzle.effect() == Effect::Stalls {
        run_on(&mut *replay);
    }
    let mut original = copy(session);
    let mut skipped = Vec::new();
    for (number, played) in (1..).zip(counted_moves(puzzle, session)) {
        original.seek(played.events);
        // The player may have let time pass, and leases notice that. The move itself takes the last millisecond.
        let before = Time(played.time.0.saturating_sub(Span::millis(1).0));
        if before > replay.cursor().time {
            replay.advance(before, u32::MAX);
        }
        if !Move::of(&played.what, &*original).make(&mut *replay) {
            skipped.push(number);
        }
        send_paced(&mut *replay);
    }
    Ok(RuleReplay { session: replay, skipped })
}

/// The run up to its cursor.
fn copy(session: &dyn Session) -> Box<dyn Session> {
    session.fork(Fork::default().without_plan()).expect("a run by hand is no log, so it can be forked")
}
