//! The guide: the words that stand beside the figure, and lead through a run.
//!
//! Notes, chapters, lessons, puzzles, theory pages and descriptions each fill the `Content` of
//! `src/app/panels/widgets/guide.rs`.

use crate::app::browser;
use crate::app::state::State;
use netsplit_run::sandbox::is_sandbox;

/// The id of the button that leads on.
pub(crate) const LEAD: &str = "lead";

/// What the guide holds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Guide {
    /// The three steps of the front page.
    Welcome,
    Notes,
    /// What a scenario without notes says of itself, or the last step of the lesson that it has come from.
    Description,
    /// The reading of a chapter.
    Chapter,
    Lesson,
    Puzzle,
    /// A problem.
    Practice,
    Theory,
}

impl Guide {
    /// Its name in the page's attributes.
    pub fn name(self) -> &'static str {
        match self {
            Guide::Welcome => "welcome",
            Guide::Notes => "notes",
            Guide::Description => "description",
            Guide::Chapter => "chapter",
            Guide::Lesson => "lesson",
            Guide::Puzzle => "puzzle",
            Guide::Practice => "practice",
            Guide::Theory => "theory",
        }
    }
}

impl State {
    /// What the guide holds, if there is one.
    pub fn guide(&self) -> Option<Guide> {
        if self.has_theory() {
            Some(Guide::Theory)
        } else if let Some(lesson) = &self.lesson {
            Some(if lesson.puzzle.is_some() { Guide::Puzzle } else { Guide::Lesson })
        } else if self.practice.is_some() {
            Some(Guide::Practice)
        } else if self.chapter.is_some() && self.shows_notes() {
            Some(Guide::Chapter)
        } else if self.shows_notes() {
            Some(Guide::Notes)
        } else if self.ui.welcome && !self.ui.is_bare() {
            Some(Guide::Welcome)
        } else {
            self.shows_description().then_some(Guide::Description)
        }
    }

    /// The title of the theory page, the lesson, the chapter's reading or the run.
    pub fn guide_title(&self) -> &str {
        if let Some(theory) = &self.theory {
            self.ui.language.of(theory.game.page().title)
        } else if let Some(lesson) = &self.lesson {
            self.ui.language.either(&lesson.lesson().title)
        } else if let Some(open) = &self.chapter {
            self.ui.language.either(&open.reading.title)
        } else if let Some((_, origin)) = self.posed() {
            self.ui.language.of(origin.kind.title)
        } else {
            self.title()
        }
    }

    fn shows_description(&self) -> bool {
        let is_told_otherwise = self.story().is_some() || self.is_comparing();
        if is_told_otherwise || self.is_drawing() || self.run.editing || self.ui.presenting {
            return false;
        }
        // The task and the way on stay beside inboxes and panels, as notes do.
        if self.explored_step().is_some() && !self.ui.embedded {
            return true;
        }
        if self.has_inboxes() {
            return false;
        }
        // The page around it has the words, but a reader who has left the notes needs a way back.
        if self.ui.embedded {
            return self.run.has_left_notes();
        }
        // The panel *Text* begins with the description, and a phone has no room for it beside any panel.
        !self.ui.left_open && (!browser::is_small() || self.is_figure_only())
    }

    /// Whether the guide stands below the figure, and not at its left.
    pub fn is_guide_below(&self) -> bool {
        browser::is_small() || self.ui.embedded
    }

    /// Whether the guide begins with the title. Below the figure, it leaves that to the top bar, unless the title says the
    /// point: a scenario's without notes, or the question that somebody's own notes answer.
    pub fn has_title(&self) -> bool {
        match self.guide() {
            None => false,
            Some(_) if !self.is_guide_below() => true,
            Some(Guide::Practice) => true,
            Some(Guide::Notes) => self.given_title().is_some() && !self.has_inboxes(),
            Some(Guide::Description) => !is_sandbox(self.run.session().scenario()),
            Some(_) => false,
        }
    }

    /// Whether the guide offers the things to try. Above the panel *Text* it has no room, so they stand below the figure.
    pub fn tries_in_guide(&self) -> bool {
        self.guide().is_some() && (!self.ui.left_open || self.ui.is_bare())
    }

    /// Whether somebody follows notes, a lesson or a page of theory, and has neither opened a panel nor taken the run over.
    /// The bar then has a segment for each note or step, in place of true time and single events.
    pub fn is_reading(&self) -> bool {
        let is_alone = self.ui.is_bare() || self.is_figure_only();
        match self.guide() {
            Some(Guide::Theory) => true,
            Some(Guide::Practice) => self.is_posed(),
            Some(Guide::Lesson) => is_alone && !self.shows_moves(),
            Some(Guide::Notes | Guide::Chapter) => {
                is_alone && self.run.is_told() && !self.is_writing_notes() && !self.has_inboxes()
            }
            _ => false,
        }
    }

    /// Whether the run has notes that the person has written, or has taken over.
    pub fn is_writing_notes(&self) -> bool {
        self.run.own_notes().is_some_and(|own| own.search.is_none()) && !self.run.is_reading()
    }
}
