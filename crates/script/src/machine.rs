//! The interpreter. It enforces limits, so an endless loop, a deep recursion or a value that keeps doubling quickly
//! ends in an error with a position.

mod compute;
pub(crate) mod evidence;
mod host;
mod intrinsics;

pub use evidence::ReadItem;
pub use host::{Act, Host};

use crate::cost::Cost;
use crate::design::Design;
use crate::mistake::Mistake;
use crate::program::{Block, Deed, Expr, Handler, Place, Step, Variable};
use crate::value::{Change, Copies, Value};
use evidence::AtFailure;
use netsplit_sim::told;
use std::ops::Range;

/// So many steps can be taken in one event. A step is about as much work as adding two numbers, or as copying one.
pub(crate) const MOST_STEPS: u32 = 1_000_000;
/// The most items of lists and maps that an event changes for the first time: enough for all that it can make or find.
const MOST_FIRST_COPIES: u32 = 2 * MOST_STEPS;
/// Calls, blocks and signs within each other.
const DEEPEST: u32 = 300;

/// The variables that can be reached.
#[derive(Default)]
pub struct State<'a> {
    /// On the disk.
    pub disk: &'a mut [Value],
    /// In memory.
    pub memory: &'a mut [Value],
    /// Of invariants.
    pub ghosts: &'a mut [Value],
}

/// One event's worth of running.
pub(crate) struct Machine<'a> {
    design: &'a Design,
    state: State<'a>,
    host: &'a mut dyn Host,
    /// The names of the nodes, if they are not n1, n2...
    names: &'a [Value],
    /// The values of this function and of those that wait for it.
    places: Vec<Value>,
    /// Where this function's begin.
    base: usize,
    /// The steps that count towards [`MOST_STEPS`].
    steps: u32,
    copies: Copies,
    cost: Cost,
    depth: u32,
    /// Whether a `fail` looks for the items that its conditions have read.
    pub(crate) finds_items: bool,
    pub(crate) failure: Option<AtFailure>,
}

type Run<T> = Result<T, Box<Mistake>>;

/// How a block ended.
enum End {
    Over,
    Break,
    Continue,
    Return(Value),
}

impl<'a> Machine<'a> {
    /// Ready to run.
    pub fn new(design: &'a Design, state: State<'a>, host: &'a mut dyn Host) -> Machine<'a> {
        let (copies, cost) = (Copies::default(), Cost::default());
        Machine {
            design,
            state,
            host,
            names: &[],
            places: Vec::new(),
            base: 0,
            steps: 0,
            copies,
            cost,
            depth: 0,
            finds_items: false,
            failure: None,
        }
    }

    /// With the names that nodes have in texts.
    pub(crate) fn naming(self, names: &'a [Value]) -> Machine<'a> {
        Machine { names, ..self }
    }

    /// Gives variables of one kind their first values, in the order of the script: a later one can use those before it.
    ///
    /// # Errors
    /// The script goes wrong.
    pub(crate) fn begin(&mut self, kind: fn(u16) -> Variable, first: &[Expr]) -> Run<()> {
        self.begin_some(kind, (0..).zip(first))
    }
    /// The same for some of them, by their numbers.
    pub(crate) fn begin_some<'e>(
        &mut self,
        kind: fn(u16) -> Variable,
        first: impl Iterator<Item = (u16, &'e Expr)>,
    ) -> Run<()> {
        for (at, expr) in first {
            let value = self.value(expr)?;
            if let Some(variable) = self.variable_mut(kind(at)) {
                *variable = value;
            }
        }
        Ok(())
    }

    /// Runs a handler with the values that it takes.
    ///
    /// # Errors
    /// The script goes wrong.
    pub fn run(&mut self, handler: &Handler, given: impl IntoIterator<Item = Value>) -> Run<Value> {
        let base = std::mem::replace(&mut self.base, self.places.len());
        self.places.extend(given);
        self.places.resize(self.base + usize::from(handler.places), Value::None);
        let end = self.block(&handler.body);
        self.places.truncate(self.base);
        self.base = base;
        match end? {
            End::Return(value) => Ok(value),
            _ => Ok(Value::None),
        }
    }

    /// Whether a condition is true that stands outside all handlers, and whose quantifiers take so many places.
    pub(crate) fn test(&mut self, condition: &Expr, places: u16) -> Run<bool> {
        self.places.resize(self.base + usize::from(places), Value::None);
        self.holds(condition)
    }

    /// The variables on the disk.
    pub(crate) fn disk(&self) -> &[Value] {
        self.state.disk
    }
    /// The work so far.
    pub(crate) fn cost(&self) -> Cost {
        let most = u64::from(MOST_STEPS);
        let copied = self.cost.copied.min(most) + u64::from(self.copies.first);
        Cost {
            steps: self.cost.steps.min(most),
            copied,
            exceeds_limit: self.cost.exceeds_limit || self.copies.has_refused,
            ..self.cost
        }
    }

    /// Takes steps, if there are any left.
    fn pay(&mut self, steps: u32, at: &Expr) -> Run<()> {
        self.cost.steps += u64::from(steps);
        self.take_steps(steps, at)
    }
    /// Takes steps of the event that are more than the real work, so they are no part of the [`Cost`].
    fn take_steps(&mut self, steps: u32, at: &Expr) -> Run<()> {
        self.steps = self.steps.saturating_add(steps);
        if self.steps <= MOST_STEPS && self.copies.first <= MOST_FIRST_COPIES {
            return Ok(());
        }
        self.cost.exceeds_limit = true;
        Err(too_long(&at.span))
    }
    fn deeper(&mut self, span: &Range<u32>) -> Run<()> {
        self.depth += 1;
        if self.depth <= DEEPEST {
            return Ok(());
        }
        Err(too_deep(span))
    }

    fn block(&mut self, block: &Block) -> Run<End> {
        for step in block {
            self.deeper(&step.span)?;
            let end = self.step(step)?;
            self.depth -= 1;
            if !matches!(end, End::Over) {
                return Ok(end);
            }
        }
        Ok(End::Over)
    }

    fn step(&mut self, Step { span, line, deed }: &Step) -> Run<End> {
        self.host.line(*line);
        match deed {
            Deed::Let(place, value) => {
                let value = self.value(value)?;
                self.places[self.base + usize::from(*place)] = value;
            }
            Deed::Set(place, value) => {
                let value = self.value(value)?;
                self.change(place, &mut |old, _| {
                    *old = value.clone();
                    Ok(0)
                })?;
            }
            Deed::Add(place, more) => {
                let more = self.value(more)?;
                self.cost.steps += u64::from(more.weight());
                let names = self.names;
                self.change(place, &mut |old, copies| match old {
                    // A map has no entry before the first thing is added to it.
                    Value::None if !place.path.is_empty() => {
                        *old = more.clone();
                        Ok(0)
                    }
                    old @ Value::Text(_) => old.add(more.named(names), copies),
                    old => old.add(more.clone(), copies),
                })?;
            }
            Deed::Subtract(place, less) => {
                let less = self.value(less)?;
                self.change(place, &mut |old, copies| old.subtract(less.clone(), copies))?;
            }
            Deed::If(branches, otherwise) => {
                for (condition, block) in branches {
                    if self.is_true(condition)? {
                        return self.block(block);
                    }
                }
                return self.block(otherwise);
            }
            Deed::While(condition, block) => {
                while self.is_true(condition)? {
                    match self.block(block)? {
                        End::Break => break,
                        End::Return(value) => return Ok(End::Return(value)),
                        End::Over | End::Continue => {}
                    }
                }
            }
            Deed::Each(place, other, of, block) => {
                let whole = self.value(of)?;
                let items = whole.items().map_err(|wrong| wrong.at(&of.span))?;
                self.pay(items.len() as u32, of)?;
                self.host.iterates(&of.span, !items.is_empty());
                let under = |(at, item): (usize, Value)| {
                    let place = if whole.pairs().is_some() { item.clone() } else { Value::Number(at as i64) };
                    let value = other.and_then(|_| whole.at(&place).ok());
                    (item, value)
                };
                return self.repeat((*place, *other), items.into_iter().enumerate().map(under), of, block);
            }
            Deed::Count(place, from, to, block) => {
                let (first, last) = (self.number(from)?, self.number(to)?);
                self.host.iterates(&to.span, first < last);
                return self.repeat((*place, None), (first..last).map(|n| (Value::Number(n), None)), to, block);
            }
            Deed::Break => return Ok(End::Break),
            Deed::Continue => return Ok(End::Continue),
            Deed::Return(value) => {
                return Ok(End::Return(value.as_ref().map_or(Ok(Value::None), |value| self.value(value))?));
            }
            Deed::Call(call) => drop(self.value(call)?),
            Deed::Send(..) | Deed::Start(..) | Deed::Stop(_) | Deed::Reply(..) | Deed::Refuse(..) | Deed::Fail(..) => {
                self.outside(deed, span)?;
            }
        }
        Ok(End::Over)
    }

    /// Runs the block for each item, with what lies under a map's key if that has a place.
    fn repeat(
        &mut self,
        (place, other): (u16, Option<u16>),
        items: impl Iterator<Item = (Value, Option<Value>)>,
        of: &Expr,
        block: &Block,
    ) -> Run<End> {
        for (item, value) in items {
            self.pay(1, of)?;
            self.places[self.base + usize::from(place)] = item;
            if let Some(other) = other {
                self.places[self.base + usize::from(other)] = value.unwrap_or_default();
            }
            match self.block(block)? {
                End::Break => break,
                End::Return(value) => return Ok(End::Return(value)),
                End::Over | End::Continue => {}
            }
        }
        Ok(End::Over)
    }

    /// What has an effect on the world.
    fn outside(&mut self, deed: &Deed, span: &Range<u32>) -> Run<()> {
        match deed {
            Deed::Send(message, given, to) => {
                let given: Box<[Value]> = self.several(given)?.into();
                for node in self.nodes(to)? {
                    self.pay(1 + given.len() as u32, to)?;
                    self.act(Act::Send(node, *message, given.clone()), span)?;
                }
            }
            Deed::Start(timer, least, most) => {
                let (first, last) = self.timeout(least, most.as_ref(), span)?;
                self.act(Act::Start(*timer, first, last), span)?;
            }
            Deed::Stop(timer) => self.act(Act::Stop(*timer), span)?,
            Deed::Reply(value, whom) => {
                let answer = value.as_ref().map_or(Ok(Value::None), |value| self.value(value))?;
                self.pay(answer.weight() - 1, whom)?;
                let whom = self.request(whom)?;
                self.act(Act::Reply(whom, answer), span)?;
            }
            Deed::Refuse(why, whom) => {
                let why = self.value(why)?;
                self.pay(why.weight() - 1, whom)?;
                let (id, _) = self.request(whom)?;
                self.act(Act::Refuse(id, why.named(self.names)), span)?;
            }
            Deed::Fail(why, at) => {
                let reason = self.value(why)?.named(self.names);
                let mut nodes = Vec::new();
                for expr in at {
                    nodes.extend(self.nodes(expr)?);
                }
                self.act(Act::Fail(reason, nodes), span)?;
                if self.failure.is_none() {
                    self.failure = Some(self.at_failure(deed));
                }
            }
            _ => {}
        }
        Ok(())
    }
    /// The least and the most milliseconds of a timer.
    fn timeout(&mut self, least: &Expr, most: Option<&Expr>, span: &Range<u32>) -> Run<(u64, u64)> {
        let from = self.number(least)?;
        let until = most.map_or(Ok(from), |most| self.number(most))?;
        let (Ok(first), Ok(last)) = (u64::try_from(from), u64::try_from(until)) else {
            let what = told!("a timer cannot run out in the past", "定时器不能在过去到期");
            return Err(Box::new(Mistake { span: span.clone(), what }));
        };
        if first > last || last > LONGEST || last == 0 {
            let what = told!(
                "a timer takes from 1 ms to an hour, the shorter time first: not {from} to {until} ms",
                "定时器须在 1 毫秒到 1 小时之间，较短者在前：不能是 {from} 到 {until} 毫秒"
            );
            return Err(Box::new(Mistake { span: span.clone(), what }));
        }
        Ok((first, last))
    }
    fn act(&mut self, act: Act, span: &Range<u32>) -> Run<()> {
        self.host.act(act).map_err(|wrong| Box::new(wrong.at(span)))
    }

    fn change(&mut self, place: &Place, change: &mut Change) -> Run<()> {
        let path = self.several(&place.path)?;
        let mut copies = std::mem::take(&mut self.copies);
        let Some(root) = self.variable_mut(place.variable) else { return Err(Box::new(unseen(&place.span))) };
        let done = root.change(&path, &mut copies, change);
        let done = done.and_then(|copied| copies.admit(root.weight()).map(|()| copied));
        self.copies = copies;
        let copied = done.map_err(|wrong| wrong.at(&place.span))?;
        self.cost.copied += u64::from(copied);
        self.steps = self.steps.saturating_add(1 + copied);
        Ok(())
    }
    fn variable_mut(&mut self, variable: Variable) -> Option<&mut Value> {
        match variable {
            Variable::Disk(at) => self.state.disk.get_mut(usize::from(at)),
            Variable::Memory(at) => self.state.memory.get_mut(usize::from(at)),
            Variable::Ghost(at) => self.state.ghosts.get_mut(usize::from(at)),
            Variable::Local(at) => self.places.get_mut(self.base + usize::from(at)),
        }
    }
    fn variable(&self, variable: Variable) -> Option<&Value> {
        match variable {
            Variable::Disk(at) => self.state.disk.get(usize::from(at)),
            Variable::Memory(at) => self.state.memory.get(usize::from(at)),
            Variable::Ghost(at) => self.state.ghosts.get(usize::from(at)),
            Variable::Local(at) => self.places.get(self.base + usize::from(at)),
        }
    }
}

/// The longest that a timer takes, in milliseconds.
const LONGEST: u64 = 3_600_000;

#[cold]
fn too_long(span: &Range<u32>) -> Box<Mistake> {
    let what =
        told!("this takes too long: an event can have {MOST_STEPS} steps", "耗时过长：一个事件最多 {MOST_STEPS} 步");
    Box::new(Mistake { span: span.clone(), what })
}

#[cold]
fn too_deep(span: &Range<u32>) -> Box<Mistake> {
    let what = told!(
        "this nests too deeply: functions that call each other, or a long expression",
        "嵌套过深：函数相互调用，或表达式过长"
    );
    Box::new(Mistake { span: span.clone(), what })
}

#[cold]
fn unseen(span: &Range<u32>) -> Mistake {
    let what = told!(
        "an invariant calls this function, but only nodes have this variable: pass it what it needs",
        "不变式调用了此函数，但只有节点才有此变量：请以参数传入"
    );
    Mistake { span: span.clone(), what }
}
