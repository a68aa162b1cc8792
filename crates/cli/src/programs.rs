//! Programs in WebAssembly or JavaScript: installs their engine, and reads the program that a run needs.
//!
//! A program is only ever simulated here. Whatever file a scenario names, no process is started.

use crate::io_error::describe;
use crate::{input_files, javascript, remark};
use netsplit_program::javascript::{is_bundle, typescript_advice};
use netsplit_program::{Digest, Instance, Interpreter, Loaded};
use netsplit_run::Scenario;
use netsplit_run::program::{self, held, wasi};
use netsplit_wasi::{Engine, start_in};
use std::io::Read;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

/// No more of a program, or of a saved run with its program, is read. The engine's own limit is lower.
pub const MOST_BYTES: u64 = 256 << 20;

/// The first bytes of every WebAssembly file.
pub const MAGIC: &[u8] = b"\0asm";

/// The file that `--program` names.
static GIVEN: OnceLock<PathBuf> = OnceLock::new();

/// The environment variable that names an engine.
const ENGINE: &str = "NETSPLIT_ENGINE";

/// In nanoseconds.
static IN_ENGINE: AtomicU64 = AtomicU64::new(0);
static HAS_INTERPRETED: AtomicBool = AtomicBool::new(false);

/// Why a run has no program.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ProgramError {
    /// The file cannot be read.
    #[error("{0}: {why}", why = describe(.1))]
    Unreadable(String, std::io::Error),
    /// It is no program that can be run, or no saved run.
    #[error("{0}: {1}")]
    Refused(String, String),
    /// A link holds only the digest of its program.
    #[error("this run needs the program {0:?}, which a link does not hold. Name the file: --program FILE")]
    Missing(String),
    /// `--program` has no use.
    #[error("--program is for runs that have code, and {0} has none to replace")]
    Unwanted(String),
}

struct Wasi(Engine);

impl Interpreter for Wasi {
    fn load(&self, wasm: &[u8]) -> Result<Box<dyn Loaded>, wasi::Refusal> {
        Ok(Box::new(Module(timed(|| netsplit_wasi::Program::load(wasm))?, self.0)))
    }
}

struct Module(netsplit_wasi::Program, Engine);

impl Loaded for Module {
    fn start(&self, boot: wasi::Boot) -> Box<dyn Instance> {
        self.start_in(self.1, boot)
    }

    fn start_with_full_stack(&self, boot: wasi::Boot) -> Option<Box<dyn Instance>> {
        matches!(self.1, Engine::Wasmtime | Engine::Cranelift).then(|| self.start_in(Engine::Winch, boot))
    }
}

impl Module {
    fn start_in(&self, wanted: Engine, boot: wasi::Boot) -> Box<dyn Instance> {
        let (instance, engine) = timed(|| start_in(wanted, &self.0, boot));
        HAS_INTERPRETED.fetch_or(engine == Engine::Wasmi, Ordering::Relaxed);
        Box::new(Running(instance))
    }
}

struct Running(netsplit_wasi::Instance);

impl Instance for Running {
    fn step(&mut self, input: &wasi::Input) -> wasi::Output {
        timed(|| self.0.step(input))
    }

    fn instructions(&self) -> u64 {
        self.0.instructions()
    }

    fn journal(&self) -> wasi::Journal {
        self.0.journal()
    }
}

fn timed<T>(work: impl FnOnce() -> T) -> T {
    let begun = Instant::now();
    let result = work();
    IN_ENGINE.fetch_add(begun.elapsed().as_nanos() as u64, Ordering::Relaxed);
    result
}

/// The real time that the engine has taken so far, with its compiling.
pub fn time_in_engine() -> Duration {
    Duration::from_nanos(IN_ENGINE.load(Ordering::Relaxed))
}

/// The name of the slowest engine that has run a program so far.
pub fn engine() -> &'static str {
    if HAS_INTERPRETED.load(Ordering::Relaxed) { Engine::Wasmi } else { Engine::Wasmtime }.name()
}

/// Makes programs playable. `given` is played in the place of whatever program a run names.
pub fn install(given: Option<PathBuf>) {
    let wanted = std::env::var(ENGINE).unwrap_or_default();
    let engine = Engine::ALL.into_iter().find(|engine| engine.name() == wanted);
    if engine.is_none() && !wanted.is_empty() {
        remark(&format!("{ENGINE} is ignored: expected wasmtime, winch, cranelift or wasmi, and not {wanted:?}"));
    }
    program::install(Box::new(Wasi(engine.unwrap_or(Engine::Wasmtime))));
    if let Some(given) = given {
        GIVEN.get_or_init(|| given);
    }
}

/// The file that `--program` names.
pub fn given() -> Option<&'static Path> {
    GIVEN.get().map(PathBuf::as_path)
}

/// The file of the program that a scenario file names and does not hold.
pub fn path(scenario: &Scenario, scenario_file: Option<&str>) -> Option<PathBuf> {
    let name = program::named(scenario)?.name;
    let scenario_file = scenario_file.filter(|_| held::source(scenario).is_none());
    Some(Path::new(scenario_file?).parent().unwrap_or(Path::new("")).join(name))
}

/// Loads the program of a scenario, if it has one, and puts its digest there. Returns its file if the scenario was made with
/// another program. Only a scenario file can name a file: the name in a link is never opened.
pub fn provide(scenario: &mut Scenario, scenario_file: Option<&str>) -> Result<Option<PathBuf>, ProgramError> {
    let Some(named) = program::named(scenario) else { return Ok(None) };
    let Some(path) = path(scenario, scenario_file) else {
        if let Some(bundle) = held::bundle_of(scenario) {
            let digest = add(&named.name, bundle)?;
            *scenario = program::with_program(scenario.clone(), &named.name, digest);
            return Ok(None);
        }
        let is_loaded = named.digest.and_then(program::program_bytes).is_some();
        return if is_loaded { Ok(None) } else { Err(ProgramError::Missing(named.name)) };
    };
    let digest = load(&path)?;
    *scenario = with_file(scenario, &named, &path, digest);
    Ok(named.digest.is_some_and(|own| own != digest).then_some(path))
}

/// The same scenario with the program that was loaded from a file, in place of its `own`.
pub fn with_file(scenario: &Scenario, own: &program::Named, path: &Path, digest: Digest) -> Scenario {
    // The name of a main file is part of its bundle.
    let is_source = program::program_bytes(digest).is_some_and(|bytes| is_bundle(&bytes));
    let name = if is_source { &*path.file_name().unwrap_or_default().to_string_lossy() } else { &own.name };
    program::with_program(scenario.clone(), name, digest)
}

/// Reads and loads a program.
pub fn load(path: &Path) -> Result<Digest, ProgramError> {
    let name = path.display().to_string();
    let unreadable = |error| ProgramError::Unreadable(name.clone(), error);
    // A pipe or a device that a scenario names might never end.
    if !std::fs::metadata(path).map_err(unreadable)?.is_file() {
        return Err(ProgramError::Refused(name, "this is not a file: expected a WebAssembly program".to_owned()));
    }
    let mut bytes = Vec::new();
    input_files::open(path).and_then(|file| file.take(MOST_BYTES).read_to_end(&mut bytes)).map_err(unreadable)?;
    if let Some(advice) = typescript_advice(&name) {
        return Err(ProgramError::Refused(name, advice.en));
    }
    if javascript::is_javascript(path, &bytes) {
        bytes = javascript::bundle(path, bytes).map_err(|why| ProgramError::Refused(name.clone(), why))?;
    }
    add(&name, bytes)
}

/// Loads the program of a saved run, and returns the run's link.
pub fn unpack(name: &str, saved: &[u8]) -> Result<String, ProgramError> {
    let saved = program::unpack(saved).map_err(|why| ProgramError::Refused(name.to_owned(), why.en.to_string()))?;
    add(name, saved.program)?;
    Ok(saved.link)
}

/// Loads a program that has been read.
pub fn add(name: &str, bytes: Vec<u8>) -> Result<Digest, ProgramError> {
    if is_bundle(&bytes) {
        provide_runtime(name)?;
    }
    program::add_program(bytes.into()).map_err(|refusal| ProgramError::Refused(name.to_owned(), refusal.to_string()))
}

/// Loads the runtime of JavaScript for the file `name`.
pub fn provide_runtime(name: &str) -> Result<(), ProgramError> {
    javascript::provide_runtime().map_err(|why| ProgramError::Refused(name.to_owned(), why))
}
