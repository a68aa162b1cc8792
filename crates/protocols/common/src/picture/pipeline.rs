//! The pipeline: roles from left to right, with their queues and logs.

use super::{Body, Emphasis};
use netsplit_sim::card::{Item, MOST_VALUES, text};
use netsplit_sim::{Bilingual, Localise, NodeId, told};

/// Nodes in stages, and the way of requests through them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Pipeline {
    /// From left to right, each from top to bottom. Only the last has room for whole logs and queues.
    pub stages: Vec<Vec<NodeId>>,
    /// The nodes that only watch over the others, such as a master.
    pub aside: Vec<NodeId>,
    /// What is shown with some of the nodes.
    pub stations: Vec<Station>,
    /// Who sends to whom.
    pub arrows: Vec<PipelineArrow>,
    /// A line through all logs after so many entries, and its name.
    pub watermark: Option<(usize, Bilingual)>,
    /// Whether a chart below shows the run's requests and how many of them succeeded. Otherwise each client shows its last two.
    pub has_curve: bool,
}

/// What is shown with a node.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Station {
    /// The node.
    pub node: NodeId,
    /// What it is at this moment: `primary`.
    pub role: Bilingual,
    /// Whether it has a crown.
    pub leads: bool,
    /// A remark on it.
    pub note: Vec<Item>,
    /// Its log or its data.
    pub entries: Option<Entries>,
    /// The requests that wait for it.
    pub queue: Option<Queue>,
}

/// The end of a log, or the values of some keys. Entries with the same index stand in one column.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Entries {
    /// The index of the first of `items`, from 0.
    pub first: usize,
    /// `None` leaves a column empty.
    pub items: Vec<Option<Item>>,
    /// The indexes of those that are stale or lost. They have a red outline.
    pub wrong: Vec<u32>,
}

/// The requests at a node.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Queue {
    /// For each, the oldest first: whether somebody still waits for its answer.
    pub wanted: Vec<bool>,
    /// How many it should hold at most.
    pub limit: usize,
}

/// A way that requests or copies take.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PipelineArrow {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// What takes this way: `writes`. It is shown where there is room.
    pub label: Bilingual,
    /// With a warning or an alarm, it is dashed.
    pub emphasis: Emphasis,
}

impl Pipeline {
    /// These stages, from left to right.
    pub fn new(stages: impl IntoIterator<Item = Vec<NodeId>>) -> Pipeline {
        Pipeline { stages: stages.into_iter().collect(), ..Pipeline::default() }
    }
    /// What is shown with a node, if anything.
    pub fn station(&self, node: NodeId) -> Option<&Station> {
        self.stations.iter().find(|station| station.node == node)
    }
    /// The same, to be changed. It is empty at first.
    pub fn station_mut(&mut self, node: NodeId) -> &mut Station {
        let place = self.stations.iter().position(|station| station.node == node).unwrap_or_else(|| {
            let role = Bilingual::default();
            self.stations.push(Station { node, role, leads: false, note: Vec::new(), entries: None, queue: None });
            self.stations.len() - 1
        });
        &mut self.stations[place]
    }
    /// Adds an arrow.
    pub fn add_arrow(&mut self, from: NodeId, to: NodeId, label: impl Localise, emphasis: Emphasis) {
        self.arrows.push(PipelineArrow { from, to, label: label.localise(), emphasis });
    }

    pub(super) fn text(&self, names: &[String]) -> Vec<Bilingual> {
        let name = |node: NodeId| text(&[Item::Node(node)], names);
        let line = |node: &NodeId| {
            let arrows = self.arrows.iter().filter(|arrow| arrow.from == *node).map(|arrow| {
                let to = name(arrow.to);
                match (arrow.emphasis, &arrow.label) {
                    (Emphasis::Alarm, _) => told!([to], "not to {to}", "不发往 {to}"),
                    (_, label) if label.en.is_empty() => told!([to], "to {to}", "发往 {to}"),
                    (_, label) => told!([label, to], "{label} to {to}", "{label}：发往 {to}"),
                }
            });
            let parts = self.station(*node).into_iter().flat_map(|station| station.text(names)).chain(arrows);
            let (name, all) =
                (name(*node), parts.reduce(|all, one| told!([all, one], "{all}; {one}", "{all}；{one}"))?);
            Some(told!([name, all], "{name}: {all}", "{name}：{all}"))
        };
        let watermark = self.watermark.iter().map(|(count, name)| told!([name], "{name}: {count}", "{name}：{count}"));
        self.stages.iter().flatten().chain(&self.aside).filter_map(line).chain(watermark).collect()
    }
}

impl Station {
    fn text(&self, names: &[String]) -> Vec<Bilingual> {
        let entries = self.entries.as_ref().map(|entries| entries.text(names));
        let parts =
            [Some(self.role.clone()), entries, self.queue.as_ref().map(Queue::text), Some(text(&self.note, names))];
        parts.into_iter().flatten().filter(|part| !part.en.is_empty()).collect()
    }
}

impl Entries {
    /// So many entries, none of them wrong. `entry` is asked only for the last ones.
    pub fn new(count: usize, entry: impl FnMut(usize) -> Option<Item>) -> Entries {
        let first = count.saturating_sub(MOST_VALUES);
        Entries { first, items: (first..count).map(entry).collect(), wrong: Vec::new() }
    }
    /// The index after the last entry.
    pub fn end(&self) -> usize {
        self.first + self.items.len()
    }
    /// The entry with an index.
    pub fn get(&self, index: usize) -> Option<&Item> {
        self.items.get(index.checked_sub(self.first)?)?.as_ref()
    }
    /// Whether the entry with an index is stale or lost.
    pub fn is_wrong(&self, index: usize) -> bool {
        self.wrong.iter().any(|wrong| *wrong as usize == index)
    }

    fn text(&self, names: &[String]) -> Bilingual {
        let one = |index: usize| {
            let item = text(std::slice::from_ref(self.get(index)?), names);
            Some(if self.is_wrong(index) { told!([item], "{item} (marked)", "{item}（已标出）") } else { item })
        };
        let earlier =
            Some(self.first).filter(|count| *count > 0).map(|count| told!("{count} earlier", "此前 {count} 项"));
        let all = earlier.into_iter().chain((self.first..self.end()).filter_map(one));
        let all = all.reduce(|all, one| told!([all, one], "{all}, {one}", "{all}，{one}"));
        all.map_or_else(|| told!("holds nothing", "没有数据"), |all| told!([all], "holds {all}", "持有 {all}"))
    }
}

impl Queue {
    /// A queue for at most `limit` requests.
    pub fn new(wanted: impl IntoIterator<Item = bool>, limit: usize) -> Queue {
        Queue { wanted: wanted.into_iter().collect(), limit }
    }
    /// How many of its requests nobody waits for.
    pub fn abandoned(&self) -> usize {
        self.wanted.iter().filter(|wanted| !**wanted).count()
    }

    fn text(&self) -> Bilingual {
        let (length, limit) = (self.wanted.len(), self.limit);
        match self.abandoned() {
            0 => told!("queue {length} of {limit}", "队列 {length}/{limit}"),
            count => told!("queue {length} of {limit}, {count} abandoned", "队列 {length}/{limit}，{count} 个已被放弃"),
        }
    }
}

impl From<Pipeline> for Body {
    fn from(pipeline: Pipeline) -> Body {
        Body::Pipeline(pipeline)
    }
}
