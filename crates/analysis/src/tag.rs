//! Topic tags of a scenario, derived from what happens in it.

use netsplit_protocols::{Words, about::words};
use netsplit_run::{Expectation, Scenario};
use netsplit_sim::{InterventionKind, Ratio};
use netsplit_text::SharedSort;

/// What a scenario is about.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Tag {
    /// Nothing goes wrong.
    Calm,
    /// Nodes crash.
    Crash,
    /// The network falls apart.
    Partition,
    /// Messages are lost, late, doubled or overtaken.
    BadNetwork,
    /// Clocks, pauses and slow disks.
    Time,
    /// Nodes lie.
    Byzantine,
    /// Clients see something that a consistency model forbids.
    Anomaly,
    /// A rule is broken on purpose.
    Bug,
}

impl Tag {
    /// All of them.
    pub const ALL: [Tag; 8] =
        [Tag::Calm, Tag::Crash, Tag::Partition, Tag::BadNetwork, Tag::Time, Tag::Byzantine, Tag::Anomaly, Tag::Bug];

    /// Its name for people.
    pub fn word(self) -> Words {
        match self {
            Tag::Calm => words("No faults", "无故障"),
            Tag::Crash => words("Crash", "崩溃"),
            Tag::Partition => words("Partition", "网络分区"),
            Tag::BadNetwork => words("Bad network", "网络不良"),
            Tag::Time => words("Clocks and pauses", "时钟与停顿"),
            Tag::Byzantine => words("Byzantine", "拜占庭"),
            Tag::Anomaly => words("Anomaly", "异常读写"),
            Tag::Bug => words("Known bug", "已知错误"),
        }
    }

    /// What a scenario is about; there is always something.
    pub fn of(scenario: &Scenario) -> Vec<Tag> {
        let mut tags: Vec<Tag> =
            scenario.timeline.iter().filter_map(|planned| Tag::of_kind(planned.what.kind())).collect();
        let link = &scenario.link;
        if [link.loss, link.duplicate, link.reorder].iter().any(|share| *share != Ratio::ZERO) {
            tags.push(Tag::BadNetwork);
        }
        if scenario.expect.iter().any(|it| matches!(it, Expectation::Consistent(_, false))) {
            tags.push(Tag::Anomaly);
        }
        if !scenario.bugs.is_empty() {
            tags.push(Tag::Bug);
        }
        tags.shared_sort();
        tags.dedup();
        if tags.is_empty() { vec![Tag::Calm] } else { tags }
    }

    fn of_kind(kind: InterventionKind) -> Option<Tag> {
        use InterventionKind::*;
        match kind {
            Crash | Restart | Wipe => Some(Tag::Crash),
            Cut | Mend | Partition | Heal => Some(Tag::Partition),
            Relink | Network | Drop | Duplicate | Delay => Some(Tag::BadNetwork),
            Pause | Resume | Clock | Disk => Some(Tag::Time),
            Damage | Silence | Equivocate | Replay | Corrupt | Deceive => Some(Tag::Byzantine),
            Invoke | Fire | Deliver | Honest | Control => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_run::gallery;

    #[test]
    fn tags_say_what_happens() {
        for (name, tags) in [
            ("raft/calm", vec![Tag::Calm]),
            ("raft/leader-crash", vec![Tag::Crash]),
            ("pbft/one-too-few", vec![Tag::Byzantine]),
            ("raft-kv/cut-off-stale", vec![Tag::Partition, Tag::Anomaly]),
        ] {
            let scenario = gallery::find(name).expect("it is in the gallery");
            assert_eq!(Tag::of(&scenario), tags, "{name}");
        }
    }
}
