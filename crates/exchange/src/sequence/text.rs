//! Fits texts into a width. A file cannot know its reader's fonts, so widths are estimated for the widest usual one.

use netsplit_text::words::whole_words;

/// A font of `sequence.css`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Font {
    Title,
    Sentence,
    Strong,
    Label,
    Code,
}

/// The estimated width of a letter, as a share of the font's size.
fn letter_width(letter: char, is_bold: bool, is_monospace: bool) -> f64 {
    let weight = if is_bold { 1.13 } else { 1.0 };
    match letter {
        '\u{2e80}'.. => 1.0,
        _ if is_monospace => 0.603,
        'i' | 'j' | 'l' | 'I' | ' ' | '.' | ',' | ':' | '\'' => 0.31 * weight,
        'f' | 'r' | 't' | '-' | '(' | ')' => 0.39 * weight,
        'm' | 'w' | 'M' | 'W' | '…' => 0.92 * weight,
        'A'..='Z' => 0.7 * weight,
        _ => 0.62 * weight,
    }
}

impl Font {
    fn letter(self, letter: char) -> f64 {
        let size = match self {
            Font::Title => 15.0,
            Font::Sentence | Font::Strong => 13.0,
            Font::Label | Font::Code => 12.0,
        };
        size * letter_width(letter, matches!(self, Font::Title | Font::Strong), self == Font::Code)
    }

    pub fn width(self, text: &str) -> f64 {
        text.chars().map(|letter| self.letter(letter)).sum()
    }

    /// The position of the first letter that does not fit. One letter always fits.
    fn overflow(self, text: &str, most: f64) -> Option<usize> {
        let mut width = 0.0;
        text.char_indices().find_map(|(at, letter)| {
            width += self.letter(letter);
            (at > 0 && width > most).then_some(at)
        })
    }

    /// One line, which ends in an ellipsis after a whole word if the text is too long.
    pub fn shortened(self, text: &str, most: f64) -> String {
        let end = self.overflow(text, most).and_then(|_| self.overflow(text, most - self.letter('…')));
        end.map_or_else(|| text.to_owned(), |end| format!("{}…", whole_words(text, end)))
    }

    /// All of the text. Lines break at spaces and before Chinese characters, and within a word that is too long.
    pub fn wrapped(self, mut text: &str, most: f64) -> Vec<String> {
        let mut lines = Vec::new();
        while let Some(end) = self.overflow(text, most) {
            let fitting = text.char_indices().skip(1).take_while(|(at, _)| *at <= end);
            let breaks = fitting.filter(|(_, letter)| matches!(letter, ' ' | '\u{4e00}'..='\u{9fff}'));
            let words = whole_words(text, end);
            let end = if words.is_empty() { end } else { words.len() };
            let (line, rest) = text.split_at(breaks.last().map_or(end, |(at, _)| at));
            lines.push(line.to_owned());
            text = rest.trim_start();
        }
        lines.extend((!text.is_empty()).then(|| text.to_owned()));
        lines
    }
}
