//! The picture of logs, for the protocols of the catalogue.

use netsplit_run::{Progress, gallery, open_unhashed};
use netsplit_sim::{NodeId, Span, Time};
use netsplit_study::picture::internal::{BeforeCrashes, Logs};

fn at(name: &str, millis: u64) -> Logs {
    let mut session = open_unhashed(gallery::find(name).expect("it is there")).expect("it opens");
    while session.advance(Time::ZERO + Span::millis(millis), u32::MAX) == Progress::Violated {}
    Logs::of(&*session, session.names(), &mut BeforeCrashes::default()).expect("it has logs")
}

/// The entries of a row, with a question mark after each that is dashed.
fn entries(logs: &Logs, row: usize) -> Vec<String> {
    logs.rows[row].entries.iter().map(|it| it.command.en.clone() + if it.is_committed { "" } else { "?" }).collect()
}

#[test]
fn a_crashed_leader_keeps_its_committed_entries_while_the_others_vote() {
    let logs = at("raft/intro", 405);
    assert_eq!(entries(&logs, 0), ["x=1", "x=2"]);
    assert_eq!(logs.caption.unwrap().en, "n3 needs a majority to lead term 2. It has 1 of 5 votes");
}

#[test]
fn figure_8_keeps_an_old_entry_open_or_marks_its_loss() {
    let right = at("raft/figure-8-rule-on", 470);
    assert_eq!([entries(&right, 1), entries(&right, 4)], [["x=1", "x=2?"], ["x=1", "x=3?"]]);
    assert_eq!((right.committed, right.wrong), (Some(1), None));
    assert_eq!(at("raft/figure-8-rule-off", 551).wrong, Some((2, vec![NodeId(0), NodeId(4)])));
}

#[test]
fn figure_8_shows_what_is_overwritten() {
    let logs = at("raft/figure-8-rule-on", 581);
    assert_eq!(logs.rows[1].deletion().unwrap().en, "deleted x=2");
    assert_eq!(logs.caption.unwrap().en, "x=2 was never committed, so n5 may overwrite it with x=3");
}

#[test]
fn the_entry_of_a_leader_that_is_cut_off_stays_in_view() {
    assert!(at("raft/minority-partition", 1_100).divergence().is_some());
    assert_eq!(at("raft/calm", 1_100).divergence(), None);
}

#[test]
fn a_read_marks_the_data_of_the_leader_and_adds_no_entry() {
    let leader = |millis| at("raft-kv/intro", millis).rows.remove(0);
    assert_eq!(
        [390, 430, 465].map(leader).map(|it| (it.is_read, it.last)),
        [false, true, true].map(|it| (it, Some(4)))
    );
}

#[test]
fn an_answered_read_keeps_the_majority_that_confirmed_it() {
    let leader = |millis| at("raft-kv/intro", millis).rows.remove(0);
    assert_eq!([390, 430, 450].map(|millis| leader(millis).reader), [None, None, Some(NodeId(3))]);
    assert_eq!(leader(465).supporters, [NodeId(0), NodeId(1)]);
}

#[test]
fn a_slot_is_chosen_by_a_majority_before_its_leader_knows() {
    let logs = at("multi-paxos/intro", 368);
    assert_eq!([0, 1, 3].map(|row| entries(&logs, row).pop().unwrap()), ["x=4?", "x=4", "x=2"]);
    assert_eq!(logs.committed, Some(4));
    assert_eq!(netsplit_sim::card::text(&logs.rows[0].remark, &[]).en, "no reply yet");
}
