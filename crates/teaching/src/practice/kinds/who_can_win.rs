//! Raft's election restriction: which servers can become the leader with these logs?

use super::numbered_nodes::{any_of, first_mistake, listed, name};
use super::raft_logs::{Logs, end, leads, scene, voters};
use crate::practice::draw::Draw;
use crate::practice::wording::sentences;
use crate::practice::{Answer, Explanation, Kind, Pose, Problem};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "who-can-win",
    title: words("Who can win?", "谁能当选？"),
    rule: words(
        "A Raft candidate needs a majority, counting itself. A voter refuses it if the voter's own log is newer: it ends in a \
         later term, or in the same term and is longer.",
        "Raft 候选人需要多数票，包括自己的一票。如果投票者的日志比候选人的新，它就会拒绝：最后一个条目的任期更大，或任期相同而日志更长。",
    ),
    lesson: "lesson/a-log-that-a-majority-keeps",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

struct Instance {
    logs: Logs,
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let terms = draw.within(draw.by_size([2..=3, 2..=3, 4..=5]));
    let logs = Logs::draw(draw, terms)?;
    let by_end = logs.not_behind_a_majority(&end);
    let by_length = logs.not_behind_a_majority(&|log| (0, log.len()));
    let by_term = logs.not_behind_a_majority(&|log| (end(log).0, 0));
    // Mostly the lengths alone mislead, and often the last terms alone do.
    let aim = draw.aim(4);
    let is_telling = (aim == 0 || by_length != by_end) && (aim > draw.by_size([0, 1, 2]) || by_term != by_end);
    is_telling.then_some(Instance { logs })
}

fn pose(Instance { logs }: &Instance) -> Option<Problem> {
    let (start, count) = (logs.start(false)?, logs.0.len());
    let mut winners = Vec::new();
    for server in 0..count {
        winners.extend(leads(&logs.election(server, false)?, server).then_some(server));
    }
    let logs = logs.clone();
    Some(Problem {
        given: told!(
            "All {count} Raft servers are up and in the same term, and none leads. Any of them may time out first. Each log entry is written as its term.",
            "{count} 台 Raft 服务器都在运行，任期相同，没有领导者。任何一台都可能最先超时。每个日志条目用它的任期表示。"
        ),
        figure_in_words: logs.in_words(),
        question: told!("Which servers can win the next election?", "哪些服务器可能赢得下一次选举？"),
        figure: scene(&start, &[]),
        form: any_of(start.names()),
        right: vec![Answer::Picks(winners.clone())],
        explain: Box::new(move |answer| {
            // A right answer is shown the closest win.
            let oldest = winners.iter().copied().min_by_key(|server| end(&logs.0[*server]));
            explain(&logs, first_mistake(answer, &winners).or(oldest)?)
        }),
    })
}

fn explain(logs: &Logs, candidate: usize) -> Option<Explanation> {
    let play = logs.election(candidate, false)?;
    let (voters, count, who) = (voters(&play, candidate), logs.0.len(), name(candidate));
    let (votes, length) = (voters.len() + 1, |server: &usize| logs.0[*server].len());
    // The voter that surprises most is the one with the longest log that agrees, or with the shortest that refuses.
    let (outcome, voter) = if leads(&play, candidate) {
        let names = listed(&voters);
        let wins = told!(
            [names],
            "{who} wins with {votes} of {count} votes, from itself and from {names}.",
            "{who} 得到 {names} 的票，加上自己的一票，以 {votes}/{count} 当选。"
        );
        (wins, voters.iter().copied().max_by_key(length)?)
    } else {
        let loses = told!(
            "{who} gets only {votes} of {count} votes, counting its own.",
            "算上自己的一票，{who} 也只得到 {votes}/{count} 票。"
        );
        (loses, (0..count).filter(|it| *it != candidate && !voters.contains(it)).min_by_key(length)?)
    };
    let sentence = sentences(&[outcome, reason(logs, voter, candidate, voters.contains(&voter))]);
    Some(Explanation { sentence, scene: scene(&play, &[candidate]) })
}

fn reason(logs: &Logs, voter: usize, candidate: usize, agrees: bool) -> Bilingual {
    let ((term, length), (theirs, their_length)) = (end(&logs.0[voter]), end(&logs.0[candidate]));
    let (voter, who) = (name(voter), name(candidate));
    let does =
        if agrees { told!("{voter} agrees", "{voter} 同意") } else { told!("{voter} refuses", "{voter} 拒绝") };
    if term == theirs {
        if length == their_length {
            return told!([does], "{does}: an equal log is good enough.", "{does}：日志一样新就够了。");
        }
        let its = if length < their_length { words("shorter", "更短") } else { words("longer", "更长") };
        return told!(
            [does, its],
            "{does}: both logs end in term {term}, and {voter}'s is {its}.",
            "{does}：两份日志都止于任期 {term}，而 {voter} 的{its}。"
        );
    }
    let despite = match agrees {
        true if length > their_length => words(" despite its longer log", "，尽管它的日志更长"),
        false if length < their_length => words(" despite its shorter log", "，尽管它的日志更短"),
        _ => words("", ""),
    };
    told!(
        [does, despite],
        "{does}{despite}: its last entry has term {term}, and {who}'s has term {theirs}.",
        "{does}{despite}：它的最后一个条目属于任期 {term}，{who} 的属于任期 {theirs}。"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests::instances;

    fn winners(logs: &Logs, votes: impl Fn(&[u64], &[u64]) -> bool) -> Answer {
        let wins = |own: &[u64]| logs.0.iter().filter(|voter| votes(voter, own)).count() > logs.0.len() / 2;
        Answer::Picks((0..logs.0.len()).filter(|it| wins(&logs.0[*it])).collect())
    }

    #[test]
    fn the_last_term_counts_first_and_then_the_length_and_neither_is_enough() {
        let all = instances(&KIND, instance, pose);
        let (mut by_length, mut by_term) = (0, 0);
        for (Instance { logs }, problem) in &all {
            let rule = |voter: &[u64], own: &[u64]| {
                own.last() > voter.last() || own.last() == voter.last() && own.len() >= voter.len()
            };
            assert_eq!(problem.right, [winners(logs, rule)], "{logs:?}");
            by_length += usize::from(problem.is_right(&winners(logs, |voter, own| own.len() >= voter.len())));
            by_term += usize::from(problem.is_right(&winners(logs, |voter, own| own.last() >= voter.last())));
        }
        assert!(by_length > 0 && by_length * 2 < all.len(), "{by_length}");
        assert!(by_term * 10 <= all.len() * 6, "{by_term}");
    }

    /// Question 2. Its answer names the followers, and n1 has led the last term.
    #[test]
    fn ongaros_raft_quiz_comes_out_as_published() {
        let problem = pose(&Instance { logs: Logs::of("1122224 1113 11222 1 112222") }).unwrap();
        assert_eq!(problem.key().picks(), [0, 1, 4]);
    }
}
