//! The client requests of an exploration.

use super::Fixed;
use crate::sweep;
use crate::sweep::Draw;
use crate::sweep::storm::filled_in;
use netsplit_protocols::About;
use netsplit_run::arguments::Arguments;
use netsplit_run::names::{self, request_name};
use netsplit_run::{Capabilities, Scenario, Tree};
use netsplit_sim::{Intervention, Moment, NodeId, Planned, Target};
use netsplit_text::{Bilingual, Localise, SharedSort, told};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// A sample of requests has at most so many alternatives.
const MOST_ALTERNATIVES: usize = 256;

/// The requests that an exploration makes, one after the other. What can come next depends on the stage that they have reached.
#[derive(Clone, Debug, Default)]
pub struct Requests {
    /// Each request that can be made at some stage, at one node.
    pub(super) all: Vec<Planned<Tree>>,
    /// It begins with the first.
    pub(super) stages: Vec<Stage>,
    pub(super) count: u8,
    /// Whether a request must be made before the next one can, even if nothing comes of it.
    pub(super) is_sequence: bool,
    /// What they leave out.
    pub(super) fixed: Vec<Fixed>,
}

/// What clients can ask after some requests.
#[derive(Clone, Debug)]
pub(super) struct Stage {
    /// How many requests were made.
    pub made: u8,
    pub moves: Vec<Move>,
}

/// A request that can come next.
#[derive(Clone, Debug)]
pub(super) struct Move {
    /// Its places in [`Requests::all`], one for each node that can get it.
    pub asks: Range<u32>,
    /// The stage after it.
    pub next: u16,
}

/// A type of request that some nodes handle, and never get in an exploration.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct UnsentRequest {
    /// Its name.
    pub request: String,
    /// The names of those nodes.
    pub nodes: Vec<String>,
    /// Whether some other node gets it.
    #[serde(rename = "sent-to-others")]
    pub is_sent_to_others: bool,
}

impl Localise for UnsentRequest {
    fn localise(&self) -> Bilingual {
        let request = &self.request;
        if !self.is_sent_to_others {
            return told!("`{request}`", "`{request}`");
        }
        let nodes = Bilingual::list(&self.nodes);
        told!([nodes], "`{request}` to {nodes}", "发给 {nodes} 的 `{request}`")
    }
}

impl Requests {
    /// The first requests that the scenario plans for fixed nodes, in their order.
    pub(crate) fn of_timeline(scenario: &Scenario, count: u8) -> Requests {
        let mut planned: Vec<_> = scenario.timeline.iter().filter(|planned| is_request(&planned.what)).collect();
        planned.shared_sort_by_key(|planned| planned.when);
        let planned: Vec<_> = planned.iter().take(count.into()).map(|planned| at_once(planned.what.clone())).collect();
        Requests {
            fixed: Vec::from_iter((!planned.is_empty()).then_some(Fixed::Timeline)),
            ..Requests::listed(&planned)
        }
    }

    /// One sequence of so many requests, for a search that goes deep and claims nothing. First come those of the timeline, and then
    /// those of the workloads, each at any node that has it in its workload. Without a workload at fixed nodes, the protocol's types
    /// of request take turns, and each can go to any node that handles it.
    pub(crate) fn sample(about: &'static About, scenario: &Scenario, count: u8) -> Requests {
        // Nodes that are only clients are all alike, so it is enough that they take turns.
        let is_built_in = !Capabilities::of(scenario).can_edit_source;
        let has_clients = is_built_in && about.parts.iter().any(|part| part.is_client);
        let most = if has_clients { 1 } else { MOST_ALTERNATIVES / usize::from(count.max(1)) };
        Requests::with_alternatives(about, scenario, count, most)
    }

    /// These requests, in this order.
    pub(super) fn listed(asks: &[Planned<Tree>]) -> Requests {
        let mut requests = Requests::in_order(asks.len());
        requests.all = asks.to_vec();
        requests
    }

    /// The stages of so many requests that are made in their order.
    pub(super) fn in_order(count: usize) -> Requests {
        let stages = vec![Stage { made: 0, moves: Vec::new() }];
        let mut requests = Requests { stages, is_sequence: true, ..Requests::default() };
        (0..count.min(u8::MAX.into()) as u32).for_each(|place| requests.append(place..place + 1));
        requests
    }

    /// Adds a request to the end of a sequence, by the places of its alternatives.
    fn append(&mut self, asks: Range<u32>) {
        self.stages[usize::from(self.count)].moves.push(Move { asks, next: u16::from(self.count) + 1 });
        self.count += 1;
        self.stages.push(Stage { made: self.count, moves: Vec::new() });
    }

    /// A sample in which each request has at most so many nodes to go to.
    fn with_alternatives(about: &'static About, scenario: &Scenario, count: u8, most: usize) -> Requests {
        let mut requests = Requests::of_timeline(scenario, count);

        let mut templates: Vec<(Vec<NodeId>, Tree)> = Vec::new();
        for workload in &scenario.workload {
            let Target::Node(node) = workload.at else { continue };
            // A workload without `at` is read as one for each node.
            for op in &workload.ops {
                match templates.iter_mut().find(|(_, known)| known == op) {
                    Some((nodes, _)) if nodes.contains(&node) => {}
                    Some((nodes, _)) => nodes.push(node),
                    None => templates.push((vec![node], op.clone())),
                }
            }
        }
        if templates.is_empty() {
            for op in sweep::requests(about) {
                templates.push((receivers(about, scenario, request_name(&op)), op));
            }
            templates.retain(|(nodes, _)| !nodes.is_empty());
        }

        let mut draw = Draw::new(scenario.seed);
        for (turn, (nodes, op)) in templates.iter().cycle().take((count - requests.count).into()).enumerate() {
            let op = with_values(&mut draw, about, scenario, op.clone(), turn as u32 + 1);
            let start = requests.all.len() as u32;
            for node in nodes.iter().cycle().skip(turn).take(most.min(nodes.len())) {
                let at = names::receiver(about, scenario, (*node).into(), &op);
                requests.all.push(at_once(Intervention::Invoke(at, op.clone())));
            }
            requests.append(start..requests.all.len() as u32);
        }
        requests
    }

    /// The most requests in a run.
    pub fn count(&self) -> u8 {
        self.count
    }

    /// Each request that can be made at some stage, at one node.
    pub fn all(&self) -> &[Planned<Tree>] {
        &self.all
    }

    /// What an exploration with these requests leaves out.
    pub fn unsent(&self, about: &About, scenario: &Scenario) -> Vec<UnsentRequest> {
        let called = names::names(about, scenario);
        let mut unsent = Vec::new();
        // Every request that is part of an exercise is made.
        for form in about.ops.iter().filter(|_| self.is_sequence || self.count == 0) {
            let mut asked = Vec::new();
            for planned in &self.all {
                if let Intervention::Invoke(Target::Node(node), op) = &planned.what
                    && request_name(op) == form.name
                {
                    asked.push(*node);
                }
            }
            let missed = receivers(about, scenario, form.name).into_iter().filter(|node| !asked.contains(node));
            let nodes: Vec<String> = missed.filter_map(|node| called.get(node.index()).cloned()).collect();
            if !nodes.is_empty() {
                unsent.push(UnsentRequest {
                    request: form.name.to_owned(),
                    nodes,
                    is_sent_to_others: !asked.is_empty(),
                });
            }
        }
        unsent
    }
}

/// So many requests: the first that the scenario plans for fixed nodes, then what its workloads ask, or else what clients of the
/// protocol ask all day, at one node after the other.
pub fn requests(about: &'static About, scenario: &Scenario, count: u8) -> Vec<Planned<Tree>> {
    Requests::with_alternatives(about, scenario, count, 1).all
}

/// The nodes at which a search invents requests of this name.
fn receivers(about: &About, scenario: &Scenario, request: &str) -> Vec<NodeId> {
    let handlers = names::handlers(about, scenario, request);
    names::clients(about, scenario).filter(|node| handlers.contains(node)).collect()
}

/// So many requests of any kind, changes of the cluster among them, by clients in turn.
pub(crate) fn any_requests(about: &'static About, scenario: &Scenario, count: u8) -> Vec<Planned<Tree>> {
    let clients: Vec<NodeId> = names::clients(about, scenario).collect();
    let mut draw = Draw::new(scenario.seed);
    let one = |(nth, client): (u32, &NodeId)| {
        let op = draw.op(about)?;
        let op = with_values(&mut draw, about, scenario, op, nth);
        Some(at_once(Intervention::Invoke(names::receiver(about, scenario, (*client).into(), &op), op)))
    };
    (1..).zip(clients.iter().cycle()).take(count.into()).filter_map(one).collect()
}

fn is_request(what: &Intervention<Tree>) -> bool {
    matches!(what, Intervention::Invoke(Target::Node(_), _))
}

pub(super) fn at_once(what: Intervention<Tree>) -> Planned<Tree> {
    Planned { when: Moment::default(), what }
}

/// A request with its gaps filled in.
fn with_values(draw: &mut Draw, about: &'static About, scenario: &Scenario, mut op: Tree, nth: u32) -> Tree {
    Arguments::of(about, scenario).fill_in(&mut op, &(nth - 1).to_string(), &mut draw.0);
    let called = names::names(about, scenario);
    let mut name = || draw.0.pick(&called).cloned().unwrap_or_default();
    let first = name();
    filled_in(op, &nth.to_string(), &first, &mut name)
}
