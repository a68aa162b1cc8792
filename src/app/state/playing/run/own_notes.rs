//! The notes that a person has written on the run, or that came with its link. They stay when the run changes.

use super::CurrentRun;
use super::notes::Source;
use netsplit_run::file::FileError;
use netsplit_run::notes::SearchResult;
use netsplit_run::{Cursor, Scenario};
use netsplit_teaching::best_scenarios;
use netsplit_teaching::lesson::notes::{Notes, read};
use std::rc::Rc;

impl CurrentRun {
    /// Gives the run the notes that `OwnNotes` has printed, in place of any others.
    ///
    /// # Errors
    /// The file has a mistake. The run keeps its notes.
    pub fn set_own_notes(&mut self, text: &str) -> Result<(), FileError> {
        let file = Rc::new(read(text, Some(self.session.scenario()))?);
        self.notes.before_deletion = None;
        // An empty file still keeps the gallery's notes away.
        let is_empty = file.notes.is_empty() && file.title.is_none() && file.search.is_none();
        if is_empty && !best_scenarios::has_notes(&file.scenario) {
            (self.notes.own, self.notes.source) = (None, Source::Nothing);
        } else {
            self.notes.own = Some(file.clone());
            self.set_notes(file, self.session.interventions().to_vec());
        }
        Ok(())
    }
    /// Takes over the own notes of the run that this one replaces. Those whose moves are gone wait for them.
    pub fn keep_notes_of(&mut self, before: &CurrentRun) {
        let Some(file) = before.notes.own.clone() else { return };
        let scenario = self.session.scenario();
        let fits = file.scenario == *scenario || file.with_rule.as_ref().is_some_and(|it| it.scenario == *scenario);
        // The answer of a search says nothing about other code or another scenario.
        if !fits && file.search.is_some() {
            return;
        }
        if fits || self.set_own_notes(&file.text).is_err() {
            self.notes.own = Some(file);
        }
    }
    /// Keeps the file from before a note was deleted, for *Undo*.
    pub fn remember_deletion(&mut self, before: String) {
        self.notes.before_deletion = Some((before, self.session.interventions().to_vec()));
    }
    /// That file, unless somebody has written a note or made a move since.
    pub fn notes_before_deletion(&self) -> Option<&str> {
        let (file, moves) = self.notes.before_deletion.as_ref()?;
        (*moves == self.session.interventions()).then_some(file)
    }
    /// Leaves the own notes behind, as when another run is opened.
    pub fn forget_own_notes(&mut self) {
        self.notes.own = None;
    }
    /// The notes that are not the gallery's, whether the run shows them or not.
    pub fn own_notes(&self) -> Option<&Rc<Notes>> {
        self.notes.own.as_ref()
    }
    /// What a search has added to them, whether it has found a run or not.
    pub fn search_result(&self) -> Option<&SearchResult> {
        self.notes.own.as_ref()?.search.as_ref()
    }
    /// The same, if the notes tell a find.
    pub fn told_find(&self) -> Option<&SearchResult> {
        self.search_result().filter(|_| !self.notes().is_empty())
    }
    /// The run's scenario with the original script, if it is the find of a changed one.
    pub fn without_change(&self) -> Option<Scenario> {
        let scenario = self.session.scenario();
        Some(scenario.clone().with_script(&self.search_result()?.original_script(scenario)?))
    }
    /// Whether the run is the one that their file shows with the rule on.
    pub fn is_own_with_rule(&self) -> bool {
        self.notes.own.as_ref().is_some_and(|own| own.scenario != *self.session.scenario())
    }
    /// The file that a note would be written into, and the moment of each note that it has. The gallery's notes become one's
    /// own if they are about this run, and else give way.
    pub fn notes_to_edit(&self) -> Option<(&Rc<Notes>, &[Option<Cursor>])> {
        let Source::Placed(placed) = &self.notes.source else { return None };
        let is_offered = self.notes.own.is_some() || self.placed().is_some();
        (is_offered && placed.file.scenario == *self.session.scenario()).then_some((&placed.file, &placed.moments))
    }
    /// The own notes whose moves are not in this run, by their places in the file.
    pub fn stray_notes(&self) -> Vec<usize> {
        let Some((_, moments)) = self.notes_to_edit().filter(|_| self.notes.own.is_some()) else { return Vec::new() };
        (0..moments.len()).filter(|place| moments[*place].is_none()).collect()
    }

    /// Whether somebody reads the notes that came with the run. The page then offers no moves.
    pub fn is_reading(&self) -> bool {
        self.notes.is_reading && self.has_notes()
    }
    /// Begins to read them, or takes the run over.
    pub fn set_reading(&mut self, is_reading: bool) {
        self.notes.is_reading = is_reading;
    }
}
