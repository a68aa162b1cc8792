//! The bully algorithm: who takes part in an election, and what do they send?
//!
//! Textbooks differ on whether the node that starts also asks the crashed leader, so no question counts that message.

use super::numbered_nodes::{any_of, first_mistake, id, listed, name};
use crate::practice::draw::Draw;
use crate::practice::play::Play;
use crate::practice::wording::sentences;
use crate::practice::{Answer, Counted, Explanation, Field, Form, Kind, Pose, Problem, Quantity, Scene};
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{Span, Time};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "bully",
    title: words("Bully election", "Bully 选举"),
    rule: words(
        "In the bully algorithm, a node holds an election by asking all higher nodes. Each that is up answers, and holds its own \
         unless it has begun one. A node that gets no answer in time announces itself to all lower nodes.",
        "在 Bully 算法中，节点发起选举时询问所有编号更高的节点。其中存活的节点都会响应，若尚未发起选举，就发起自己的选举。超时仍无人响应的节点向所有更低的节点宣布当选。",
    ),
    lesson: "bully/intro",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

/// So late that a diagram sets this election apart from the first one.
const START: Time = Time(Span::millis(1010).0);
const END: Time = Time(Span::millis(1065).0);
const ELECTION: &str = "Election";
const ANSWER: &str = "Answer";
const COORDINATOR: &str = "Coordinator";

#[derive(Clone, Copy, Debug)]
enum Asked {
    WhoElects,
    Answers,
    /// Never by the starter.
    SentBy(usize),
}

#[derive(Clone, Debug)]
struct Instance {
    count: usize,
    /// In order. The last is the leader.
    down: Vec<usize>,
    starter: usize,
    asked: Asked,
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let count = draw.within(draw.by_size([4..=6, 5..=7, 6..=8])) as usize;
    let down = Vec::from_iter((0..count).filter(|node| node + 1 == count || draw.one_in(5)));
    let starter = draw.index(count);
    let higher = Vec::from_iter((starter + 1..count).filter(|node| !down.contains(node)));
    if down.contains(&starter) || down.len() > draw.by_size([2, 3, 3]) || higher.len() < draw.by_size([1, 2, 2]) {
        return None;
    }
    let asked = match draw.aim(6) {
        aim if aim < draw.by_size([6, 2, 0]) => Asked::WhoElects,
        aim if aim < draw.by_size([6, 5, 2]) => Asked::Answers,
        _ => Asked::SentBy(higher[draw.index(higher.len())]),
    };
    // A diagram with more than a dozen messages draws some faintly, and then they cannot be counted.
    let is_countable = !matches!(asked, Asked::Answers) || higher.len() <= 4;
    is_countable.then_some(Instance { count, down, starter, asked })
}

/// The messages of the election, each with its type, its sender and its receiver.
struct Sent(Vec<(&'static str, usize, usize)>);

impl Sent {
    fn receivers(&self, tag: &str, from: usize) -> Vec<usize> {
        self.0.iter().filter(|it| (it.0, it.1) == (tag, from)).map(|it| it.2).collect()
    }
}

fn pose(it: &Instance) -> Option<Problem> {
    let (count, starter, down) = (it.count, name(it.starter), listed(&it.down));
    let mut file = format!(
        "protocol = 'bully'\npace = '10ms'\nnodes.node = {count}\nnetwork.latency = '10ms'\ndisk.write = '0ms'\n\
         config = {{ answer-timeout = '30ms', check = '10s' }}\n"
    );
    file.extend(it.down.iter().map(|node| format!("[[timeline]]\nat = '1s'\ncrash = '{}'\n", name(*node))));
    file += &format!("[[timeline]]\nat = '{}ns'\ninvoke = '{starter}'\nop.elect = {{}}\n", START.0);
    let mut play = Play::of(&file)?;
    play.run_to(START);
    let mut figure = Scene { look: vec![id(it.starter)], ..play.scene(PictureKind::Grid) };
    figure.show.messages = Some(Vec::new());
    play.run_to(END);
    let trace = play.session.trace();
    let rows = trace.messages_in(0..trace.sent()).map(|(_, row)| row).filter(|row| row.sent >= START);
    let sent = Sent(rows.map(|row| (row.tag.name, row.name.from.index(), row.name.to.index())).collect());

    let electors = Vec::from_iter((0..count).filter(|node| !sent.receivers(ELECTION, *node).is_empty()));
    let number = |count: usize| {
        let field = Field::of(words("Messages", "消息数"), Quantity::Number(Counted::Messages));
        (Form::Fields(vec![field]), Answer::Numbers(vec![count as i64]))
    };
    let (question, (form, right)) = match it.asked {
        Asked::WhoElects => (
            told!("Which nodes hold an election, counting {starter}?", "哪些节点会发起选举（包括 {starter}）？"),
            (any_of(play.names()), Answer::Picks(electors.clone())),
        ),
        Asked::Answers => (
            told!("How many Answer (OK) messages are sent in all?", "一共发送多少条 Answer（OK）消息？"),
            number(sent.0.iter().filter(|it| it.0 == ANSWER).count()),
        ),
        Asked::SentBy(node) => (
            told!("How many messages of all types does {} send?", "{} 一共发送多少条消息（各类合计）？", name(node)),
            number(sent.0.iter().filter(|it| it.1 == node).count()),
        ),
    };
    let situation = told!(
        [down],
        "Of {count} nodes, the highest one that is up should lead. Down: {down}. Only {starter} notices the leader's crash, and \
         starts a bully election. The others know of no crash. Timeouts are long enough.",
        "{count} 个节点中，应由存活的编号最高者领导。已崩溃：{down}。只有 {starter} 发现领导者崩溃，并发起 Bully \
         选举。其他节点不知道有节点崩溃。超时时间足够长。"
    );
    let counting = match it.asked {
        Asked::WhoElects => None,
        Asked::Answers => Some(told!("No node holds two elections.", "每个节点最多发起一次选举。")),
        Asked::SentBy(_) => Some(told!(
            "No node holds two elections. Messages to crashed nodes count, and Coordinator goes to all lower nodes.",
            "每个节点最多发起一次选举。发给已崩溃节点的消息也算，Coordinator 发给所有更低的节点。"
        )),
    };
    let (it, mut scene) = (it.clone(), Scene { since: START, ..play.scene(PictureKind::Diagram) });
    scene.show.messages = match it.asked {
        Asked::WhoElects => Some(vec![ELECTION.into()]),
        Asked::Answers => Some(vec![ANSWER.into()]),
        Asked::SentBy(_) => None,
    };
    if matches!(it.asked, Asked::Answers) {
        scene.show.rows = Some(Vec::new());
    }
    Some(Problem {
        given: sentences(&Vec::from_iter([situation].into_iter().chain(counting))),
        figure_in_words: Bilingual::default(),
        question,
        figure,
        form,
        right: vec![right],
        explain: Box::new(move |answer| {
            let (sentence, node) = match it.asked {
                Asked::WhoElects => {
                    let node = first_mistake(answer, &electors);
                    (why_elects(&it, &electors, node), node)
                }
                Asked::Answers => (why_answers(&it, &sent, &electors, answer), None),
                Asked::SentBy(node) => (why_sends(&sent, node), Some(node)),
            };
            Some(Explanation { sentence, scene: Scene { look: Vec::from_iter(node.map(id)), ..scene.clone() } })
        }),
    })
}

fn why_elects(it: &Instance, electors: &[usize], mistake: Option<usize>) -> Bilingual {
    let (starter, who) = (name(it.starter), mistake.map(name).unwrap_or_default());
    match mistake {
        None => {
            let higher = listed(electors.get(1..).unwrap_or_default());
            told!(
                [higher],
                "{starter}'s Election goes only upwards and reaches {higher}. Whoever gets one holds its own election.",
                "{starter} 的 Election 只向上发送，到达 {higher}。收到它的节点都会发起自己的选举。"
            )
        }
        Some(node) if node == it.starter => {
            told!("{who} holds the first election itself.", "第一次选举就是 {who} 自己发起的。")
        }
        Some(node) if it.down.contains(&node) => {
            told!("{who} is down, and sends nothing.", "{who} 已崩溃，不会发送任何消息。")
        }
        Some(node) if electors.contains(&node) => told!(
            "{who} does not only answer {starter}: it also holds its own election, to find out whether a higher node is up.",
            "{who} 不只是响应 {starter}：它还会发起自己的选举，看看有没有更高的节点存活。"
        ),
        Some(_) => told!(
            "{who} is below {starter}, and Election goes only upwards. So {who} just hears who has won.",
            "{who} 低于 {starter}，而 Election 只向上发送。所以 {who} 只会得知谁当选。"
        ),
    }
}

fn why_answers(it: &Instance, sent: &Sent, electors: &[usize], answer: &Answer) -> Bilingual {
    let got = |node: usize| sent.0.iter().filter(|it| (it.0, it.2) == (ANSWER, node)).count();
    let one = |node: &usize| told!("{} gets {}", "{} 收到 {} 条", name(*node), got(*node));
    let each = Bilingual::joined(&Vec::from_iter(electors.iter().map(one)), words(", ", "，"));
    let all = told!(
        [each],
        "Each node that holds an election gets an `Answer` from every higher node that is up: {each}.",
        "每个发起选举的节点都会从每个更高的存活节点收到一条 `Answer`：{each}。"
    );
    let slip = told!("Those are only the answers to {}.", "这只是给 {} 的响应。", name(it.starter));
    if answer.numbers() == [got(it.starter) as i64] { sentences(&[slip, all]) } else { all }
}

fn why_sends(sent: &Sent, node: usize) -> Bilingual {
    let [answered, asked, informed] = [ANSWER, ELECTION, COORDINATOR].map(|tag| sent.receivers(tag, node));
    let last = match informed.len() {
        0 => told!("It gets an answer, so it sends no Coordinator.", "它得到了响应，所以不发送 Coordinator。"),
        lower => told!(
            "Nobody answers, so it sends Coordinator to all {lower} lower nodes.",
            "无人响应，所以它向全部 {lower} 个更低的节点发送 Coordinator。"
        ),
    };
    let (who, answered, asked) = (name(node), listed(&answered), listed(&asked));
    told!(
        [answered, asked, last],
        "{who} sends Answer to {answered}, and Election to {asked}. {last}",
        "{who} 向 {answered} 发送 Answer，向 {asked} 发送 Election。{last}"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests::instances;

    #[test]
    fn every_node_from_the_starter_up_holds_an_election_and_no_other() {
        let all = instances(&KIND, instance, pose);
        let answer = |it: &Instance, electors: &[usize]| {
            let up = |node: &usize| !it.down.contains(node);
            let number = match it.asked {
                Asked::WhoElects => return Answer::Picks(electors.to_vec()),
                Asked::Answers => electors.iter().map(|node| (node + 1..it.count).filter(up).count()).sum(),
                Asked::SentBy(node) => {
                    let elections = if electors.contains(&node) { it.count - 1 - node } else { 0 };
                    let announcements = if (0..it.count).rfind(up) == Some(node) { node } else { 0 };
                    electors.iter().filter(|it| **it < node).count() + elections + announcements
                }
            };
            Answer::Numbers(vec![number as i64])
        };
        let (mut only_starter, mut everybody) = (0, 0);
        for (it, problem) in &all {
            let up_from = |first| Vec::from_iter((first..it.count).filter(|node| !it.down.contains(node)));
            assert_eq!(problem.right, [answer(it, &up_from(it.starter))], "{it:?}");
            only_starter += usize::from(problem.is_right(&answer(it, &[it.starter])));
            everybody += usize::from(problem.is_right(&answer(it, &up_from(0))));
        }
        assert!(only_starter * 2 < all.len() && everybody * 10 <= all.len() * 6, "{only_starter} {everybody}");
    }

    /// CS425, spring 2023, homework 2, question 4b, for all but the starter.
    #[test]
    fn the_homework_of_illinois_comes_out_as_published() {
        for (node, published) in [(0, 0), (1, 0), (3, 3), (4, 7)] {
            let problem = pose(&Instance { count: 6, down: vec![5], starter: 2, asked: Asked::SentBy(node) }).unwrap();
            assert_eq!(problem.key().numbers(), [published]);
        }
    }
}
