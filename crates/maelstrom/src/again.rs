//! Makes a request again, for those who ask a node beyond the schedule.

use crate::op::{Micro, Op};

/// The values of schedules stay below this: they count up, or are drawn from ten times as many as were used.
const UNUSED: u32 = 2_000_000;

/// Makes requests like earlier ones. A node may ignore a value that it knows, and checkers need each only once, so all are fresh.
#[derive(Default)]
pub struct Repeater {
    values: u32,
}

impl Repeater {
    /// The same request about the same keys, with values that no other request has. A final read becomes an ordinary one.
    pub fn again(&mut self, op: &Op) -> Op {
        match op {
            Op::Broadcast(_) => Op::Broadcast(self.fresh()),
            Op::Insert(_) => Op::Insert(self.fresh()),
            Op::Write { key, .. } => Op::Write { key: *key, value: self.fresh() },
            Op::Cas { key, from, .. } => Op::Cas { key: *key, from: *from, to: self.fresh() },
            Op::Send { key, .. } => Op::Send { key: *key, message: self.fresh() },
            Op::Txn(parts) => Op::Txn(parts.iter().map(|part| self.part_again(*part)).collect()),
            Op::FinalRead => Op::Read,
            Op::FinalPoll(_) => Op::Poll,
            Op::Init
            | Op::Topology
            | Op::Echo(_)
            | Op::Generate
            | Op::Add(_)
            | Op::Read
            | Op::Get { .. }
            | Op::Assign(_)
            | Op::Poll => op.clone(),
        }
    }

    fn part_again(&mut self, part: Micro) -> Micro {
        match part {
            Micro::Read(_) => part,
            Micro::Write(key, _) => Micro::Write(key, self.fresh()),
            Micro::Append(key, _) => Micro::Append(key, self.fresh()),
        }
    }

    fn fresh(&mut self) -> u32 {
        self.values += 1;
        UNUSED + self.values
    }
}
