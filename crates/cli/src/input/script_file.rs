//! Finds the file that holds a scenario's script, and places the script's mistakes in that file.

use super::files::file_text;
use super::{Input, InputError};
use crate::remark;
use netsplit_run::{Recorded, Session, file};
use netsplit_script::script::{RunMistake, mistake};
use netsplit_sim::EventId;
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

    /// If the script stands inside a scenario file: the event and the node of its mistake, and that mistake with the file's line.
    pub fn mistake_in_file<'a>(&self, session: &'a dyn Session) -> Option<(EventId, &'a str, String)> {
        let RunMistake { node, event, line, what, .. } = mistake_of_script(session)?;
        let (file, above) = self.script_in.as_ref().filter(|(_, above)| *above > 0)?;
        Some((*event, session.names().get(node.index())?, format!("line {} of {file}: {}", line + above, what.en)))
    }
}
