//! Texts in English and Simplified Chinese. The Chinese always stands beside the English, where the text is written.

/// A text in English and in Simplified Chinese. [`told!`](crate::told) formats one, and [`words`] makes a constant one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Bilingual<T = String> {
    /// In English.
    pub en: T,
    /// In Simplified Chinese.
    pub zh: T,
}

impl Bilingual {
    /// Names one after the other: `n1, n2`.
    pub fn list(names: &[String]) -> Bilingual {
        Bilingual { en: names.join(", "), zh: names.join("、") }
    }

    /// Texts one after the other, with a separator in each language. The Chinese separator may be empty.
    pub fn joined(parts: &[Bilingual], between: Words) -> Bilingual {
        let en = Vec::from_iter(parts.iter().map(|part| part.en.as_str())).join(between.en);
        let zh = Vec::from_iter(parts.iter().map(|part| part.zh.as_str())).join(between.zh);
        Bilingual { en, zh }
    }
}

impl<'a> From<&'a Bilingual> for Bilingual<&'a str> {
    fn from(text: &'a Bilingual) -> Bilingual<&'a str> {
        Bilingual { en: &text.en, zh: &text.zh }
    }
}

/// A constant text in both languages.
pub type Words = Bilingual<&'static str>;

/// Shorthand for [`Words`].
pub const fn words(en: &'static str, zh: &'static str) -> Words {
    Words { en, zh }
}

impl Words {
    /// The text in Simplified Chinese, or in English if the Chinese is empty.
    pub fn chinese(self) -> &'static str {
        if self.zh.is_empty() { self.en } else { self.zh }
    }
}

/// A value, such as an error, that has a text in both languages. If it implements `Display`, that prints the English.
pub trait Localise {
    /// The text of this value.
    fn localise(&self) -> Bilingual;
}

impl Localise for Bilingual {
    fn localise(&self) -> Bilingual {
        self.clone()
    }
}

impl Localise for Words {
    fn localise(&self) -> Bilingual {
        Bilingual { en: self.en.to_owned(), zh: self.chinese().to_owned() }
    }
}

/// A sentence in both languages, each with the same gaps, as in `format!`: `told!("votes for {name}", "投票给 {name}")`.
/// Gaps that are [`Bilingual`] themselves are named first: `told!([what], "has {what} at {}", "{} 处是{what}", place)`.
#[macro_export]
macro_rules! told {
    ([$($part:ident),+], $en:literal, $zh:literal $(, $($gap:tt)*)?) => {
        $crate::Bilingual {
            en: {
                let ($($part,)+) = ($(&$part.en,)+);
                format!($en $(, $($gap)*)?)
            },
            zh: {
                let ($($part,)+) = ($(&$part.zh,)+);
                format!($zh $(, $($gap)*)?)
            },
        }
    };
    ($en:literal, $zh:literal $(, $($gap:tt)*)?) => {
        $crate::Bilingual { en: format!($en $(, $($gap)*)?), zh: format!($zh $(, $($gap)*)?) }
    };
}
