//! Programs that come from the system's package manager: apt-get on Debian and its kin, Homebrew on a Mac. Elsewhere
//! the person is told what to install.

use std::path::Path;
use std::process::Command;

use crate::install::{first_line_of, install_by};
use crate::project::Project;
use crate::{Failure, report};

pub struct Program {
    what: &'static str,
    /// Any of these on PATH will do.
    names: &'static [&'static str],
    /// Or any of these files.
    places: &'static [&'static str],
    apt: &'static [&'static str],
    brew: &'static [&'static str],
}

const CHROMIUM: Program = Program {
    what: "Chromium or Chrome",
    names: &["chromium", "chromium-browser", "google-chrome-stable", "google-chrome", "chrome"],
    places: &[
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        "/Applications/Chromium.app/Contents/MacOS/Chromium",
    ],
    // A font as well: a bare machine has none, and text without glyphs has no size.
    apt: &["chromium", "fonts-liberation"],
    brew: &["--cask", "google-chrome"],
};
/// Chromium without its window and toolbars. Page tests take a third less time in it.
const HEADLESS_SHELL: Program = Program {
    what: "Chromium's headless shell",
    names: &["chromium-headless-shell", "chrome-headless-shell"],
    places: &[],
    apt: &["chromium-headless-shell", "fonts-liberation"],
    brew: &[],
};
pub const NODE: Program = Program { what: "Node.js", names: &["node"], places: &[], apt: &["nodejs"], brew: &["node"] };
pub const NPM: Program = Program { what: "npm", names: &["npm"], places: &[], apt: &["npm"], brew: &["node"] };
pub const FIREFOX: Program = Program {
    what: "Firefox",
    names: &["firefox", "firefox-esr"],
    places: &["/Applications/Firefox.app/Contents/MacOS/firefox"],
    apt: &["firefox-esr"],
    brew: &["--cask", "firefox"],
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

pub fn ensure(project: &Project, program: &Program) -> Result<(), Failure> {
    if is_there(project, program) {
        report::note(&format!("have {}", program.what));
        return Ok(());
    }
    for (what, command) in installers(project, program)? {
        install_by(project, what, command)?;
    }
    if is_there(project, program) {
        Ok(())
    } else {
        Err(format!("{} was installed and is still not found", program.what))
    }
}

/// Makes sure of a browser for the tests. If there is none, it installs the headless shell where that is offered.
pub fn ensure_browser(project: &Project) -> Result<(), Failure> {
    let shell = is_there(project, &HEADLESS_SHELL)
        || (!is_there(project, &CHROMIUM) && offered(project, HEADLESS_SHELL.apt[0]).is_ok_and(|it| it.is_some()));
    ensure(project, if shell { &HEADLESS_SHELL } else { &CHROMIUM })
}

/// Looks for a program that nobody has to have; if it is not there, says what would bring it.
pub fn find(project: &Project, program: &Program) -> Result<(), Failure> {
    if is_there(project, program) {
        report::note(&format!("have {}", program.what));
        return Ok(());
    }
    Err(format!("{} is not here (Debian: apt-get install {})", program.what, program.apt.join(" ")))
}

/// The major version of a package that apt-get would install; nothing where there is no apt-get or no such package.
pub fn offered(project: &Project, package: &str) -> Result<Option<u32>, Failure> {
    if project.which("apt-get").is_none() {
        return Ok(None);
    }
    install_by(project, "the package lists", apt_get(project, &["update", "-q"])?)?;
    let output = project.command("apt-cache", &["policy", package]).output().map_err(|error| error.to_string())?;
    Ok(candidate(&String::from_utf8_lossy(&output.stdout)))
}

/// `  Candidate: 18.20.4+dfsg-1~deb12u1`.
fn candidate(policy: &str) -> Option<u32> {
    let version = policy.lines().find_map(|line| line.trim().strip_prefix("Candidate: "))?;
    let version = version.split_once(':').map_or(version, |(_epoch, version)| version);
    version.split('.').next()?.parse().ok()
}

fn is_there(project: &Project, program: &Program) -> bool {
    program.names.iter().any(|name| project.which(name).is_some())
        || program.places.iter().any(|place| Path::new(place).is_file())
}

/// The commands that install `program`, each with what it brings.
fn installers(project: &Project, program: &Program) -> Result<Vec<(&'static str, Command)>, Failure> {
    if project.which("apt-get").is_some() {
        let install = ["install", "-y", "-q", "--no-install-recommends"];
        let install = [&install[..], program.apt].concat();
        return Ok(vec![
            ("the package lists", apt_get(project, &["update", "-q"])?),
            (program.what, apt_get(project, &install)?),
        ]);
    }
    if project.which("brew").is_some() {
        let mut install = project.command("brew", &["install"]);
        install.args(program.brew);
        return Ok(vec![(program.what, install)]);
    }
    Err(format!(
        "{} is missing, and there is neither apt-get nor brew to install it with: please install it, so that one of {} is on PATH",
        program.what,
        program.names.join(", ")
    ))
}

fn apt_get(project: &Project, args: &[&str]) -> Result<Command, Failure> {
    const QUIET: &str = "DEBIAN_FRONTEND=noninteractive";
    let is_root = first_line_of(project, "id", &["-u"]).as_deref() == Some("0");
    let mut command = if is_root {
        project.command("env", &[QUIET, "apt-get"])
    } else if first_line_of(project, "sudo", &["-n", "true"]).is_some() {
        // Only where sudo asks for no password: a question would be lost among the output.
        project.command("sudo", &["-n", "env", QUIET, "apt-get"])
    } else {
        return Err(format!("please run this, and then this command again: sudo apt-get {}", args.join(" ")));
    };
    command.args(args);
    Ok(command)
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
