//! The entries of the logs, the line of what is committed, and the data.
//!
//! The green line follows the last entry that any node has committed. An entry that conflicts with a committed one is
//! struck out in a red frame, and the line passes before it.

use super::{GAP, HEAD, LINE, Table};
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::phrase::{HEIGHT, Look, Phrase};
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use crate::wrong;
use netsplit_analysis::picture::{LogCell, LogRow, NoEffect, Read, value_text};
use netsplit_sim::card::{Item, Row, words};
use netsplit_sim::{NodeId, told};

/// The least width of a column, in pixels.
const NARROWEST: f64 = 44.0;
/// The least width of a column that has only the terms.
const TERM_ONLY: f64 = 18.0;
/// The last so many entries of each log decide the width.
const MEASURED: usize = 12;
/// The ring takes at most so many empty columns, and leaves at least so many columns.
const LENT: u64 = 2;
const KEPT: u64 = 3;

/// The arguments tell commands apart, so the name is shortened first: `w 0 3`.
fn abbreviated(command: &str) -> String {
    let parts = command.split_once(' ').filter(|(name, _)| name.chars().all(char::is_alphabetic));
    parts.map_or_else(|| command.to_owned(), |(name, rest)| format!("{name:.1} {rest}"))
}

/// The box of an entry that conflicts with a committed one. It has lost the colour of its value.
pub(super) fn conflicting(rect: Rect) -> Shape {
    let corner = (rect.size.y / 4.0).min(6.0);
    Shape::Box { rect, corner, fill: Some(Colour::Surface), pen: Some(Pen::dashed(Colour::Danger, 1.5)) }
}

impl Table<'_> {
    /// As many indexes as fit, up to the end of the longest log. They move to keep a conflict in view.
    pub(super) fn choose_window(&mut self) {
        let free = self.end - self.entries;
        if free < NARROWEST / 2.0 {
            return;
        }
        let all = || self.rows.iter().flat_map(|row| row.entries.iter().rev().take(MEASURED));
        // A note may quote a command.
        let shortened = if self.has_subject() && self.is_wide { str::to_owned } else { abbreviated };
        let commands = all().map(|it| shortened(self.setting.lang.either(&it.command)));
        let longest = commands.max_by_key(String::len).unwrap_or_default();
        let term = if self.has_two_lines() || all().all(|it| it.term.is_none()) { 0.0 } else { 22.0 };
        // In steps, so that columns seldom change their width.
        let wanted = (Font::Small.width(&longest) / 4.0).ceil() * 4.0 + term + 9.0;
        let least = match (self.is_ring && self.is_wide, self.view.logs.has_slots) {
            (true, true) => 70.0,
            (true, false) => (free / 10.5).clamp(52.0, 90.0),
            (false, _) => NARROWEST,
        };
        let mut count = (free / wanted.clamp(least, if self.is_wide { 118.0 } else { 64.0 })).max(1.0) as u64;
        let mut last = self.rows.iter().filter_map(|row| row.last).max().unwrap_or(0);
        // A question is about the whole logs, by hand or from a given start. Narrow columns show them as a book does.
        let is_question = self.setting.has_inboxes || all().any(|it| it.is_bare);
        if is_question && !self.view.logs.has_slots && all().all(|it| it.term.is_some()) && last > count {
            count = count.max(last.min((free / TERM_ONLY) as u64));
            self.has_only_terms = free / (count as f64) < NARROWEST;
        }
        if let Some((wrong, _)) = self.view.logs.wrong {
            let after = if self.has_subject() { count.saturating_sub(2) } else { (count - 1) / 2 };
            last = last.clamp(wrong, wrong + after);
        } else if let Some(index) = self.view.logs.divergence().or(self.told_deletion()) {
            last = last.min(index + count.saturating_sub(2));
        }
        // A short log of somebody's own commands has room to spell them out.
        if self.view.logs.caption.is_none() {
            count = count.min(last.max((free / 110.0).ceil() as u64));
        }
        self.cell.x = free / count as f64;
        let lent = self.columns_for_ring(count, last);
        count -= lent;
        self.role += self.cell.x * lent as f64;
        self.entries += self.cell.x * lent as f64;
        self.window = last.saturating_sub(count) + 1..last.max(count) + 1;
    }

    /// How many of `count` columns go to the ring. In a run that is told, its labelled arrows need the room more than a
    /// short log does. A lesson lends none, because its seats would move as the log grows.
    fn columns_for_ring(&self, count: u64, last: u64) -> u64 {
        let setting = self.setting;
        let is_told = setting.caption != Some(Font::Caption) && !setting.is_of_problem && !setting.has_inboxes;
        if !is_told || setting.is_of_lesson || !self.is_ring || !self.is_wide {
            return 0;
        }
        // What an entry has replaced stands beside it, after a word.
        let replaced = self.rows.iter().map(|row| row.overwritten.len() as u64).max().unwrap_or(0);
        let needed = last.saturating_add(if replaced > 0 { replaced + 2 } else { 0 });
        count.saturating_sub(needed.max(KEPT)).min(LENT)
    }

    /// The first index at which an entry has just been overwritten, if a note stands here.
    fn told_deletion(&self) -> Option<u64> {
        let indexes = self.rows.iter().filter_map(|row| row.overwritten.first()).map(|entry| entry.index);
        if self.has_subject() { indexes.min() } else { None }
    }

    fn entry_height(&self) -> f64 {
        (self.band_height() - 2.0).min((self.band_height() - 10.0).max(2.0 * LINE + 2.0))
    }
    fn has_two_lines(&self) -> bool {
        self.entry_height() >= 2.0 * LINE
    }

    /// The box of an entry in the row whose middle is at `y`.
    fn rect(&self, index: u64, y: f64) -> Rect {
        let x = self.entries + self.cell.x * ((index - self.window.start) as f64 + 0.5);
        Rect { middle: point(x, y), size: point(self.cell.x - GAP.min(self.cell.x / 7.0), self.entry_height()) }
    }

    /// The heads of the columns.
    pub(super) fn heads(&mut self) {
        // The ground of a side begins just above the rows.
        let raised = if self.is_ring && !self.setting.planned.is_empty() { GAP / 2.0 } else { 0.0 };
        let (lang, logs, y) = (self.setting.lang, self.view.logs, self.body.corner().y - HEAD / 2.0 - raised);
        if !self.window.is_empty() {
            let word =
                lang.of(if logs.has_slots { words("slot", "槽位") } else { words("log index", "日志索引") });
            self.write(word, (point(self.entries - GAP, y), Align::End), self.entries, Font::Small, Colour::Muted);
        }
        for index in self.window.clone() {
            let is_wrong = logs.wrong.as_ref().is_some_and(|(wrong, _)| *wrong == index);
            let (at, colour) = (self.rect(index, y).middle, if is_wrong { Colour::Danger } else { Colour::Muted });
            self.write(&index.to_string(), (at, Align::Middle), self.cell.x, Font::SmallStrong, colour);
        }
        let has_data = self.rows.iter().filter_map(|row| row.data.as_ref()).any(|data| !data.items.is_empty());
        if let Some(left) = self.data.filter(|_| has_data) {
            let at = point(left.midpoint(self.body.at(1.0, 0.0).x) + GAP, y);
            self.write(lang.of(words("data", "数据")), (at, Align::Middle), NARROWEST, Font::Small, Colour::Muted);
        }
    }

    /// The left edge of an index's column, or the nearest edge in view.
    fn edge(&self, index: u64) -> f64 {
        self.entries + self.cell.x * (index.clamp(self.window.start, self.window.end) - self.window.start) as f64
    }

    /// A line through all rows after the last committed entry, with a word at its foot. In a row with conflicting entries,
    /// it passes before those.
    pub(super) fn commit_line(&mut self) {
        let (lang, logs) = (self.setting.lang, self.view.logs);
        let Some(index) = logs.committed.filter(|index| *index > 0 && !self.window.is_empty()) else { return };
        let next = index.saturating_add(1);
        let x = self.edge(next);
        let (top, y) = (self.body.corner().y - GAP, self.body.at(0.0, 1.0).y + HEAD / 2.0 + 1.0);
        let word = if logs.has_slots { told!("chosen", "已选定") } else { told!("committed", "已提交") };
        let text = if (self.window.start..=self.window.end).contains(&next) {
            let mut points = vec![point(x, top)];
            for (nth, row) in self.rows.iter().enumerate() {
                let Some(own) = row
                    .first_conflicting()
                    .or(logs.uncommitted_wrong_at(row))
                    .filter(|own| *own < next && !logs.has_slots)
                else {
                    continue;
                };
                let [above, below] = [self.top(nth), self.top(nth + 1)];
                // The row above may have made the same detour.
                if points.pop_if(|last| (last.y - above).abs() < 0.5).is_none() {
                    points.push(point(x, above));
                }
                points.extend([point(self.edge(own), above), point(self.edge(own), below), point(x, below)]);
            }
            points.push(point(x, y + LINE / 2.0));
            for pair in points.windows(2).filter(|pair| pair[0] != pair[1]) {
                self.add(Shape::line(pair[0], pair[1], Pen::COMMITTED));
            }
            word
        } else {
            told!([word], "{word} up to {index}", "{word}到 {index}")
        };
        self.write(
            lang.either(&text),
            (point(x - GAP, y), Align::End),
            x - GAP,
            Font::SmallStrong,
            Pen::COMMITTED.colour,
        );
        if next < self.window.end && self.rows.iter().any(|row| row.last > Some(index)) {
            let word = lang.of(words("not yet", "尚未"));
            self.write(word, (point(x + GAP, y), Align::Start), self.end - x + 3.0, Font::Small, Colour::Muted);
        }
    }

    pub(super) fn log(&mut self, row: &LogRow, y: f64) {
        if self.window.is_empty() {
            return;
        }
        let (lang, last, wrong) = (self.setting.lang, row.last.unwrap_or(0), self.view.logs.wrong_at(row.node));
        let first = self.window.start;
        if row.compacted >= first {
            let rect = self.rect(first, y).union(self.rect(row.compacted.min(self.window.end - 1), y));
            self.add(Shape::filled(rect, 6.0, Colour::Tone(0)));
            let word = lang.of(words("snapshot", "快照"));
            let mut at = rect.middle;
            if self.has_two_lines() {
                let range = lang.pick(told!("1 to {}", "1 至 {}", row.compacted));
                let below = at.plus(point(0.0, LINE / 2.0));
                self.write(&range, (below, Align::Middle), rect.size.x, Font::Small, Colour::OnTone);
                at.y -= LINE / 2.0;
            }
            self.write(word, (at, Align::Middle), rect.size.x, Font::Small, Colour::OnTone);
        }
        let is_behind = last < first
            && wrong != Some(first)
            && (last > 0 || !self.is_ring || (first > 1 && !self.view.logs.has_slots));
        for index in self.window.clone().filter(|index| *index > row.compacted && !is_behind) {
            let rect = self.rect(index, y);
            match row.entry(index) {
                Some(entry) if entry.is_bare || self.has_only_terms => self.bare_entry(entry, rect),
                Some(entry) => self.entry(row, entry, rect),
                // The node has this entry, but does not show it.
                None if index <= last && !self.view.logs.has_slots => {
                    self.add(Shape::filled(rect, 6.0, Colour::PaleTone(0)));
                    self.write("…", (rect.middle, Align::Middle), rect.size.x, Font::Small, Colour::Muted);
                }
                None => {}
            }
        }
        if let Some((phrase, rect)) = self.overwritten(row, y) {
            self.add(Shape::phrase(phrase, rect.middle, Align::Middle));
        }
        let filled = self.window.clone().filter(|index| *index <= last.max(wrong.unwrap_or(0))).count();
        let mut end = self.entries + self.cell.x * filled as f64;
        if is_behind {
            let (text, at) = (lang.pick(row.end()), point(self.entries + GAP, y));
            let limit = wrong.map_or(self.end, |index| self.rect(index, y).corner().x);
            self.write(&text, (at, Align::Start), limit - at.x, Font::Small, Colour::Muted);
            end = end.max(at.x + Font::Small.width(&text));
        }
        if let Some(index) = wrong {
            let (mut rect, pen) = (self.rect(index, y), Some(Pen::solid(Colour::Danger, 2.5)));
            // It lacks the committed entries after that one, too.
            if let Some(committed) = self.view.logs.committed.filter(|it| self.is_ring && index > last && *it > index) {
                rect = rect.union(self.rect(committed.min(self.window.end - 1), y));
            }
            self.add(Shape::Box { rect: rect.grown(2.5), corner: 8.0, fill: None, pen });
            if index > last {
                let word = lang.of(words("missing", "缺失"));
                let word = if Font::Small.width(word) <= rect.size.x { word } else { lang.of(words("none", "无")) };
                self.write(word, (rect.middle, Align::Middle), rect.size.x, Font::Small, Colour::Danger);
            }
        }
        if !self.is_ring {
            self.tag(row.node, point(end + GAP, y));
        }
        if let Some((left, data)) = self.data.zip(row.data.as_ref()) {
            self.keys(data, point(left, y), row.read);
        }
    }

    /// An entry that is only its term.
    fn bare_entry(&mut self, entry: &LogCell, rect: Rect) {
        self.add(match entry.no_effect {
            Some(NoEffect::Conflict) => conflicting(rect),
            _ => Shape::Value { rect, tone: entry.tone, is_settled: entry.is_committed },
        });
        let font = if rect.size.x.min(rect.size.y) < 36.0 { Font::SmallStrong } else { Font::Caption };
        let ink = if entry.is_committed { Colour::OnTone } else { Colour::Text };
        self.write(entry.term.as_deref().unwrap_or_default(), (rect.middle, Align::Middle), rect.size.x, font, ink);
    }

    /// What the last entry has replaced, struck out beside it, if that fits.
    pub(super) fn overwritten(&self, row: &LogRow, y: f64) -> Option<(Phrase, Rect)> {
        let old = row.overwritten.first().filter(|it| row.last == Some(it.index) && self.window.contains(&it.index))?;
        let lang = self.setting.lang;
        let mut phrase = Phrase::of(lang.of(words("← replaced", "← 覆盖了")).to_owned(), Look::Note, false);
        let left = self.rect(old.index, y).at(1.0, 0.5).x + 1.5 * GAP;
        for entry in &row.overwritten {
            let struck = Phrase::of(lang.either(&entry.command).to_owned(), Look::Struck(entry.tone), false);
            if entry.index > old.index && left + phrase.width + GAP + struck.width > self.end {
                break;
            }
            phrase.append(struck);
        }
        let rect = Rect::from_corner(point(left, y - HEIGHT / 2.0), point(phrase.width, HEIGHT));
        (self.is_ring && self.cell.y >= HEIGHT && left + phrase.width <= self.end).then_some((phrase, rect))
    }

    /// Places the node's tag from `at` on, if it has one and that fits.
    fn tag(&mut self, node: NodeId, at: Point) {
        let right = self.data.unwrap_or(self.body.at(1.0, 0.0).x) + 1.0;
        let size = self.setting.tag(node).map(wrong::size).filter(|it| at.x + it.x <= right);
        self.scene.tags.push((node, size.map(|size| Rect { middle: at.plus(point(size.x / 2.0, 0.0)), size })));
    }

    fn entry(&mut self, row: &LogRow, entry: &LogCell, rect: Rect) {
        let ink = if entry.is_committed { Colour::OnTone } else { Colour::Text };
        self.add(match entry.no_effect {
            Some(NoEffect::Conflict) => conflicting(rect),
            Some(_) => Shape::Value { rect, tone: 0, is_settled: entry.is_committed },
            None => Shape::Value { rect, tone: entry.tone, is_settled: entry.is_committed },
        });
        let (mut at, mut room) = (rect.middle, rect.size.x - 3.0);
        match self.term(row, entry, if self.has_two_lines() { room - 2.0 } else { 0.0 }) {
            Some(term) if self.has_two_lines() => {
                // The terms show why entries conflict.
                let reason = entry.no_effect.filter(|it| *it != NoEffect::Conflict);
                let term = reason.map_or(term, |it| self.setting.lang.pick(it.word()));
                let half = (rect.size.y / 5.0).max(LINE / 2.0);
                self.write(&term, (at.plus(point(0.0, half)), Align::Middle), room, Font::Small, ink);
                at.y -= half;
            }
            Some(term) => {
                let width = Font::Small.width(&term).min(room / 2.0);
                self.write(&term, (rect.at(1.0, 0.5).minus(point(3.0, 0.0)), Align::End), width, Font::Small, ink);
                (at.x, room) = (at.x - width / 2.0 - 1.5, room - width - 3.0);
            }
            None => {}
        }
        let whole = self.setting.lang.either(&entry.command);
        let command = if Font::Small.width(whole) <= room { whole.to_owned() } else { abbreviated(whole) };
        let mut fonts = [Font::Caption, Font::SmallStrong].into_iter().skip(if self.is_ring && entry.tone != 0 {
            usize::from(rect.size.y < 36.0)
        } else {
            2
        });
        let font = fonts.find(|font| font.width(&command) + 3.0 <= room).unwrap_or(Font::Small);
        self.write(&command, (at, Align::Middle), room, font, ink);
        if entry.no_effect.is_some() {
            let half = point(font.width(&command).min(room) / 2.0, 0.0);
            self.add(Shape::Strike { start: at.minus(half), end: at.plus(half), colour: ink });
        }
    }

    /// A term is spelt out if that fits into `room`. A ballot is written only where it begins.
    fn term(&self, row: &LogRow, entry: &LogCell, room: f64) -> Option<String> {
        let term = entry.term.as_ref().filter(|_| self.view.direction.shows_figures())?;
        let begins =
            entry.index == self.window.start || row.entry(entry.index - 1).is_none_or(|it| it.term != entry.term);
        let (long, short) = match self.view.logs.has_slots {
            true => (told!("ballot {term}", "提案 {term}"), begins.then(|| term.clone())),
            false => (told!("term {term}", "任期 {term}"), Some(format!("t{term}"))),
        };
        Some(self.setting.lang.pick(long)).filter(|long| short.is_some() && Font::Small.width(long) <= room).or(short)
    }

    /// The data is bare text after an arrow, so that nobody takes it for more entries. A read frames it.
    fn keys(&mut self, data: &Row, mut left: Point, read: Option<Read>) {
        let lines = data.items.len().min((self.band_height() / LINE) as usize);
        if lines > 0 {
            self.add(Shape::arrow(left, left.plus(point(LINE, 0.0)), Pen::solid(Colour::StrongLine, 1.0)));
        }
        let right = self.body.at(1.0, 0.0).x + if read.is_some() { -2.0 } else { GAP };
        if let Some(read) = read {
            let (word, pen) = match read {
                Read::Waiting => (words("waiting", "等待中"), Pen::dashed(Colour::Muted, 1.5)),
                Read::Answered => (words("read", "读取"), Pen::solid(Colour::Ok, 2.0)),
            };
            let half = self.band_height() / 2.0;
            let rect = Rect::between(left.plus(point(LINE, -half)), point(right, left.y + half));
            self.add(Shape::Box { rect, corner: 6.0, fill: None, pen: Some(pen) });
            if LINE * (lines + 1) as f64 <= rect.size.y {
                let at = left.plus(point(LINE + GAP, -LINE * lines as f64 / 2.0));
                self.write(self.setting.lang.of(word), (at, Align::Start), rect.size.x, Font::SmallStrong, pen.colour);
                left.y += LINE / 2.0;
            }
        }
        for (nth, item) in data.items.iter().take(lines).enumerate() {
            let Item::Value(value) = item else { continue };
            let at = left.plus(point(LINE + GAP, LINE * (nth as f64 - (lines - 1) as f64 / 2.0)));
            let more = if nth + 1 == lines && lines < data.items.len() { " …" } else { "" };
            let (text, room) = (self.setting.lang.pick(value_text(value)) + more, right - at.x);
            self.write(&text, (at, Align::Start), room, Font::Data, Colour::Text);
        }
    }
}
