//! `cargo xtask install`: builds the command and the site, and installs both. Below the root, `share/netsplit` holds
//! [what a release's archive holds](package), and `bin` has the command again.

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs, thread};

use crate::project::{Project, cargo_home};
use crate::{Failure, dist, folders, package, process, report, setup};

const COMMAND: &str = if cfg!(windows) { "netsplit.exe" } else { "netsplit" };
/// The command looks for the site there (crates/cli/src/site.rs).
const PACKAGE: &str = "share/netsplit";
/// The command's profile in Cargo.toml.
const PROFILE: &str = "command";

pub fn install(project: &Project, root: Option<PathBuf>) -> Result<ExitCode, Failure> {
    let root = root.or_else(|| env::var_os("CARGO_INSTALL_ROOT").filter(|it| !it.is_empty()).map(PathBuf::from));
    let root = root.or_else(cargo_home).ok_or("there is no home folder: name a folder with --root")?;
    let root = std::path::absolute(&root).map_err(folders::failure(&root))?;
    // The builds take minutes, so a root that cannot be used is refused first.
    prepare(&root)?;
    report::heading("set-up");
    setup::ensure_all(project, dist::NEEDS)?;
    report::heading("building the site and the command, side by side");
    let folder = project.root.join("target/xtask/site");
    // Each has long stretches on one core.
    let (site, command) = thread::scope(|scope| {
        let site = scope.spawn(|| dist::build_for_install(project, &folder, &project.log("site")));
        let command = build_command(project);
        (site.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)), command)
    });
    let command = site.and(command)?;
    let installed = place(&project.root, &command, &folder, &root)?;
    report::heading("installed; neither needs this checkout");
    report::note(&format!("the command: {}", installed.display()));
    report::note(&format!("the site:    {}", root.join(PACKAGE).display()));
    let is_installed = |found: &PathBuf| found.canonicalize().ok() == installed.canonicalize().ok();
    report::note(&match project.which("netsplit") {
        Some(found) if is_installed(&found) => "try `netsplit serve --open`".to_owned(),
        Some(other) => format!("warning: your PATH has another netsplit first: {}", other.display()),
        None => format!("add {} to your PATH, then try `netsplit serve --open`", root.join("bin").display()),
    });
    Ok(ExitCode::SUCCESS)
}

/// Returns the path of the built command.
fn build_command(project: &Project) -> Result<PathBuf, Failure> {
    let target = project.root.join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()));
    let mut build =
        project.optimising_command("cargo", &["build", "--profile", PROFILE, "--locked", "--package", "netsplit-cli"]);
    build.arg("--target-dir").arg(&target);
    process::succeed(build, &project.log("command"))?;
    Ok(target.join(PROFILE).join(COMMAND))
}

/// Creates the folders of an install. An install replaces its package, so that must hold nothing else.
fn prepare(root: &Path) -> Result<(), Failure> {
    let folder = root.join(PACKAGE);
    [&root.join("bin"), &folder].into_iter().try_for_each(|it| fs::create_dir_all(it).map_err(folders::failure(it)))?;
    package::foreign_entry(&folder, COMMAND)?.map_or(Ok(()), |name| {
        Err(format!(
            "{} holds {name}, which an install would delete: move it, or name another --root",
            folder.display()
        ))
    })
}

/// Installs a built command and site below `root`, and returns the command's path. An earlier install stays until this one is
/// written whole.
fn place(checkout: &Path, command: &Path, site: &Path, root: &Path) -> Result<PathBuf, Failure> {
    prepare(root)?;
    let (folder, installed) = (root.join(PACKAGE), root.join("bin").join(COMMAND));
    let (new_folder, new_command) = (folder.with_file_name(".netsplit.new"), installed.with_file_name(".netsplit.new"));
    folders::empty(&new_folder)?;
    package::write(checkout, command, site, &new_folder)?;
    let _ = fs::remove_file(&new_command); // An interrupted install may have left it.
    // Windows allows symbolic links only to some people, and some file systems have no links at all.
    let packed = new_folder.join(COMMAND);
    let linked = fs::hard_link(&packed, &new_command).or_else(|_| fs::copy(&packed, &new_command).map(drop));
    linked.map_err(folders::failure(&new_command))?;
    // Linux refuses to overwrite a running program, but lets a new file take its name.
    fs::rename(&new_command, &installed).map_err(folders::failure(&installed))?;
    fs::remove_dir_all(&folder).and_then(|()| fs::rename(&new_folder, &folder)).map_err(folders::failure(&folder))?;
    Ok(installed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::project::entries;
    use crate::publish::tests::{build, root};

    /// Installs a command and a site that are both called `name` below `root` of the scratch folder.
    fn install(scratch: &tempfile::TempDir, name: &str) -> Result<PathBuf, Failure> {
        let built = scratch.path().join(name);
        build(&built.join("dist"), name);
        folders::write(&built.join(COMMAND), name)?;
        place(&root(), &built.join(COMMAND), &built.join("dist"), &scratch.path().join("root"))
    }

    #[test]
    fn an_install_replaces_the_one_before_and_nothing_else() {
        let scratch = tempfile::tempdir().expect("a folder");
        let top = scratch.path().join("root");
        folders::write(&top.join("bin/other"), "another program").unwrap();
        install(&scratch, "old").unwrap();
        let command = install(&scratch, "new").unwrap();
        assert_eq!(folders::read(&command).unwrap(), "new");
        assert_eq!(entries(&top.join("bin")).unwrap(), [COMMAND, "other"]);
        assert_eq!(entries(&top.join("share")).unwrap(), ["netsplit"]);
        assert_eq!(entries(&top.join(PACKAGE)).unwrap(), ["LICENSE-APACHE", "LICENSE-MIT", COMMAND, "site"]);
        assert_eq!(entries(&top.join("share/netsplit/site")).unwrap(), ["index.html", "lessons", "new.wasm"]);
        #[cfg(unix)]
        assert_eq!(std::os::unix::fs::MetadataExt::mode(&command.metadata().unwrap()) & 0o777, 0o755);
    }

    #[test]
    fn an_install_that_fails_leaves_the_one_before() {
        let scratch = tempfile::tempdir().expect("a folder");
        let top = scratch.path().join("root");
        let command = install(&scratch, "old").unwrap();
        let missing = place(&root(), &scratch.path().join("old").join(COMMAND), &scratch.path().join("no-site"), &top);
        assert!(missing.unwrap_err().contains("no-site"));
        folders::write(&top.join(PACKAGE).join("notes.txt"), "somebody's").unwrap();
        assert!(install(&scratch, "new").unwrap_err().contains("notes.txt"));
        assert_eq!(folders::read(&command).unwrap(), "old");
        assert!(top.join("share/netsplit/site/old.wasm").exists());
    }
}
