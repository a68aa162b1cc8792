//! Lays out one lane of a ruler. Its first track has the clock with its wait, and the bars. Its second has the requests, or
//! else the plain bars and those that would hide a clock. Curves take both.

use super::labels::{Labels, PADDING};
use super::scale::TimeScale;
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::phrase::{HEIGHT, Phrase};
use crate::scene::setting::Setting;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use netsplit_analysis::picture::tone;
use netsplit_protocols::picture::{Emphasis, Gauge, Interval, Lane, Ruler};
use netsplit_sim::card::{Item, Words, text, words};
use netsplit_sim::{Time, told};

/// The height of a bar where there is room, in pixels.
const BAR: f64 = 34.0;
/// The distance between a label and the edge of its box.
const INSET: f64 = PADDING + 3.0;
/// A note keeps so much room for a figure, so that it does not wrap anew whenever the figure grows.
const FIGURE: f64 = 52.0;
/// The diameter of a tick.
const TICK: f64 = 9.0;
/// The height of a verdict where there is room.
const VERDICT: f64 = 72.0;
/// The tones of clocks and curves, and of what is wrong.
const BLUE: usize = 2;
const RED: usize = 7;

/// How many tracks a lane has. That must not change during a run.
pub(super) fn tracks(ruler: &Ruler, lane: &Lane) -> f64 {
    if ruler.gauge == Some(Gauge::Offset) || lane.arrivals.is_some() || lane.doubt.is_some() || lane.requests.is_some()
    {
        2.0
    } else {
        1.0
    }
}

pub(super) struct LaneLayout<'a> {
    pub ruler: &'a Ruler,
    pub lane: &'a Lane,
    pub rect: Rect,
    pub scale: &'a TimeScale,
    pub setting: &'a Setting<'a>,
}

impl LaneLayout<'_> {
    pub fn add(&self, labels: &mut Labels, shapes: &mut Vec<Shape>) {
        let (lane, first) = (self.lane, self.track(0));
        let outages: Vec<_> = self.spans(&lane.outages, self.rect.grown(-1.0)).collect();
        shapes.extend(outages.iter().map(|(_, rect)| Shape::filled(*rect, 0.0, Colour::Well)));
        let y = self.baseline();
        shapes.push(self.level_line(y, Pen::solid(Colour::Line, 1.0)));
        self.add_curves(shapes);
        self.add_clock(labels, shapes);
        self.add_wait(labels, shapes);
        if self.role().is_none() {
            self.add_note(labels);
        }
        let is_tall = self.ruler.gauge.is_some() && lane.arrivals.is_some();
        let is_second_free = self.ruler.gauge.is_none() && lane.requests.is_none() && tracks(self.ruler, lane) > 1.0;
        let (lower, upper): (Vec<_>, Vec<_>) = lane
            .bars
            .iter()
            .cloned()
            .partition(|bar| is_second_free && (bar.emphasis == Emphasis::Plain || lane.doubt.is_some()));
        if is_second_free && lane.arrivals.is_some() {
            self.add_verdicts(&upper, labels, shapes);
        } else {
            self.add_bars(&upper, if is_tall { self.gauge_rect() } else { first }, labels, shapes);
        }
        self.add_bars(&lower, self.track(1), labels, shapes);
        self.add_bars(lane.requests.as_deref().unwrap_or_default(), self.track(1), labels, shapes);
        for x in lane.ticks.iter().filter(|_| self.ruler.gauge.is_some()).map(|time| self.scale.x(*time)) {
            let size = point(1.0, 1.0).times(TICK.min(self.rect.size.y / 8.0));
            shapes.push(Shape::filled(Rect { middle: point(x, y), size }, TICK, Colour::Text));
        }
        if is_tall && let Some(last) = lane.ticks.last() {
            self.add_footnote(words("last heartbeat", "最近的心跳"), self.scale.x(*last), Colour::Text, labels);
        }
        for (outage, rect) in outages {
            let phrase = self.setting.phrase(&outage.label, f64::INFINITY);
            let width = rect.size.x.min(phrase.width + 2.0 * INSET + 1.0);
            let mut places = [0.0, rect.size.x - width].into_iter().flat_map(|shift| {
                let best = if is_tall { rect.corner().y + HEIGHT / 2.0 } else { self.track(1).middle.y };
                let heights = [best, first.middle.y, rect.middle.y];
                heights
                    .map(|y| Rect { middle: point(rect.corner().x + shift + width / 2.0, y), size: point(width, 0.0) })
            });
            places.any(|place| self.inside(&phrase, place, Colour::Well, labels));
        }
        if is_tall && self.rect.size.y >= 2.0 * HEIGHT {
            let (word, at) = (
                self.setting.lang.of(words("timeout", "超时")),
                self.gauge_rect().at(1.0, 0.0).minus(point(PADDING, 0.0)),
            );
            labels.place(
                Shape::text(word.to_owned(), at, Align::End, Font::SmallStrong, Colour::Text),
                Some(Colour::Surface),
            );
        }
    }

    /// A note that measures nothing says what the node is.
    pub fn role(&self) -> Option<&str> {
        match &self.lane.note[..] {
            [Item::Note(role)] if self.ruler.gauge.is_none() => Some(self.setting.lang.either(role)),
            _ => None,
        }
    }

    /// Writes a word below the baseline, if the lane has room there.
    pub fn add_footnote(&self, word: Words, x: f64, ink: Colour, labels: &mut Labels) {
        // Below the last lane is the axis.
        let at = point(x, (self.baseline() + 14.0).min(self.rect.at(0.0, 1.0).y - 8.0));
        if at.y >= self.baseline() + 10.0 {
            let label = Shape::text(self.setting.lang.of(word).to_owned(), at, Align::Start, Font::SmallStrong, ink);
            labels.place_near(&label, x, None);
        }
    }

    /// The note stands to the right of now, in as many lines as fit. It goes to the left only if its first item does not fit.
    fn add_note(&self, labels: &mut Labels) {
        let now = Rect { middle: point(self.scale.x(self.ruler.now), self.rect.middle.y), size: point(4.0, 0.0) };
        let room = self.rect.at(1.0, 0.0).x - now.at(1.0, 0.0).x - INSET - PADDING;
        let mut lines: Vec<Phrase> = Vec::new();
        for item in self.lane.note.chunks(1).map(|item| self.setting.phrase(item, f64::INFINITY)) {
            match lines.last_mut() {
                Some(line) if line.width + INSET + item.width.max(FIGURE) <= room => line.append(item),
                Some(_) if item.width > room => break,
                _ => lines.push(item),
            }
        }
        lines.truncate((self.rect.size.y / HEIGHT).max(1.0) as usize);
        for (nth, line) in lines.iter().enumerate() {
            let shift = HEIGHT * (nth as f64 - (lines.len() - 1) as f64 / 2.0);
            self.beside(line, Rect { middle: now.middle.plus(point(0.0, shift)), ..now }, &[], Colour::Surface, labels);
        }
    }

    /// The box that bars fill on the first or the second track.
    pub fn track(&self, nth: usize) -> Rect {
        let count = tracks(self.ruler, self.lane);
        let height = (self.rect.size.y / count - 1.0).clamp(0.0, BAR);
        let shift = if count > 1.0 { (nth as f64 - 0.5) * (self.rect.size.y / count).min(BAR + 3.0) } else { 0.0 };
        Rect { middle: self.rect.middle.plus(point(0.0, shift)), size: point(self.rect.size.x, height) }
    }

    fn gauge_rect(&self) -> Rect {
        Rect { size: point(self.rect.size.x, self.rect.size.y * 0.7), ..self.rect }
    }
    pub fn baseline(&self) -> f64 {
        match self.ruler.gauge {
            Some(_) if self.lane.arrivals.is_some() => self.gauge_rect().at(0.0, 1.0).y,
            None if tracks(self.ruler, self.lane) > 1.0 => self.track(1).middle.y,
            _ => self.track(0).middle.y,
        }
    }
    fn level_line(&self, y: f64, pen: Pen) -> Shape {
        Shape::line(point(self.rect.corner().x, y), point(self.rect.at(1.0, 0.0).x, y), pen)
    }
    /// A lower lane's labels would reach into its neighbours.
    fn holds_labels(&self) -> bool {
        self.rect.size.y >= HEIGHT - 4.0
    }

    fn add_curves(&self, shapes: &mut Vec<Shape>) {
        if self.ruler.gauge.is_none() || self.lane.arrivals.is_none() {
            return;
        }
        let (base, limit) = (self.baseline(), self.gauge_rect().corner().y);
        let place = |&(time, value): &(Time, i64)| {
            point(self.scale.x_unclamped(time), base + (limit - base) * (value as f64 / 1_000.0).clamp(0.0, 1.0))
        };
        let (left, now) = (self.rect.corner().x, self.scale.x(self.ruler.now));
        shapes.push(self.level_line(limit, Pen::dashed(Colour::Muted, 1.0)));
        for curve in &self.lane.curves {
            let points: Vec<Point> = curve.iter().map(place).collect();
            let past = between(&points, left, now);
            let Some((first, last)) = past.first().copied().zip(past.last().copied()) else { continue };
            let area = [&[point(first.x, base)][..], &past[..], &[point(last.x, base)][..]].concat();
            shapes.push(Shape::Path { points: area, fill: Some(Colour::PaleTone(BLUE)), pen: None });
            shapes.push(Shape::Path { points: past, fill: None, pen: Some(Pen::solid(Colour::Tone(BLUE), 2.0)) });
        }
    }

    /// The latest warning or alarm of a lane that receives arrows, with its box and font. It is large, however short it lasts.
    pub fn verdict(&self) -> Option<(&Interval, Rect, Font)> {
        let bottom = self.track(1).at(1.0, 0.0).minus(point(0.0, 4.0));
        let track = Rect::between(self.rect.corner().max(point(0.0, bottom.y - VERDICT)), bottom);
        let (bar, span) =
            self.spans(&self.lane.bars, track).filter(|(bar, _)| bar.emphasis != Emphasis::Plain).last()?;
        let words = self.setting.lang.pick(text(&bar.label, self.setting.names));
        let is_roomy = Font::Large.width(&words) < track.size.x / 3.0 && track.size.y >= BAR;
        let (font, padding) = if is_roomy { (Font::Large, 60.0) } else { (Font::Name, 2.0 * INSET) };
        let size = point(font.width(&words) + padding, track.size.y);
        let left = span.corner().x.min(bottom.x - size.x).max(track.corner().x);
        Some((bar, Rect::from_corner(point(left, track.corner().y), size), font))
    }

    /// Earlier verdicts have no words.
    fn add_verdicts(&self, bars: &[Interval], labels: &mut Labels, shapes: &mut Vec<Shape>) {
        let Some((latest, rect, font)) = self.verdict() else { return };
        for (bar, span) in self.spans(bars, self.track(0)).filter(|(bar, _)| *bar != latest) {
            shapes.push(Shape::filled(span, 2.0, self.colours(bar).0));
        }
        let (fill, words) = (self.colours(latest).0, self.setting.lang.pick(text(&latest.label, self.setting.names)));
        shapes.push(Shape::Box { rect, corner: 6.0, fill: Some(fill), pen: Some(Pen::solid(fill, 2.5)) });
        if self.holds_labels() {
            labels.place(Shape::text(words, rect.middle, Align::Middle, font, fill.text()), None);
        }
    }

    /// The range of a clock is red if true time lies outside it.
    fn add_clock(&self, labels: &mut Labels, shapes: &mut Vec<Shape>) {
        let Some((earliest, latest)) = self.lane.range() else { return };
        let is_wrong = earliest < latest && !(earliest..=latest).contains(&(self.ruler.now.0 as i64));
        let ink = Colour::Tone(if is_wrong { RED } else { BLUE });
        let rect = stretch(self.track(0), self.scale.x_of_nanos(earliest as f64), self.scale.x_of_nanos(latest as f64));
        let whisker = [((0.0, 0.5), (1.0, 0.5)), ((0.0, 0.3), (0.0, 0.7)), ((1.0, 0.3), (1.0, 0.7))];
        shapes.extend(whisker.map(|(a, b)| Shape::line(rect.at(a.0, a.1), rect.at(b.0, b.1), Pen::solid(ink, 3.0))));
        if !self.holds_labels() {
            return;
        }
        let (first, last) = (earliest.div_euclid(1_000_000), latest / 1_000_000);
        let (who, doubt) = (self.setting.name(self.lane.node), (last - first) / 2);
        let name = match (earliest.midpoint(latest) - self.ruler.now.0 as i64) / 1_000_000 {
            2.. => told!("{who}'s fast clock", "{who} 偏快的时钟"),
            ..-1 => told!("{who}'s slow clock", "{who} 偏慢的时钟"),
            _ => told!("{who}'s clock", "{who} 的时钟"),
        };
        let mut write = |text, (at, align), font| {
            labels.place(Shape::text(self.setting.lang.pick(text), at, align, font, ink), Some(Colour::Surface))
        };
        let [right, left] = sides(rect);
        if first == last {
            let text = told!([name], "{name}: {last}", "{name}：{last}");
            [right, left].into_iter().any(|side| write(text.clone(), side, Font::Name));
            return;
        }
        let ends = [
            (told!("earliest {first}", "最早 {first}"), first, left),
            (told!("latest {last}", "最晚 {last}"), last, right),
        ];
        for (text, time, side) in ends {
            if !write(text, side, Font::Small) {
                write(told!("{time}", "{time}"), side, Font::Small);
            }
        }
        if self.rect.size.y >= 2.5 * BAR {
            let above = (rect.at(0.5, 0.0).minus(point(0.0, 2.0)), Align::Middle);
            write(told!([name], "{name}, ± {doubt} ms", "{name}，± {doubt} ms"), above, Font::Name);
        }
    }

    /// An arrow from the earliest time that it can be to the time that must have passed.
    fn add_wait(&self, labels: &mut Labels, shapes: &mut Vec<Shape>) {
        let Some((until, left)) = self.lane.waits_for.zip(self.lane.left_to_wait(self.ruler.now)) else { return };
        let rect = stretch(self.track(0), self.scale.x_of_nanos(until.0 as f64 - left.0 as f64), self.scale.x(until));
        if rect.size.x > 10.0 {
            shapes.push(Shape::arrow(rect.at(0.0, 1.0), rect.at(1.0, 1.0), Pen::solid(Colour::Warning, 2.5)));
        }
        let left = left.0.div_ceil(1_000_000);
        let text = self.setting.lang.pick(told!("{left} ms left to wait", "还要等 {left} ms"));
        let below = (self.track(1).at(1.0, 0.5).minus(point(INSET, 0.0)), Align::End);
        let label =
            |(at, align)| (Shape::text(text.clone(), at, align, Font::SmallStrong, Colour::Warning), Colour::Surface);
        if self.holds_labels() {
            labels.place_any(&[sides(rect)[1], below].map(label));
        }
    }

    /// The boxes of those intervals that can be seen. One without an end reaches up to now.
    fn spans<'b>(&self, all: &'b [Interval], track: Rect) -> impl Iterator<Item = (&'b Interval, Rect)> {
        let (scale, now) = (self.scale, self.ruler.now);
        let end = move |it: &Interval| if it.until == Time::NEVER { now.max(it.from) } else { it.until };
        let seen =
            all.iter().filter(move |it| scale.share(end(it).0 as f64) >= 0.0 && scale.share(it.from.0 as f64) <= 1.0);
        seen.map(move |it| (it, stretch(track, scale.x(it.from), scale.x(end(it)))))
    }

    fn add_bars(&self, bars: &[Interval], track: Rect, labels: &mut Labels, shapes: &mut Vec<Shape>) {
        let spans: Vec<_> = self.spans(bars, track).collect();
        let (rects, now): (Vec<Rect>, f64) =
            (spans.iter().map(|(_, rect)| *rect).collect(), self.scale.x(self.ruler.now));
        for (bar, rect) in &spans {
            let (ink, fill) = self.colours(bar);
            let (left, right) = (rect.corner().x, rect.at(1.0, 0.0).x);
            if bar.until > self.ruler.now && bar.until != Time::NEVER {
                shapes.push(Shape::Box {
                    rect: *rect,
                    corner: 5.0,
                    fill: Some(fill),
                    pen: Some(Pen::dashed(ink, 1.25)),
                });
            }
            if bar.from <= self.ruler.now {
                let rect = stretch(*rect, left, right.min(now));
                let pen = Some(if self.is_faded(bar) { Pen::solid(Colour::Line, 1.0) } else { Pen::solid(ink, 1.5) });
                shapes.push(Shape::Box { rect, corner: 5.0, fill: Some(fill), pen });
            }
        }
        // The latest come first, and so get the room.
        for (bar, rect) in spans.iter().rev() {
            if self.is_faded(bar) {
                self.add_faded_label(bar, *rect, labels);
            } else {
                self.add_label(bar, *rect, &rects, labels);
            }
        }
    }

    fn is_request(&self, bar: &Interval) -> bool {
        self.lane.requests.as_ref().is_some_and(|all| all.contains(bar))
    }

    /// A plain bar fades once it is over and another has begun. So does a request.
    fn is_faded(&self, bar: &Interval) -> bool {
        let is_request = self.is_request(bar);
        let is_later = |other: &Interval| {
            (is_request || other.emphasis == Emphasis::Plain)
                && other != bar
                && (bar.until..=self.ruler.now).contains(&other.from)
        };
        let has_later = |lane: &Lane| {
            if is_request { lane.requests.iter().flatten().any(is_later) } else { lane.bars.iter().any(is_later) }
        };
        bar.emphasis == Emphasis::Plain && self.ruler.lanes.iter().any(has_later)
    }

    /// In grey words, and only inside. A request keeps only its name.
    fn add_faded_label(&self, bar: &Interval, rect: Rect, labels: &mut Labels) {
        let items = if self.is_request(bar) { bar.label.get(..1).unwrap_or_default() } else { &bar.label[..] };
        for skipped in 0..items.len() {
            let phrase = self.setting.phrase(&[Item::Note(text(&items[skipped..], self.setting.names))], f64::INFINITY);
            if self.inside(&phrase, rect, self.colours(bar).1, labels) {
                return;
            }
        }
    }

    /// A label beside its bar could be taken for another's. So a shorter one inside comes first, and one beside it is tied to it.
    fn add_label(&self, bar: &Interval, rect: Rect, others: &[Rect], labels: &mut Labels) {
        if let [rest @ .., Item::Note(words)] = &bar.label[..]
            && bar.emphasis != Emphasis::Plain
        {
            let label = rest.iter().cloned().chain([Item::Text(words.clone())]);
            let strong = Interval::new(bar.from, bar.until, label).with(bar.emphasis);
            return self.add_label(&strong, rect, others, labels);
        }
        let without = |skipped: usize| {
            let parts: Vec<Item> = bar.label[skipped..].iter().flat_map(Item::parts).cloned().collect();
            self.setting.phrase(&parts, f64::INFINITY)
        };
        let (phrases, (ink, fill)): (Vec<Phrase>, _) = ((0..bar.label.len()).map(without).collect(), self.colours(bar));
        let preferred = if phrases.len() > 2 || bar.emphasis == Emphasis::Alarm { 2 } else { 1 };
        if phrases.iter().take(preferred).any(|phrase| self.inside(phrase, rect, fill, labels)) {
            return;
        }
        for phrase in &phrases {
            if self.inside(phrase, rect, fill, labels) {
                return;
            }
            if let Some(end) = self.beside(phrase, rect, others, fill, labels) {
                return labels.tie(rect.edge_toward(end), end, ink);
            }
        }
    }

    fn inside(&self, phrase: &Phrase, rect: Rect, ground: Colour, labels: &mut Labels) -> bool {
        let [right, left] = ends(rect).map(|(at, align)| (Shape::phrase(phrase.clone(), at, align), ground));
        self.holds_labels() && phrase.width + 2.0 * INSET <= rect.size.x && labels.place_any(&[left, right])
    }

    /// Puts a label to the right or the left of a box, where it covers none of the `others`. That of a box in the past stays
    /// in the past if it can. Returns its end that is next to the box.
    fn beside(
        &self,
        phrase: &Phrase,
        rect: Rect,
        others: &[Rect],
        ground: Colour,
        labels: &mut Labels,
    ) -> Option<Point> {
        let (mut sides, gap) = (sides(rect), self.scale.x(self.ruler.now) - rect.at(1.0, 0.0).x);
        // Arrows arrive from the left.
        let is_target = self.ruler.gauge.is_none() && self.lane.arrivals.is_some();
        if (INSET..phrase.width + INSET).contains(&gap) && !is_target {
            sides.reverse();
        }
        sides.into_iter().find_map(|(at, align)| {
            let label = Shape::phrase(phrase.clone(), at, align);
            let is_free = label.label_rect().is_some_and(|it| others.iter().all(|other| !other.overlaps(it)));
            (self.holds_labels() && is_free && labels.place(label, Some(ground))).then_some(at)
        })
    }

    /// The edge and the fill of a bar. A request has no colour of its own.
    fn colours(&self, bar: &Interval) -> (Colour, Colour) {
        let hue = match bar.emphasis {
            Emphasis::Alarm => RED,
            Emphasis::Warning => return (Colour::Warning, Colour::PaleWarning),
            _ if self.is_request(bar) => 0,
            _ => hue(bar).unwrap_or(0),
        };
        (Colour::Tone(hue), Colour::PaleTone(hue))
    }
}

/// The tone of a bar's last value.
pub(super) fn hue(bar: &Interval) -> Option<usize> {
    bar.label.iter().rev().find_map(|item| if let Item::Value(value) = item { Some(tone(value)) } else { None })
}

/// The part of a track from one place to another. It is always wide enough to be seen.
fn stretch(track: Rect, left: f64, right: f64) -> Rect {
    Rect { middle: point((left + right) / 2.0, track.middle.y), size: point((right - left).max(3.0), track.size.y) }
}

/// Where a label stands to the right of a box, and to its left.
fn sides(rect: Rect) -> [(Point, Align); 2] {
    let gap = point(INSET, 0.0);
    [(rect.at(1.0, 0.5).plus(gap), Align::Start), (rect.at(0.0, 0.5).minus(gap), Align::End)]
}

/// Where a label stands inside a box: at its right end, and at its left.
fn ends(rect: Rect) -> [(Point, Align); 2] {
    let gap = point(INSET, 0.0);
    [(rect.at(1.0, 0.5).minus(gap), Align::End), (rect.at(0.0, 0.5).plus(gap), Align::Start)]
}

/// The part of a line, whose points go from left to right, between two places.
pub(super) fn between(points: &[Point], left: f64, right: f64) -> Vec<Point> {
    let cut = |pair: &[Point]| {
        let (start, end) = (pair[0], pair[1]);
        let at = |x: f64| start.toward(end, (x - start.x) / (end.x - start.x));
        let ends = || [if start.x < left { at(left) } else { start }, if end.x > right { at(right) } else { end }];
        (end.x >= left && start.x <= right).then(ends)
    };
    let mut part: Vec<Point> = points.windows(2).filter_map(cut).flatten().collect();
    part.dedup();
    part
}
