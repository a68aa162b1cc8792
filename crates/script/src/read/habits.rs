//! Hints for syntax from other languages: what to write instead.

use crate::mistake::Mistake;
use crate::token::{Kind, Token, tokens};
use netsplit_sim::{Bilingual, told};
use netsplit_text::SharedSort;

/// Signs and words of other languages, each with what to write instead.
const HABITS: &[(&str, &str)] = &[
    ("&", "and"),
    ("|", "or"),
    ("!", "not"),
    ("#", "//"),
    ("'", "\""),
    ("“", "\""),
    ("”", "\""),
    ("‘", "\""),
    ("’", "\""),
    ("【", "["),
    ("】", "]"),
    ("。", "."),
    ("、", ","),
    ("《", "<"),
    ("》", ">"),
    ("≤", "<="),
    ("≥", ">="),
    ("≠", "!="),
    ("elif", "else if"),
    ("elseif", "else if"),
    ("elsif", "else if"),
    ("null", "none"),
    ("nil", "none"),
    ("None", "none"),
    ("undefined", "none"),
    ("True", "true"),
    ("False", "false"),
    ("self", "me"),
    ("this", "me"),
    ("var", "let"),
    ("def", "function"),
    ("fn", "function"),
    ("func", "function"),
];

/// What to write instead of something that means nothing here.
pub(super) fn instead(found: &str) -> Option<Bilingual> {
    let habit = |found: &str| HABITS.iter().find(|(habit, _)| *habit == found).map(|(_, right)| (*right).to_owned());
    if found == "?" {
        return Some(told!(
            "`?` means nothing here: write `default(x, 0)` for a value that may be `none`, or use `if`",
            "`?` 在此没有意义：值可能为 `none` 时请写 `default(x, 0)`，否则请用 `if`"
        ));
    }
    let right = match narrow(found) {
        Some(sign) => habit(&sign).unwrap_or(sign),
        None => habit(found)?,
    };
    Some(told!("`{found}` means nothing here: write `{right}`", "`{found}` 在此没有意义：请写 `{right}`"))
}

/// The ASCII form of a full-width sign, as Chinese and Japanese keyboards type them.
fn narrow(found: &str) -> Option<String> {
    let wide = found.parse::<char>().ok().filter(|c| ('！'..='～').contains(c) && !c.is_alphabetic())?;
    char::from_u32(wide as u32 - '！' as u32 + '!' as u32).map(String::from)
}

/// The signs that make the reader misunderstand what stands around them: those of other keyboards, and a `//` that was
/// meant to divide and hides a bracket. The first of each line.
pub(super) fn misleading(text: &str) -> Vec<Mistake> {
    let foreign = tokens(text).into_iter().filter(|token| token.kind == Kind::Wrong && !token.of(text).is_ascii());
    let foreign = foreign.filter_map(|it| Some(Mistake { span: it.from..it.to, what: instead(it.of(text))? }));
    let hides_bracket = |warning: &Mistake| {
        let comment = text[warning.span.start as usize..].lines().next().unwrap_or("");
        comment.matches(['(', '[', '{']).count() != comment.matches([')', ']', '}']).count()
    };
    let mut all: Vec<Mistake> = foreign.chain(false_comments(text).into_iter().filter(hides_bracket)).collect();
    all.shared_sort_by_key(|mistake| mistake.span.start);
    all.dedup_by(|next, first| !text[first.span.start as usize..next.span.start as usize].contains('\n'));
    all
}

/// What in a script can run and is hardly meant, in the order of the text: a `//` that was meant to divide, a comment that
/// seems to end before its line does, an invariant that cannot fail, a check of a field that nothing writes, and a loop,
/// `min` or `max` that means something else in other languages.
pub fn warnings(text: &str) -> Vec<Mistake> {
    let code: Vec<Token> = tokens(text).into_iter().filter(|token| token.kind != Kind::Comment).collect();
    let mut found = false_comments(text);
    found.extend((0..code.len()).filter_map(|at| invariant_without_fail(&code[at..], text)));
    found.extend((0..code.len()).filter_map(|at| range_with_two_names(&code[at..], text)));
    if let Ok(design) = super::design(text) {
        found.extend(crate::inference::warnings(&design));
        found.extend(crate::checks::durable_memory(&design, &design));
    }
    found.shared_sort_by_key(|mistake| mistake.span.start);
    found
}

/// Warns of the invariant that `code` begins with. One that is empty, or that updates ghosts for others, is meant so.
fn invariant_without_fail(code: &[Token], text: &str) -> Option<Mistake> {
    let [word, name, next, ..] = code else { return None };
    if !matches!(
        (word.of(text), name.kind, next.of(text)),
        ("invariant" | "eventually", Kind::Name, "{" | "within" | "with")
    ) {
        return None;
    }
    let mut depth = 0;
    let is_inside = |word: &&str| {
        depth += i32::from(*word == "{") - i32::from(*word == "}");
        depth > 0
    };
    let words = code.iter().map(|token| token.of(text)).skip_while(|word| *word != "{");
    let body: Vec<&str> = words.take_while(is_inside).skip(1).collect();
    let count = |wanted: &[&str]| body.iter().filter(|word| wanted.contains(word)).count();
    let assigns = count(&["=", "+=", "-="]) > count(&["let"]);
    (!body.is_empty() && !assigns && !body.contains(&"fail")).then(|| Mistake {
        span: name.from..name.to,
        what: told!(
            "this invariant has no `fail`, so it always holds: write `if not CONDITION {{ fail TEXT }}`",
            "此不变式没有 `fail`，因此永远成立：请写 `if not 条件 {{ fail 文本 }}`"
        ),
    })
}

/// Warns of the `for a, b in FROM..TO` that `code` begins with.
fn range_with_two_names(code: &[Token], text: &str) -> Option<Mistake> {
    let [word, _, comma, second, _, rest @ ..] = code else { return None };
    if (word.of(text), comma.of(text)) != ("for", ",") {
        return None;
    }
    let mut depth = 0;
    for token in rest {
        match token.of(text) {
            ".." if depth == 0 => {
                let what = told!(
                    "a range gives only the first name a value: write `for i in FROM..TO`",
                    "范围只给第一个名称赋值：请写 `for i in 起点..终点`"
                );
                return Some(Mistake { span: second.from..second.to, what });
            }
            "{" if depth == 0 => break,
            "(" | "[" => depth += 1,
            ")" | "]" => depth -= 1,
            _ => {}
        }
    }
    None
}

fn false_comments(text: &str) -> Vec<Mistake> {
    let all = tokens(text);
    let divides = |pair: &&[Token]| {
        let comment = pair[1].of(text).strip_prefix("//").filter(|_| !pair[1].first);
        ends_value(pair[0], text) && comment.is_some_and(is_divisor)
    };
    let warning = |pair: &[Token]| Mistake {
        span: pair[1].from..pair[1].from + 2,
        what: told!(
            "`//` begins a comment, so the rest of this line is ignored: write `/` to divide",
            "`//` 表示注释，本行其余内容被忽略：除法请写 `/`"
        ),
    };
    let mut found: Vec<Mistake> = all.windows(2).filter(divides).map(warning).collect();
    found.extend(all.iter().filter_map(|token| false_line_end(*token, text)));
    found
}

/// Some editors show these characters as line breaks. The script would then seem to go on within a comment.
const OTHER_BREAKS: [char; 5] = ['\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}'];

fn false_line_end(token: Token, text: &str) -> Option<Mistake> {
    let comment = Some(token.of(text).trim_end()).filter(|_| token.kind == Kind::Comment)?;
    let (at, found) = comment.char_indices().find(|(_, c)| OTHER_BREAKS.contains(c))?;
    let (from, code) = (token.from + at as u32, format!("U+{:04X}", u32::from(found)));
    let what = told!(
        "{code} does not end a line, so this comment goes on after it: write an ordinary line break",
        "{code} 不是换行符，其后的内容仍属于注释：请改用普通换行"
    );
    Some(Mistake { span: from..from + found.len_utf8() as u32, what })
}

fn ends_value(token: Token, text: &str) -> bool {
    matches!(token.kind, Kind::Name | Kind::Number) || matches!(token.of(text), ")" | "]" | "calm")
}

/// Whether a comment reads as a divisor and more code, `2 + 1`, and not as words, `2 retries`.
fn is_divisor(comment: &str) -> bool {
    let all = tokens(comment);
    let words: Vec<&str> = all.iter().map(|token| token.of(comment)).skip_while(|word| *word == "(").collect();
    let is_code = |word: &str| word.starts_with(|c: char| c.is_ascii_punctuation() && !matches!(c, '.' | ':'));
    match words[..] {
        ["len", "(", ..] => true,
        [number, ..] if !number.bytes().all(|digit| digit.is_ascii_digit()) => false,
        [_, next, ..] => is_code(next) || matches!(next, "and" | "or" | "..") || words.last() == Some(&"{"),
        [_] => true,
        [] => false,
    }
}

/// Values have no functions of their own.
pub(super) fn no_methods() -> Bilingual {
    told!(
        "values have no functions of their own: write `list += [x]`, `len(list)`",
        "值没有自己的函数：请写 `list += [x]`、`len(list)`"
    )
}
