//! The answers of the course's questions about changed rules, held against the search.

use netsplit_run::puzzle::{Effect, Puzzle, Question};
use netsplit_search::hunt::change::{ChangeSearch, Finding};
use netsplit_teaching::{PUZZLES, lesson};

fn questions() -> Vec<(&'static str, Question)> {
    let mut all = Vec::new();
    for name in PUZZLES {
        let lesson = lesson::read(lesson::text(name).unwrap()).unwrap();
        all.extend(lesson.puzzle.as_ref().and_then(Puzzle::question).map(|question| (*name, question.clone())));
    }
    all
}

/// The worst that this percentage of a round finds. It tells of a stall only at the round's end.
fn worst_found(question: &Question, percent: u32) -> Effect {
    let mut search = ChangeSearch::new(&question.original, &question.changed, 0, 1).unwrap();
    let mut worst = Effect::Harmless;
    while search.progress().percent < percent {
        match search.turn().unwrap() {
            Some(Finding::Unsafe(_)) => return Effect::Unsafe,
            Some(Finding::Stalls(_)) => worst = Effect::Stalls,
            None => {}
        }
    }
    worst
}

#[test]
fn a_short_search_refutes_no_answer() {
    for (name, question) in questions() {
        // One unsafe change shows that the search is long enough to find anything.
        if question.answer != Effect::Unsafe || name == "what-if-own-vote-is-not-noted" {
            assert_eq!(worst_found(&question, 10) == Effect::Unsafe, question.answer == Effect::Unsafe, "{name}");
        }
    }
}

/// An unsafe change needs no search, because its solution proves the answer.
#[test]
fn a_whole_round_finds_each_stall_and_nothing_in_a_harmless_change() {
    for (name, question) in questions() {
        if question.answer != Effect::Unsafe {
            assert_eq!(worst_found(&question, 100), question.answer, "{name}");
        }
    }
}
