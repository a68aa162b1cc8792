//! How a value of the file is written in a field of the form, and read from it.

use netsplit_run::Tree;
use netsplit_run::file::document::{value, written};
use netsplit_sim::Span;

/// The kind of a field. What does not fit goes into the file as a text, and the file's reader says what it expects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Format {
    Text,
    /// A number, a truth value, a list or a table if it is written like one, and else a text.
    Value,
    /// A time. A bare number is milliseconds.
    Time,
    /// A bare number is per cent.
    Share,
    /// A time, or `5ms to 15ms`, or any distribution as the file writes it.
    Latency,
    /// `n1 n2`.
    Names,
    /// `n1 n2 | n3`.
    Groups,
    /// `150ms, 300ms`, or `150 to 300`. A bare number is milliseconds.
    Times,
    /// `1, 2, 3`.
    List,
}

impl Format {
    /// The format for values like this one.
    pub fn like(example: Option<&Tree>) -> Format {
        match example {
            Some(Tree::Text(text)) if text.parse::<Span>().is_ok() => Format::Time,
            Some(Tree::Text(text)) if text.ends_with('%') => Format::Share,
            Some(Tree::Text(_)) => Format::Text,
            Some(Tree::List(items)) if Format::like(items.first()) == Format::Time => Format::Times,
            Some(Tree::List(_)) => Format::List,
            Some(Tree::Map(fields)) if fields.contains_key("uniform") => Format::Latency,
            _ => Format::Value,
        }
    }

    /// The value that somebody has typed. An empty field has none, unless it is a list of nodes.
    pub fn read(self, typed: &str) -> Option<Tree> {
        let plain = typed.trim();
        Some(match self {
            Format::Names => names(plain),
            Format::Groups => Tree::List(plain.split('|').map(names).collect()),
            _ if plain.is_empty() => return None,
            Format::Text => Tree::Text(typed.to_owned()),
            _ if plain.starts_with(['[', '{']) => any(plain),
            Format::Value => any(plain),
            Format::Time => with_unit(plain, "ms"),
            Format::Share => with_unit(&plain.replace('％', "%"), "%"),
            Format::Latency => match times(plain) {
                ends if ends.len() == 2 => Tree::Map([("uniform".to_owned(), Tree::List(ends))].into()),
                _ => with_unit(plain, "ms"),
            },
            Format::Times => Tree::List(times(plain)),
            Format::List => {
                Tree::List(plain.split([',', '，']).map(str::trim).filter(|it| !it.is_empty()).map(any).collect())
            }
        })
    }

    /// A value as its field shows it.
    pub fn show(self, tree: &Tree) -> String {
        let join = |items: &[Tree], format: Format, between: &str| {
            items.iter().map(|item| format.show(item)).collect::<Vec<_>>().join(between)
        };
        let is_flat = |items: &[Tree]| !items.iter().any(|item| matches!(item, Tree::List(_) | Tree::Map(_)));
        match (self, tree) {
            (_, Tree::Text(text)) => text.clone(),
            (Format::Names, Tree::List(items)) => join(items, Format::Value, " "),
            (Format::Groups, Tree::List(items)) => join(items, Format::Names, " | "),
            (Format::List | Format::Times, Tree::List(items)) if is_flat(items) => join(items, Format::Value, ", "),
            (Format::Latency, Tree::Map(fields)) => match fields.get("uniform") {
                Some(Tree::List(ends)) if fields.len() == 1 => join(ends, Format::Value, " – "),
                _ => written(tree),
            },
            _ => written(tree),
        }
    }
}

fn any(typed: &str) -> Tree {
    value(typed).unwrap_or_else(|| Tree::Text(typed.to_owned()))
}

fn names(typed: &str) -> Tree {
    let names = typed.split([' ', ',', '，', '、']).filter(|name| !name.is_empty());
    Tree::List(names.map(|name| Tree::Text(name.to_owned())).collect())
}

/// A number and the unit after it, which may be empty; nothing if the text is not like that.
fn quantity(typed: &str) -> Option<(&str, &str)> {
    let unit = typed.trim_start_matches(|letter: char| letter.is_ascii_digit() || letter == '.');
    let number = &typed[..typed.len() - unit.len()];
    (!number.is_empty() && !unit.contains(|letter: char| letter.is_ascii_digit())).then_some((number, unit.trim()))
}

/// Gives a bare number its unit. Only the space before a unit is taken out: `1 2` is a mistake, and not 12.
fn with_unit(typed: &str, usual: &str) -> Tree {
    let sign = if typed.starts_with('-') { "-" } else { "" };
    Tree::Text(match quantity(typed.trim_start_matches(['-', '+']).trim_start()) {
        Some((number, unit)) => [sign, number, if unit.is_empty() { usual } else { unit }].concat(),
        None => typed.to_owned(),
    })
}

/// The times of a list or a range. In `1 to 2s` the unit is that of both ends, unless the range would then run backwards, as
/// in `500 to 2s`.
fn times(typed: &str) -> Vec<Tree> {
    let listed = ["to", "..", "-", "–", "—", "~", "～", "到", "至", "，"]
        .iter()
        .fold(typed.to_owned(), |text, word| text.replace(word, ","));
    let items: Vec<&str> = listed.split(',').map(str::trim).collect();
    let rises = |least: &Tree, most: &Tree| match (least, most) {
        (Tree::Text(least), Tree::Text(most)) => {
            least.parse::<Span>().ok().zip(most.parse::<Span>().ok()).is_some_and(|(least, most)| least <= most)
        }
        _ => false,
    };
    if let [least, most] = items[..] {
        let shared = [most, least].into_iter().filter_map(quantity).map(|(_, unit)| unit).find(|unit| !unit.is_empty());
        let ends = [least, most].map(|end| with_unit(end, shared.unwrap_or("ms")));
        if rises(&ends[0], &ends[1]) {
            return ends.into();
        }
    }
    items.into_iter().map(|item| with_unit(item, "ms")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_people_type_becomes_a_value_that_shows_as_the_same() {
        let cases = [
            (Format::Share, "5", r#""5%""#),
            (Format::Share, "1/40", r#""1/40""#),
            (Format::Time, "2 s", r#""2s""#),
            (Format::Time, "soon", r#""soon""#),
            (Format::Latency, "5 to 15 ms", r#"{ uniform = ["5ms", "15ms"] }"#),
            (Format::Latency, "{ normal = ['9ms', '2ms'] }", r#"{ normal = ["9ms", "2ms"] }"#),
            (Format::Latency, "1 to 2s", r#"{ uniform = ["1s", "2s"] }"#),
            (Format::Latency, "1s-2", r#"{ uniform = ["1s", "2s"] }"#),
            (Format::Latency, "500 to 2s", r#"{ uniform = ["500ms", "2s"] }"#),
            (Format::Latency, "5 15", r#""5 15""#),
            (Format::Time, "-20", r#""-20ms""#),
            (Format::Times, "200, 400", r#"["200ms", "400ms"]"#),
            (Format::Times, "0.5 到 1 s", r#"["0.5s", "1s"]"#),
            (Format::Groups, "n1, n2|leader", r#"[["n1", "n2"], ["leader"]]"#),
            (Format::List, "150ms, 3", r#"["150ms", 3]"#),
            (Format::Value, "7", "7"),
            (Format::Text, "[7] ", r#""[7] ""#),
        ];
        for (format, typed, in_file) in cases {
            let tree = format.read(typed).expect("it is not empty");
            assert_eq!(written(&tree), in_file);
            assert_eq!(format.read(&format.show(&tree)), Some(tree));
        }
        assert_eq!(Format::Time.read(" "), None);
        assert_eq!(Format::like(value("['150ms', '300ms']").as_ref()), Format::Times);
    }
}
