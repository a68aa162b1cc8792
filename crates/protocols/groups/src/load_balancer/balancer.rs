//! The balancer: sends each request to a server, and to another one if that fails.

use super::{Breaker, Bug, Line, LoadBalancer, Msg, Op, Ret, Settings, Timer, View, watch};
use netsplit_sim::card::Card;
use netsplit_sim::ordered::Map;
use netsplit_sim::{Bilingual, Cx, Face, Fixed, Level, NodeId, OpId, Process, Prominence, Span, Time, told};
use serde::Serialize;
use std::sync::Arc;

/// So many retries may be open whatever the budget says: a small service has few requests to take a share of.
pub const LEAST_RETRIES: u64 = 3;

/// A balancer. A crash leaves nothing of it.
#[derive(Clone, Hash, Debug, Serialize)]
pub struct Balancer {
    #[serde(skip)]
    settings: Fixed<Settings>,
    pool: Map<NodeId, Member>,
    /// The attempts that have neither been answered nor timed out, the oldest first.
    open: Map<u64, Attempt>,
    /// The server that was chosen last.
    last: NodeId,
    /// The number of the latest attempt...
    attempt: u64,
    /// ...and of the latest health check. Both begin with the time, so that none comes again after a crash.
    round: u64,
}

/// What a balancer knows of a server.
#[derive(Clone, Hash, Debug, Serialize)]
pub struct Member {
    /// How many connections are open to it.
    pub connections: u64,
    /// The health check from which its silence is counted: the latest that it answered, or a later one if answers are slow.
    answered: u64,
    /// Its circuit breaker.
    pub breaker: Breaker,
}

/// A request at a server.
#[derive(Clone, Hash, Debug, Serialize)]
pub struct Attempt {
    request: OpId,
    client: NodeId,
    /// The server.
    pub server: NodeId,
    since: Span,
    /// How often the request was tried before.
    pub retries: u32,
    /// Whether one of those attempts timed out: its server may have served the request, or may yet do so.
    in_doubt: bool,
}

impl Process<LoadBalancer> for Balancer {
    type Config = Settings;
    type Disk = ();

    fn boot(settings: &Arc<Settings>, _disk: (), cx: &mut Cx<LoadBalancer>) -> Balancer {
        let now = cx.counted().0;
        // Nobody knows yet how far away the servers are, so the first answer may take the whole `timeout`.
        let answered = now + settings.late_checks();
        let member = |server: &NodeId| (*server, Member { connections: 0, answered, breaker: Breaker::Closed(0) });
        let pool = settings.servers.iter().map(member).collect();
        let settings = Fixed::new(settings);
        let mut balancer = Balancer { settings, pool, open: Map::new(), last: cx.me, attempt: now, round: now };
        balancer.check(cx);
        balancer
    }

    fn disk(&self) -> &() {
        &()
    }

    fn on_op(&mut self, id: OpId, _op: Op, cx: &mut Cx<LoadBalancer>) {
        cx.reply(id, Ret::NotHere);
    }

    fn on_msg(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<LoadBalancer>) {
        match msg {
            Msg::Request { id } => self.begin(id, from, cx),
            Msg::Response { attempt } => self.succeed(attempt, cx),
            Msg::Overloaded { attempt } => self.fail(attempt, false, cx),
            Msg::Healthy { round } => self.on_healthy(from, round, cx),
            _ => {} // for others
        }
        self.watch(cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<LoadBalancer>) {
        match timer {
            Timer::Answer => {
                let oldest = self.open.keys().next().copied();
                oldest.into_iter().for_each(|attempt| self.fail(attempt, true, cx));
            }
            Timer::CoolDown(server) => {
                cx.line(Line::HalfOpen);
                self.pool.get_mut(&server).into_iter().for_each(|member| member.breaker = Breaker::HalfOpen(None));
            }
            _ => self.check(cx),
        }
        self.watch(cx);
    }

    fn view(&self) -> View<'_> {
        View::Balancer(self)
    }

    fn card(&self, _me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        Some(super::card::balancer(self, |member| is_up(member, self.round, &self.settings)))
    }

    fn disk_card(_settings: &Settings, _disk: &()) -> Option<Card> {
        Some(Card::default())
    }

    fn face(&self) -> Face {
        let level = |(server, member): (&NodeId, &Member)| Level {
            tone: u64::from(server.0),
            value: member.connections,
            of: 0,
        };
        let out = self.pool.iter().filter(|(_, member)| !self.is_usable(member));
        let out = Bilingual::list(&out.map(|(server, _)| self.settings.name(*server)).collect::<Vec<_>>());
        Face {
            role: "balancer",
            prominence: Prominence::Leading,
            headline: Some(("open", self.open.len() as u64)),
            ring: Some("answer"),
            levels: self.pool.iter().map(level).collect(),
            ..Face::default()
        }
        .noting((!out.en.is_empty()).then(|| told!([out], "sends nothing to {out}", "不向 {out} 发送请求")))
    }
}

impl Balancer {
    fn begin(&mut self, request: OpId, client: NodeId, cx: &mut Cx<LoadBalancer>) {
        let Some(server) = self.choose(None, cx) else {
            cx.line(Line::NoServer);
            return cx.send(client, Msg::Answer { id: request, ret: Ret::Refused });
        };
        cx.line(Line::Forward);
        self.forward(Attempt { request, client, server, since: Span::ZERO, retries: 0, in_doubt: false }, cx);
    }

    /// A server that is up and whose breaker lets requests through; not this one.
    fn choose(&self, not: Option<NodeId>, cx: &mut Cx<LoadBalancer>) -> Option<NodeId> {
        let usable = self.pool.iter().filter(|(server, member)| Some(**server) != not && self.is_usable(member));
        let usable: Vec<_> = usable.map(|(server, member)| (*server, member.connections)).collect();
        self.settings.config.policy.choose(&usable, self.last, &self.settings, cx)
    }

    fn forward(&mut self, attempt: Attempt, cx: &mut Cx<LoadBalancer>) {
        self.attempt += 1;
        self.last = attempt.server;
        if let Some(member) = self.pool.get_mut(&attempt.server) {
            member.connections += 1;
            member.breaker.pass(self.attempt);
        }
        cx.send(attempt.server, Msg::Forward { attempt: self.attempt, id: attempt.request });
        self.open.insert(self.attempt, Attempt { since: cx.counted(), ..attempt });
    }

    fn succeed(&mut self, attempt: u64, cx: &mut Cx<LoadBalancer>) {
        let Some(Attempt { request, client, .. }) = self.end(attempt, true, false, cx) else { return };
        cx.line(Line::PassOn);
        cx.send(client, Msg::Answer { id: request, ret: Ret::Ok });
    }

    /// The server refused, or has not answered in time.
    fn fail(&mut self, attempt: u64, timed_out: bool, cx: &mut Cx<LoadBalancer>) {
        let Some(mut failed) = self.end(attempt, false, timed_out, cx) else { return };
        failed.in_doubt |= timed_out;
        if failed.retries < self.settings.config.retries && self.has_budget() {
            let same = self.settings.broken(Bug::RetriesSameServer).then_some(failed.server);
            if let Some(server) = same.or_else(|| self.choose(Some(failed.server), cx)) {
                cx.line(Line::Retry);
                return self.forward(Attempt { server, retries: failed.retries + 1, ..failed }, cx);
            }
        }
        cx.line(Line::Fail);
        let ret = if failed.in_doubt { Ret::TimedOut } else { Ret::Refused };
        cx.send(failed.client, Msg::Answer { id: failed.request, ret });
    }

    /// Ends an attempt, unless it has ended before: then this comes too late, as on a connection that is closed.
    fn end(&mut self, attempt: u64, served: bool, timed_out: bool, cx: &mut Cx<LoadBalancer>) -> Option<Attempt> {
        let ended = self.open.remove(&attempt)?;
        let (config, broken) = (&self.settings.config, |bug| timed_out && self.settings.broken(bug));
        let member = self.pool.get_mut(&ended.server)?;
        member.connections -= u64::from(!broken(Bug::TimeoutKeepsConnection));
        if broken(Bug::BreakerStaysOpen) && matches!(member.breaker, Breaker::HalfOpen(_)) {
            return Some(ended);
        }
        if let Some(line) = member.breaker.judge(attempt, served, config.breaker) {
            cx.line(line);
            if member.breaker == Breaker::Open {
                cx.set_timer(Timer::CoolDown(ended.server), config.cool_down..config.cool_down);
            }
        }
        Some(ended)
    }

    /// Whether one more of the open requests may be a retry.
    fn has_budget(&self) -> bool {
        let is_retry = |attempt: &&Attempt| attempt.retries > 0 && !self.settings.broken(Bug::RetryCountsAsNew);
        let retries = self.open.values().filter(is_retry).count() as u64 + 1;
        let all = self.open.len() as u64 + 1;
        retries <= LEAST_RETRIES || 100 * retries <= all * u64::from(self.settings.config.retry_budget)
    }

    /// How many of the open requests may be retries. Nothing if there is no limit.
    pub(super) fn allowed_retries(&self) -> Option<u64> {
        let share = u64::from(self.settings.config.retry_budget);
        (share < 100).then(|| (self.open.len() as u64 * share / 100).max(LEAST_RETRIES))
    }

    fn check(&mut self, cx: &mut Cx<LoadBalancer>) {
        let every = self.settings.config.health_check;
        if every == Span::ZERO {
            return;
        }
        cx.line(Line::Check);
        self.round += 1;
        for (server, member) in &self.pool {
            if self.round.saturating_sub(member.answered) == self.settings.silent_checks() + 1 {
                cx.line(Line::TakeOut);
            }
            cx.send(*server, Msg::Check { round: self.round });
        }
        cx.set_timer(Timer::Check, every..every);
    }

    fn on_healthy(&mut self, from: NodeId, round: u64, cx: &mut Cx<LoadBalancer>) {
        // Once any server has answered, the silence of those that never have begins to count.
        self.pool
            .values_mut()
            .filter(|member| member.answered > self.round)
            .for_each(|member| member.answered = self.round);
        let Some(member) = self.pool.get_mut(&from) else { return };
        let was_up = is_up(member, self.round, &self.settings);
        member.answered = member.answered.max(round.saturating_add(self.settings.late_checks()).min(self.round));
        if !was_up && is_up(member, self.round, &self.settings) {
            cx.line(Line::TakeBack);
        }
    }

    pub(super) fn is_usable(&self, member: &Member) -> bool {
        is_up(member, self.round, &self.settings) && member.breaker.lets_through()
    }

    fn watch(&self, cx: &mut Cx<LoadBalancer>) {
        let oldest = self.open.values().next().map(|attempt| attempt.since);
        watch(Timer::Answer, oldest, self.settings.config.timeout, cx);
    }

    /// The servers, with what it knows of each.
    pub fn pool(&self) -> &Map<NodeId, Member> {
        &self.pool
    }
    /// The attempts that have neither been answered nor timed out.
    pub fn open(&self) -> &Map<u64, Attempt> {
        &self.open
    }
    /// What it knows from the start.
    pub(crate) fn settings(&self) -> &Settings {
        &self.settings
    }
}

/// Whether a server has answered a health check lately.
fn is_up(member: &Member, round: u64, settings: &Settings) -> bool {
    round.saturating_sub(member.answered) <= settings.silent_checks()
}
