//! Gives each expression its group.

use super::{Analysis, Group, Item, Name, Use};
use crate::program::{Built, Expr, Intrinsic, Known, Message, Operator, Term};
use crate::value::Value;

impl Analysis<'_> {
    pub(super) fn expression(&mut self, expr: &Expr) -> usize {
        self.deeper(|this| Some(this.term(&expr.term))).unwrap_or_else(|| self.computed())
    }

    pub(super) fn used<'e>(&mut self, all: impl IntoIterator<Item = &'e Expr>, how: Use) {
        for expr in all {
            let group = self.expression(expr);
            self.uses(group, how);
        }
    }

    /// Values that only people see. It changes no state that they become part of a text.
    pub(super) fn shown<'e>(&mut self, all: impl IntoIterator<Item = &'e Expr>) {
        let mut all: Vec<&Expr> = all.into_iter().collect();
        while let Some(expr) = all.pop() {
            match &expr.term {
                Term::Both(Operator::Add, pair) if is_text(expr) => all.extend([&pair.0, &pair.1]),
                Term::Built(Built::Text, given) => all.extend(given),
                _ => _ = self.expression(expr),
            }
        }
    }

    /// Something that is computed from some values, and from all that is in them.
    fn derived<'e>(&mut self, all: impl IntoIterator<Item = &'e Expr>) -> usize {
        for expr in all {
            let group = self.expression(expr);
            self.uses_whole(group, Use::Computation);
        }
        self.computed()
    }

    fn united<'e>(&mut self, all: impl IntoIterator<Item = &'e Expr>) -> usize {
        let mut united = self.fresh();
        for expr in all {
            let group = self.expression(expr);
            united = self.unite(united, group);
        }
        united
    }

    pub(super) fn sum(&mut self, one: usize, other: usize) -> usize {
        let sum = self.unite(one, other);
        self.uses(sum, Use::Computation);
        self.group(sum).is_added = true;
        sum
    }

    pub(super) fn at(&mut self, of: usize, key: &Expr) -> usize {
        let literal = if let Term::Value(value) = &key.term { Some(value.clone()) } else { None };
        let key = self.expression(key);
        self.part(of, key, literal)
    }

    pub(super) fn constant(&mut self, value: &Value) -> usize {
        let mut group = Group::default();
        match value {
            Value::Bool(_) | Value::Number(_) | Value::Text(_) => group.constants = [value.clone()].into(),
            Value::Node(_) => group.is_node = true,
            Value::List(_) => group.is_list = true,
            Value::Map(_) => group.is_map = true,
            Value::None | Value::Request(..) => {}
        }
        let of = self.add(group);
        let keys = match value {
            Value::List(_) => (0..value.length().unwrap_or(0) as i64).map(Value::Number).collect(),
            Value::Map(_) => value.items().unwrap_or_default(),
            _ => Vec::new(),
        };
        for literal in keys {
            let (key, inner) = (self.constant(&literal), self.constant(&value.at(&literal).unwrap_or_default()));
            let part = self.part(of, key, Some(literal));
            self.unite(part, inner);
        }
        of
    }

    fn term(&mut self, term: &Term) -> usize {
        match term {
            Term::Value(value) => self.constant(value),
            Term::Variable(variable) => self.variable(*variable),
            Term::Known(Known::Me) => self.node(),
            Term::Known(Known::Peers | Known::Nodes) => {
                let node = self.node();
                self.list_of(node)
            }
            Term::Known(Known::Request) => self.fresh(),
            Term::Known(_) => self.computed(),
            Term::List(items) => {
                let list = self.add(Group { is_list: true, ..Group::default() });
                for (place, item) in items.iter().enumerate() {
                    let (part, item) = (self.nth(list, place), self.expression(item));
                    self.unite(part, item);
                }
                list
            }
            Term::Map(pairs) => {
                let map = self.add(Group { is_map: true, ..Group::default() });
                for (key, value) in pairs {
                    let (part, value) = (self.at(map, key), self.united(value));
                    self.unite(part, value);
                }
                map
            }
            Term::Not(inner) => {
                self.used([&**inner], Use::Condition);
                self.truth()
            }
            Term::And(pair) | Term::Or(pair) => {
                self.used([&pair.0, &pair.1], Use::Condition);
                self.truth()
            }
            Term::Minus(inner) => match inner.term {
                Term::Value(Value::Number(number)) => self.constant(&Value::Number(number.saturating_neg())),
                _ => self.derived([&**inner]),
            },
            Term::Both(Operator::Add, pair) if is_text(&pair.0) || is_text(&pair.1) => self.derived([&pair.0, &pair.1]),
            Term::Both(operator, pair) => {
                let (left, right) = (self.expression(&pair.0), self.expression(&pair.1));
                self.operation(*operator, left, right)
            }
            Term::At(pair) => {
                let of = self.expression(&pair.0);
                self.at(of, &pair.1)
            }
            Term::Part(part) => {
                self.used(part.1.iter().chain(&part.2), Use::Computation);
                let of = self.expression(&part.0);
                self.sum(of, of)
            }
            Term::Built(built, given) => self.built(*built, given),
            Term::Intrinsic(intrinsic, given) => self.intrinsic(*intrinsic, given),
            Term::Call(number, given) => {
                let given = given.iter().map(|it| self.expression(it)).collect();
                self.call(usize::from(*number), given)
            }
        }
    }

    fn operation(&mut self, operator: Operator, left: usize, mut right: usize) -> usize {
        use Operator::{Add, AtLeast, AtMost, Divide, Equal, In, Less, More, Rest, Subtract, Times, Unequal};
        match operator {
            Add | Subtract | Times | Divide | Rest => return self.sum(left, right),
            Less | AtMost | More | AtLeast => self.uses_whole(left, Use::Order),
            In => right = self.item(right, false),
            Equal | Unequal => {}
        }
        self.unite(left, right);
        self.truth()
    }

    fn built(&mut self, built: Built, given: &[Expr]) -> usize {
        match (built, given) {
            (Built::Min | Built::Max | Built::Sort, _) => {
                let all = self.united(given);
                let item = if given.len() == 1 { self.item(all, false) } else { all };
                self.uses_whole(item, Use::Order);
                if built == Built::Sort { self.list_of(item) } else { item }
            }
            (Built::Values, [map]) => {
                let map = self.expression(map);
                let key = self.item(map, true);
                let value = self.part(map, key, None);
                self.list_of(value)
            }
            (Built::Find, [list, wanted]) => {
                let (list, wanted) = (self.expression(list), self.expression(wanted));
                let item = self.item(list, true);
                self.unite(item, wanted);
                self.computed()
            }
            (Built::Len, _) => {
                self.used(given, Use::Parts);
                self.computed()
            }
            // It gives a number, or an item of a list.
            (Built::Random, _) => {
                let (of, item) = (self.united(given), self.computed());
                self.uses(of, Use::Computation);
                self.state.items.push(Item { of, item, sees_order: false });
                item
            }
            _ => self.derived(given),
        }
    }

    fn intrinsic(&mut self, intrinsic: Intrinsic, given: &[Expr]) -> usize {
        let number = |argument: &Expr| if let Term::Value(Value::Number(it)) = argument.term { it as usize } else { 0 };
        match (intrinsic, given) {
            (Intrinsic::Bug, _) => self.truth(),
            (Intrinsic::Members, _) => self.term(&Term::Known(Known::Nodes)),
            (Intrinsic::First, _) => self.node(),
            (Intrinsic::Sent, [message]) => {
                let Message { name, fields, .. } = self.design.messages[number(message)];
                let sent = self.add(Group { is_map: true, ..Group::default() });
                let own = [("name", self.computed()), ("from", self.node()), ("to", self.node())];
                let carried: Vec<usize> =
                    (0..fields.len()).map(|place| self.named(Name::Carried(name, place))).collect();
                for (field, value) in fields.iter().copied().zip(carried).chain(own) {
                    let key = self.constant(&Value::text(field));
                    let part = self.part(sent, key, Some(Value::text(field)));
                    self.unite(part, value);
                }
                self.list_of(sent)
            }
            (Intrinsic::Default, _) => self.united(given),
            (Intrinsic::Print | Intrinsic::Abandon, _) => {
                self.shown(given);
                self.fresh()
            }
            (Intrinsic::Assert, [condition, why @ ..]) => {
                self.used([condition], Use::Condition);
                self.shown(why);
                self.fresh()
            }
            (Intrinsic::SortByField | Intrinsic::SortByFunction, [list, by]) => {
                let list = self.expression(list);
                let item = self.item(list, true);
                let is_by_field = intrinsic == Intrinsic::SortByField;
                let rank = if is_by_field { self.at(item, by) } else { self.call(number(by), vec![item]) };
                self.uses_whole(rank, Use::Order);
                self.list_of(item)
            }
            (Intrinsic::All | Intrinsic::Any | Intrinsic::Count, [place, condition, over @ ..]) => {
                let item = match over {
                    [collection] => {
                        let of = self.expression(collection);
                        self.item(of, false)
                    }
                    ends => self.derived(ends),
                };
                self.state.locals.insert(number(place) as u16, item);
                self.used([condition], Use::Condition);
                if intrinsic == Intrinsic::Count { self.computed() } else { self.truth() }
            }
            (Intrinsic::StartTimer | Intrinsic::StopTimer, [timer, arguments, times @ ..]) => {
                let timer = self.named(Name::Timer(self.design.timers[number(timer)].0));
                let arguments = self.expression(arguments);
                self.used(times, Use::Computation);
                self.unite(timer, arguments)
            }
            _ => self.derived(given),
        }
    }
}

/// Whether an expression is sure to give a text.
fn is_text(mut expr: &Expr) -> bool {
    let is_plain_text = |expr: &Expr| matches!(expr.term, Term::Value(Value::Text(_)) | Term::Built(Built::Text, _));
    while let Term::Both(Operator::Add, pair) = &expr.term {
        if is_plain_text(&pair.1) {
            return true;
        }
        expr = &pair.0;
    }
    is_plain_text(expr)
}
