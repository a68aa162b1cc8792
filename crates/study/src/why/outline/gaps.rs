//! Closes the gaps between the steps: every message has its sender, every value its writer, and every loss its fault.

use super::steps::{BACKGROUND, CLOSE, FAR, NEAR, Outline, RELATED, REQUIRED};
use crate::why::code::Output;
use crate::why::record::{Fault, Input};
use netsplit_sim::{EventId, InterventionKind, MsgId, NodeId};
use std::collections::{BTreeMap, BTreeSet};

/// So many elections stay in view.
const MOST_ELECTIONS: usize = 4;
/// So many of the requests that a user has added to a test are told. A shrunk run seldom has more.
const MOST_OWN_REQUESTS: usize = 8;

impl Outline<'_> {
    /// Adds the events that the failure needs. One that only lets another happen sooner is left to the search for triggers.
    pub fn add_needed(&mut self) {
        let record = self.record;
        for event in self.needed.unwrap_or_default() {
            match record.fault(*event) {
                Some(fault) if fault.is_scheduling() => {}
                Some(fault) => self.add_fault(fault, FAR),
                None if matches!(record[*event].input, Input::Request(_)) => _ = self.add(*event, None, FAR),
                None => _ = self.add(*event, None, BACKGROUND),
            }
        }
    }

    /// Adds the latest requests that went straight to a program's nodes, and where their messages arrive. They may change
    /// state that no node shows.
    pub fn add_own_requests(&mut self) {
        let record = self.record;
        let mut own: Vec<EventId> = record.requests.iter().map(|request| request.invoked).collect();
        own.retain(|event| self.code.has_hidden_state() && *event <= self.end && !record.is_at_client(*event));
        for event in own.into_iter().rev().take(MOST_OWN_REQUESTS) {
            self.add(event, None, NEAR);
            for arrival in record[event].sent.iter().filter_map(|id| record[*id].arrival) {
                self.add(arrival, None, FAR);
            }
        }
    }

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
        if let Some(id) = fault.message
            && !fault.is_scheduling()
        {
            self.add_sender(id, distance);
            for arrival in record.arrivals(id) {
                if record.has_effect(arrival) || self.code.has_hidden_state() && distance == REQUIRED {
                    self.add(arrival, None, distance + NEAR);
                }
            }
        }
        if fault.kind == InterventionKind::Relink && self.code.has_hidden_state() && distance == REQUIRED {
            self.add_late_arrival(fault);
        }
        match teller.and_then(|event| self.add(event, None, distance)) {
            Some(step) if step.faults.contains(&fault.event) => {}
            Some(step) => step.faults.push(fault.event),
            None => _ = self.add(fault.event, None, distance),
        }
    }

    /// Adds the first message that a slow link has kept until after its next change.
    fn add_late_arrival(&mut self, fault: &Fault) {
        let record = self.record;
        let is_next = |it: &&Fault| it.event > fault.event && it.kind == fault.kind && it.nodes == fault.nodes;
        let Some(next) = record.faults.iter().find(is_next) else { return };
        for message in record.messages.iter().filter(|it| fault.nodes == [it.from, it.to]) {
            if message.sender.is_some_and(|sender| (fault.event..next.event).contains(&sender))
                && let Some(arrival) = message.arrival.filter(|arrival| *arrival > next.event)
            {
                self.add(arrival, None, REQUIRED);
                return;
            }
        }
    }

    /// No value can be followed through a program's bytes. So if the contradiction has lost such a message, this adds the
    /// arrival of the same bytes later on. Without it, the loss would pass for the cause.
    fn add_resent_bytes(&mut self) {
        let record = self.record;
        let mut conflicts = self.events();
        conflicts.retain(|event| self.steps[event].is_conflict && self.code.has_hidden_state());
        for id in conflicts.into_iter().flat_map(|event| &record[event].sent) {
            let lost = &record[*id];
            let mut same = record.messages[id.index()..].iter().filter(|it| it.to == lost.to && it.json == lost.json);
            if lost.is_lost
                && lost.description.is_some()
                && let Some(arrival) = same.find_map(|it| it.arrival)
            {
                self.add(arrival, None, REQUIRED);
            }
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
            let earlier =
                if distance <= NEAR { record.oddity(event, &|_| true).map(|(_, earlier)| earlier) } else { None };
            for other in record.arrivals(id).chain(earlier) {
                if self.needed.is_none() && (record.has_effect(other) || self.code.has_hidden_state()) {
                    self.add(other, None, distance + CLOSE);
                }
            }
        }
    }

    /// Decides what each step tells, and adds all that a reader needs to follow that.
    pub fn close_gaps(&mut self) {
        self.add_resent_bytes();
        self.add_oddities();
        self.add_senders();
        self.add_causes_of_losses();
        self.add_crashes_and_repairs();
        self.add_lost_writes();
        self.choose_variables();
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
            if let Some(repair) = repair
                && self.steps.contains_key(&fault.event)
            {
                self.add(repair, None, BACKGROUND);
            }
        }
    }

    /// Adds the writes that the last crash undoes, if that crash is required. Only for code with hidden state, which
    /// does not say what it reads.
    fn add_lost_writes(&mut self) {
        if !self.code.has_hidden_state() {
            return;
        }
        let record = self.record;
        let is_required = |crash: &Fault| self.steps.get(&crash.event).is_some_and(|step| step.distance == REQUIRED);
        let Some(&restart) = self.steps.keys().rfind(|event| record.crash_before(**event).is_some_and(is_required))
        else {
            return;
        };
        for write in record[restart].changes.iter().filter_map(|change| record.last_change(restart, &change.path)) {
            self.add_change(write, FAR);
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
}
