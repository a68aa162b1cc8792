//! Resolves the RUN argument: a scenario's name, a file or a link. A lesson stands for its run, and a lab for its first test.

mod built_in;
mod code;
mod error;
mod files;
pub mod labs;
mod links;
pub mod practice;
mod script_file;
mod suggestion;

pub use built_in::built_in_text;
pub use code::{Code, is_run_file};
pub use error::InputError;
pub use files::file_text;
pub use links::{LessonFile, lesson_link};
pub use script_file::script_path;

use crate::programs::{self, ProgramError};
use crate::{input_files, remark};
use files::{opened, refuse_source_code, run_text};
use links::{as_link, of_link};
use netsplit_analysis::assumptions::is_taken_over;
use netsplit_run::check::check;
use netsplit_run::lab::LabFile;
use netsplit_run::notes::name_and_note;
use netsplit_run::{
    Capabilities, Cursor, Expectation, Scenario, Session, Tree, file, gallery, open, open_to_judge, program,
};
use netsplit_sim::{Planned, Span, Time};
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson;
use script_file::{scenario_of_script, with_script};
use std::path::Path;

/// The ending of a log, which the page reads itself. `netsplit test` records real processes in one.
pub const LOG_ENDING: &str = ".log";

/// A run that is to be played.
pub struct Input {
    /// The scenario.
    pub scenario: Scenario,
    /// What people did in it.
    pub interventions: Vec<Planned<Tree>>,
    /// How far a link says it was played, and the hash it had there.
    pub claim: Option<(Cursor, u64)>,
    /// The file of the lesson that was given, and the step that its link names, from 0. The run is then the lesson's.
    pub lesson: Option<(String, usize)>,
    /// The file of the notes that came with the run's link.
    pub notes: Option<String>,
    /// The scenario with its own code, if it has been given other code.
    pub replaced: Option<Scenario>,
    /// Says which of its parts that code has no place for.
    pub left_out: Option<String>,
    /// The file that the script stands in, and the number of lines above it there.
    script_in: Option<(String, u32)>,
    /// The scenario file, if it names a program.
    names_program: Option<String>,
}

/// Finds out what a RUN is, and reads it.
pub fn read(run: &str) -> Result<Input, InputError> {
    read_until(run, None)
}

/// The same, to be played until another time. The scenario itself only becomes longer: what it expects of its end stays open
/// in a run that stops before.
pub fn read_until(run: &str, until: Option<Time>) -> Result<Input, InputError> {
    read_to_judge(run, until).inspect(Input::warn_of_left_out)
}

/// The same for a command whose verdict says what the run [has left out](Input::left_out).
pub fn read_to_judge(run: &str, until: Option<Time>) -> Result<Input, InputError> {
    let until = until.unwrap_or_default();
    let mut input = find(run, until)?;
    input.scenario.until = input.scenario.until.max(until);
    input.load_code()?;
    Ok(input)
}

/// The same for a run that is not played, so that a link needs no program.
pub fn read_to_print(run: &str) -> Result<Input, InputError> {
    let mut input = find(run, Time::ZERO)?;
    match input.load_code() {
        Ok(()) | Err(InputError::Program(ProgramError::Missing(_))) => input.warn_of_left_out(),
        Err(error) => return Err(error),
    }
    Ok(input)
}

/// Reads a scenario that stands beside the run. `--program` is not for it, and no program is loaded.
pub fn read_other(name: &str) -> Result<Scenario, InputError> {
    Ok(find(name, Time::ZERO)?.scenario)
}

/// Reads a run with the code that it was made with, whatever `--program` names.
pub fn read_with_own_code(run: &str) -> Result<Input, InputError> {
    let mut input = find(run, Time::ZERO)?;
    let lost = |name: String| {
        InputError::Unknown(format!(
            "this find does not hold the program {name:?} as it was when it failed, and a retest needs that. Use the file \
             NAME.netsplit that `netsplit test --save` or `netsplit hunt --save` writes"
        ))
    };
    match programs::provide(&mut input.scenario, input.names_program.as_deref()) {
        Ok(None) => Ok(input),
        Ok(Some(edited)) => Err(lost(edited.display().to_string())),
        Err(ProgramError::Missing(name)) => Err(lost(name)),
        Err(error) => Err(error.into()),
    }
}

/// Whether the argument stands for Netsplit's own course, and not for a file of that name.
pub fn names_course(run: &str) -> bool {
    run == Address::Course.to_string() && !std::path::Path::new(run).is_file()
}

fn find(run: &str, until: Time) -> Result<Input, InputError> {
    if run == "-" {
        return understand("standard input", &run_text("standard input", input_files::stdin())?, until);
    }
    if let Some(scenario) = gallery::find(name_and_note(run).0) {
        return Ok(Input::from(scenario));
    }
    refuse_source_code(run)?;
    if let Some(text) = opened(run).map(|file| run_text(run, file?)) {
        return understand(run, &scenario_of_script(run).map_or(text, Ok)?, until);
    }
    if let Some(refusal) = practice::refusal(run) {
        return Err(refusal);
    }
    if let Some(lab) = labs::at(run) {
        return of_lab(run, &lab?);
    }
    if let Some(lesson) = lesson_link(run) {
        return of_lesson("the lesson of this link", lesson?);
    }
    if let Some(link) = as_link(run) {
        return link;
    }
    Err(InputError::Unknown(unknown(run)))
}

/// A text from a file or from standard input.
fn understand(name: &str, text: &str, until: Time) -> Result<Input, InputError> {
    if let Some(lesson) = lesson_link(text) {
        return of_lesson(name, lesson?);
    }
    if let Some(link) = as_link(text) {
        return link;
    }
    match file::kind(text) {
        file::Kind::Lesson => return of_lesson(name, text.to_owned().into()),
        file::Kind::Lab => {
            return of_lab(name, &LabFile::read(text, None).map_err(|error| InputError::File(name.to_owned(), error))?);
        }
        file::Kind::Course => {
            return Err(InputError::Unknown(format!(
                "{name} is a course. Run `netsplit serve` on its folder, and open it as #file/PATH"
            )));
        }
        _ => {}
    }
    if let Some(scenario) = file::parse(text).ok().filter(needs_only_its_program) {
        file::doubts(text).into_iter().for_each(|doubt| remark(&format!("warning: {name}: {doubt}")));
        // It is not opened if `--program` names another.
        programs::path(&scenario, Some(name)).iter().for_each(|program| input_files::add(program));
        return Ok(Input { names_program: Some(name.to_owned()), ..Input::from(scenario) });
    }
    let (text, script) = &with_script(name, text)?;
    let file_of = |error: &file::FileError| script.as_deref().filter(|_| error.is_in_script()).unwrap_or(name);
    let session = file::open_until(text, until).map_err(|error| InputError::File(file_of(&error).to_owned(), error))?;
    file::doubts(text).into_iter().for_each(|doubt| remark(&format!("warning: {}: {doubt}", file_of(&doubt))));
    let script_in = match script {
        Some(own_file) => Some((own_file.clone(), 0)),
        None => file::lines_above_script(text).map(|above| (name.to_owned(), above)),
    };
    Ok(Input { script_in, ..Input::from(session.scenario().clone()) })
}

/// Whether a scenario names a program, and has no mistake. It cannot be opened before that program is loaded.
fn needs_only_its_program(scenario: &Scenario) -> bool {
    Capabilities::of(scenario).needs_runtime
        && check(scenario).is_ok()
        && open(scenario.clone()).err().is_none_or(|error| program::missing(&error))
}

/// The first test of a lab, with its first version.
fn of_lab(name: &str, lab: &LabFile) -> Result<Input, InputError> {
    programs::provide_runtime(name)?;
    let test = lab.test_of_source(0, &lab.first_version);
    Ok(Input::from(test.map_err(|why| InputError::Unknown(format!("{name}: {}", why.en)))?))
}

/// No step of a lesson is played beyond this time of its run.
pub const LONGEST_LESSON: Span = Span::secs(60);

/// The run of a lesson, played as it is meant, or the run that notes are about.
fn of_lesson(name: &str, LessonFile { text, step, run }: LessonFile) -> Result<Input, InputError> {
    if file::has_notes(&text) {
        let notes = netsplit_teaching::lesson::notes::read(&text, run.as_ref().map(|link| &link.scenario))
            .map_err(|error| InputError::File(name.to_owned(), error))?;
        return Ok(match run {
            Some(link) => Input { notes: Some(text), ..of_link(*link) },
            None => Input { lesson: Some((text, 0)), ..Input::from(notes.scenario) },
        });
    }
    let read = lesson::read(&text).map_err(|error| InputError::File(name.to_owned(), error))?;
    let mut session = lesson::begin(&read)?;
    // The command is about one run, so it leaves out the reruns.
    for step in &read.steps[..read.steps.len() - 1] {
        lesson::play(step, &mut *session, Time::ZERO + LONGEST_LESSON)
            .map_err(|refusal| InputError::Unknown(format!("{name}: the `do` action of a step failed: {refusal}")))?;
    }
    let scenario =
        Scenario { until: session.scenario().until.max(session.cursor().time), ..session.scenario().clone() };
    Ok(Input { interventions: session.interventions().to_vec(), lesson: Some((text, step)), ..Input::from(scenario) })
}

fn unknown(run: &str) -> String {
    let shown: String = run.chars().take(60).collect();
    format!("no such scenario, file or link: {shown:?}{}", suggestion::of_scenario(run))
}

impl From<Scenario> for Input {
    fn from(scenario: Scenario) -> Input {
        Input {
            scenario,
            interventions: Vec::new(),
            claim: None,
            lesson: None,
            notes: None,
            replaced: None,
            left_out: None,
            script_in: None,
            names_program: None,
        }
    }
}

impl Input {
    /// Loads the code that `--program` names, or else the run's own program if it has one.
    fn load_code(&mut self) -> Result<(), InputError> {
        let own = self.scenario.clone();
        let Some(path) = programs::given() else {
            if let Some(edited) = programs::provide(&mut self.scenario, self.names_program.as_deref())? {
                self.note_other_program(own, &edited);
            }
            return Ok(());
        };
        let code = Code::read(path)?;
        if let Some(named) = program::named(&own) {
            self.scenario = code.put_into(&own)?;
            if named.digest.is_some() && named.digest != program::named(&self.scenario).and_then(|it| it.digest) {
                self.note_other_program(own, path);
            } else if named.digest.is_none() {
                self.replaced = Some(own);
            }
            return Ok(());
        }
        // Another script may have no place for what people did, either.
        self.plan_interventions();
        let planned = self.scenario.clone();
        self.scenario = code.put_into(&planned)?;
        self.script_in = code.script_in();
        self.left_out = code.left_out(&planned, &self.scenario);
        self.replaced = (self.scenario != planned).then_some(planned);
        if self.scenario != own {
            if let Some((cursor, _)) = self.claim.take() {
                self.scenario.until = self.scenario.until.max(cursor.time);
            }
            self.lesson = None;
        }
        Ok(())
    }

    /// With another program than its `own`, what a link claims is void.
    fn note_other_program(&mut self, own: Scenario, path: &Path) {
        remark(&format!("{} is not the program that this run was made with, so the run may differ", path.display()));
        self.claim = None;
        // A shrunk find has all its requests on the timeline. It ends at its failure, and a mended program needs the rest.
        if let Some(test) = program::test_of(&own).filter(|test| test.period.is_none()) {
            let whole = program::with_time_limit(own.clone(), Span::micros(test.time_limit));
            self.scenario.until = own.until.max(whole.until);
        }
        self.replaced = Some(own);
    }

    fn warn_of_left_out(&self) {
        self.left_out.iter().for_each(|parts| remark(&format!("warning: {parts}; the run goes without")));
    }

    /// Starts the run with the code that has been replaced. Nothing if that code is lost.
    pub fn start_replaced(&self) -> Option<Box<dyn Session>> {
        let mut own = self.replaced.clone()?;
        if programs::provide(&mut own, self.names_program.as_deref()).ok()?.is_some() {
            return None;
        }
        let mut session = open_to_judge(own).ok()?;
        session.plan(&self.interventions).ok()?;
        Some(session)
    }

    /// A link is played to its cursor at least. A run that a person has taken over has no end before the last move.
    pub fn end(&self) -> Time {
        let played = self.claim.map_or(Time::ZERO, |(cursor, _)| cursor.time);
        let moves = if is_taken_over(&self.scenario, &self.interventions) { &self.interventions[..] } else { &[] };
        moves.iter().map(|deed| deed.when.at).fold(self.scenario.until.max(played), Time::max)
    }

    /// Makes what people did a part of the timeline.
    pub fn plan_interventions(&mut self) {
        if !self.interventions.is_empty() {
            self.scenario = self.scenario.clone().with_deeds(&std::mem::take(&mut self.interventions));
            // No other expectation binds a run in which somebody has intervened.
            self.scenario.expect.retain(|it| matches!(it, Expectation::Consistent(_, true)));
        }
    }

    /// The same with another seed; what a link claims is then void.
    pub fn reseed(&mut self, seed: Option<u64>) {
        if let Some(seed) = seed.filter(|seed| *seed != self.scenario.seed) {
            self.scenario.seed = seed;
            self.replaced = None;
            self.claim = None;
        }
    }

    /// The same with more rules broken.
    pub fn add_bugs(&mut self, bugs: &[String]) {
        for bug in bugs {
            if !self.scenario.bugs.contains(bug) {
                self.scenario.bugs.push(bug.clone());
                self.claim = None;
            }
        }
    }

    /// Starts the run, with all that people did in it planned.
    pub fn start(&self) -> Result<Box<dyn Session>, InputError> {
        check(&self.scenario)?;
        let mut session = open(self.scenario.clone())?;
        session.plan(&self.interventions)?;
        Ok(session)
    }
}
