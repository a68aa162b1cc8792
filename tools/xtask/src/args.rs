//! The command line of `cargo xtask`.

use std::path::PathBuf;

use lexopt::prelude::{Long, Short, Value, ValueExt};

use crate::Failure;
use crate::publish::PAGES_LIMIT;
use crate::tier::Tier;

pub const HELP: &str = "\
Developer commands. Each installs what it needs and is missing, and says so.

cargo xtask install [--root FOLDER]
    Builds the command `netsplit` and the site, and installs them in FOLDER/bin and FOLDER/share/netsplit. They
    replace an earlier install, and do not need this checkout.
    --root FOLDER  where to install (CARGO_INSTALL_ROOT, or else CARGO_HOME, or else ~/.cargo)

cargo xtask serve [--port N] [--open] [--release]
    Builds the page, serves it on this machine and rebuilds it on every change.
    --port N     the port to serve on (8080)
    --open       open it in the default browser
    --release    build it as it is released: slower to build, much faster to run

cargo xtask test [WORD] [--quick | --all | --long] [--lint] [--only STEP]... [--skip STEP]... [--again]
    Runs the native tests, and ends with `N passed, N failed`. They need only Rust and Node.js. A step that has passed
    is not run again until one of its own inputs changes, unless you name it.
    WORD         run only native tests whose name contains it, and build only their crates. A protocol's name
                 runs the tests in its own folder. With --only, filter the tests of that step instead
    --quick      check the format, too, and run the native tests even if they have passed
    --all        with wasmtime; also the slow native tests, those in WebAssembly, and those of the page
    --long       also the steps from native-long on, and every case where the other steps take a
                 sample. To run it in parts, name steps with --only, or stop it and start it again
    --lint       also the steps of lint
    --only STEP  run this step, of any tier or of lint
    --again      run also what has passed on the same inputs
    Steps: native, slow, page-native, go-programs, python-programs, mermaid, wasm-node, wasm-browser, page,
    page-command, manual, page-engines, firefox, webkit, native-long, labs, lab-seeds, more-lab-seeds, twin,
    own-protocol, libraries, cargo-test, trunk-serve, wasm-pack, page-released, size, bench

cargo xtask lint [--only STEP]... [--skip STEP]... [--again]
    Runs the formatters and linters. The options are those of test.
    Steps: fmt, javascript, workflows, lock-files, clippy, rust-node, go-node, python-node, clippy-wasm

cargo xtask bless
    Writes the recorded results anew: transcripts, hashes, links, tables of rules, the command's reference, and the
    missing rows of crates/search/tests/bugs.md.

cargo xtask bench [NAME]
    Runs the benchmarks, or the one of that name.

cargo xtask dist
    Builds the site in dist/, and prints the size of the files that a first visit waits for.

cargo xtask finish-site FOLDER
    The last part of dist, for a page that Trunk has built: writes the plain pages and the compressed copies.

cargo xtask publish SITE NAME [FOLDER] [--limit MB]
    Adds dist/, or FOLDER, to the site in the folder SITE as a release with a name such as 0.2.0. Earlier releases stay.
    It stops if the site would exceed 1000 MB, the limit of GitHub Pages, or the one that --limit gives.

cargo xtask release check TAG | attach TAG FOLDER | pages SITE
    The steps of the workflows for GitHub Actions (docs/publishing.md).
";

/// What was asked for.
#[derive(Debug, PartialEq, Eq)]
pub enum Request {
    Help,
    Serve(ServeOptions),
    Test(TestOptions),
    Lint(TestOptions),
    Bench {
        only: Option<String>,
    },
    Bless,
    Dist,
    Install {
        root: Option<PathBuf>,
    },
    FinishSite {
        folder: PathBuf,
    },
    Publish {
        site: PathBuf,
        name: String,
        built: Option<PathBuf>,
        /// In megabytes.
        limit: u64,
    },
    Release(ReleaseStep),
    /// Called by Trunk, see the hooks in Trunk.toml.
    PreparePage,
    FinishPage,
    /// Started by the last of those hooks.
    BuildBackground,
}

#[derive(Debug, PartialEq, Eq)]
pub enum ReleaseStep {
    Check { tag: String },
    Attach { tag: String, built: PathBuf },
    Pages { site: PathBuf },
}

#[derive(Debug, Default, PartialEq, Eq)]
pub struct ServeOptions {
    pub port: Option<u16>,
    pub open: bool,
    pub release: bool,
}

#[derive(Debug, Default, PartialEq, Eq)]
pub struct TestOptions {
    pub filter: Option<String>,
    pub only: Vec<String>,
    pub skip: Vec<String>,
    pub again: bool,
    pub quick: bool,
    pub lint: bool,
    pub tier: Tier,
}

impl TestOptions {
    /// Whether all that was chosen runs, whatever has passed before.
    pub fn runs_all(&self) -> bool {
        self.again || self.quick || self.filter.is_some() || !self.only.is_empty()
    }

    /// Whether long tests run. Whoever names a test means it, however long it takes.
    pub fn has_long_tests(&self) -> bool {
        self.tier == Tier::Long || self.filter.is_some()
    }
}

pub fn parse() -> Result<Request, Failure> {
    parse_from(lexopt::Parser::from_env()).map_err(|error| format!("{error}; `cargo xtask help` shows what there is"))
}

fn parse_from(mut parser: lexopt::Parser) -> Result<Request, lexopt::Error> {
    let Some(first) = parser.next()? else {
        return Ok(Request::Help);
    };
    match first {
        Short('h') | Long("help") => Ok(Request::Help),
        Value(name) => match name.string()?.as_str() {
            "help" => Ok(Request::Help),
            "serve" => serve_options(&mut parser),
            "test" => test_options(&mut parser),
            "lint" => lint_options(&mut parser),
            "bench" => bench_options(&mut parser),
            "install" => install_options(&mut parser),
            "bless" => bare(&mut parser, Request::Bless),
            "dist" => bare(&mut parser, Request::Dist),
            command @ ("finish-site" | "publish" | "release") => with_values(&mut parser, command),
            "prepare-page" => bare(&mut parser, Request::PreparePage),
            "finish-page" => bare(&mut parser, Request::FinishPage),
            "build-background" => bare(&mut parser, Request::BuildBackground),
            unknown => Err(format!("no command is called `{unknown}`").into()),
        },
        other => Err(other.unexpected()),
    }
}

fn serve_options(parser: &mut lexopt::Parser) -> Result<Request, lexopt::Error> {
    let mut options = ServeOptions::default();
    while let Some(arg) = parser.next()? {
        match arg {
            Long("port") => options.port = Some(parser.value()?.parse()?),
            Long("open") => options.open = true,
            Long("release") => options.release = true,
            Short('h') | Long("help") => return Ok(Request::Help),
            other => return Err(other.unexpected()),
        }
    }
    Ok(Request::Serve(options))
}

fn test_options(parser: &mut lexopt::Parser) -> Result<Request, lexopt::Error> {
    let mut options = TestOptions::default();
    while let Some(arg) = parser.next()? {
        match arg {
            Long("only") => options.only.push(parser.value()?.string()?),
            Long("skip") => options.skip.push(parser.value()?.string()?),
            Long("again") => options.again = true,
            Long("lint") => options.lint = true,
            Long("quick") if options.tier == Tier::Native => options.quick = true,
            Long("all") if !options.quick => options.tier = options.tier.max(Tier::All),
            Long("long") if !options.quick => options.tier = Tier::Long,
            Short('h') | Long("help") => return Ok(Request::Help),
            Value(filter) if options.filter.is_none() => options.filter = Some(filter.string()?),
            other => return Err(other.unexpected()),
        }
    }
    Ok(Request::Test(options))
}

fn lint_options(parser: &mut lexopt::Parser) -> Result<Request, lexopt::Error> {
    match test_options(parser)? {
        Request::Test(options @ TestOptions { filter: None, quick: false, lint: false, tier: Tier::Native, .. }) => {
            Ok(Request::Lint(options))
        }
        Request::Test(_) => Err("lint takes only --only, --skip and --again".into()),
        help => Ok(help),
    }
}

fn bench_options(parser: &mut lexopt::Parser) -> Result<Request, lexopt::Error> {
    let mut only = None;
    while let Some(arg) = parser.next()? {
        match arg {
            Short('h') | Long("help") => return Ok(Request::Help),
            Value(name) if only.is_none() => only = Some(name.string()?),
            other => return Err(other.unexpected()),
        }
    }
    Ok(Request::Bench { only })
}

fn install_options(parser: &mut lexopt::Parser) -> Result<Request, lexopt::Error> {
    let mut root = None;
    while let Some(arg) = parser.next()? {
        match arg {
            Long("root") => root = Some(parser.value()?.into()),
            Short('h') | Long("help") => return Ok(Request::Help),
            other => return Err(other.unexpected()),
        }
    }
    Ok(Request::Install { root })
}

/// A command that takes values.
fn with_values(parser: &mut lexopt::Parser, command: &str) -> Result<Request, lexopt::Error> {
    let mut values = Vec::new();
    let mut limit = PAGES_LIMIT;
    while let Some(arg) = parser.next()? {
        match arg {
            Short('h') | Long("help") => return Ok(Request::Help),
            Long("limit") if command == "publish" => limit = parser.value()?.parse()?,
            Value(value) => values.push(value.string()?),
            other => return Err(other.unexpected()),
        }
    }
    Ok(match (command, &values.iter().map(String::as_str).collect::<Vec<_>>()[..]) {
        ("finish-site", &[folder]) => Request::FinishSite { folder: folder.into() },
        ("publish", &[site, name]) => Request::Publish { site: site.into(), name: name.into(), built: None, limit },
        ("publish", &[site, name, built]) => {
            Request::Publish { site: site.into(), name: name.into(), built: Some(built.into()), limit }
        }
        ("release", &["check", tag]) => Request::Release(ReleaseStep::Check { tag: tag.into() }),
        ("release", &["attach", tag, built]) => {
            Request::Release(ReleaseStep::Attach { tag: tag.into(), built: built.into() })
        }
        ("release", &["pages", site]) => Request::Release(ReleaseStep::Pages { site: site.into() }),
        _ => {
            let usage = HELP.lines().find(|line| line.starts_with(&format!("cargo xtask {command} ")));
            return Err(format!("write `{}`", usage.unwrap_or(command)).into());
        }
    })
}

fn bare(parser: &mut lexopt::Parser, request: Request) -> Result<Request, lexopt::Error> {
    match parser.next()? {
        None => Ok(request),
        Some(Short('h') | Long("help")) => Ok(Request::Help),
        Some(other) => Err(other.unexpected()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(line: &str) -> Result<Request, String> {
        parse_from(lexopt::Parser::from_args(line.split_whitespace())).map_err(|e| e.to_string())
    }

    #[test]
    fn serve_takes_a_port_and_two_switches() {
        let options = ServeOptions { port: Some(9000), open: true, release: false };
        assert_eq!(parsed("serve --port 9000 --open"), Ok(Request::Serve(options)));
    }

    #[test]
    fn test_takes_a_filter_and_several_steps() {
        let options = TestOptions {
            filter: Some("raft".to_owned()),
            only: vec!["native".to_owned(), "page".to_owned()],
            skip: Vec::new(),
            ..TestOptions::default()
        };
        assert_eq!(parsed("test raft --only native --only=page"), Ok(Request::Test(options)));
    }

    #[test]
    fn publish_has_the_limit_of_github_pages_unless_it_is_given_another() {
        assert!(matches!(parsed("publish site 1.0"), Ok(Request::Publish { limit: 1000, .. })));
        assert!(matches!(parsed("publish site 1.0 dist --limit 5000"), Ok(Request::Publish { limit: 5000, .. })));
    }

    #[test]
    fn the_workflows_call_commands_that_exist() {
        let workflows = [
            include_str!("../../../.github/workflows/release.yml"),
            include_str!("../../../.github/workflows/pages.yml"),
        ];
        let calls =
            workflows.iter().flat_map(|text| text.lines()).filter_map(|line| line.split_once("run: cargo xtask "));
        assert_eq!(calls.map(|(_, call)| parsed(call)).collect::<Result<Vec<_>, _>>().map(|all| all.len()), Ok(6));
        assert!(parsed("release attach v1").unwrap_err().contains("attach TAG FOLDER"));
    }

    #[test]
    fn what_is_not_understood_is_named() {
        assert!(parsed("fly").unwrap_err().contains("`fly`"));
        assert!(parsed("serve --port many").unwrap_err().contains("many"));
        assert!(parsed("test --quick --long").unwrap_err().contains("--long"));
        assert!(parsed("test --all --quick").unwrap_err().contains("--quick"));
        assert!(parsed("lint --long").unwrap_err().contains("only --only"));
        assert!(parsed("dist now").unwrap_err().contains("now"));
    }
}
