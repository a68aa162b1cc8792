//! Which pictures a run has, its protocol's own picture, and the symbols of its nodes.

use super::diagram::is_client;
use super::logs::Logs;
use super::phase_history::PhaseHistory;
use super::recording;
use super::ruler_history::{self, RulerHistory};
use netsplit_protocols::picture::{Body, Phases, Picture, PictureKind};
use netsplit_run::Session;
use netsplit_run::open::open_unhashed;
use netsplit_sim::{MsgId, NodeId, Time};

/// What a picture has read of a run's past.
#[derive(Default)]
pub struct PictureHistory {
    ruler: RulerHistory,
    phases: PhaseHistory,
}

impl PictureHistory {
    /// Names the messages that a note tells of. The phases keep them, with their columns and rounds.
    pub fn keep_messages(&mut self, messages: Vec<MsgId>) {
        self.phases.told = messages;
    }
}

/// The protocol's own picture at the cursor. Nothing if it has none, or if all nodes have crashed.
/// For the frames of a run that plays, keep the `history` from one to the next.
pub fn own(session: &dyn Session, history: &mut PictureHistory) -> Option<Picture> {
    let is_starting = session.cursor().time == Time::ZERO;
    at_cursor(session, history).or_else(|| is_starting.then(|| when_started(session))?)
}

/// The same, but a protocol that has phases beside another picture gives them if `kind` asks for them.
pub fn of_kind(session: &dyn Session, kind: PictureKind, history: &mut PictureHistory) -> Option<Picture> {
    if kind == PictureKind::Phases
        && let Some(picture) = phases(session, history)
    {
        return Some(picture);
    }
    own(session, history)
}

fn phases(session: &dyn Session, history: &mut PictureHistory) -> Option<Picture> {
    let start = if session.cursor().events == 0 { started(session) } else { None };
    let session = start.as_deref().unwrap_or(session);
    let recording = recording(session)?;
    let states = match recording.world().picture().map(|own| own.body) {
        Some(Body::Phases(own)) => own.states,
        _ => Default::default(),
    };
    let mut picture = Picture::new(Phases { states, ..Phases::default() });
    history.phases.complete(&mut picture, recording, session);
    matches!(&picture.body, Body::Phases(it) if !it.rounds.is_empty()).then_some(picture)
}

/// The picture that the scenario names, if the run has it beside its protocol's own.
pub fn named_kind(session: &dyn Session) -> Option<PictureKind> {
    session.scenario().picture.filter(|kind| match kind {
        PictureKind::Cards | PictureKind::Diagram => true,
        PictureKind::Phases => phases(session, &mut PictureHistory::default()).is_some(),
        _ => false,
    })
}

/// The kind of the protocol's own picture. It may start the run a second time, so keep the result.
pub fn own_kind(session: &dyn Session) -> Option<PictureKind> {
    if Logs::are_built_in(session) || Logs::are_drawn(session) {
        return Some(Logs::KIND);
    }
    recording(session)?.picture().or_else(|| when_started(session)).map(|picture| picture.kind())
}

/// Whether a run has the picture of logs from its start. It may start the run a second time, so keep the result.
pub fn has_logs(session: &dyn Session) -> bool {
    Logs::are_built_in(session)
        || Logs::are_drawn(session)
        || (Logs::are_declared(session, || started(session)) && own_kind(session).is_none())
}

/// The picture that a run opens on: the one that its scenario names, if the run has it; else its protocol's own, or the cards.
pub fn opening(session: &dyn Session) -> PictureKind {
    named_kind(session).or_else(|| own_kind(session)).unwrap_or_default()
}

/// What a node looks like.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Symbol {
    /// A server: a disc.
    #[default]
    Plain,
    /// A client.
    Person,
}

/// The symbol of each node, by id.
pub fn symbols(session: &dyn Session) -> Vec<Symbol> {
    let nodes = (0..session.parts().len() as u16).map(NodeId);
    nodes.map(|node| if is_client(session, node) { Symbol::Person } else { Symbol::Plain }).collect()
}

fn at_cursor(session: &dyn Session, history: &mut PictureHistory) -> Option<Picture> {
    let recording = recording(session)?;
    let mut picture = recording.picture()?;
    ruler_history::complete(&mut picture, &mut history.ruler, recording, session);
    history.phases.complete(&mut picture, recording, session);
    Some(picture)
}

/// While no node runs, nobody can describe the picture.
fn when_started(session: &dyn Session) -> Option<Picture> {
    let world = recording(session)?.world();
    let is_running = (0..world.size() as u16).any(|node| world.volatile(NodeId(node)).is_some());
    if is_running { None } else { at_cursor(&*started(session)?, &mut PictureHistory::default()) }
}

/// The same scenario at time zero, with its nodes started.
pub(super) fn started(session: &dyn Session) -> Option<Box<dyn Session>> {
    recording(session)?;
    let mut start = open_unhashed(session.scenario().clone()).ok()?;
    start.advance(Time::ZERO, u32::MAX);
    Some(start)
}
