//! `cargo xtask bless`: writes the files anew that tests compare runs with.

use std::process::ExitCode;

use crate::builds::Engine;
use crate::project::Project;
use crate::{Failure, bugs, builds, report};

/// Parts of the names of the tests that write their files when NETSPLIT_BLESS is set.
const TESTS: [&str; 5] =
    ["every_line_is_exercised", "gallery::one_run", "old_links::", "parity::", "the_manuals_reference"];

pub fn bless(project: &Project) -> Result<ExitCode, Failure> {
    report::heading("writing the recorded results");
    let mut passed = true;
    for mut tests in
        [builds::cargo_test(project, Engine::Interpreter), builds::cargo_test_of(project, builds::PAGE_PACKAGES)]
    {
        let status = tests.args(["--tests", "--quiet", "--"]).args(TESTS).env("NETSPLIT_BLESS", "1").status();
        passed &= status.map_err(|error| format!("cannot run cargo: {error}"))?.success();
    }
    bugs::add_missing(project)?;
    report::note("read `git diff` before you commit: a changed hash means that old links show another run");
    Ok(ExitCode::from(u8::from(!passed)))
}
