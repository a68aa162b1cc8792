//! Resolves the RUN argument: a scenario's name, a file or a link. A lesson stands for its run.

use crate::programs::{self, ProgramError};
use crate::{log_file, remark};
use netsplit_scenario::check::check;
use netsplit_scenario::internal::Capabilities;
use netsplit_scenario::link::{self, LONGEST_LINK, LinkError, decode};
use netsplit_scenario::{Cursor, Problem, Scenario, Session, Tree, Unplayable, file, gallery, open, program, script};
use netsplit_sim::{Planned, Time};
use netsplit_study::lesson;
use netsplit_study::vary::Invariable;
use std::borrow::Cow;
use std::io::Read;
use std::ops::Range;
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
    /// The file that the script stands in, and the number of lines above it there.
    script_in: Option<(String, u32)>,
    /// The scenario file, if it names a program.
    names_program: Option<String>,
}

/// Why there is nothing to run.
#[derive(Debug, thiserror::Error)]
pub enum InputError {
    /// It is none of the things it could be.
    #[error("{0}")]
    Unknown(String),
    /// It is no file that somebody could save.
    #[error(
        "--watch needs a scenario file or a script, and {0:?} is no file. `netsplit show RUN > mine.toml` writes one"
    )]
    Unwatchable(String),
    /// The file cannot be read.
    #[error("{0}: {1}")]
    Unreadable(String, std::io::Error),
    /// The file is not text.
    #[error(
        "{0}: this is not text (byte {1} is not UTF-8): expected a scenario file or a link, saved as UTF-8 or UTF-16"
    )]
    Binary(String, usize),
    /// The file is too long.
    #[error("{0} is too long: a scenario file or a link has at most {1} bytes")]
    TooLong(String, usize),
    /// There is a mistake in the scenario file.
    #[error("{0}: {1}")]
    File(String, file::FileError),
    /// There is something wrong with the link.
    #[error("{0}")]
    Link(#[from] LinkError),
    /// Its program cannot be had.
    #[error("{0}")]
    Program(#[from] ProgramError),
    /// The protocol refuses it.
    #[error("{0}")]
    Unplayable(#[from] Unplayable),
    /// It cannot be varied so.
    #[error("{0}")]
    Invariable(#[from] Invariable),
    /// What came of it cannot be kept.
    #[error("{0}: {1}")]
    Unwritable(String, std::io::Error),
}

/// Finds out what a RUN is, and reads it.
pub fn read(run: &str) -> Result<Input, InputError> {
    read_until(run, None)
}

/// The same, to be played until another time. The scenario itself only becomes longer: what it expects of its end stays open
/// in a run that stops before.
pub fn read_until(run: &str, until: Option<Time>) -> Result<Input, InputError> {
    let until = until.unwrap_or_default();
    let mut input = find(run, until)?;
    input.scenario.until = input.scenario.until.max(until);
    input.load_program()?;
    Ok(input)
}

/// The same for a run that is not played, so that a link needs no program.
pub fn read_to_print(run: &str) -> Result<Input, InputError> {
    let mut input = find(run, Time::ZERO)?;
    match input.load_program() {
        Ok(()) | Err(ProgramError::Missing(_)) => Ok(input),
        Err(error) => Err(error.into()),
    }
}

fn find(run: &str, until: Time) -> Result<Input, InputError> {
    if run == "-" {
        return understand("standard input", &run_text("standard input", std::io::stdin().lock())?, until);
    }
    if let Some(scenario) = gallery::find(run) {
        return Ok(Input::from(scenario));
    }
    if let Some(text) = opened(run).map(|file| run_text(run, file?)) {
        return understand(run, &scenario_of_script(run).map_or(text, Ok)?, until);
    }
    if let Some(lesson) = lesson_link(run) {
        return of_lesson("the lesson of this link", lesson?);
    }
    if let Some(link) = as_link(run) {
        return link;
    }
    Err(InputError::Unknown(unknown(run)))
}

/// The scenario file that plays a file `NAME.script` with all defaults; nothing for other files.
fn scenario_of_script(path: &str) -> Option<String> {
    let name = Path::new(path).file_name()?.to_str().filter(|name| name.ends_with(".script"))?;
    Some(format!("[protocol]\nscript = {}\n", file::quoted(name)))
}

/// Where a scenario file names the file of its script, and the path of that file.
pub fn script_path(name: &str, text: &str) -> Option<(Range<usize>, String)> {
    let (place, script) = file::script_file(text)?;
    let path = Path::new(name).parent().unwrap_or(Path::new("")).join(script);
    Some((place, path.to_string_lossy().into_owned()))
}

/// What stands in a file; nothing if there is none of that name.
pub fn file_text(path: &str) -> Option<Result<String, InputError>> {
    opened(path).map(|file| text(path, file?))
}

fn opened(path: &str) -> Option<Result<std::fs::File, InputError>> {
    let there = path.len() < 4_096 && Path::new(path).exists();
    there.then(|| std::fs::File::open(path).map_err(|error| InputError::Unreadable(path.to_owned(), error)))
}

/// The text that describes a run. Of a run that was saved with its program, that is the link, and the program is loaded.
fn run_text(name: &str, mut from: impl Read) -> Result<String, InputError> {
    let unreadable = |error| InputError::Unreadable(name.to_owned(), error);
    let mut bytes = Vec::new();
    from.by_ref().take(1_024).read_to_end(&mut bytes).map_err(unreadable)?;
    if bytes.starts_with(programs::MAGIC) && !program::is_saved(&bytes) {
        let why = format!("{name} is a program, not a run. Test it with `netsplit test -w WORKLOAD --bin FILE`");
        return Err(InputError::Unknown(why));
    }
    if log_file::begins_log(&bytes) {
        return Err(InputError::Unknown(format!("{name}: {}", log_file::IS_LOG)));
    }
    if !program::is_saved(&bytes) {
        // A terminal would wait for a second end of input.
        let rest = if bytes.len() < 1_024 { 0 } else { u64::MAX };
        return text(name, bytes.as_slice().chain(from.take(rest)));
    }
    from.take(programs::MOST_BYTES).read_to_end(&mut bytes).map_err(unreadable)?;
    Ok(programs::unpack(name, &bytes)?)
}

fn text(name: &str, from: impl Read) -> Result<String, InputError> {
    let mut bytes = Vec::new();
    let most = LONGEST_LINK.max(file::LONGEST_FILE);
    let read = from.take(most as u64 + 1).read_to_end(&mut bytes);
    read.map_err(|error| InputError::Unreadable(name.to_owned(), error))?;
    if bytes.len() > most {
        return Err(InputError::TooLong(name.to_owned(), most));
    }
    String::from_utf8(netsplit_text::decode(bytes))
        .map_err(|error| InputError::Binary(name.to_owned(), error.utf8_error().valid_up_to()))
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
        file::Kind::Lesson => return of_lesson(name, (text.to_owned(), 0)),
        file::Kind::Course => {
            return Err(InputError::Unknown(format!(
                "{name} is a course. The page opens it as #file/PATH: docs/teaching.md"
            )));
        }
        _ => {}
    }
    if let Some(scenario) = file::parse(text).ok().filter(needs_only_its_program) {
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

/// The scenario file with its script in it, and the name of the file beside it in which that lies, if it does.
fn with_script<'a>(name: &str, text: &'a str) -> Result<(Cow<'a, str>, Option<String>), InputError> {
    let Some((place, path)) = script_path(name, text) else { return Ok((text.into(), None)) };
    let missing = || Err(InputError::Unreadable(path.clone(), std::io::ErrorKind::NotFound.into()));
    let script = file_text(&path).unwrap_or_else(missing)?;
    let whole = [&text[..place.start], &file::quoted(&script), &text[place.end..]].concat();
    Ok((whole.into(), Some(path)))
}

/// The file and the step in the link of a lesson, which may be broken over lines; nothing if the text is no such link.
pub fn lesson_link(text: &str) -> Option<Result<(String, usize), LinkError>> {
    // A lesson's text may hold the link of another.
    (!text.contains(['"', '\''])).then(|| link::lesson::decode(&text.split_whitespace().collect::<String>()))?
}

/// The run of a lesson, played as it is meant.
fn of_lesson(name: &str, (text, step): (String, usize)) -> Result<Input, InputError> {
    let read = lesson::read(&text).map_err(|error| InputError::File(name.to_owned(), error))?;
    let (_, session) = lesson::Attempt::begin(read.into(), usize::MAX)
        .map_err(|refusal| InputError::Unknown(format!("{name}: the `do` action of a step failed: {refusal}")))?;
    let scenario =
        Scenario { until: session.scenario().until.max(session.cursor().time), ..session.scenario().clone() };
    Ok(Input { interventions: session.interventions().to_vec(), lesson: Some((text, step)), ..Input::from(scenario) })
}

/// A link is one word, and a scenario file never is. Mail programs break long words over lines, so a text counts as well that
/// is a link without its white space.
fn as_link(text: &str) -> Option<Result<Input, InputError>> {
    let is_address = |word: &str| word.contains("/#") || (word.starts_with("http") && word.contains('#'));
    let looks = |word: &str| word.starts_with(|c: char| c.is_ascii_digit() || c == '#') || is_address(word);
    let joined: String = text.split_whitespace().collect();
    let whole = looks(&joined) && !joined.contains(['"', '\'']);
    let read = whole.then(|| link(&joined))?;
    let certain = joined.starts_with(|c: char| c.is_ascii_digit()) || text.split_whitespace().nth(1).is_none();
    (certain || read.is_ok()).then_some(read)
}

fn link(text: &str) -> Result<Input, InputError> {
    let link = decode(text)?;
    for warning in script::warnings(&link.scenario) {
        if let Problem::Impossible(it) = *warning.problem
            && let Some((line, _)) = it.place
        {
            remark(&format!("warning: line {line} of the script: {it}"));
        }
    }
    Ok(Input { interventions: link.interventions, claim: Some((link.cursor, link.hash)), ..Input::from(link.scenario) })
}

fn unknown(run: &str) -> String {
    let shown: String = run.chars().take(60).collect();
    let meant = gallery::nearest(run).map(|name| format!(" (did you mean {name}?)"));
    format!(
        "no such scenario, file or link: {shown:?}{}. `netsplit list` shows the scenarios",
        meant.unwrap_or_default()
    )
}

impl From<Scenario> for Input {
    fn from(scenario: Scenario) -> Input {
        Input { scenario, interventions: Vec::new(), claim: None, lesson: None, script_in: None, names_program: None }
    }
}

impl Input {
    /// Loads the program, if the run has one. With another program than its own, what a link claims is void.
    fn load_program(&mut self) -> Result<(), ProgramError> {
        if programs::provide(&mut self.scenario, self.names_program.as_deref())? {
            self.claim = None;
        }
        Ok(())
    }

    /// The same with another seed; what a link claims is then void.
    pub fn reseed(&mut self, seed: Option<u64>) {
        if let Some(seed) = seed.filter(|seed| *seed != self.scenario.seed) {
            self.scenario.seed = seed;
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

    /// If the script made a mistake in this run, says on standard error at which line of which file.
    pub fn locate_mistake(&self, session: &dyn Session) {
        let mistake = session.violations().iter().find_map(script::line_of_mistake);
        if let Some(((file, above), (line, what))) = self.script_in.as_ref().zip(mistake) {
            remark(&format!("{file}: line {}: {what}", above + line));
        }
    }

    /// A text in which each "line 3 of the script" names that line of the scenario file, if the script stands in one.
    pub fn with_file_lines(&self, text: &str) -> String {
        const SCRIPT: &str = " of the script: ";
        let Some((file, above)) = self.script_in.as_ref().filter(|(_, above)| *above > 0) else {
            return text.to_owned();
        };
        let moved = |part: &str| {
            let (before, line) = part.strip_suffix(SCRIPT)?.rsplit_once("line ")?;
            Some(format!(
                "{before}line {} of {}: ",
                line.parse::<u32>().ok()?.checked_add(*above)?,
                netsplit_text::line(file)
            ))
        };
        text.split_inclusive(SCRIPT).map(|part| moved(part).unwrap_or_else(|| part.to_owned())).collect()
    }

    /// Starts the run, with all that people did in it planned.
    pub fn start(&self) -> Result<Box<dyn Session>, InputError> {
        check(&self.scenario)?;
        let mut session = open(self.scenario.clone())?;
        session.plan(&self.interventions)?;
        Ok(session)
    }
}
