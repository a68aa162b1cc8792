//! Plays a run by hand, in episodes. In each, one node times out or gets requests a few times, and only a group of nodes hears of
//! it. Often the last exchange stops half way. All other messages wait, and may arrive in any later episode.
//!
//! Most bugs of replication need no more than this: a few rounds, each with another group (Drăgoi, Enea, Ozkan, Majumdar,
//! Niksic: Testing Consensus Implementations Using Communication Closure, 2020).

use super::Attack;
use super::client_load::ClientLoad;
use crate::hunt::coverage::leads;
use crate::sweep;
use netsplit_run::by_hand::make_move;
use netsplit_run::{Tree, names};
use netsplit_sim::trace::Fate;
use netsplit_sim::{Control, Intervention, MsgId, MsgName, NodeId};
use std::ops::Range;

/// A run ends after so many episodes in a row in which nothing could happen.
const MOST_IDLE: u32 = 8;
/// An exchange that is played to its end has at most so many messages for each node of its group. Some never end.
const LONGEST_EXCHANGE: usize = 16;
/// One that stops has fewer rounds of messages than this.
const MOST_ROUNDS: u64 = 5;

/// How often each thing happens in one run: once in so many chances, or never for 0. A run that has everything is seldom
/// deep (Groce et al.: Swarm Testing, 2012).
#[derive(Clone, Copy)]
struct Odds {
    /// After so many rounds of messages most exchanges stop, if they do: 2 is after the promises and before the proposal.
    stops_after: Option<u64>,
    /// An episode has at most so many exchanges, once its node leads.
    most_exchanges: u64,
    /// Its last exchange is played to its end.
    complete: u64,
    /// A group has any size, and not that of a bare majority.
    any_group: u64,
    /// Another node of the group acts.
    other_node: u64,
    /// An exchange begins with messages that have waited.
    old_message: u64,
    /// A node goes on with its exchange that has stopped.
    resume: u64,
    /// A node of the group restarts after an episode.
    restart: u64,
    duplicate: u64,
    /// Whether what a node sends to itself waits, like the messages to nodes outside the group.
    own_messages_wait: bool,
}

impl Attack {
    /// Takes the run over, and plays about so many events.
    pub fn play_by_hand(&mut self, events: u32) {
        let Some(odds) = self.take_over() else { return };
        self.episodes(&odds, events);
    }

    /// Takes the run over. A node does something twice, perhaps with a restart in between. Only then does it get the answers to its
    /// first attempt, or copies of them. They mislead it if it does not check their ballot or id, or has used that twice.
    pub fn play_with_stale_answers(&mut self, events: u32) {
        let Some(usual) = self.take_over() else { return };
        let node = self.anybody();
        let everybody = Vec::from_iter((0..self.shown.len() as u16).map(NodeId));
        let group = if self.draw.one_in(2) { everybody } else { self.group_of(node, &usual) };
        let own_messages_wait = self.draw.one_in(2);
        // An exchange that stops after one round leaves its answers waiting.
        let odds = Odds { stops_after: Some(1), duplicate: 1, old_message: 0, own_messages_wait, ..usual };
        let (first, stops) = (self.next_message(), self.draw.one_in(2));
        self.act(node, &group, &odds);
        self.exchange(first..self.next_message(), &group, stops, &odds);
        if self.draw.one_in(2) {
            self.restart(node);
        }

        let mut stale: Vec<MsgName> = self.in_flight().iter().map(|mail| mail.name).collect();
        stale.retain(|name| name.to == node && name.from != node);
        stale.truncate(self.draw.between(1, 2 * group.len() as u64) as usize);
        let second = self.next_message();
        self.act(node, &group, &Odds { old_message: 0, ..usual });
        stale.into_iter().for_each(|name| self.deliver(name, &usual));
        // If nobody hears of the second attempt, the others may do something that conflicts with it.
        if self.draw.one_in(2) {
            self.exchange(second..self.next_message(), &group, false, &usual);
        }
        self.episodes(&usual, events);
    }

    /// Switches to playing by hand, and draws the run's odds.
    fn take_over(&mut self) -> Option<Odds> {
        make_move(&mut *self.session, Intervention::Control(Control::ByHand(true))).ok()?;
        self.look();
        self.is_short = true;
        self.phase.client_load = ClientLoad::draw(&mut self.draw, self.about, sweep::requests(self.about), true);
        // So few requests meet only if they share their keys.
        self.phase.client_load.keys = self.any([1, 1, 1, 2]);
        Some(Odds {
            stops_after: self.any([Some(0), Some(0), Some(0), Some(2), Some(2), Some(4), None, None]),
            most_exchanges: self.any([1, 1, 1, 3]),
            complete: self.any([2, 4, 4]),
            any_group: self.any([1, 4, 8]),
            other_node: self.any([2, 4, 0]),
            old_message: self.any([4, 8, 0]),
            resume: self.any([1, 2, 2, 0]),
            restart: self.any([2, 8, 0, 0, 0]),
            duplicate: self.any([6, 0, 0, 0]),
            own_messages_wait: false,
        })
    }

    /// Plays on until the run has about so many events.
    fn episodes(&mut self, odds: &Odds, events: u32) {
        let (mut stopped, mut idle) = (vec![0..0; self.shown.len()], 0);
        while self.session.cursor().events < events && idle < MOST_IDLE && !self.is_found() && !self.full {
            let before = self.session.cursor().events;
            self.episode(odds, &mut stopped);
            idle = if self.session.cursor().events == before { idle + 1 } else { 0 };
        }
    }

    fn happens(&mut self, odds: u64) -> bool {
        odds > 0 && self.draw.one_in(odds)
    }

    /// `stopped` has, for each node, the numbers of the messages before which its latest exchange has stopped.
    fn episode(&mut self, odds: &Odds, stopped: &mut [Range<u32>]) {
        let leader = if self.draw.one_in(4) { self.leader() } else { None };
        let node = leader.unwrap_or_else(|| self.anybody());
        let group = self.group_of(node, odds);
        // Little happens at a node before it leads, and that may take it several timeouts.
        let seeks_lead = self.coverage.has_leaders && !self.draw.one_in(4);
        for _ in 0..if seeks_lead { 3 } else { 0 } {
            if leads(&self.shown[node.index()]) {
                break;
            }
            let first = self.next_message();
            self.time_out(node);
            self.exchange(first..self.next_message(), &group, false, odds);
        }
        for left in (0..self.draw.between(u64::from(!seeks_lead), odds.most_exchanges)).rev() {
            let mut round = std::mem::take(&mut stopped[node.index()]);
            let resumes = !round.is_empty() && self.happens(odds.resume);
            if !resumes {
                let first = self.next_message();
                let actor = if self.happens(odds.other_node) { self.draw.0.pick(&group).copied() } else { None };
                self.act(actor.unwrap_or(node), &group, odds);
                round = first..self.next_message();
            }
            let stops = if left > 0 || resumes { self.draw.one_in(4) } else { !self.happens(odds.complete) };
            stopped[node.index()] = self.exchange(round, &group, stops, odds);
        }
        for node in group {
            if self.happens(odds.restart) {
                self.restart(node);
            }
        }
    }

    fn restart(&mut self, node: NodeId) {
        if self.admit(&Intervention::crash(node.into())) {
            self.pick(Intervention::crash(node.into()));
            self.pick(Intervention::Restart(node.into()));
        }
    }

    /// The number of the next message.
    fn next_message(&self) -> u32 {
        self.session.trace().sent()
    }

    /// A node and some others.
    fn group_of(&mut self, node: NodeId, odds: &Odds) -> Vec<NodeId> {
        let all = self.shown.len() as u64;
        let size = if self.happens(odds.any_group) { self.draw.between(1, all) } else { all / 2 + 1 };
        let mut group = vec![node];
        while (group.len() as u64) < size {
            let other = self.anybody();
            if !group.contains(&other) {
                group.push(other);
            }
        }
        group
    }

    /// Begins an exchange at a node.
    fn act(&mut self, node: NodeId, group: &[NodeId], odds: &Odds) {
        if self.happens(odds.old_message) {
            self.deliver_old(node, group, odds);
        } else if self.draw.one_in(2) && self.time_out(node) {
            // Its timer has begun one.
        } else if let Some(Intervention::Invoke(target, op)) = self.ask(node) {
            let target = names::receiver(self.about, self.session.scenario(), target, &op);
            self.pick(Intervention::Invoke(target, op));
        }
    }

    /// Returns whether the node had a timer.
    fn time_out(&mut self, node: NodeId) -> bool {
        let timers = self.world().map(|world| world.timers(node)).unwrap_or_default();
        let Some((name, ..)) = self.draw.0.pick(&timers) else { return false };
        self.pick(Intervention::Fire(node.into(), Some((*name).to_owned())));
        true
    }

    /// Delivers one message that waits for a node, or all of those that it has sent to its group.
    fn deliver_old(&mut self, node: NodeId, group: &[NodeId], odds: &Odds) {
        let mut waiting: Vec<MsgName> = self.in_flight().iter().map(|mail| mail.name).collect();
        if self.draw.one_in(2) {
            waiting.retain(|name| name.to == node);
            waiting = Vec::from_iter(self.draw.0.pick(&waiting).copied());
        } else {
            waiting.retain(|name| name.from == node && group.contains(&name.to));
            waiting.drain(..waiting.len().saturating_sub(group.len()));
        }
        waiting.into_iter().for_each(|name| self.deliver(name, odds));
    }

    /// Delivers a round of messages, then the round that those cause, and so on, as far as they go to the group. If it `stops`,
    /// returns the rest of its round.
    fn exchange(&mut self, mut round: Range<u32>, group: &[NodeId], stops: bool, odds: &Odds) -> Range<u32> {
        let (mut rounds, mut left) = (u64::MAX, LONGEST_EXCHANGE * group.len());
        if stops {
            match odds.stops_after.filter(|_| !self.draw.one_in(4)) {
                Some(usual) => rounds = usual,
                None if self.draw.one_in(2) => rounds = self.draw.0.below(MOST_ROUNDS),
                None => left = self.draw.0.below(2 * group.len() as u64) as usize,
            }
        }
        while rounds > 0 && !round.is_empty() {
            let first = self.next_message();
            for id in round.clone() {
                if left == 0 || self.is_found() {
                    return id..round.end;
                }
                // A duplicate waits for a later episode.
                if let Some(message) = self.session.trace().message(MsgId(id))
                    && message.fate == Fate::InFlight
                    && message.name.copy == 0
                    && group.contains(&message.name.to)
                    && !(odds.own_messages_wait && message.name.from == message.name.to)
                {
                    self.deliver(message.name, odds);
                    left -= 1;
                }
            }
            (round, rounds) = (first..self.next_message(), rounds - 1);
        }
        round
    }

    fn deliver(&mut self, name: MsgName, odds: &Odds) {
        if name.copy == 0 && self.happens(odds.duplicate) && self.admit(&Intervention::Duplicate(name)) {
            self.pick(Intervention::Duplicate(name));
        }
        self.pick(Intervention::Deliver(name));
    }

    /// Makes a move, and lets its writes become durable.
    fn pick(&mut self, what: Intervention<Tree>) {
        self.intervene(what);
        while !self.is_found() && self.session.step() {
            self.look();
        }
    }
}
