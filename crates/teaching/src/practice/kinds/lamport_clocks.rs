//! The Lamport time of each event of a diagram.

use super::sketch::Sketch;
use crate::practice::draw::Draw;
use crate::practice::{Kind, Pose, Problem};
use netsplit_text::words;

pub(super) const KIND: Kind = Kind {
    name: "lamport-clocks",
    title: words("Lamport clocks", "Lamport 时钟"),
    rule: words(
        "A process adds 1 to its Lamport clock at each event. On receiving, it first takes the larger of its own clock and the message's.",
        "进程在每个事件把自己的 Lamport 时钟加 1。接收消息时，先取自己的时钟与消息携带的时钟中的较大值。",
    ),
    lesson: "lesson/lamport-clocks",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

struct Instance {
    sketch: Sketch,
    /// Whether some message must move its receiver's clock forward, and whether some message must carry an older clock.
    needs_jump: bool,
    needs_old_message: bool,
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let (nodes, events) = draw.by_size([(2, 4), (3, 6), (3, 8)]);
    let is_old = draw.aim(4) == 0;
    let (needs_jump, needs_old_message) = draw.by_size([(!is_old, is_old), (true, false), (true, draw.aim(2) == 0)]);
    let sketch = Sketch::of_clocks(draw, nodes, events)?;
    (sketch.messages.len() >= draw.by_size([1, 2, 3])).then_some(Instance { sketch, needs_jump, needs_old_message })
}

fn pose(instance: &Instance) -> Option<Problem> {
    let drawn = instance.sketch.play("lamport-clock")?;
    let (mut has_jump, mut has_old_message) = (false, false);
    for event in &drawn.drawing.events {
        let Some((_, send)) = drawn.arrival(event) else { continue };
        has_jump |= send.numbers[..] > *drawn.before(event);
        has_old_message |= send.numbers[..] < *drawn.before(event);
    }
    if (instance.needs_jump && !has_jump) || (instance.needs_old_message && !has_old_message) {
        return None;
    }
    drawn.ask_numbers()
}

#[cfg(test)]
mod tests {
    use super::super::sketch::Action;
    use super::*;
    use crate::practice::{Answer, tests};
    use std::collections::BTreeMap;

    /// The clocks in the order of the steps, if a receiver combines its own clock and the message's in this way.
    fn clocks(sketch: &Sketch, combine: fn(i64, i64) -> i64) -> Answer {
        let (mut own, mut all) = ([0; 3], BTreeMap::new());
        for (at, action) in &sketch.events {
            let clock = &mut own[at.node.index()];
            if let Action::Receive(index) = action {
                *clock = combine(*clock, all[&sketch.messages[*index].from]);
            }
            *clock += 1;
            all.insert(*at, *clock);
        }
        Answer::Numbers(all.into_values().collect())
    }

    #[test]
    fn clocks_follow_lamports_rules_and_neither_clock_alone_is_enough() {
        let all = tests::instances(&KIND, instance, pose);
        let wins = |combine| all.iter().filter(|(it, problem)| problem.is_right(&clocks(&it.sketch, combine))).count();
        assert_eq!(wins(i64::max), all.len());
        assert!(wins(|own, _| own) * 5 < all.len());
        assert!(wins(|_, carried| carried) * 10 <= all.len() * 6);
    }

    #[test]
    fn ignoring_the_message_is_named() {
        let mut sketch = Sketch::new(2);
        let [n1, n2] = [0, 1].map(netsplit_sim::NodeId);
        for action in [Action::Local, Action::Send(n2), Action::Receive(0)] {
            sketch.add(n1, action, 0);
        }
        let problem = pose(&Instance { sketch, needs_jump: true, needs_old_message: false }).unwrap();
        assert_eq!(
            problem.explain(&Answer::Numbers(vec![1, 2, 1])).unwrap().sentence.en,
            "The message's clock counts, too. At C, n2 takes the larger of its 0 and the message's 2, and adds 1 to get 3."
        );
    }
}
