//! Drawn diagrams, against numbers that were worked out from the definitions.

use netsplit_run::edit::{Change, edit};
use netsplit_run::internal::drawing::{MOST_STEPS, Position, is_drawing};
use netsplit_run::{Scenario, Session, file, gallery, open};
use netsplit_sim::card::text;
use netsplit_sim::{NodeId, Time};
use netsplit_study::internal::DrawingEdit::{self, Delete, Dot, Exercise, Line, Name, Payload};
use netsplit_study::internal::{Anchor, Drawing, DrawingError, EventEffect};

const PROTOCOLS: [&str; 4] = ["lamport-clock", "vector-clock", "causal-broadcast", "chandy-lamport"];

fn at(lane: u16, step: u32) -> Position {
    Position { step, node: NodeId(lane - 1) }
}

fn arrow(from: Position, to: Position) -> DrawingEdit {
    Line(Anchor::Gap(from), Anchor::Gap(to))
}

fn drag(from: Position, to: Position) -> DrawingEdit {
    Line(Anchor::Event(from), Anchor::Event(to))
}

fn sandbox(protocol: &str) -> Scenario {
    gallery::find(&format!("{protocol}/sandbox")).unwrap()
}

fn read(scenario: &Scenario) -> Drawing {
    Drawing::of(scenario).expect("a drawing")
}

fn draw(scenario: &Scenario, edits: &[DrawingEdit]) -> Scenario {
    edits.iter().fold(scenario.clone(), |scenario, edit| read(&scenario).edited(edit).unwrap().0)
}

fn played(scenario: &Scenario) -> Box<dyn Session> {
    let mut session = open(scenario.clone()).unwrap();
    session.advance(scenario.until, u32::MAX);
    session
}

/// The names and numbers of the events, lane by lane.
fn lanes(scenario: &Scenario) -> Vec<String> {
    let drawing = read(scenario);
    let mut lanes = vec![Vec::new(); drawing.lanes.len()];
    for event in &drawing.events {
        let numbers: String = event.numbers.iter().map(u64::to_string).collect();
        lanes[event.at.node.index()].push(format!("{}{numbers}", event.name));
    }
    lanes.iter().map(|lane| lane.join(" ")).collect()
}

#[test]
fn five_messages_get_the_same_numbers_in_any_order_of_drawing() {
    let mut strokes = [
        Dot(at(1, 1)),
        arrow(at(1, 2), at(2, 3)),
        arrow(at(3, 1), at(2, 2)),
        arrow(at(2, 4), at(1, 6)),
        arrow(at(1, 4), at(3, 8)),
        arrow(at(2, 5), at(3, 6)),
    ];
    for _ in 0..2 {
        assert_eq!(lanes(&draw(&sandbox("lamport-clock"), &strokes)), ["1 2 3 5", "2 3 4 5", "1 6 7"]);
        let vectors = ["100 200 300 431", "011 221 231 241", "001 242 343"];
        assert_eq!(lanes(&draw(&sandbox("vector-clock"), &strokes)), vectors);
        strokes.reverse();
    }
}

#[test]
fn events_are_connected_moved_inserted_and_deleted_with_their_names() {
    let dots = [Dot(at(1, 1)), Dot(at(2, 2)), Name(at(1, 1), "a".into()), Name(at(2, 2), "b".into())];
    let one = draw(&draw(&sandbox("vector-clock"), &dots), &[drag(at(1, 1), at(2, 2))]);
    assert_eq!(lanes(&one), ["a100", "b110", ""]);
    assert_eq!(lanes(&draw(&one, &[Dot(at(1, 1))])), ["100 a200", "b210", ""]);
    assert_eq!(lanes(&draw(&one, &[arrow(at(1, 1), at(2, 5))])), ["100 a200", "b210 220", ""]);
    assert_eq!(lanes(&draw(&one, &[drag(at(2, 2), at(3, 4))])), ["a100", "", "b101"]);
    assert_eq!(lanes(&draw(&one, &[Delete(at(2, 2))])), ["", "", ""]);
    let from_n3 = draw(&one, &[drag(at(1, 1), at(3, 4))]);
    assert_eq!(lanes(&from_n3), ["", "b011", "a001"]);
    assert_eq!(lanes(&edit(&from_n3, &Change::Remove(NodeId(0))).unwrap().scenario), ["b11", "a01"]);
}

#[test]
fn a_reply_that_arrives_before_its_post_is_held_back() {
    let drawing = read(&draw(&sandbox("causal-broadcast"), &[arrow(at(1, 1), at(3, 6)), Dot(at(2, 3))]));
    assert_eq!(drawing.event(at(3, 4)).unwrap().effect, Some(EventEffect::HoldsBack));
    let Some(EventEffect::Delivers(posts)) = &drawing.event(at(3, 6)).unwrap().effect else { panic!("no delivery") };
    assert_eq!(text(posts, &[]).en.replace(',', ""), "m1 m2");
}

#[test]
fn a_snapshot_records_money_in_flight_and_needs_fifo_channels() {
    let strokes = [arrow(at(2, 1), at(1, 5)), Payload(at(1, 5), "30".into()), Dot(at(1, 2))];
    let scenario = draw(&sandbox("chandy-lamport"), &strokes);
    let drawing = read(&scenario);
    let cut = drawing.cut(None).unwrap();
    assert_eq!(cut.events, [at(1, 2), at(2, 3)]);
    assert_eq!(drawing.arrows.iter().map(|it| cut.has_in_transit(it)).collect::<Vec<_>>(), [true, false, false]);
    let sum = text(&cut.summary, &drawing.lanes).en;
    assert!(sum.contains("30 in transit") && sum.contains("= 200"), "{sum}");

    for overtaking in [drag(at(1, 6), at(1, 4)), drag(at(1, 5), at(1, 8))] {
        assert!(matches!(read(&scenario).edited(&overtaking), Err(DrawingError::Overtakes { .. })));
        let broken = draw(&Scenario { bugs: vec!["not-fifo".into()], ..scenario.clone() }, &[overtaking]);
        assert_eq!(played(&broken).violations()[0].invariant, "total-recorded");
    }
}

#[test]
fn impossible_strokes_are_refused() {
    let scenario = draw(&sandbox("chandy-lamport"), &[arrow(at(1, 3), at(2, 4))]);
    for (edit, error) in [
        (arrow(at(2, 5), at(1, 2)), DrawingError::Backwards),
        (drag(at(2, 4), at(2, 3)), DrawingError::Backwards),
        (drag(at(2, 4), at(1, 6)), DrawingError::SameLane),
        (Payload(at(1, 3), "-1".into()), DrawingError::BadAmount),
        (Name(at(1, 3), "x".repeat(99)), DrawingError::BadText),
        (Delete(at(1, 1)), DrawingError::NoEvent),
        (Dot(at(1, MOST_STEPS)), DrawingError::Full),
    ] {
        assert_eq!(read(&scenario).edited(&edit).err(), Some(error), "{edit:?}");
    }
}

#[test]
fn an_answer_needs_every_entry_in_its_place() {
    let mut event = read(&draw(&sandbox("vector-clock"), &[arrow(at(1, 1), at(2, 1))])).events.remove(1);
    for right in ["1 1 0", "[1,1,0]", " （1，1，0） ", "110"] {
        assert!(event.is_answered_by(right), "{right}");
    }
    for wrong in ["", "[]", "1 1", "1 1 0 0", "0 1 1", "-1 1 0", "11 0", "1 1 0 x"] {
        assert!(!event.is_answered_by(wrong), "{wrong}");
    }
    event.numbers = vec![1, 11, 0];
    assert!(!event.is_answered_by("1110"));
}

#[test]
fn random_strokes_leave_a_right_run_in_which_every_message_is_drawn() {
    let mut seed = 1u32;
    let mut below = |bound: u32| {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (seed >> 16) % bound
    };
    for protocol in PROTOCOLS {
        let mut scenario = edit(&sandbox(protocol), &Change::Add { part: 0, beside: None }).unwrap().scenario;
        let mut most_events = 0;
        for _ in 0..120 {
            let [from, to] = [(); 2].map(|()| at(1 + below(3) as u16, 1 + below(8)));
            let to = Position { step: from.step + to.step - 1, ..to };
            let edits = [Dot(from), arrow(from, to), drag(from, to), Delete(from), Name(from, "e\"".into())];
            let Ok((next, placed)) = read(&scenario).edited(&edits[below(5) as usize]) else { continue };
            scenario = next;
            let (drawing, session) = (read(&scenario), played(&scenario));
            assert!(session.violations().is_empty(), "{}", file::print(&scenario));
            assert_eq!(drawing.arrows.len(), session.trace().sent() as usize);
            assert!(drawing.arrows.iter().all(|arrow| arrow.from.step < arrow.to.step));
            most_events = most_events.max(drawing.events.len());
            assert!(placed.is_none_or(|at| drawing.event(at).is_some()));
            assert_eq!(drawing.completed().as_ref(), Ok(&scenario));
        }
        assert!(most_events > 10, "{protocol}");
        let exercise = draw(&scenario, &[Exercise(true)]);
        assert_eq!(played(&exercise).hash(), played(&scenario).hash());
        assert_eq!(file::parse(&file::print(&exercise)), Ok(exercise));
    }
}

#[test]
fn textbook_counting_is_not_blamed_for_a_crash_and_still_shows_every_bug() {
    for protocol in PROTOCOLS {
        let head = format!("protocol = '{protocol}'\nuntil = '12s'\nconfig.textbook = true\n");
        let crash = "timeline = [{ at = '300ms', crash = 'n1' }, { at = '900ms', restart = 'n1' }]";
        let session = played(&file::parse(&format!("{head}{crash}")).unwrap());
        assert!(session.violations().is_empty(), "{:?}", session.violations());
        assert!(!is_drawing(session.scenario()));
        for bug in session.about().bugs {
            let text = format!("{head}bugs = ['{}']\nnetwork.latency.uniform = ['1ms', '400ms']", bug.name);
            let mut session = file::open(&text).unwrap();
            session.advance(Time::NEVER, 5_000);
            assert!(!session.violations().is_empty(), "{}", bug.name);
        }
        let error = file::open(&head.replace("true", "3")).err().unwrap().to_string();
        assert!(error.starts_with("line 3") && error.contains("boolean"), "{error}");
    }
}
