//! The progress of a lesson: the current step, the user's prediction, and the outcome.

use super::lab::Lab;
use netsplit_scenario::{Link, Refusal, View};
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, InterventionKind, NodeId, Span, Time};
use netsplit_study::lesson::{self, Bilingual, Lesson, Step};
use std::rc::Rc;

/// A step that is played without anybody watching is over by then.
const LATEST: Time = Time(Span::secs(60).0);

/// The progress of a lesson.
pub(crate) struct LessonState {
    /// Its name, if it is one of those that come with Netsplit.
    pub name: Option<&'static str>,
    lesson: Rc<Lesson>,
    place: usize,
    /// What the step says of the run as it stood when the step began.
    text: Bilingual,
    marked: Vec<NodeId>,
    /// What the step asks people to do, and to which nodes.
    asked: Vec<(InterventionKind, Vec<NodeId>)>,
    start: Link,
    guess: Option<usize>,
    outcome: Option<Outcome>,
}

/// What came of a prediction.
#[derive(Clone)]
pub(crate) struct Outcome {
    /// Whether it was right.
    pub right: bool,
    /// The answer that was.
    pub answer: Bilingual,
}

/// What there is to do for whoever takes a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Task {
    /// To read it.
    Read,
    /// To do something to the run.
    Act,
    /// To choose an answer.
    Predict,
    /// To watch what happens.
    Watch,
    /// Nothing: it is the last step.
    Done,
}

impl LessonState {
    /// Begins a lesson at one of its steps. What comes before is played as it is meant.
    pub fn begin(name: Option<&'static str>, lesson: Rc<Lesson>, place: usize) -> Result<(LessonState, Lab), Refusal> {
        let place = place.min(lesson.steps.len() - 1);
        let mut session = lesson::begin(&lesson)?;
        for step in &lesson.steps[..place] {
            lesson::play(step, &mut *session, LATEST)?;
        }
        let mut lab = Lab::around(session);
        let mut state = LessonState {
            name,
            lesson,
            place,
            text: Bilingual::default(),
            marked: Vec::new(),
            asked: Vec::new(),
            start: lab.link(View::default()),
            guess: None,
            outcome: None,
        };
        state.enter(&mut lab);
        Ok((state, lab))
    }

    /// The lesson.
    pub fn lesson(&self) -> &Lesson {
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
    /// What the step says.
    pub fn text(&self) -> &Bilingual {
        &self.text
    }
    /// The nodes that it speaks of.
    pub fn marked(&self) -> &[NodeId] {
        &self.marked
    }
    /// What came of the prediction in the step before.
    pub fn outcome(&self) -> Option<&Outcome> {
        self.outcome.as_ref()
    }
    /// The answer that was chosen in this step.
    pub fn guess(&self) -> Option<&Bilingual> {
        self.guess.map(|guess| &self.step().answers[guess].text)
    }

    /// What there is to do.
    pub fn task(&self, lab: &Lab) -> Task {
        let still = lab.cursor().time <= self.start.cursor.time;
        match self.step() {
            _ if self.place + 1 == self.lesson.steps.len() => Task::Done,
            step if step.is_read() => Task::Read,
            step if !step.deeds.is_empty() && !self.is_done(lab) => Task::Act,
            step if !step.answers.is_empty() && self.guess.is_none() && still => Task::Predict,
            _ => Task::Watch,
        }
    }

    /// Whether what the step asks for has been done, whatever people did after that.
    fn is_done(&self, lab: &Lab) -> bool {
        let mut since = lab.session().trace().events_in(self.start.cursor.events..lab.cursor().events);
        since.any(|(event, _)| self.is_asked(lab, event) == Some(true))
    }
    /// The latest thing that people did in this step.
    fn intervention(&self, lab: &Lab) -> Option<EventId> {
        lab.latest_intervention().filter(|event| event.0 >= self.start.cursor.events)
    }
    /// The same, if it is nothing that the step asked for.
    pub fn detour(&self, lab: &Lab) -> Option<EventId> {
        self.intervention(lab).filter(|event| self.is_asked(lab, *event) == Some(false))
    }
    /// Whether an intervention is one that the step asks for; nothing if the event is none.
    fn is_asked(&self, lab: &Lab, event: EventId) -> Option<bool> {
        let trace = lab.session().trace();
        let What::Fault(number) = trace.event(event)?.what else { return None };
        let done = trace.faults().get(number as usize)?;
        let is_it = |(kind, nodes): &(InterventionKind, Vec<NodeId>)| {
            let within = |node: &NodeId| nodes.contains(node);
            let fits = match kind {
                // Whoever cuts off the others has made the same cut.
                InterventionKind::Partition => {
                    let all = lab.session().names().len();
                    let (count, same) = (done.aim.nodes.len(), done.aim.nodes.iter().all(within));
                    (same && count == nodes.len()) || (!done.aim.nodes.iter().any(within) && count + nodes.len() == all)
                }
                _ => nodes.is_empty() || done.aim.nodes.iter().any(within),
            };
            *kind == done.kind && fits
        };
        Some(self.asked.iter().any(is_it))
    }

    /// Chooses an answer. The run shows whether it is right.
    pub fn choose(&mut self, answer: usize) {
        self.guess = Some(answer).filter(|answer| *answer < self.step().answers.len());
    }

    /// The step is over: begins the next one.
    pub fn go_on(&mut self, lab: &mut Lab) {
        let right = lesson::right(self.step(), lab.session());
        let answer = right.iter().position(|right| *right).map(|place| self.step().answers[place].text.clone());
        self.outcome = self.guess.zip(answer).map(|(guess, answer)| Outcome { right: right[guess], answer });
        self.place = (self.place + 1).min(self.lesson.steps.len() - 1);
        self.enter(lab);
    }

    /// The run as it stood when the step began, which begins anew.
    pub fn again(&mut self) -> Result<Lab, Refusal> {
        let mut lab = Lab::follow(&self.start)?;
        self.enter(&mut lab);
        Ok(lab)
    }

    /// A step begins: time stands still until somebody has read it.
    fn enter(&mut self, lab: &mut Lab) {
        let step = &self.lesson.steps[self.place];
        let session = lab.session();
        let nodes = |target: &netsplit_sim::Target| lesson::nodes(target, session);
        self.text = lesson::filled(&step.text, session);
        self.marked = step.look.iter().flat_map(nodes).collect();
        let asked = step
            .deeds
            .iter()
            .map(|intervention| (intervention.kind(), intervention.targets().into_iter().flat_map(nodes).collect()));
        self.asked = asked.collect();
        self.start = lab.link(View::default());
        self.guess = None;
        let now = lab.cursor().time;
        lab.breakpoints.wait_for(step, step.until.clone(), now);
        lab.set_playing(false);
    }
}
