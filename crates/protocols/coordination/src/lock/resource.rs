//! The resource: accepts each holder's writes in order, and rejects those of earlier holders.

use super::{Bug, Line, Lock, Msg, Op, Ret, Settings, Text, Token, View};
use netsplit_sim::card::Card;
use netsplit_sim::{Cell, Chained, Cx, Face, Fixed, NodeId, OpId, Process, Prominence, Span, Time, told};
use serde::Serialize;
use std::sync::Arc;

/// Something that was written.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Write {
    /// The operation that asked for it. A client's operations are numbered in the order of asking.
    pub id: OpId,
    /// Under which token.
    pub token: Token,
    /// What.
    pub value: Text,
}

/// The resource. Its disk is all that was ever written, and with it the highest token.
#[derive(Clone, Hash, Debug, Serialize)]
pub struct Resource {
    #[serde(skip)]
    pub(super) settings: Fixed<Settings>,
    #[serde(skip)]
    writes: Chained<Write>,
    /// How many writes it has refused.
    rejected: u64,
}

impl Process<Lock> for Resource {
    type Config = Settings;
    type Disk = Chained<Write>;

    fn boot(settings: &Arc<Settings>, writes: Chained<Write>, _cx: &mut Cx<Lock>) -> Resource {
        Resource { settings: Fixed::new(settings), writes, rejected: 0 }
    }

    fn disk(&self) -> &Chained<Write> {
        &self.writes
    }

    fn on_op(&mut self, id: OpId, _op: Op, cx: &mut Cx<Lock>) {
        cx.reply(id, Ret::NotHere);
    }

    fn on_msg(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<Lock>) {
        let Msg::Write { id, token, value } = msg else { return };
        if self.is_next(id, token) {
            cx.line(Line::Accept);
            self.writes.push(Write { id, token, value });
        } else if self.has(id) {
            cx.line(Line::WrittenBefore);
        } else {
            cx.line(Line::Fence);
            self.rejected += 1;
            return cx.send(from, Msg::Rejected { id });
        }
        cx.send(from, Msg::Written { id });
    }

    fn view(&self) -> View<'_> {
        View::Resource(self)
    }

    fn card(&self, _me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        Some(super::card::resource(&self.writes, self.rejected))
    }

    fn disk_card(_settings: &Settings, disk: &Chained<Write>) -> Option<Card> {
        Some(super::card::resource(disk, 0))
    }

    fn face(&self) -> Face {
        let start = self.writes.len().saturating_sub(SHOWN);
        let cell = |write: &Write| Cell {
            tone: u64::from(write.token.client.0),
            solid: true,
            text: write.value.chars().take(8).collect(),
        };
        Face {
            role: "resource",
            prominence: Prominence::Outside,
            headline: Some(("token", self.highest().map_or(0, |token| token.number))),
            strip: self.writes[start..].iter().map(cell).collect(),
            strip_start: start as u64,
            ..Face::default()
        }
        .noting((self.rejected > 0).then(|| told!("{} refused", "已拒绝 {} 次", self.rejected)))
    }
}

/// How many writes are shown: the last ones.
const SHOWN: usize = 12;

impl Resource {
    /// Whether a write comes after the last one: it is of a later holder, or the same holder asked for it later.
    fn is_next(&self, id: OpId, token: Token) -> bool {
        let Some(last) = self.writes.last() else { return true };
        match () {
            () if self.settings.broken(Bug::NoFencing) => !self.has(id) && (last.token != token || last.id < id),
            () if self.settings.broken(Bug::RepeatsWrites) => last.token <= token,
            () => (last.token, last.id) < (token, id),
        }
    }
    fn has(&self, id: OpId) -> bool {
        self.writes.iter().rev().any(|write| write.id == id)
    }
    /// The highest token that it has seen: with the fence up, that of the last write.
    fn highest(&self) -> Option<Token> {
        self.writes.last().map(|write| write.token)
    }
    /// What was written.
    pub fn writes(&self) -> &[Write] {
        &self.writes
    }
    /// How many writes it has refused.
    pub(crate) fn rejected(&self) -> u64 {
        self.rejected
    }
}
