//! The state of the editor, for scripts and for JavaScript: the text, its errors, its executable lines, and its drafts.

use super::codemirror;
use super::draft::{Ancestors, Draft};
use super::drafts::{Drafts, Owner};
use super::files::with_line_feeds;
use super::rule_change::RuleChange;
use super::starter;
use crate::app::state::playing::run::{CurrentRun, Standing};
use crate::locale::ErrorMessage;
use netsplit_run::exam::as_written;
use netsplit_run::lab::{Origin, SiteLab};
use netsplit_run::program::held;
use netsplit_run::script::levels;
use netsplit_run::{Scenario, gallery, lab};
use netsplit_script::{Changed, LONGEST, Mistake, read, warnings};
use netsplit_sim::digest::digest;
use netsplit_teaching::address::SitePath;
use netsplit_text::{Bilingual, Localise};
use std::ops::Range;

/// The editor in the page.
pub(crate) const FIELD: &str = "script-editor";
/// The field that chooses a file to open.
pub(crate) const FILE: &str = "script-file";
/// The script runs after a pause in typing of this length, in milliseconds.
const PAUSE: f64 = 150.0;
/// The same for JavaScript. Half a name parses, and would stop all nodes.
const JAVASCRIPT_PAUSE: f64 = 500.0;

/// The contents of the editor.
#[derive(Default)]
pub(crate) struct EditorState {
    /// The text.
    pub text: String,
    /// Whether it is JavaScript, and no script.
    pub is_javascript: bool,
    /// What the field selects at the next render, in UTF-16 units.
    pub wants_selection: Option<Range<u32>>,
    /// Whether the field takes the focus at the next render.
    pub wants_focus: bool,
    /// Why the latest file was not opened.
    pub file_error: Option<ErrorMessage>,
    /// How many scripts have been opened.
    pub opened: u32,
    /// What is wrong with it.
    pub mistakes: Vec<Mistake>,
    /// What can run and is hardly meant.
    pub warnings: Vec<Mistake>,
    /// Why it does not run although nothing is wrong with it, such as a scenario that names a role it lacks.
    pub refused: Option<ErrorMessage>,
    /// For each line with something to run, which line of the text it is, from 0.
    pub rows: Vec<u32>,
    /// The drafts that are offered beside this text.
    pub drafts: Vec<Draft>,
    /// The script as the gallery has it, or else as it was opened.
    pub original: String,
    /// Present if the script is one whose rules a reader changes.
    pub rule_change: Option<RuleChange>,
    pub owner: Owner,
    /// Whether the next run to open is that of a reloaded address.
    pub follows_reload: bool,
    ancestors: Ancestors,
    /// Under which the drafts are kept.
    key: String,
    /// A digest of the exam, in an exercise without a name.
    exam: Option<u32>,
    /// Whether the text is a draft, which the next keystroke continues.
    is_draft: bool,
    running: Option<String>,
    /// The scenario as it was opened. A script that is half written has no place for some of it, and the next one may have again.
    base: Option<Scenario>,
    /// What was typed is about to run.
    submitted: bool,
    /// When somebody last typed, if that does not run yet.
    typed: Option<f64>,
}

/// What the browser keeps a script's drafts under: its lab, its name in the gallery, or else its title.
pub(crate) fn key_of(scenario: &Scenario) -> String {
    match lab::origin(scenario) {
        Some(Origin::Address(address)) => key_of_lab(address),
        Some(Origin::Text(text)) => format!("own/{:x}", digest(text)),
        None if scenario.name.is_empty() => format!("own/{}", scenario.prose.title),
        None => scenario.name.clone(),
    }
}

/// The same for the lab at an address. All its versions share their drafts.
pub(crate) fn key_of_lab(address: String) -> String {
    SiteLab::at(&address).map_or(address, SiteLab::current_address)
}

/// What the editor shows of a scenario.
fn source_of(scenario: &Scenario) -> Option<String> {
    scenario.script().or_else(|| held::source(scenario)).map(with_line_feeds)
}

impl EditorState {
    /// Turns to a run that has replaced the current one. The text stays: [`EditorState::open`] changes it.
    pub fn follow(&mut self, run: &CurrentRun, drafts: &mut Drafts) {
        let scenario = run.session().scenario();
        if std::mem::take(&mut self.submitted) {
            self.running = Some(self.text.clone());
            return self.keep(self.text.clone(), drafts);
        }
        let was_running = std::mem::replace(&mut self.running, source_of(scenario));
        self.base = self.running.as_ref().map(|_| scenario.clone());
        if was_running != self.running && self.is_draft && self.key == key_of(scenario) {
            self.keep(self.text.clone(), drafts);
        }
    }
    /// Shows the script of a run that was just opened, or the draft that continues it.
    pub fn open(&mut self, run: &CurrentRun, drafts: &Drafts) {
        let scenario = run.session().scenario();
        let Some(script) = &source_of(scenario) else {
            return *self = EditorState { opened: self.opened, ..EditorState::default() };
        };
        let key = key_of(scenario);
        let rule_change = RuleChange::of(scenario);
        let shipped = rule_change.as_ref().map(|it| it.original.clone()).or_else(|| gallery::find(&scenario.name));
        let original = shipped.as_ref().and_then(Scenario::script).unwrap_or(script).to_owned();
        let is_shipped = shipped.as_ref() == Some(scenario) || SitePath::is_in_name(&scenario.name);
        let from_gallery = run.standing == Standing::Fresh && (is_shipped || lab::origin(scenario).is_some());
        let draft = match from_gallery {
            true => drafts.of(&key).into_iter().next(),
            false => drafts.continuing(&key, script, self.follows_reload),
        };
        // A link's code stays the link's when its scenario file is changed and run.
        let is_carried_over = self.owner == Owner::Link && self.running.as_ref() == Some(script);
        let owner = match &draft {
            Some(draft) if draft.is_of_link => Owner::Link,
            Some(_) => Owner::User,
            None if from_gallery || (run.standing == Standing::Fresh && !is_carried_over) => Owner::User,
            None if lab::origin(scenario).is_some() || !levels(scenario).is_empty() => Owner::Undecided,
            None if original == *script => Owner::User,
            None => Owner::Link,
        };
        *self = EditorState {
            is_javascript: run.capabilities().needs_runtime,
            is_draft: draft.is_some(),
            typed: ((from_gallery || self.follows_reload) && draft.is_some()).then_some(f64::MIN),
            ancestors: draft.as_ref().map(|draft| draft.ancestors.clone()).unwrap_or_default(),
            text: draft.map_or_else(|| script.to_owned(), |draft| draft.text),
            running: Some(script.to_owned()),
            base: Some(scenario.clone()),
            drafts: drafts.offered(&key, owner),
            owner,
            original,
            rule_change,
            opened: self.opened + 1,
            exam: (scenario.name.is_empty() && !levels(scenario).is_empty())
                .then(|| digest(as_written(scenario).as_str()) as u32),
            key,
            ..EditorState::default()
        };
        self.read();
    }
    /// Decides whose code a link has brought: the first version is everybody's. If that is unknown, as in a teacher's link to
    /// an exercise, it is the script that the user began with.
    pub fn decide_owner(&mut self, first_version: Option<&str>, drafts: &mut Drafts) {
        let (script, own) = (self.base.as_ref().and_then(source_of).unwrap_or_default(), self.own_drafts(drafts));
        let is_first = match first_version {
            Some(first) => with_line_feeds(first) == script,
            None => own.is_empty() || own.iter().any(|draft| draft.ancestors.contains(&script)),
        };
        match is_first {
            true if self.is_draft => self.take(drafts),
            true => (self.owner, self.drafts) = (Owner::User, drafts.offered(&self.key, Owner::User)),
            false => self.owner = Owner::Link,
        }
    }
    /// Makes the text the user's latest draft.
    pub fn take(&mut self, drafts: &mut Drafts) {
        self.owner = Owner::User;
        self.keep(self.text.clone(), drafts);
    }
    /// The user's own drafts of this script, the latest first.
    pub fn own_drafts(&self, drafts: &Drafts) -> Vec<Draft> {
        drafts.of(&self.key).into_iter().filter(|draft| !self.is_of_namesake(draft)).collect()
    }
    /// Whether a draft is of another exercise with this title. A teacher's correction keeps the exam or the first version.
    fn is_of_namesake(&self, draft: &Draft) -> bool {
        let has_other_exam = draft.exam.zip(self.exam).is_some_and(|(its, open)| its != open);
        has_other_exam && !draft.ancestors.contains(&self.original)
    }
    /// What the user typed last, if the editor shows another text of theirs.
    pub fn newer_text(&self) -> Option<&str> {
        let latest = self.drafts.iter().find(|draft| !self.is_of_namesake(draft))?;
        (!latest.is_of_link && latest.text != self.text).then_some(latest.text.as_str())
    }
    /// Reads the drafts again, because something else has added some. Returns the latest if it is one of those.
    pub fn read_drafts_again(&mut self, drafts: &Drafts) -> Option<String> {
        let before = std::mem::replace(&mut self.drafts, drafts.offered(&self.key, self.owner));
        let latest = self.newer_text()?;
        before.first().is_none_or(|draft| draft.text != latest).then(|| latest.to_owned())
    }
    /// Marks a text that has passed so many levels of an exam.
    pub fn mark_passed(&mut self, text: &str, exam: &str, levels: usize, drafts: &mut Drafts) {
        drafts.mark_passed(&self.key, Draft { exam: self.exam, ..Draft::new(text) }, exam, levels);
        self.drafts = drafts.offered(&self.key, self.owner);
    }
    /// The scenario as it was opened, if it has a script.
    pub fn base(&self) -> Option<&Scenario> {
        self.base.as_ref()
    }
    /// Somebody has changed the text.
    pub fn write(&mut self, text: String, is_replaced: bool, now: f64, drafts: &mut Drafts) {
        if text == self.text {
            return;
        }
        // A text that is replaced as a whole stays among the drafts.
        if is_replaced {
            if self.text != self.original {
                self.keep(self.text.clone(), drafts);
            }
            self.is_draft = false;
        }
        self.keep(text, drafts);
        (self.typed, self.file_error) = (Some(now), None);
        self.read();
    }
    fn keep(&mut self, text: String, drafts: &mut Drafts) {
        let continues = self.is_draft.then_some(self.text.as_str());
        self.running.iter().for_each(|running| self.ancestors.add(running));
        let (running, ancestors) = (self.running.clone().filter(|running| *running != text), self.ancestors.clone());
        let is_of_link = self.owner != Owner::User;
        let draft = Draft { running, ancestors, is_of_link, exam: self.exam, ..Draft::new(&text) };
        drafts.keep_draft(&self.key, continues, draft);
        self.drafts = drafts.offered(&self.key, self.owner);
        (self.text, self.is_draft) = (text, true);
    }
    fn read(&mut self) {
        self.refused = None;
        self.rule_change.iter_mut().for_each(|change| change.follow(&self.text));
        if self.is_javascript {
            self.mistakes = Vec::from_iter(codemirror::syntax_error(&self.text));
            return;
        }
        self.warnings = if self.text.len() > 2 * LONGEST { Vec::new() } else { warnings(&self.text) };
        // The folded invariants are not the reader's, and were written for the original.
        if let Some(folded) = self.rule_change.as_ref().and_then(|change| change.appendix_line) {
            self.warnings.retain(|warning| warning.place(&self.text).0 < folded as usize);
        }
        match read(&self.text) {
            Ok(program) => {
                self.mistakes.clear();
                self.rows = program.lines.iter().map(|line| line.row).collect();
            }
            Err(mistakes) => self.mistakes = mistakes,
        }
    }

    /// The text with the original's checks, if they must be fitted to a changed rule before they can judge it.
    pub fn fitted_text(&self) -> Option<&str> {
        match &self.rule_change.as_ref()?.changed {
            Changed::Rules(script) if *script != self.text => Some(script),
            _ => None,
        }
    }

    /// Whether the text differs from the script of the run, and so from that of its link.
    pub fn is_ahead(&self) -> bool {
        self.running.as_ref().is_some_and(|running| *running != self.text)
    }
    /// Whether what was typed will run by itself.
    pub fn is_pending(&self) -> bool {
        self.typed.is_some()
    }
    /// Whether somebody has paused, and what was typed should run.
    pub fn is_due(&self, now: f64) -> bool {
        self.typed.is_some_and(|typed| now - typed > if self.is_javascript { JAVASCRIPT_PAUSE } else { PAUSE })
    }
    /// What is to run, if it can and does not run already. `run` takes the place of the scenario as it was opened.
    pub fn submit(&mut self, run: Option<&Scenario>) -> Option<Result<Scenario, ErrorMessage>> {
        self.typed = None;
        let runs = self.mistakes.is_empty() && self.is_ahead();
        let run = run.or(self.base.as_ref())?;
        runs.then(|| self.with_text(run).map_err(ErrorMessage::from))
    }
    /// The scenario as it was opened, with the text.
    pub fn scenario(&self) -> Option<Result<Scenario, ErrorMessage>> {
        Some(self.with_text(self.base.as_ref()?).map_err(ErrorMessage::from))
    }
    /// A scenario with the text as its code.
    pub fn with_text(&self, scenario: &Scenario) -> Result<Scenario, Bilingual> {
        if self.is_javascript {
            held::with_source(scenario, &self.text)
        } else {
            starter::with_script(scenario, &self.text).map_err(|error| error.localise())
        }
    }
    /// Whether the run has this code.
    pub fn runs(&self, code: &str) -> bool {
        self.running == Some(with_line_feeds(code))
    }
    /// The current run is about to be that of what was typed.
    pub fn expect(&mut self) {
        self.submitted = true;
    }
}
