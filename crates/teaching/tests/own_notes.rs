//! Own notes stand at the moves that they were written for, or nowhere, and their file loses no text.

use netsplit_run::by_hand::make_move;
use netsplit_run::{Scenario, Session, gallery, open};
use netsplit_sim::{Control, Intervention, NodeId};
use netsplit_teaching::lesson::notes::{Misplaced, begin, place, read};
use netsplit_teaching::lesson::{Draft, OwnNotes};

/// A run by hand in which the election timers of these servers expire.
fn played(scenario: Scenario, candidates: &[u16]) -> Box<dyn Session> {
    let mut session = open(scenario).unwrap();
    session.advance(netsplit_sim::Time::ZERO, u32::MAX);
    make_move(&mut *session, Intervention::Control(Control::ByHand(true))).unwrap();
    for node in candidates {
        make_move(&mut *session, Intervention::Fire(NodeId(*node).into(), Some("election".to_owned()))).unwrap();
    }
    session
}

fn sandbox(candidates: &[u16]) -> Box<dyn Session> {
    played(gallery::find("raft/sandbox").unwrap(), candidates)
}

fn draft(text: &str, session: &dyn Session) -> Draft {
    let mut draft = Draft::at_cursor(session).unwrap();
    (draft.text, draft.look) = (text.to_owned(), vec!["n5".to_owned()]);
    draft
}

/// The text of each note that the run shows.
fn shown(own: &OwnNotes, run: &dyn Session) -> Vec<Result<String, Misplaced>> {
    let file = read(&own.print(), Some(run.scenario())).unwrap();
    let mut second = begin(&file.notes, run.scenario(), run.interventions()).unwrap();
    place(&file.notes, &mut *second).into_iter().map(|note| Ok(note?.text.en)).collect()
}

#[test]
fn a_note_is_shown_only_after_the_moves_that_it_was_written_for() {
    let mut own = OwnNotes::default();
    own.write(&draft("second", &*sandbox(&[0, 1])), None, &[]);
    own.write(&draft("first", &*sandbox(&[0])), None, &[]);
    let (first, second, gone) = (Ok("first".to_owned()), Ok("second".to_owned()), Err(Misplaced::OtherRun));
    assert_eq!(shown(&own, &*sandbox(&[0, 1, 2])), [first.clone(), second.clone()]);
    assert_eq!(shown(&own, &*sandbox(&[0])), [first.clone(), gone.clone()]);
    assert_eq!(shown(&own, &*sandbox(&[0, 2])), [first.clone(), gone.clone()]);
    assert_eq!(shown(&own, &*sandbox(&[2, 1])), [gone.clone(), gone.clone()], "the same move after another one");

    let mut smaller = gallery::find("raft/sandbox").unwrap();
    smaller.nodes.insert("server".to_owned(), 3);
    assert_eq!(shown(&own, &*played(smaller, &[0, 1])), [gone.clone(), gone], "the node to look at is gone");

    own.write(&draft("second", &*sandbox(&[0, 2])), Some(1), &[]);
    assert_eq!(shown(&own, &*sandbox(&[0, 2])), [first, second.clone()]);
    own.write(&draft("", &*sandbox(&[0])), Some(0), &[]);
    assert_eq!(shown(&own, &*sandbox(&[0, 2])), [second]);
}

#[test]
fn any_text_comes_back_and_a_title_needs_no_note() {
    let (run, text) = (sandbox(&[0]), r#"<b>"it's" \n [[note]] # 注释"#);
    let mut own = OwnNotes::default();
    own.set_title(text);
    assert!(netsplit_run::file::has_notes(&own.print()));
    assert_eq!(read(&own.print(), Some(run.scenario())).unwrap().title.unwrap().en, text);
    own.write(&draft(&format!(" {text}\n"), &*run), None, &[]);
    assert_eq!(shown(&own, &*run), [Ok(text.to_owned())]);
}

#[test]
fn the_notes_of_a_file_keep_their_moments_and_marks_when_they_become_own() {
    let keys = ["after = '7ms'", "when = 'n3.role == leader'", "when = 'violated'\nwrong = { leader = 'leads' }"];
    let tables = String::from_iter(keys.map(|keys| format!("[[note]]\ntext = 'Look.'\nzh = '看。'\n{keys}\n")));
    let file = read(&format!("scenario = 'raft/vote-not-durable'\n[show]\ntimers = false\n{tables}"), None).unwrap();
    let own = read(&OwnNotes::of(&file, &[]).print(), Some(&file.scenario)).unwrap();
    let [before, after] = [&file, &own].map(|it| {
        let placed = place(&it.notes, &mut *begin(&it.notes, &it.scenario, &[]).unwrap());
        Vec::from_iter(placed.into_iter().map(Result::ok))
    });
    assert_eq!(Vec::from_iter(before.iter().map(Option::is_some)), [true, false, true]);
    assert_eq!(before, after);
}

#[test]
fn a_link_leaves_generated_notes_out_until_somebody_changes_them() {
    let session = sandbox(&[0]);
    let read = |text: &str| read(text, Some(session.scenario())).unwrap();
    let generated = read("title = 'Unsafe'\nsearch.generated = true\n[[note]]\nevent = 0\ntext = 'Ours.'");
    let held = read(&OwnNotes::for_link(&generated));
    assert_eq!((held.notes.len(), held.title), (0, generated.title.clone()));

    let changes: [&dyn Fn(&mut OwnNotes); 2] =
        [&|notes| notes.set_title("Mine"), &|notes| notes.write(&draft("Mine.", &*session), None, &[])];
    for change in changes {
        let mut notes = OwnNotes::of(&generated, &[]);
        change(&mut notes);
        let held = OwnNotes::for_link(&read(&notes.print()));
        assert!(held.contains("Ours.") && held.contains("Mine"), "{held}");
    }
}
