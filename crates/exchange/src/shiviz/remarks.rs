//! What the reader of a log must know about how it was read.

use super::layout::{has_clocks, lines};
use netsplit_text::{Bilingual, Localise, told};
use std::ops::Range;

/// Something that was left out or guessed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Remark {
    /// Lines that belong to no event.
    LeftOut {
        /// How many.
        lines: u32,
        /// The first of them, from 1.
        first: u32,
    },
    /// Lines with a clock that the parser does not fit: events are missing.
    ClocksLeftOut {
        /// How many.
        lines: u32,
        /// The first of them, from 1.
        first: u32,
    },
    /// The texts could stand before their clocks or after them.
    Guessed {
        /// Whether each text was given to the clock before it.
        clock_first: bool,
    },
    /// In a log that GoVector appended to, some hosts started more often than others.
    UnevenStarts,
}

impl Localise for Remark {
    fn localise(&self) -> Bilingual {
        let counted = |lines: u32| if lines == 1 { "1 line".to_owned() } else { format!("{lines} lines") };
        match *self {
            Remark::LeftOut { lines, first } => Bilingual {
                en: format!("left out: {} without an event, beginning with line {first}", counted(lines)),
                zh: format!("已略去 {lines} 行不属于任何事件的内容，始于第 {first} 行"),
            },
            Remark::ClocksLeftOut { lines, first } => Bilingual {
                en: format!(
                    "left out: {} with a clock that the parser does not fit, beginning with line {first}",
                    counted(lines)
                ),
                zh: format!("已略去 {lines} 行含有时钟但不符合解析式的内容，始于第 {first} 行"),
            },
            Remark::Guessed { clock_first: true } => told!(
                "the log begins and ends with a text; each text was given to the clock before it. If that is wrong, \
                 name a parser",
                "日志首尾都是文字，已把每行文字归入它前面的时钟。如果不对，请指定解析式"
            ),
            Remark::Guessed { clock_first: false } => told!(
                "the log begins and ends with a text; each text was given to the clock after it. If that is wrong, \
                 name a parser",
                "日志首尾都是文字，已把每行文字归入它后面的时钟。如果不对，请指定解析式"
            ),
            Remark::UnevenStarts => told!(
                "some hosts started more often than others; the first start of each was put into the first execution, \
                 and so on",
                "各主机的启动次数不同；已把每个主机的第一次启动归入第一个执行，依此类推"
            ),
        }
    }
}

/// Counts the lines that no event covers: how many, and the first. Blank lines do not count.
#[derive(Default)]
pub(super) struct LeftOut {
    plain: Option<(u32, u32)>,
    with_clock: Option<(u32, u32)>,
}

impl LeftOut {
    /// Counts the lines that lie wholly within a gap between events. The gap begins in the line with that number.
    pub fn count(&mut self, text: &str, gap: Range<usize>, first_line: u32) {
        let between = text.get(gap.clone()).unwrap_or_default();
        for (number, (start, line)) in (first_line..).zip(lines(between)) {
            let whole = (start > 0 || gap.start == 0 || text[..gap.start].ends_with('\n'))
                && (start + line.len() < between.len() || gap.end == text.len() || text[gap.end..].starts_with('\n'));
            if whole && !line.trim().is_empty() {
                let counter = if has_clocks(line) { &mut self.with_clock } else { &mut self.plain };
                *counter = Some(counter.map_or((1, number), |(lines, first)| (lines + 1, first.min(number))));
            }
        }
    }

    pub fn remarks(self) -> impl Iterator<Item = Remark> {
        let with_clock = self.with_clock.map(|(lines, first)| Remark::ClocksLeftOut { lines, first });
        with_clock.into_iter().chain(self.plain.map(|(lines, first)| Remark::LeftOut { lines, first }))
    }
}
