//! The setting `textbook`, with which a protocol has only the events that books draw. Starting is no event, so clocks begin at
//! zero. Channels are assumed to be reliable, so there are no receipts and no resends.
//!
//! The protocols' `Config` and `Settings` are released and get no field. So the setting is taken out before they are parsed, and
//! reaches the processes as a flag of `Bugs` that no bug has. Only this file reads and writes that form.

use crate::{causal_broadcast, chandy_lamport, lamport_clock, vector_clock};
use netsplit_common::Listed;
use netsplit_common::about::{Bugs, OpForm};
use netsplit_common::any::{AnyProtocol, Obstacle};
use netsplit_common::shared::ghost::fault;
use netsplit_sim::trace::{Fate, What};
use netsplit_sim::{InterventionKind, Protocol, Scene, Trace};
use serde_json::{Error, Value};

/// The name of the setting.
pub const TEXTBOOK: &str = "textbook";
/// The settings with which only what is drawn happens.
pub const DRAWING_SETTINGS: [(&str, bool); 2] = [(TEXTBOOK, true), ("spontaneous", false)];

const FLAG: usize = 31;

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

/// A protocol for the catalogue, with the setting besides those of its `Config`.
pub(crate) const fn with_setting<L: Listed>() -> AnyProtocol {
    AnyProtocol {
        about_with: |mut settings| {
            take_setting(&mut settings).map_err(Obstacle::Unreadable)?;
            (AnyProtocol::of::<L>().about_with)(settings)
        },
        start: |mut outset| {
            if take_setting(&mut outset.settings).map_err(Obstacle::Unreadable)? {
                outset.bugs = outset.bugs.with(FLAG);
            }
            (AnyProtocol::of::<L>().start)(outset)
        },
        refuses: |mut settings| match take_setting(&mut settings) {
            Ok(_) => (AnyProtocol::of::<L>().refuses)(settings),
            Err(error) => Some(error),
        },
        ..AnyProtocol::of::<L>()
    }
}

fn take_setting(settings: &mut Value) -> Result<bool, Error> {
    settings.as_object_mut().and_then(|all| all.remove(TEXTBOOK)).map_or(Ok(false), serde_json::from_value)
}

/// Whether the setting is on.
pub(crate) fn is_on(bugs: Bugs) -> bool {
    bugs.on(FLAG)
}

/// Whether a process starts or restarts in this event.
pub(crate) fn is_start<P: Protocol>(scene: &Scene<P>) -> bool {
    fault(scene) == Some("restart") || scene.trace.event(scene.event).is_some_and(|row| row.what == What::Boot)
}

/// Whether the setting is on and its reliable channels were not: no progress is promised then. A crash counts, because it loses
/// the messages that wait for the disk.
pub(crate) fn is_assumption_broken(bugs: Bugs, trace: &Trace) -> bool {
    let is_lost = |fate: Fate| !matches!(fate, Fate::InFlight | Fate::Delivered(_));
    is_on(bugs)
        && (trace.faults().iter().any(|fault| fault.kind == InterventionKind::Restart)
            || trace.messages_in(0..trace.sent()).any(|(_, message)| is_lost(message.fate)))
}
