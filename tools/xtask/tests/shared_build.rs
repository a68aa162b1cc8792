//! Builds share their dependencies only if they ask for the same features. With one more feature of a package such as serde,
//! Cargo compiles all that depends on it again.

use std::collections::BTreeSet;
use std::process::Command;

/// Every package that such a build compiles, with its features.
fn packages(choice: &[&str]) -> BTreeSet<String> {
    let tree = ["tree", "--locked", "--prefix=none", "--format={p} {f}"];
    let output = Command::new(env!("CARGO")).args(tree).args(choice).output().expect("Cargo is there");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

#[test]
fn the_webassembly_tests_ask_for_no_feature_that_the_page_lacks() {
    let target = "--target=wasm32-unknown-unknown";
    let page = packages(&[target, "--package=netsplit-page", "--edges=no-dev"]);
    let tests = packages(&[target, "--package=netsplit"]);
    assert!(page.iter().any(|package| package.starts_with("netsplit-sim ")));
    assert_eq!(page.difference(&tests).next(), None, "name the tests' features of this package in Cargo.toml");
}

fn name(package: &str) -> String {
    package.split(' ').take(2).collect::<Vec<_>>().join(" ")
}

/// Cargo compiles a dependency of macros in another way if the tests use it too, and then compiles all its users again.
#[test]
fn what_macros_share_with_all_tests_they_share_with_those_of_one_protocol() {
    let names = |edges, choice: &[&str]| -> BTreeSet<String> {
        let choice = [&["--target=x86_64-unknown-linux-gnu", edges], choice].concat();
        packages(&choice).iter().map(|package| name(package)).collect()
    };
    let one = ["--no-default-features", "--package=workspace-hack", "--package=netsplit-consensus"];
    let only_macros = &names("--edges=normal,build,dev", &one) - &names("--edges=normal,dev,no-proc-macro", &one);
    let all_tests = names("--edges=normal,dev,no-proc-macro", &["--workspace", "--exclude=netsplit"]);
    assert!(!only_macros.is_empty());
    assert_eq!(only_macros.intersection(&all_tests).next(), None, "name it in tools/workspace-hack/Cargo.toml");
}

#[test]
fn every_native_build_of_tests_shares_the_libraries() {
    // Macros and build scripts have copies of their own, which would hide a difference among the others.
    for edges in ["--edges=normal,build,dev", "--edges=normal,dev,no-proc-macro"] {
        let native = |choice: &[&str]| packages(&[&["--target=x86_64-unknown-linux-gnu", edges], choice].concat());
        let with_wasmtime = native(&["--workspace", "--exclude=netsplit", "--exclude=netsplit-page"]);
        let libraries = packages(&[
            "--target=x86_64-unknown-linux-gnu",
            &edges.replace(",dev", ""),
            "--no-default-features",
            "-pnetsplit-search",
            "-pnetsplit-exchange",
            "-pnetsplit-wasi",
        ]);
        let mut shared: BTreeSet<String> = libraries.iter().map(|package| name(package)).collect();
        shared.retain(|package| !package.starts_with("netsplit-wasi "));
        for tests in ["netsplit-consensus", "netsplit-search", "netsplit-twin"] {
            let alone = native(&["--no-default-features", "--package=workspace-hack", "--package", tests]);
            let differing = alone.difference(&with_wasmtime).find(|package| shared.contains(&name(package)));
            assert_eq!(differing, None, "name the missing features in tools/workspace-hack/Cargo.toml");
        }
    }
}
