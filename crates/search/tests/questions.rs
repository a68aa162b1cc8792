//! The answers of the course's questions about changed rules, held against the search.

use crate::told_finds::{mistakes_in_notes, played};
use netsplit_analysis::why::Failure;
use netsplit_run::puzzle::{Effect, Puzzle, Question};
use netsplit_search::hunt::change::{ChangeSearch, Finding};
use netsplit_teaching::lesson::puzzle::play_solution;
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

/// *Let Netsplit find it* tells this run.
#[test]
fn the_told_solution_of_a_question_reaches_its_goal() {
    for (name, question) in questions().into_iter().filter(|(_, question)| question.answer == Effect::Unsafe) {
        let lesson = lesson::read(lesson::text(name).unwrap()).unwrap();
        let puzzle = lesson.puzzle.as_ref().unwrap();
        let mut session = lesson::begin(&lesson).unwrap();
        play_solution(puzzle, &mut *session);
        let find = session.scenario().clone().with_deeds(session.interventions());
        let told = Failure::all(&*played(&find)).first().expect(name).name;
        assert!(puzzle.breaks.is_none_or(|goal| goal.name == told), "{name}: {told}");
        assert_eq!(mistakes_in_notes(&find, &question.original), [], "{name}");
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
