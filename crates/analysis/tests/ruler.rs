//! What a ruler shows of a recorded run.

use netsplit_analysis::picture::own;
use netsplit_protocols::picture::{Body, Ruler};
use netsplit_run::{Progress, Session, gallery, open};
use netsplit_sim::{Span, Time};

fn ms(millis: u64) -> Time {
    Time::ZERO + Span::millis(millis)
}

fn played(name: &str, millis: u64) -> Box<dyn Session> {
    let mut session = open(gallery::find(name).expect(name)).expect("it plays");
    while session.advance(ms(millis), u32::MAX) == Progress::Violated {}
    session
}

fn lines(session: &dyn Session) -> Vec<String> {
    own(session, &mut Default::default())
        .expect("it has a picture")
        .text(session.names())
        .into_iter()
        .map(|line| line.en)
        .collect()
}

fn ruler(session: &dyn Session) -> Ruler {
    let Some(Body::Ruler(ruler)) = own(session, &mut Default::default()).map(|picture| picture.body) else {
        panic!("it is a ruler")
    };
    ruler
}

#[test]
fn spanner_shows_the_wait_and_only_the_ranges_that_explain_it() {
    assert_eq!(
        lines(&*played("spanner/calm", 110)),
        [
            "s1's latest time was 150: it waits until its earliest is past that",
            "s1: earliest 100, latest 180; commit timestamp 150; to let 150 pass: commit wait (80 to 161 ms)",
            "c1: transfer x y 10 (from 40 ms)",
            "c2: earliest 40, latest 120",
        ]
    );
}

#[test]
fn a_commit_wait_stays_in_the_picture() {
    let lines = lines(&*played("spanner/intro", 195));
    assert_eq!(
        lines[..2],
        [
            "The commit was answered only when its timestamp 140 was surely past",
            "s1: earliest 185, latest 265; commit timestamp 140; to let 140 pass: commit wait (70 to 151 ms)"
        ]
    );
}

#[test]
fn a_stale_answer_is_marked_but_not_before_it_is_given() {
    let mut session = played("spanner/no-commit-wait", 130);
    let after = lines(&*session);
    assert_eq!(after[0], "c2 got timestamp 110, although an earlier commit has timestamp 150");
    assert_eq!(after[3], "c2: earliest 60, latest 140; read at 110; audit x=100 y=100 wrong (100 to 120 ms)");
    session.seek_time(ms(115));
    assert_eq!(lines(&*session)[3], "c2: earliest 45, latest 125; read at 110; audit (from 100 ms)");
}

#[test]
fn leases_that_have_ended_stay_in_the_picture() {
    let lines = lines(&*played("lock/paused-holder", 600));
    assert_eq!(lines[1], "s1: lock server; lease for c1 token 1 (110 to 410 ms); lease for c2 token 2 (510 to 810 ms)");
    assert!(
        lines[4].starts_with(
            "c1: holds token 1 (120 to 300 ms); lease expires (299 to 300 ms); has not noticed expired (from 300 ms)"
        ),
        "{lines:?}"
    );
    assert!(lines[4].ends_with("paused (from 140 ms)"), "{lines:?}");
}

#[test]
fn a_refused_token_stays_in_the_picture() {
    assert!(!lines(&*played("lock/intro", 385)).concat().contains("refuse"));
    let lines = lines(&*played("lock/intro", 470));
    assert_eq!(lines[0], "r1 has refused a late write: it has already seen token 2");
    assert_eq!(lines[3], "r1: resource; stores “new” token 2 (from 280 ms); refuses token 1 (390 to 400 ms)");
}

#[test]
fn a_headline_makes_the_point_of_its_scenario() {
    let moments = [
        ("lock/intro", 235, "c1 has lost the lock, but its write is still pending"),
        ("clock-sync/overview", 430, "c2 is 40 ms behind: no answer has corrected it yet"),
        ("clock-sync/overview", 860, "The clients have taken the server's time: all clocks agree"),
        ("sharded-kv/intro", 72, "apple belongs on the next 2 nodes clockwise from its hash"),
        ("region-kv/intro", 280, "apple lies in region 1, so it goes to that region's leader, n2"),
        ("region-kv/intro", 560, "n2 is down, but region 1 has elected n3, which serves apple"),
        ("device-coordinator/overview", 300, "d2 is down, and the coordinators keep what it misses"),
        ("device-coordinator/overview", 630, "d2 has fetched what it missed, and executed it in order"),
    ];
    for (name, millis, headline) in moments {
        assert_eq!(lines(&*played(name, millis))[0], headline);
    }
}

#[test]
fn each_heartbeat_is_a_tick_and_ends_a_rise() {
    let ruler = ruler(&*played("failure-detector/crash", 1_000));
    let (alive, crashed) = (&ruler.lanes[1], &ruler.lanes[2]);
    let drops: Vec<Time> = alive.curves[0].windows(2).filter(|it| it[1].1 < it[0].1).map(|it| it[1].0).collect();
    assert_eq!((drops.len(), &drops), (10, &alive.ticks));
    let suspected = *crashed.ticks.last().expect("it was heard") + Span::millis(350);
    assert_eq!((crashed.curves[0].last(), crashed.bars[0].from), (Some(&(suspected, 1_000)), suspected));
    assert_eq!((crashed.outages[0].from, crashed.outages[0].until), (ms(500), Time::NEVER));
}
