//! Finds the moves with which a person has left what a protocol assumes. A failure after such a move says nothing about the
//! protocol, so the verdict names the assumption and blames nobody.
//!
//! The assumptions are the scenario's `[tolerates]`, the order of its FIFO links, and the protocol's own. `faults.rs` judges
//! explicit faults as searches do. By hand, waiting is a fault without an intervention: `messages.rs` and `timers.rs` find those.
//!
//! A protocol also assumes that it has reached its state by itself. Nobody knows that of a given start.

mod built_in;
mod faults;
mod messages;
mod text;
mod timers;

use built_in::BuiltIn;
use netsplit_run::branches::begun;
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::sandbox::is_sandbox;
use netsplit_run::start_table::has_start;
use netsplit_run::{Capabilities, Scenario, Session, Tree};
use netsplit_sim::{Control, EventId, MsgId, NodeId, Planned, Span};
use netsplit_text::Bilingual;

/// Something that a protocol relies on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Assumption {
    /// No message overtakes another on its link.
    Fifo,
    /// No message takes longer.
    Delay(Span),
    /// A timer expires neither early nor late.
    TimersOnTime,
    /// A run has at most this many faults of a kind.
    Faults(FaultKind, u32),
    /// At most this many nodes are crashed or paused at once.
    Down(u16),
    /// This node never fails.
    Reliable(NodeId),
    /// Clocks keep to the stated drift and offset.
    BoundedClocks,
    /// Requests of one name are at least this far apart.
    RequestInterval(Span),
    /// A message arrives as it was sent.
    IntactMessages,
    /// Some run of the protocol leads to the given start.
    ReachableStart,
}

/// How an event breaks an assumption.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Offence {
    /// The event is itself the fault.
    Fault,
    /// Its message arrives before this earlier one.
    Overtakes(MsgId),
    /// Its message has taken this long.
    Took(Span),
    /// Its timer is not due yet.
    Early,
    /// This message is overdue.
    MessageWaits(MsgId),
    /// This timer of this node is overdue.
    TimerWaits(NodeId, &'static str),
}

/// The first move that breaks an assumption.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Breach {
    /// The assumption.
    pub assumption: Assumption,
    /// The move's event.
    pub event: EventId,
    /// Whether it is a fault after which one of the protocol's invariants is not checked.
    pub suspends_invariant: bool,
    /// What happens in it, as a clause. For a given start, the whole sentence.
    deed: Bilingual,
}

/// The assumptions that are broken in all that is recorded, the earliest first. What happens before a person's first move
/// is the choice of the scenario's author, and does not count, unless it has suspended an invariant of a run that holds.
/// A given start comes last, because it is only a doubt.
pub fn breaches(session: &dyn Session) -> Vec<Breach> {
    let mut all = breaches_by_moves(session);
    // The start of an exercise is its author's, and excuses no solution.
    if has_start(session.scenario()) && session.scenario().exam().is_none() {
        let (assumption, deed) = (Assumption::ReachableStart, text::given_start(session));
        all.push(Breach { assumption, event: EventId(0), suspends_invariant: false, deed });
    }
    all
}

/// The invariant that a run violates when its nodes have only booted, if it has a given start.
pub fn broken_by_start(session: &dyn Session) -> Option<&'static str> {
    let first = session.violations().first().filter(|_| has_start(session.scenario()))?;
    ((first.event.0 as usize) < session.names().len()).then_some(first.invariant)
}

fn breaches_by_moves(session: &dyn Session) -> Vec<Breach> {
    let Some(first) = first_move(session) else { return suspending_faults(session) };
    let mut audit = Audit::new(session, first);
    audit.check_faults();
    audit.check_messages();
    audit.check_timers();
    audit.found
}

/// The planned faults after which an invariant promises nothing. Without them, a run in which nodes disagree would just "hold".
fn suspending_faults(session: &dyn Session) -> Vec<Breach> {
    if BuiltIn::of(session).is_empty() || !session.violations().is_empty() {
        return Vec::new();
    }
    let mut audit = Audit::new(session, 0);
    audit.check_faults();
    audit.found.retain(|breach| breach.suspends_invariant);
    audit.found
}

/// Whether a run is a sandbox, or a person has cancelled its plan or played it by hand. Any other run may be one that a release
/// has stored, so its verdict stays, and only names the assumption.
pub fn is_taken_over(scenario: &Scenario, deeds: &[Planned<Tree>]) -> bool {
    is_sandbox(scenario) || scenario.timeline.iter().chain(deeds).any(|planned| Control::of(&planned.what).is_some())
}

/// The number of events before a person's first move.
fn first_move(session: &dyn Session) -> Option<u32> {
    if !Capabilities::of(session.scenario()).can_play_by_hand {
        return None;
    }
    if is_sandbox(session.scenario()) {
        // It plans nothing, so its timeline holds the moves of a saved run.
        return Some(0);
    }
    let switch = session.trace().switches().first().map(|(event, _)| event.0);
    let deed = session.interventions().first().map(|deed| begun(deed.when, session.trace()).events);
    switch.into_iter().chain(deed).min()
}

/// The search for the breaches of one run.
struct Audit<'a> {
    session: &'a dyn Session,
    /// The session's scenario, with the built-in assumptions in its `[tolerates]`.
    scenario: Scenario,
    built_in: BuiltIn,
    /// Earlier events are not judged.
    first: u32,
    found: Vec<Breach>,
}

impl<'a> Audit<'a> {
    fn new(session: &'a dyn Session, first: u32) -> Audit<'a> {
        let built_in = BuiltIn::of(session);
        let scenario = built_in.stated_in(session.scenario().clone());
        Audit { session, scenario, built_in, first, found: Vec::new() }
    }

    fn note(&mut self, assumption: Assumption, event: EventId, offence: Offence) {
        self.found.retain(|known| known.assumption != assumption || known.event <= event);
        if self.found.iter().all(|known| known.assumption != assumption) {
            let deed = text::deed(self.session, event, offence).unwrap_or_default();
            let place = self.found.partition_point(|known| known.event <= event);
            let suspends_invariant = matches!(assumption, Assumption::Faults(kind, _) if self.built_in.forbids(kind));
            self.found.insert(place, Breach { assumption, event, suspends_invariant, deed });
        }
    }
}
