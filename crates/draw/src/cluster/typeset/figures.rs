//! Fits the data of a node that is drawn as its symbol: a person beside a bubble, or a disc above its value.

use super::{BoxText, Fitter, GAP, Line, PADDING};
use crate::cluster::cards::Form;
use crate::cluster::layout::{Demand, ROW, card_height};
use crate::geometry::point;
use crate::metrics::Font;
use crate::phrase::{Look, Phrase};
use netsplit_analysis::picture;
use netsplit_protocols::picture::first_value;
use netsplit_sim::card::RowKind;
use netsplit_sim::{Condition, Manner};

/// The height of a symbol with its name, in pixels.
pub const SYMBOL: f64 = 48.0;
/// The room above and below lines.
pub const LEADING: f64 = 4.0;
/// How much larger than usual a large figure is.
pub const LARGE: f64 = 1.6;
/// The room between a person and the bubble, for the bubble's tip.
pub const TIP: f64 = 7.0;

impl Fitter<'_> {
    /// The width of the symbol.
    pub fn symbol_width(&self) -> f64 {
        let name = Font::Name.width(&self.name());
        if self.data.form == Form::Person { name.max(30.0) } else { (name + 18.0).max(SYMBOL) }
    }

    /// The room for a person. The bubble has no head, so it holds one line more than a card.
    pub(super) fn person_demand(&self) -> Demand {
        // Only the request needs its label.
        let lead = |row: usize| if row == 0 { self.lead(row).width + GAP } else { 0.0 };
        let rows = (0..self.data.rows.len()).map(|row| lead(row) + self.first_width(row));
        let card = self.symbol_width() + TIP + rows.fold(0.0, f64::max) + 2.0 * PADDING;
        Demand { rows: self.data.rows.len().saturating_sub(1).max(1), card, line: 0.0 }
    }

    pub(super) fn figure_demand(&self) -> Demand {
        let rows = (0..self.data.rows.len()).map(|row| self.lead(row).width + GAP + self.first_width(row));
        let has_three_lines = self.data.shows_requests && !self.data.is_large;
        Demand { rows: 3 + usize::from(has_three_lines), card: rows.fold(self.symbol_width(), f64::max), line: 0.0 }
    }

    pub(super) fn person(&self, most: usize, width: f64) -> BoxText {
        let indent = self.symbol_width() + TIP;
        let room = width - indent - 2.0 * PADDING;
        let status = self.status(room);
        let mut lines = self.inline(most + 1 - usize::from(status.is_some()), room);
        let answer = lines.iter_mut().rfind(|line| line.row == Some(1)).filter(|_| self.data.answered.is_some());
        if let Some(Line { phrase, .. }) = answer {
            let age = self.headlines().into_iter().find(|it| phrase.width + GAP + Font::Small.width(it) <= room);
            age.into_iter().for_each(|age| phrase.append(Phrase::of(age, Look::Note, false)));
        }
        lines.splice(..0, status);
        let height = (ROW * lines.len() as f64 + 2.0 * LEADING).max(SYMBOL);
        let size = point(if lines.is_empty() { self.symbol_width() } else { width }, height);
        BoxText { name: self.name(), symbol_width: self.symbol_width(), size, indent, lines, ..BoxText::default() }
    }

    pub(super) fn figure(&self, most: usize, width: f64) -> BoxText {
        let count = ((card_height(most) - SYMBOL - LEADING) / ROW) as usize;
        let status = self.status(width).filter(|_| count > 1);
        let mut lines = self.inline(count - usize::from(status.is_some()), width);
        lines.extend(status);
        let widest = lines.iter().map(|line| line.phrase.width * line.scale).fold(self.symbol_width(), f64::max);
        let mut size = point(widest, SYMBOL + if lines.is_empty() { 0.0 } else { LEADING + ROW * lines.len() as f64 });
        // Large letters fill their line, and frames and arrows must keep off them.
        if lines.iter().any(|line| line.scale > 1.0) {
            size = size.plus(point(2.0 * GAP, LEADING));
        }
        let (name, has_sign) = (self.name(), self.has_sign());
        BoxText { name, has_sign, symbol_width: self.symbol_width(), size, lines, ..BoxText::default() }
    }

    /// At most so many lines, each with its label right before its items, if that leaves room for the first.
    fn inline(&self, most: usize, room: f64) -> Vec<Line> {
        let lead = |row: usize| {
            Some(self.lead(row)).filter(|it| it.width > 0.0 && it.width + GAP + self.first_width(row) <= room)
        };
        let mut lines = self.lines(most, &|row| room - lead(row).map_or(0.0, |lead| lead.width + GAP));
        for line in &mut lines {
            let Some(row) = line.row else { continue };
            let mut whole = lead(row).filter(|_| !line.label.is_empty()).unwrap_or_default();
            whole.append(std::mem::take(&mut line.phrase));
            // The box of a large value would be higher than its line.
            let is_large = self.data.is_large && row == 0 && first_value(&self.data.rows[row].row.items).is_none();
            let scale = if is_large { LARGE.min(room / whole.width) } else { 1.0 };
            *line = Line { label: String::new(), phrase: whole, row: Some(row), scale };
        }
        lines
    }

    /// The label of a row, unless its items speak for themselves: a client's answer, the data of a store, a large figure.
    fn lead(&self, row: usize) -> Phrase {
        let shown = &self.data.rows[row];
        if shown.has_conflict() {
            return Phrase::of(self.label(shown), Look::Warning, false);
        }
        let is_plain = match (self.data.form, row) {
            (Form::Person, 1) => self.data.is_client,
            (Form::Figure, 0) if self.data.is_large => true,
            (Form::Figure, 0) => {
                matches!(shown.row.kind, RowKind::Keys | RowKind::Log) && first_value(&shown.row.items).is_some()
            }
            _ => false,
        };
        if is_plain { Phrase::default() } else { Phrase::of(self.label(shown), Look::Note, false) }
    }

    /// The role and the headline, if they tell the node from the others of its part.
    fn status(&self, room: f64) -> Option<Line> {
        let (parts, me) = (self.glance.session.parts(), self.now.id.index());
        let role = |now: &netsplit_run::NodeNow| now.face.as_ref().map(|face| face.role);
        let mut peers = self.glance.now.nodes().iter().filter(|now| parts[now.id.index()] == parts[me]);
        let differs = peers.any(|now| role(now).is_some_and(|it| Some(it) != role(self.now)));
        let is_unwell = self.now.condition != Condition::Up || self.now.manner != Manner::Honest;
        let is_figure = self.data.form == Form::Figure;
        let headline = self.headlines().into_iter().next().filter(|_| is_figure && !self.data.is_large);
        let headline = headline.filter(|_| is_unwell || picture::has_leaders(self.glance.session));
        let says_role = is_unwell || self.has_sign() || (differs && is_figure && !self.data.is_large);
        let look = if is_unwell { Look::Warning } else { Look::Name };
        let role = Some(Font::SmallStrong.shortened(&self.role(), room)).filter(|it| says_role && !it.is_empty());
        let role = role.map(|role| Phrase::of(role, look, false));
        let mut phrase = role.unwrap_or_default();
        let fitting = headline.filter(|it| phrase.width + GAP + Font::Small.width(it) <= room);
        fitting.into_iter().for_each(|it| phrase.append(Phrase::of(it, Look::Note, false)));
        (!phrase.pieces.is_empty()).then(|| Line { label: String::new(), phrase, row: None, scale: 1.0 })
    }
}
