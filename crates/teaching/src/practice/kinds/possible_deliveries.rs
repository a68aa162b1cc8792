//! How often the receiver can have delivered, by what the sender has seen.

use super::stop_and_wait::{Fate, RECEIVER, Run, SENDER, StopAndWait, TEXTS, diagram, send};
use crate::practice::draw::Draw;
use crate::practice::wording::{and, sentences};
use crate::practice::{Answer, Counted, Explanation, Field, Form, Kind, Pose, Problem, Quantity, Scene};
use netsplit_sim::{Intervention, MsgId};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "possible-deliveries",
    title: words("What the sender knows", "发送方知道什么"),
    rule: words(
        "A try without an acknowledgement may or may not have arrived. An acknowledgement proves at least one delivery. If the sender has retried, at most one is certain only if the receiver recognises duplicates.",
        "没有收到确认的尝试，可能到达了，也可能没有。确认只能证明至少交付了一次。发送方一旦重试，只有接收方能识别重复，才能保证至多交付一次。",
    ),
    lesson: "lesson/messages-get-lost",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

struct Instance {
    /// The sender gives a message up after so many tries.
    most_tries: u64,
    /// For each message, the try that is acknowledged, from 1. Nothing if it is given up.
    acknowledged: Vec<Option<u64>>,
    drops_duplicates: bool,
}

impl Instance {
    fn link(&self) -> StopAndWait {
        let Instance { most_tries, drops_duplicates, .. } = *self;
        StopAndWait { messages: self.acknowledged.len(), most_tries: Some(most_tries), drops_duplicates }
    }

    /// For each try, through all messages: whether the sender gets its acknowledgement.
    fn tries(&self) -> Vec<bool> {
        let mut all = Vec::new();
        for last in &self.acknowledged {
            all.extend((1..=last.unwrap_or(self.most_tries)).map(|nth| Some(nth) == *last));
        }
        all
    }

    fn timeouts(&self) -> usize {
        self.tries().iter().filter(|is_acknowledged| !**is_acknowledged).count()
    }
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let (messages, most_tries) = draw.by_size([(1, 1..=5), (2, 2..=4), (3, 2..=4)]);
    let most_tries = draw.within(most_tries);
    let acknowledged = (0..messages).map(|_| (!draw.one_in(3)).then(|| draw.within(1..=most_tries))).collect();
    let instance = Instance { most_tries, acknowledged, drops_duplicates: draw.aim(4) == 0 };
    // A receiver that drops duplicates leaves no doubt unless a message is given up.
    let has_doubt = !instance.drops_duplicates || instance.acknowledged.contains(&None);
    let is_telling = instance.timeouts() >= messages && (has_doubt || draw.aim(10) == 0);
    (is_telling && instance.tries().len() <= 8).then_some(instance)
}

/// The sender's lane alone. A diagram marks the time of a drop even if it hides the message. So this run is by hand, and loses
/// nothing: a try that times out stays in transit, which the sender cannot tell from a loss.
fn figure(instance: &Instance) -> Option<Scene> {
    let mut play = instance.link().open("{ at = '0ms', by-hand = true }")?;
    for (text, last) in TEXTS.iter().zip(&instance.acknowledged) {
        send(&mut play, text)?;
        for _ in 0..last.map_or(instance.most_tries, |nth| nth - 1) {
            play.act(Intervention::Fire(SENDER.into(), None))?;
        }
        if last.is_some() {
            let trace = play.session.trace();
            let newest = (0..).map_while(|id| trace.message(MsgId(id))).last()?.name;
            play.act(Intervention::Deliver(newest))?;
            play.deliver(RECEIVER, SENDER)?;
        }
    }
    let mut scene = diagram(&play, &["tries"]);
    (scene.show.nodes, scene.show.messages) = (Some(vec![SENDER.into()]), Some(Vec::new()));
    Some(scene)
}

/// The try behind the nth timeout loses its acknowledgement if `arrives(nth)`, and else is lost itself. The sender sees the same.
fn run(instance: &Instance, arrives: &dyn Fn(usize) -> bool) -> Option<Run> {
    let (mut fates, mut timeouts) = (Vec::new(), 0);
    for is_acknowledged in instance.tries() {
        fates.push(match is_acknowledged {
            true => Fate::Acknowledged,
            false if arrives(timeouts) => Fate::AckLost,
            false => Fate::Lost,
        });
        timeouts += usize::from(!is_acknowledged);
    }
    instance.link().run(&fates)
}

fn pose(instance: &Instance) -> Option<Problem> {
    // A further copy that arrives never takes a delivery away, so these two patterns of losses bound all others.
    let (fewest, most) = (run(instance, &|_| false)?, run(instance, &|_| true)?);
    let (least, greatest) = (fewest.deliveries, most.deliveries);
    let (can_be_few, can_be_many) = (can_be_few(&fewest), can_be_many(instance, &most));
    let (no_fewer, no_more) = (no_fewer(&fewest), no_more(instance, &most));
    Some(Problem {
        given: given(instance),
        figure_in_words: Bilingual::default(),
        question: told!("How many deliveries can r1 have made in all?", "r1 一共可能交付了多少次？"),
        figure: figure(instance)?,
        form: Form::Fields(vec![
            Field::of(words("fewest", "最少"), Quantity::Number(Counted::Messages)),
            Field::of(words("most", "最多"), Quantity::Number(Counted::Messages)),
        ]),
        right: vec![Answer::Numbers(vec![least, greatest])],
        explain: Box::new(move |answer| {
            let (sentence, run) = match *answer.numbers() {
                [low, _] if low > least => (&can_be_few, &fewest),
                [low, _] if low < least => (&no_fewer, &fewest),
                [_, high] if high > greatest || (high == greatest && least == greatest) => (&no_more, &most),
                _ => (&can_be_many, &most),
            };
            Some(Explanation { sentence: sentence.clone(), scene: Scene { look: vec![RECEIVER], ..run.end.clone() } })
        }),
    })
}

fn given(instance: &Instance) -> Bilingual {
    let texts = and(&Vec::from_iter(TEXTS[..instance.acknowledged.len()].iter().map(|text| (*text).to_owned())));
    let mut all = vec![match instance.acknowledged.len() {
        1 => told!("s1 sends A to r1.", "s1 向 r1 发送 A。"),
        _ => told!([texts], "s1 sends {texts} to r1 in turn.", "s1 向 r1 逐条发送 {texts}。"),
    }];
    for (text, last) in TEXTS.iter().zip(&instance.acknowledged) {
        all.push(match (last, instance.most_tries) {
            (Some(nth), _) => {
                told!("{text}'s acknowledgement reaches s1 on try {nth}.", "{text} 尝试到第 {nth} 次时，s1 收到确认。")
            }
            (None, 1) => told!("{text} is given up after one try.", "{text} 尝试 1 次后被放弃。"),
            (None, most) => told!("{text} is given up after {most} tries.", "{text} 尝试 {most} 次后被放弃。"),
        });
    }
    all.push(match instance.drops_duplicates {
        true => told!(
            "r1 acknowledges every arriving copy, and delivers all but duplicates.",
            "r1 确认收到的每一份，除重复的以外都交付。"
        ),
        false => told!(
            "r1 acknowledges and delivers every arriving copy, even duplicates.",
            "r1 确认并交付收到的每一份，重复的也不例外。"
        ),
    });
    all.push(told!(
        "The network only loses copies and acknowledgements: none is late or duplicated. Nobody crashes.",
        "网络可能丢失消息和确认，但不会复制它们。消息和确认都不会迟到，也没有节点崩溃。"
    ));
    sentences(&all)
}

fn can_be_few(fewest: &Run) -> Bilingual {
    let arrived = and(&fewest.arrived);
    match fewest.deliveries {
        0 => told!(
            "Every try may have been lost, and then r1 has delivered nothing.",
            "每次尝试都可能丢失了，那样 r1 什么也没有交付。"
        ),
        _ => told!(
            [arrived],
            "Every try that timed out may have been lost, and then r1 has delivered only {arrived}.",
            "超时的尝试可能全都丢失了，那样 r1 只交付了 {arrived}。"
        ),
    }
}

fn no_fewer(fewest: &Run) -> Bilingual {
    let arrived = and(&fewest.arrived);
    match fewest.deliveries {
        0 => can_be_few(fewest),
        _ => told!(
            [arrived],
            "An acknowledgement proves a delivery: r1 has delivered {arrived} even if every try that timed out was lost.",
            "确认证明消息已经交付：即使超时的尝试全都丢失，r1 也交付了 {arrived}。"
        ),
    }
}

fn can_be_many(instance: &Instance, most: &Run) -> Bilingual {
    let slip = match instance.drops_duplicates || instance.acknowledged.contains(&None) {
        true => told!("A timeout does not mean undelivered.", "超时不等于没有交付。"),
        false => told!("An acknowledgement does not mean exactly once.", "收到确认不等于恰好交付一次。"),
    };
    let mut delivered = most.arrived.clone();
    if instance.drops_duplicates {
        delivered.dedup();
    }
    let delivered = Bilingual::list(&delivered);
    told!(
        [slip, delivered],
        "{slip} If only acknowledgements were lost, s1 has seen the same, and r1 has delivered {delivered}.",
        "{slip}如果丢的全是确认，s1 看到的完全一样，而 r1 交付了 {delivered}。"
    )
}

fn no_more(instance: &Instance, most: &Run) -> Bilingual {
    let arrived = Bilingual::list(&most.arrived);
    match instance.drops_duplicates {
        true => told!(
            [arrived],
            "Even if every try arrives ({arrived}), r1 delivers each message only once.",
            "即使每次尝试都到达（{arrived}），每条消息 r1 也只交付一次。"
        ),
        false => told!(
            [arrived],
            "The network makes no copies, so even if every try arrives, r1 delivers only {arrived}.",
            "网络不会复制消息，所以即使每次尝试都到达，r1 也只交付 {arrived}。"
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests;

    /// The sums of the bounds that a rule gives each message, by its tries and whether it is acknowledged.
    fn bounds(instance: &Instance, rule: impl Fn(i64, bool) -> [i64; 2]) -> Answer {
        let cap = if instance.drops_duplicates { 1 } else { i64::MAX };
        let each =
            instance.acknowledged.iter().map(|last| rule(last.unwrap_or(instance.most_tries) as i64, last.is_some()));
        Answer::Numbers([0, 1].map(|side| each.clone().map(|it| it[side].min(cap)).sum()).to_vec())
    }

    #[test]
    fn a_timeout_does_not_mean_undelivered_and_an_acknowledgement_does_not_mean_exactly_once() {
        let all = tests::instances(&KIND, instance, pose);
        let wins = |rule: fn(i64, bool) -> [i64; 2]| {
            all.iter().filter(|(it, problem)| problem.is_right(&bounds(it, rule))).count()
        };
        assert_eq!(wins(|tries, acked| [acked.into(), tries]), all.len());
        let undelivered = wins(|_, acked| [acked.into(); 2]);
        let exactly_once = wins(|tries, acked| if acked { [1, 1] } else { [0, tries] });
        let all_arrive = wins(|tries, _| [tries; 2]);
        let anything = wins(|tries, _| [0, tries]);
        for count in [undelivered, exactly_once, all_arrive, anything] {
            assert!(count * 2 < all.len(), "{undelivered}, {exactly_once}, {all_arrive}, {anything} of {}", all.len());
        }
    }

    #[test]
    fn every_pattern_of_losses_looks_the_same_to_the_sender_and_the_answer_has_its_bounds() {
        for (instance, problem) in tests::instances(&KIND, instance, pose).iter().take(60).step_by(3) {
            let view = |scene: &Scene| scene.open().unwrap().state(SENDER).map(|it| (it.volatile, it.durable));
            assert!(problem.figure.moves.iter().all(|it| !matches!(it.what, Intervention::Drop(_))));
            let (seen, mut counts) = (view(&problem.figure), std::collections::BTreeSet::new());
            for pattern in 0..1_u32 << instance.timeouts() {
                let run = run(instance, &|nth| pattern >> nth & 1 == 1).unwrap();
                assert_eq!(view(&run.end), seen);
                counts.insert(run.deliveries);
            }
            let key = problem.key().numbers();
            assert_eq!(counts, (key[0]..=key[1]).collect());
        }
    }

    /// CMU 15-440, fall 2020, midterm, question 7.1.
    #[test]
    fn without_retries_a_message_is_delivered_at_most_once() {
        let instance = Instance { most_tries: 1, acknowledged: vec![None], drops_duplicates: false };
        assert_eq!(pose(&instance).unwrap().key().numbers(), [0, 1]);
    }
}
