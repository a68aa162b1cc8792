//! To which serial order is an interleaving of transactions equivalent?

use super::history::BUDGET;
use crate::practice::draw::Draw;
use crate::practice::play::Play;
use crate::practice::{Answer, Choice, Explanation, Form, Kind, Picks, Pose, Problem, Scene};
use netsplit_histories::transactions::register::Micro;
use netsplit_histories::transactions::{self, Isolation, Report, Status, Transaction};
use netsplit_histories::verdict::Verdict;
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{NodeId, Span, Time};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "serializable",
    title: words("Is it serializable?", "可串行化吗？"),
    rule: words(
        "Two steps of different transactions conflict if they use the same key and at least one writes it. \
         An interleaving is conflict-serializable if some serial order keeps the order of every such pair.",
        "不同事务的两步若访问同一个键，且至少有一步是写，它们就冲突。如果某个串行顺序保持了每一对冲突的先后，这个调度就是冲突可串行化的。",
    ),
    lesson: "region-kv/write-skew",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

/// A database without concurrency control. Each transaction writes its own number.
const SCRIPT: &str = r#"kind transaction {
    memory waiting = none
    on request read(key) { waiting = request; send load(key) to database }
    on request write(key) { waiting = request; send save(key, number(me)) to database }
    on done(value) { reply value to waiting }
}
kind database {
    memory data = {}
    memory steps = []
    show data
    on load(key) from sender { answer(sender, "R", key) }
    on save(key, value) from sender { data[key] = value; answer(sender, "W", key) }
    function answer(sender, letter, key) {
        steps += [{by: sender, label: [letter + key, {value: default(data[key], 0)}]}]
        send done(default(data[key], 0)) to sender
    }
}
picture grid {
    draw title({en: "does in step", zh: "在各步的操作"})
    for i in 0..len(database.steps) {
        let step = database.steps[i]
        for node in transactions {
            if node == step.by { draw cell(node, i + 1, step.label) } else { draw cell(node, i + 1, []) }
        }
    }
}
"#;

#[derive(Clone, Copy, PartialEq, Debug)]
struct Step {
    /// The transaction, from 0.
    by: usize,
    writes: bool,
    key: char,
}

struct Instance {
    steps: Vec<Step>,
}

/// The checker sees values, and most books look at conflicts. Both give the same orders here, because a transaction reads a key
/// before it writes it whenever another one writes it too.
fn instance(draw: &mut Draw) -> Option<Instance> {
    let (count, keys) = (draw.by_size([2, 2 + draw.aim(2) as usize, 3]), draw.by_size([2, 3, 3]));
    let length = draw.within(draw.by_size([4..=5, 6..=6, 7..=8])) as usize;
    let mut steps = Vec::<Step>::new();
    for _ in 0..2 * length {
        let mut step = Step { by: draw.index(count), writes: draw.one_in(2), key: ['x', 'y', 'z'][draw.index(keys)] };
        step.writes |= steps.contains(&Step { writes: false, ..step });
        if steps.len() < length && !steps.contains(&Step { writes: true, ..step }) {
            steps.push(step);
        }
    }
    let is_shared =
        |write: &Step| write.writes && steps.iter().any(|it| it.writes && it.key == write.key && it.by != write.by);
    let is_blind = |write: &Step| is_shared(write) && !steps.contains(&Step { writes: false, ..*write });
    let is_short = |by| steps.iter().filter(|it| it.by == by).count() < 2;
    let is_serial = steps.windows(2).filter(|pair| pair[0].by != pair[1].by).count() < count;
    if steps.len() < length || steps.iter().any(is_blind) || (0..count).any(is_short) || is_serial {
        return None;
    }
    // To refuse an instance before it is played, the checker gets the values that the database is going to give.
    let latest = |place: usize| steps[..=place].iter().rfind(|it| it.writes && it.key == steps[place].key);
    let values = Vec::from_iter((0..length).map(|place| latest(place).map_or(0, |it| it.by as u64 + 1)));
    let fitting = Vec::from_iter(orders(count).iter().filter(|order| fits(&steps, &values, order)));
    let is_wanted = match (draw.aim(5), &fitting[..]) {
        (0 | 1, []) => !steps.iter().any(is_shared) || draw.one_in(4),
        (2.., [only]) => only[0] != steps[0].by || draw.one_in(3),
        _ => false,
    };
    is_wanted.then_some(Instance { steps })
}

fn orders(count: usize) -> &'static [&'static [usize]] {
    if count == 2 {
        &[&[0, 1], &[1, 0]]
    } else {
        &[&[0, 1, 2], &[0, 2, 1], &[1, 0, 2], &[1, 2, 0], &[2, 0, 1], &[2, 1, 0]]
    }
}

/// Whether the values are explained if the transactions run one after the other in this order.
fn fits(steps: &[Step], values: &[u64], order: &[usize]) -> bool {
    let transaction = |(turn, by): (u64, &usize)| {
        let own = steps.iter().zip(values).filter(|(step, _)| step.by == *by);
        let operations = own.map(|(step, value)| match step.writes {
            true => Micro::Write(step.key.to_string(), *value),
            false => Micro::Read(step.key.to_string(), Some((*value > 0).then_some(*value))),
        });
        let (invoked, answered) = (2 * turn, Some(2 * turn + 1));
        Transaction {
            client: *by as u32,
            operations: operations.collect(),
            invoked,
            answered,
            status: Status::Committed,
        }
    };
    let report: Report<String> = transactions::judge(&Vec::from_iter((0..).zip(order).map(transaction)), BUDGET);
    matches!(report.verdict(Isolation::StrictSerializable), Verdict::Holds { .. })
}

/// The run of these steps, and the value that each reads or writes.
fn play(steps: &[Step], count: usize) -> Option<(Scene, Vec<u64>)> {
    let mut file = format!(
        "nodes = {{ transaction = {count} }}\nnetwork = {{ latency = '2ms' }}\n[protocol]\nscript = '''\n{SCRIPT}'''\n"
    );
    for (turn, Step { by, writes, key }) in (1..).zip(steps) {
        let (by, request) = (by + 1, if *writes { "write" } else { "read" });
        file +=
            &format!("[[timeline]]\nat = '{turn}0ms'\ninvoke = 't{by}'\nop = {{ {request} = {{ key = '{key}' }} }}\n");
    }
    let mut play = Play::of(&file)?;
    play.run_to(Time::ZERO + Span::millis(10 * steps.len() as u64 + 5));
    let mut values = Vec::new();
    for operation in play.session.history() {
        values.push(operation.answer?.2["value"].as_u64()?);
    }
    let mut scene = play.scene(PictureKind::Grid);
    scene.show.nodes = Some((0..count).map(|by| NodeId(by as u16).into()).collect());
    Some((scene, values))
}

fn pose(Instance { steps }: &Instance) -> Option<Problem> {
    let count = steps.iter().map(|it| it.by + 1).max()?;
    let (orders, (figure, values)) = (orders(count), play(steps, count)?);
    let mut right = Vec::from_iter((0..orders.len()).filter(|place| fits(steps, &values, orders[*place])));
    if right.is_empty() {
        right.push(orders.len());
    }
    let mut choices = Vec::from_iter(orders.iter().map(|order| Choice::of(in_words(order))));
    choices.push(Choice::of(words("None (not serializable)", "没有（不可串行化）")));
    // A narrow picture has no room for the values, so the text has them too.
    let text = |(it, value): (&Step, &u64)| {
        format!("t{} {} [[{}={value}]]", it.by + 1, if it.writes { 'W' } else { 'R' }, it.key)
    };
    let all = Bilingual::list(&Vec::from_iter(steps.iter().zip(&values).map(text)));
    let (steps, key) = (steps.clone(), right[0]);
    Some(Problem {
        given: told!(
            [all],
            "Transactions read (R) and write (W) keys that start at 0. They take no locks, and all commit. The steps are: {all}.",
            "几个事务读（R）写（W）初始值为 0 的键。它们不加锁，最后全部提交。各步依次是：{all}。"
        ),
        figure_in_words: Bilingual::default(),
        question: told!("Which serial order is equivalent to this interleaving?", "哪个串行顺序与这个调度等价？"),
        figure: figure.clone(),
        form: Form::Choices(Picks::One, choices),
        right: right.iter().map(|place| Answer::Picks(vec![*place])).collect(),
        explain: Box::new(move |answer| {
            let pick = *answer.picks().first()?;
            if let Some(order) = orders.get(pick).filter(|_| !right.contains(&pick)) {
                let ChangedRead { difference, conflict, scene } = changed_read(&steps, &values, order)?;
                let order = in_words(order);
                let sentence = told!(
                    [order, difference, conflict],
                    "Here they run in the order {order}, and {difference}. In the interleaving, {conflict}.",
                    "这里按 {order} 的顺序串行执行，{difference}。而在原调度中，{conflict}。"
                );
                return Some(Explanation { sentence, scene });
            }
            // What rules out each of the other orders.
            let mut conflicts = Vec::new();
            for place in (0..orders.len()).filter(|place| !right.contains(place)) {
                let conflict = changed_read(&steps, &values, orders[place])?.conflict;
                conflicts.extend(Some(conflict).filter(|it| !conflicts.contains(it)));
            }
            let all = Bilingual::joined(&conflicts, words("; ", "；"));
            Some(match orders.get(key) {
                Some(order) => {
                    let (scene, order) = (play(&serial(&steps, order), count)?.0, in_words(order));
                    let sentence = told!(
                        [order, all],
                        "Here they run in the order {order}, which keeps every conflict. For example, {all}.",
                        "这里按 {order} 的顺序串行执行，所有冲突的先后都不变。例如，{all}。"
                    );
                    Explanation { sentence, scene }
                }
                None => Explanation {
                    sentence: told!(
                        [all],
                        "{all}. No serial order keeps all of that.",
                        "{all}。没有哪个串行顺序能同时做到。"
                    ),
                    scene: figure.clone(),
                },
            })
        }),
    })
}

fn in_words(order: &[usize]) -> Bilingual {
    Bilingual::list(&Vec::from_iter(order.iter().map(|by| format!("t{}", by + 1))))
}

fn serial(steps: &[Step], order: &[usize]) -> Vec<Step> {
    order.iter().flat_map(|by| steps.iter().filter(move |it| it.by == *by)).copied().collect()
}

/// The first read that gets another value in a serial order.
struct ChangedRead {
    difference: Bilingual,
    /// What that order reverses.
    conflict: Bilingual,
    /// The run in that order.
    scene: Scene,
}

fn changed_read(steps: &[Step], values: &[u64], order: &[usize]) -> Option<ChangedRead> {
    let serial = serial(steps, order);
    let (mut scene, others) = play(&serial, order.len())?;
    let (place, other) = (0..steps.len()).find_map(|place| {
        let other = others[serial.iter().position(|it| *it == steps[place])?];
        (other != values[place]).then_some((place, other))
    })?;
    let Step { by, key, .. } = steps[place];
    let (reader, source) = (by + 1, values[place]);
    let is_too_early = steps[place..].iter().any(|it| it.writes && it.key == key && it.by as u64 + 1 == other);
    let turn = |writer: u64| order.iter().position(|it| *it as u64 + 1 == writer);
    let conflict = if is_too_early {
        told!("t{reader} reads {key} before t{other} writes it", "t{reader} 先读 {key}，t{other} 后写它")
    } else if turn(source) > turn(reader as u64) {
        told!("t{source} writes {key} before t{reader} reads it", "t{source} 先写 {key}，t{reader} 后读它")
    } else {
        told!("t{other} writes {key} before t{source} does", "t{other} 先写 {key}，t{source} 后写它")
    };
    scene.look = vec![NodeId(by as u16)];
    let difference = told!(
        "t{reader} reads [[{key}={other}]] instead of [[{key}={source}]]",
        "t{reader} 读到的是 [[{key}={other}]]，而不是 [[{key}={source}]]"
    );
    Some(ChangedRead { difference, conflict, scene })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests::instances;

    /// The orders that keep every conflict that `counts`, or else the last choice.
    fn keeping(steps: &[Step], counts: fn(&Step, &Step) -> bool) -> Vec<Answer> {
        let orders = orders(steps.iter().map(|it| it.by + 1).max().unwrap());
        let keeps = |order: &[usize]| {
            let turn = |step: &Step| order.iter().position(|by| *by == step.by);
            let is_kept = |first: &Step, later: &Step| {
                first.key != later.key || !counts(first, later) || turn(first) <= turn(later)
            };
            (0..steps.len()).all(|at| steps[at..].iter().all(|later| is_kept(&steps[at], later)))
        };
        let places = Vec::from_iter((0..orders.len()).filter(|place| keeps(orders[*place])));
        if places.is_empty() { vec![orders.len()] } else { places }
            .into_iter()
            .map(|it| Answer::Picks(vec![it]))
            .collect()
    }

    #[test]
    fn the_order_keeps_all_conflicts_and_not_only_those_between_writes() {
        let all = instances(&KIND, instance, pose);
        let mut misled = 0;
        for (Instance { steps }, problem) in &all {
            assert_eq!(problem.right, keeping(steps, |first, later| first.writes || later.writes), "{steps:?}");
            misled += usize::from(!problem.is_right(&keeping(steps, |first, later| first.writes && later.writes)[0]));
        }
        assert!(misled * 2 > all.len(), "{misled} of {}", all.len());
    }

    /// Illinois ECE 428, spring 2023, homework 4, question 2b.
    #[test]
    fn conflicts_that_point_both_ways_have_no_serial_order() {
        let step = |it: &str| Step {
            by: usize::from(it.starts_with('2')),
            writes: it.contains('w'),
            key: it.chars().last().unwrap(),
        };
        let steps = "2wA 1wE 1rD 1rB 2wB 2wC 2rB 1rA 2rD 1wC".split(' ').map(step).collect();
        let problem = pose(&Instance { steps }).unwrap();
        assert_eq!(problem.right, [Answer::Picks(vec![2])]);
        let why = problem.explain(problem.key()).unwrap().sentence.en;
        assert!(
            why.contains("t1 reads B before t2 writes it") && why.contains("t2 writes A before t1 reads it"),
            "{why}"
        );
    }
}
