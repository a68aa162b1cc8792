//! A sample of each format that the release added. Its page wrote `changed-rule.link`, and its command `large.link`.

use netsplit_run::puzzle::Effect;
use netsplit_run::{Verdict, file, link, open_link};
use netsplit_script::Changed;
use netsplit_sim::{Span, Time};
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::notes;
use netsplit_teaching::lesson::notes::place;
use netsplit_teaching::lesson::puzzle::{PuzzleVerdict, judge, play_solution};
use netsplit_teaching::{changed_rule, lesson};
use netsplit_text::told;

#[test]
fn its_large_link_opens_and_so_does_the_file_of_that_run() {
    let link = link::decode(include_str!("large.link")).expect("a link");
    assert_eq!(open_link(&link).expect("it can be played").verdict, Verdict::Verified);
    let text = file::print(&link.scenario);
    assert!(text.len() > 256 << 10);
    assert_eq!(file::parse(&text).expect("a scenario"), link.scenario);
}

#[test]
fn its_timeline_names_a_message_by_its_type() {
    let mut session = file::open(include_str!("message-type.toml")).expect("a scenario");
    session.advance(session.scenario().until, u32::MAX);
    assert_eq!(format!("{:016x}", session.hash()), "36e2c81e375a0a6b");
}

#[test]
fn its_course_keeps_its_opening_and_its_practice() {
    let course = file::course(include_str!("course.toml")).expect("a course");
    let [section] = &course.sections[..] else { panic!("{:?}", course.sections) };
    assert_eq!(section.about, told!("Which event came first?", "哪个事件在先？"));
    let addresses = Vec::from_iter(section.items.iter().map(|item| Address::parse(item).expect("it opens").0));
    assert!(matches!(
        addresses[..],
        [Address::Practice(_), Address::Problem(_, 7), Address::Mixed(_), Address::Review, Address::Worksheet]
    ));
}

#[test]
fn its_question_keeps_its_answer_and_its_solution() {
    let lesson = lesson::read(include_str!("question.toml")).expect("a lesson");
    let puzzle = lesson.puzzle.as_ref().expect("a puzzle");
    let mut session = lesson::begin(&lesson).expect("it can be played");
    play_solution(puzzle, &mut *session);
    assert_eq!((puzzle.effect(), judge(puzzle, &*session)), (Effect::Unsafe, PuzzleVerdict::Solved));
}

#[test]
fn its_lesson_keeps_the_times_of_its_diagram() {
    let lesson = lesson::read(include_str!("lesson.toml")).expect("a lesson");
    assert_eq!(lesson.steps[0].show.times, Some(Time::ZERO + Span::millis(85)..Time::ZERO + Span::millis(215)));
}

#[test]
fn its_link_to_a_changed_rule_keeps_the_edit_and_the_notes() {
    let (address, _) = Address::parse(include_str!("changed-rule.link").trim()).expect("it opens");
    let Address::Notes(text, Some(run)) = address else { panic!("{address}") };
    assert_eq!(open_link(&run).expect("it can be played").verdict, Verdict::Verified);
    // Its checks have been corrected since, and the reader has not edited them.
    let original = changed_rule::original(&run.scenario).expect("it is a textbook's");
    let today = original.script().expect("a script");
    let changed = Changed::between(today, run.scenario.script().expect("a script"));
    assert_eq!(changed, Changed::Rules(today.replace("disk votedFor", "memory votedFor")));
    let file = notes::read(&text, Some(&run.scenario)).expect("notes");
    let search = file.search.expect("a search wrote them");
    assert!(search.edits[0].now[0].starts_with("memory votedFor") && search.acts_at.len() == 1);
    assert!(file.with_rule.is_some());
    let mut session = notes::begin(&file.notes, &run.scenario, &run.interventions).expect("it can be played");
    let placed = place(&file.notes, &mut *session);
    assert!(placed.len() > 3 && placed.iter().all(Result::is_ok));
}
