//! One problem: what is given, what is asked, the right answers, and the run that shows why.

use super::form::{Answer, Form, Picks};
use crate::lesson::marks::Marks;
use crate::lesson::notes::PlacedNote;
use crate::lesson::{Direction, Show};
use netsplit_run::drawing::Position;
use netsplit_run::{Cursor, Scenario, Session, Tree, Unplayable, open};
use netsplit_sim::{NodeId, Planned, Time};
use netsplit_text::{Bilingual, words};

/// A problem. Its texts are plain, but for values such as `[[x=1]]` and code in backticks.
pub struct Problem {
    /// The situation and its conventions, which stand beside the figure.
    pub given: Bilingual,
    /// What only the figure shows, in words: for the command, and for those who cannot see it. May be empty.
    pub figure_in_words: Bilingual,
    /// One short question.
    pub question: Bilingual,
    /// The figure, which gives nothing away.
    pub figure: Scene,
    /// How it is answered.
    pub form: Form,
    /// All right answers, the usual one first. There is at least one.
    pub right: Vec<Answer>,
    pub(super) explain: Explain,
}

/// Explains any answer that fits the form, right or wrong. Nothing if a run does not go as it did when the problem was posed.
pub(super) type Explain = Box<dyn Fn(&Answer) -> Option<Explanation>>;

/// Why an answer is wrong, or why it is right.
#[derive(Clone, Debug)]
pub struct Explanation {
    /// It has this problem's names and numbers.
    pub sentence: Bilingual,
    /// The run that shows it.
    pub scene: Scene,
}

/// A moment of a run, and what its picture shows. A scenario that is a drawing is shown whole.
#[derive(Clone, Debug)]
pub struct Scene {
    /// The run's scenario...
    pub scenario: Scenario,
    /// ...and its moves.
    pub moves: Vec<Planned<Tree>>,
    /// The moment.
    pub at: Cursor,
    /// The time from which on it matters. A diagram and a replay begin there.
    pub since: Time,
    /// What the picture shows, as in a lesson.
    pub show: Show,
    /// The nodes to look at.
    pub look: Vec<NodeId>,
    /// Two events of a drawing that are compared.
    pub compared: Option<[Position; 2]>,
    /// The events of a drawing that the explanation is about, the main one first. A small screen scrolls to them.
    pub explained: Vec<Position>,
}

impl Problem {
    /// Whether an answer is right.
    pub fn is_right(&self, answer: &Answer) -> bool {
        self.right.contains(&self.in_order(answer))
    }

    /// The usual right answer.
    pub fn key(&self) -> &Answer {
        &self.right[0]
    }

    /// All right answers in words, for a key.
    pub fn write_right(&self) -> Bilingual {
        Bilingual::joined(
            &Vec::from_iter(self.right.iter().map(|answer| self.form.write(answer))),
            words("; or ", "；或 "),
        )
    }

    /// Why an answer that fits the form is wrong, or right.
    pub fn explain(&self, answer: &Answer) -> Option<Explanation> {
        (self.explain)(&self.in_order(answer))
    }

    fn in_order(&self, answer: &Answer) -> Answer {
        let Form::Choices(Picks::Set, choices) = &self.form else { return answer.clone() };
        Answer::Picks((0..choices.len()).filter(|place| answer.picks().contains(place)).collect())
    }
}

impl Scene {
    /// Its run, at its moment. Nothing later is recorded.
    ///
    /// # Errors
    /// It cannot be played.
    pub fn open(&self) -> Result<Box<dyn Session>, Unplayable> {
        let mut session = open(self.scenario.clone())?;
        session.plan(&self.moves)?;
        session.fast_forward(self.at);
        Ok(session)
    }

    /// The scene as a note with this text, which is how pictures take it. `session` is its run.
    pub fn note(&self, text: &Bilingual, session: &dyn Session) -> PlacedNote {
        // The labels of the last events need some room.
        let end = self.at.time + self.at.time.since(self.since).scale(1, 8);
        PlacedNote {
            at: self.at,
            text: text.clone(),
            caption: None,
            picture: self.show.picture,
            direction: Direction::of_problem(&self.show, self.since..end, session),
            marks: Marks { look: self.look.clone(), wrong: Vec::new() },
            subject: Default::default(),
            changes: Vec::new(),
        }
    }
}
