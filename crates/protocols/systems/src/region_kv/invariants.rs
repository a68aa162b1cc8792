//! The region store's invariants. A region's true state is that of the replica that has applied the most of its log.
//! What clients could know comes from the engine's trace, not from any process's own view.

use super::request::Txn;
use super::{Op, Peer, RegionId, RegionKv, Ret, State, Store, Text, Timestamp, View};
use netsplit_common::shared::answers::Answers;
use netsplit_common::shared::calm::{Healed, patience_for};
use netsplit_common::shared::ghost::fault;
use netsplit_common::shared::kv;
use netsplit_common::shared::record::Record;
use netsplit_raft::raft::{Index, Term};
use netsplit_sim::ordered::Map;
use netsplit_sim::{
    Bilingual, EventId, Evidence, Monitor, NodeId, OpId, Operation, Reported, Scene, Span, Time, Violation, World, told,
};
use std::sync::Arc;

/// What has been seen so far.
#[derive(Clone, Default)]
pub struct Invariants {
    /// Each region, as it is where it is applied furthest; and who led it last.
    regions: Map<RegionId, Truth>,
    /// The replicas of each store, as they last were.
    replicas: Map<(NodeId, RegionId), Glimpse>,
    transactions: Transactions,
    /// How often regions have changed their replicas or leaders since everything works.
    moves: (Option<Time>, u32),
    healed: Healed,
    answers: Answers,
    reported: Reported,
}

/// A region.
#[derive(Clone)]
struct Truth {
    state: Arc<State>,
    leader: Option<NodeId>,
    /// Whether it is part of another one.
    over: bool,
}

/// What a replica must not go back behind.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Glimpse {
    peer: Peer,
    term: Term,
    applied: Index,
    event: EventId,
}

/// What clients know of transactions.
#[derive(Clone, Default)]
struct Transactions {
    /// The latest commit of which a client had heard when each operation was asked for.
    asked: Map<OpId, Option<Heard>>,
    latest: Option<Heard>,
    /// When each transaction took effect, by its start.
    commits: Map<Timestamp, Timestamp>,
    /// When each key was written, and where that was answered.
    written: Map<Text, Vec<Heard>>,
    /// The transactions that were committed or rolled back for some key.
    ended: Map<Txn, (bool, NodeId, EventId)>,
}

/// Somebody heard of a commit.
#[derive(Clone, Copy)]
struct Heard {
    at: Timestamp,
    node: NodeId,
    event: EventId,
}

type Verdict = Result<(), Violation>;

impl Monitor<RegionKv> for Invariants {
    fn after(&mut self, scene: &Scene<RegionKv>) -> Verdict {
        let since = self.healed.after(scene);
        if since != self.moves.0 {
            self.moves = (since, 0);
        }
        let healed = &self.healed;
        let answered = self.answers.after(scene, || patience(scene.world), |span| healed.lasted(scene, span));
        let Some(at) = scene.node else { return answered };
        let verdicts = match scene.world.view(at) {
            Some(View::Store(store)) => self.store(scene, at, store),
            Some(View::Client(_)) => self.client(scene),
            Some(View::Driver(_)) => Vec::new(),
            None => {
                // Down: when it returns, only its disk is what it was.
                self.replicas.retain(|(node, _), _| *node != at);
                Vec::new()
            }
        };
        self.reported.first_new(verdicts).and(answered)
    }
}

fn broken(invariant: &'static str, event: EventId, evidence: Vec<Evidence>) -> Verdict {
    Err(Violation { invariant, event, evidence })
}

impl Invariants {
    // --- Regions

    fn store(&mut self, scene: &Scene<RegionKv>, at: NodeId, store: &Store) -> Vec<Verdict> {
        if self.regions.is_empty() {
            let first = store.settings().regions.iter().cloned();
            let truth = |region| Truth { state: Arc::new(State::new(region)), leader: None, over: false };
            self.regions = first.map(|region| (region.id, truth(region))).collect();
        }
        let restarted = matches!(fault(scene), Some("restart" | "wipe"));
        let (mut verdicts, mut changed) = (Vec::new(), false);
        for id in store.touched.0.iter().copied() {
            if !restarted {
                verdicts.push(self.remembers(scene, at, store, id));
            }
            let Some((kept, replica)) = store.replica(id) else {
                self.replicas.remove(&(at, id));
                continue;
            };
            let glimpse = Glimpse {
                peer: kept.peer,
                term: replica.server().current_term(),
                applied: kept.state.applied,
                event: scene.event,
            };
            self.replicas.insert((at, id), glimpse);
            if replica.leads() {
                verdicts.push(self.one_lease(scene, at, store, id));
                verdicts.push(self.led(scene, at, id));
            }
            let known = self.regions.get(&id).map(epoch);
            self.learn(store, id);
            changed |= self.regions.get(&id).map(epoch) != known;
        }
        for (txn, committed) in store.ended.0.iter().copied() {
            verdicts.push(self.transactions.all_or_nothing(txn, committed, at, scene.event));
        }
        if changed {
            verdicts.extend([self.one_region(scene, at), self.moved(scene, at)]);
        }
        verdicts
    }

    /// A replica that counts is still there, and has all that it had.
    fn remembers(&self, scene: &Scene<RegionKv>, at: NodeId, store: &Store, id: RegionId) -> Verdict {
        let (Some(before), Some(truth)) = (self.replicas.get(&(at, id)), self.regions.get(&id)) else { return Ok(()) };
        let text = match store.replica(id) {
            Some((kept, _)) if kept.peer != before.peer => return Ok(()), // another one is to take its place
            Some((kept, replica))
                if (replica.server().current_term(), kept.state.applied) < (before.term, before.applied) =>
            {
                told!("began region {id} anew, from entry {}", "从第 {} 个条目重新开始了区域 {id}", kept.state.applied)
            }
            None if !truth.over && truth.state.region.peers.contains(&before.peer) => {
                told!("removed its replica of region {id}, which counts", "移除了区域 {id} 的有表决权的副本")
            }
            _ => return Ok(()),
        };
        let had = told!("had applied {} entries of region {id}", "已应用区域 {id} 的 {} 个条目", before.applied);
        let evidence = vec![Evidence::new(at, before.event, had), Evidence::new(at, scene.event, text)];
        broken("replicas-remember", scene.event, evidence)
    }

    /// Two stores that each could answer reads of a region without asking anybody.
    fn one_lease(&self, scene: &Scene<RegionKv>, at: NodeId, store: &Store, id: RegionId) -> Verdict {
        let world = scene.world;
        let holds = |node: NodeId, store: &Store| {
            let lease = store.replica(id).and_then(|(_, replica)| replica.server().lease());
            lease.is_some_and(|until| world.clock(node).counted(world.now()) < until)
        };
        if !holds(at, store) {
            return Ok(());
        }
        let Some((kept, _)) = store.replica(id) else { return Ok(()) };
        let others =
            kept.state.region.peers.iter().map(|peer| store.settings().store_of(*peer)).filter(|node| *node != at);
        let mut holding = others.filter(|node| match world.view(*node) {
            Some(View::Store(store)) => holds(*node, store),
            _ => false,
        });
        let Some(other) = holding.next() else { return Ok(()) };
        let text = told!("has the lease of region {id}", "持有区域 {id} 的租约");
        let evidence =
            vec![Evidence::new(other, world.latest(other), text.clone()), Evidence::new(at, scene.event, text)];
        broken("one-lease", scene.event, evidence)
    }

    fn led(&mut self, scene: &Scene<RegionKv>, at: NodeId, id: RegionId) -> Verdict {
        let Some(truth) = self.regions.get_mut(&id).filter(|truth| truth.leader != Some(at)) else { return Ok(()) };
        truth.leader = Some(at);
        self.moved(scene, at)
    }

    /// While nothing changes outside, regions are moved a few times and then no more.
    fn moved(&mut self, scene: &Scene<RegionKv>, at: NodeId) -> Verdict {
        let (since, moves) = &mut self.moves;
        *moves += 1;
        let most = 20 + 10 * self.regions.len() as u32;
        if since.is_none() || *moves <= most {
            return Ok(());
        }
        let text =
            told!("moved once more: {moves} moves since everything works", "又一次迁移：一切正常以来已有 {moves} 次");
        broken("balance-settles", scene.event, vec![Evidence::new(at, scene.event, text)])
    }

    /// Something was applied here, perhaps first.
    fn learn(&mut self, store: &Store, id: RegionId) {
        let Some((kept, _)) = store.replica(id) else { return };
        let known = self.regions.get(&id);
        let from = known.map_or(0, |truth| truth.state.applied);
        if kept.state.applied <= from {
            return;
        }
        let before = known.map(|truth| truth.state.region.version);
        let (leader, over) = known.map_or((None, false), |truth| (truth.leader, truth.over));
        let is_new = before != Some(kept.state.region.version);
        self.regions.insert(id, Truth { state: kept.state.clone(), leader, over });
        for absorbed in kept.state.absorbed().filter(|_| is_new) {
            if let Some(truth) = self.regions.get_mut(absorbed) {
                truth.over = true;
            }
        }
    }

    /// The regions lie one beside the other, without gaps.
    fn one_region(&self, scene: &Scene<RegionKv>, at: NodeId) -> Verdict {
        let mut all: Vec<_> = self.live().map(|state| &state.region).collect();
        all.sort_by(|one, other| one.start.cmp(&other.start));
        let wrong = all.windows(2).find(|pair| !pair[0].is_before(pair[1]));
        let Some([one, other]) = wrong else { return Ok(()) };
        let text = told!(
            "has region {} next to region {}: some key between them is in both, or in none",
            "区域 {} 与区域 {} 相邻，其间有键同属两者或不属任何一个",
            one.id,
            other.id
        );
        broken("one-region", scene.event, vec![Evidence::new(at, scene.event, text)])
    }

    fn live(&self) -> impl Iterator<Item = &State> {
        self.regions.values().filter(|truth| !truth.over).map(|truth| &*truth.state)
    }

    // --- Clients

    fn client(&mut self, scene: &Scene<RegionKv>) -> Vec<Verdict> {
        if let Some(operation) = scene.history.invoked_in(scene.event) {
            self.transactions.asked.insert(operation.id, self.transactions.latest);
        }
        let answered: Vec<_> = scene.history.answered_in(scene.event).collect();
        answered.into_iter().map(|operation| self.answered(operation, scene.event)).collect()
    }

    fn answered(&mut self, operation: &Operation<RegionKv>, event: EventId) -> Verdict {
        let asked = self.transactions.asked.remove(&operation.id).flatten();
        match (&operation.op, &operation.answer) {
            (Op::Key(op), Some((.., Ret::Key(kv::Ret::Ok)))) => self.nothing_lost(operation, op, event),
            (Op::Deal(_), Some((.., Ret::Deal(outcome)))) => match outcome.record() {
                Some(record) => self.transactions.answered(record, asked, operation.node, event),
                None => Ok(()),
            },
            _ => Ok(()),
        }
    }

    /// The region that has the key knows of the write.
    fn nothing_lost(&self, operation: &Operation<RegionKv>, op: &kv::Op, event: EventId) -> Verdict {
        let Some(state) = self.live().find(|state| state.region.covers(op.key())) else { return Ok(()) };
        if state.answered(operation.node) >= Some(operation.id) {
            return Ok(());
        }
        let region = state.region.id;
        let text = told!(
            "was told that this is done: {op}. But region {region}, which has the key, knows nothing of it",
            "得知“{op}”已完成，而拥有该键的区域 {region} 对此一无所知"
        );
        broken("nothing-lost", event, vec![Evidence::new(operation.node, event, text)])
    }

    /// How many regions there are.
    pub(super) fn count(&self) -> u64 {
        self.live().count() as u64
    }
}

/// The epochs of a region.
fn epoch(truth: &Truth) -> (u64, u64) {
    (truth.state.region.version, truth.state.region.configuration)
}

impl Transactions {
    fn all_or_nothing(&mut self, txn: Txn, committed: bool, node: NodeId, event: EventId) -> Verdict {
        let (first, where_, when) = *self.ended.entry(txn).or_insert((committed, node, event));
        if first == committed {
            return Ok(());
        }
        let told = |committed: bool| -> Bilingual {
            let start = txn.start;
            match committed {
                true => told!("committed the transaction of {start}", "提交了 {start} 的事务"),
                false => told!("rolled the transaction of {start} back", "回滚了 {start} 的事务"),
            }
        };
        let evidence = vec![Evidence::new(where_, when, told(first)), Evidence::new(node, event, told(committed))];
        broken("all-or-nothing", event, evidence)
    }

    fn answered(&mut self, record: &Record, asked: Option<Heard>, node: NodeId, event: EventId) -> Verdict {
        let verdict = time_goes_forward(record, asked, node, event).and(self.snapshot(record, node, event));
        if record.commit > 0 {
            let heard = Heard { at: record.commit, node, event };
            if self.latest.is_none_or(|latest| latest.at < heard.at) {
                self.latest = Some(heard);
            }
            self.commits.insert(record.start, record.commit);
            for key in &record.wrote {
                let written = self.written.entry(key.clone()).or_default();
                let place = written.partition_point(|one| one.at < heard.at);
                written.insert(place, heard);
            }
        }
        verdict
    }

    /// What it read is no older than what somebody had written by then.
    fn snapshot(&self, record: &Record, node: NodeId, event: EventId) -> Verdict {
        for (key, by) in &record.read {
            let written = self.written.get(key).map_or(&[][..], |all| &all[..]);
            let upto = written.partition_point(|one| one.at <= record.start);
            let Some(last) = upto.checked_sub(1).map(|at| written[at]) else { continue };
            let read = if *by == 0 { Some(0) } else { self.commits.get(by).copied() };
            if read.is_none_or(|read| read >= last.at) {
                continue;
            }
            let evidence = vec![
                Evidence::new(last.node, last.event, told!("had written {key} at {}", "已在 {} 写入 {key}", last.at)),
                Evidence::new(
                    node,
                    event,
                    told!("began at {} and read an older {key}", "于 {} 开始，却读到更旧的 {key}", record.start),
                ),
            ];
            return broken("snapshot", event, evidence);
        }
        Ok(())
    }
}

fn time_goes_forward(record: &Record, asked: Option<Heard>, node: NodeId, event: EventId) -> Verdict {
    let Some(before) = asked.filter(|before| before.at >= record.start) else { return Ok(()) };
    let evidence = vec![
        Evidence::new(before.node, before.event, told!("had committed at {}", "已在 {} 提交", before.at)),
        Evidence::new(
            node,
            event,
            told!(
                "asked for its transaction later, and that began at {}",
                "之后才请求事务，其开始时间却为 {}",
                record.start
            ),
        ),
    ];
    broken("time-goes-forward", event, evidence)
}

/// How much the busiest store and an average one are asked for, per second.
pub(super) fn loads(world: &World<RegionKv>) -> [u64; 2] {
    let stores = world.ids().filter_map(|node| match world.view(node)? {
        View::Store(store) => Some(u64::from(store.load())),
        _ => None,
    });
    let loads: Vec<u64> = stores.collect();
    let sum: u64 = loads.iter().sum();
    [loads.iter().copied().max().unwrap_or(0), sum / (loads.len() as u64).max(1)]
}

/// How long an answer may take where everything works: a region elects a leader, a lock is met that nobody takes off, and each
/// question may be lost.
fn patience(world: &World<RegionKv>) -> Span {
    let config = world.ids().find_map(|node| match world.view(node)? {
        View::Store(store) => Some(&store.settings().config),
        _ => None,
    });
    let Some(config) = config else { return Span::ZERO };
    let rounds =
        config.client_timeout.scale(10, 1) + config.election_timeout.1.scale(10, 1) + config.lock_wait.scale(60, 1);
    rounds + config.replace_after + patience_for(world, 60)
}
