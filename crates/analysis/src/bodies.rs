//! The bodies of a run's messages, for transcripts and exports.

use netsplit_program::label;
use netsplit_run::state::tree;
use netsplit_run::{Capabilities, Recorded, Session};
use netsplit_sim::MsgId;
use serde_json::Value;
use std::collections::BTreeMap;
use std::ops::Range;

/// The trace does not keep them, so they come from one replay.
pub struct Bodies {
    /// As JSON, which takes far less memory than a tree.
    sent: BTreeMap<MsgId, String>,
}

impl Bodies {
    /// Collects those that some events have sent. Any other takes a replay of its own.
    pub fn of(session: &dyn Session, events: Range<u32>) -> Bodies {
        let mut sent = BTreeMap::new();
        if let Recorded::Run(run) = session.recorded() {
            run.contents(events, &mut |mail, message, _| {
                sent.insert(mail.id, tree(message.body, session.names()).to_string());
            });
        }
        Bodies { sent }
    }

    /// The fields of a message, without its type.
    pub fn get(&self, session: &dyn Session, id: MsgId) -> Value {
        let known = self.sent.get(&id).and_then(|json| serde_json::from_str(json).ok());
        match known.or_else(|| session.message(id)).unwrap_or_default() {
            Value::Object(variant) if variant.len() == 1 => variant.into_values().next().unwrap_or_default(),
            Value::String(_) => Value::Null,
            envelope => envelope,
        }
    }
}

/// A message's type, and with `bodies` what it holds: `vote {"term":2}`. Bytes are told by their label.
pub fn message_text(session: &dyn Session, id: MsgId, bodies: Option<&Bodies>) -> String {
    let kind = session.trace().message(id).map_or("", |row| row.tag.name);
    let body = bodies.map_or(Value::Null, |all| all.get(session, id));
    match label(&body) {
        Some(text) if Capabilities::of(session.scenario()).is_maelstrom_test => format!("{kind}({text})"),
        _ if body.is_null() || body.as_object().is_some_and(|it| it.is_empty()) => kind.to_owned(),
        _ => format!("{kind} {body}"),
    }
}
