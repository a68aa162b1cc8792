//! `netsplit bugs`: how soon sweeps and hunts find each bug of the catalogue.

use crate::input::InputError;
use crate::threads::threads;
use crate::{CommandError, ExitStatus, list};
use netsplit_explore::hunt::effort_to_find;
use netsplit_scenario::catalogue;
use netsplit_study::sweep;
use netsplit_text::words::quoted;
use std::io::Write;
use std::ops::Range;

/// A hunt that has found nothing after this much [work](sweep::work) is given up: a minute or two.
const MOST_WORK: u64 = 40_000_000;

/// Prints a row for every bug, or for those that are named. A bug that neither a seed nor a hunt finds is a failure: then its
/// invariant proves nothing.
pub fn bugs(names: &[String], seeds: &Range<u64>, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    names.iter().try_for_each(|name| check_name(name))?;
    let threads = threads(None);
    let mut verdict = ExitStatus::Well;
    writeln!(
        out,
        "| protocol | bug | invariant | seeds that find it | median seeds to find it | first | turns of a hunt | its work |"
    )?;
    writeln!(out, "|---|---|---|--:|--:|--:|--:|--:|")?;
    for about in catalogue::protocols() {
        for bug in about.bugs.iter().filter(|bug| names.is_empty() || is_named(names, about.name, bug.name)) {
            let rate = sweep::bug_rate(about, bug, seeds.clone(), threads).map_err(InputError::Unplayable)?;
            let (found, run, permille) = (rate.found.len(), rate.seeds.end - rate.seeds.start, rate.permille());
            let number = |number: Option<u64>| number.map_or_else(|| "-".to_owned(), |number| number.to_string());
            let (median, first) = (number(rate.median()), number(rate.found.first().copied()));
            write!(out, "| {} | {} | {} ", about.name, bug.name, bug.breaks)?;
            write!(out, "| {found} of {run} ({}.{} %) | {median} | {first} ", permille / 10, permille % 10)?;
            out.flush()?;
            let effort = effort_to_find(about, bug, MOST_WORK).map_err(InputError::Unplayable)?;
            let (turns, work) = effort.map(|it| (it.turns, it.work.div_ceil(1_000))).unzip();
            writeln!(out, "| {} | {} |", number(turns), number(work))?;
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
