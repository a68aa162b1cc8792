//! The steps of `cargo xtask lint` and `cargo xtask test`, as data: what each reads, needs and runs, and how its result is counted.

mod inputs;
mod later;
mod lints;
mod suites;

use std::process::Command;

use crate::Failure;
use crate::args::TestOptions;
use crate::builds::Build;
use crate::counts::Counts;
use crate::project::Project;
use crate::setup::Need;
use crate::tier::Tier;

pub use inputs::Inputs;
pub use lints::LINTS;
pub use suites::SUITES;

/// One step.
pub struct Step {
    pub name: &'static str,
    pub about: &'static str,
    /// The files that decide its result.
    pub inputs: Inputs,
    /// Without those of its builds.
    pub needs: &'static [Need],
    /// What must be built before it runs.
    pub builds: &'static [Build],
    /// The first tier that runs it.
    pub tier: Tier,
    pub action: Action,
}

pub enum Action {
    /// A command that passes or fails as a whole, and counts as one.
    Lint(fn(&Project) -> Command),
    /// A command that runs tests.
    Tests(fn(&Project, &TestOptions) -> Result<Command, Failure>, Parser),
    /// Something that xtask looks at itself; counts as one, and gives a table or the reason why not.
    Look(fn(&Project) -> Result<String, Failure>),
}

/// Reads a runner's counts from its output.
pub type Parser = fn(&str) -> Counts;

impl Step {
    const fn new(name: &'static str, about: &'static str, inputs: Inputs, action: Action) -> Step {
        Step { name, about, inputs, needs: &[], builds: &[], tier: Tier::Native, action }
    }

    const fn needing(self, needs: &'static [Need]) -> Step {
        Step { needs, ..self }
    }

    const fn after(self, builds: &'static [Build]) -> Step {
        Step { builds, ..self }
    }

    const fn in_tier(self, tier: Tier) -> Step {
        Step { tier, ..self }
    }

    /// Its own needs and those of its builds.
    pub fn all_needs(&self) -> impl Iterator<Item = Need> {
        self.needs.iter().chain(self.builds.iter().flat_map(|build| build.needs())).copied()
    }
}

/// The steps of both commands, in the order of the table at the end.
pub fn all() -> impl Iterator<Item = &'static Step> {
    LINTS.iter().chain(SUITES)
}

/// The step that `--only` or `--skip` names. Clippy checks the example with the rest of the workspace.
pub fn named(name: &str) -> Result<&'static Step, Failure> {
    let wanted = if name == "example" { "clippy" } else { name };
    all().find(|step| step.name == wanted).ok_or_else(|| {
        format!("no step is called `{name}`; there are: {}", Vec::from_iter(all().map(|step| step.name)).join(", "))
    })
}
