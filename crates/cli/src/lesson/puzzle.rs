//! Prints a puzzle, and judges its recorded solution.

use crate::CommandError;
use netsplit_run::Session;
use netsplit_run::puzzle::Puzzle;
use netsplit_sim::Localise;
use netsplit_teaching::lesson::puzzle;
use netsplit_teaching::lesson::puzzle::PuzzleVerdict;
use netsplit_text::Bilingual;
use std::io::Write;

/// Plays the solution from the puzzle's start. Returns the mistake, if it does not solve the puzzle.
pub fn solve(
    puzzle: &Puzzle,
    session: &mut dyn Session,
    say: &impl Fn(&Bilingual) -> String,
    out: &mut impl Write,
) -> Result<Option<String>, CommandError> {
    if let puzzle::RuleOff::Bug(bug) = puzzle.rule_off {
        writeln!(out, "   rule off: {}", say(&bug.rule_text().localise()))?;
    }
    if let Some(breaks) = puzzle.breaks {
        writeln!(out, "   invariant: {}: {}", breaks.name, say(&breaks.statement.localise()))?;
    }
    if let Some(hint) = &puzzle.hint {
        writeln!(out, "   hint: {}", say(hint))?;
    }
    writeln!(out)?;
    for (number, next) in (1..).zip(&puzzle.solution) {
        writeln!(out, "{number}. {}", say(&puzzle::instruction(next, session)))?;
        next.make(session);
    }
    let verdict = puzzle::judge(puzzle, session);
    if verdict != PuzzleVerdict::Solved {
        let mistake = format!("NOT SOLVED: {}", verdict.localise().en);
        writeln!(out, "\n{mistake}")?;
        return Ok(Some(mistake));
    }
    writeln!(out, "\nsolved at move {}", puzzle::counted_moves(puzzle, session).len())?;
    let replay = puzzle::with_rule(puzzle, session).map_err(super::failed)?;
    let kept = puzzle.breaks.map_or("every invariant", |breaks| breaks.name);
    writeln!(out, "with the rule on, {kept} holds. {}", say(&replay.skipped_text()))?;
    if let Some(why) = &puzzle.why {
        writeln!(out, "   {}", say(why))?;
    }
    Ok(None)
}
