//! The folder that a release's archive holds and `cargo xtask install` installs: the command, the site, and the licences.

use std::path::Path;

use crate::project::entries;
use crate::{Failure, folders};

/// The command looks for this folder beside itself (crates/cli/src/site.rs).
const SITE: &str = "site";
const LICENCES: [&str; 2] = ["LICENSE-APACHE", "LICENSE-MIT"];

/// Writes a package into `folder`. `root` is the checkout.
pub fn write(root: &Path, command: &Path, site: &Path, folder: &Path) -> Result<(), Failure> {
    let copy = folder.join(command.file_name().unwrap_or_default());
    folders::copy_file(command, &copy)?;
    #[cfg(unix)]
    std::fs::set_permissions(&copy, std::os::unix::fs::PermissionsExt::from_mode(0o755))
        .map_err(folders::failure(&copy))?;
    folders::copy(site, &folder.join(SITE))?;
    LICENCES.iter().try_for_each(|licence| folders::copy_file(&root.join(licence), &folder.join(licence)))
}

/// A name in `folder` that is no part of a package with this command.
pub fn foreign_entry(folder: &Path, command: &str) -> Result<Option<String>, Failure> {
    // Finder leaves its file in every folder that it shows.
    let is_known = |name: &str| [command, SITE, ".DS_Store"].contains(&name) || LICENCES.contains(&name);
    Ok(entries(folder)?.into_iter().find(|name| !is_known(name)))
}
