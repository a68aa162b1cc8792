//! What a protocol's timers do when they expire, in words for a button.
//!
//! A timer's own name often says what it waits for, or just `tick`. Files, links and hashes hold that name, so it stays.
//!
//! Timers that only space out messages expire with a person's move: three-phase commit's broadcast, a router's
//! triggered update, and the cache's invalidations. A person's own script keeps its timers' names.

use netsplit_text::{Words, words};

/// What a timer does.
#[derive(Clone, Copy, Debug)]
pub struct TimerAction {
    pub(crate) name: &'static str,
    /// If the words hold for one role only, its name.
    pub(crate) role: Option<&'static str>,
    /// In lower case: `start an election`.
    pub words: Words,
    /// Whether it only delays messages that the node has decided to send. By hand, the inboxes do that.
    pub only_paces: bool,
}

impl TimerAction {
    /// What the timer of this name does, in English and Chinese.
    pub const fn new(name: &'static str, en: &'static str, zh: &'static str) -> TimerAction {
        TimerAction { name, role: None, words: words(en, zh), only_paces: false }
    }

    /// The timer of this name sends messages again.
    pub const fn resends(name: &'static str) -> TimerAction {
        TimerAction::new(name, "resend", "重发")
    }

    /// The timer of this name sends heartbeats.
    pub const fn sends_heartbeats(name: &'static str) -> TimerAction {
        TimerAction::new(name, "send heartbeats", "发送心跳")
    }

    /// The same for one role only.
    pub const fn in_role(self, role: &'static str) -> TimerAction {
        TimerAction { role: Some(role), ..self }
    }

    /// The same for a timer that [only paces](Self::only_paces) sending.
    pub const fn pacing(self) -> TimerAction {
        TimerAction { only_paces: true, ..self }
    }
}
