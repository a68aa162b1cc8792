//! Parses the types and the values of a request's parameters.

use super::{Read, Reader, Scope};
use crate::design::NODE;
use crate::intern::lasting;
use crate::mistake::Mistake;
use crate::parameter::{ALL_KINDS, Basis, Container, Kinds, NodeParameter, ParameterValues};
use netsplit_sim::told;

impl Reader<'_> {
    /// `: node`, `: [node]` or `: {node}`, the same with a kind, or `: any`. The colon comes next.
    pub(super) fn parameter_type(&mut self, request: &str, name: &str) -> Read<()> {
        let from = self.span().start;
        if self.scope != Scope::Request {
            return Err(self.wrong(told!(
                "only the parameters of a request have types: write just `{name}`",
                "只有请求的参数才有类型：请只写 `{name}`"
            )));
        }
        if super::items::STORE.iter().any(|(known, _)| *known == request) {
            return Err(self.wrong(told!(
                "the keys and values of a store have no types: write just `{name}`",
                "存储的键和值没有类型：请只写 `{name}`"
            )));
        }
        self.take(":")?;
        let (request, name) = (lasting(request), lasting(name));
        let mut declared = None;
        if !self.took("any") {
            let (container, kinds) = self.node_type()?;
            declared = Some(NodeParameter { request, name, kinds, container, basis: Basis::Declared });
        }
        if !self.design.typed_parameters.contains(&(request, name)) {
            self.design.typed_parameters.push((request, name));
            self.design.node_parameters.extend(declared);
        } else if self.design.node_parameter(request, name) != declared.as_ref() {
            let what = told!(
                "all handlers of `{request}` must give `{name}` the same type",
                "`{request}` 的所有处理程序须为 `{name}` 声明相同的类型"
            );
            return Err(Mistake { span: self.since(from), what });
        }
        Ok(())
    }

    /// `in 1..20` or `in ["a", "b"]`, for the parameter at a position. The word `in` comes next.
    pub(super) fn parameter_values(&mut self, request: &str, name: &str, position: usize) -> Read<()> {
        let from = self.span().start;
        if self.scope != Scope::Request {
            return Err(self.wrong(told!(
                "only the parameters of a request take their values from a range or a list: write just `{name}`",
                "只有请求的参数才能从范围或列表中取值：请只写 `{name}`"
            )));
        }
        self.take("in")?;
        // Clients know a store's parameters by their usual names, whatever the handler calls them.
        let usual = super::items::STORE.iter().find(|(known, _)| *known == request);
        let name = usual.and_then(|(_, fields)| fields.get(position).copied()).unwrap_or(name);
        let declared = ParameterValues { request: lasting(request), name: lasting(name), values: self.domain()? };
        match self.design.parameter_values.iter().find(|it| it.request == request && it.name == name) {
            None => self.design.parameter_values.push(declared),
            Some(earlier) if *earlier == declared => {}
            Some(_) => {
                let what = told!(
                    "all handlers of `{request}` must give `{name}` the same values",
                    "`{request}` 的所有处理程序须为 `{name}` 声明相同的取值"
                );
                return Err(Mistake { span: self.since(from), what });
            }
        }
        Ok(())
    }

    fn node_type(&mut self) -> Read<(Container, Kinds)> {
        for (open, close, container) in [("[", "]", Container::List), ("{", "}", Container::Set)] {
            if self.took(open) {
                let kinds = self.named_kinds()?;
                self.take(close)?;
                return Ok((container, kinds));
            }
        }
        Ok((Container::One, self.named_kinds()?))
    }

    fn named_kinds(&mut self) -> Read<Kinds> {
        if self.took(NODE) {
            return Ok(ALL_KINDS);
        }
        let Some(kind) = self.outline.kinds.iter().position(|kind| kind.name == self.next()) else {
            return Err(self.expected(
                "`node`, a kind of node, `[node]` for a list, `{node}` for a set, or `any`",
                "`node`、节点种类、表示列表的 `[node]`、表示集合的 `{node}` 或 `any`",
            ));
        };
        self.at += 1;
        // Too many kinds are reported where they are declared.
        Ok(Kinds::checked_shl(1, kind as u32).unwrap_or(ALL_KINDS))
    }
}
