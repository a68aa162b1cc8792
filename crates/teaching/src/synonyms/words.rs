//! Cuts English and Chinese texts into words, so that spelling, punctuation and word forms do not matter to a search.

/// Endings and what they become. Of each list, the first that fits is applied.
const ENDINGS: [&[(&str, &str)]; 4] = [
    &[("ies", "y"), ("ied", "y"), ("sses", "ss"), ("ss", "ss"), ("us", "us"), ("s", "")],
    &[("ability", "abl"), ("ibility", "ibl"), ("ity", ""), ("ally", "al"), ("tion", "t"), ("ing", ""), ("ed", "")],
    &[("er", ""), ("or", ""), ("e", ""), ("y", ""), ("ous", "")],
    &[("isat", "iz"), ("izat", "iz"), ("isabl", "izabl"), ("is", "iz"), ("enc", "ent"), ("anc", "ant")],
];

/// An ending stays if fewer letters than these would be left.
const SHORTEST_STEM: usize = 3;

/// The words of a text, in lower case. Chinese has no spaces, so each of its characters counts as a word.
pub(crate) fn tokens(text: &str) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    let mut before = None;
    for letter in text.chars().map(plain_form) {
        let kind = letter.is_alphanumeric().then(|| is_chinese(letter));
        match all.last_mut() {
            _ if kind.is_none() => {}
            Some(word) if kind == before && !is_chinese(letter) => word.push(letter.to_ascii_lowercase()),
            _ => all.push(letter.to_ascii_lowercase().into()),
        }
        before = kind;
    }
    all
}

/// A Chinese keyboard may type ＲＡＦＴ for RAFT. Of the apostrophes, Unicode takes one for a letter.
fn plain_form(letter: char) -> char {
    match letter {
        'ʼ' => '\'',
        '！'..='～' => char::from_u32(u32::from(letter) - u32::from('！') + u32::from('!')).unwrap_or(letter),
        _ => letter,
    }
}

pub(crate) fn is_chinese(letter: char) -> bool {
    ('\u{3400}'..='\u{9fff}').contains(&letter)
}

/// What the forms of an English word have in common: `consistent` and `consistency` have the same stem.
pub(crate) fn stem(word: &str) -> String {
    let mut stem = word.to_owned();
    for endings in ENDINGS {
        let fits = |(ending, new): &&(&str, &str)| {
            stem.ends_with(ending) && stem.len() - ending.len() + new.len() >= SHORTEST_STEM
        };
        if let Some((ending, new)) = endings.iter().find(fits) {
            stem.truncate(stem.len() - ending.len());
            stem.push_str(new);
        }
    }
    // "committed" has lost its ending, but not its second t.
    if matches!(stem.as_bytes(), [_, _, .., one, other] if one == other && one.is_ascii_lowercase()) {
        stem.pop();
    }
    stem
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_forms_of_a_word_have_one_stem() {
        for forms in [
            &["linearizability", "linearisable", "linearizable"][..],
            &["consistency", "consistent"],
            &["synchronisation", "synchronize", "synchronised"],
            &["shard", "shards", "sharded", "sharding"],
            &["commit", "committed", "commits"],
            &["retry", "retries", "retried"],
            &["detection", "detector", "detects"],
            &["crash", "crashes", "crashed"],
        ] {
            assert!(forms.iter().all(|form| stem(form) == stem(forms[0])), "{forms:?}");
        }
        assert_ne!(stem("lock"), stem("clock"));
    }

    #[test]
    fn latin_and_chinese_are_apart_without_a_space() {
        assert_eq!(tokens("Multi-Paxos算法，2PC？"), ["multi", "paxos", "算", "法", "2pc"]);
    }
}
