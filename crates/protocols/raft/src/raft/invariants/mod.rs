//! Raft's monitor. After every event it checks the five properties of Figure 3 against the servers' states. While those
//! hold, it checks the guarantees to clients (promises.rs). It also checks liveness (service.rs).
//!
//! The monitor keeps the ghost state that the properties need: the leader of each term, every entry by index and term,
//! and the committed and applied entries. Logs are compared by the digests of their prefixes: two logs agree up to an
//! index exactly if their digests there do, so an event costs a few comparisons, plus one step per new entry.

mod alone;
mod service;
mod settled;

pub(super) use settled::Settled;

use super::promises::Promises;
use super::{Entry, Index, Log, Raft, Server, Settings, Term, View};
use alone::DecidedAlone;
use netsplit_sim::digest::{StateHasher, digest};
use netsplit_sim::ordered::Map;
use netsplit_sim::{Bilingual, EventId, Evidence, Monitor, NodeId, Reported, Scene, Violation, World, told};
use service::Service;
use settled::{Known, first_difference, settle};
use std::hash::Hash;

/// Raft's monitor, with its ghost state.
#[derive(Clone, Default)]
pub struct Invariants {
    /// The state of each server at its last event; `None` after a crash.
    last: Vec<Option<Glimpse>>,
    /// Who led each term.
    leaders: Map<Term, Seen>,
    /// Every entry there has ever been, with the digest of the log up to it.
    entries: Map<(Index, Term), Known>,
    /// What was committed, from index 1 on.
    committed: Vec<Settled>,
    /// What was applied, from index 1 on.
    applied: Vec<Settled>,
    /// The digest of the state machine after each index; kept only if snapshots are on.
    states: Map<Index, (u64, Seen)>,
    reported: Reported,
    promises: Promises,
    /// Commits by servers that are a majority by themselves, which a crash may still undo.
    alone: DecidedAlone,
    /// Whether such a server had a lying disk. The guarantees to clients are then not checked.
    lied_to: bool,
    service: Service,
}

/// The node and event at which something was first seen.
#[derive(Clone, Copy)]
pub(super) struct Seen {
    pub node: NodeId,
    pub event: EventId,
}

/// The part of a server's state that the properties depend on.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Glimpse {
    term: Term,
    /// Since which event it leads this term, if it does.
    leads: Option<EventId>,
    last_index: Index,
    digest: Option<u64>,
    commit_index: Index,
    last_applied: Index,
}

impl Monitor<Raft> for Invariants {
    fn after(&mut self, scene: &Scene<Raft>) -> Result<(), Violation> {
        let safe = self.safety(scene);
        safe.and(self.service.after(scene))
    }
    fn hash_memory(&self, hasher: &mut StateHasher) {
        for (term, leader) in &self.leaders {
            (term, leader.node).hash(hasher);
        }
        self.entries.len().hash(hasher);
        for (place, known) in &self.entries {
            (place, known.digest).hash(hasher);
        }
        self.committed.len().hash(hasher);
        self.committed.iter().for_each(|settled| (settled.digest, settled.term).hash(hasher));
        self.applied.iter().for_each(|settled| settled.digest.hash(hasher));
    }
}

impl Invariants {
    /// The number of stale reads, in the read mode that allows them.
    pub(crate) fn stale_reads(&self) -> u64 {
        self.promises.stale_reads
    }

    fn safety(&mut self, scene: &Scene<Raft>) -> Result<(), Violation> {
        let Some(node) = scene.node else { return Ok(()) };
        let seen = Seen { node, event: scene.event };
        if self.last.len() <= node.index() {
            self.last.resize(node.index() + 1, None);
        }
        let known = self.promises.known();
        match scene.world.view(node) {
            Some(View::Server(server)) => {
                let figure_3 = self.server(scene.world, server, seen);
                figure_3.and_then(|()| self.clients(scene, &server.settings, known))
            }
            Some(View::Client(client)) => self.clients(scene, &client.settings, known),
            None => {
                self.last[node.index()] = None; // down: when it returns, only its disk is what it was
                self.believe_what_is_written(scene.world, node);
                self.alone.undo(node);
                Ok(())
            }
        }
    }

    fn server(&mut self, world: &World<Raft>, server: &Server, seen: Seen) -> Result<(), Violation> {
        let Seen { node, event } = seen;
        self.believe_what_is_written(world, node);
        self.promises.learn(&self.applied, server.settings.config.session_limit);
        if world.unsynced(node) > 0 && server.is_majority() {
            self.lied_to |= world.disk(node).1;
            self.alone.note(server, self.applied.len(), seen);
            return Ok(());
        }
        let before = self.last[node.index()];
        let now = glimpse(server, before, event);
        if before == Some(now) {
            return Ok(());
        }
        self.last[node.index()] = Some(now);
        let verdicts = [
            self.election_safety(server, seen),
            leader_append_only(server, before, now, seen),
            self.log_matching(world, server, seen),
            self.state_machine_safety(server, before, seen),
            self.leader_completeness(world, server, before, seen),
        ];
        self.reported.first_new(verdicts)?;
        self.promises.learn(&self.applied, server.settings.config.session_limit);
        match before.is_some_and(|before| before.last_applied == now.last_applied) || !self.reported.is_empty() {
            true => Ok(()),
            false => self.reported.first_new([self.promises.exactly_once(server, seen)]),
        }
    }

    /// Counts a server's lone commits once they are durable.
    fn believe_what_is_written(&mut self, world: &World<Raft>, node: NodeId) {
        for settled in self.alone.written(node, world.kept(node)) {
            for all in [&mut self.committed, &mut self.applied] {
                if all.len() as Index + 1 == settled.index {
                    all.push(settled.what.clone());
                }
            }
        }
    }

    /// Checks the guarantees to clients, but only while all other properties hold: they depend on them.
    fn clients(&mut self, scene: &Scene<Raft>, settings: &Settings, known: Index) -> Result<(), Violation> {
        if !self.reported.is_empty() || self.lied_to {
            return Ok(());
        }
        let verdict = self.promises.clients(scene, settings, known);
        self.reported.first_new([verdict])
    }
}

fn glimpse(server: &Server, before: Option<Glimpse>, event: EventId) -> Glimpse {
    let term = server.current_term();
    let since = before.filter(|before| before.term == term).and_then(|before| before.leads);
    let last_index = server.log().last_index();
    Glimpse {
        term,
        leads: server.is_leader().then(|| since.unwrap_or(event)),
        last_index,
        digest: server.log().digest_up_to(last_index),
        commit_index: server.commit_index(),
        last_applied: server.last_applied(),
    }
}

impl Invariants {
    /// A term has at most one leader.
    fn election_safety(&mut self, server: &Server, seen: Seen) -> Result<(), Violation> {
        if !server.is_leader() {
            return Ok(());
        }
        let term = server.current_term();
        let first = *self.leaders.entry(term).or_insert(seen);
        if first.node == seen.node {
            return Ok(());
        }
        let text = told!("became leader of term {term}", "成为任期 {term} 的领导者");
        violation("election-safety", seen, vec![first.evidence(text.clone()), seen.evidence(text)])
    }

    /// Two logs with an entry of the same index and term are equal up to it. The check goes backwards from the last
    /// entry and stops at a known one, because all entries before that are known too.
    fn log_matching(&mut self, world: &World<Raft>, server: &Server, seen: Seen) -> Result<(), Violation> {
        let log = server.log();
        let least = server.first_known().max(1);
        for index in (least..=log.last_index()).rev() {
            let entry = server.entry_at(index);
            let here = entry.map(|(entry, _, digest)| (entry.term, digest));
            let Some((term, digest)) = here.or_else(|| log.term_at(index).zip(log.digest_up_to(index))) else { break };
            let itself = entry.map(|(entry, before, _)| (before, entry.clone()));
            let known = self.entries.entry((index, term)).or_insert(Known { digest, itself: None, seen });
            known.itself = known.itself.take().or(itself.filter(|_| known.digest == digest));
            let Known { digest: known, seen: first, .. } = *known;
            if known != digest {
                let (theirs, ours) = difference(world, first.node, log, index);
                let evidence = vec![
                    first.evidence(told!(
                        [theirs],
                        "had an entry of term {term} at index {index}{theirs}",
                        "在索引 {index} 处曾有任期 {term} 的条目{theirs}"
                    )),
                    seen.evidence(told!(
                        [ours],
                        "has an entry of term {term} at index {index}{ours}",
                        "在索引 {index} 处有任期 {term} 的条目{ours}"
                    )),
                ];
                return violation("log-matching", seen, evidence);
            }
            if (first.node, first.event) != (seen.node, seen.event) {
                break;
            }
        }
        Ok(())
    }

    /// No two servers apply different entries at one index. A restarted server applies its log anew, from index 1.
    fn state_machine_safety(&mut self, server: &Server, before: Option<Glimpse>, seen: Seen) -> Result<(), Violation> {
        if server.last_applied() <= before.map_or(0, |before| before.last_applied) {
            return Ok(());
        }
        let applied = server.last_applied();
        if server.settings.config.snapshot_every > 0 {
            self.same_state(server, seen)?;
        }
        match settle(&mut self.applied, &self.entries, server, applied, seen) {
            None => Ok(()),
            Some((index, first)) => {
                let applied = |entry: Bilingual| {
                    told!([entry], "applied “{entry}” at index {index}", "在索引 {index} 处应用了“{entry}”")
                };
                let ours = server.log().get(index).map_or_else(|| told!("nothing", "无"), Entry::told);
                let evidence = vec![first.seen.evidence(applied(first.entry.told())), seen.evidence(applied(ours))];
                violation("state-machine-safety", seen, evidence)
            }
        }
    }

    /// A state machine restored from a snapshot equals the one that applying the entries produces.
    fn same_state(&mut self, server: &Server, seen: Seen) -> Result<(), Violation> {
        let (applied, state) = (server.last_applied(), digest(server.state_machine()));
        let (first_state, first) = *self.states.entry(applied).or_insert((state, seen));
        if first_state == state {
            return Ok(());
        }
        let text = told!("had applied all up to index {applied}", "已应用到索引 {applied}");
        let other = told!(
            "has applied all up to index {applied}, and its state machine is another",
            "已应用到索引 {applied}，状态机却不同"
        );
        violation("state-machine-safety", seen, vec![first.evidence(text), seen.evidence(other)])
    }

    /// An entry committed in a term is in the log of every leader of a later term. Checked when a leader is elected,
    /// and for existing leaders when an entry is committed in an earlier term.
    fn leader_completeness(
        &mut self,
        world: &World<Raft>,
        server: &Server,
        before: Option<Glimpse>,
        seen: Seen,
    ) -> Result<(), Violation> {
        let known = self.committed.len();
        // If servers disagree on what is committed, the other properties have said so.
        let _ = settle(&mut self.committed, &self.entries, server, server.commit_index(), seen);
        let term = server.current_term();
        let newly_leads = before.is_none_or(|before| before.leads.is_none() || before.term != term);
        if server.is_leader() && newly_leads {
            self.holds_all_committed(server, seen, seen.event)?;
        }
        if self.committed.len() > known {
            self.later_leaders_hold_it(world, term, seen)?;
        }
        Ok(())
    }

    /// Checks the leaders of later terms that are still in office. The logs that former leaders had are gone.
    fn later_leaders_hold_it(&self, world: &World<Raft>, term: Term, seen: Seen) -> Result<(), Violation> {
        for (&later, elected) in self.leaders.range(term + 1..) {
            if let Some(View::Server(leader)) = world.view(elected.node)
                && leader.is_leader()
                && leader.current_term() == later
            {
                self.holds_all_committed(leader, *elected, seen.event)?;
            }
        }
        Ok(())
    }

    fn holds_all_committed(&self, leader: &Server, elected: Seen, event: EventId) -> Result<(), Violation> {
        let (term, log) = (leader.current_term(), leader.log());
        let earlier = self.committed.iter().rposition(|settled| settled.term < term).map_or(0, |at| at + 1);
        let Some((index, missing)) = first_difference(&self.committed[..earlier], log) else {
            return Ok(());
        };
        let instead = match log.get(index) {
            Some(entry) => {
                let entry = entry.told();
                told!([entry], "with {entry} at index {index} instead", "索引 {index} 处却是“{entry}”")
            }
            None => {
                let end = end_of(log);
                told!([end], "without it: {end}", "却没有它：{end}")
            }
        };
        let (entry, committed_in) = (missing.entry.told(), missing.term);
        let committed = told!(
            [entry],
            "committed {entry} at index {index} in term {committed_in}",
            "在任期 {committed_in} 提交了索引 {index} 处的“{entry}”"
        );
        let mut evidence = vec![
            missing.seen.evidence(committed),
            elected.evidence(told!(
                [instead],
                "became leader of term {term} {instead}",
                "成为任期 {term} 的领导者，{instead}"
            )),
        ];
        Evidence::sort(&mut evidence);
        Err(Violation { invariant: "leader-completeness", event, evidence })
    }
}

/// A leader only adds to its log.
fn leader_append_only(server: &Server, before: Option<Glimpse>, now: Glimpse, seen: Seen) -> Result<(), Violation> {
    let Some((before, since)) = before.and_then(|before| Some((before, before.leads?))) else {
        return Ok(());
    };
    let leads_on = now.leads.is_some() && now.term == before.term;
    let log = server.log();
    let compacted = before.last_index < log.base_index(); // in a cluster of one, all in one event
    let as_before = || log.last_index() >= before.last_index && log.digest_up_to(before.last_index) == before.digest;
    if !leads_on || compacted || as_before() {
        return Ok(());
    }
    let was = Seen { event: since, ..seen };
    let end = end_of(log);
    let evidence = vec![
        was.evidence(told!(
            "became leader of term {}, and had {} entries until now",
            "成为任期 {} 的领导者，此前一直有 {} 个条目",
            before.term,
            before.last_index
        )),
        seen.evidence(told!(
            [end],
            "leads on, but its log is no longer what it was: {end}",
            "继续领导，日志却已不同于先前：{end}"
        )),
    ];
    violation("leader-append-only", seen, evidence)
}

/// Describes, for both logs, the first entry up to `upto` at which they differ. Empty if the other node is down or no
/// longer differs.
fn difference(world: &World<Raft>, other: NodeId, log: &Log, upto: Index) -> (Bilingual, Bilingual) {
    let Some(View::Server(other)) = world.view(other) else {
        return Default::default();
    };
    let differs = |index: &Index| log.get(*index) != other.log().get(*index);
    let Some(index) = (1..=upto).find(differs) else {
        return Default::default();
    };
    let before = |log: &Log| match log.get(index).map(Entry::told) {
        Some(entry) if index < upto => told!([entry], ", and {entry} at index {index}", "，索引 {index} 处是“{entry}”"),
        Some(entry) => told!([entry], ": {entry}", "：“{entry}”"),
        None => Bilingual::default(),
    };
    (before(other.log()), before(log))
}

fn end_of(log: &Log) -> Bilingual {
    let last = log.last_index();
    match log.get(last).map(Entry::told) {
        Some(entry) => {
            told!([entry], "its log ends with {entry} at index {last}", "日志的末尾是索引 {last} 处的“{entry}”")
        }
        None => told!("its log is empty", "日志为空"),
    }
}

impl Seen {
    pub fn evidence(self, text: Bilingual) -> Evidence {
        Evidence::new(self.node, self.event, text)
    }
}

pub(super) fn violation(invariant: &'static str, seen: Seen, evidence: Vec<Evidence>) -> Result<(), Violation> {
    Err(Violation { invariant, event: seen.event, evidence })
}
