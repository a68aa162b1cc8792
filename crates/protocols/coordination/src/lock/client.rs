//! The client: acquires the lock, writes, and releases the lock.

use super::{Bug, Line, Lock, Msg, Op, Ret, Settings, Text, Timer, Token, View};
use netsplit_sim::card::Card;
use netsplit_sim::ordered::{Map, Set};
use netsplit_sim::{Cx, Face, Fixed, Level, NodeId, OpId, Process, Prominence, Span, Time, told};
use serde::Serialize;
use std::sync::Arc;

/// A client. A crash leaves the number of its latest attempt, so that no two have the same token.
#[derive(Clone, Hash, Debug, Serialize)]
pub struct Client {
    #[serde(skip)]
    pub(super) settings: Fixed<Settings>,
    #[serde(skip)]
    number: u64,
    /// The highest number that it has heard of.
    heard: u64,
    state: State,
    /// When the lease that it asked for last ends, on its monotonic clock. The lease's timer says the same, so it is not hashed.
    #[serde(skip)]
    deadline: Fixed<Span>,
    /// What it is preparing to write...
    pub(super) work: Option<(OpId, Text)>,
    /// ...and under which token, once it has the lock.
    under: Option<Token>,
    /// What it has sent to the resource, and has no answer to.
    pub(super) sent: Map<OpId, (Token, Text)>,
}

/// Whether it has the lock.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum State {
    /// It does not.
    Idle,
    /// It has asked for it.
    Asking {
        /// The operation; none if it asks in order to write.
        id: Option<OpId>,
        /// This attempt.
        token: Token,
        /// Who has granted it.
        granted: Set<NodeId>,
        /// Who has refused it.
        refused: Set<NodeId>,
        /// Whether one of those has granted a lease to somebody else.
        taken: bool,
    },
    /// It does.
    Holding {
        /// With this token.
        token: Token,
        /// Which of the two timers is that of its lease.
        lease: bool,
        /// The asking for more time: which it is, for which operation, and who has agreed.
        renewal: Option<(u32, OpId, Set<NodeId>)>,
        /// How many askings there have been.
        rounds: u32,
    },
}

impl Process<Lock> for Client {
    type Config = Settings;
    type Disk = u64;

    fn boot(settings: &Arc<Settings>, number: u64, _cx: &mut Cx<Lock>) -> Client {
        let settings = Fixed::new(settings);
        let deadline = Fixed::new(&Arc::new(Span::ZERO));
        Client {
            settings,
            deadline,
            number,
            heard: number,
            state: State::Idle,
            work: None,
            under: None,
            sent: Map::new(),
        }
    }

    fn disk(&self) -> &u64 {
        &self.number
    }

    fn on_op(&mut self, id: OpId, op: Op, cx: &mut Cx<Lock>) {
        match op {
            Op::TryLock {} => self.try_lock(id, cx),
            Op::Renew {} => self.renew(id, cx),
            Op::Unlock {} => self.unlock(id, cx),
            Op::Write { value } => self.prepare(id, value, cx),
        }
    }

    fn on_msg(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<Lock>) {
        match msg {
            Msg::Granted { token } => self.on_granted(from, token, cx),
            Msg::Refused { token, highest, leased } => self.on_refused(from, token, highest, leased, cx),
            Msg::Renewed { token, round } => self.on_renewed(from, token, round, cx),
            Msg::Written { id } => self.on_answer(id, Line::Done, Ret::Ok, cx),
            Msg::Rejected { id } => self.on_answer(id, Line::FencedOff, Ret::Rejected, cx),
            _ => {} // for others
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<Lock>) {
        match (timer, &mut self.state) {
            (Timer::Lease(_), State::Asking { .. }) => self.give_up(cx),
            (Timer::Lease(which), State::Holding { lease, .. }) if *lease == which => {
                cx.line(Line::LeaseOver);
                self.lose(cx);
            }
            (Timer::Lease(_), State::Holding { renewal, .. }) => {
                if let Some((_, id, _)) = renewal.take() {
                    cx.reply(id, Ret::NotHeld);
                }
            }
            (Timer::Work, _) => self.write(cx),
            (Timer::Retry, _) => {
                cx.line(Line::WriteAgain);
                self.send(cx);
            }
            _ => {}
        }
    }

    fn view(&self) -> View<'_> {
        View::Client(self)
    }

    fn card(&self, _me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        Some(super::card::client(self))
    }

    fn disk_card(_settings: &Settings, disk: &u64) -> Option<Card> {
        Some(super::card::last_token(*disk))
    }

    fn face(&self) -> Face {
        let servers = self.settings.servers.len() as u64;
        let (role, prominence, ring, levels) = match &self.state {
            State::Idle => ("idle", Prominence::Outside, None, Vec::new()),
            State::Asking { granted, token, .. } => {
                let level = Level { tone: u64::from(token.client.0), value: granted.len() as u64, of: servers };
                ("asking", Prominence::Striving, Some("lease"), vec![level])
            }
            State::Holding { .. } => ("holding", Prominence::Leading, Some("lease"), Vec::new()),
        };
        Face {
            role,
            prominence,
            headline: Some(("token", self.number)),
            ring,
            badge: self.holds().map(|_| "LOCK"),
            levels,
            ..Face::default()
        }
        .noting(self.work.as_ref().map(|(_, value)| told!("prepares to write {value}", "准备写入 {value}")))
    }
}

impl Client {
    fn try_lock(&mut self, id: OpId, cx: &mut Cx<Lock>) {
        match &self.state {
            State::Idle => self.ask(Some(id), cx),
            State::Asking { .. } => cx.reply(id, Ret::Busy),
            State::Holding { token, .. } => cx.reply(id, Ret::Held(token.number)),
        }
    }

    /// An attempt, under a token that is higher than all it has heard of. The lease is counted from here.
    fn ask(&mut self, id: Option<OpId>, cx: &mut Cx<Lock>) {
        cx.line(Line::Ask);
        self.number = self.settings.next_number(cx.me, self.number.max(self.heard));
        let token = Token { number: self.number, client: cx.me };
        let (granted, refused) = (Set::new(), Set::new());
        self.state = State::Asking { id, token, granted, refused, taken: false };
        self.start_lease(false, cx);
        for &server in &self.settings.servers {
            cx.send(server, Msg::Acquire { token });
        }
    }

    fn start_lease(&mut self, which: bool, cx: &mut Cx<Lock>) {
        let lease = self.settings.short_lease();
        self.deadline = Fixed::new(&Arc::new(cx.counted() + lease));
        cx.set_timer(Timer::Lease(which), lease..lease);
    }

    fn on_granted(&mut self, from: NodeId, token: Token, cx: &mut Cx<Lock>) {
        let majority = self.settings.majority();
        let State::Asking { id, token: mine, granted, .. } = &mut self.state else { return };
        if *mine != token {
            return; // of an earlier attempt
        }
        granted.insert(from);
        if granted.len() < majority {
            return;
        }
        // After a pause, messages that have waited come before the timer.
        if cx.counted() > *self.deadline {
            return self.give_up(cx);
        }
        cx.line(Line::Hold);
        match id {
            Some(id) => cx.reply(*id, Ret::Held(token.number)),
            None => self.start_work(token, cx),
        }
        self.state = State::Holding { token, lease: false, renewal: None, rounds: 0 };
        if self.settings.broken(Bug::LeaseOnWrongClock) {
            let lease = self.settings.config.lease;
            cx.set_timer(Timer::Lease(false), lease..lease);
        }
    }

    /// Too many refusals for a majority: if the lock is free, and only the number was too low, try a higher one.
    fn on_refused(&mut self, from: NodeId, token: Token, highest: u64, leased: bool, cx: &mut Cx<Lock>) {
        self.heard = self.heard.max(highest);
        let hopeless = self.settings.servers.len().saturating_sub(self.settings.majority());
        let State::Asking { id, token: mine, refused, taken, .. } = &mut self.state else { return };
        if *mine != token {
            return;
        }
        refused.insert(from);
        *taken |= leased;
        if refused.len() <= hopeless {
            return;
        }
        if *taken {
            return self.give_up(cx);
        }
        cx.line(Line::TryHigher);
        let id = *id;
        self.release(token, cx);
        self.ask(id, cx);
    }

    fn give_up(&mut self, cx: &mut Cx<Lock>) {
        if let State::Asking { id, token, .. } = self.state {
            cx.line(Line::GiveUp);
            let asked = id.or_else(|| self.work.take().map(|(id, _)| id));
            asked.into_iter().for_each(|id| cx.reply(id, Ret::Busy));
            self.release(token, cx);
            self.lose(cx);
        }
    }

    fn renew(&mut self, id: OpId, cx: &mut Cx<Lock>) {
        let State::Holding { token, lease, renewal, rounds } = &mut self.state else {
            return cx.reply(id, Ret::NotHeld);
        };
        if renewal.is_some() {
            return cx.reply(id, Ret::Busy);
        }
        cx.line(Line::AskForMore);
        *rounds += 1;
        *renewal = Some((*rounds, id, Set::new()));
        let (token, round, next) = (*token, *rounds, !*lease);
        self.start_lease(next, cx);
        for &server in &self.settings.servers {
            cx.send(server, Msg::Renew { token, round });
        }
    }

    fn on_renewed(&mut self, from: NodeId, token: Token, round: u32, cx: &mut Cx<Lock>) {
        let majority = self.settings.majority();
        let State::Holding { token: mine, lease, renewal, .. } = &mut self.state else { return };
        let Some((current, id, agreed)) = renewal else { return };
        if (*mine, *current) != (token, round) {
            return;
        }
        agreed.insert(from);
        if agreed.len() >= majority && cx.counted() <= *self.deadline {
            cx.line(Line::HoldOn);
            cx.reply(*id, Ret::Held(token.number));
            cx.cancel_timer(Timer::Lease(*lease));
            *lease = !*lease;
            *renewal = None;
        }
    }

    /// Gives back what it holds, or what it believes to have held last.
    fn unlock(&mut self, id: OpId, cx: &mut Cx<Lock>) {
        cx.line(Line::GiveBack);
        self.release(Token { number: self.number, client: cx.me }, cx);
        if self.under.take().is_some() {
            cx.cancel_timer(Timer::Work);
            self.work.take().into_iter().for_each(|(id, _)| cx.reply(id, Ret::NotHeld));
        }
        let held = self.holds().is_some();
        match self.state {
            State::Asking { .. } => self.give_up(cx),
            State::Idle | State::Holding { .. } => self.lose(cx),
        }
        cx.reply(id, if held { Ret::Ok } else { Ret::NotHeld });
    }

    fn release(&self, token: Token, cx: &mut Cx<Lock>) {
        for &server in &self.settings.servers {
            cx.send(server, Msg::Release { token });
        }
    }

    fn lose(&mut self, cx: &mut Cx<Lock>) {
        if let State::Holding { renewal: Some((_, id, _)), .. } = &self.state {
            cx.reply(*id, Ret::NotHeld);
        }
        self.state = State::Idle;
        cx.cancel_timer(Timer::Lease(false));
        cx.cancel_timer(Timer::Lease(true));
    }

    /// Takes the lock, if it does not have it, and starts to prepare...
    fn prepare(&mut self, id: OpId, value: Text, cx: &mut Cx<Lock>) {
        if self.settings.resource.is_none() {
            return cx.reply(id, Ret::NotHere);
        }
        if self.work.is_some() || matches!(self.state, State::Asking { .. }) {
            return cx.reply(id, Ret::Busy);
        }
        self.work = Some((id, value));
        match self.state {
            State::Holding { token, .. } => self.start_work(token, cx),
            State::Idle | State::Asking { .. } => self.ask(None, cx),
        }
    }

    fn start_work(&mut self, token: Token, cx: &mut Cx<Lock>) {
        cx.line(Line::Prepare);
        self.under = Some(token);
        let (shortest, longest) = self.settings.config.work;
        cx.set_timer(Timer::Work, shortest..longest);
    }

    /// ...and writes. Whether the lock is still its own by then it cannot know: if it looked once more, it might be
    /// paused right after that look.
    fn write(&mut self, cx: &mut Cx<Lock>) {
        let (Some((id, value)), Some(token)) = (self.work.take(), self.under.take()) else { return };
        cx.line(Line::Write);
        self.sent.insert(id, (token, value));
        self.send(cx);
    }

    /// Sends all that the resource has not answered, again and again: a message or its answer may be lost.
    fn send(&self, cx: &mut Cx<Lock>) {
        let Some(resource) = self.settings.resource else { return };
        for (id, (token, value)) in &self.sent {
            cx.send(resource, Msg::Write { id: *id, token: *token, value: value.clone() });
        }
        let retry = self.settings.config.retry;
        cx.set_timer(Timer::Retry, retry..retry);
    }

    fn on_answer(&mut self, id: OpId, line: Line, ret: Ret, cx: &mut Cx<Lock>) {
        if self.sent.remove(&id).is_none() {
            return; // it has had its answer
        }
        cx.line(line);
        cx.reply(id, ret);
        if self.sent.is_empty() {
            cx.cancel_timer(Timer::Retry);
        }
    }

    /// The token of the lock that it holds, as far as it knows.
    pub(crate) fn holds(&self) -> Option<Token> {
        match self.state {
            State::Holding { token, .. } => Some(token),
            State::Idle | State::Asking { .. } => None,
        }
    }
    /// Which of its timers ends the lease.
    pub(crate) fn lease(&self) -> Option<Timer> {
        match self.state {
            State::Holding { lease, .. } => Some(Timer::Lease(lease)),
            State::Idle | State::Asking { .. } => None,
        }
    }
    /// What it is doing.
    pub fn state(&self) -> &State {
        &self.state
    }
}
