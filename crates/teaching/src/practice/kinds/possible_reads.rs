//! What can a read of a linearizable store return?

use super::history::{self, Action, Bar, Servers, bars_only, chain, judge};
use crate::practice::draw::Draw;
use crate::practice::{Answer, Choice, Explanation, Form, Kind, Picks, Pose, Problem, Scene, Size};
use netsplit_histories::verdict::{Level, Verdict};
use netsplit_sim::{NodeId, Span, Time};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "possible-reads",
    title: words("Possible reads", "可能读到什么"),
    rule: words(
        "In a linearizable store, each operation takes effect at one instant between its request and its answer. \
         Overlapping operations can do so in either order, but all reads must fit the same order.",
        "在线性一致的存储中，每个操作都在请求与响应之间的某个瞬间生效。重叠的操作谁先生效都可以，但所有读取必须符合同一个顺序。",
    ),
    lesson: "lesson/linearizability",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

/// What three appends can leave, once one has taken effect.
const TEXTS: &str = "a b c ab ac ba bc ca cb abc acb bac bca cab cba";
const MOST_CHOICES: usize = 6;

#[derive(Clone)]
struct Instance {
    bars: Vec<Bar>,
    /// The place of the read in question. It ends last, so that the figure can stop before its answer.
    asked: usize,
    candidates: Vec<String>,
}

impl Instance {
    /// The history in which the read returns this.
    fn with(&self, value: &str) -> Vec<Bar> {
        let mut bars = self.bars.clone();
        bars[self.asked].value = value.to_owned();
        bars
    }

    /// An order of the operations in which the read returns this.
    fn order(&self, value: &str) -> Option<Vec<usize>> {
        if let Verdict::Holds { order } = judge(Level::Linearizable, &self.with(value)) { order } else { None }
    }

    fn appends(&self) -> bool {
        self.bars.iter().any(|it| it.action == Action::Append)
    }
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let appends = draw.size == Size::Large && draw.aim(2) == 0;
    let (write, read) = ((if appends { Action::Append } else { Action::Write }, 'x'), (Action::Read, 'x'));
    let writes = if draw.size == Size::Small && draw.aim(5) > 2 { 2 } else { 3 };
    let mut programs = vec![vec![write; writes - 1], vec![write]];
    let other_reads = if appends { draw.index(2) } else { draw.by_size([0, 1, 2]) };
    programs.extend((other_reads > 0).then(|| vec![read; other_reads]));
    programs.push(vec![read]);
    let mut bars = history::timed(draw, &programs);
    let asked = bars.iter().position(|it| it.client + 1 == programs.len())?;
    if bars.iter().any(|it| it.end > bars[asked].end) {
        return None;
    }
    let mut candidates = Vec::from_iter(if appends { TEXTS } else { " 1 2 3" }.split(' ').map(str::to_owned));
    candidates.truncate(if appends { usize::MAX } else { writes + 1 });
    for place in (0..bars.len()).filter(|place| *place != asked) {
        if bars[place].action == Action::Read {
            bars[place].value = candidates[draw.index(candidates.len())].clone();
        }
    }
    let mut instance = Instance { bars, asked, candidates: Vec::new() };
    // Most histories with random answers are impossible whatever this read returns.
    let mut others = instance.bars.clone();
    others.remove(asked);
    if !matches!(judge(Level::Linearizable, &others), Verdict::Holds { .. }) {
        return None;
    }
    let possible = Vec::from_iter(candidates.iter().filter(|it| instance.order(it).is_some()).cloned());
    while candidates.len() > MOST_CHOICES {
        let place = draw.index(candidates.len());
        if !possible.contains(&candidates[place]) || draw.one_in(4) {
            candidates.remove(place);
        }
    }
    let count = candidates.iter().filter(|it| possible.contains(it)).count();
    // Sometimes only one value is possible, so that overlapping does not always mean that anything goes.
    let is_wanted =
        if draw.aim(5) == 0 { count == 1 } else { count > 1 && (count < candidates.len() || draw.one_in(4)) };
    let overlaps = instance.bars.windows(2).any(|pair| pair[0].end > pair[1].begin);
    instance.candidates = candidates;
    (is_wanted && overlaps).then_some(instance)
}

fn pose(instance: &Instance) -> Option<Problem> {
    let Instance { bars, asked, candidates } = instance;
    let orders = Vec::from_iter(candidates.iter().map(|value| instance.order(value)));
    let possible = Vec::from_iter((0..orders.len()).filter(|place| orders[*place].is_some()));
    let first = *possible.first()?;
    let mut play = history::play(&instance.with(&candidates[first]), Servers::One(orders[first].as_ref()?))?;
    let Bar { client, begin, end, .. } = bars[*asked];
    play.session.seek_time(Time::ZERO + Span::millis(end - 1));
    let mut figure = bars_only(&play, bars, &[]);
    figure.look = vec![NodeId(client as u16)];

    let (client, mut others) = (client + 1, bars.clone());
    others.remove(*asked);
    let others = history::in_words(&others);
    let writing = match instance.appends() {
        true => told!("An append adds its letter to the end of x.", "追加把一个字母加到 x 的末尾。"),
        false => told!("A write replaces its value.", "写入会替换它的值。"),
    };
    let label = |value: &String| match value.is_empty() {
        true => Choice::of(words("x is empty", "x 为空")),
        false => Choice::of(told!("[[x={value}]]", "[[x={value}]]")),
    };
    let instance = instance.clone();
    Some(Problem {
        given: told!(
            [writing],
            "The store is linearizable, and x is empty at first. {writing} Each operation lasts from its request to its answer. \
             c{client} still waits for the answer to its read, and no other request follows.",
            "这个存储是线性一致的，x 起初为空。{writing}每个操作从请求开始，到响应结束。c{client} 的读取还在等待响应，此后没有别的请求。"
        ),
        figure_in_words: told!(
            [others],
            "{others} c{client}'s read begins at {begin} ms.",
            "{others}c{client} 的读取在 {begin} ms 开始。"
        ),
        question: told!("Which of these can c{client}'s read return?", "c{client} 的读取可能返回其中哪些结果？"),
        form: Form::Choices(Picks::Set, candidates.iter().map(label).collect()),
        right: vec![Answer::Picks(possible.clone())],
        figure: figure.clone(),
        explain: Box::new(move |answer| {
            if let Some(extra) = answer.picks().iter().find(|it| !possible.contains(it)) {
                let (sentence, look) = impossible(&instance, instance.candidates.get(*extra)?)?;
                let look = look.iter().map(|place| NodeId(instance.bars[*place].client as u16)).collect();
                return Some(Explanation { sentence, scene: Scene { look, ..figure.clone() } });
            }
            let is_surprising =
                |place: &&usize| !history::fits_starting_order(&instance.with(&instance.candidates[**place]));
            let missed = possible.iter().find(|it| !answer.picks().contains(it));
            let shown = *missed.or(possible.iter().find(is_surprising)).unwrap_or(&first);
            let (bars, order) = (instance.with(&instance.candidates[shown]), orders[shown].as_ref()?);
            let all = chain(&bars, order);
            let sentence = told!(
                [all],
                "The operations can take effect in this order: {all}.",
                "这些操作可以按这个顺序生效：{all}。"
            );
            Some(Explanation { sentence, scene: history::in_order(&bars, order)? })
        }),
    })
}

/// Why the read cannot return a value, and the operations that show it.
fn impossible(instance: &Instance, value: &str) -> Option<(Bilingual, Vec<usize>)> {
    let bars = instance.with(value);
    let read = &bars[instance.asked];
    let (data, client) = (read.data(), read.client + 1);
    // The checker names the real-time orders that matter: the history holds once one operation is allowed to end later.
    let holds = |bars: &[Bar]| matches!(judge(Level::Linearizable, bars), Verdict::Holds { .. });
    let mut relaxed = bars.clone();
    let mut needed = Vec::new();
    for place in 0..bars.len() {
        // Every operation is its own client here, so that it may overlap any other.
        (relaxed[place].client, relaxed[place].end) = (place, read.end + 1 + place as u64);
        if holds(&relaxed) {
            relaxed[place].end = bars[place].end;
            needed.push(place);
        }
    }
    let mut orders = Vec::new();
    for place in needed.clone() {
        // Moves its end past one beginning after the other, up to the one that matters.
        for next in (0..bars.len()).filter(|next| bars[*next].begin > bars[place].end) {
            let end = std::mem::replace(&mut relaxed[place].end, bars[next].begin + 1 + place as u64);
            if holds(&relaxed) {
                relaxed[place].end = end;
                let later = if next == instance.asked {
                    told!("c{client}'s read", "c{client} 的读取")
                } else {
                    bars[next].name()
                };
                let earlier = bars[place].name();
                orders.push(told!(
                    [earlier, later],
                    "{earlier} ends before {later} begins",
                    "“{earlier}”结束后“{later}”才开始"
                ));
                break;
            }
        }
    }
    let orders = match orders.is_empty() {
        true => told!("all reads must agree on the order of the appends", "所有读取看到的追加顺序必须相同"),
        false => Bilingual::joined(&orders, words(", and ", "，而且")),
    };
    Some((
        told!(
            [data, orders],
            "No order lets the read find {data}: {orders}.",
            "没有哪个顺序能让它读到 {data}：{orders}。"
        ),
        needed,
    ))
}

#[cfg(test)]
mod tests {
    use super::Action::{Append, Read, Write};
    use super::history::by_definition::{bars, is_linearizable};
    use super::*;
    use crate::practice::tests::instances;

    #[test]
    fn a_value_is_possible_if_some_order_gives_it_and_the_starting_order_does_not_decide() {
        let all = instances(&KIND, instance, pose);
        let (mut misled, mut any) = (0, 0);
        for (it, problem) in &all {
            let those = |fits: fn(&[Bar]) -> bool| {
                Answer::Picks((0..it.candidates.len()).filter(|place| fits(&it.with(&it.candidates[*place]))).collect())
            };
            assert_eq!(problem.right, [those(is_linearizable)], "{:?}", it.bars);
            misled += usize::from(!problem.is_right(&those(history::fits_starting_order)));
            any += usize::from(problem.key().picks().len() == it.candidates.len());
        }
        assert!(misled * 2 > all.len() && misled < all.len() && any * 4 < all.len(), "{misled} {any}");
    }

    /// The candidates that the last operation can return.
    fn possible(bars: Vec<Bar>, candidates: &str) -> String {
        let candidates = Vec::from_iter(candidates.split(' ').map(str::to_owned));
        let problem = pose(&Instance { asked: bars.len() - 1, bars, candidates: candidates.clone() }).unwrap();
        Vec::from_iter(problem.key().picks().iter().map(|place| &*candidates[*place])).join(" ")
    }

    /// MIT 6.5840, 2024, exam I, questions 5 and 6.
    #[test]
    fn reads_of_appends_are_as_published() {
        let three = bars(&[
            (0, Append, 'x', "x", 10, 30),
            (1, Append, 'x', "y", 20, 50),
            (0, Append, 'x', "z", 40, 70),
            (2, Read, 'x', "", 60, 80),
        ]);
        assert_eq!(possible(three, "xzy yxz yzx xy xz yx zy"), "xzy yxz xy yx");
        let two = bars(&[
            (0, Append, 'x', "x", 10, 60),
            (1, Append, 'x', "y", 20, 70),
            (2, Read, 'x', "y", 30, 40),
            (3, Read, 'x', "", 50, 80),
        ]);
        assert_eq!(possible(two, "y x yx xy"), "y yx");
    }

    /// MIT 6.5840, 2025, exam I, question 3. Here the first value is written, too.
    #[test]
    fn either_of_two_overlapping_writes_can_stay() {
        let all = bars(&[
            (0, Write, 'x', "10", 10, 20),
            (0, Read, 'x', "10", 30, 50),
            (1, Read, 'x', "10", 40, 60),
            (0, Write, 'x', "11", 70, 90),
            (1, Write, 'x', "20", 80, 100),
            (2, Read, 'x', "", 110, 120),
        ]);
        assert_eq!(possible(all, "10 11 20 21 22"), "11 20");
    }
}
