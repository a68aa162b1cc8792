//! Parses the statements of handlers, functions and invariants.

use super::expressions::is_value;
use super::habits::no_methods;
use super::{Read, Reader, Scope};
use crate::mistake::Mistake;
use crate::program::{Block, Deed, Expr, Intrinsic, Known, Place, Step, Term, Variable, numbered};
use crate::token::Kind;
use crate::value::Value;
use netsplit_sim::told;
use std::ops::Range;

impl Reader<'_> {
    /// The steps between braces.
    pub(super) fn block(&mut self) -> Read<Block> {
        let brace = self.span();
        if self.next() == "=" {
            return Err(self.wrong(told!("`=` sets a variable: write `==` to compare", "`=` 用于赋值：比较请写 `==`")));
        }
        self.take("{")?;
        let seen = self.locals.len();
        let steps = self.deeper(|reader| {
            let mut steps = Vec::new();
            while !reader.took("}") {
                if reader.took(";") {
                    continue;
                }
                if reader.token().is_none() || reader.begins_item() {
                    let what = told!("this `{{` is never closed", "此 `{{` 没有闭合");
                    return Err(Mistake { span: brace, what });
                }
                steps.push(reader.step()?);
            }
            Ok(steps.into())
        });
        self.locals.truncate(seen);
        steps
    }

    fn step(&mut self) -> Read<Step> {
        let (from, word) = (self.span().start, self.next());
        let line = self.line_of_step(from);
        let next = self.tokens.get(self.at + 1);
        if matches!(word, "draw" | "mark") && next.is_some_and(|next| next.kind == Kind::Name && !next.first) {
            let deed = self.draw()?;
            return Ok(Step { span: self.since(from), line, deed });
        }
        if self.token().is_some_and(|token| token.kind == Kind::Name) {
            let is_builtin = matches!(word, "print" | "assert") && self.after(1) != "=" && !self.is_declared(word);
            if is_builtin && word == "print" && self.drawing.is_none() {
                self.design.printing.push(line);
            }
            let deed = if is_builtin { self.print_or_assert()? } else { self.named_step()? };
            return Ok(Step { span: self.since(from), line, deed });
        }
        self.at += 1;
        let deed = match word {
            "let" => {
                let name = self.name(("a name", "名称"))?;
                self.take("=")?;
                let value = self.expression()?;
                Deed::Let(self.place(name)?, value)
            }
            "if" => self.branches()?,
            "while" => Deed::While(self.condition()?, self.repeated()?),
            "for" => self.each()?,
            "break" if self.loops > 0 => Deed::Break,
            "continue" if self.loops > 0 => Deed::Continue,
            "break" | "continue" => {
                self.at -= 1;
                return Err(self.wrong(told!("there is no loop around this `{word}`", "此 `{word}` 不在循环中")));
            }
            "return" => Deed::Return(self.returned()?),
            "send" | "start" | "stop" | "reply" | "refuse" if self.scope == Scope::Invariant => {
                self.at -= 1;
                return Err(self.wrong(told!(
                    "an invariant only looks: it cannot {word} anything",
                    "不变式只能观察：不能使用 `{word}`"
                )));
            }
            "send" => self.send()?,
            "start" => {
                let (timer, arguments) = self.timer()?;
                self.take("in")?;
                let least = self.expression()?;
                let most = if self.took("..") { Some(self.expression()?) } else { None };
                match arguments {
                    None => Deed::Start(timer, least, most),
                    Some(given) => {
                        self.intrinsic(from, Intrinsic::StartTimer, given.into_iter().chain([least]).chain(most))
                    }
                }
            }
            "stop" => match self.timer()? {
                (timer, None) => Deed::Stop(timer),
                (_, Some(given)) => self.intrinsic(from, Intrinsic::StopTimer, given),
            },
            "reply" => {
                let value = if self.next() == "to" { None } else { self.value_here()? };
                Deed::Reply(value, self.whom("reply")?)
            }
            "refuse" => Deed::Refuse(self.expression()?, self.whom("refuse")?),
            "fail" if self.scope == Scope::Invariant => {
                let why = self.expression()?;
                let mut nodes = Vec::new();
                if self.took("at") {
                    nodes.push(self.expression()?);
                    while self.took(",") {
                        nodes.push(self.expression()?);
                    }
                }
                Deed::Fail(why, nodes.into())
            }
            "fail" => {
                self.at -= 1;
                return Err(self.wrong(told!("only an invariant can fail", "只有不变式可以使用 `fail`")));
            }
            _ => {
                self.at -= 1;
                return Err(self.expected(
                    "a step, such as `x = 1`, `if`, `send` or `}`",
                    "步骤，例如 `x = 1`、`if`、`send` 或 `}`",
                ));
            }
        };
        Ok(Step { span: self.since(from), line, deed })
    }

    /// A picture is no part of a run, so its steps get no lines, and those of the nodes keep their numbers.
    fn line_of_step(&mut self, from: u32) -> u16 {
        if self.drawing.is_some() {
            return 0;
        }
        let line = if (self.next(), self.after(1)) == ("role", "=") { self.own_line(from) } else { self.line(from) };
        self.note_step(line);
        line
    }

    fn intrinsic(&self, from: u32, which: Intrinsic, given: impl IntoIterator<Item = Expr>) -> Deed {
        Deed::Call(Expr { span: self.since(from), term: which.call(given) })
    }

    /// `print A, B`, or `assert CONDITION, A, B`. Either can have its values in brackets.
    fn print_or_assert(&mut self) -> Read<Deed> {
        let (from, word) = (self.span().start, self.next());
        if self.scope == Scope::Invariant {
            return Err(self.wrong(told!(
                "an invariant cannot {word}: write `fail TEXT at NODE`",
                "不变式不能使用 `{word}`：请写 `fail 文本 at 节点`"
            )));
        }
        self.at += 1;
        let (at, conditions) = (self.at, self.design.conditions.len());
        let mut given = match self.expression() {
            Err(_) if self.tokens.get(at).is_some_and(|token| token.of(self.text) == "(") => {
                self.at = at + 1;
                self.design.conditions.truncate(conditions);
                self.several(")")?.into_vec()
            }
            first => vec![first?],
        };
        while self.took(",") {
            given.push(self.expression()?);
        }
        if word == "print" {
            return Ok(self.intrinsic(from, Intrinsic::Print, given));
        }
        // No search should be told that an assertion was never false.
        self.design.conditions.truncate(conditions);
        if given.is_empty() {
            return Err(self.expected("a condition", "条件"));
        }
        Ok(self.intrinsic(from, Intrinsic::Assert, given))
    }

    fn condition(&mut self) -> Read<Expr> {
        let condition = self.expression()?;
        self.note_condition(&condition);
        Ok(condition)
    }

    /// A value, if there is one on the same line.
    fn value_here(&mut self) -> Read<Option<Expr>> {
        let word = self.next();
        let begins_step = self.token().is_some_and(|token| token.kind == Kind::Keyword) && !is_value(word);
        let ends = self.token().is_none_or(|token| token.first) || matches!(word, "}" | ";") || begins_step;
        if ends { Ok(None) } else { self.expression().map(Some) }
    }

    /// The value after `return`. Nobody reads an invariant's.
    fn returned(&mut self) -> Read<Option<Expr>> {
        let value = self.value_here()?;
        if let (Some(value), Scope::Invariant) = (&value, self.scope) {
            refuse_unused_quantifier(&value.term, value.span.clone())?;
        }
        Ok(value)
    }

    /// A call, or a change of a variable.
    fn named_step(&mut self) -> Read<Deed> {
        let (from, name) = (self.span().start, self.next());
        if self.after(1) == "(" {
            self.at += 1;
            let term = self.call(name)?;
            refuse_unused_quantifier(&term, self.since(from))?;
            return Ok(Deed::Call(Expr { span: self.since(from), term }));
        }
        if !self.is_variable(name) && self.constants_called(name) > 0 {
            return Err(self.wrong(told!(
                "a script cannot change `{name}`: the scenario sets it",
                "脚本不能修改 `{name}`：它由场景设定"
            )));
        }
        let is_new = self.after(1) == "=" && !self.is_variable(name) && self.of_another_kind(name, 0..0).is_none();
        let place = self.place_of().map_err(|mistake| if is_new { self.undeclared(name, mistake) } else { mistake })?;
        let sign = self.next();
        match sign {
            "(" => return Err(self.wrong(no_methods())),
            "+" | "-" => {
                return Err(self.wrong(told!("write `{name} {sign}= 1`", "请写 `{name} {sign}= 1`")));
            }
            "=" | "+=" | "-=" => self.at += 1,
            _ => return Err(self.expected("`=`, `+=` or `-=`", "`=`、`+=` 或 `-=`")),
        }
        let value = self.expression()?;
        if sign == "=" {
            self.note_role(name, &place, &value);
        }
        Ok(match sign {
            "=" => Deed::Set(place, value),
            "+=" => Deed::Add(place, value),
            _ => Deed::Subtract(place, value),
        })
    }
    /// Adds to the mistake of an unknown name how to declare it.
    fn undeclared(&self, name: &str, Mistake { span, what }: Mistake) -> Mistake {
        let kind = if self.scope == Scope::Invariant { "ghost" } else { "memory" };
        let what = told!(
            [what],
            "{what} (for a new one, write `let {name} = ...` here, or `{kind} {name} = ...` at the top)",
            "{what}（新变量请在此写 `let {name} = ...`，或在顶层写 `{kind} {name} = ...`）"
        );
        Mistake { span, what }
    }
    /// A node that takes on another role is worth telling.
    fn note_role(&mut self, name: &str, place: &Place, value: &Expr) {
        if let (true, Term::Value(Value::Text(role))) = (name == "role" && place.path.is_empty(), &value.term)
            && !matches!(place.variable, Variable::Local(_))
        {
            let role = self.is_role(role);
            self.tell(told!("{{node}} is {role}", "{{node}} 的角色为 {role}"));
        }
    }

    fn branches(&mut self) -> Read<Deed> {
        let line = self.coverage.line;
        let mut branches = vec![(self.condition()?, self.block()?)];
        while self.took("else") {
            if !self.took("if") {
                return Ok(Deed::If(branches.into(), self.block()?));
            }
            self.coverage.line = line;
            branches.push((self.condition()?, self.block()?));
        }
        Ok(Deed::If(branches.into(), Block::default()))
    }

    fn repeated(&mut self) -> Read<Block> {
        self.loops += 1;
        let block = self.block();
        self.loops -= 1;
        block
    }
    fn each(&mut self) -> Read<Deed> {
        if self.next() == "(" {
            return Err(self.wrong(told!(
                "write `for x in list {{ }}` or `for i in 0..5 {{ }}`",
                "请写 `for x in list {{ }}` 或 `for i in 0..5 {{ }}`"
            )));
        }
        let seen = self.locals.len();
        let name = self.name(("a name", "名称"))?;
        let other = if self.took(",") { Some(self.name(("a name", "名称"))?) } else { None };
        self.take("in")?;
        let first = self.expression()?;
        let last = if self.took("..") { Some(self.expression()?) } else { None };
        let place = self.place(name)?;
        let other = other.map(|name| self.place(name)).transpose()?;
        let block = self.repeated();
        self.locals.truncate(seen);
        Ok(match last {
            Some(last) => Deed::Count(place, first, last, block?),
            None => Deed::Each(place, other, first, block?),
        })
    }

    fn send(&mut self) -> Read<Deed> {
        let span = self.span();
        let name = self.name(("the name of a message", "消息名"))?;
        let messages = &self.declared.messages;
        let Some(number) = messages.iter().position(|known| known.name == name) else {
            let known: Vec<_> = messages.iter().map(|known| known.name).collect();
            return Err(self.unhandled(("message", "消息"), name, span, &known, &format!("{name}(...)")));
        };
        let takes = messages[number].takes.len();
        let given = self.given(name, span, takes..=takes)?;
        self.take("to")?;
        Ok(Deed::Send(number as u16, given, self.expression()?))
    }

    /// A timer's number. If it takes arguments, also what an intrinsic needs: that number, and their list.
    fn timer(&mut self) -> Read<(u16, Option<[Expr; 2]>)> {
        self.take("timer")?;
        let span = self.span();
        let name = self.name(("the timer's name", "定时器名"))?;
        let found = self.visible(&self.declared.timers, &self.outline.timers).find(|(_, known)| **known == name);
        let Some((number, _)) = found else {
            let head = format!("timer {name}");
            let unhandled = || self.unhandled(("timer", "定时器"), name, span.clone(), &self.declared.timers, &head);
            return Err(self.of_another_kind(name, span.clone()).unwrap_or_else(unhandled));
        };
        let takes = self.outline.timer_takes[number];
        let term = Term::List(self.given(name, span.clone(), takes..=takes)?);
        Ok((number as u16, (takes > 0).then(|| [numbered(number, span.clone()), Expr { span, term }])))
    }

    /// Who is answered: whoever asked, if nobody else is named.
    fn whom(&mut self, word: &str) -> Read<Expr> {
        if self.took("to") {
            return self.expression();
        }
        let span = self.span().start..self.span().start;
        if self.scope == Scope::Request {
            return Ok(Expr { span, term: Term::Known(Known::Request) });
        }
        Err(self.wrong(told!(
            "say whom: `{word} ... to REQUEST`, with a request that was kept",
            "请说明对象：`{word} ... to 请求`，其中请求须事先保存"
        )))
    }
}

/// In TLA+ a condition is a whole invariant. Here it would always hold.
fn refuse_unused_quantifier(term: &Term, span: Range<u32>) -> Read<()> {
    match term {
        Term::Intrinsic(which, _) if which.is_quantifier() => {
            let what = told!(
                "nothing uses this result. In an invariant, write `if not CONDITION {{ fail TEXT }}`",
                "此结果未被使用。在不变式中请写 `if not 条件 {{ fail 文本 }}`"
            );
            Err(Mistake { span, what })
        }
        Term::Not(inner) => refuse_unused_quantifier(&inner.term, span),
        Term::And(both) | Term::Or(both) | Term::Both(_, both) => {
            refuse_unused_quantifier(&both.0.term, span.clone())?;
            refuse_unused_quantifier(&both.1.term, span)
        }
        _ => Ok(()),
    }
}
