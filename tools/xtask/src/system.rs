//! Programs that come from the system's package manager: apt-get on Debian and its kin, Homebrew on a Mac. Elsewhere
//! the person is told what to install. Nothing is installed with sudo or Homebrew unless the person agrees, except in CI.

use std::io::{self, IsTerminal};
use std::path::{Path, PathBuf};

use crate::installer::{first_line_of, install_by};
use crate::project::{Project, in_ci};
use crate::{Failure, report};

pub struct Program {
    what: &'static str,
    /// Any of these on PATH will do.
    names: &'static [&'static str],
    /// Or any of these files. One that is not absolute is below a folder of [`WINDOWS_PROGRAMS`].
    places: &'static [&'static str],
    apt: &'static [&'static str],
    brew: &'static [&'static str],
}

/// The variables that name the folders in which Windows keeps programs.
const WINDOWS_PROGRAMS: [&str; 3] = ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"];

/// tests/e2e/browser.mjs looks in the same places.
const CHROMIUM: Program = Program {
    what: "Chromium, Chrome or Edge",
    names: &["chromium", "chromium-browser", "google-chrome-stable", "google-chrome", "chrome"],
    places: &[
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        "/Applications/Chromium.app/Contents/MacOS/Chromium",
        "/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge",
        "Google/Chrome/Application/chrome.exe",
        "Microsoft/Edge/Application/msedge.exe",
    ],
    // A font as well: a bare machine has none, and text without glyphs has no size.
    apt: &["chromium", "fonts-liberation"],
    brew: &["google-chrome"],
};
/// Chromium without its window and toolbars. Page tests take a third less time in it.
const HEADLESS_SHELL: Program = Program {
    what: "Chromium's headless shell",
    names: &["chromium-headless-shell", "chrome-headless-shell"],
    places: &[],
    apt: &["chromium-headless-shell", "fonts-liberation"],
    brew: &[],
};
pub const CHROMEDRIVER: Program = Program {
    what: "ChromeDriver",
    names: &["chromedriver"],
    places: &[],
    apt: &["chromium-driver"],
    brew: &["chromedriver"],
};
pub const NODE: Program = Program { what: "Node.js", names: &["node"], places: &[], apt: &["nodejs"], brew: &["node"] };
pub const NPM: Program = Program { what: "npm", names: &["npm"], places: &[], apt: &["npm"], brew: &["node"] };
pub const PYTHON: Program =
    Program { what: "Python", names: &["python3"], places: &[], apt: &["python3-dev"], brew: &["python"] };
pub const FIREFOX: Program = Program {
    what: "Firefox",
    names: &["firefox", "firefox-esr"],
    places: &["/Applications/Firefox.app/Contents/MacOS/firefox", "Mozilla Firefox/firefox.exe"],
    apt: &["firefox-esr"],
    brew: &["firefox"],
};
pub const WEBKIT: Program = Program {
    what: "WebKitGTK's WebDriver",
    names: &["WebKitWebDriver"],
    places: &[],
    apt: &["webkit2gtk-driver"],
    brew: &[],
};
pub const XVFB: Program =
    Program { what: "Xvfb, a display for it", names: &["Xvfb"], places: &[], apt: &["xvfb"], brew: &[] };

/// Playwright runs on nothing older.
pub const OLDEST_NODE: u32 = 20;

/// Installs a browser and Node.js, as far as they are wanted and missing. An error names what is missing, and the command.
pub fn install(project: &Project, browser: bool, node: bool) -> Result<(), Failure> {
    let lacks_browser =
        browser && named_browser().is_none() && !is_there(project, &HEADLESS_SHELL) && !is_there(project, &CHROMIUM);
    let mut missing: Vec<&Program> = [&NODE, &NPM].into_iter().filter(|it| node && !is_there(project, it)).collect();
    missing.extend(lacks_browser.then_some(&CHROMIUM));
    if missing.is_empty() {
        return Ok(());
    }
    if project.which("apt-get").is_some() {
        with_apt(project, missing)
    } else if project.which("brew").is_some() {
        let packages = packages(&missing, |program| program.brew);
        allow(&missing, &format!("brew install {}", packages.join(" ")))?;
        install_by(project, &listed(&missing), project.command("brew", &[&["install"], &packages[..]].concat()))
    } else {
        Err(format!("missing: {}. Install that, and then try again", listed(&missing)))
    }
}

fn with_apt(project: &Project, mut missing: Vec<&'static Program>) -> Result<(), Failure> {
    without_old_node(project, &mut missing);
    if missing.is_empty() {
        return Ok(());
    }
    let mut prefix = vec!["env", "DEBIAN_FRONTEND=noninteractive", "apt-get"];
    if first_line_of(project, "id", &["-u"]).as_deref() != Some("0") {
        let by_hand = format!("sudo apt-get install {}", packages(&missing, |program| program.apt).join(" "));
        allow(&missing, &by_hand)?;
        // sudo asks for the password here, where the question is not lost among the output.
        let check: &[&str] = if is_interactive() { &["true"] } else { &["-n", "true"] };
        if !project.command("sudo", check).status().is_ok_and(|status| status.success()) {
            return Err(instructions(&missing, &by_hand));
        }
        prefix.splice(..0, ["sudo", "-n"]);
    }
    let apt_get = |args: &[&str]| project.command(prefix[0], &[&prefix[1..], args].concat());
    install_by(project, "the package lists", apt_get(&["update", "-q"]))?;
    // The tests of the engines need the whole browser (tests/e2e/engines.mjs).
    if missing.iter().any(|it| it.what == CHROMIUM.what) && offered(project, HEADLESS_SHELL.apt[0]).is_some() {
        missing.push(&HEADLESS_SHELL);
    }
    without_old_node(project, &mut missing); // the lists may have been empty before
    if missing.is_empty() {
        return Ok(());
    }
    let install = [&["install", "-y", "-q", "--no-install-recommends"], &packages(&missing, |it| it.apt)[..]].concat();
    install_by(project, &listed(&missing), apt_get(&install))
}

/// Leaves out Node.js and npm if Node.js is missing and apt-get offers one that is too old.
fn without_old_node(project: &Project, missing: &mut Vec<&Program>) {
    if !is_there(project, &NODE) && offered(project, NODE.apt[0]).is_some_and(|version| version < OLDEST_NODE) {
        missing.retain(|it| it.what != NODE.what && it.what != NPM.what);
    }
}

/// Whether somebody is there to answer a question.
fn is_interactive() -> bool {
    io::stdin().is_terminal() && !in_ci()
}

/// Asks the person at the terminal whether `command` may run. CI agrees; anything else without a terminal does not.
fn allow(missing: &[&Program], command: &str) -> Result<(), Failure> {
    let agreed = if is_interactive() {
        report::note(&format!("missing: {}. Run `{command}`? [y/N]", listed(missing)));
        let answer = io::stdin().lines().next().and_then(Result::ok).unwrap_or_default();
        ["y", "yes"].contains(&answer.trim().to_lowercase().as_str())
    } else {
        in_ci()
    };
    if agreed { Ok(()) } else { Err(instructions(missing, command)) }
}

fn instructions(missing: &[&Program], command: &str) -> Failure {
    format!("missing: {}. Run this, and then try again: {command}", listed(missing))
}

fn listed(programs: &[&Program]) -> String {
    programs.iter().map(|program| program.what).collect::<Vec<_>>().join(", ")
}

fn packages(programs: &[&Program], of: fn(&Program) -> &'static [&'static str]) -> Vec<&'static str> {
    let mut packages: Vec<_> = programs.iter().flat_map(|program| of(program)).copied().collect();
    packages.dedup();
    packages
}

/// The browser that the variable `CHROME` names.
fn named_browser() -> Option<PathBuf> {
    std::env::var_os("CHROME").filter(|path| !path.is_empty()).map(PathBuf::from)
}

/// Looks for a browser for the tests.
pub fn find_browser(project: &Project) -> Result<(), Failure> {
    if let Some(path) = named_browser() {
        if !path.is_file() {
            return Err(format!("CHROME is {}, which is no file: set it to the browser's program", path.display()));
        }
        report::note(&format!("have {}", path.display()));
        return Ok(());
    }
    find(project, if is_there(project, &HEADLESS_SHELL) { &HEADLESS_SHELL } else { &CHROMIUM })
        .map_err(|failure| format!("{failure}; if it is somewhere else, set CHROME to its path"))
}

/// Looks for a program. If it is not there, the error says which packages have it.
pub fn find(project: &Project, program: &Program) -> Result<(), Failure> {
    if is_there(project, program) {
        report::note(&format!("have {}", program.what));
        return Ok(());
    }
    let advice = if project.which("apt-get").is_some() {
        format!(" (apt-get install {})", program.apt.join(" "))
    } else if project.which("brew").is_some() && !program.brew.is_empty() {
        format!(" (brew install {})", program.brew.join(" "))
    } else {
        String::new()
    };
    Err(format!("{} is not here{advice}", program.what))
}

/// The major version of a package that apt-get would install, if there is such a package.
fn offered(project: &Project, package: &str) -> Option<u32> {
    let output = project.command("apt-cache", &["policy", package]).output().ok()?;
    candidate(&String::from_utf8_lossy(&output.stdout))
}

/// `  Candidate: 18.20.4+dfsg-1~deb12u1`.
fn candidate(policy: &str) -> Option<u32> {
    let version = policy.lines().find_map(|line| line.trim().strip_prefix("Candidate: "))?;
    let version = version.split_once(':').map_or(version, |(_epoch, version)| version);
    version.split('.').next()?.parse().ok()
}

fn is_there(project: &Project, program: &Program) -> bool {
    program.names.iter().any(|name| project.which(name).is_some())
        || program.places.iter().any(|place| is_file_at(Path::new(place)))
}

fn is_file_at(place: &Path) -> bool {
    if place.has_root() {
        return place.is_file();
    }
    WINDOWS_PROGRAMS.iter().filter_map(std::env::var_os).any(|folder| Path::new(&folder).join(place).is_file())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_version_on_offer_is_read_from_the_policy() {
        let policy = |version| format!("nodejs:\n  Installed: (none)\n  Candidate: {version}\n  Version table:\n");
        assert_eq!(candidate(&policy("18.20.4+dfsg-1~deb12u1")), Some(18));
        assert_eq!(candidate(&policy("1:22.1-2")), Some(22));
        assert_eq!(candidate(&policy("(none)")), None);
        assert_eq!(candidate(""), None);
    }
}
