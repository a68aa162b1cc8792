//! `cargo xtask release`: the steps of the workflows in .github/workflows. The releases on GitHub are the only store: each has
//! its site as a zip file, and Pages is put together from all of them.

use std::path::Path;
use std::process::Stdio;

use crate::args::ReleaseStep;
use crate::project::{Project, entries};
use crate::publish::{PAGES_LIMIT, publish, rank};
use crate::{Failure, folders, package, report};

const VERSION: &str = env!("CARGO_PKG_VERSION");
/// The system whose command every release has, and that command's file.
const LINUX: (&str, &str) = ("linux-x86_64", "netsplit");
/// A release has the commands of these systems if their jobs in release.yml have passed.
const OTHER_SYSTEMS: [(&str, &str); 2] = [("macos-arm64", "netsplit"), ("windows-x86_64", "netsplit.exe")];
/// `netsplit-site-NAME.zip` holds the folder `netsplit-site-NAME`.
const SITE: &str = "netsplit-site-";

/// The variable with the tags of the releases that the site shall lose, with spaces between them.
const DROPPED: &str = "NETSPLIT_DROPPED";
/// A release that is deleted leaves its deployment, even if its tag goes too.
const DEPLOYMENTS: &str = "repos/{owner}/{repo}/deployments?environment=github-pages";

/// Runs a program with its arguments in a folder, and returns what it prints. Tests have their own.
type Run<'a> = &'a mut dyn FnMut(&Path, &[&str]) -> Result<String, Failure>;

pub fn release(project: &Project, step: &ReleaseStep) -> Result<(), Failure> {
    let run = &mut |folder: &Path, words: &[&str]| {
        report::note(&words.join(" "));
        let ended = project.command(words[0], &words[1..]).current_dir(folder).stderr(Stdio::inherit()).output();
        let ended = ended.map_err(|error| format!("cannot run {}: {error}", words[0]))?;
        let printed = String::from_utf8_lossy(&ended.stdout).into_owned();
        if ended.status.success() { Ok(printed) } else { Err(format!("{printed}`{}` failed", words.join(" "))) }
    };
    let folder = tempfile::tempdir().map_err(|error| format!("cannot make a temporary folder: {error}"))?;
    let work = folder.path();
    match step {
        ReleaseStep::Check { tag } => check(tag),
        ReleaseStep::Attach { tag, built } => attach(&project.root, work, tag, built, run),
        ReleaseStep::Pages { site } => {
            pages(&project.root, work, site, &std::env::var(DROPPED).unwrap_or_default(), run)
        }
    }
}

fn check(tag: &str) -> Result<(), Failure> {
    if tag == format!("v{VERSION}") {
        return Ok(());
    }
    Err(format!("the tag is {tag}, but Cargo.toml says {VERSION}: change the version, or tag the commit v{VERSION}"))
}

/// Creates the release of `tag`, with the site and the commands. `built` has them in `site/` and `SYSTEM/`.
fn attach(root: &Path, work: &Path, tag: &str, built: &Path, run: Run<'_>) -> Result<(), Failure> {
    check(tag)?;
    let site = format!("{SITE}{VERSION}");
    folders::copy(&built.join("site"), &work.join(&site))?;
    let mut files = vec![zip(work, &site, run)?];
    let (others, missing): (Vec<_>, Vec<_>) =
        OTHER_SYSTEMS.into_iter().partition(|(system, command)| built.join(system).join(command).is_file());
    for (system, command) in [LINUX].into_iter().chain(others) {
        let name = format!("netsplit-{VERSION}-{system}");
        package::write(root, &built.join(system).join(command), &built.join("site"), &work.join(&name))?;
        files.push(zip(work, &name, run)?);
    }
    let title = format!("Netsplit {VERSION}");
    let mut notes = "Unpack the file for your system, and run `netsplit serve` or `netsplit help` there. \
                     The file of the site works on any web server."
        .to_owned();
    for (system, _) in missing {
        notes += &format!(" There is no file for {system}, because its tests or its build failed.");
    }
    let mut create = vec!["gh", "release", "create", tag, "--verify-tag", "--title", &title, "--notes", &notes];
    create.extend(files.iter().map(String::as_str));
    run(root, &create).map(drop)
}

/// Packs the folder `name` of `work`, and returns the path of the zip file.
fn zip(work: &Path, name: &str, run: Run<'_>) -> Result<String, Failure> {
    let file = format!("{name}.zip");
    run(work, &["zip", "-qr", &file, name])?;
    Ok(work.join(file).display().to_string())
}

/// Puts the sites of all releases together in `site`. It fails rather than leave out one that links may name.
fn pages(root: &Path, work: &Path, site: &Path, dropped: &str, run: Run<'_>) -> Result<(), Failure> {
    let list = ["--exclude-drafts", "--exclude-pre-releases", "--limit=1000", "--json=tagName", "--jq=.[].tagName"];
    let listed = run(root, &[&["gh", "release", "list"], &list[..]].concat())?;
    let is_kept =
        |tag: &&str| tag.strip_prefix('v').and_then(rank).is_some() && !dropped.split_whitespace().any(|it| it == *tag);
    let tags: Vec<&str> = listed.lines().filter(is_kept).collect();
    let deployed = run(root, &["gh", "api", DEPLOYMENTS, "--paginate", "--jq=.[].ref"])?;
    let published = deployed.lines().map(|name| name.trim_start_matches("refs/tags/"));
    if let Some(gone) = published.filter(is_kept).find(|tag| !tags.contains(tag)) {
        return Err(format!(
            "the site has published {gone}, but that is no release on GitHub any more, so its links would break. \
             Create the release again with its file {SITE}{}.zip. \
             To give its links up, add {gone} to the repository's variable {DROPPED}",
            &gone[1..]
        ));
    }
    if tags.is_empty() {
        return Err("there is no release yet: push a tag such as v0.2.0".to_owned());
    }
    for tag in &tags {
        let (pattern, folder) = (format!("--pattern={SITE}*.zip"), format!("--dir={}", work.display()));
        run(root, &["gh", "release", "download", tag, &pattern, &folder, "--skip-existing"])?;
    }
    for file in entries(work)? {
        run(work, &["unzip", "-q", &file])?;
    }
    let folder = |name: &str| work.join(format!("{SITE}{name}"));
    for tag in &tags {
        let published = publish(root, site, &tag[1..], &folder(&tag[1..]), PAGES_LIMIT);
        report::note(&published.map_err(|failure| format!("release {tag}: {failure}"))?);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::publish::tests::{build, root};
    use std::path::PathBuf;

    /// Stands in for GitHub and the other programs. A zip file is a folder here, and so is a release.
    struct Mock {
        scratch: tempfile::TempDir,
    }

    impl Mock {
        fn new() -> Mock {
            Mock { scratch: tempfile::tempdir().expect("a folder") }
        }

        fn path(&self, name: &str) -> PathBuf {
            self.scratch.path().join(name)
        }

        fn attach(&self, tag: &str, file: &str) -> Result<(), Failure> {
            folders::copy(Path::new(file), &self.path("github").join(tag).join(Path::new(file).file_name().unwrap()))
        }

        fn run(&self, folder: &Path, words: &[&str]) -> Result<String, Failure> {
            match words {
                ["gh", "release", "list", ..] => return Ok(entries(&self.path("github"))?.join("\n")),
                ["gh", "api", DEPLOYMENTS, ..] => return Ok(folders::read(&self.path("deployed")).unwrap_or_default()),
                ["gh", "release", "create", tag, _, _, _, _, notes, files @ ..] => {
                    folders::write(&self.path("notes"), notes)?;
                    files.iter().try_for_each(|file| self.attach(tag, file))?;
                }
                ["gh", "release", "download", tag, _, to, _] => {
                    let release = self.path("github").join(tag);
                    for file in entries(&release)?.iter().filter(|file| file.starts_with(SITE)) {
                        folders::copy(&release.join(file), &Path::new(&to["--dir=".len()..]).join(file))?;
                    }
                }
                ["zip", _, file, name] => folders::copy(&folder.join(name), &folder.join(file).join(name))?,
                ["unzip", _, file] => folders::copy(&folder.join(file), folder)?,
                _ => panic!("{words:?}"),
            }
            Ok(String::new())
        }

        /// Runs the steps of a release of this version, with the command for these systems.
        fn release(&self, systems: &[(&str, &str)]) -> Result<(), Failure> {
            let (built, work) = (self.path("built"), self.path("work"));
            folders::empty(&work)?;
            build(&built.join("site"), "today");
            systems
                .iter()
                .try_for_each(|(system, command)| folders::write(&built.join(system).join(command), system))?;
            attach(&root(), &work, &format!("v{VERSION}"), &built, &mut |folder, words| self.run(folder, words))
        }

        /// The releases that Pages gets.
        fn pages(&self, dropped: &str) -> Result<Vec<String>, Failure> {
            let (site, work) = (self.path("site"), self.path("work"));
            folders::empty(&site).and(folders::empty(&work))?;
            pages(&root(), &work, &site, dropped, &mut |folder, words| self.run(folder, words))?;
            Ok(entries(&site.join("v"))?.into_iter().filter(|name| rank(name).is_some()).collect())
        }
    }

    #[test]
    fn a_release_has_the_site_and_each_command_with_the_site_beside_it() {
        let mock = Mock::new();
        mock.release(&[LINUX, OTHER_SYSTEMS[0], OTHER_SYSTEMS[1]]).unwrap();
        let release = mock.path("github").join(format!("v{VERSION}"));
        assert_eq!(entries(&release).unwrap().len(), 4);
        assert!(!folders::read(&mock.path("notes")).unwrap().contains("no file"));
        let name = format!("netsplit-{VERSION}-windows-x86_64");
        let unpacked = release.join(format!("{name}.zip/{name}"));
        assert_eq!(entries(&unpacked).unwrap(), ["LICENSE-APACHE", "LICENSE-MIT", "netsplit.exe", "site"]);
        assert!(check("v0.0.0").unwrap_err().contains(VERSION));
    }

    #[test]
    fn a_release_needs_only_the_command_for_linux_and_names_those_that_it_lacks() {
        let mock = Mock::new();
        assert!(mock.release(&OTHER_SYSTEMS).unwrap_err().contains("linux-x86_64"));
        assert!(!mock.path("github").exists());

        let mock = Mock::new();
        mock.release(&[LINUX]).unwrap();
        let files = entries(&mock.path("github").join(format!("v{VERSION}"))).unwrap();
        assert_eq!(files, [format!("netsplit-{VERSION}-linux-x86_64.zip"), format!("{SITE}{VERSION}.zip")]);
        let notes = folders::read(&mock.path("notes")).unwrap();
        assert!(notes.contains("no file for macos-arm64") && notes.contains("no file for windows-x86_64"));
    }

    #[test]
    fn pages_gets_every_release() {
        let mock = Mock::new();
        build(&mock.path(&format!("github/v0.0.9/{SITE}0.0.9.zip/{SITE}0.0.9")), "earlier");
        folders::empty(&mock.path("github/nightly")).unwrap();
        mock.release(&[LINUX]).unwrap();
        assert_eq!(mock.pages("").unwrap(), ["0.0.9", VERSION]);
        assert!(mock.path("site/today.wasm").exists());
        folders::empty(&mock.path("github/v0.0.9")).unwrap();
        assert!(mock.pages("").unwrap_err().contains("release v0.0.9"), "links name it, so it must not vanish");

        folders::write(&mock.path("deployed"), "v0.0.9\nmain\n").unwrap();
        std::fs::remove_dir(mock.path("github/v0.0.9")).unwrap();
        assert!(mock.pages("").unwrap_err().contains("has published v0.0.9"), "nor when it is deleted");
        assert_eq!(mock.pages("v0.0.8 v0.0.9").unwrap(), [VERSION]);
    }

    #[test]
    fn the_workflow_builds_the_command_for_each_system() {
        let workflow = folders::read(&root().join(".github/workflows/release.yml")).unwrap();
        assert!(workflow.contains(&format!("name: {}, path: target/release/{},", LINUX.0, LINUX.1)));
        for (system, command) in OTHER_SYSTEMS {
            assert!(workflow.contains(&format!("system: {system}, command: {command},")), "{system}");
        }
    }
}
