//! The JavaScript that a scenario holds, so that its link runs without a file, and can be edited.

use super::{named, with_program};
use crate::check::LARGEST_SETTING;
use crate::model::{Files, Program, Scenario};
use netsplit_program::javascript::{bundle, files};
use netsplit_program::{Digest, add_program, program_bytes, refused};
use netsplit_sim::{Bilingual, told};
use std::collections::BTreeMap;

/// The most bytes of the main file, and of the others together.
pub const LONGEST_SOURCE: usize = LARGEST_SETTING - 1;

/// The text of the main file.
pub fn source(scenario: &Scenario) -> Option<&str> {
    scenario.program()?.source.as_deref()
}

/// The main file of the JavaScript that a scenario runs, even if it is too large to be held. Its program must have been added.
pub fn main_source(scenario: &Scenario) -> Option<String> {
    Some(files(&program_bytes(named(scenario)?.digest?)?)?.0)
}

/// The other files, by their paths.
pub fn imports(scenario: &Scenario) -> BTreeMap<String, String> {
    scenario.program().map(|program| program.imports.by_path.clone()).unwrap_or_default()
}

/// Holds the files of the program with this digest, in place of any others, unless they are too large for a link.
pub(super) fn hold(program: &mut Program, digest: Digest) {
    (program.source, program.imports) = (None, Files::default());
    let Some((source, imports)) = program_bytes(digest).and_then(|bytes| files(&bytes)) else { return };
    let size_of_imports = serde_json::to_string(&imports).map_or(0, |json| json.len());
    if source.len().max(size_of_imports) <= LONGEST_SOURCE {
        (program.source, program.imports) = (Some(source), imports.into());
    }
}

/// The program that a scenario holds, whatever digest it names.
pub fn bundle_of(scenario: &Scenario) -> Option<Vec<u8>> {
    bundled(scenario, source(scenario)?).ok()
}

fn bundled(scenario: &Scenario, source: &str) -> Result<Vec<u8>, Bilingual> {
    let (name, imports) = (named(scenario).map(|it| it.name).unwrap_or_default(), imports(scenario));
    bundle(&name, source.to_owned(), |path| imports.get(path).cloned())
}

/// The same scenario with another text of its main file. Its program is added.
///
/// # Errors
/// The text is too long, or an interpreter is installed and lacks the runtime.
pub fn with_source(scenario: &Scenario, source: &str) -> Result<Scenario, Bilingual> {
    if source.len() > LONGEST_SOURCE {
        let bytes = source.len();
        return Err(told!(
            "This code has {bytes} bytes, and a link holds at most {LONGEST_SOURCE}. Save it, and test the file.",
            "这段代码有 {bytes} 字节，而链接最多容纳 {LONGEST_SOURCE} 字节。请保存后测试该文件。"
        ));
    }
    let digest = add_program(bundled(scenario, source)?.into()).map_err(|refusal| refused(&refusal))?;
    let name = named(scenario).map(|it| it.name).unwrap_or_default();
    Ok(with_program(scenario.clone(), &name, digest))
}
