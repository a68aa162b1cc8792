//! Which requests to offer at which node, and with which values.
//!
//! A protocol's description lists all its requests. Whether a node serves one depends on its part and on the settings, such
//! as the type of a CRDT. So one node of each part is asked, in a run of its own.

use super::{Capabilities, start_table};
use crate::arguments::Arguments;
use crate::names::{clients, handlers};
use crate::sandbox::{is_sandbox, sandbox_like};
use crate::session::{NodeNow, Recorded, Session};
use crate::{Scenario, Tree, catalogue, form, gallery, open_unhashed};
use netsplit_protocols::about::UNSUPPORTED;
use netsplit_protocols::{Field, FieldKind, FirstRequest, OpForm, Sandbox};
use netsplit_script::{Domain, Value as ScriptValue};
use netsplit_sim::card::Item;
use netsplit_sim::{Condition, Fork, Intervention, NodeId, Prominence, Time};
use serde_json::Value;
use std::cell::OnceCell;

/// The answer of a node that serves no clients.
const NOT_HERE: &str = "not-here";
/// The answer of a node that does not lead.
const NOT_LEADER: &str = "not-leader";
/// The fields that hold the data of a write, a proposal or a post.
const DATA_FIELDS: [&str; 2] = ["value", "text"];
/// The field that names what a request is about.
const KEY_FIELD: &str = "key";
/// So many of the latest requests are searched for the latest value.
const RECENT: usize = 50;

/// What a node does with a request right after its start.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reaction {
    /// It never serves such a request.
    Rejects,
    /// It refuses or ignores it, as servers often do with what is meant for clients.
    Declines,
    /// It does not lead, but may later.
    Redirects,
    /// It takes it, and sends nothing.
    StaysLocal,
    /// It sends a message.
    Sends,
}

/// The requests of one run. They are found when somebody first asks.
#[derive(Default)]
pub struct Offers {
    /// By part, then by request. Nothing if the run cannot be tried out.
    reactions: OnceCell<Option<Vec<Vec<Reaction>>>>,
    /// The first scenario of the protocol, whose requests serve as examples.
    first_scenario: OnceCell<Option<Scenario>>,
    /// The key that fits the run's given start.
    given_key: OnceCell<Option<String>>,
}

impl Offers {
    /// All requests that a node may serve, in the protocol's order.
    pub fn served(&self, session: &dyn Session, node: NodeId) -> Vec<&'static OpForm> {
        let (about, scenario) = (session.about(), session.scenario());
        let part = session.parts().get(node.index());
        let reactions = self.reactions(session).zip(part).map(|(all, part)| &all[*part]);
        let mut served = Vec::new();
        for (nth, op) in about.ops.iter().enumerate() {
            let is_rejected = reactions.is_some_and(|it| it[nth] == Reaction::Rejects);
            if !is_rejected && handlers(about, scenario, op.name).contains(&node) {
                served.push(op);
            }
        }
        served
    }

    /// The everyday requests that a node acts on, in the protocol's order.
    pub fn ready(&self, session: &dyn Session, node: NodeId) -> Vec<&'static OpForm> {
        let ops = session.about().ops.iter().enumerate();
        let taken = ops.filter(|(nth, _)| self.is_taken(session, node, *nth));
        let mut ready: Vec<_> = taken.map(|(_, op)| op).collect();
        if !session.about().sandbox.only_in_role.is_empty() {
            let nodes = session.nodes();
            ready.retain(|op| nodes.get(node.index()).is_some_and(|now| fits_role(session, op, now)));
        }
        ready
    }

    /// The request to try first, and the node at which it shows most.
    pub fn first(&self, session: &dyn Session, leader: Option<NodeId>) -> Option<(NodeId, &'static OpForm)> {
        let about = session.about();
        let nodes = session.nodes();
        let preferred = match sandbox_setup(session).first_request {
            FirstRequest::Usual => leader,
            FirstRequest::At(node) => Some(node),
            FirstRequest::Nowhere => return None,
        };
        // Somebody outside asks if there is anybody: then the request is seen to travel.
        let rank = |node: &&NodeNow| {
            let is_outside = node.face.as_ref().is_some_and(|face| face.prominence == Prominence::Outside);
            (node.condition != Condition::Up, !is_outside, Some(node.id) != preferred)
        };
        for (nth, op) in about.ops.iter().enumerate() {
            let able = nodes.iter().filter(|node| self.is_taken(session, node.id, nth) && fits_role(session, op, node));
            if let Some(node) = able.min_by_key(rank) {
                return Some((node.id, op));
            }
        }
        // A program cannot be tried out, and a script's servers may decline everything at first.
        let op = about.ops.first()?;
        let able = handlers(about, session.scenario(), op.name);
        Some((nodes.iter().filter(|node| able.contains(&node.id)).min_by_key(rank)?.id, op))
    }

    fn is_taken(&self, session: &dyn Session, node: NodeId, nth: usize) -> bool {
        let (Some(all), Some(part)) = (self.reactions(session), session.parts().get(node.index())) else {
            return false;
        };
        let is_taken = match all[*part][nth] {
            Reaction::Rejects | Reaction::Declines => false,
            Reaction::Redirects | Reaction::Sends => true,
            // If the request makes other nodes send messages, it is meant for them.
            Reaction::StaysLocal => all.iter().all(|other| other[nth] != Reaction::Sends),
        };
        is_taken && !session.about().ops[nth].cluster
    }

    fn reactions(&self, session: &dyn Session) -> Option<&[Vec<Reaction>]> {
        self.reactions.get_or_init(|| self.try_all(session)).as_deref()
    }

    fn try_all(&self, session: &dyn Session) -> Option<Vec<Vec<Reaction>>> {
        let (about, scenario) = (session.about(), session.scenario());
        if !Capabilities::of(scenario).can_play_by_hand {
            return None;
        }
        let mut started = open_unhashed(sandbox_like(scenario.clone(), about)).ok()?;
        started.advance(Time::ZERO, session.names().len() as u32);
        let mut all = Vec::new();
        for part in 0..about.parts.len() {
            let node = session.parts().iter().position(|it| *it == part).map(|id| NodeId(id as u16));
            let mut reactions = Vec::new();
            for op in about.ops {
                let handler = node.filter(|node| handlers(about, scenario, op.name).contains(node));
                reactions.push(match handler {
                    Some(node) => reaction(&*started, node, self.request(&*started, node, op)),
                    None => Reaction::Rejects,
                });
            }
            all.push(reactions);
        }
        Some(all)
    }

    /// A request at a node with the [usual fields](Offers::fields).
    pub fn request(&self, session: &dyn Session, node: NodeId, op: &OpForm) -> Tree {
        form::operation(op, &self.fields(session, node, op))
    }

    /// What stands in the fields of a request at first. Its value follows the latest one, so that two writes can be told apart.
    /// A node that is to reach another one does not begin with itself.
    pub fn fields(&self, session: &dyn Session, node: NodeId, op: &OpForm) -> Vec<String> {
        let text = |field: &Field| self.sample(session, node, op, field).unwrap_or_else(|| field.sample.to_owned());
        op.fields.iter().map(text).collect()
    }

    fn sample(&self, session: &dyn Session, node: NodeId, op: &OpForm, field: &Field) -> Option<String> {
        if field.name == KEY_FIELD
            && let Some(key) = self.given_key.get_or_init(|| start_table::key(session.scenario()))
        {
            return Some(key.clone());
        }
        match Arguments::of(session.about(), session.scenario()).listed(op.name, field.name) {
            Some(Domain::Between(least, _)) => return Some(least.to_string()),
            // A form has only numbers and texts, and fills in no placeholder.
            Some(Domain::OneOf(values)) => match values.first() {
                Some(ScriptValue::Number(number)) => return Some(number.to_string()),
                Some(ScriptValue::Text(text)) if !text.contains('{') => return Some(text.to_string()),
                _ => {}
            },
            None => {}
        }
        if matches!(field.kind, FieldKind::Node | FieldKind::Nodes) {
            let sample = sandbox_setup(session).sample_nodes.unwrap_or(field.sample);
            return Some(sample_nodes(session.names(), node, sample));
        }
        let mut examples = self.examples(session, op, field).into_iter();
        if DATA_FIELDS.contains(&field.name)
            && let Some(latest) = latest_value(session, field)
        {
            return successor(&latest).or_else(|| examples.find(|example| *example != latest));
        }
        examples.next()
    }

    /// What the protocol's first scenario puts into a field. A script's description knows no sensible values.
    fn examples(&self, session: &dyn Session, op: &OpForm, field: &Field) -> Vec<String> {
        let scenario = session.scenario();
        // "Count up" must add the 1 of its description, whatever a scenario counts.
        if field.kind == FieldKind::Number && catalogue::design(&scenario.protocol, scenario.script()).is_none() {
            return Vec::new();
        }
        let first = self.first_scenario.get_or_init(|| gallery::of(session.about()).next()?.scenario().ok());
        let mut examples = Vec::new();
        for planned in first.iter().flat_map(|scenario| &scenario.timeline) {
            if let Intervention::Invoke(_, asked) = &planned.what {
                examples.extend(Value::from(asked.clone())[op.name].get(field.name).map(form::short));
            }
        }
        examples
    }
}

/// The setup of a sandbox. Other scenarios have other nodes, and other things to show.
fn sandbox_setup(session: &dyn Session) -> Sandbox {
    if is_sandbox(session.scenario()) { session.about().sandbox } else { Sandbox::PLAIN }
}

/// Sends a request in a copy of a run.
fn reaction(started: &dyn Session, node: NodeId, request: Tree) -> Reaction {
    let Some(mut run) = started.fork(Fork::default()) else { return Reaction::Declines };
    let Ok(event) = run.intervene(Intervention::Invoke(node.into(), request)) else { return Reaction::Declines };
    let (Some(asked), Recorded::Run(recording)) = (run.history().pop(), run.recorded()) else {
        return Reaction::Declines;
    };
    let is_client = clients(run.about(), run.scenario()).any(|client| client == node);
    let shown = recording.operation(asked.id).1.unwrap_or_default();
    let is_refused = shown.iter().any(|item| matches!(item, Item::No(_) | Item::Refusal(_)));
    match asked.answer.as_ref().map(|(.., answer)| answer) {
        Some(answer) if answer == UNSUPPORTED || answer == NOT_HERE => Reaction::Rejects,
        Some(answer) if answer.get(NOT_LEADER).is_some() => {
            // An acceptor names a replica, and will never be one.
            let named = run.names().iter().position(|name| answer[NOT_LEADER]["hint"] == name.as_str());
            let may_lead = named.is_none_or(|other| run.parts()[other] == run.parts()[node.index()]);
            if may_lead { Reaction::Redirects } else { Reaction::Rejects }
        }
        Some(_) if is_refused && !is_client => Reaction::Declines,
        _ if run.trace().sent_by(event).next().is_some() => Reaction::Sends,
        None if !is_client => Reaction::Declines,
        _ => Reaction::StaysLocal,
    }
}

/// Whether a node has the role that a request needs, if it needs one.
fn fits_role(session: &dyn Session, op: &OpForm, node: &NodeNow) -> bool {
    let needed = session.about().sandbox.only_in_role.iter().find(|(name, _)| *name == op.name);
    needed.is_none_or(|(_, role)| node.face.as_ref().is_some_and(|face| face.role == *role))
}

/// The nodes of a sample, as far as the run has them.
fn sample_nodes(names: &[String], asked: NodeId, sample: &str) -> String {
    let prefix = |name: &str| name.trim_end_matches(|letter: char| letter.is_ascii_digit()).to_owned();
    let mut chosen: Vec<&str> = Vec::new();
    for wanted in sample.split(' ') {
        // The last one of its kind stands in for a node that is missing.
        let found = names.iter().find(|name| *name == wanted);
        let found = found.or_else(|| names.iter().rfind(|name| prefix(name) == prefix(wanted)));
        if let Some(name) = found
            && !chosen.contains(&name.as_str())
        {
            chosen.push(name);
        }
    }
    let is_itself = names.get(asked.index()).is_some_and(|own| chosen == [own.as_str()]);
    match names.get(asked.index().checked_sub(1).unwrap_or(1)) {
        Some(other) if is_itself && prefix(other) == prefix(chosen[0]) => other.clone(),
        _ if chosen.is_empty() => sample.to_owned(),
        _ => chosen.join(" "),
    }
}

fn latest_value(session: &dyn Session, field: &Field) -> Option<String> {
    let Recorded::Run(recording) = session.recorded() else { return None };
    let events = session.cursor().events;
    let mut count = 0;
    recording.operations(&mut |asked| count += usize::from(asked.invoked.0.0 < events));
    let mut latest = None;
    recording.operations(&mut |asked| {
        if (count.saturating_sub(RECENT)..count).contains(&(asked.id.0 as usize))
            && let Ok(Value::Object(op)) = serde_json::to_value(asked.op)
            && let Some(value) = op.values().find_map(|fields| fields.get(field.name))
        {
            latest = Some(form::short(value));
        }
    });
    latest
}

/// The next number, or the next letter.
fn successor(value: &str) -> Option<String> {
    match value.as_bytes() {
        [letter @ (b'a'..=b'y' | b'A'..=b'Y')] => Some(char::from(letter + 1).to_string()),
        _ => Some(value.parse::<i64>().ok()?.checked_add(1)?.to_string()),
    }
}
