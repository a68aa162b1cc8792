//! Lessons that keep their word: every step ends, and every question has one right answer.

use netsplit_sim::{Span, Time};
use netsplit_study::lesson::{self, Lesson, NAMES};

/// Nobody waits longer than this for a step to end.
const LONGEST: Span = Span::secs(60);

fn lessons() -> impl Iterator<Item = (&'static str, Lesson)> {
    NAMES.iter().map(|name| {
        let text = lesson::text(name).expect("a lesson that is named is there");
        (*name, lesson::read(text).unwrap_or_else(|error| panic!("{name}: {error}")))
    })
}

#[test]
fn every_step_ends_and_every_question_has_one_right_answer() {
    for (name, lesson) in lessons() {
        let mut session = lesson::begin(&lesson).expect("it can be played");
        for (number, step) in (1..).zip(&lesson.steps) {
            let over = lesson::play(step, &mut *session, Time::ZERO + LONGEST).expect("its deed is possible");
            assert!(over.is_some() || step.is_read(), "{name}: step {number} never ends");
            let right = lesson::right(step, &*session).into_iter().filter(|right| *right).count();
            assert_eq!(right, usize::from(!step.answers.is_empty()), "{name}: right answers of step {number}");
        }
    }
}

#[test]
fn every_text_is_there_in_both_languages_and_names_only_roles_that_somebody_has() {
    for (name, lesson) in lessons() {
        let mut session = lesson::begin(&lesson).expect("it can be played");
        let texts = [&lesson.title, &lesson.about].into_iter().chain(lesson.steps.iter().map(|step| &step.text));
        for text in texts.chain(lesson.steps.iter().flat_map(|step| &step.answers).map(|answer| &answer.text)) {
            let translated = text.zh.chars().any(|letter| ('一'..='龥').contains(&letter));
            assert!(translated || !text.en.contains(' '), "{name}: nobody has translated {:?}", text.en);
        }
        for step in &lesson.steps {
            for text in [&step.text.en, &step.text.zh] {
                for role in text.split('{').skip(1).filter_map(|rest| rest.split('}').next()) {
                    let role = netsplit_sim::Target::Role(role.to_owned());
                    assert!(!lesson::nodes(&role, &*session).is_empty(), "{name}: nobody is {role:?} in {text:?}");
                }
            }
            lesson::play(step, &mut *session, Time::ZERO + LONGEST).expect("its deed is possible");
        }
    }
}

#[test]
fn lessons_come_after_those_that_they_build_on() {
    for (place, (name, lesson)) in lessons().enumerate() {
        for earlier in &lesson.after {
            assert!(NAMES[..place].contains(&earlier.as_str()), "{name} comes before {earlier}");
        }
    }
}

#[test]
fn a_mistake_in_a_lesson_is_told_where_it_stands() {
    let text = |step: &str| {
        let head = "title = 'T'\nabout = 'A'\nminutes = 1\nscenario = 'raft/calm'\n[[step]]\ntext = 'Look.'\n";
        format!("{head}{step}\n[[step]]\ntext = 'Done.'\n")
    };
    for (step, line, told) in [
        ("until = 'any server.rolle == leader'", 7, "rolle"),
        ("do = { crash = 'leader' }", 5, "until"),
        ("do = { crash = 'king' }\nuntil = 'event'", 7, "king"),
        ("answers = { each = 'sever', right = 'event' }\nuntil = 'event'", 7, "server"),
        ("untill = 'event'", 7, "until"),
    ] {
        let error = lesson::read(&text(step)).expect_err(step);
        assert!(error.line == line && error.message.contains(told), "{step}: {error}");
    }
    let error = lesson::read(&text("").replace("raft/calm", "raft/clam")).expect_err("no such scenario");
    assert!(error.line == 4 && error.message.contains("raft/calm"), "{error}");
    assert!(lesson::read(&text("until = 'event'")).is_ok());
    let open = text("").replace("'Done.'", "'Done.'\nfor = '1ms'");
    assert!(lesson::read(&open).expect_err("it never ends").message.contains("last step"));
}

/// The example of docs/lessons.md.
#[test]
fn the_page_about_lessons_shows_one_that_works() {
    let page =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/lessons.md")).expect("the page");
    let example = page.split("```toml").nth(1).and_then(|rest| rest.split("```").next()).expect("an example");
    let lesson = lesson::read(example).expect("it can be read");
    let mut session = lesson::begin(&lesson).expect("it can be played");
    for step in &lesson.steps {
        let over = lesson::play(step, &mut *session, Time::ZERO + LONGEST).expect("its deed is possible");
        assert!(over.is_some() || step.is_read());
    }
}
