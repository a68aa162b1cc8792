//! Finds messages that arrive out of order or too late.

use super::{Assumption, Audit, Offence};
use crate::tolerance::excess::links;
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::tolerance::slowest;
use netsplit_sim::trace::{Fate, MessageRow, What};
use netsplit_sim::{EventId, InterventionKind, Latency, Link, MsgId, NodeId, Ratio, Span, Time, Trace};
use std::collections::BTreeMap;

/// What is assumed of messages.
struct Bounds {
    is_fifo: bool,
    /// The stated bound on delay.
    arrives_within: Option<Span>,
    /// A timeout may rely on this bound. If no message may be late, it is that of the scenario's network. Only timeouts are held
    /// to that one, because every move by hand takes some time.
    waits_within: Option<Span>,
    /// Whether a message that still waits is as good as a lost one.
    may_be_lost: bool,
}

impl Audit<'_> {
    fn bounds(&self) -> Bounds {
        let tolerance = self.scenario.tolerates();
        let links = links(&self.scenario);
        let is_punctual = tolerance.faults.is_some_and(|it| !it.allows(FaultKind::Hold) && !it.allows(FaultKind::Slow));
        let is_constant = |link: &Link| matches!(link.latency, Latency::Constant(_)) && link.reorder == Ratio::ZERO;
        let mut waits_within = tolerance.delay;
        if is_punctual && waits_within.is_none() {
            let longest = links.iter().try_fold(Span::ZERO, |most, link| Some(most.max(slowest(link)?)));
            waits_within = longest.map(|span| span + self.scenario.site_plan().build().farthest());
        }
        Bounds {
            is_fifo: tolerance.fifo || links.iter().all(|link| link.fifo || is_punctual && is_constant(link)),
            arrives_within: tolerance.delay,
            waits_within,
            may_be_lost: tolerance.faults.is_none_or(|it| it.most(FaultKind::Lose).is_none()),
        }
    }

    pub(super) fn check_messages(&mut self) {
        let bounds = self.bounds();
        if bounds.is_fifo {
            self.check_order();
        }
        if let Some(bound) = bounds.waits_within {
            self.check_delays(&bounds, bound);
        }
    }

    fn check_order(&mut self) {
        let trace = self.session.trace();
        let mut by_link: BTreeMap<(NodeId, NodeId), Vec<(MsgId, &MessageRow)>> = BTreeMap::new();
        for (event, row) in trace.events() {
            if let What::Deliver(id) = row.what
                && let Some(MessageRow { name, .. }) = trace.message(id)
                && let Some(others) = by_link.get_mut(&(name.from, name.to))
            {
                others.retain(|(_, other)| is_under_way(other, event, row.at));
                // Outside a run by hand, a message that will be lost has no place in the order.
                let counts = |other: &MessageRow| other.fate != Fate::Lost || trace.is_by_hand(event.0);
                let overtaken = others.iter().find(|(_, other)| other.name.nth < name.nth && counts(other));
                if let Some((overtaken, _)) = overtaken
                    && event.0 >= self.first
                {
                    return self.note(Assumption::Fifo, event, Offence::Overtakes(*overtaken));
                }
            }
            for (id, mail) in trace.sent_by(event) {
                by_link.entry((mail.name.from, mail.name.to)).or_default().push((id, mail));
            }
        }
    }

    fn check_delays(&mut self, bounds: &Bounds, bound: Span) {
        let trace = self.session.trace();
        // Nobody misses a message at a node that is paused or down.
        let mut down = BTreeMap::new();
        let mut resumed = vec![Time::ZERO; self.session.names().len()];
        let mut waiting: Vec<(MsgId, &MessageRow)> = Vec::new();
        for (event, row) in trace.events() {
            let age = |mail: &MessageRow| row.at.since(mail.sent.max(resumed[mail.name.to.index()]));
            match row.what {
                What::Fault(index) => {
                    let fault = &trace.faults()[index as usize];
                    crate::replay::track_down(&mut down, fault);
                    if let (InterventionKind::Resume, Some(node)) = (fault.kind, row.somewhere()) {
                        resumed[node.index()] = row.at;
                    }
                }
                _ if event.0 < self.first => {}
                What::Deliver(id) => {
                    if let Some(mail) = trace.message(id).filter(|mail| age(mail) > bound)
                        && (bounds.arrives_within.is_some() || self.has_timeout(trace, mail.sent + bound, event))
                    {
                        return self.note(Assumption::Delay(bound), event, Offence::Took(age(mail)));
                    }
                }
                What::Timer(name) if !bounds.may_be_lost && !self.built_in.may_be_early(name) => {
                    waiting.retain(|(_, mail)| is_under_way(mail, event, row.at));
                    let is_missed = |mail: &MessageRow| age(mail) > bound && !down.contains_key(&mail.name.to);
                    if let Some((id, _)) = waiting.iter().find(|(_, mail)| is_missed(mail)) {
                        return self.note(Assumption::Delay(bound), event, Offence::MessageWaits(*id));
                    }
                }
                What::Timer(_) | What::Boot | What::Durable => {}
            }
            waiting.extend(trace.sent_by(event));
        }
    }

    /// Whether a timer has expired after a time and before an event.
    fn has_timeout(&self, trace: &Trace, after: Time, before: EventId) -> bool {
        let mut between = trace.events_in(trace.first_after(after)..before.0);
        between.any(|(_, row)| matches!(row.what, What::Timer(name) if !self.built_in.may_be_early(name)))
    }
}

/// Whether a message that was sent before an event is still on its way after it.
fn is_under_way(mail: &MessageRow, event: EventId, now: Time) -> bool {
    match mail.fate {
        Fate::InFlight => true,
        Fate::Delivered(arrival) => arrival > event,
        Fate::Lost | Fate::NobodyThere => mail.ends > now,
        Fate::Doomed => false,
    }
}
