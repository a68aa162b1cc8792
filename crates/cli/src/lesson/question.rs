//! Prints a question about a changed rule, and checks the answers that no solution proves: a stall, and a harmless change.

use crate::CommandError;
use crate::input::InputError;
use netsplit_analysis::flaws::{Flaw, is_stall};
use netsplit_analysis::why::{Failure, tell_failure};
use netsplit_run::puzzle::{Effect, LONGEST_STALL, Puzzle, Question};
use netsplit_run::{Session, open};
use netsplit_search::hunt::change::{ChangeSearch, Finding};
use netsplit_search::why_change_is_unknown;
use netsplit_sim::Localise;
use netsplit_teaching::lesson::puzzle;
use netsplit_teaching::lesson::puzzle::PuzzleVerdict;
use netsplit_text::Bilingual;
use std::io::Write;

/// Prints the change and the answer.
pub fn print(question: &Question, say: &impl Fn(&Bilingual) -> String, out: &mut impl Write) -> std::io::Result<()> {
    for edit in &question.edits {
        writeln!(out, "\nline {} of the script:", edit.line)?;
        for (sign, lines) in [('-', &edit.was), ('+', &edit.now)] {
            for line in lines {
                writeln!(out, "{sign} {line}")?;
            }
        }
    }
    writeln!(out, "\nanswer: {}", say(&question.answer.localise()))
}

/// Holds the answer against the run at the puzzle's start, and then against a search. Returns the mistake, if there is one.
pub fn check(
    puzzle: &Puzzle,
    question: &Question,
    session: &dyn Session,
    say: &impl Fn(&Bilingual) -> String,
    out: &mut impl Write,
) -> Result<Option<String>, CommandError> {
    writeln!(out)?;
    let mut mistake = None;
    if question.answer == Effect::Stalls {
        mistake = check_stall(puzzle, session, say, out)?;
    }
    if mistake.is_none() {
        mistake = search(question, say, out)?;
    }
    if let Some(mistake) = &mistake {
        writeln!(out, "{mistake}")?;
    }
    Ok(mistake)
}

fn check_stall(
    puzzle: &Puzzle,
    session: &dyn Session,
    say: &impl Fn(&Bilingual) -> String,
    out: &mut impl Write,
) -> Result<Option<String>, CommandError> {
    let Some(violation) = puzzle::violation(puzzle, session) else {
        let which = puzzle.breaks.map_or("every invariant", |breaks| breaks.name);
        return Ok(Some(format!(
            "NO STALL: after the solution, the run goes on for {LONGEST_STALL}, and {which} holds"
        )));
    };
    let name = violation.invariant;
    if puzzle::judge(puzzle, session) == PuzzleVerdict::FailsWithRule {
        return Ok(Some(format!("NOT CAUSED BY THE CHANGE: the run violates {name}, and fails in the original too")));
    }
    if !is_stall(session.scenario(), &Flaw::Invariant(name)) {
        return Ok(Some(format!("WRONG ANSWER: the run violates {name}, which is no check of progress")));
    }
    writeln!(out, "after the solution, the run goes on by itself, and violates {name}")?;
    writeln!(out, "with the rule on, it does not")?;
    if let Some(why) = &puzzle.why {
        writeln!(out, "   {}", say(why))?;
    }
    Ok(None)
}

/// Searches for one round, as the page does. It prints a find that is worse than the answer, and returns that mistake.
fn search(
    question: &Question,
    say: &impl Fn(&Bilingual) -> String,
    out: &mut impl Write,
) -> Result<Option<String>, CommandError> {
    let mut search = ChangeSearch::new(&question.original, &question.changed, 0, 1).map_err(InputError::from)?;
    while search.progress().percent < 100 {
        let (find, mistake) = match search.turn().map_err(InputError::from)? {
            Some(Finding::Unsafe(find)) => (find, "WRONG ANSWER: the change is unsafe"),
            Some(Finding::Stalls(find)) if question.answer == Effect::Harmless => {
                (find, "WRONG ANSWER: the change can stall")
            }
            _ => continue,
        };
        writeln!(out, "a search finds this run:")?;
        let mut session = open(find.scenario).map_err(InputError::from)?;
        session.advance(session.scenario().until, u32::MAX);
        if let Some(failure) = Failure::all(&*session).first() {
            crate::play::warn_of_moments(&*session, failure.event);
            for (number, note) in (1..).zip(tell_failure(&mut *session, failure, Some(&question.original)).notes) {
                writeln!(out, "{number}. {}", say(&note.text))?;
            }
        }
        return Ok(Some(mistake.to_owned()));
    }
    let progress = search.progress();
    let runs: u64 = progress.sizes.iter().map(|tried| tried.runs).sum();
    if question.answer == Effect::Harmless
        && let Some(why) = why_change_is_unknown(&question.changed, &progress.covered, runs)
    {
        return Ok(Some(format!("UNKNOWN: a search of {runs} runs shows nothing, because {}", why.en)));
    }
    writeln!(out, "a search of {runs} runs finds nothing against the answer")?;
    Ok(None)
}
