//! Which crates `cargo xtask test WORD` builds.

use std::collections::BTreeSet;
use std::path::Path;

use crate::Failure;
use crate::project::Project;

/// The packages that have a module called `word`. If there are none, those with a module or function whose name contains it.
/// Of a path such as `raft::tests::figure8`, only the first part counts.
pub fn packages(project: &Project, word: &str) -> Result<BTreeSet<String>, Failure> {
    let word = word.split("::").find(|part| !part.is_empty()).unwrap_or(word);
    let files = |pattern: &str| git_grep(project, &format!("(^|[ (]){pattern}"));
    let word: String = word.chars().filter(|sign| sign.is_alphanumeric() || *sign == '_').collect();
    for pattern in [format!("mod {word};"), format!("(mod|fn) [a-z0-9_]*{word}")] {
        let packages: BTreeSet<_> = files(&pattern)?.lines().filter_map(|file| package_of(project, file)).collect();
        if !packages.is_empty() {
            return Ok(packages);
        }
    }
    Ok(BTreeSet::new())
}

/// The Rust files of the workspace that match a pattern, one on each line.
fn git_grep(project: &Project, pattern: &str) -> Result<String, Failure> {
    let args = ["grep", "--untracked", "-lE", pattern, "--", "*.rs", ":!crates/bench", ":!examples", ":!*/fuzz/*"];
    let output = project.command("git", &args).output().map_err(|error| format!("cannot run git: {error}"))?;
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

fn package_of(project: &Project, file: &str) -> Option<String> {
    let read = |folder: &Path| std::fs::read_to_string(project.root.join(folder).join("Cargo.toml")).ok();
    let manifest = Path::new(file).ancestors().find_map(read)?;
    let name = manifest.lines().find_map(|line| line.strip_prefix("name = "))?;
    Some(name.trim_matches('"').to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_chooses_the_crates_that_have_it() {
        let project = Project::find().expect("the checkout");
        let of = |word| Vec::from_iter(packages(&project, word).expect("git is there"));
        assert_eq!(of("multi_paxos"), ["netsplit-consensus"]);
        assert_eq!(of("multi_paxos::tests::every"), ["netsplit-consensus"]);
        assert_eq!(of("chooses_the_crates"), ["xtask"]);
        assert!(of("no_test_is_called_so").is_empty());
    }
}
