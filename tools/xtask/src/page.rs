//! Trunk's hooks (Trunk.toml), which add what the page that Trunk stages lacks.

use std::path::{Path, PathBuf};
use std::{env, fs};

use crate::project::Project;
use crate::setup::{self, Need};
use crate::{
    Failure, background, editor, folders, interpreter, javascript, lock, offline, parts, plain_pages, policy, programs,
    release_folder, scenarios, styles, typeface, wasm_opt,
};

/// `cargo xtask serve` sets this variable, because with `--release` its page has no reload script to tell that it is served.
pub const SERVED: &str = "NETSPLIT_SERVED";

/// The folders that the page reads from, each with its name in the site. Trunk's `copy-dir` would copy them with `fs::copy`,
/// which [`folders::copy_file`] avoids.
const FOLDERS: [(&str, &str); 4] = [
    ("www/labs", "labs"),
    ("docs/figures", "figures"),
    ("docs/protocols", "protocols"),
    ("crates/script/src/script/solutions", "solutions"),
];

fn staging() -> Result<PathBuf, Failure> {
    let staging =
        env::var("TRUNK_STAGING_DIR").map_err(|_| "this command is for Trunk to call, see Trunk.toml".to_owned())?;
    // On Windows, Trunk gives a verbatim path, which esbuild cannot read.
    let is_on_drive = |path: &&str| !path.starts_with("UNC");
    Ok(staging.strip_prefix(r"\\?\").filter(is_on_drive).unwrap_or(&staging).into())
}

/// Anything but a debug build counts as a release: an unknown profile must not loosen the policy.
fn is_release() -> bool {
    env::var("TRUNK_PROFILE").as_deref() != Ok("debug")
}

/// Runs while Cargo compiles the page: installs the npm packages, and adds the files that are made from them.
pub fn prepare(project: &Project) -> Result<(), Failure> {
    let staging = &staging()?;
    // If Cargo fails, Trunk does not wait for this hook, and the next build starts it again.
    let _lock = lock::acquire(&project.root.join("target/xtask/prepare-page.lock"))?;
    // Rust and Trunk alone must be able to build the page, so missing packages are no error.
    if let Err(failure) = setup::ensure(project, Need::NpmPackages) {
        println!("This site has no labs, no manual and only a plain editor: {failure}");
        return Ok(());
    }
    javascript::add_to_site(project, staging)?;
    editor::add_to_site(project, staging)
}

/// Runs when Trunk has staged the page.
pub fn finish(project: &Project) -> Result<(), Failure> {
    let staging = &staging()?;
    let page = staging.join("index.html");
    let mut html = folders::read(&page)?;
    let is_release = is_release();
    let has_packages = editor::is_in(staging);
    // The page that the tests open is a debug build without that script.
    let reloads = policy::has_reload_script(&html);
    let is_served = reloads || env::var_os(SERVED).is_some();

    for (folder, name) in FOLDERS.into_iter().chain(scenarios::TEACHING) {
        folders::copy(&project.root.join(folder), &staging.join(name))?;
    }
    if is_served {
        html = background::add_script(project, staging, &html)?;
    } else {
        let folder = staging.join(programs::SITE_FOLDER);
        programs::copy_example(project, &folder)?;
        interpreter::build(project, &folder, is_release, None)?;
    }
    if has_packages {
        html = typeface::add_to_site(&project.root, staging, &html)?;
    }
    let html = styles::joined(staging, &html)?;
    let is_split = env::var_os(parts::SPLIT).is_some();
    let mut html = scenarios::write(&project.root, staging, &html, is_split)?;
    let address = styles::attribute(&html, "data-wasm").ok_or("the page does not name its program")?;
    let program = staging.join(address.rsplit('/').next().unwrap_or(address));
    if is_split {
        html = parts::split(project, &program, &html)?;
    }
    if is_release && has_packages {
        wasm_opt::optimise(project, &program)?;
    }
    let mut html = release_folder::gather(staging, &with_program_size(&program, &html)?)?;
    if reloads && !is_release {
        html = policy::relaxed(&html)?;
    }
    if is_served && has_packages {
        html = plain_pages::with_links(&html);
    }
    folders::write(&page, html)?;
    if is_release {
        offline::list_files(staging)?;
    }
    if is_served {
        // After that list, so that no browser fetches the manual unasked, or keeps a part that is still to be replaced.
        background::start(project, staging, is_release, has_packages)?;
    }
    Ok(())
}

/// The process that [`finish`] starts for a served site. It has inherited Trunk's variables.
pub fn build_background(project: &Project) -> Result<(), Failure> {
    background::build_parts(project, &staging()?, is_release())
}

/// Tells the loader how many bytes the program has. A host that compresses it announces another length, or none.
fn with_program_size(program: &Path, html: &str) -> Result<String, Failure> {
    let bytes = fs::metadata(program).map_err(|error| format!("{}: {error}", program.display()))?.len();
    Ok(html.replacen(" data-wasm=", &format!(" data-wasm-bytes=\"{bytes}\" data-wasm="), 1))
}
