//! Finds what the checks of an appendix read, and changed rules no longer have.

use crate::checks::check_expressions;
use crate::design::Design;
use crate::inference::field_reads;
use crate::program::{Expr, Term};
use crate::read::design;
use crate::token::tokens;
use crate::value::Value;
use netsplit_sim::{Bilingual, told};
use std::ops::Range;

/// Why the `appendix` of a script cannot judge its rules, as a clause. It is that of the `old` script, from `start` on.
pub(super) fn by_checks(old: &Design, start: usize, script: &str, appendix: Range<usize>) -> Option<Bilingual> {
    let new = match design(script) {
        Ok(new) => new,
        Err(mistakes) => {
            let what = &mistakes.first()?.what;
            return Some(told!(
                [what],
                "the checks no longer fit your rules: {what}",
                "检查与你的规则不再匹配：{what}"
            ));
        }
    };
    if let Some(name) = function_of_rules(&new, &appendix) {
        return Some(told!(
            "the checks would call your function `{name}`, in place of their own",
            "检查会调用你的函数 `{name}`，而不是它们自己的"
        ));
    }
    lost_text(old, start, script, &appendix).or_else(|| lost_field(&new, &appendix)).map(|name| missing(&name))
}

pub(super) fn missing(name: &str) -> Bilingual {
    told!("the checks read `{name}`, which your rules no longer have", "检查要读取 `{name}`，而你的规则中已经没有它")
}

fn source<'a>(design: &'a Design, expr: &Expr) -> &'a str {
    &design.text[expr.span.start as usize..expr.span.end as usize]
}

/// A function of the rules hides one of the language that has the same name.
fn function_of_rules<'a>(new: &'a Design, appendix: &Range<usize>) -> Option<&'a str> {
    let is_in_rules = |expr: &Expr| match &expr.term {
        Term::Call(number, _) => new.functions.get(usize::from(*number)).is_some_and(|function| {
            function.body.first().is_none_or(|step| !appendix.contains(&(step.span.start as usize)))
        }),
        _ => false,
    };
    let call = check_expressions(new).into_iter().find(|expr| is_in_rules(expr))?;
    source(new, call).split('(').next()
}

/// A text such as `"leader"`, which may also be the name of a request.
fn lost_text(old: &Design, start: usize, script: &str, appendix: &Range<usize>) -> Option<String> {
    let words = |rules: &str| Vec::from_iter(tokens(rules).iter().map(|token| token.of(rules).to_owned()));
    let (was, now) =
        (words(&old.text[..start]), [&script[..appendix.start], &script[appendix.end..]].map(words).concat());
    let has = |words: &[String], quoted: &str| {
        let is_request = |pair: &[String]| pair[0] == "request" && pair[1] == quoted.trim_matches('"');
        words.iter().any(|word| word == quoted) || words.windows(2).any(is_request)
    };
    let texts = check_expressions(old).into_iter().filter(|expr| matches!(expr.term, Term::Value(Value::Text(_))));
    let mut quoted = texts.map(|expr| source(old, expr)).filter(|text| text.starts_with('"'));
    quoted.find(|text| has(&was, text) && !has(&now, text)).map(str::to_owned)
}

/// A field that a message, a request or a record no longer has. If no such record is made at all, the checks see just that.
fn lost_field(new: &Design, appendix: &Range<usize>) -> Option<String> {
    let mut reads = field_reads(new)?.into_iter().filter(|read| appendix.contains(&(read.span.start as usize)));
    reads.find(|read| read.is_check && !read.may_exist && !read.others.is_empty()).map(|read| read.name.to_string())
}
