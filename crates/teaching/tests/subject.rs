//! The subject of a note or a step has the acts, rows and counts that its text is about.

use netsplit_analysis::picture::Act;
use netsplit_protocols::picture::Progress;
use netsplit_run::{Session, open_unhashed};
use netsplit_sim::NodeId;
use netsplit_teaching::lesson::notes::{Misplaced, PlacedNote, place, read};
use netsplit_teaching::lesson::subject::{Acts, Labelled, Mark, Missing};
use netsplit_teaching::lesson::{self, Attempt, Subject};
use std::rc::Rc;

/// n1 and n2 ask for votes at 50 ms. n3 votes for n1, crashes, restarts, and votes for n2. The requests between n1 and n2 are slow.
const RUN: &str = "scenario = 'raft/vote-not-durable'\n";

/// The last of some notes, each given by its keys without its text.
fn last(notes: &[&str]) -> (Result<PlacedNote, Misplaced>, Box<dyn Session>) {
    let tables = notes.iter().map(|keys| format!("[[note]]\ntext = 'Look.'\n{keys}\n"));
    let file = read(&format!("{RUN}{}", String::from_iter(tables)), None).unwrap();
    let mut session = open_unhashed(file.scenario).unwrap();
    (place(&file.notes, &mut *session).pop().unwrap(), session)
}

fn in_words(subject: &Subject, session: &dyn Session) -> Vec<String> {
    let name = |node: NodeId| &session.names()[node.index()];
    let label = |it: &Labelled| {
        let mut words = Vec::from_iter(it.number.map(|number| number.to_string()));
        match &it.what {
            Acts::Mark(_, node, Mark::Fault(kind)) => words.push(format!("{} {}", name(node.unwrap()), kind.name())),
            Acts::Mark(_, node, Mark::Timeout(timer)) => words.push(format!("{} {timer}", name(node.unwrap()))),
            Acts::Mark(_, node, Mark::Request(_)) => words.push(format!("{} request", name(node.unwrap()))),
            Acts::Messages(all, _) => words.push(all[0].row.tag.name.to_owned()),
        }
        for message in it.messages() {
            let sign = match message.progress {
                Progress::Arrived => "→",
                Progress::InFlight(_) => "…",
                Progress::Lost => "×",
            };
            words.push(format!("{}{sign}{}", name(message.row.name.from), name(message.row.name.to)));
        }
        words.extend((it.times > 1).then(|| format!("{} times", it.times)));
        words.join(" ")
    };
    subject.acts.iter().map(label).collect()
}

fn acts(notes: &[&str]) -> Vec<String> {
    let (note, session) = last(notes);
    in_words(&note.unwrap().subject, &*session)
}

#[test]
fn by_default_the_acts_follow_from_the_condition() {
    assert_eq!(acts(&["when = 'event send RequestVote from n2'"]), ["RequestVote n2…n1 n2…n3"]);
    assert_eq!(acts(&["when = 'n3.votedFor == n1'"]), ["1 RequestVote n1→n3", "2 RequestVoteReply n3…n1"]);
    assert_eq!(
        acts(&["when = 'n3.votedFor == n1'\nafter = '6ms'"]),
        ["1 RequestVote n1→n3", "2 RequestVoteReply n3→n1"]
    );
    assert_eq!(acts(&["event = 5"]), ["1 n1 election", "2 RequestVote n1…n2 n1…n3"]);
    assert_eq!(acts(&["when = 'time > 52ms'"]), [""; 0]);
    assert_eq!(acts(&["after = '85ms'"]), ["1 n3 crash", "2 n3 restart"]);
    // The note before has told of the crash.
    assert_eq!(acts(&["when = 'event crash'", "after = '20ms'"]), ["n3 restart"]);
}

#[test]
fn named_acts_are_those_since_the_note_before_or_else_the_latest() {
    let votes = "when = 'violated'\nsubject.acts = ['event send RequestVoteReply from n3']";
    assert_eq!(acts(&[votes]), ["RequestVoteReply n3→n1 n3→n2"]);
    assert_eq!(acts(&["when = 'event crash'", votes]), ["RequestVoteReply n3→n2"]);
    let earlier = "when = 'violated'\nsubject.acts = ['event restart', 'event send AppendEntries from n1 to n3']";
    assert_eq!(acts(&["when = 'event crash'", earlier]), ["1 AppendEntries n1×n3", "2 n3 restart"]);
    assert_eq!(acts(&["when = 'violated'\nsubject.acts = false"]), [""; 0]);
    assert_eq!(acts(&["after = '240ms'\nsubject.acts = ['event timer heartbeat']"]), ["n1 heartbeat 2 times"]);
}

#[test]
fn every_act_of_a_run_is_named_exactly_by_its_condition() {
    let (_, run) = last(&["after = '200ms'"]);
    let (trace, end) = (run.trace(), run.cursor().latest().unwrap());
    let messages = trace.messages_in(0..trace.sent()).map(|(id, _)| Act::Message(id));
    for act in messages.chain(trace.faults().iter().map(|fault| Act::Event(fault.event))) {
        let condition = act.condition(trace, run.names(), end).unwrap();
        let subject = last(&[&format!("event = {}\nsubject.acts = ['{condition}']", end.0)]).0.unwrap().subject;
        let found = Vec::from_iter(subject.acts.iter().flat_map(Labelled::acts));
        // The scenario's faults that delay a message stand for that message.
        assert!(
            found == [act] || matches!((act, &found[..]), (Act::Event(_), [Act::Message(_)])),
            "{condition}: {found:?}"
        );
    }
}

#[test]
fn a_named_subject_outranks_what_show_leaves_out_and_a_default_adds_no_node() {
    let show = "when = 'n3.votedFor == n1'\nshow = { nodes = ['n1', 'n2'], rows = ['log'], messages = false }";
    assert_eq!(acts(&[show]), [""; 0]);
    let named = format!("{show}\nsubject = {{ acts = ['event deliver'], rows = {{ n3 = ['voted for'] }} }}");
    let note = last(&[&named]).0.unwrap();
    let (_, row) = &note.subject.rows[0];
    assert!(note.direction.shows_node(NodeId(2)) && note.direction.shows_row(&row.label));
    assert_eq!(note.subject.messages().count(), 1);
}

#[test]
fn a_subject_that_the_run_lacks_is_a_mistake() {
    for (keys, missing) in [
        ("acts = ['event crash', 'event partition']", Missing::Act(1)),
        ("acts = ['event boot']", Missing::Act(0)),
        ("rows.n1 = ['lgo']", Missing::Row),
        ("counts = ['chosen']", Missing::Count),
    ] {
        assert_eq!(last(&[&format!("when = 'violated'\nsubject.{keys}")]).0, Err(Misplaced::Lacks(missing)), "{keys}");
    }
    let error = read(&format!("{RUN}[[note]]\ntext = 'A'\nsubject.acts = ['event send Vote']"), None).unwrap_err();
    assert!(error.to_string().contains("RequestVote"), "{error}");
}

#[test]
fn a_step_tells_of_the_step_before_whether_it_is_reached_by_playing_or_by_its_link() {
    let steps = "[[step]]\ntext = 'A'\nuntil = 'event crash'\n[[step]]\ntext = 'B'\nuntil = 'n3.votedFor == n2'\n\
        [[step]]\ntext = 'C'\n[[step]]\ntext = 'D'";
    let lesson = Rc::new(lesson::read(&format!("title = 'T'\nabout = 'A'\nminutes = 1\n{RUN}{steps}")).unwrap());
    let (mut played, mut run) = Attempt::begin(lesson.clone(), 0).unwrap();
    let votes = ["1 n3 restart", "2 RequestVote n2→n3", "3 RequestVoteReply n3…n2"];
    for (place, wanted) in [&[][..], &["n3 crash"], &votes, &[]].into_iter().enumerate() {
        let (linked, its_run) = Attempt::begin(lesson.clone(), place).unwrap();
        assert_eq!(in_words(&linked.subject(&*its_run), &*its_run), wanted);
        assert_eq!(played.subject(&*run), linked.subject(&*its_run));
        lesson::take(&lesson.steps[place], &mut run, lesson.scenario.until).unwrap();
        played.go_on(&*run);
    }
}
