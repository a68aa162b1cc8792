//! PBFT: how many replies does the client need, and how many commits does a replica?

use super::numbered_nodes::{id, listed, name, shuffled};
use crate::practice::draw::Draw;
use crate::practice::play::Play;
use crate::practice::wording::sentences;
use crate::practice::{Answer, Counted, Explanation, Field, Form, Kind, Pose, Problem, Quantity, Scene, Size};
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{Span, Time};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "pbft-replies",
    title: words("Enough replies?", "回复够了吗？"),
    rule: words(
        "If at most f replicas are faulty, a PBFT client accepts a result once f + 1 different replicas have sent it, as one of them is \
         correct. Among themselves, 3f + 1 replicas need quorums of 2f + 1.",
        "最多 f 个副本有故障时，PBFT 客户端收到 f + 1 个不同副本的相同结果就接受，因为其中必有一个是正确的。3f + 1 个副本彼此之间则需要 2f + 1 个副本组成的 Quorum。",
    ),
    lesson: "lesson/liars",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

/// The request is on its way. Later, the picture would say how many votes are needed.
const REQUESTED: Time = Time(Span::millis(9).0);
/// The early replies are on their way (once they arrive, the picture would say whether they are enough)...
const REPLIED: Time = Time(Span::millis(48).0);
/// ...and have arrived, but no other has.
const ARRIVED: Time = Time(Span::millis(60).0);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Asked {
    Replies,
    /// Only of 3f + 1 replicas: with more, textbooks differ on the size of a quorum.
    Commits,
}

#[derive(Clone, Debug)]
struct Instance {
    replicas: usize,
    faulty: usize,
    asked: Asked,
    /// The correct replicas whose replies come first.
    honest: Vec<usize>,
    /// Whether the first of them is heard twice.
    repeats: bool,
    /// The replicas whose false replies come with them.
    liars: Vec<usize>,
    /// Decides how they lie.
    seed: u64,
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let faulty = draw.within(draw.by_size([1..=2, 2..=2, 2..=3])) as usize;
    let is_commits = draw.size > Size::Small && draw.aim(12) == 0;
    let replicas = 3 * faulty + 1 + if is_commits { 0 } else { draw.index(draw.by_size([2, 3, 4])) };
    let (asked, seed) = (if is_commits { Asked::Commits } else { Asked::Replies }, draw.within(1..=1000));
    let mut it = Instance { replicas, faulty, asked, honest: Vec::new(), repeats: false, liars: Vec::new(), seed };
    if draw.aim(12) >= draw.by_size([4, 2, 2]) {
        let nodes = shuffled(draw, replicas);
        let (honest, liars) = (1 + draw.index(faulty + 1), ((draw.aim(48) / 12) as usize).min(faulty));
        it.honest = (0..replicas).filter(|node| nodes[..honest].contains(node)).collect();
        it.liars = (0..replicas).filter(|node| nodes[honest..honest + liars].contains(node)).collect();
        it.repeats = draw.size > Size::Small && draw.one_in(3);
    }
    // More replicas do not fit on a phone.
    (replicas <= 11).then_some(it)
}

fn start(it: &Instance) -> Option<Play> {
    let mut file = format!(
        "protocol = 'pbft'\nseed = {}\npace = '10ms'\nnodes = {{ replica = {}, client = 1 }}\nconfig.f = {}\nnetwork.latency = '10ms'\n\
         disk.write = '0ms'\n[[timeline]]\nat = '1ms'\ninvoke = 'c1'\nop.put = {{ key = 'x', value = '1' }}\n",
        it.seed, it.replicas, it.faulty
    );
    for node in 0..it.replicas {
        if it.liars.contains(&node) {
            file += &format!("[[timeline]]\nat = '35ms'\ndeceive = '{}'\n", name(node));
        } else if !it.honest.contains(&node) && it.asked == Asked::Replies {
            // Slow disks hold the other replies back, so that they come one by one.
            file += &format!("[[timeline]]\nat = '35ms'\ndisk = '{}'\nwrite = '{}ms'\n", name(node), 15 + 2 * node);
        }
    }
    if let Some(first) = it.honest.first().filter(|_| it.repeats) {
        file +=
            &format!("[[timeline]]\nat = '42ms'\nduplicate = {{ from = '{}', to = 'c1', nth = 0 }}\n", name(*first));
    }
    Play::of(&file)
}

fn pose(it: &Instance) -> Option<Problem> {
    let (mut play, client) = (start(it)?, id(it.replicas));
    play.run_to(if it.honest.is_empty() { REQUESTED } else { REPLIED });
    let figure = play.scene(PictureKind::Phases);
    let (needed, look) = if it.asked == Asked::Commits {
        play.run_to(REPLIED);
        (play.state(id(0), "/log/1/committed/commits")?.as_array()?.len(), id(0))
    } else {
        let trace = play.session.trace();
        // A liar may also alter something other than the result.
        let replies = trace.messages_in(0..trace.sent()).filter(|(_, row)| row.name.to == client);
        for (lie, _) in replies.filter(|(_, row)| it.liars.contains(&row.name.from.index())) {
            play.session.message(lie).filter(|reply| reply["Reply"]["what"]["ret"] != "ok")?;
        }
        play.run_to(ARRIVED);
        let unheard = |play: &Play| {
            it.replicas - play.state(client, "/views").and_then(|all| Some(all.as_object()?.len())).unwrap_or(0)
        };
        let before = unheard(&play);
        play.run_until(&|play| play.state(client, "/believed").is_some_and(|it| !it.is_null()))?;
        (before - unheard(&play), client)
    };
    let (question, label) = match it.asked {
        Asked::Commits => (
            told!(
                "How many matching commits must a replica have before it executes?",
                "副本需要多少条一致的提交消息才能执行请求？"
            ),
            words("Commits", "提交消息数"),
        ),
        Asked::Replies if it.honest.is_empty() => (
            told!("How many equal replies does c1 need to accept a result?", "c1 需要多少个相同的回复才能接受结果？"),
            words("Replies", "回复数"),
        ),
        Asked::Replies => (
            told!(
                "After these, from how many more replicas does c1 need “ok”?",
                "收到这些之后，c1 还需要多少个副本回复“成功”？"
            ),
            words("More replicas, or 0", "还需的副本数（可为 0）"),
        ),
    };
    let (it, scene) = (it.clone(), Scene { look: vec![look], ..play.scene(PictureKind::Phases) });
    Some(Problem {
        given: given(&it),
        figure_in_words: Bilingual::default(),
        question,
        figure,
        form: Form::Fields(vec![Field::of(label, Quantity::Number(Counted::Replicas))]),
        right: vec![Answer::Numbers(vec![needed as i64])],
        explain: Box::new(move |answer| {
            Some(Explanation { sentence: explain(&it, needed, *answer.numbers().first()?), scene: scene.clone() })
        }),
    })
}

fn given(it: &Instance) -> Bilingual {
    let Instance { replicas, faulty, .. } = it;
    let mut all = vec![told!(
        "PBFT runs on {replicas} replicas, of which at most {faulty} may lie. The client c1 has sent a request, and does not know \
         who lies.",
        "PBFT 运行在 {replicas} 个副本上，其中最多 {faulty} 个可能说谎。客户端 c1 发出了一个请求，它不知道谁在说谎。"
    )];
    if it.asked == Asked::Commits {
        all.push(told!("A replica's own commit counts.", "副本自己的提交消息也算在内。"));
    }
    let (honest, liars) = (listed(&it.honest), listed(&it.liars));
    if let Some(first) = it.honest.first().copied().map(name) {
        all.push(match it.liars[..] {
            [] => told!(
                [honest],
                "The first replies are on their way: “ok” from {honest}.",
                "最先发出的回复正在途中：{honest} 回复的“成功”。"
            ),
            _ => told!(
                [honest, liars],
                "The first replies are on their way: “ok” from {honest}, and a failure from {liars}.",
                "最先发出的回复正在途中：{honest} 回复的“成功”，以及 {liars} 回复的“失败”。"
            ),
        });
        all.extend(it.repeats.then(|| told!("{first}'s reply will arrive twice.", "{first} 的回复会到达两次。")));
    }
    sentences(&all)
}

fn explain(it: &Instance, needed: usize, said: i64) -> Bilingual {
    let (Instance { replicas, faulty, .. }, has) = (it, it.honest.len());
    if it.asked == Asked::Commits {
        let shared = 2 * needed - replicas;
        let why = if said > needed as i64 {
            told!(
                "With {faulty} replicas silent, only {needed} commits come, and they are enough.",
                "如果 {faulty} 个副本沉默，就只有 {needed} 条提交消息，而这已经足够。"
            )
        } else {
            told!(
                "With fewer than {needed}, two quorums might share only liars.",
                "少于 {needed} 时，两个 Quorum 的交集可能全是说谎者。"
            )
        };
        return told!(
            [why],
            "{why} Any two sets of {needed} among {replicas} share at least {shared} replicas, and so a correct one.",
            "{why}{replicas} 个副本中，任意两组 {needed} 个至少有 {shared} 个重合，其中必有正确的副本。"
        );
    }
    let (total, says) = (has + needed, |count: usize| said == count as i64);
    let slip = if says(needed) {
        None
    } else if it.repeats && needed > 0 && says(needed - 1) {
        Some(told!(
            "A replica counts once, however often its reply arrives.",
            "同一个副本的回复无论到达几次，都只算一次。"
        ))
    } else if !it.liars.is_empty() && says(needed.saturating_sub(it.liars.len())) {
        Some(told!("Replies with another result do not count.", "结果不同的回复不算数。"))
    } else if said < needed as i64 {
        Some(told!("With fewer, all the equal replies might be lies.", "再少的话，这些相同的回复可能全是谎言。"))
    } else if says(2 * faulty + 1 - has) {
        Some(told!(
            "2f + 1 is for the votes among replicas, not for the client.",
            "2f + 1 用于副本之间的投票，不用于客户端。"
        ))
    } else if says(replicas / 2 + 1 - has) {
        Some(told!("The client needs no majority.", "客户端不需要多数派。"))
    } else {
        None
    };
    let enough = told!(
        "Of {total} replicas with the same result, at most {faulty} can lie, so c1 accepts it",
        "{total} 个给出相同结果的副本中最多 {faulty} 个说谎，所以 c1 可以接受"
    );
    let why = match has {
        0 => told!([enough], "{enough}.", "{enough}。"),
        _ => {
            told!([enough], "{enough}; it already had “ok” from {has}.", "{enough}；此前已有 {has} 个副本回复“成功”。")
        }
    };
    sentences(&Vec::from_iter(slip.into_iter().chain([why])))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests::instances;

    #[test]
    fn a_client_needs_one_reply_more_than_there_are_liars_and_no_majority() {
        let all = instances(&KIND, instance, pose);
        let mut by_majority = 0;
        for (it, problem) in &all {
            let is_commits = it.asked == Asked::Commits;
            assert!(it.liars.len() <= it.faulty && (!is_commits || it.replicas == 3 * it.faulty + 1));
            let needed = if is_commits { 2 * it.faulty + 1 } else { it.faulty + 1 };
            assert_eq!(problem.key().numbers(), [(needed - it.honest.len()) as i64], "{it:?}");
            by_majority += usize::from(needed == it.replicas / 2 + 1);
        }
        assert!(by_majority * 2 < all.len());
    }

    /// 6.5840, 2025, exam II, question 15.
    #[test]
    fn the_exam_of_mit_comes_out_as_published() {
        let it = Instance {
            replicas: 10,
            faulty: 2,
            asked: Asked::Replies,
            honest: vec![],
            repeats: false,
            liars: vec![],
            seed: 1,
        };
        assert_eq!(pose(&it).unwrap().key().numbers(), [3]);
    }
}
