//! `cargo xtask dist`: builds the site, and weighs the download of a first visit. The step `size` holds that to a budget.
//!
//! A first visit waits for the first of the program's parts (`parts.rs`). `www/boot.js` compiles that while it downloads. A lesson
//! or a protocol's page is loaded when somebody opens it.

use std::fs;
use std::path::Path;
use std::process::{Command, ExitCode};

use crate::compress::Effort;
use crate::project::Project;
use crate::setup::{self, Need};
use crate::{Failure, compress, folders, parts, plain_pages, process, report};

/// Bytes as gzip of all that a first visit waits for. One call from the first part into the tools can exceed it.
const BUDGET: usize = 2_150_000;

/// What building the page takes.
pub const NEEDS: &[Need] = &[Need::WasmTarget, Need::WasiTarget, Need::WasmBindgen, Need::Trunk, Need::NpmPackages];

/// The same for the released page.
pub const NEEDS_OF_RELEASE: &[Need] =
    &[Need::WasmTarget, Need::WasiTarget, Need::WasmBindgen, Need::WasmSplit, Need::Trunk, Need::NpmPackages];

struct Weighed {
    name: String,
    raw: usize,
    brotli: usize,
    gzip: usize,
}

pub fn dist(project: &Project) -> Result<ExitCode, Failure> {
    report::heading("set-up");
    setup::ensure_all(project, NEEDS_OF_RELEASE)?;
    report::heading("building the released page");
    build(project, &project.log("dist"))?;
    report::heading("the site is in dist/; a first visit waits for these bytes");
    print!("{}", table(&first_visit(&project.dist())?));
    Ok(ExitCode::SUCCESS)
}

/// The page without the feature `gallery`, so it loads the scenarios as a file.
fn trunk_release(project: &Project) -> Command {
    project.optimising_command("trunk", &["build", "--release", "--no-default-features"])
}

/// Builds the site in `dist`, once [`NEEDS_OF_RELEASE`] are met.
pub fn build(project: &Project, log: &Path) -> Result<(), Failure> {
    let mut build = trunk_release(project);
    build.arg("--features=split").env(parts::SPLIT, "1");
    process::succeed(build, log)?;
    finish(project, &project.dist(), Effort::Best, log)
}

/// Builds the site of `cargo xtask install` in `site`. It is read from the same machine, so a quick build matters more than a
/// small download, and the program stays in one part.
pub fn build_for_install(project: &Project, site: &Path, log: &Path) -> Result<(), Failure> {
    let mut build = trunk_release(project);
    build.arg("--dist").arg(site).env("CARGO_PROFILE_PAGE_LTO", "off");
    process::succeed(build, log)?;
    finish(project, site, Effort::Quick, log)
}

/// `cargo xtask finish-site`.
pub fn finish_folder(project: &Project, site: &Path) -> Result<(), Failure> {
    setup::ensure_all(project, &[Need::NpmPackages])?;
    folders::read(&site.join(PAGE))?;
    finish(project, &std::path::absolute(site).map_err(folders::failure(site))?, Effort::Best, &project.log("dist"))
}

/// Adds the plain pages and the compressed copies. They come after Trunk has listed the files for the service worker, so no
/// visitor's browser fetches them unasked.
fn finish(project: &Project, site: &Path, effort: Effort, log: &Path) -> Result<(), Failure> {
    plain_pages::add_to_site(project, site, log)?;
    compress::write_copies(site, effort)
}

/// A table of index.html and the files that it names. It is an error if they exceed the budget.
pub fn check(dist: &Path) -> Result<String, Failure> {
    within(dist, BUDGET)
}

fn within(dist: &Path, budget: usize) -> Result<String, Failure> {
    let files = first_visit(dist)?;
    let size: usize = files.iter().map(|file| file.gzip).sum();
    let table = table(&files);
    if !files.iter().any(|file| file.name.ends_with(".wasm")) {
        Err(format!("{table}    {PAGE} names no program"))
    } else if size > budget {
        Err(format!("{table}    this exceeds the budget of {budget} bytes"))
    } else {
        Ok(table)
    }
}

/// index.html and the files that it names.
fn first_visit(dist: &Path) -> Result<Vec<Weighed>, Failure> {
    let page = fs::read_to_string(dist.join(PAGE)).map_err(|error| format!("{}/{PAGE}: {error}", dist.display()))?;
    let awaited = |name: &String| name == PAGE || (page.contains(name) && !name.starts_with("read/"));
    folders::files(dist)?.into_iter().filter(awaited).map(|name| weigh(dist, name)).collect()
}

const PAGE: &str = "index.html";

fn weigh(dist: &Path, name: String) -> Result<Weighed, Failure> {
    let path = dist.join(&name);
    let raw = fs::read(&path).map_err(|error| format!("{}: {error}", path.display()))?.len();
    Ok(Weighed { name, raw, brotli: compress::brotli_size(&path)?, gzip: compress::gzip_size(&path)? })
}

fn table(files: &[Weighed]) -> String {
    let total = Weighed {
        name: "all".to_owned(),
        raw: files.iter().map(|file| file.raw).sum(),
        brotli: files.iter().map(|file| file.brotli).sum(),
        gzip: files.iter().map(|file| file.gzip).sum(),
    };
    let rows = files.iter().chain([&total]);
    let rows = rows.map(|Weighed { name, raw, brotli, gzip }| format!("    {raw:>9} {brotli:>9} {gzip:>9}  {name}\n"));
    std::iter::once(format!("    {:>9} {:>9} {:>9}\n", "raw", "brotli", "gzip")).chain(rows).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_the_page_names_counts_towards_the_budget() {
        let scratch = tempfile::tempdir().expect("a folder");
        let dist = scratch.path().to_owned();
        let picture = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/picture.png");
        fs::copy(picture, dist.join("large.wasm")).expect("a file");
        fs::write(dist.join("small.wasm"), "a".repeat(100_000)).expect("a file");
        let with = |page: &str| fs::write(dist.join(PAGE), page).map(|()| within(&dist, 1_000)).expect("a file");
        let (small, large, none) = (with("small.wasm"), with("large.wasm"), with("nothing"));
        assert!(small.expect("it compresses well").contains("small.wasm"));
        assert!(large.unwrap_err().contains("exceeds the budget"));
        assert!(none.unwrap_err().contains("names no program"));
    }
}
