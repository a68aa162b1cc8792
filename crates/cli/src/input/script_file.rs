//! Finds the file that holds a scenario's script, and places the script's mistakes in that file.

use super::files::file_text;
use super::{Input, InputError};
use crate::remark;
use netsplit_scenario::internal::{RunMistake, mistake};
use netsplit_scenario::session::Recorded;
use netsplit_scenario::{Session, file};
use std::borrow::Cow;
use std::ops::Range;
use std::path::Path;

/// The scenario file that plays a file `NAME.script` with all defaults; nothing for other files.
pub(super) fn scenario_of_script(path: &str) -> Option<String> {
    let name = Path::new(path).file_name()?.to_str().filter(|name| name.to_lowercase().ends_with(".script"))?;
    Some(format!("[protocol]\nscript = {}\n", file::quoted(name)))
}

/// Where a scenario file names the file of its script, and the path of that file.
pub fn script_path(name: &str, text: &str) -> Option<(Range<usize>, String)> {
    let (place, script) = file::script_file(text)?;
    let path = Path::new(name).parent().unwrap_or(Path::new("")).join(script);
    Some((place, path.to_string_lossy().into_owned()))
}

/// The scenario file with its script in it, and the name of the file beside it in which that lies, if it does.
pub(super) fn with_script<'a>(name: &str, text: &'a str) -> Result<(Cow<'a, str>, Option<String>), InputError> {
    let Some((place, path)) = script_path(name, text) else { return Ok((text.into(), None)) };
    let missing = || Err(InputError::Unreadable(path.clone(), std::io::ErrorKind::NotFound.into()));
    let script = file_text(&path).unwrap_or_else(missing)?;
    let whole = [&text[..place.start], &file::quoted(&script), &text[place.end..]].concat();
    Ok((whole.into(), Some(path)))
}

/// The mistake of a run, unless its exam made it.
fn mistake_of_script(session: &dyn Session) -> Option<&RunMistake> {
    let Recorded::Run(recording) = session.recorded() else { return None };
    mistake(recording).filter(|mistake| !mistake.is_in_exam)
}

impl Input {
    /// If the script made a mistake in this run, says on standard error at which line of which file.
    pub fn locate_mistake(&self, session: &dyn Session) {
        if let Some((file, above)) = &self.script_in
            && let Some(mistake) = mistake_of_script(session)
        {
            remark(&format!("{file}: line {}: {}", above + mistake.line, mistake.what.en));
        }
    }

    /// If the script stands inside a scenario file: the file's name, and its line for a line of the script.
    pub fn file_line(&self, line: u32) -> Option<(&str, u32)> {
        let (file, above) = self.script_in.as_ref()?;
        if *above == 0 {
            return None;
        }
        Some((file, line.checked_add(*above)?))
    }

    /// The evidence of the script's mistake as a transcript has it, but with the line of the scenario file.
    pub fn mistake_in_file(&self, session: &dyn Session) -> Option<String> {
        let RunMistake { node, event, line, what, .. } = mistake_of_script(session)?;
        let (file, line) = self.file_line(*line)?;
        let name = session.names().get(node.index())?;
        Some(format!("{event} {name} line {line} of {file}: {}", what.en))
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
}
