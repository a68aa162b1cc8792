//! `lesson.link` is what the release's `netsplit link` printed for a lesson with a scenario of its own.

use std::rc::Rc;

use netsplit_run::link;
use netsplit_sim::Target;
use netsplit_teaching::lesson;
use netsplit_teaching::lesson::{Attempt, Lesson};
use netsplit_text::told;

fn opened() -> Lesson {
    let (file, _) = link::lesson::decode(include_str!("lesson.link")).expect("a lesson's link").expect("it opens");
    lesson::read(&file).expect("a lesson")
}

#[test]
fn its_lesson_link_opens_whole() {
    let lesson = opened();
    assert_eq!(lesson.title, told!("A crash", "一次崩溃"));
    assert_eq!(lesson.about, told!("Three of five servers are enough.", "五台服务器中有三台就够了。"));
    assert_eq!((lesson.minutes, &lesson.after), (3, &vec!["electing-a-leader".to_owned()]));

    let [pick, crash, _] = &lesson.steps[..] else { panic!("{} steps", lesson.steps.len()) };
    assert_eq!(pick.text, told!("Pick two majorities.", "选出两个多数。"));
    assert!(pick.table);
    assert_eq!(pick.pick.as_ref().map(|it| (it.among.len(), it.size)), Some((5, 3)));
    assert_eq!(crash.look, [Target::Role("leader".to_owned())]);
    assert!(crash.diagram);
    let answers: Vec<_> = crash.answers.iter().map(|answer| answer.text.clone()).collect();
    assert_eq!(answers, [told!("Yes", "会"), told!("No", "不会")]);
    let explanations: Vec<_> = crash.answers.iter().map(|answer| answer.explanation.clone()).collect();
    assert_eq!(explanations, [None, Some(told!("Four of five are a majority.", "五台中的四台是多数。"))]);
}

/// The times and names are those that the release's `netsplit lesson` printed.
#[test]
fn its_lesson_plays_the_same_run() {
    let lesson = Rc::new(opened());
    let begin = |place: usize, micros: u64, text| {
        let (_, session) = Attempt::begin(lesson.clone(), place).expect("the step begins");
        assert_eq!(session.cursor().time.0 / 1_000, micros);
        assert_eq!(lesson::filled(&lesson.steps[place].text, &*session), text);
        session
    };
    begin(1, 265_229, told!("Crash n4. Will there be another leader?", "让 n4 崩溃。还会有领导者吗？"));
    let end = begin(2, 490_321, told!("n3 leads.", "n3 是领导者。"));
    assert_eq!(lesson::right(&lesson.steps[1], &*end), [true, false]);
}
