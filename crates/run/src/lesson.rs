//! A lesson as data: a run, and steps that ask the learner to watch, act or predict (`docs/lessons.md`).

use crate::model::Scenario;
use crate::puzzle::Puzzle;
use crate::tree::Tree;
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{Bilingual, Intervention, NodeId, Span, Target, Time};
use std::ops::Range;

/// A lesson. Its conditions are [`Written`] in the file, and queries once they are read.
#[derive(Clone, Debug)]
pub struct Lesson<C> {
    /// What it is called.
    pub title: Bilingual,
    /// What one learns in it, in a sentence.
    pub about: Bilingual,
    /// So many minutes it takes, about.
    pub minutes: u32,
    /// The names of the lessons that should come before it.
    pub after: Vec<String>,
    /// The run.
    pub scenario: Scenario,
    /// Its steps; there is at least one.
    pub steps: Vec<Step<C>>,
    /// The puzzle, if the lesson is one. That is its last step: a question has its prediction before it.
    pub puzzle: Option<Puzzle>,
}

/// A step of a lesson. It begins with the run standing still, and ends when its condition comes true.
///
/// What it asks for can be combined: a reader may act, then predict what comes of it, and then watch that.
#[derive(Clone, Debug)]
pub struct Step<C> {
    /// What it says. `{leader}` stands for the node that has this role.
    pub text: Bilingual,
    /// The line above the picture, in place of the narration.
    pub caption: Option<Bilingual>,
    /// What the picture shows: the lesson's `[show]`, with the step's own keys in place of those.
    pub show: Show,
    /// What its text is about, as far as the file names that.
    pub subject: NamedSubject<C>,
    /// The nodes to look at.
    pub look: Vec<Target>,
    /// The nodes that are marked as wrong, each with a word that says how.
    pub wrong: Vec<(Target, Bilingual)>,
    /// Whether the space-time diagram is worth a look too.
    pub diagram: bool,
    /// Whether the table of replicas is shown.
    pub table: bool,
    /// The two quorums that the reader picks, if the step asks for that.
    pub pick: Option<Pick>,
    /// What there is to do.
    pub deeds: Vec<Intervention<Tree>>,
    /// What there is to choose from, if something is to be predicted.
    pub answers: Vec<Answer<C>>,
    /// When the step is done...
    pub until: Option<C>,
    /// ...or how much later, for something to be seen on its way. With neither, it is done when it has been read.
    pub lasts: Option<Span>,
    /// The run that the next step goes on with, if that is another one.
    pub rerun: Option<Rerun>,
}

impl<C> Step<C> {
    /// Whether there is nothing to do but to read it.
    pub fn is_read(&self) -> bool {
        self.until.is_none() && self.lasts.is_none()
    }

    /// The same step with its conditions read.
    pub(crate) fn read<D, E>(self, read: &mut impl FnMut(C) -> Result<D, E>) -> Result<Step<D>, E> {
        let answer = |it: Answer<C>| Ok(Answer { text: it.text, right: read(it.right)?, explanation: it.explanation });
        let answers = self.answers.into_iter().map(answer).collect::<Result<_, E>>()?;
        let NamedSubject { acts, rows, counts } = self.subject;
        let acts = acts.map(|acts| acts.into_iter().map(&mut *read).collect()).transpose()?;
        let subject = NamedSubject { acts, rows, counts };
        let until = self.until.map(read).transpose()?;
        let Step { text, caption, show, look, wrong, diagram, table, pick, deeds, lasts, rerun, .. } = self;
        Ok(Step {
            text,
            caption,
            show,
            subject,
            look,
            wrong,
            diagram,
            table,
            pick,
            deeds,
            answers,
            until,
            lasts,
            rerun,
        })
    }
}

/// The table `subject` of a step or a note.
#[derive(Clone, Debug)]
pub struct NamedSubject<C> {
    /// Conditions that match its events. Without them, the acts follow from the condition that leads to it.
    pub acts: Option<Vec<C>>,
    /// Rows of cards, by their English labels.
    pub rows: Vec<(Target, Vec<String>)>,
    /// Quorums, each by a value or an English word of its caption.
    pub counts: Vec<String>,
}

impl<C> Default for NamedSubject<C> {
    fn default() -> Self {
        NamedSubject { acts: None, rows: Vec::new(), counts: Vec::new() }
    }
}

/// An answer to the question of a step.
#[derive(Clone, Debug)]
pub struct Answer<C> {
    /// What it says.
    pub text: Bilingual,
    /// It is right if this holds at the end of the step.
    pub right: C,
    /// Why it is wrong, if the file says so.
    pub explanation: Option<Bilingual>,
}

/// What the picture of a step shows. The default is the cards, with nothing left out.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Show {
    /// The picture.
    pub picture: PictureKind,
    /// The only nodes that are shown. A role means those who have it when the step begins.
    pub nodes: Option<Vec<Target>>,
    /// The only rows of cards that are shown, by their English labels.
    pub rows: Option<Vec<String>>,
    /// The only types of messages that are shown.
    pub messages: Option<Vec<String>>,
    /// The only quorums that are shown, each by a value or an English word of its caption.
    pub quorums: Option<Vec<String>>,
    /// Whether terms, indices and other figures are left out.
    pub hides_figures: bool,
    /// Whether the bars of timers are left out.
    pub hides_timers: bool,
    /// Whether messages that say nothing new are left out.
    pub hides_heartbeats: bool,
    /// Whether the words for roles are left out.
    pub hides_roles: bool,
    /// The times that a diagram shows, if it does not choose them itself.
    pub times: Option<std::ops::Range<Time>>,
    /// What nodes are called.
    pub names: Vec<(NodeId, Bilingual)>,
    /// What the site of a node is called, and its side of a partition.
    pub places: Vec<(NodeId, Bilingual)>,
}

/// Starts the run of a lesson again with other settings, so that the reader sees a cure work.
#[derive(Clone, Debug)]
pub struct Rerun {
    /// The text of the button.
    pub label: Bilingual,
    /// The lesson's scenario with the settings and bugs of this rerun and of those before it.
    pub scenario: Scenario,
    /// The time at which the next step begins. The actions up to then are replayed.
    pub at: Time,
    /// Whether the later actions are replayed too, as the run comes to them.
    pub replays_later: bool,
}

/// Asks the reader to pick two quorums.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pick {
    /// The nodes to pick from.
    pub among: Vec<NodeId>,
    /// How many nodes a quorum has: at least one, and at most all.
    pub size: usize,
}

/// A condition as it is written in a file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Written {
    /// The condition.
    pub text: String,
    /// Where it stands: these bytes.
    pub span: Range<usize>,
}

impl<C> Lesson<C> {
    /// The same lesson with its conditions read.
    ///
    /// # Errors
    /// Whatever is wrong with the first condition that cannot be read.
    pub fn read<D, E>(self, mut read: impl FnMut(C) -> Result<D, E>) -> Result<Lesson<D>, E> {
        let steps = self.steps.into_iter().map(|step| step.read(&mut read)).collect::<Result<_, E>>()?;
        let Lesson { title, about, minutes, after, scenario, puzzle, .. } = self;
        Ok(Lesson { title, about, minutes, after, scenario, steps, puzzle })
    }
}
