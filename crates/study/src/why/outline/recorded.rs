//! Chooses the steps of a run that cannot be replayed: the way of its values, and the faults at the time.

use super::origin::Origin;
use super::steps::{CLOSE, FAR, NEAR, Outline, RELATED, REQUIRED};
use crate::why::record::Input;
use crate::why::record::request::{Outcome, Request};
use netsplit_sim::{EventId, InterventionKind};
use std::collections::BTreeSet;

/// So many events of a node are told before it stops, or after a request that it does not serve.
const MOST_NEARBY: usize = 3;

impl<'a> Outline<'a> {
    /// Adds what surrounds the contradiction. Returns the origin, if the messages alone show it.
    pub fn add_recorded(&mut self, requests: &[&'a Request]) -> Option<(EventId, Origin<'a>)> {
        let record = self.record;
        let last = self.last_conflict()?;
        let is_served = requests.iter().any(|request| request.outcome == Outcome::Served);
        // A long run has many equal updates of a counter, so none can be followed.
        let is_counter = record.requests.iter().flat_map(|request| &request.writes).any(|written| written.is_delta);
        let mut values = Vec::new();
        if requests.is_empty() {
            self.add_nearby(record.before(last));
        } else if !is_served {
            let Request { asked, ended, node, .. } = *requests[0];
            let meanwhile = (asked.0 + 1..ended.unwrap_or(self.end).0).map(EventId);
            self.add_nearby(meanwhile.filter(|it| record[*it].node == Some(node) && !record[*it].sent.is_empty()));
        } else if !is_counter {
            values = self.add_spread(&[]);
        }
        for request in requests {
            self.add_faults_during(request);
        }
        let mut crashed = BTreeSet::new();
        for crash in record.faults.iter().rev().filter(|fault| fault.is_crash() && fault.event < last) {
            let is_latest = crashed.insert(record[crash.event].node);
            if is_latest && (is_counter || record[crash.event].node == record[last].node) {
                self.add_fault(crash, RELATED);
            }
        }
        for event in self.events() {
            if let Some(cause) = record[event].cause {
                self.add(cause, None, FAR);
            }
        }
        let is_all_known =
            record.messages.iter().all(|it| !it.json.is_empty()) && requests.iter().all(|it| !it.answer.is_null());
        let (event, origin) = self.origin(&values, requests.iter().any(|request| request.is_final))?;
        if !is_all_known || !matches!(origin, Origin::Lost(..) | Origin::Ignored(_)) {
            return None;
        }
        self.add(event, None, REQUIRED);
        Some((event, origin))
    }

    fn add_nearby(&mut self, events: impl Iterator<Item = EventId>) {
        let record = self.record;
        let can_be_step = |event: &EventId| !matches!(record[*event].input, Input::Outside | Input::Continues(_));
        for event in events.filter(can_be_step).take(MOST_NEARBY) {
            self.add(event, None, CLOSE);
        }
    }

    /// Adds the partitions, and the faults of its node, that last while a request is open.
    fn add_faults_during(&mut self, request: &Request) {
        let record = self.record;
        let end = request.ended.unwrap_or(self.end);
        for fault in record.faults.iter().filter(|it| !it.is_repair() && it.event < end) {
            let concerns_it = fault.kind == InterventionKind::Partition || fault.nodes.last() == Some(&request.node);
            if concerns_it && record.repair(fault).is_none_or(|repair| repair.event > request.asked) {
                self.add_fault(fault, NEAR);
            }
        }
    }
}
