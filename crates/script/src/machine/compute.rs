//! Evaluates expressions.

use super::{Machine, Run, unseen};
use crate::mistake::{Mistake, Wrong};
use crate::program::{Built, Expr, Known, Operator, Term};
use crate::value::sealed::unsealed;
use crate::value::{Value, cannot, too_large_a_number};
use netsplit_sim::ordered::Map;
use netsplit_sim::{NodeId, OpId, told};

impl Machine<'_> {
    pub(super) fn several(&mut self, all: &[Expr]) -> Run<Vec<Value>> {
        // `collect` would leave room for four values in a list of one.
        let mut values = Vec::with_capacity(all.len());
        for expr in all {
            values.push(self.value(expr)?);
        }
        Ok(values)
    }

    pub(super) fn value(&mut self, expr: &Expr) -> Run<Value> {
        self.pay(1, expr)?;
        self.deeper(&expr.span)?;
        let value = self.computed(expr)?;
        self.depth -= 1;
        Ok(value)
    }

    fn computed(&mut self, expr: &Expr) -> Run<Value> {
        let wrong = |wrong: Wrong| Box::new(wrong.at(&expr.span));
        let value = match &expr.term {
            Term::Value(value) => value.clone(),
            Term::Variable(variable) => {
                return self.variable(*variable).cloned().ok_or_else(|| Box::new(unseen(&expr.span)));
            }
            Term::Known(known) => self.host.known(*known),
            Term::List(items) => Value::list(self.several(items)?),
            Term::Map(pairs) => {
                let mut map = Map::new();
                for (key, value) in pairs {
                    let key = self.value(key)?;
                    let value = value.as_ref().map_or(Ok(Value::Bool(true)), |value| self.value(value))?;
                    map.insert(key, value);
                }
                Value::map(map)
            }
            Term::Not(inner) => Value::Bool(!self.is_true(inner)?),
            Term::Minus(inner) => {
                Value::Number(self.number(inner)?.checked_neg().ok_or_else(too_large_a_number).map_err(wrong)?)
            }
            Term::And(pair) => Value::Bool(self.is_true(&pair.0)? && self.is_true(&pair.1)?),
            Term::Or(pair) => Value::Bool(self.is_true(&pair.0)? || self.is_true(&pair.1)?),
            Term::Both(operator, pair) => {
                let (left, right) = (self.value(&pair.0)?, self.value(&pair.1)?);
                return self.both(*operator, left, right, expr);
            }
            Term::At(pair) => {
                let (of, key) = (self.value(&pair.0)?, self.value(&pair.1)?);
                match (&of, &key) {
                    (Value::Node(node), Value::Text(name)) => self.host.look(*node, name).map_err(wrong)?,
                    _ => of.at(&key).map_err(wrong)?,
                }
            }
            Term::Part(parts) => {
                let (of, from, to) = &**parts;
                let of = self.value(of)?;
                let from = from.as_ref().map(|from| self.number(from)).transpose()?;
                let to = to.as_ref().map(|to| self.number(to)).transpose()?;
                let part = of.part(from, to).map_err(wrong)?;
                self.take_steps(part.length().map_err(wrong)? as u32, expr)?;
                self.cost.copied += u64::from(part.weight());
                part
            }
            Term::Intrinsic(intrinsic, given) => return self.intrinsic(*intrinsic, given, expr),
            Term::Call(number, given) => {
                let given = self.several(given)?;
                let design = self.design;
                return self.run(&design.functions[usize::from(*number)], given);
            }
            Term::Built(built, given) => {
                let given = self.several(given)?;
                return self.built(*built, given, expr);
            }
        };
        self.copies.admit(value.weight()).map_err(wrong)?;
        Ok(value)
    }

    fn both(&mut self, operator: Operator, mut left: Value, mut right: Value, expr: &Expr) -> Run<Value> {
        let wrong = |wrong: Wrong| Box::new(wrong.at(&expr.span));
        let numbers = match (&left, &right) {
            (Value::Number(a), Value::Number(b)) => Some((*a, *b)),
            _ => None,
        };
        if numbers.is_none() {
            self.pay(left.weight().min(right.weight()), expr)?;
        }
        let number = |number: Option<i64>| number.map(Value::Number).ok_or_else(too_large_a_number).map_err(wrong);
        match (operator, numbers) {
            (Operator::Equal, _) => Ok(Value::Bool(left == right)),
            (Operator::Unequal, _) => Ok(Value::Bool(left != right)),
            (Operator::Less | Operator::AtMost | Operator::More | Operator::AtLeast, _) => {
                let alike = std::mem::discriminant(&left) == std::mem::discriminant(&right);
                if !alike || matches!(left, Value::None | Value::Bool(_) | Value::Map(_)) {
                    return Err(wrong(cannot(operator.sign(), &left, &right)));
                }
                Ok(Value::Bool(match operator {
                    Operator::Less => left < right,
                    Operator::AtMost => left <= right,
                    Operator::More => left > right,
                    _ => left >= right,
                }))
            }
            (Operator::In, _) => {
                if let Value::List(_) = right {
                    self.pay(right.weight(), expr)?;
                }
                right.has(&left).map(Value::Bool).map_err(wrong)
            }
            (Operator::Add, Some((a, b))) => number(a.checked_add(b)),
            (Operator::Subtract, Some((a, b))) => number(a.checked_sub(b)),
            (Operator::Times, Some((a, b))) => number(a.checked_mul(b)),
            (Operator::Divide | Operator::Rest, Some((_, 0))) => {
                Err(wrong(Wrong(told!("nothing can be divided by 0", "不能除以 0"))))
            }
            // Rounded down, so that the rest is never negative where people count in circles.
            (Operator::Divide, Some((a, b))) => number(a.checked_div_euclid(b)),
            (Operator::Rest, Some((a, b))) => number(a.checked_rem_euclid(b)),
            (Operator::Add | Operator::Subtract, None) => {
                self.cost.steps += u64::from(left.weight().max(right.weight()));
                if !self.names.is_empty() && (matches!(left, Value::Text(_)) || matches!(right, Value::Text(_))) {
                    (left, right) = (left.named(self.names), right.named(self.names));
                }
                let change = if operator == Operator::Add { Value::add } else { Value::subtract };
                let copied = change(&mut left, right, &mut self.copies);
                self.take_steps(copied.map_err(wrong)?, expr)?;
                Ok(left)
            }
            (Operator::Times | Operator::Divide | Operator::Rest, None) => {
                Err(wrong(cannot(operator.sign(), &left, &right)))
            }
        }
    }

    fn built(&mut self, built: Built, mut given: Vec<Value>, expr: &Expr) -> Run<Value> {
        let wrong = |wrong: Wrong| Box::new(wrong.at(&expr.span));
        let weight = given.iter().map(Value::weight).fold(0, u32::saturating_add);
        let first = given.first().cloned().unwrap_or_default();
        if !matches!((built, &first), (Built::Len, Value::List(_) | Value::Map(_))) {
            self.pay(weight, expr)?;
        }
        Ok(match built {
            Built::Len => Value::Number(first.length().map_err(wrong)? as i64),
            Built::Min | Built::Max => {
                if given.len() == 1 {
                    given = first.items().map_err(wrong)?;
                }
                let best = if built == Built::Min { given.into_iter().min() } else { given.into_iter().max() };
                best.unwrap_or_default()
            }
            Built::Values => match first.pairs() {
                Some(pairs) => Value::list(pairs.values().cloned().collect()),
                None => return Err(wrong(Wrong(told!("only a map has values", "只有映射才有值")))),
            },
            Built::Sort => {
                let mut items = first.items().map_err(wrong)?;
                // A comparison can cost as much as a part weighs.
                self.pay(first.weight().saturating_mul(16), expr)?;
                items.sort();
                Value::list(items)
            }
            Built::Find => {
                let items = first.items().map_err(wrong)?;
                let place = items.iter().position(|item| Some(item) == given.get(1));
                place.map_or(Value::None, |place| Value::Number(place as i64))
            }
            Built::Text => Value::text(&first.named(self.names).to_string()),
            Built::Number => match &first {
                Value::Text(text) => text.trim().parse().map_or(Value::None, Value::Number),
                Value::Number(_) => first,
                Value::Node(node) => Value::Number(i64::from(node.0) + 1),
                _ => Value::None,
            },
            Built::Random => match first {
                Value::Number(n @ 1..) => Value::Number(self.host.random(n as u64) as i64),
                Value::List(_) | Value::Map(_) => {
                    let mut items = first.items().map_err(wrong)?;
                    if items.is_empty() {
                        return Ok(Value::None);
                    }
                    let place = self.host.random(items.len() as u64) as usize;
                    items.swap_remove(place)
                }
                _ => {
                    return Err(wrong(Wrong(told!(
                        "`random` takes a number from 1 on, or a list",
                        "`random` 需要不小于 1 的数字，或一个列表"
                    ))));
                }
            },
            Built::Clock => match (self.host.clock(), given.first()) {
                (now, None) => Value::Number(now),
                (now, Some(Value::Number(error @ 0..))) => Value::map(Map::from([
                    (Value::text("earliest"), Value::Number(now.saturating_sub(*error))),
                    (Value::text("latest"), Value::Number(now.saturating_add(*error))),
                ])),
                _ => {
                    return Err(wrong(Wrong(told!(
                        "`clock` takes its uncertainty, a time from 0ms on",
                        "`clock` 的参数是其不确定度：不小于 0ms 的时间"
                    ))));
                }
            },
        })
    }

    /// A condition, whose outcome the host hears of.
    pub(super) fn is_true(&mut self, expr: &Expr) -> Run<bool> {
        let is_true = self.holds(expr)?;
        if !matches!(expr.term, Term::And(_) | Term::Or(_) | Term::Not(_)) {
            self.host.condition(&expr.span, is_true);
        }
        Ok(is_true)
    }
    pub(super) fn holds(&mut self, expr: &Expr) -> Run<bool> {
        match self.value(expr)? {
            Value::Bool(is) => Ok(is),
            other => Err(Box::new(self.not_a(("true or false", "真假值"), &other, expr))),
        }
    }
    pub(super) fn number(&mut self, expr: &Expr) -> Run<i64> {
        match self.value(expr)? {
            Value::Number(number) => Ok(number),
            other => Err(Box::new(self.not_a(("a number", "数字"), &other, expr))),
        }
    }
    pub(super) fn request(&mut self, expr: &Expr) -> Run<(OpId, &'static str)> {
        match self.value(expr)? {
            Value::Request(id, name, node) if Value::Node(node) == self.host.known(Known::Me) => {
                Ok((unsealed(id), name))
            }
            Value::Request(_, _, node) => {
                let node = Value::Node(node).named(self.names);
                let what = told!(
                    "this client asked {node}: only {node} can answer it",
                    "该客户端询问的是 {node}：只有 {node} 能响应"
                );
                Err(Box::new(Mistake { span: expr.span.clone(), what }))
            }
            other => Err(Box::new(self.not_a(("a request", "请求"), &other, expr))),
        }
    }
    /// A node, or the nodes of a list or the keys of a map.
    pub(super) fn nodes(&mut self, expr: &Expr) -> Run<Vec<NodeId>> {
        let nodes = match self.value(expr)? {
            Value::Node(node) => return Ok(vec![node]),
            several @ (Value::List(_) | Value::Map(_)) => several.items().map_err(|wrong| wrong.at(&expr.span))?,
            other => return Err(Box::new(self.not_a(("a node or several", "一个或多个节点"), &other, expr))),
        };
        let node = |item: Value| match item {
            Value::Node(node) => Ok(node),
            other => Err(Box::new(self.not_a(("a node", "节点"), &other, expr))),
        };
        nodes.into_iter().map(node).collect()
    }
    fn not_a(&self, (en, zh): (&str, &str), found: &Value, expr: &Expr) -> Mistake {
        let (is, is_zh) = found.kind();
        Mistake {
            span: expr.span.clone(),
            what: told!("this must be {en}, and is {is}", "此处须为{zh}，而它是{is_zh}"),
        }
    }
}
