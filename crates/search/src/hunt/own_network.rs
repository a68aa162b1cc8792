//! What a find needs of the scenario's own network. That is no fault, because nobody injects it. But a library may rightly assume
//! a better network, so the reader must know.

use netsplit_analysis::tolerance::links;
use netsplit_run::Scenario;
use netsplit_run::fault_budget::FaultKind;
use netsplit_sim::{Intervention, Latency, Link, Ratio, Span};
use serde::{Deserialize, Serialize};

/// Something that links do by themselves.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum LinkEffect {
    Loss,
    Duplication,
    Reordering,
    /// Some messages take longer than others, or all take longer than on the default links.
    Delay,
}

impl LinkEffect {
    pub fn plural(self) -> &'static str {
        match self {
            LinkEffect::Loss => "lost messages",
            LinkEffect::Duplication => "duplicates",
            LinkEffect::Reordering => "reordered messages",
            LinkEffect::Delay => "delays",
        }
    }
}

/// The effects without which a find no longer `shows`. Those that its `faults` name already are left out.
pub(super) fn needed_effects(
    found: &Scenario,
    faults: &[FaultKind],
    shows: &dyn Fn(&Scenario) -> bool,
) -> Vec<LinkEffect> {
    let is_gone_with = |change: &dyn Fn(Link) -> Link| {
        let changed = with_links(found.clone(), change);
        links(&changed) != links(found) && !shows(&changed)
    };
    let mut needed = Vec::new();
    if !faults.contains(&FaultKind::Lose) && is_gone_with(&|link| Link { loss: Ratio::ZERO, ..link }) {
        needed.push(LinkEffect::Loss);
    }
    if !faults.contains(&FaultKind::Again) && is_gone_with(&|link| Link { duplicate: Ratio::ZERO, ..link }) {
        needed.push(LinkEffect::Duplication);
    }
    // A duplicate can come after a later message, and keeping the order would prevent just that.
    if !faults.contains(&FaultKind::Hold) && needed.is_empty() && is_gone_with(&|link| Link { fifo: true, ..link }) {
        needed.push(LinkEffect::Reordering);
    }
    // Faults are planned for their moments, so other latencies would make them miss.
    if faults.is_empty() && needed.is_empty() {
        let usual = typical(Latency::default());
        let steady = |link: Link, divisor| {
            let latency = Latency::Constant(typical(link.latency).min(usual).scale(1, divisor));
            Link { latency, reorder: Ratio::ZERO, ..link }
        };
        // If it shows again on quicker links, it has needed a quick message, and no slow one.
        if is_gone_with(&|link| steady(link, 1)) && is_gone_with(&|link| steady(link, 4)) {
            needed.push(LinkEffect::Delay);
        }
    }
    needed
}

fn with_links(mut scenario: Scenario, change: &dyn Fn(Link) -> Link) -> Scenario {
    scenario.link = change(scenario.link);
    for (.., link) in &mut scenario.special {
        *link = change(*link);
    }
    for planned in &mut scenario.timeline {
        planned.what = match &planned.what {
            Intervention::Network(link) => Intervention::Network(change(*link)),
            Intervention::Relink(from, to, link) => Intervention::Relink(from.clone(), to.clone(), change(*link)),
            _ => continue,
        };
    }
    scenario
}

fn typical(latency: Latency) -> Span {
    match latency {
        Latency::Constant(usual) | Latency::Normal(usual, _) => usual,
        Latency::HeavyTail(least, most) => least.scale(2, 1).min(most),
        Latency::Uniform(least, most) => (least + most).scale(1, 2),
        Latency::Exponential(least, more) => least + more,
    }
}
