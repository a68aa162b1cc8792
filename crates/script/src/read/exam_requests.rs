//! Parses the requests that an exam declares.

use super::{Read, Reader};
use crate::exam::{Domain, ExamRequest};
use crate::intern::{lasting, lasting_list};
use crate::mistake::Mistake;
use crate::value::Value;
use netsplit_sim::told;

impl Reader<'_> {
    /// `request pay(amount in 1..20, account in ["a", "b"], note)`.
    pub(super) fn exam_request(&mut self) -> Read<()> {
        self.at += 1;
        let name = self.next();
        if self.design.exam_requests.iter().any(|known| known.name == name) {
            return Err(self.wrong(told!("`{name}` is there twice", "`{name}` 重复")));
        }
        self.name(("the request's name", "请求名"))?;
        let (mut fields, mut values) = (Vec::new(), Vec::new());
        self.take("(")?;
        while !self.took(")") {
            if !fields.is_empty() {
                self.take(",")?;
            }
            let field = self.next();
            if fields.contains(&field) {
                return Err(self.wrong(told!("`{field}` is there twice", "`{field}` 重复")));
            }
            fields.push(lasting(self.name(("a name or `)`", "名称或 `)`"))?));
            values.push(if self.took("in") { self.domain()? } else { Domain::OneOf(vec![Value::text("{n}")]) });
        }
        if self.next() == "{" {
            return Err(self.wrong(told!(
                "a handler begins with `on`: write `on request {name}`",
                "处理程序以 `on` 开头：请写 `on request {name}`"
            )));
        }
        self.design.exam_requests.push(ExamRequest { name: lasting(name), fields: lasting_list(&fields), values });
        Ok(())
    }

    /// `1..20` or `["a", "b"]`.
    pub(super) fn domain(&mut self) -> Read<Domain> {
        let (from, first) = (self.span().start, self.literal_or_list()?);
        let last = if self.took("..") { Some(self.literal()?) } else { None };
        match (first.items(), first, last) {
            (_, Value::Number(least), Some(Value::Number(most))) if least <= most => Ok(Domain::Between(least, most)),
            (Ok(items), _, None) if !items.is_empty() => Ok(Domain::OneOf(items)),
            _ => Err(Mistake {
                span: self.since(from),
                what: told!(
                    "write a range such as `1..20`, or a list such as `[\"a\", \"b\"]`",
                    "请写范围（如 `1..20`）或列表（如 `[\"a\", \"b\"]`）"
                ),
            }),
        }
    }

    fn literal_or_list(&mut self) -> Read<Value> {
        if !self.took("[") {
            return self.literal();
        }
        let mut items = Vec::new();
        while !self.took("]") {
            if !items.is_empty() {
                self.take(",")?;
            }
            items.push(self.deeper(Self::literal_or_list)?);
        }
        Ok(Value::list(items))
    }
}
