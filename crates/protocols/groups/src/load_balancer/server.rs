//! The server: a queue, and one request at a time.

use super::{Bug, Line, LoadBalancer, Msg, Op, Ret, Settings, Timer, View};
use netsplit_sim::card::Card;
use netsplit_sim::{Cx, Face, Fixed, Level, NodeId, OpId, Process, Span, Time};
use serde::Serialize;
use std::sync::Arc;

/// A server. A crash leaves nothing of its queue.
#[derive(Clone, Hash, Debug, Serialize)]
pub struct Server {
    #[serde(skip)]
    settings: Fixed<Settings>,
    /// What it works on, and what waits behind that.
    queue: Vec<Job>,
}

/// A request in a queue.
#[derive(Clone, Copy, Hash, Debug, Serialize)]
pub struct Job {
    /// The operation.
    pub id: OpId,
    pub(super) balancer: NodeId,
    pub(super) attempt: u64,
}

impl Process<LoadBalancer> for Server {
    type Config = Settings;
    type Disk = ();

    fn boot(settings: &Arc<Settings>, _disk: (), _cx: &mut Cx<LoadBalancer>) -> Server {
        Server { settings: Fixed::new(settings), queue: Vec::new() }
    }

    fn disk(&self) -> &() {
        &()
    }

    fn on_op(&mut self, id: OpId, _op: Op, cx: &mut Cx<LoadBalancer>) {
        cx.reply(id, Ret::NotHere);
    }

    fn on_msg(&mut self, balancer: NodeId, msg: Msg, cx: &mut Cx<LoadBalancer>) {
        match msg {
            Msg::Forward { attempt, .. } if self.is_full() && !self.settings.broken(Bug::NoBackPressure) => {
                cx.line(Line::Refuse);
                cx.send(balancer, Msg::Overloaded { attempt });
            }
            Msg::Forward { attempt, id } => {
                cx.line(Line::Enqueue);
                self.queue.push(Job { id, balancer, attempt });
                if self.queue.len() == 1 {
                    self.work(cx);
                }
            }
            Msg::Check { round } => {
                cx.line(Line::AnswerCheck);
                cx.send(balancer, Msg::Healthy { round });
            }
            _ => {} // for others
        }
    }

    fn on_timer(&mut self, _timer: Timer, cx: &mut Cx<LoadBalancer>) {
        cx.line(Line::Serve);
        let Job { balancer, attempt, .. } = self.queue.remove(0);
        cx.send(balancer, Msg::Response { attempt });
        if !self.queue.is_empty() {
            self.work(cx);
        }
    }

    fn view(&self) -> View<'_> {
        View::Server(self)
    }

    fn card(&self, me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        Some(super::card::server(self, me))
    }

    fn disk_card(_settings: &Settings, _disk: &()) -> Option<Card> {
        Some(Card::default())
    }

    fn face(&self) -> Face {
        let (length, limit) = (self.queue.len() as u64, u64::from(self.settings.config.queue));
        Face {
            role: match length {
                0 => "idle",
                _ if self.is_full() => "full",
                _ => "busy",
            },
            headline: Some(("queue", length)),
            ring: (length > 0).then_some("work"),
            badge: self.is_full().then_some("FULL"),
            levels: vec![Level { tone: 0, value: length, of: limit }],
            ..Face::default()
        }
    }
}

impl Server {
    fn work(&self, cx: &mut Cx<LoadBalancer>) {
        let speed = self.settings.speed(cx.me);
        let (least, most) = self.settings.config.work;
        cx.set_timer(Timer::Work, least.scale(100, speed)..most.scale(100, speed));
    }

    fn is_full(&self) -> bool {
        self.queue.len() >= self.settings.config.queue as usize
    }

    /// What it works on, and what waits behind that.
    pub fn queue(&self) -> &[Job] {
        &self.queue
    }
    /// What it knows from the start.
    pub(crate) fn settings(&self) -> &Settings {
        &self.settings
    }
}
