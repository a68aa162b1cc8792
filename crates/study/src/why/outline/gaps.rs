//! Closes the gaps between the steps: every message has its sender, every value its writer, and every loss its fault.

use super::steps::{BACKGROUND, CLOSE, FAR, NEAR, Outline, RELATED, REQUIRED};
use crate::why::TreeStep;
use crate::why::code::Output;
use crate::why::record::{ChangeId, Fault, Input};
use crate::why::value::size;
use netsplit_sim::{EventId, InterventionKind, MsgId, NodeId};
use netsplit_text::internal::SharedSort;
use std::collections::{BTreeMap, BTreeSet};

/// So many elections stay in view.
const MOST_ELECTIONS: usize = 4;
/// A step tells so many changes besides those that matter, and so many variables that it read. In a protocol's own words, it
/// tells fewer.
const MOST_CHANGES: usize = 5;
const MOST_READS: usize = 4;
const MOST_NARRATED: usize = 2;

impl Outline<'_> {
    /// Adds the elections of the leaders that the story meets.
    pub fn add_elections(&mut self) {
        let record = self.record;
        let first = self.steps.iter().find(|(_, step)| step.distance <= NEAR).map(|(event, _)| *event);
        let mut elections: Vec<EventId> = (0..=self.end.0).map(EventId).collect();
        elections.retain(|it| record[*it].becomes_leader && matches!(record[*it].input, Input::Message(_)));
        elections.retain(|event| self.needed.is_none() || self.is_needed(*event));
        for event in elections.into_iter().rev().take(MOST_ELECTIONS) {
            self.add(event, None, NEAR);
            if Some(event) <= first {
                break;
            }
        }
    }

    /// Removes the steps that do nothing, unless the failure needs them or they are the first to ignore some message.
    pub fn remove_idle(&mut self) {
        let record = self.record;
        let mut heard = BTreeSet::new();
        for event in self.events() {
            let is_news = record.received(event).is_some_and(|it| heard.insert((it.to, &it.kind, &it.json)));
            let is_given =
                record.fault(event).is_some() || record.requests.iter().any(|request| request.asked == event);
            let is_kept = self.steps[&event].distance == REQUIRED
                || self.steps[&event].stopped.is_some()
                || self.is_needed(event);
            if !(record.has_effect(event) || is_news || is_given || is_kept) {
                self.steps.remove(&event);
            }
        }
    }

    /// Adds a fault. One that hits a message or a timer is told by the step that has it.
    pub fn add_fault(&mut self, fault: &Fault, distance: u32) {
        let record = self.record;
        let message = fault.message.map(|id| &record[id]);
        let teller = match fault.kind {
            InterventionKind::Deliver => message.and_then(|it| it.arrival_by(self.end)),
            InterventionKind::Fire => {
                let next = (fault.event.0 + 1..=self.end.0)
                    .map(EventId)
                    .find(|it| record[*it].node == record[fault.event].node);
                next.filter(|next| matches!(record[*next].input, Input::Timer(_)))
            }
            _ => message.and_then(|it| it.sender),
        };
        if let Some(id) = fault.message.filter(|_| !fault.is_scheduling()) {
            self.add_sender(id, distance);
            for arrival in record.arrivals(id) {
                if record.has_effect(arrival) || self.code.has_hidden_state() && distance == REQUIRED {
                    self.add(arrival, None, distance + NEAR);
                }
            }
        }
        match teller.and_then(|event| self.add(event, None, distance)) {
            Some(step) if step.faults.contains(&fault.event) => {}
            Some(step) => step.faults.push(fault.event),
            None => _ = self.add(fault.event, None, distance),
        }
    }

    /// Adds what a trigger does to the story: the first message of a step that it loses, and the receiver's next step.
    pub fn add_first_loss(&mut self, fault: &Fault) {
        let record = self.record;
        let is_hit = |id: &MsgId| {
            fault.message == Some(*id) || record[*id].lost_by.is_some_and(|it| record.faults[it].event == fault.event)
        };
        let is_routine =
            |event: EventId| record[event].becomes_leader || matches!(record[event].input, Input::Timer(_));
        let sent = self.steps.keys().filter(|event| !is_routine(**event)).flat_map(|event| record[*event].sent.clone());
        let Some(lost) = sent.filter(|id| record[*id].is_lost).find(is_hit) else { return };
        self.add_sender(lost, if fault.is_crash() { RELATED } else { NEAR });
        let mut later = self.steps.range(fault.event..).map(|(event, _)| *event);
        if let Some(next) = later.find(|event| record[*event].node == Some(record[lost].to)) {
            self.add(next, None, if fault.message.is_some() { NEAR } else { FAR });
        }
    }

    /// Adds the duplicates of the messages that the steps receive, and what has made them late. Code gets these wrong most often.
    fn add_oddities(&mut self) {
        let record = self.record;
        let is_odd = |event: &EventId| record.oddity(*event, &|earlier| self.steps.contains_key(&earlier)).is_some();
        let mut changing = self.events().into_iter().filter(|event| !record[*event].changes.is_empty());
        if let Some(last) = changing.rfind(is_odd).filter(|last| self.is_needed(*last) && !self.code.is_narrated()) {
            self.add(last, None, NEAR);
        }
        for event in self.events() {
            let distance = self.steps[&event].distance;
            let (Input::Message(id), ..=RELATED) = (record[event].input, distance) else { continue };
            let earlier = record.oddity(event, &|_| true).filter(|_| distance <= NEAR).map(|(_, earlier)| earlier);
            for other in record.arrivals(id).chain(earlier) {
                if self.needed.is_none() && (record.has_effect(other) || self.code.has_hidden_state()) {
                    self.add(other, None, distance + CLOSE);
                }
            }
        }
    }

    /// Decides what each step tells, and adds all that a reader needs to follow that.
    pub fn close_gaps(&mut self) {
        self.add_oddities();
        self.add_senders();
        self.add_causes_of_losses();
        self.add_crashes_and_repairs();
        self.choose_reads();
        self.choose_changes();
        self.add_writers();
        self.add_senders();
        self.add_crashes_and_repairs();
        self.merge_crashes();
    }

    /// Adds the sender of each message that a step receives, and the arrival of each request that it answers.
    fn add_senders(&mut self) {
        let record = self.record;
        let mut next = EventId::NONE;
        while let Some((&event, step)) = self.steps.range(..next).next_back() {
            if step.outputs.contains(&Output::Answer) {
                for request in record.answered_in(event) {
                    self.add(request.asked, None, BACKGROUND);
                }
            }
            if let Input::Message(id) = record[event].input {
                self.add_sender(id, BACKGROUND);
            }
            next = event;
        }
    }

    /// A lost message matters if it is the step's only one, or if its receiver has a later step near the failure.
    fn add_causes_of_losses(&mut self) {
        let record = self.record;
        for event in self.events() {
            let distance = self.steps[&event].distance;
            for id in
                record[event].sent.iter().filter(|id| record[**id].is_lost && event < self.end).collect::<Vec<_>>()
            {
                let mut later = self.steps.range(event..).filter(|(_, step)| step.distance <= RELATED);
                let is_missed =
                    !record[event].becomes_leader && later.any(|(step, _)| record[*step].node == Some(record[*id].to));
                let is_followed = self.steps[&event].messages().contains(id);
                if is_followed || is_missed || record[event].sent.len() == 1 {
                    self.add_sender(*id, distance);
                    if let Some(fault) = record[*id].lost_by {
                        self.add_fault(&record.faults[fault], distance + if is_followed { NEAR } else { RELATED });
                    }
                }
            }
        }
    }

    /// Adds the crashes between two steps of a node, and the repair of each fault.
    fn add_crashes_and_repairs(&mut self) {
        let record = self.record;
        let mut spans: BTreeMap<Option<NodeId>, (EventId, EventId)> = BTreeMap::new();
        for event in self.steps.keys() {
            spans.entry(record[*event].node).or_insert((*event, *event)).1 = *event;
        }
        for fault in &record.faults {
            let repair = record.repair(fault).map(|repair| repair.event);
            let is_between =
                spans.get(&fault.nodes.first().copied()).is_some_and(|it| (it.0..it.1).contains(&fault.event));
            if fault.is_crash() && (is_between || repair.is_some_and(|repair| self.steps.contains_key(&repair))) {
                self.add(fault.event, None, FAR);
            }
            if let Some(repair) = repair.filter(|_| self.steps.contains_key(&fault.event)) {
                self.add(repair, None, BACKGROUND);
            }
        }
    }

    /// A crash and its restart are one step if no other comes between.
    fn merge_crashes(&mut self) {
        for pair in self.events().windows(2) {
            if self.record.crash_before(pair[1]).is_some_and(|crash| crash.event == pair[0])
                && let Some(crash) = self.steps.remove(&pair[0])
                && let Some(restart) = self.add(pair[1], None, crash.distance)
            {
                restart.faults.push(pair[0]);
                restart.is_conflict |= crash.is_conflict;
            }
        }
    }

    fn choose_reads(&mut self) {
        let record = self.record;
        for (event, step) in &mut self.steps {
            let is_unchanged = |name: &String| record[*event].changes.iter().all(|change| change.variable() != name);
            step.reads.retain(|name| is_unchanged(name) && record.value(*event, name).is_some());
            if self.code.is_narrated() && (step.distance > REQUIRED || record.is_at_client(*event)) {
                step.reads.clear();
            }
            if !self.code.has_hidden_state() {
                step.reads.truncate(MOST_READS);
            }
        }
    }

    /// First a role and the changes that matter to the step, then those that matter to other steps. A protocol's own words
    /// make the rest needless.
    fn choose_changes(&mut self) {
        let record = self.record;
        let mut important = Vec::new();
        for (event, step) in self.steps.iter().filter(|(_, step)| step.distance <= CLOSE) {
            important.extend(step.changes().take(1).map(|nth| &record[(*event, nth)].path));
        }
        for (event, step) in &mut self.steps {
            let changes = &record[*event].changes;
            let own: Vec<usize> = step.changes().collect();
            let mut ranked = Vec::new();
            for (nth, change) in changes.iter().enumerate() {
                let is_role = change.is_other_case() && change.path.len() == 1;
                let is_important = important.iter().any(|path| change.overlaps(path));
                let place = own.iter().position(|it| *it == nth).unwrap_or(usize::MAX);
                let is_told = !self.code.is_narrated()
                    || is_role
                    || is_important
                    || own.contains(&nth)
                    || record.fault(*event).is_some();
                if is_told && self.code.change_text(record, change).is_some() {
                    ranked.push((!is_role, place, !is_important, size(&change.old) + size(&change.new), nth));
                }
            }
            ranked.shared_sort_by_key(|rank| *rank);
            let is_bookkeeping =
                record.is_at_client(*event) && (step.distance > REQUIRED || step.outputs.contains(&Output::Answer));
            ranked.truncate(match self.code.is_narrated() {
                true if is_bookkeeping => 0,
                true if step.distance > REQUIRED => 1,
                true => MOST_NARRATED,
                false => MOST_CHANGES.max(own.len()),
            });
            // The first output chooses the quoted line.
            let main = step.outputs.first().copied().filter(|main| !matches!(main, Output::Change(_)));
            step.outputs.retain(|output| !matches!(output, Output::Change(_)));
            let place = usize::from(main.is_some());
            step.outputs.splice(place..place, ranked.into_iter().map(|(.., nth)| Output::Change(nth)));
        }
    }

    /// Adds the changes behind each value that a step reads, and behind the main old value of a required one.
    fn add_writers(&mut self) {
        let mut reads = Vec::new();
        for event in self.events() {
            let step = &self.steps[&event];
            if let (REQUIRED, Some(main)) = (step.distance, step.changes().next()) {
                reads.push((event, self.record[(event, main)].path.clone()));
            }
            for variable in self.steps[&event].reads.clone() {
                let path = vec![TreeStep::Key(variable)];
                let last = self.record.last_change(event, &path).filter(|(writer, _)| self.steps.contains_key(writer));
                if let (Some((writer, _)), Some(node)) = (last, self.record[event].node) {
                    for change in self.record.changes_of(node, &path, writer..event) {
                        self.add_change(change, BACKGROUND);
                    }
                }
                reads.push((event, path));
            }
        }
        for (event, path) in reads {
            for change in self.untold_changes(event, &path) {
                self.add_change(change, BACKGROUND);
            }
        }
    }

    /// The changes that a reader lacks to get from the earlier steps to the value that a place has before an event.
    pub fn untold_changes(&self, event: EventId, path: &[TreeStep]) -> Vec<ChangeId> {
        let record = self.record;
        let (Some(node), Some(TreeStep::Key(variable))) = (record[event].node, path.first()) else { return Vec::new() };
        let mut earlier = self.steps.range(..event).filter(|(step, _)| record[**step].node == Some(node));
        let first = earlier.find(|(id, step)| {
            step.reads.contains(variable) || step.changes().any(|nth| record[(**id, nth)].overlaps(path))
        });
        let Some((first, _)) = first else { return Vec::new() };
        let mut overwritten: Vec<&[TreeStep]> = Vec::new();
        let mut untold = Vec::new();
        for (writer, nth) in record.changes_of(node, path, *first..event).into_iter().rev() {
            let change = &record[(writer, nth)];
            if overwritten.iter().any(|later| change.path.starts_with(later)) {
                continue;
            }
            if !change.is_items {
                overwritten.push(&change.path);
            }
            if !self.steps.get(&writer).is_some_and(|step| step.outputs.contains(&Output::Change(nth))) {
                untold.push((writer, nth));
            }
        }
        untold
    }
}
