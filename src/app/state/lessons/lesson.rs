//! The progress of a lesson: the current step, the user's prediction, and the outcome.

use super::predictions::{Mark, Predictions};
use super::progress;
use super::puzzle::PuzzleState;
use crate::app::state::playing::run::{CurrentRun, Standing};
use crate::locale::{ErrorMessage, Language};
use netsplit_draw::LessonStep;
use netsplit_run::file::FileError;
use netsplit_run::puzzle::{Effect, Question};
use netsplit_run::{Link, Refusal, Session};
use netsplit_sim::card::Quorum;
use netsplit_sim::{EventId, Manner, NodeId};
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson;
use netsplit_teaching::lesson::{Attempt, Direction, Lesson, Marks, Picking, Step, Subject};
use netsplit_text::Bilingual;
use netsplit_text::{Words, words};
use std::rc::Rc;

const WENT_WRONG: Words = words("went wrong here", "这里出错了");
const MOVES_DO_NOT_FIT: Words = words(
    "The moves in this link were made in another puzzle, or in another version of it. The puzzle begins without them.",
    "链接中的走法属于另一道谜题，或这道谜题的另一个版本。谜题将从头开始。",
);

/// A lesson as it was read.
pub(crate) struct LessonFile {
    pub address: Address,
    /// Its text, for whoever wants to change it.
    pub text: String,
    lesson: Rc<Lesson>,
    pub predictions: Predictions,
}

impl LessonFile {
    /// Reads the lesson that is at an address.
    pub fn read(address: Address, text: String) -> Result<Rc<LessonFile>, FileError> {
        let lesson = lesson::read(&text)?;
        let predictions = Predictions::of(&address, &lesson);
        Ok(Rc::new(LessonFile { address, text, lesson: Rc::new(lesson), predictions }))
    }
    /// Reads a lesson that lies nowhere: its address holds all of it.
    pub fn own(text: String) -> Result<Rc<LessonFile>, FileError> {
        LessonFile::read(Address::OwnLesson(text.clone()), text)
    }
    /// Its name, if it is one of those that come with Netsplit.
    pub fn name(&self) -> Option<&'static str> {
        if let Address::Lesson(name) | Address::Puzzle(name) = self.address { Some(name) } else { None }
    }
    /// What it is called.
    pub fn title(&self) -> &Bilingual {
        &self.lesson.title
    }
    /// The number of its steps.
    pub fn step_count(&self) -> usize {
        self.lesson.steps.len()
    }
    /// Its question about a changed rule, if it is one.
    pub fn question(&self) -> Option<&Question> {
        self.lesson.puzzle.as_ref()?.question()
    }
}

/// The progress of a lesson.
pub(crate) struct LessonState {
    pub file: Rc<LessonFile>,
    attempt: Attempt,
    /// Set if the step is a puzzle.
    pub puzzle: Option<PuzzleState>,
    /// The quorums that the reader picks, if the step asks for that.
    pub picking: Option<Picking>,
    /// Those of the step before, which this step may explain.
    picked: Option<Picking>,
    /// What the step says of the run as it stood when the step began.
    text: Bilingual,
    caption: Option<Bilingual>,
    direction: Direction,
    marks: Marks,
    subject: Rc<Subject>,
    /// The latest event of each node when the step began.
    latest: Vec<Option<EventId>>,
    guess: Option<usize>,
    /// Whether the guess was made before the reader could see the answer.
    is_first_try: bool,
    outcome: Option<Outcome>,
}

/// What came of a prediction.
#[derive(Clone)]
pub(crate) struct Outcome {
    /// Whether it was right.
    pub right: bool,
    /// The answer that was.
    pub answer: Bilingual,
    /// Why the chosen answer was wrong, if the lesson says so.
    pub explanation: Option<Bilingual>,
}

/// What there is to do for whoever takes a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Task {
    /// To read it.
    Read,
    /// To pick two quorums.
    Pick,
    /// To do something to the run.
    Act,
    /// To choose an answer.
    Predict,
    /// To watch what happens.
    Watch,
    /// To start the run again with other settings.
    Rerun,
    /// Nothing: it is the last step.
    Done,
}

/// How a step has ended.
#[derive(Clone, Copy)]
pub(crate) enum StepEnd {
    /// The next one has begun.
    Passed,
    /// The reader has not done what it asks for, so the next step's text would not fit this run.
    WithoutAction,
}

impl LessonState {
    /// Begins a lesson at one of its steps. What comes before is played as it is meant.
    pub fn begin(file: Rc<LessonFile>, place: usize) -> Result<(LessonState, CurrentRun), Refusal> {
        let (attempt, session) = Attempt::begin(file.lesson.clone(), place)?;
        let mut run = CurrentRun::around(session);
        let puzzle = file.lesson.puzzle.as_ref().filter(|_| attempt.is_finished()).cloned();
        let mut state = LessonState {
            puzzle: puzzle.map(|puzzle| PuzzleState::new(puzzle, &file.address)),
            file,
            attempt,
            picking: None,
            picked: None,
            text: Bilingual::default(),
            caption: None,
            direction: Direction::default(),
            marks: Marks::default(),
            subject: Rc::default(),
            latest: Vec::new(),
            guess: None,
            is_first_try: false,
            outcome: None,
        };
        state.enter(&mut run);
        Ok((state, run))
    }

    /// Makes the moves of a link in a puzzle that has just begun. The scenario stays the puzzle's, whatever the link says.
    pub fn resume(&self, run: &mut CurrentRun, link: Link) -> Result<(), ErrorMessage> {
        let resumed = CurrentRun::follow(&Link { scenario: run.session().scenario().clone(), ..link });
        *run = resumed.ok().filter(|it| it.standing == Standing::Verified).ok_or(MOVES_DO_NOT_FIT)?;
        run.open_on(self.step().show.picture);
        Ok(())
    }

    /// The lesson.
    pub fn lesson(&self) -> &Rc<Lesson> {
        self.attempt.lesson()
    }
    /// Which of its steps it is, from 0.
    pub fn place(&self) -> usize {
        self.attempt.place()
    }
    /// The step.
    pub fn step(&self) -> &Step {
        self.attempt.step()
    }
    /// Whether it is the last step of a lesson. A puzzle that can be solved is finished by its verdict.
    pub fn is_finished(&self) -> bool {
        self.attempt.is_finished() && self.puzzle.as_ref().is_none_or(|open| open.puzzle.effect() != Effect::Unsafe)
    }
    /// Whether the step asks what a changed rule does. Its run is one of the original, and shows no answer.
    pub fn asks_about_change(&self) -> bool {
        self.file.question().is_some() && self.puzzle.is_none()
    }
    /// Lets the browser remember what the run has come to: the answer of a prediction, or the solution of a puzzle.
    pub fn judge(&mut self, run: &CurrentRun) {
        // The run may show the answer long before the step ends.
        if run.cursor().time > self.attempt.start().time && !self.asks_about_change() {
            self.file.predictions.add(self.place(), Mark::Seen);
        }
        if let Some(puzzle) = &mut self.puzzle
            && puzzle.follow(run.session())
        {
            if puzzle.is_hinted {
                progress::show(&self.file.address);
            } else {
                progress::take(&self.file.address);
            }
        }
    }
    /// What the step says.
    pub fn text(&self) -> &Bilingual {
        &self.text
    }
    /// The step in a few words.
    pub fn caption(&self) -> Option<&Bilingual> {
        self.caption.as_ref()
    }
    /// The step as the picture needs it, while the run is at a moment that the step speaks of.
    pub fn drawn_step(&self, run: &CurrentRun) -> Option<LessonStep> {
        let step = || LessonStep::new(self.place(), self.attempt.start(), &self.text.en);
        self.is_on_course(run).then(|| LessonStep { subject: self.subject.clone(), ..step() })
    }
    /// What the picture shows.
    pub fn direction(&self) -> &Direction {
        &self.direction
    }
    /// The nodes that are marked as wrong, each with a word. If the step names none, it is the node at which an invariant
    /// broke, in this step or in its last event before.
    pub fn wrong(&self, run: &CurrentRun, language: Language) -> Vec<(NodeId, String)> {
        if !self.marks.wrong.is_empty() && self.is_on_course(run) {
            return self.marks.wrong.iter().map(|(node, word)| (*node, language.either(word).to_owned())).collect();
        }
        if self.puzzle.is_some() {
            return Vec::new(); // Another invariant may break first, and its mark would look like the solution.
        }
        let blamed = || {
            let event = run.alarm()?.event;
            let node = run.session().trace().event(event)?.somewhere()?;
            (Some(event) >= *self.latest.get(node.index())?).then(|| (node, language.of(WENT_WRONG).to_owned()))
        };
        Vec::from_iter(blamed())
    }
    /// Whether the run is at a moment that the step speaks of.
    fn is_on_course(&self, run: &CurrentRun) -> bool {
        if self.puzzle.is_some() {
            return false;
        }
        let (here, start) = (run.cursor(), self.attempt.start());
        if self.step().is_read() { here == start } else { here.events >= start.events && self.detour(run).is_none() }
    }
    /// The nodes that it speaks of.
    pub fn marked(&self) -> &[NodeId] {
        &self.marks.look
    }
    /// The quorums that the reader has picked. Those of the step before stay until the run moves.
    pub fn quorums(&self, run: &CurrentRun) -> Vec<Quorum> {
        let earlier = self.picked.as_ref().filter(|_| run.cursor() == self.attempt.start());
        self.picking.as_ref().or(earlier).map(Picking::quorums).unwrap_or_default()
    }
    /// What came of the prediction in the step before, until there is another that it could be taken for.
    pub fn outcome(&self) -> Option<&Outcome> {
        self.outcome.as_ref().filter(|_| self.guess.is_none())
    }
    /// The answer that was chosen in this step.
    pub fn guess(&self, run: &CurrentRun) -> Option<Bilingual> {
        self.guess.map(|guess| self.answer(guess, run))
    }
    /// One of the step's answers, with the lesson's names.
    pub fn answer(&self, place: usize, run: &CurrentRun) -> Bilingual {
        self.direction.renamed(&self.step().answers[place].text, run.session())
    }

    /// What there is to do.
    pub fn task(&self, run: &CurrentRun) -> Task {
        let still = run.cursor().time <= self.attempt.start().time;
        match self.step() {
            _ if self.picking.as_ref().is_some_and(|picking| !picking.is_complete()) => Task::Pick,
            _ if self.attempt.is_finished() => Task::Done,
            _ if self.asks_about_change() => Task::Predict,
            step if step.rerun.is_some() => Task::Rerun,
            step if step.is_read() => Task::Read,
            step if !step.deeds.is_empty() && !self.attempt.has_acted(run.session()) => Task::Act,
            step if !step.answers.is_empty() && self.guess.is_none() && still => Task::Predict,
            _ => Task::Watch,
        }
    }

    /// The latest thing that people did although no step asked for it.
    pub fn detour(&self, run: &CurrentRun) -> Option<EventId> {
        self.attempt.detour(run.session())
    }
    /// Whether the step has taken so long that it may never end.
    pub fn is_overdue(&self, run: &CurrentRun) -> bool {
        self.attempt.is_overdue(run.session())
    }

    /// Chooses an answer. The run shows whether it is right.
    pub fn choose(&mut self, answer: usize) {
        self.guess = Some(answer).filter(|answer| *answer < self.step().answers.len());
        self.is_first_try = self.file.predictions.mark(self.place()).is_none();
    }

    /// Judges the answer to a question about a changed rule, and begins its puzzle, which has another run.
    pub fn go_to_puzzle(&mut self, run: &mut CurrentRun) -> Result<(LessonState, CurrentRun), Refusal> {
        let (next, its_run) = LessonState::begin(self.file.clone(), self.place() + 1)?;
        self.go_on(run);
        Ok((LessonState { outcome: self.outcome.take(), ..next }, its_run))
    }

    /// The step is over: begins the next one.
    pub fn go_on(&mut self, run: &mut CurrentRun) {
        let right = lesson::right(self.step(), run.session());
        let answer = right.iter().position(|right| *right).map(|place| self.answer(place, run));
        self.outcome = self.guess.zip(answer).map(|(guess, answer)| {
            let why = self.step().answers[guess].explanation.as_ref().filter(|_| !right[guess]);
            Outcome { right: right[guess], answer, explanation: why.map(|why| self.direction.say(why, run.session())) }
        });
        if self.outcome.as_ref().is_some_and(|outcome| outcome.right) {
            let mark = if self.is_first_try { Mark::RightAtFirst } else { Mark::RightLater };
            self.file.predictions.add(self.place(), mark);
        }
        self.picked = self.picking.take();
        self.attempt.go_on(run.session());
        self.enter(run);
    }

    /// A step begins: time stands still until somebody has read it.
    fn enter(&mut self, run: &mut CurrentRun) {
        let (step, session) = (self.attempt.step(), run.session());
        self.subject = Rc::new(self.attempt.subject(session));
        self.direction = Direction::of(step, session).with(&self.subject);
        self.text = self.direction.say(&step.text, session);
        self.caption = step.caption.as_ref().map(|caption| self.direction.say(caption, session));
        self.marks = Marks::of(step, session);
        self.latest = session.nodes().iter().map(|node| node.latest).collect();
        self.guess = None;
        // The step after a pick speaks of the worst case, whatever the reader has picked.
        let pick = self.attempt.place().checked_sub(1).and_then(|before| self.file.lesson.steps[before].pick.clone());
        self.picked = pick.map(|pick| worst_case(Picking::new(pick), self.picked.take(), session));
        self.picking = self.step().pick.clone().map(Picking::new);
        run.open_on(self.step().show.picture);
        let now = run.cursor().time;
        run.breakpoints.wait_for(step, step.until.clone(), now);
        run.set_playing(false);
    }
}

/// Two quorums that share the fewest honest nodes: the reader's, if they do.
fn worst_case(mut worst: Picking, picked: Option<Picking>, session: &dyn Session) -> Picking {
    worst.complete(session);
    let nodes = session.nodes();
    let honest = |it: &Picking| it.shared().iter().filter(|node| nodes[node.index()].manner == Manner::Honest).count();
    picked.filter(|it| it.is_complete() && honest(it) <= honest(&worst)).unwrap_or(worst)
}
