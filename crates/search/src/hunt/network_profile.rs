//! The network profile of a hunt's run. It usually reorders messages, and its latency may be close to the protocol's
//! timeouts.

use crate::sweep::Draw;
use netsplit_run::{Expectation, Scenario, names};
use netsplit_sim::{Intervention, Latency, Link, Moment, NodeId, Planned, Span, Time};

/// No scenario lasts longer.
pub const END: Time = Time(Span::secs(3_600).0);

/// Another network than the scenario's, and the time that its disks take.
pub fn draw(draw: &mut Draw, base: &Scenario) -> (Link, Span) {
    let link = match draw.0.below(5) {
        0 => base.link,
        1 => Link { latency: Latency::Uniform(Span::micros(100), draw.any_millis(1, 8)), ..base.link },
        2 | 3 => Link { latency: Latency::Uniform(Span::millis(1), draw.any_millis(8, 64)), ..base.link },
        _ => disorder(draw, base.link),
    };
    let disk = if draw.one_in(4) { draw.any_millis(1, 30) } else { base.disk };
    (link, disk)
}

/// A network that is much slower than its protocol expects, but always equally slow.
pub fn slow(draw: &mut Draw, base: &Scenario) -> Link {
    Link { latency: Latency::Constant(draw.any_millis(100, 4_000)), ..base.link }
}

/// The scenario with no end of its own.
pub fn endless(base: &Scenario, seed: u64) -> Scenario {
    Scenario {
        seed,
        until: END,
        // What is expected at a moment, the scenario expects of its own faults.
        expect: base.expect.iter().filter(|it| matches!(it, Expectation::Consistent(_, true))).cloned().collect(),
        ..base.clone()
    }
}

/// As much of `other` as interventions can make of `base`: its network, its disks and its timeline. They follow the timeline
/// of `base`, whose seed and workloads stay.
pub fn as_branch(base: &Scenario, other: &Scenario) -> Scenario {
    let network = (other.link != base.link).then_some(Intervention::Network(other.link));
    let nodes = (0..names::size(base) as u16).map(NodeId).filter(|_| other.disk != base.disk);
    let disks = nodes.map(|node| Intervention::Disk(node.into(), other.disk, other.disk_lies));
    let mut branch = Scenario { until: other.until, ..endless(base, base.seed) };
    branch.timeline.extend(network.into_iter().chain(disks).map(|what| Planned { when: Moment::default(), what }));
    branch.timeline.extend_from_slice(other.timeline.strip_prefix(&base.timeline[..]).unwrap_or(&other.timeline));
    branch
}

fn disorder(draw: &mut Draw, link: Link) -> Link {
    let most = draw.any_millis(5, 1_000);
    let latency = match draw.0.below(4) {
        0 => Latency::Constant(most),
        1 => Latency::HeavyTail(Span::millis(1), most.scale(4, 1)),
        _ => Latency::Uniform(Span::millis(1), most),
    };
    let link = Link { latency, ..link };
    if draw.one_in(3) { draw.bad_link(link) } else { link }
}

/// About how long a message takes.
pub fn mean_latency(link: &Link) -> Span {
    let mean = match link.latency {
        Latency::Constant(span) | Latency::Normal(span, _) => span,
        Latency::Uniform(low, high) => (low + high).scale(1, 2),
        Latency::Exponential(least, more) => least + more,
        Latency::HeavyTail(least, most) => least.scale(3, 1).min(most),
    };
    mean.max(Span::millis(1))
}
