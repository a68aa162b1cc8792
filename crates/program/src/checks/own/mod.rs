//! Checks the user's invariants on what the nodes show, and notes when a `sometimes` is true.
//!
//! A misspelt name can make a condition always true or always false. So an invariant has no verdict until each of its names has
//! been shown, and a violation before then waits. Nor does a `sometimes` count before then.

mod eventually;
mod sight;

use super::breach::{Breach, Checked};
use crate::deployment::Deployment;
use crate::own_invariant::{OwnInvariant, When};
use crate::protocol::Program;
use eventually::Ending;
use netsplit_common::words::Misspelt;
use netsplit_conditions::{Mention, condition};
use netsplit_maelstrom::{Finding, finding};
use netsplit_sim::{Bilingual, Condition, EventId, Localise, NodeId, Scene, Time, told};
use serde_json::Value;
use sight::{ShownSight, State};
use std::collections::BTreeSet;
use std::rc::Rc;

/// An invariant for which the nodes have not shown enough.
#[derive(Clone, Debug)]
pub struct Unshown {
    /// The invariant's name.
    pub invariant: &'static str,
    /// Whether a field is missing. Anything else may only be so because the run has not come so far.
    pub is_field: bool,
    /// Says what is missing, and what to write.
    pub why: Bilingual,
}

#[derive(Clone, Default)]
pub(crate) struct OwnWatch {
    /// By node. Nothing while it is down, or has shown nothing since its start.
    states: Vec<Option<Rc<State>>>,
    has_changed: bool,
    /// A node that has shown something other than an object.
    unreadable: Option<NodeId>,
    /// By invariant.
    progress: Vec<Progress>,
    ending: Ending,
}

#[derive(Clone, Default)]
struct Progress {
    /// The indexes of the mentions that no node has shown.
    unshown: Vec<usize>,
    /// Whether there were ever enough nodes with a state.
    has_applied: bool,
    /// How often a node has changed the fields that it reads.
    changes: u64,
    breach: Option<Breach>,
    /// The first event after which a `sometimes` was true.
    seen: Option<EventId>,
}

impl Progress {
    /// Something of the condition that no node has shown; a field, if one is missing.
    fn missing<'a>(&self, invariant: &'a OwnInvariant) -> Option<&'a Mention> {
        self.unshown.iter().map(|index| &invariant.condition.mentions[*index]).min_by_key(|it| it.field().is_none())
    }
}

impl OwnWatch {
    pub(super) fn after(&mut self, deployment: &Deployment, scene: &Scene<Program>) -> Checked {
        let invariants = &deployment.invariants;
        if invariants.is_empty() {
            return Ok(());
        }
        if self.states.is_empty() {
            self.states = vec![None; deployment.test.nodes as usize];
            let begin = |it: &OwnInvariant| Progress {
                unshown: (0..it.condition.mentions.len()).collect(),
                ..Progress::default()
            };
            self.progress = invariants.iter().map(begin).collect();
        }
        if let Some(node) = scene.node.filter(|node| node.index() < self.states.len()) {
            self.note_state(deployment, scene, node);
        }
        let members = self.members();
        // The nodes start one after the other, in the same instant.
        if members.is_empty() || scene.world.now() == Time::ZERO && members.len() < self.states.len() {
            return Ok(());
        }
        let has_changed = std::mem::take(&mut self.has_changed);
        let sight = ShownSight { scene, states: &self.states };
        for (nth, (invariant, progress)) in invariants.iter().zip(&mut self.progress).enumerate() {
            progress.has_applied = progress.has_applied || invariant.condition.applies_to(&members);
            let may_differ = has_changed || invariant.condition.depends_on_time();
            match invariant.when {
                When::Always if may_differ && progress.breach.is_none() => {
                    if let Some(witnesses) = invariant.condition.refute(&sight, &members) {
                        let facts = sight.facts(nth, invariant, &witnesses);
                        progress.breach = Some(Breach { invariant: invariant.name, facts, index: None });
                    }
                }
                When::Sometimes if may_differ && progress.seen.is_none() && progress.unshown.is_empty() => {
                    // Nothing refutes what is said of a node that is down, but that does not make it true.
                    let is_true = invariant.condition.applies_to(&members)
                        && invariant.condition.refute(&sight, &members).is_none();
                    progress.seen = is_true.then_some(scene.event);
                }
                _ => {}
            }
            if progress.unshown.is_empty()
                && let Some(breach) = progress.breach.take()
            {
                return Err(breach);
            }
        }
        Ok(())
    }

    /// The nodes that have a state.
    fn members(&self) -> Vec<NodeId> {
        (0..).zip(&self.states).filter(|(_, it)| it.is_some()).map(|(id, _)| NodeId(id)).collect()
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
        let Value::Object(mut fields) = line.json() else {
            self.unreadable = Some(node);
            *known = None;
            return;
        };
        fields.entry("name").or_insert_with(|| deployment.address(node).to_string().into());
        fields.entry("condition").or_insert_with(|| condition(standing).into());
        let fields = Value::Object(fields);
        let mut changed = Vec::new();
        for (nth, invariant) in deployment.invariants.iter().enumerate() {
            let mentions = &invariant.condition.mentions;
            self.progress[nth].unshown.retain(|index| {
                let mention = &mentions[*index];
                !mention.occurs_in(&fields) || deployment.module.is_javascript() && may_be_set(mention, &fields)
            });
            changed.push(match known {
                Some(old) if mentions.iter().filter_map(Mention::field).all(|it| old.fields[it] == fields[it]) => {
                    old.changed[nth]
                }
                Some(_) => {
                    self.progress[nth].changes += 1;
                    scene.event
                }
                None => scene.event,
            });
        }
        *known = Some(Rc::new(State { line: line.clone(), condition: standing, fields, changed }));
        self.has_changed = true;
    }

    pub fn unshown(&self, deployment: &Deployment) -> Vec<Unshown> {
        let mut all = Vec::new();
        for (invariant, progress) in deployment.invariants.iter().zip(&self.progress) {
            let Some(why) = self.what_is_lacking(invariant, progress) else { continue };
            let name = invariant.name;
            let why = match invariant.when {
                When::Always | When::Eventually => {
                    told!(
                        [why],
                        "the invariant {name} cannot be judged, because {why}",
                        "无法判定不变式 {name}，因为{why}"
                    )
                }
                When::Sometimes => {
                    told!([why], "sometimes {name} was not seen, because {why}", "没有见到 sometimes {name}，因为{why}")
                }
            };
            let is_field =
                progress.missing(invariant).is_some_and(|it| it.field().is_some() && !self.is_empty_everywhere(it));
            all.push(Unshown { invariant: name, is_field, why });
        }
        all
    }

    /// Says what the nodes have yet to show for a condition, if anything.
    fn what_is_lacking(&self, invariant: &OwnInvariant, progress: &Progress) -> Option<Bilingual> {
        if let Some(NodeId(node)) = self.unreadable {
            Some(told!("n{node} has shown a state that is no JSON object", "n{node} 显示的状态不是 JSON 对象"))
        } else if let Some(mention) = progress.missing(invariant) {
            let what = self.describe(mention);
            Some(told!([what], "no node has shown {what}", "没有节点显示过{what}"))
        } else if progress.has_applied {
            None
        } else {
            Some(told!("the nodes that it speaks of have never all shown a state", "它涉及的节点从未都显示过状态"))
        }
    }

    /// Each `sometimes` that was true, with the first such event.
    pub fn seen(&self, deployment: &Deployment) -> Vec<(&'static str, EventId)> {
        let all = deployment.invariants.iter().zip(&self.progress);
        all.filter_map(|(invariant, progress)| Some((invariant.name, progress.seen?))).collect()
    }

    /// Says of each `sometimes` whether it was true. One run need not reach them all, so these are no verdicts.
    pub fn remarks(&self, deployment: &Deployment) -> Vec<Bilingual> {
        let mut all = Vec::new();
        for (invariant, progress) in deployment.invariants.iter().zip(&self.progress) {
            let name = invariant.name;
            if invariant.when != When::Sometimes {
                continue;
            }
            all.push(match (progress.seen, self.unshown(deployment).into_iter().find(|it| it.invariant == name)) {
                (Some(event), _) => told!("sometimes {name} was seen at {event}", "在 {event} 见到了 sometimes {name}"),
                (None, Some(unshown)) => unshown.why,
                (None, None) => told!(
                    "sometimes {name} was not seen in this run. A hunt passes only if one of its runs sees it",
                    "这次运行没有见到 sometimes {name}。搜索须至少在一次运行中见到它，才算通过"
                ),
            });
        }
        all
    }

    fn is_empty_everywhere(&self, mention: &Mention) -> bool {
        let states = || self.states.iter().flatten();
        states().next().is_some() && states().all(|state| may_be_set(mention, &state.fields))
    }

    /// Names something that no node has shown, and says what to write.
    fn describe(&self, mention: &Mention) -> Bilingual {
        let shown = || self.states.iter().flatten().filter_map(|state| state.fields.as_object()).flatten();
        let fields: BTreeSet<&str> = shown().map(|(name, _)| name.as_str()).collect();
        let text = mention.text();
        let other_case = shown().filter_map(|(_, value)| value.as_str()).find(|it| it.eq_ignore_ascii_case(&text));
        match (mention.field(), other_case) {
            _ if fields.is_empty() => told!(
                "any state. Call `show`, or print a line `netsplit:state {{…}}` to standard error",
                "任何状态。请调用 `show`，或向标准错误输出一行 `netsplit:state {{…}}`"
            ),
            (Some(field), _) if self.is_empty_everywhere(mention) => told!(
                "anything in {field}. JavaScript shows a Set or a Map as {{}}, so show an array",
                "{field} 的任何内容。JavaScript 会把 Set 和 Map 显示为 {{}}，请改用数组"
            ),
            (Some(field), _) if fields.contains(field) => told!("the field {text}", "字段 {text}"),
            (Some(field), _) => {
                let misspelt = Misspelt::new(field, &Vec::from_iter(fields)).localise();
                told!([misspelt], "the field {misspelt}", "字段 {misspelt}")
            }
            _ if !mention.is_word() => told!(
                "a number or a text as {text}. For a length, write len(…)",
                "值为数字或文本的 {text}。若指长度，请写 len(…)"
            ),
            (_, Some(meant)) => told!("the text {text}: did you mean {meant}?", "文本 {text}：是指 {meant}？"),
            _ if text == condition(Condition::Down) => {
                told!(
                    "the text {text}. An invariant leaves out nodes that are down",
                    "文本 {text}。不变式不考虑宕机的节点"
                )
            }
            _ if fields.contains(&*text) => told!(
                "the text {text}. If you mean the field, write it.{text}, or a.{text} in a pair",
                "文本 {text}。若指字段，请写 it.{text}，在节点对中写 a.{text}"
            ),
            _ => told!(
                "the text {text}. If it need not occur, put it in quotes",
                "文本 {text}。若它不必出现，请加上引号"
            ),
        }
    }

    /// The verdicts of a run without a violation.
    pub(super) fn findings(&self, deployment: &Deployment) -> Vec<Finding> {
        let unshown = self.unshown(deployment);
        let mut all = Vec::new();
        for (OwnInvariant { when, name, text, .. }, progress) in deployment.invariants.iter().zip(&self.progress) {
            let (text, doubt) = match when {
                When::Always => (told!("{text}", "{text}"), None),
                When::Eventually => (told!("in the end, {text}", "最终，{text}"), self.ending.doubt(name, deployment)),
                When::Sometimes => continue,
            };
            let sentence = match progress.changes {
                0 => told!([text], "{text}; but its fields never changed", "{text}；但其字段从未变化"),
                changes => {
                    told!([text], "{text}; changes of its fields: {changes}", "{text}；其字段变化了 {changes} 次")
                }
            };
            let mut verdict = finding(name, true, sentence);
            if let Some(why) = unshown.iter().find(|it| it.invariant == *name).map(|it| it.why.clone()).or(doubt) {
                (verdict.holds, verdict.sentence) = (None, why);
            }
            all.push(verdict);
        }
        all
    }
}

/// Whether a field is `{}`. That is all that JavaScript shows of a `Set` or a `Map`, so different ones would seem equal.
fn may_be_set(mention: &Mention, state: &Value) -> bool {
    mention.field().and_then(|field| state[field].as_object()).is_some_and(|it| it.is_empty())
}
