//! The state of the script editor: the text, its errors, and its executable lines.

use super::lab::Lab;
use crate::locale::ErrorMessage;
use netsplit_scenario::script::with_other_script;
use netsplit_scenario::{Scenario, Unplayable};
use netsplit_script::{Mistake, read};

/// The editor in the page.
pub(crate) const FIELD: &str = "script-editor";
/// The script runs after a pause in typing of this length, in milliseconds.
const PAUSE: f64 = 150.0;

/// The contents of the editor.
#[derive(Default)]
pub(crate) struct EditorState {
    /// The text.
    pub text: String,
    /// What is wrong with it.
    pub mistakes: Vec<Mistake>,
    /// Why it does not run although nothing is wrong with it, such as a scenario that names a role it lacks.
    pub refused: Option<ErrorMessage>,
    /// For each line with something to run, which line of the text it is, from 0.
    pub rows: Vec<u32>,
    running: Option<String>,
    /// The scenario as it was opened. A script that is half written has no place for some of it, and the next one may have again.
    base: Option<Scenario>,
    /// What was typed is about to run.
    submitted: bool,
    /// When somebody last typed, if that does not run yet.
    typed: Option<f64>,
}

impl EditorState {
    /// Shows the script of the current run, unless it is the one that was typed here.
    pub fn follow(&mut self, lab: &Lab) {
        let scenario = lab.session().scenario();
        let running = scenario.script();
        if std::mem::take(&mut self.submitted) && running == Some(self.text.as_str()) {
            self.running = Some(self.text.clone());
        }
        if running != self.running.as_deref() {
            self.base = running.map(|_| scenario.clone());
            self.running = running.map(str::to_owned);
            self.typed = None;
            self.text = running.unwrap_or_default().to_owned();
            self.read();
        }
    }
    /// Somebody has typed.
    pub fn write(&mut self, text: String, now: f64) {
        (self.text, self.typed) = (text, Some(now));
        self.read();
    }
    fn read(&mut self) {
        self.refused = None;
        match read(&self.text) {
            Ok(program) => {
                self.mistakes.clear();
                self.rows = program.lines.iter().map(|line| line.row).collect();
            }
            Err(mistakes) => self.mistakes = mistakes,
        }
    }

    /// Whether somebody has paused, and what was typed should run.
    pub fn is_due(&self, now: f64) -> bool {
        self.typed.is_some_and(|typed| now - typed > PAUSE)
    }
    /// What is to run, if it can and does not run already.
    pub fn submit(&mut self) -> Option<Result<Scenario, Unplayable>> {
        self.typed = None;
        let runs = self.mistakes.is_empty() && self.running.as_ref() != Some(&self.text);
        self.base.as_ref().filter(|_| runs).map(|base| with_other_script(base, &self.text))
    }
    /// The current run is about to be that of what was typed.
    pub fn expect(&mut self) {
        self.submitted = true;
    }
}
