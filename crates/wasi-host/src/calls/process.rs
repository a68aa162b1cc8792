//! Calls for arguments, the environment, clocks and random bytes.

use crate::abi::{Args, CallResult};
use crate::clock::{ClockId, TICK};
use crate::host::Host;
use crate::memory::Memory;
use crate::spin::Idle;

/// Writes how many strings there are, and how many bytes they need.
pub fn sizes(strings: &[String], memory: &mut Memory<'_>, [count, bytes, ..]: Args) -> CallResult {
    memory.put_size(count, strings.len() as u64)?;
    memory.put_size(bytes, strings.iter().map(|string| string.len() as u64 + 1).sum())
}

/// Writes the strings, each with a 0 at its end, and a list of their addresses.
pub fn strings(strings: &[String], memory: &mut Memory<'_>, [list, mut at, ..]: Args) -> CallResult {
    for (index, string) in (0..).zip(strings) {
        memory.put_size(list + 4 * index, at)?;
        memory.put(at, &[string.as_bytes(), &[0]].concat())?;
        at += string.len() as u64 + 1;
    }
    Ok(())
}

pub fn clock_resolution(_: &mut Host, memory: &mut Memory<'_>, [id, result, ..]: Args) -> CallResult {
    ClockId::new(id)?;
    memory.put_words(result, &[TICK])
}

pub fn clock_time(host: &mut Host, memory: &mut Memory<'_>, [id, _precision, result, ..]: Args) -> CallResult {
    host.spin.count(Idle::ClockRead);
    memory.put_words(result, &[host.clock.read(ClockId::new(id)?)])
}

pub fn random(host: &mut Host, memory: &mut Memory<'_>, [at, length, ..]: Args) -> CallResult {
    memory.check(at, length)?;
    let mut bytes = vec![0; length as usize];
    for chunk in bytes.chunks_mut(8) {
        chunk.copy_from_slice(&host.random().to_le_bytes()[..chunk.len()]);
    }
    memory.put(at, &bytes)
}

pub fn yield_now(host: &mut Host, _: &mut Memory<'_>, _: Args) -> CallResult {
    host.spin.count(Idle::Yield);
    Ok(())
}
