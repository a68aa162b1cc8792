//! Lessons that keep their word: every step ends, and every question has one right answer.

use netsplit_run::{Progress, Session, Tree};
use netsplit_sim::card::Value;
use netsplit_sim::{Intervention, Link, Manner, NodeId, Ratio, Span, Target, Time};
use netsplit_teaching::lesson::{self, Attempt, Lesson, NAMES, Picking, Piece, Step};
use std::rc::Rc;

/// Nobody waits longer than this for a step to end.
const LONGEST: Span = Span::secs(60);

fn lessons() -> impl Iterator<Item = (&'static str, Lesson)> {
    NAMES.iter().map(|name| {
        let text = lesson::text(name).expect("a lesson that is named is there");
        let lesson = lesson::read(text).unwrap_or_else(|error| panic!("{name}: {error}"));
        (*name, lesson)
    })
}

#[test]
fn every_step_ends_and_every_question_has_one_right_answer() {
    for (name, lesson) in lessons() {
        let mut session = lesson::begin(&lesson).expect("it can be played");
        for (number, step) in (1..).zip(&lesson.steps) {
            let over = lesson::take(step, &mut session, Time::ZERO + LONGEST).expect("its deed is possible");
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
        let texts = texts.chain(lesson.steps.iter().flat_map(|step| {
            let words = step.wrong.iter().map(|(_, word)| word);
            step.caption.iter().chain(step.rerun.iter().map(|rerun| &rerun.label)).chain(words)
        }));
        for text in texts.chain(lesson.steps.iter().flat_map(|step| &step.answers).map(|answer| &answer.text)) {
            let translated = text.zh.chars().any(|letter| ('一'..='龥').contains(&letter));
            let has_words = text.en.contains(' ') && text.en.contains(char::is_alphabetic);
            assert!(translated || !has_words, "{name}: nobody has translated {:?}", text.en);
        }
        for step in &lesson.steps {
            for text in step.caption.iter().chain([&step.text]).flat_map(|text| [&text.en, &text.zh]) {
                for role in text.split('{').skip(1).filter_map(|rest| rest.split('}').next()) {
                    let role = Target::Role(role.to_owned());
                    assert!(!lesson::nodes(&role, &*session).is_empty(), "{name}: nobody is {role:?} in {text:?}");
                }
            }
            lesson::take(step, &mut session, Time::ZERO + LONGEST).expect("its deed is possible");
        }
    }
}

#[test]
fn every_wrong_answer_has_its_own_explanation_in_both_languages() {
    for name in NAMES {
        let lesson = lesson::read(lesson::text(name).expect("it is there")).expect("a lesson");
        let mut session = lesson::begin(&lesson).expect("it can be played");
        for (number, step) in (1..).zip(&lesson.steps) {
            lesson::take(step, &mut session, Time::ZERO + LONGEST).expect("its deed is possible");
            let mut seen = Vec::new();
            for (_, answer) in lesson::right(step, &*session).iter().zip(&step.answers).filter(|(right, _)| !**right) {
                let why = answer
                    .explanation
                    .as_ref()
                    .unwrap_or_else(|| panic!("{name}, step {number}: an explanation is missing"));
                assert!(why.en != why.zh && !seen.contains(&why), "{name}, step {number}: {}", why.en);
                seen.push(why);
            }
        }
    }
}

fn values(text: &str) -> Vec<Value> {
    let value = |piece| if let Piece::Value(value) = piece { Some(value) } else { None };
    lesson::pieces(text).into_iter().filter_map(value).collect()
}

#[test]
fn values_stand_in_double_brackets_outside_code() {
    assert_eq!(values("[[x=1]]、[[red?]]"), [Value::keyed("x", 1), Value::new("red").settled(false)]);
    assert_eq!(lesson::plain("Write [[x=1?]]."), "Write x=1.");
    for words in ["`[[step]]`", "[[]]", "[[open", "[[1], [2]]", "]] [["] {
        assert_eq!(lesson::plain(words), words);
    }
}

/// The first step of a lesson on four PBFT replicas that asks for two quorums of this size.
fn picking(size: usize) -> (Picking, Box<dyn Session>) {
    let head = "title = 'T'\nabout = 'A'\nminutes = 1\nscenario = 'pbft/calm'\n[[step]]\ntext = 'Pick.'\n";
    let text = format!("{head}pick = {{ among = 'replica', size = {size} }}");
    let lesson = lesson::read(&text).expect("a lesson");
    (Picking::new(lesson.steps[0].pick.clone().expect("it asks")), lesson::begin(&lesson).expect("it plays"))
}

#[test]
fn picked_quorums_say_which_nodes_they_share() {
    let (mut picking, session) = picking(2);
    let mut click = |nodes: &[u16]| {
        nodes.iter().for_each(|node| picking.toggle(NodeId(*node)));
        picking.status(&*session).en
    };
    assert_eq!(click(&[0, 0, 1, 4]), "Pick the first group: 1 of 2.", "n1 is taken out, and c1 is no replica");
    assert_eq!(click(&[0, 2]), "Pick the second group: 1 of 2.");
    assert_eq!(click(&[3]), "No node is in both groups.");
    assert_eq!(click(&[1, 3]), "In both groups: n2.");
}

#[test]
fn two_quorums_of_four_replicas_share_an_honest_one_unless_two_lie() {
    let (mut picking, mut session) = picking(3);
    for (liar, told) in [(3, "n1 and n4. Honest among them: 1."), (2, "n3 and n4. Honest among them: 0.")] {
        session.intervene(Intervention::Turn(Target::Node(NodeId(liar)), Manner::Equivocating)).expect("it can lie");
        picking.clear();
        picking.complete(&*session);
        assert_eq!(picking.status(&*session).en, format!("In both groups: {told}"));
    }
}

/// Takes a step as it is meant, until it ends or is overdue. True if it ends.
fn take(attempt: &Attempt, session: &mut dyn Session) -> bool {
    let over = lesson::play(attempt.step(), session, attempt.deadline());
    if over.is_ok_and(|over| over.is_some()) || attempt.step().is_read() {
        return true;
    }
    // The action may have been refused: the reader lets the run play.
    while session.advance(attempt.deadline(), u32::MAX) == Progress::Violated {}
    false
}

#[test]
fn whoever_follows_a_lesson_is_never_warned() {
    for (name, lesson) in lessons() {
        let lesson = Rc::new(lesson);
        let begin = |place| Attempt::begin(lesson.clone(), place).expect("it can be played");
        let (mut attempt, mut session) = begin(0);
        while !attempt.is_finished() {
            let at = format!("{name}, step {}", attempt.place() + 1);
            assert!(!attempt.has_acted(&*session), "{at}");
            assert!(take(&attempt, &mut *session), "{at}");
            assert_eq!(attempt.has_acted(&*session), !attempt.step().deeds.is_empty(), "{at}");
            assert_eq!((attempt.detour(&*session), attempt.is_overdue(&*session)), (None, false), "{at}");
            match attempt.step().rerun {
                Some(_) => (attempt, session) = begin(attempt.place() + 1),
                None => attempt.go_on(&*session),
            }
        }
    }
}

/// Actions that a step does not ask for.
fn wrong_actions(step: &Step, session: &dyn Session) -> Vec<Intervention<Tree>> {
    let (first, last) = (Target::Node(NodeId(0)), Target::Node(NodeId(session.names().len() as u16 - 1)));
    let mut all = vec![
        Intervention::crash(first.clone()),
        Intervention::crash(last),
        Intervention::Pause(Target::Node(NodeId(1))),
        Intervention::Partition(vec![vec![first]]),
        Intervention::Network(Link { loss: Ratio::ONE, ..session.scenario().link }),
    ];
    all.retain(|wrong| step.deeds.iter().all(|asked| asked.kind() != wrong.kind()));
    all
}

#[test]
fn after_a_wrong_action_the_warning_stays_and_a_step_that_hangs_has_a_way_back() {
    let mut hung = 0;
    for (name, lesson) in lessons() {
        let lesson = Rc::new(lesson);
        let begin = |place| Attempt::begin(lesson.clone(), place).expect("it can be played");
        for place in 0..lesson.steps.len() - 1 {
            for wrong in wrong_actions(&lesson.steps[place], &*begin(place).1) {
                let (mut attempt, mut session) = begin(place);
                let at = format!("{name}, {wrong:?} in step {}", place + 1);
                let event = session.intervene(wrong).unwrap_or_else(|refusal| panic!("{at}: {refusal}"));
                // A rerun forgets what the reader did.
                let goes_on = |attempt: &Attempt| !attempt.is_finished() && attempt.step().rerun.is_none();
                while goes_on(&attempt) && take(&attempt, &mut *session) {
                    assert!(attempt.detour(&*session) >= Some(event), "{at}: no warning in {}", attempt.place() + 1);
                    attempt.go_on(&*session);
                }
                if goes_on(&attempt) {
                    hung += 1;
                    assert!(attempt.is_overdue(&*session) && attempt.detour(&*session).is_some(), "{at}");
                    let (again, mut session) = begin(attempt.place());
                    assert!(take(&again, &mut *session) && again.detour(&*session).is_none(), "{at}");
                }
            }
        }
    }
    assert!(hung > 0, "no wrong action has tested the way back");
}

#[test]
fn a_step_asks_for_its_action_once_and_for_one_node() {
    let text = "title = 'T'\nabout = 'A'\nminutes = 1\nscenario = 'raft/calm'\n\
        [[step]]\ntext = 'Crash one.'\ndo = { crash = 'follower' }\nfor = '1ms'\n[[step]]\ntext = 'Done.'\n";
    let (attempt, mut session) = Attempt::begin(Rc::new(lesson::read(text).expect("a lesson")), 0).expect("it plays");
    let crash = attempt.step().deeds[0].clone();
    let named = lesson::hit(crash.targets()[0], &*session);
    session.intervene(crash.clone()).expect("somebody follows");
    assert_eq!(lesson::nodes(&Target::Role("down".to_owned()), &*session), Vec::from_iter(named));
    assert_eq!((attempt.has_acted(&*session), attempt.detour(&*session)), (true, None));
    let second = session.intervene(crash).expect("another one follows");
    assert_eq!(attempt.detour(&*session), Some(second));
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
        ("pick = { among = 'server', size = 6 }", 7, "5"),
        ("pick = { among = 'sever', size = 3 }", 7, "server"),
        ("answers = [{ text = 'Yes', right = 'event', why-zh = '因为' }]\nuntil = 'event'", 7, "why"),
        ("untill = 'event'", 7, "until"),
        ("show = { picture = 'wheel' }", 7, "cards, ruler, ring"),
        ("show = { nodes = ['n9'] }", 7, "n1 to n5"),
        ("show = { nodes = [] }", 7, "must name a node"),
        ("show = { row = ['log'] }", 7, "did you mean rows"),
        ("show = { names = { n9 = 'Paris' } }", 7, "n1 to n5"),
        ("wrong = { king = 'stale' }", 7, "leader"),
        ("caption-zh = '看'", 5, "caption"),
        ("rerun = { text = 'Cure', bugs = ['no-such-bug'] }", 7, "no-such-bug"),
        ("rerun = { text = 'Cure', config = { hartbeat = '1ms' } }", 7, "heartbeat"),
        ("rerun = { text = 'Cure', at = '1000s' }", 7, "after the end"),
        ("rerun = { text = 'Cure' }\nfor = '1ms'", 8, "both `rerun` and `for`"),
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
