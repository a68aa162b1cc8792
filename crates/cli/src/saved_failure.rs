//! Keeps a saved failure when another run is saved under its name. The failure may have taken hours to find.

use crate::{CommandError, input, input_files, log_file, output_file, progress, remark};
use netsplit_analysis::Conclusion;
use netsplit_exchange::{RecordedTest, shiviz};
use netsplit_run::Progress;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

/// The latest copy that this command has made, and the file that it is a copy of.
static LATEST_COPY: Mutex<Option<(PathBuf, PathBuf)>> = Mutex::new(None);

/// Saves a run. An earlier one there that does not hold is kept as `NAME.failed.ENDING`, unless it would be there twice.
pub fn replace(path: &Path, bytes: &[u8]) -> Result<(), CommandError> {
    let mut latest_copy = LATEST_COPY.lock().unwrap_or_else(PoisonError::into_inner);
    if output_file::is_from_before(path) {
        if has(path, bytes) {
            return Ok(());
        }
        *latest_copy = keep(path)?.map(|copy| (copy, path.to_owned()));
    }
    output_file::write(path, bytes)?;
    // A search saves its find before it shrinks it, so only now is it known that it has found the same again.
    if let Some((copy, _)) = latest_copy.take_if(|(copy, original)| original == path && has(copy, bytes)) {
        fs::remove_file(&copy).map_err(output_file::failed(&copy))?;
        output_file::disown(path);
        progress::clear();
        remark(&format!("{} holds the same run as before, so {} is removed again", path.display(), copy.display()));
    }
    Ok(())
}

/// Copies a file whose run does not hold, and says so. Returns the copy, if it is new.
fn keep(path: &Path) -> Result<Option<PathBuf>, CommandError> {
    if input_files::uncounted(|| holds(path)) != Some(false) {
        return Ok(None);
    }
    let earlier = fs::read(path).map_err(output_file::failed(path))?;
    let ending = format!(".{}", path.extension().unwrap_or_default().to_string_lossy());
    let stem = format!("{}.failed", path.file_stem().unwrap_or_default().to_string_lossy());
    let is_free = |copy: &Path| output_file::is_unused(copy) || has(copy, &earlier);
    let copy = output_file::numbered_path(path.parent().unwrap_or(Path::new("")), &stem, &ending, is_free);
    let is_new = output_file::is_unused(&copy);
    if is_new {
        output_file::write(&copy, &earlier)?;
    }
    progress::clear();
    remark(&format!("the earlier run in {} does not hold, so it is kept as {}", path.display(), copy.display()));
    Ok(is_new.then_some(copy))
}

fn has(path: &Path, bytes: &[u8]) -> bool {
    path.is_file() && fs::read(path).is_ok_and(|content| content == bytes)
}

/// Nothing if the file holds no run that can be played.
fn holds(path: &Path) -> Option<bool> {
    let name = path.to_str()?;
    if log_file::is_log(name) {
        let log = shiviz::read_log(&input_files::text(&fs::read(path).ok()?), None, None).ok()?;
        return Some(RecordedTest::of(log.executions.first()?)?.holds == Some(true));
    }
    let input = input::read_with_own_code(name).ok()?;
    let mut session = input.start().ok()?;
    while session.advance(input.scenario.until, u32::MAX) == Progress::Violated {}
    Some(Conclusion::until(&*session, input.scenario.until).is_well())
}
