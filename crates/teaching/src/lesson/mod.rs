//! Plays lessons: decides when a step is complete and which answer is right, and can follow a lesson's instructions
//! automatically.
//!
//! A lesson is a scenario with steps. A step ends when a condition becomes true, and the answers to a question are
//! conditions too. So no right answer is written down, and a lesson cannot contradict its run.
//!
//! The page plays until the step's condition holds (`src/app/state/searches/breakpoints.rs`), and keeps the reader's choices in
//! `src/app/state/lessons/lesson.rs`.

mod attempt;
mod direction;
mod duration;
pub(crate) mod marks;
mod markup;
pub mod notes;
mod own_notes;
mod picking;
pub mod puzzle;
mod rerun;
mod rows;
mod shelf;
pub mod subject;
mod unseen;

pub use attempt::Attempt;
pub use direction::Direction;
pub use duration::{Outline, outline};
pub use marks::Marks;
pub use markup::{Mentions, Piece, code_spans, pieces, plain};
pub use netsplit_run::lesson::{Answer, Pick, Rerun, Show};
use netsplit_text::Bilingual;
pub use own_notes::{Draft, OwnNotes};
pub use picking::Picking;
pub use rerun::{start_again, take};
pub use shelf::{NAMES, nearest, of_protocol, puzzle_of_bug, text};
pub use subject::Subject;
pub use unseen::unseen;

use netsplit_analysis::find::{Lexicon, Pursued, Pursuit, Way, sight};
use netsplit_conditions::Query;
use netsplit_run::file::{self, FileError};
use netsplit_run::{Progress, Refusal, Session, Unplayable, open, open_unhashed};
use netsplit_sim::{Condition, EventId, NodeId, Target, Time};
use std::cmp::Reverse;

/// A lesson that can be played.
pub type Lesson = netsplit_run::lesson::Lesson<Query>;
/// A step of it.
pub type Step = netsplit_run::lesson::Step<Query>;

/// Between two looks at the clock, this many events are played.
const PORTION: u32 = 4_096;

/// Reads a lesson's file (`docs/lessons.md`).
///
/// # Errors
/// What is wrong with it, and where.
pub fn read(text: &str) -> Result<Lesson, FileError> {
    let lesson = file::lesson(text)?;
    // It can be played, or the file would have been refused.
    let session = open_unhashed(lesson.scenario.clone());
    let names = session.map(|session| Lexicon::of(&*session).names(&*session)).unwrap_or_default();
    lesson.read(|written| {
        Query::read(&written.text, &names).map_err(|mistake| file::misread_condition(text, written, mistake))
    })
}

/// The run of a lesson, in which everybody has started and nothing else has happened.
///
/// # Errors
/// The scenario cannot be played.
pub fn begin(lesson: &Lesson) -> Result<Box<dyn Session>, Unplayable> {
    let mut session = open(lesson.scenario.clone())?;
    session.advance(Time::ZERO, u32::MAX);
    Ok(session)
}

/// The nodes that a lesson speaks of, as the run stands: one node, or all that have a role.
pub fn nodes(target: &Target, session: &dyn Session) -> Vec<NodeId> {
    let Target::Role(role) = target else {
        return if let Target::Node(node) = target { vec![*node] } else { Vec::new() };
    };
    let nodes = session.nodes().into_iter();
    let has_role = |node: &netsplit_run::NodeNow| match role.as_str() {
        "down" => node.condition == Condition::Down,
        role => node.face.as_ref().is_some_and(|face| face.role == role),
    };
    nodes.filter(has_role).map(|node| node.id).collect()
}

/// The one node that an action on this target hits, as the run stands ([`Target::Role`]).
pub fn hit(target: &Target, session: &dyn Session) -> Option<NodeId> {
    let all = session.nodes();
    let headline = |node: &NodeId| Some(all.get(node.index())?.face.as_ref()?.headline?.1);
    nodes(target, session).into_iter().max_by_key(|node| (headline(node).unwrap_or(0), Reverse(*node)))
}

/// A text with the names of nodes in the place of roles: `{leader}` becomes `n3`, and `{follower}` `n1, n2 and n4`. A role that
/// nobody has stays as it is.
pub fn filled(text: &Bilingual, session: &dyn Session) -> Bilingual {
    Bilingual { en: fill(&text.en, session, (", ", " and ")), zh: fill(&text.zh, session, ("、", " 和 ")) }
}

fn fill(text: &str, session: &dyn Session, (comma, and): (&str, &str)) -> String {
    let mut filled = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('{') {
        filled.push_str(before);
        let Some((role, after)) = after.split_once('}') else {
            rest = &rest[before.len()..];
            break;
        };
        let names = nodes(&Target::Role(role.to_owned()), session).into_iter();
        let names: Vec<&str> = names.filter_map(|node| Some(session.names().get(node.index())?.as_str())).collect();
        filled.push_str(&match names.as_slice() {
            [] => role.to_owned(),
            [one] => (*one).to_owned(),
            [first @ .., last] => first.join(comma) + and + last,
        });
        rest = after;
    }
    filled.push_str(rest);
    filled
}

/// Which answers of a step are right at the cursor.
pub fn right(step: &Step, session: &dyn Session) -> Vec<bool> {
    let sight = sight(session);
    step.answers.iter().map(|answer| answer.right.judge(&*sight).into_iter().any(|(_, holds)| holds)).collect()
}

/// Does what a step asks for, and plays until it is over, but not beyond a time. Answers with the event before that; nothing if
/// its condition never comes true. It stays in this run; [`take`] also follows a `rerun`.
///
/// # Errors
/// What the step asks for cannot be done.
pub fn play(step: &Step, session: &mut dyn Session, until: Time) -> Result<Option<EventId>, Refusal> {
    let found = play_until(step, session, until)?;
    if let Some(lasts) = step.lasts.filter(|_| found.is_some() || step.until.is_none()) {
        let over = session.cursor().time + lasts;
        while !matches!(session.advance(over, PORTION), Progress::Reached | Progress::Full) {}
        return Ok(session.cursor().latest());
    }
    Ok(found)
}

fn play_until(step: &Step, session: &mut dyn Session, until: Time) -> Result<Option<EventId>, Refusal> {
    let pursuit = step.until.clone().map(|query| Pursuit::new(query, Way::Forward(until), session));
    for deed in &step.deeds {
        session.intervene(deed.clone())?;
    }
    let Some(mut pursuit) = pursuit else { return Ok(None) };
    loop {
        match pursuit.go_on(session, PORTION) {
            Pursued::Found(event) => return Ok(Some(event)),
            Pursued::Nowhere => return Ok(None),
            Pursued::Underway => {}
        }
    }
}
