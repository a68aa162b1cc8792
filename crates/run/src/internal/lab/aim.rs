//! What the grader can aim its faults at. `netsplit_explore` plays these.

use crate::program::Nemesis;

/// The faults of one graded run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Aim {
    /// A minority goes away, leaders first.
    Minority,
    /// One node goes away, in each run the next.
    EachNode,
    /// One node or all of them restart, again and again.
    Restarts,
    /// Most messages are as late as a timeout.
    LateMessages,
    /// Partitions cut off one leader after the other.
    Rotation,
    /// Nodes fail right after they have voted or changed their role.
    RoleChanges,
    /// A leader is replaced, and leads again.
    FormerLeader,
}

impl Aim {
    /// All of them.
    pub const ALL: [Aim; 7] = [
        Aim::Minority,
        Aim::EachNode,
        Aim::Restarts,
        Aim::LateMessages,
        Aim::Rotation,
        Aim::RoleChanges,
        Aim::FormerLeader,
    ];

    /// Its name in a lab's file.
    pub fn name(self) -> &'static str {
        ["minority", "each-node", "restarts", "late-messages", "rotation", "role-changes", "former-leader"]
            [self as usize]
    }

    /// It needs one of these kinds of faults, if there are any.
    pub fn needs(self) -> &'static [Nemesis] {
        match self {
            Aim::Minority | Aim::EachNode | Aim::RoleChanges => &Nemesis::ALL,
            Aim::Restarts => &[Nemesis::Kill],
            Aim::Rotation | Aim::FormerLeader => &[Nemesis::Partition],
            Aim::LateMessages => &[],
        }
    }
}
