//! What a command needs on this machine, and how it comes to be there.

use std::fs;
use std::path::Path;
use std::sync::Mutex;

use crate::installer::{first_line_of, install};
use crate::project::Project;
use crate::system::OLDEST_NODE;
use crate::{Failure, report, system, tools};

/// Something that is not in the checkout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    /// The standard library for wasm32-unknown-unknown.
    WasmTarget,
    /// The standard library for wasm32-wasip1, for the nodes among the examples and tests.
    WasiTarget,
    /// wasm-bindgen and its test runner, of the very version in Cargo.lock.
    WasmBindgen,
    /// Splits the released program into parts.
    WasmSplit,
    Trunk,
    /// Any version, with the `chromedriver` that its tests in a browser need.
    WasmPack,
    /// Chromium or Chrome.
    Browser,
    /// Node.js alone. Nothing installs it for this need, so nothing asks for `sudo`.
    Node,
    /// Node.js, npm, and what package-lock.json lists.
    NpmPackages,
    Firefox,
    /// WebKitGTK with its WebDriver, and a display that nobody sees.
    WebKit,
    /// Checks workflows for GitHub Actions.
    Actionlint,
    /// Go 1.21 or newer, which builds for WASI.
    Go,
    /// Formats and lints Python.
    Ruff,
    /// Runs an example node. A peer in the benchmarks links its interpreter.
    Python,
}

impl Need {
    /// Whether what needs it is left out where it is missing. CI must have every linter, or it would pass without looking.
    pub fn is_optional(self, in_ci: bool) -> bool {
        match self {
            Need::Firefox | Need::WebKit | Need::Python | Need::WasmPack => true,
            Need::Actionlint | Need::Go | Need::Ruff => !in_ci,
            Need::WasmTarget
            | Need::WasiTarget
            | Need::WasmBindgen
            | Need::WasmSplit
            | Need::Trunk
            | Need::Browser
            | Need::Node
            | Need::NpmPackages => false,
        }
    }
}

pub const WASM_TARGET: &str = "wasm32-unknown-unknown";
pub const WASI_TARGET: &str = "wasm32-wasip1";

/// Makes sure of all of `needs`, or says which one cannot be met.
pub fn ensure_all(project: &Project, needs: &[Need]) -> Result<(), Failure> {
    install_packages(project, needs);
    needs.iter().try_for_each(|need| ensure(project, *need))
}

/// Installs the system packages that `needs` lack, all with one command. If it cannot, it says how; [`ensure`] then fails.
pub fn install_packages(project: &Project, needs: &[Need]) {
    if let Err(failure) = system::install(project, needs.contains(&Need::Browser), needs.contains(&Need::NpmPackages)) {
        report::note(&failure);
    }
}

/// Makes sure of one need. It installs what is missing, except system packages ([`install_packages`]).
pub fn ensure(project: &Project, need: Need) -> Result<(), Failure> {
    match need {
        Need::WasmTarget => target(project, WASM_TARGET),
        Need::WasiTarget => target(project, WASI_TARGET),
        Need::Go => tools::ensure_extra(project, &tools::GO),
        Need::Ruff => tools::ensure_extra(project, &tools::RUFF),
        Need::WasmBindgen => {
            let version = project.locked_version("wasm-bindgen")?;
            tools::ensure(project, &tools::WASM_BINDGEN, &version)
        }
        Need::WasmSplit => tools::ensure_splitter(project),
        Need::Trunk => tools::ensure(project, &tools::TRUNK, tools::TRUNK_VERSION),
        Need::WasmPack => {
            tools::ensure_extra(project, &tools::WASM_PACK)?;
            system::find(project, &system::CHROMEDRIVER)
        }
        Need::Browser => system::find_browser(project),
        Need::Firefox => system::find(project, &system::FIREFOX),
        Need::Actionlint => tools::ensure_extra(project, &tools::ACTIONLINT),
        Need::Python => system::find(project, &system::PYTHON),
        Need::WebKit => {
            system::find(project, &system::WEBKIT)?;
            system::find(project, &system::XVFB)
        }
        Need::Node => {
            system::find(project, &system::NODE).map_err(|_| too_old("it is not installed"))?;
            node_version(project)
        }
        Need::NpmPackages => {
            ensure(project, Need::Node)?;
            node_modules(project)
        }
    }
}

fn target(project: &Project, name: &str) -> Result<(), Failure> {
    // Steps run beside each other, and two runs of rustup at once can damage a toolchain.
    static RUSTUP: Mutex<()> = Mutex::new(());
    let _alone = RUSTUP.lock();
    let sysroot = first_line_of(project, "rustc", &["--print", "sysroot"]).unwrap_or_default();
    if Path::new(&sysroot).join("lib/rustlib").join(name).is_dir() {
        report::note(&format!("have {name}"));
        return Ok(());
    }
    if project.which("rustup").is_none() {
        return Err(format!("this Rust has no {name} and there is no rustup to add it with"));
    }
    install(project, &format!("{name}, by rustup"), "rustup", &["target", "add", name])
}

fn node_version(project: &Project) -> Result<(), Failure> {
    let version = first_line_of(project, "node", &["--version"]).unwrap_or_default();
    let major = version.trim_start_matches('v').split('.').next();
    let major: Option<u32> = major.and_then(|major| major.parse().ok());
    if major.is_some_and(|major| major >= OLDEST_NODE) {
        return Ok(());
    }
    Err(too_old(&format!("`node --version` says `{version}`")))
}

fn too_old(found: &str) -> Failure {
    format!(
        "Node.js {OLDEST_NODE} or newer is needed, and {found}. Install it from nodejs.org, or with a version manager \
         such as fnm or nvm. Then run this command again"
    )
}

fn node_modules(project: &Project) -> Result<(), Failure> {
    // npm writes this file last, so its age is the age of a complete installation.
    let installed = modified(&project.root.join("node_modules/.package-lock.json"));
    if installed.is_some() && installed >= modified(&project.root.join("package-lock.json")) {
        report::note("have the npm packages of package-lock.json");
        return Ok(());
    }
    system::find(project, &system::NPM)?;
    install(project, "the npm packages of package-lock.json", "npm", &["ci", "--ignore-scripts"])
}

fn modified(path: &Path) -> Option<std::time::SystemTime> {
    fs::metadata(path).and_then(|file| file.modified()).ok()
}
