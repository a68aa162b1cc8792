//! Keeps a saved failure when a run that holds is saved under its name. The failure may have taken hours to find.

use crate::{CommandError, input, input_files, log_file, output_file, remark};
use netsplit_exchange::internal::RecordedTest;
use netsplit_exchange::shiviz;
use netsplit_scenario::Progress;
use netsplit_study::internal::Conclusion;
use std::fs;
use std::path::{Path, PathBuf};

/// Copies a file to `NAME.failed.ENDING` if its run does not hold, and says so.
pub fn keep(path: &Path) -> Result<(), CommandError> {
    if !output_file::is_from_before(path) || input_files::uncounted(|| holds(path)) != Some(false) {
        return Ok(());
    }
    let copy = unused_name(path);
    output_file::write(&copy, &fs::read(path).map_err(output_file::failed(&copy))?)?;
    remark(&format!("the earlier run in {} does not hold, so it is kept as {}", path.display(), copy.display()));
    Ok(())
}

/// Nothing if the file holds no run that can be played.
fn holds(path: &Path) -> Option<bool> {
    let name = path.to_str()?;
    if log_file::is_log(name) {
        let log = shiviz::read_log(&netsplit_text::text(fs::read(path).ok()?), None, None).ok()?;
        return Some(RecordedTest::of(log.executions.first()?)?.holds == Some(true));
    }
    let input = input::read_with_own_code(name).ok()?;
    let mut session = input.start().ok()?;
    while session.advance(input.scenario.until, u32::MAX) == Progress::Violated {}
    Some(Conclusion::until(&*session, input.scenario.until).is_well())
}

fn unused_name(path: &Path) -> PathBuf {
    let ending = path.extension().unwrap_or_default().to_string_lossy();
    let stem = format!("{}.failed", path.file_stem().unwrap_or_default().to_string_lossy());
    output_file::unused_path(path.parent().unwrap_or(Path::new("")), &stem, &format!(".{ending}"))
}
