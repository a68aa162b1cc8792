//! The files that steps read, as git's pathspecs. A step runs again when one of its own has changed.

/// Lists of pathspecs.
pub type Inputs = &'static [&'static [&'static str]];

/// What the compiler reads for the workspace, but for the WebAssembly tests. Crates include files of `examples` and `www`.
const RUST: &[&str] = &["Cargo.*", "crates", "examples", "src", "tests/stored", "tools", "www"];
/// What else Trunk reads.
const SITE: &[&str] = &["Trunk.toml", "index.html", "package*.json", "docs/figures", "docs/protocols"];

pub const FORMATTED: Inputs = &[&["*.rs", "*Cargo.toml", "rustfmt.toml"]];
pub const JAVASCRIPT: Inputs = &[&["*.js", "*.mjs", "*.cjs", "*.ts", "*.json"]];
pub const WORKFLOWS: Inputs = &[&[".github", "*.yml"]];
pub const COMPILED: Inputs = &[RUST, &["tests/*.rs", "*clippy.toml", ".github", "index.html"]];
pub const NATIVE: Inputs = &[
    RUST,
    &[".github", "LICENSE-*", "Trunk.toml", "index.html", "tests/labs", "tests/parity"],
    // Tests of xtask search these.
    &["tests/*.rs", "tests/e2e/*.spec.mjs"],
    &["docs/picture.png", "docs/protocols", "docs/rules"],
    &["docs/glossary.md", "docs/lessons.md", "docs/scenarios.md", "docs/searching.md", "docs/upgrading.md"],
];
pub const WASM: Inputs =
    &[RUST, &["package*.json", "tests/browser", "tests/node", "tests/e2e/browser.mjs", "tests/e2e/wasm.mjs"]];
pub const PAGE: Inputs =
    &[RUST, SITE, &["docs/invariants.md", "docs/labs.md", "tests/e2e", "tests/labs", "tests/parity"]];
pub const WITHOUT_XTASK: Inputs = &[RUST, SITE, &[".cargo", "docs", "tests"]];
pub const MANUAL: Inputs = &[RUST, SITE, &["README.md", "docs", "tests/e2e"]];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::programs;
    use crate::project::{Project, entries};

    /// Otherwise a test that begins to read a page would be skipped when that page changes.
    #[test]
    fn a_page_of_the_manual_that_tests_name_is_among_their_inputs() {
        let project = Project::find().expect("the checkout");
        let pages = entries(&project.root.join("docs")).expect("the manual");
        let native = [":(glob)**/tests/**/*.rs", ":(glob)crates/**/tests.rs"];
        // The step `manual` has every page among its inputs.
        let of_page = ["tests/e2e/*.spec.mjs", ":!tests/e2e/manual.spec.mjs", ":!tests/e2e/plain.spec.mjs"];
        let mut found = 0;
        for (inputs, tests) in [(NATIVE, &native[..]), (PAGE, &of_page[..])] {
            let mut grep = project.command("git", &["grep", "--untracked", "-ohE", r#"[a-z-]+\.md""#, "--"]);
            let named = programs::run(grep.args(tests)).expect("some test reads a page");
            for page in pages.iter().filter(|page| named.lines().any(|it| it.strip_suffix('"') == Some(page))) {
                assert!(inputs.concat().contains(&format!("docs/{page}").as_str()), "inputs.rs lacks docs/{page}");
                found += 1;
            }
        }
        assert!(found > 4, "only {found} pages are found");
    }
}
