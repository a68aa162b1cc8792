//! Devices that execute the same operations in the same order despite failures: state machine replication over any
//! consensus protocol (Schneider: Implementing Fault-Tolerant Services Using the State Machine Approach, 1990).
//!
//! *Coordinators* agree on one list of operations. These define the set of devices, the commands for them, and the
//! *policy*, which says which commands are allowed. Agreement is left to an unchanged consensus protocol: Multi-Paxos,
//! Raft or PBFT (consensus.rs). A coordinator submits each requested operation to it as a write to a store, under the
//! operation's name, and reads the decisions back in order.
//!
//! *Devices* execute the list in order. Each operation's effect and its position in the list go to disk in one write. A
//! device may be off for any length of time; when it returns, it asks for the operations after its position. It can ask
//! any coordinator, not only the leader, because the list is the same everywhere. If coordinators may lie (PBFT), it
//! needs f + 1 matching answers.
//!
//! An operation is not authorised when it is requested, because the operations that will precede it are not known yet.
//! It is authorised at its position in the list, by the policy in force there. Every node decides that locally, with
//! the same result.
//!
//! An operation may appear twice, because a request without an answer is retried. Its name identifies the duplicate,
//! which has no effect.

mod about;
mod card;
mod config;
mod consensus;
mod coordinator;
mod device;
mod follow;
mod invariants;
mod lines;
mod op;
mod picture;
mod state;

pub use about::ABOUT;
pub use config::{Bug, Config, Consensus, Settings};
pub use consensus::By;
pub(crate) use consensus::{CoreMail, CoreTimer};
pub use coordinator::Coordinator;
pub use device::{Deed, Device};
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub use op::{Named, Op, Ret, Slot};
pub use state::{Outcome, State};

use netsplit_common::about::{About, Bugs};
use netsplit_common::picture::{LatestRequest, Picture};
use netsplit_common::{Cast, Impossible};
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::{Forger, Node, Protocol, Seat, Shape, Tag, World};
use serde::Serialize;
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct DeviceCoordinator;

/// A place in the order of operations, from 1.
pub type Place = u64;

/// What coordinators and devices send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Msg {
    /// A device to a coordinator: somebody wants this.
    Ask(Named),
    /// I have everything up to this place: what comes next?
    Fetch {
        /// The place.
        after: Place,
    },
    /// What stands at the places after this one.
    Places {
        /// The place before the first.
        after: Place,
        /// What stands there.
        slots: Vec<Slot>,
    },
    /// What coordinators say in order to agree.
    Core(CoreMail),
}

/// What coordinators and devices wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// The time to ask for what comes next.
    Poll,
    /// What the consensus protocol waits for.
    Core(CoreTimer),
}

/// What invariants see of a process.
#[derive(Clone, Copy)]
pub enum View<'a> {
    /// A coordinator.
    Coordinator(&'a Coordinator),
    /// A device.
    Device(&'a Device),
}

impl View<'_> {
    /// What it knows from the start.
    pub(crate) fn settings(&self) -> &Settings {
        match self {
            View::Coordinator(coordinator) => coordinator.settings(),
            View::Device(device) => device.settings(),
        }
    }
}

impl Protocol for DeviceCoordinator {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = View<'a>;

    fn tag(msg: &Msg) -> Tag {
        let (name, shape) = match msg {
            Msg::Ask(_) => ("Ask", Shape::Client),
            Msg::Fetch { .. } => ("Fetch", Shape::Client),
            Msg::Places { .. } => ("Places", Shape::Client),
            Msg::Core(mail) => return consensus::tag(mail),
        };
        Tag { name, shape }
    }
    fn content(msg: &Msg) -> Option<Content> {
        Some(card::content(msg))
    }
    fn request(op: &Op) -> Option<Row> {
        Some(card::request(op))
    }
    fn answer(op: &Op, ret: &Ret) -> Option<Vec<Item>> {
        Some(card::answer(op, ret))
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Poll => "poll",
            Timer::Core(timer) => consensus::timer_name(timer),
        }
    }
    fn forge(msg: &mut Msg, forger: &mut Forger) {
        match msg {
            Msg::Ask(named) => forger.one(&mut [&mut named.op]),
            Msg::Fetch { after } => forger.one(&mut [after]),
            Msg::Places { slots, .. } => {
                if let Some(Some(named)) = slots.first_mut() {
                    forger.one(&mut [&mut named.op]);
                }
            }
            Msg::Core(mail) => consensus::forge(mail, forger),
        }
    }
}

/// The parts of [`ABOUT`], by their place there.
const COORDINATOR: usize = 0;
const DEVICE: usize = 1;

netsplit_common::register!(DeviceCoordinator);

impl netsplit_common::Entry for DeviceCoordinator {
    const ABOUT: &'static About = &ABOUT;
    const LABELS: &'static [netsplit_common::Words] = about::LABELS;
    type Config = Config;
    type Monitor = Invariants;

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Self>>>, Impossible> {
        let settings = Arc::new(Settings::new(config, bugs, cast)?);
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, Coordinator>::new, Seat::<Self, Device>::new])
    }

    fn measure(_world: &World<Self>, monitor: &Invariants) -> Vec<u64> {
        vec![monitor.agreed(), monitor.behind(), monitor.forbidden()]
    }

    fn picture(world: &World<Self>, _latest: Option<&LatestRequest<Self>>) -> Option<Picture> {
        picture::picture(world, &|_| None)
    }

    fn recorded_picture(
        world: &World<Self>,
        _latest: Option<&LatestRequest<Self>>,
        message: &dyn Fn(netsplit_sim::EventId) -> Option<Msg>,
    ) -> Option<Picture> {
        picture::picture(world, message)
    }
}
