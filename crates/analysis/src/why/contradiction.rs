//! The evidence of a consistency verdict in words.

use super::goal::Model;
use super::text::{Sentence, name};
use netsplit_histories::verdict::{Because, Contradiction, Edge, Level};
use netsplit_run::verdicts::values;
use netsplit_run::{OpNow, Session, form};
use netsplit_sim::{Bilingual, told};

/// What [`values`] says of a key without a value.
const ABSENT: &str = "absent";

/// What is wrong with the answers, as one would say it. Nothing if the history has no such operations.
pub fn contradiction_in_words(session: &dyn Session, wrong: &Contradiction, history: &[OpNow]) -> Option<Bilingual> {
    let (reader, other) = match *wrong {
        Contradiction::NeverWritten { read } | Contradiction::RefusedWrongly { refused: read } => (read, read),
        Contradiction::NotYetWritten { read, write: other } | Contradiction::Stale { read, newer: other, .. } => {
            (read, other)
        }
        Contradiction::ReplacedTwice { first, second, .. } => (first, second),
    };
    let (reader, other) = (history.get(reader)?, history.get(other)?);
    let (value, (found, wrote)) = (values(reader).0?, values(other));
    let (reader, other) = (name(session, reader.node), name(session, other.node));
    let newer = quoted(&wrote.clone().or(found).unwrap_or_default());
    // An operation that was refused has no values, but would have had without its answer.
    let is_refused_write =
        |op: &OpNow| values(op).1.is_none() && values(&OpNow { answer: None, ..op.clone() }).1.as_ref() == Some(&value);
    let value = quoted(&value);
    Some(match wrong {
        Contradiction::NeverWritten { .. } if history.iter().any(is_refused_write) => told!(
            "{reader} read {value}, which only a refused request wrote.",
            "{reader} 读到了 {value}，但只有一个被拒绝的请求写入过这个值。"
        ),
        Contradiction::NeverWritten { .. } => {
            told!("{reader} read {value}, which nobody wrote.", "{reader} 读到了 {value}，但从来没有人写入过这个值。")
        }
        Contradiction::NotYetWritten { .. } => told!(
            "{reader} read {value} before {other} began to write it.",
            "{reader} 读到了 {value}，而那时 {other} 还没有开始写入它。"
        ),
        Contradiction::Stale { .. } => {
            let stale = if value == ABSENT {
                told!("found no value", "没有读到值")
            } else {
                told!("read {value}", "读到了旧值 {value}")
            };
            let earlier = match (wrote.is_some(), newer == ABSENT) {
                (true, true) => told!("had deleted the key", "已经删除了这个键"),
                (true, false) => told!("had written {newer}", "已经写入了 {newer}"),
                (false, true) => told!("had already found the key deleted", "已经发现这个键被删除了"),
                (false, false) => told!("had already read {newer}", "已经读到了新值 {newer}"),
            };
            if reader == other {
                return Some(told!(
                    [stale, earlier],
                    "{reader} {stale} although it {earlier} itself.",
                    "{reader} {stale}，而它自己之前{earlier}。"
                ));
            }
            told!(
                [stale, earlier],
                "{reader} {stale} although {other} {earlier} before {reader} asked.",
                "{reader} {stale}，而在 {reader} 提出请求之前，{other} {earlier}。"
            )
        }
        Contradiction::ReplacedTwice { .. } => told!(
            "{reader} and {other} both replaced {value}, which was there only once.",
            "{reader} 和 {other} 都替换了 {value}，而这个值只出现过一次。"
        ),
        Contradiction::RefusedWrongly { .. } => told!(
            "{reader} was told that the value is not {value}, although no other request had replaced it.",
            "{reader} 被告知当前值不是 {value}，但没有别的请求替换过它。"
        ),
    })
}

/// What is wrong with answers that have no simpler contradiction.
pub(super) fn broken_promise(model: Model) -> Bilingual {
    match model {
        Model::Consistency(Level::ReadYourWrites) => {
            told!("A client does not see its own write.", "客户端没有读到自己的写入。")
        }
        Model::Consistency(Level::MonotonicReads) => {
            told!("A client reads an older value than it has read before.", "客户端读到的值比它之前读到的更旧。")
        }
        Model::Consistency(Level::Linearizable | Level::Sequential) => {
            told!("No single order of the requests explains these answers.", "没有哪一种请求顺序能解释这些响应。")
        }
        _ => told!("These answers cannot all be right.", "这些响应不可能全对。"),
    }
}

/// A value of a key.
fn quoted(value: &str) -> String {
    if value == ABSENT || value.parse::<i64>().is_ok() { value.to_owned() } else { format!("\"{value}\"") }
}

/// Why one operation comes before another. Nothing if the history has no such operations.
pub fn edge_in_words(session: &dyn Session, edge: &Edge, history: &[OpNow]) -> Option<Bilingual> {
    let (one, other) = (operation(session, history.get(edge.from)?), operation(session, history.get(edge.to)?));
    Some(match edge.because {
        Because::Session => told!(
            "“{one}” comes before “{other}”: the same client sent it first.",
            "“{one}”先于“{other}”：同一客户端先提出了它。"
        ),
        Because::RealTime => told!(
            "“{one}” comes before “{other}”: it was over before the other began.",
            "“{one}”先于“{other}”：前者结束后后者才开始。"
        ),
        Because::ReadFrom => told!(
            "“{one}” comes before “{other}”, which read what it wrote.",
            "“{one}”先于“{other}”：后者读到了前者写入的值。"
        ),
        Because::WrittenAfter => {
            told!("“{one}” comes before “{other}”, which overwrote it.", "“{one}”先于“{other}”：后者覆盖了前者。")
        }
        Because::ReadBefore => told!(
            "“{one}” comes before “{other}”: it read what the other overwrote.",
            "“{one}”先于“{other}”：前者读到了后者所覆盖的值。"
        ),
    })
}

/// An operation and its answer: `c1: get x → value 1`.
fn operation(session: &dyn Session, OpNow { node, op, answer, .. }: &OpNow) -> String {
    let answer = answer.as_ref().map_or(String::new(), |(.., answer)| format!(" → {}", form::short(answer)));
    format!("{}: {}{answer}", name(session, *node), form::asked(session.about(), op))
}

/// An operation with the events of its request and its answer.
pub(super) fn dated(session: &dyn Session, op: &OpNow) -> Sentence {
    let (what, asked) = (operation(session, op), op.invoked.0);
    match op.answer {
        Some((answered, ..)) => Sentence::at(
            answered,
            told!("{what} (asked at {asked}, answered at {answered})", "{what}（{asked} 请求，{answered} 响应）"),
        ),
        None => Sentence::at(asked, told!("{what} (asked at {asked}, no answer)", "{what}（{asked} 请求，没有响应）")),
    }
}
