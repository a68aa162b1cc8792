//! Fits the data of each node into its box, and says how much room it needs.

mod figures;

pub use figures::{LEADING, SYMBOL, TIP};

use super::cards::{Form, NodeData, ShownRow, is_sibling, key_of};
use super::layout::{Demand, Detail, LINE, card_height};
use crate::geometry::{Point, point};
use crate::metrics::Font;
use crate::phrase::{Look, Phrase, Typesetter};
use crate::scale::span_text;
use crate::wording::Term;
use crate::{Glance, Standing, wording};
use netsplit_analysis::picture::{self, Symbol};
use netsplit_protocols::label;
use netsplit_protocols::picture::first_value;
use netsplit_run::NodeNow;
use netsplit_sim::card::{Item, Row, RowKind, Words, words};
use netsplit_sim::{Condition, Manner, told};
use netsplit_text::SharedSort;

/// The room between a box's edge and its text, in pixels.
pub const PADDING: f64 = 8.0;
/// The room between two texts.
pub const GAP: f64 = 6.0;
/// The gap after the name in a card's head, which also holds the edge of the node's symbol.
pub const AFTER_NAME: f64 = 13.0;
/// The width of the sign of a role, or of a liar's mask, with its gap.
pub const SIGN: f64 = 16.0;
/// Names and labels are shortened beyond these widths.
const LONGEST_NAME: f64 = 110.0;
const LONGEST_LABEL: f64 = 84.0;
/// Values that need a wider card or line than this are shortened.
const WIDEST: (f64, f64) = (280.0, 240.0);

/// What is written in a node's box.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct BoxText {
    pub name: String,
    /// Whether a sign stands before its role.
    pub has_sign: bool,
    /// Its role, or that it is down or paused.
    pub role: String,
    /// At the right end of the head: `term 3`.
    pub headline: String,
    /// The distance of the phrases from the box's left edge.
    pub indent: f64,
    pub lines: Vec<Line>,
    /// The size of the box.
    pub size: Point,
    /// The width of the symbol, where the node is drawn as that.
    pub symbol_width: f64,
}

/// A line in a node's box. A row with many values may take several.
#[derive(Clone, PartialEq, Debug)]
pub struct Line {
    pub label: String,
    pub phrase: Phrase,
    /// The number of the row that it shows, if any.
    pub row: Option<usize>,
    /// How much larger than usual it is drawn.
    pub scale: f64,
}

/// Fits one node's data to one language.
pub struct Fitter<'a> {
    pub glance: &'a Glance<'a>,
    pub now: &'a NodeNow,
    pub data: &'a NodeData,
    pub symbol: Symbol,
    /// The keys that clients ask about.
    pub asked_keys: &'a [String],
}

impl Fitter<'_> {
    /// The room that the node needs, so that the first item of each row is whole.
    pub fn demand(&self) -> Demand {
        let widest = (0..self.data.rows.len()).map(|row| self.first_width(row)).fold(0.0, f64::max);
        let head = self.line_indent() + Font::Small.width(&self.role()).min(LONGEST_LABEL);
        let head = head + self.term().map_or(0.0, |term| GAP + Font::Small.width(&term));
        let Demand { rows, card, .. } = match self.data.form {
            Form::Person => self.person_demand(),
            Form::Figure => self.figure_demand(),
            Form::Card => Demand {
                rows: self.data.rows.len(),
                card: (self.card_indent() + widest).max(head) + PADDING,
                line: 0.0,
            },
        };
        let line = self.line_indent() + self.data.summary_number().map_or(0.0, |row| self.first_width(row));
        let line = if self.data.role.is_some() { head + GAP } else { line };
        Demand { rows, card: card.min(WIDEST.0), line: (line + PADDING / 2.0).min(WIDEST.1) }
    }

    /// The texts for a box that is `width` pixels wide.
    pub fn fit(&self, detail: Detail, width: f64) -> BoxText {
        match (detail, self.data.form) {
            (Detail::Cards(most), Form::Card) => self.card(most, width),
            (Detail::Cards(most), Form::Person) => self.person(most, width),
            (Detail::Cards(most), Form::Figure) => self.figure(most, width),
            _ => self.one_line(width),
        }
    }

    fn card(&self, most: usize, width: f64) -> BoxText {
        let (name, has_sign, indent) = (self.name(), self.has_sign(), self.card_indent());
        let lines = self.lines(most, &|_| width - indent - PADDING);
        let (room, role) = (width - self.line_indent() - PADDING, self.role());
        let left = room - Font::Small.width(&role) - GAP;
        let headline = self.headlines().into_iter().find(|text| Font::Small.width(text) <= left).unwrap_or_default();
        let (role, size) = (Font::Small.shortened(&role, room), point(width, card_height(lines.len())));
        BoxText { name, has_sign, role, headline, indent, lines, size, symbol_width: 0.0 }
    }

    fn one_line(&self, width: f64) -> BoxText {
        let indent = self.line_indent();
        let room = width - indent - PADDING / 2.0;
        let line = |row: usize| {
            let shown = &self.data.rows[row];
            let phrase = |room| self.typesetter().row(&self.deciding_first(shown, room), shown.before.as_deref(), room);
            // A value speaks for itself. A name or a figure needs its label, if that fits.
            let mut labelled = Phrase::of(self.label(shown), Look::Note, false);
            let rest = phrase(room - labelled.width - GAP);
            labelled.is_cut = rest.is_cut;
            labelled.append(rest);
            let needs_label = !self.data.is_client && !self.data.is_large && first_value(&shown.row.items).is_none();
            let phrase =
                if needs_label && !labelled.is_cut && labelled.width <= room { labelled } else { phrase(room) };
            Line { label: String::new(), phrase, row: Some(row), scale: 1.0 }
        };
        let head = self.data.role.as_ref().map(|_| {
            let text = [self.role()].into_iter().chain(self.term()).collect::<Vec<_>>().join(", ");
            let phrase = Phrase::of(Font::Small.shortened(&text, room), Look::Note, false);
            Line { label: String::new(), phrase, row: None, scale: 1.0 }
        });
        let (lines, size) = (Vec::from_iter(head.or_else(|| self.data.summary_number().map(line))), point(width, LINE));
        BoxText { name: self.name(), has_sign: self.has_sign(), indent, lines, size, ..BoxText::default() }
    }

    /// At most `most` lines. `room` is the width for the items of a row. Values that do not fit go on in lines that are
    /// free, and siblings take the line of a later row.
    fn lines(&self, most: usize, room: &dyn Fn(usize) -> f64) -> Vec<Line> {
        let has_siblings = |shown: &ShownRow| shown.row.items.iter().any(|item| is_sibling(item, &shown.row));
        let rows = self.data.shown(most - usize::from(most > 1 && self.data.rows.iter().any(has_siblings)));
        let (mut spare, mut lines) = (most - rows.len(), Vec::new());
        for (nth, &number) in rows.iter().enumerate() {
            let kept = usize::from(rows[nth + 1..].iter().any(|later| has_siblings(&self.data.rows[*later])));
            let (shown, room) = (&self.data.rows[number], room(number));
            let (mut row, mut label) = (self.deciding_first(shown, room), self.label(shown));
            let mut add =
                |phrase| lines.push(Line { label: std::mem::take(&mut label), phrase, row: Some(number), scale: 1.0 });
            while let Some(fitting) = self.wraps_after(&row, room).filter(|_| spare > kept) {
                let first: Vec<Item> = row.items.drain(..fitting).collect();
                add(self.typesetter().fitted(&first, 0, false, shown.before.as_deref(), room));
                spare -= 1;
            }
            add(self.typesetter().row(&row, shown.before.as_deref(), room));
        }
        lines
    }

    /// How many values of a list fit on one line, if not all do.
    fn wraps_after(&self, row: &Row, room: f64) -> Option<usize> {
        let is_list =
            row.kind != RowKind::Log && row.items.iter().all(|it| matches!(it.parts().first(), Some(Item::Value(_))));
        let is_too_wide =
            |count: &usize| self.typesetter().fitted(&row.items[..*count], 0, false, None, f64::MAX).width > room;
        (2..=row.items.len()).filter(|_| is_list).find(is_too_wide).map(|count| count - 1)
    }

    /// A row that does not fit begins with the values that a lesson's step names. Among keys, siblings come next, and then
    /// those that clients ask about.
    fn deciding_first(&self, shown: &ShownRow, room: f64) -> Row {
        let mut row = shown.row.clone();
        if self.wraps_after(&row, room).is_none() {
            return row;
        }
        if row.kind == RowKind::Keys {
            let is_asked = |item: &Item| key_of(item).is_some_and(|key| self.asked_keys.contains(key));
            row.items.shared_sort_by_key(|item| (!is_sibling(item, &shown.row), !is_asked(item)));
        }
        if let Some(step) = &self.glance.now.step {
            row.items.shared_sort_by_key(|item| !step.mentions.has_value(std::slice::from_ref(item)));
        }
        row
    }

    /// The width of the item of a row that is always shown.
    fn first_width(&self, row: usize) -> f64 {
        let Row { items, kind, .. } = &self.data.rows[row].row;
        let is_named = |item: &&Item| {
            let step = self.glance.now.step.as_ref();
            matches!(item, Item::Value(_))
                && step.is_some_and(|step| step.mentions.has_value(std::slice::from_ref(*item)))
        };
        let item = if *kind == RowKind::Log { items.last() } else { items.iter().find(is_named).or(items.first()) };
        item.map_or(0.0, |item| self.typesetter().phrase(std::slice::from_ref(item), None).width)
    }

    fn typesetter(&self) -> Typesetter<'_> {
        Typesetter { names: self.glance.names(), lang: self.glance.lang }
    }
    fn name(&self) -> String {
        Font::Name.shortened(&self.glance.names()[self.now.id.index()], LONGEST_NAME)
    }
    fn label(&self, shown: &ShownRow) -> String {
        let lang = self.glance.lang;
        let label =
            if shown.has_conflict() { lang.of(words("conflict", "冲突")) } else { lang.either(&shown.row.label) };
        Font::Small.shortened(label, LONGEST_LABEL)
    }
    fn card_indent(&self) -> f64 {
        let labels =
            self.data.rows.iter().filter(|shown| !shown.is_empty()).map(|shown| Font::Small.width(&self.label(shown)));
        PADDING + labels.fold(0.0, f64::max) + GAP
    }
    fn line_indent(&self) -> f64 {
        let signs = [self.symbol != Symbol::Plain, self.has_sign()];
        PADDING + Font::Name.width(&self.name()) + AFTER_NAME + SIGN * signs.into_iter().filter(|it| *it).count() as f64
    }
    fn has_sign(&self) -> bool {
        match Standing::of(self.now) {
            _ if self.now.condition != Condition::Up => false,
            Standing::Striving | Standing::Leading => picture::has_leaders(self.glance.session),
            Standing::Plain | Standing::Outside | Standing::Down => false,
        }
    }

    fn role(&self) -> String {
        let lang = self.glance.lang;
        let role = |name| self.glance.session.about().roles.iter().find(|role| role.name == name);
        let word = match (self.now.condition, &self.now.face) {
            (Condition::Paused, _) => wording::say(lang, Term::Paused),
            _ if self.now.manner != Manner::Honest && self.now.condition == Condition::Up && !self.has_sign() => {
                wording::say(lang, Term::Liar)
            }
            (_, Some(face)) if self.now.manner != Manner::Honest => {
                let word = role(face.role).map_or(face.role, |role| lang.of(role.word));
                return format!("{}: {word}", wording::say(lang, Term::Liar));
            }
            (_, Some(_)) if !self.glance.now.direction().shows_roles() => "",
            (_, Some(face)) => {
                self.data.role.as_deref().unwrap_or(role(face.role).map_or(face.role, |it| lang.of(it.word)))
            }
            _ if self.now.latest.is_none() => wording::say(lang, Term::NotStarted),
            _ => return self.down(),
        };
        word.to_owned()
    }

    /// That it is down, and what it was, where there are several parts beside the clients.
    fn down(&self) -> String {
        let (about, lang) = (self.glance.session.about(), self.glance.lang);
        let part = about.parts.get(self.glance.session.parts()[self.now.id.index()]).map(|part| part.name);
        let has_parts = about.parts.iter().filter(|part| !part.is_client).count() > 1;
        let role = about.roles.iter().find(|role| has_parts && self.symbol == Symbol::Plain && Some(role.name) == part);
        let down = wording::say(lang, Term::Down);
        let named = role.filter(|_| !self.data.is_outdated && self.glance.now.direction().shows_roles());
        named.map_or_else(|| down.to_owned(), |role| format!("{down}: {}", lang.of(role.word)))
    }

    fn term(&self) -> Option<String> {
        self.data.term.as_ref().map(|term| self.glance.lang.pick(told!("term {term}", "任期 {term}")))
    }

    /// The forms of the headline, the longest first.
    fn headlines(&self) -> Vec<String> {
        let lang = self.glance.lang;
        let say = |forms: &[Words]| forms.iter().map(|form| lang.of(*form).to_owned()).collect();
        match (self.data.answered, &self.now.face) {
            _ if self.data.term.is_some() => Vec::from_iter(self.term()),
            _ if self.data.is_outdated => say(&[words("(as last shown)", "（最后显示的状态）")]),
            (_, None) if self.now.latest.is_none() || self.data.is_client => Vec::new(),
            (_, None) if self.data.is_empty() => say(&[words("(empty disk)", "（磁盘为空）")]),
            (_, None) if self.data.rows.iter().all(ShownRow::is_empty) => Vec::new(),
            (_, None) => say(&[words("(data on disk)", "（数据在磁盘上）"), words("(on disk)", "（磁盘）")]),
            // An old answer must not look like a fresh one.
            (Some((latency, age)), _) if age > latency => {
                vec![lang.pick(told!("{} ago", "{}前", span_text(age)))]
            }
            (Some((latency, _)), _) => {
                vec![format!("{} {}", lang.of(words("took", "用时")), span_text(latency)), span_text(latency)]
            }
            (None, Some(face)) => {
                // A row of the same name says it better, and so do the keys themselves.
                let says =
                    |row: &Row, what: &str| row.label.en == what || (row.kind == RowKind::Keys && what == "keys");
                let own = face.headline.filter(|(what, _)| !self.data.rows.iter().any(|it| says(&it.row, what)));
                let own = own.filter(|(_, figure)| *figure > 0);
                Vec::from_iter(own.map(|(what, figure)| format!("{} {figure}", lang.of(label(what)))))
            }
        }
    }
}
