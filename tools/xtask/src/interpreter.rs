//! Builds the page's interpreter, www/interpreter. Only browsers without JSPI run programs in it, and it takes a minute to
//! compile. So it is a Trunk project of its own, and `cargo xtask serve` builds it after the page.

use std::path::{Path, PathBuf};

use crate::project::Project;
use crate::{Failure, folders, programs};

/// `cargo xtask serve` sets this variable for Trunk's hook.
pub const DEFERRED: &str = "NETSPLIT_DEFER_INTERPRETER";

const FILES: [&str; 2] = ["netsplit-interpreter.js", "netsplit-interpreter_bg.wasm"];

fn built(project: &Project, release: bool) -> PathBuf {
    project.root.join("target/programs").join(if release { "interpreter-release" } else { "interpreter" })
}

/// Whether a debug build exists. Building it again then takes seconds.
pub fn was_built(project: &Project) -> bool {
    FILES.iter().all(|name| built(project, false).join(name).is_file())
}

pub fn add_to_site(project: &Project, site: &Path, release: bool) -> Result<(), Failure> {
    let built = built(project, release);
    let mut build = project.command("trunk", &["build", "--config", "www/interpreter/Trunk.toml"]);
    programs::run(build.arg(format!("--release={release}")).arg("--dist").arg(&built))?;
    FILES
        .iter()
        .try_for_each(|name| folders::copy_file(&built.join(name), &site.join(programs::SITE_FOLDER).join(name)))
}
