//! The picture of phases, in words.

use netsplit_analysis::picture::{PictureHistory, cards, has_siblings, of_kind, opening};
use netsplit_run::{Session, gallery, open_unhashed};
use netsplit_sim::Time;

fn at(name: &str, millis: u64) -> Box<dyn Session> {
    let mut session = open_unhashed(gallery::find(name).expect("it is in the gallery")).expect("it opens");
    session.advance(Time(millis * 1_000_000), u32::MAX);
    session
}

fn lines(name: &str, millis: u64) -> Vec<String> {
    let session = at(name, millis);
    let picture = of_kind(&*session, opening(&*session), &mut PictureHistory::default()).expect("a picture");
    picture.text(session.names()).into_iter().map(|it| it.en).collect()
}

fn says(name: &str, millis: u64, parts: &[&str]) {
    let lines = lines(name, millis);
    for part in parts {
        assert!(lines.iter().any(|line| line.contains(part)), "{name}: {part:?} is not in {lines:#?}");
    }
}

#[test]
fn each_intro_ends_on_its_point() {
    says(
        "paxos/intro",
        120,
        &["n3 must propose A, not B", "lost from n1 to n3", "n3 2 of 3 promises takes A", "A chosen", "n1 is down"],
    );
    says("pbft/intro", 60, &["n4 lies to n1", "n1 3 of 4 votes x=2", "c1 2 of 4 replies ok"]);
    says("two-phase-commit/intro", 90, &["c1 3 of 3 yes votes", "lost from c1 to p3", "p3 x=2 commit"]);
    says(
        "three-phase-commit/intro",
        230,
        &["commit without the coordinator", "c1 is down", "p1 takes over", "p2 x=2 commit"],
    );
    says("abd/intro", 100, &["overlap in n2", "x=2 is written", "n3 empty", "n3 x=2", "x=2 is read"]);
    says("ping/intro", 52, &["n1 still waits for n3", "pong: 1 of 2 arrived"]);
    says(
        "membership/intro",
        330,
        &["n2 suspects n3 and", "indirect ping: 0 of 1 arrived; lost from n1 to n3", "n1 suspects n3"],
    );
    says(
        "ben-or/intro",
        75,
        &["Coins have broken the tie", "p2 tosses 1", "p2 tosses 0", "p1 2 of 3 proposals 0 decided"],
    );
    says("multi-paxos/intro", 420, &["prepare: 3 of 3 arrived", "Slot 1", "Slot 4", "r1 x=4"]);
}

#[test]
fn a_crashed_coordinator_is_told_before_anybody_notices() {
    says("three-phase-commit/intro", 115, &["The coordinator is down"]);
}

#[test]
fn a_coordinator_decides_where_it_counts_and_each_side_of_a_partition_has_its_recovery() {
    says("three-phase-commit/no-pre-commit-ack", 200, &["c1 3 of 3 yes votes commit"]);
    says("three-phase-commit/partition", 600, &["p2 takes over", "Second recovery of", "p1 takes over"]);
}

#[test]
fn a_first_bit_is_no_coin() {
    says("ben-or/intro", 35, &["p2 has 1", "p2 tosses 1"]);
}

#[test]
fn a_liar_has_no_count_and_a_finished_write_keeps_one_column() {
    assert!(!lines("pbft/intro", 60).concat().contains("n4 3 of 4"));
    assert!(lines("abd/intro", 47)[2].starts_with("query"));
    assert!(lines("abd/intro", 100)[2].starts_with("store"));
}

#[test]
fn a_duel_a_blocked_commit_and_a_violation_are_told() {
    says("paxos/duel", 480, &["nothing is chosen", "n1 wants red", "n2 wants blue", "outbid"]);
    says("two-phase-commit/blocked", 1_400, &["decision: 0 of 0 arrived; c1 is down; p1 blocked"]);
    says("paxos/quorum-of-half", 1_000, &["Two values are chosen"]);
    says("ben-or/decides-at-f", 1_000, &["Both 0 and 1 are decided", "p3 1 of 4 proposals 1 decided"]);
}

#[test]
fn stepping_back_shows_what_playing_showed() {
    for name in [
        "paxos/intro",
        "pbft/intro",
        "two-phase-commit/intro",
        "three-phase-commit/intro",
        "abd/intro",
        "ping/intro",
        "ben-or/intro",
        "multi-paxos/intro",
    ] {
        let (mut session, mut history) = (at(name, 0), PictureHistory::default());
        let mut played = Vec::new();
        for time in (1..20).map(|step| Time(step * 3_100_000)) {
            session.advance(time, u32::MAX);
            played.push((time, of_kind(&*session, opening(&*session), &mut history)));
        }
        for (time, picture) in played.into_iter().rev() {
            session.seek_time(time);
            assert_eq!(of_kind(&*session, opening(&*session), &mut history), picture, "{name} at {time:?}");
        }
    }
}

#[test]
fn a_pending_write_beside_the_old_value_is_no_conflict() {
    let data = &cards(&*at("two-phase-commit/calm", 670))[1].rows[0];
    assert!(data.text(&[]).en.contains("k1=4 (pending) k1=3"));
    assert!(!has_siblings(data));
}
