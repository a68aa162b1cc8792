//! Shrinks a program's test. Each excerpt or random variant would execute its nodes anew, so it gets neither. It begins with the
//! requests that the failure's evidence names, and keeps the time limit close, which makes every later replay cheaper.

use super::nodes::{is_request, without_last};
use super::{PAUSE, Smaller, move_up};
use netsplit_run::model::Scenario;
use netsplit_run::program::maelstrom::{Test, Workload};
use netsplit_run::program::{self, ABOUT, CLIENT};
use netsplit_run::tree::Tree;
use netsplit_sim::{Intervention, NodeId, Span, Target, Time, in_order};

/// More requests than this are not put on the timeline.
const MOST_REQUESTS: usize = 1_000;
/// A test that begins later gives its nodes this long to elect a leader.
const WARM_UP: Span = Span::millis(1_500);
/// It is tried with so many rotations of the nodes.
const MOST_TURNS: u32 = 5;

impl Smaller<'_> {
    /// All stages for a program's test.
    pub(super) fn run_test(&mut self) {
        self.limit = self.state.budget - self.state.budget / 8;
        self.drop_workloads();
        // With few requests, a right program could miss its share of answers.
        self.try_changed(|scenario| drop(scenario.config.remove("availability")));
        self.end_at_named_requests();
        self.halve_time_limit();
        if let Some(listed) = program::with_listed_requests(&self.scenario, MOST_REQUESTS) {
            self.try_changed(|scenario| *scenario = listed);
        }
        self.keep_named_requests();
        self.trim_test();
        self.reduce();
        self.limit = self.state.budget;
        self.trim_test();
        self.drop_faults();
        self.state.gave_up = self.is_over();
        self.trim_test();
        self.halve_time_limit();
        self.end_early();
    }

    /// Returns the requests that the evidence of the violation names, and lowers the time limit to the last of them.
    fn end_at_named_requests(&mut self) -> Vec<NamedRequest> {
        let Some(session) = self.played() else { return Vec::new() };
        let Some(violation) = session.violations().first() else { return Vec::new() };
        let named = session.history().into_iter().filter_map(|op| {
            let (event, ended) = op.answer.map_or(op.invoked, |(event, at, _)| (event, at));
            let request = NamedRequest { client: op.node, begun: op.invoked.1, ended };
            violation.evidence.iter().any(|fact| fact.event == event).then_some(request)
        });
        let named: Vec<_> = named.collect();
        if let Some(last) = named.iter().map(|request| request.ended).max() {
            self.lower_time_limit(last);
        }
        named
    }

    /// Tries the named requests alone, first with only their latest faults. Then it tries them with the requests before each.
    fn keep_named_requests(&mut self) {
        let named = self.end_at_named_requests();
        let mut timeline = in_order(self.scenario.timeline.clone());
        let mut places = Vec::new();
        for (place, planned) in timeline.iter_mut().enumerate() {
            if let Intervention::Invoke(client, _) = &mut planned.what
                && let Some(request) = named.iter().find(|request| request.begun == planned.when.at)
            {
                // The planned client may have been busy with a request that is left out.
                *client = request.client.into();
                places.push(place);
            }
        }
        for before in [0, 4, 16].into_iter().take(if places.is_empty() { 1 } else { 3 }) {
            let is_near = |place: usize| places.iter().any(|named| (place..=place + before).contains(named));
            let kept = timeline.iter().enumerate().filter(|(place, it)| !is_request(it) || is_near(*place));
            let other = Scenario { timeline: kept.map(|(_, it)| it.clone()).collect(), ..self.scenario.clone() };
            if before == 0 && self.begin_later(&other) || self.try_changed(|scenario| *scenario = other) {
                break;
            }
        }
    }

    /// Tries a test from one of the last faults before its first request on; says whether that worked. Another node may lead
    /// then, so the nodes take each other's places in turn.
    fn begin_later(&mut self, whole: &Scenario) -> bool {
        let Some((test, first)) = program::test_of(whole).zip(whole.timeline.iter().position(is_request)) else {
            return false;
        };
        let faults = whole.timeline[..first].iter().rev().filter(|planned| planned.what.kind().is_fault());
        let mut starts: Vec<Time> = faults.chain([&whole.timeline[first]]).map(|planned| planned.when.at).collect();
        starts.dedup();
        let turns = if whole.tolerates().reliable.is_empty() { test.nodes.min(MOST_TURNS) } else { 1 };
        let limit = Time::ZERO + Span::micros(test.time_limit);
        starts.into_iter().take(2).filter(|start| (Time::ZERO + WARM_UP..=limit).contains(start)).any(|start| {
            let mut later = whole.clone();
            later.timeline.retain(|planned| planned.when.at >= start);
            move_up(&mut later, start, start.since(Time::ZERO + WARM_UP));
            let later = program::with_time_limit(later, WARM_UP + limit.since(start));
            (0..turns)
                .filter_map(|by| rotated(later.clone(), &test, by))
                .any(|other| self.try_changed(|it| *it = other))
        })
    }

    /// Leaves out the time and the clients that the timeline does not use.
    fn trim_test(&mut self) {
        self.lower_time_limit(self.scenario.timeline.iter().map(|planned| planned.when.at).max().unwrap_or_default());
        let Some(test) = program::test_of(&self.scenario).filter(|test| test.period.is_none()) else { return };
        let is_store = matches!(test.workload, Workload::LinKv | Workload::TxnRwRegister | Workload::TxnListAppend);
        // A store's final reads are on the timeline. Other workloads must keep their time to converge.
        if is_store {
            self.try_changed(|it| drop(it.config.insert("recovery".to_owned(), Tree::Text(Span::ZERO.exact()))));
        }
        // Every node keeps a client for its final read.
        let least = if test.has_final_reads() && !is_store { test.nodes as u16 } else { 1 };
        [1, 2, u16::MAX].into_iter().any(|per_node| {
            let fewer = with_fewer_clients(&self.scenario, per_node, least);
            fewer.is_none_or(|fewer| self.try_changed(|scenario| *scenario = fewer))
        });
    }

    /// Halves the time limit while that works.
    fn halve_time_limit(&mut self) {
        while let Some(half) = self.time_limit().map(|limit| limit.scale(1, 2)).filter(|half| *half >= PAUSE)
            && self.try_time_limit(half)
        {}
    }

    /// Lets the time limit come right after a time.
    fn lower_time_limit(&mut self, last: Time) {
        let limit = Span::millis(last.0 / 1_000_000 + 1);
        if self.time_limit().is_some_and(|own| limit < own) {
            self.try_time_limit(limit);
        }
    }

    /// Nothing if the run is no program's test.
    pub(super) fn time_limit(&self) -> Option<Span> {
        program::test_of(&self.scenario).map(|test| Span::micros(test.time_limit))
    }

    fn try_time_limit(&mut self, limit: Span) -> bool {
        self.try_changed(|scenario| *scenario = program::with_time_limit(scenario.clone(), limit))
    }
}

struct NamedRequest {
    client: NodeId,
    begun: Time,
    ended: Time,
}

/// The same faults and requests, each at the node that comes `by` places later. Nothing if that lacks a client.
fn rotated(mut scenario: Scenario, test: &Test, by: u32) -> Option<Scenario> {
    let services = test.nodes + test.concurrency;
    let moved = |target: &Target| {
        let Target::Node(node) = *target else { return None };
        let id = u32::from(node.0);
        let other = id - id % test.nodes + (id + by) % test.nodes;
        if id < services { (other < services).then_some(NodeId(other as u16)) } else { Some(node) }
    };
    for planned in &mut scenario.timeline {
        planned.what = planned.what.aimed(&planned.what.targets().into_iter().map(moved).collect::<Option<Vec<_>>>()?);
    }
    Some(scenario)
}

/// Hands the requests for each node to its first clients, and leaves out the clients after the last busy one. A client's number
/// decides its node, so idle ones before that stay. Nothing if none can go.
fn with_fewer_clients(scenario: &Scenario, per_node: u16, least: u16) -> Option<Scenario> {
    let test = program::test_of(scenario)?;
    let (nodes, clients) = (test.nodes as u16, test.concurrency as u16);
    let (mut other, mut count) = (scenario.clone(), least);
    let mut busy = vec![Vec::new(); nodes.into()];
    for planned in &mut other.timeline {
        let Intervention::Invoke(Target::Node(id), _) = &mut planned.what else { continue };
        let node = test.node_of(id.0.checked_sub(nodes).filter(|client| *client < clients)?.into()) as u16;
        let of_node = &mut busy[usize::from(node)];
        if !of_node.contains(id) {
            of_node.push(*id);
        }
        let client = node + nodes * (of_node.iter().position(|it| it == id)? as u16 % per_node);
        (*id, count) = (NodeId(nodes + client), count.max(client + 1));
    }
    let part = ABOUT.parts.iter().position(|part| part.name == CLIENT).filter(|_| count < clients)?;
    (count..clients).try_fold(other, |other, _| without_last(&ABOUT, part, &other))
}
