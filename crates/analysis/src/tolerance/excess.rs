//! What the network of a find does that the network of the searched scenario never would, and how to forbid it.

use netsplit_run::model::Scenario;
use netsplit_run::open::open_to_judge;
use netsplit_sim::trace::What;
use netsplit_sim::{Intervention, Link, MsgName, Trace};
use netsplit_text::{Bilingual, Localise, told};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// One way in which a find goes beyond the scenario's network.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NetworkExcess {
    /// A message overtakes another, although the scenario's links are FIFO.
    Reordering,
    /// Links have another latency.
    Latency,
    /// Links lose more messages at random.
    Loss,
    /// Links duplicate more messages at random.
    Duplication,
}

impl NetworkExcess {
    /// Those of a run that was found in a search of `base`.
    pub fn of(found: &Scenario, base: &Scenario) -> Vec<NetworkExcess> {
        let (own, links) = (links(base), links(found));
        let exceeds = |is_more: fn(&Link, &Link) -> bool| links.iter().any(|it| own.iter().all(|own| is_more(it, own)));
        let all = [
            (NetworkExcess::Reordering, own.iter().all(|link| link.fifo) && plays_out_of_order(found)),
            (NetworkExcess::Latency, exceeds(|link, own| link.latency != own.latency || link.reorder > own.reorder)),
            (NetworkExcess::Loss, exceeds(|link, own| link.loss > own.loss)),
            (NetworkExcess::Duplication, exceeds(|link, own| link.duplicate > own.duplicate)),
        ];
        all.into_iter().filter_map(|(excess, is_there)| is_there.then_some(excess)).collect()
    }
}

impl Localise for NetworkExcess {
    fn localise(&self) -> Bilingual {
        let (what, key) = match self {
            NetworkExcess::Reordering => {
                (told!("messages overtake each other", "消息乱序到达"), told!("`fifo = true`", "`fifo = true`"))
            }
            NetworkExcess::Latency => (
                told!("links have another latency", "链路的延迟不同"),
                told!("`faults` without `slow`", "不含 `slow` 的 `faults`"),
            ),
            NetworkExcess::Loss => (
                told!("links lose messages at random", "链路随机丢失消息"),
                told!("`faults` without `lost`", "不含 `lost` 的 `faults`"),
            ),
            NetworkExcess::Duplication => (
                told!("links duplicate messages at random", "链路随机复制消息"),
                told!("`faults` without `twice`", "不含 `twice` 的 `faults`"),
            ),
        };
        told!(
            [what, key],
            "Beyond the scenario's network: {what}. In [tolerates], {key} forbids that.",
            "超出了场景的网络：{what}。在 [tolerates] 中写 {key} 可禁止。"
        )
    }
}

/// All that the links of a scenario are ever set to.
pub fn links(scenario: &Scenario) -> Vec<Link> {
    let planned = scenario.timeline.iter().filter_map(|planned| match planned.what {
        Intervention::Network(link) | Intervention::Relink(_, _, link) => Some(link),
        _ => None,
    });
    [scenario.link].into_iter().chain(scenario.special.iter().map(|(.., link)| *link)).chain(planned).collect()
}

fn plays_out_of_order(scenario: &Scenario) -> bool {
    open_to_judge(scenario.clone()).is_ok_and(|mut session| {
        session.advance(scenario.until, u32::MAX);
        is_out_of_order(session.trace())
    })
}

/// Whether some message was overtaken on its link.
pub fn is_out_of_order(trace: &Trace) -> bool {
    !overtaken(trace).is_empty()
}

/// The messages that arrived after one that was sent later on the same link.
pub fn overtaken(trace: &Trace) -> Vec<MsgName> {
    let (mut highest, mut all) = (BTreeMap::new(), Vec::new());
    for (_, row) in trace.events() {
        let What::Deliver(id) = row.what else { continue };
        let Some(name) = trace.message(id).map(|message| message.name) else { continue };
        let highest = highest.entry((name.from, name.to)).or_insert(name.nth);
        if *highest > name.nth {
            all.push(name);
        }
        *highest = name.nth.max(*highest);
    }
    all
}
