//! A protocol in Rust. It has a sentence for each rule, and does not say what a rule reads.

use super::interface::{Code, Wanted, Wording};
use crate::narration::narrate;
use crate::why::changes::Change;
use crate::why::record::{Input, Record};
use crate::why::text::Detail;
use crate::why::value::{is_word, parts, size, variant};
use netsplit_protocols::Line;
use netsplit_run::Session;
use netsplit_sim::{Bilingual, EventId, Localise, told};
use serde_json::Value;

/// A change with more fields, or deeper within its variable, shows more of our data structures than of the protocol.
const MOST_FIELDS: usize = 2;
const DEEPEST: usize = 3;

pub(super) struct BuiltIn<'a> {
    pub session: &'a dyn Session,
}

impl Code for BuiltIn<'_> {
    fn is_narrated(&self) -> bool {
        true
    }

    /// A start only gives every variable its first value.
    fn amend(&self, record: &mut Record) {
        for event in record.events.iter_mut().filter(|event| event.input == Input::Start) {
            event.changes.clear();
        }
    }

    fn wordings(&self, record: &Record, events: &[Wanted]) -> Vec<Wording> {
        let mut all = Vec::new();
        for Wanted { event, .. } in events {
            all.push(narration(self.session, record, *event));
        }
        all
    }

    fn change_text(&self, record: &Record, change: &Change) -> Option<Bilingual> {
        let place = change.place();
        if !change.has_plain_path() || change.path.len() > DEEPEST {
            None
        } else if let (true, Some((old, _)), Some((new, _))) =
            (change.is_other_case(), variant(&change.old), variant(&change.new))
        {
            Some(told!("{place} {old} → {new}", "{place} {old} → {new}"))
        } else if let (Value::Null, Some((new, Value::Object(_)))) = (&change.old, variant(&change.new))
            && change.path.len() == 1
            && is_word(new)
        {
            Some(told!("{place} = {new}", "{place} = {new}"))
        } else if is_plain(&change.old) && is_plain(&change.new) {
            Some(change.text(record.printer()))
        } else {
            change.new.is_null().then(|| told!("{place} is gone", "{place} 没有了"))
        }
    }

    fn lines(&self, event: EventId, in_full: bool) -> Vec<Detail> {
        if !in_full {
            return Vec::new();
        }
        rules(self.session, event).map(|line| Detail::new(told!("rule", "规则"), line.text.localise())).collect()
    }
}

fn is_plain(value: &Value) -> bool {
    parts(value).all(|part| size(part) == 1) && value.as_object().is_none_or(|fields| fields.len() <= MOST_FIELDS)
}

fn rules(session: &dyn Session, event: EventId) -> impl Iterator<Item = &'static Line> {
    session.trace().lines_of(event).filter_map(|line| session.about().lines.get(usize::from(line)))
}

/// What a message or a timer has set off, in the protocol's own words.
pub(super) fn narration(session: &dyn Session, record: &Record, event: EventId) -> Wording {
    let is_reaction = matches!(record[event].input, Input::Message(_) | Input::Timer(_));
    let told = if is_reaction { narrate(session, event, |span| span.to_string()) } else { None };
    told.map_or_else(Wording::default, |told| Wording {
        sentence: Some(told.action),
        conditions: told.cause.into_iter().collect(),
        ..Wording::default()
    })
}
