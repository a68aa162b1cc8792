//! Builds the slow parts of a served site while the page is already shown: the manual, the Rust example and the interpreter.
//!
//! At each build, Trunk's hook calls [`start`]. That copies the parts of an earlier build into the staged site, marks all of
//! them as being built, and starts `xtask build-background`. That process brings each part up to date, copies it into the
//! served site, and marks it as ready or failed. The page reads the marks (www/background.js).
//!
//! A part has a lock, so the process of a later build waits for running work, and then finds little to do. A process writes
//! marks only into the site of its own build. It stays in Trunk's process group, so Ctrl-C ends it.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant, SystemTime};
use std::{env, thread};

use crate::project::{Project, entries};
use crate::{Failure, folders, interpreter, lock, plain_pages, programs, release_folder, report};

/// The site's folder with a mark for each part.
const MARKS: &str = "background";
/// The file of a site that names its build.
const BUILD_FILE: &str = "background/build.txt";
/// The variable that gives this name to the process.
const BUILD_VARIABLE: &str = "NETSPLIT_BUILD";
/// Trunk replaces the served site right after its hook. If it has not done so by then, it has been stopped.
const LONGEST_SWAP: Duration = Duration::from_secs(60);
const POLL: Duration = Duration::from_millis(100);

#[derive(Clone, Copy, PartialEq)]
enum Part {
    Manual,
    Example,
    Interpreter,
}

const PARTS: [Part; 3] = [Part::Manual, Part::Example, Part::Interpreter];

impl Part {
    fn name(self) -> &'static str {
        match self {
            Part::Manual => "manual",
            Part::Example => "example",
            Part::Interpreter => "interpreter",
        }
    }

    fn title(self) -> &'static str {
        match self {
            Part::Manual => "the manual",
            Part::Example => "the Rust example",
            Part::Interpreter => "the interpreter for older browsers",
        }
    }

    fn mark(self, site: &Path) -> PathBuf {
        site.join(MARKS).join(format!("{}.txt", self.name()))
    }

    /// The folder of `site` that its files belong in.
    fn destination(self, site: &Path) -> Result<PathBuf, Failure> {
        match self {
            Part::Manual => Ok(site.to_owned()),
            Part::Example | Part::Interpreter => Ok(release_folder::of(site)?.join(programs::SITE_FOLDER)),
        }
    }
}

/// One of Trunk's builds.
struct Build<'a> {
    project: &'a Project,
    name: String,
    /// Trunk stages a site in a folder within the one that it serves.
    staging: &'a Path,
    is_release: bool,
}

/// Gives the page the script that waits for a part. It must be in the site before the release's folder is made.
pub fn add_script(project: &Project, staging: &Path, html: &str) -> Result<String, Failure> {
    folders::copy_file(&project.root.join("www/background.js"), &staging.join("background.js"))?;
    Ok(html.replacen(" data-wasm=", " data-background data-wasm=", 1))
}

/// Ends Trunk's hook for a site that is served. Without the npm packages, it has no manual.
pub fn start(project: &Project, staging: &Path, is_release: bool, has_manual: bool) -> Result<(), Failure> {
    let name = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_nanos().to_string();
    let build = Build { project, name, staging, is_release };
    let _site = build.lock("site")?;
    for part in PARTS {
        if part == Part::Manual && !has_manual {
            continue;
        }
        if build.kept(part).is_dir() {
            folders::copy(&build.kept(part), &part.destination(staging)?)?;
        } else {
            report::note(&format!("{} follows in the background", part.title()));
            if part == Part::Manual {
                plain_pages::add_placeholders(project, staging)?;
            }
        }
        folders::write(&part.mark(staging), "building")?;
    }
    folders::write(&staging.join(BUILD_FILE), &build.name)?;
    let started = low_priority(project).and_then(|mut xtask| {
        xtask.arg("build-background").env(BUILD_VARIABLE, &build.name).stdin(Stdio::null()).spawn()
    });
    started.map(drop).map_err(|error| format!("cannot start the build in the background: {error}"))
}

/// This program, with `nice` where the system has it: the page and the next build need the processor more.
fn low_priority(project: &Project) -> std::io::Result<Command> {
    let xtask = env::current_exe()?;
    if cfg!(windows) || project.which("nice").is_none() {
        return Ok(Command::new(xtask));
    }
    let mut nice = Command::new("nice");
    nice.arg(xtask);
    Ok(nice)
}

/// `xtask build-background`.
pub fn build_parts(project: &Project, staging: &Path, is_release: bool) -> Result<(), Failure> {
    let name = env::var(BUILD_VARIABLE).map_err(|_| "build-background is for Trunk's hook to call".to_owned())?;
    let build = &Build { project, name, staging, is_release };
    thread::scope(|scope| {
        for part in PARTS {
            scope.spawn(move || {
                if let Err(failure) = build.update(part) {
                    let _ = build.in_site(|site| folders::write(&part.mark(site), "failed"));
                    eprintln!("xtask: {} could not be built. The next edit tries again. {failure}", part.title());
                }
            });
        }
    });
    Ok(())
}

impl Build<'_> {
    /// Trunk does not watch it.
    fn folder(&self) -> PathBuf {
        self.project.root.join("target/xtask/background").join(if self.is_release { "release" } else { "debug" })
    }

    /// The files of a part's latest successful build.
    fn kept(&self, part: Part) -> PathBuf {
        self.folder().join(part.name())
    }

    fn lock(&self, name: &str) -> Result<File, Failure> {
        lock::acquire(&self.folder().join(format!("{name}.lock")))
    }

    /// Calls `act` with the site of this build. Returns nothing if another one is served by now.
    fn in_site<T>(&self, act: impl FnOnce(&Path) -> Result<T, Failure>) -> Result<Option<T>, Failure> {
        self.in_site_of(|build| build == self.name, act)
    }

    /// Calls `act` with the served site, while Trunk cannot replace it. Returns nothing unless its build's name `is_wanted`.
    fn in_site_of<T>(
        &self,
        is_wanted: impl FnOnce(&str) -> bool,
        act: impl FnOnce(&Path) -> Result<T, Failure>,
    ) -> Result<Option<T>, Failure> {
        // The hook needs this lock, and Trunk replaces the site only after the hook.
        let _site = self.lock("site")?;
        let start = Instant::now();
        while self.staging.join(BUILD_FILE).exists() && start.elapsed() < LONGEST_SWAP {
            thread::sleep(POLL);
        }
        // Trunk moves the few files and folders of the top level one by one.
        thread::sleep(POLL);
        let site = self.staging.parent().unwrap_or(self.staging);
        let build = fs::read_to_string(site.join(BUILD_FILE));
        if build.is_ok_and(|name| is_wanted(&name)) { act(site).map(Some) } else { Ok(None) }
    }

    fn update(&self, part: Part) -> Result<(), Failure> {
        let _part = self.lock(part.name())?;
        if self.in_site(|site| Ok(part.mark(site).exists()))? != Some(true) {
            return Ok(());
        }
        let start = Instant::now();
        let is_first = !self.kept(part).is_dir();
        let is_news = match part {
            Part::Manual => self.update_manual()?,
            Part::Example => {
                self.keep(part, |folder| programs::copy_example(self.project, folder))?;
                is_first
            }
            Part::Interpreter => {
                // In the page's folder, Cargo's lock would make the build after an edit wait for this one.
                let target = self.folder().join("cargo");
                self.keep(part, |folder| interpreter::build(self.project, folder, self.is_release, Some(&target)))?;
                is_first
            }
        };
        self.publish(part)?;
        if is_news {
            report::note(&format!("{} is ready after {}", part.title(), report::seconds(start.elapsed())));
        }
        Ok(())
    }

    /// Copies the kept files of a part into the served site, and marks it as ready. A later build's site gets the files too, as
    /// it would have from [`start`]: saving a file often starts two builds, and the second one's process waits for this one.
    fn publish(&self, part: Part) -> Result<(), Failure> {
        let copy =
            |site: &Path| install(&self.kept(part), &part.destination(site)?, &site.join(MARKS).join("incoming"));
        self.in_site_of(|_| true, copy)?;
        self.in_site(|site| folders::write(&part.mark(site), "ready"))?;
        Ok(())
    }

    /// Writes the manual again if its sources have changed. Returns whether it has.
    fn update_manual(&self) -> Result<bool, Failure> {
        let stamp_file = self.folder().join("manual.stamp");
        let stamp = plain_pages::stamp(self.project)?;
        if self.kept(Part::Manual).is_dir() && fs::read_to_string(&stamp_file).is_ok_and(|old| old == stamp) {
            return Ok(false);
        }
        // The manual is written with the page's program. It needs a copy, because Trunk may replace the site meanwhile.
        let copy = self.folder().join("page");
        folders::empty(&copy)?;
        if self.in_site(|site| release_folder::copy_page(site, &copy))?.is_none() {
            return Ok(false);
        }
        // Until the figures are there, the kept manual fits no stamp.
        folders::write(&stamp_file, "")?;
        plain_pages::write_texts(self.project, &copy)?;
        // After an edit, its author should not wait for the figures. The first manual has its placeholders until it is whole.
        if self.kept(Part::Manual).is_dir() {
            self.keep(Part::Manual, |folder| plain_pages::copy(&copy, folder))?;
            self.publish(Part::Manual)?;
            report::note("the manual has its new text; its figures follow");
        }
        plain_pages::draw_figures(self.project, &copy)?;
        self.keep(Part::Manual, |folder| plain_pages::copy(&copy, folder))?;
        folders::write(&stamp_file, stamp)?;
        remove(&copy)?;
        Ok(true)
    }

    /// Lets `write` fill an empty folder. If it succeeds, that becomes the kept one.
    fn keep(&self, part: Part, write: impl FnOnce(&Path) -> Result<(), Failure>) -> Result<(), Failure> {
        let new = self.kept(part).with_extension("new");
        folders::empty(&new)?;
        write(&new)?;
        let _site = self.lock("site")?;
        replace(&new, &self.kept(part))
    }
}

/// Copies each file and folder of `from` over its namesake in `to`. It goes by way of `incoming`, so a browser never gets
/// half a file.
fn install(from: &Path, to: &Path, incoming: &Path) -> Result<(), Failure> {
    folders::empty(incoming)?;
    folders::copy(from, incoming)?;
    entries(incoming)?.iter().try_for_each(|name| replace(&incoming.join(name), &to.join(name)))
}

/// Renames a file or a folder over another. An old folder is first moved aside, because deleting it takes a while.
fn replace(new: &Path, old: &Path) -> Result<(), Failure> {
    let aside = new.with_extension("old");
    remove(&aside)?;
    if old.is_dir() {
        fs::rename(old, &aside).map_err(folders::failure(old))?;
    }
    fs::rename(new, old).map_err(folders::failure(old))?;
    remove(&aside)
}

fn remove(folder: &Path) -> Result<(), Failure> {
    if folder.exists() { fs::remove_dir_all(folder).map_err(folders::failure(folder)) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_replaces_its_placeholders_and_nothing_else() {
        let scratch = tempfile::tempdir().expect("a folder");
        let [kept, site, incoming] = ["kept", "site", "incoming"].map(|name| scratch.path().join(name));
        for name in ["index.html", "read/index.html", "read/placeholder.js"] {
            folders::write(&site.join(name), "old").unwrap();
        }
        for name in ["llms.txt", "read/index.html"] {
            folders::write(&kept.join(name), "new").unwrap();
        }
        install(&kept, &site, &incoming).unwrap();
        assert_eq!(folders::files(&site).unwrap(), ["index.html", "llms.txt", "read/index.html"]);
        assert_eq!(folders::read(&site.join("read/index.html")).unwrap(), "new");
    }

    #[test]
    fn a_part_goes_into_any_served_site_but_is_marked_only_in_that_of_its_build() {
        let scratch = tempfile::tempdir().expect("a folder");
        let project = Project { root: scratch.path().to_owned(), tools: Vec::new() };
        let staging = project.dist().join(".stage");
        let build = Build { project: &project, name: "1".to_owned(), staging: &staging, is_release: false };
        let site = project.dist();
        folders::write(&build.kept(Part::Manual).join("llms.txt"), "new").unwrap();
        for (served, has_files, has_mark) in [(None, false, false), (Some("2"), true, false), (Some("1"), true, true)] {
            if let Some(name) = served {
                folders::write(&site.join(BUILD_FILE), name).unwrap();
            }
            build.publish(Part::Manual).unwrap();
            let found = (site.join("llms.txt").exists(), Part::Manual.mark(&site).exists());
            assert_eq!(found, (has_files, has_mark), "{served:?}");
        }
    }
}
