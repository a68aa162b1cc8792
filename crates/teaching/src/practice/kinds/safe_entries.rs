//! Raft's Figure 8: which entries can no later leader overwrite?

use super::numbered_nodes::{id, listed, name};
use super::raft_logs::{Logs, end, leads, scene, voters};
use crate::practice::draw::Draw;
use crate::practice::play::Play;
use crate::practice::{Answer, Counted, Explanation, Field, Form, Kind, Pose, Problem, Quantity};
use netsplit_sim::{Span, Time};
use netsplit_text::{told, words};

pub(super) const KIND: Kind = Kind {
    name: "safe-entries",
    title: words("Safe entries", "安全的条目"),
    rule: words(
        "A Raft entry can be overwritten as long as a server that lacks it can win an election. Copies on a majority rule that \
         out if they were made in the entry's own term; later copies may not.",
        "只要缺少某个条目的服务器还能当选，这个 Raft 条目就可能被覆盖。在条目自己的任期内复制到多数派，就排除了这种可能；之后才复制则未必。",
    ),
    lesson: "raft/figure-8-rule-off",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

/// By then a new leader has brought every log in line with its own.
const REPAIRED: Time = Time(Span::millis(140).0);

#[derive(Clone)]
struct Instance {
    logs: Logs,
    /// The server whose entries are asked about: the last leader, or one with the same log.
    owner: usize,
}

impl Instance {
    /// How many of the owner's entries a log has.
    fn shared(&self, log: &[u64]) -> usize {
        self.logs.0[self.owner].iter().zip(log).take_while(|(own, other)| own == other).count()
    }

    /// How many servers have the owner's entry at an index.
    fn copies(&self, index: usize) -> usize {
        self.logs.0.iter().filter(|log| self.shared(log) >= index).count()
    }

    fn on_majority(&self) -> usize {
        (1..).take_while(|index| self.copies(*index) * 2 > self.logs.0.len()).count()
    }

    /// How many of the owner's entries are left after a new leader's run.
    fn kept(&self, play: &Play) -> Option<usize> {
        let log = play.state(id(self.owner), "/log")?;
        Some(self.shared(&Vec::from_iter(log.as_array()?.iter().filter_map(|entry| entry["term"].as_u64()))))
    }
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let terms = draw.within(draw.by_size([3..=3, 3..=4, 4..=5]));
    let logs = Logs::draw(draw, terms)?;
    let it = Instance { owner: (0..logs.0.len()).max_by_key(|server| end(&logs.0[*server]))?, logs };
    let (own, on_majority) = (&it.logs.0[it.owner], it.on_majority());
    let safe = it.logs.not_behind_a_majority(&end).iter().map(|server| it.shared(&it.logs.0[*server])).min()?;
    // Mostly a majority is not enough, and otherwise it need not be everybody.
    let is_telling =
        if draw.aim(3) == 0 { safe == on_majority && it.copies(safe) < it.logs.0.len() } else { safe < on_majority };
    (is_telling && safe < own.len()).then_some(it)
}

fn pose(it: &Instance) -> Option<Problem> {
    let (logs, owner) = (&it.logs, name(it.owner));
    let (mut winners, mut kept) = (Vec::new(), Vec::new());
    for server in 0..logs.0.len() {
        let mut play = logs.election(server, true)?;
        if leads(&play, server) {
            play.run_to(REPAIRED);
            winners.push(server);
            kept.push(it.kept(&play)?);
        }
    }
    let safe = *kept.iter().min()?;
    // A log with a later term that lacks a surviving entry might win a later election, which these runs would not show.
    let term = *logs.0[it.owner].get(safe.checked_sub(1)?)?;
    if logs.0.iter().any(|log| it.shared(log) < safe && end(log).0 > term) {
        return None;
    }
    let (it, rival) = (it.clone(), winners[kept.iter().position(|count| *count == safe)?]);
    Some(Problem {
        given: told!(
            "All {} Raft servers are up, and none leads. An entry is safe if no future leader can overwrite it, whoever wins the \
             elections. Each entry is written as its term, and indices count from 1.",
            "{} 台 Raft 服务器都在运行，没有领导者。如果无论谁当选，今后的领导者都不可能覆盖某个条目，它就是安全的。每个条目用它的任期表示，索引从 1 开始。",
            logs.0.len()
        ),
        figure_in_words: logs.in_words(),
        question: told!("Up to which index are {owner}'s entries safe?", "{owner} 的条目到哪个索引为止是安全的？"),
        figure: scene(&logs.start(true)?, &[it.owner]),
        form: Form::Fields(vec![Field::of(
            words("Last safe index", "最后一个安全的索引"),
            Quantity::Number(Counted::Entries),
        )]),
        right: vec![Answer::Numbers(vec![safe as i64])],
        explain: Box::new(move |answer| explain(&it, &winners, rival, *answer.numbers().first()?)),
    })
}

/// `rival` is the winner that overwrites most.
fn explain(it: &Instance, winners: &[usize], rival: usize, said: i64) -> Option<Explanation> {
    let mut play = it.logs.election(rival, true)?;
    let (voters, winners) = (listed(&voters(&play, rival)), listed(winners));
    // The moment of the win still has the entry in question, and no later commit.
    let scene = scene(&play, &[rival, it.owner]);
    play.run_to(REPAIRED);
    let (safe, count, owner, who) = (it.kept(&play)?, it.logs.0.len(), name(it.owner), name(rival));
    let (lost, copies) = (safe + 1, it.copies(safe + 1));
    let sentence = if said < safe as i64 {
        told!(
            [winners],
            "Only {winners} can win, and each of them has {owner}'s entries up to index {safe}. So these stay, also when {who} leads.",
            "只有 {winners} 可能当选，而它们都有 {owner} 到索引 {safe} 为止的条目。所以即使 {who} 当选，这些条目也会保留。"
        )
    } else if said == safe as i64 {
        told!(
            [winners],
            "Only {winners} can win, and each has the entries up to index {safe}. But {who} wins here, and will overwrite {owner}'s entry at index {lost}.",
            "只有 {winners} 可能当选，它们都有到索引 {safe} 为止的条目。但 {who} 在这里当选，将覆盖 {owner} 在索引 {lost} 处的条目。"
        )
    } else if lost <= it.on_majority() {
        told!(
            [voters],
            "{owner}'s entry at index {lost} is on {copies} of {count} servers, but a majority is not enough. {who}'s log ends in term {}, \
             so it wins with help from {voters}, and will overwrite the entry.",
            "{owner} 在索引 {lost} 处的条目存在于 {copies}/{count} 台服务器上，但多数派还不够。{who} 的日志止于任期 {}，所以它靠 {voters} \
             的票当选，随后将覆盖该条目。",
            end(&it.logs.0[rival]).0
        )
    } else {
        told!(
            [voters],
            "{who} lacks {owner}'s entry at index {lost}, yet it wins with help from {voters}, and will overwrite the entry.",
            "{who} 没有 {owner} 在索引 {lost} 处的条目，却能靠 {voters} 的票当选，随后将覆盖该条目。"
        )
    };
    Some(Explanation { sentence, scene })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests::instances;

    #[test]
    fn an_entry_is_safe_on_a_majority_if_no_log_without_it_ends_later() {
        let all = instances(&KIND, instance, pose);
        let (mut by_majority, mut by_all) = (0, 0);
        for (it, problem) in &all {
            let (logs, own) = (&it.logs.0, &it.logs.0[it.owner]);
            let lacking = |index: usize| logs.iter().filter(move |log| !log.starts_with(&own[..index]));
            let is_safe = |index: &usize| {
                lacking(*index).count() <= logs.len() / 2 && lacking(*index).all(|log| log.last() <= own.get(index - 1))
            };
            let safe = (1..=own.len()).rfind(is_safe).unwrap();
            assert_eq!(problem.key().numbers(), [safe as i64], "{logs:?}");
            by_majority += usize::from(safe == it.on_majority());
            by_all += usize::from(lacking(safe).count() == 0);
        }
        assert!(by_majority > 0 && by_majority * 2 < all.len(), "{by_majority}");
        assert!(by_all * 10 <= all.len() * 6, "{by_all}");
    }

    /// Question 2.
    #[test]
    fn ongaros_raft_quiz_comes_out_as_published() {
        let problem = pose(&Instance { logs: Logs::of("1122224 1113 11222 1 112222"), owner: 0 }).unwrap();
        assert_eq!(problem.key().numbers(), [2]);
    }
}
