//! The problem that is being answered. The current run is its figure, and after the answer the run that shows why.
//!
//! A drawing whose numbers are hidden is a problem, too. It stays the current run, and keeps its tools and its link.

pub(crate) mod entry;
pub(crate) mod log;
pub(crate) mod mixed;

use crate::app::browser::RunStorage;
use crate::app::state::playing::run::CurrentRun;
use entry::{Complaint, Entry};
use netsplit_draw::Asked;
use netsplit_run::drawing::Position;
use netsplit_run::{Session, file};
use netsplit_sim::digest::digest;
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::notes::PlacedNote;
use netsplit_teaching::practice::{Answer, Explanation, Form, Kind, Problem, Scene, Spot, of_drawing};
use netsplit_text::Bilingual;
use serde::{Deserialize, Serialize};

pub(crate) struct PracticeState {
    /// Nothing for somebody's own drawing.
    pub origin: Option<Origin>,
    pub problem: Problem,
    pub work: Work,
    pub complaint: Option<Complaint>,
    /// Set once the answer is checked.
    pub mark: Option<Mark>,
    /// Whether the figure is the run that shows why, and not the problem's own.
    pub shows_why: bool,
    /// What the picture shows, and the two events that a drawing compares.
    pub note: PlacedNote,
    pub compared: Option<[Position; 2]>,
    /// The clients' operations without a verdict, which would give an answer away.
    pub history: Asked,
    storage: RunStorage,
    storage_key: String,
}

/// Where a fresh problem comes from.
#[derive(Clone, PartialEq)]
pub(crate) struct Origin {
    pub kind: &'static Kind,
    pub seed: u32,
    /// What the reader works on, as a course would list it: the kind, mixed problems, or the review.
    pub item: Address,
}

/// What the tab stores of a problem.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Work {
    pub entry: Entry,
    pub is_checked: bool,
    /// Whether the reader had answered it before, so that it does not count.
    pub is_repeated: bool,
}

/// What has come of an answer.
pub(crate) struct Mark {
    pub answer: Answer,
    pub is_right: bool,
    pub why: Option<Explanation>,
}

impl PracticeState {
    /// A problem whose figure is `run`, with what the tab has stored of it.
    pub fn new(origin: Option<Origin>, problem: Problem, run: &dyn Session, storage: RunStorage) -> PracticeState {
        // A drawing that was edited asks other questions.
        let storage_key = format!("problem.{:x}", digest(file::print(run.scenario()).as_str()));
        let mut state = PracticeState {
            origin,
            work: storage.recall(&storage_key).unwrap_or_default(),
            complaint: None,
            mark: None,
            shows_why: false,
            note: problem.figure.note(&Bilingual::default(), run),
            compared: problem.figure.compared,
            history: Asked::of(run.history()),
            problem,
            storage,
            storage_key,
        };
        if state.work.is_checked {
            state.check();
        }
        state.mark_picks();
        state
    }

    /// The problem of a drawing whose numbers are hidden, if it has any events.
    pub fn of_drawing(run: &CurrentRun, storage: RunStorage) -> Option<PracticeState> {
        Some(PracticeState::new(None, of_drawing(run.session().scenario())?, run.session(), storage))
    }

    /// Whether the form takes no more changes. A drawing's can be corrected, because nothing counts its answers.
    pub fn is_closed(&self) -> bool {
        self.mark.is_some() && self.origin.is_some()
    }

    /// Changes what stands in the form.
    pub fn enter(&mut self, change: impl FnOnce(&mut Entry)) {
        if !self.is_closed() {
            change(&mut self.work.entry);
            (self.complaint, self.mark, self.work.is_checked) = (None, None, false);
            self.mark_picks();
            self.store();
        }
    }

    /// Picks a choice, or takes it back.
    pub fn pick(&mut self, place: usize) {
        if let Form::Choices(how, _) = self.problem.form {
            self.enter(|entry| entry.pick(place, how));
        }
    }

    /// The place of the choice that a part of the figure stands for.
    pub fn choice_at(&self, spot: Spot) -> Option<usize> {
        self.problem.form.choices().iter().position(|choice| choice.spot == Some(spot))
    }

    /// Marks the answer, or says why there is none yet.
    pub fn check(&mut self) {
        match self.work.entry.answer(&self.problem.form) {
            Ok(answer) => {
                let (is_right, why) = (self.problem.is_right(&answer), self.problem.explain(&answer));
                (self.mark, self.complaint, self.work.is_checked) = (Some(Mark { answer, is_right, why }), None, true);
                self.store();
            }
            Err(complaint) => self.complaint = Some(complaint),
        }
    }

    pub fn store(&self) {
        self.storage.keep(&self.storage_key, &self.work);
    }

    /// The right answer that the checked one is held against: itself, if it is right.
    pub fn key(&self) -> Option<&Answer> {
        let mark = self.mark.as_ref()?;
        Some(if mark.is_right { &mark.answer } else { self.problem.key() })
    }

    /// Whether a field has the key's numbers, once the answer is checked.
    pub fn is_field_right(&self, place: usize) -> Option<bool> {
        let part = |answer| Some(self.problem.form.filled(answer).get(place)?.1);
        Some(part(&self.mark.as_ref()?.answer)? == part(self.key()?)?)
    }

    /// The scene that shows why, or else the problem's figure.
    pub fn scene(&self, shows_why: bool) -> &Scene {
        let why = self.mark.as_ref().and_then(|mark| mark.why.as_ref()).filter(|_| shows_why);
        why.map_or(&self.problem.figure, |why| &why.scene)
    }

    /// Turns to one of the two, whose run is `run`.
    pub fn turn_to(&mut self, shows_why: bool, run: &dyn Session) {
        let why = self.mark.as_ref().and_then(|mark| mark.why.as_ref()).filter(|_| shows_why);
        let (scene, sentence) = (self.scene(shows_why), why.map(|why| why.sentence.clone()).unwrap_or_default());
        (self.note, self.compared, self.shows_why) = (scene.note(&sentence, run), scene.compared, shows_why);
        self.history = Asked::of(run.history());
        self.mark_picks();
    }

    /// In the problem's figure, picked nodes get a ring. So no other choice may have one.
    fn mark_picks(&mut self) {
        if self.shows_why {
            return;
        }
        let others = self.problem.figure.look.iter().filter(|node| self.choice_at(Spot::Node(**node)).is_none());
        self.note.marks.look = others.copied().collect();
        for choice in self.work.entry.picks.iter().filter_map(|place| self.problem.form.choices().get(*place)) {
            if let Some(Spot::Node(node)) = choice.spot {
                self.note.marks.look.push(node);
            }
        }
    }
}
