//! Finds the faults and the failure of a run, for the time line of a scenario that has no notes.
//!
//! The time line names the first three groups of faults and repairs, and the last. The failure is the violated
//! invariant, or the first answer that is not linearizable.

use crate::why::fault_in_words;
use netsplit_histories::verdict::{Budget, Level};
use netsplit_run::transactions::{PROMISED, judge_transactions_of};
use netsplit_run::verdicts::{as_judged, judge_by};
use netsplit_run::{Cursor, Expectation, Session};
use netsplit_sim::trace::FaultRow;
use netsplit_sim::{Bilingual, EventId, InterventionKind, NodeId, Time, told};
use netsplit_text::SharedSort;

/// Of more groups of faults, the first ones and the last are marked.
const MOST_FAULTS: usize = 4;
/// More nodes are counted, and not named.
const MOST_NAMES: usize = 3;
/// The page looks for a wrong answer between two frames.
const QUICK: Budget = Budget { steps: 20_000, bytes: 16 << 20 };

/// A moment that matters.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Milestone {
    /// Where the run shows it.
    pub at: Cursor,
    /// What happens there.
    pub kind: MilestoneKind,
    /// The same in a few words.
    pub label: Bilingual,
}

/// What happens at a [`Milestone`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MilestoneKind {
    /// Something breaks.
    Fault,
    /// It is mended.
    Repair,
    /// Something shows that breaks no promise.
    Outcome,
    /// An invariant is violated, or a client gets a wrong answer.
    Failure,
}

/// The milestones of all that is recorded, in order. Moves the cursor.
pub fn milestones(session: &mut dyn Session) -> Vec<Milestone> {
    let violation = session.violations().first().map(|it| (it.event, it.invariant));
    let end = match violation {
        Some((event, _)) => after(session, event),
        None => Cursor { events: session.trace().len(), time: session.recorded_until() },
    };
    let mut all = faults(session, end);
    session.seek(end.events);
    match violation {
        Some((_, name)) => {
            all.push(Milestone {
                at: end,
                kind: MilestoneKind::Failure,
                label: told!("{name} is violated", "{name} 被破坏"),
            });
        }
        None => all.extend(anomaly(session)),
    }
    // At one moment, a failure says most.
    all.shared_sort_by_key(|it| (it.at, it.kind != MilestoneKind::Failure));
    all.dedup_by_key(|it| it.at);
    all
}

fn after(session: &dyn Session, event: EventId) -> Cursor {
    Cursor { events: event.0 + 1, time: session.trace().event(event).map_or(Time::ZERO, |row| row.at) }
}

/// Faults that follow each other within a second of watching are one milestone, and so are repairs.
fn faults(session: &dyn Session, end: Cursor) -> Vec<Milestone> {
    let mut groups: Vec<Vec<&FaultRow>> = Vec::new();
    for fault in session.trace().faults() {
        // A timeout at the very start only chooses the first leader.
        let is_opening =
            fault.kind == InterventionKind::Fire && after(session, fault.event).time.0 <= session.scenario().pace.0;
        if fault.kind == InterventionKind::Invoke || is_opening || fault.event.0 >= end.events {
            continue;
        }
        let is_near = |first: &FaultRow| {
            after(session, fault.event).time.since(after(session, first.event).time) <= session.scenario().pace
        };
        match groups.last_mut() {
            Some(group) if is_near(group[0]) && is_repair(group[0]) == is_repair(fault) => group.push(fault),
            _ => groups.push(vec![fault]),
        }
    }
    if groups.len() > MOST_FAULTS {
        groups.drain(MOST_FAULTS - 1..groups.len() - 1);
    }
    let milestone = |group: &Vec<&FaultRow>| Milestone {
        at: after(session, group[group.len() - 1].event),
        kind: if is_repair(group[0]) { MilestoneKind::Repair } else { MilestoneKind::Fault },
        label: fault_label(session, group),
    };
    groups.iter().map(milestone).collect()
}

fn is_repair(fault: &FaultRow) -> bool {
    crate::why::is_repair(fault.kind, &fault.aim.nodes)
}

/// Tells the faults that stop nodes, or else those of the last kind.
fn fault_label(session: &dyn Session, group: &[&FaultRow]) -> Bilingual {
    use InterventionKind::*;
    let main = group.iter().find(|it| it.kind.is_crash() || it.kind == Restart).unwrap_or(&group[group.len() - 1]);
    let alike: Vec<_> = group.iter().filter(|it| it.kind == main.kind).collect();
    let mut nodes: Vec<NodeId> = alike.iter().flat_map(|it| it.aim.nodes.iter().copied()).collect();
    nodes.shared_sort();
    nodes.dedup();
    let (who, count) = (named(session, &nodes), alike.len());
    match main.kind {
        Crash if nodes.len() == 1 => told!([who], "{who} crashes", "{who} 崩溃"),
        Crash => told!([who], "{who} crash", "{who} 崩溃"),
        Restart if nodes.len() == 1 => told!([who], "{who} restarts", "{who} 重启"),
        Restart => told!([who], "{who} restart", "{who} 重启"),
        Wipe => told!([who], "disk lost at {who}", "{who} 丢失磁盘"),
        Resume if nodes.len() > 1 => told!([who], "{who} resume", "{who} 继续运行"),
        Fire => told!([who], "timeout at {who}", "{who} 超时"),
        Pause => told!([who], "{who} paused", "{who} 被暂停"),
        Clock if nodes.len() > 1 => told!("clocks are skewed", "时钟出现偏移"),
        Clock => told!([who], "clock skew at {who}", "{who} 的时钟偏移"),
        Heal => told!("the network heals", "网络恢复"),
        Partition if nodes.is_empty() => told!("the network heals", "网络恢复"),
        Partition if nodes.len() == session.names().len() => told!("partition", "网络分区"),
        Partition => told!([who], "{who} cut off", "{who} 被隔离"),
        Cut if nodes.len() == 2 => told!([who], "link cut: {who}", "链路被切断：{who}"),
        Cut => told!("links are cut", "多条链路被切断"),
        Mend if count > 1 => told!("links are mended", "多条链路被修复"),
        Relink | Network => told!("the network changes", "网络状况改变"),
        Drop if count > 1 => told!("{count} messages are lost", "{count} 条消息丢失"),
        Delay if count > 1 => told!("{count} messages are late", "{count} 条消息迟到"),
        Silence => told!([who], "{who} silent", "{who} 保持沉默"),
        Equivocate | Replay | Corrupt | Deceive if nodes.len() == 1 => told!([who], "{who} lies", "{who} 开始说谎"),
        Equivocate | Replay | Corrupt | Deceive => told!([who], "{who} lie", "{who} 开始说谎"),
        _ => fault_in_words(session, main),
    }
}

fn named(session: &dyn Session, nodes: &[NodeId]) -> Bilingual {
    if nodes.len() > MOST_NAMES {
        return told!("{} nodes", "{} 个节点", nodes.len());
    }
    let names: Vec<&str> = nodes.iter().map(|node| session.names()[node.index()].as_str()).collect();
    Bilingual { en: names.join(", "), zh: names.join("、") }
}

/// The first answer that a single copy would not have given, or that breaks the model which the scenario expects to fail.
fn anomaly(session: &dyn Session) -> Option<Milestone> {
    let expected = session.scenario().expect.iter().find_map(|expectation| match expectation {
        Expectation::Consistent(level, false) => Some(*level),
        _ => None,
    });
    let history = as_judged(session.scenario(), session.history());
    let level = expected.unwrap_or(Level::Linearizable);
    if let Some(event) = judge_by(session.about(), &history, level, QUICK).and_then(|it| it.moment(&history)) {
        let kind = if expected.is_some() { MilestoneKind::Failure } else { MilestoneKind::Outcome };
        let label = told!("not {}", "不满足 {}", level.name());
        return Some(Milestone { at: after(session, event), kind, label });
    }
    let promised = netsplit_run::script::isolation(session.scenario()).unwrap_or(PROMISED);
    let at = after(session, judge_transactions_of(session, QUICK)?.moment_without(promised.min(PROMISED))?);
    Some(Milestone { at, kind: MilestoneKind::Failure, label: told!("isolation is broken", "隔离性被破坏") })
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_run::{Progress, gallery, open_unhashed};

    fn labels(name: &str) -> Vec<String> {
        let mut session = open_unhashed(gallery::find(name).unwrap()).unwrap();
        while session.advance(session.scenario().until, u32::MAX) == Progress::Paused {}
        milestones(&mut *session).iter().map(|it| format!("{} {}", it.at.time.0 / 1_000_000, it.label.en)).collect()
    }

    #[test]
    fn faults_and_repairs_give_the_moments_and_a_calm_run_has_none() {
        assert_eq!(labels("raft/minority-partition"), ["500 n1, n2, c2 cut off", "1200 the network heals"]);
        assert!(labels("raft/calm").is_empty());
    }

    #[test]
    fn a_violation_or_a_wrong_answer_is_the_last_moment() {
        assert_eq!(labels("raft/vote-not-durable").last().unwrap(), "95 election-safety is violated");
        assert_eq!(labels("primary-backup/replica-lag"), ["270 not read-your-writes"]);
    }
}
