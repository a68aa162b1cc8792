//! Hints for syntax from other languages: what to write instead.

use netsplit_sim::{Bilingual, told};

/// Signs and words of other languages, each with what to write instead.
const HABITS: &[(&str, &str)] = &[
    ("&", "and"),
    ("|", "or"),
    ("!", "not"),
    ("#", "//"),
    ("'", "\""),
    ("“", "\""),
    ("”", "\""),
    ("（", "("),
    ("）", ")"),
    ("，", ","),
    ("：", ":"),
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
    let (_, right) = HABITS.iter().find(|(habit, _)| *habit == found)?;
    Some(told!("`{found}` means nothing here: write `{right}`", "`{found}` 在此没有意义：请写 `{right}`"))
}

/// Values have no functions of their own.
pub(super) fn no_methods() -> Bilingual {
    told!(
        "values have no functions of their own: write `list += [x]`, `len(list)`",
        "值没有自己的函数：请写 `list += [x]`、`len(list)`"
    )
}
