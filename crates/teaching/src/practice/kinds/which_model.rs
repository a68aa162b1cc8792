//! Which is the strongest consistency model that a history satisfies?

use super::history::{self, Action, BUDGET, Bar, Servers, bars_only, chain, judge};
use crate::practice::draw::Draw;
use crate::practice::{Answer, Choice, Explanation, Form, Kind, Picks, Pose, Problem, Size};
use netsplit_histories::causal::judge_convergence;
use netsplit_histories::kv::Key;
use netsplit_histories::sequential;
use netsplit_histories::verdict::{Because, Contradiction, Level, Refutation, Verdict};
use netsplit_text::{Bilingual, Words, told, words};

pub(super) const KIND: Kind = Kind {
    name: "which-model",
    title: words("Which consistency model?", "哪种一致性模型？"),
    rule: words(
        "Sequential consistency needs one order of all operations that keeps each client's order and lets each read return the latest write. \
         Linearizability needs it to keep real time, too. Causal consistency asks only that each client sees a write after those that it depends on.",
        "顺序一致性要求所有操作有一个统一的顺序，既保持各客户端自身的顺序，又让每次读取返回最近的写入。线性一致性还要求它符合真实时间。\
         因果一致性只要求每个客户端先看到一次写入所依赖的写入，再看到它。",
    ),
    lesson: "theory/models",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

/// The strongest first. The choices are these, and then none of them.
const MODELS: [(Level, Words); 3] = [
    (Level::Linearizable, words("Linearizable", "线性一致")),
    (Level::Sequential, words("Sequentially consistent", "顺序一致")),
    (Level::Causal, words("Causally consistent", "因果一致")),
];

/// What the clients do, with a capital for a write of that key. Few random programs can tell the models apart, and these can.
const SMALL: &[&str] = &["Xy Yx", "XX xx", "XY yx", "Xx Xx", "Xy Yx", "Xx xX"];
const MEDIUM: &[&str] = &["X xY yx", "X xX xx", "Xy Y yx", "XXy Yx", "XY yx x", "XYx Xy"];
const LARGE: &[&str] = &["X Y xy yx", "Xy xY yx", "XXy Yxx", "XY yX xx", "Xy Yx xy", "XYx yXy"];

struct Instance {
    bars: Vec<Bar>,
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let shapes = draw.by_size([SMALL, MEDIUM, LARGE]);
    let keys = if draw.one_in(2) { ['x', 'y'] } else { ['y', 'x'] };
    let step = |letter: char| {
        let action = if letter.is_ascii_uppercase() { Action::Write } else { Action::Read };
        (action, keys[usize::from(letter.eq_ignore_ascii_case(&'y'))])
    };
    let shape = shapes[draw.index(shapes.len())];
    let mut programs = Vec::from_iter(shape.split(' ').map(|program| Vec::from_iter(program.chars().map(step))));
    draw.shuffle(&mut programs);
    let mut bars = history::timed(draw, &programs);
    for place in 0..bars.len() {
        let read = &bars[place];
        if read.action == Action::Read {
            // A server keeps what it has, or has just got the copy of another write.
            let seen = Vec::from_iter(bars[..place].iter().filter(|it| it.client == read.client && it.key == read.key));
            let mut values = vec![seen.last().map_or("", |it| &it.value)];
            let writes =
                bars.iter().filter(|it| it.action == Action::Write && it.key == read.key && it.begin < read.end);
            values.extend(writes.map(|it| &*it.value).filter(|value| seen.iter().all(|it| it.value != *value)));
            bars[place].value = values[draw.index(values.len())].to_owned();
        }
    }
    let aim = draw.aim(4) as usize;
    let holds = |model: usize| MODELS.get(model).is_none_or(|it| matches!(judge(it.0, &bars), Verdict::Holds { .. }));
    let is_wanted = match aim {
        0 => holds(0) && (!history::fits_starting_order(&bars) || draw.size == Size::Small && draw.one_in(8)),
        _ => !holds(aim - 1) && holds(aim),
    };
    is_wanted.then_some(Instance { bars })
}

fn pose(Instance { bars }: &Instance) -> Option<Problem> {
    let mut verdicts = MODELS.map(|(level, _)| judge(level, bars));
    // The search for an order ends without a cycle to show.
    if let Some(why) = sequential::refute(&Key::default(), &history::operations(bars), BUDGET) {
        verdicts[1] = Verdict::Fails(why);
    }
    let strongest = verdicts.iter().take_while(|it| matches!(it, Verdict::Fails(_))).count();
    // Some books let clients disagree for ever on the order of concurrent writes, and some do not.
    let converges = matches!(judge_convergence(&history::operations(bars), BUDGET), Verdict::Holds { .. });
    if converges != matches!(verdicts[2], Verdict::Holds { .. }) {
        return None;
    }
    let play = history::play(bars, Servers::Each)?;
    let mut choices = Vec::from_iter(MODELS.iter().map(|(_, name)| Choice::of(*name)));
    choices.push(Choice::of(words("None of these", "都不满足")));
    let bars = bars.clone();
    Some(Problem {
        given: told!(
            "Clients read and write a replicated store, and communicate in no other way. At first no key has a value. \
             Each operation lasts from its request to its answer.",
            "几个客户端读写一个多副本存储，此外互不通信。起初所有键都没有值。每个操作从请求开始，到响应结束。"
        ),
        figure_in_words: history::in_words(&bars),
        question: told!(
            "Which is the strongest model that this history satisfies?",
            "这段历史满足的最强模型是哪一个？"
        ),
        figure: bars_only(&play, &bars, &[]),
        form: Form::Choices(Picks::One, choices),
        right: vec![Answer::Picks(vec![strongest])],
        explain: Box::new(move |answer| {
            // A pick that is too strong has its refutation, and one that is too weak meets the order that it overlooks.
            let model = (*answer.picks().first()?).min(strongest).min(MODELS.len() - 1);
            let (sentence, look) = match (&verdicts[model], &verdicts[1]) {
                (Verdict::Fails(why), _) => (refuted(&bars, MODELS[model].0, why)?, why.culprits()),
                (Verdict::Holds { order: Some(order) }, _) if model == 0 => {
                    let all = chain(&bars, order);
                    let sentence = told!(
                        [all],
                        "One server gives these answers if the requests reach it in this order: {all}.",
                        "只要请求按这个顺序到达，一台服务器就会给出这些响应：{all}。"
                    );
                    let scene = history::in_order(&bars, order)?;
                    return Some(Explanation { sentence, scene });
                }
                (_, Verdict::Holds { order }) => {
                    let all = chain(&bars, order.as_ref()?);
                    let sentence = told!(
                        [all],
                        "This order ignores real time, but keeps each client's order and explains every read: {all}.",
                        "这个顺序不符合真实时间，但保持了各客户端的顺序，也解释了每次读取：{all}。"
                    );
                    (sentence, Vec::new())
                }
                (_, Verdict::Fails(why)) => {
                    let (reading, writing) = why.culprits().into_iter().find_map(|read| missed(&bars, read))?;
                    let (read, write) = (bars[reading].name(), bars[writing].name());
                    let sentence = told!(
                        [read, write],
                        "Each client has its own order that puts causes first, and that is enough. So {read} may miss {write}.",
                        "每个客户端各有一个先因后果的顺序，这就够了。所以即使有 {write}，也允许 {read}。"
                    );
                    (sentence, vec![reading, writing])
                }
                (_, Verdict::Unknown(_)) => return None,
            };
            Some(Explanation { sentence, scene: bars_only(&play, &bars, &look) })
        }),
    })
}

/// A read that does not return the last write of its key, and that write.
fn missed(bars: &[Bar], read: usize) -> Option<(usize, usize)> {
    let write = bars.iter().rposition(|it| it.action == Action::Write && it.key == bars[read].key)?;
    (bars[read].action == Action::Read && bars[read].value != bars[write].value).then_some((read, write))
}

/// Why a history does not satisfy a model.
fn refuted(bars: &[Bar], level: Level, why: &Refutation) -> Option<Bilingual> {
    if let Some(Contradiction::Stale { read, newer, .. }) = why.contradiction {
        let (read, newer) = (bars[read].name(), bars[newer].name());
        return Some(told!(
            [read, newer],
            "{read} is stale: it begins after {newer} has ended.",
            "{read}，这是过期读：在它开始之前，{newer} 的操作已经结束。"
        ));
    }
    // A cycle through two writes would hide the reads that order them.
    if why.cycle.is_empty() || why.cycle.iter().any(|edge| edge.because == Because::WrittenAfter) {
        let all =
            Bilingual::joined(&Vec::from_iter(why.minimal.iter().map(|place| bars[*place].name())), words(", ", "、"));
        let kept = match level {
            Level::Linearizable => told!("real time", "真实时间的先后"),
            Level::Sequential => told!("each client's order", "各客户端自己的顺序"),
            _ => told!("causes first", "先因后果"),
        };
        return Some(told!(
            [all, kept],
            "No order of these keeps {kept} and lets each read return the latest write: {all}.",
            "这些操作无论怎样排列，都不能既保持{kept}，又让每次读取返回最近的写入：{all}。"
        ));
    }
    let mut places = Vec::from_iter(why.cycle.iter().map(|edge| edge.from));
    places.push(*places.first()?);
    let cycle = chain(bars, &places);
    Some(match level {
        Level::Causal => told!(
            [cycle],
            "Causes come first, and a read comes before any write that it misses. That makes a cycle: {cycle}.",
            "因必须先于果，读取又必须排在它没读到的写入之前。这就构成了环：{cycle}。"
        ),
        _ => told!(
            [cycle],
            "No one order explains all reads, as each of these would have to precede the next: {cycle}.",
            "没有一个顺序能解释所有读取，因为下面每个操作都必须排在下一个之前：{cycle}。"
        ),
    })
}

#[cfg(test)]
mod tests {
    use super::Action::{Read, Write};
    use super::history::by_definition::{bars, has_order, is_linearizable};
    use super::*;
    use crate::practice::tests::instances;

    fn in_session(first: &Bar, second: &Bar) -> bool {
        first.client == second.client && first.end < second.begin
    }

    fn causes(all: &[Bar], first: &Bar, second: &Bar) -> bool {
        let is_read = |it: &Bar| first.action == Write && it.action == Read && it.value == first.value;
        all.iter().any(|it| (in_session(first, it) || is_read(it)) && (it == second || causes(all, it, second)))
    }

    /// The weakest usual definition: no read returns what one of its causes has overwritten.
    fn is_weakly_causal(all: &[Bar]) -> bool {
        let writes = || all.iter().filter(|it| it.action == Write);
        all.iter().filter(|it| it.action == Read).all(|read| {
            let source = writes().find(|it| it.value == read.value);
            !writes()
                .any(|it| it.key == read.key && causes(all, it, read) && source.is_none_or(|old| causes(all, old, it)))
        })
    }

    /// Ahamad's: each client can order all writes and its own reads.
    fn is_causal_memory(all: &[Bar]) -> bool {
        let view = |client| Vec::from_iter(all.iter().filter(|it| it.action == Write || it.client == client).cloned());
        (0..4).all(|client| has_order(&view(client), &|first, second| causes(all, first, second)))
    }

    fn strongest(all: &[Bar]) -> usize {
        [is_linearizable(all), has_order(all, &in_session), is_causal_memory(all)].iter().take_while(|it| !**it).count()
    }

    #[test]
    fn the_answer_is_that_of_the_definitions_and_neither_single_keys_nor_the_starting_order_give_it() {
        let all = instances(&KIND, instance, pose);
        let mut misled = 0;
        for (Instance { bars }, problem) in &all {
            assert_eq!(problem.right, [Answer::Picks(vec![strongest(bars)])], "{bars:?}");
            assert_eq!(is_weakly_causal(bars), is_causal_memory(bars), "{bars:?}");
            assert!((0..4).all(|pick| problem.explain(&Answer::Picks(vec![pick])).is_some()), "{bars:?}");
            let of_key = |key| strongest(&Vec::from_iter(bars.iter().filter(|it| it.key == key).cloned()));
            let guess = of_key('x').max(of_key('y')).max(usize::from(!history::fits_starting_order(bars)));
            misled += usize::from(guess != strongest(bars));
        }
        assert!(misled * 2 > all.len(), "{misled} of {}", all.len());
    }

    /// Duke CPS212, fall 2010, consistency question 1.
    #[test]
    fn two_clients_that_miss_each_others_write_are_not_sequentially_consistent() {
        let bars = bars(&[
            (0, Write, 'x', "1", 10, 30),
            (1, Write, 'y', "2", 20, 40),
            (0, Read, 'y', "", 50, 70),
            (1, Read, 'x', "", 60, 80),
        ]);
        let problem = pose(&Instance { bars }).unwrap();
        assert_eq!(problem.form.write(problem.key()).en, "Causally consistent");
    }

    #[test]
    fn a_history_on_which_definitions_of_causal_consistency_differ_is_not_asked() {
        let bars = bars(&[
            (0, Write, 'x', "1", 10, 30),
            (1, Write, 'x', "2", 20, 40),
            (0, Read, 'x', "2", 50, 70),
            (1, Read, 'x', "1", 60, 80),
        ]);
        assert!(history::play(&bars, Servers::Each).is_some() && pose(&Instance { bars }).is_none());
    }
}
