//! Writes the items of messages and clocks as SVG, with the look that they have on the page in its light theme.

use netsplit_analysis::picture::{tone, value_text};
use netsplit_sim::card::{self, Item};
use netsplit_text::markup;

/// How high a phrase is, in pixels.
pub const HEIGHT: u64 = 20;
/// The lines and the fills of values, by [`tone`].
const TONES: [&str; 8] = ["#667085", "#cf7c00", "#1570cd", "#0a7d4b", "#c43d7e", "#7049d6", "#087f91", "#c81e2b"];
const FILLS: [&str; 8] = ["#d0d6df", "#ffce53", "#84c7ff", "#47b97c", "#f299bb", "#a488f0", "#a5eff6", "#ff8f87"];
/// A text is shortened to so many letters.
const LETTERS: usize = 24;
const DATA: &str = "font-family=\"ui-monospace, monospace\" font-size=\"13\" font-weight=\"600\"";

/// Pieces on a line that begins at the origin.
#[derive(Default, PartialEq, Eq)]
pub struct Phrase {
    svg: String,
    /// In pixels, estimated for a wide font.
    pub width: u64,
}

impl Phrase {
    /// Adds an item. `names` are the nodes' names, by id.
    pub fn item(&mut self, item: &Item, names: &[String]) {
        match item {
            Item::Value(value) if value.settled => {
                self.boxed(&value_text(value).en, &format!("rx=\"5\" fill=\"{}\"", FILLS[tone(value)]), "#171b22", 4);
            }
            Item::Value(value) => {
                let ink = TONES[tone(value)];
                let frame = format!("rx=\"5\" fill=\"#ffffff\" stroke=\"{ink}\" stroke-dasharray=\"3 2\"");
                self.boxed(&value_text(value).en, &frame, "#171b22", 4);
            }
            Item::Vector(entries) => self.vector(entries, entries),
            Item::Group(items) => items.iter().for_each(|item| self.item(item, names)),
            Item::Yes(text) => self.answer(&text.en, Some(true)),
            Item::No(text) => self.answer(&text.en, Some(false)),
            other => self.answer(&card::text(std::slice::from_ref(other), names).en, None),
        }
    }

    /// Adds grey words, or words with a tick or a cross.
    pub fn answer(&mut self, text: &str, agrees: Option<bool>) {
        let (sign, ink) = match agrees {
            None => ("", "#4b5563"),
            Some(true) => ("✓ ", "#00734f"),
            Some(false) => ("✕ ", "#171b22"),
        };
        let (text, letters) = shortened(&format!("{sign}{text}"));
        let (x, how) = (self.width, "stroke=\"#ffffff\" stroke-width=\"3\" paint-order=\"stroke\"");
        self.svg.push_str(&format!("<text x=\"{x}\" y=\"4\" fill=\"{ink}\" {how}>{text}</text>"));
        self.width += letters * 7 + 6;
    }

    /// Adds a vector, with the entries marked that are greater than `before`.
    pub fn vector(&mut self, entries: &[u64], before: &[u64]) {
        for (at, entry) in entries.iter().enumerate() {
            let grew = *entry > before.get(at).copied().unwrap_or(0);
            let (ground, ink) = if grew { ("#171b22", "#ffffff") } else { ("#e3e7ee", "#171b22") };
            self.boxed(&entry.to_string(), &format!("rx=\"3\" fill=\"{ground}\""), ink, 1);
        }
    }

    fn boxed(&mut self, text: &str, frame: &str, ink: &str, gap: u64) {
        let (text, letters) = shortened(text);
        let (x, width) = (self.width, letters * 8 + 10);
        self.svg.push_str(&format!(
            "<rect x=\"{x}\" y=\"-10\" width=\"{width}\" height=\"{HEIGHT}\" {frame}/>\
             <text x=\"{}\" y=\"4.5\" text-anchor=\"middle\" fill=\"{ink}\" {DATA}>{text}</text>",
            x + width / 2
        ));
        self.width += width + gap;
    }
}

/// A text as markup, and how many narrow letters wide it is.
fn shortened(text: &str) -> (String, u64) {
    let kept: String = text.chars().take(LETTERS).chain(text.chars().nth(LETTERS).map(|_| '…')).collect();
    (markup(&kept).to_string(), kept.chars().map(|letter| if letter >= '\u{2e80}' { 2 } else { 1 }).sum())
}

/// The phrases of a picture. None lies on another, or beyond the picture's right edge.
pub struct Labels {
    right: u64,
    /// The left end, the middle of the height, and the width of each.
    taken: Vec<(u64, u64, u64)>,
}

impl Labels {
    pub fn within(right: u64) -> Labels {
        Labels { right, taken: Vec::new() }
    }

    /// Writes a phrase with its middle at the first of `places` that is free. False if none is.
    pub fn write(&mut self, text: &mut String, phrase: &Phrase, places: &[(u64, u64)]) -> bool {
        let width = phrase.width;
        let left = |x: u64| x.saturating_sub(width / 2).min(self.right.saturating_sub(width));
        let is_free = |(x, y): &(u64, u64)| {
            self.taken
                .iter()
                .all(|(at, high, wide)| y.abs_diff(*high) >= HEIGHT || x + width + 2 <= *at || at + wide + 2 <= *x)
        };
        let Some((x, y)) = places.iter().map(|(x, y)| (left(*x), *y)).find(is_free) else { return false };
        self.taken.push((x, y, width));
        text.push_str(&format!("<g transform=\"translate({x} {y})\">{}</g>\n", phrase.svg));
        true
    }
}
