//! A lesson directs its picture, and can start its run again with a cure.

use netsplit_run::Session;
use netsplit_sim::{Condition, NodeId, Span, Time, told};
use netsplit_teaching::lesson::{self, Attempt, Direction, Lesson, NAMES, unseen};
use std::rc::Rc;

fn read(rest: &str) -> Lesson {
    let text = format!("title = 'T'\nabout = 'A'\nminutes = 1\nscenario = 'raft/calm'\n{rest}");
    lesson::read(&text).unwrap_or_else(|error| panic!("{error}"))
}

#[test]
fn a_step_overrides_the_lessons_show_for_itself_only() {
    let lesson = read(
        "[show]\nmessages = ['Request']\nfigures = false\nnames = { n1 = { text = 'Paris', zh = '巴黎' } }\n\
         [[step]]\ntext = 'n1 and n2'\nzh = '看 n1 和 n2'\n\
         show = { messages = true, nodes = ['n1', 'n2'], names = { n2 = 'Tokyo' } }\n\
         [[step]]\ntext = 'n1 and n2'",
    );
    let session = lesson::begin(&lesson).expect("it plays");
    let [own, usual] = [0, 1].map(|place| Direction::of(&lesson.steps[place], &*session));
    assert!(own.shows_type("Response") && !own.shows_figures() && !own.shows_node(NodeId(2)));
    assert_eq!(own.say(&lesson.steps[0].text, &*session), told!("Paris and Tokyo", "看巴黎和 Tokyo"));
    assert!(!usual.shows_type("Response") && usual.shows_type("Request") && usual.hidden().is_empty());
    assert_eq!(usual.say(&lesson.steps[1].text, &*session).en, "Paris and n2");
}

#[test]
fn names_that_never_occur_are_found_once_with_those_that_do() {
    let lesson = read(
        "[show]\nrows = ['log', 'lgo', 'votes']\n[[step]]\ntext = 'Wait.'\nuntil = 'any server.role == leader'\n\
         [[step]]\ntext = 'Done.'\nshow = { picture = 'ring', messages = ['RequestVote', 'RequestVot'] }",
    );
    let found = unseen(&lesson).expect("it plays");
    let told: Vec<_> = found.iter().map(|it| (it.place, it.key, it.name.given.as_str())).collect();
    assert_eq!(told, [(0, "rows", "lgo"), (1, "picture", "ring"), (1, "messages", "RequestVot")]);
    assert_eq!(found[2].name.meant.as_deref(), Some("RequestVote"));
}

#[test]
fn all_that_the_built_in_lessons_show_occurs() {
    for name in NAMES {
        let lesson = lesson::read(lesson::text(name).expect("it is there")).expect("a lesson");
        let found = unseen(&lesson).expect("it plays");
        let told: Vec<_> = found.iter().map(|it| format!("step {}, {}: {}", it.place + 1, it.key, it.name)).collect();
        assert!(told.is_empty(), "{name}: {told:#?}");
    }
}

fn down(session: &dyn Session) -> Vec<u16> {
    session.nodes().iter().filter(|node| node.condition == Condition::Down).map(|node| node.id.0).collect()
}

#[test]
fn a_rerun_replays_earlier_actions_and_the_later_ones_if_it_is_asked_to() {
    for (replay, at_end) in [(true, &[0, 1][..]), (false, &[0])] {
        let lesson = read(&format!(
            "[[step]]\ntext = 'A'\ndo = {{ crash = 'n1' }}\nfor = '20ms'\n\
             [[step]]\ntext = 'B'\ndo = {{ crash = 'n2' }}\nfor = '20ms'\n\
             [[step]]\ntext = 'C'\nrerun = {{ text = 'Again', config = {{ heartbeat = '7ms' }}, at = '30ms' }}\n\
             [[step]]\ntext = 'D'\nrerun = {{ text = 'Again', at = '10ms', replay = {replay} }}\n\
             [[step]]\ntext = 'E'\nfor = '30ms'\n[[step]]\ntext = 'F'"
        ));
        let lesson = Rc::new(lesson);
        let begin = |place| Attempt::begin(lesson.clone(), place).expect("it plays");
        let (attempt, session) = begin(4);
        assert_eq!((session.cursor().time, down(&*session)), (Time::ZERO + Span::millis(10), vec![0]));
        assert!(session.scenario().config.contains_key("heartbeat"), "the first rerun's settings stay");
        assert_eq!(attempt.detour(&*session), None);
        assert_eq!(down(&*begin(5).1), at_end);
    }
}

#[test]
fn the_cure_of_stale_reads_works() {
    let lesson = lesson::read(lesson::text("stale-reads").expect("it is there")).expect("a lesson");
    let cure = lesson.steps.iter().position(|step| step.rerun.is_some()).expect("it has a cure");
    let lesson = Rc::new(lesson);
    let violations = |place| Attempt::begin(lesson.clone(), place).expect("it plays").1.violations().len();
    assert_eq!((violations(cure), violations(usize::MAX)), (1, 0));
}

#[test]
fn places_are_sites_only_if_all_nodes_have_one() {
    let lesson = read("[[step]]\ntext = 'A'\nshow.places = { n1 = 'Paris', n2 = 'Tokyo', n3 = 'Paris' }");
    let direction = Direction::of(&lesson.steps[0], &*lesson::begin(&lesson).expect("it plays"));
    assert_eq!((direction.sites(3), direction.sites(4)), (Some(vec![0, 1, 0]), None));
    assert_eq!(direction.place(&[0, 1, 2].map(NodeId)), Some(told!("Paris, Tokyo", "Paris、Tokyo")));
}
