//! What the browser remembers of a lesson's predictions, and which of them the reader is taking again.

use super::progress;
use crate::app::state::labs::sites;
use netsplit_sim::digest::digest;
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::Lesson;

/// A list of marks for each lesson. It only grows and the best mark counts, so two lists merge without loss.
const MARKS: &str = "predictions";
/// The step whose prediction the reader is taking again.
const RETAKEN: &str = "retaken";

/// How a prediction went.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mark {
    RightAtFirst,
    RightLater,
    /// The reader could see the answer, whether they had chosen one or not.
    Seen,
}

impl Mark {
    const BEST_FIRST: [Mark; 3] = [Mark::RightAtFirst, Mark::RightLater, Mark::Seen];

    fn stored(self, question: u64) -> String {
        let name = match self {
            Mark::RightAtFirst => "first",
            Mark::RightLater => "later",
            Mark::Seen => "seen",
        };
        format!("{question:x}:{name}")
    }
}

/// The predictions of one lesson. A place is that of a step, from 0.
pub(crate) struct Predictions {
    marks_key: String,
    retaken_key: String,
    /// The place of each, and a digest of its text, by which it keeps its mark when a teacher adds a step.
    questions: Vec<(usize, u64)>,
    last_step: usize,
}

impl Predictions {
    pub fn of(address: &Address, lesson: &Lesson) -> Predictions {
        let mut questions: Vec<(usize, u64)> = Vec::new();
        for (place, step) in lesson.steps.iter().enumerate().filter(|(_, step)| !step.answers.is_empty()) {
            let mut question = digest(step.text.en.as_str());
            // Several steps may ask in the same words.
            while questions.iter().any(|(_, known)| *known == question) {
                question = question.wrapping_add(1);
            }
            questions.push((place, question));
        }
        let [marks_key, retaken_key] = [MARKS, RETAKEN].map(|key| progress::of_lesson(key, address));
        Predictions { marks_key, retaken_key, questions, last_step: lesson.steps.len().saturating_sub(1) }
    }

    fn question(&self, place: usize) -> Option<u64> {
        self.questions.iter().find(|(known, _)| *known == place).map(|(_, question)| *question)
    }
    /// The places of all of them.
    pub fn places(&self) -> impl Iterator<Item = usize> {
        self.questions.iter().map(|(place, _)| *place)
    }
    /// The best mark of a step's prediction.
    pub fn mark(&self, place: usize) -> Option<Mark> {
        let question = self.question(place)?;
        Mark::BEST_FIRST.into_iter().find(|mark| progress::has_word(&self.marks_key, &mark.stored(question)))
    }
    /// Adds a mark, if the step has a prediction.
    pub fn add(&self, place: usize, mark: Mark) {
        if let Some(question) = self.question(place) {
            sites::add(&self.marks_key, &mark.stored(question));
        }
    }
    /// The number of those that were right at the first try.
    pub fn right_at_first(&self) -> usize {
        self.places().filter(|place| self.mark(*place) == Some(Mark::RightAtFirst)).count()
    }
    /// The places of those that have never been right.
    pub fn missed(&self) -> impl Iterator<Item = usize> {
        self.places().filter(|place| matches!(self.mark(*place), None | Some(Mark::Seen)))
    }
    /// The first of them from a step on.
    pub fn next_missed(&self, from: usize) -> Option<usize> {
        self.missed().find(|place| *place >= from)
    }

    fn retaken(&self) -> Option<usize> {
        sites::recall(&self.retaken_key)?.parse().ok()
    }
    /// Notes which one the reader is taking again, if any.
    pub fn retake(&self, place: Option<usize>) {
        sites::store(&self.retaken_key, &place.map(|place| place.to_string()).unwrap_or_default());
    }
    /// Whether a step shows the outcome of a prediction that was taken again.
    pub fn is_after_retake(&self, place: usize) -> bool {
        self.retaken().is_some_and(|retaken| place.checked_sub(1) == Some(retaken))
    }

    /// Takes note that the reader has come to a step, by whatever way.
    pub fn reach(&self, place: usize) {
        // Its picture and the captions before it give the earlier answers away.
        for earlier in self.places().filter(|earlier| *earlier < place) {
            self.add(earlier, Mark::Seen);
        }
        let Some(retaken) = self.retaken().filter(|retaken| *retaken != place) else { return };
        // The reader may look back a few steps, but at the first one the whole lesson begins again.
        if place == 0 || place == self.last_step || place - 1 > retaken {
            self.retake(None);
        } else if place > retaken && self.next_missed(place) == Some(place) {
            self.retake(Some(place));
        }
    }
}
