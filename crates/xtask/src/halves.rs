//! The released page's program as two files, so that a first visit does not wait for all of it (`crates/code-split`).

use std::fs;
use std::path::Path;

use crate::project::Project;
use crate::{Failure, named, process, size, styles};

/// What nobody needs in the first moments, besides the protocols that are not shown then: crates, and parts of them.
const LATER: [&str; 35] = [
    "netsplit::app::panels::clients",
    "netsplit::app::panels::comparison",
    "netsplit::app::panels::editor",
    "netsplit::app::panels::explore",
    "netsplit::app::panels::find",
    "netsplit::app::panels::form",
    "netsplit::app::panels::hunt",
    "netsplit::app::panels::lesson",
    "netsplit::app::panels::text",
    "netsplit::app::panels::theory",
    "netsplit::app::panels::thing",
    "netsplit::app::panels::tree",
    "netsplit::app::panels::why",
    "netsplit::worker",
    "netsplit_check::causal",
    "netsplit_check::formats",
    "netsplit_check::models",
    "netsplit_check::order",
    "netsplit_check::transactions",
    "netsplit_exchange",
    "netsplit_explore",
    "netsplit_plot",
    "netsplit_query",
    "netsplit_scenario::edit",
    "netsplit_scenario::verdicts",
    "netsplit_script",
    "netsplit_study::compare",
    "netsplit_study::find",
    "netsplit_study::flaws",
    "netsplit_study::performance",
    "netsplit_study::sweep",
    "netsplit_study::theory",
    "netsplit_study::transcript",
    "netsplit_study::vary",
    "netsplit_study::why",
];

/// Cuts the program of the page in `folder` in two, and gives the page with the names of both files.
pub fn cut(project: &Project, folder: &Path, html: &str) -> Result<String, Failure> {
    let program = styles::attribute(html, "data-wasm").ok_or("the page does not name its program")?;
    let name = program.rsplit('/').next().unwrap_or(program);
    let (start, rest) = (folder.join("start.wasm"), folder.join("rest.wasm"));
    let others =
        size::other_protocols(&project.root)?.into_iter().map(|protocol| format!("netsplit_protocols::{protocol}"));
    let paths = LATER.into_iter().map(str::to_owned).chain(others).map(|path| path + "::");
    let mut command =
        project.command("cargo", &["run", "--quiet", "--profile", "tool", "--package", "code-split", "--"]);
    command.args([&folder.join(name), &start, &rest]).args(paths);
    let finished = process::run(command, &project.log("code-split"))?;
    if !finished.success {
        return Err(finished.output);
    }
    let cannot = |error| format!("{}: {error}", folder.display());
    let name_half = |stem: &str, half: &Path| {
        let name = named::write(folder, stem, "wasm", &fs::read(half).map_err(cannot)?)?;
        fs::remove_file(half).map_err(cannot)?;
        Ok::<_, Failure>(name)
    };
    let (start, rest) = (name_half("start", &start)?, name_half("rest", &rest)?);
    fs::remove_file(folder.join(name)).map_err(cannot)?;
    let base = &program[..program.len() - name.len()];
    Ok(html.replace(program, &format!("{base}{start}")).replacen(
        "data-wasm=",
        &format!("data-rest=\"{base}{rest}\" data-wasm="),
        1,
    ))
}
