//! Checks the user's invariants on what the nodes show.
//!
//! A misspelt name can make a condition always true or always false. So an invariant has no verdict until each of its names has
//! been shown, and a violation before then waits.

use super::breach::{At, Breach, Checked, Fact};
use crate::deployment::Deployment;
use crate::own_invariant::OwnInvariant;
use crate::protocol::Program;
use crate::shown::Shown;
use netsplit_maelstrom::Finding;
use netsplit_maelstrom::internal::finding;
use netsplit_query::Sight;
use netsplit_query::internal::{Mention, Witness, condition};
use netsplit_query::words::Misspelt;
use netsplit_sim::{
    Bilingual, Condition, EventId, Face, Localise, Manner, NodeId, Scene, Time, Trace, Violation, told,
};
use netsplit_wasi_types::shortened;
use serde_json::Value;
use std::collections::BTreeSet;
use std::rc::Rc;

const LONGEST_VALUE: usize = 120;

/// An invariant that names something which no node has shown.
#[derive(Clone, Debug)]
pub struct Unshown {
    /// The invariant's name.
    pub invariant: &'static str,
    /// Whether that is a field. A word may only be missing because the run has not come so far.
    pub is_field: bool,
    /// Says what it is, and what to write.
    pub why: Bilingual,
}

#[derive(Clone, Default)]
pub(crate) struct OwnWatch {
    /// By node. Nothing while it is down, or has shown nothing since its start.
    states: Vec<Option<Rc<State>>>,
    has_changed: bool,
    /// By invariant.
    progress: Vec<Progress>,
}

struct State {
    line: Shown,
    condition: Condition,
    fields: Value,
    /// For each invariant, the event in which the fields that it reads last changed.
    changed: Vec<EventId>,
}

#[derive(Clone)]
struct Progress {
    /// The indexes of the mentions that no node has shown.
    unshown: Vec<usize>,
    breach: Option<Breach>,
}

impl OwnWatch {
    pub(super) fn after(&mut self, deployment: &Deployment, scene: &Scene<Program>) -> Checked {
        let invariants = &deployment.invariants;
        if invariants.is_empty() {
            return Ok(());
        }
        if self.states.is_empty() {
            self.states = vec![None; deployment.test.nodes as usize];
            let begin =
                |it: &OwnInvariant| Progress { unshown: (0..it.condition.mentions.len()).collect(), breach: None };
            self.progress = invariants.iter().map(begin).collect();
        }
        if let Some(node) = scene.node.filter(|node| node.index() < self.states.len()) {
            self.note_state(deployment, scene, node);
        }
        let members: Vec<NodeId> =
            scene.world.ids().zip(&self.states).filter(|(_, it)| it.is_some()).map(|(id, _)| id).collect();
        // The nodes start one after the other, in the same instant.
        if members.is_empty() || scene.world.now() == Time::ZERO && members.len() < self.states.len() {
            return Ok(());
        }
        let has_changed = std::mem::take(&mut self.has_changed);
        let sight = ShownSight { scene, states: &self.states };
        for (nth, (invariant, progress)) in invariants.iter().zip(&mut self.progress).enumerate() {
            if progress.breach.is_none()
                && (has_changed || invariant.condition.depends_on_time())
                && let Some(witnesses) = invariant.condition.refute(&sight, &members)
            {
                let facts = sight.facts(nth, invariant, &witnesses);
                progress.breach = Some(Breach { invariant: invariant.name, facts, index: None });
            }
            if progress.unshown.is_empty()
                && let Some(breach) = progress.breach.take()
            {
                return Err(breach);
            }
        }
        Ok(())
    }

    fn note_state(&mut self, deployment: &Deployment, scene: &Scene<Program>, node: NodeId) {
        let known = &mut self.states[node.index()];
        let Some(line) = scene.world.view(node).and_then(|view| view.shown) else {
            self.has_changed |= known.take().is_some();
            return;
        };
        let standing = scene.world.condition(node);
        if known.as_ref().is_some_and(|it| it.line == *line && it.condition == standing) {
            return;
        }
        let mut fields = if let Value::Object(fields) = line.json() { fields } else { Default::default() };
        fields.entry("name").or_insert_with(|| deployment.address(node).to_string().into());
        fields.entry("condition").or_insert_with(|| condition(standing).into());
        let fields = Value::Object(fields);
        let mut changed = Vec::new();
        for (nth, invariant) in deployment.invariants.iter().enumerate() {
            let mentions = &invariant.condition.mentions;
            self.progress[nth].unshown.retain(|index| !mentions[*index].occurs_in(&fields));
            changed.push(match known {
                Some(old) if mentions.iter().filter_map(Mention::field).all(|it| old.fields[it] == fields[it]) => {
                    old.changed[nth]
                }
                _ => scene.event,
            });
        }
        *known = Some(Rc::new(State { line: line.clone(), condition: standing, fields, changed }));
        self.has_changed = true;
    }

    pub fn unshown(&self, deployment: &Deployment) -> Vec<Unshown> {
        let mut all = Vec::new();
        for (invariant, progress) in deployment.invariants.iter().zip(&self.progress) {
            let mentions = progress.unshown.iter().map(|index| &invariant.condition.mentions[*index]);
            if let Some(mention) = mentions.min_by_key(|it| it.field().is_none()) {
                let why = self.why_unshown(invariant.name, mention);
                all.push(Unshown { invariant: invariant.name, is_field: mention.field().is_some(), why });
            }
        }
        all
    }

    fn why_unshown(&self, name: &str, mention: &Mention) -> Bilingual {
        let objects = self.states.iter().flatten().filter_map(|state| state.fields.as_object());
        let fields: BTreeSet<&str> = objects.flat_map(|it| it.keys().map(String::as_str)).collect();
        let text = mention.text();
        let what = match mention.field() {
            _ if fields.is_empty() => told!(
                "any state. Call `show`, or print a line `netsplit:state {{…}}` to standard error",
                "任何状态。请调用 `show`，或向标准错误输出一行 `netsplit:state {{…}}`"
            ),
            Some(field) if fields.contains(field) => told!("the field {text}", "字段 {text}"),
            Some(field) => {
                let misspelt = Misspelt::new(field, &Vec::from_iter(fields)).localise();
                told!([misspelt], "the field {misspelt}", "字段 {misspelt}")
            }
            None if fields.contains(&*text) => told!(
                "the text {text}. For the field, write it.{text}, or a.{text} in a pair",
                "文本 {text}。若指字段，请写 it.{text}，在节点对中写 a.{text}"
            ),
            None => told!(
                "the text {text}. If it need not occur, put it in quotes",
                "文本 {text}。若它不必出现，请加上引号"
            ),
        };
        told!(
            [what],
            "the invariant {name} cannot be judged, because no node has shown {what}",
            "无法判定不变式 {name}，因为没有节点显示过{what}"
        )
    }

    /// The verdicts of a run without a violation.
    pub(super) fn findings(&self, deployment: &Deployment) -> Vec<Finding> {
        let unshown = self.unshown(deployment);
        let mut all = Vec::new();
        for OwnInvariant { name, text, .. } in &deployment.invariants {
            let mut verdict = finding(name, true, told!("{text}", "{text}"));
            if let Some(it) = unshown.iter().find(|it| it.invariant == *name) {
                verdict.holds = None;
                verdict.sentence = it.why.clone();
            }
            all.push(verdict);
        }
        all
    }
}

/// A moment at which a node's state is what it shows.
struct ShownSight<'a> {
    scene: &'a Scene<'a, Program>,
    states: &'a [Option<Rc<State>>],
}

impl ShownSight<'_> {
    /// What each node shows of the witnesses against the nth invariant.
    fn facts(&self, nth: usize, invariant: &OwnInvariant, witnesses: &[Witness]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (node, state) in self.scene.world.ids().zip(self.states) {
            let mut values = Vec::new();
            for Witness { path, value, .. } in witnesses.iter().filter(|it| it.node == node) {
                let value = value.as_ref().filter(|it| !it.is_null()).map_or("none".to_owned(), Value::to_string);
                values.push(format!("{path} = {}", shortened(&value, LONGEST_VALUE)));
            }
            if let Some(state) = state
                && !values.is_empty()
            {
                facts.push((At { node, event: state.changed[nth] }, told!("shows {}", "显示 {}", values.join(", "))));
            }
        }
        facts.sort_by_key(|(at, _)| at.event);
        let here = At { node: self.scene.node.unwrap_or(NodeId(0)), event: self.scene.event };
        if self.scene.node.is_some_and(|node| self.condition(node) == Condition::Down) {
            facts.push((here, told!("is down, and so shows nothing", "已宕机，因此不显示任何状态")));
        } else if facts.is_empty() {
            facts.push((
                here,
                told!("has an event after which `{}` is false", "的一个事件之后，`{}` 不成立", invariant.text),
            ));
        }
        facts
    }

    fn fields(&self, node: NodeId) -> Option<&Value> {
        Some(&self.states.get(node.index())?.as_ref()?.fields)
    }
}

impl Sight for ShownSight<'_> {
    fn events(&self) -> u32 {
        self.scene.event.0 + 1
    }
    fn time(&self) -> Time {
        self.scene.world.now()
    }
    fn trace(&self) -> &Trace {
        self.scene.trace
    }
    /// Checking ends with the first.
    fn violations(&self) -> &[Violation] {
        &[]
    }
    fn name(&self, node: NodeId) -> &str {
        self.fields(node).and_then(|it| it["name"].as_str()).unwrap_or_default()
    }
    fn condition(&self, node: NodeId) -> Condition {
        self.scene.world.condition(node)
    }
    fn manner(&self, node: NodeId) -> Manner {
        self.scene.world.manner(node)
    }
    fn unsynced(&self, node: NodeId) -> usize {
        self.scene.world.unsynced(node)
    }
    fn latest(&self, node: NodeId) -> EventId {
        self.scene.world.latest(node)
    }
    fn face(&self, _: NodeId) -> Option<Face> {
        None
    }
    fn durable(&self, _: NodeId) -> Value {
        Value::Null
    }
    fn volatile(&self, node: NodeId) -> Option<Value> {
        self.fields(node).cloned()
    }
}
