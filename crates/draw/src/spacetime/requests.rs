//! The requests of clients in the large diagram: a bar on the lane from each request to its answer.

use super::rows::Field;
use crate::Glance;
use crate::geometry::{Point, point};
use crate::operations::phrases;
use crate::phrase::{Look, Phrase};
use crate::wording::Language;
use netsplit_sim::EventId;
use netsplit_sim::ordered::Map;

/// Only so many requests before the right edge are looked at.
const MOST: usize = 200;

/// A request in view.
pub struct Bar {
    /// The event of its invocation.
    pub event: EventId,
    pub from: Point,
    /// At its answer, or at the cursor.
    pub to: Point,
    pub is_answered: bool,
    /// Whether no order of the requests explains its answer.
    pub is_blamed: bool,
    /// Its labels, the longest first.
    pub phrases: Vec<Phrase>,
}

impl Bar {
    /// The shortest label that still tells a write from a read: `put x=1` for `put x=1 → ok`.
    pub fn brief(&self) -> Phrase {
        let [whole, values] = &self.phrases[..] else { return self.phrases.first().cloned().unwrap_or_default() };
        let name = whole.pieces.first().map(|name| Phrase::of(name.text.clone(), name.look, false));
        let mut brief = name.unwrap_or_default();
        brief.append(values.clone());
        brief
    }
}

/// The requests in view.
#[derive(Default)]
pub struct Requests {
    pub bars: Vec<Bar>,
    /// The labels, by the events of the request and of its answer.
    phrases: Map<(EventId, Option<EventId>), Vec<Phrase>>,
    /// What the labels depend on: the language and the number of interventions.
    basis: (Language, usize),
}

impl Requests {
    /// Gathers those in view. `cursor` is where the cursor is along the axis, in pixels. A request that is answered in its own
    /// event has no bar.
    pub fn gather(&mut self, glance: &Glance, field: &Field, cursor: f64) {
        let basis = (glance.lang, glance.session.interventions().len());
        if self.basis != basis || self.phrases.len() > 2 * MOST {
            *self = Requests { basis, ..Requests::default() };
        }
        self.bars.clear();
        let (history, places) = (&glance.asked.history, field.scale.places);
        let x = |event: EventId| field.trace.event(event).map_or(f64::MAX, |row| field.scale.x(field.axis.place(row)));
        let begun = history.partition_point(|it| x(it.invoked.0) <= places.left + places.width);
        for (nth, request) in history[..begun].iter().enumerate().skip(begun.saturating_sub(MOST)) {
            let (event, answer) = (request.invoked.0, request.answer.as_ref().map(|(event, ..)| *event));
            let Some(from) = field.place(event).filter(|_| answer != Some(event)) else { continue };
            let to = point(answer.map_or(cursor, x).max(from.x), from.y);
            if to.x < places.left {
                continue;
            }
            let mut phrases = self.phrases.entry((event, answer)).or_insert_with(|| phrases(glance, request)).clone();
            let is_blamed = glance.asked.shown.stuck == Some(nth);
            if is_blamed {
                phrases.iter_mut().for_each(|it| it.append(Phrase::of(String::new(), Look::No, false)));
            }
            self.bars.push(Bar { event, from, to, is_answered: answer.is_some(), is_blamed, phrases });
        }
    }
}
