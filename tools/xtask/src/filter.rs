//! Which crates `cargo xtask test WORD` builds.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::Failure;
use crate::project::{Project, protocols};

/// The crate of the protocol that is called `word`. For any other word, the packages with a module or function whose name
/// contains it. Of a path such as `raft::tests::figure8`, only the first part counts.
pub fn packages(project: &Project, word: &str) -> Result<BTreeSet<String>, Failure> {
    let word = word.split("::").find(|part| !part.is_empty()).unwrap_or(word);
    let word: String = word.chars().filter(|sign| sign.is_alphanumeric() || *sign == '_').collect();
    let files =
        match protocols(&project.root)?.into_iter().find(|(_, folder)| folder.file_name() == Some(word.as_ref())) {
            Some((_, folder)) => vec![folder],
            None => git_grep(project, &format!("(^|[ (])(mod|fn) [a-z0-9_]*{word}"))?,
        };
    Ok(files.iter().flat_map(|file| packages_of(project, file)).collect())
}

/// The Rust files of the workspace that match a pattern.
fn git_grep(project: &Project, pattern: &str) -> Result<Vec<PathBuf>, Failure> {
    const NO_MATCH: i32 = 1;
    let args = ["grep", "--untracked", "-lE", pattern, "--", "*.rs", ":!tools/bench", ":!examples", ":!*/fuzz/*"];
    let output = project.command("git", &args).output().map_err(|error| format!("cannot run git: {error}"))?;
    if !output.status.success() && output.status.code() != Some(NO_MATCH) {
        return Err(format!("git cannot search the checkout: {}", String::from_utf8_lossy(&output.stderr)));
    }
    Ok(String::from_utf8_lossy(&output.stdout).lines().map(PathBuf::from).collect())
}

/// The package of a file, and the package in its folder `tests`, if it has one.
fn packages_of(project: &Project, file: &Path) -> Vec<String> {
    let name_in = |folder: &Path| {
        let manifest = std::fs::read_to_string(project.root.join(folder).join("Cargo.toml")).ok()?;
        let name = manifest.lines().find_map(|line| line.strip_prefix("name = "))?;
        Some(name.trim_matches('"').to_owned())
    };
    let Some(folder) = file.ancestors().find(|folder| name_in(folder).is_some()) else { return Vec::new() };
    [name_in(folder), name_in(&folder.join("tests"))].into_iter().flatten().collect()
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
        assert_eq!(of("raft_kv"), ["netsplit-raft", "netsplit-raft-tests"]);
        assert_eq!(of("chooses_the_crates"), ["xtask"]);
        assert!(of("commit").contains(&"netsplit-coordination".to_owned()));
        assert!(of("no_test_is_called_so").is_empty());
    }
}
