//! The nodes beside their logs: seats, timers, votes and roles.

use super::{GAP, LINE, Table};
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::phrase::{HEIGHT, Look};
use crate::scene::setting::SEAT;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::scene::{Seat, rows};
use crate::surface::Align;
use netsplit_analysis::picture::{LogRow, tone};
use netsplit_protocols::picture::first_value;
use netsplit_sim::card::{Item, text, words};
use netsplit_sim::{Bilingual, NodeId, Prominence, told};
use std::f64::consts::{FRAC_PI_2, TAU};

/// The room for a crown, and for the timer round a disc, in pixels.
const CROWN: f64 = 16.0;
const TIMER: f64 = 4.5;
/// The room that a halo needs beyond that.
const HALO: f64 = 8.0;

impl Table<'_> {
    pub(super) fn seat(&mut self, row: &LogRow, nth: usize) {
        let y = self.y(nth);
        if !self.is_ring {
            let (half, left) = ((self.cell.y * 0.4).min(LINE), self.nodes + self.scene.gutter + 7.0);
            let rect = Rect::between(point(left, y - half), point(self.role - 1.5 * GAP, y + half));
            return self.scene.seat_server(row.node, rect, row.prominence == Prominence::Leading, self.setting);
        }
        let halo = if self.is_wide && !self.setting.has_inboxes { HALO } else { 0.0 };
        // At the left, clients have room to spare, but the edge of the picture has none.
        let left = self.nodes.max(self.body.corner().x + halo / 2.0);
        let width = self.role - left - GAP - halo;
        let widest = if self.setting.has_inboxes { SEAT } else { width / 3.0 };
        let size = (self.band_height() - 3.0 * TIMER).min(widest).max(26.0);
        let outer = (size + 3.0 * TIMER).max(self.band_height().min(width / 2.0)).min(width * 0.55);
        let x = match self.setting.has_inboxes {
            true => self.nodes + rows::GUTTER + SEAT / 2.0,
            false => left + outer / 2.0 + (width - outer) * rows::indent(nth, self.rows.len()),
        };
        let fill = match row.prominence {
            Prominence::Leading => Some(Colour::Text),
            Prominence::Striving => Some(Colour::Accent),
            Prominence::Plain | Prominence::Outside => None,
        };
        let (rect, name) = (Rect { middle: point(x, y), size: point(size, size) }, self.setting.name(row.node));
        self.scene.seats[row.node.index()] = Some(Seat { rect, disc: Some((name.to_owned(), fill)) });
    }

    /// The timer round a disc, or else a circle for each picked group.
    pub(super) fn signs(&mut self, row: &LogRow) {
        let Some(seat) = self.scene.rect(row.node).filter(|_| self.is_ring) else { return };
        let (middle, radius) = (seat.middle, seat.size.x / 2.0 + TIMER);
        let arc = |radius: f64, share: f64, colour: Colour| Shape::Arc {
            middle,
            radius,
            from: -FRAC_PI_2,
            to: share * TAU - FRAC_PI_2,
            pen: Pen::solid(colour, 3.0),
        };
        for (nth, group) in self.setting.picked.iter().enumerate().filter(|(_, it)| it.members.contains(&row.node)) {
            // In a value's colour, a group would seem to stand for that value.
            let plain = if nth == 0 { Colour::Text } else { Colour::Muted };
            let colour = first_value(&group.label).map_or(plain, |value| Colour::Tone(tone(value)));
            self.add(arc(radius + TIMER * nth as f64, 1.0, colour));
        }
        if self.has_picks() {
            return;
        }
        if let Some((left, whole)) = row.timer.filter(|_| self.view.direction.shows_timers()) {
            self.scene.timer_ring = TIMER + 1.5;
            self.add(arc(radius, 1.0, Colour::Line));
            self.add(arc(radius, (left.0 as f64 / whole.0.max(1) as f64).min(1.0), Colour::Accent));
        }
    }

    /// An arrow from each supporter, and one to the client whose read they have confirmed.
    pub(super) fn arrows(&mut self, row: &LogRow) {
        if !self.is_ring || self.has_picks() || self.has_subject() || !self.shows_remark(row) {
            return;
        }
        let lang = self.setting.lang;
        let mut confirmations = Vec::new();
        for &node in row.supporters.iter().filter(|node| **node != row.node) {
            confirmations.extend(self.arrow(node, row.node, Colour::Ok));
        }
        // An arrow to a client below the rows would cross them.
        let reader =
            row.reader.filter(|client| self.scene.rect(*client).is_some_and(|it| self.body.contains(it.middle)));
        if let Some(answer) = reader.and_then(|client| self.arrow(row.node, client, Colour::Text)) {
            self.scene.label_arrow(answer, lang.of(words("answer", "响应")), Colour::Text);
        }
        for arrow in confirmations {
            if row.read.is_some()
                && self.scene.label_arrow(arrow, lang.of(words("still leader", "仍是领导者")), Colour::Ok)
            {
                break;
            }
        }
    }

    fn arrow(&mut self, from: NodeId, to: NodeId, colour: Colour) -> Option<[Point; 3]> {
        let (sender, receiver) = self.scene.rect(from).zip(self.scene.rect(to))?;
        let control = sender.middle.control_toward(receiver.middle, self.scene.bend(from, to));
        let edge =
            |seat: Rect| seat.middle.plus(control.minus(seat.middle).unit().times(seat.size.x / 2.0 + TIMER + 2.0));
        let [start, end] = [sender, receiver].map(edge);
        // It ends before the words below a client.
        let mut share = 0.0;
        for next in (1..=40).map(|step| f64::from(step) / 40.0) {
            if self.scene.labels().any(|label| label.contains(start.along_curve(control, end, next))) {
                break;
            }
            share = next;
        }
        let end = start.along_curve(control, end, share);
        let control = start.toward(control, share);
        self.add(Shape::Curve { start, control, end, pen: Pen::solid(colour, 2.5), is_arrow: true });
        self.scene.links.push((from, to));
        Some([start, control, end])
    }

    /// Whether it reaches no other row. The caption of its side tells of a larger group, and a column needs no word.
    fn is_cut_off(&self, row: &LogRow) -> bool {
        let others = self.view.logs.rows.iter().filter(|it| self.setting.partition.separates(row.node, it.node));
        self.is_ring && others.count() == self.view.logs.rows.len().max(2) - 1
    }

    fn has_picks(&self) -> bool {
        self.setting.picked.iter().any(|it| !it.members.is_empty())
    }

    /// A leader's words in place of a tally explain its log, and are shown with that.
    fn shows_remark(&self, row: &LogRow) -> bool {
        let explains_log = row.prominence == Prominence::Leading && row.remark.len() == 1 && !self.window.is_empty();
        explains_log || matches!(row.remark.first(), Some(Item::Note(label)) if self.view.direction.shows_row(label))
    }

    /// What stands below the role: the picked groups, a tally, or the vote while it matters.
    fn remark(&self, row: &LogRow) -> Vec<Item> {
        let (logs, picked) = (self.view.logs, self.setting.picked);
        let groups: Vec<_> = picked.iter().filter(|it| it.members.contains(&row.node)).collect();
        let is_counted = |it: &&LogRow| it.supporters.contains(&row.node) && it.read.is_none() && self.shows_remark(it);
        let has_wrong_server = logs.wrong.is_none() && self.rows.iter().any(|it| self.setting.tag(it.node).is_some());
        // A vote of an earlier term would be taken for one in this election.
        let is_current = logs.rows.iter().all(|it| it.term <= row.term);
        let is_wanted = !self.has_subject() || self.view.direction.shows_row(&told!("votes", "得票"));
        let shows_vote = is_current && is_wanted && (logs.has_election() || has_wrong_server);
        match (&groups[..], &row.role) {
            ([group], _) => group.label.clone(),
            ([_, _, ..], _) => vec![Item::word(words("in both", "两组共有"))],
            _ if self.has_picks() => Vec::new(),
            (_, Some(role)) if row.fault.is_some() => vec![Item::note(told!([role], "was {role}", "原为 {role}"))],
            _ if self.shows_remark(row) => row.remark.clone(),
            _ if !row.overwritten.is_empty() && !self.window.is_empty() && self.overwritten(row, 0.0).is_none() => {
                let fits = |text: &Bilingual| {
                    Font::Small.width(self.setting.lang.either(text)) <= self.entries - GAP - self.role
                };
                vec![Item::Note(row.deletion().filter(fits).unwrap_or_else(|| told!("entry deleted", "条目已删除")))]
            }
            _ if self.is_cut_off(row) => vec![Item::note(words("cut off", "被隔离"))],
            _ if shows_vote || self.rows.iter().any(is_counted) => {
                Vec::from_iter(row.vote(self.setting.names).map(Item::Note))
            }
            _ => Vec::new(),
        }
    }

    /// The role and the term, above the remark. In a low row, a follower's vote takes the place of its role.
    pub(super) fn heading(&mut self, row: &LogRow, y: f64) {
        let (lang, direction, right) = (self.setting.lang, self.view.direction, self.entries - GAP);
        let (mut items, mut at) = (self.remark(row), point(self.role, y));
        // Dots without a label would not say what they count, so a narrow picture keeps its last word.
        if let [Item::Note(label), Item::Votes { .. }] = &mut items[..]
            && !self.is_wide
            && let Some((_, last)) = label.en.rsplit_once(' ')
        {
            label.en = last.to_owned();
        }
        let mut role = row.fault.as_ref().or(row.role.as_ref().filter(|_| direction.shows_roles()));
        match &items[..] {
            [] => {}
            [Item::Note(text)] if self.cell.y >= 2.0 * LINE => {
                let half = (self.cell.y / 4.0).min(9.0);
                at.y -= half;
                self.write(
                    lang.either(text),
                    (point(at.x, y + half), Align::Start),
                    right - at.x,
                    Font::Small,
                    Colour::Muted,
                );
            }
            [Item::Note(text)] if row.fault.is_none() && row.prominence == Prominence::Plain => role = Some(text),
            _ if self.cell.y >= LINE + HEIGHT => {
                let mut whole = self.setting.phrase(&items, f64::MAX);
                // Two figures in a row would read as one, and the full dots say the first.
                if let [_, count, needed] = &mut whole.pieces[..]
                    && matches!(count.look, Look::Dots(full, of) if full < of)
                {
                    let saved = Font::Data.width(&std::mem::take(&mut count.text)) + GAP / 2.0;
                    count.width -= saved;
                    needed.left -= saved;
                    whole.width -= saved;
                }
                // The empty dots of a tally say how many are needed, so that figure goes before the label does.
                if whole.width > right - at.x && matches!(items[..], [_, Item::Votes { .. }]) {
                    whole.width = whole.pieces.pop().map_or(0.0, |last| last.left - GAP / 2.0);
                }
                let rest = &items[usize::from(items.len() > 1)..];
                let phrase =
                    if whole.width <= self.entries - at.x { whole } else { self.setting.phrase(rest, right - at.x) };
                at.y -= HEIGHT / 2.0;
                self.add(Shape::phrase(phrase, point(at.x, y + (self.cell.y - HEIGHT).min(18.0) / 2.0), Align::Start));
            }
            _ => {}
        }
        let (font, colour) = match row.prominence {
            _ if row.fault.is_some() => (Font::SmallStrong, Colour::Danger),
            Prominence::Leading => {
                self.add(Shape::Crown { at: at.plus(point(6.0, 0.0)), colour: Colour::Text });
                at.x += CROWN;
                (Font::SmallStrong, Colour::Text)
            }
            Prominence::Striving => (Font::SmallStrong, Colour::Accent),
            Prominence::Plain | Prominence::Outside => (Font::Small, Colour::Text),
        };
        let term = match row.term.filter(|_| direction.shows_figures()) {
            Some(term) if right - self.role >= 130.0 => lang.pick(told!("term {term}", "任期 {term}")),
            Some(term) => format!("t{term}"),
            None => String::new(),
        };
        let term_width = Font::Small.width(&term).min((right - at.x) / 2.0);
        self.write(&term, (point(right, at.y), Align::End), term_width, Font::Small, Colour::Muted);
        let (role, width) = (role.map_or("", |role| lang.either(role)), right - at.x - term_width - 2.0);
        let short = match &row.vote {
            Some(name) if role.contains(' ') => format!("→{}", text(name.parts(), self.setting.names).en),
            _ => role.split(' ').next().unwrap_or_default().to_owned(),
        };
        self.write(if font.width(role) <= width { role } else { &short }, (at, Align::Start), width, font, colour);
    }
}
