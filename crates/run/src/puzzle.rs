//! A puzzle as data: a lesson whose one step is to violate an invariant by hand, while a rule is off (`docs/puzzles.md`).
//!
//! Its moves name a message by type, sender and receiver, and not by number. So people can write them, and they keep their
//! meaning in a run that went a little differently, such as the one with the rule on.
//!
//! A question is a puzzle that changes a script's text. It has a step before that one, in which the reader predicts the effect.

use super::by_hand::{make_move, waiting};
use super::edits::Edit;
use crate::check::Unplayable;
use crate::model::Scenario;
use crate::session::{Refusal, Session};
use crate::start::open;
use crate::tree::Tree;
use netsplit_protocols::{Bug, Invariant};
use netsplit_sim::{Condition, Control, Intervention, Moment, MsgName, NodeId, Planned, Span, Target, Time, Violation};
use netsplit_text::{Bilingual, Localise, told};

/// The run of a stall goes on by itself for at most this time, and this number of events.
pub const LONGEST_STALL: Span = Span::secs(10);
const MOST_EVENTS: u32 = 20_000;

/// A puzzle. Its lesson's scenario has the rule off, and the start as its timeline.
#[derive(Clone, Debug)]
pub struct Puzzle {
    /// What switches the rule off.
    pub rule_off: RuleOff,
    /// The invariant to violate. If a question names none, any will do.
    pub breaks: Option<&'static Invariant>,
    /// The moves that are made before the player's. Of a stall, they are all moves.
    pub start: Vec<Move>,
    /// The number of events before the player's first move. Where there is nothing to solve, that is the whole run.
    pub start_events: u32,
    /// One solution. A stall and a harmless change have none.
    pub solution: Vec<Move>,
    /// The first hint: an idea, and no move.
    pub hint: Option<Bilingual>,
    /// Why the rule prevents the violation.
    pub why: Option<Bilingual>,
}

/// What switches a puzzle's rule off.
#[derive(Clone, Debug)]
pub enum RuleOff {
    /// One of the protocol's bugs.
    Bug(&'static Bug),
    /// A change of its script.
    Change(Box<Question>),
}

/// A change of a script, and the answer to whether the protocol is still correct.
#[derive(Clone, Debug)]
pub struct Question {
    /// The scenario that the file names, with the script in it.
    pub original: Scenario,
    /// The same with the changed script.
    pub changed: Scenario,
    /// The lines in which the scripts differ.
    pub edits: Vec<Edit>,
    /// What the change does, according to the file.
    pub answer: Effect,
}

/// What a change does to a protocol.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Effect {
    /// Some run violates an invariant.
    Unsafe,
    /// It is safe, but some run makes no progress where the original does.
    Stalls,
    /// Neither.
    Harmless,
}

impl Effect {
    /// All of them, in the order in which the reader is offered them.
    pub const ALL: [Effect; 3] = [Effect::Unsafe, Effect::Stalls, Effect::Harmless];

    /// Its name in files.
    pub fn name(self) -> &'static str {
        match self {
            Effect::Unsafe => "unsafe",
            Effect::Stalls => "stalls",
            Effect::Harmless => "harmless",
        }
    }
}

impl Localise for Effect {
    fn localise(&self) -> Bilingual {
        match self {
            Effect::Unsafe => told!("It is unsafe", "不再安全"),
            Effect::Stalls => told!("It is safe, but can stall", "仍然安全，但可能停滞"),
            Effect::Harmless => told!("The change is harmless", "这个改动无害"),
        }
    }
}

impl Puzzle {
    /// Its question, if it is one.
    pub fn question(&self) -> Option<&Question> {
        match &self.rule_off {
            RuleOff::Bug(_) => None,
            RuleOff::Change(question) => Some(question),
        }
    }

    /// What it does to the protocol that the rule is off.
    pub fn effect(&self) -> Effect {
        self.question().map_or(Effect::Unsafe, |question| question.answer)
    }

    /// Whether a violation is of the invariant that it asks for.
    pub fn asks_for(&self, violation: &Violation) -> bool {
        self.breaks.is_none_or(|breaks| violation.invariant == breaks.name)
    }
}

impl Question {
    /// A run of the original, at its end. It stands beside the question, because it gives no answer away.
    ///
    /// # Errors
    /// The scenario cannot be played.
    pub fn original_run(&self) -> Result<Box<dyn Session>, Unplayable> {
        play_to_end(&self.original)
    }
}

/// The run of a scenario with its plan, at its end or its first violation.
pub(crate) fn play_to_end(scenario: &Scenario) -> Result<Box<dyn Session>, Unplayable> {
    let mut session = open(scenario.clone())?;
    session.advance(scenario.until, MOST_EVENTS);
    Ok(session)
}

/// Lets a run by hand go on by itself, until it violates an invariant or has had time enough to stall.
pub fn run_on(session: &mut dyn Session) {
    if session.intervene(Intervention::Control(Control::ByHand(false))).is_ok() {
        session.advance(session.cursor().time + LONGEST_STALL, MOST_EVENTS);
    }
}

/// Opens a scenario by hand and without its plan, with all nodes started.
///
/// # Errors
/// It cannot be played.
pub fn open_by_hand(scenario: Scenario) -> Result<Box<dyn Session>, Refusal> {
    let timeline = vec![Planned { when: Moment::default(), what: Intervention::Control(Control::ByHand(true)) }];
    let mut session = open(Scenario { timeline, workload: Vec::new(), ..scenario })?;
    session.advance(Time::ZERO, u32::MAX);
    Ok(session)
}

/// A move in a run by hand.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Move {
    /// Does something to a waiting message.
    Message(MessageAction, WaitingMessage),
    /// A timeout, a request or a fault.
    Other(Intervention<Tree>),
}

/// What a move does to a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageAction {
    /// It arrives.
    Deliver,
    /// It is lost.
    Drop,
    /// A copy waits with it.
    Duplicate,
}

/// Names one of the waiting messages.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WaitingMessage {
    /// Its type.
    pub tag: String,
    /// Its sender.
    pub from: NodeId,
    /// Its receiver.
    pub to: NodeId,
    /// The number of older ones that wait with the same type, sender and receiver.
    pub skip: usize,
}

impl WaitingMessage {
    /// The waiting messages with its type, sender and receiver, the oldest first.
    pub fn candidates(&self, session: &dyn Session) -> Vec<MsgName> {
        let mut all = waiting(session);
        all.retain(|mail| mail.tag.name == self.tag && mail.name.from == self.from && mail.name.to == self.to);
        all.into_iter().map(|mail| mail.name).collect()
    }
}

impl Move {
    /// The move that an intervention is at the cursor.
    pub fn of(what: &Intervention<Tree>, session: &dyn Session) -> Move {
        let (action, name) = match *what {
            Intervention::Deliver(name) => (MessageAction::Deliver, name),
            Intervention::Drop(name) => (MessageAction::Drop, name),
            Intervention::Duplicate(name) => (MessageAction::Duplicate, name),
            _ => return Move::Other(what.clone()),
        };
        let Some(mail) = waiting(session).into_iter().find(|mail| mail.name == name) else {
            return Move::Other(what.clone());
        };
        let mut message = WaitingMessage { tag: mail.tag.name.to_owned(), from: name.from, to: name.to, skip: 0 };
        message.skip = message.candidates(session).into_iter().take_while(|older| *older != name).count();
        Move::Message(action, message)
    }

    /// The intervention that it is at the cursor. Nothing if its message or timer is missing, or its node is in no state for it.
    pub fn intervention(&self, session: &dyn Session) -> Option<Intervention<Tree>> {
        match self {
            Move::Message(action, message) => {
                let name = *message.candidates(session).get(message.skip)?;
                Some(match action {
                    MessageAction::Deliver => Intervention::Deliver(name),
                    MessageAction::Drop => Intervention::Drop(name),
                    MessageAction::Duplicate => Intervention::Duplicate(name),
                })
            }
            Move::Other(what) => has_effect(what, session).then(|| what.clone()),
        }
    }

    /// Makes the move, and returns whether that was possible.
    pub fn make(&self, session: &mut dyn Session) -> bool {
        self.intervention(session).is_some_and(|what| make_move(session, what).is_ok())
    }
}

fn has_effect(what: &Intervention<Tree>, session: &dyn Session) -> bool {
    let [Target::Node(node)] = what.targets()[..] else { return true };
    let Some(node) = session.nodes().into_iter().nth(node.index()) else { return false };
    match what {
        Intervention::Fire(_, None) => !node.timers.is_empty(),
        Intervention::Fire(_, Some(name)) => node.timers.iter().any(|timer| timer.name == name.as_str()),
        Intervention::Crash(..) => node.condition != Condition::Down,
        Intervention::Restart(_) => node.condition == Condition::Down,
        _ => true,
    }
}
