//! A liveness check: once the system has been healthy for long enough, every request is answered.
//!
//! To promise this, a protocol lists [`EVERY_REQUEST`] in its `About`, mentions it on its page, and keeps an
//! [`Answers`] in its monitor, which it calls after each event:
//!
//! ```text
//! self.healed.after(scene);
//! self.answers.after(scene, || settings.patience(), |span| self.healed.lasted(scene, span))
//! ```
//!
//! The first closure returns the deadline for an answer. The deadline applies to the oldest pending request, and
//! restarts when an earlier request is answered. So a busy cluster does not violate the invariant, but a request that
//! starves does.
//!
//! The second closure returns whether everything that an answer needs has worked for that long (see `calm.rs`). Use
//! `Healed` if all nodes must be up. If a majority is enough, use
//! `|span| majority_is_up && self.calm.holds(scene, span, bound)`. Both closures are called only while a request is
//! pending.

use crate::about::{Invariant, words};
use crate::shared::ghost::name_of;
use netsplit_sim::ordered::Set;
use netsplit_sim::{EventId, Evidence, NodeId, OpId, Operation, Protocol, Scene, Span, Time, Violation, told};
use std::collections::VecDeque;

/// The invariant.
pub const EVERY_REQUEST: Invariant = Invariant {
    name: "every-request-answered",
    statement: words(
        "Every request is answered once everything has worked for long enough.",
        "只要一切正常运行了足够长的时间，每个请求都会得到响应。",
    ),
    source: "docs/architecture.md",
};

/// The requests that may still be waiting, in the order in which they were made.
#[derive(Clone, Debug, Default)]
pub struct Answers {
    waiting: VecDeque<OpId>,
    /// When the oldest waiting request, or an earlier one, was last answered. The deadline starts no earlier.
    first_since: Time,
    /// The number of events processed so far.
    events: u32,
    down: Set<NodeId>,
    paused: Set<NodeId>,
    told: bool,
}

impl Answers {
    /// Checks the invariant; call it after every event. A violation is reported once.
    pub fn after<P: Protocol>(
        &mut self,
        scene: &Scene<P>,
        patience: impl FnOnce() -> Span,
        works: impl FnOnce(Span) -> bool,
    ) -> Result<(), Violation> {
        self.after_unless(scene, |_| false, patience, works)
    }

    /// Like `after`, for a protocol that can give up on a request and leave its outcome unknown.
    pub fn after_unless<P: Protocol>(
        &mut self,
        scene: &Scene<P>,
        given_up: impl Fn(&Operation<P>) -> bool,
        patience: impl FnOnce() -> Span,
        works: impl FnOnce(Span) -> bool,
    ) -> Result<(), Violation> {
        // Catch up: a monitor may have skipped this call while all nodes were down.
        for event in self.events..=scene.event.0 {
            self.take_note(scene, EventId(event));
        }
        self.events = scene.event.0 + 1;
        let Some(first) = self.first_waiting(scene, given_up).filter(|_| !self.told) else { return Ok(()) };
        let (node, (event, asked)) = (first.node, first.invoked);
        let patience = patience();
        if scene.world.now().since(asked.max(self.first_since)) <= patience || !works(patience) {
            return Ok(());
        }
        self.told = true;
        let text = told!(
            "has not answered this request, although everything has worked for {patience}",
            "一直没有响应此请求，尽管一切已正常 {patience}"
        );
        Err(Violation {
            invariant: EVERY_REQUEST.name,
            event: scene.event,
            evidence: vec![Evidence::new(node, event, text)],
        })
    }

    /// The oldest request that still waited at the latest check, and when its deadline began.
    pub fn oldest<'a, P: Protocol>(&self, scene: &Scene<'a, P>) -> Option<(&'a Operation<P>, Time)> {
        let request = scene.history.operation(*self.waiting.front()?)?;
        Some((request, request.invoked.1.max(self.first_since)))
    }

    /// Updates the pending requests. A crash drops the node's requests, and a node that is down or paused gets none.
    fn take_note<P: Protocol>(&mut self, scene: &Scene<P>, event: EventId) {
        let Some(row) = scene.trace.event(event) else { return };
        let is_earlier = |request: &Operation<P>| self.waiting.front().is_some_and(|first| request.id <= *first);
        if scene.history.answered_in(event).any(is_earlier) {
            self.first_since = row.at;
        }
        let Some((fault, node)) = name_of(scene, row.what).zip(row.somewhere()) else { return };
        match fault {
            "invoke" if !self.down.contains(&node) && !self.paused.contains(&node) => {
                self.waiting.extend(scene.history.invoked_in(event).map(|request| request.id));
            }
            "crash" | "wipe" => {
                self.down.insert(node);
                self.paused.remove(&node);
                let elsewhere = |request: &Operation<P>| request.node != node;
                self.waiting.retain(|id| scene.history.operation(*id).is_some_and(elsewhere));
            }
            "restart" => drop(self.down.remove(&node)),
            "pause" if !self.down.contains(&node) => drop(self.paused.insert(node)),
            "resume" => drop(self.paused.remove(&node)),
            _ => {}
        }
    }

    fn first_waiting<'a, P: Protocol>(
        &mut self,
        scene: &Scene<'a, P>,
        given_up: impl Fn(&Operation<P>) -> bool,
    ) -> Option<&'a Operation<P>> {
        loop {
            let first = scene.history.operation(*self.waiting.front()?)?;
            match first.answer.as_ref().filter(|(event, ..)| *event <= scene.event) {
                // It may have been answered while an older one still waited, which was given up since.
                Some((_, at, _)) => self.first_since = self.first_since.max(*at),
                None if scene.world.has_lied(first.node) || given_up(first) => {}
                None => return Some(first),
            }
            self.waiting.pop_front();
        }
    }
}
