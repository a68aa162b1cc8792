//! Tests of the fit, the folds and the large diagram, on whole runs.

use crate::fixture::{glance, look};
use crate::operations::Asked;
use crate::spacetime::labels::Subject;
use crate::spacetime::step_labels::Emphasis;
use crate::spacetime::*;
use netsplit_run::{Selection, file, gallery, open};
use netsplit_sim::causality::Relation;
use netsplit_sim::{Intervention, Target};

const MS: u64 = 1_000_000;

/// Two messages of 1 ms at the beginning, and one after ten seconds.
const TEN_SECONDS: &str = r#"
protocol = "vector-clock"
until = "10100ms"
config = { spontaneous = false }
network = { latency = "1ms" }
timeline = [
  { at = "2ms", invoke = "n1", op = { send = { to = "n2" } } },
  { at = "4ms", invoke = "n2", op = { send = { to = "n3" } } },
  { at = "10s", invoke = "n3", op = { send = { to = "n1" } } },
]"#;

fn start(name: &str) -> (Box<dyn Session>, SpaceTimeView) {
    let scenario = gallery::find(name).unwrap_or_else(|| file::parse(name).expect("it is a scenario"));
    let (session, mut view) = (open(scenario).expect("it plays"), SpaceTimeView::new());
    view.set_large(true, &*session);
    view.layout(800.0, 600.0, &*session);
    (session, view)
}

/// The small diagram has an axis of time for every protocol.
fn start_small(name: &str) -> (Box<dyn Session>, SpaceTimeView) {
    let (session, mut view) = start(name);
    view.set_large(false, &*session);
    (session, view)
}

/// Plays to a time, past violations, and draws a frame.
fn play(session: &mut dyn Session, view: &mut SpaceTimeView, ms: u64) {
    while session.advance(Time(ms * MS), 100_000) == netsplit_run::Progress::Violated {}
    let asked = Asked::of(session.history());
    view.frame(&Glance { asked: &asked, calm: true, ..glance(session, &look(session), 0.0) });
}

fn places(view: &SpaceTimeView) -> Vec<Point> {
    view.rows.dots.iter().map(|dot| dot.at).collect()
}

#[test]
fn a_short_run_is_whole_and_stands_still_while_it_plays_and_after() {
    let (mut session, mut view) = start_small("lamport-clock/figure-1");
    let mut before: Vec<Point> = Vec::new();
    for ms in (0..3_000).step_by(10) {
        play(&mut *session, &mut view, ms);
        assert_eq!(places(&view).len(), session.trace().len() as usize, "at {ms} ms");
        assert!(places(&view).iter().zip(&before).all(|(now, was)| now.distance(*was) < 0.001), "at {ms} ms");
        assert!((view.gutter..800.0).contains(&view.x_of(session.cursor().time)), "at {ms} ms");
        before = places(&view);
    }
    assert!(before.len() == 9 && before[8].x > 680.0, "idle time takes no room: {before:?}");
}

#[test]
fn a_long_run_is_followed_and_not_squeezed() {
    let (mut session, mut view) = start("paxos/duel");
    (0..=500).step_by(5).for_each(|ms| play(&mut *session, &mut view, ms));
    let (first, last) = view.visible();
    assert!(first > Time(400 * MS) && last > session.cursor().time, "{first} to {last}");
}

#[test]
fn milliseconds_of_a_run_of_seconds_can_be_read_and_pointed_at() {
    let (mut session, mut view) = start_small(TEN_SECONDS);
    play(&mut *session, &mut view, 10_100);
    assert_eq!(view.rows.flights.len(), 3);
    assert!(view.rows.flights.iter().all(|it| it.to.x - it.from.x > 60.0), "{:?}", view.rows.flights);
    for dot in view.rows.dots.iter().skip(3) {
        assert_eq!(view.hit(dot.at.x, dot.at.y), Some(Thing::Event(dot.id)));
        let at = session.trace().event(dot.id).expect("it is in the trace").at;
        assert!(view.time_at(dot.at.x).0.abs_diff(at.0) < 1_000);
    }
    let last = view.rows.flights[2].from.x;
    view.zoom(3.0, last);
    play(&mut *session, &mut view, 10_100);
    assert!((view.x_of(Time(10_000 * MS)) - last).abs() < 0.01, "zooming keeps the time under the pointer");
    assert!(view.visible().0 > Time(2 * MS));
}

#[test]
fn a_fold_opens_when_something_happens_in_it() {
    let (mut session, mut view) = start_small(TEN_SECONDS);
    play(&mut *session, &mut view, 5_000);
    view.zoom(0.9, 400.0);
    let (crash, visible) = (Time(5_000 * MS), view.visible());
    let is_folded = |view: &SpaceTimeView| view.folds.stretches().any(|it| it.from < crash && crash < it.to);
    assert!(is_folded(&view));
    session.intervene(Intervention::crash(Target::Node(NodeId(0)))).expect("there is such a node");
    play(&mut *session, &mut view, 5_000);
    assert!(!is_folded(&view) && view.visible().1.0.abs_diff(visible.1.0) < 1_000);
}

#[test]
fn a_run_fills_the_width_up_to_its_violation_and_stays_whole_when_it_goes_on() {
    let (mut session, mut view) = start("abd/no-write-back");
    view.frame(&glance(&*session, &look(&*session), 0.0));
    assert_eq!(session.advance(Time(500 * MS), 1_000), netsplit_run::Progress::Violated);
    view.frame(&glance(&*session, &look(&*session), 0.0));
    assert!(view.x_of(session.cursor().time) > 600.0, "a message that is held back takes no room");
    play(&mut *session, &mut view, 500);
    let now = view.x_of(session.cursor().time);
    assert!(view.rows.flights.iter().all(|it| it.to.x <= now + 0.01), "no arrow is ahead of the cursor");
    assert!(view.fit.is_whole() && view.visible().1 >= Time(500 * MS));
}

#[test]
fn the_cut_of_a_snapshot_is_crossed_by_the_money_that_it_counts() {
    let (mut session, mut view) = start("chandy-lamport/on-its-way");
    play(&mut *session, &mut view, 400);
    let trace = session.trace();
    let cut = [0, 1].map(|node| view.snapshots.event_of(NodeId(node)).and_then(|it| Some(trace.event(it)?.at)));
    assert_eq!(cut, [Some(Time(60 * MS)), Some(Time(100 * MS))]);
    let crossing = trace.messages_in(0..u32::MAX).filter(|(_, row)| view.snapshots.is_crossed_by(row));
    assert_eq!(crossing.map(|(_, row)| row.tag.name).filter(|it| *it != "Receipt").collect::<Vec<_>>(), ["Transfer"]);
    session.seek_time(Time(80 * MS));
    view.frame(&glance(&*session, &look(&*session), 0.0));
    assert_eq!(view.snapshots.event_of(NodeId(1)), None);
}

#[test]
fn requests_are_labelled_bars_above_the_replicas() {
    let (mut session, mut view) = start("abd/no-write-back");
    play(&mut *session, &mut view, 500);
    let replica = view.lanes.y(view.tracks.lane(NodeId(0)).expect("it has a lane"));
    assert_eq!(view.requests.bars.len(), session.history().len());
    for bar in &view.requests.bars {
        assert!(bar.from.y < replica && bar.from.x < bar.to.x);
        assert!(view.labels.iter().any(|it| it.subject == Subject::Request(bar.event)));
    }
}

#[test]
fn what_two_stacked_vectors_show_is_how_their_events_are_ordered() {
    let (mut session, mut view) = start("vector-clock/concurrent");
    play(&mut *session, &mut view, 500);
    let (now, count, mut concurrent) = (look(&*session), session.trace().len(), 0);
    for (a, b) in (0..count).flat_map(|b| (0..b).map(move |a| (EventId(a), EventId(b)))) {
        view.frame(&Glance { pinned: Some(b), selection: Some(Selection::Event(a)), ..glance(&*session, &now, 0.0) });
        let pair = view.pair.as_ref().expect("two events are chosen");
        let is_below = pair.clocks[0].iter().zip(&pair.clocks[1]).all(|(b, a)| a <= b);
        assert_eq!(
            (pair.events, pair.relation),
            ([b, a], if is_below { Relation::After } else { Relation::Concurrent })
        );
        concurrent += u32::from(!is_below);
    }
    assert!(concurrent > 0);
}

#[test]
fn only_clocks_and_snapshots_have_steps() {
    let runs = crate::fixture::runs("", 1);
    let mut names: Vec<_> = runs.iter().filter(|it| Topic::of(&***it).is_some()).map(|it| it.about().name).collect();
    names.sort_unstable();
    assert_eq!(names, ["chandy-lamport", "lamport-clock", "vector-clock"]);
}

#[test]
fn the_last_dozen_events_have_equal_steps_and_each_has_its_stamp() {
    let (mut session, mut view) = start("vector-clock/calm");
    for ms in [1_000, 1_100, 2_000] {
        play(&mut *session, &mut view, ms);
        let steps: Vec<f64> = places(&view).windows(2).map(|pair| pair[1].x - pair[0].x).collect();
        assert!(steps.len() == 11 && steps.iter().all(|it| (it - steps[0]).abs() < 0.01), "{steps:?}");
        assert_eq!(view.rows.dots.last().map(|dot| dot.id), session.cursor().latest());
        assert_eq!(view.labels.iter().filter(|it| matches!(it.subject, Subject::Event(_))).count(), 12);
    }
}

#[test]
fn a_receive_shows_the_maximum_and_a_bug_departs_from_it() {
    let merge = |name: &str| {
        let (mut session, mut view) = start(name);
        play(&mut *session, &mut view, 200);
        view.merge.expect("a message has arrived")
    };
    let right = merge("vector-clock/intro");
    assert_eq!([right.own.before, right.sent, right.maximum], [[0, 0, 1], [4, 3, 0], [4, 3, 1]]);
    assert_eq!([right.expected, right.own.after], [[4, 3, 2]; 2]);
    let wrong = merge("vector-clock/no-merge");
    assert_ne!(wrong.expected, wrong.own.after);
}

#[test]
fn markers_and_what_crosses_the_cut_stand_out() {
    let emphases = |name: &str| {
        let (mut session, mut view) = start(name);
        play(&mut *session, &mut view, 200);
        view.rows.flights.iter().map(|it| view.emphasis(it, session.trace())).collect::<Vec<_>>()
    };
    assert_eq!(
        emphases("chandy-lamport/intro"),
        [Emphasis::Plain, Emphasis::InTransit, Emphasis::Marker, Emphasis::LaterMarker]
    );
    assert!(emphases("chandy-lamport/marker-not-first").contains(&Emphasis::CountedTwice));
}

#[test]
fn a_vote_that_is_counted_and_its_request_are_not_faint() {
    let (mut session, mut view) = start("raft/calm");
    play(&mut *session, &mut view, 400);
    view.hold_times(&(Time::ZERO..Time(400 * MS)));
    play(&mut *session, &mut view, 400);
    assert!(view.fades_messages());
    for name in ["RequestVote", "RequestVoteReply"] {
        let trace = session.trace();
        let flights = view.rows.flights.iter().filter(|it| trace.message(it.id).unwrap().tag.name == name);
        assert_eq!(flights.filter(|it| !view.is_minor(it, trace)).count(), 2, "{name}");
    }
}
