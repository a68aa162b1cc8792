//! How far a search looked: the lines and branches that none of its runs reached.

use netsplit_run::Scenario;
use netsplit_script::IdleWarning;
use netsplit_search::hunt::{Covered, evidence};
use netsplit_search::idle_warnings;
use netsplit_search::unreached::{Place, Unreached};
use netsplit_text::{Localise, line};
use serde_json::{Value, json};
use std::io::Write;

/// The text names so many lines, and as many branches. JSON has all.
const NAMED: usize = 10;

/// Prints them for people.
pub fn tell(scenario: &Scenario, covered: &Covered, out: &mut impl Write) -> std::io::Result<()> {
    let Unreached { has_lines, lines, branches, .. } = Unreached::of(scenario, covered);
    if has_lines && lines.is_empty() {
        writeln!(out, "every line of the protocol ran")?;
    }
    list(&lines, ["line never ran", "lines never ran"], out)?;
    list(&branches, ["branch was never taken", "branches were never taken"], out)
}

/// Warns of what a search without a find has left idle in a script.
pub fn warn(scenario: &Scenario, covered: &Covered) {
    for warning in idle_warnings(scenario, covered) {
        crate::remark(&format!("warning: {}", warning.localise().en));
    }
}

/// The same for a line of totals.
pub fn warnings(scenario: &Scenario, covered: &Covered) -> Value {
    let one =
        |warning: &IdleWarning| json!({ "line": warning.line, "kind": warning.kind.name(), "text": warning.text });
    idle_warnings(scenario, covered).iter().map(one).collect()
}

/// Names each `sometimes` that some run has seen. The others keep the search from being green, and its last line says so.
pub fn tell_seen(covered: &Covered, out: &mut impl Write) -> std::io::Result<()> {
    let mut seen = evidence(covered).sometimes.iter().filter(|(_, is_seen)| **is_seen);
    seen.try_for_each(|(name, _)| writeln!(out, "sometimes {}: seen", line(name)))
}

fn list(places: &[Place], [one, several]: [&str; 2], out: &mut impl Write) -> std::io::Result<()> {
    match places.len() {
        0 => {}
        1 => writeln!(out, "1 {one}:")?,
        count => writeln!(out, "{count} {several}:")?,
    }
    // Whole features of a large protocol are switched off, as a rule. Their headings say enough.
    let together = |a: &Place, b: &Place| places.len() > NAMED && a.heading.is_some() && a.heading == b.heading;
    let mut named = 0;
    for group in places.chunk_by(together).take(NAMED) {
        match group[0].heading.filter(|_| group.len() > 1) {
            Some(heading) => writeln!(out, "  {}: {} lines", heading.en, group.len())?,
            None => writeln!(out, "  {}", line(&group[0].localise().en))?,
        }
        named += group.len();
    }
    if places.len() > named {
        writeln!(out, "  and {} more; --json lists all", places.len() - named)?;
    }
    Ok(())
}

/// Adds them to a line of totals.
pub fn add_to(totals: &mut Value, scenario: &Scenario, covered: &Covered) {
    let unreached = Unreached::of(scenario, covered);
    let one = |place: &Place| {
        let heading = place.heading.map(|heading| heading.en);
        json!({ "line": place.line, "heading": heading, "text": place.text.en, "outcome": place.outcome })
    };
    totals["lines-never-run"] = unreached.lines.iter().map(one).collect();
    totals["branches-never-taken"] = unreached.branches.iter().map(one).collect();
}
