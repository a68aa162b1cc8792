//! Lays [items](Item) out on one line: in a card, on a message, in the diagram. This is where a value gets its look.
//!
//! A value's look depends on its text alone. `src/app/panels/widgets/items.rs` gives items the same look in HTML.

mod paint;

use super::Language;
use super::metrics::Font;
use super::scale::span_text;
pub use netsplit_analysis::picture::tone;
use netsplit_analysis::picture::{counts, value_text};
pub use netsplit_protocols::picture::first_value;
use netsplit_sim::card::{Item, Row, RowKind, text};
use netsplit_sim::told;
use std::mem::discriminant;

/// How high a value is drawn, in pixels.
pub const HEIGHT: f64 = 20.0;
/// The distance between two items.
const GAP: f64 = 5.0;
/// The room beside the text of a value.
const PADDING: f64 = 5.0;
/// The width of a tick or a cross with its gap.
const SIGN: f64 = 14.0;
/// The distance from one dot of a count of votes to the next.
const DOT: f64 = 10.0;
/// More votes than this are shown as figures alone.
const MOST_DOTS: usize = 5;
/// The width of a bar.
const BAR: f64 = 44.0;

/// How many dots stand beside a count of votes: one for each that is there or missing, or none if they would be too many.
pub fn dots(count: usize, needed: usize) -> usize {
    Some(count.max(needed)).filter(|dots| *dots <= MOST_DOTS).unwrap_or(0)
}

/// The name of a message without a value that its content shows anyway: `Report` for `Report 1`.
pub fn name_beside<'a>(name: &'a str, content: &Phrase) -> &'a str {
    let value = content.pieces.first().filter(|piece| matches!(piece.look, Look::Value(..)));
    value.and_then(|value| name.strip_suffix(&value.text)?.strip_suffix(' ')).unwrap_or(name)
}

/// Items that are laid out on a line.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Phrase {
    /// From left to right.
    pub pieces: Vec<Piece>,
    /// In pixels.
    pub width: f64,
    /// Whether a text had to be shortened.
    pub is_cut: bool,
}

/// One shape or text of a phrase.
#[derive(Clone, PartialEq, Debug)]
pub struct Piece {
    /// Its distance from the phrase's left end.
    pub left: f64,
    /// In pixels.
    pub width: f64,
    /// What is written.
    pub text: String,
    /// How it is drawn.
    pub look: Look,
    /// Whether it differs from what was there before.
    pub is_new: bool,
}

/// How a piece is drawn.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Look {
    /// A value with its [`tone`]: solid if it is settled, else dashed.
    Value(usize, bool),
    /// A value with its [`tone`] that was given up.
    Struck(usize),
    /// An entry of a vector.
    Entry,
    /// A figure or a word.
    Strong,
    /// The name of a message.
    Name,
    /// Red words.
    Warning,
    /// Grey words.
    Note,
    /// With a tick.
    Yes,
    /// With an exclamation mark, in red. After a cross, "paused" would read as "not paused".
    No,
    /// With a cross: a no that is part of a protocol, and nothing wrong.
    Refusal,
    /// So many full dots, of so many.
    Dots(usize, usize),
    /// A bar that is filled to this share.
    Bar(f64),
}

impl Look {
    fn font(self) -> Font {
        match self {
            Look::Note => Font::Small,
            Look::Name | Look::Warning | Look::Yes | Look::No | Look::Refusal => Font::SmallStrong,
            _ => Font::Data,
        }
    }
    /// How much wider than its text a piece is.
    fn margin(self) -> f64 {
        match self {
            Look::Value(..) | Look::Struck(_) | Look::Entry => 2.0 * PADDING,
            Look::Yes | Look::No | Look::Refusal => SIGN,
            Look::Dots(_, of) => (DOT * of as f64 + 2.0) * f64::from(u8::from(of > 0)),
            Look::Bar(_) => BAR,
            Look::Strong | Look::Name | Look::Warning | Look::Note => 0.0,
        }
    }
}

/// Turns items into phrases.
#[derive(Clone, Copy)]
pub struct Typesetter<'a> {
    /// The nodes' names, by id.
    pub names: &'a [String],
    /// The language of the words.
    pub lang: Language,
}

impl Typesetter<'_> {
    /// All of `items`. Those that are not among `before` are marked as new, and so are the entries of a vector that grew.
    pub fn phrase(&self, items: &[Item], before: Option<&[Item]>) -> Phrase {
        let mut phrase = Phrase::default();
        items.iter().for_each(|item| phrase.append(self.item(item, before)));
        phrase
    }

    /// As many of a row's items as fit into `room` pixels, and a count of the others. A log keeps its end.
    pub(crate) fn row(&self, row: &Row, before: Option<&[Item]>, room: f64) -> Phrase {
        if row.items.is_empty() && row.more == 0 {
            return Phrase::of("–".to_owned(), Look::Note, false);
        }
        // A Lamport clock looks like a vector with one entry, as in the diagram.
        if let (RowKind::Clock, [stamp @ Item::Text(_)]) = (row.kind, &row.items[..])
            && let Some(count) = counts(stamp)
        {
            let before = before.and_then(|items| counts(items.first()?)).map(|count| [Item::Vector(count)]);
            return self.fitted(&[Item::Vector(count)], 0, false, before.as_ref().map(|it| &it[..]), room);
        }
        self.fitted(&row.items, row.more, row.kind == RowKind::Log, before, room)
    }

    /// As many of `items` as fit into `room` pixels, from the start or from the end. `more` others are counted as well.
    pub(crate) fn fitted(
        &self,
        items: &[Item],
        more: u64,
        from_end: bool,
        before: Option<&[Item]>,
        room: f64,
    ) -> Phrase {
        // A count promises a value or more of the same, so the rest of a sentence is not counted.
        let left_out = |shown: usize| {
            let is_alike = |item: &Item| shown > 0 && discriminant(item) == discriminant(&items[shown - 1]);
            items[shown..].iter().filter(|item| from_end || matches!(item, Item::Value(_)) || is_alike(item)).count()
        };
        let others = |shown: usize| more + left_out(shown) as u64;
        let ellipsis = Phrase::of("…".to_owned(), Look::Note, false);
        let (mut shown, mut width) = (Vec::new(), 0.0);
        for nth in 0..items.len() {
            let place = if from_end { items.len() - 1 - nth } else { nth };
            // In a list of groups, a dot shows where the next begins.
            let listed = nth > 0 && !from_end && matches!(items[place - 1..=place], [Item::Group(_), Item::Group(_)]);
            let mut item = if listed { Phrase::of("·".to_owned(), Look::Note, false) } else { Phrase::default() };
            item.append(self.item(&items[place], before));
            width += item.width + GAP;
            if nth > 0 && width + if others(nth + 1) > 0 { ellipsis.width } else { -GAP } > room {
                break;
            }
            shown.push(item);
        }
        // A whole item says more than a count, so the count has only the room that is left.
        let (count, used) = (others(shown.len()), shown.iter().map(|it| it.width + GAP).sum::<f64>());
        let words = match (shown.is_empty(), from_end) {
            (true, _) if count == 1 => told!("1 entry", "1 项"),
            (true, _) => told!("{count} entries", "{count} 项"),
            (_, true) => told!("{count} earlier", "此前 {count} 项"),
            (_, false) => told!("and {count} more", "另有 {count} 项"),
        };
        let forms = [Phrase::of(self.lang.pick(words), Look::Note, false), ellipsis];
        shown.extend(forms.into_iter().find(|it| count > 0 && used + it.width <= room));
        if from_end {
            shown.reverse();
        }
        let mut phrase = Phrase::default();
        shown.into_iter().for_each(|item| phrase.append(item));
        phrase.shorten(room);
        phrase
    }

    fn item(&self, item: &Item, before: Option<&[Item]>) -> Phrase {
        let is_new = before.is_some_and(|before| !before.contains(item));
        let piece = |text: &str, look| Phrase::of(text.replace(char::is_control, " "), look, is_new);
        match item {
            Item::Value(value) => piece(self.lang.either(&value_text(value)), Look::Value(tone(value), value.settled)),
            Item::Text(text) => piece(self.lang.either(text), Look::Strong),
            Item::Note(text) => Phrase::of(self.lang.either(text).to_owned(), Look::Note, false),
            Item::Yes(text) => piece(self.lang.either(text), Look::Yes),
            Item::No(text) => piece(self.lang.either(text), Look::No),
            Item::Refusal(text) => piece(self.lang.either(text), Look::Refusal),
            Item::Node(node) => piece(self.names.get(node.index()).map_or("?", String::as_str), Look::Strong),
            Item::Vector(entries) => vector(entries, before),
            Item::Votes { from, needed } => {
                let (count, dots) = (from.len(), dots(from.len(), *needed));
                let mut phrase = piece(&count.to_string(), Look::Dots(count.min(dots), dots));
                phrase.append(if count >= *needed {
                    Phrase::of(String::new(), Look::Yes, false)
                } else {
                    Phrase::of(self.lang.pick(told!("need {needed}", "需 {needed}")), Look::Note, false)
                });
                phrase
            }
            Item::Bar { value, of } => {
                Phrase::of(String::new(), Look::Bar((*value as f64 / (*of).max(1) as f64).min(1.0)), false)
            }
            Item::Span(span) => Phrase::of(span_text(*span), Look::Strong, false),
            Item::Group(items) => {
                let parts = before.map(|all| all.iter().flat_map(Item::parts).cloned().collect::<Vec<_>>());
                let before = parts.as_deref().filter(|_| is_new);
                let [Item::Vector(entries), names @ ..] = &items[..] else { return self.phrase(items, before) };
                // The names of a vector's entries only explain it.
                let mut phrase = vector(entries, before);
                phrase.append(Phrase::of(self.lang.pick(text(names, self.names)), Look::Note, false));
                phrase
            }
        }
    }
}

fn vector(entries: &[u64], before: Option<&[Item]>) -> Phrase {
    let earlier =
        before.into_iter().flatten().find_map(|item| if let Item::Vector(it) = item { Some(it) } else { None });
    let mut phrase = Phrase::default();
    for (nth, entry) in entries.iter().enumerate() {
        let grew = earlier.is_some_and(|earlier| *entry > earlier.get(nth).copied().unwrap_or(0));
        phrase.append_at(Phrase::of(entry.to_string(), Look::Entry, grew), 1.0);
    }
    phrase
}

impl Phrase {
    /// A phrase of one piece.
    pub fn of(text: String, look: Look, is_new: bool) -> Phrase {
        let width = look.font().width(&text) + look.margin();
        Phrase { pieces: vec![Piece { left: 0.0, width, text, look, is_new }], width, is_cut: false }
    }

    /// Adds another phrase at the right.
    pub fn append(&mut self, other: Phrase) {
        self.append_at(other, GAP);
    }

    fn append_at(&mut self, other: Phrase, gap: f64) {
        if other.pieces.is_empty() {
            return;
        }
        let start = if self.pieces.is_empty() { 0.0 } else { self.width + gap };
        self.pieces.extend(other.pieces.into_iter().map(|piece| Piece { left: start + piece.left, ..piece }));
        self.width = start + other.width;
        self.is_cut |= other.is_cut;
    }

    /// Cuts off what lies beyond `room` pixels, and ends with an ellipsis.
    fn shorten(&mut self, room: f64) {
        if self.width <= room {
            return;
        }
        self.is_cut = true;
        let least = Font::Data.width("…");
        self.pieces.retain(|piece| piece.left + piece.look.margin() + least <= room);
        let Some(last) = self.pieces.last_mut() else { return self.width = 0.0 };
        let (font, margin) = (last.look.font(), last.look.margin());
        let text = if last.look == Look::Entry { "…".to_owned() } else { format!("{}…", last.text) };
        last.text = font.shortened(&text, room - last.left - margin);
        last.width = font.width(&last.text) + margin;
        self.width = last.left + last.width;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::card::{Value, words};

    const ENGLISH: Typesetter = Typesetter { names: &[], lang: Language::En };

    fn texts(phrase: &Phrase) -> Vec<&str> {
        phrase.pieces.iter().map(|piece| piece.text.as_str()).collect()
    }

    #[test]
    fn a_value_has_one_tone_whatever_its_key() {
        assert_eq!(tone(&Value::keyed("x", 2)), tone(&Value::new(2)));
        assert_eq!(tone(&Value::new(2)), tone(&Value::new("Blue")));
        assert_ne!(tone(&Value::new("1'")), tone(&Value::new("1")), "a lie looks different");
    }

    #[test]
    fn a_refusal_is_not_drawn_as_a_failure() {
        assert_eq!(ENGLISH.phrase(&[Item::Refusal(told!("busy", "被占用"))], None).pieces[0].look, Look::Refusal);
        assert_eq!(ENGLISH.phrase(&[Item::no(words("stale", ""))], None).pieces[0].look, Look::No);
    }

    #[test]
    fn a_log_keeps_its_end_and_a_list_its_start() {
        let entry = |index| Value::keyed("x", index).into();
        let log = ENGLISH.row(&Row::log(words("log", ""), 1, 9, entry), None, 104.0);
        assert_eq!(texts(&log), ["…", "x=8", "x=9"]);
        let list = ENGLISH.row(&Row::new(words("all", ""), (1..=9).map(entry)), None, 104.0);
        assert_eq!(texts(&list), ["x=1", "x=2", "…"]);
        let wide = |index| Value::keyed("a-long-key-name", index).into();
        let counted = ENGLISH.row(&Row::log(words("log", ""), 1, 9, wide), None, 250.0);
        assert_eq!(texts(&counted), ["8 earlier", "a-long-key-name=9"]);
        assert!(log.width <= 104.0 && !log.is_cut);
    }

    #[test]
    fn a_remark_that_is_left_out_is_not_counted() {
        let items = [Value::new(1).into(), Item::note(words("in transaction 0", ""))];
        assert_eq!(texts(&ENGLISH.fitted(&items, 0, false, None, 60.0)), ["1"]);
    }

    #[test]
    fn a_name_does_not_repeat_the_value_beside_it() {
        let one = ENGLISH.phrase(&[Value::new(1).into()], None);
        assert_eq!(["Report 1", "Report 0", "P1"].map(|name| name_beside(name, &one)), ["Report", "Report 0", "P1"]);
    }

    #[test]
    fn a_huge_value_is_shortened_and_reported() {
        let phrase = ENGLISH.row(&Row::new(words("v", ""), [Value::new("a".repeat(9_999)).into()]), None, 60.0);
        assert_eq!((texts(&phrase), phrase.is_cut), (vec!["aaaaa…"], true));
        assert!(phrase.width <= 60.0);
    }

    #[test]
    fn the_entries_of_a_vector_that_grew_are_marked() {
        let phrase = ENGLISH.phrase(&[Item::Vector(vec![2, 1, 0])], Some(&[Item::Vector(vec![1, 1, 0])]));
        assert_eq!(phrase.pieces.iter().map(|piece| piece.is_new).collect::<Vec<_>>(), [true, false, false]);
    }
}
