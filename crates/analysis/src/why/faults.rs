//! Interventions in words.

use super::text::{listed, name, part};
use super::value::shortened;
use netsplit_protocols::any::AnyWorld;
use netsplit_run::program::unusual_crash;
use netsplit_run::{Capabilities, Session, program};
use netsplit_sim::trace::FaultRow;
use netsplit_sim::{Bilingual, Clock, InterventionKind, Latency, Link, NodeId, Ratio, Time, told};
use std::collections::BTreeMap;

/// The characters for the names on one side of a partition.
const LONGEST_SIDE: usize = 60;

/// An intervention in a few words: `n2 crashes`.
pub fn fault_in_words(session: &dyn Session, fault: &FaultRow) -> Bilingual {
    let nth = |at: usize| fault.aim.nodes.get(at).map_or("–", |node| name(session, *node));
    let (node, to) = (nth(0), nth(1));
    let nodes = fault.aim.nodes.iter().map(|node| name(session, *node)).collect::<Vec<_>>().join(", ");
    let message = aimed_at(session, fault).unwrap_or_default();
    let asks = fault
        .aim
        .nodes
        .first()
        .and_then(|node| session.parts().get(node.index()))
        .is_some_and(|part| session.about().parts.get(*part).is_some_and(|part| part.is_client));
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
        InterventionKind::Control if session.trace().switch_at(fault.event) == Some(true) => {
            told!("playing by hand begins: messages and timers wait", "开始手动运行：消息和定时器都在等待")
        }
        InterventionKind::Control => told!("the run goes on by itself", "恢复自动运行"),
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

/// Whether an intervention at these nodes ends a fault.
pub(crate) fn is_repair(kind: InterventionKind, nodes: &[NodeId]) -> bool {
    use InterventionKind::{Heal, Honest, Mend, Partition, Restart, Resume};
    matches!(kind, Restart | Resume | Mend | Heal | Honest) || kind == Partition && nodes.is_empty()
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

/// An intervention with the values that it has set, which only a replay knows. Nothing if [`fault_in_words`] says as much.
pub(super) fn effect_in_words(
    session: &dyn Session,
    kind: InterventionKind,
    nodes: &[NodeId],
    after: &dyn AnyWorld,
) -> Option<Bilingual> {
    Some(match (kind, nodes) {
        (InterventionKind::Partition, [_, ..]) => partition_in_words(session, &after.network().sides),
        (InterventionKind::Network, _) => {
            let link = link_in_words(&after.network().link);
            told!([link], "the links change to {link}", "各链路变为{link}")
        }
        (InterventionKind::Relink, &[from, to]) => {
            let link = link_in_words(after.network().link(from, to));
            told!(
                [link],
                "the link {} → {} changes to {link}",
                "链路 {} → {} 变为{link}",
                name(session, from),
                name(session, to)
            )
        }
        (InterventionKind::Disk, &[node]) => match (name(session, node), after.disk(node)) {
            (node, (write, false)) => {
                told!("the disk of {node} begins to take {write} for a write", "{node} 的磁盘此后每次写入需要 {write}")
            }
            (node, (write, true)) => told!(
                "the disk of {node} begins to confirm writes {write} before they are durable",
                "{node} 的磁盘此后在写入持久之前 {write} 就予以确认"
            ),
        },
        _ => return None,
    })
}

/// What a fault does to a node's clock at the time `now`: `the clock of n1 jumps 100ms forward`.
pub(super) fn clock_in_words(node: &str, before: Clock, after: Clock, now: Time) -> Bilingual {
    let old = before.read(now);
    let new = after.read(now);
    let mut parts = Vec::new();
    if new > old {
        parts.push(told!("jumps {} forward", "向前跳 {}", new.since(old)));
    } else if new < old {
        parts.push(told!("jumps {} back", "向后跳 {}", old.since(new)));
    }
    // The jump says how wrong the clock is only if it was right before.
    if new != old && old != now {
        parts.push(if new > now {
            told!("is now {} ahead", "现在快了 {}", new.since(now))
        } else if new < now {
            told!("is now {} behind", "现在慢了 {}", now.since(new))
        } else {
            told!("is right again", "恢复准确")
        });
    }
    let drift = Ratio::new(after.drift().unsigned_abs(), 1_000_000);
    if after.drift() != before.drift() {
        parts.push(match after.drift() {
            1.. => told!("begins to run {drift} fast", "此后走快 {drift}"),
            0 => told!("runs at the right speed again", "恢复正常速度"),
            _ => told!("begins to run {drift} slow", "此后走慢 {drift}"),
        });
    }
    let change = parts.into_iter().reduce(|all, next| told!([all, next], "{all} and {next}", "{all}，{next}"));
    let change = change.unwrap_or_else(|| told!("stays as it is", "保持不变"));
    told!([change], "the clock of {node} {change}", "{node} 的时钟{change}")
}

fn link_in_words(link: &Link) -> Bilingual {
    let mut parts = vec![match link.latency {
        Latency::Constant(usual) | Latency::Normal(usual, _) => told!("a latency of {usual}", "延迟 {usual}"),
        Latency::Uniform(least, most) => told!("a latency of {least} to {most}", "延迟 {least} 至 {most}"),
        Latency::Exponential(..) | Latency::HeavyTail(..) => told!("a latency with a long tail", "长尾延迟"),
    }];
    let shares =
        [(link.loss, "loss", "丢失"), (link.duplicate, "duplicates", "重复"), (link.reorder, "reordering", "乱序")];
    for (share, en, zh) in shares.into_iter().filter(|(share, ..)| *share != Ratio::ZERO) {
        parts.push(told!("{share} {en}", "{zh} {share}"));
    }
    listed(&parts)
}

fn partition_in_words(session: &dyn Session, sides: &[u16]) -> Bilingual {
    let reaches_only_nodes = Capabilities::of(session.scenario()).is_maelstrom_test;
    let mut groups: BTreeMap<u16, Vec<&str>> = BTreeMap::new();
    for (node, side) in (0..).map(NodeId).zip(sides) {
        if !reaches_only_nodes || part(session, node) == program::NODE {
            groups.entry(*side).or_default().push(name(session, node));
        }
    }
    let groups: Vec<_> = groups.values().map(|group| shortened(&group.join(" "), LONGEST_SIDE)).collect();
    told!("the network is partitioned into {}", "网络分区为 {}", groups.join(" | "))
}
