//! Resolves the names of variables and functions.

use super::{DURABLE, Read, Reader, Scope};
use crate::mistake::{Mistake, only_invariants_see_messages};
use crate::program::{Built, Expr, Intrinsic, Term, Variable, numbered};
use crate::value::Value;
use netsplit_sim::told;

impl<'a> Reader<'a> {
    pub(super) fn declared_variable(&self, name: &str) -> Option<Variable> {
        let place = |all: &[&str], owners| Some(self.visible(all, owners).find(|(_, known)| **known == name)?.0 as u16);
        let on_disk = place(&self.declared.disk, &self.outline.disk).map(Variable::Disk);
        let found = on_disk.or_else(|| place(&self.declared.memory, &self.outline.memory).map(Variable::Memory));
        found.or_else(|| {
            self.declared.ghosts.iter().position(|known| *known == name).map(|at| Variable::Ghost(at as u16))
        })
    }
    /// The number of the function that has this name here.
    fn function_of(&self, name: &str) -> Option<usize> {
        let mut visible = self.visible(&self.declared.functions, &self.outline.functions);
        visible.find(|(_, known)| known.name == name).map(|(number, _)| number)
    }
    pub(super) fn is_variable(&self, name: &str) -> bool {
        self.locals.contains(&name) || self.declared_variable(name).is_some()
    }
    /// Whether the script uses a word as a name of its own here.
    pub(super) fn is_declared(&self, name: &str) -> bool {
        self.is_variable(name) || self.function_of(name).is_some()
    }

    /// What a name stands for as a value; it is read.
    pub(super) fn named_value(&mut self, name: &str) -> Read<Term> {
        if !self.is_variable(name) {
            let span = self.since(self.tokens[self.at - 1].from);
            if let Some(constant) = self.constant(name, span) {
                return Ok(constant);
            }
            if name == "bug" {
                return self.is_on();
            }
            if name == "steady" && matches!(self.scope, Scope::Invariant | Scope::Function) {
                self.needs.time = true;
                return Ok(Intrinsic::Steady.call([]));
            }
        }
        self.at -= 1;
        self.variable_of(name).map(Term::Variable)
    }

    /// The variable of that name, which comes next.
    pub(super) fn variable_of(&mut self, name: &str) -> Read<Variable> {
        let span = self.span();
        if let Some(place) = self.locals.iter().rposition(|local| *local == name) {
            self.at += 1;
            return Ok(Variable::Local(place as u16));
        }
        let found = self.declared_variable(name);
        let observing = self.scope == Scope::Invariant;
        match found {
            Some(Variable::Ghost(_)) if self.drawing.is_some() => Err(Mistake {
                span,
                what: told!(
                    "a picture does not know `{name}`: it belongs to invariants",
                    "图不知道 `{name}`：它属于不变式"
                ),
            }),
            Some(Variable::Ghost(_)) if !observing => Err(Mistake {
                span,
                what: told!(
                    "nodes do not know `{name}`: it belongs to invariants",
                    "节点不知道 `{name}`：它属于不变式"
                ),
            }),
            Some(Variable::Disk(_) | Variable::Memory(_)) if observing => Err(Mistake {
                span,
                what: told!(
                    "each node has its own `{name}`: write `node.{name}` for the one you mean, as in `for node in nodes`",
                    "每个节点都有自己的 `{name}`：请写 `node.{name}`，例如在 `for node in nodes` 中"
                ),
            }),
            Some(variable) => {
                self.at += 1;
                self.needs.past |= matches!(variable, Variable::Ghost(_));
                Ok(variable)
            }
            None => {
                if let Some(mistake) = self.of_another_kind(name, span.clone()) {
                    return Err(mistake);
                }
                let of_scope = if observing {
                    vec![&self.declared.ghosts]
                } else {
                    vec![&self.declared.disk, &self.declared.memory]
                };
                let mut known: Vec<&str> = self.locals.clone();
                known.extend(of_scope.into_iter().flatten());
                known.extend(self.outline.settings.iter().map(|(name, _)| *name));
                known.extend(self.outline.kinds.iter().flat_map(|kind| [kind.name, kind.plural.as_str()]));
                if name == "abandon" {
                    return Err(Mistake { span, what: told!("write `abandon(request)`", "请写 `abandon(request)`") });
                }
                if self.outline.bugs.contains(&name) {
                    return Err(Mistake { span, what: told!("write `bug {name}`", "请写 `bug {name}`") });
                }
                Err(self.unknown(("variable", "变量"), name, span, &known))
            }
        }
    }

    /// A call; its name is read.
    pub(super) fn call(&mut self, name: &'a str) -> Read<Term> {
        let span = self.since(self.tokens[self.at - 1].from);
        if let Some(number) = self.function_of(name) {
            self.needs.functions = true;
            self.note_call(number);
            let takes = self.declared.functions[number].takes.len();
            let given = self.given(name, span, takes..=takes)?;
            return Ok(Term::Call(number as u16, given));
        }
        if name == "sort" {
            return self.sort();
        }
        if let Some(mistake) = self
            .of_another_kind(name, span.clone())
            .filter(|_| self.declared.functions.iter().any(|known| known.name == name))
        {
            return Err(mistake);
        }
        let quantifiers = [("all", Intrinsic::All), ("any", Intrinsic::Any), ("count", Intrinsic::Count)];
        if let Some((_, which)) = quantifiers.into_iter().find(|(known, _)| *known == name) {
            return self.quantifier(name, which, span);
        }
        if name == "hash" {
            return Ok(Intrinsic::Hash.call(self.given(name, span, 1..=1)?));
        }
        if name == "abandon" {
            if self.scope == Scope::Invariant {
                let what =
                    told!("an invariant only looks: it cannot abandon anything", "不变式只能观察：不能使用 `abandon`");
                return Err(Mistake { span, what });
            }
            return Ok(Intrinsic::Abandon.call(self.given(name, span, 1..=1)?));
        }
        if name == "default" {
            return Ok(Intrinsic::Default.call(self.given(name, span, 2..=2)?));
        }
        if let Some((_, built, takes)) = Built::ALL.iter().find(|(known, ..)| *known == name) {
            self.needs.time |= *built == Built::Clock;
            return Ok(Term::Built(*built, self.given(name, span, takes.clone())?));
        }
        if name == "sent" {
            return self.sent(span);
        }
        if name == "durable" {
            return self.durable(span);
        }
        if self.declared.messages.iter().any(|known| known.name == name) {
            let what =
                told!("`{name}` is a message: `send {name}(...) to ...`", "`{name}` 是消息：`send {name}(...) to ...`");
            return Err(Mistake { span, what });
        }
        let functions = self.declared.functions.iter().map(|known| known.name);
        let known: Vec<_> = functions.chain(Built::ALL.iter().map(|(name, ..)| *name)).collect();
        Err(self.unknown(("function", "函数"), name, span, &known))
    }
    /// `all(x in list: condition)` or `all(i in 0..5: condition)`, and the same with `any` and `count`; the word is read.
    fn quantifier(&mut self, word: &str, which: Intrinsic, span: std::ops::Range<u32>) -> Read<Term> {
        if self.after(2) != "in" {
            return Err(Mistake {
                span,
                what: told!("write `{word}(x in list: condition)`", "请写 `{word}(x in 列表: 条件)`"),
            });
        }
        self.take("(")?;
        let (name, named) = (self.name(("a name", "名称"))?, self.named);
        self.take("in")?;
        let of = self.expression()?;
        let end = if self.took("..") { Some(self.expression()?) } else { None };
        self.take(":")?;
        self.named = named;
        let place = self.place(name)?;
        let condition = self.expression();
        self.locals.pop();
        let given = [numbered(place.into(), span), condition?, of];
        self.take(")")?;
        Ok(which.call(given.into_iter().chain(end)))
    }
    /// `sent(MESSAGE)`; the word is read.
    fn sent(&mut self, span: std::ops::Range<u32>) -> Read<Term> {
        if !matches!(self.scope, Scope::Invariant | Scope::Function) || self.drawing.is_some() {
            return Err(only_invariants_see_messages().at(&span));
        }
        self.take("(")?;
        let span = self.span();
        let name = self.name(("the name of a message", "消息名"))?;
        let known = Vec::from_iter(self.declared.messages.iter().map(|known| known.name));
        let Some(number) = known.iter().position(|known| *known == name) else {
            return Err(self.unknown(("message", "消息"), name, span, &known));
        };
        self.take(")")?;
        Ok(Intrinsic::Sent.call([numbered(number, span)]))
    }
    /// `durable(node.name)`; the word is read.
    fn durable(&mut self, span: std::ops::Range<u32>) -> Read<Term> {
        let given = self.given("durable", span.clone(), 1..=1)?.into_vec().pop();
        if let (Some(Expr { term: Term::At(mut pair), .. }), Scope::Invariant | Scope::Function) = (given, self.scope)
            && let Term::Value(Value::Text(name)) = &pair.1.term
        {
            pair.1.term = Term::Value(Value::text(&format!("{DURABLE}{name}")));
            return Ok(Term::At(pair));
        }
        let what = told!(
            "only an invariant can ask what is durable: write `durable(node.NAME)` there, with a `disk` variable",
            "只有不变式可以询问持久化的值：请在其中写 `durable(node.名称)`，名称须为 `disk` 变量"
        );
        Err(Mistake { span, what })
    }

    /// `sort(list)`, `sort(list, "field")` or `sort(list, function)`; the word is read.
    fn sort(&mut self) -> Read<Term> {
        self.take("(")?;
        let list = self.expression()?;
        let has_key = self.took(",") && self.next() != ")";
        let is_name = has_key && self.after(1) == ")" && !self.is_variable(self.next());
        let term = match self.function_of(self.next()).filter(|_| is_name) {
            Some(number) if self.declared.functions[number].takes.len() != 1 => {
                return Err(self.wrong(told!("a function to sort by takes one value", "用于排序的函数须接收一个值")));
            }
            Some(number) => {
                self.needs.functions = true;
                self.note_call(number);
                let function = numbered(number, self.span());
                self.at += 1;
                Intrinsic::SortByFunction.call([list, function])
            }
            None if has_key => Intrinsic::SortByField.call([list, self.expression()?]),
            None => Term::Built(Built::Sort, [list].into()),
        };
        self.take(")")?;
        Ok(term)
    }
}
