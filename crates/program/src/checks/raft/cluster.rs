//! Checks each change of a node's state against Raft's rules.

use super::entries::{Entries, Position};
use super::invariants::{
    ANSWERS, COMPLETE, KEEPS, MATCHING, ON_MAJORITY, ONE_VOTE, OWN_TERM, RESTART, TERMS, VOTED_IN,
};
use super::state::State;
use crate::checks::breach::{At, Checked, Fact, breach, breach_at};
use netsplit_sim::{Bilingual, EventId, Localise, NodeId, told};
use std::collections::BTreeMap;

/// A node's persistent state, and the events in which its parts last changed.
#[derive(Clone, Copy, Default)]
struct Server {
    term: u64,
    vote: Option<NodeId>,
    voted: Option<At>,
    log: Position,
    logged: Option<At>,
    /// When it last sent something to another node.
    told: Option<At>,
}

#[derive(Clone, Default)]
pub(super) struct Cluster {
    /// A node that is down counts with its latest state.
    servers: Vec<Server>,
    /// What each had when it last told something to another. Until then, it need not have written it to a file.
    promised: Vec<Server>,
    /// The same for the time before.
    promised_before: Vec<Server>,
    /// The highest term that any node has shown.
    highest_term: u64,
    /// The votes of each term. Many programs show a vote only with their next change, so a node without one may have voted for
    /// anybody, until it shows its state again after the election.
    votes: BTreeMap<(u64, NodeId), Option<NodeId>>,
    /// The log of each candidate of a term.
    candidates: BTreeMap<(u64, NodeId), (At, Position)>,
    entries: Entries,
    /// The last entry that was committed in each term.
    commits: BTreeMap<u64, (At, Position)>,
    committed: Position,
}

impl Cluster {
    pub fn new(nodes: usize) -> Cluster {
        let servers = vec![Server::default(); nodes];
        Cluster { promised: servers.clone(), promised_before: servers.clone(), servers, ..Cluster::default() }
    }

    /// A node shows a state, perhaps the first since its start.
    pub fn shows(&mut self, at: At, state: &State, is_first: bool) -> Checked {
        let before = self.servers[at.node.index()];
        self.highest_term = self.highest_term.max(state.term);
        let promised = if is_first { self.promised[at.node.index()] } else { before };
        self.check_term_and_vote(at, state, &promised, is_first)?;
        let votes = (state.term, state.vote) != (before.term, before.vote);
        // A kill may have undone a later vote. The one that is back was checked when it was given.
        let is_restored = is_first && state.term <= before.term;
        if votes && !is_restored {
            self.check_candidate(at, state, before.log)?;
        }
        self.count_vote(at, state)?;
        if state.leads {
            self.check_leaders_log(at, state.term, before.log)?;
            self.entries.note_leader(at, state, before.log);
        }
        let log = self.entries.identify(at, state, [self.committed, before.log])?;
        let (voted, logged) =
            (votes.then_some(at).or(before.voted), (log != before.log).then_some(at).or(before.logged));
        self.servers[at.node.index()] = Server { term: state.term, vote: state.vote, voted, log, logged, ..before };
        if is_first {
            self.check_restored_log(at, log, &promised, before.log)?;
        } else {
            self.check_changed_log(at, state.term, log, &before)?;
        }
        self.check_commit(at, state, log)
    }

    /// A node sends something to another.
    pub fn tells(&mut self, at @ At { node, .. }: At) {
        self.servers[node.index()].told = Some(at);
        self.promised_before[node.index()] = self.promised[node.index()];
        self.promised[node.index()] = self.servers[node.index()];
    }

    /// A node was killed in that handler, before it had promised anything.
    pub fn takes_back(&mut self, node: NodeId) {
        self.promised[node.index()] = self.promised_before[node.index()];
    }

    /// A node must not make up a term when it restarts. It may have heard of a later one already, or stand at once.
    pub fn check_restored_term(&self, at: At, state: &State) -> Checked {
        let before = self.servers[at.node.index()];
        if before.told.is_none() || state.term <= self.highest_term + u64::from(state.vote == Some(at.node)) {
            return Ok(());
        }
        let then = told!("is in term {}", "处于任期 {}", before.term);
        let now = told!(
            "restarts in term {}, which no node has reached",
            "重启后处于任期 {}，而没有节点到过该任期",
            state.term
        );
        breach(RESTART, [(before.voted.unwrap_or(at), then), (at, now)])
    }

    /// A node acknowledges a write that a client asked for in an event. One entry may hold many writes, so all that is sure
    /// is that an entry which was made since then must be committed.
    pub fn acknowledges(&self, at: At, op: &str, asked: EventId) -> Checked {
        if self.entries.made(self.committed).is_some_and(|made| made.event > asked) {
            return Ok(());
        }
        let entry = self.entries.first_since(asked);
        let fact = match entry {
            Some(entry) => {
                let (count, all) = (self.copies(entry), self.servers.len());
                told!(
                    "acknowledges {op}, but its entry is on {count} of {all} nodes, and none shows it as committed",
                    "确认了 {op}，但它的条目只在 {all} 个节点中的 {count} 个上，且没有节点显示它已提交"
                )
            }
            None => told!("acknowledges {op}, which is in no log", "确认了 {op}，但它不在任何日志里"),
        };
        match entry {
            Some(entry) => breach_at(entry.index, ANSWERS, [(at, fact)]),
            None => breach(ANSWERS, [(at, fact)]),
        }
    }

    fn copies(&self, entry: Position) -> usize {
        self.servers.iter().filter(|server| self.entries.has(server.log, entry)).count()
    }

    /// The last entry that was committed in this term or before.
    fn committed_by(&self, term: u64) -> Position {
        self.commits.range(..=term).map(|(_, (_, entry))| *entry).max().unwrap_or_default()
    }

    fn is_majority(&self, count: usize) -> bool {
        2 * count > self.servers.len()
    }

    /// A vote for the node that leads the term already decides nothing.
    fn is_for_leader(&self, state: &State) -> bool {
        self.entries.terms.get(&state.term).is_some_and(|led| Some(led.elected.node) == state.vote)
    }

    fn check_term_and_vote(&self, at: At, state: &State, before: &Server, is_first: bool) -> Checked {
        let (term, earlier) = (state.term, before.term);
        let (invariant, then, now) = if term < earlier {
            (
                TERMS,
                told!("is in term {earlier}", "处于任期 {earlier}"),
                told!("is back in term {term}", "回到了任期 {term}"),
            )
        } else if term == earlier && before.vote.is_some() && state.vote != before.vote && !self.is_for_leader(state) {
            (ONE_VOTE, vote_in_words(before.vote, term), vote_in_words(state.vote, term))
        } else {
            return Ok(());
        };
        let then = (before.voted.unwrap_or(at), then);
        match is_first {
            true => breach(RESTART, [then, (at, told!([now], "{now} after its restart", "重启后{now}"))]),
            false => breach(invariant, [then, (at, told!([now], "{now} after that", "随后{now}"))]),
        }
    }

    fn check_candidate(&mut self, at: At, state: &State, log: Position) -> Checked {
        let Some(candidate) = state.vote.filter(|_| !self.is_for_leader(state)) else { return Ok(()) };
        let (key, term, id) = ((state.term, candidate), state.term, candidate.0);
        if candidate == at.node {
            self.candidates.insert(key, (at, log));
        }
        let Some((asked, behind)) = self.candidates.get(&key).filter(|(_, other)| *other < log) else { return Ok(()) };
        let (behind, own) = (behind.log_in_words(), log.log_in_words());
        let asks = told!([behind], "is a candidate in term {term} with {behind}", "是任期 {term} 的候选人，{behind}");
        let votes = told!([own], "votes for n{id}, although it has {own}", "投票给 n{id}，而自己的{own}");
        breach_at(log.index, COMPLETE, [(*asked, asks), (at, votes)])
    }

    fn count_vote(&mut self, at: At, state: &State) -> Checked {
        let (term, key) = (state.term, (state.term, at.node));
        let elected = self.entries.terms.get(&term).map(|led| led.elected);
        if elected.is_none() {
            self.votes.insert(key, state.vote);
        } else if !self.is_for_leader(state) {
            self.votes.remove(&key);
        }
        let Some(elected) = elected.or(state.leads.then_some(at)) else { return Ok(()) };
        let of_term = self.votes.range((term, NodeId(0))..(term + 1, NodeId(0)));
        let (count, all) =
            (of_term.filter(|(_, vote)| vote.is_none_or(|it| it == elected.node)).count(), self.servers.len());
        if self.is_majority(count) {
            return Ok(());
        }
        let fact = told!(
            "leads term {term}, but at most {count} of {all} nodes have it as their `votedFor` in that term",
            "成为任期 {term} 的领导者，但 {all} 个节点中至多 {count} 个在该任期的 `votedFor` 是它"
        );
        let last = (at.event != elected.event).then(|| (at, vote_in_words(state.vote, term)));
        breach(VOTED_IN, last.into_iter().chain([(elected, fact)]))
    }

    fn check_leaders_log(&self, at: At, term: u64, log: Position) -> Checked {
        // Votes can be so late that a later term has committed more meanwhile.
        match self.commits.range(..term).find(|(_, (_, entry))| !self.entries.has(log, *entry)) {
            Some((_, (then, entry))) => {
                let fact = told!("leads term {term} without that entry", "没有该条目却成为任期 {term} 的领导者");
                breach_at(entry.index, COMPLETE, [commits(*then, *entry), (at, fact)])
            }
            None => Ok(()),
        }
    }

    /// The log's end may have been waiting for its write, unless it is committed. If a leader counts it later, that fails.
    /// Entries that the node had replaced must not be back.
    fn check_restored_log(&self, at: At, log: Position, promised: &Server, latest: Position) -> Checked {
        let has_replaced = log < promised.log && !self.entries.has(promised.log, log) && !self.entries.has(latest, log);
        // A leader may send an entry before it has written it (Ongaro's thesis, 10.2.1). Later terms do not count its copy.
        let has_led = self.entries.terms.get(&promised.term).is_some_and(|led| led.elected.node == at.node);
        let committed = if has_led { self.committed_by(promised.term) } else { self.committed };
        let committed = self.entries.common(committed, latest);
        let needed = if has_replaced { promised.log } else { self.entries.common(promised.log, committed) };
        if self.entries.has(log, needed) {
            return Ok(());
        }
        let (index, needed, log) = (needed.index, needed.localise(), log.log_in_words());
        let had = told!([needed], "has {needed}", "有{needed}");
        let lost = told!([log], "restarts with {log}", "重启后{log}");
        breach_at(index, RESTART, [(promised.logged.unwrap_or(at), had), (at, lost)])
    }

    fn check_changed_log(&self, at: At, term: u64, log: Position, before: &Server) -> Checked {
        let of_leader = self.entries.terms.get(&term).map(|led| led.end).unwrap_or_default();
        if !self.entries.has(before.log, log) && !self.entries.has(of_leader, log) {
            let entry = log.localise();
            let fact = told!(
                [entry],
                "is in term {term}, and takes {entry}, which no leader of term {term} has",
                "处于任期 {term}，却接受了{entry}，而任期 {term} 的领导者没有它"
            );
            return breach_at(log.index, MATCHING, [(at, fact)]);
        }
        // A later term may have committed an entry without this copy, which the leader of this term may still overwrite.
        let committed = self.committed_by(term);
        let needed = self.entries.common(before.log, of_leader).max(self.entries.common(before.log, committed));
        if self.entries.has(log, needed) {
            return Ok(());
        }
        let fact = match self.entries.has(committed, needed) {
            true => told!("removes that entry, although it is committed", "删除了该条目，尽管它已提交"),
            false => told!(
                "removes that entry, although the leader of term {term} has it",
                "删除了该条目，尽管任期 {term} 的领导者有它"
            ),
        };
        let entry = needed.localise();
        breach_at(
            needed.index,
            KEEPS,
            [(before.logged.unwrap_or(at), told!([entry], "has {entry}", "有{entry}")), (at, fact)],
        )
    }

    fn check_commit(&mut self, at: At, &State { term, committed, last, .. }: &State, log: Position) -> Checked {
        let Some(entry) = self.entries.entry(log, committed) else {
            let fact = told!(
                "commits up to index {committed}, but its log ends at index {last}",
                "提交到索引 {committed}，但它的日志只到索引 {last}"
            );
            return breach_at(committed, ON_MAJORITY, [(at, fact)]);
        };
        if self.entries.has(self.committed, entry) {
            return Ok(());
        }
        let ((_, what), count, all) = (commits(at, entry), self.copies(entry), self.servers.len());
        if !self.is_majority(count) {
            let fact = told!(
                [what],
                "{what}, which only {count} of {all} nodes have shown",
                "{what}，但 {all} 个节点中只有 {count} 个显示有它"
            );
            let lacking = self.servers.iter().filter(|it| !self.entries.has(it.log, entry)).filter_map(|it| {
                let log = it.log.log_in_words();
                Some((it.told?, told!([log], "shows {log}", "显示{log}")))
            });
            // The latest one has most likely sent the answer that was counted.
            let latest = lacking.max_by_key(|(at, _)| at.event);
            return breach_at(committed, ON_MAJORITY, latest.into_iter().chain([(at, fact)]));
        }
        let first_own = self.entries.terms.get(&term).map(|led| Position { term, index: led.base.index + 1 });
        if !first_own.is_some_and(|own| self.is_majority(self.copies(own))) {
            let fact = told!(
                [what],
                "{what} in term {term}, before a majority has an entry of term {term}",
                "在任期 {term} {what}，而多数节点还没有任期 {term} 的条目"
            );
            return breach_at(committed, OWN_TERM, [(at, fact)]);
        }
        self.commits.insert(term, (at, entry));
        self.committed = entry;
        Ok(())
    }
}

fn commits(at: At, entry: Position) -> Fact {
    let entry = entry.localise();
    (at, told!([entry], "commits {entry}", "提交了{entry}"))
}

fn vote_in_words(vote: Option<NodeId>, term: u64) -> Bilingual {
    match vote {
        Some(NodeId(id)) => told!("votes for n{id} in term {term}", "在任期 {term} 投票给 n{id}"),
        None => told!("shows no vote in term {term}", "在任期 {term} 没有显示投票"),
    }
}
