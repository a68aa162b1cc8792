//! Drawn diagrams, against numbers that were worked out from the definitions.

use netsplit_analysis::drawing::DrawingEdit::{Delete, Dot, Exercise, Line, Lose, Name, Payload};
use netsplit_analysis::drawing::{Anchor, ArrowEnd, Drawing, DrawingEdit, DrawingError, EventEffect};
use netsplit_run::drawing::{MOST_STEPS, Position, is_drawing, warnings};
use netsplit_run::edit::{Change, edit};
use netsplit_run::{Scenario, Session, file, gallery, open};
use netsplit_sim::card::text;
use netsplit_sim::{NodeId, Time};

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

/// A local event and five messages, with the vectors 100 200 300 431 | 011 221 231 241 | 001 242 343.
fn five_messages() -> Scenario {
    let strokes = [
        Dot(at(1, 1)),
        arrow(at(1, 2), at(2, 3)),
        arrow(at(3, 1), at(2, 2)),
        arrow(at(2, 4), at(1, 6)),
        arrow(at(1, 4), at(3, 8)),
        arrow(at(2, 5), at(3, 6)),
    ];
    draw(&sandbox("vector-clock"), &strokes)
}

#[test]
fn two_events_have_a_chain_exactly_if_their_vectors_are_ordered() {
    let drawing = read(&five_messages());
    for one in &drawing.events {
        for other in drawing.events.iter().filter(|other| other.at != one.at) {
            let order = drawing.order([one.id, other.id]).unwrap();
            let [first, second] = order.greater_entries();
            assert!(second.is_some());
            assert_eq!(order.is_concurrent(), first.is_some(), "{:?} and {:?}", one.at, other.at);
        }
    }
    let order = drawing.order([at(1, 6), at(3, 1)].map(|at| drawing.event(at).unwrap().id)).unwrap();
    assert_eq!(order.chain, [at(3, 1), at(2, 2), at(2, 3), at(2, 4), at(1, 6)]);
}

#[test]
fn a_cut_is_consistent_exactly_if_no_message_is_received_in_it_and_sent_outside() {
    let drawing = read(&draw(&five_messages(), &[Lose(at(3, 8))]));
    for number in 0..9 * 9 * 9 {
        let steps = [number % 9, number / 9 % 9, number / 81];
        let is_inside = |at: Position| at.step <= steps[at.node.index()];
        let crossing = drawing.crossing(&steps.map(|step| at(1, step).time()));
        for arrow in &drawing.arrows {
            let is_backwards = arrow.end == ArrowEnd::Arrives && is_inside(arrow.to) && !is_inside(arrow.from);
            assert_eq!(crossing.backwards.iter().any(|it| it.to == arrow.to), is_backwards, "{steps:?}");
            let is_in_transit = is_inside(arrow.from) && !is_inside(arrow.to);
            assert_eq!(crossing.in_transit.iter().any(|it| it.to == arrow.to), is_in_transit, "{steps:?}");
        }
    }
}

#[test]
fn a_lost_message_changes_no_clock_and_stays_lost_in_files_and_edits() {
    let arrived = draw(&sandbox("vector-clock"), &[arrow(at(1, 1), at(2, 2)), Dot(at(2, 3))]);
    let lost = draw(&arrived, &[Lose(at(1, 1))]);
    assert_eq!(lanes(&lost), ["100", " 010", ""]);
    assert_eq!(file::parse(&file::print(&lost)).as_ref(), Ok(&lost));
    assert_eq!(draw(&lost, &[Lose(at(2, 2))]), arrived);
    let moved = read(&draw(&lost, &[drag(at(2, 2), at(3, 4)), Dot(at(1, 1))]));
    assert_eq!((moved.arrows[0].to, moved.arrows[0].end), (at(3, 5), ArrowEnd::Lost));
    assert_eq!(read(&lost).edited(&Lose(at(2, 3))).err(), Some(DrawingError::NoMessage));
}

#[test]
fn what_depends_on_a_lost_message_is_held_back() {
    let strokes = [arrow(at(1, 1), at(3, 6)), Dot(at(2, 3)), Lose(at(3, 6))];
    let broadcasts = read(&draw(&sandbox("causal-broadcast"), &strokes));
    assert_eq!(broadcasts.event(at(3, 4)).unwrap().effect, Some(EventEffect::HoldsBack));
    assert_eq!(broadcasts.event(at(3, 6)).unwrap().effect, None);

    let strokes = [arrow(at(1, 1), at(2, 6)), Lose(at(2, 6)), arrow(at(1, 2), at(2, 3))];
    let bank = read(&draw(&sandbox("chandy-lamport"), &strokes));
    let arrival = bank.event(at(2, 3)).unwrap();
    assert_eq!((&arrival.effect, &arrival.numbers), (&Some(EventEffect::HoldsBack), &bank.initial[1]));
}

const FILE: &str = r#"protocol = "vector-clock"
picture = "diagram"
config = { textbook = true, spontaneous = false }
timeline = [
  { at = "0ms", by-hand = true },
  { at = "10ms", invoke = "n1", op = { send = { to = "n2" } } },
  { at = "30ms", deliver = { from = "n1", to = "n2", nth = 0 } },
]
drawing.names = [{ node = "n2", step = 3, name = "b" }]
"#;

#[test]
fn a_file_says_where_and_why_its_drawing_or_a_name_is_not_shown() {
    assert_eq!(file::doubts(FILE), []);
    for (from, to, line, cause) in [
        ("30ms", "25ms", 7, "25ms is not the time of a step"),
        ("30ms", "1s", 7, "to 990ms"),
        ("textbook = true, ", "", 3, "needs `config = { textbook = true, spontaneous = false }`"),
        ("\"diagram\"", "\"cards\"", 2, "needs `picture"),
        ("vector-clock", "lamport-clock\"\nnodes.process = 13\nname = \"wide", 2, "13 nodes"),
        ("by-hand = true", "heal = true", 4, "must begin with"),
        ("deliver", "duplicate", 7, "the `duplicate` at 30ms cannot be drawn"),
        ("\"30ms\"", "\"30ms\", every = \"1ms\", times = 399", 4, "400 events"),
        ("\"10ms\", invoke = \"n1\"", "\"30ms\", invoke = \"n2\"", 7, "n2 has two events at 30ms"),
        ("step = 3", "step = 1", 9, "n2 has no event at step 1"),
        ("\"b\" }", "\"b\" }, { node = \"n2\", step = 3, name = \"c\" }", 9, "a second name"),
    ] {
        let doubts = file::doubts(&FILE.replace(from, to));
        assert!(matches!(&doubts[..], [it] if it.line == line && it.message.contains(cause)), "{to}: {doubts:?}");
    }
}

#[test]
fn a_request_to_an_unknown_node_names_the_nodes() {
    for (given, quoted) in [("\"n4\"", "\"n4\""), ("-1", "\"-1\"")] {
        let error = file::open(&FILE.replace("{ to = \"n2\" }", &format!("{{ to = {given} }}"))).err().unwrap();
        assert_eq!((error.line, error.message), (6, format!("there is no node {quoted}: there are n1 to n3")));
    }
}

#[test]
fn a_message_that_a_file_leaves_in_flight_is_drawn_and_can_be_lost() {
    let scenario = file::parse(&FILE.replace("nth = 0", "nth = 1")).unwrap();
    let drawing = read(&scenario);
    assert_eq!((drawing.arrows[0].end, drawing.missed()), (ArrowEnd::InFlight, vec![at(2, 3)]));
    assert_eq!(read(&draw(&scenario, &[Lose(at(1, 1))])).arrows[0].end, ArrowEnd::Lost);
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
fn random_strokes_leave_a_right_run_in_which_every_message_is_drawn() {
    let mut seed = 1u32;
    let mut below = |bound: u32| {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (seed >> 16) % bound
    };
    for protocol in PROTOCOLS {
        let mut scenario = edit(&sandbox(protocol), &Change::Add { part: 0, beside: None }).unwrap().scenario;
        let mut most_events = 0;
        for _ in 0..150 {
            let [from, to] = [(); 2].map(|()| at(1 + below(3) as u16, 1 + below(8)));
            let to = Position { step: from.step + to.step - 1, ..to };
            let edits =
                [Dot(from), arrow(from, to), drag(from, to), Delete(from), Name(from, "e\"".into()), Lose(from)];
            let Ok((next, placed)) = read(&scenario).edited(&edits[below(6) as usize]) else { continue };
            scenario = next;
            let (drawing, session) = (read(&scenario), played(&scenario));
            assert!(session.violations().is_empty(), "{}", file::print(&scenario));
            assert_eq!(drawing.arrows.len(), session.trace().sent() as usize);
            assert!(drawing.arrows.iter().all(|arrow| arrow.from.step < arrow.to.step));
            assert!(warnings(&scenario).is_empty() && drawing.missed().is_empty());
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
