//! Checks the workflows for GitHub Actions with actionlint: ours, those of `netsplit new`, and the example in the docs.

use crate::project::{Project, entries};
use crate::{Failure, folders};

const FOLDER: &str = ".github/workflows";
const TEMPLATES: [&str; 2] = ["crates/cli/course/pages.yml", "crates/cli/node/netsplit.yml"];
/// Its block of YAML is a whole workflow.
const EXAMPLE: &str = "docs/searching.md";

pub fn lint(project: &Project) -> Result<String, Failure> {
    let page = folders::read(&project.root.join(EXAMPLE))?;
    let block = page.split_once("```yaml\n").and_then(|(_, rest)| rest.split_once("```"));
    let example = project.log("searching").with_extension("yml");
    folders::write(&example, block.ok_or(format!("{EXAMPLE} has no workflow"))?.0)?;
    let ours: Vec<_> = entries(&project.root.join(FOLDER))?.iter().map(|name| format!("{FOLDER}/{name}")).collect();
    let all = ours.iter().map(String::as_str).chain(TEMPLATES).map(|name| project.root.join(name));
    for path in all.chain([example.clone()]) {
        if folders::read(&path)?.contains("-latest") {
            return Err(format!("{} must name its image: `-latest` changes, and tools come and go", path.display()));
        }
    }
    let ended = project.command("actionlint", &["-no-color"]).args(&ours).args(TEMPLATES).arg(example).output();
    let ended = ended.map_err(|error| format!("cannot run actionlint: {error}"))?;
    if ended.status.success() {
        Ok(format!("    {}, {} and the example in {EXAMPLE}\n", ours.join(", "), TEMPLATES.join(", ")))
    } else {
        Err(String::from_utf8_lossy(&[ended.stdout, ended.stderr].concat()).into_owned())
    }
}
