//! Changes of steps. Each gives steps that can be followed; whether that run still fails is for the caller to try.

use super::{Action, Delivery, Expiry, ExtraMessages, Message, Step, Steps};
use netsplit_sim::{EventId, MsgId, Span};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

impl Steps {
    /// The places of the steps that have a property.
    pub fn places(&self, has: impl Fn(&Step) -> bool) -> Vec<usize> {
        (0..self.list.len()).filter(|index| has(&self.list[*index])).collect()
    }

    /// The place of the step that ends the run.
    pub fn end(&self) -> usize {
        self.list.iter().rposition(|step| matches!(step.action, Action::End)).unwrap_or(self.list.len())
    }

    /// Lets the run end later.
    pub fn extend(&mut self, by: Span) {
        let end = self.end();
        self.list[end].gap = self.list[end].gap + by;
    }

    /// With one step in another place. The others keep their times.
    pub fn moved(&self, from: usize, to: usize) -> Steps {
        let mut steps = self.filter_map(&mut |index, step| (index != from).then(|| step.clone()));
        let to = to.min(steps.end());
        let gap = steps.list[to].gap.scale(1, 2);
        steps.list[to].gap = steps.list[to].gap - gap;
        steps.list.insert(to, Step { gap, event: steps.list[to].event, ..self.list[from].clone() });
        steps
    }

    /// Replaces or removes each step. Those that are left keep their times.
    pub fn filter_map(&self, change: &mut dyn FnMut(usize, &Step) -> Option<Step>) -> Steps {
        let mut list = Vec::new();
        let mut passed = Span::ZERO;
        for (index, step) in self.list.iter().enumerate() {
            match change(index, step) {
                Some(step) => list.push(Step { gap: step.gap + std::mem::take(&mut passed), ..step }),
                None => passed = passed + step.gap,
            }
        }
        Steps { scenario: self.scenario.clone(), list, ..*self }
    }

    /// Without the requests and faults at some places, which are sorted. The other steps keep their times.
    pub fn without_entries(&self, places: &[usize]) -> Steps {
        self.without(&|index, _| places.binary_search(&index).is_ok())
    }

    /// Without the repeated timeouts. They still happen, but nothing waits for them.
    pub fn without_repeats(&self) -> Steps {
        self.without(&|_, step| matches!(step.action, Action::Timeout(it) if it.is_repeat && it.expiry == Expiry::Free))
    }

    /// As if some `hindered` messages had got through, which are sorted. Each takes the place of its retry, and the timeouts go
    /// that have led to the retry.
    pub(crate) fn without_retries(&self, hindered: &[MsgId]) -> Steps {
        let sent = Vec::from_iter(self.list.iter().flat_map(|step| &*step.sent));
        let mut first_attempts: BTreeMap<MsgId, Message> = BTreeMap::new();
        let mut timeouts = BTreeSet::new();
        let mut kinds = BTreeSet::new();
        for (place, first) in sent.iter().enumerate() {
            if hindered.binary_search(&first.id).is_err() || !kinds.insert(first.kind) {
                continue;
            }
            for retry in sent[place + 1..].iter().filter(|it| it.kind == first.kind) {
                let Some(timeout) = self.timeout_before(retry).filter(|it| *it > first.cause) else { break };
                timeouts.insert(timeout);
                if hindered.binary_search(&retry.id).is_err() {
                    first_attempts.insert(retry.id, **first);
                    break;
                }
            }
        }
        let renamed = self.filter_map(&mut |_, step| {
            let mut step = step.clone();
            if let Action::Arrival(message, _) | Action::Intervention(_, Some(message)) = &mut step.action {
                if first_attempts.values().any(|first| first.id == message.id) {
                    return None;
                }
                *message = first_attempts.get(&message.id).copied().unwrap_or(*message);
            }
            Some(step)
        });
        renamed.without(&|_, step| matches!(step.action, Action::Timeout(_)) && timeouts.contains(&step.event))
    }

    /// The timeout that has set off a message, itself or through other messages.
    fn timeout_before(&self, message: &Message) -> Option<EventId> {
        let mut cause = message.cause;
        for step in self.list.iter().rev() {
            if step.event != cause || step.sent.is_empty() {
                continue;
            }
            match &step.action {
                Action::Timeout(_) => return Some(step.event),
                Action::Arrival(received, _) => cause = received.cause,
                _ => break,
            }
        }
        None
    }

    /// Without some steps, and without the arrivals that follow from them. A delay or an early timeout leaves its step behind.
    fn without(&self, is_removed: &dyn Fn(usize, &Step) -> bool) -> Steps {
        let mut removed: BTreeSet<EventId> = BTreeSet::new();
        self.filter_map(&mut |index, step| {
            let mut step = step.clone();
            let is_named = is_removed(index, &step);
            let goes = match &mut step.action {
                Action::Arrival(message, Delivery::Free) => removed.contains(&message.cause),
                Action::Arrival(_, delivery) if is_named => {
                    *delivery = Delivery::Free;
                    false
                }
                Action::Timeout(timeout) if is_named && timeout.expiry == Expiry::Early => {
                    timeout.expiry = Expiry::Free;
                    timeout.waited = Span::secs(1).max(timeout.waited);
                    false
                }
                _ => is_named,
            };
            if goes {
                removed.extend(step.sent.first().map(|_| step.event));
            }
            (!goes).then_some(step)
        })
    }

    /// Without a range of steps and their time.
    pub fn cut(&self, range: Range<usize>) -> Steps {
        let mut steps = self.clone();
        steps.list.drain(range);
        steps
    }

    /// With a shorter time from the start of a range to the step after it. The steps that no longer fit go.
    pub fn with_wait(&self, range: Range<usize>, mut wait: Span) -> Steps {
        let mut first = range.start;
        while first < range.end && self.list[first].gap < wait {
            wait = wait - self.list[first].gap;
            first += 1;
        }
        let mut steps = self.cut(first..range.end);
        steps.list[first].gap = wait;
        steps
    }

    /// With no longer wait than this before any step but the end.
    pub fn with_longest_gap(mut self, longest: Span) -> Steps {
        let end = self.end();
        for step in &mut self.list[..end] {
            step.gap = step.gap.min(longest);
        }
        self
    }

    /// Without the time of a range of steps. Only its requests and faults stay.
    pub fn hurried(&self, range: Range<usize>) -> Steps {
        let mut steps = self.clone();
        let kept = self.list[range.clone()].iter().filter(|step| step.entry().is_some());
        steps.list.splice(range, kept.map(|step| Step { gap: step.gap.min(Span::millis(1)), ..step.clone() }));
        steps
    }

    /// The same steps, which may add delays to keep their order.
    pub fn with_ordered_arrivals(mut self) -> Steps {
        self.extra = ExtraMessages::RepeatFaults;
        for step in &mut self.list {
            if let Action::Arrival(_, delivery @ Delivery::Free) = &mut step.action {
                *delivery = Delivery::InOrder;
            }
        }
        self
    }

    /// The same steps for timers that may be many times as long.
    pub fn with_patience(mut self, times: u64) -> Steps {
        for step in &mut self.list {
            if let Action::Timeout(timeout) = &mut step.action {
                timeout.waited = timeout.waited.scale(times, 1);
            }
        }
        self
    }

    /// The same steps, which may add early timeouts to keep their order.
    pub fn with_ordered_timeouts(mut self) -> Steps {
        for step in &mut self.list {
            if let Action::Timeout(timeout) = &mut step.action
                && timeout.expiry == Expiry::Free
                && !timeout.is_repeat
            {
                timeout.expiry = Expiry::InOrder;
            }
        }
        self
    }
}
