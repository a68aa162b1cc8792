//! What an exploration has fixed or sampled, where it could not try everything. Its verdict names all of that.

use netsplit_run::fault_budget::FaultKind;
use netsplit_run::{Scenario, Tree, check, exam, names, script};
use netsplit_script::reads_durable;
use netsplit_sim::Span;
use netsplit_text::{Bilingual, Localise, told};
use serde::{Deserialize, Serialize};

/// A sentence lists so many values.
const LISTED: usize = 12;

/// One thing that an exploration has not varied as far as it can vary.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Fixed {
    /// Only the requests of the scenario's timeline were sent, in their order.
    Timeline,
    /// A parameter got only some of the values that can matter.
    Values {
        /// The name of the request.
        request: String,
        /// The name of the parameter.
        parameter: String,
        /// The values that it got, as a script writes them.
        tried: Vec<String>,
    },
    /// A list of nodes never had a node twice.
    DistinctNodes {
        /// The name of the request.
        request: String,
        /// The name of the parameter.
        parameter: String,
    },
    /// Some random choices have more results than were tried.
    RandomChoices,
    /// A process has read its clock, which stands still.
    Clock,
    /// On FIFO links no message arrives twice, although the scenario tolerates that.
    Duplicates,
    /// No node lies, although the protocol tolerates that.
    Lies,
    /// A crash leaves the disk as it is, although the scenario has disks that are wiped or lose writes.
    Disks,
    /// A write is durable at once, although an invariant asks what is durable and the scenario has or tolerates slow disks.
    Writes,
}

impl Fixed {
    pub(super) fn values(request: &str, parameter: &str, tried: &[Tree]) -> Fixed {
        let tried = tried.iter().map(|value| serde_json::Value::from(value.clone()).to_string()).collect();
        Fixed::Values { request: request.to_owned(), parameter: parameter.to_owned(), tried }
    }

    /// The faults that a scenario has or tolerates, and that an exploration with so many crashes does not try.
    pub(super) fn faults(scenario: &Scenario, crashes: u8) -> Vec<Fixed> {
        let tolerance = scenario.tolerates();
        let is_tolerated = |kind| tolerance.faults.map(|faults| faults.allows(kind));
        let about = check::protocol(scenario).ok();
        let has_liars = about.is_some_and(|about| names::liars(about, scenario) > 0);
        let loses_writes = scenario.disk_lies || is_tolerated(FaultKind::Wipe) == Some(true);
        let has_slow_disks = scenario.disk > Span::ZERO || is_tolerated(FaultKind::Disk).unwrap_or(true);
        let mut designs = script::design(scenario).into_iter().chain(exam::design(scenario));
        let all = [
            (Fixed::Duplicates, tolerance.fifo && is_tolerated(FaultKind::Again).unwrap_or(true)),
            (Fixed::Lies, is_tolerated(FaultKind::Lie).unwrap_or(has_liars)),
            (Fixed::Disks, crashes > 0 && loses_writes),
            (Fixed::Writes, has_slow_disks && designs.any(|design| reads_durable(&design))),
        ];
        all.into_iter().filter_map(|(fixed, applies)| applies.then_some(fixed)).collect()
    }

    /// Some of them as one clause, which can follow "but".
    pub fn clause(all: &[Fixed]) -> Bilingual {
        let (en, zh): (Vec<_>, Vec<_>) = all.iter().map(Fixed::localise).map(|text| (text.en, text.zh)).unzip();
        Bilingual { en: en.join("; "), zh: zh.join("；") }
    }
}

impl Localise for Fixed {
    fn localise(&self) -> Bilingual {
        match self {
            Fixed::Timeline => {
                told!("only the timeline's requests were sent, in their order", "只按顺序发送了时间线中的请求")
            }
            Fixed::Values { request, parameter, tried } if tried.len() > LISTED => {
                let count = tried.len();
                told!(
                    "`{parameter}` of `{request}` had only {count} of its values",
                    "`{request}` 的 `{parameter}` 只取了 {count} 个值"
                )
            }
            Fixed::Values { request, parameter, tried } => {
                let tried = Bilingual::list(tried);
                told!(
                    [tried],
                    "`{parameter}` of `{request}` was only {tried}",
                    "`{request}` 的 `{parameter}` 只取了 {tried}"
                )
            }
            Fixed::DistinctNodes { request, parameter } => told!(
                "`{parameter}` of `{request}` never had a node twice",
                "`{request}` 的 `{parameter}` 从未包含重复的节点"
            ),
            Fixed::RandomChoices => {
                told!("random choices had so many results that not all were tried", "随机选择的结果太多，没有全部尝试")
            }
            Fixed::Clock => told!("the clocks that nodes read stood still", "节点读取的时钟一直静止"),
            Fixed::Duplicates => told!("with `fifo`, no message arrived twice", "在 `fifo` 下没有消息重复到达"),
            Fixed::Lies => told!("no node lied", "没有节点说谎"),
            Fixed::Writes => told!("every write was durable at once", "每次写入都立即持久化"),
            Fixed::Disks => told!("no disk lost anything", "磁盘没有丢失任何数据"),
        }
    }
}
