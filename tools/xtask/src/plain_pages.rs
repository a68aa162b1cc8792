//! Adds the plain pages to a site: the manual with its search, the lessons and the protocols.

use std::path::Path;
use std::process::Command;

use crate::project::Project;
use crate::{Failure, process, programs};

/// `cargo xtask serve` sets this variable for Trunk's hook.
pub const SERVED: &str = "NETSPLIT_SERVED";

fn writer(project: &Project, site: &Path) -> Command {
    let mut write = project.command("node", &["tools/xtask/site/plain.mjs"]);
    write.arg(site);
    write
}

pub fn add_to_site(project: &Project, site: &Path, log: &Path) -> Result<(), Failure> {
    process::succeed(writer(project, site), log)
}

/// For a page that is rebuilt on every change. A copy is kept, so that a change of code does not wait for the manual.
/// The page works without the manual, so a failure is only told.
pub fn add_to_served_site(project: &Project, site: &Path) {
    let kept = project.root.join("target/xtask/plain-pages");
    if let Err(failure) = programs::run(writer(project, site).arg(kept)) {
        println!("This site has no manual: {failure}");
    }
}
