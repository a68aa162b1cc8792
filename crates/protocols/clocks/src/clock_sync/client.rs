//! The client: synchronises its clock with the servers.

use super::selection::{Interval, majority};
use super::{Algorithm, Bug, ClockSync, Line, Msg, Nanos, Op, Ret, Settings, SoftClock, Timer, View};
use netsplit_sim::card::Card;
use netsplit_sim::{Cx, Face, Fixed, Level, NodeId, OpId, Process, Prominence, Span, Time, told};
use serde::Serialize;
use std::collections::VecDeque;
use std::sync::Arc;

/// A client.
#[derive(Clone, Hash, Debug, Serialize)]
pub struct Client {
    #[serde(skip)]
    settings: Fixed<Settings>,
    clock: SoftClock,
    /// The number of its latest question. Each life begins somewhere else, so that no answer to an earlier one is taken
    /// for an answer to a new one.
    questions: u64,
    /// The first of its latest questions, and when it asked them. Lengths of time are what its machine has counted: its
    /// clock may be set in between.
    asked: Option<(u64, Span)>,
    /// The latest measurements, the last one first: as many as count, of each server.
    pub(super) samples: VecDeque<Sample>,
    /// The question whose measurement the clock goes by.
    goes_by: Option<u64>,
}

/// A measurement.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Sample {
    /// The question.
    pub nth: u64,
    /// Who answered it.
    pub server: NodeId,
    /// How long the answer took, by the client's machine.
    pub round_trip: Span,
    /// What it makes of the server's clock at the moment of the answer...
    pub estimate: Nanos,
    /// ...when the machine had counted so far.
    pub counted: Span,
}

impl Sample {
    /// What the server's clock shows when the machine has counted so far.
    fn at(&self, now: Span) -> Nanos {
        self.estimate.saturating_add((now - self.counted).0)
    }
}

/// How many measurements of a server there are to choose from.
const EIGHT: u64 = 8;

impl Process<ClockSync> for Client {
    type Config = Settings;
    type Disk = ();

    fn boot(settings: &Arc<Settings>, _disk: (), cx: &mut Cx<ClockSync>) -> Client {
        let period = settings.config.period;
        if settings.config.algorithm != Algorithm::Berkeley {
            cx.set_timer(Timer::Sync, Span::ZERO..period);
        }
        Client {
            settings: Fixed::new(settings),
            clock: SoftClock::new(cx.clock()),
            questions: cx.choose(1 << 32) << 16,
            asked: None,
            samples: VecDeque::new(),
            goes_by: None,
        }
    }

    fn disk(&self) -> &() {
        &()
    }

    fn on_op(&mut self, id: OpId, op: Op, cx: &mut Cx<ClockSync>) {
        let time = self.clock.look(cx.clock());
        match op {
            Op::Sync {} => {
                self.ask(cx);
                cx.reply(id, Ret::Ok);
            }
            Op::Read {} => cx.reply(id, Ret::Time(time)),
        }
    }

    fn on_msg(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<ClockSync>) {
        let time = self.clock.look(cx.clock());
        match msg {
            Msg::Tell { nth, time } => self.told(from, nth, time, cx),
            Msg::Poll { round } => {
                cx.line(Line::Read);
                cx.send(from, Msg::Reading { round, time });
            }
            Msg::Adjust { by } => self.correct(time.saturating_add_signed(by), cx),
            Msg::Ask { .. } | Msg::Reading { .. } => {} // meant for a server
        }
    }

    fn on_timer(&mut self, _timer: Timer, cx: &mut Cx<ClockSync>) {
        self.clock.look(cx.clock());
        self.ask(cx);
        let period = self.settings.config.period;
        cx.set_timer(Timer::Sync, period..period);
    }

    fn view(&self) -> View<'_> {
        View::Client(self)
    }

    fn card(&self, _me: NodeId, clock: Time, _counted: Span) -> Option<Card> {
        Some(super::card::client(self, clock))
    }

    fn disk_card(_settings: &Settings, _disk: &()) -> Option<Card> {
        Some(Card::default())
    }

    fn face(&self) -> Face {
        let ahead = self.clock.ahead() > Span::ZERO;
        let role = match (self.clock.is_set(), ahead) {
            (false, _) => "unset",
            (true, true) => "slowed",
            (true, false) => "client",
        };
        let best = self.goes_by.and_then(|nth| self.samples.iter().find(|sample| sample.nth == nth));
        let trip = |sample: &Sample| Level {
            tone: u64::from(Some(sample.nth) == self.goes_by),
            value: sample.round_trip.0 / 1_000,
            of: 0,
        };
        Face {
            role,
            prominence: if ahead { Prominence::Striving } else { Prominence::Plain },
            headline: Some(("clock", self.clock.shown() / 1_000_000)),
            levels: self.samples.iter().rev().map(trip).collect(),
            ring: (self.settings.config.algorithm != Algorithm::Berkeley).then_some("sync"),
            badge: ahead.then_some("slowed"),
            ..Face::default()
        }
        .noting(match (ahead, best) {
            (true, _) => Some(told!("{} ahead", "超前 {}", self.clock.ahead())),
            (false, best) => {
                best.map(|sample| told!("right within {}", "误差不超过 {}", Span(sample.round_trip.0 / 2)))
            }
        })
    }
}

impl Client {
    fn ask(&mut self, cx: &mut Cx<ClockSync>) {
        if self.settings.config.algorithm == Algorithm::Berkeley {
            return; // there it is the server who asks
        }
        cx.line(Line::Ask);
        self.asked = Some((self.questions + 1, cx.counted()));
        for server in self.servers(cx.me).to_vec() {
            self.questions += 1;
            cx.send(server, Msg::Ask { nth: self.questions });
        }
    }

    /// Whom it asks: all servers if it lets them vote, otherwise one.
    fn servers(&self, me: NodeId) -> &[NodeId] {
        let all = &self.settings.servers;
        if self.settings.config.algorithm == Algorithm::Ntp {
            return all;
        }
        let at = usize::from(me.0) % all.len().max(1);
        all.get(at..=at).unwrap_or_default()
    }

    fn told(&mut self, server: NodeId, nth: u64, time: Nanos, cx: &mut Cx<ClockSync>) {
        let known = self.samples.iter().any(|sample| sample.nth == nth);
        let Some((_, asked)) = self.asked.filter(|(first, _)| (*first..=self.questions).contains(&nth) && !known)
        else {
            return; // late, or a second time
        };
        cx.line(Line::Estimate);
        let now = cx.counted();
        let round_trip = now - asked;
        let estimate = time.saturating_add(self.settings.half(round_trip));
        let rounds = if self.settings.config.algorithm == Algorithm::Ntp { EIGHT } else { 1 };
        let outdated = self.questions.saturating_sub(rounds * self.servers(cx.me).len() as u64);
        self.samples.retain(|sample| sample.nth > outdated);
        self.samples.push_front(Sample { nth, server, round_trip, estimate, counted: now });
        self.go_by_the_best(now, cx);
    }

    fn go_by_the_best(&mut self, now: Span, cx: &mut Cx<ClockSync>) {
        let believed = self.believed(now, cx);
        let samples = self.samples.iter().filter(|sample| believed.contains(&sample.server));
        let Some(best) = samples.min_by_key(|sample| sample.round_trip).copied() else { return };
        if self.samples.len() > 1 {
            cx.line(Line::Best);
        }
        self.goes_by = Some(best.nth);
        self.correct(best.at(now), cx);
    }

    /// Of several servers, those that the majority agrees with. Each has one vote: its latest answer.
    fn believed(&self, now: Span, cx: &mut Cx<ClockSync>) -> Vec<NodeId> {
        let mut votes: Vec<Interval> = Vec::new();
        for sample in &self.samples {
            if votes.iter().all(|vote| vote.server != sample.server) {
                let (time, half) = (sample.at(now), sample.round_trip.0 / 2);
                let (low, high) = (time.saturating_sub(half), time.saturating_add(half));
                votes.push(Interval { server: sample.server, low, high });
            }
        }
        let believed = majority(&votes, self.servers(cx.me).len());
        if believed.is_empty() {
            cx.line(Line::NoMajority);
        } else if believed.len() < votes.len() {
            cx.line(Line::Outvote);
        }
        believed
    }

    fn correct(&mut self, time: Nanos, cx: &mut Cx<ClockSync>) {
        let jumped = self.clock.correct(time, self.settings.is_broken(Bug::AdjustsBackwards));
        cx.line(if jumped { Line::Forward } else { Line::Slow });
    }

    /// What it knows from the start.
    pub(crate) fn settings(&self) -> &Settings {
        &self.settings
    }
    /// The clock that it shows.
    pub fn clock(&self) -> &SoftClock {
        &self.clock
    }
    /// The latest measurement.
    pub fn sample(&self) -> Option<&Sample> {
        self.samples.front()
    }
    /// The question whose measurement the clock goes by.
    pub(crate) fn goes_by(&self) -> Option<u64> {
        self.goes_by
    }
}
