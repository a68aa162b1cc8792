//! The events of a diagram that are concurrent with one of them.

use super::sketch::Sketch;
use crate::practice::draw::Draw;
use crate::practice::drawn::{Drawn, written};
use crate::practice::{Answer, Choice, Explanation, Form, Kind, Picks, Pose, Problem, Scene, Spot};
use netsplit_analysis::drawing::{DrawnEvent, DrawnOrder};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "concurrent-events",
    title: words("Concurrent events", "并发事件"),
    rule: words(
        "Two events are concurrent if neither happened before the other: no chain of steps within a process and of messages leads from one to the other. Real time does not decide it.",
        "如果两个事件谁都不先于对方发生，它们就是并发的：沿着进程内的先后和消息，从哪一个都到不了另一个。这不取决于真实时间。",
    ),
    lesson: "lesson/who-knew-what",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

struct Instance {
    sketch: Sketch,
    /// The search for an event that is worth asking about begins at this one.
    first: usize,
    /// Whether no event is to be concurrent with it.
    is_ordered: bool,
    /// Some event must be ordered with it by a chain of so many messages.
    chain: usize,
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let (nodes, events, messages) = draw.by_size([(2, 5, 1), (3, 7, 2), (3, 11, 4)]);
    let sketch = Sketch::of_clocks(draw, nodes, events).filter(|sketch| sketch.messages.len() >= messages)?;
    let is_ordered = draw.aim(6) == 0 && draw.by_size([true, true, false]);
    Some(Instance { sketch, first: draw.index(events), is_ordered, chain: draw.by_size([1, 1, 2]) })
}

fn pose(instance: &Instance) -> Option<Problem> {
    let drawn = instance.sketch.play("vector-clock")?;
    let count = drawn.drawing.events.len();
    let asked =
        (0..count).map(|nth| (instance.first + nth) % count).find(|it| is_worth_asking(instance, &drawn, *it))?;
    let (mut choices, mut key) = (Vec::new(), Vec::new());
    for (place, (other, order)) in compare(&drawn, asked).into_iter().enumerate() {
        choices.push(Choice { label: drawn.label(other), spot: Some(Spot::Event(other.at)) });
        key.extend(order.is_concurrent().then_some(place));
    }
    let name = &drawn.drawing.events[asked].name;
    Some(Problem {
        given: told!(
            "The processes share nothing but these messages. Each of their events has a letter.",
            "各进程之间只通过这些消息联系。每个事件都标有一个字母。"
        ),
        figure_in_words: drawn.in_words(true),
        question: told!("Which events are concurrent with {name}?", "哪些事件与 {name} 并发？"),
        figure: drawn.figure(),
        form: Form::Choices(Picks::Set, choices),
        right: vec![Answer::Picks(key)],
        explain: Box::new(move |answer| explain(&drawn, asked, answer)),
    })
}

/// Each other event, and how it is ordered with the one that is asked about.
fn compare(drawn: &Drawn, asked: usize) -> Vec<(&DrawnEvent, DrawnOrder<'_>)> {
    let (drawing, id) = (&drawn.drawing, drawn.drawing.events[asked].id);
    let others = drawing.events.iter().filter(|other| other.id != id);
    others.filter_map(|other| Some((other, drawing.order([id, other.id])?))).collect()
}

fn messages(order: &DrawnOrder<'_>) -> usize {
    order.chain.windows(2).filter(|pair| pair[0].node != pair[1].node).count()
}

/// Neither "those at the same time" nor "all of the other processes" is its answer.
fn is_worth_asking(instance: &Instance, drawn: &Drawn, asked: usize) -> bool {
    let (all, step) = (compare(drawn, asked), drawn.drawing.events[asked].at.step);
    let has_chain = all.iter().any(|(_, order)| messages(order) >= instance.chain);
    let mut concurrent = all.iter().filter(|(_, order)| order.is_concurrent());
    has_chain
        && if instance.is_ordered {
            concurrent.count() == 0
        } else {
            concurrent.any(|(other, _)| other.at.step != step)
        }
}

fn explain(drawn: &Drawn, asked: usize, answer: &Answer) -> Option<Explanation> {
    let (all, asked) = (compare(drawn, asked), &drawn.drawing.events[asked]);
    let wrong = (0..all.len()).find(|place| answer.picks().contains(place) != all[*place].1.is_concurrent());
    // A right answer gets its least obvious case: the farthest concurrent event, or else the longest chain.
    let surprise = |place: &usize| match &all[*place] {
        (other, order) if order.is_concurrent() => (other.at.step.abs_diff(asked.at.step), 0),
        (_, order) => (0, messages(order)),
    };
    let (other, order) = &all[wrong.or_else(|| (0..all.len()).max_by_key(surprise))?];
    let scene = Scene { compared: Some([asked.at, other.at]), ..drawn.solution() };
    Some(Explanation { sentence: sentence(drawn, order), scene })
}

fn sentence(drawn: &Drawn, order: &DrawnOrder<'_>) -> Bilingual {
    let [first, second] = order.events;
    let (a, b) = (&first.name, &second.name);
    if order.is_concurrent() {
        let (x, y) = (written(&first.numbers), written(&second.numbers));
        return told!(
            "No chain of messages leads from {a} to {b}, or from {b} to {a}. Each of their vectors, {x} and {y}, is larger in some entry.",
            "从 {a} 到 {b}、从 {b} 到 {a} 都没有消息链。它们的向量 {x} 和 {y} 各有一个分量比对方大。"
        );
    }
    if messages(order) == 0 {
        let node = drawn.lane(first);
        return told!(
            "{a} happened before {b}: both are events of {node}, and {a} comes first.",
            "{a} 先于 {b} 发生：两者都是 {node} 的事件，而 {a} 在前。"
        );
    }
    let chain = Vec::from_iter(order.chain.iter().filter_map(|at| Some(drawn.label(drawn.drawing.event(*at)?))));
    let chain = Bilingual::joined(&chain, words(" → ", " → "));
    told!([chain], "{a} happened before {b}, through the chain {chain}.", "{a} 先于 {b} 发生，因为有一条链 {chain}。")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests;
    use netsplit_run::drawing::Position;

    #[test]
    fn concurrent_is_neither_before_nor_after_and_not_at_the_same_time() {
        let (all, mut by_time) = (tests::instances(&KIND, instance, pose), 0);
        for (Instance { sketch, .. }, problem) in &all {
            let place = |at| problem.form.choices().iter().position(|choice| choice.spot == Some(Spot::Event(at)));
            let events = || sketch.events.iter().map(|(at, _)| *at);
            let asked = events().find(|at| place(*at).is_none()).unwrap();
            assert!(problem.question.en.ends_with(&format!(" {}?", sketch.name(asked).unwrap())));
            let wins = |picks: &dyn Fn(Position) -> bool| {
                problem.is_right(&Answer::Picks(events().filter(|at| picks(*at)).filter_map(place).collect()))
            };
            assert!(wins(&|at| !sketch.precedes(at, asked) && !sketch.precedes(asked, at)));
            assert!(!wins(&|at| at.node != asked.node));
            by_time += usize::from(wins(&|at| at.step == asked.step));
        }
        assert!(by_time > 0 && by_time * 5 < all.len());
    }
}
