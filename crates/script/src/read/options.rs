//! Parses what a scenario chooses and what a script promises: settings, bugs, promises, and the ring.

use super::expressions::{number, unescaped};
use super::{Read, Reader};
use crate::design::{Bug, PATIENCE, Setting};
use crate::intern::{lasting, translated};
use crate::mistake::Mistake;
use crate::program::{Intrinsic, Term, numbered};
use crate::token::Kind;
use crate::value::Value;
use netsplit_sim::{Span, told};
use netsplit_text::Words;
use std::ops::Range;

/// A run has one bit for each bug.
const MOST_BUGS: usize = 32;
/// The longest deadline, in milliseconds.
const LONGEST_DEADLINE: i64 = 600_000;
/// What a bug can break besides the script's own invariants and its promise.
const BUILT_IN: [&str; 3] = ["no_mistakes", "messages_bounded", "every_request_answered"];

/// A name as scenario files and the command write it.
fn hyphenated(name: &str) -> &'static str {
    lasting(&name.replace('_', "-"))
}

impl Reader<'_> {
    /// A number, a time, a text, `true` or `false`.
    pub(super) fn literal(&mut self) -> Read<Value> {
        let sign = if self.took("-") { -1 } else { 1 };
        let value = match (self.token().map(|token| token.kind), self.next(), sign) {
            (Some(Kind::Number), word, _) => number(word).map(|number| Value::Number(sign * number)),
            (Some(Kind::Text), word, 1) => Some(Value::text(&unescaped(word))),
            (_, word @ ("true" | "false"), 1) => Some(Value::Bool(word == "true")),
            _ => None,
        };
        let expected = || self.expected("a number, a time, a text, true or false", "数字、时间、文本、true 或 false");
        let value = value.ok_or_else(expected)?;
        self.at += 1;
        Ok(value)
    }

    fn meaning(&self, from: u32, name: &str) -> Words {
        translated(&self.comment_above(from).unwrap_or_else(|| name.replace('_', " ")))
    }

    /// `setting retry = 100ms`, or `setting mode = "sync" or "async"`.
    pub(super) fn setting(&mut self, from: u32) -> Read<()> {
        self.at += 1;
        if self.constants_called(self.next()) > 1 || ["script", "exam", "tolerates"].contains(&self.next()) {
            let name = self.next();
            return Err(self.wrong(told!("`{name}` is taken: choose another name", "`{name}` 已被占用：请换一个名称")));
        }
        let name = self.name(("the setting's name", "设置名"))?;
        self.take("=")?;
        let (start, default) = (self.span().start, self.literal()?);
        let span = self.since(start);
        let is_time = matches!(default, Value::Number(_)) && self.text[..span.end as usize].ends_with('s');
        let mut choices = Vec::new();
        while matches!(default, Value::Text(_)) && self.took("or") {
            choices.extend(choices.is_empty().then(|| default.clone()));
            choices.push(self.literal()?);
        }
        let meaning = self.meaning(from, name);
        self.design.settings.push(Setting { name: hyphenated(name), meaning, default, is_time, choices, span });
        Ok(())
    }

    /// `bug no_tie_break breaks one_at_a_time`.
    pub(super) fn bug(&mut self, from: u32) -> Read<()> {
        self.at += 1;
        let name = self.next();
        if self.outline.bugs.iter().filter(|known| **known == name).count() > 1 {
            return Err(self.wrong(told!("`{name}` is there twice", "`{name}` 重复")));
        }
        if self.design.bugs.len() >= MOST_BUGS {
            return Err(self.wrong(told!("a script can have {MOST_BUGS} bugs", "脚本最多 {MOST_BUGS} 个缺陷")));
        }
        self.name(("the bug's name", "缺陷名"))?;
        self.take("breaks")?;
        let span = self.span();
        let breaks = lasting(self.name(("the name of an invariant", "不变式名"))?);
        self.broken.push(span);
        self.design.bugs.push(Bug { name: hyphenated(name), what: self.meaning(from, name), breaks, rows: Vec::new() });
        Ok(())
    }

    /// Checks what the bugs break, once all invariants are known.
    pub(super) fn settle_bugs(&mut self) {
        let promises: Vec<String> = self.design.promises.iter().map(|name| name.replace('-', "_")).collect();
        let own: Vec<&str> = self.design.invariants.iter().map(|invariant| invariant.name).collect();
        let known: Vec<&str> = own.iter().copied().chain(BUILT_IN).chain(promises.iter().map(String::as_str)).collect();
        for (number, span) in self.broken.iter().enumerate() {
            let breaks = self.design.bugs[number].breaks;
            if !known.contains(&breaks) {
                let mistake = self.unknown(("invariant", "不变式"), breaks, span.clone(), &known);
                self.mistakes.push(mistake);
            }
            let bug = &mut self.design.bugs[number];
            bug.breaks = if own.contains(&breaks) { breaks } else { hyphenated(breaks) };
            bug.rows = self.bug_rows.iter().filter(|(bug, _)| *bug == number).map(|(_, row)| *row).collect();
            bug.rows.dedup();
        }
    }

    /// `bug NAME` as a condition; the first word is read.
    pub(super) fn is_on(&mut self) -> Read<Term> {
        let span = self.span();
        let name = self.name(("the bug's name", "缺陷名"))?;
        let Some(number) = self.outline.bugs.iter().position(|known| *known == name) else {
            return Err(self.unknown(("bug", "缺陷"), name, span, &self.outline.bugs));
        };
        self.bug_rows.push((number, self.row(span.start) as u32));
        Ok(Intrinsic::Bug.call([numbered(number, span)]))
    }

    /// A setting, the list of a kind's nodes, or the first of them.
    pub(super) fn constant(&mut self, name: &str, span: Range<u32>) -> Option<Term> {
        if let Some((_, at)) = self.outline.settings.iter().find(|(known, _)| *known == name) {
            let here = std::mem::replace(&mut self.at, at + 3);
            // A mistake in it is reported where it is declared.
            let value = self.literal().unwrap_or_default();
            self.at = here;
            return Some(Term::Value(value));
        }
        let number = self.outline.kinds.iter().position(|kind| kind.name == name || kind.plural == name)?;
        let which = if self.outline.kinds[number].name == name { Intrinsic::First } else { Intrinsic::Members };
        Some(which.call([numbered(number, span)]))
    }

    /// A number from 1 to `most`, written out or as a setting.
    fn fixed_number(&mut self, most: i64) -> Read<i64> {
        let expr = self.expression()?;
        match expr.term {
            Term::Value(Value::Number(number)) if (1..=most).contains(&number) => Ok(number),
            _ => Err(Mistake {
                span: expr.span,
                what: told!("write a number or a setting from 1 to {most}", "请写 1 到 {most} 之间的数字或设置"),
            }),
        }
    }
    /// `within 3s`, if it comes next.
    pub(super) fn deadline(&mut self) -> Read<Option<Span>> {
        let millis = if self.took("within") { Some(self.fixed_number(LONGEST_DEADLINE)?) } else { None };
        Ok(millis.map(|millis| Span::millis(millis as u64)))
    }

    /// A consistency model, or what clients may expect of answers. Those who judge by the models know which there are.
    pub(super) fn promise(&mut self) -> Read<()> {
        let from = self.span().start;
        self.at += 1;
        if matches!(self.next(), "no" | "answers") {
            return self.promise_of_answers(from);
        }
        let model = self.name(("a consistency model, such as `linearizable`", "一致性模型，例如 `linearizable`"))?;
        let model = hyphenated(model);
        if !self.design.promises.contains(&model) {
            self.design.promises.push(model);
        }
        Ok(())
    }

    /// `answers`, `answers within 5s` or `no answers`.
    fn promise_of_answers(&mut self, from: u32) -> Read<()> {
        self.design.states_answers = !self.took("no");
        self.take("answers")?;
        self.design.answers_within =
            if self.design.states_answers { Some(self.deadline()?.unwrap_or(PATIENCE)) } else { None };
        let line = self.row(from) + 1;
        let Some(earlier) = self.answers_row.replace(line - 1).map(|row| row + 1) else { return Ok(()) };
        let what = told!(
            "lines {earlier} and {line} both say what is promised about answers: keep one of them",
            "第 {earlier} 行和第 {line} 行都是关于响应的承诺：请只保留一个"
        );
        Err(Mistake { span: self.since(from), what })
    }

    /// `ring id of 64`.
    pub(super) fn ring(&mut self) -> Read<()> {
        let from = self.span().start;
        self.at += 1;
        let span = self.span();
        let name = self.name(("the variable with a node's position", "保存节点位置的变量"))?;
        let known = [&self.declared.disk[..], &self.declared.memory[..]].concat();
        if !known.contains(&name) {
            return Err(self.unknown(("variable", "变量"), name, span, &known));
        }
        self.take("of")?;
        let ring = (lasting(name), self.fixed_number(1 << 32)?);
        let line = self.row(from) + 1;
        let earlier = *self.ring_row.get_or_insert(line - 1) + 1;
        if *self.design.ring.get_or_insert(ring) == ring {
            return Ok(());
        }
        let what = told!(
            "lines {earlier} and {line} declare different rings: keep one of them",
            "第 {earlier} 行和第 {line} 行声明了不同的环：请只保留一个"
        );
        Err(Mistake { span: self.since(from), what })
    }
}
