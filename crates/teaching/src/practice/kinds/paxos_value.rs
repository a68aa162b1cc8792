//! Paxos, phase 2: which value must a proposer propose after these promises?

use super::numbered_nodes::{id, listed, name, shuffled};
use crate::practice::draw::Draw;
use crate::practice::play::Play;
use crate::practice::{Answer, Choice, Explanation, Form, Kind, Picks, Pose, Problem, Scene, Size};
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{Span, Time};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "paxos-value",
    title: words("Which value?", "提议哪个值？"),
    rule: words(
        "With promises from a majority, a Paxos proposer must propose the value of the highest ballot that they report. Only if \
         they report none may it propose its own.",
        "得到多数派的承诺后，Paxos 提议者必须提议这些承诺所报告的值中提案编号最大的那个。\
         只有它们都没有报告值时，才可以提议自己的值。",
    ),
    lesson: "lesson/duelling-proposers",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

const VALUES: [&str; 5] = ["A", "B", "C", "D", "E"];
/// The promises are on their way back...
const PROMISED: Time = Time(Span::millis(17).0);
/// ...and then the proposal is on its way.
const PROPOSED: Time = Time(Span::millis(27).0);

/// Ordered by ballot.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Accepted {
    round: u64,
    proposer: usize,
    value: &'static str,
}

impl Accepted {
    fn ballot(self) -> String {
        format!("{}.{}", self.round, self.proposer + 1)
    }
}

#[derive(Clone, Debug)]
struct Instance {
    accepted: Vec<Option<Accepted>>,
    /// A bare majority, which begins with the proposer.
    promisers: Vec<usize>,
    wish: &'static str,
}

impl Instance {
    /// What the promises report, and from whom.
    fn reports(&self) -> Vec<(Accepted, usize)> {
        self.promisers.iter().filter_map(|server| Some((self.accepted[*server]?, *server))).collect()
    }

    fn count(&self, value: &str) -> usize {
        self.reports().iter().filter(|(it, _)| it.value == value).count()
    }
}

/// Makes up a history, so that the state is reachable: each earlier ballot had the promises of a majority, took the value that they
/// allowed, and was accepted by its proposer and perhaps others. The last one's request for promises reached everybody.
fn instance(draw: &mut Draw) -> Option<Instance> {
    let count = if draw.size == Size::Large && draw.one_in(3) { 7 } else { draw.by_size([3, 5, 5]) };
    let (majority, mut values, mut round) = (count / 2 + 1, VALUES, 0);
    draw.shuffle(&mut values);
    let mut accepted: Vec<Option<Accepted>> = vec![None; count];
    let ballots = if draw.aim(6) == 0 { 1 } else { draw.within(draw.by_size([2..=2, 2..=3, 2..=4])) as usize };
    for wish in &values[1..=ballots] {
        let mut servers = shuffled(draw, count);
        if draw.one_in(2) {
            // A new value needs a majority that has accepted nothing, so these come first.
            let (fresh, others): (Vec<usize>, Vec<usize>) = servers.iter().partition(|it| accepted[**it].is_none());
            servers = [fresh, others].concat();
        }
        let found = servers[..majority].iter().filter_map(|server| accepted[*server]).max();
        round += draw.within(1..=2);
        // A first value on just under half can be the commonest without being chosen.
        let reached = if accepted.iter().all(Option::is_none) { majority - 1 } else { 1 + draw.index(majority) };
        for server in &servers[..reached] {
            accepted[*server] =
                Some(Accepted { round, proposer: servers[0], value: found.map_or(wish, |it| it.value) });
        }
    }
    let it = Instance { accepted, promisers: shuffled(draw, count)[..majority].to_vec(), wish: values[0] };
    let (reports, latest) = (it.reports(), it.accepted.iter().flatten().max()?.value);
    let highest = reports.iter().max().map(|(it, _)| it.value);
    let is_rivalled =
        |least| reports.iter().any(|(other, _)| Some(other.value) != highest && it.count(other.value) >= least);
    let is_telling = match draw.aim(6) {
        0 => highest.is_none(),
        // The proposer does not hear of the latest value.
        1 => highest.is_some_and(|value| value != latest),
        _ => is_rivalled(if draw.size == Size::Small { 1 } else { it.count(highest?) + usize::from(draw.aim(6) > 2) }),
    };
    is_telling.then_some(it)
}

fn promises(it: &Instance) -> Option<Play> {
    let (count, proposer) = (it.accepted.len(), name(it.promisers[0]));
    let mut file = format!(
        "protocol = 'paxos'\npace = '10ms'\nnodes.server = {count}\nnetwork.latency = '10ms'\ndisk.write = '0ms'\n\
         [[timeline]]\nat = '1ms'\ninvoke = '{proposer}'\nop.propose.value = '{}'\n",
        it.wish
    );
    for deaf in (0..count).filter(|server| !it.promisers.contains(server)) {
        file +=
            &format!("[[timeline]]\nat = '6ms'\ndrop = {{ from = '{proposer}', to = '{}', nth = 0 }}\n", name(deaf));
    }
    file += "[start]\n";
    for (server, accepted) in it.accepted.iter().enumerate() {
        file.extend(accepted.map(|it| format!("{}.accepted = '{} {}'\n", name(server), it.ballot(), it.value)));
    }
    let mut play = Play::of(&file)?;
    play.run_to(PROMISED);
    Some(play)
}

fn pose(it: &Instance) -> Option<Problem> {
    let mut play = promises(it)?;
    let figure = play.scene(PictureKind::Phases);
    play.run_to(PROPOSED);
    let proposed = play.state(id(it.promisers[0]), "/phase/proposing/value")?;
    let mut values = vec![it.wish];
    for value in it.accepted.iter().flatten().map(|it| it.value) {
        if !values.contains(&value) {
            values.insert(values.partition_point(|it| *it < value), value);
        }
    }
    let right = values.iter().position(|value| proposed == *value)?;
    let (count, who, wish) = (it.accepted.len(), name(it.promisers[0]), it.wish);
    // A phone's figure has no room for the ballots.
    let report = |server: &usize| match it.accepted[*server] {
        Some(it) => told!(
            "{} last accepted [[{}]] in ballot {}",
            "{0} 最近在提案 {2} 中接受了 [[{1}]]",
            name(*server),
            it.value,
            it.ballot()
        ),
        None => told!("{} has accepted nothing", "{} 没有接受过值", name(*server)),
    };
    let promisers = Vec::from_iter((0..count).filter(|server| it.promisers.contains(server)));
    let reports = Bilingual::joined(&Vec::from_iter(promisers.iter().map(report)), words("; ", "；"));
    let promisers = listed(&promisers);
    let (it, scene) = (it.clone(), Scene { look: vec![id(it.promisers[0])], ..play.scene(PictureKind::Phases) });
    Some(Problem {
        given: told!(
            [promisers, reports],
            "All {count} Paxos servers are acceptors. {who} wants [[{wish}]], and begins a ballot above all earlier ones. Only \
             {promisers} promise. {reports}. Ballots compare as decimals do: 2.1 is above 1.3.",
            "{count} 台 Paxos 服务器都是接受者。{who} 想提议 [[{wish}]]，发起了一个编号比以往都大的提案。\
             只有 {promisers} 作出承诺。\
             {reports}。提案编号可按小数比较：2.1 大于 1.3。"
        ),
        figure_in_words: in_words(&it),
        question: told!("Which value does {who} propose?", "{who} 会提议哪个值？"),
        figure,
        form: Form::Choices(Picks::One, values.iter().map(|it| Choice::of(told!("[[{it}]]", "[[{it}]]"))).collect()),
        right: vec![Answer::Picks(vec![right])],
        explain: Box::new(move |answer| {
            let sentence = explain(&it, values[right], values.get(*answer.picks().first()?)?)?;
            Some(Explanation { sentence, scene: scene.clone() })
        }),
    })
}

fn in_words(it: &Instance) -> Bilingual {
    let one = |(server, accepted): (usize, &Option<Accepted>)| match accepted {
        Some(it) => told!("{}: [[{}]] in ballot {}", "{0}：提案 {2} 的 [[{1}]]", name(server), it.value, it.ballot()),
        None => told!("{}: nothing", "{}：无", name(server)),
    };
    let all = Bilingual::joined(&Vec::from_iter(it.accepted.iter().enumerate().map(one)), words("; ", "；"));
    told!([all], "What each has accepted last: {all}.", "各自最近接受的值：{all}。")
}

fn explain(it: &Instance, proposed: &str, said: &str) -> Option<Bilingual> {
    let (who, reports) = (name(it.promisers[0]), it.reports());
    let latest = |value: &str| reports.iter().filter(|(it, _)| it.value == value).max();
    let why = match latest(proposed) {
        Some((it, from)) => told!(
            "the highest ballot in the promises is {}, in which {} accepted [[{proposed}]]",
            "承诺中编号最大的提案是 {}，{} 在其中接受了 [[{proposed}]]",
            it.ballot(),
            name(*from)
        ),
        None => told!(
            "no promise reports a value, so it is free to propose its own",
            "没有承诺报告任何值，所以它可以提议自己的值"
        ),
    };
    Some(match latest(said) {
        _ if said == proposed => {
            told!([why], "{who} goes only by what it hears: {why}.", "{who} 只依据它听到的消息：{why}。")
        }
        _ if said == it.wish => {
            told!([why], "{who} must give up its own [[{said}]]: {why}.", "{who} 必须放弃自己的 [[{said}]]：{why}。")
        }
        Some(_) if it.count(said) > it.count(proposed) => {
            told!(
                [why],
                "It does not count that [[{said}]] is reported more often: {why}.",
                "[[{said}]] 被报告的次数更多，但这不算数：{why}。"
            )
        }
        Some((older, _)) => told!(
            [why],
            "[[{said}]] is from ballot {}, but {why}.",
            "[[{said}]] 来自提案 {}，但{why}。",
            older.ballot()
        ),
        None => {
            let holder = name(it.accepted.iter().position(|it| it.is_some_and(|it| it.value == said))?);
            told!(
                [why],
                "{holder} does not answer, so {who} never hears of [[{said}]]: {why}.",
                "{holder} 没有响应，所以 {who} 不知道 [[{said}]]；{why}。"
            )
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests::instances;

    fn key(problem: &Problem) -> String {
        problem.form.write(problem.key()).en.replace(['[', ']'], "")
    }

    #[test]
    fn the_highest_reported_ballot_decides_and_not_the_wish_or_the_count() {
        let all = instances(&KIND, instance, pose);
        let (mut own, mut commonest) = (0, 0);
        for (it, problem) in &all {
            let reported = || it.promisers.iter().filter_map(|server| it.accepted[*server]);
            let value = reported().max_by_key(|it| (it.round, it.proposer)).map_or(it.wish, |it| it.value);
            assert_eq!(key(problem), value, "{it:?}");
            own += usize::from(value == it.wish);
            commonest +=
                usize::from(reported().all(|other| other.value == value || it.count(other.value) < it.count(value)));
        }
        assert!(own > 0 && own * 3 < all.len(), "{own}");
        assert!(commonest > 0 && commonest * 2 < all.len(), "{commonest}");
    }

    /// CS425, spring 2023, homework 2, questions 6c and 6f.
    #[test]
    fn the_homework_of_illinois_comes_out_as_published() {
        let twenty = Some(Accepted { round: 2, proposer: 0, value: "20" });
        for (second, published) in [(twenty, "20"), (None, "25")] {
            let it = Instance { accepted: vec![twenty, second, None], promisers: vec![2, 1], wish: "25" };
            assert_eq!(key(&pose(&it).unwrap()), published);
        }
    }
}
