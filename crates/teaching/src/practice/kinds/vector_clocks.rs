//! The vector of each event of a diagram.

use super::sketch::Sketch;
use crate::practice::draw::Draw;
use crate::practice::{Kind, Pose, Problem};
use netsplit_text::words;

pub(super) const KIND: Kind = Kind {
    name: "vector-clocks",
    title: words("Vector clocks", "向量时钟"),
    rule: words(
        "A process adds 1 to its own entry at each event. On receiving, it first takes, entry by entry, the larger of its own vector and the message's.",
        "进程在每个事件把自己的分量加 1。接收消息时，先对自己的向量和消息携带的向量逐个分量取较大值。",
    ),
    lesson: "lesson/who-knew-what",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

struct Instance {
    sketch: Sketch,
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let (nodes, events) = draw.by_size([(2, 4), (3, 6), (3, 8)]);
    let sketch = Sketch::of_clocks(draw, nodes, events)?;
    // Among three, some process passes on what it has heard from the third.
    let is_passed_on = sketch.messages.iter().any(|first| {
        let mut onward = sketch.messages.iter().filter(|next| next.from.node == first.to && next.to != first.from.node);
        onward.any(|next| first.arrives < Some(next.from.step))
    });
    let has_enough = sketch.messages.len() >= draw.by_size([1, 2, 3]);
    (has_enough && (nodes == 2 || is_passed_on)).then_some(Instance { sketch })
}

fn pose(instance: &Instance) -> Option<Problem> {
    instance.sketch.play("vector-clock")?.ask_numbers()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::{Answer, tests};
    use netsplit_run::drawing::Position;

    /// For each field, the number of events of each process that `counts` for it.
    fn vectors(sketch: &Sketch, problem: &Problem, counts: &dyn Fn(Position, Position) -> bool) -> Answer {
        let mut all = Vec::new();
        for at in problem.form.fields().iter().map(|field| field.at.unwrap()) {
            let known = sketch.events.iter().filter(|(other, _)| *other == at || counts(*other, at));
            all.extend((0..sketch.nodes).map(|node| known.clone().filter(|(it, _)| it.node.0 == node).count() as i64));
        }
        Answer::Numbers(all)
    }

    #[test]
    fn a_vector_counts_the_causal_past_and_not_what_is_drawn_earlier() {
        let (all, mut by_position) = (tests::instances(&KIND, instance, pose), 0);
        for (Instance { sketch }, problem) in &all {
            assert_eq!(problem.form.fields().len(), sketch.events.len());
            assert_eq!(*problem.key(), vectors(sketch, problem, &|other, at| sketch.precedes(other, at)));
            assert!(!problem.is_right(&vectors(sketch, problem, &|other, at| other.node == at.node && other < at)));
            by_position += usize::from(problem.is_right(&vectors(sketch, problem, &|other, at| other.step < at.step)));
        }
        assert!(by_position * 3 < all.len());
    }
}
