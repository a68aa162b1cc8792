//! What the grids of the catalogue say at the moments that they are made for.

use netsplit_analysis::picture::own;
use netsplit_run::{Progress, Session, gallery, open_unhashed};
use netsplit_sim::{Span, Time};

fn at(scenario: &str, millis: u64) -> Box<dyn Session> {
    let mut session = open_unhashed(gallery::find(scenario).unwrap()).unwrap();
    while session.advance(Time::ZERO + Span::millis(millis), u32::MAX) == Progress::Violated {}
    session
}

fn text(session: &dyn Session) -> String {
    own(session, &mut Default::default())
        .expect("a picture")
        .text(session.names())
        .into_iter()
        .map(|line| line.en + "\n")
        .collect()
}

#[test]
fn a_grid_shows_the_point_of_its_scenario() {
    for (scenario, millis, wanted) in [
        ("quorum-kv/intro", 130, "The quorums overlap in n2,"),
        // n1 has crashed, and still counts.
        ("quorum-kv/intro", 130, "stored the write x=2 2 of 2 (n1, n2)"),
        ("quorum-kv/read-repair", 150, "), 2 needed"),
        ("quorum-kv/stale-at-one", 500, "No overlap"),
        ("causal-broadcast/intro", 150, "missing Lunch? (pending); then: Sure! (pending) waits for Lunch?"),
        ("causal-broadcast/deliver-on-receipt", 130, "n3 has delivered “because” before its cause “why?”"),
        ("causal-kv/intro", 150, "post: not here yet; reply: Yes (pending) waits for post"),
        ("crdt/intro", 220, "max(0, 3)"),
        ("reliable-link/intro", 25, "s1 keeps each message"),
        ("reliable-link/intro", 100, "#1 was lost, so r1 holds"),
        ("reliable-link/intro", 130, "r1 has #0: A delivered; #1 window of 2: gap; #2 window of 2: C (pending) early"),
        ("bully/intro", 110, "rank: 2 of 3; role: leader"),
    ] {
        let said = text(&*at(scenario, millis));
        assert!(said.contains(wanted), "{scenario} at {millis} ms:\n{said}");
    }
}

#[test]
fn after_a_step_back_a_read_has_only_the_answers_of_that_moment() {
    let mut session = at("quorum-kv/intro", 130);
    session.seek(session.cursor().events - 1);
    assert!(text(&*session).contains("answered the read 1 of 2 (n2)"));
}

#[test]
fn a_replica_that_is_repaired_after_its_answer_is_not_in_the_overlap() {
    let mut scenario = gallery::find("quorum-kv/intro").unwrap();
    scenario.until = Time::ZERO + Span::millis(600);
    let mut session = open_unhashed(scenario).unwrap();
    session.advance(session.scenario().until, u32::MAX);
    let said = text(&*session);
    for wanted in ["The quorums overlap in n2,", "stored the write x=2 2 of 2 (n1, n2)", "x=2 got it later"] {
        assert!(said.contains(wanted), "{said}");
    }
}

#[test]
fn the_second_posts_of_two_processes_have_different_names() {
    let mut session = at("causal-broadcast/calm", 2_000);
    session.seek(75);
    let said = text(&*session);
    assert!(said.contains("post 2.2") && said.contains("post 4.2"), "{said}");
}
