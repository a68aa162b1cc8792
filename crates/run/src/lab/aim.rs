//! What the grader can aim its faults at. `netsplit_search` plays these.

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
    /// Nodes fail at every point at which they show, send or write something else than before.
    Points,
    /// One leader of a store after the other is cut off, and clients ask the old and the new one.
    Handovers,
    /// A node is held up at each point of a request, while another changes the same data.
    Races,
    /// No node hears another for the first seconds, so every first attempt fails.
    Isolation,
    /// Each call of an update in turn has taken effect, but its answer is late.
    LateAnswers,
}

impl Aim {
    /// All of them.
    pub(crate) const ALL: [Aim; 12] = [
        Aim::Minority,
        Aim::EachNode,
        Aim::Restarts,
        Aim::LateMessages,
        Aim::Rotation,
        Aim::RoleChanges,
        Aim::FormerLeader,
        Aim::Points,
        Aim::Handovers,
        Aim::Races,
        Aim::Isolation,
        Aim::LateAnswers,
    ];

    /// Its name in a lab's file.
    pub fn name(self) -> &'static str {
        [
            "minority",
            "each-node",
            "restarts",
            "late-messages",
            "rotation",
            "role-changes",
            "former-leader",
            "points",
            "handovers",
            "races",
            "isolation",
            "late-answers",
        ][self as usize]
    }

    /// Whether it makes the test's requests, in place of the schedule.
    pub fn makes_requests(self) -> bool {
        matches!(self, Aim::Handovers | Aim::Races | Aim::LateAnswers)
    }

    /// It needs one of these kinds of faults, if there are any.
    pub(crate) fn needs(self) -> &'static [Nemesis] {
        match self {
            Aim::Minority | Aim::EachNode | Aim::RoleChanges | Aim::Points => &Nemesis::ALL,
            Aim::Restarts => &[Nemesis::Kill],
            Aim::Rotation | Aim::FormerLeader | Aim::Handovers | Aim::Isolation => &[Nemesis::Partition],
            Aim::Races => &[Nemesis::Pause],
            Aim::LateMessages | Aim::LateAnswers => &[],
        }
    }
}
