//! Builds the page's interpreter, www/interpreter. Only browsers without JSPI run programs in it, and it takes a minute to
//! compile. So it is a Trunk project of its own, which a served page does not wait for.

use std::path::Path;

use crate::project::Project;
use crate::{Failure, folders, programs};

const FILES: [&str; 2] = ["netsplit-interpreter.js", "netsplit-interpreter_bg.wasm"];

/// Builds its files into `folder`. Cargo works in `target`, or else in the workspace's own folder.
pub fn build(project: &Project, folder: &Path, release: bool, target: Option<&Path>) -> Result<(), Failure> {
    let mut build = project.command("trunk", &["build", "--config", "www/interpreter/Trunk.toml"]);
    let mut built = project.root.join("target/programs");
    if let Some(target) = target {
        build.env("CARGO_TARGET_DIR", target);
        built = target.to_owned();
    }
    built.push(if release { "interpreter-release" } else { "interpreter" });
    programs::run(build.arg(format!("--release={release}")).arg("--dist").arg(&built))?;
    FILES.iter().try_for_each(|name| folders::copy_file(&built.join(name), &folder.join(name)))
}
