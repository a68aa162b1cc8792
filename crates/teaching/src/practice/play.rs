//! Plays a kind's instance. A step that is impossible gives nothing, so that `?` refuses the instance.

use super::problem::Scene;
use crate::lesson::Show;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::by_hand::{make_move, waiting};
use netsplit_run::{MailNow, Progress, Session, Tree, file, open_unhashed};
use netsplit_sim::{Intervention, NodeId, Time};
use serde_json::Value;

/// No instance needs more events to get to the moment that it waits for.
const MOST_EVENTS: usize = 20_000;

/// A run of an instance.
pub(super) struct Play {
    pub session: Box<dyn Session>,
}

impl Play {
    /// The run of a scenario's file, in which everybody has started and nothing else has happened.
    pub fn of(file: &str) -> Option<Play> {
        let scenario = file::parse(file).inspect_err(|error| debug_assert!(false, "{error}\n{file}")).ok()?;
        let session = open_unhashed(scenario).inspect_err(|error| debug_assert!(false, "{error}\n{file}")).ok()?;
        let mut play = Play { session };
        play.run_to(Time::ZERO);
        Some(play)
    }

    /// Plays up to a time, also past a violated invariant.
    pub fn run_to(&mut self, time: Time) {
        while !matches!(self.session.advance(time, u32::MAX), Progress::Reached | Progress::Full) {}
    }

    /// Plays event by event until something holds, and returns that time. Nothing if the scenario ends first.
    pub fn run_until(&mut self, holds: &dyn Fn(&Play) -> bool) -> Option<Time> {
        for _ in 0..MOST_EVENTS {
            if holds(self) {
                return Some(self.session.cursor().time);
            }
            if !self.session.step() || self.session.cursor().time > self.session.scenario().until {
                break;
            }
        }
        None
    }

    /// Makes a move as a person would, at the cursor.
    pub fn act(&mut self, what: Intervention<Tree>) -> Option<()> {
        make_move(&mut *self.session, what).ok().map(drop)
    }

    /// The oldest message from one node to another that waits in a run by hand.
    pub fn waiting(&self, from: NodeId, to: NodeId) -> Option<MailNow> {
        waiting(&*self.session).into_iter().find(|mail| mail.name.from == from && mail.name.to == to)
    }

    /// Delivers that message.
    pub fn deliver(&mut self, from: NodeId, to: NodeId) -> Option<()> {
        self.act(Intervention::Deliver(self.waiting(from, to)?.name))
    }

    /// A part of a node's state, by a JSON pointer such as `/log/0/term`. It is looked for in memory, and then on the disk.
    pub fn state(&self, node: NodeId, pointer: &str) -> Option<Value> {
        let state = self.session.state(node)?;
        state.volatile.as_ref().and_then(|it| it.pointer(pointer)).or(state.durable.pointer(pointer)).cloned()
    }

    /// The word for a node's role, as its card has it. Nothing while it is down.
    pub fn role(&self, node: NodeId) -> Option<String> {
        Some(self.session.nodes().into_iter().nth(node.index())?.face?.role.to_string())
    }

    /// The names of the nodes.
    pub fn names(&self) -> &[String] {
        self.session.names()
    }

    /// The run as it stands, in a picture without timers and heartbeats.
    pub fn scene(&self, picture: PictureKind) -> Scene {
        let mut show = Show::default();
        (show.picture, show.hides_timers, show.hides_heartbeats) = (picture, true, true);
        let (scenario, moves) = (self.session.scenario().clone(), self.session.interventions().to_vec());
        Scene {
            scenario,
            moves,
            at: self.session.cursor(),
            since: Time::ZERO,
            show,
            look: Vec::new(),
            compared: None,
            explained: Vec::new(),
        }
    }
}
