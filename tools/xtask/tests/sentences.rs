//! Nothing reads a sentence or a label to learn a fact: it would break when we reword one, or when a user writes the same words.
//!
//! The rule sees names, not types. It does not follow a text into a variable or a function.

use crate::house::sources;
use crate::source::code;

/// The end of a file's path, and the code there that may read a text.
const EXCEPTIONS: &[(&str, &str)] = &[
    // Text search.
    ("app/panels/shell/palette.rs", "&entry.label"),
    // A template's placeholders.
    ("common/src/narration.rs", "say.en.contains("),
    ("told/voice.rs", "say.en.contains("),
    ("told/voice.rs", "without_subject(template.en)"),
    // Looking up a translation.
    ("protocols/src/catalogue.rs", "label.en == en"),
    ("script/src/systems/mod.rs", "label.en == name"),
    ("picture/labels.rs", "label.en == word.en"),
    ("locale/keys.rs", "name.en == key"),
    // The same words are not shown twice.
    ("lesson/direction.rs", "contains(&place.en"),
    ("cluster/typeset/mod.rs", "row.label.en == what"),
    ("draw/src/requests.rs", "*note == row.label"),
    ("pipeline/arrows.rs", "it.label == *label"),
    ("lesson/rows.rs", "row.label.en != *name"),
    // The same row or bar at another moment, whatever its label says.
    ("picture/diagram.rs", "it.label == row.label"),
    ("picture/crashed.rs", "row.label == *label"),
    ("picture/ruler_history.rs", "old.label == bar.label"),
    ("cluster/cards.rs", "was.label == shown.row.label"),
    ("cluster/tally.rs", "it.label != row.label"),
    ("cluster/cards.rs", "shown.row.label == change.row.label"),
    ("notes/changes.rs", "it.label == row.label"),
    ("paint/cards.rs", "row.label == shown.row.label"),
    // A file of notes names rows by their labels, as a lesson does.
    ("notes/changes.rs", "named.contains(&row.label.en)"),
    ("picture/diagram.rs", "labels.contains(&row.label.en)"),
    ("lesson/direction.rs", "rows.contains(&row.label.en)"),
    ("lesson/subject/mod.rs", "row.label.en == *label"),
    ("told/mod.rs", "row.label.en == name"),
    // The name of a key is data, and no prose.
    ("ring/labels.rs", "value.key.as_ref() == Some(&key.name.en) || value.text == key.name.en"),
    // A script names a column by its label. The text of a script's line is its code.
    ("script/src/picture/phases.rs", "column.name.en == name"),
    ("told/voice.rs", "it.text.en == own.text.en && it.block.en == own.block.en"),
    // The length of a description, whatever it says.
    ("address/summary.rs", "part.text.en.split_whitespace()"),
    ("file/read/notes.rs", "it.en.chars().count().max(it.zh.chars().count())"),
    ("run/notes.rs", "note.text.en.chars().count()"),
    ("picture/telling.rs", "line.en.split(' ').count()"),
    ("analysis/src/why/failure.rs", "fact.text.chars().count()"),
    ("told/ending.rs", "headline.en.chars().count()"),
    ("told/mod.rs", ".en.chars().count()"),
    // A label is shortened for room, whatever it says.
    ("logs/nodes.rs", "label.en.rsplit_once(' ')"),
    // A card holds a Lamport clock as digits.
    ("analysis/src/picture/mod.rs", "number.en.parse()"),
];

/// How the names of methods begin that search, split, parse or compare.
const READERS: &str = "contains starts_with ends_with strip_ find rfind split rsplit parse match rmatch trim_matches \
                       trim_start_matches trim_end_matches eq ne( cmp chars char_indices bytes lines";
/// These hand the text on.
const CONVERSIONS: &str = ".as_str() .as_ref() .as_bytes() .clone() .to_owned() .to_string() .trim() .to_lowercase() \
                           .to_ascii_lowercase()";
/// Sources and values have a `text` too, so evidence is known by these names, or by its statement.
const EVIDENCE: [&str; 4] = ["evidence", "fact", "piece", "reason"];

fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// The code before the expression with which `code` ends, such as `&rows[0].text(names)`.
fn before_expression(code: &str) -> &str {
    let mut depth = 0;
    for (at, letter) in code.char_indices().rev() {
        match letter {
            ')' | ']' => depth += 1,
            '(' | '[' if depth > 0 => depth -= 1,
            _ if depth > 0 || is_in_name(letter) || ".:&*?".contains(letter) => {}
            _ => return code[..at + letter.len_utf8()].trim_end(),
        }
    }
    ""
}

/// Whether the code around a field reads it.
fn is_read(before: &str, mut after: &str) -> bool {
    while let Some(rest) = CONVERSIONS.split(' ').find_map(|conversion| after.strip_prefix(conversion)) {
        after = rest;
    }
    if let Some(method) = after.strip_prefix('.') {
        return READERS.split(' ').any(|reader| method.starts_with(reader));
    }
    let before = before_expression(before);
    let is_compared = ["==", "!="].iter().any(|sign| after.trim_start().starts_with(sign) || before.ends_with(sign));
    let takers =
        ["match", "matches!(", "matches(", "contains(", "_with(", "_prefix(", "_suffix(", "find(", "from_str("];
    is_compared || takers.iter().any(|taker| before.ends_with(taker))
}

/// The statements that read a sentence or a label, each on one line. `allowed` pieces of code do not count.
fn readings(source: &str, allowed: &[&str]) -> Vec<String> {
    let mut code = code(source).split_whitespace().collect::<Vec<_>>().join(" ").replace(" .", ".");
    for piece in allowed {
        assert!(code.contains(piece), "the exception `{piece}` is needed no more");
        code = code.replace(piece, "allowed");
    }
    let mut found = Vec::new();
    for statement in code.split(';') {
        for (at, _) in statement.match_indices('.') {
            let before = &statement[..at];
            let after = statement[at + 1..].trim_start_matches(is_in_name);
            let is_prose = match &statement[at + 1..statement.len() - after.len()] {
                "en" | "zh" | "label" => true,
                "text" => before.contains("evidence") || EVIDENCE.iter().any(|name| before.ends_with(name)),
                _ => false,
            };
            if is_prose && !after.starts_with('(') && is_read(before, after) {
                found.push(statement.trim().to_owned());
                break;
            }
        }
    }
    found
}

#[test]
fn nothing_reads_a_sentence_or_a_label() {
    let mut found = Vec::new();
    for (path, source) in sources("crates").into_iter().chain(sources("src")) {
        let is_test = path.contains("/tests/") || path.ends_with("_tests.rs") || path.contains("protocols/lab/");
        if is_test {
            continue;
        }
        let mut allowed = Vec::new();
        for (file, piece) in EXCEPTIONS {
            if path.ends_with(file) {
                allowed.push(*piece);
            }
        }
        for statement in readings(&source, &allowed) {
            found.push(format!("{path}: {statement}"));
        }
    }
    assert!(found.is_empty(), "give these facts typed fields, and read those:\n{}", found.join("\n"));
}

#[test]
fn the_rule_refuses_searching_splitting_parsing_and_comparing() {
    for sample in [
        r#"verdict.en.contains("has no")"#,
        "detail\n    .zh\n    .rsplit(' ')",
        "text(&row.items, names).en.trim().parse()",
        "status.label.en\n    == CONFIRMED",
        "READ != requests[0].asked(a, b).label",
        "match row.label.en.as_str() { _ => 1 }",
        r#"matches!(&*said.en, "read")"#,
        "VERBS.contains(&said.en.as_str())",
        r#"fact.text.strip_prefix("line ")"#,
        r#"violation.evidence.iter().any(|it| it.text.starts_with("has"))"#,
    ] {
        assert_eq!(readings(sample, &[]).len(), 1, "{sample}");
    }
    assert_eq!(readings("a.en == b || c.en == d", &["a.en == b"]).len(), 1, "an exception covers only itself");
}

#[test]
fn the_rule_allows_showing_a_text_and_reading_a_source() {
    for sample in [
        "remark(&why.en)",
        "caption.en.is_empty()",
        "program.text.lines()",
        "log.entries.contains(entry)",
        "// said.en.contains(word)",
        "#[cfg(test)]\nmod tests {\n    said.en.contains(word);\n}",
    ] {
        assert!(readings(sample, &[]).is_empty(), "{sample}");
    }
}
