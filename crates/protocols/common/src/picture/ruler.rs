//! The ruler: clocks, their doubt, stamps, leases and waits along one scale of time.

use super::{Body, Emphasis};
use netsplit_sim::card::{Item, text};
use netsplit_sim::{Bilingual, NodeId, Span, Time, told};

/// A lane for each node, along a scale that slides with true time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ruler {
    /// True time.
    pub now: Time,
    /// How far the scale reaches into the past. Keep it constant during a run, or the picture jumps.
    pub past: Span,
    /// How far it reaches into the future. Keep it constant too.
    pub future: Span,
    /// A sentence that says how to read the picture. It names no node.
    pub legend: Bilingual,
    /// What the curves measure, if there are any.
    pub gauge: Option<Gauge>,
    /// Whether the page adds the bars and curves of earlier moments. A protocol then describes only what holds from now on.
    pub keeps_history: bool,
    /// From top to bottom.
    pub lanes: Vec<Lane>,
    /// Timestamps. Each is a line through all lanes.
    pub stamps: Vec<Stamp>,
}

/// What the curves of a ruler measure.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Gauge {
    /// Thousandths of a limit.
    Limit,
    /// Nanoseconds ahead, or behind if negative. Large ones are drawn compressed.
    Offset,
}

/// What there is to see of one node.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lane {
    /// Whose it is.
    pub node: NodeId,
    /// What its clock shows. Nothing while the node is down.
    pub clock: Option<Time>,
    /// By how much the clock may be wrong, if the lane has a clock.
    pub doubt: Option<Span>,
    /// The time that the node waits to be sure of having passed.
    pub waits_for: Option<Time>,
    /// What holds for a while, such as a lease.
    pub bars: Vec<Interval>,
    /// Each is a line through its points, in the order of time. Points after now say what comes if nothing happens; a
    /// [`Gauge::Limit`] leaves them out.
    pub curves: Vec<Vec<(Time, i64)>>,
    /// What stands beside the present moment. On a ruler without a gauge, a single note is the node's role.
    pub note: Vec<Item>,
    /// The messages whose arrivals are ticks: their sender (anybody if there is none), and their receiver.
    pub arrivals: Option<(Option<NodeId>, NodeId)>,
    /// When those arrived. The page fills this in.
    pub ticks: Vec<Time>,
    /// The node's requests, if the lane shows them. The page fills in an empty list.
    pub requests: Option<Vec<Interval>>,
    /// When the node was down or paused. The page fills this in.
    pub outages: Vec<Interval>,
}

/// A stretch of true time. The part after now is dashed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Interval {
    /// When it begins.
    pub from: Time,
    /// When it ends; [`Time::NEVER`] if nobody knows.
    pub until: Time,
    /// Its last value gives it its colour. Where there is little room, the first items are left out.
    pub label: Vec<Item>,
    /// How it stands out.
    pub emphasis: Emphasis,
}

/// A timestamp that a node has chosen.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stamp {
    /// Who has chosen it.
    pub node: NodeId,
    /// Where it stands on the scale.
    pub at: Time,
    /// Its first value gives it its colour. It is dashed while that is not settled.
    pub label: Vec<Item>,
}

impl Ruler {
    /// A ruler without lanes.
    pub fn new(now: Time, past: Span, future: Span) -> Ruler {
        let (legend, lanes, stamps) = Default::default();
        Ruler { now, past, future, legend, gauge: None, keeps_history: false, lanes, stamps }
    }

    /// The lane of a node. If it has none yet, an empty one is added at the bottom.
    pub fn lane(&mut self, node: NodeId) -> &mut Lane {
        let place = self.lanes.iter().position(|lane| lane.node == node).unwrap_or_else(|| {
            self.lanes.push(Lane::new(node));
            self.lanes.len() - 1
        });
        &mut self.lanes[place]
    }

    /// Adds a timestamp.
    pub fn add_stamp(&mut self, node: NodeId, at: Time, label: impl IntoIterator<Item = Item>) {
        self.stamps.push(Stamp { node, at, label: label.into_iter().collect() });
    }

    /// The earliest time on the scale.
    pub fn start(&self) -> Time {
        Time(self.now.0.saturating_sub(self.past.0))
    }

    pub(super) fn text(&self, names: &[String]) -> Vec<Bilingual> {
        let line = |lane: &Lane| {
            let stamps = self.stamps.iter().filter(|stamp| stamp.node == lane.node && stamp.at >= self.start());
            let stamps = stamps.map(|stamp| text(&stamp.label, names));
            let intervals = lane.bars.iter().chain(lane.requests.iter().flatten()).chain(&lane.outages);
            let note = (!lane.note.is_empty()).then(|| text(&lane.note, names));
            let parts = lane.clock_text(self.now).chain(note).chain(stamps).chain(intervals.map(|it| it.text(names)));
            let all = parts.reduce(|all, one| told!([all, one], "{all}; {one}", "{all}；{one}"))?;
            let name = text(&[Item::Node(lane.node)], names);
            Some(told!([name, all], "{name}: {all}", "{name}：{all}"))
        };
        self.lanes.iter().filter_map(line).collect()
    }
}

impl Lane {
    fn new(node: NodeId) -> Lane {
        let (bars, curves, note, ticks, outages) = Default::default();
        let (clock, doubt, waits_for, arrivals, requests) = Default::default();
        Lane { node, clock, doubt, waits_for, bars, curves, note, arrivals, ticks, requests, outages }
    }

    /// The earliest and the latest time that it can be by its clock, in nanoseconds. The earliest can be negative.
    pub fn range(&self) -> Option<(i64, i64)> {
        let signed = |nanos: u64| i64::try_from(nanos).unwrap_or(i64::MAX);
        let (clock, doubt) = (signed(self.clock?.0), signed(self.doubt?.0));
        Some((clock - doubt, clock.saturating_add(doubt)))
    }

    /// How long its wait still takes: until its whole range has passed the time, or without a clock until true time has.
    pub fn left_to_wait(&self, now: Time) -> Option<Span> {
        let surely = self.waits_for? + self.doubt.unwrap_or(Span::ZERO);
        Some(surely.since(self.clock.unwrap_or(now)))
    }

    fn clock_text(&self, now: Time) -> impl Iterator<Item = Bilingual> {
        let range = self.range().map(|(earliest, latest)| {
            let (earliest, latest) = (earliest.div_euclid(1_000_000), latest / 1_000_000);
            told!("earliest {earliest}, latest {latest}", "最早 {earliest}，最晚 {latest}")
        });
        let left = self.left_to_wait(now).map(|left| left.0.div_ceil(1_000_000));
        range.into_iter().chain(left.map(|left| told!("{left} ms left to wait", "还要等 {left} ms")))
    }
}

impl Interval {
    /// A plain interval.
    pub fn new(from: Time, until: Time, label: impl IntoIterator<Item = Item>) -> Interval {
        Interval { from, until, label: label.into_iter().collect(), emphasis: Emphasis::Plain }
    }
    /// Makes it stand out.
    #[must_use]
    pub fn with(self, emphasis: Emphasis) -> Interval {
        Interval { emphasis, ..self }
    }

    fn text(&self, names: &[String]) -> Bilingual {
        let (label, from, until) = (text(&self.label, names), self.from.0 / 1_000_000, self.until.0 / 1_000_000);
        if self.until == Time::NEVER {
            return told!([label], "{label} (from {from} ms)", "{label}（自 {from} ms 起）");
        }
        told!([label], "{label} ({from} to {until} ms)", "{label}（{from} 至 {until} ms）")
    }
}

impl From<Ruler> for Body {
    fn from(ruler: Ruler) -> Body {
        Body::Ruler(ruler)
    }
}
