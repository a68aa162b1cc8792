//! Classifies events in terms that apply to every protocol, for fault rules to trigger on.

use super::Attack;
use crate::hunt::coverage::{Shown, leads};
use crate::hunt::fault_rule::Trigger;
use netsplit_scenario::session::Recorded;
use netsplit_sim::digest::digest;
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, InterventionKind, NodeId, Prominence, Shape};

/// Each sort of event counts as rare at most once in about so many events.
const RARE: u64 = 200;

impl Attack {
    /// What happens in an event at a node; takes note of what is new. A fault has no triggers: faults that set off faults would
    /// keep time from passing.
    pub(super) fn triggers(&mut self, event: EventId, node: NodeId) -> Vec<Trigger> {
        let Recorded::Run(run) = self.session.recorded() else { return Vec::new() };
        let (world, trace) = (run.world(), run.trace());
        let mut triggers = Vec::with_capacity(16);
        triggers.push(Trigger::Anything);
        let (mut new, mut fault) = (false, false);
        match trace.event(event).map(|row| row.what) {
            Some(What::Deliver(id)) => {
                triggers.extend(trace.message(id).map(|message| Trigger::Arrived(message.tag.name)))
            }
            Some(What::Timer(name)) => triggers.push(Trigger::Timer(name)),
            Some(What::Durable) => triggers.push(Trigger::Durable),
            Some(What::Fault(number)) => {
                fault = trace.faults().get(number as usize).is_none_or(|it| it.kind != InterventionKind::Invoke);
                triggers.extend((!fault).then_some(Trigger::Asked));
            }
            Some(What::Boot) | None => {}
        }
        let before = self.shown[node.index()];
        let (role, prominence) = before.map(|shown| (shown.role, shown.prominence)).unzip();
        let wrote = world.unsynced(node) > 0 && !triggers.contains(&Trigger::Durable);
        let mut add = |trigger, is_so: bool| {
            if is_so && !triggers.contains(&trigger) {
                triggers.push(trigger);
            }
        };
        add(Trigger::Wrote, wrote);
        for line in trace.lines_of(event) {
            add(Trigger::Line(line), true);
            new |= self.coverage.follows(line, self.places.go(node, line));
        }
        let mut sent = 0;
        for (_, message) in trace.sent_by(event) {
            sent += 1;
            add(Trigger::Sent(message.tag.name), true);
            add(Trigger::Replied, message.tag.shape == Shape::Reply && prominence == Some(Prominence::Plain));
            add(Trigger::Answered, self.clients.binary_search(&message.name.to).is_ok());
        }
        let sort = self.coverage.count_in(digest(&(&triggers, role)));
        if self.draw.0.below(RARE) < sort.rarity {
            triggers.extend([Trigger::Rare, Trigger::Spoke, Trigger::Broadcast].into_iter().take(1 + sent));
        }
        if fault || !sort.is_routine() {
            let shown = world.face(node).map(|face| Shown::of(&face));
            self.shown[node.index()] = shown;
            sort.changes |= shown != before;
            triggers.extend(shown.map(|shown| shown.role).filter(|now| Some(*now) != role).map(Trigger::Role));
            let takes_over = leads(&shown) && !leads(&before);
            triggers.extend(
                (takes_over && self.shown.iter().filter(|it| leads(it)).count() > 1).then_some(Trigger::Rivals),
            );
            new |= shown != before && self.coverage.roles(&self.shown);
        }
        for trigger in &triggers {
            new |= self.coverage.note(*trigger);
        }
        if new {
            self.news = Some(self.seen);
        }
        if fault { Vec::new() } else { triggers }
    }
}
