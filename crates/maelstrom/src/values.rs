//! Draws the values of a thorough test. Maelstrom's count up or are few, so a node can guess them, and a wrong answer is
//! often right by chance.

use crate::choices::Workload;
use crate::op::{Micro, Op};
use crate::payload::Payload;
use crate::random::Random;
use std::collections::{BTreeMap, BTreeSet};

/// Few sums of such deltas are equal, and people can still add them up.
const DELTAS: u64 = 10_000;

/// The values that were drawn so far.
#[derive(Default)]
pub struct Values {
    /// By key. A set has the key 0.
    used: BTreeMap<u32, BTreeSet<u32>>,
    /// For each register: its value if all operations succeed in their order, and the value before.
    registers: BTreeMap<u32, (u32, u32)>,
    last_delta: Option<i32>,
    /// By key. A set has the key 0.
    latest: BTreeMap<u32, u32>,
}

impl Values {
    /// The same operation with values that cannot be guessed.
    pub fn redraw(&mut self, workload: Workload, op: Op, random: Random) -> Op {
        match op {
            Op::Echo(_) => Op::Echo(Payload::Hello(random(1_000_000) as u32)),
            Op::Broadcast(_) => Op::Broadcast(self.unused(0, random)),
            Op::Insert(_) => Op::Insert(self.unused(0, random)),
            Op::Add(_) => Op::Add(self.delta(workload, random)),
            Op::Write { key, .. } => self.write(key, random),
            // After a lost operation, every cas fails until the next write. So writes are as common as those.
            Op::Cas { key, .. } if random(4) == 0 => self.write(key, random),
            Op::Cas { key, .. } => self.cas(key, random),
            Op::Send { key, .. } => Op::Send { key, message: self.unused(key, random) },
            Op::Txn(parts) => Op::Txn(parts.iter().map(|part| self.redraw_part(*part, random)).collect()),
            Op::Init
            | Op::Topology
            | Op::Generate
            | Op::Read
            | Op::FinalRead
            | Op::Get { .. }
            | Op::Assign(_)
            | Op::Poll
            | Op::FinalPoll(_) => op,
        }
    }

    /// Now and then, the same operation with a value that careless nodes get wrong: an awkward text, or one that came before.
    pub fn awkward(&mut self, op: &Op, random: Random) -> Option<Op> {
        match *op {
            Op::Echo(_) if random(3) == 0 => {
                Some(Op::Echo(Payload::AWKWARD[random(Payload::AWKWARD.len() as u64) as usize]))
            }
            Op::Send { key, .. } if random(6) == 0 => Some(Op::Send { key, message: *self.latest.get(&key)? }),
            Op::Write { key, .. } if random(4) == 0 => {
                let (latest, before) = self.registers.get_mut(&key)?;
                if random(3) > 0 {
                    std::mem::swap(latest, before);
                }
                Some(Op::Write { key, value: *latest })
            }
            _ => None,
        }
    }

    fn redraw_part(&mut self, part: Micro, random: Random) -> Micro {
        match part {
            Micro::Read(_) => part,
            Micro::Write(key, _) => Micro::Write(key, self.unused(key, random)),
            Micro::Append(key, _) => Micro::Append(key, self.unused(key, random)),
        }
    }

    /// A value that the key never had. 0 is likely to come, because programs mistake it for no value.
    fn unused(&mut self, key: u32, random: Random) -> u32 {
        let used = self.used.entry(key).or_default();
        let bound = (10 * used.len() as u64).max(1_000);
        let mut value = if random(16) == 0 && !used.contains(&0) { 0 } else { random(bound) as u32 };
        while !used.insert(value) {
            value += 1;
        }
        self.latest.insert(key, value);
        value
    }

    /// Some deltas come twice, or a node could tell additions apart by them.
    fn delta(&mut self, workload: Workload, random: Random) -> i32 {
        let sign = if workload == Workload::PnCounter && random(2) == 0 { -1 } else { 1 };
        let repeated = self.last_delta.filter(|_| random(5) == 0);
        *self.last_delta.insert(repeated.unwrap_or_else(|| sign * random(DELTAS) as i32))
    }

    fn write(&mut self, key: u32, random: Random) -> Op {
        let value = self.unused(key, random);
        let before = self.registers.get(&key).map_or(value, |(latest, _)| *latest);
        self.registers.insert(key, (value, before));
        Op::Write { key, value }
    }

    /// Most expect the latest value. The others expect the one before, which a stale node still has.
    fn cas(&mut self, key: u32, random: Random) -> Op {
        let to = self.unused(key, random);
        let from = match self.registers.get(&key).copied() {
            Some((latest, before)) if latest != before && random(4) == 0 => before,
            Some((latest, _)) => {
                self.registers.insert(key, (to, latest));
                latest
            }
            None => self.unused(key, random),
        };
        Op::Cas { key, from, to }
    }
}
