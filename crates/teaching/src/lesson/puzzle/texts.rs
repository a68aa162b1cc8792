//! The sentences of puzzles that the page and the command share.

use super::{Move, PuzzleVerdict, RuleReplay};
use crate::lesson::hit;
use netsplit_protocols::label;
use netsplit_run::puzzle::{MessageAction, WaitingMessage};
use netsplit_run::{Session, Tree, faults};
use netsplit_sim::{Bilingual, Intervention, Localise, told};

/// Tells somebody to make a move at the cursor.
pub fn instruction(next: &Move, session: &dyn Session) -> Bilingual {
    let what = match next {
        Move::Message(action, message) => return on_message(*action, message, session),
        Move::Other(what) => what,
    };
    let nodes = what.targets().into_iter().filter_map(|target| hit(target, session));
    let who = Vec::from_iter(nodes.map(|node| session.names()[node.index()].as_str())).join(", ");
    match what {
        Intervention::Crash(..) => told!("Crash {who}.", "让 {who} 崩溃。"),
        Intervention::Restart(_) => told!("Restart {who}.", "重启 {who}。"),
        Intervention::Invoke(_, op) => told!("Give {who} the request `{}`.", "向 {who} 发出请求 `{}`。", request(op)),
        Intervention::Fire(_, name) => {
            let nodes = session.nodes();
            let node = nodes.iter().find(|node| session.names()[node.id.index()] == who);
            let Some(timer) =
                node.and_then(|node| node.timers.iter().find(|timer| Some(timer.name) == name.as_deref()))
            else {
                return told!("Let {who}'s next timer expire.", "让 {who} 的下一个定时器到期。");
            };
            // The inbox calls a timer by what it does.
            let role = node.and_then(|node| Some(node.face.as_ref()?.role));
            let action = session.about().timer_action(timer.name, role);
            let timer = action.map_or_else(|| label(timer.name).localise(), |it| it.words.localise());
            told!([timer], "Let {who}'s timer “{timer}” expire.", "让 {who} 的定时器“{timer}”到期。")
        }
        _ if who.is_empty() => faults::of(what).name.localise(),
        _ => {
            let fault = faults::of(what).name.localise();
            told!([fault], "{fault}: {who}.", "{fault}：{who}。")
        }
    }
}

fn on_message(action: MessageAction, message: &WaitingMessage, session: &dyn Session) -> Bilingual {
    let verb = match action {
        MessageAction::Deliver => told!("Deliver", "送达"),
        MessageAction::Drop => told!("Drop", "丢弃"),
        MessageAction::Duplicate => told!("Duplicate", "复制"),
    };
    let which = match (message.skip + 1, message.candidates(session).len()) {
        (_, 0 | 1) => Bilingual::default(),
        (1, _) => told!(" (the oldest)", "（最早的一条）"),
        (place, count) if place == count => told!(" (the newest)", "（最新的一条）"),
        (place, count) => told!(" (number {place} of {count})", "（{count} 条中的第 {place} 条）"),
    };
    let [from, to] = [message.from, message.to].map(|node| &session.names()[node.index()]);
    let tag = &message.tag;
    told!([verb, which], "{verb} `{tag}` from {from} to {to}{which}.", "{verb} {from} 发给 {to} 的 `{tag}`{which}。")
}

/// A request's name and values: `put x 1`.
fn request(op: &Tree) -> String {
    let mut words = Vec::new();
    match op {
        Tree::Map(forms) => {
            for (name, fields) in forms {
                words.push(name.clone());
                if let Tree::Map(fields) = fields {
                    words.extend(fields.values().map(request));
                }
            }
        }
        Tree::Text(text) => words.push(text.clone()),
        other => words.push(serde_json::Value::from(other.clone()).to_string()),
    }
    words.join(" ")
}

impl Localise for PuzzleVerdict {
    fn localise(&self) -> Bilingual {
        match self {
            PuzzleVerdict::Open => told!("The invariant still holds.", "不变式仍然成立。"),
            PuzzleVerdict::Solved => told!("Solved.", "已解开。"),
            PuzzleVerdict::Forbidden(kind) => {
                let fault = faults::of_kind(*kind).name.localise();
                told!(
                    [fault],
                    "\"{fault}\" does not count. Use only messages, timers, requests, crashes, pauses and partitions.",
                    "“{fault}”不算数。只能使用消息、定时器、请求、崩溃、暂停和分区。"
                )
            }
            PuzzleVerdict::StartChanged => {
                told!("A move before the puzzle's start does not count.", "在谜题开始之前走的一步不算数。")
            }
            PuzzleVerdict::FailsWithRule => told!(
                "These moves do not count: they violate the invariant with the rule on, too.",
                "这些走法不算数：即使开启规则，它们也会违反不变式。"
            ),
        }
    }
}

impl RuleReplay {
    /// Says which moves were not possible.
    pub fn skipped_text(&self) -> Bilingual {
        let numbers = Vec::from_iter(self.skipped.iter().map(usize::to_string)).join(", ");
        match self.skipped.len() {
            0 => told!("Every move was still possible.", "每一步仍然都能走。"),
            1 => told!("Move {numbers} was no longer possible.", "第 {numbers} 步已无法再走。"),
            _ => told!("Moves {numbers} were no longer possible.", "第 {numbers} 步已无法再走。"),
        }
    }
}
