//! What a Chandy-Lamport snapshot records of nodes and channels.

use super::sketch::{Action, Sketch};
use crate::practice::draw::Draw;
use crate::practice::drawn::Drawn;
use crate::practice::wording::sentences;
use crate::practice::{Answer, Counted, Explanation, Field, Form, Kind, Pose, Problem, Quantity};
use netsplit_analysis::drawing::{DrawnEvent, EventEffect};
use netsplit_run::drawing::Position;
use netsplit_sim::NodeId;
use netsplit_text::{Bilingual, told, words};
use std::ops::Range;

pub(super) const KIND: Kind = Kind {
    name: "snapshot",
    title: words("Chandy-Lamport snapshots", "Chandy-Lamport 快照"),
    rule: words(
        "A node records its state when it starts the snapshot or gets its first marker. On FIFO channels, a channel's state is what arrives on it after that, and before its marker.",
        "节点在发起快照或收到第一个标记时记录自己的状态。在 FIFO 信道上，信道的状态就是此后、该信道的标记之前从它到达的消息。",
    ),
    lesson: "lesson/a-consistent-snapshot",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

struct Instance {
    sketch: Sketch,
    /// Whether some channel must be recorded with money in it.
    has_money_in_transit: bool,
}

/// What a field asks for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Node(NodeId),
    Channel { from: NodeId, to: NodeId },
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let (nodes, transfers) = draw.by_size([(2, 1 + draw.aim(3).min(1) as usize), (2, 3), (3, 3)]);
    let mut sketch = Sketch::new(nodes);
    // They differ, so that words can tell them apart. No three are more than a node has.
    let mut amounts = [5, 10, 15, 20, 30, 40];
    draw.shuffle(&mut amounts);
    let (mut amounts, start) = (amounts[..transfers].to_vec(), draw.index(transfers + 1));
    let (mut recorded, mut markers) = (Vec::new(), Vec::new());
    while recorded.is_empty() || !amounts.is_empty() || !sketch.next_in_channels().is_empty() {
        let ([node, other], waiting) = (sketch.two_nodes(draw), sketch.next_in_channels());
        let (sent, pause) = (sketch.messages.len(), u32::from(draw.one_in(4)));
        let is_start = recorded.is_empty() && amounts.len() == start;
        if !waiting.is_empty() && (draw.one_in(3) || (amounts.is_empty() && !is_start)) {
            let index = waiting[draw.index(waiting.len())];
            let at = sketch.add(node, Action::Receive(index), pause);
            // The markers' arrivals must be drawn too. Playing checks that the protocol sends just these.
            if markers.contains(&index) && !recorded.contains(&at.node) {
                sketch.send_to_all(at);
                recorded.push(at.node);
            }
        } else if is_start {
            recorded.push(sketch.add(node, Action::Snapshot, pause).node);
        } else {
            sketch.add(node, Action::Transfer(other, amounts.pop()?), pause);
            continue;
        }
        markers.extend(sent..sketch.messages.len());
    }
    sketch.is_legible().then_some(Instance { sketch, has_money_in_transit: draw.aim(4) != 0 })
}

fn pose(instance: &Instance) -> Option<Problem> {
    let drawn = instance.sketch.play("chandy-lamport")?;
    let (lanes, nodes) = (&drawn.drawing.lanes, (0..instance.sketch.nodes).map(NodeId));
    let mut parts = Vec::from_iter(nodes.clone().map(Part::Node));
    // Only channels that carry money are asked for.
    for from in nodes.clone() {
        let is_used = |to: &NodeId| transfers(&drawn, from, *to).next().is_some();
        parts.extend(nodes.clone().filter(is_used).map(|to| Part::Channel { from, to }));
    }
    let (mut fields, mut key) = (Vec::new(), Vec::new());
    for part in &parts {
        let label = match part {
            Part::Node(node) => told!("{}", "{}", lanes[node.index()]),
            Part::Channel { from, to } => {
                told!("channel {} → {}", "信道 {} → {}", lanes[from.index()], lanes[to.index()])
            }
        };
        fields.push(Field::of(label, Quantity::Number(Counted::Money)));
        key.push(recorded(&drawn, *part)?);
    }
    if key[lanes.len()..].iter().any(|money| *money > 0) != instance.has_money_in_transit {
        return None;
    }
    let starter = drawn.lane(drawn.drawing.events.iter().find(|event| event.effect.is_some())?);
    let money = drawn.drawing.initial.first()?.first()?;
    Some(Problem {
        given: told!(
            "Each node begins with {money}, and sends money over FIFO channels. {starter} starts a Chandy-Lamport snapshot at S. For a channel, give the sum of its recorded transfers, or 0.",
            "每个节点起初有 {money}，通过 FIFO 信道互相转账。{starter} 在 S 处发起 Chandy-Lamport 快照。对于信道，请填写其中记录的转账总额，没有则填 0。"
        ),
        figure_in_words: drawn.in_words(false),
        question: told!("How much money does the snapshot record in each place?", "快照在各处记录了多少钱？"),
        figure: drawn.figure(),
        form: Form::Fields(fields),
        right: vec![Answer::Numbers(key.clone())],
        explain: Box::new(move |answer| {
            let wrong = key.iter().zip(answer.numbers()).position(|(right, typed)| right != typed);
            let place = wrong.or((drawn.drawing.lanes.len()..key.len()).max_by_key(|place| key[*place]))?;
            let scene = drawn.solution_at(events(&drawn, parts[place])?);
            Some(Explanation { sentence: sentence(&drawn, parts[place], key[place])?, scene })
        }),
    })
}

/// The money that the protocol has recorded.
fn recorded(drawn: &Drawn, part: Part) -> Option<i64> {
    let (node, pointer) = match part {
        Part::Node(node) => (node, "/money".to_owned()),
        Part::Channel { from, to } => (to, format!("/channels/{}", drawn.drawing.lanes[from.index()])),
    };
    drawn.play.state(node, "/recordings")?.as_object()?.values().next()?.pointer(&pointer)?.as_i64()
}

/// The arrivals of money on a channel, each with its amount.
fn transfers(drawn: &Drawn, from: NodeId, to: NodeId) -> impl Iterator<Item = (u32, &String)> {
    let arrows = drawn.drawing.arrows.iter().filter(move |arrow| arrow.from.node == from && arrow.to.node == to);
    arrows.filter_map(|arrow| Some((arrow.to.step, &arrow.value.as_ref()?.text)))
}

fn recording(drawn: &Drawn, node: NodeId) -> Option<&DrawnEvent> {
    drawn.drawing.events.iter().find(|event| event.at.node == node && event.effect == Some(EventEffect::Records))
}

/// The events that decide what is recorded: the recording, and on a channel what arrives until its marker does.
fn events(drawn: &Drawn, part: Part) -> Option<Vec<Position>> {
    let (from, to) = match part {
        Part::Node(node) => return Some(vec![recording(drawn, node)?.at]),
        Part::Channel { from, to } => (from, to),
    };
    let records = recording(drawn, to)?.at;
    let marker = drawn.drawing.arrows.iter().find(|it| it.is_marker && it.from.node == from && it.to.node == to)?.to;
    let arrivals = transfers(drawn, from, to).map(|(step, _)| Position { step, node: to });
    Some(arrivals.filter(|at| (records.step..marker.step).contains(&at.step)).chain([records, marker]).collect())
}

fn sentence(drawn: &Drawn, part: Part, money: i64) -> Option<Bilingual> {
    match part {
        Part::Node(node) => node_sentence(drawn, recording(drawn, node)?, money),
        Part::Channel { from, to } => channel_sentence(drawn, from, recording(drawn, to)?),
    }
}

fn node_sentence(drawn: &Drawn, records: &DrawnEvent, money: i64) -> Option<Bilingual> {
    let (node, at) = (drawn.lane(records), records.at);
    let mut sum = drawn.drawing.initial[at.node.index()].first()?.to_string();
    let mut total = String::new();
    for event in drawn.drawing.events.iter().filter(|event| event.at.node == at.node && event.at < at) {
        let arrow = drawn.drawing.message(event.at)?;
        sum += &format!(" {} {}", if arrow.to == event.at { '+' } else { '−' }, arrow.value.as_ref()?.text);
        total = format!(" = {money}");
    }
    Some(match drawn.arrival(records).map(|(_, send)| drawn.lane(send)) {
        Some(from) => told!(
            "{node} records when its first marker arrives, from {from}. It has {sum}{total} then.",
            "{node} 在第一个标记（来自 {from}）到达时记录，此时它有 {sum}{total}。"
        ),
        None => told!(
            "{node} records at S, when it starts the snapshot. It has {sum}{total} then.",
            "{node} 在 S 处发起快照时记录，此时它有 {sum}{total}。"
        ),
    })
}

fn channel_sentence(drawn: &Drawn, sender: NodeId, records: &DrawnEvent) -> Option<Bilingual> {
    let (from, to, at) = (&drawn.drawing.lanes[sender.index()], drawn.lane(records), records.at);
    let marker =
        drawn.drawing.arrows.iter().find(|it| it.is_marker && it.from.node == sender && it.to.node == at.node)?;
    let during = |steps: Range<u32>| {
        let arriving = transfers(drawn, sender, at.node).filter(|(step, _)| steps.contains(step));
        Some(Vec::from_iter(arriving.map(|(_, amount)| amount.as_str())).join(" + ")).filter(|sum| !sum.is_empty())
    };
    if let Some(sum) = during(at.step..marker.to.step) {
        return Some(told!(
            "{to} records what arrives from {from} after its own recording and before {from}'s marker: that is {sum}.",
            "{to} 记录状态后、收到 {from} 的标记前，从 {from} 收到的钱计入信道，即 {sum}。"
        ));
    }
    let early = during(0..at.step).map(|sum| {
        told!(
            "The {sum} from {from} arrives before {to} records, so it is in {to}'s state and not in the channel.",
            "来自 {from} 的 {sum} 在 {to} 记录之前到达，所以算在 {to} 的状态里，不在信道里。"
        )
    });
    let late = during(marker.to.step..u32::MAX).map(|sum| {
        told!(
            "The {sum} reaches {to} behind {from}'s marker, so it is still in {from}'s recorded state.",
            "{sum} 在 {from} 的标记之后才到达 {to}，所以仍算在 {from} 记录的状态里。"
        )
    });
    Some(sentences(&Vec::from_iter(early.into_iter().chain(late))))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests;
    use std::collections::BTreeMap;

    /// The step at which each node records, and the sender of its first marker.
    fn cut(sketch: &Sketch) -> BTreeMap<NodeId, (u32, Option<NodeId>)> {
        let mut cut = BTreeMap::new();
        for (at, action) in &sketch.events {
            let sender = if let Action::Receive(index) = action { Some(sketch.messages[*index].from) } else { None };
            let is_marker = sender.is_some_and(|it| cut.get(&it.node).is_some_and(|(step, _)| *step == it.step));
            if is_marker || *action == Action::Snapshot {
                cut.entry(at.node).or_insert((at.step, sender.map(|it| it.node)));
            }
        }
        cut
    }

    #[test]
    fn the_snapshot_is_the_state_at_the_cut_and_its_channels_are_mostly_not_empty() {
        let (all, mut empty) = (tests::instances(&KIND, instance, pose), 0);
        for (Instance { sketch, .. }, problem) in &all {
            let cut = cut(sketch);
            let (mut nodes, mut channels) = (vec![100; cut.len()], BTreeMap::new());
            for (at, action) in &sketch.events {
                let Action::Transfer(to, amount) = *action else { continue };
                let arrives = sketch.messages.iter().find(|message| message.from == *at).unwrap().arrives.unwrap();
                let [sent, received] =
                    [at.step < cut[&at.node].0, arrives < cut[&to].0].map(|it| i64::from(it) * amount as i64);
                nodes[at.node.index()] -= sent;
                nodes[to.index()] += received;
                *channels.entry((at.node, to)).or_insert(0) += sent - received;
            }
            empty += usize::from(channels.values().all(|money| *money == 0));
            assert_eq!(problem.key().numbers(), Vec::from_iter(nodes.into_iter().chain(channels.into_values())));
        }
        assert!(empty > 0 && empty * 5 < all.len() * 2);
    }

    /// Illinois CS425, fall 2009, midterm, question 1c.
    #[test]
    fn each_channel_that_brings_a_first_marker_is_empty() {
        for (Instance { sketch, .. }, _) in tests::instances(&KIND, instance, pose).iter().step_by(5) {
            let drawn = sketch.play("chandy-lamport").unwrap();
            let first = cut(sketch).into_iter().filter_map(|(to, (_, from))| Some(Part::Channel { from: from?, to }));
            let states = Vec::from_iter(first.map(|channel| recorded(&drawn, channel)));
            assert_eq!(states, vec![Some(0); usize::from(sketch.nodes) - 1]);
        }
    }
}
