//! When does each node of two-phase commit commit?

use crate::practice::draw::Draw;
use crate::practice::play::Play;
use crate::practice::{Answer, Explanation, Field, Form, Kind, Pose, Problem, Quantity, Scene};
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{NodeId, Span, Time};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "commit-times",
    title: words("Commit times", "提交时刻"),
    rule: words(
        "In two-phase commit, the coordinator can commit only when the last participant's yes has arrived. \
         Each participant commits only once the decision has reached it, so they need not commit together.",
        "在两阶段提交中，协调者要等最后一个参与者的赞成票到达才能提交。各参与者收到决定后才提交，所以它们不一定同时提交。",
    ),
    lesson: "two-phase-commit/intro",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

const COORDINATOR: NodeId = NodeId(0);

/// All times are in milliseconds.
#[derive(Clone)]
struct Instance {
    /// When the coordinator gets the request.
    start: u64,
    /// How long a message takes between the coordinator and each participant.
    delays: Vec<u64>,
    /// How long a forced write takes.
    write: u64,
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let mut delays = Vec::from_iter((2..=12).map(|steps| steps * 5));
    draw.shuffle(&mut delays);
    delays.truncate(draw.by_size([2, 3, 3]));
    let start = 10 * draw.within(draw.by_size([0..=0, 1..=5, 0..=5]));
    Some(Instance { start, delays, write: 5 * draw.within(draw.by_size([0..=0, 0..=0, 1..=2])) })
}

fn start(Instance { start, delays, write }: &Instance) -> Option<Play> {
    let mut file = format!(
        "protocol = 'two-phase-commit'\nnodes = {{ participant = {} }}\ndisk = {{ write = '{write}ms' }}\n\
         config = {{ vote-timeout = '1s', decision-timeout = '1s' }}\n\
         [[timeline]]\nat = '{start}ms'\ninvoke = 'c1'\nop = {{ commit = {{ key = 'x', value = '1' }} }}\n",
        delays.len()
    );
    for (number, delay) in (1..).zip(delays) {
        file += &format!("[[network.link]]\nfrom = 'c1'\nto = 'p{number}'\nlatency = '{delay}ms'\n");
        file += &format!("[[network.link]]\nfrom = 'p{number}'\nto = 'c1'\nlatency = '{delay}ms'\n");
    }
    Play::of(&file)
}

/// The run up to the moment at which a node has the commit on its disk and says so, and that time.
fn commit(instance: &Instance, node: NodeId) -> Option<(Scene, u64)> {
    let mut play = start(instance)?;
    let has_committed = |play: &Play| {
        play.session.in_flight().iter().any(|mail| mail.name.from == node && matches!(mail.tag.name, "Commit" | "Ack"))
    };
    let time = play.run_until(&has_committed)?;
    Some((Scene { look: vec![node], ..diagram(&play) }, time.0 / Span::millis(1).0))
}

fn diagram(play: &Play) -> Scene {
    let mut scene = play.scene(PictureKind::Diagram);
    (scene.show.hides_figures, scene.show.rows) = (true, Some(Vec::new()));
    scene
}

fn pose(instance: &Instance) -> Option<Problem> {
    let Instance { start: begin, delays, write } = instance.clone();
    let mut commits = Vec::new();
    for node in 0..=delays.len() {
        commits.push(commit(instance, NodeId(node as u16))?);
    }
    let key = Vec::from_iter(commits.iter().map(|(_, time)| *time as i64 * 1_000));
    let farthest = *delays.iter().max()?;
    let slowest = delays.iter().position(|it| *it == farthest)? + 1;
    let mut play = start(instance)?;
    play.run_to(Time::ZERO + Span::millis(begin + farthest));

    let distances =
        Bilingual::list(&Vec::from_iter((1..).zip(&delays).map(|(number, delay)| format!("p{number} {delay} ms"))));
    let rest = match write {
        0 => told!("Nothing else takes time.", "其他步骤都不花时间。"),
        _ => told!(
            "Every node, participants too, logs for {write} ms before it votes or commits, and sends nothing meanwhile. Nothing else takes time.",
            "每个节点（包括参与者）投票或提交之前，都要先写 {write} ms 日志，写完才发消息。其他步骤都不花时间。"
        ),
    };
    Some(Problem {
        given: told!(
            [distances, rest],
            "At {begin} ms, coordinator c1 starts two-phase commit, asking all participants at once. They vote yes; nothing fails. \
             One-way delays to and from c1: {distances}. {rest}",
            "{begin} ms 时，协调者 c1 开始两阶段提交，同时询问所有参与者。参与者都投赞成票，没有故障。与 c1 之间的单程延迟：{distances}。{rest}"
        ),
        figure_in_words: Bilingual::default(),
        question: told!("At what time does each node commit?", "各节点分别在什么时刻提交？"),
        figure: diagram(&play),
        form: Form::Fields(
            play.names().iter().map(|name| Field::of(told!("{name}", "{name}"), Quantity::Millis)).collect(),
        ),
        right: vec![Answer::Numbers(key.clone())],
        explain: Box::new(move |answer| {
            let given = answer.numbers();
            let wrong = (0..key.len()).find(|node| given.get(*node) != Some(&key[*node]));
            let (node, decided) = (wrong.unwrap_or(slowest), commits[COORDINATOR.index()].1);
            let sentence = match (wrong, write) {
                (None, _) => told!(
                    "c1 has to wait for p{slowest}, the farthest. Its decision then needs another trip to each participant.",
                    "c1 必须等最远的 p{slowest}。随后它的决定还要再走一程，才能到达各参与者。"
                ),
                (Some(0), 0) => told!(
                    "c1 commits as soon as it has the last vote, p{slowest}'s. That takes {farthest} ms there and {farthest} ms back, from {begin} ms on.",
                    "c1 一收到最后一票，即 p{slowest} 的票，就提交。从 {begin} ms 算起，去程 {farthest} ms，回程 {farthest} ms。"
                ),
                (Some(0), _) => told!(
                    "From {begin} ms on, c1 waits for p{slowest}: {farthest} ms there, {write} ms to log the vote, and {farthest} ms back. Then it logs the commit for {write} ms.",
                    "从 {begin} ms 起，c1 要等 p{slowest}：去程 {farthest} ms，记录投票 {write} ms，回程 {farthest} ms。然后它再用 {write} ms 记录提交。"
                ),
                (Some(_), 0) => told!(
                    "p{node} cannot commit until it hears the decision, which leaves c1 at {decided} ms and travels for {} ms.",
                    "p{node} 得知决定后才能提交。决定在 {decided} ms 离开 c1，路上要 {} ms。",
                    delays[node - 1]
                ),
                (Some(_), _) => told!(
                    "The decision leaves c1 at {decided} ms, and travels to p{node} for {} ms. Logging it there takes {write} ms more.",
                    "决定在 {decided} ms 离开 c1，到 p{node} 要 {} ms，在那里写日志还要 {write} ms。",
                    delays[node - 1]
                ),
            };
            Some(Explanation { sentence, scene: commits[node].0.clone() })
        }),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests::instances;

    fn millis(times: impl IntoIterator<Item = u64>) -> Answer {
        Answer::Numbers(times.into_iter().map(|it| it as i64 * 1_000).collect())
    }

    #[test]
    fn the_decision_waits_for_the_slowest_vote_and_then_travels() {
        for (Instance { start, delays, write }, problem) in instances(&KIND, instance, pose) {
            let decided = start + 2 * delays.iter().max().unwrap() + 2 * write;
            let with =
                |time: &dyn Fn(u64) -> u64| millis([decided].into_iter().chain(delays.iter().map(|it| time(*it))));
            assert_eq!(problem.right, [with(&|delay| decided + delay + write)]);
            // Neither all together, nor each after three of its own delays.
            assert!(
                !problem.is_right(&with(&|_| decided))
                    && !problem.is_right(&with(&|delay| start + 3 * (delay + write)))
            );
        }
    }

    /// Illinois ECE 428, spring 2023, homework 4, question 3a.
    #[test]
    fn the_times_are_as_published() {
        let problem = pose(&Instance { start: 100, delays: vec![15, 20], write: 0 }).unwrap();
        assert_eq!(problem.right, [millis([140, 155, 160])]);
    }
}
