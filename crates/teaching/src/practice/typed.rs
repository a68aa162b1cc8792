//! Reads what people type into a field, however they write it.

use super::form::{Counted, Quantity};
use netsplit_text::{Bilingual, told};

const MICROS: i64 = 1;
const MILLI: i64 = 1_000;
const SECOND: i64 = 1_000_000;
/// The units of time, each with its microseconds.
const UNITS: [(&str, i64); 4] = [
    ("µs μs us microsecond microseconds 微秒", MICROS),
    ("ms msec millis millisecond milliseconds 毫秒", MILLI),
    ("s sec secs second seconds 秒 秒钟", SECOND),
    ("min minute minutes 分 分钟", 60 * SECOND),
];
/// The words for the numbers from 0 on.
const SPELT: [&str; 11] = [
    "zero none 零 〇",
    "one once 一",
    "two twice 二 两",
    "three 三",
    "four 四",
    "five 五",
    "six 六",
    "seven 七",
    "eight 八",
    "nine 九",
    "ten 十",
];
/// What people write before a bound on a time.
const PLUS_MINUS: &str = "± +- +/-";
const BRACKETS: [(char, char); 8] =
    [('[', ']'), ('(', ')'), ('{', '}'), ('<', '>'), ('⟨', '⟩'), ('〈', '〉'), ('《', '》'), ('【', '】')];

impl Counted {
    /// The words that may stand before the number, and those that may follow it. Any other could change it, as `k` does.
    fn words(self) -> (&'static str, &'static str) {
        match self {
            Counted::Ticks => ("", "ticks tick"),
            Counted::Messages => (
                "",
                "messages message msgs msg answers answer times time tries try attempts attempt deliveries delivery \
                 条 个 次 消息 尝试 交付",
            ),
            Counted::Replicas => {
                ("", "more replicas replica replies reply messages message nodes node 个 条 台 副本 回复 消息 节点")
            }
            Counted::Entries => ("index 索引", "entries entry 个 条目 条"),
            Counted::Money => ("$ ¥ ￥ € £", "$ € dollars dollar euros euro 元 块 钱"),
        }
    }
}

impl Quantity {
    /// The numbers of a text.
    ///
    /// # Errors
    /// It cannot be read, which is no wrong answer. The error says what to type.
    pub fn read(self, typed: &str) -> Result<Vec<i64>, Bilingual> {
        let text = typed.chars().map(narrow).collect::<String>().to_lowercase();
        let text = text.trim();
        let text = text.strip_suffix('.').unwrap_or(text);
        let read = match self {
            Quantity::Number(counted) => number(without_brackets(text), counted).map(|number| vec![number]),
            Quantity::Vector(width) => vector(without_brackets(text), width),
            Quantity::Millis => time(text, MILLI).map(|micros| vec![micros]),
            Quantity::Seconds => time(text, SECOND).map(|micros| vec![micros]),
            Quantity::Tolerance => time(without(PLUS_MINUS, text), MILLI).map(|micros| vec![micros]),
        };
        read.ok_or_else(|| match self {
            Quantity::Number(_) => told!("Type one whole number.", "请输入一个整数。"),
            Quantity::Vector(width) => {
                let zeros = vec!["0"; width].join(" ");
                told!("Type {width} numbers, such as {zeros}.", "请输入 {width} 个数，例如 {zeros}。")
            }
            Quantity::Millis | Quantity::Tolerance => told!("Type one number of milliseconds.", "请输入一个毫秒数。"),
            Quantity::Seconds => told!("Type one number of seconds.", "请输入一个秒数。"),
        })
    }
}

/// The ASCII sign for one that a Chinese keyboard or a word processor writes.
fn narrow(sign: char) -> char {
    match sign {
        '！'..='～' => char::from_u32(sign as u32 - '！' as u32 + '!' as u32).unwrap_or(sign),
        '。' => '.',
        '、' => ',',
        '−' | '–' => '-',
        _ => sign,
    }
}

/// Only a pair goes: `<3` does not mean 3.
fn without_brackets(text: &str) -> &str {
    BRACKETS.iter().find_map(|(open, close)| text.strip_prefix(*open)?.strip_suffix(*close)).unwrap_or(text).trim()
}

/// What follows the first of these words that a text begins with.
fn after<'a>(words: &str, text: &'a str) -> Option<&'a str> {
    let is_letter = |sign: char| sign.is_ascii_alphabetic();
    let rest =
        |word: &str| text.strip_prefix(word).filter(|rest| !(word.ends_with(is_letter) && rest.starts_with(is_letter)));
    words.split_whitespace().find_map(rest).map(str::trim_start)
}

fn without<'a>(prefixes: &str, text: &'a str) -> &'a str {
    after(prefixes, text).unwrap_or(text)
}

/// `3`, `three`, `$3` or `3 more replies`.
fn number(text: &str, counted: Counted) -> Option<i64> {
    let (prefixes, units) = counted.words();
    let text = without(prefixes, text);
    let (number, unit) = match (0..).zip(SPELT).find_map(|(number, words)| Some((number, after(words, text)?))) {
        Some(spelt) => spelt,
        None => {
            let (digits, unit) = split_unit(text);
            (scaled(digits, 1)?, unit)
        }
    };
    without(units, without(units, unit)).is_empty().then_some(number)
}

/// `1 2 0` or `1,2,0`. Single digits need no separator.
fn vector(text: &str, width: usize) -> Option<Vec<i64>> {
    let groups = text.split([',', ';']);
    if groups.clone().any(|group| group.trim().is_empty()) {
        return None;
    }
    let parts = Vec::from_iter(groups.flat_map(str::split_whitespace));
    match parts[..] {
        [digits] if digits.len() == width => digits.chars().map(|digit| digit.to_digit(10).map(i64::from)).collect(),
        _ if parts.len() == width => parts.iter().map(|part| part.parse().ok()).collect(),
        _ => None,
    }
}

/// In microseconds. A number without a unit has the `usual` one.
fn time(text: &str, usual: i64) -> Option<i64> {
    let (digits, unit) = split_unit(text);
    let named = UNITS.iter().find(|(names, _)| names.split(' ').any(|name| name == unit));
    scaled(digits, if unit.is_empty() { usual } else { named?.1 })
}

fn split_unit(text: &str) -> (&str, &str) {
    let end = text.find(|sign: char| !sign.is_ascii_digit() && !"+-.,".contains(sign)).unwrap_or(text.len());
    (&text[..end], text[end..].trim())
}

/// A decimal number times `scale`, if that is whole.
fn scaled(digits: &str, scale: i64) -> Option<i64> {
    if digits.starts_with(',') || digits.ends_with([',', '.']) {
        return None;
    }
    let has_groups =
        digits.split('.').next()?.split(',').skip(1).all(|group| group.len() == 3) && !digits.starts_with('0');
    // In 1,200 ms the comma groups digits. In 1,2 s and 1,200 s it is the decimal point.
    let is_grouping = has_groups && (scale < SECOND || digits.contains('.'));
    // A whole number needs no decimal point, so 3,0 may be two numbers.
    if scale == 1 && !is_grouping && digits.contains(',') {
        return None;
    }
    let digits = digits.replace(',', if is_grouping { "" } else { "." });
    let (whole, fraction) = digits.split_once('.').unwrap_or((&digits, ""));
    if !fraction.chars().all(|digit| digit.is_ascii_digit()) {
        return None;
    }
    let times = format!("{whole}{fraction}").parse::<i64>().ok()?.checked_mul(scale)?;
    let divisor = 10_i64.checked_pow(fraction.len().try_into().ok()?)?;
    (times % divisor == 0).then_some(times / divisor)
}

#[cfg(test)]
mod tests {
    use super::Counted::{Entries, Messages, Money, Replicas, Ticks};
    use super::Quantity::{Millis, Number, Seconds, Tolerance, Vector};

    #[test]
    fn a_field_takes_what_people_type() {
        let all: [(_, &[&str], &[i64]); 10] = [
            (
                Vector(3),
                &["1 2 0", "[1,2,0]", " (1, 2, 0) ", "120", "【１，２、０】", "<1;2;0>.", "1\u{3000}2\t0"],
                &[1, 2, 0],
            ),
            (Vector(2), &["12 0"], &[12, 0]),
            (
                Number(Messages),
                &["3", "３", "[3]", "3.", "3.0", "03", "3 messages", "3条消息", "Three", "three times", "三个"],
                &[3],
            ),
            (Number(Replicas), &["three replies", "3 more replicas", "3 个副本"], &[3]),
            (Number(Ticks), &["1,200"], &[1200]),
            (Number(Money), &["$100", "¥100", "￥ 100", "100 元"], &[100]),
            (Number(Entries), &["Index 100", "索引100"], &[100]),
            (Tolerance, &["± 45", "+-45", "+/-45", "+/- 45 ms", "＋－45"], &[45_000]),
            (Millis, &["1200", "1200ms", "1,200 ms", "1.2 s", "１２００毫秒", "1,2s"], &[1_200_000]),
            (Seconds, &["130.2", "130,2", "130,200", "130。2秒", "130200 ms", "130.200 Seconds"], &[130_200_000]),
        ];
        for (quantity, texts, numbers) in all {
            for text in texts.iter().copied().chain([&*quantity.write(numbers)]) {
                assert_eq!(quantity.read(text).as_deref(), Ok(numbers), "{text}");
            }
        }
    }

    #[test]
    fn what_could_mean_several_things_is_not_read() {
        let huge = "9".repeat(100_000);
        for text in
            ["", " ", "?", "-", ".", "1 2", "1+2", "3 or 4", "1.5", "1.2.3", "tenth", "十二", "1e3", "1.-2", &huge]
        {
            assert!(Number(Messages).read(text).is_err(), "{text}");
        }
        for text in ["", "1 2", "1 2 0 0", "1200", "1 two 0", "1.5 2 0", "１２", &huge] {
            assert!(Vector(3).read(text).is_err(), "{text}");
        }
        for text in ["", "ms", "5 parsecs", "1 s 200 ms", "1:30", "0.00001", &huge] {
            assert!(Millis.read(text).is_err(), "{text}");
        }
    }

    #[test]
    fn a_number_with_anything_but_its_own_unit_is_not_read() {
        let numbers = [Ticks, Messages, Replicas, Entries, Money].map(|counted| (Number(counted), "6"));
        let others = [
            (Number(Messages), "six"),
            (Number(Messages), "六"),
            (Vector(3), "1 2 0"),
            (Millis, "6"),
            (Tolerance, "6"),
        ];
        for (quantity, right) in numbers.into_iter().chain(others) {
            for rubbish in [
                "k", "x", "e", "hundred", "or more", "no", "万", "以上", "é", "<", ">", "(", "]", ",", ";", "..", "?",
                "%",
            ] {
                for text in
                    [[right, rubbish], [rubbish, right]].iter().flat_map(|parts| [parts.concat(), parts.join(" ")])
                {
                    assert!(quantity.read(&text).is_err(), "{quantity:?}: {text}");
                }
            }
        }
        for text in ["$6", "index 6", "6 ms", "6 dollars", "6 messagesk", "6,0", "0,006"] {
            assert!(Number(Messages).read(text).is_err(), "{text}");
        }
        assert!(Millis.read("±6").is_err() && Vector(3).read("1,,2,0").is_err());
    }
}
