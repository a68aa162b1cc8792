//! `netsplit bugs`: how soon sweeps and hunts find each bug of the catalogue.

use crate::input::InputError;
use crate::threads::threads;
use crate::{CommandError, ExitStatus, list, terminal};
use netsplit_run::catalogue;
use netsplit_search::hunt::effort_to_find;
use netsplit_search::sweep;
use netsplit_text::words::quoted;
use serde_json::json;
use std::io::Write;
use std::ops::Range;

/// A hunt that has found nothing after this much [work](sweep::work) is given up: a minute or two.
const MOST_WORK: u64 = 40_000_000;

/// Prints a row for every bug, or for those that are named. A bug that neither a seed nor a hunt finds is a failure: then its
/// invariant proves nothing.
pub fn bugs(
    names: &[String],
    seeds: &Range<u64>,
    json: bool,
    out: &mut impl Write,
) -> Result<ExitStatus, CommandError> {
    names.iter().try_for_each(|name| check_name(name))?;
    let threads = threads(None);
    let mut verdict = ExitStatus::Well;
    if !json {
        writeln!(
            out,
            "| protocol | bug | invariant | seeds that find it | median seeds to find it | first | turns of a hunt | its work |"
        )?;
        writeln!(out, "|---|---|---|--:|--:|--:|--:|--:|")?;
    }
    for about in catalogue::protocols() {
        for bug in about.bugs.iter().filter(|bug| names.is_empty() || is_named(names, about.name, bug.name)) {
            // All bugs take hours.
            if terminal::is_closed() {
                return Ok(ExitStatus::Violated);
            }
            let rate = sweep::bug_rate(about, bug, seeds.clone(), threads).map_err(InputError::Unplayable)?;
            let (found, run, permille) = (rate.found.len(), rate.seeds.end - rate.seeds.start, rate.permille());
            let number = |number: Option<u64>| number.map_or_else(|| "-".to_owned(), |number| number.to_string());
            let (median, first) = (rate.median(), rate.found.first().copied());
            if !json {
                write!(out, "| {} | {} | {} ", about.name, bug.name, bug.breaks)?;
                write!(out, "| {found} of {run} ({}.{} %) ", permille / 10, permille % 10)?;
                write!(out, "| {} | {} ", number(median), number(first))?;
                out.flush()?;
            }
            let effort = effort_to_find(about, bug, MOST_WORK).map_err(InputError::Unplayable)?;
            let (turns, work) = effort.map(|it| (it.turns, it.work.div_ceil(1_000))).unzip();
            if json {
                let row = json!({
                    "protocol": about.name, "bug": bug.name, "invariant": bug.breaks, "seeds": run, "found": found,
                    "median": median, "first": first, "turns": turns, "work": work,
                });
                writeln!(out, "{row}")?;
            } else {
                writeln!(out, "| {} | {} |", number(turns), number(work))?;
            }
            out.flush()?;
            if rate.found.is_empty() && turns.is_none() {
                verdict = ExitStatus::Violated;
            }
        }
    }
    Ok(verdict)
}

/// Refuses a name that is neither a protocol nor `PROTOCOL/BUG`.
fn check_name(name: &str) -> Result<(), InputError> {
    let Some((protocol, bug)) = name.split_once('/') else { return list::protocol(name).map(drop) };
    if list::protocol(protocol)?.bugs.iter().any(|known| known.name == bug) {
        return Ok(());
    }
    Err(InputError::Unknown(format!(
        "{protocol} has no bug {}. `netsplit list {protocol}` shows its bugs",
        quoted(bug)
    )))
}

fn is_named(names: &[String], protocol: &str, bug: &str) -> bool {
    names.iter().any(|name| name == protocol || *name == format!("{protocol}/{bug}"))
}
