//! The texts that clients of `echo` send.

use serde::{Deserialize, Serialize};
use std::hash::{Hash, Hasher};

/// The text of an echo: a greeting, or a text that careless nodes get wrong.
///
/// Files, links and hashes hold it as one number, which the conversions from and to `u32` give.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(from = "u32", into = "u32")]
pub enum Payload {
    /// `hello 7`, with this number.
    Hello(u32),
    /// The empty text.
    Empty,
    /// A text with quotation marks.
    Quotes,
    /// A text with backslashes.
    Backslashes,
    /// A text with a line break, a tab, and spaces at its ends.
    Whitespace,
    /// A text with characters beyond ASCII.
    Unicode,
    /// Digits that begin with zeros.
    Digits,
    /// A text with JSON, a format string and HTML.
    Markup,
    /// A text of several kilobytes.
    Long,
}

/// The stored number of the first awkward text. The others follow it.
const FIRST_AWKWARD: u32 = 3_141_592_000;

impl Payload {
    /// All that are no greeting. Their order is stored.
    pub(crate) const AWKWARD: [Payload; 8] = [
        Payload::Empty,
        Payload::Quotes,
        Payload::Backslashes,
        Payload::Whitespace,
        Payload::Unicode,
        Payload::Digits,
        Payload::Markup,
        Payload::Long,
    ];

    /// The text that is sent.
    pub(crate) fn text(self) -> String {
        match self {
            Payload::Hello(number) => format!("hello {number}"),
            Payload::Empty => String::new(),
            Payload::Quotes => r#"she said "Hello", twice"#.into(),
            Payload::Backslashes => r"C:\new\table".into(),
            Payload::Whitespace => " two\nlines,\tand  spaces ".into(),
            Payload::Unicode => "Grüße, 你好 🙂".into(),
            Payload::Digits => "007".into(),
            Payload::Markup => r#"{"type":"echo"} 100%s $& <b>"#.into(),
            Payload::Long => "a long text, ".repeat(400),
        }
    }
}

impl From<u32> for Payload {
    fn from(stored: u32) -> Payload {
        let awkward = stored.checked_sub(FIRST_AWKWARD).and_then(|place| Payload::AWKWARD.get(place as usize));
        awkward.copied().unwrap_or(Payload::Hello(stored))
    }
}

impl From<Payload> for u32 {
    fn from(payload: Payload) -> u32 {
        if let Payload::Hello(number) = payload {
            return number;
        }
        let place = Payload::AWKWARD.iter().position(|awkward| *awkward == payload);
        FIRST_AWKWARD + place.expect("all but greetings are listed") as u32
    }
}

impl Hash for Payload {
    fn hash<H: Hasher>(&self, state: &mut H) {
        u32::from(*self).hash(state);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_payload_keeps_its_stored_number() {
        for (stored, text) in
            [(7, "hello 7"), (3_141_592_000, ""), (3_141_592_005, "007"), (3_141_592_008, "hello 3141592008")]
        {
            let payload = Payload::from(stored);
            assert_eq!((u32::from(payload), payload.text().as_str()), (stored, text));
        }
    }
}
