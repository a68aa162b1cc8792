//! The picture of logs, for the protocols of the catalogue.

use crate::gallery::Check;
use netsplit_analysis::picture::{BeforeCrashes, Logs, NoEffect, Read};
use netsplit_protocols::raft::{Raft, View};
use netsplit_run::{Progress, Recorded, Session, gallery, open_unhashed};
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
#[derive(Default)]
pub struct LogsShowOnlyWhatHappened {
    before_crashes: BeforeCrashes,
    /// The term of each index that some server of this run has committed.
    committed: BTreeMap<u64, String>,
    seen: Vec<NoEffect>,
}

impl Check for LogsShowOnlyWhatHappened {
    fn begin(&mut self, run: &dyn Session) -> bool {
        self.before_crashes = BeforeCrashes::default();
        self.committed.clear();
        run.about().name.starts_with("raft")
    }

    fn after_event(&mut self, run: &dyn Session) {
        if run.cursor().events >= 1_500 || !run.violations().is_empty() {
            return;
        }
        let Recorded::Run(recording) = run.recorded() else { unreachable!("it is simulated") };
        let world: &World<Raft> = recording.world().typed().unwrap().downcast_ref().unwrap();
        let server = |node| if let View::Server(server) = world.view(node)? { Some(server) } else { None };
        for server in world.ids().filter_map(server) {
            let terms = (1..=server.commit_index()).filter_map(|it| Some((it, server.log().term_at(it)?)));
            self.committed.extend(terms.map(|(index, term)| (index, term.to_string())));
        }
        let Some(logs) = Logs::of(run, run.names(), &mut self.before_crashes) else { return };
        let time = run.cursor().time;
        assert!(logs.committed <= self.committed.keys().last().copied().or(Some(0)), "at {time}");
        for row in &logs.rows {
            for cell in &row.entries {
                let is_committed = self.committed.get(&cell.index) == cell.term.as_ref();
                let is_before_line = Some(cell.index) <= logs.committed
                    && row.first_conflicting().is_none_or(|first| cell.index < first);
                let is_shown_elsewhere =
                    logs.rows.iter().filter_map(|it| it.entry(cell.index)).any(|it| it.is_committed);
                let looks_committed = cell.is_committed || is_before_line && is_shown_elsewhere;
                assert!(is_committed || !looks_committed, "at {time}: {cell:?}");
                assert!(
                    cell.no_effect.is_none_or(|it| (it == NoEffect::Conflict) != is_committed),
                    "at {time}: {cell:?}"
                );
                self.seen.extend(cell.no_effect.filter(|it| !self.seen.contains(it)));
            }
        }
    }

    fn finish(&mut self) {
        assert_eq!(self.seen.len(), 4, "{:?}", self.seen);
    }
}
