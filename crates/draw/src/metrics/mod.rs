//! The widths of texts, for layouts that are made before anything is painted. The page has its browser measure them.
//! Elsewhere, as in the command, in tests and for the plain pages, they are those of the site's typeface, Inter.

mod inter;

use super::palette::Fonts;
use netsplit_text::words::whole_words;
use std::borrow::Cow;
use std::sync::OnceLock;

/// A font of the drawings.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Font {
    /// Labels and notes.
    Small,
    /// Names of messages, captions.
    SmallStrong,
    /// Names of nodes.
    Name,
    /// Values and figures.
    Data,
    /// The sentence above a picture.
    Caption,
    /// That sentence below a title.
    Text,
    /// The few values that a picture is about.
    Large,
}

impl Font {
    /// As canvases take it.
    pub fn css(self, fonts: &Fonts) -> Cow<'_, str> {
        match self {
            Font::Small => Cow::from(&fonts.small),
            Font::SmallStrong => Cow::from(&fonts.small_strong),
            Font::Name | Font::Data => Cow::from(&fonts.name),
            Font::Caption => Cow::from(fonts.name.replacen("13px", "15px", 1)),
            Font::Text => Cow::from(fonts.small.replacen("12px", "13px", 1)),
            Font::Large => Cow::from(fonts.name.replacen("13px", "20px", 1)),
        }
    }

    /// The font that [`Font::css`] gives this text for.
    pub(crate) fn of_css(css: &str) -> Font {
        match css.split_once("px").map_or("", |(weight_and_size, _)| weight_and_size) {
            "600 12" => Font::SmallStrong,
            "600 13" => Font::Name,
            "600 15" => Font::Caption,
            "600 20" => Font::Large,
            "13" => Font::Text,
            _ => Font::Small,
        }
    }

    /// Its size, in CSS pixels.
    pub fn size(self) -> f64 {
        match self {
            Font::Small | Font::SmallStrong => 12.0,
            Font::Name | Font::Data | Font::Text => 13.0,
            Font::Caption => 15.0,
            Font::Large => 20.0,
        }
    }

    /// Whether it is heavier than usual text.
    pub(crate) fn is_bold(self) -> bool {
        !matches!(self, Font::Small | Font::Text)
    }

    /// The width of a text, in whole CSS pixels.
    pub fn width(self, text: &str) -> f64 {
        self.exact_width(text).ceil()
    }

    /// The same before it is rounded up.
    pub(crate) fn exact_width(self, text: &str) -> f64 {
        let measured = MEASURE.get().and_then(|measure| measure(text, self));
        measured.unwrap_or_else(|| self.size() * inter::width(text, self.is_bold()))
    }

    /// A text that is at most `most` pixels wide, ending in an ellipsis if it was shortened.
    pub fn shortened(self, text: &str, most: f64) -> String {
        if self.width(text) <= most {
            return text.to_owned();
        }
        // No letter is narrower than 2 px, so the rest of a huge text need not be measured.
        let ends: Vec<usize> = text.char_indices().map(|(at, _)| at).take((most / 2.0) as usize + 1).collect();
        let cut = |end: usize| format!("{}…", &text[..end]);
        let fitting = ends.partition_point(|end| self.width(&cut(*end)) <= most);
        let Some(&end) = ends[..fitting].last() else { return String::new() };
        let words = whole_words(text, end);
        // The beginning of a single word says more than nothing. The beginning of a number would be another number.
        let is_one_word = words.is_empty() && !text[..end].ends_with(|letter: char| letter.is_ascii_digit());
        cut(if is_one_word { end } else { words.strip_suffix(" (").unwrap_or(words).len() })
    }

    /// A text in at most so many lines of at most `most` pixels. It breaks at spaces and between Chinese characters.
    pub fn wrapped(self, text: &str, most: f64, lines: usize) -> Vec<String> {
        let breaks = text.char_indices().filter(|(_, letter)| matches!(letter, ' ' | '\u{4e00}'..='\u{9fff}'));
        let fitting = breaks.map(|(at, _)| at).take_while(|at| self.width(&text[..*at]) <= most);
        match (lines > 1 && self.width(text) > most).then(|| fitting.last()).flatten() {
            Some(at) => [vec![text[..at].to_owned()], self.wrapped(text[at..].trim_start(), most, lines - 1)].concat(),
            None => vec![self.shortened(text, most)],
        }
    }
}

/// Measures a text, or returns nothing where it cannot.
type Measure = fn(&str, Font) -> Option<f64>;

static MEASURE: OnceLock<Measure> = OnceLock::new();

/// Has all texts measured by this function from now on. Only the first call counts.
pub fn measure_texts_with(measure: Measure) {
    MEASURE.get_or_init(|| measure);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_font_is_known_by_its_css() {
        let fonts = crate::palette::Palette::from_tokens(|_| None).fonts;
        for font in [Font::Small, Font::SmallStrong, Font::Name, Font::Caption, Font::Text, Font::Large] {
            assert_eq!(Font::of_css(&font.css(&fonts)), font);
        }
    }

    #[test]
    fn a_shortened_text_fits_and_says_so() {
        assert_eq!(Font::Data.shortened("x=1", 100.0), "x=1");
        assert_eq!(Font::Data.shortened(&"值".repeat(100_000), 55.0), "值值值…");
        assert_eq!(Font::Data.shortened("x=1", 2.0), "");
        assert_eq!(Font::Data.shortened("k0=19 (c2)", Font::Data.width("k0=19 (…")), "k0=19…");
    }
}
