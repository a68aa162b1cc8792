//! The flow of data in one event: which variables and fields each of its effects was computed from, and which decided
//! that it happened. It is read from the script and the event's recorded path, so running a script costs nothing more.
//!
//! A path has each line and each outcome once. So all passes of a loop and all calls of a function count as one.

use crate::Design;
use crate::program::{Block, Deed, Expr, Handler, Intrinsic, Operator, Step, Term, Variable};
use crate::value::Value;
use netsplit_sim::Trace;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// So many calls are followed in all, and so many within each other.
const MOST_CALLS: u32 = 2_000;
const DEEPEST: usize = 8;

/// An input of an event.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Source {
    /// A variable of the node, as it was before the event.
    Variable(&'static str),
    /// A field of the message or request.
    Field(&'static str),
}

/// An output of an event.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Output<'a> {
    /// A variable of the node.
    Variable(&'a str),
    /// A field of the messages of a type.
    Field(&'a str, &'a str),
    /// That a message of this type is sent at all.
    Message(&'a str),
    /// An answer or a refusal.
    Answer,
}

type Sources = BTreeSet<Source>;
/// Where a whole condition is written, and how it came out.
type Outcome = (Range<u32>, bool);

/// How an output came about.
#[derive(Debug)]
pub struct Effect {
    /// The output.
    pub output: Output<'static>,
    /// The statement that has it, as an index of the design's lines.
    pub line: u16,
    /// What it was computed from.
    pub data: Sources,
    /// What the conditions before it tested.
    pub tested: Sources,
    /// The condition that decided it: the nearest that could have kept it from happening, or else the last one before it.
    pub condition: Option<Outcome>,
}

/// What an event read and did.
#[derive(Debug, Default)]
pub struct Flow {
    /// In the order in which they happened.
    pub effects: Vec<Effect>,
    /// What its conditions tested.
    pub tested: Sources,
    /// The first lines of the functions that it called as statements, and not for their values.
    pub procedures: BTreeSet<u16>,
}

/// The flow of the event that took a path, as [`Trace::path_of`] gives it, in a run with these `bugs`.
pub fn flow(design: &Design, bugs: &[String], path: &[u16]) -> Flow {
    let mut walk =
        Walk { design, bugs, path, flow: Flow::default(), written: BTreeMap::new(), calls: 0, guard: None, last: None };
    let starts = design.start.iter().chain(design.kinds.iter().filter_map(|kind| kind.start.as_ref()));
    let plain = starts.chain(design.timers.iter().map(|(_, handler)| handler)).map(|handler| (handler, &[][..]));
    let with_fields = design.messages.iter().chain(&design.requests).map(|it| (&it.handler, it.fields));
    for (handler, fields) in plain.chain(with_fields) {
        walk.call(handler, fields.iter().map(|field| Sources::from([Source::Field(field)])).collect(), 0);
    }
    walk.flow
}

struct Walk<'a> {
    design: &'a Design,
    bugs: &'a [String],
    path: &'a [u16],
    flow: Flow,
    written: BTreeMap<&'static str, Sources>,
    calls: u32,
    /// The nearest condition that could have kept the current step from running, and the handler's own last condition.
    guard: Option<Outcome>,
    last: Option<Outcome>,
}

/// A running handler or function.
#[derive(Default)]
struct Frame {
    locals: Vec<Sources>,
    /// What the enclosing conditions tested. A local value that they choose comes from that, too.
    enclosing: Sources,
    result: Sources,
    /// Where the value of each name is written.
    named: Vec<(u16, Range<u32>)>,
    depth: usize,
}

impl Walk<'_> {
    fn call(&mut self, handler: &Handler, mut locals: Vec<Sources>, depth: usize) -> Sources {
        locals.resize(handler.places.into(), Sources::new());
        let mut frame = Frame { locals, depth, ..Frame::default() };
        self.block(&handler.body, &mut frame);
        frame.result
    }

    /// False if the block is sure to have left before its end.
    fn block(&mut self, block: &Block, frame: &mut Frame) -> bool {
        let outer = self.guard.clone();
        let goes_on = block.iter().all(|step| self.path.contains(&step.line) && self.step(step, frame));
        self.guard = outer;
        goes_on
    }

    fn step(&mut self, Step { line, deed, .. }: &Step, frame: &mut Frame) -> bool {
        match deed {
            Deed::Let(place, value) => {
                frame.locals[usize::from(*place)] = self.sources([value], frame);
                frame.named.push((*place, value.span.clone()));
            }
            Deed::Set(place, value) | Deed::Add(place, value) | Deed::Subtract(place, value) => {
                let mut data = self.sources(place.path.iter().chain([value]), frame);
                if let Variable::Local(at) = place.variable {
                    frame.named.retain(|(place, _)| *place != at);
                    frame.locals[usize::from(at)].extend(data.union(&frame.enclosing));
                } else if let Some(name) = self.name(place.variable) {
                    if !place.path.is_empty() || !matches!(deed, Deed::Set(..)) {
                        data.extend(self.read(name));
                    }
                    self.written.insert(name, data.clone());
                    self.note(Output::Variable(name), *line, data);
                }
            }
            Deed::If(arms, otherwise) => return self.branch(arms, otherwise, frame),
            Deed::While(condition, body) => {
                let (tested, was_true, _) = self.test(condition, frame);
                self.flow.tested.extend(tested);
                _ = was_true && self.block(body, frame);
            }
            Deed::Each(item, other, of, body) => {
                let of = self.sources([of], frame);
                other.iter().chain([item]).for_each(|place| frame.locals[usize::from(*place)] = of.clone());
                self.block(body, frame);
            }
            Deed::Count(place, from, to, body) => {
                frame.locals[usize::from(*place)] = self.sources([from, to], frame);
                self.block(body, frame);
            }
            Deed::Return(value) => {
                let value = self.sources(value, frame);
                frame.result.extend(value.union(&frame.enclosing));
                return false;
            }
            Deed::Break | Deed::Continue => return false,
            Deed::Send(message, given, to) => {
                let message = &self.design.messages[usize::from(*message)];
                for (field, value) in message.fields.iter().zip(given) {
                    let data = self.sources([value], frame);
                    self.note(Output::Field(message.name, field), *line, data);
                }
                self.sources([to], frame);
                self.note(Output::Message(message.name), *line, Sources::new());
            }
            Deed::Reply(value, _) => {
                let data = self.sources(value, frame);
                self.note(Output::Answer, *line, data);
            }
            Deed::Refuse(..) => self.note(Output::Answer, *line, Sources::new()),
            Deed::Call(Expr { term: Term::Intrinsic(Intrinsic::Abandon, _), .. }) => {
                self.note(Output::Answer, *line, Sources::new());
            }
            Deed::Call(value) => {
                if let Term::Call(number, _) = &value.term {
                    self.flow.procedures.insert(self.design.functions[usize::from(*number)].line);
                }
                self.sources([value], frame);
            }
            Deed::Start(_, value, _) => drop(self.sources([value], frame)),
            Deed::Stop(_) | Deed::Fail(..) => {}
        }
        true
    }

    /// False if every arm that ran is sure to have left.
    fn branch(&mut self, arms: &[(Expr, Block)], otherwise: &Block, frame: &mut Frame) -> bool {
        let outer = frame.enclosing.clone();
        let mut guard_after = self.guard.clone();
        let mut goes_on = false;
        let none_held = arms.iter().all(|(condition, arm)| {
            let (tested, was_true, was_false) = self.test(condition, frame);
            self.flow.tested.extend(&tested);
            frame.enclosing.extend(tested);
            // `if granted` says less than the value of `granted`.
            let is_it = |place: u16| matches!(condition.term, Term::Variable(Variable::Local(it)) if it == place);
            let span = frame.named.iter().rfind(|(place, _)| is_it(*place)).map_or(&condition.span, |it| &it.1).clone();
            if frame.depth == 0 {
                self.last = Some((span.clone(), was_true));
            }
            self.guard = Some((span.clone(), true));
            goes_on |= was_true && self.block(arm, frame);
            self.guard = Some((span, false));
            if arm.last().is_some_and(|it| matches!(it.deed, Deed::Return(_) | Deed::Break | Deed::Continue)) {
                guard_after.clone_from(&self.guard);
            }
            was_false
        });
        goes_on |= none_held && self.block(otherwise, frame);
        frame.enclosing = outer;
        self.guard = guard_after;
        goes_on
    }

    fn note(&mut self, output: Output<'static>, line: u16, data: Sources) {
        let condition = self.guard.clone().or(self.last.clone());
        self.flow.effects.push(Effect { output, line, data, tested: self.flow.tested.clone(), condition });
    }

    /// What a condition read, whether it was ever true, and whether it was ever false.
    fn test(&mut self, condition: &Expr, frame: &mut Frame) -> (Sources, bool, bool) {
        match &condition.term {
            Term::Not(inner) => {
                let (read, was_true, was_false) = self.test(inner, frame);
                (read, was_false, was_true)
            }
            Term::And(pair) | Term::Or(pair) => {
                let (first, is_and) = (self.test(&pair.0, frame), matches!(condition.term, Term::And(_)));
                let goes_on = if is_and { first.1 } else { first.2 };
                let second = if goes_on { self.test(&pair.1, frame) } else { Default::default() };
                (&first.0 | &second.0, second.1 || first.1 && !is_and, second.2 || first.2 && is_and)
            }
            _ => {
                let [was_true, was_false] = [true, false].map(|outcome| {
                    let branch = self.design.branch(&condition.span, outcome);
                    self.constant(condition) != Some(!outcome)
                        && branch.is_none_or(|branch| self.path.contains(&(Trace::BRANCH | branch)))
                });
                (self.sources((was_true || was_false).then_some(condition), frame), was_true, was_false)
            }
        }
    }

    /// The outcome of a condition on a bug or a setting, which a path does not record.
    fn constant(&self, condition: &Expr) -> Option<bool> {
        let value = |it: &Expr| if let Term::Value(value) = &it.term { Some(value.clone()) } else { None };
        match &condition.term {
            Term::Value(Value::Bool(outcome)) => Some(*outcome),
            Term::Intrinsic(Intrinsic::Bug, given) => {
                let Value::Number(nth) = value(given.first()?)? else { return None };
                self.design.bugs.get(nth as usize).map(|bug| self.bugs.iter().any(|on| on == bug.name))
            }
            Term::Both(operator, pair) => {
                let order = value(&pair.0)?.cmp(&value(&pair.1)?);
                match operator {
                    Operator::Equal => Some(order.is_eq()),
                    Operator::Unequal => Some(order.is_ne()),
                    Operator::Less => Some(order.is_lt()),
                    Operator::AtMost => Some(order.is_le()),
                    Operator::More => Some(order.is_gt()),
                    Operator::AtLeast => Some(order.is_ge()),
                    _ => None,
                }
            }
            _ => None,
        }
    }

    fn sources<'e>(&mut self, values: impl IntoIterator<Item = &'e Expr>, frame: &mut Frame) -> Sources {
        let (mut found, mut open) = (Sources::new(), Vec::from_iter(values));
        while let Some(value) = open.pop() {
            match &value.term {
                Term::Value(_) | Term::Known(_) => {}
                Term::Variable(Variable::Local(at)) => found.extend(&frame.locals[usize::from(*at)]),
                Term::Variable(other) => found.extend(self.name(*other).map(|it| self.read(it)).unwrap_or_default()),
                Term::Not(_) | Term::And(_) | Term::Or(_) => found.extend(self.test(value, frame).0),
                Term::Call(number, given) => {
                    let given = given.iter().map(|it| self.sources([it], frame)).collect();
                    self.calls += 1;
                    if self.calls <= MOST_CALLS && frame.depth < DEEPEST {
                        let function = &self.design.functions[usize::from(*number)];
                        found.extend(self.call(function, given, frame.depth + 1));
                    }
                }
                Term::List(parts) | Term::Intrinsic(_, parts) | Term::Built(_, parts) => open.extend(parts),
                Term::Map(pairs) => open.extend(pairs.iter().flat_map(|(key, value)| value.iter().chain([key]))),
                Term::Minus(inner) => open.push(inner),
                Term::Both(_, pair) | Term::At(pair) => open.extend([&pair.0, &pair.1]),
                Term::Part(parts) => open.extend(parts.1.iter().chain(&parts.2).chain([&parts.0])),
            }
        }
        found
    }

    fn read(&self, name: &'static str) -> Sources {
        self.written.get(name).cloned().unwrap_or_else(|| Sources::from([Source::Variable(name)]))
    }

    fn name(&self, variable: Variable) -> Option<&'static str> {
        match variable {
            Variable::Disk(at) => self.design.disk.names.get(usize::from(at)).copied(),
            Variable::Memory(at) => self.design.memory.names.get(usize::from(at)).copied(),
            Variable::Ghost(_) | Variable::Local(_) => None,
        }
    }
}
