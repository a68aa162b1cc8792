//! Judges what the workload promises. `netsplit-histories` does that for all workloads but `echo`.

use super::finding::{Finding, Missing};
use super::{calls, early_reads, logs, strict};
use crate::choices::Workload;
use crate::json;
use crate::op::Op;
use crate::record::Record;
use crate::settings::Test;
use netsplit_histories::object::{Object, Standard};
use netsplit_histories::verdict::{Budget, Contradiction, Refutation, Unknown, Verdict};
use netsplit_histories::workload::{self as check, Options, Promise};
use netsplit_text::{Bilingual, Localise, told};

const ECHOED: &str = "echoed";

/// The checker's workload, and what it is held to.
fn checker(test: &Test) -> Option<(check::Workload, Promise)> {
    let workload = check::Workload::named(test.workload?.name())?;
    Some(match workload.object() {
        Some(Object::ListAppend | Object::RwRegister) => {
            (workload, Promise::Standard(Standard::Isolation(test.consistency.isolation())))
        }
        _ => (workload, workload.usual_promise()),
    })
}

/// The name of the workload's promise.
pub fn name(test: &Test) -> &'static str {
    checker(test).map_or(ECHOED, |(_, promise)| promise.name())
}

/// The verdict, and the checker's remarks.
pub fn judge(test: &Test, records: &[Record], budget: Budget) -> (Finding, Vec<Bilingual>) {
    let Some((workload, promise)) = checker(test) else { return (judge_echoes(records), Vec::new()) };
    let property = promise.name();
    if let Some(finding) = early_reads::impossible(property, test, records) {
        return (finding, Vec::new());
    }
    // Without marked final reads, the checker would take each client's latest read for one.
    if promise == Promise::CONVERGENT && !records.iter().any(|record| record.op == Op::FinalRead && record.counts()) {
        let why = told!("no final read was made", "没有进行最终读取");
        return (Finding::lacking(property, Missing::FinalRead, why), Vec::new());
    }
    let (history, places) = calls::history(test, records);
    let mut options = Options::new(budget);
    options.explain = true;
    let finding = match workload.judge(promise, &history, &options) {
        Ok(check::Finding::Verdict(Verdict::Holds { .. }, _)) => logs::judge(property, test, records)
            .or_else(|| strict::judge(property, test, records))
            .unwrap_or_else(|| Finding::kept(property, kept(test))),
        Ok(check::Finding::Verdict(Verdict::Fails(refutation), anomaly)) => {
            let refutation = refutation.in_places(&places);
            if let Some(finding) = refused_write(property, &refutation, records) {
                return (finding, workload.remarks(&history));
            }
            let (name, sentence) = anomaly.map_or_else(|| contradiction(&refutation), |it| (it.name, it.sentence));
            let mut operations = refutation.culprits();
            if operations.is_empty() {
                operations.extend(refutation.stuck);
            }
            Finding::broken(property, name, sentence, operations)
        }
        Ok(check::Finding::Verdict(Verdict::Unknown(why @ Unknown::Steps(_)), _)) => {
            let why = why.localise();
            Finding::too_hard(
                property,
                told!([why], "{why}. Raise --steps of `netsplit test`", "{why}。请调高 `netsplit test` 的 --steps"),
            )
        }
        Ok(check::Finding::Verdict(Verdict::Unknown(why), _)) => Finding::too_hard(property, why.localise()),
        Ok(check::Finding::NothingJudged(why)) => Finding::lacking(property, Missing::Successes, why),
        // Only a file can plan an operation of another workload.
        Err(_) => {
            let name = crate::choices::workload_name(test.workload);
            Finding::unknown(property, told!("not all operations are those of {name}", "并非所有操作都属于 {name}"))
        }
    };
    (finding, workload.remarks(&history))
}

fn kept(test: &Test) -> Bilingual {
    match test.workload {
        None | Some(Workload::Echo) => told!("every echo came back unchanged", "每条回声都原样返回"),
        Some(Workload::UniqueIds) => told!("no identifier was given out twice", "没有标识符被分配两次"),
        Some(Workload::Broadcast | Workload::GSet | Workload::GCounter | Workload::PnCounter) => {
            told!("the final reads have every acknowledged update", "最终读取包含所有已确认的更新")
        }
        Some(Workload::LinKv) => told!("every key is linearizable", "每个键都是线性一致的"),
        Some(Workload::Kafka) => {
            told!("clients saw each log in one order, without gaps", "客户端按同一顺序完整地看到每个日志")
        }
        Some(Workload::TxnRwRegister | Workload::TxnListAppend) => {
            let model = test.consistency.name();
            told!("the transactions show no anomaly that {model} forbids", "事务没有出现 {model} 禁止的异常")
        }
    }
}

/// A value that nobody wrote may come from a write that was refused. The checker never sees those.
fn refused_write(property: &'static str, refutation: &Refutation, records: &[Record]) -> Option<Finding> {
    let Some(Contradiction::NeverWritten { read }) = refutation.contradiction else { return None };
    let found @ (_, value) = match records[read].op {
        Op::Get { key } => (key, records[read].result(Some(Workload::LinKv))?.parse().ok()?),
        Op::Cas { key, from, .. } => (key, from),
        _ => return None,
    };
    let writes =
        |op: &Op| matches!(*op, Op::Write { key, value } | Op::Cas { key, to: value, .. } if (key, value) == found);
    let is_source = |it: &Record| it.is_refused() && writes(&it.op) && Some(it.invoked) < records[read].succeeded();
    let write = records.iter().rposition(is_source)?;
    let sentence = told!(
        "an operation found {value}, although the client that wrote it was told that this never happens",
        "某个操作读到了 {value}，但写入它的客户端已被告知该写入不会生效"
    );
    Some(Finding::broken(property, "thin-air", sentence, vec![write.min(read), write.max(read)]))
}

/// The name of what is wrong with a register, and a sentence.
fn contradiction(refutation: &Refutation) -> (&'static str, Bilingual) {
    match refutation.contradiction {
        Some(Contradiction::NeverWritten { .. }) => {
            ("thin-air", told!("an operation found a value that nobody wrote", "某个操作读到了从未写入的值"))
        }
        Some(Contradiction::NotYetWritten { .. }) => {
            ("future-read", told!("an operation found a value before it was written", "某个操作读到了尚未写入的值"))
        }
        Some(Contradiction::Stale { .. }) => (
            "stale-read",
            told!(
                "an operation missed a write that was complete before it began",
                "某个操作漏掉了在它开始前已完成的写入"
            ),
        ),
        Some(Contradiction::ReplacedTwice { .. }) => {
            ("lost-update", told!("two compare-and-sets replaced the same value", "两次比较并交换替换了同一个值"))
        }
        Some(Contradiction::RefusedWrongly { .. }) => (
            "not-linearizable",
            told!(
                "a compare-and-set was refused, although the key had the expected value",
                "某次比较并交换被拒绝，但该键当时正是预期的值"
            ),
        ),
        None => (
            "not-linearizable",
            told!(
                "no order of the operations on one key explains their answers",
                "同一个键上的操作无论怎样排序都无法解释其响应"
            ),
        ),
    }
}

fn judge_echoes(records: &[Record]) -> Finding {
    for (place, record) in records.iter().enumerate() {
        let (&Op::Echo(payload), Some(result)) = (&record.op, record.result(Some(Workload::Echo))) else { continue };
        let sent = payload.text();
        if json::string(result).is_none_or(|text| text != sent) {
            let result = json::excerpt(result);
            let shown = json::excerpt(&json::quoted(&sent));
            let sentence = if shown == result {
                let length = sent.chars().count();
                told!(
                    "a text of {length} characters came back with another end",
                    "一段 {length} 个字符的文本返回时结尾变了"
                )
            } else {
                told!("{shown} was sent, but {result} came back", "发送的是 {shown}，返回的却是 {result}")
            };
            return Finding::broken(ECHOED, "wrong-echo", sentence, vec![place]);
        }
    }
    Finding::kept(ECHOED, kept(&Test::new(Workload::Echo)))
}
