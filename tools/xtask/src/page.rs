//! Trunk's post-build hook (Trunk.toml): what the page that Trunk has staged still lacks.

use std::path::Path;
use std::{env, fs};

use crate::project::Project;
use crate::setup::{self, Need};
use crate::{
    Failure, editor, folders, interpreter, javascript, offline, parts, plain_pages, policy, programs, release_folder,
    scenarios, styles, typeface, wasm_opt,
};

/// The folders that the page reads from, each with its name in the site. Trunk's `copy-dir` would copy them with `fs::copy`,
/// which [`folders::copy_file`] avoids.
const FOLDERS: [(&str, &str); 4] = [
    ("www/labs", "labs"),
    ("docs/figures", "figures"),
    ("docs/protocols", "protocols"),
    ("crates/script/src/script/solutions", "solutions"),
];

pub fn finish(project: &Project) -> Result<(), Failure> {
    let staging =
        env::var("TRUNK_STAGING_DIR").map_err(|_| "finish-page is for Trunk to call, see Trunk.toml".to_owned())?;
    // On Windows, Trunk gives a verbatim path, which esbuild cannot read.
    let is_on_drive = |path: &&str| !path.starts_with("UNC");
    let staging = Path::new(staging.strip_prefix(r"\\?\").filter(is_on_drive).unwrap_or(&staging));
    let page = staging.join("index.html");
    let cannot = |error| format!("{}: {error}", page.display());
    for (folder, name) in FOLDERS.into_iter().chain(scenarios::TEACHING) {
        folders::copy(&project.root.join(folder), &staging.join(name))?;
    }
    programs::add_to_site(project, staging)?;
    let mut html = fs::read_to_string(&page).map_err(cannot)?;
    // Rust and Trunk alone must be able to build the page, so missing packages are no error.
    let packages = setup::ensure(project, Need::NpmPackages);
    if packages.is_ok() {
        html = typeface::add_to_site(&project.root, staging, &html)?;
        javascript::add_to_site(project, staging)?;
        editor::add_to_site(project, staging)?;
    }
    let html = styles::joined(staging, &html)?;
    let is_split = env::var_os(parts::SPLIT).is_some();
    let mut html = scenarios::write(&project.root, staging, &html, is_split)?;
    // Anything but a debug build keeps the policy: an unknown profile must not loosen it.
    let debug = env::var("TRUNK_PROFILE").as_deref() == Ok("debug");
    if env::var_os(interpreter::DEFERRED).is_none() || interpreter::was_built(project) {
        interpreter::add_to_site(project, staging, !debug)?;
    }
    let address = styles::attribute(&html, "data-wasm").ok_or("the page does not name its program")?;
    let program = staging.join(address.rsplit('/').next().unwrap_or(address));
    if is_split {
        html = parts::split(project, &program, &html)?;
    }
    if !debug && packages.is_ok() {
        wasm_opt::optimise(project, &program)?;
    }
    let mut html = release_folder::gather(staging, &with_program_size(&program, &html)?)?;
    // The page that the tests open is a debug build without that script.
    let reloads = policy::has_reload_script(&html);
    if debug && reloads {
        html = policy::relaxed(&html)?;
    }
    fs::write(&page, html).map_err(cannot)?;
    if !debug {
        offline::list_files(staging)?;
    }
    if let Err(failure) = packages {
        println!("This site has no labs, no manual and only a plain editor: {failure}");
    } else if reloads || env::var_os(plain_pages::SERVED).is_some() {
        // After that list, so that no browser fetches the manual unasked.
        plain_pages::add_to_served_site(project, staging);
    }
    Ok(())
}

/// Tells the loader how many bytes the program has. A host that compresses it announces another length, or none.
fn with_program_size(program: &Path, html: &str) -> Result<String, Failure> {
    let bytes = fs::metadata(program).map_err(|error| format!("{}: {error}", program.display()))?.len();
    Ok(html.replacen(" data-wasm=", &format!(" data-wasm-bytes=\"{bytes}\" data-wasm="), 1))
}
