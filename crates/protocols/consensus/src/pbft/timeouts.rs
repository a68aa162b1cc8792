//! The view-change timeout: how long a replica waits before it asks for another primary (sections 4.4 and 4.5.2).

use super::messages::Asked;
use super::{Bug, Line, Pbft, Replica, Timer};
use netsplit_sim::{Cx, NodeId, OpId, Span};
use serde::Serialize;

/// What the view-change timer runs for.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Wait {
    /// A client's request is to be executed.
    Request {
        /// The client.
        client: NodeId,
        /// Its timestamp.
        timestamp: OpId,
        /// What the replica's clock had counted when it began to wait.
        since: Span,
    },
    /// The view that a quorum wants is to begin.
    NewView,
}

impl Replica {
    /// Takes note of what a client asks for. A client is served its latest request.
    pub(super) fn wait_for(&mut self, asked: Asked) {
        let known = self.pending.iter().position(|known| known.by() == asked.by());
        let newer = known.is_none_or(|at| self.pending[at].timestamp < asked.timestamp);
        if newer && !self.has_executed(&asked) {
            known.map(|at| self.pending.remove(at));
            self.pending.push(asked);
        }
    }

    pub(super) fn has_executed(&self, asked: &Asked) -> bool {
        self.disk.state.replies.get(&asked.by()).is_some_and(|(done, _)| asked.timestamp <= *done)
    }

    /// The timer runs for the request that has waited longest, and only its execution stops it. If any progress did, a
    /// primary could serve one client and ignore another. Whoever lacks the state cannot judge: it waits for that first.
    pub(super) fn watch(&mut self, cx: &mut Cx<Pbft>) {
        if self.disk.changing {
            return;
        }
        let oldest = self.pending.first().filter(|_| !self.lacks_state());
        let oldest = oldest.map(|asked| (asked.by(), asked.timestamp));
        let watched = match self.waits_for {
            Some(Wait::Request { client, timestamp, .. }) => Some((client, timestamp)),
            _ => None,
        };
        if oldest == watched {
            return;
        }
        self.stop_waiting(cx);
        if let Some((client, timestamp)) = oldest {
            self.waits_for = Some(Wait::Request { client, timestamp, since: cx.counted() });
            cx.set_timer(Timer::Request, self.timeout());
            self.report_soon(cx);
        }
    }

    /// Whatever it waited for has happened, or no longer matters.
    pub(super) fn stop_waiting(&mut self, cx: &mut Cx<Pbft>) {
        self.waits_for = None;
        self.reports_soon = false;
        self.unanswered = 0;
        for timer in [Timer::Request, Timer::NewView, Timer::Status] {
            cx.cancel_timer(timer);
        }
    }

    /// It doubles with every view change, without a cap: however slow the network is, some view lasts long enough.
    pub(crate) fn timeout(&self) -> std::ops::Range<Span> {
        let most = if self.settings.broken(Bug::TimeoutCapped) { 2 } else { 63 };
        let span = self.settings.config.timeout.scale(1 << self.doublings.min(most), 1).min(Span::MAX);
        span..span + Span(1)
    }

    /// The request that it waited for is executed: the timeout halves as long as it would still have been ample.
    pub(super) fn relax(&mut self, cx: &Cx<Pbft>) {
        let Some(Wait::Request { client, timestamp, since }) = self.waits_for else { return };
        let waits = |asked: &Asked| (asked.by(), asked.timestamp) == (client, timestamp);
        if self.pending.iter().any(waits) {
            return;
        }
        let took = cx.counted() - since;
        while self.doublings > 0 && took.scale(4, 1) <= self.timeout().start {
            self.doublings -= 1;
        }
    }

    /// A backup suspects the primary. The primary only stops asking for what it lacks, until a client asks again.
    pub(super) fn on_late_request(&mut self, cx: &mut Cx<Pbft>) {
        if self.is_primary(cx.me) {
            self.waits_for = None;
        } else if !self.disk.changing {
            cx.line(Line::Suspect);
            self.go_to_view(self.disk.view + 1, cx);
        }
    }

    /// The new primary has as long from the moment on at which a quorum wants its view, or a later one. Before that it is
    /// not to blame.
    pub(super) fn await_view(&mut self, cx: &mut Cx<Pbft>) {
        let with_me = self.changes.values().filter(|change| change.view >= self.disk.view).count();
        if self.disk.changing && self.waits_for.is_none() && with_me >= self.settings.quorum() {
            self.waits_for = Some(Wait::NewView);
            cx.set_timer(Timer::NewView, self.timeout());
            self.report_soon(cx);
        }
    }

    pub(super) fn on_late_view(&mut self, cx: &mut Cx<Pbft>) {
        if self.disk.changing {
            cx.line(Line::NextView);
            self.go_to_view(self.disk.view + 1, cx);
        }
    }
}
