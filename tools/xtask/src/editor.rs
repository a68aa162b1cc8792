//! Bundles the editor: www/editor, with CodeMirror from its npm packages.

use std::path::Path;

use crate::project::Project;
use crate::{Failure, programs};

const BUNDLER: &str = "tools/xtask/site/editor.mjs";
const PACKAGES: [&str; 2] = ["node_modules/esbuild", "node_modules/@codemirror"];

/// Puts the bundle among the files that are loaded on demand. Trunk alone must be able to build the page, so missing packages
/// are no error.
pub fn add_to_site(project: &Project, site: &Path) -> Result<(), Failure> {
    if !PACKAGES.iter().all(|package| project.root.join(package).exists()) {
        println!("CodeMirror is not installed, so this site has plain text areas. `cargo xtask dist` installs it.");
        return Ok(());
    }
    programs::run(project.command("node", &[BUNDLER]).arg(site.join(programs::SITE_FOLDER))).map(drop)
}
