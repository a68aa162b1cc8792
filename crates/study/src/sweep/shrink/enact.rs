//! Steers a new run through the events that a failure needs, without the time between them. It drops other messages and fires
//! timers early, but only as far as the original run did such things.

use super::steps::{EventKind, PATIENCE, Step, kind_of};
use netsplit_run::session::{Progress, Session};
use netsplit_run::tree::Tree;
use netsplit_sim::trace::{EventRow, What};
use netsplit_sim::{Intervention, InterventionKind, Planned, Time, Trace};

/// A run with the events that its failure needs.
pub struct NeededEvents<'a> {
    pub trace: &'a Trace,
    pub needed: Vec<EventRow>,
    pub timeline: Vec<Planned<Tree>>,
    /// Whether the search made the network lose messages at random. It does so only if any number may be lost.
    pub has_added_loss: bool,
    /// One for each entry of the timeline.
    pub steps: Vec<Step>,
}

/// Steers a run that has not begun, up to a violation. False if that takes `most` events or more.
pub fn enact(story: &NeededEvents, session: &mut dyn Session, most: u32) -> bool {
    let of_kind = |kind| story.timeline.iter().filter(move |planned| planned.what.kind() == kind);
    let timer_at = |at| story.trace.events().find(|(_, row)| row.at == at && matches!(row.what, What::Timer(_)));
    let fired = of_kind(InterventionKind::Fire).filter_map(|planned| timer_at(planned.when.at));
    let mut fired: Vec<_> = fired.map(|(_, row)| (row.node, row.what)).collect();
    let drops = if story.has_added_loss { usize::MAX } else { of_kind(InterventionKind::Drop).count() };
    let (mut entries, mut before) = (story.timeline.clone(), Time::ZERO);
    entries.retain(|it| it.what.kind() != InterventionKind::Fire);
    let mut run = Steered { story, session, done: vec![false; story.needed.len()], seen: 0, drops };
    for (nth, row) in story.needed.iter().enumerate() {
        let what = match row.what {
            _ if run.done[nth] => None,
            What::Fault(index) => {
                run.done[nth] = true;
                let wanted = (row.at, story.trace.faults()[index as usize].kind);
                let place = entries.iter().position(|it| (it.when.at, it.what.kind()) == wanted);
                place.map(|place| entries.remove(place).what)
            }
            What::Timer(name) => fired.iter().position(|it| *it == (row.node, row.what)).map(|place| {
                fired.remove(place);
                Intervention::Fire(row.node.into(), Some(name.to_owned()))
            }),
            _ => None,
        };
        let _refusal = what.map(|what| run.session.intervene(what));
        // A write may queue behind others, or take no time and have no event.
        let disk = run.session.scenario().disk;
        let wait = if row.what == What::Durable { disk.scale(4, 1) } else { row.at.since(before) + PATIENCE };
        let deadline = run.session.cursor().time + wait;
        while run.session.violations().is_empty() && run.session.cursor().events < most {
            run.follow();
            if run.done[nth] || run.session.advance(deadline, 1) != Progress::Paused {
                break;
            }
        }
        (run.done[nth], before) = (true, row.at);
    }
    run.session.cursor().events < most
}

struct Steered<'a> {
    story: &'a NeededEvents<'a>,
    session: &'a mut dyn Session,
    /// For each needed event: whether it has happened, or is no longer waited for.
    done: Vec<bool>,
    /// So many events of the new run have been compared with the needed ones.
    seen: u32,
    /// So many messages may still be dropped.
    drops: usize,
}

impl Steered<'_> {
    /// Notes which needed events have happened, and drops the messages that none of the others waits for.
    fn follow(&mut self) {
        let trace = self.session.trace();
        for kind in trace.events_in(self.seen..trace.len()).filter_map(|(_, row)| kind_of(trace, row)) {
            if let Some(nth) = self.awaited(kind) {
                self.done[nth] = true;
            }
        }
        self.seen = trace.len();
        for mail in self.session.in_flight().into_iter().filter(|mail| mail.name.from != mail.name.to) {
            if self.drops > 0 && self.awaited((mail.name.to, Some(mail.name.from), mail.tag.name)).is_none() {
                self.drops -= usize::from(self.session.intervene(Intervention::Drop(mail.name)).is_ok());
            }
        }
    }

    /// The next needed event of a kind, if the node that causes it has come far enough.
    fn awaited(&self, kind: EventKind) -> Option<usize> {
        let NeededEvents { trace, needed, .. } = self.story;
        let open = || needed.iter().enumerate().filter(|(nth, _)| !self.done[*nth]);
        let (nth, row) = open().find(|(_, row)| kind_of(trace, row) == Some(kind))?;
        let cause = trace.event(row.cause)?;
        let precedes = |it: &EventRow| it.node == cause.node && it.lamport <= cause.lamport && it.what != What::Durable;
        (!open().any(|(_, it)| precedes(it))).then_some(nth)
    }
}
