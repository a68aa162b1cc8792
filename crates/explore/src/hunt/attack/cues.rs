//! Classifies events in terms that apply to every protocol, for traps to trigger on.

use super::Attack;
use crate::hunt::reached::{Shown, leads};
use crate::hunt::trap::Cue;
use netsplit_scenario::session::Recorded;
use netsplit_sim::digest::digest;
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, InterventionKind, NodeId, Prominence, Shape};

/// Each sort of event counts as rare at most once in about so many events.
const RARE: u64 = 200;

impl Attack {
    /// What happens in an event at a node; takes note of what is new. A fault has no cues: faults that set off faults would
    /// keep time from passing.
    pub(super) fn cues(&mut self, event: EventId, node: NodeId) -> Vec<Cue> {
        let Recorded::Run(run) = self.session.recorded() else { return Vec::new() };
        let (world, trace) = (run.world(), run.trace());
        let mut cues = Vec::with_capacity(16);
        cues.push(Cue::Anything);
        let (mut new, mut fault) = (false, false);
        match trace.event(event).map(|row| row.what) {
            Some(What::Deliver(id)) => cues.extend(trace.message(id).map(|message| Cue::Arrived(message.tag.name))),
            Some(What::Timer(name)) => cues.push(Cue::Timer(name)),
            Some(What::Durable) => cues.push(Cue::Durable),
            Some(What::Fault(number)) => {
                fault = trace.faults().get(number as usize).is_none_or(|it| it.kind != InterventionKind::Invoke);
                cues.extend((!fault).then_some(Cue::Asked));
            }
            Some(What::Boot) | None => {}
        }
        let before = self.shown[node.index()];
        let (role, prominence) = before.map(|shown| (shown.role, shown.prominence)).unzip();
        let wrote = world.unsynced(node) > 0 && !cues.contains(&Cue::Durable);
        let mut add = |cue, is_so: bool| {
            if is_so && !cues.contains(&cue) {
                cues.push(cue);
            }
        };
        add(Cue::Wrote, wrote);
        for line in trace.lines_of(event) {
            add(Cue::Line(line), true);
            new |= self.reached.follows(line, self.places.go(node, line));
        }
        let mut sent = 0;
        for (_, message) in trace.sent_by(event) {
            sent += 1;
            add(Cue::Sent(message.tag.name), true);
            add(Cue::Replied, message.tag.shape == Shape::Reply && prominence == Some(Prominence::Plain));
            add(Cue::Answered, self.clients.binary_search(&message.name.to).is_ok());
        }
        let sort = self.reached.count_in(digest(&(&cues, role)));
        if self.draw.0.below(RARE) < sort.rarity {
            cues.extend([Cue::Rare, Cue::Spoke, Cue::Broadcast].into_iter().take(1 + sent));
        }
        if fault || !sort.is_routine() {
            let shown = world.face(node).map(|face| Shown::of(&face));
            self.shown[node.index()] = shown;
            sort.changes |= shown != before;
            cues.extend(shown.map(|shown| shown.role).filter(|now| Some(*now) != role).map(Cue::Role));
            let takes_over = leads(&shown) && !leads(&before);
            cues.extend((takes_over && self.shown.iter().filter(|it| leads(it)).count() > 1).then_some(Cue::Rivals));
            new |= shown != before && self.reached.roles(&self.shown);
        }
        for cue in &cues {
            new |= self.reached.note(*cue);
        }
        if new {
            self.news = Some(self.seen);
        }
        if fault { Vec::new() } else { cues }
    }
}
