//! The setting `textbook`, with which a protocol has only the events that books draw. Starting is no event, so clocks begin at
//! zero. Channels are assumed to be reliable, so there are no receipts and no resends.

use crate::{causal_broadcast, chandy_lamport, lamport_clock, vector_clock};
use netsplit_common::about::OpForm;
use netsplit_common::shared::ghost::fault;
use netsplit_sim::trace::{Fate, What};
use netsplit_sim::{InterventionKind, Protocol, Scene, Trace};

/// The name of the setting.
pub const TEXTBOOK: &str = "textbook";
/// The settings with which only what is drawn happens.
pub const DRAWING_SETTINGS: [(&str, bool); 2] = [(TEXTBOOK, true), ("spontaneous", false)];

/// What a textbook's diagram shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DiagramKind {
    /// The logical clock of each event.
    Clocks,
    /// Which broadcasts are delivered, and which are held back.
    Broadcasts,
    /// The cut of a snapshot, and what it records.
    Snapshots,
}

/// How the diagram of a protocol with this setting is drawn.
#[derive(Clone, Copy, Debug)]
pub struct Notation {
    /// What the diagram shows.
    pub kind: DiagramKind,
    /// The request that a dot on a lane stands for.
    pub dot: &'static OpForm,
    /// The request that an arrow stands for.
    pub arrow: &'static OpForm,
    /// If channels are FIFO: the bug with which they are not.
    pub fifo_unless: Option<&'static str>,
}

impl Notation {
    /// The notation of a protocol, if it has the setting.
    pub fn of(protocol: &str) -> Option<Notation> {
        let not_fifo = chandy_lamport::ABOUT.bugs[chandy_lamport::Bug::NotFifo as usize].name;
        let all = [
            (&lamport_clock::ABOUT, DiagramKind::Clocks, "local", "send", None),
            (&vector_clock::ABOUT, DiagramKind::Clocks, "local", "send", None),
            (&causal_broadcast::ABOUT, DiagramKind::Broadcasts, "broadcast", "broadcast", None),
            (&chandy_lamport::ABOUT, DiagramKind::Snapshots, "snapshot", "transfer", Some(not_fifo)),
        ];
        let (about, kind, dot, arrow, fifo_unless) = all.into_iter().find(|(about, ..)| about.name == protocol)?;
        let form = |name: &str| about.ops.iter().find(|op| op.name == name);
        Some(Notation { kind, dot: form(dot)?, arrow: form(arrow)?, fifo_unless })
    }
}

/// Whether a process starts or restarts in this event.
pub(crate) fn is_start<P: Protocol>(scene: &Scene<P>) -> bool {
    fault(scene) == Some("restart") || scene.trace.event(scene.event).is_some_and(|row| row.what == What::Boot)
}

/// Whether the channels were not reliable: with the setting, no progress is promised then. A crash counts, because it loses the
/// messages that wait for the disk.
pub(crate) fn has_lost_messages(trace: &Trace) -> bool {
    let is_lost = |fate: Fate| !matches!(fate, Fate::InFlight | Fate::Delivered(_));
    trace.faults().iter().any(|fault| fault.kind == InterventionKind::Restart)
        || trace.messages_in(0..trace.sent()).any(|(_, message)| is_lost(message.fate))
}
