//! Interventions in words, and those that belong to a story.

use super::narrator::{Narrator, part};
use super::text::name;
use netsplit_run::Session;
use netsplit_run::internal::unusual_crash;
use netsplit_sim::trace::{Fate, FaultRow, MessageRow};
use netsplit_sim::{Bilingual, EventId, InterventionKind, told};
use netsplit_text::internal::SharedSort;
use std::collections::BTreeSet;

/// A story gains so many faults, besides their repairs.
const MOST_FAULTS: usize = 3;

/// An intervention in a few words: `n2 crashes`.
pub fn fault_in_words(session: &dyn Session, fault: &FaultRow) -> Bilingual {
    let nth = |at: usize| fault.aim.nodes.get(at).map_or("–", |node| name(session, *node));
    let (node, to) = (nth(0), nth(1));
    let nodes = fault.aim.nodes.iter().map(|node| name(session, *node)).collect::<Vec<_>>().join(", ");
    let message = aimed_at(session, fault).unwrap_or_default();
    let asks = fault.aim.nodes.first().is_some_and(|node| part(session, *node) == "client");
    match fault.kind {
        InterventionKind::Crash => {
            unusual_crash(session, fault).unwrap_or_else(|| told!("{node} crashes", "{node} 崩溃"))
        }
        InterventionKind::Restart => told!("{node} restarts from its disk", "{node} 从磁盘重启"),
        InterventionKind::Wipe => told!("{node} stops and loses its disk", "{node} 停止运行并丢失磁盘"),
        InterventionKind::Pause => told!("{node} is paused", "{node} 被暂停"),
        InterventionKind::Resume => told!("{node} resumes", "{node} 继续运行"),
        InterventionKind::Fire => told!("{node} times out early", "{node} 提前超时"),
        InterventionKind::Clock => told!("the clock of {node} is skewed", "{node} 的时钟被调偏"),
        InterventionKind::Disk => told!("the disk of {node} changes its speed", "{node} 的磁盘速度改变"),
        InterventionKind::Invoke if asks => told!("{node} sends a request", "{node} 发出请求"),
        InterventionKind::Invoke => told!("a client sends {node} a request", "客户端向 {node} 发出请求"),
        InterventionKind::Cut => told!("the link {node} → {to} is cut", "链路 {node} → {to} 被切断"),
        InterventionKind::Mend => told!("the link {node} → {to} is mended", "链路 {node} → {to} 被修复"),
        InterventionKind::Partition if fault.aim.nodes.is_empty() => told!("the partition is lifted", "网络分区被解除"),
        // Where all are named, nobody is cut off more than the others.
        InterventionKind::Partition if fault.aim.nodes.len() == session.names().len() => {
            told!("the network is partitioned into groups that cannot hear each other", "网络分区：几部分互相听不到")
        }
        InterventionKind::Partition => told!("the network is partitioned: {nodes} cut off", "网络分区：{nodes} 被隔离"),
        InterventionKind::Heal => told!("the network heals: all links work again", "网络恢复：所有链路恢复正常"),
        InterventionKind::Relink => {
            told!("the link {node} → {to} changes its behaviour", "链路 {node} → {to} 的行为改变")
        }
        InterventionKind::Network => told!("all links change their behaviour", "所有链路的行为改变"),
        InterventionKind::Drop => told!([message], "{message} is dropped", "{message} 被丢弃"),
        InterventionKind::Duplicate => told!([message], "{message} is duplicated", "{message} 被复制"),
        InterventionKind::Deliver => told!([message], "{message} is delivered at once", "{message} 被立即送达"),
        InterventionKind::Damage => {
            told!([message], "{message} is damaged: its content changes", "{message} 被损坏：内容变了")
        }
        InterventionKind::Delay => told!([message], "{message} is delayed", "{message} 被延迟"),
        InterventionKind::Silence => told!("{node} becomes a liar: it stays silent", "{node} 变为说谎者：保持沉默"),
        InterventionKind::Equivocate => told!(
            "{node} becomes a liar: it tells different peers different things",
            "{node} 变为说谎者：对不同节点说不同的话"
        ),
        InterventionKind::Replay => {
            told!("{node} becomes a liar: it repeats old messages", "{node} 变为说谎者：重放旧消息")
        }
        InterventionKind::Corrupt => {
            told!("{node} becomes a liar: it alters its messages", "{node} 变为说谎者：篡改消息")
        }
        InterventionKind::Deceive => {
            told!("{node} becomes a liar: it deceives clients", "{node} 变为说谎者：欺骗客户端")
        }
        InterventionKind::Honest => told!("{node} is honest again", "{node} 恢复诚实"),
    }
}

/// The message that an intervention hits: `RequestVote n1 → n3`.
fn aimed_at(session: &dyn Session, fault: &FaultRow) -> Option<Bilingual> {
    let (wanted, trace) = (fault.aim.message?, session.trace());
    let mut sent = trace.messages_in(0..trace.sent_before(fault.event.0)).rev();
    let kind = sent.find(|(_, row)| row.name == wanted).map_or("?", |(_, row)| row.tag.name);
    let (from, to) = (name(session, wanted.from), name(session, wanted.to));
    Some(match wanted.copy {
        0 => told!("{kind} {from} → {to}", "{kind} {from} → {to}"),
        _ => told!("a copy of {kind} {from} → {to}", "{kind} {from} → {to} 的副本"),
    })
}

/// The faults that some steps depend on, with their repairs up to the event `end`: those that are `needed` at a step's node, those
/// that come after a step at their node, and those that lose a step's messages.
pub(super) fn around(
    narrator: &Narrator,
    steps: &BTreeSet<EventId>,
    needed: &[EventId],
    sent: &[&MessageRow],
    end: EventId,
) -> Vec<EventId> {
    use InterventionKind::*;
    let all = || narrator.session.trace().faults().iter().filter(|it| it.event <= end);
    let repair = |fault: &FaultRow| {
        all().filter(|it| it.event > fault.event).find(|it| match (fault.kind, it.kind) {
            (Partition | Cut, Heal) | (Partition, Partition) => true,
            (Crash | Wipe, Restart) | (Pause, Resume) | (Cut, Mend) => it.aim.nodes == fault.aim.nodes,
            _ => false,
        })
    };
    let loses = |fault: &FaultRow, mail: &MessageRow| {
        let hits = match (fault.kind, mail.fate) {
            (Partition, Fate::Lost | Fate::Doomed) => {
                [mail.name.from, mail.name.to].iter().any(|it| fault.aim.nodes.contains(it))
            }
            (Cut, Fate::Lost | Fate::Doomed) => fault.aim.nodes == [mail.name.from, mail.name.to],
            (Crash | Wipe, Fate::NobodyThere) => fault.aim.nodes == [mail.name.to],
            _ => false,
        };
        hits && narrator.row(fault.event).is_some_and(|row| row.at <= mail.ends)
            && repair(fault).is_none_or(|it| it.event > mail.cause)
    };
    let is_step =
        |fault: &FaultRow| steps.contains(&fault.event) || repair(fault).is_some_and(|it| steps.contains(&it.event));
    let matters = |fault: &&FaultRow| {
        let mut here =
            steps.iter().filter(|step| narrator.node(**step).is_some_and(|it| fault.aim.nodes.contains(&it)));
        let lasts = |step: &EventId| *step > fault.event && repair(fault).is_none_or(|it| it.event > *step);
        let is_felt = match fault.kind {
            Crash | Wipe | Pause => here.any(|step| *step < fault.event || needed.contains(&fault.event)),
            Partition => !narrator.is_test && here.any(lasts),
            Clock | Silence | Equivocate | Replay | Corrupt | Deceive => {
                needed.contains(&fault.event) || here.any(lasts)
            }
            _ => false,
        };
        is_felt || steps.contains(&fault.event) || sent.iter().any(|mail| loses(fault, mail))
    };
    let mut faults: Vec<&FaultRow> = all().rev().filter(|it| it.kind.is_fault()).filter(matters).collect();
    faults
        .shared_sort_by_key(|it| (!is_step(it), !needed.contains(&it.event), !sent.iter().any(|mail| loses(it, mail))));
    let told =
        faults.iter().enumerate().filter(|(nth, it)| *nth < MOST_FAULTS || is_step(it)).flat_map(|(_, fault)| {
            // A crash and its restart are one step if no other comes between.
            let repairs = std::iter::successors(repair(fault), |it| repair(it).filter(|_| !it.aim.nodes.is_empty()));
            let repairs = repairs.take(MOST_FAULTS).map(|it| it.event);
            let is_brief = fault.kind == Crash
                && repair(fault).is_some_and(|it| steps.range(fault.event..it.event).next().is_none());
            (!is_brief).then_some(fault.event).into_iter().chain(repairs.collect::<Vec<_>>())
        });
    told.collect()
}
