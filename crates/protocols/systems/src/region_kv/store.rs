//! A store: replicas of many regions that share one disk and one network.
//!
//! The store performs the I/O that each region's Raft server asks for. A request goes through the leader's log, every
//! replica applies it, and the leader answers. A read bypasses the log: Raft confirms that the replica leads, usually
//! by its lease, and then the replica's state is up to date.

use super::config::RareBug;
use super::replica::{Kept, Replica};
use super::request::{Command, Merge};
use super::state::{Change, RegionOutcome, State};
use super::{Bug, Line, Msg, Peer, Region, RegionId, RegionKv, Settings, Timer, View};
use crate::refusals;
use netsplit_common::shared::kv;
use netsplit_raft::raft::{self, Raft};
use netsplit_sim::card::Card;
use netsplit_sim::digest::{Derived, Digested};
use netsplit_sim::ordered::Map;
use netsplit_sim::{Cell, Cx, Effect, Face, Fixed, Input, Level, NodeId, OpId, Process, Prominence, Span, Time};
use serde::Serialize;
use std::collections::VecDeque;
use std::sync::Arc;

/// What a store has on its disk.
#[derive(Clone, Hash, Default, Serialize)]
pub struct StoreDisk {
    /// Whether it has ever been up.
    founded: bool,
    /// Its replicas, by region.
    pub replicas: Map<RegionId, Digested<Kept>>,
    /// The latest replica of each region that it had and has no more.
    gone: Map<RegionId, Peer>,
}

/// A store.
#[derive(Clone, Hash, Serialize)]
pub struct Store {
    #[serde(skip)]
    pub(super) settings: Fixed<Settings>,
    #[serde(skip)]
    me: Derived<NodeId>,
    #[serde(skip)]
    pub(super) disk: StoreDisk,
    /// Its replicas, by region.
    pub(super) replicas: Map<RegionId, Digested<Replica>>,
    /// The regions whose split it waits for, and when the first message for each came, by its monotonic clock.
    #[serde(skip_serializing_if = "Map::is_empty")]
    awaited: Map<RegionId, Span>,
    /// How many reads and writes it has passed on to Raft: their names there.
    pub(super) given: u32,
    /// What Raft has told it to do and it has not done yet; nothing between two events.
    #[serde(skip)]
    todo: Derived<VecDeque<(RegionId, Input<Raft>)>>,
    /// The regions of which something changed here in this event, for whoever watches.
    #[serde(skip)]
    pub(super) touched: Derived<Vec<RegionId>>,
    /// What the entries that it applied in this event have changed, each with its region and index.
    #[serde(skip)]
    pub(super) changes: Derived<Vec<(RegionId, raft::Index, Change)>>,
}

impl Process<RegionKv> for Store {
    type Config = Settings;
    type Disk = StoreDisk;

    fn boot(settings: &Arc<Settings>, disk: StoreDisk, cx: &mut Cx<RegionKv>) -> Store {
        let mut store = Store {
            settings: Fixed::new(settings),
            me: Derived(cx.me),
            disk,
            replicas: Map::new(),
            awaited: Map::new(),
            given: 0,
            todo: Derived::default(),
            touched: Derived::default(),
            changes: Derived::default(),
        };
        if !std::mem::replace(&mut store.disk.founded, true) {
            for region in settings.regions.clone() {
                store.found(State::new(region), cx);
            }
        } else {
            for id in store.disk.replicas.keys().copied().collect::<Vec<_>>() {
                store.start(id, cx);
            }
        }
        store.work(None, cx);
        cx.set_timer(Timer::Tick, settings.config.tick..settings.config.tick);
        store
    }

    fn disk(&self) -> &StoreDisk {
        &self.disk
    }

    fn on_op(&mut self, id: OpId, _op: super::Op, cx: &mut Cx<RegionKv>) {
        cx.reply(id, super::Ret::Key(kv::Ret::NotHere));
    }

    fn on_msg(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<RegionKv>) {
        self.forget_what_was_seen();
        match msg {
            Msg::Raft { region, from, to, body, state } => self.on_raft(region, (from, to), body, state, cx),
            Msg::Ask { call, region, request } => self.on_ask(from, call, region, request, cx),
            Msg::Beat { regions } => self.on_beat(from, regions, cx),
            Msg::Awake { region } => {
                self.wake(region, cx);
            }
            Msg::Order(order) => self.on_order(order, cx),
            Msg::Route { route } => self.offer(route, cx),
            Msg::Absorb { source } => {
                let Some(Merge { start, .. }) = &source.merging else { return };
                if let Some(id) = self.leading(start) {
                    self.propose(id, Command::Absorb { source, asks: from }, cx);
                }
            }
            Msg::RefuseMerge { region, version } => {
                cx.line(Line::Thaw);
                self.propose(region, Command::Thaw { version }, cx);
            }
            _ => {} // for others
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<RegionKv>) {
        self.forget_what_was_seen();
        match timer {
            Timer::Tick => self.on_tick(cx),
            Timer::Raft(region, timer) => {
                let asleep = self.replicas.get_mut(&region).is_some_and(|replica| replica.sleeps_through(timer));
                if !asleep {
                    self.todo.0.push_back((region, Input::Timer(timer)));
                    self.work(None, cx);
                }
            }
            _ => {} // for others
        }
    }

    fn view(&self) -> View<'_> {
        View::Store(self)
    }

    fn card(&self, _me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        Some(super::card::store(self.regions().map(|(kept, replica)| (&*kept.state, replica.leads()))))
    }

    fn disk_card(_settings: &Settings, disk: &StoreDisk) -> Option<Card> {
        Some(super::card::store(disk.replicas.values().map(|kept| (&*kept.state, false))))
    }

    fn face(&self) -> Face {
        let leads = self.replicas.values().filter(|replica| replica.leads()).count() as u64;
        let mut held: Vec<(&Region, bool)> =
            self.regions().map(|(kept, replica)| (&kept.state.region, replica.leads())).collect();
        held.sort_by_key(|(region, _)| &region.start);
        let cell = |(region, leads): (&Region, bool)| Cell {
            tone: region.id,
            solid: leads,
            text: if region.start.is_empty() { "-".to_owned() } else { region.start.to_string() },
        };
        let tick = self.settings.config.tick;
        let load = |(kept, replica): (&Kept, &Replica)| {
            let value = replica.load(&kept.state, tick).requests.into();
            (replica.leads() && value > 0).then_some(Level { tone: kept.state.region.id, value, of: 0 })
        };
        Face {
            role: if leads > 0 { "leader" } else { "store" },
            prominence: if leads > 0 { Prominence::Leading } else { Prominence::Plain },
            headline: Some(("leads", leads)),
            strip: held.into_iter().map(cell).collect(),
            shares: true,
            levels: self.regions().filter_map(load).collect(),
            site: (self.settings.config.sites > 1).then(|| self.settings.site(self.me.0)),
            ..Face::default()
        }
    }
}

impl Store {
    /// Its replicas.
    pub fn regions(&self) -> impl Iterator<Item = (&Kept, &Replica)> {
        self.disk.replicas.values().map(|kept| &**kept).zip(self.replicas.values().map(|replica| &**replica))
    }
    /// A replica.
    pub(crate) fn replica(&self, region: RegionId) -> Option<(&Kept, &Replica)> {
        Some((self.disk.replicas.get(&region)?, self.replicas.get(&region)?))
    }
    /// How much the regions that it leads are asked for, per second.
    pub fn load(&self) -> u32 {
        let tick = self.settings.config.tick;
        self.regions()
            .filter(|(_, replica)| replica.leads())
            .map(|(kept, it)| it.load(&kept.state, tick).requests)
            .sum()
    }
    /// What it knows from the start.
    pub(crate) fn settings(&self) -> &Settings {
        &self.settings
    }

    fn forget_what_was_seen(&mut self) {
        self.touched.0.clear();
        self.changes.0.clear();
    }

    // --- Replicas come and go

    /// A region begins here, if this store is to have a replica of it and has never had one. A replica that began before
    /// the split was applied may have voted and stored entries, and must not forget that.
    fn found(&mut self, state: State, cx: &mut Cx<RegionKv>) {
        let (id, me) = (state.region.id, self.settings.peer(cx.me, 0));
        let Some(peer) = me.filter(|peer| state.region.peers.contains(peer)) else { return };
        let overwrites =
            self.settings.broken(Bug::SplitStartsEarly) || self.settings.repeats(RareBug::LateSplitOverwrites);
        if self.disk.gone.contains_key(&id) || self.disk.replicas.contains_key(&id) && !overwrites {
            return;
        }
        self.touched.0.push(id);
        self.disk.replicas.insert(id, Digested::new(Kept::founded(peer, state, &self.settings)));
        self.start(id, cx);
    }

    fn start(&mut self, id: RegionId, cx: &mut Cx<RegionKv>) {
        let Some(kept) = self.disk.replicas.get(&id) else { return };
        self.awaited.remove(&id);
        let (replica, effects) = kept.boot(cx);
        self.replicas.insert(id, Digested::new(replica));
        self.carry_out(id, effects, cx);
    }

    pub(super) fn remove(&mut self, id: RegionId, cx: &mut Cx<RegionKv>) {
        let Some(kept) = self.disk.replicas.remove(&id) else { return };
        cx.line(Line::Remove);
        self.touched.0.push(id);
        self.disk.gone.insert(id, kept.peer);
        self.replicas.remove(&id);
        for timer in raft::Timer::ALL {
            cx.cancel_timer(Timer::Raft(id, timer));
        }
    }

    /// Whether a message for a replica is for one that is here. A message begins an empty replica, unless the store has had
    /// that one or a later one, or still waits for the split that makes it.
    fn is_here(&mut self, id: RegionId, peer: Peer, cx: &mut Cx<RegionKv>) -> bool {
        let generation = |peer| self.settings.generation(peer);
        let here = self.disk.replicas.get(&id).map(|kept| kept.peer);
        if here == Some(peer) {
            return true;
        }
        let latest = here.or(self.disk.gone.get(&id).copied());
        let old = latest.is_some_and(|latest| generation(latest) >= generation(peer));
        if old || generation(peer) == 0 && self.awaits_split(id, cx) {
            return false;
        }
        self.remove(id, cx);
        cx.line(Line::Add);
        let region = Region { id, start: "".into(), end: Some("".into()), version: 0, configuration: 0, peers: vec![] };
        self.disk.replicas.insert(id, Digested::new(Kept::added(peer, region, &self.settings)));
        self.start(id, cx);
        true
    }

    /// A replica that is as old as its region begins with the split, which spares it a snapshot. But the store may never
    /// apply that split: a snapshot of the old region can skip it, or its replica of the old region can be removed first. So
    /// it waits for one election timeout only. Otherwise the new region could lack a majority for ever.
    fn awaits_split(&mut self, id: RegionId, cx: &Cx<RegionKv>) -> bool {
        if self.settings.broken(Bug::SplitStartsEarly) {
            return false;
        }
        let since = *self.awaited.entry(id).or_insert(cx.counted());
        let (_, longest) = self.settings.config.election_timeout;
        cx.counted() < since + longest || self.settings.repeats(RareBug::SnapshotSkipsSplit)
    }

    // --- Raft

    fn on_raft(
        &mut self,
        id: RegionId,
        (from, to): (Peer, Peer),
        body: raft::Msg,
        state: Option<Arc<State>>,
        cx: &mut Cx<RegionKv>,
    ) {
        if self.is_here(id, to, cx) {
            // The answers to the last heartbeats come when the leader sleeps already.
            if !matches!(body, raft::Msg::AppendEntriesReply(_)) {
                self.wake(id, cx);
            }
            self.todo.0.push_back((id, Input::Msg(from, body)));
            self.work(state.as_ref(), cx);
        }
    }

    /// Does what there is to do, and what follows from it. `sent` is the state that came with a snapshot.
    pub(super) fn work(&mut self, sent: Option<&Arc<State>>, cx: &mut Cx<RegionKv>) {
        while let Some((id, input)) = self.todo.0.pop_front() {
            self.touched.0.push(id);
            let (Some(replica), Some(kept)) = (self.replicas.get_mut(&id), self.disk.replicas.get(&id)) else {
                continue;
            };
            let effects = replica.on(input, kept.peer, cx);
            self.apply(id, sent, cx);
            self.carry_out(id, effects, cx);
            if let (Some(replica), Some(kept)) = (self.replicas.get(&id), self.disk.replicas.get_mut(&id))
                && kept.is_behind(replica)
            {
                kept.write(replica);
            }
        }
    }

    fn carry_out(&mut self, id: RegionId, effects: Vec<Effect<Raft>>, cx: &mut Cx<RegionKv>) {
        let Some(kept) = self.disk.replicas.get(&id) else { return };
        let (from, state) = (kept.peer, kept.state.clone());
        for effect in effects {
            match effect {
                Effect::Send(to, body) => {
                    // A snapshot of the log is nothing without what the log has made.
                    let state = matches!(body, raft::Msg::InstallSnapshot(_)).then(|| state.clone());
                    cx.send(self.settings.store_of(to), Msg::Raft { region: id, from, to, body, state });
                }
                Effect::SetTimer(timer, after) => cx.set_timer(Timer::Raft(id, timer), after),
                Effect::CancelTimer(timer) => cx.cancel_timer(Timer::Raft(id, timer)),
                Effect::Reply(name, ret) => self.on_confirmed(id, name, &ret, cx),
                Effect::Line(line) => refusals::tell(refusals::of_raft(line), cx),
            }
        }
    }

    /// What is committed becomes part of the state.
    fn apply(&mut self, id: RegionId, sent: Option<&Arc<State>>, cx: &mut Cx<RegionKv>) {
        while let (Some(replica), Some(kept)) = (self.replicas.get(&id), self.disk.replicas.get_mut(&id)) {
            let (server, next) = (replica.server(), kept.state.applied + 1);
            if next > server.last_applied() {
                return;
            }
            let Some(entry) = server.applied_entry(next) else {
                let Some(sent) = sent.filter(|sent| sent.region.id == id && sent.applied >= next) else { return };
                cx.line(Line::TakeState);
                kept.state = sent.clone();
                continue;
            };
            let (command, leads) = (entry.command.clone(), replica.leads());
            let state = Arc::make_mut(&mut kept.state);
            state.applied = next;
            let outcome = match command {
                raft::Command::Foreign(command) => command.get().map(|command| state.run(command, &self.settings)),
                raft::Command::Configure(it) if !it.is_joint() => {
                    state.configure(it.servers.clone());
                    None
                }
                _ => None,
            };
            self.changes.0.extend(state.change.0.take().map(|change| (id, next, change)));
            self.on_outcome(id, outcome.unwrap_or(RegionOutcome::Nothing), leads, cx);
        }
    }

    fn on_outcome(&mut self, old: RegionId, outcome: RegionOutcome, leads: bool, cx: &mut Cx<RegionKv>) {
        match outcome {
            RegionOutcome::Answer(client, call, answer) if leads => {
                cx.line(Line::Answer);
                cx.send(client, Msg::Answer { call, answer });
            }
            RegionOutcome::Split(state) => {
                cx.line(Line::Split);
                let id = state.region.id;
                self.found(*state, cx);
                if leads {
                    // The others hear at once that the split is committed. Who led both parts is the first to stand for
                    // election in the new one.
                    self.todo.0.push_back((old, Input::Timer(raft::Timer::Heartbeat)));
                    self.todo.0.push_back((id, Input::Timer(raft::Timer::Election)));
                }
            }
            RegionOutcome::Refused(store, region, version) if leads => {
                cx.line(Line::RefuseMerge);
                cx.send(store, Msg::RefuseMerge { region, version });
            }
            _ => {}
        }
    }

    /// Something is to stand in a region's log, if this replica leads.
    pub(super) fn propose(&mut self, id: RegionId, command: Command, cx: &mut Cx<RegionKv>) {
        self.manage(id, raft::Op::Foreign(raft::Foreign::new(command)), cx);
    }

    /// Asks Raft for something.
    pub(super) fn manage(&mut self, id: RegionId, op: raft::Op, cx: &mut Cx<RegionKv>) {
        let name = self.name();
        self.ask_raft(id, name, op, cx);
    }
    /// The same under a name by which the answer is known.
    pub(super) fn ask_raft(&mut self, id: RegionId, name: OpId, op: raft::Op, cx: &mut Cx<RegionKv>) {
        self.wake(id, cx);
        self.todo.0.push_back((id, Input::Op(name, op)));
        self.work(None, cx);
    }

    pub(super) fn name(&mut self) -> OpId {
        self.given = self.given.wrapping_add(1);
        OpId(self.given)
    }
}
