//! `notes.toml` has every key of a file of notes, and `notes.link` is what the release's `netsplit link` printed for it.
//! The two links with `?moves=` are from the release's page.

use netsplit_protocols::picture::PictureKind;
use netsplit_run::{Scenario, Tree, link, open_link};
use netsplit_sim::Planned;
use netsplit_teaching::lesson;
use netsplit_teaching::lesson::notes::{Note, PlacedNote, begin, place, read};
use netsplit_teaching::lesson::puzzle::{PuzzleVerdict, judge};
use netsplit_text::told;

fn file_of(linked: &str) -> String {
    link::lesson::decode(linked).expect("a lesson's link").expect("it opens").0
}

fn run_of(linked: &str) -> link::Link {
    link::lesson::moves(linked.trim()).expect("it has moves").expect("they open")
}

fn placed(notes: &[Note], scenario: &Scenario, moves: &[Planned<Tree>]) -> Vec<PlacedNote> {
    let mut session = begin(notes, scenario, moves).expect("it can be played");
    place(notes, &mut *session).into_iter().map(|note| note.expect("the run shows it")).collect()
}

#[test]
fn its_file_of_notes_opens_whole() {
    for text in [include_str!("notes.toml"), &file_of(include_str!("notes.link"))] {
        let file = read(text, None).expect("notes");
        assert_eq!(file.title, Some(told!("One vote too many", "多投了一票")));
        let notes = placed(&file.notes, &file.scenario, &[]);
        assert_eq!(Vec::from_iter(notes.iter().map(|note| note.at.events)), [7, 10, 13]);
        assert_eq!(Vec::from_iter(notes.iter().map(|note| note.marks.wrong.len())), [0, 0, 2]);
        assert_eq!(Vec::from_iter(notes.iter().map(|note| note.picture == PictureKind::Cards)), [false, false, true]);
        assert_eq!(notes[0].text, told!("The election has begun.", "选举开始了。"));
        assert_eq!((&notes[1].caption, notes[1].marks.look.len()), (&Some(told!("n3 crashes", "n3 崩溃")), 1));

        let fixed = file.with_rule.expect("it has the run with the rule");
        assert!(fixed.scenario.bugs.is_empty() && fixed.scenario.config.contains_key("pre-vote"));
        assert_eq!(placed(&[fixed.note], &fixed.scenario, &[])[0].at.events, 11);
    }
}

#[test]
fn its_link_with_own_notes_shows_them_at_their_moves() {
    let linked = include_str!("own-notes.link");
    let run = run_of(linked);
    let file = read(&file_of(linked), Some(&run.scenario)).expect("notes");
    assert_eq!(file.title.expect("a title").en, "Can n3 be elected?");
    let notes = placed(&file.notes, &run.scenario, &run.interventions);
    let shown = Vec::from_iter(notes.iter().map(|note| (note.at.events, note.text.en.as_str())));
    assert_eq!(shown, [(8, "n3 asks for votes."), (12, "The others vote.")]);
}

#[test]
fn its_link_with_the_moves_of_a_puzzle_is_still_a_solution() {
    let linked = include_str!("puzzle-moves.link");
    assert_eq!(link::lesson::without_moves(linked), "lesson/two-leaders/1");
    let lesson = lesson::read(lesson::text("two-leaders").expect("a puzzle")).expect("it is read");
    let session = open_link(&run_of(linked)).expect("it can be played").session;
    assert_eq!(format!("{:016x}", session.hash()), "7c0b4baff5d71bd4");
    assert_eq!(judge(lesson.puzzle.as_ref().expect("a puzzle"), &*session), PuzzleVerdict::Solved);
}
