//! `poll_oneoff`: waiting for input, for a time, or for both.

use crate::abi::{Args, CallError, CallResult, Errno, MAX_VECTOR};
use crate::clock::ClockId;
use crate::descriptors::Target;
use crate::host::Host;
use crate::memory::Memory;
use crate::spin::Idle;
use netsplit_wasi_types::Reason;

const SUBSCRIPTION_BYTES: u64 = 48;
const EVENT_BYTES: u64 = 32;

/// WASI's `eventtype`.
const CLOCK: u64 = 0;
const READ: u64 = 1;
const WRITE: u64 = 2;

/// The state of one subscription.
#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    /// It has happened. For a descriptor, so many bytes can be read or written.
    Ready(u64),
    Failed(Errno),
    AwaitsTime(u64),
    AwaitsInput,
    Never,
}

pub fn poll(host: &mut Host, memory: &mut Memory<'_>, [subscriptions, events, count, result, ..]: Args) -> CallResult {
    if !(1..=MAX_VECTOR).contains(&count) {
        return Err(Errno::Invalid.into());
    }
    let (mut ready, mut pending) = (Vec::new(), Vec::new());
    for at in (0..count).map(|index| subscriptions + SUBSCRIPTION_BYTES * index) {
        let (user_data, kind) = (memory.number(at, 8)?, memory.number(at + 8, 1)?);
        match state(host, memory, kind, at + 16)? {
            State::Ready(bytes) => ready.push([user_data, kind << 16, bytes, 0]),
            State::Failed(errno) => ready.push([user_data, kind << 16 | errno as u64, 0, 0]),
            other => pending.push(other),
        }
    }
    if ready.is_empty() {
        return Err(wait(host, &pending));
    }
    host.spin.count(Idle::Yield);
    (0..).zip(&ready).try_for_each(|(index, event)| memory.put_words(events + EVENT_BYTES * index, event))?;
    memory.put_size(result, ready.len() as u64)
}

/// Reads the subscription whose details begin at `at`.
fn state(host: &mut Host, memory: &mut Memory<'_>, kind: u64, at: u64) -> CallResult<State> {
    let subject = memory.number(at, 4)?;
    if kind == CLOCK {
        let (timeout, is_absolute) = (memory.number(at + 8, 8)?, memory.number(at + 24, 2)? & 1 == 1);
        return Ok(
            match host.clock.deadline(ClockId::new(subject)?, timeout, (!is_absolute).then_some(host.call_began)) {
                Some(time) if time <= host.clock.now() => State::Ready(0),
                Some(time) => State::AwaitsTime(time),
                None => State::Never,
            },
        );
    }
    let Ok(descriptor) = host.descriptors.get(subject) else { return Ok(State::Failed(Errno::BadDescriptor)) };
    Ok(match (kind, &descriptor.target) {
        (READ, Target::Stdin) if host.stdin.is_empty() => State::AwaitsInput,
        (READ, Target::Stdin) => State::Ready(host.stdin.len() as u64),
        (READ, Target::Stream(_)) | (WRITE, Target::Stdin) => State::Never,
        (READ | WRITE, _) => State::Ready(1),
        _ => return Err(Errno::Invalid.into()),
    })
}

fn wait(host: &mut Host, pending: &[State]) -> CallError {
    let times = pending.iter().filter_map(|state| if let State::AwaitsTime(time) = state { Some(*time) } else { None });
    match times.min() {
        None if !pending.contains(&State::AwaitsInput) => CallError::Stop(Reason::Deadlocked),
        until => host.wait(until),
    }
}
