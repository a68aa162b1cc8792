//! Fits the data of each node into its box, and says how much room it needs.

use super::cards::{NodeData, ShownRow};
use super::layout::{Demand, Detail};
use crate::draw::metrics::Font;
use crate::draw::phrase::{Look, Phrase, Typesetter, first_value};
use crate::draw::scale::span_text;
use crate::draw::wording::{self, Term};
use crate::draw::{Glance, Standing};
use netsplit_protocols::label;
use netsplit_scenario::NodeNow;
use netsplit_sim::card::{RowKind, Words, words};
use netsplit_sim::{Condition, Manner, told};
use netsplit_study::picture;

/// The room between a box's edge and its text, in pixels.
pub const PADDING: f64 = 8.0;
/// The room between two texts.
pub const GAP: f64 = 6.0;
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
    /// Each row's label and phrase.
    pub rows: Vec<(String, Phrase)>,
}

/// Fits one node's data to one language.
pub struct Fitter<'a> {
    pub glance: &'a Glance<'a>,
    pub now: &'a NodeNow,
    pub data: &'a NodeData,
}

impl Fitter<'_> {
    /// The room that the node needs, so that the first item of each row is whole.
    pub fn demand(&self) -> Demand {
        let first = |shown: &ShownRow| {
            let items = &shown.row.items;
            let item = if shown.row.kind == RowKind::Log { items.last() } else { items.first() };
            item.map_or(0.0, |item| self.typesetter().phrase(std::slice::from_ref(item), None).width)
        };
        let widest = self.data.rows.iter().map(first).fold(0.0, f64::max);
        let head = self.line_indent() + Font::Small.width(&self.role()).min(LONGEST_LABEL);
        let line = self.line_indent() + self.data.summary().map_or(0.0, first) + PADDING / 2.0;
        Demand {
            rows: self.data.rows.len(),
            card: ((self.card_indent() + widest).max(head) + PADDING).min(WIDEST.0),
            line: line.min(WIDEST.1),
        }
    }

    /// The texts for a box that is `width` pixels wide.
    pub fn fit(&self, detail: Detail, width: f64) -> BoxText {
        let phrase = |shown: &ShownRow, room| self.typesetter().row(&shown.row, shown.before.as_deref(), room);
        let (name, has_sign) = (self.name(), self.has_sign());
        let Detail::Cards(most) = detail else {
            let indent = self.line_indent();
            let room = width - indent - PADDING / 2.0;
            // A value speaks for itself. A name or a figure needs its label, if that fits.
            let labelled = |shown: &ShownRow| {
                let mut whole = Phrase::of(self.label(shown), Look::Note, false);
                let rest = phrase(shown, room - whole.width - GAP);
                let needs_label = !self.data.is_client && first_value(&shown.row.items).is_none();
                whole.append(rest);
                Some(whole).filter(|whole| needs_label && !whole.is_cut && whole.width <= room)
            };
            let rows = self.data.summary().map(|it| (String::new(), labelled(it).unwrap_or_else(|| phrase(it, room))));
            return BoxText { name, has_sign, indent, rows: Vec::from_iter(rows), ..BoxText::default() };
        };
        let indent = self.card_indent();
        let rows =
            self.data.shown(most).into_iter().map(|shown| (self.label(shown), phrase(shown, width - indent - PADDING)));
        let (room, role) = (width - self.line_indent() - PADDING, self.role());
        let left = room - Font::Small.width(&role) - GAP;
        let headline = self.headlines().into_iter().find(|text| Font::Small.width(text) <= left).unwrap_or_default();
        BoxText { name, has_sign, role: Font::Small.shortened(&role, room), headline, indent, rows: rows.collect() }
    }

    fn typesetter(&self) -> Typesetter<'_> {
        Typesetter { names: self.glance.names(), lang: self.glance.lang }
    }
    fn name(&self) -> String {
        Font::Name.shortened(&self.glance.names()[self.now.id.index()], LONGEST_NAME)
    }
    fn label(&self, shown: &ShownRow) -> String {
        Font::Small.shortened(self.glance.lang.either(&shown.row.label), LONGEST_LABEL)
    }
    fn card_indent(&self) -> f64 {
        let labels = self.data.rows.iter().map(|shown| Font::Small.width(&self.label(shown)));
        PADDING + labels.fold(0.0, f64::max) + GAP
    }
    fn line_indent(&self) -> f64 {
        let signs = u8::from(self.has_sign()) + u8::from(self.now.manner != Manner::Honest);
        PADDING + Font::Name.width(&self.name()) + GAP + SIGN * f64::from(signs)
    }
    fn has_sign(&self) -> bool {
        match Standing::of(self.now) {
            _ if self.now.condition != Condition::Up => true,
            Standing::Striving | Standing::Leading => picture::has_leaders(self.glance.session),
            Standing::Plain | Standing::Outside | Standing::Down => false,
        }
    }

    fn role(&self) -> String {
        let lang = self.glance.lang;
        let role = |name| self.glance.session.about().roles.iter().find(|role| role.name == name);
        let word = match (self.now.condition, &self.now.face) {
            (Condition::Paused, _) => wording::say(lang, Term::Paused),
            _ if self.now.manner != Manner::Honest && !self.has_sign() => wording::say(lang, Term::Liar),
            (_, Some(_)) if !self.glance.now.direction().shows_roles() => "",
            (_, Some(face)) => role(face.role).map_or(face.role, |role| lang.of(role.word)),
            _ if self.now.latest.is_none() => wording::say(lang, Term::NotStarted),
            _ => wording::say(lang, Term::Down),
        };
        word.to_owned()
    }

    /// The forms of the headline, the longest first.
    fn headlines(&self) -> Vec<String> {
        let lang = self.glance.lang;
        let say = |forms: &[Words]| forms.iter().map(|form| lang.of(*form).to_owned()).collect();
        match (self.data.answered, &self.now.face) {
            (_, None) if self.now.latest.is_none() || self.data.is_client => Vec::new(),
            (_, None) if self.data.rows.is_empty() => say(&[words("keeps nothing", "无持久数据")]),
            (_, None) => say(&[words("on its disk", "磁盘上"), words("disk", "磁盘")]),
            // An old answer must not look like a fresh one.
            (Some((latency, age)), _) if age > latency => {
                vec![lang.pick(told!("{} ago", "{}前", span_text(age)))]
            }
            (Some((latency, _)), _) => {
                vec![format!("{} {}", lang.of(words("took", "用时")), span_text(latency)), span_text(latency)]
            }
            (None, Some(face)) => {
                // A row of the same name says it better.
                let own = face.headline.filter(|(what, _)| self.data.rows.iter().all(|it| it.row.label.en != *what));
                Vec::from_iter(own.map(|(what, figure)| format!("{} {figure}", lang.of(label(what)))))
            }
        }
    }
}
