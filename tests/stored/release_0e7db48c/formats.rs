//! A sample of each format that the release added. Its page wrote `changed-rule.link`, and its command the other links.
//! The hashes and events are those that its command printed.

use netsplit_analysis::why::notes_of_find;
use netsplit_run::{Recorded, Session, Verdict, file, link, open, open_link};
use netsplit_script::script::moments;
use netsplit_sim::{EventId, NodeId};
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::{self, Attempt, Subject, notes};
use std::rc::Rc;

fn name(session: &dyn Session, node: NodeId) -> &str {
    &session.names()[node.index()]
}

/// The messages of a subject, each as `n1 to n2`.
fn messages(subject: &Subject, session: &dyn Session) -> Vec<String> {
    let names = subject.messages().map(|message| message.row.name);
    names.map(|it| format!("{} to {}", name(session, it.from), name(session, it.to))).collect()
}

/// Its rows, each as `n1: votes`.
fn rows(subject: &Subject, session: &dyn Session) -> Vec<String> {
    subject.rows.iter().map(|(node, row)| format!("{}: {}", name(session, *node), row.label.en)).collect()
}

#[test]
fn its_course_keeps_its_files() {
    let course = file::course(include_str!("course.toml")).expect("a course");
    assert_eq!(course.files, ["slides", "week1/reading.pdf"]);
}

#[test]
fn its_script_checks_and_marks_the_messages_that_are_sent() {
    let mut session = file::open(include_str!("sent.toml")).expect("a scenario");
    session.advance(session.scenario().until, u32::MAX);
    let [violation] = session.violations() else { panic!("{:?}", session.violations()) };
    let evidence = violation.evidence.last().expect("evidence");
    assert_eq!((name(&*session, evidence.node), evidence.text.as_str()), ("n3", "says no to n1"));
    assert_eq!(violation.event, EventId(5));

    let Recorded::Run(recording) = session.recorded() else { panic!("a script has a recording") };
    let mut marked = Vec::new();
    recording.watch(0..session.cursor().events, &mut |_, world| {
        for moment in moments(recording, world).expect("no mistake") {
            marked.push(format!("{} {} to {}", name(&*session, moment.node), moment.text.en, moment.messages.len()));
        }
    });
    assert_eq!(marked, ["n1 sends question to 2", "n2 sends vote to 1", "n3 sends vote to 1"]);
}

/// Two nodes overwrite each other's value. That is causal, and does not converge.
#[test]
fn its_scenario_expects_a_verdict_on_causal_convergence() {
    let scenario = file::parse(include_str!("causal-convergence.toml")).expect("a scenario");
    let link = link::decode(include_str!("causal-convergence.link")).expect("a link");
    assert_eq!(link.scenario.expect, scenario.expect);

    let mut session = open(scenario).expect("it can be played");
    session.advance(session.scenario().until, u32::MAX);
    assert_eq!(format!("{:016x}", session.hash()), "ad8690c1ce329575");
    assert_eq!(Vec::from_iter(session.expectations().iter().map(|it| it.met)), [Some(true), Some(true)]);
}

#[test]
fn its_notes_keep_their_subjects() {
    let file = notes::read(include_str!("notes.toml"), None).expect("notes");
    let mut session = notes::begin(&file.notes, &file.scenario, &[]).expect("it can be played");
    let placed = notes::place(&file.notes, &mut *session);
    let [Ok(vote), Ok(crash)] = &placed[..] else { panic!("{placed:?}") };

    assert_eq!(messages(&vote.subject, &*session), ["n1 to n3", "n3 to n1"]);
    assert_eq!(rows(&vote.subject, &*session), ["n3: voted for"]);
    let [quorum] = &vote.subject.counts[..] else { panic!("{:?}", vote.subject.counts) };
    assert_eq!(Vec::from_iter(quorum.members.iter().map(|node| name(&*session, *node))), ["n1", "n3"]);
    // Without `acts = false`, the crash would be drawn.
    assert!(crash.subject.acts.is_empty());
}

#[test]
fn its_lesson_keeps_its_subject() {
    let lesson = lesson::read(include_str!("lesson.toml")).expect("a lesson");
    let (attempt, session) = Attempt::begin(Rc::new(lesson), 1).expect("the step begins");
    let subject = attempt.subject(&*session);
    assert_eq!(messages(&subject, &*session), ["n1 to n2"]);
    assert_eq!(rows(&subject, &*session), ["n1: votes"]);
}

#[test]
fn its_short_link_to_a_changed_rule_keeps_the_edit_and_gets_its_notes_again() {
    let (address, _) = Address::parse(include_str!("changed-rule.link").trim()).expect("it opens");
    let Address::Notes(text, Some(run)) = address else { panic!("{address}") };
    assert_eq!(open_link(&run).expect("it can be played").verdict, Verdict::Verified);

    let file = notes::read(&text, Some(&run.scenario)).expect("notes");
    let search = file.search.as_ref().expect("a search wrote them");
    let [edit] = &search.edits[..] else { panic!("{:?}", search.edits) };
    assert_eq!((edit.line, edit.now[0].trim()), (63, "send Vote(true) to coordinator"));
    assert_eq!(search.acts_at, [EventId(8)]);

    let original = file.original_to_tell().expect("the link has left its notes out");
    let told = notes_of_find(&run.scenario, Some(&original)).expect("the run fails");
    let title = notes::read(&told, Some(&run.scenario)).expect("notes").title.expect("a title");
    assert_eq!(title.en, "Unsafe: c1 commits, but p2 has aborted");
}
