//! Says if a failure rests on an unusual network or on slow disks.
//!
//! A search may choose these for a whole run. They are no events, so no step shows them, and yet they can be the whole
//! cause: no leader is ever elected if every message takes longer than a timeout.
//!
//! Links are unusual if their messages can take more than 30 ms, if all take less than 10 ms, or if they lose,
//! duplicate or hold back messages at random. Disks are unusual if a write takes time. The run is replayed with the
//! defaults, and nothing is said if it fails there, too. A scenario of the gallery describes its own network, so its
//! story names no settings.

use super::failure::Failure;
use super::neighbour::{result_text, start};
use super::outline::Outline;
use super::record::Fault;
use super::text::{capitalised, clauses};
use crate::flaws::flaws;
use crate::tolerance::excess::links;
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::program::Options;
use netsplit_run::program::maelstrom::{Test, Workload};
use netsplit_run::{Capabilities, Scenario, Session, open_to_judge};
use netsplit_sim::{Bilingual, EventId, InterventionKind, Latency, Link, Ratio, Span, Time, told};

/// Links are slow if their messages can take longer than this: twice as long as on the default links.
const SLOW: Span = Span::millis(30);

/// A scenario with the defaults in place of its unusual settings.
struct WithDefaults {
    scenario: Scenario,
    /// Each of those settings in words...
    unusual: Vec<Bilingual>,
    /// ...and its default.
    defaults: Vec<Bilingual>,
}

/// The unusual settings of a run, unless it also fails with the defaults. That replay must hold `until` a time.
pub(super) fn unusual_settings(session: &dyn Session, failure: &Failure, until: Time) -> Option<Bilingual> {
    let WithDefaults { scenario, unusual, defaults } = with_defaults(session.scenario())?;
    let unusual = capitalised(clauses(&unusual));
    let mut other = start(open_to_judge(scenario).ok()?, session.interventions())?;
    match failure.recurs(&mut *other, until) {
        Some(true) => None,
        Some(false) => {
            let defaults = clauses(&defaults);
            let result = result_text(!flaws(&*other).is_empty());
            Some(told!(
                [unusual, defaults, result],
                "{unusual}. With the defaults ({defaults}), {result}.",
                "{unusual}。改用默认设置（{defaults}），{result}。"
            ))
        }
        None => Some(told!([unusual], "{unusual}.", "{unusual}。")),
    }
}

/// The first of the `triggers` that changes links or a disk for the rest of the run. A search that goes on from a run can
/// choose its settings only in this way.
pub(super) fn lasting_change(outline: &Outline, triggers: &[EventId]) -> Option<Bilingual> {
    let faults = &outline.record.faults;
    for fault in faults.iter().filter(|fault| triggers.contains(&fault.event)) {
        let is_setting =
            matches!(fault.kind, InterventionKind::Network | InterventionKind::Relink | InterventionKind::Disk);
        let replaces = |later: &Fault| {
            later.event > fault.event
                && later.event <= outline.end
                && later.kind == fault.kind
                && later.nodes == fault.nodes
        };
        // Links that become slow and then quick again have had a fault, and no setting.
        let is_ended_by_it = |earlier: &Fault| {
            earlier.event < fault.event
                && triggers.contains(&earlier.event)
                && earlier.kind == fault.kind
                && earlier.nodes == fault.nodes
        };
        if is_setting
            && !faults.iter().any(|other| replaces(other) || is_ended_by_it(other))
            && let Some(step) = outline.number(fault.event)
        {
            let change = &fault.text;
            return Some(told!(
                [change],
                "In step {step}, {change}. The failure needs that.",
                "在第 {step} 步，{change}。少了这一步，这个故障就不会出现。"
            ));
        }
    }
    None
}

/// Nothing if no setting is unusual.
fn with_defaults(scenario: &Scenario) -> Option<WithDefaults> {
    let usual = default_latency(scenario)?;
    let Link { latency, loss, duplicate, reorder, fifo } = scenario.link;
    let mut link = Link { latency, fifo, ..Link::default() };
    let mut unusual = Vec::new();
    let mut defaults = Vec::new();
    let is_fast = longest(latency) < longest(usual).scale(2, 3);
    if is_fast || longest(latency) > SLOW {
        link.latency = usual;
        let time = latency_text(latency);
        let are_all_alike = links(scenario).len() == 1 && scenario.site_plan().groups.is_empty();
        unusual.push(if are_all_alike {
            told!([time], "all links take {time}", "所有链路的延迟都是 {time}")
        } else {
            told!([time], "the network begins with a latency of {time}", "网络起初的延迟是 {time}")
        });
        let time = latency_text(usual);
        defaults.push(told!([time], "links take {time}", "链路延迟 {time}"));
    }
    if loss != Ratio::ZERO {
        unusual.push(told!("links lose {loss} of the messages", "链路丢失 {loss} 的消息"));
        defaults.push(told!("no random loss", "不随机丢失"));
    }
    if duplicate != Ratio::ZERO {
        unusual.push(told!("links duplicate {duplicate} of the messages", "链路复制 {duplicate} 的消息"));
        defaults.push(told!("no random duplicates", "不随机复制"));
    }
    if reorder != Ratio::ZERO {
        unusual.push(told!("links hold back {reorder} of the messages", "链路额外延迟 {reorder} 的消息"));
        defaults.push(told!("no random delays", "没有额外延迟"));
    }
    if scenario.disk != Span::ZERO {
        unusual.push(told!("disks take {} for a write", "磁盘每次写入需要 {}", scenario.disk));
        defaults.push(told!("disks write at once", "磁盘立即写入"));
    }
    if unusual.is_empty() {
        return None;
    }
    let scenario = Scenario { link, disk: Span::ZERO, expect: Vec::new(), ..scenario.clone() };
    Some(WithDefaults { scenario, unusual, defaults })
}

/// Nothing if no search can have chosen the scenario's network. Its author then knows it.
fn default_latency(scenario: &Scenario) -> Option<Latency> {
    // A find is never a scenario of the gallery.
    if !scenario.name.is_empty() {
        return None;
    }
    if !Capabilities::of(scenario).is_maelstrom_test {
        return Some(Latency::default());
    }
    let may_be_slow = scenario.tolerates().faults?.allows(FaultKind::Slow);
    may_be_slow.then(|| Options::new(Test::new(Workload::Echo)).latency())
}

/// Hardly any message takes longer.
fn longest(latency: Latency) -> Span {
    match latency {
        Latency::Constant(most) | Latency::Uniform(_, most) | Latency::HeavyTail(_, most) => most,
        Latency::Normal(usual, spread) | Latency::Exponential(usual, spread) => usual + spread.scale(3, 1),
    }
}

fn latency_text(latency: Latency) -> Bilingual {
    match latency {
        Latency::Constant(time) => told!("{time}", "{time}"),
        Latency::Uniform(least, most) | Latency::HeavyTail(least, most) => {
            told!("{least} to {most}", "{least} 至 {most}")
        }
        Latency::Normal(mean, _) => told!("about {mean}", "约 {mean}"),
        Latency::Exponential(least, more) => told!("{} on average", "平均 {}", least + more),
    }
}
