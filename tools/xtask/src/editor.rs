//! Bundles the editor: www/editor, with CodeMirror from its npm packages.

use std::path::Path;

use crate::project::Project;
use crate::{Failure, programs};

const BUNDLER: &str = "tools/xtask/site/editor.mjs";

/// Whether `site` has the bundle.
pub fn is_in(site: &Path) -> bool {
    site.join(programs::SITE_FOLDER).join("editor.js").is_file()
}

/// Puts the bundle among the files that are loaded on demand.
pub fn add_to_site(project: &Project, site: &Path) -> Result<(), Failure> {
    programs::run(project.command("node", &[BUNDLER]).arg(site.join(programs::SITE_FOLDER))).map(drop)
}
