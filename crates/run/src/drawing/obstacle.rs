//! Why a scenario is no drawing. It still plays as an ordinary run, so its author gets warnings and no error.

use super::{Annotations, MOST_EVENTS, MOST_LANES, MOST_STEPS, Position, STEP, begins_by_hand, drawn_node};
use crate::check::{Step, Unplayable};
use crate::model::Scenario;
use crate::problem::Problem;
use crate::tree::Tree;
use crate::{catalogue, faults, names};
use netsplit_protocols::Impossible;
use netsplit_protocols::picture::PictureKind;
use netsplit_protocols::{DRAWING_SETTINGS, Notation};
use netsplit_sim::{Bilingual, NodeId, Span, Topology, told};
use netsplit_text::words::quoted;
use std::collections::BTreeSet;

/// The number of misplaced names that get a warning of their own.
const MOST_NAMED: usize = 5;

/// What a drawing cannot show. A number is an index into the timeline.
#[derive(Clone, Copy)]
pub(super) enum Obstacle {
    Protocol,
    Settings,
    Workload,
    Topology,
    SlowDisk,
    TooManyLanes,
    NotByHand,
    TooManyEvents,
    Fault(usize),
    BetweenSteps(usize),
    SamePosition(usize, NodeId),
    /// It is a drawing, but opens on another picture.
    Picture,
}

/// The positions of a scenario's events, if it is a drawing.
pub(super) fn positions(scenario: &Scenario) -> Result<BTreeSet<Position>, Obstacle> {
    let ensure = |holds: bool, obstacle| if holds { Ok(()) } else { Err(obstacle) };
    ensure(Notation::of(&scenario.protocol).is_some(), Obstacle::Protocol)?;
    ensure(has_settings(scenario), Obstacle::Settings)?;
    ensure(scenario.workload.is_empty(), Obstacle::Workload)?;
    ensure(scenario.topology == Topology::Mesh, Obstacle::Topology)?;
    ensure(scenario.disk == Span::ZERO, Obstacle::SlowDisk)?;
    ensure(names::size(scenario) <= MOST_LANES, Obstacle::TooManyLanes)?;
    ensure(scenario.timeline.is_empty() || begins_by_hand(scenario), Obstacle::NotByHand)?;
    ensure(scenario.timeline.len() <= MOST_EVENTS + 1, Obstacle::TooManyEvents)?;
    let mut taken = BTreeSet::new();
    for (index, entry) in scenario.timeline.iter().enumerate().skip(1) {
        let node = drawn_node(&entry.what).ok_or(Obstacle::Fault(index))?;
        let position = Position::at(node, entry.when.at).ok_or(Obstacle::BetweenSteps(index))?;
        ensure(taken.insert(position), Obstacle::SamePosition(index, node))?;
    }
    Ok(taken)
}

fn has_settings(scenario: &Scenario) -> bool {
    DRAWING_SETTINGS.iter().all(|(key, value)| scenario.config.get(*key) == Some(&Tree::Bool(*value)))
}

/// What is not shown of a scenario that is meant as a drawing, and why. The scenario must be playable.
pub fn warnings(scenario: &Scenario) -> Vec<Unplayable> {
    let annotations = Annotations::of(scenario);
    let has_diagram = scenario.picture == Some(PictureKind::Diagram);
    let looks_drawn = has_diagram && has_settings(scenario) && begins_by_hand(scenario);
    if annotations == Annotations::default() && !looks_drawn {
        return Vec::new();
    }
    match positions(scenario) {
        Ok(taken) if has_diagram => misplaced_names(scenario, &annotations, &taken),
        Ok(_) => vec![Obstacle::Picture.warning(scenario)],
        Err(obstacle) => vec![obstacle.warning(scenario)],
    }
}

fn misplaced_names(scenario: &Scenario, annotations: &Annotations, taken: &BTreeSet<Position>) -> Vec<Unplayable> {
    let mut found = Vec::new();
    for (index, (at, name)) in annotations.names.iter().enumerate() {
        let (name, node, step) = (quoted(name), node_name(scenario, at.node), at.step);
        let text = if !taken.contains(at) {
            told!(
                "the name {name} is not shown, because {node} has no event at step {step} ({})",
                "名称 {name} 不会显示，因为 {node} 在第 {step} 步（{}）没有事件",
                at.time()
            )
        } else if annotations.names[index + 1..].iter().any(|(other, _)| other == at) {
            told!(
                "the name {name} is not shown, because the event of {node} at step {step} has a second name",
                "名称 {name} 不会显示，因为 {node} 在第 {step} 步的事件还有另一个名称"
            )
        } else {
            continue;
        };
        found.push(warning(vec!["drawing".into(), "names".into(), index.into()], text));
        if found.len() == MOST_NAMED {
            break;
        }
    }
    found
}

impl Obstacle {
    fn warning(self, scenario: &Scenario) -> Unplayable {
        let cause = self.cause(scenario);
        let text = told!([cause], "this run is not shown as a drawing: {cause}", "此运行不会显示为手绘图：{cause}");
        warning(self.place(), text)
    }

    fn place(self) -> Vec<Step> {
        let key = match self {
            Obstacle::Protocol => "protocol",
            Obstacle::Settings => "config",
            Obstacle::Workload => "workload",
            Obstacle::Topology => "network",
            Obstacle::SlowDisk => "disk",
            Obstacle::TooManyLanes => "nodes",
            Obstacle::NotByHand | Obstacle::TooManyEvents => "timeline",
            Obstacle::Picture => "picture",
            Obstacle::Fault(index) | Obstacle::BetweenSteps(index) | Obstacle::SamePosition(index, _) => {
                return vec!["timeline".into(), index.into()];
            }
        };
        vec![key.into()]
    }

    fn cause(self, scenario: &Scenario) -> Bilingual {
        match self {
            Obstacle::Protocol => told!("{} cannot be drawn", "{} 不支持手绘", scenario.protocol),
            Obstacle::Settings => {
                let settings = DRAWING_SETTINGS.map(|(key, value)| format!("{key} = {value}")).join(", ");
                told!("a drawing needs `config = {{ {settings} }}`", "手绘图需要 `config = {{ {settings} }}`")
            }
            Obstacle::Workload => told!(
                "a drawing has no `workload`. Write each request into the timeline",
                "手绘图不能有 `workload`。请把每个请求写入时间线"
            ),
            Obstacle::Topology => told!(
                "a drawing needs a link between any two nodes. Remove `topology`",
                "手绘图要求任意两个节点之间都有链路。请删除 `topology`"
            ),
            Obstacle::SlowDisk => {
                told!("in a drawing, writes take no time. Remove `disk`", "手绘图中的写入不耗时。请删除 `disk`")
            }
            Obstacle::TooManyLanes => told!(
                "it has {} nodes, and a drawing has room for {MOST_LANES}",
                "它有 {} 个节点，而手绘图最多容纳 {MOST_LANES} 个",
                names::size(scenario)
            ),
            Obstacle::NotByHand => {
                let entry = r#"{ at = "0ms", by-hand = true }"#;
                told!("its timeline must begin with `{entry}`", "它的时间线必须以 `{entry}` 开头")
            }
            Obstacle::TooManyEvents => told!(
                "it has {} events, and a drawing has room for {MOST_EVENTS}",
                "它有 {} 个事件，而手绘图最多容纳 {MOST_EVENTS} 个",
                scenario.timeline.len() - 1
            ),
            Obstacle::Fault(index) => told!(
                "the `{}` at {} cannot be drawn. A drawing has only `deliver`, `drop`, and `invoke` with a node's name",
                "{1} 处的 `{0}` 无法画出。手绘图只有 `deliver`、`drop` 和写明节点名的 `invoke`",
                faults::of(&scenario.timeline[index].what).key,
                scenario.timeline[index].when.at
            ),
            Obstacle::BetweenSteps(index) => told!(
                "{} is not the time of a step. Write a multiple of {STEP}, from {STEP} to {}",
                "{} 不是某一步的时间。请写 {STEP} 的倍数，范围是 {STEP} 到 {}",
                scenario.timeline[index].when.at,
                STEP.scale(MOST_STEPS.into(), 1)
            ),
            Obstacle::SamePosition(index, node) => told!(
                "{} has two events at {}. Move one to another step",
                "{} 在 {} 有两个事件。请把其中一个移到别的步",
                node_name(scenario, node),
                scenario.timeline[index].when.at
            ),
            Obstacle::Picture => told!("a drawing needs `picture = \"diagram\"`", "手绘图需要 `picture = \"diagram\"`"),
        }
    }
}

fn node_name(scenario: &Scenario, node: NodeId) -> String {
    let all = catalogue::about(&scenario.protocol).map(|about| names::names(about, scenario)).unwrap_or_default();
    all.into_iter().nth(node.index()).unwrap_or_default()
}

fn warning(place: Vec<Step>, text: Bilingual) -> Unplayable {
    let impossible = Impossible::told("drawing", text);
    Unplayable { place, ..Unplayable::new(Problem::Impossible(impossible)) }
}
