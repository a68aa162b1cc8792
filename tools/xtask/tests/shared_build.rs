//! The page of `cargo xtask serve` and the WebAssembly tests share one build of our crates.

use std::collections::BTreeSet;
use std::process::Command;

/// Every package that is compiled for the browser, with its features.
fn packages(choice: &[&str]) -> BTreeSet<String> {
    let tree = ["tree", "--locked", "--target=wasm32-unknown-unknown", "--prefix=none", "--format={p} {f}"];
    let output = Command::new(env!("CARGO")).args(tree).args(choice).output().expect("Cargo is there");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

/// With one more feature of a package such as serde, Cargo compiles all that depends on it again.
#[test]
fn the_tests_ask_for_no_feature_that_the_page_lacks() {
    let page = packages(&["--package=netsplit-page", "--features=gallery", "--edges=no-dev"]);
    let tests = packages(&["--package=netsplit"]);
    assert!(page.iter().any(|package| package.starts_with("netsplit-sim ")));
    assert_eq!(page.difference(&tests).next(), None, "name the tests' features of this package in Cargo.toml");
}
