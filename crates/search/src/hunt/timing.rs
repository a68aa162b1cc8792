//! Learns a program's times from tests without faults. The lengths of a hunt's tests and faults follow from them.
//!
//! A program's timers say little, because many count the ticks of one short timer. But a program with a leader begins with an
//! election, and serves no update before that. Without answers, the roles that nodes show tell when it is over, or else their messages.
//!
//! These tests do not count as runs. Faults last up to 60 elections. They mostly begin once some requests have
//! succeeded, so that the run has a verdict, and a store gets at least four elections to recover. If a program serves
//! at once, or not within two minutes, faults begin at once.
//!
//! A program may elect its first leader much faster than it notices that a leader has failed. So some runs assume a
//! longer election than was measured: one second, or the program's longest timer of up to 30 s.

use super::MOST_EVENTS;
use crate::sweep::Draw;
use netsplit_program::WAKE_TIMER;
use netsplit_run::program::maelstrom::{Micro, Op, Record};
use netsplit_run::{Recorded, Scenario, Session, Unplayable, open_to_judge, program};
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, Prominence, Shape, Span, Time};
use netsplit_text::SharedSort;
use std::collections::BTreeSet;

/// The timeout that is assumed if a program has no election.
pub const USUAL_TIMEOUT: Span = Span::secs(1);
/// The number of timeouts in a recovery. Some elections fail.
const RECOVERY_TIMEOUTS: u64 = 4;
const SHORTEST_GAP: Span = Span::millis(10);
/// A longer timer is taken for housekeeping.
const LONGEST_TIMER: Span = Span::secs(30);
/// No test has faults for longer, because a run may last only an hour.
const LONGEST_FAULTS: Span = Span::secs(1_000);
/// The time limits of the probes, in milliseconds. The first in whose first half the program becomes ready is the last.
const PROBES: [u64; 6] = [125, 500, 2_000, 8_000, 32_000, 128_000];
const PROBE_REQUESTS: u64 = 48;
/// A probe ends after this number of events, and no longer one follows.
const PROBE_EVENTS: u32 = 20_000;
/// An answer has waited for something if it takes this many times as long as usual.
const SLOW_ANSWER: u64 = 4;

/// A program's times without faults.
#[derive(Clone, Copy, Debug, Default)]
pub struct Timing {
    /// The time until it first serves. Nothing if it serves at once, or never.
    pub election: Option<Span>,
    /// The median time of an answer; zero without any.
    answer: Span,
    longest_timer: Span,
    /// The events in a second that timers cause.
    idle_events: u64,
}

impl Timing {
    /// About how long the program takes to react to a fault.
    pub fn timeout(&self) -> Span {
        self.election.unwrap_or(USUAL_TIMEOUT).max(self.answer.scale(2, 1))
    }

    /// The timeout that one run assumes. A program may start much faster than it notices a fault, so some assume a longer one.
    pub fn draw_timeout(&self, draw: &mut Draw) -> Span {
        let longer = self.longer_timeout();
        if longer > self.timeout() && draw.one_in(4) { longer } else { self.timeout() }
    }

    fn longer_timeout(&self) -> Span {
        self.timeout().max(self.longest_timer).max(USUAL_TIMEOUT)
    }

    /// The time to serve again after all repairs that is nearest to the test's own. Nothing without an election.
    pub fn recovery(&self, own: Span) -> Option<Span> {
        Some(own.clamp(self.election?.scale(RECOVERY_TIMEOUTS, 1), self.longer_timeout().scale(RECOVERY_TIMEOUTS, 1)))
    }

    /// The time between two requests that should not overlap.
    pub fn request_gap(&self) -> Span {
        Span(self.answer.scale(2, 1).max(SHORTEST_GAP).0.next_multiple_of(Span::millis(1).0))
    }

    /// The number of events after which a stretch of this length is cut short.
    pub fn most_events(&self, length: Span) -> u32 {
        let idle = self.idle_events.saturating_mul(length.0.div_ceil(Span::secs(1).0));
        MOST_EVENTS.saturating_add(u32::try_from(idle).unwrap_or(u32::MAX))
    }

    /// The longest time for which a test has faults. Very short timers would make a long one take minutes.
    pub fn longest_faults(&self) -> Span {
        Span::secs(1).scale(MOST_EVENTS.into(), self.idle_events.max(1)).min(LONGEST_FAULTS)
    }
}

/// Learns a program's times. `calm_test` makes its test from a time limit, a number of requests and a seed. The seeds are fixed, so
/// that all parts of a hunt learn the same.
pub fn learn(calm_test: &dyn Fn(Span, u64, u64) -> Scenario) -> Result<Timing, Unplayable> {
    let first = learn_from_seed(calm_test, 0)?;
    if first.election.is_none() {
        return Ok(first);
    }
    // Timeouts are random, and a split vote doubles an election.
    let mut all = [first, learn_from_seed(calm_test, 1)?, learn_from_seed(calm_test, 2)?];
    all.shared_sort_by_key(|timing| timing.election);
    Ok(all[1])
}

fn learn_from_seed(calm_test: &dyn Fn(Span, u64, u64) -> Scenario, seed: u64) -> Result<Timing, Unplayable> {
    let mut timing = Timing::default();
    for limit in PROBES.map(Span::millis) {
        let probe = Probe::play(&mut *open_to_judge(calm_test(limit, PROBE_REQUESTS, seed))?, limit);
        timing = probe.timing();
        let is_ready = probe.ready().is_some_and(|ready| ready <= limit.scale(1, 2));
        if is_ready || probe.length < limit {
            break;
        }
    }
    Ok(timing)
}

/// What was seen in a test without faults. Times count from its start.
#[derive(Default)]
struct Probe {
    length: Span,
    /// The requests but the reads, which a node may answer without a leader.
    updates: Vec<Record>,
    first_leader: Option<Span>,
    first_timer: Option<Span>,
    /// When each type of message was first sent, in that order.
    first_messages: Vec<Span>,
    longest_timer: Span,
    /// For each event: whether a program's timer has caused it, directly or by messages.
    is_idle: Vec<bool>,
}

impl Probe {
    fn play(session: &mut dyn Session, limit: Span) -> Probe {
        let mut probe = Probe::default();
        let mut types = BTreeSet::new();
        while session.cursor().events < PROBE_EVENTS && session.violations().is_empty() {
            let event = EventId(session.cursor().events);
            session.advance(Time::ZERO + limit, 1);
            if session.cursor().events == event.0 {
                break;
            }
            probe.note(session, event);
            for (_, message) in session.trace().sent_by(event) {
                if message.tag.shape != Shape::Client && types.insert(message.tag.name) {
                    probe.first_messages.push(message.sent.since(Time::ZERO));
                }
            }
        }
        probe.length = session.cursor().time.since(Time::ZERO);
        if let Recorded::Run(run) = session.recorded() {
            probe.updates = program::history(run);
            probe.updates.retain(|record| !is_read(&record.op));
        }
        probe
    }

    /// Looks at the latest event.
    fn note(&mut self, session: &dyn Session, event: EventId) {
        let (Recorded::Run(run), Some(row)) = (session.recorded(), session.trace().event(event)) else { return };
        let now = row.at.since(Time::ZERO);
        let is_idle = match row.what {
            What::Timer(name) => name == WAKE_TIMER,
            What::Deliver(_) => self.is_idle.get(row.cause.0 as usize) == Some(&true),
            _ => false,
        };
        self.is_idle.push(is_idle);
        if is_idle {
            self.first_timer.get_or_insert(now);
        }
        let Some(node) = row.somewhere() else { return };
        if run.world().face(node).is_some_and(|face| face.prominence == Prominence::Leading) {
            self.first_leader.get_or_insert(now);
        }
        for (name, _, due) in run.world().timers(node) {
            if name == WAKE_TIMER && due.since(row.at) <= LONGEST_TIMER {
                self.longest_timer = self.longest_timer.max(due.since(row.at));
            }
        }
    }

    fn timing(&self) -> Timing {
        let idle = self.is_idle.iter().filter(|is_idle| **is_idle).count() as u64;
        Timing {
            election: self.election(),
            answer: self.usual_answer(),
            longest_timer: self.longest_timer,
            idle_events: Span::secs(idle).0 / self.length.0.max(1),
        }
    }

    /// When the program was ready for certain.
    fn ready(&self) -> Option<Span> {
        if self.updates.is_empty() { self.first_leader } else { self.updates.iter().filter_map(served_at).min() }
    }

    fn election(&self) -> Option<Span> {
        let ready = match self.updates.first() {
            None => self.first_leader.or(self.end_of_first_exchange())?,
            Some(first) if self.is_served_at_once(first) => return None,
            Some(_) => self.ready().or(self.first_leader)?,
        };
        // What has waited for no timer says nothing about timeouts.
        (self.first_timer? <= ready).then_some(Span(ready.0.max(1).next_multiple_of(Span::millis(1).0)))
    }

    /// When the last type of message appeared. One that comes much later than the first belongs to some periodic task.
    fn end_of_first_exchange(&self) -> Option<Span> {
        let latest = self.first_messages.first()?.scale(2, 1).max(USUAL_TIMEOUT);
        self.first_messages.iter().copied().rfind(|sent| *sent <= latest)
    }

    fn is_served_at_once(&self, record: &Record) -> bool {
        answer_time(record).is_some_and(|time| time <= self.usual_answer().scale(SLOW_ANSWER, 1))
    }

    fn usual_answer(&self) -> Span {
        let mut times: Vec<Span> = self.updates.iter().filter_map(answer_time).collect();
        times.shared_sort();
        times.get(times.len() / 2).copied().unwrap_or_default()
    }
}

fn is_read(op: &Op) -> bool {
    match op {
        Op::Txn(parts) => parts.iter().all(|part| matches!(part, Micro::Read(_))),
        _ => matches!(op, Op::Read | Op::Get { .. } | Op::Poll | Op::Assign(_)),
    }
}

fn served_at(record: &Record) -> Option<Span> {
    let (moment, outcome) = record.completed.as_ref()?;
    outcome.serves(&record.op).then_some(Span::micros(moment.at))
}

fn answer_time(record: &Record) -> Option<Span> {
    Some(served_at(record)? - Span::micros(record.invoked.at))
}
