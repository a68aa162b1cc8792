//! Runs the steps of a handler on types.

use super::expressions::slot_of;
use super::misuse::Misuse;
use super::types::{Slot, Type};
use super::{Inference, Location};
use crate::design::handler;
use crate::parameter::{ALL_KINDS, Kinds};
use crate::program::{Block, Deed, Expr, Handler, Operator, Place};
use std::mem::{replace, take};

impl Inference<'_> {
    /// Runs a handler or function, and gives what it returns.
    pub(super) fn run(&mut self, handler: &Handler, given: Vec<Type>) -> Type {
        let locals = replace(&mut self.locals, given);
        let result = take(&mut self.result);
        self.block(&handler.body);
        self.locals = locals;
        replace(&mut self.result, result)
    }

    fn block(&mut self, block: &Block) {
        self.depth += 1;
        for step in block {
            if self.goes_on() {
                self.step(&step.deed);
            }
        }
        self.depth -= 1;
    }

    /// Runs the body of a loop until it changes no local variable.
    fn repeat(&mut self, condition: Option<&Expr>, body: &Block) {
        while self.goes_on() {
            let before = self.locals.clone();
            self.work += before.iter().map(Type::size).sum::<usize>();
            self.all(condition);
            self.block(body);
            if self.locals.starts_with(&before) {
                return;
            }
        }
    }

    fn step(&mut self, deed: &Deed) {
        match deed {
            Deed::Let(place, value) => *self.local((*place).into()) = self.expression(value),
            Deed::Set(place, value) => self.assign(place, None, value),
            Deed::Add(place, value) => self.assign(place, Some(Operator::Add), value),
            Deed::Subtract(place, value) => self.assign(place, Some(Operator::Subtract), value),
            Deed::If(branches, otherwise) => {
                for (condition, block) in branches {
                    self.expression(condition);
                    self.block(block);
                }
                self.block(otherwise);
            }
            Deed::While(condition, body) => self.repeat(Some(condition), body),
            Deed::Each(item, value, over, body) => {
                let of = self.expression(over);
                *self.local((*item).into()) = self.items(&of);
                if let Some(value) = value {
                    *self.local((*value).into()) = of.at(&Slot::Value);
                    self.suspect(&over.span, Misuse::TwoNames, &of);
                }
                self.repeat(None, body);
            }
            Deed::Count(place, from, to, body) => {
                self.all([from, to]);
                *self.local((*place).into()) = Type::default();
                self.repeat(None, body);
            }
            Deed::Return(Some(value)) => {
                let value = self.expression(value);
                self.result.join(&value);
            }
            Deed::Send(message, given, to) => {
                let name = self.design.messages[usize::from(*message)].name;
                let given = self.list(given);
                self.store(Location::Message(name), &given);
                let to = self.expression(to);
                self.usages.receiver(&to, self.receivers(name));
            }
            Deed::Reply(value, request) => {
                let answer = self.all(value);
                self.observe("answer", &answer);
                self.expression(request);
            }
            Deed::Start(_, least, most) => drop(self.all(most.iter().chain([least]))),
            Deed::Refuse(reason, request) => drop(self.all([reason, request])),
            Deed::Fail(reason, nodes) => drop(self.all(nodes.iter().chain([reason]))),
            Deed::Call(call) => drop(self.expression(call)),
            Deed::Return(None) | Deed::Break | Deed::Continue | Deed::Stop(_) => {}
        }
    }

    /// The kinds of nodes that handle a message.
    fn receivers(&self, message: &str) -> Kinds {
        let mut kinds = ALL_KINDS;
        for (number, kind) in self.design.kinds.iter().enumerate() {
            if handler(&kind.messages, message, &self.design.messages).is_none() {
                kinds &= !(1 << number);
            }
        }
        kinds
    }

    fn assign(&mut self, place: &Place, operator: Option<Operator>, value: &Expr) {
        let mut old = self.load(Location::Variable(place.variable));
        let mut path = Vec::new();
        for key in &place.path {
            path.push((old.is_list(), slot_of(key), self.expression(key)));
            old = old.at(&slot_of(key));
        }
        let mut new = self.expression(value);
        if let Some(operator) = operator {
            new = self.operation(operator, old, new);
        }
        for (is_list, slot, key) in path.into_iter().rev() {
            let inner = take(&mut new);
            match slot {
                Slot::Field(_) => new.put(slot, &inner),
                Slot::Index(_) if is_list => new.put(slot, &inner),
                _ if is_list => new.put(Slot::Item, &inner),
                _ => {
                    new.put(Slot::Key, &key);
                    new.put(Slot::Value, &inner);
                }
            }
        }
        // The first value says what a variable is for. Later ones may be of several types.
        let first = self.load(Location::FirstValue(place.variable));
        self.usages.alike(&new, &first);
        self.store(Location::Variable(place.variable), &new);
    }
}
