//! Carries out [intrinsics](Intrinsic).

use super::{Machine, Run};
use crate::mistake::{Mistake, Wrong};
use crate::program::{Expr, Intrinsic};
use crate::value::Value;
use netsplit_sim::digest::digest;
use netsplit_sim::told;
use netsplit_text::SharedSort;

/// `hash` gives a number below this one.
const HASHES: u64 = 65_536;

impl Machine<'_> {
    pub(super) fn intrinsic(&mut self, which: Intrinsic, given: &[Expr], expr: &Expr) -> Run<Value> {
        let wrong = |wrong: Wrong| Box::new(wrong.at(&expr.span));
        match (which, given) {
            (Intrinsic::Bug, [bug]) => {
                let bug = self.number(bug)? as u16;
                return Ok(Value::Bool(self.host.has_bug(bug)));
            }
            (Intrinsic::Members, [kind]) => {
                let kind = self.number(kind)? as u16;
                let members = self.host.members(kind);
                self.cost.copied += u64::from(members.weight());
                return Ok(members);
            }
            (Intrinsic::First, [kind]) => {
                let kind = self.number(kind)? as u16;
                return Ok(self.host.first(kind).map_or(Value::None, Value::Node));
            }
            (Intrinsic::Steady, _) => return Ok(self.host.steady()),
            (Intrinsic::Sent, [message]) => {
                let number = self.number(message)? as usize;
                let sent = self.host.sent(self.design.messages[number].name).map_err(wrong)?;
                self.cost.copied += u64::from(sent.weight());
                return Ok(sent);
            }
            (Intrinsic::Hash, [value]) => {
                let hash = digest(&self.words(std::slice::from_ref(value))?);
                return Ok(Value::Number(((hash >> 32) % HASHES) as i64));
            }
            (Intrinsic::SortByField | Intrinsic::SortByFunction, [list, by]) => return self.sorted(which, list, by),
            (Intrinsic::All | Intrinsic::Any | Intrinsic::Count, [place, condition, of, end @ ..]) => {
                let place = self.base + self.number(place)? as usize;
                let Some(end) = end.first() else {
                    let items = self.value(of)?.items().map_err(|wrong| wrong.at(&of.span))?;
                    self.pay(items.len() as u32, of)?;
                    self.host.iterates(&of.span, !items.is_empty());
                    return self.quantify(which, place, condition, items.into_iter());
                };
                let range = self.number(of)?..self.number(end)?;
                self.host.iterates(&end.span, !range.is_empty());
                return self.quantify(which, place, condition, range.map(Value::Number));
            }
            (Intrinsic::Default, [value, otherwise]) => {
                return match self.value(value)? {
                    Value::None => self.value(otherwise),
                    value => Ok(value),
                };
            }
            (Intrinsic::Draw, [mark, given @ ..]) => {
                let (mark, values) = (self.number(mark)? as usize, self.several(given)?);
                self.pay(values.iter().map(Value::weight).sum(), expr)?;
                self.host.draw(mark, &values).map_err(wrong)?;
            }
            (Intrinsic::Abandon, [request]) => {
                let (id, _) = self.request(request)?;
                self.host.abandon(id).map_err(wrong)?;
            }
            (Intrinsic::Print, _) => {
                let text = self.words(given)?;
                self.host.print(text);
            }
            (Intrinsic::Assert, [condition, why @ ..]) if !self.holds(condition)? => {
                let text = self.design.text.get(expr.span.start as usize..expr.span.end as usize).unwrap_or("");
                let what = match self.words(why)? {
                    why if why.is_empty() => told!("`{text}` fails", "`{text}` 不成立"),
                    why => told!("an assertion fails: {why}", "断言不成立：{why}"),
                };
                return Err(Box::new(Mistake { span: expr.span.clone(), what }));
            }
            (Intrinsic::StartTimer | Intrinsic::StopTimer, [timer, arguments, times @ ..]) => {
                let (timer, arguments) = (self.number(timer)? as u16, self.value(arguments)?);
                let after = times.first().map(|least| self.timeout(least, times.get(1), &expr.span)).transpose()?;
                self.pay(16 + arguments.weight(), expr)?;
                self.host.timer(timer, arguments, after).map_err(wrong)?;
            }
            _ => {}
        }
        Ok(Value::None)
    }

    /// `all` and `any` stop at the first item that decides.
    fn quantify(
        &mut self,
        which: Intrinsic,
        place: usize,
        condition: &Expr,
        items: impl Iterator<Item = Value>,
    ) -> Run<Value> {
        // A variable's first value is computed outside any handler, and has no places yet.
        self.places.resize(self.places.len().max(place + 1), Value::None);
        let mut count = 0;
        for item in items {
            self.places[place] = item;
            match (which, self.is_true(condition)?) {
                (Intrinsic::All, false) => return Ok(Value::Bool(false)),
                (Intrinsic::Any, true) => return Ok(Value::Bool(true)),
                (_, holds) => count += i64::from(holds),
            }
        }
        Ok(if which == Intrinsic::Count { Value::Number(count) } else { Value::Bool(which == Intrinsic::All) })
    }

    /// Some values as text, with spaces between them.
    fn words(&mut self, given: &[Expr]) -> Run<String> {
        let mut words = Vec::new();
        for expr in given {
            let value = self.value(expr)?;
            self.pay(value.weight(), expr)?;
            words.push(value.named(self.names).to_string());
        }
        Ok(words.join(" "))
    }

    /// Items with equal keys keep their order.
    fn sorted(&mut self, which: Intrinsic, list: &Expr, by: &Expr) -> Run<Value> {
        let items = self.value(list)?.items().map_err(|wrong| wrong.at(&list.span))?;
        let (design, key) = (self.design, self.value(by)?);
        let mut keyed = Vec::with_capacity(items.len());
        for item in items {
            let key = match (which, &key, &item) {
                (Intrinsic::SortByFunction, Value::Number(number), _) => {
                    self.run(&design.functions[*number as usize], [item.clone()])?
                }
                (_, Value::Text(name), Value::Node(node)) => {
                    self.host.look(*node, name).map_err(|wrong| wrong.at(&by.span))?
                }
                _ => item.at(&key).map_err(|wrong| wrong.at(&by.span))?,
            };
            self.pay(key.weight().saturating_mul(16), by)?;
            keyed.push((key, item));
        }
        keyed.shared_sort_by(|a, b| a.0.cmp(&b.0));
        Ok(Value::list(keyed.into_iter().map(|(_, item)| item).collect()))
    }
}
