//! `netsplit run FILE --watch`: plays the file again whenever it, its script or its program is saved.
//!
//! It polls the files by name. Many editors save by renaming a new file onto the old one, which a watch on the open file
//! would miss.

use crate::args::RunArgs;
use crate::input::{self, InputError};
use crate::{CommandError, ExitStatus, play, programs, remark, terminal};
use netsplit_run::file;
use netsplit_text::Printed;
use std::io::Write;
use std::path::Path;
use std::time::{Duration, SystemTime};

/// The time between two polls. A change counts once two polls agree, so a file that is half written is not played.
const POLL: Duration = Duration::from_millis(100);

/// A file as one poll finds it. The text counts too, because some file systems keep times in whole seconds.
#[derive(PartialEq)]
struct Version {
    modified: Option<SystemTime>,
    text: Option<String>,
}

impl Version {
    /// Nothing if there is no such file.
    fn of(path: &str) -> Option<Version> {
        let metadata = std::fs::metadata(path).ok().filter(|metadata| metadata.is_file())?;
        Some(Version { modified: metadata.modified().ok(), text: input::file_text(path)?.ok() })
    }
}

/// The versions of a file, and of the script or the program that it names.
fn versions(path: &str) -> Option<(Version, Option<Version>)> {
    let file = Version::of(path)?;
    let script = file.text.as_deref().and_then(|text| input::script_path(path, text));
    let scenario = file.text.as_deref().and_then(|text| file::parse(text).ok());
    let program = scenario.and_then(|scenario| programs::path(&scenario, Some(path)));
    let built = program.and_then(|program| std::fs::metadata(program).ok());
    let built = built.map(|metadata| Version { modified: metadata.modified().ok(), text: None });
    Some((file, script.and_then(|(_, script)| Version::of(&script)).or(built)))
}

/// The versions of a run's files, and of those that `--program` names. Nothing if the run's own file is gone.
fn poll(path: &str) -> Option<impl PartialEq> {
    Some((versions(path)?, programs::given().and_then(|given| versions(&given.to_string_lossy()))))
}

/// Plays until Ctrl-C ends the program, or nobody reads its output.
pub fn watch(how: &RunArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let path = &how.run;
    if !Path::new(path).is_file() {
        return Err(InputError::Unwatchable(path.chars().take(200).collect()).into());
    }
    let mut played = poll(path);
    loop {
        if played.is_some() {
            play_once(how, out)?;
            // Nobody would hear what comes of the next version.
            if terminal::is_closed() {
                return Ok(ExitStatus::Violated);
            }
            remark(&format!("watching {path}: save it to play again, or press Ctrl-C to stop"));
        } else {
            remark(&format!("{path} is gone: waiting for it to come back"));
        }
        let mut latest = poll(path);
        played = loop {
            std::thread::sleep(POLL);
            let before = std::mem::replace(&mut latest, poll(path));
            if latest == before && latest != played {
                break latest;
            }
        };
    }
}

/// A mistake in the file is printed and does not end the watch: the next version may mend it.
fn play_once(how: &RunArgs, out: &mut impl Write) -> Result<(), CommandError> {
    match play::run(how, out) {
        Ok(_) => Ok(out.flush()?),
        Err(CommandError::Input(mistake)) => {
            let _nobody_hears = writeln!(Printed(std::io::stderr()), "netsplit: {mistake}");
            Ok(())
        }
        Err(failure) => Err(failure),
    }
}
