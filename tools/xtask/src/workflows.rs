//! Checks the workflows for GitHub Actions with actionlint: ours, and those that users copy.

use crate::project::{Project, entries};
use crate::{Failure, folders};

const FOLDER: &str = ".github/workflows";
const TEMPLATES: [&str; 3] =
    ["crates/cli/course/pages.yml", "crates/cli/node/netsplit.yml", "examples/nightly-hunt.yml"];

pub fn lint(project: &Project) -> Result<String, Failure> {
    let ours: Vec<_> = entries(&project.root.join(FOLDER))?.iter().map(|name| format!("{FOLDER}/{name}")).collect();
    let all = ours.iter().map(String::as_str).chain(TEMPLATES).map(|name| project.root.join(name));
    for path in all {
        if folders::read(&path)?.contains("-latest") {
            return Err(format!("{} must name its image: `-latest` changes, and tools come and go", path.display()));
        }
    }
    let ended = project.command("actionlint", &["-no-color"]).args(&ours).args(TEMPLATES).output();
    let ended = ended.map_err(|error| format!("cannot run actionlint: {error}"))?;
    if ended.status.success() {
        Ok(format!("    {}, {}\n", ours.join(", "), TEMPLATES.join(", ")))
    } else {
        Err(String::from_utf8_lossy(&[ended.stdout, ended.stderr].concat()).into_owned())
    }
}
