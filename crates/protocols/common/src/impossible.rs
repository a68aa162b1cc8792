//! Errors for settings that a protocol cannot work with, and the common checks.

use crate::{Words, words};
use netsplit_sim::Span;
use netsplit_text::{Bilingual, Localise};
use std::fmt;
use std::ops::RangeInclusive;

/// A setting that a protocol cannot work with.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Impossible {
    /// The setting's name.
    pub setting: &'static str,
    /// What is wrong with it, and what would be accepted, with placeholders like `{least}`.
    pub words: Words,
    /// The values of the placeholders.
    pub gaps: Vec<(&'static str, String)>,
    /// The line and column of the error, from 1, if the setting is a text of several lines.
    pub place: Option<(u32, u32)>,
}

impl Impossible {
    /// A setting, and what is wrong with it.
    pub fn new(setting: &'static str, words: Words) -> Impossible {
        Impossible { setting, words, gaps: Vec::new(), place: None }
    }
    /// The same with a finished sentence.
    pub fn told(setting: &'static str, Bilingual { en, zh }: Bilingual) -> Impossible {
        Impossible::new(setting, words("{en}", "{zh}")).with("zh", zh).with("en", en)
    }
    /// Sets the value of a placeholder.
    #[must_use]
    pub fn with(mut self, gap: &'static str, value: impl fmt::Display) -> Impossible {
        self.gaps.push((gap, value.to_string()));
        self
    }
    /// What is wrong, in Simplified Chinese.
    pub(crate) fn chinese(&self) -> String {
        self.fill(self.words.chinese())
    }
    fn fill(&self, text: &str) -> String {
        self.gaps.iter().fold(text.to_owned(), |text, (gap, value)| text.replace(&format!("{{{gap}}}"), value))
    }
}

impl Localise for Impossible {
    fn localise(&self) -> Bilingual {
        Bilingual { en: self.fill(self.words.en), zh: self.chinese() }
    }
}

/// What is wrong, in English.
impl fmt::Display for Impossible {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.fill(self.words.en))
    }
}

/// With a shorter interval, a run would consist only of timer events.
const SHORTEST: Span = Span::millis(1);

/// Rejects an interval that is too short for a repeating timer.
pub fn long_enough(setting: &'static str, span: Span) -> Result<(), Impossible> {
    if span >= SHORTEST {
        return Ok(());
    }
    let words = words("{span} is too short: {least} at least", "{span} 太短：至少 {least}");
    Err(Impossible::new(setting, words).with("span", span).with("least", SHORTEST))
}

/// Refuses a range of times that ends before it begins.
pub fn in_order(setting: &'static str, (low, high): (Span, Span)) -> Result<(), Impossible> {
    if low <= high {
        return Ok(());
    }
    let words = words(
        "the range ends at {high}, before it begins at {low}: the shorter first",
        "范围止于 {high}，早于起点 {low}：较短的写在前面",
    );
    Err(Impossible::new(setting, words).with("high", high).with("low", low))
}

/// Rejects a value outside a range.
pub fn within<T: PartialOrd + fmt::Display>(
    setting: &'static str,
    given: T,
    range: RangeInclusive<T>,
) -> Result<(), Impossible> {
    if range.contains(&given) {
        return Ok(());
    }
    let words = words("{given} is not possible: from {least} to {most}", "不能是 {given}：须在 {least} 到 {most} 之间");
    Err(Impossible::new(setting, words).with("given", given).with("least", range.start()).with("most", range.end()))
}

/// Rejects a cast that has no node for a required part.
pub fn somebody(part: &'static str, nodes: usize) -> Result<(), Impossible> {
    if nodes > 0 {
        return Ok(());
    }
    let words = words("there must be at least 1 {part}", "至少需要 1 个 {part}");
    Err(Impossible::new(part, words).with("part", part))
}
