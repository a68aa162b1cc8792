//! `netsplit sweep`: runs many seeds on all cores.

use crate::args::SweepArgs;
use crate::input::{self, InputError};
use crate::patience::Patience;
use crate::progress::{self, Bar, Status};
use crate::threads::threads;
use crate::{CommandError, ExitStatus, find_file, invariants, mended, never_ran, only, patience, terminal};
use netsplit_analysis::assumptions::is_taken_over;
use netsplit_analysis::flaws::Flaw;
use netsplit_analysis::tolerance::NetworkExcess;
use netsplit_analysis::{error_in, find_remark};
use netsplit_run::check::check;
use netsplit_run::link::{decode, encode};
use netsplit_run::tolerance::Tolerance;
use netsplit_run::{Link, Session};
use netsplit_search::hunt::{Covered, Evidence, NotGreen, add_evidence, evidence, why_not_green};
use netsplit_search::shrink::shrinking_gave_up;
use netsplit_search::sweep;
use netsplit_search::sweep::{Failure, Report, Sweep, Tried};
use netsplit_search::unreached::Reached;
use netsplit_text::{Localise, line};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::Write;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Sender, channel};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// So many failed seeds get a line.
const NAMED: usize = 1_000;

/// Runs the seeds and says which failed.
pub fn sweep(how: &SweepArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let mut input = input::read(&how.run)?;
    input.add_bugs(&how.bug);
    let doubt = if how.as_written { mended::doubt(&input) } else { None };
    // Without a person's moves, a run that was taken over would be the plan that they have cancelled.
    let has_moves = how.as_written && is_taken_over(&input.scenario, &input.interventions);
    let mut base = if has_moves { input.scenario.with_deeds(&input.interventions) } else { input.scenario };
    check(&base).map_err(InputError::Unplayable)?;
    invariants::require_fields_in(&base)?;
    let stated = base.tolerates();
    if let Some(asked) = how.only {
        let mut tolerance = stated.clone();
        tolerance.faults = Some(only::tolerated(asked, &base)?);
        base = base.with_tolerance(&tolerance);
    }
    how.save.iter().try_for_each(|path| find_file::check(path, &base))?;
    let sweep = Sweep {
        base,
        seeds: how.seeds.clone(),
        as_written: how.as_written,
        threads: threads(how.threads),
        stop_at_first: how.first,
    };
    let reached = Coverage { lines: Reached::default(), evidence: Mutex::new(Evidence::of(&sweep.base)) };
    let patience = patience::until_interrupted(None);
    let report = run(&sweep, &stated, &reached, &patience, how, out)?;
    let is_stopped = patience.is_stopped() && report.done.seeds < how.seeds.end - how.seeds.start;
    if is_stopped {
        crate::remark(&format!("stopped after {} of {} seeds", report.done.seeds, how.seeds.end - how.seeds.start));
    }
    let reasons = is_stopped.then_some(NotGreen::Stopped).into_iter().chain(doubt.map(NotGreen::OtherRun));
    conclude(&sweep, &stated, (&report, reasons.collect()), &reached, &patience, how, out)
}

/// What the runs of all threads have reached.
struct Coverage {
    lines: Reached,
    evidence: Mutex<Evidence>,
}

impl Coverage {
    fn note(&self, run: &dyn Session) {
        self.lines.add(run.trace());
        // Reading a run's history takes long, and the other threads need not wait for it.
        let mut evidence = self.evidence().clone();
        evidence.note(run);
        self.evidence().add(&evidence);
    }
    fn covered(&self) -> Covered {
        let mut covered = self.lines.covered();
        add_evidence(&mut covered, &self.evidence());
        covered
    }
    fn evidence(&self) -> MutexGuard<'_, Evidence> {
        self.evidence.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Plays the seeds, and prints each failure as soon as all lower seeds are played.
fn run(
    sweep: &Sweep,
    stated: &Tolerance,
    reached: &Coverage,
    patience: &Patience,
    how: &SweepArgs,
    out: &mut impl Write,
) -> Result<Report, CommandError> {
    let (due, failures) = channel();
    let is_heard = &AtomicBool::new(true);
    std::thread::scope(|scope| {
        let playing = scope.spawn(move || {
            let order = Mutex::new(InOrder { next: sweep.seeds.start, early: BTreeMap::new(), due });
            let watch = |seed, tried: &Tried| {
                reached.note(&*tried.session);
                let failed = tried.failure.clone().map(|failure| Failed {
                    failure,
                    limit: tried.session.limit_reached().map(|limit| limit.en),
                    error: error_in(&*tried.session).map(|error| error.en),
                });
                order.lock().unwrap_or_else(PoisonError::into_inner).add(seed, failed);
            };
            let mut bar = Bar::new(sweep.seeds.end - sweep.seeds.start);
            sweep.run_watched(&watch, |done| {
                bar.show(done.seeds, done.failed);
                is_heard.load(Ordering::Relaxed) && !terminal::is_closed() && !patience.is_interrupted()
            })
        });
        let told = failures.into_iter().take(NAMED).enumerate().try_for_each(|(nth, failed)| {
            // The other seeds and the shrinking can take hours, and somebody may kill the sweep meanwhile.
            if nth == 0
                && how.save.is_some()
                && let Ok(link) = sweep::link(&sweep.base, failed.failure.seed, sweep.as_written, &mut |_| false)
            {
                let _is_reported_with_the_shrunk_run = save(&restored(link, sweep, stated), how);
            }
            progress::clear();
            tell(failed, how.json, out).and_then(|()| out.flush())
        });
        is_heard.store(told.is_ok(), Ordering::Relaxed);
        let report = playing.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));
        progress::clear();
        told?;
        Ok(report.map_err(InputError::Unplayable)?)
    })
}

/// A failure, with what its run says of it in English.
struct Failed {
    failure: Failure,
    /// The limit that the run has reached.
    limit: Option<String>,
    /// Why a node has stopped.
    error: Option<String>,
}

/// Passes failures on in the order of their seeds, whichever thread is first.
struct InOrder {
    next: u64,
    /// The seeds after `next` that are played already.
    early: BTreeMap<u64, Option<Failed>>,
    due: Sender<Failed>,
}

impl InOrder {
    fn add(&mut self, seed: u64, failure: Option<Failed>) {
        self.early.insert(seed, failure);
        while let Some(played) = self.early.remove(&self.next) {
            self.next += 1;
            if let Some(failure) = played {
                let _nobody_hears = self.due.send(failure);
            }
        }
    }
}

/// The link to a seed's run. Ctrl-C ends its shrinking, with the smallest run so far.
fn link(
    sweep: &Sweep,
    stated: &Tolerance,
    seed: u64,
    patience: &Patience,
    how: &SweepArgs,
) -> Result<String, InputError> {
    let mut report = Status::on_a_terminal();
    let mut gave_up = false;
    let is_unwanted = terminal::is_closed() && how.save.is_none();
    let link = sweep::link(&sweep.base, seed, sweep.as_written, &mut |shrinking| {
        report.show_shrinking(shrinking);
        let is_enough = how.no_shrink || is_unwanted || patience.is_interrupted();
        gave_up = shrinking.gave_up || is_enough;
        !is_enough
    });
    progress::clear();
    let link = link?;
    if gave_up && !how.no_shrink && !is_unwanted {
        crate::remark(&shrinking_gave_up().en);
    }
    let found = decode(&link).ok().filter(|_| !sweep.as_written);
    for excess in found.iter().flat_map(|found| NetworkExcess::of(&found.scenario, &sweep.base)) {
        crate::remark(&excess.localise().en);
    }
    Ok(restored(link, sweep, stated))
}

/// A link that says what the protocol tolerates, and not what `--only` has left of it.
fn restored(link: String, sweep: &Sweep, stated: &Tolerance) -> String {
    let restore = |link: Link| encode(&Link { scenario: link.scenario.clone().with_tolerance(stated), ..link }).ok();
    decode(&link).ok().filter(|_| *stated != sweep.base.tolerates()).and_then(restore).unwrap_or(link)
}

/// Writes the run of a link where `--save` says.
fn save(link: &str, how: &SweepArgs) -> Result<(), CommandError> {
    let Some(path) = &how.save else { return Ok(()) };
    let found = decode(link).map_err(InputError::from)?.scenario;
    find_file::write_within(path, &found, link, how.only.map(|only| only.budget))
}

/// A line for a seed that failed.
fn tell(Failed { failure, limit, error }: Failed, json: bool, out: &mut impl Write) -> std::io::Result<()> {
    let Failure { seed, event, flaw, .. } = &failure;
    let error = error.map(|error| format!(": {error}")).unwrap_or_default();
    match (flaw, limit) {
        (_, limit) if json => {
            let mut told = in_json(&failure);
            told["text"] = format!("{flaw}{error}").into();
            limit.into_iter().for_each(|limit| told["limit"] = limit.into());
            writeln!(out, "{told}")
        }
        (Flaw::Invariant(name), _) => writeln!(out, "seed {seed} violates {name} at #{event}{}", line(&error)),
        (Flaw::Unfinished(at, until), Some(limit)) => {
            writeln!(out, "seed {seed} at #{event}: the run stopped at {at} of {until}: {}", line(&limit))
        }
        (flaw, _) => writeln!(out, "seed {seed} at #{event}: {}", line(&flaw.to_string())),
    }
}

fn in_json(failure: &Failure) -> Value {
    let Failure { seed, invariant, event, flaw } = failure;
    let invariant = (!invariant.is_empty()).then_some(invariant);
    json!({ "seed": seed, "invariant": invariant, "event": event, "kind": flaw.kind(), "text": flaw.to_string() })
}

fn conclude(
    sweep: &Sweep,
    stated: &Tolerance,
    (report, reasons): (&Report, Vec<NotGreen>),
    reached: &Coverage,
    patience: &Patience,
    how: &SweepArgs,
    out: &mut impl Write,
) -> Result<ExitStatus, CommandError> {
    let sweep::Done { seeds, failed, .. } = report.done;
    let first = report.failures.first();
    let seed = first.map(|first| first.seed).or(report.undecided.first().copied());
    let link = seed.map(|seed| link(sweep, stated, seed, patience, how)).transpose()?;
    // Neither the file nor the output is lost if the other cannot be written.
    let saved = match (first, &link) {
        (Some(_), Some(link)) => save(link, how),
        _ => Ok(()),
    };
    let remark = link.as_ref().and_then(|link| find_remark(&decode(link).ok()?.scenario));
    let covered = reached.covered();
    let is_stopped = reasons.contains(&NotGreen::Stopped);
    let mut not_green = Vec::new();
    if failed == 0 {
        not_green.extend(reasons);
        not_green.extend(why_not_green(&covered, seeds));
    }
    let is_well = failed == 0 && report.undecided.is_empty() && not_green.is_empty();
    if how.json {
        let undecided = &report.undecided;
        let mut line = json!({ "seeds": seeds, "failed": failed, "events": report.events, "undecided": undecided });
        if let (Some(seed), Value::Object(line)) = (seed, &mut line) {
            if let Some(Value::Object(mut told)) = first.map(in_json) {
                told.remove("event");
                told.remove("seed");
                line.extend(told);
            }
            line.insert("first".to_owned(), json!(seed));
            line.insert("link".to_owned(), json!(link));
        }
        if let Some(remark) = remark {
            line["remark"] = remark.en.into();
        }
        line["stopped"] = is_stopped.into();
        line["not-green"] = not_green.iter().map(NotGreen::name).collect();
        line["sometimes"] = json!(evidence(&covered).sometimes);
        line["warnings"] = if failed == 0 { never_ran::warnings(&sweep.base, &covered) } else { json!([]) };
        never_ran::add_to(&mut line, &sweep.base, &covered);
        writeln!(out, "{line}")?;
    } else {
        if failed == 0 {
            never_ran::tell(&sweep.base, &covered, out)?;
            never_ran::tell_seen(&covered, out)?;
            never_ran::warn(&sweep.base, &covered);
            for reason in &not_green {
                writeln!(out, "unknown, because {}", line(&reason.localise().en))?;
            }
        }
        if let Some(remark) = remark {
            writeln!(out, "{}", line(&remark.en))?;
        }
        write!(out, "seeds {seeds} failed {failed}")?;
        if !report.undecided.is_empty() {
            write!(out, " undecided {}", report.undecided.len())?;
        }
        if let (Some(seed), Some(link)) = (seed, link) {
            let what = first.map(|first| format!("{} {} ", first.flaw.kind(), line(&first.flaw.subject())));
            write!(out, " first {seed} {}link {link}", what.unwrap_or_default())?;
        }
        writeln!(out)?;
    }
    saved?;
    Ok(if is_well { ExitStatus::Well } else { ExitStatus::Violated })
}
