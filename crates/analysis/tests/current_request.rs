//! Which request a client's card shows.

use netsplit_analysis::picture;
use netsplit_run::{Session, file};
use netsplit_sim::{Span, Time};

/// A client of three Raft servers, which writes at these milliseconds.
fn writer(times: &[u64], faults: &str) -> Box<dyn Session> {
    let write = |at| format!("{{ at = '{at}ms', invoke = 'c1', op = {{ put = {{ key = 'x', value = 'v{at}' }} }} }}, ");
    let timeline = times.iter().map(write).collect::<String>() + faults;
    file::open(&format!(
        "protocol = 'raft'\nuntil = '3s'\nnodes = {{ server = 3, client = 1 }}\ntimeline = [{timeline}]"
    ))
    .expect("a scenario")
}

/// The number of the request that is shown, and whether it has its answer.
fn shown(session: &dyn Session) -> Option<(u32, bool)> {
    picture::requests(session).first().map(|request| (request.id.0, request.answer.is_some()))
}

fn shown_at(session: &mut dyn Session, millis: u64) -> Option<(u32, bool)> {
    session.advance(Time::ZERO + Span::millis(millis), u32::MAX);
    shown(session)
}

const NO_MAJORITY: &str = "{ at = '10ms', crash = 'n2' }, { at = '10ms', crash = 'n3' }";

#[test]
fn a_queued_request_does_not_hide_the_one_that_is_retried() {
    let mut session = writer(&[100, 700], NO_MAJORITY);
    assert_eq!(shown_at(&mut *session, 50), None);
    assert_eq!(shown_at(&mut *session, 900), Some((0, false)));
}

#[test]
fn a_request_from_before_a_crash_is_not_worked_on() {
    let faults = format!("{NO_MAJORITY}, {{ at = '300ms', crash = 'c1' }}, {{ at = '400ms', restart = 'c1' }}");
    assert_eq!(shown_at(&mut *writer(&[100, 700, 800], &faults), 900), Some((1, false)));
}

#[test]
fn every_answer_is_shown_although_the_next_request_begins_at_once() {
    let mut session = writer(&[1_000, 1_001, 1_002], "");
    let mut seen = vec![shown_at(&mut *session, 1_002)];
    while seen.last() != Some(&Some((2, true))) && session.cursor().time < session.scenario().until && session.step() {
        seen.push(shown(&*session));
    }
    seen.dedup();
    assert_eq!(seen, [(0, false), (0, true), (1, true), (2, true)].map(Some));
}
