//! Notes find their moments in a run, and say so if it does not show them.

use netsplit_run::notes::{LONGEST_NOTE, MOST_NOTES};
use netsplit_run::open_unhashed;
use netsplit_teaching::lesson::notes::{Misplaced, PlacedNote, place, read};

/// Each entry has the keys of one note, without its text.
fn file(notes: &[&str]) -> String {
    let tables = notes.iter().map(|keys| format!("[[note]]\ntext = 'Look.'\n{keys}\n"));
    format!("scenario = 'raft/vote-not-durable'\n{}", String::from_iter(tables))
}

fn placed(notes: &[&str]) -> Vec<Result<PlacedNote, Misplaced>> {
    let notes = read(&file(notes), None).unwrap();
    place(&notes.notes, &mut *open_unhashed(notes.scenario).unwrap())
}

fn millis(notes: &[&str]) -> Vec<Result<u64, Misplaced>> {
    placed(notes).into_iter().map(|note| note.map(|it| it.at.time.0 / 1_000_000)).collect()
}

#[test]
fn a_note_stands_at_its_condition_or_event_or_some_time_later() {
    assert_eq!(
        millis(&["after = '7ms'", "when = 'event crash'", "after = '2ms'", "when = 'violated'"]),
        [7, 65, 67, 95].map(Ok)
    );
    assert_eq!(placed(&["event = 5"])[0].as_ref().unwrap().at.events, 6);
}

#[test]
fn a_note_that_the_run_does_not_show_says_why_and_leaves_the_others_their_places() {
    for (keys, why) in [
        ("when = 'n3.role == leader'", Misplaced::NeverComes),
        ("after = '3000s'", Misplaced::NeverComes),
        ("event = 3", Misplaced::OutOfOrder),
        ("", Misplaced::SameMoment),
        ("after = '1ms'\nlook = ['non-voter']", Misplaced::MarksNobody),
    ] {
        assert_eq!(millis(&["when = 'event crash'", keys, "when = 'violated'"]), [Ok(65), Err(why), Ok(95)], "{keys}");
    }
}

#[test]
fn the_changes_are_those_of_the_marked_nodes_since_the_note_before() {
    let changes = |keys: &str| {
        let all = placed(&["when = 'n1.role == leader'", &format!("when = 'violated'\n{keys}")]);
        Vec::from_iter(all[1].clone().unwrap().changes.into_iter().map(|it| (it.node.0, it.row.label.en)))
    };
    assert_eq!(changes("look = ['n1', 'n2']\nchanges = ['role']"), [(1, "role".to_owned())]);
    assert_eq!(changes("look = ['n3']"), [(2, "voted for".to_owned())]);
    assert_eq!(changes("look = ['n2']\nchanges = false"), []);
}

#[test]
fn a_find_has_one_event_at_which_its_change_acts_or_several() {
    for (written, count) in [("7", 1), ("[7, 9]", 2), ("[]", 0)] {
        let notes = read(&format!("search.acts-at = {written}\n{}", file(&["event = 7"])), None).unwrap();
        assert_eq!(notes.search.unwrap().acts_at.len(), count);
    }
}

#[test]
fn a_file_beyond_the_limits_is_refused_with_the_limit() {
    let error = |text: String| read(&text, None).map(drop).unwrap_err().to_string();
    assert!(error(file(&[""; MOST_NOTES + 1])).contains("at most 20 notes"));
    assert!(error(file(&[&format!("zh = '{}'", "字".repeat(LONGEST_NOTE + 1))])).contains("at most 240 characters"));
    assert!(error(format!("answer = '{}'\n{}", "a".repeat(401), file(&[""]))).contains("at most 400 characters"));
    assert!(error(format!("next = 'raft/leader-crush'\n{}", file(&[""]))).contains("raft/leader-crash"));
    assert!(error(file(&["when = 'violated'\nevent = 3"])).contains("either `when` or `event`"));
}
