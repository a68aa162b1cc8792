//! Requests that are ready to be sent with one click.

use super::Lab;
use netsplit_protocols::shared::kv::Ret;
use netsplit_protocols::{Field, FieldKind, OpForm};
use netsplit_scenario::internal::sandbox_like;
use netsplit_scenario::names::{clients, handlers};
use netsplit_scenario::{Recorded, Tree, form, gallery, open_unhashed};
use netsplit_sim::card::Item;
use netsplit_sim::{Intervention, NodeId};
use netsplit_study::picture;
use serde::Deserialize;
use serde_json::Value;

/// The field that holds the data of a write or a proposal.
const VALUE: &str = "value";
/// So many of the latest requests are searched for the latest value.
const RECENT: usize = 50;

impl Lab {
    /// The everyday requests that a node acts on, in the protocol's order.
    pub fn taken_requests(&self, node: NodeId) -> &[&'static OpForm] {
        let by_part =
            self.taken_requests.get_or_init(|| (0..self.about().parts.len()).map(|part| self.probe(part)).collect());
        self.session.parts().get(node.index()).and_then(|part| by_part.get(*part)).map_or(&[], Vec::as_slice)
    }

    /// A protocol's description does not say which of its servers take requests, so one of them is asked in a run of its own.
    fn probe(&self, part: usize) -> Vec<&'static OpForm> {
        let (about, scenario) = (self.about(), self.session.scenario());
        let first = self.session.parts().iter().position(|it| *it == part).map(|id| NodeId(id as u16));
        let Some(node) = first.filter(|_| self.capabilities().can_play_by_hand) else { return Vec::new() };
        let Ok(mut run) = open_unhashed(sandbox_like(scenario.clone(), about)) else { return Vec::new() };
        let is_client = clients(about, scenario).any(|client| client == node);
        let mut taken = Vec::new();
        for op in about.ops.iter().filter(|op| !op.cluster && handlers(about, scenario, op.name).contains(&node)) {
            let Ok(event) = run.intervene(Intervention::Invoke(node.into(), self.sample_request(node, op))) else {
                continue;
            };
            let Some(asked) = run.history().pop() else { continue };
            let shown = picture::operation(&*run, &asked).1.unwrap_or_default();
            let is_refused = shown.iter().any(|item| matches!(item, Item::No(_) | Item::Refusal(_)));
            let acts = match &asked.answer {
                Some((.., answer)) => match Ret::deserialize(answer) {
                    Ok(Ret::Unsupported | Ret::NotHere) => false,
                    // It may lead later.
                    Ok(Ret::NotLeader { .. }) => true,
                    _ => is_client || !is_refused,
                },
                None => is_client || run.trace().sent_by(event).next().is_some(),
            };
            if acts {
                taken.push(op);
            }
        }
        taken
    }

    /// A request at a node with the [usual fields](Lab::sample_fields).
    pub fn sample_request(&self, node: NodeId, op: &OpForm) -> Tree {
        form::operation(op, &self.sample_fields(node, op))
    }

    /// What stands in the fields of a request at first. Its value follows the latest one, so that two writes can be told apart.
    /// A node that is to reach another one does not begin with itself.
    pub fn sample_fields(&self, node: NodeId, op: &OpForm) -> Vec<String> {
        let names = self.session.names();
        let sample = |field: &Field| match field.kind {
            FieldKind::Text | FieldKind::Number if field.name == VALUE => successor(&self.latest_value()?),
            _ if names.get(node.index())? == field.sample => {
                names.get(node.index().checked_sub(1).unwrap_or(1)).cloned()
            }
            _ => None,
        };
        let usual = |field: &Field| self.example(op, field).unwrap_or_else(|| field.sample.to_owned());
        op.fields.iter().map(|field| sample(field).unwrap_or_else(|| usual(field))).collect()
    }

    /// What the protocol's first scenario puts into a field. A script's description knows no sensible values.
    fn example(&self, op: &OpForm, field: &Field) -> Option<String> {
        if matches!(field.kind, FieldKind::Node | FieldKind::Nodes) {
            return None;
        }
        let first = self.first_scenario.get_or_init(|| gallery::of(self.about()).next()?.scenario().ok());
        first.as_ref()?.timeline.iter().find_map(|planned| {
            let Intervention::Invoke(_, asked) = &planned.what else { return None };
            Value::from(asked.clone()).get(op.name)?.get(field.name).map(form::short)
        })
    }

    fn latest_value(&self) -> Option<String> {
        let Recorded::Run(recording) = self.session.recorded() else { return None };
        let events = self.cursor().events;
        let mut count = 0;
        recording.operations(&mut |asked| count += usize::from(asked.invoked.0.0 < events));
        let mut latest = None;
        recording.operations(&mut |asked| {
            if (count.saturating_sub(RECENT)..count).contains(&(asked.id.0 as usize))
                && let Ok(Value::Object(op)) = serde_json::to_value(asked.op)
                && let Some(value) = op.values().find_map(|fields| fields.get(VALUE))
            {
                latest = Some(form::short(value));
            }
        });
        latest
    }
}

/// The next number, or the next letter.
fn successor(value: &str) -> Option<String> {
    match value.as_bytes() {
        [letter @ (b'a'..b'z' | b'A'..b'Z')] => Some(char::from(letter + 1).to_string()),
        _ => Some(value.parse::<i64>().ok()?.checked_add(1)?.to_string()),
    }
}
