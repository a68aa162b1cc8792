//! The broadcasts that a process must hold back.

use super::sketch::{Action, Sketch};
use crate::practice::draw::Draw;
use crate::practice::drawn::Drawn;
use crate::practice::wording::sentences;
use crate::practice::{Answer, Choice, Explanation, Form, Kind, Picks, Pose, Problem, Spot};
use netsplit_analysis::drawing::{DrawnEvent, EventEffect};
use netsplit_sim::NodeId;
use netsplit_sim::card::Item;
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "causal-delivery",
    title: words("Causal delivery", "因果交付"),
    rule: words(
        "With causal broadcast, a message waits until the receiver has delivered all that its sender had broadcast or delivered before it. It does not wait for concurrent messages.",
        "在因果广播中，一条消息要等接收方交付了发送方在它之前广播或交付的所有消息，才能交付。它不必等待并发的消息。",
    ),
    lesson: "causal-broadcast/overview",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

struct Instance {
    sketch: Sketch,
    /// The process that is asked about. It only listens.
    listener: NodeId,
    /// Whether some broadcast must wait for another sender's, and whether one must overtake a concurrent one and not wait.
    needs_wait: bool,
    needs_concurrent: bool,
}

/// A broadcast as the listener gets it.
struct Post<'a> {
    text: &'a str,
    send: &'a DrawnEvent,
    arrival: &'a DrawnEvent,
    /// The step at which it is delivered.
    delivered: u32,
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let (mut sketch, listener) = (Sketch::new(3), NodeId(1));
    let mut texts = Vec::from_iter("XYZW".chars().take(draw.by_size([2 + draw.aim(5) as usize / 3, 3, 4])));
    draw.shuffle(&mut texts);
    // The two senders hear each other in order, so they hold nothing back. Books differ on whether a held message is a cause.
    loop {
        let mut waiting = sketch.next_in_channels();
        waiting.retain(|index| sketch.messages[*index].to != listener);
        let (sender, pause) = (NodeId(2 * draw.index(2) as u16), u32::from(draw.one_in(3)));
        if !waiting.is_empty() && (texts.is_empty() || draw.one_in(2)) {
            sketch.add(sender, Action::Receive(waiting[draw.index(waiting.len())]), 0);
        } else if let Some(text) = texts.pop() {
            sketch.add(sender, Action::Broadcast(text), pause);
        } else {
            break;
        }
    }
    let mut late = Vec::from_iter((0..sketch.messages.len()).filter(|index| sketch.messages[*index].to == listener));
    draw.shuffle(&mut late);
    let sends = Vec::from_iter(late.iter().map(|index| sketch.messages[*index].from));
    for index in late {
        sketch.add(listener, Action::Receive(index), u32::from(draw.one_in(4)));
    }
    let (needs_wait, needs_concurrent) = match draw.aim(4) {
        0 => (false, true),
        1 => draw.by_size([(false, true), (false, true), (true, true)]),
        2 => draw.by_size([(true, false), (true, false), (true, true)]),
        _ => (true, false),
    };
    // Playing is slow, so first see whether some broadcast overtakes one that its sender has heard, or has not.
    let overtakes = |is_heard: bool| {
        sketch.messages.iter().any(|copy| {
            let mut before = sends.iter().take_while(|send| **send != copy.from);
            before.any(|send| {
                send.node == copy.to && send.step > copy.from.step && is_heard == (copy.arrives < Some(send.step))
            })
        })
    };
    let is_promising = (!needs_wait || overtakes(true)) && (!needs_concurrent || overtakes(false));
    (is_promising && sketch.is_legible()).then_some(Instance { sketch, listener, needs_wait, needs_concurrent })
}

fn pose(instance: &Instance) -> Option<Problem> {
    let (drawn, listener) = (instance.sketch.play("causal-broadcast")?, instance.listener);
    let all = posts(&drawn, listener)?;
    let waits_for_other = |post: &Post| awaited(&all, post).is_some_and(|it| it.send.at.node != post.send.at.node);
    if (instance.needs_wait && !all.iter().any(waits_for_other))
        || (instance.needs_concurrent && !all.iter().any(|post| overtaken(&all, post).is_some()))
    {
        return None;
    }
    let choice = |post: &Post| Choice { label: told!("{}", "{}", post.text), spot: Some(Spot::Event(post.arrival.at)) };
    let name = &drawn.drawing.lanes[listener.index()];
    Some(Problem {
        given: told!(
            "Three processes use causal broadcast. Each delivers its own messages at once, and the others as soon as causal order allows.",
            "三个进程使用因果广播。每个进程立即交付自己的消息；别人的消息，只要因果顺序允许就马上交付。"
        ),
        figure_in_words: drawn.in_words(false),
        question: told!(
            "Which messages must {name} hold back when they arrive?",
            "哪些消息到达时，{name} 必须先扣留？"
        ),
        figure: drawn.figure(),
        form: Form::Choices(Picks::Set, all.iter().map(choice).collect()),
        right: vec![Answer::Picks((0..all.len()).filter(|place| all[*place].is_held()).collect())],
        explain: Box::new(move |answer| explain(&drawn, listener, answer)),
    })
}

impl Post<'_> {
    fn is_held(&self) -> bool {
        self.delivered > self.arrival.at.step
    }
}

/// In the order in which they arrive.
fn posts(drawn: &Drawn, listener: NodeId) -> Option<Vec<Post<'_>>> {
    let arrivals = drawn.drawing.events.iter().filter(|event| event.at.node == listener);
    let mut all = Vec::new();
    for arrival in arrivals.clone() {
        let (arrow, send) = drawn.arrival(arrival)?;
        let text = arrow.value.as_ref()?.text.as_str();
        let is_it = |item: &Item| matches!(item, Item::Value(value) if value.text == text);
        let delivers =
            |event: &&DrawnEvent| matches!(&event.effect, Some(EventEffect::Delivers(it)) if it.iter().any(is_it));
        all.push(Post { text, send, arrival, delivered: arrivals.clone().find(delivers)?.at.step });
    }
    Some(all)
}

/// The broadcast whose arrival releases one that is held.
fn awaited<'a>(all: &'a [Post<'a>], post: &Post) -> Option<&'a Post<'a>> {
    all.iter().find(|other| post.is_held() && other.arrival.at.step == post.delivered)
}

/// A broadcast that was sent earlier, and for which this one does not wait.
fn overtaken<'a>(all: &'a [Post<'a>], post: &Post) -> Option<&'a Post<'a>> {
    all.iter()
        .find(|other| !post.is_held() && other.send.at.step < post.send.at.step && other.delivered > post.delivered)
}

/// A right answer gets the reason for each message that waits. A wrong one gets those for its first mistake of each sort.
fn explain(drawn: &Drawn, listener: NodeId, answer: &Answer) -> Option<Explanation> {
    let all = posts(drawn, listener)?;
    let mistake = |is_held: bool| {
        (0..all.len()).find(|place| all[*place].is_held() == is_held && answer.picks().contains(place) != is_held)
    };
    let mut explained = Vec::from_iter([true, false].into_iter().filter_map(mistake).map(|place| &all[place]));
    if explained.is_empty() {
        explained.extend(all.iter().filter(|post| post.is_held()));
    }
    if explained.is_empty() {
        explained.push(all.iter().find(|post| overtaken(&all, post).is_some()).or(all.first())?);
    }
    let (mut reasons, mut events) = (Vec::new(), Vec::new());
    for post in explained {
        reasons.push(sentence(drawn, &all, post));
        events.push(post.arrival.at);
        events.extend(awaited(&all, post).map(|cause| cause.arrival.at));
    }
    Some(Explanation { sentence: sentences(&reasons), scene: drawn.solution_at(events) })
}

fn sentence(drawn: &Drawn, all: &[Post], post: &Post) -> Bilingual {
    let (text, sender, listener) = (post.text, drawn.lane(post.send), drawn.lane(post.arrival));
    match (awaited(all, post), overtaken(all, post)) {
        (Some(Post { text: cause, send, .. }), _) if send.at.node == post.send.at.node => told!(
            "{sender} broadcast {cause} before {text}, so {listener} holds {text} back until {cause} arrives.",
            "{sender} 先广播 {cause}，后广播 {text}，所以 {listener} 扣留 {text}，直到 {cause} 到达。"
        ),
        (Some(Post { text: cause, .. }), _) => told!(
            "{sender} had delivered {cause} before it broadcast {text}, so {listener} holds {text} back until {cause} arrives.",
            "{sender} 在广播 {text} 之前已交付 {cause}，所以 {listener} 扣留 {text}，直到 {cause} 到达。"
        ),
        (_, Some(Post { text: other, .. })) => told!(
            "{other} was sent earlier, but {sender} had not received it when it broadcast {text}. The two are concurrent, so {text} does not wait.",
            "{other} 虽然发得更早，但 {sender} 广播 {text} 时还没有收到它。两者并发，所以 {text} 不必等待。"
        ),
        _ => told!(
            "When {text} arrives, {listener} lacks nothing that {sender} had broadcast or delivered before it. So {text} is delivered at once.",
            "{text} 到达时，{sender} 在它之前广播或交付的消息，{listener} 一条也不缺，所以立即交付 {text}。"
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::super::sketch::Message;
    use super::*;
    use crate::practice::tests;

    /// The arrivals that come before that of some broadcast for which they wait.
    fn held(instance: &Instance, waits_for: &dyn Fn(&Message, &Message) -> bool) -> Answer {
        let mut all = Vec::from_iter(instance.sketch.messages.iter().filter(|it| it.to == instance.listener));
        all.sort_by_key(|message| message.arrives);
        Answer::Picks((0..all.len()).filter(|it| all[it + 1..].iter().any(|late| waits_for(all[*it], late))).collect())
    }

    #[test]
    fn a_message_waits_for_its_causes_and_for_nothing_else() {
        let all = tests::instances(&KIND, instance, pose);
        let wins = |waits_for: fn(&Sketch, &Message, &Message) -> bool| {
            all.iter().filter(|(it, problem)| problem.is_right(&held(it, &|a, b| waits_for(&it.sketch, a, b)))).count()
        };
        assert_eq!(wins(|sketch, post, late| sketch.precedes(late.from, post.from)), all.len());
        let by_time = wins(|_, post, late| late.from.step < post.from.step);
        let by_sender = wins(|_, post, late| late.from.node == post.from.node && late.from < post.from);
        assert!(by_time * 2 < all.len() && by_sender * 2 < all.len(), "{by_time}, {by_sender} of {}", all.len());
    }

    #[test]
    fn the_reason_for_a_right_answer_names_a_missing_cause_of_each_message_that_waits() {
        for (Instance { sketch, listener, .. }, problem) in tests::instances(&KIND, instance, pose) {
            let mut arrivals = Vec::from_iter(sketch.messages.iter().filter(|it| it.to == listener));
            arrivals.sort_by_key(|message| message.arrives);
            let name = |place: usize| &problem.form.choices()[place].label.en;
            let why = problem.explain(problem.key()).unwrap().sentence.en;
            assert_eq!(why.matches(" back until ").count(), problem.key().picks().len(), "{why}");
            for &held in problem.key().picks() {
                let is_cause = |late: &usize| sketch.precedes(arrivals[*late].from, arrivals[held].from);
                let last = (held + 1..arrivals.len()).rfind(is_cause).unwrap();
                assert!(why.contains(&format!("holds {} back until {} arrives", name(held), name(last))), "{why}");
            }
        }
    }

    /// MIT 6.824, 2013, quiz I, questions 9 and 10.
    #[test]
    fn an_answer_and_a_later_broadcast_wait_only_for_the_first() {
        let [m1, m2, listener] = [0, 1, 2].map(NodeId);
        for order in ["XYZ", "XZY", "YXZ", "YZX", "ZXY", "ZYX"] {
            let mut sketch = Sketch::new(3);
            let x = sketch.add(m1, Action::Broadcast('X'), 0);
            sketch.add(m2, Action::Receive(0), 0);
            let y = sketch.add(m2, Action::Broadcast('Y'), 0);
            let z = sketch.add(m1, Action::Broadcast('Z'), 2);
            let copies = order.chars().map(|text| 1 + 2 * "XYZ".find(text).unwrap());
            for index in [2, 4].into_iter().chain(copies) {
                sketch.add(listener, Action::Receive(index), 0);
            }
            let drawing = sketch.play("causal-broadcast").unwrap().drawing;
            assert_eq!(
                [x, y, z].map(|at| drawing.event(at).unwrap().numbers.clone()),
                [[1, 0, 0], [1, 1, 0], [2, 0, 0]]
            );
            let problem = pose(&Instance { sketch, listener, needs_wait: false, needs_concurrent: false }).unwrap();
            assert_eq!(problem.key().picks().is_empty(), ["XYZ", "XZY"].contains(&order));
        }
    }
}
