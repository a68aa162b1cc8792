//! Runs installers, and asks programs for their versions.

use crate::project::Project;
use crate::{Failure, process, report};

/// The first line that a program prints, or nothing if it is not there or fails.
pub fn first_line_of(project: &Project, program: &str, args: &[&str]) -> Option<String> {
    let output = project.command(program, args).output().ok()?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    output.status.success().then(|| text.lines().next().unwrap_or_default().to_owned())
}

/// Runs an installer, saying so before and after.
pub fn install(project: &Project, what: &str, program: &str, args: &[&str]) -> Result<(), Failure> {
    install_by(project, what, project.command(program, args))
}

/// As [`install`], for a command that needs more than arguments.
pub fn install_by(project: &Project, what: &str, command: std::process::Command) -> Result<(), Failure> {
    let shown = process::shown(&command);
    report::note(&format!("installing {what}: {shown}"));
    let start = std::time::Instant::now();
    process::succeed(command, &project.log("setup"))?;
    report::note(&format!("installed {what} in {}", report::seconds(start.elapsed())));
    Ok(())
}
