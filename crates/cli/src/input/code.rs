//! The code that `--program` names, and a scenario with that code in place of its own.

use super::{Input, InputError, find};
use crate::programs;
use crate::remark;
use netsplit_run::check::check;
use netsplit_run::program::SAVED_ENDING;
use netsplit_run::{Scenario, faults, gallery, program, script};
use netsplit_sim::Time;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Code that can replace that of a run.
pub struct Code {
    path: PathBuf,
    source: Source,
}

enum Source {
    /// WebAssembly or JavaScript, which is loaded.
    Program(program::Digest),
    /// The file of a script, in a scenario that has nothing else.
    Script(Input),
    /// A scenario, which also has bugs and settings.
    Scenario(Input),
}

/// Whether a file is named like a scenario, or like a run that was saved with its program.
pub fn is_run_file(path: &Path) -> bool {
    has_ending(path, ".toml") || has_ending(path, SAVED_ENDING)
}

fn has_ending(path: &Path, ending: &str) -> bool {
    path.to_string_lossy().to_lowercase().ends_with(ending)
}

impl Code {
    /// Reads the code. A mistake in it is reported with its own file and line.
    pub fn read(path: &Path) -> Result<Code, InputError> {
        let name = path.to_string_lossy();
        let is_in_gallery = gallery::find(&name).is_some();
        if !path.exists() && !is_in_gallery {
            return Err(InputError::Unreadable(name.into_owned(), std::io::ErrorKind::NotFound.into()));
        }
        let source = if is_in_gallery || is_run_file(path) {
            let mut input = find(&name, Time::ZERO)?;
            programs::provide(&mut input.scenario, input.names_program.as_deref())?;
            Source::Scenario(input)
        } else if has_ending(path, ".script") {
            Source::Script(find(&name, Time::ZERO)?)
        } else {
            Source::Program(programs::load(path)?)
        };
        Ok(Code { path: path.to_owned(), source })
    }

    /// The scenario that the code came in, if it did.
    pub fn scenario(&self) -> Option<&Scenario> {
        match &self.source {
            Source::Scenario(input) => Some(&input.scenario),
            Source::Program(_) | Source::Script(_) => None,
        }
    }

    /// The file that the script stands in, and the number of lines above it there.
    pub(super) fn script_in(&self) -> Option<(String, u32)> {
        match &self.source {
            Source::Program(_) => None,
            Source::Script(input) | Source::Scenario(input) => input.script_in.clone(),
        }
    }

    /// The same scenario with this code. Says on standard error which bugs and settings have changed.
    pub fn put_into(&self, own: &Scenario) -> Result<Scenario, InputError> {
        let other = match &self.source {
            Source::Program(digest) => return self.with_program(own, &self.path, *digest),
            Source::Script(input) | Source::Scenario(input) => &input.scenario,
        };
        if let Some(program::Named { name, digest: Some(digest), .. }) = program::named(other) {
            return self.with_program(own, Path::new(&name), digest);
        }
        let changed = match other.script() {
            Some(text) => self.with_script(own, text)?,
            None if other.protocol == own.protocol => with_settings_of(own, other)?,
            None => return Err(self.misfit(own)),
        };
        self.tell_changes(own, &changed);
        Ok(changed)
    }

    fn with_program(&self, own: &Scenario, path: &Path, digest: program::Digest) -> Result<Scenario, InputError> {
        let named = program::named(own).ok_or_else(|| self.misfit(own))?;
        Ok(programs::with_file(own, &named, path, digest))
    }

    fn with_script(&self, own: &Scenario, text: &str) -> Result<Scenario, InputError> {
        script::design(own).ok_or_else(|| self.misfit(own))?;
        let mut base = script::editable(own).unwrap_or_else(|| own.clone());
        // An exercise has its own settings. Elsewhere, a file that holds only a script must not reset those of the run.
        if let Source::Scenario(other) = &self.source
            && script::levels(own).is_empty()
        {
            base.bugs.clone_from(&other.scenario.bugs);
            base.config.extend(other.scenario.config.clone());
        }
        Ok(script::with_other_script(&base, text)?)
    }

    fn misfit(&self, own: &Scenario) -> InputError {
        let wanted = if program::named(own).is_some() {
            "a WebAssembly or JavaScript file".to_owned()
        } else if script::design(own).is_some() {
            "a script (NAME.script), or a scenario file that has one".to_owned()
        } else {
            format!("a scenario of {}, whose bugs and settings are then used", own.protocol)
        };
        let name = self.path.display();
        InputError::Unknown(format!(
            "--program is for code of the run's own kind, and {name} is not: this run takes {wanted}"
        ))
    }

    /// A clause that names the parts of a scenario which this code has no place for. A run may hold for that reason alone.
    pub fn left_out(&self, own: &Scenario, changed: &Scenario) -> Option<String> {
        let parts = left_out(own, changed);
        (!parts.is_empty()).then(|| format!("{} has no place for {}", self.path.display(), parts.join(", or for ")))
    }

    fn tell_changes(&self, own: &Scenario, changed: &Scenario) {
        let name = self.path.display();
        let settings = changed_settings(own, changed);
        if !settings.is_empty() {
            remark(&format!("with {name}, {}", settings.join(", ")));
        }
    }
}

/// A scenario with the bugs and settings of another of its protocol.
fn with_settings_of(own: &Scenario, other: &Scenario) -> Result<Scenario, InputError> {
    let (bugs, config, code) = (other.bugs.clone(), other.config.clone(), other.code.clone());
    let changed = Scenario { bugs, config, code, ..own.clone() };
    check(&changed)?;
    Ok(changed)
}

/// A clause for each bug and setting that differs.
fn changed_settings(own: &Scenario, changed: &Scenario) -> Vec<String> {
    let mut clauses = Vec::new();
    for (with, without, state) in [(own, changed, "off"), (changed, own, "on")] {
        for bug in with.bugs.iter().filter(|bug| !without.bugs.contains(bug)) {
            clauses.push(format!("the bug {bug} is {state}"));
        }
    }
    for name in BTreeSet::from_iter(own.config.keys().chain(changed.config.keys())) {
        if own.config.get(name) != changed.config.get(name) {
            clauses.push(format!("the setting {name} differs"));
        }
    }
    if own.start != changed.start {
        clauses.push("the start differs".to_owned());
    }
    clauses
}

/// Names the parts of a scenario that another script has removed.
fn left_out(own: &Scenario, changed: &Scenario) -> Vec<String> {
    let mut parts = Vec::new();
    let mut kept = changed.timeline.iter().peekable();
    let mut lost = own.timeline.iter().filter(|entry| kept.next_if_eq(entry).is_none());
    if let Some(first) = lost.next() {
        let entry = format!("the timeline's `{}` at {}", faults::of(&first.what).key, first.when.at);
        parts.push(match lost.count() {
            0 => entry,
            more => format!("{entry} and {more} more"),
        });
    }
    let requests = |scenario: &Scenario| scenario.workload.iter().map(|workload| workload.ops.len()).sum::<usize>();
    if requests(changed) < requests(own) {
        parts.push(format!("{} of the workloads' requests", requests(own) - requests(changed)));
    }
    if changed.expect.len() < own.expect.len() {
        parts.push(format!("{} of the expectations", own.expect.len() - changed.expect.len()));
    }
    for kind in own.nodes.keys().filter(|kind| !changed.nodes.contains_key(*kind)) {
        parts.push(format!("the nodes of the kind {kind}"));
    }
    parts
}
