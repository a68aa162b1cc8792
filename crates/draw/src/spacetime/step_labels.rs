//! What a diagram of steps says of its messages and lanes. `labels.rs` finds room for it.

use super::SpaceTimeView;
use super::flight::{End, Flight};
use super::steps::Topic;
use crate::phrase::{Look, Phrase, Typesetter};
use crate::wording::Term;
use crate::{Glance, wording};
use netsplit_analysis::picture::card_of;
use netsplit_sim::card::RowKind;
use netsplit_sim::trace::Fate;
use netsplit_sim::{EventId, NodeId, Shape, Trace};
use netsplit_text::words;

/// The widest that a row of a card is beside its lane, in pixels.
const ROW: f64 = 110.0;

/// What a message means to the picture. Later ones are painted over earlier ones.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Emphasis {
    /// An acknowledgement, or a marker of another snapshot.
    Minor,
    Lost,
    Plain,
    /// A marker to a node that has recorded its state already.
    LaterMarker,
    /// A marker that makes its receiver record.
    Marker,
    /// The caption explains its receive.
    Explained,
    /// It crosses the cut.
    InTransit,
    /// It crosses the cut backwards.
    CountedTwice,
}

impl SpaceTimeView {
    pub(super) fn emphasis(&self, flight: &Flight, trace: &Trace) -> Emphasis {
        let (Some(row), snapshots) = (trace.message(flight.id), &self.snapshots) else { return Emphasis::Plain };
        let received = if let Fate::Delivered(event) = row.fate { Some(event) } else { None };
        let is_marker = self.topic == Some(Topic::Snapshots) && flight.shape == Shape::Request;
        // A channel discards a repetition, and holds back a message that has overtaken another.
        let counts = received.is_none_or(|event| self.readings.stamp(event).is_some());
        match flight.end {
            End::Cross => Emphasis::Lost,
            _ if self.merge.as_ref().is_some_and(|merge| merge.message == flight.id) => Emphasis::Explained,
            // A figure of few messages has room for an acknowledgement's stamp.
            End::Arrow if flight.shape == Shape::Reply && self.is_at_note && !self.has_many_messages => Emphasis::Plain,
            _ if flight.shape == Shape::Reply || (is_marker && snapshots.is_of_another(row.name.from, row.cause)) => {
                Emphasis::Minor
            }
            _ if is_marker && snapshots.event_of(row.name.to).is_none_or(|it| Some(it) == received) => Emphasis::Marker,
            _ if is_marker => Emphasis::LaterMarker,
            _ if counts && snapshots.is_crossed_by(row) => Emphasis::InTransit,
            _ if counts && snapshots.is_crossed_backwards_by(row) => Emphasis::CountedTwice,
            _ => Emphasis::Plain,
        }
    }

    /// The labels of a message, the longest first. Among many, a clock that has arrived has none: it stands at its send.
    pub(super) fn step_message(&self, flight: &Flight, glance: &Glance) -> Vec<Phrase> {
        let (trace, lang) = (glance.session.trace(), glance.lang);
        let Some((row, carried)) = trace.message(flight.id).zip(self.readings.content(flight.id)) else {
            return Vec::new();
        };
        let word = |text: &str, look| Phrase::of(text.to_owned(), look, false);
        let with = |text: &str, look| {
            let mut long = carried.phrase.clone();
            long.append(word(text, look));
            vec![long, carried.phrase.clone()]
        };
        let has_value = carried.phrase.pieces.iter().any(|it| matches!(it.look, Look::Value(..)));
        match self.emphasis(flight, trace) {
            _ if flight.name.copy > 0 => Vec::new(),
            Emphasis::Minor if flight.end == End::Open => Vec::new(),
            Emphasis::Marker if flight.end == End::Open && self.has_many_messages => Vec::new(),
            Emphasis::Lost => vec![word(wording::say(lang, Term::Lost), Look::Note)],
            Emphasis::Minor | Emphasis::LaterMarker if self.has_many_messages => Vec::new(),
            Emphasis::Minor => {
                let mut whole = word(row.tag.name, Look::Note);
                whole.append(carried.phrase.clone());
                vec![whole, word(row.tag.name, Look::Note)]
            }
            Emphasis::Marker | Emphasis::LaterMarker => vec![word(row.tag.name, Look::Name)],
            Emphasis::InTransit if self.snapshots.has_missed(row, carried.value.as_ref()) => {
                with(lang.of(words("not recorded", "未被记录")), Look::Warning)
            }
            Emphasis::InTransit => with(lang.of(words("in transit", "在途")), Look::Name),
            Emphasis::CountedTwice => with(lang.of(words("counted twice", "数了两次")), Look::Warning),
            Emphasis::Plain if flight.end == End::Arrow && !has_value && self.has_many_messages => Vec::new(),
            Emphasis::Plain | Emphasis::Explained => vec![carried.phrase.clone()],
        }
    }

    fn nodes_in_view(&self) -> impl Iterator<Item = NodeId> {
        self.lanes.visible().filter_map(|lane| self.tracks.alone(lane))
    }

    /// What each node has recorded, with its event on the cut.
    pub(super) fn recorded_states(&self, glance: &Glance) -> Vec<(EventId, Phrase)> {
        let setter = Typesetter { names: glance.names(), lang: glance.lang };
        let recorded = |node| {
            let (event, state) = self.snapshots.event_of(node).zip(self.snapshots.recorded_by(node))?;
            let mut phrase = Phrase::of(glance.lang.of(words("records", "记录")).to_owned(), Look::Name, false);
            phrase.append(setter.phrase(std::slice::from_ref(state), None));
            Some((event, phrase))
        };
        self.nodes_in_view().filter_map(recorded).collect()
    }

    /// What each node keeps beside its clock at the cursor, such as the order of its broadcasts.
    pub(super) fn lane_states(&self, glance: &Glance) -> Vec<(NodeId, Phrase)> {
        let setter = Typesetter { names: glance.names(), lang: glance.lang };
        let state = |node| {
            let (rows, mut phrase) =
                (glance.now.direction().rows(&card_of(glance.session, node).rows), Phrase::default());
            for row in rows.iter().filter(|row| row.kind != RowKind::Clock && !row.items.is_empty()) {
                phrase.append(Phrase::of(glance.lang.either(&row.label).to_owned(), Look::Note, false));
                phrase.append(setter.row(row, None, ROW));
            }
            (phrase.width > 0.0).then_some((node, phrase))
        };
        self.nodes_in_view().filter(|_| self.topic == Some(Topic::Clocks)).filter_map(state).collect()
    }
}
