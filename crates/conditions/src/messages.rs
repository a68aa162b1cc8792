//! The messages that a condition on an event names, as in `event send Vote to n3`.

use crate::expr::{EventTest, Expr, Kind, Query, Term};
use netsplit_sim::trace::{EventRow, MessageRow, Trace, What};
use netsplit_sim::{EventId, MsgId};

impl Query {
    /// The messages that its `deliver` and `send` name in an event that it matches.
    pub fn messages(&self, event: EventId, trace: &Trace) -> Vec<MsgId> {
        let mut found = Vec::new();
        for alternative in &self.alternatives {
            add_messages(&alternative.expr, event, trace, &mut found);
        }
        found
    }

    /// Whether it only waits for a time. The event that it matches is then just any.
    pub fn only_waits(&self) -> bool {
        self.alternatives.iter().all(|it| matches!(it.expr, Expr::Compare(Term::Time, _, Term::Span(_))))
    }
}

fn add_messages(expr: &Expr, event: EventId, trace: &Trace, found: &mut Vec<MsgId>) {
    match expr {
        Expr::Or(all) | Expr::And(all) => all.iter().for_each(|expr| add_messages(expr, event, trace, found)),
        Expr::Event(test) => {
            let Some(row) = trace.event(event).filter(|row| test.at.is_none_or(|at| at == row.node)) else { return };
            match &test.kind {
                Some(Kind::Deliver(name)) => found.extend(test.delivered(name, row, trace)),
                Some(Kind::Send(name)) => found.extend(test.sent(name, event, trace)),
                _ => {}
            }
        }
        _ => {}
    }
}

impl EventTest {
    /// The message that an event has delivered, if it fits.
    pub(crate) fn delivered(&self, name: &Option<String>, row: &EventRow, trace: &Trace) -> Option<MsgId> {
        let What::Deliver(id) = row.what else { return None };
        self.fits(name, trace.message(id)?).then_some(id)
    }

    /// Those of an event's messages that fit.
    pub(crate) fn sent(&self, name: &Option<String>, event: EventId, trace: &Trace) -> impl Iterator<Item = MsgId> {
        trace.sent_by(event).filter(|(_, message)| self.fits(name, message)).map(|(id, _)| id)
    }

    fn fits(&self, name: &Option<String>, message: &MessageRow) -> bool {
        name.as_ref().is_none_or(|name| name == message.tag.name)
            && self.from.is_none_or(|from| message.name.from == from)
            && self.to.is_none_or(|to| message.name.to == to)
    }
}
