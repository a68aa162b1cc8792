//! Warnings for a log that can still be drawn: an event's clock is wrong, or events before it are missing.

use super::{Disorder, Execution};
use netsplit_sim::EventId;
use netsplit_text::{Bilingual, Localise, told};

/// Something about an event that the reader of a log must know.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mark {
    /// The event's number in the trace.
    pub event: EventId,
    /// The line where it begins.
    pub line: u32,
    /// What it is.
    pub what: Oddity,
}

/// More marks are not kept: then the whole log is not what it is taken for.
pub const MOST_MARKS: usize = 1_000;

/// What is wrong with an event, or missing before it.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
pub enum Oddity {
    /// Its host had events before it that are not in the log.
    Gap {
        /// The host.
        host: String,
        /// The first that is missing.
        from: u32,
        /// The last.
        to: u32,
    },
    /// Its clock knows of later events at a host than there are.
    Beyond {
        /// The host.
        host: String,
        /// What the clock says.
        found: u32,
        /// The last that there is.
        events: u32,
    },
    /// Its clock is the first to know of a host that has no events.
    Stranger {
        /// The host.
        host: String,
        /// What the clock says.
        found: u32,
    },
    /// Its clock does not know what the one before it at its host knew.
    Forgot {
        /// The host of which it knows less.
        host: String,
        /// What was known.
        before: u32,
        /// What is known now.
        found: u32,
    },
}

impl Localise for Oddity {
    fn localise(&self) -> Bilingual {
        match self {
            Oddity::Gap { host, from, to } if from == to => {
                told!("before this one the log lacks event {from} of {host:?}", "日志中缺少此前 {host:?} 的事件 {from}")
            }
            Oddity::Gap { host, from, to } => told!(
                "before this one the log lacks events {from} to {to} of {host:?}",
                "日志中缺少此前 {host:?} 的事件 {from} 至 {to}"
            ),
            Oddity::Beyond { host, found, events } => told!(
                "its clock knows event {found} of {host:?}, which had {events}: the clock is wrong, or the end of \
                 {host:?}'s log is missing",
                "其时钟知道 {host:?} 的事件 {found}，而日志中只有 {events} 个：时钟有误，或缺少 {host:?} 日志的末尾"
            ),
            Oddity::Stranger { host, found } => told!(
                "its clock knows event {found} of {host:?}, of which the log has no event at all",
                "其时钟知道 {host:?} 的事件 {found}，而日志中没有该主机的事件"
            ),
            Oddity::Forgot { host, before, found } => told!(
                "its clock knows event {found} of {host:?}, and the clock before it at the same host knew event {before}",
                "其时钟只知道 {host:?} 的事件 {found}，而同一主机前一个时钟已知道事件 {before}"
            ),
        }
    }
}

impl Oddity {
    /// Whether clocks contradict each other. Else the log is not complete.
    pub fn is_contradiction(&self) -> bool {
        matches!(self, Oddity::Beyond { .. } | Oddity::Forgot { .. })
    }
}

impl Execution {
    /// Refuses a log that lacks events, as ShiViz does.
    pub(super) fn whole(self) -> Result<Execution, Disorder> {
        // What its own host lacks comes first: the clocks of others only know of it.
        let first = self
            .marks
            .iter()
            .filter_map(|mark| self.disorder(mark))
            .min_by_key(|disorder| matches!(disorder, Disorder::UnknownHost { .. } | Disorder::Beyond { .. }));
        first.map_or(Ok(self), Err)
    }

    /// Why ShiViz refuses a log with this mark, if it does.
    fn disorder(&self, Mark { event, line, what }: &Mark) -> Option<Disorder> {
        let line = *line;
        match what.clone() {
            Oddity::Gap { host, from: 1, to } => Some(Disorder::Start { line, host, found: to + 1 }),
            Oddity::Gap { host, from, to } => {
                let at = self.events.get(event.0 as usize)?.host;
                let before = self.events.iter().find(|event| event.host == at && event.own == from - 1)?;
                Some(Disorder::Step { line, host, before: from - 1, before_line: before.line, found: to + 1 })
            }
            Oddity::Beyond { host, found, events } => {
                Some(Disorder::Beyond { line, host, found, events: events as usize })
            }
            Oddity::Stranger { host, .. } => Some(Disorder::UnknownHost { line, host }),
            Oddity::Forgot { .. } => None,
        }
    }
}
