//! Ricart-Agrawala: whom does a node defer, and in which order do the nodes enter?
//!
//! Textbooks differ on which events raise a clock, so the timestamps of the run are given.

use super::numbered_nodes::{any_of, first_mistake, id, listed, name, shuffled};
use crate::practice::draw::Draw;
use crate::practice::play::Play;
use crate::practice::wording::sentences;
use crate::practice::{Answer, Choice, Explanation, Form, Kind, Picks, Pose, Problem, Scene, Size};
use netsplit_protocols::picture::PictureKind;
use netsplit_run::Tree;
use netsplit_sim::{Intervention, Span};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "ricart-agrawala",
    title: words("Who enters next?", "谁先进入？"),
    rule: words(
        "In Ricart-Agrawala, a node defers a request while it is inside, or waits with an earlier request of its own. The lower \
         timestamp is earlier, and node numbers break ties. A node enters when all others have permitted it.",
        "在 Ricart-Agrawala 算法中，节点在临界区内，或自己有更早的请求在等待时，会推迟别人的请求。时间戳小的更早，相同时按节点编号。得到所有其他节点的许可后才能进入。",
    ),
    lesson: "mutual-exclusion/intro",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

const LATENCY: Span = Span::millis(10);

#[derive(Clone, Copy, Debug)]
enum Asked {
    /// Whom the node defers that has this turn, from 0, among those that are inside or wait.
    Deferred(usize),
    Order,
}

#[derive(Debug)]
struct Instance {
    count: usize,
    /// So many entries are over. Each has raised every node's clock by one, so this start is reachable.
    earlier: u64,
    holder: Option<usize>,
    /// In the order in which they ask, each with the earlier ones whose requests it has by then.
    askers: Vec<(usize, Vec<usize>)>,
    asked: Asked,
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let waiting = draw.by_size([2, 3, 4]);
    let count = waiting + 1 + draw.index(2);
    let nodes = shuffled(draw, count);
    let holder = (!draw.one_in(3)).then_some(nodes[waiting]);
    let heard = |nth| (nodes[nth], nodes[..nth].iter().copied().filter(|_| draw.one_in(3)).collect());
    let askers = (0..waiting).map(heard).collect();
    let inside = usize::from(holder.is_some());
    let asked = match draw.aim(8) {
        0 => Asked::Deferred(draw.index(inside + waiting)),
        1..=3 if draw.size > Size::Small => Asked::Order,
        // A node that only waits, and not the last.
        _ => Asked::Deferred(inside + draw.index(waiting - 1)),
    };
    Some(Instance { count, earlier: draw.within(0..=7), holder, askers, asked })
}

/// What a run has shown.
struct Queue {
    holder: Option<usize>,
    /// Those that ask, in the order in which they enter.
    order: Vec<usize>,
    /// By node.
    stamps: Vec<Option<u64>>,
}

/// The run in which the last node has just asked.
fn requests(it: &Instance) -> Option<Play> {
    let mut file = format!(
        "protocol = 'mutual-exclusion'\npace = '10ms'\nnodes.node = {}\nnetwork.latency = '{}ns'\ndisk.write = '0ms'\n[start]\n",
        it.count, LATENCY.0
    );
    file.extend((0..it.count).map(|node| format!("{}.highest = {}\n", name(node), it.earlier)));
    let mut play = Play::of(&file)?;
    let enter =
        |node| Intervention::Invoke(id(node).into(), Tree::Map([("enter".into(), Tree::Map([].into()))].into()));
    if let Some(holder) = it.holder {
        play.act(enter(holder))?;
        play.run_until(&|play| is_inside(play, holder))?;
    }
    for (node, heard) in &it.askers {
        for other in heard {
            play.deliver(id(*other), id(*node))?;
        }
        play.act(enter(*node))?;
        play.run_to(play.session.cursor().time + Span::millis(1));
    }
    Some(play)
}

fn is_inside(play: &Play, node: usize) -> bool {
    play.state(id(node), "/role").is_some_and(|role| role == "holder")
}

fn pose(it: &Instance) -> Option<Problem> {
    let mut play = requests(it)?;
    // The protocol's own picture lines up the waiting nodes, which is the answer.
    let mut figure = play.scene(PictureKind::Cards);
    (figure.show.rows, figure.show.messages) = (Some(vec!["stamp".into()]), Some(Vec::new()));
    let stamps = Vec::from_iter((0..it.count).map(|node| play.state(id(node), "/stamp")?.as_u64()));
    // The requests arrive, and then the permissions, which the picture counts. Nobody has left by then.
    play.run_to(play.session.cursor().time + LATENCY + LATENCY);
    let mut scene = play.scene(PictureKind::Ring);
    scene.show.messages = Some(Vec::new());
    let deferred = Vec::from_iter((0..it.count).map(|node| play.state(id(node), "/deferred")));
    play.run_to(play.session.cursor().time + Span::millis(250));
    let mut entries = play.session.history();
    entries.retain(|entry| Some(entry.node.index()) != it.holder);
    let mut order = Vec::new();
    while let Some(first) = (0..entries.len()).min_by_key(|nth| entries[*nth].answer.as_ref().map(|it| it.0)) {
        order.push(entries.remove(first).node.index());
    }
    let waiting = Vec::from_iter((0..it.count).filter(|node| order.contains(node)));
    let queue = Queue { holder: it.holder, order, stamps };

    let (subject, question, form, right) = match it.asked {
        Asked::Deferred(turn) => {
            let node = *it.holder.iter().chain(&queue.order).nth(turn)?;
            let right = (0..it.count)
                .filter(|other| deferred[node].as_ref().is_some_and(|all| all.get(name(*other)).is_some()));
            figure.look = vec![id(node)];
            let question = told!("Whose requests does {} defer?", "{} 会推迟哪些节点的请求？", name(node));
            (Some(node), question, any_of(play.names()), Vec::from_iter(right))
        }
        Asked::Order => {
            let choices = waiting.iter().map(|node| Choice::node(id(*node), play.names())).collect();
            let right = queue.order.iter().filter_map(|node| waiting.iter().position(|it| it == node));
            let question = told!("In which order do the waiting nodes enter?", "等待的节点按什么顺序进入？");
            (None, question, Form::Choices(Picks::Sequence, choices), right.collect())
        }
    };
    Some(Problem {
        given: given(it, &queue)?,
        figure_in_words: Bilingual::default(),
        question,
        figure,
        form,
        right: vec![Answer::Picks(right.clone())],
        explain: Box::new(move |answer| {
            let (sentence, look) = match subject {
                Some(node) => (why_defers(&queue, node, first_mistake(answer, &right), &right)?, node),
                None => why_enters(
                    &queue,
                    &Vec::from_iter(answer.picks().iter().filter_map(|it| waiting.get(*it).copied())),
                )?,
            };
            Some(Explanation { sentence, scene: Scene { look: vec![id(look)], ..scene.clone() } })
        }),
    })
}

fn given(it: &Instance, queue: &Queue) -> Option<Bilingual> {
    let inside = it.holder.map_or_else(|| told!("Nobody is", "没有节点"), |node| told!("{} is", "{} ", name(node)));
    let request = |(node, _): &(usize, _)| {
        Some(told!("{} asks with timestamp {}", "{} 以时间戳 {} 请求进入", name(*node), queue.stamps[*node]?))
    };
    let requests =
        Bilingual::joined(&it.askers.iter().map(request).collect::<Option<Vec<_>>>()?, words(", then ", "，然后 "));
    Some(told!(
        [inside, requests],
        "{} nodes use Ricart-Agrawala. {inside} in the critical section. {requests}. All requests arrive before anybody leaves. \
         In a tie, the lower node goes first.",
        "{} 个节点使用 Ricart-Agrawala 算法。{inside}在临界区内。{requests}。所有请求都到达之后，才有节点离开。时间戳相同时，编号小的优先。",
        it.count
    ))
}

/// Why one waiting node goes before another.
fn precedes(queue: &Queue, first: usize, second: usize) -> Option<Bilingual> {
    let (early, late, first, second) = (queue.stamps[first]?, queue.stamps[second]?, name(first), name(second));
    Some(if early == late {
        told!(
            "both have timestamp {early}, and {first} is the lower node",
            "两者的时间戳都是 {early}，而 {first} 的编号更小"
        )
    } else {
        told!(
            "{first}'s timestamp {early} is below {second}'s {late}",
            "{first} 的时间戳 {early} 小于 {second} 的 {late}"
        )
    })
}

fn why_defers(queue: &Queue, node: usize, mistake: Option<usize>, deferred: &[usize]) -> Option<Bilingual> {
    let (who, whom) = (name(node), mistake.map(name).unwrap_or_default());
    Some(match mistake {
        Some(other) if other == node => told!("{who} sends no request to itself.", "{who} 不会向自己发送请求。"),
        Some(other) if Some(other) == queue.holder => {
            told!(
                "{whom} is inside, so it has {who}'s permission already.",
                "{whom} 在临界区内，说明它已经得到了 {who} 的许可。"
            )
        }
        Some(other) if queue.stamps.get(other)?.is_none() => {
            told!("{whom} has not asked to enter.", "{whom} 没有请求进入。")
        }
        _ if Some(node) == queue.holder => {
            let all = listed(deferred);
            told!(
                [all],
                "{who} is inside, so it defers everybody who asks: {all}.",
                "{who} 在临界区内，所以推迟所有提出请求的节点：{all}。"
            )
        }
        Some(other) if deferred.contains(&other) => {
            let why = precedes(queue, node, other)?;
            told!(
                [why],
                "{who} is still waiting when {whom}'s request arrives, yet defers it: {why}.",
                "{whom} 的请求到达时 {who} 还在等待，但照样推迟它：{why}。"
            )
        }
        Some(other) => {
            let why = precedes(queue, other, node)?;
            told!([why], "{who} permits {whom} at once: {why}.", "{who} 立即许可 {whom}：{why}。")
        }
        None => {
            let turns = turns(queue);
            told!([turns], "{turns} {who} defers just those after itself.", "{turns}{who} 只推迟排在自己之后的请求。")
        }
    })
}

fn turns(queue: &Queue) -> Bilingual {
    let one = |node: &usize| format!("({}, {})", queue.stamps[*node].unwrap_or(0), name(*node));
    let all = Vec::from_iter(queue.order.iter().map(one)).join(" < ");
    told!("By timestamp and then by node, the requests are {all}.", "先比时间戳，再比节点编号：{all}。")
}

/// With the node to look at.
fn why_enters(queue: &Queue, said: &[usize]) -> Option<(Bilingual, usize)> {
    let Some(turn) = (0..queue.order.len()).find(|turn| said.get(*turn) != queue.order.get(*turn)) else {
        let each = told!("Each node defers those after itself.", "每个节点都推迟排在自己之后的请求。");
        return Some((sentences(&[turns(queue), each]), *queue.order.first()?));
    };
    let (next, who) = (queue.order[turn], name(queue.order[turn]));
    let Some(other) = said.get(turn) else {
        return Some((
            told!("{who} enters, too, once all before it have left.", "前面的节点都离开后，{who} 也会进入。"),
            next,
        ));
    };
    let (why, whom) = (precedes(queue, next, *other)?, name(*other));
    Some((
        told!([why], "{whom} must wait for {who}, which defers it: {why}.", "{whom} 被 {who} 推迟，必须等它：{why}。"),
        next,
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests::instances;

    fn key(problem: &Problem) -> String {
        problem.form.write(problem.key()).en
    }

    /// The answer if the waiting nodes have this order.
    fn answer(it: &Instance, order: &[usize]) -> String {
        let written = |nodes: &[usize], between| Vec::from_iter(nodes.iter().copied().map(name)).join(between);
        let Asked::Deferred(turn) = it.asked else { return written(order, " → ") };
        let mut later = Vec::from_iter(it.holder.iter().chain(order).copied().skip(turn + 1));
        later.sort_unstable();
        if later.is_empty() { "none".into() } else { written(&later, ", ") }
    }

    #[test]
    fn timestamps_and_then_numbers_decide_and_waiting_nodes_defer_too() {
        let all = instances(&KIND, instance, pose);
        let (mut only_holder, mut first_come) = (0, 0);
        for (it, problem) in &all {
            let mut stamps = vec![it.earlier + u64::from(it.holder.is_some()) + 1; it.count];
            for (node, heard) in &it.askers {
                stamps[*node] = heard.iter().map(|other| stamps[*other] + 1).fold(stamps[*node], u64::max);
                assert!(problem.given.en.contains(&format!("{} asks with timestamp {}", name(*node), stamps[*node])));
            }
            let mut order = Vec::from_iter(it.askers.iter().map(|(node, _)| *node));
            first_come += usize::from(key(problem) == answer(it, &order));
            order.sort_by_key(|node| (stamps[*node], *node));
            assert_eq!(key(problem), answer(it, &order), "{it:?}");
            only_holder +=
                usize::from(key(problem) == "none" || matches!(it.asked, Asked::Deferred(0)) && it.holder.is_some());
        }
        assert!(only_holder > 0 && only_holder * 4 < all.len(), "{only_holder}");
        assert!(first_come * 10 <= all.len() * 6, "{first_come}");
    }

    /// CS425, autumn 2009, midterm, questions 4a and 4b.
    #[test]
    fn the_exam_of_illinois_comes_out_as_published() {
        let key = |asked| {
            let askers = vec![(3, vec![]), (1, vec![3]), (2, vec![3, 1])];
            key(&pose(&Instance { count: 4, earlier: 0, holder: Some(0), askers, asked }).unwrap())
        };
        assert_eq!([0, 1, 2, 3].map(|turn| key(Asked::Deferred(turn))), ["n2, n3, n4", "n2, n3", "n3", "none"]);
        assert_eq!(key(Asked::Order), "n4 → n2 → n3");
    }
}
