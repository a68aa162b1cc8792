//! How often a message is sent and delivered when copies and acknowledgements are lost.

use super::stop_and_wait::{Fate, RECEIVER, Run, SENDER, StopAndWait, TEXTS};
use crate::practice::draw::Draw;
use crate::practice::wording::{and, sentences};
use crate::practice::{Answer, Counted, Explanation, Field, Form, Kind, Pose, Problem, Quantity, Scene};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "retries",
    title: words("Retries and duplicates", "重试与重复"),
    rule: words(
        "A sender cannot tell a lost message from a lost acknowledgement, and retries after both. So a message can be delivered twice, unless the receiver recognises duplicates.",
        "发送方分不清丢的是消息还是确认，两种情况都会重试。所以除非接收方能识别重复，同一条消息可能被交付两次。",
    ),
    lesson: "lesson/messages-get-lost",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

struct Instance {
    messages: usize,
    /// The sender gives a message up after so many tries.
    most_tries: Option<u64>,
    drops_duplicates: bool,
    /// What happens to each try, through all messages. Later ones succeed.
    fates: Vec<Fate>,
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let (messages, tries) = draw.by_size([(1, 1..=3), (2, 3..=4), (3, 5..=6)]);
    let all = [Fate::Lost, Fate::AckLost, Fate::Lost, Fate::AckLost, Fate::Acknowledged];
    let choices = draw.by_size([4, 5, 5]);
    let mut fates = Vec::from_iter((0..draw.within(tries)).map(|_| all[draw.index(choices)]));
    // The figure shows the first try, so that one goes wrong.
    fates[0] = all[draw.index(2)];
    let most_tries = draw.one_in(2).then(|| draw.within(2..=3));
    let is_telling = fates.contains(&Fate::AckLost) || draw.aim(5) == 0;
    is_telling.then_some(Instance { messages, most_tries, drops_duplicates: draw.aim(2) == 0, fates })
}

fn pose(instance: &Instance) -> Option<Problem> {
    let Instance { messages, most_tries, drops_duplicates, ref fates } = *instance;
    let run = StopAndWait { messages, most_tries, drops_duplicates }.run(fates)?;
    let key = vec![run.sent.len() as i64, run.deliveries];
    let (why_sent, why_delivered) = (why_sent(instance, &run), why_delivered(instance, &run));
    Some(Problem {
        given: given(instance),
        figure_in_words: Bilingual::default(),
        question: told!("How many tries and deliveries are there in all?", "一共尝试发送几次，交付几次？"),
        figure: run.first_loss?,
        form: Form::Fields(vec![
            Field::of(words("tries by s1", "s1 的尝试次数"), Quantity::Number(Counted::Messages)),
            Field::of(words("deliveries at r1", "r1 的交付次数"), Quantity::Number(Counted::Messages)),
        ]),
        right: vec![Answer::Numbers(key.clone())],
        explain: Box::new(move |answer| {
            let (why, node) =
                if answer.numbers().first() == key.first() { (&why_delivered, RECEIVER) } else { (&why_sent, SENDER) };
            Some(Explanation { sentence: why.clone(), scene: Scene { look: vec![node], ..run.end.clone() } })
        }),
    })
}

fn given(instance: &Instance) -> Bilingual {
    let texts = and(&Vec::from_iter(TEXTS[..instance.messages].iter().map(|text| (*text).to_owned())));
    let mut all = vec![match instance.messages {
        1 => told!("s1 sends A to r1, and retries if no acknowledgement comes.", "s1 向 r1 发送 A，收不到确认就重试。"),
        _ => told!(
            [texts],
            "s1 sends {texts}, one at a time, and retries if no acknowledgement comes.",
            "s1 逐条发送 {texts}，每条收不到确认就重试。"
        ),
    }];
    if let Some(most) = instance.most_tries {
        all.push(told!("It gives a message up after {most} tries.", "一条消息共尝试 {most} 次仍无确认，就放弃它。"));
    }
    all.push(match instance.drops_duplicates {
        true => {
            told!("r1 acknowledges every copy, but delivers no duplicates.", "r1 确认收到的每一份，但不交付重复的。")
        }
        false => told!(
            "r1 acknowledges and delivers every copy, even a duplicate.",
            "r1 确认并交付收到的每一份，重复的也不例外。"
        ),
    });
    let tries = |fate| {
        let numbers =
            (1..).zip(&instance.fates).filter(|(_, it)| **it == fate).map(|(nth, _): (u32, _)| nth.to_string());
        let numbers = Vec::from_iter(numbers);
        let (list, word) = (and(&numbers), if numbers.len() == 1 { "try" } else { "tries" });
        (!numbers.is_empty())
            .then(|| Bilingual { en: format!("{word} {}", list.en), zh: format!("第 {} 次尝试", list.zh) })
    };
    let lost = match (tries(Fate::Lost), tries(Fate::AckLost)) {
        (Some(lost), Some(acks)) => {
            told!([lost, acks], "{lost}, and the acknowledgement of {acks}", "{lost}的消息，以及{acks}的确认")
        }
        (None, Some(acks)) => told!([acks], "the acknowledgement of {acks}", "{acks}的确认"),
        (lost, None) => {
            let lost = lost.unwrap_or_default();
            told!([lost], "{lost}", "{lost}的消息")
        }
    };
    all.push(match instance.messages {
        1 => told!([lost], "The network loses only {lost}.", "网络只丢失{lost}。"),
        _ => told!(
            [lost],
            "With all tries numbered in one sequence, only these are lost: {lost}.",
            "把所有尝试连续编号，网络只丢失{lost}。"
        ),
    });
    sentences(&all)
}

fn why_sent(instance: &Instance, run: &Run) -> Bilingual {
    let sent = Bilingual::list(&run.sent);
    let reason = match instance.fates.contains(&Fate::AckLost) {
        true => {
            told!("To s1, a lost acknowledgement looks like a lost message", "在 s1 看来，确认丢失与消息丢失没有区别")
        }
        false => told!("s1 gets no acknowledgement for a lost message", "消息丢失后，s1 收不到确认"),
    };
    match instance.most_tries {
        Some(most) => told!(
            [reason, sent],
            "{reason}. With at most {most} tries for each message, it sends {sent}.",
            "{reason}。每条消息最多尝试 {most} 次，所以它依次发送 {sent}。"
        ),
        None => told!([reason, sent], "{reason}, so it sends {sent}.", "{reason}，所以它依次发送 {sent}。"),
    }
}

fn why_delivered(instance: &Instance, run: &Run) -> Bilingual {
    if run.arrived.is_empty() {
        return told!(
            "Every try is lost, and s1 gives up: r1 gets nothing.",
            "每次尝试都丢失了，s1 只好放弃：r1 什么也没收到。"
        );
    }
    let arrived = Bilingual::list(&run.arrived);
    let mut all = vec![match instance.drops_duplicates {
        true => told!(
            [arrived],
            "r1 receives {arrived}, and delivers no message twice.",
            "r1 收到 {arrived}，每条消息只交付一次。"
        ),
        false => {
            told!([arrived], "r1 receives {arrived}, and delivers every copy.", "r1 收到 {arrived}，每一份都交付。")
        }
    }];
    if instance.fates.contains(&Fate::AckLost) {
        all.push(told!(
            "A copy whose acknowledgement is lost has still arrived.",
            "确认虽然丢了，那份消息却已经到达。"
        ));
    }
    sentences(&all)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests;

    /// Stop-and-wait, if a try with these fates reaches the receiver.
    fn counts(instance: &Instance, arrives: fn(Fate) -> bool) -> Answer {
        let (mut tries, mut deliveries) = (0, 0);
        for _ in 0..instance.messages {
            let mut copies = 0;
            for _ in 0..instance.most_tries.unwrap_or(u64::MAX) {
                let fate = instance.fates.get(tries).copied().unwrap_or(Fate::Acknowledged);
                tries += 1;
                copies += i64::from(arrives(fate));
                if fate == Fate::Acknowledged {
                    break;
                }
            }
            deliveries += if instance.drops_duplicates { copies.min(1) } else { copies };
        }
        Answer::Numbers(vec![tries as i64, deliveries])
    }

    #[test]
    fn a_timeout_does_not_mean_undelivered_and_a_retry_does_not_mean_delivered_twice() {
        let all = tests::instances(&KIND, instance, pose);
        let wins = |arrives| all.iter().filter(|(it, problem)| problem.is_right(&counts(it, arrives))).count();
        assert_eq!(wins(|fate| fate != Fate::Lost), all.len());
        let (never, always) = (wins(|fate| fate == Fate::Acknowledged), wins(|_| true));
        assert!(never * 2 < all.len() && always * 10 <= all.len() * 6, "{never}, {always} of {}", all.len());
    }

    /// CMU 15-440, fall 2020, midterm, question 7.1.
    #[test]
    fn without_retries_a_message_is_delivered_at_most_once() {
        for (fate, deliveries) in [(Fate::Lost, 0), (Fate::AckLost, 1)] {
            let instance = Instance { messages: 1, most_tries: Some(1), drops_duplicates: false, fates: vec![fate] };
            assert_eq!(pose(&instance).unwrap().key().numbers(), [1, deliveries]);
        }
    }
}
