//! Runs an invariant, which sees all nodes.

use super::durable::Disks;
use super::inputs::{Inputs, Read, sent};
use super::reads::EvidenceKind;
use crate::cost::Cost;
use crate::design::Sometimes;
use crate::idle::{self, InvariantOutcomes};
use crate::machine::evidence::AtFailure;
use crate::machine::{Act, Host, Machine, State};
use crate::node::{Deployment, list_of};
use crate::program::{Invariant, Known};
use crate::read::DURABLE;
use crate::{Answer, Design, Mistake, Request, Script, Value, Wrong};
use netsplit_sim::ordered::Map;
use netsplit_sim::{EventId, Evidence, NodeId, Operation, Scene, Span, Violation, told};
use netsplit_text::SharedSort;
use std::cell::{Cell, OnceCell, RefCell};
use std::ops::Range;

/// An invariant's view of all nodes.
pub(super) struct Observer<'a, 's> {
    scene: &'a Scene<'s, Script>,
    disks: &'a Disks,
    deployment: &'a Deployment,
    calm: Span,
    steady: Span,
    inputs: RefCell<Inputs>,
    /// The list `nodes`, once the invariant has asked for it.
    running: OnceCell<Value>,
    /// The variables that it has read of which a crash lost a write: node, crash and name.
    losses: RefCell<Vec<(NodeId, EventId, &'static str)>>,
    /// Whether it has asked for a variable of a node that is down.
    has_read_crashed: Cell<bool>,
    /// Where to note how conditions come out, if it runs an invariant of the script itself.
    outcomes: Option<&'a InvariantOutcomes>,
    failed: Option<(Value, Vec<NodeId>, Vec<Read>)>,
}

/// How a run of an invariant ended.
pub(super) enum Outcome {
    Holds(Inputs),
    /// With the kinds of its evidence, the variables that decided it, and what it knew at that moment.
    Fails(Violation, Vec<EvidenceKind>, Vec<Read>, AtFailure),
    Mistaken(Box<Mistake>),
}

impl<'a, 's> Observer<'a, 's> {
    pub fn new(scene: &'a Scene<'s, Script>, deployment: &'a Deployment, disks: &'a Disks, calm: Span) -> Self {
        Observer {
            scene,
            deployment,
            disks,
            calm,
            steady: Span::ZERO,
            inputs: RefCell::default(),
            running: OnceCell::new(),
            losses: RefCell::default(),
            has_read_crashed: Cell::new(false),
            outcomes: None,
            failed: None,
        }
    }

    pub fn with_steady(self, steady: Span) -> Self {
        Observer { steady, ..self }
    }

    pub fn check(mut self, design: &Design, invariant: &Invariant, ghosts: &mut [Value], cost: &mut Cost) -> Outcome {
        let is_safety = design.eventually.iter().all(|(name, _)| *name != invariant.name);
        let state = State { ghosts, ..State::default() };
        let names = &self.deployment.names;
        self.outcomes = std::ptr::eq(design, &*self.deployment.design).then_some(&self.deployment.outcomes);
        let mut machine = Machine::new(design, state, &mut self).naming(names);
        // An `eventually` fails at many events before it is violated.
        machine.finds_items = is_safety;
        let done = machine.run(&invariant.handler, []);
        *cost += machine.cost();
        let failure = machine.failure.take().unwrap_or_default();
        cost.steps += self.running.get().map_or(0, |_| self.scene.world.size() as u64);
        if let Some((why, nodes, read)) = self.failed {
            let here = self.scene.node.filter(|here| read.is_empty() || read.iter().any(|(node, ..)| node == here));
            let somewhere = here.or(read.last().map(|(node, ..)| *node)).unwrap_or(NodeId(0));
            let nodes = if nodes.is_empty() { vec![somewhere] } else { nodes };
            let event = self.scene.event;
            let mut pieces = Vec::new();
            for (node, crash, name) in self.losses.take() {
                if nodes.contains(&node) {
                    pieces.push((lost_write(node, crash, name), EvidenceKind::LostWrite(name)));
                }
            }
            for node in nodes {
                if self.scene.world.has(node) {
                    let seen = Evidence::new(node, self.scene.world.latest(node), reason(&why));
                    pieces.push((seen, EvidenceKind::OwnWords));
                }
            }
            pieces.shared_sort_by_key(|(piece, _)| piece.event);
            let (evidence, kinds) = pieces.into_iter().unzip();
            return Outcome::Fails(Violation { invariant: invariant.name, event, evidence }, kinds, read, failure);
        }
        done.map_or_else(Outcome::Mistaken, |_| Outcome::Holds(self.inputs.take()))
    }

    /// Whether the condition of a `sometimes` is true, and what it has read.
    pub fn test(
        mut self,
        sometimes: &Sometimes,
        ghosts: &mut [Value],
        cost: &mut Cost,
    ) -> Result<(bool, Inputs), Box<Mistake>> {
        let Deployment { design, names, .. } = self.deployment;
        let state = State { ghosts, ..State::default() };
        let mut machine = Machine::new(design, state, &mut self).naming(names);
        let is_true = machine.test(&sometimes.condition, sometimes.places);
        *cost += machine.cost();
        cost.steps += self.running.get().map_or(0, |_| self.scene.world.size() as u64);
        // Otherwise any crash would make `shop.orders != []` true.
        Ok((is_true? && !self.has_read_crashed.get(), self.inputs.take()))
    }

    fn operation(&self, operation: &Operation<Script>, answered: bool) -> Value {
        let answer = operation.answer.as_ref().filter(|_| answered).map(|(.., answer)| answer);
        Value::map(request_fields(&self.deployment.observed(&operation.op), operation.node, answer))
    }
}

/// A request as `asked` and `answered` list it.
pub(super) fn request_fields(request: &Request, node: NodeId, answer: Option<&Answer>) -> Map<Value, Value> {
    let Request { name, given } = request;
    let mut all: Map<Value, Value> = given.iter().map(|(name, value)| (Value::text(name), value.clone())).collect();
    all.insert(Value::text("request"), Value::text(name));
    all.insert(Value::text("node"), Value::Node(node));
    if let Some(answer) = answer {
        let refused = matches!(answer, Answer::Refused { .. } | Answer::Unsupported);
        all.insert(Value::text("refused"), Value::Bool(refused));
        all.insert(Value::text("answer"), said(answer));
    }
    all
}

/// What `fail` says: a map `{en: ..., zh: ...}` has both languages, and any other value is the same in both.
fn reason(why: &Value) -> netsplit_sim::Bilingual {
    let side = |language| why.pairs()?.get(&Value::text(language));
    let (en, zh) = side("en").zip(side("zh")).unwrap_or((why, why));
    told!("{en}", "{zh}")
}

fn lost_write(node: NodeId, crash: EventId, name: &str) -> Evidence {
    let text = told!(
        "crashed before its write of `{name}` was durable: the write was lost",
        "在 `{name}` 的写入持久化之前崩溃：该写入已丢失"
    );
    Evidence::new(node, crash, text)
}

/// An answer as the script gave it.
fn said(answer: &Answer) -> Value {
    match answer {
        Answer::Abandoned => Value::text(crate::node::ABANDONED),
        Answer::Ok => Value::Bool(true),
        Answer::Value(value) => value.clone(),
        Answer::CasFailed => Value::Bool(false),
        Answer::Absent | Answer::Refused { .. } | Answer::Unsupported => Value::None,
    }
}

impl Host for Observer<'_, '_> {
    fn known(&self, known: Known) -> Value {
        let Scene { world, history, event, .. } = *self.scene;
        let mut inputs = self.inputs.borrow_mut();
        if matches!(known, Known::Asked | Known::Answered) {
            inputs.saw_no_requests = true;
            inputs.is_incomplete |= history.invoked_in(event).is_some() || history.answered_in(event).next().is_some();
        }
        inputs.is_incomplete |= known == Known::Calm;
        match known {
            Known::Nodes => {
                self.running.get_or_init(|| list_of(world.ids().filter(|node| world.view(*node).is_some()))).clone()
            }
            Known::Calm => Value::Number((self.calm.0 / 1_000_000) as i64),
            Known::Asked => Value::list(
                history.invoked_in(event).iter().map(|operation| self.operation(operation, false)).collect(),
            ),
            Known::Answered => {
                Value::list(history.answered_in(event).map(|operation| self.operation(operation, true)).collect())
            }
            Known::Me | Known::Peers | Known::Request => Value::None,
        }
    }
    fn line(&mut self, _line: u16) {
        self.inputs.get_mut().begin_statement();
    }
    fn condition(&mut self, span: &Range<u32>, is_true: bool) {
        if let Some(outcomes) = self.outcomes {
            outcomes.note(span, idle::Outcome::of_condition(is_true));
        }
    }
    fn iterates(&mut self, span: &Range<u32>, has_items: bool) {
        if let Some(outcomes) = self.outcomes {
            outcomes.note(span, if has_items { idle::Outcome::HasItems } else { idle::Outcome::Empty });
        }
    }
    fn act(&mut self, act: Act) -> Result<(), Wrong> {
        match act {
            Act::Fail(why, nodes) => {
                if self.failed.is_none() {
                    let read = self.inputs.get_mut().deciding(&nodes);
                    self.failed = Some((why, nodes, read));
                }
                Ok(())
            }
            _ => Err(Wrong(told!("an invariant only looks: it does nothing", "不变式只能观察，不能操作"))),
        }
    }
    fn has_bug(&self, bug: u16) -> bool {
        self.deployment.bugs.on(usize::from(bug))
    }
    /// Those that are running, like `nodes`.
    fn members(&self, kind: u16) -> Value {
        list_of(self.deployment.members(kind).filter(|node| self.scene.world.view(*node).is_some()))
    }
    fn first(&self, kind: u16) -> Option<NodeId> {
        self.deployment.members(kind).next()
    }
    fn steady(&self) -> Value {
        self.inputs.borrow_mut().is_incomplete = true;
        Value::Number((self.steady.0 / 1_000_000) as i64)
    }
    fn sent(&self, name: &'static str) -> Result<Value, Wrong> {
        let (sent, mut inputs) = (sent(self.scene, name), self.inputs.borrow_mut());
        inputs.is_incomplete |= !sent.is_empty();
        if !inputs.unsent.contains(&name) {
            inputs.unsent.push(name);
        }
        Ok(Value::list(sent.iter().map(|mail| Value::map(mail.body.as_map(mail.name))).collect()))
    }
    /// The time of the run.
    fn clock(&self) -> i64 {
        self.inputs.borrow_mut().is_incomplete = true;
        (self.scene.world.now().0 / 1_000_000) as i64
    }
    /// A variable of a node. One that is down has none; `up` says whether it is.
    fn look(&self, node: NodeId, name: &str) -> Result<Value, Wrong> {
        let view = self.scene.world.has(node).then(|| self.scene.world.view(node)).flatten();
        match (view, name) {
            (view, "up") => Ok(Value::Bool(view.is_some())),
            (None, _) => {
                self.has_read_crashed.set(true);
                Ok(Value::None)
            }
            (Some(view), _) => match name.strip_prefix(DURABLE) {
                Some(name) => {
                    let mut inputs = self.inputs.borrow_mut();
                    inputs.saw_disks = true;
                    inputs.is_incomplete |= self.scene.world.unsynced(node) > 0;
                    let mut value = self.disks.durable(self.scene.world, node, view).look(name);
                    // The present value lets the invariant find what goes wrong. `checks.rs` keeps such a run from passing.
                    if value.is_err() {
                        value = view.look(name).or(value);
                    }
                    if let (Some(place), Ok(value)) = (view.place(name), &value) {
                        inputs.note(node, place, value);
                    }
                    value
                }
                None => {
                    if let Some((crash, name)) = self.disks.loss(node, name)
                        && !self.losses.borrow().contains(&(node, crash, name))
                    {
                        self.losses.borrow_mut().push((node, crash, name));
                    }
                    let Some((place, value)) = view.place(name).and_then(|place| Some((place, view.at(place)?))) else {
                        return view.look(name);
                    };
                    self.inputs.borrow_mut().note(node, place, value);
                    Ok(value.clone())
                }
            },
        }
    }
}
