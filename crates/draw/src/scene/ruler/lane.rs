//! Lays out one lane of a ruler. Its last track has the requests, or else the bars. A track above that has the clock with its
//! wait, and the bars beside requests. Curves take both.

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
use netsplit_sim::{NodeId, Span, Time, told};

/// The height of a bar where there is room, in pixels.
const BAR: f64 = 28.0;
/// The radius of its corners.
const CORNER: f64 = 2.0;
/// The room above and below a curve, for a line of words.
const MARGIN: f64 = 20.0;
/// The distance between a label and the edge of its box.
const INSET: f64 = PADDING + 3.0;
/// A note keeps so much room for a figure, so that it does not wrap anew whenever the figure grows.
const FIGURE: f64 = 52.0;
/// The diameter of a tick.
const TICK: f64 = 9.0;
/// The tones of clocks and curves, and of what is wrong.
const BLUE: usize = 2;
const RED: usize = 7;

/// How many tracks a lane has. That must not change during a run.
pub(super) fn tracks(ruler: &Ruler, lane: &Lane) -> f64 {
    let has_curve = ruler.gauge == Some(Gauge::Offset) || (ruler.gauge.is_some() && lane.arrivals.is_some());
    if has_curve || lane.doubt.is_some() || lane.requests.is_some() { 2.0 } else { 1.0 }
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
        let lane = self.lane;
        let outages: Vec<_> = self.spans(&lane.outages, self.outage_rect()).collect();
        shapes.extend(outages.iter().map(|(_, rect)| Shape::filled(*rect, 0.0, Colour::Well)));
        shapes.push(self.level_line(self.baseline(), Pen::solid(Colour::Line, 1.0)));
        self.add_curves(shapes);
        self.add_clock(labels, shapes);
        self.add_wait(labels, shapes);
        if self.role().is_none() {
            self.add_note(labels);
        }
        if self.has_curve() {
            self.add_bars(&lane.bars, self.gauge_rect(), labels, shapes);
            self.add_ticks(labels, shapes);
        } else if let Some(requests) = &lane.requests {
            self.add_bars(&lane.bars, self.track(0), labels, shapes);
            self.add_bars(requests, self.track(1), labels, shapes);
        } else {
            let is_verdict = |bar: &Interval| lane.arrivals.is_some() && bar.emphasis != Emphasis::Plain;
            let (verdicts, bars): (Vec<_>, Vec<_>) = lane.bars.iter().cloned().partition(is_verdict);
            self.add_bars(&bars, self.track(1), labels, shapes);
            for verdict in verdicts.iter().rev().filter(|it| self.scale.shows(it.from)) {
                self.add_verdict(verdict, labels);
            }
        }
        for (outage, rect) in outages {
            self.add_outage_label(outage, rect, labels);
        }
    }

    fn has_curve(&self) -> bool {
        self.ruler.gauge.is_some() && self.lane.arrivals.is_some()
    }

    /// An outage lies behind the bars, and has room for its word above them.
    fn outage_rect(&self) -> Rect {
        let (lane, track) = (self.rect.grown(-1.0), self.track(1));
        if self.has_curve() {
            return lane;
        }
        let (top, bottom) = (track.corner().minus(point(0.0, MARGIN - 1.0)), track.at(1.0, 1.0).plus(point(0.0, 4.0)));
        Rect::between(top.max(lane.corner()), bottom.min(lane.at(1.0, 1.0)))
    }

    fn add_outage_label(&self, outage: &Interval, rect: Rect, labels: &mut Labels) {
        let word = self.setting.lang.pick(text(&outage.label, self.setting.names));
        let top = rect.corner().y + MARGIN / 2.0 - 1.0;
        let (left, right) = (rect.corner().x + PADDING + 1.0, rect.at(1.0, 0.0).x - PADDING - 1.0);
        let label = |x, align| Shape::text(word.clone(), point(x, top), align, Font::SmallStrong, Colour::Text);
        if self.holds_labels() {
            let before = label(rect.corner().x - PADDING, Align::End);
            labels.place_any(&[label(left, Align::Start), label(right, Align::End), before], None);
        }
    }

    fn add_ticks(&self, labels: &mut Labels, shapes: &mut Vec<Shape>) {
        let mut places = self.lane.ticks.iter().filter(|time| self.scale.shows(**time)).map(|time| self.scale.x(*time));
        shapes.extend(places.clone().map(|x| Shape::filled(self.tick(x), TICK, Colour::Text)));
        if let Some(first) = places.next() {
            self.add_footnote(words("heartbeat", "心跳"), first, Colour::Muted, labels);
        }
    }

    /// The box of a tick.
    pub fn tick(&self, x: f64) -> Rect {
        Rect { middle: point(x, self.baseline()), size: point(1.0, 1.0).times(TICK.min(self.rect.size.y / 8.0)) }
    }

    /// The box of a moment: as high as the bar that is there, or else a point of the baseline. Arrows end at its edge.
    pub fn moment(&self, time: Time) -> Rect {
        let bars = self.lane.requests.as_ref().unwrap_or(&self.lane.bars);
        let is_in_bar = !self.has_curve() && bars.iter().any(|bar| (bar.from..=bar.until).contains(&time));
        let height = if is_in_bar { self.track(1).size.y } else { 0.0 };
        Rect { middle: point(self.scale.x(time), self.baseline()), size: point(0.0, height) }
    }

    /// A note that measures nothing says what the node is.
    pub fn role(&self) -> Option<&str> {
        match &self.lane.note[..] {
            [Item::Note(role)] if self.ruler.gauge.is_none() => Some(self.setting.lang.either(role)),
            _ => None,
        }
    }

    /// Writes a word below the baseline, if the lane has room there. Once in a lane explains all its like.
    pub fn add_footnote(&self, word: Words, x: f64, ink: Colour, labels: &mut Labels) {
        let (word, y) = (self.setting.lang.of(word), (self.baseline() + 14.0).min(self.rect.at(0.0, 1.0).y - 6.0));
        // At an end of the scale, it moves inward.
        let half = Font::Small.width(word) / 2.0 + PADDING;
        let x = x.max(self.rect.corner().x + half).min(self.rect.at(1.0, 0.0).x - half);
        if y >= self.baseline() + 10.0 && !labels.has_word(word, y) {
            labels.place(Shape::text(word.to_owned(), point(x, y), Align::Middle, Font::Small, ink), None);
        }
    }

    /// The note stands to the right of now, in as many lines as fit. It goes to the left only if its first item does not fit.
    /// Beside a curve, a group at its end names the limit.
    fn add_note(&self, labels: &mut Labels) {
        // Among curves, the note of a lane without one is about the whole picture.
        let is_heading = self.ruler.gauge.is_some() && !self.has_curve();
        let x = if is_heading { self.rect.corner().x } else { self.scale.x(self.ruler.now) };
        let now = Rect { middle: point(x, self.rect.middle.y), size: point(4.0, 0.0) };
        let mut note = &self.lane.note[..];
        if let [rest @ .., limit @ Item::Group(_)] = note
            && self.has_curve()
        {
            note = rest;
            self.add_limit(limit, labels);
        }
        let room = self.rect.at(1.0, 0.0).x - now.at(1.0, 0.0).x - INSET - PADDING;
        let mut lines: Vec<Phrase> = Vec::new();
        for item in note.chunks(1).map(|item| self.setting.phrase(item, f64::INFINITY)) {
            match lines.last_mut() {
                Some(line) if line.width + INSET + item.width.max(FIGURE) <= room => line.append(item),
                Some(_) if item.width > room => break,
                _ => lines.push(item),
            }
        }
        lines.truncate((self.rect.size.y / HEIGHT).max(1.0) as usize);
        for (nth, line) in lines.iter().enumerate() {
            let shift = HEIGHT * (nth as f64 - (lines.len() - 1) as f64 / 2.0);
            self.beside(line, Rect { middle: now.middle.plus(point(0.0, shift)), ..now }, &[], labels);
        }
    }

    /// Names the line that a curve rises to: in the future if there is room, or else at its left end.
    fn add_limit(&self, limit: &Item, labels: &mut Labels) {
        let phrase = self.setting.phrase(limit.parts(), f64::INFINITY);
        let (left, right) = (self.gauge_rect().corner(), self.gauge_rect().at(1.0, 0.0));
        let has_room = self.scale.x(self.ruler.now) + phrase.width + INSET <= right.x;
        let x = if has_room { right.x - PADDING } else { left.x + PADDING + phrase.width };
        let at = point(x, right.y);
        if self.rect.size.y >= 2.0 * HEIGHT {
            labels.place(Shape::phrase(phrase, at, Align::End), Some(Colour::Surface));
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
        let height = (self.rect.size.y - 2.0 * MARGIN).max(0.6 * self.rect.size.y);
        Rect { size: point(self.rect.size.x, height), ..self.rect }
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
        if !self.has_curve() {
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

    /// A warning or an alarm of a lane that receives arrows is its answer to one. It stands at that arrow's head.
    fn add_verdict(&self, verdict: &Interval, labels: &mut Labels) {
        let words = text(&verdict.label, self.setting.names);
        let item = if verdict.emphasis == Emphasis::Alarm { Item::No(words) } else { Item::Refusal(words) };
        let (phrase, x) = (self.setting.phrase(&[item], f64::INFINITY), self.scale.x(verdict.from));
        // It stands on the side that the arrow comes from, or it would seem to answer another.
        let sender = self.sender_of(verdict.from);
        let away = (self.track(1).size.y + HEIGHT) / 2.0 + 3.0;
        let is_from_below =
            self.ruler.lanes.iter().skip_while(|it| it.node != self.lane.node).any(|it| Some(it.node) == sender);
        let y = self.baseline() + if is_from_below { away } else { -away };
        let sides = [(x + 2.0 * INSET, Align::Start), (x - 2.0 * INSET, Align::End)];
        let places = sides.map(|(x, align)| Shape::phrase(phrase.clone(), point(x, y), align));
        if self.holds_labels() {
            labels.place_any(&places, Some(Colour::Surface));
        }
    }

    /// Who sent the message that arrived at this time.
    fn sender_of(&self, time: Time) -> Option<NodeId> {
        let told = self.setting.subject.into_iter().flat_map(|subject| subject.messages()).map(|it| &it.row);
        let mut all = told.chain(&self.setting.past.arrivals);
        all.find(|row| row.name.to == self.lane.node && row.ends == time).map(|row| row.name.from)
    }

    /// The range of a clock is red if true time lies outside it.
    fn add_clock(&self, labels: &mut Labels, shapes: &mut Vec<Shape>) {
        let Some((earliest, latest)) = self.lane.range() else { return };
        let is_wrong = earliest < latest && !(earliest..=latest).contains(&(self.ruler.now.0 as i64));
        let ink = Colour::Tone(if is_wrong { RED } else { BLUE });
        let rect = stretch(self.track(0), self.scale.x_of_nanos(earliest as f64), self.scale.x_of_nanos(latest as f64));
        let pen = Pen::solid(ink, 3.0);
        shapes.push(Shape::line(rect.at(0.0, 0.5), rect.at(1.0, 0.5), pen));
        for (side, time) in [(0.0, earliest), (1.0, latest)] {
            // Where the scale cuts it off, it has no end.
            if (0.0..=1.0).contains(&self.scale.share(time as f64)) {
                shapes.push(Shape::line(rect.at(side, 0.3), rect.at(side, 0.7), pen));
            }
        }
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
        if self.rect.size.y >= 2.75 * BAR {
            let name = self.setting.lang.pick(told!([name], "{name}, ± {doubt} ms", "{name}，± {doubt} ms"));
            let above = |share: f64| {
                Shape::text(name.clone(), rect.at(share, 0.0).minus(point(0.0, 2.0)), Align::Middle, Font::Name, ink)
            };
            labels.place_any(&[0.5, 0.3, 0.7, 0.1, 0.9].map(above), Some(Colour::Surface));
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
        let label = |(at, align)| Shape::text(text.clone(), at, align, Font::SmallStrong, Colour::Warning);
        if self.holds_labels() {
            labels.place_any(&[sides(rect)[1], below].map(label), Some(Colour::Surface));
        }
    }

    /// The boxes of those intervals that can be seen. One without an end reaches up to now.
    fn spans<'b>(&self, all: &'b [Interval], track: Rect) -> impl Iterator<Item = (&'b Interval, Rect)> {
        let (scale, now) = (self.scale, self.ruler.now);
        let end = move |it: &Interval| if it.until == Time::NEVER { now.max(it.from) } else { it.until };
        let has_left = move |it: &Interval| it.from < end(it) && scale.share(end(it).0 as f64) <= 0.0;
        let is_outside =
            move |it: &Interval| scale.share(end(it).0 as f64) < 0.0 || scale.share(it.from.0 as f64) > 1.0;
        let seen = all.iter().filter(move |it| !has_left(it) && !is_outside(it));
        seen.map(move |it| (it, stretch(track, scale.x(it.from), scale.x(end(it)))))
    }

    fn add_bars(&self, bars: &[Interval], track: Rect, labels: &mut Labels, shapes: &mut Vec<Shape>) {
        let (instants, spans): (Vec<_>, Vec<_>) = self.spans(bars, track).partition(|(bar, _)| is_instant(bar));
        let rects: Vec<Rect> = spans.iter().map(|(_, rect)| *rect).collect();
        for (bar, rect) in &spans {
            self.add_box(bar, *rect, shapes);
            labels.hide_lines_behind(*rect);
        }
        // The latest come first, and so get the room.
        for (bar, rect) in spans.iter().rev() {
            if self.is_faded(bar) {
                self.add_faded_label(bar, *rect, &rects, labels);
            } else {
                self.add_label(bar, *rect, &rects, labels);
            }
        }
        for (instant, rect) in instants {
            let phrase = self.setting.phrase(&[Item::Note(text(&instant.label, self.setting.names))], f64::INFINITY);
            shapes.push(Shape::line(rect.at(0.5, 0.0), rect.at(0.5, 1.0), Pen::solid(Colour::Muted, 2.0)));
            self.beside(&phrase, rect, &rects, labels);
        }
    }

    /// The edge of a bar is dashed after now, and that of a request until it has its answer.
    /// No edge runs across it at now, because that would cut its words.
    fn add_box(&self, bar: &Interval, rect: Rect, shapes: &mut Vec<Shape>) {
        let (ink, fill) = self.colours(bar);
        let solid = if self.is_faded(bar) { Pen::solid(Colour::StrongLine, 0.75) } else { Pen::solid(ink, 1.5) };
        let goes_on = bar.until > self.ruler.now && bar.until != Time::NEVER;
        // Dashes would leave nothing of one that has just begun.
        let is_unanswered = bar.until == Time::NEVER && self.is_request(bar) && rect.size.x > INSET;
        let pen = if goes_on || is_unanswered { Pen::dashed(ink, 1.25) } else { solid };
        shapes.push(Shape::Box { rect, corner: CORNER, fill: Some(fill), pen: Some(pen) });
        if goes_on && bar.from <= self.ruler.now {
            let past = stretch(rect, rect.corner().x, self.scale.x(self.ruler.now));
            let points = vec![past.at(1.0, 0.0), past.at(0.0, 0.0), past.at(0.0, 1.0), past.at(1.0, 1.0)];
            shapes.push(Shape::Path { points, fill: None, pen: Some(solid) });
        }
    }

    fn is_request(&self, bar: &Interval) -> bool {
        self.lane.requests.as_ref().is_some_and(|all| all.contains(bar))
    }

    /// A plain bar fades once it is over. A request does only when another has begun, because its answer is news.
    fn is_faded(&self, bar: &Interval) -> bool {
        let is_over = bar.emphasis == Emphasis::Plain && bar.until <= self.ruler.now;
        let mut requests = self.ruler.lanes.iter().flat_map(|lane| lane.requests.iter().flatten());
        let is_later = |other: &Interval| other != bar && (bar.until..=self.ruler.now).contains(&other.from);
        is_over && (!self.is_request(bar) || requests.any(is_later))
    }

    /// In grey words, and never to the right, where they would seem to go on. A request keeps at least its name.
    fn add_faded_label(&self, bar: &Interval, rect: Rect, others: &[Rect], labels: &mut Labels) {
        let grey = |items: &[Item]| self.setting.phrase(&[Item::Note(text(items, self.setting.names))], f64::INFINITY);
        let whole = grey(&bar.label);
        if self.inside(&whole, rect, labels) {
            return;
        }
        let [_, left] = sides(rect);
        if self.at_side(&whole, left, others, labels) {
            return labels.tie(rect.edge_toward(left.0), left.0, Colour::StrongLine);
        }
        for shorter in 1..bar.label.len() {
            let items = if self.is_request(bar) { &bar.label[..1] } else { &bar.label[shorter..] };
            if self.inside(&grey(items), rect, labels) {
                return;
            }
            if self.is_request(bar) && self.at_side(&grey(items), left, others, labels) {
                return labels.tie(rect.edge_toward(left.0), left.0, Colour::StrongLine);
            }
        }
    }

    /// A label beside its bar is tied to it, and has no fill, which would seem to make the bar longer.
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
        let phrases: Vec<Phrase> = (0..bar.label.len()).map(without).collect();
        // The last item of a warning or an alarm says enough.
        let preferred = if bar.emphasis == Emphasis::Plain { 1 } else { 2 };
        if phrases.iter().take(preferred).any(|phrase| self.inside(phrase, rect, labels)) {
            return;
        }
        for phrase in &phrases {
            if self.inside(phrase, rect, labels) {
                return;
            }
            if self.has_curve() {
                // Beside the bar are the curves.
                let y = rect.corner().y - HEIGHT / 2.0 - 3.0;
                let ends = [(rect.corner().x, Align::Start), (rect.at(1.0, 0.0).x, Align::End)];
                if labels.place_any(&ends.map(|(x, align)| Shape::phrase(phrase.clone(), point(x, y), align)), None) {
                    return;
                }
            } else if let Some(end) = self.beside(phrase, rect, others, labels) {
                return labels.tie(rect.edge_toward(end), end, self.colours(bar).0);
            }
        }
    }

    fn inside(&self, phrase: &Phrase, rect: Rect, labels: &mut Labels) -> bool {
        let places = within(rect).map(|(at, align)| Shape::phrase(phrase.clone(), at, align));
        self.holds_labels() && phrase.width + 2.0 * INSET <= rect.size.x && labels.place_any(&places, None)
    }

    /// Puts a label to the right or the left of a box. That of a box in the past stays in the past if it can. Returns its end
    /// that is next to the box.
    fn beside(&self, phrase: &Phrase, rect: Rect, others: &[Rect], labels: &mut Labels) -> Option<Point> {
        let (mut sides, gap) = (sides(rect), self.scale.x(self.ruler.now) - rect.at(1.0, 0.0).x);
        if (INSET..phrase.width + INSET).contains(&gap) {
            sides.reverse();
        }
        sides.into_iter().find(|side| self.at_side(phrase, *side, others, labels)).map(|(at, _)| at)
    }

    /// Puts a label there, unless it would cover one of the `others`.
    fn at_side(&self, phrase: &Phrase, (at, align): (Point, Align), others: &[Rect], labels: &mut Labels) -> bool {
        let label = Shape::phrase(phrase.clone(), at, align);
        let is_free = label.label_rect().is_some_and(|it| others.iter().all(|other| !other.overlaps(it.grown(2.0))));
        self.holds_labels() && is_free && labels.place(label, Some(Colour::Surface))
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

/// Where a label stands inside a box: at its left end, in its middle, and at its right end.
fn within(rect: Rect) -> [(Point, Align); 3] {
    let gap = point(INSET, 0.0);
    [
        (rect.at(0.0, 0.5).plus(gap), Align::Start),
        (rect.middle, Align::Middle),
        (rect.at(1.0, 0.5).minus(gap), Align::End),
    ]
}

/// Whether it marks a moment, such as the end of a lease.
fn is_instant(bar: &Interval) -> bool {
    bar.until.since(bar.from) == Span(1)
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
