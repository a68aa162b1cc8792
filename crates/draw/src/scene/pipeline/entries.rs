//! Logs side by side: entries with the same index stand in one column, and the watermark is a line through all of them.

use super::{BESIDE, GAP, HEAD, LINE, Layout, between};
use crate::geometry::{Rect, point};
use crate::metrics::Font;
use crate::phrase::{HEIGHT, Phrase};
use crate::scene::cell;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use netsplit_analysis::picture::{tone, value_text};
use netsplit_protocols::picture::{Cell, Entries};
use netsplit_sim::card::{Item, words};
use netsplit_sim::{NodeId, told};

/// The distance between two columns, in pixels. It has room for the watermark and a red outline.
const APART: f64 = 10.0;
/// The width of the widest entry.
const WIDEST: f64 = 120.0;
/// The height of an entry while all have room at that size.
const LARGE: f64 = 44.0;
/// The ground of a log is so much higher than its entries.
const RIM: f64 = 10.0;

/// Stands for the entries before the first column.
const EARLIER: &str = "…";

/// The columns that are shown.
struct Columns {
    /// The index of the first.
    first: usize,
    /// Where each begins, and then where the next would.
    edges: Vec<f64>,
    is_large: bool,
}

impl Layout<'_> {
    /// Seats the last stage at the left of its rows, with each node's heading and entries beside it.
    pub(super) fn entries(&mut self, rows: &[(NodeId, Rect)]) {
        let Some(&(_, top)) = rows.first() else { return };
        let seat = self.widest(&rows.iter().map(|(node, _)| *node).collect::<Vec<_>>()).min(top.size.x);
        let beside = if self.is_wide { BESIDE } else { GAP };
        let (left, right) = (top.corner().x + seat + beside, top.at(1.0, 0.0).x);
        let logs: Vec<&Entries> = rows.iter().filter_map(|(node, _)| self.station(*node)?.entries.as_ref()).collect();
        let large = self.large_columns(&logs, left + APART / 2.0, right).filter(|_| top.size.y >= LINE + LARGE + RIM);
        let columns = large.unwrap_or_else(|| self.columns(&logs, left + APART / 2.0, right));
        let height = RIM + if columns.is_large { LARGE } else { HEIGHT };
        let has_headings = top.size.y >= LINE + height;
        let height = height.min(top.size.y * 0.88);
        let mut tracks = Vec::new();
        for (node, row) in rows {
            let place = self.seat(*node, row.at(0.0, 0.5).plus(point(seat / 2.0, 0.0)), *row);
            if self.is_wide {
                // An arrow that passes close by would seem to begin there.
                self.scene.spared.push(place.grown(BESIDE));
            }
            let mut track = Rect { size: point(right - left, height), ..between(*row, left, right) };
            let entries = self.station(*node).and_then(|station| station.entries.as_ref());
            if entries.is_some() && has_headings {
                track.middle.y += LINE / 2.0 - 1.0;
                // Above the first entry, it is clear of a tag above the node.
                let inset = if self.is_wide { APART * 0.7 } else { 0.0 };
                self.heading(*node, track.corner().plus(point(inset, -LINE / 2.0)), track.size.x - inset);
            }
            match entries {
                Some(entries) if right - left >= 3.0 * APART => {
                    self.log(entries, track, &columns);
                    tracks.push(track);
                }
                None if row.size.y >= HEIGHT => self.heading(*node, track.at(0.0, 0.5), track.size.x),
                _ => {}
            }
        }
        if self.is_wide {
            // A label between two logs would seem to belong to one of them.
            self.scene.spared.extend(tracks.iter().copied().reduce(Rect::union).map(|logs| logs.grown(GAP)));
        }
        self.watermark(&columns, &tracks);
    }

    fn entry(&self, item: &Item, room: f64) -> Phrase {
        self.setting.phrase(std::slice::from_ref(item), room.min(WIDEST))
    }

    /// All columns, if they hold only values and fit between two lines in large letters.
    fn large_columns(&self, logs: &[&Entries], left: f64, right: f64) -> Option<Columns> {
        if logs.iter().any(|log| log.first > 0) {
            return None;
        }
        let mut edges = vec![left];
        for index in 0..logs.iter().map(|log| log.end()).max()? {
            let mut width: f64 = 0.0;
            for item in logs.iter().filter_map(|log| log.get(index)) {
                let Item::Value(value) = item else { return None };
                let text = self.setting.lang.pick(value_text(value));
                width = width.max((Font::Large.width(&text) + 2.0 * APART).max(LARGE) + APART);
            }
            edges.push(Some(edges[index] + width).filter(|edge| *edge <= right)?);
        }
        Some(Columns { first: 0, edges, is_large: true })
    }

    /// The last columns that fit between two lines, or earlier ones if a wrong entry would be left out.
    fn columns(&self, logs: &[&Entries], left: f64, right: f64) -> Columns {
        let all = logs.iter().map(|log| log.end()).max().unwrap_or(0);
        let known = logs.iter().map(|log| log.first).max().unwrap_or(0);
        let wrong = logs
            .iter()
            .flat_map(|log| &log.wrong)
            .map(|index| *index as usize)
            .filter(|index| (known..all).contains(index))
            .min();
        let count = Font::Small.width(EARLIER) + APART;
        let width = |index: usize| {
            let widths = logs.iter().filter_map(|log| Some(self.entry(log.get(index)?, WIDEST).width));
            widths
                .map(|width| width.max(HEIGHT) + APART)
                .fold(0.0, f64::max)
                .min(right - left - if all > 1 { count } else { 0.0 })
        };
        let (mut first, mut used) = (all, 0.0);
        while first > known && used + width(first - 1) + if first > 1 { count } else { 0.0 } <= right - left + 0.01 {
            first -= 1;
            used += width(first);
        }
        first = first.min(wrong.unwrap_or(all));
        let mut edges = vec![left + if first > 0 { count } else { 0.0 }];
        for index in first..all {
            let edge = edges[edges.len() - 1] + width(index);
            if edge > right + 0.01 {
                break;
            }
            edges.push(edge);
        }
        Columns { first, edges, is_large: false }
    }

    fn log(&mut self, entries: &Entries, track: Rect, columns: &Columns) {
        self.scene.shapes.push(Shape::filled(track, 7.0_f64.min(track.size.y / 3.0), Colour::Well));
        let has_text = track.size.y >= HEIGHT;
        let remark = match entries.end().min(columns.first) {
            0 if entries.items.iter().all(Option::is_none) => self.setting.lang.of(words("empty", "空")).to_owned(),
            0 => String::new(),
            count if count == entries.end() => self.setting.lang.pick(told!("{count} earlier", "此前 {count} 项")),
            _ => EARLIER.to_owned(),
        };
        if has_text && Font::Small.width(&remark) + APART <= track.size.x {
            let at = track.at(0.0, 0.5).plus(point(APART * 0.7, 0.0));
            self.scene.shapes.push(Shape::text(remark, at, Align::Start, Font::Small, Colour::Muted));
        }
        for (nth, edges) in columns.edges.windows(2).enumerate() {
            let Some(item) = entries.get(columns.first + nth) else { continue };
            let phrase = self.entry(item, edges[1] - edges[0] - APART + 0.01);
            let size = match columns.is_large {
                true => point(edges[1] - edges[0] - APART, LARGE),
                false => point(phrase.width, HEIGHT.min(track.size.y)),
            };
            let rect = Rect { middle: point((edges[0] + edges[1] - APART) / 2.0 + 2.0, track.middle.y), size };
            let shapes = &mut self.scene.shapes;
            match item {
                _ if columns.is_large => cell::add(&Cell::new([item.clone()]), rect, false, self.setting, shapes),
                _ if has_text => shapes.push(Shape::phrase(phrase, rect.middle, Align::Middle)),
                Item::Value(value) => shapes.push(Shape::Value { rect, tone: tone(value), is_settled: value.settled }),
                _ => shapes.push(Shape::filled(rect, 2.0, Colour::StrongLine)),
            }
            if entries.is_wrong(columns.first + nth) {
                let pen = Some(Pen::solid(Colour::Danger, 2.5));
                self.scene.shapes.push(Shape::Box { rect: rect.grown(3.0), corner: 7.0, fill: None, pen });
            }
        }
    }

    fn watermark(&mut self, columns: &Columns, tracks: &[Rect]) {
        // Before the first entry, it would run through the nodes' halos and say nothing.
        let Some((count, name)) = self.pipeline.watermark.as_ref().filter(|(count, _)| *count > 0) else { return };
        let edge = count.checked_sub(columns.first).and_then(|nth| columns.edges.get(nth));
        let (Some(edge), Some(first), Some(last)) = (edge, tracks.first(), tracks.last()) else { return };
        let x = edge + 2.0 - APART / 2.0;
        let foot = last.at(0.0, 1.0).y + HEAD / 2.0 + 3.0;
        // It stops short of a heading that is in its way.
        let words = self.scene.obstacles();
        for (nth, track) in tracks.iter().enumerate() {
            let mut end = tracks.get(nth + 1).map_or(foot + 6.0, |next| next.corner().y);
            let heading = Rect { middle: point(x, end - LINE / 2.0), size: point(APART, 2.0) };
            if nth + 1 < tracks.len() && words.iter().any(|it| it.overlaps(heading)) {
                end = (end - LINE).max(track.at(0.0, 1.0).y);
            }
            self.scene.shapes.push(Shape::line(point(x, track.corner().y), point(x, end), Pen::COMMITTED));
        }
        // The name stands below the logs, clear of the headings, and on the side of what it names, if there is room.
        let name = Font::SmallStrong.shortened(self.setting.lang.either(name), first.size.x);
        let width = Font::SmallStrong.width(&name);
        let fits_left = x - 6.0 - width >= GAP;
        let at = point(if fits_left { x - 6.0 - width } else { (x + 6.0).min(first.at(1.0, 0.0).x - width) }, foot);
        let label = Shape::text(name, at, Align::Start, Font::SmallStrong, Pen::COMMITTED.colour);
        if label.label_rect().is_some_and(|rect| self.scene.is_free(rect)) {
            self.scene.shapes.push(label);
        }
    }
}
