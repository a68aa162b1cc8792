//! Checks that every Cargo.lock fits its manifests. Nothing that CI builds uses those of the benchmarks and the fuzz targets, so
//! they would fall behind unseen.

use crate::project::Project;
use crate::{Failure, programs};

pub fn lint(project: &Project) -> Result<String, Failure> {
    let locks = programs::run(&mut project.command("git", &["ls-files", "*Cargo.lock"]))?;
    for lock in locks.lines() {
        let manifest = lock.replace("Cargo.lock", "Cargo.toml");
        let update = ["update", "--workspace", "--manifest-path", &manifest];
        programs::run(project.command("cargo", &update).arg("--locked"))
            .map_err(|failure| format!("{failure}\n`cargo {}` updates {lock}", update.join(" ")))?;
    }
    Ok(format!("    {}\n", Vec::from_iter(locks.lines()).join(", ")))
}
