//! Says whether an English sentence tells of a message that happens.

/// In the present tense, after the name of a node or a word such as "it".
const VERBS: [&str; 16] = [
    "acknowledges",
    "announces",
    "answers",
    "asks",
    "broadcasts",
    "confirms",
    "forwards",
    "hears",
    "pings",
    "proposes",
    "receives",
    "replies",
    "resends",
    "retries",
    "sends",
    "tells",
];
const NEGATIONS: [&str; 7] = ["no", "nobody", "nothing", "never", "neither", "none", "not"];
/// They begin a rule or a supposition, and not what happens here.
const CONDITIONS: [&str; 8] = ["if", "unless", "until", "whenever", "every", "a", "an", "suppose"];
const PRONOUNS: [&str; 4] = ["it", "he", "she", "each"];

/// The first verb by which a text says that a certain node sends or gets something.
pub fn of_a_message(text: &str) -> Option<&'static str> {
    for sentence in text.split_inclusive(['.', '?', '!', ':', ';']).filter(|it| !it.ends_with('?')) {
        let words: Vec<&str> =
            sentence.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
        let is_among = |word: &str, list: &[&str]| list.contains(&word.to_lowercase().as_str());
        if words.first().is_some_and(|word| is_among(word, &CONDITIONS)) {
            continue;
        }
        for (place, pair) in words.windows(2).enumerate() {
            let is_name = pair[0].ends_with(|it: char| it.is_ascii_digit()) && pair[0].starts_with(char::is_alphabetic);
            let is_certain =
                is_name || is_among(pair[0], &PRONOUNS) || (place > 0 && pair[0].starts_with(char::is_uppercase));
            let is_denied = words[place + 2..].iter().take(2).any(|word| is_among(word, &NEGATIONS));
            let is_supposed = place > 0 && is_among(words[place - 1], &CONDITIONS);
            if let Some(verb) =
                VERBS.into_iter().find(|verb| *verb == pair[1] && is_certain && !is_denied && !is_supposed)
            {
                return Some(verb);
            }
        }
    }
    None
}

#[test]
fn only_what_happens_counts() {
    assert_eq!(of_a_message("n3 is cut off. Then c1 asks s1 for the time."), Some("asks"));
    for text in ["n2 hears nothing.", "If n1 sends it, n2 stops.", "Which answers count?", "n1 has two answers."] {
        assert_eq!(of_a_message(text), None, "{text}");
    }
}
