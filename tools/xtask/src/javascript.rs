//! Builds the runtime of nodes in JavaScript: QuickJS from its npm package, merged with www/javascript/driver.wat and
//! with the bytecode of our part of Node.js.

use std::fs;
use std::path::Path;

use crate::project::Project;
use crate::{Failure, folders, programs};

const DRIVER: &str = "www/javascript/driver.wat";
const SOURCES: &str = "www/javascript/node";
const COMPILER: &str = "tools/xtask/site/bytecode.mjs";
const QUICKJS: &str = "node_modules/quickjs-wasi/quickjs.wasm";
const WASM_MERGE: &str = "node_modules/binaryen/bin/wasm-merge";
const FOLDER: &str = "target/programs";
const BUILT: &str = "target/programs/javascript.wasm";
const BYTECODE: &str = "target/programs/bytecode.wat";
const LICENCE: &str = "target/programs/javascript-licence.txt";

/// What the modules use. With all features, Binaryen could write some that programs must not have.
const FEATURES: [&str; 6] =
    ["bulk-memory", "multivalue", "mutable-globals", "nontrapping-float-to-int", "reference-types", "sign-ext"];

/// Puts the runtime into the site.
pub fn add_to_site(project: &Project, site: &Path) -> Result<(), Failure> {
    let changed = |name: &str| project.root.join(name).metadata().and_then(|file| file.modified()).ok();
    let sources = folders::files(&project.root.join(SOURCES))?.into_iter().map(|name| format!("{SOURCES}/{name}"));
    // npm gives its files a date of their own, so the list of packages stands for them.
    let mut inputs = sources.chain([DRIVER, COMPILER, "node_modules/.package-lock.json"].map(str::to_owned));
    if inputs.any(|input| changed(BUILT) <= changed(&input)) {
        let folder = project.root.join(FOLDER);
        fs::create_dir_all(&folder).map_err(folders::failure(&folder))?;
        programs::run(&mut project.command("node", &[COMPILER, QUICKJS, SOURCES, BYTECODE, LICENCE]))?;
        // Each module is followed by the name under which the others import it.
        let mut merge = project
            .command("node", &[WASM_MERGE, DRIVER, "env", QUICKJS, "quickjs", BYTECODE, "bytecode", "--output", BUILT]);
        programs::run(merge.args(FEATURES.map(|name| format!("--enable-{name}"))))?;
    }
    let folder = site.join(programs::SITE_FOLDER);
    folders::copy_file(&project.root.join(LICENCE), &folder.join("javascript-licence.txt"))?;
    folders::copy_file(&project.root.join(BUILT), &folder.join("javascript.wasm"))
}
