//! `puzzle.toml` has every key of a puzzle, and `puzzle.link` is what the release's `netsplit link` printed for it.

use netsplit_run::link;
use netsplit_run::puzzle::RuleOff;
use netsplit_teaching::lesson;
use netsplit_teaching::lesson::puzzle::{PuzzleVerdict, judge, play_solution};
use netsplit_text::told;

#[test]
fn its_puzzle_opens_whole_and_its_solution_counts() {
    let (linked, _) = link::lesson::decode(include_str!("puzzle.link")).expect("a lesson's link").expect("it opens");
    for text in [include_str!("puzzle.toml"), &linked] {
        let lesson = lesson::read(text).expect("a lesson");
        let puzzle = lesson.puzzle.as_ref().expect("a puzzle");
        assert_eq!(lesson.steps[0].text, told!("n1 has asked twice.", "n1 问了两次。"));
        assert!(matches!(puzzle.rule_off, RuleOff::Bug(bug) if bug.name == "deliver-on-receipt"));
        assert_eq!(puzzle.breaks.map(|it| it.name), Some("causal-delivery"));
        assert_eq!(puzzle.hint, Some(told!("n3 need not hear the questions.", "n3 不必听到问题。")));
        assert_eq!(puzzle.why, Some(told!("The answer waits for its question.", "回答会等待它的问题。")));

        let mut session = lesson::begin(&lesson).expect("it can be played");
        play_solution(puzzle, &mut *session);
        assert_eq!(judge(puzzle, &*session), PuzzleVerdict::Solved);
        assert_eq!((puzzle.start.len(), puzzle.solution.len()), (2, 5));
    }
}
