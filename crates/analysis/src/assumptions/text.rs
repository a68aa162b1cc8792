//! A broken assumption in words.

use super::{Assumption, Breach, Offence, broken_by_start};
use crate::why::fault_in_words;
use netsplit_run::Session;
use netsplit_run::faults::plural;
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, MsgId, NodeId};
use netsplit_text::{Bilingual, Localise, told};

impl Breach {
    /// The assumption and the move in one sentence. It names the move by its step in a story, or else by its event.
    pub(crate) fn sentence(&self, names: &[String], step: Option<usize>) -> Bilingual {
        let Breach { assumption, event, deed, .. } = self;
        let Some(claim) = claim(*assumption, names) else { return deed.clone() };
        let when = match step {
            Some(step) => told!("in step {step}", "在第 {step} 步"),
            None => told!("at {event}", "在 {event}"),
        };
        told!(
            [claim, when, deed],
            "The protocol assumes that {claim}, but {when}, {deed}.",
            "协议假设{claim}，但{when}，{deed}。"
        )
    }
}

fn name(names: &[String], node: NodeId) -> &str {
    names.get(node.index()).map_or("?", String::as_str)
}

/// What a failure means in a run with a given start.
pub(super) fn given_start(session: &dyn Session) -> Bilingual {
    match broken_by_start(session) {
        Some(invariant) => told!(
            "The start was given, and it already breaks {invariant}.",
            "初始状态是给定的，而且它已经违反了 {invariant}。"
        ),
        None => told!(
            "The start was given, and the protocol may be unable to reach it by itself.",
            "初始状态是给定的，协议自己也许无法到达这个状态。"
        ),
    }
}

/// Nothing for an assumption that no move breaks.
fn claim(assumption: Assumption, names: &[String]) -> Option<Bilingual> {
    Some(match assumption {
        Assumption::ReachableStart => return None,
        Assumption::Fifo => told!("each link keeps its messages in order (FIFO)", "每条链路上的消息按序到达（FIFO）"),
        Assumption::Delay(most) => told!("a message arrives within {most}", "消息在 {most} 内到达"),
        Assumption::TimersOnTime => told!("timers expire on time", "定时器准时到期"),
        Assumption::Faults(kind, most) => {
            let faults = plural(kind).localise();
            match most {
                0 => told!([faults], "there are no {faults}", "不会出现{faults}"),
                _ => told!([faults], "the number of {faults} is at most {most}", "{faults}最多出现 {most} 次"),
            }
        }
        Assumption::Down(1) => told!("at most 1 node is down at a time", "同时停止的节点最多 1 个"),
        Assumption::Down(most) => told!("at most {most} nodes are down at a time", "同时停止的节点最多 {most} 个"),
        Assumption::Reliable(node) => told!("{} never fails", "节点 {} 从不出故障", name(names, node)),
        Assumption::BoundedClocks => {
            told!("clocks stay within the stated drift and offset", "时钟的漂移和偏差不超出给定范围")
        }
        Assumption::RequestInterval(least) => {
            told!("requests of one type are at least {least} apart", "同类请求至少间隔 {least}")
        }
        Assumption::IntactMessages => told!("messages arrive unchanged", "消息的内容不会改变"),
    })
}

/// What happens in an event that breaks an assumption.
pub(super) fn deed(session: &dyn Session, event: EventId, offence: Offence) -> Option<Bilingual> {
    let trace = session.trace();
    let name = |node| name(session.names(), node);
    let message = |id: MsgId| {
        trace.message(id).map(|mail| format!("{} {} → {}", mail.tag.name, name(mail.name.from), name(mail.name.to)))
    };
    let row = trace.event(event)?;
    let what = match row.what {
        What::Deliver(id) => {
            let message = message(id)?;
            told!("{message} arrives", "{message} 到达")
        }
        What::Timer(timer) => told!("{}'s timer `{timer}` expires", "{} 的定时器 `{timer}` 到期", name(row.node)),
        What::Fault(index) => fault_in_words(session, trace.faults().get(index as usize)?),
        What::Boot | What::Durable => return None,
    };
    Some(match offence {
        Offence::Fault => what,
        Offence::Early => told!([what], "{what} early", "{what}，早于预定时间"),
        Offence::Took(span) => told!([what], "{what} after {span}", "{what}，用时 {span}"),
        Offence::Overtakes(id) => {
            let other = trace.message(id)?.tag.name;
            told!([what], "{what} before an earlier {other}", "{what}，抢在了更早发出的 {other} 之前")
        }
        Offence::MessageWaits(id) => {
            let other = message(id)?;
            told!([what], "{what} while {other} is overdue", "{what}，而 {other} 逾期未到")
        }
        Offence::TimerWaits(node, timer) => {
            let node = name(node);
            told!(
                [what],
                "{what} while {node}'s timer `{timer}` is overdue",
                "{what}，而 {node} 的定时器 `{timer}` 早该到期"
            )
        }
    })
}
