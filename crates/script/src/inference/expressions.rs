//! Computes the types of expressions.

use super::misuse::Misuse;
use super::types::{Slot, Type};
use super::{FieldRead, Inference, Location};
use crate::parameter::{ALL_KINDS, Container};
use crate::program::{Built, Expr, Intrinsic, Known, Message, Operator, Term, Variable};
use crate::read::DURABLE;
use crate::value::Value;
use std::sync::Arc;

/// The slot that a key names.
pub(super) fn slot_of(key: &Expr) -> Slot {
    match &key.term {
        Term::Value(Value::Text(name)) => Slot::Field(name.clone()),
        Term::Value(Value::Number(index)) => u16::try_from(*index).map_or(Slot::Value, |it| Slot::Index(it.into())),
        _ => Slot::Value,
    }
}

/// The number of the declaration that an intrinsic's argument names.
fn number_of(argument: &Expr) -> usize {
    if let Slot::Index(number) = slot_of(argument) { number } else { 0 }
}

impl Inference<'_> {
    pub(super) fn expression(&mut self, expr: &Expr) -> Type {
        if !self.goes_on() {
            return Type::unknown();
        }
        self.depth += 1;
        let found = self.term(&expr.term);
        self.depth -= 1;
        found
    }

    /// What any of some expressions may be.
    pub(super) fn all<'e>(&mut self, all: impl IntoIterator<Item = &'e Expr>) -> Type {
        let mut joined = Type::default();
        for expr in all {
            joined.join(&self.expression(expr));
        }
        joined
    }

    pub(super) fn list(&mut self, items: &[Expr]) -> Type {
        let mut list = Type::list(&Type::default());
        for (index, item) in items.iter().enumerate() {
            list.put(Slot::Index(index), &self.expression(item));
            self.work += index;
        }
        list
    }

    pub(super) fn items(&mut self, of: &Type) -> Type {
        self.usages.collection(of, Container::List);
        of.items()
    }

    fn term(&mut self, term: &Term) -> Type {
        match term {
            Term::Value(_) | Term::Known(Known::Request | Known::Calm) => Type::default(),
            Term::Variable(variable) => self.load(Location::Variable(*variable)),
            Term::Known(Known::Me) => Type::node(ALL_KINDS),
            Term::Known(Known::Peers | Known::Nodes) => Type::list(&Type::node(ALL_KINDS)),
            // An exam sees the requests of another script.
            Term::Known(Known::Asked | Known::Answered) if self.design.requests.is_empty() => Type::unknown(),
            Term::Known(Known::Asked | Known::Answered) => Type::list(&self.load(Location::Request)),
            Term::List(items) => self.list(items),
            Term::Map(pairs) => self.map(pairs),
            Term::Not(inner) | Term::Minus(inner) => {
                self.expression(inner);
                Type::default()
            }
            Term::And(pair) | Term::Or(pair) => self.all([&pair.0, &pair.1]),
            Term::Both(operator, pair) => {
                let left = self.expression(&pair.0);
                let right = self.expression(&pair.1);
                match (operator, (&pair.0.term, &right), (&pair.1.term, &left)) {
                    (Operator::Add, (Term::Value(Value::Text(text)), other), _)
                    | (Operator::Add, _, (Term::Value(Value::Text(text)), other)) => {
                        if text.is_empty() {
                            other.as_text()
                        } else {
                            Type::default()
                        }
                    }
                    _ => self.operation(*operator, left, right),
                }
            }
            Term::At(pair) => {
                let of = self.expression(&pair.0);
                self.at(&of, &pair.1)
            }
            Term::Part(part) => {
                self.all(part.1.iter().chain(&part.2));
                self.expression(&part.0).shifted()
            }
            Term::Built(built, given) => self.built(*built, given),
            Term::Intrinsic(intrinsic, given) => self.intrinsic(*intrinsic, given),
            Term::Call(number, given) => {
                let given = given.iter().map(|it| self.expression(it)).collect();
                self.call(usize::from(*number), given)
            }
        }
    }

    fn map(&mut self, pairs: &[(Expr, Option<Expr>)]) -> Type {
        let mut map = Type::default();
        map.put(Slot::Key, &Type::default());
        for (key, value) in pairs {
            let slot = Some(slot_of(key)).filter(|slot| matches!(slot, Slot::Field(_)));
            map.put(Slot::Key, &self.expression(key));
            map.put(slot.unwrap_or(Slot::Value), &self.all(value));
            self.work += map.parts.len();
        }
        map
    }

    pub(super) fn operation(&mut self, operator: Operator, mut left: Type, right: Type) -> Type {
        use Operator::{Add, AtLeast, AtMost, Divide, Equal, In, Less, More, Rest, Subtract, Times, Unequal};
        self.work += left.parts.len() * right.size();
        match operator {
            Equal | Unequal | Less | AtMost | More | AtLeast => self.usages.alike(&left, &right),
            In => {
                let items = self.items(&right);
                self.usages.alike(&left, &items);
            }
            Times | Divide | Rest => {
                self.usages.number(&left);
                self.usages.number(&right);
            }
            Add => {
                self.usages.same_container(&left, &right);
                self.usages.same_container(&right, &left);
                left.join(&right);
                return Type { nodes: 0, is_name: false, ..left.shifted() };
            }
            Subtract => {
                let (kept, removed) = (self.items(&left), self.items(&right));
                self.usages.alike(&kept, &removed);
                return left.shifted();
            }
        }
        Type::default()
    }

    fn at(&mut self, of: &Type, key: &Expr) -> Type {
        let slot = slot_of(key);
        let mut found = of.at(&slot);
        if let Slot::Field(name) = &slot {
            if of.nodes != 0 {
                found.join(&self.node_variable(name.strip_prefix(DURABLE).unwrap_or(name)));
            }
            let may_exist = of.nodes != 0 || of.is_unknown || of.has(&slot) || of.has(&Slot::Value);
            if self.is_check || may_exist {
                self.note_read(of, key, name, may_exist);
            }
            return found;
        }
        let key = self.expression(key);
        let keys = self.items(of);
        if of.is_list() {
            self.usages.number(&key);
        } else {
            self.usages.alike(&key, &keys);
        }
        found.is_unknown |= of.nodes != 0;
        found
    }

    fn note_read(&mut self, of: &Type, key: &Expr, name: &Arc<str>, may_exist: bool) {
        let at = self.reads.binary_search_by_key(&key.span.start, |read| read.span.start).unwrap_or_else(|at| {
            let (span, name) = (key.span.clone(), name.clone());
            let mut read = FieldRead { span, name, is_check: false, nodes: 0, may_exist, others: Vec::new() };
            for (slot, _) in &of.parts {
                if let Slot::Field(other) = slot {
                    read.others.push(other.clone());
                }
            }
            self.reads.insert(at, read);
            at
        });
        let read = &mut self.reads[at];
        read.may_exist |= may_exist;
        read.is_check |= self.is_check;
        read.nodes |= of.nodes;
    }

    /// An item of `sent(MESSAGE)`.
    fn sent(&mut self, message: &Message) -> Type {
        let mut sent = Type::default();
        let carried = self.carried(Location::Message(message.name), message.fields.len());
        let own = [("name", Type::default()), ("from", Type::node(ALL_KINDS)), ("to", Type::node(ALL_KINDS))];
        for (name, value) in message.fields.iter().copied().zip(carried).chain(own) {
            sent.put(Slot::Field(name.into()), &value);
        }
        sent
    }

    /// `node.name`. It is unknown in an exam, which reads the variables of another script.
    fn node_variable(&mut self, name: &str) -> Type {
        let design = self.design;
        let disk = (0..).map(Variable::Disk).zip(design.disk.names);
        let memory = (0..).map(Variable::Memory).zip(design.memory.names);
        let mut found: Option<Type> = None;
        for (variable, _) in disk.chain(memory).filter(|(_, known)| **known == name) {
            found.get_or_insert_default().join(&self.load(Location::Variable(variable)));
        }
        found.unwrap_or_else(Type::unknown)
    }

    fn call(&mut self, function: usize, mut given: Vec<Type>) -> Type {
        // One recursive call with unknown arguments stands for all deeper ones.
        match self.calls.iter().filter(|running| **running == function).count() {
            0 => {}
            1 => given.fill(Type::unknown()),
            _ => return Type::unknown(),
        }
        self.calls.push(function);
        let result = self.run(&self.design.functions[function], given);
        self.calls.pop();
        result
    }

    fn built(&mut self, built: Built, given: &[Expr]) -> Type {
        let mut first = self.all(given.first());
        let rest = self.all(given.iter().skip(1));
        match built {
            Built::Min | Built::Max if given.len() > 1 => {
                first.join(&rest);
                let is_literal = |it: &&Expr| matches!(it.term, Term::Value(Value::Text(_) | Value::Number(_)));
                if let Some(literal) = given.iter().find(is_literal) {
                    self.suspect(&literal.span, Misuse::ComparedWithLiteral, &first);
                }
                first
            }
            Built::Min | Built::Max | Built::Random => self.items(&first),
            Built::Values => Type::list(&first.at(&Slot::Value)),
            Built::Sort => Type::list(&self.items(&first)),
            Built::Find => self.operation(Operator::In, rest, first),
            Built::Text => first.as_text(),
            Built::Clock if !given.is_empty() => {
                let fields = ["earliest", "latest"].map(|name| (Slot::Field(name.into()), Type::default()));
                Type { parts: fields.into(), ..Type::default() }
            }
            Built::Len => {
                self.usages.collection(&first, Container::List);
                Type::default()
            }
            Built::Number | Built::Clock => Type::default(),
        }
    }

    fn intrinsic(&mut self, intrinsic: Intrinsic, given: &[Expr]) -> Type {
        match (intrinsic, given) {
            (Intrinsic::Members, [kind]) => return Type::list(&Type::node(1 << number_of(kind))),
            (Intrinsic::First, [kind]) => return Type::node(1 << number_of(kind)),
            (Intrinsic::Sent, [message]) => {
                return Type::list(&self.sent(&self.design.messages[number_of(message)]));
            }
            (Intrinsic::Default, _) => return self.all(given),
            (Intrinsic::SortByField | Intrinsic::SortByFunction, [list, by]) => {
                let item = self.expression(list).items();
                if intrinsic == Intrinsic::SortByField {
                    self.at(&item, by);
                } else {
                    self.call(number_of(by), vec![item.clone()]);
                }
                return Type::list(&item);
            }
            (Intrinsic::All | Intrinsic::Any | Intrinsic::Count, [place, condition, over @ ..]) => {
                let of = self.all(over);
                let is_range = over.len() == 2;
                *self.local(number_of(place)) = if is_range { Type::default() } else { self.items(&of) };
                self.expression(condition);
            }
            (Intrinsic::StartTimer, [timer, arguments, times @ ..]) => {
                let arguments = self.expression(arguments);
                self.store(Location::Timer(self.design.timers[number_of(timer)].0), &arguments);
                self.all(times);
            }
            (Intrinsic::Assert, _) => {
                let was_check = std::mem::replace(&mut self.is_check, true);
                self.all(given);
                self.is_check = was_check;
            }
            _ => drop(self.all(given)),
        }
        Type::default()
    }
}
