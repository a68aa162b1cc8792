//! The client: sends requests and gives up after a timeout.

use super::{Line, LoadBalancer, Msg, Op, Ret, Settings, Timer, View, watch};
use netsplit_sim::card::Card;
use netsplit_sim::ordered::Map;
use netsplit_sim::{Cx, Face, Fixed, NodeId, OpId, Process, Prominence, Span, Time};
use serde::Serialize;
use std::sync::Arc;

/// A client.
#[derive(Clone, Hash, Debug, Serialize)]
pub struct Client {
    #[serde(skip)]
    settings: Fixed<Settings>,
    /// Its requests without an answer, and since when they wait.
    waiting: Map<OpId, Span>,
}

impl Process<LoadBalancer> for Client {
    type Config = Settings;
    type Disk = ();

    fn boot(settings: &Arc<Settings>, _disk: (), _cx: &mut Cx<LoadBalancer>) -> Client {
        Client { settings: Fixed::new(settings), waiting: Map::new() }
    }

    fn disk(&self) -> &() {
        &()
    }

    fn on_op(&mut self, id: OpId, _op: Op, cx: &mut Cx<LoadBalancer>) {
        let Some(balancer) = self.settings.balancer(cx.me) else { return cx.reply(id, Ret::NotHere) };
        cx.line(Line::Ask);
        cx.send(balancer, Msg::Request { id });
        self.waiting.insert(id, cx.counted());
        self.watch(cx);
    }

    fn on_msg(&mut self, _from: NodeId, msg: Msg, cx: &mut Cx<LoadBalancer>) {
        if let Msg::Answer { id, ret } = msg {
            self.end(id, ret, cx);
        }
    }

    fn on_timer(&mut self, _timer: Timer, cx: &mut Cx<LoadBalancer>) {
        let first = self.waiting.keys().next().copied();
        cx.line(Line::GiveUp);
        first.into_iter().for_each(|id| self.end(id, Ret::TimedOut, cx));
    }

    fn view(&self) -> View<'_> {
        View::Client(self)
    }

    fn card(&self, _me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        Some(Card::default())
    }

    fn disk_card(_settings: &Settings, _disk: &()) -> Option<Card> {
        Some(Card::default())
    }

    fn face(&self) -> Face {
        Face {
            role: "client",
            prominence: Prominence::Outside,
            headline: Some(("open", self.waiting.len() as u64)),
            ring: Some("patience"),
            ..Face::default()
        }
    }
}

impl Client {
    /// The first answer counts.
    fn end(&mut self, id: OpId, ret: Ret, cx: &mut Cx<LoadBalancer>) {
        if self.waiting.remove(&id).is_some() {
            cx.reply(id, ret);
            self.watch(cx);
        }
    }

    fn watch(&self, cx: &mut Cx<LoadBalancer>) {
        watch(Timer::Patience, self.waiting.values().next().copied(), self.settings.patience(), cx);
    }

    /// What it knows from the start.
    pub(crate) fn settings(&self) -> &Settings {
        &self.settings
    }
}
