//! One reader's way through a lesson: the step, and whether the run still goes as the lesson means it to.
//!
//! A reader can do anything to the run, or act late, and then a step's condition may never come true. So an attempt
//! reports actions that no step asked for, and steps that take too long. [`Attempt::begin`] is the way back from both:
//! it replays the lesson as it is meant, whatever the reader did.

use super::puzzle::play_start;
use super::subject::Stretch;
use super::{Lesson, Step, Subject, begin, hit, nodes, take};
use netsplit_run::branches::begun;
use netsplit_run::{Cursor, Refusal, Session, Tree};
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, Intervention, NodeId, Planned, Span, Time};
use std::collections::BTreeSet;
use std::rc::Rc;

/// A step that is played without anybody watching is over by then.
const LATEST: Time = Time(Span::secs(60).0);
/// A step is overdue after twice its usual time and so many seconds of watching.
const GRACE: u64 = 4;

/// A reader's progress in a lesson. Its methods take the run that [`Attempt::begin`] returned, as it stands.
pub struct Attempt {
    lesson: Rc<Lesson>,
    /// How long each step takes when the lesson is played as it is meant.
    usual: Vec<Span>,
    place: usize,
    start: Cursor,
    /// How many events were over before the run last moved. A step tells of what has happened since.
    since: u32,
    /// What the step asks for, each with the nodes that it may be done to.
    asked: Vec<(Intervention<Tree>, BTreeSet<NodeId>)>,
    /// What the reader did in earlier steps because they asked for it.
    accepted: Vec<Planned<Tree>>,
}

impl Attempt {
    /// Begins a lesson at a step, counted from 0, or at its last one. The steps before it are played as they are meant. A step
    /// with a rerun leads to another run, so it ends by beginning the next step with this function, and not by [`Attempt::go_on`].
    ///
    /// # Errors
    /// The scenario cannot be played, or an earlier step asks for something impossible.
    pub fn begin(lesson: Rc<Lesson>, place: usize) -> Result<(Attempt, Box<dyn Session>), Refusal> {
        let place = place.min(lesson.steps.len().saturating_sub(1));
        let mut session = begin(&lesson)?;
        if let Some(puzzle) = &lesson.puzzle {
            match puzzle.question() {
                Some(question) if place == 0 => session = question.original_run()?,
                _ => play_start(puzzle, &mut *session),
            }
        }
        let mut since = 0;
        for step in &lesson.steps[..place] {
            since = told_since(step, session.cursor(), since);
            take(step, &mut session, LATEST)?;
        }
        let (usual, accepted) = (durations(&lesson)?, session.interventions().to_vec());
        let mut attempt = Attempt { lesson, usual, place, start: session.cursor(), since, asked: Vec::new(), accepted };
        attempt.enter(&*session);
        Ok((attempt, session))
    }

    /// The lesson.
    pub fn lesson(&self) -> &Rc<Lesson> {
        &self.lesson
    }
    /// Which of its steps it is, from 0.
    pub fn place(&self) -> usize {
        self.place
    }
    /// The step.
    pub fn step(&self) -> &Step {
        &self.lesson.steps[self.place]
    }
    /// Whether it is the last step.
    pub fn is_finished(&self) -> bool {
        self.place + 1 == self.lesson.steps.len()
    }
    /// Where the run stood when the step began.
    pub fn start(&self) -> Cursor {
        self.start
    }

    /// The subject of the step. The run stands at its start.
    pub fn subject(&self, session: &dyn Session) -> Subject {
        let before = self.place.checked_sub(1).map(|place| &self.lesson.steps[place]);
        let led_by = before.filter(|step| !step.is_read() && self.lesson.puzzle.is_none());
        Subject::of(self.step(), Stretch { since: self.since, led_by, event: None }, session)
    }

    /// The step is over: begins the next one.
    pub fn go_on(&mut self, session: &dyn Session) {
        let (wanted, _) = self.sort_actions(session);
        self.accepted.extend(wanted.into_iter().cloned());
        self.since = told_since(self.step(), self.start, self.since);
        self.place = (self.place + 1).min(self.lesson.steps.len() - 1);
        self.enter(session);
    }

    /// Whether the reader has done what the step asks for, whatever else they did.
    pub fn has_acted(&self, session: &dyn Session) -> bool {
        !self.sort_actions(session).0.is_empty()
    }
    /// The latest action that no step asked for, in this step or an earlier one. The last step allows everything.
    pub fn detour(&self, session: &dyn Session) -> Option<EventId> {
        self.sort_actions(session).1.filter(|_| !self.is_finished())
    }
    /// Whether the step has taken much longer than it usually does. It may never end.
    pub fn is_overdue(&self, session: &dyn Session) -> bool {
        !self.step().is_read() && session.cursor().time >= self.deadline()
    }
    /// The time from which the step is overdue.
    pub fn deadline(&self) -> Time {
        self.start.time + self.usual[self.place].scale(2, 1) + self.lesson.scenario.pace.scale(GRACE, 1)
    }

    fn enter(&mut self, session: &dyn Session) {
        self.start = session.cursor();
        let with_nodes = |what: &Intervention<Tree>| {
            let allowed = match what {
                Intervention::Partition(groups) => {
                    groups.first().into_iter().flatten().filter_map(|target| hit(target, session)).collect()
                }
                _ => what.targets().into_iter().flat_map(|target| nodes(target, session)).collect(),
            };
            (what.clone(), allowed)
        };
        self.asked = self.step().deeds.iter().map(with_nodes).collect();
    }

    /// Of the actions up to the cursor: those that this step asks for, each once, and the latest that no step asked for.
    fn sort_actions<'a>(&self, session: &'a dyn Session) -> (Vec<&'a Planned<Tree>>, Option<EventId>) {
        let mut open: Vec<_> = self.asked.iter().collect();
        let (mut wanted, mut detour) = (Vec::new(), None);
        for done in session.interventions().iter().filter(|done| !self.accepted.contains(done)) {
            let event = EventId(begun(done.when, session.trace()).events);
            if event.0 >= session.cursor().events {
                break;
            }
            let asked = open.iter().position(|(asked, allowed)| fits(asked, allowed, &done.what, event, session));
            match asked.filter(|_| done.when.at >= self.start.time) {
                Some(place) => {
                    open.remove(place);
                    wanted.push(done);
                }
                None => detour = Some(event),
            }
        }
        (wanted, detour)
    }
}

/// The number of events after which the stretch of the next step begins. `step` has begun at `start`, and its own stretch at `since`.
fn told_since(step: &Step, start: Cursor, since: u32) -> u32 {
    match step.rerun {
        Some(_) => 0,
        None if step.is_read() => since,
        None => start.events,
    }
}

/// How long each step takes when the lesson is played as it is meant.
fn durations(lesson: &Lesson) -> Result<Vec<Span>, Refusal> {
    let mut session = begin(lesson)?;
    let duration = |step: &Step| {
        let start = session.cursor().time;
        // An impossible action is reported when the reader comes to it.
        let _refused = take(step, &mut session, LATEST);
        session.cursor().time.max(start).since(start)
    };
    Ok(lesson.steps.iter().map(duration).collect())
}

/// Whether what was done in an event is what was asked for, to one of the allowed nodes.
fn fits(
    asked: &Intervention<Tree>,
    allowed: &BTreeSet<NodeId>,
    done: &Intervention<Tree>,
    event: EventId,
    session: &dyn Session,
) -> bool {
    let trace = session.trace();
    let Some(What::Fault(number)) = trace.event(event).map(|row| row.what) else { return false };
    let Some(aim) = trace.faults().get(number as usize).map(|fault| &fault.aim) else { return false };
    let at_allowed = aim.nodes.iter().all(|node| allowed.contains(node));
    match (asked, done) {
        _ if asked == done => true,
        // Whoever cuts off the others has made the same cut.
        (Intervention::Partition(_), Intervention::Partition(groups)) => {
            let side: BTreeSet<_> = aim.nodes.iter().take(groups.first().map_or(0, Vec::len)).copied().collect();
            side == *allowed || (side.is_disjoint(allowed) && side.len() + allowed.len() == session.names().len())
        }
        (Intervention::Invoke(_, Tree::Map(asked)), Intervention::Invoke(_, Tree::Map(done))) => {
            at_allowed && asked.keys().eq(done.keys())
        }
        (Intervention::Drop(_), _) => false,
        _ => asked.kind() == done.kind() && (allowed.is_empty() || at_allowed),
    }
}
