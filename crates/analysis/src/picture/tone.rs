//! The colour and the text of a value, on the page and in saved pictures.

use netsplit_sim::Bilingual;
use netsplit_sim::card::Value;

/// The tones for values that name no colour. Grey is for what is no data, and red would look like an error.
const HUES: u64 = 6;

/// The Chinese for the first word of a log entry that is no data.
const NEUTRAL_WORDS: [(&str, &str); 7] = [
    ("empty", "空操作"),
    ("register", "注册"),
    ("session", "会话"),
    ("config", "配置"),
    ("get", "读取"),
    ("delete", "删除"),
    ("keys", "所有键"),
];

/// The tone of a value, from 0 to 6: grey, amber, blue, green, pink, violet, teal. It depends on the text alone. A colour's
/// name has that colour, but `red` is pink: tone 7 is red, and means that something is wrong. Any six consecutive numbers or
/// letters differ, also at the end of a longer text.
pub fn tone(value: &Value) -> usize {
    match value.text.to_ascii_lowercase().as_str() {
        _ if value.neutral => 0,
        "" | "0" | "grey" | "gray" | "black" | "white" => 0,
        "orange" | "yellow" | "amber" | "brown" => 1,
        "blue" => 2,
        "green" => 3,
        "pink" | "red" => 4,
        "purple" | "violet" => 5,
        "teal" | "cyan" => 6,
        text => 1 + ((place(text) + HUES - 1) % HUES) as usize,
    }
}

/// The number at the end of a text, plus an offset for the rest, modulo [`HUES`].
fn place(text: &str) -> u64 {
    let stem = text.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let number = text[stem.len()..].bytes().fold(0, |number, digit| (10 * number + u64::from(digit - b'0')) % HUES);
    let sum: u64 = stem.bytes().map(u64::from).sum();
    // People try A, B and C beside 1, 2 and 3.
    if text.len() == 1 && stem == text {
        return (sum + HUES / 2) % HUES;
    }
    // Writers count at about the same pace: `a3` meets `b3` and `b2`. So their series begin two tones apart.
    (number + if stem.len() < text.len() { 2 * sum } else { sum }) % HUES
}

/// The text of a value. Data is the same in both languages; the word for an entry that is no data is translated. A
/// workload's value `c2 1`, which c2 has written in its turn 1, is shown as `1 (c2)`.
pub fn value_text(value: &Value) -> Bilingual {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit());
    let is_name = |text: &str| text.strip_prefix(|it: char| it.is_ascii_lowercase()).is_some_and(is_number);
    let en = match value.text.split_once(' ') {
        Some((writer, turn)) if is_name(writer) && is_number(turn) => {
            let mut shown = value.clone();
            shown.text = format!("{turn} ({writer})");
            shown.to_string()
        }
        _ => value.to_string(),
    };
    let first = en.split(' ').next().filter(|_| value.neutral);
    let word = NEUTRAL_WORDS.iter().find(|(word, _)| Some(*word) == first);
    Bilingual { zh: word.map_or_else(|| en.clone(), |(word, zh)| en.replacen(word, zh, 1)), en }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn tones(texts: impl IntoIterator<Item = impl std::fmt::Display>) -> BTreeSet<usize> {
        texts.into_iter().map(|text| tone(&Value::new(text))).collect()
    }

    #[test]
    fn no_value_is_red_and_neighbours_differ() {
        for first in 1..300 {
            assert_eq!(tones(first..first + 6), (1..=6).collect());
            assert_eq!(tones((first..first + 6).map(|number| format!("c2 {number}"))), (1..=6).collect());
        }
        assert_eq!(tones('a'..='f'), (1..=6).collect());
        assert_eq!(tones(["a3", "a4", "b3", "b4", "c3", "c4"]).len(), 6);
        assert_eq!(tones(["A", "B", "C", "1", "2", "3"]).len(), 6);
        assert_eq!(tones(["Red"]), [4].into());
        assert_eq!(tones(["9".repeat(99), "值".to_owned()]).intersection(&[0, 7].into()).count(), 0);
    }

    #[test]
    fn an_entry_that_is_no_data_is_translated_and_data_is_not() {
        assert_eq!(value_text(&Value::new("get x").neutral()).zh, "读取 x");
        assert_eq!(value_text(&Value::new("get x")).zh, "get x");
    }

    #[test]
    fn a_generated_value_names_its_writer_last() {
        assert_eq!(value_text(&Value::keyed("k1", "c2 1")).en, "k1=1 (c2)");
        assert_eq!(value_text(&Value::keyed("cart", "2 books")).en, "cart=2 books");
    }
}
