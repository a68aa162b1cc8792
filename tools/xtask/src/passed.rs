//! A step that has passed on exactly the inputs that are here need not run again.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::PathBuf;

use crate::counts::Counts;
use crate::project::Project;
use crate::steps::Inputs;
use crate::tier::Tier;

/// Inputs of every step: the toolchain, and how xtask runs the step.
const ALWAYS: [&str; 3] = [".cargo", "tools/xtask/src", "rust-toolchain.toml"];

/// A digest of these files of the checkout, those that git ignores left out. Nothing if git cannot say which they are.
pub fn digest(project: &Project, inputs: Inputs) -> Option<u64> {
    let mut list = project.command("git", &["ls-files", "-z", "--cached", "--others", "--exclude-standard", "--"]);
    let output = list.args(ALWAYS).args(inputs.concat()).output().ok().filter(|output| output.status.success())?;
    let listed = String::from_utf8(output.stdout).ok()?;
    let mut hasher = DefaultHasher::new();
    for name in listed.split_terminator('\0') {
        // A file that git knows and that has been deleted has no content.
        (name, fs::read(project.root.join(name)).ok()).hash(&mut hasher);
    }
    Some(hasher.finish())
}

/// Each tier has a file of its own, so that a run of a lower one does not replace the record of a higher one.
fn record(project: &Project, step: &str, tier: Tier) -> PathBuf {
    project.log(step).with_extension(format!("passed-{tier:?}").to_lowercase())
}

/// How many tests of a step passed on these files, if none failed. A run counts for the tiers below its own, too.
pub fn before(project: &Project, step: &str, tier: Tier, files: u64) -> Option<usize> {
    Tier::EACH.into_iter().filter(|higher| *higher >= tier).find_map(|tier| {
        let kept = fs::read_to_string(record(project, step, tier)).ok()?;
        let (then, passed) = kept.split_once(' ')?;
        if then.parse() == Ok(files) { passed.parse().ok() } else { None }
    })
}

/// Keeps that a step has passed on these files, if it has, and if they are still the same. A failure counts for all tiers.
pub fn keep(project: &Project, step: &str, tier: Tier, counts: Counts, inputs: Inputs, then: u64) {
    let path = record(project, step, tier);
    let _ = fs::remove_file(&path); // of an earlier run
    if counts.failed > 0 {
        for tier in Tier::EACH {
            let _ = fs::remove_file(record(project, step, tier));
        }
    } else if counts.passed > 0 && digest(project, inputs) == Some(then) {
        let _ = fs::write(path, format!("{then} {}", counts.passed)); // without it the step only runs once more
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INPUTS: Inputs = &[&["a"]];

    #[test]
    fn only_what_passed_on_the_same_files_is_known() {
        let scratch = tempfile::tempdir().expect("a folder");
        let root = scratch.path().to_owned();
        fs::create_dir_all(root.join("target/xtask")).expect("a folder for the test");
        let project = Project { root: root.clone(), tools: Vec::new() };
        let git = |args: &[&str]| project.command("git", args).output().expect("git is there").status.success();
        assert!(git(&["init", "--quiet"]));
        fs::write(root.join(".gitignore"), "/target\n").expect("a file");
        fs::write(root.join("a"), "1").expect("a file");

        let first = digest(&project, INPUTS).expect("git lists them");
        keep(&project, "page", Tier::All, Counts { passed: 3, failed: 0 }, INPUTS, first);
        assert_eq!(before(&project, "page", Tier::All, first), Some(3));
        fs::write(root.join("b"), "no input").expect("a file");
        assert_eq!(digest(&project, INPUTS), Some(first));
        fs::write(root.join("a"), "2").expect("a file");
        let second = digest(&project, INPUTS).expect("git lists them");
        assert_eq!(before(&project, "page", Tier::All, second), None);

        keep(&project, "page", Tier::All, Counts { passed: 3, failed: 0 }, INPUTS, first); // changed while it ran
        assert_eq!(before(&project, "page", Tier::All, first), None);
        keep(&project, "page", Tier::All, Counts { passed: 3, failed: 1 }, INPUTS, second);
        assert_eq!(before(&project, "page", Tier::All, second), None);

        keep(&project, "page", Tier::Native, Counts { passed: 3, failed: 0 }, INPUTS, second);
        assert_eq!(before(&project, "page", Tier::All, second), None, "the first tier has no wasmtime");

        let known = || [Tier::All, Tier::Long].map(|tier| before(&project, "page", tier, second));
        keep(&project, "page", Tier::All, Counts { passed: 3, failed: 0 }, INPUTS, second);
        assert_eq!(known(), [Some(3), None], "a sample does not stand for the long tests");
        keep(&project, "page", Tier::Long, Counts { passed: 9, failed: 0 }, INPUTS, second);
        assert_eq!(known(), [Some(3), Some(9)]);
        keep(&project, "page", Tier::All, Counts { passed: 2, failed: 1 }, INPUTS, second);
        assert_eq!(known(), [None, None]);
    }
}
