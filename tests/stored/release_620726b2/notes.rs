//! `notes.toml` has the keys that the release added to a file of notes, and `notes.link` is what its `netsplit link` printed.

use netsplit_run::link;
use netsplit_teaching::lesson::notes::{begin, place, read};
use netsplit_text::told;

#[test]
fn its_file_of_notes_opens_whole() {
    let (linked, _) = link::lesson::decode(include_str!("notes.link")).expect("a lesson's link").expect("it opens");
    for text in [include_str!("notes.toml"), &linked] {
        let file = read(text, None).expect("notes");
        assert_eq!(file.question, Some(told!("Can a read miss a write?", "读会错过写吗？")));
        let answer = told!("Yes, if its quorum does not overlap that of the write.", "会，如果读写的法定人数不相交。");
        assert_eq!(file.answer, Some(answer));
        assert_eq!(file.allowed, Some(told!("a stale read", "过期读")));
        assert_eq!(file.next.as_deref(), Some("raft/leader-crash"));

        let mut session = begin(&file.notes, &file.scenario, &[]).expect("it can be played");
        let note = place(&file.notes, &mut *session).remove(0).expect("the run shows it");
        assert_eq!((note.at.events, note.marks.wrong.len()), (28, 1));
    }
}
