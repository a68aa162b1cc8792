//! The picture of logs, for the protocols of the catalogue.

use netsplit_analysis::picture::{BeforeCrashes, Logs, NoEffect, Read};
use netsplit_protocols::raft::{Raft, View};
use netsplit_run::{Progress, Recorded, gallery, open_unhashed};
use netsplit_sim::{NodeId, Span, Time, World};
use std::collections::BTreeMap;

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
        [390, 430, 465].map(leader).map(|it| (it.read, it.last)),
        [None, Some(Read::Waiting), Some(Read::Answered)].map(|it| (it, Some(4)))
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

fn without_effect(logs: &Logs, row: usize) -> Vec<(u64, NoEffect)> {
    logs.rows[row].entries.iter().filter_map(|it| Some((it.index, it.no_effect?))).collect()
}

#[test]
fn the_entry_of_a_minority_conflicts_once_another_is_committed() {
    let logs = at("raft/minority-partition", 850);
    assert_eq!([1, 2].map(|row| without_effect(&logs, row)), [vec![(4, NoEffect::Conflict)], vec![]]);
    assert_eq!(without_effect(&at("raft/minority-partition", 650), 1), []);
}

#[test]
fn a_committed_command_that_changes_nothing_says_why() {
    let logs = at("raft-kv/session-expires", 1_323);
    assert_eq!(without_effect(&logs, 0), [(7, NoEffect::SessionExpired)]);
    assert_eq!(logs.caption.unwrap().en, "x=b is committed, but refused: its session has expired");
}

#[test]
fn a_read_at_a_leader_that_is_cut_off_waits() {
    assert_eq!(at("raft-kv/lease-within-bound", 794).rows[1].read, Some(Read::Waiting));
}

/// Holds each picture against the servers' own state, and not against the cards that it is made from.
#[test]
fn no_picture_of_the_gallery_shows_more_than_has_happened() {
    let mut seen = Vec::new();
    for entry in gallery::entries().filter(|entry| entry.about.name.starts_with("raft")) {
        let mut session = open_unhashed(entry.scenario().unwrap()).unwrap();
        let (mut cache, mut committed) = (BeforeCrashes::default(), BTreeMap::new());
        while session.advance(session.scenario().until, 1) != Progress::Reached && session.cursor().events < 1_500 {
            let Recorded::Run(run) = session.recorded() else { unreachable!("it is simulated") };
            let world: &World<Raft> = run.world().typed().unwrap().downcast_ref().unwrap();
            let server = |node| if let View::Server(server) = world.view(node)? { Some(server) } else { None };
            for server in world.ids().filter_map(server) {
                let terms = (1..=server.commit_index()).filter_map(|it| Some((it, server.log().term_at(it)?)));
                committed.extend(terms.map(|(index, term)| (index, term.to_string())));
            }
            if !session.violations().is_empty() {
                break;
            }
            let Some(logs) = Logs::of(&*session, session.names(), &mut cache) else { continue };
            let place = format!("{} at {}", entry.full_name(), session.cursor().time);
            assert!(logs.committed <= committed.keys().last().copied().or(Some(0)), "{place}");
            for row in &logs.rows {
                for cell in &row.entries {
                    let is_committed = committed.get(&cell.index) == cell.term.as_ref();
                    let is_before_line = Some(cell.index) <= logs.committed
                        && row.first_conflicting().is_none_or(|first| cell.index < first);
                    let is_shown_elsewhere =
                        logs.rows.iter().filter_map(|it| it.entry(cell.index)).any(|it| it.is_committed);
                    let looks_committed = cell.is_committed || is_before_line && is_shown_elsewhere;
                    assert!(is_committed || !looks_committed, "{place}: {cell:?}");
                    assert!(
                        cell.no_effect.is_none_or(|it| (it == NoEffect::Conflict) != is_committed),
                        "{place}: {cell:?}"
                    );
                    seen.extend(cell.no_effect.filter(|it| !seen.contains(it)));
                }
            }
        }
    }
    assert_eq!(seen.len(), 4, "{seen:?}");
}
