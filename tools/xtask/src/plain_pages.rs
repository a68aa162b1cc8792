//! Adds the plain pages to a site: the manual with its search, the lessons and the protocols, and their figures.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;
use std::process::Command;

use crate::project::Project;
use crate::{Failure, folders, process, programs, release_folder};

/// Writes the pages, with empty figures. It takes seconds.
const TEXTS: &str = "plain.mjs";
/// Draws the figures. It takes a minute or more.
const FIGURES: &str = "figures.mjs";

/// A served manual is written again when one of these changes. The protocols' code is not among them, so their texts, their
/// figures and the sources may be older than the page.
const SOURCES: [&str; 9] = [
    "README.md",
    "CONTRIBUTING.md",
    "crates/cli/reference.md",
    "crates/teaching/course",
    "crates/teaching/lessons",
    "docs",
    "tools/xtask/site",
    "www/read",
    "www/styles/tokens.css",
];

fn script(project: &Project, name: &str, site: &Path) -> Command {
    let mut node = project.command("node", &[&format!("tools/xtask/site/{name}")]);
    node.arg(site);
    node
}

pub fn add_to_site(project: &Project, site: &Path, log: &Path) -> Result<(), Failure> {
    [TEXTS, FIGURES].iter().try_for_each(|name| process::succeed(script(project, name, site), log))?;
    let page = site.join("index.html");
    folders::write(&page, with_links(&folders::read(&page)?))
}

/// Makes the page link to the plain pages: on its loading screen, and in its top bar and help (src/app/panels/shell).
pub fn with_links(html: &str) -> String {
    const HELP: &str = r#"<link rel="help" href="read/index.html">"#;
    // A site may be finished again.
    let html = html.replace(HELP, "").replacen("</head>", &format!("{HELP}</head>"), 1);
    html.replacen(r#"<p hidden><a id="boot-read""#, r#"<p><a id="boot-read""#, 1)
}

pub fn write_texts(project: &Project, site: &Path) -> Result<(), Failure> {
    programs::run(&mut script(project, TEXTS, site)).map(drop)
}

pub fn draw_figures(project: &Project, site: &Path) -> Result<(), Failure> {
    programs::run(&mut script(project, FIGURES, site)).map(drop)
}

/// Copies the plain pages of `site` to `folder`. The site has nothing else but its page.
pub fn copy(site: &Path, folder: &Path) -> Result<(), Failure> {
    let (page, release) = (site.join("index.html"), release_folder::of(site)?);
    for name in folders::files(site)? {
        let path = site.join(&name);
        if path != page && !path.starts_with(&release) {
            folders::copy_file(&path, &folder.join(name))?;
        }
    }
    Ok(())
}

/// Puts a page that says "The manual is being built" at the address of each plain page.
pub fn add_placeholders(project: &Project, site: &Path) -> Result<(), Failure> {
    programs::run(&mut script(project, "placeholders.mjs", site)).map(drop)
}

/// A text that changes with the [`SOURCES`].
pub fn stamp(project: &Project) -> Result<String, Failure> {
    let mut hasher = DefaultHasher::new();
    for source in SOURCES.map(|name| project.root.join(name)) {
        let mut paths = vec![source.clone()];
        if source.is_dir() {
            paths = folders::files(&source)?.iter().map(|name| source.join(name)).collect();
        }
        for path in paths {
            // An editor's temporary file may be gone already.
            let modified = path.metadata().and_then(|file| file.modified()).ok();
            (path, modified).hash(&mut hasher);
        }
    }
    Ok(format!("{:016x}", hasher.finish()))
}
