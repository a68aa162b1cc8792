//! `netsplit hunt`: searches for a run that fails or that meets a condition.

use crate::args::{HuntArgs, Part};
use crate::hunt_summary::{Summary, tell};
use crate::input::{self, InputError};
use crate::patience::{self, Patience};
use crate::progress::{self, Status};
use crate::threads::threads;
use crate::{CommandError, ExitStatus, find_file, invariants, only, remark, shell, terminal};
use netsplit_analysis::{find_error, find_remark};
use netsplit_run::check::check;
use netsplit_run::program::{self, with_checks};
use netsplit_run::{Capabilities, Scenario, Unplayable, names};
use netsplit_search::hunt::{Catch, Covered, FaultBudget, Hunter, Small, Tally, Wanted, needed_faults};
use netsplit_search::shrink::Shrinking;
use netsplit_search::space::MOST_NODES;
use netsplit_search::sweep::link_to;
use serde_json::json;
use std::collections::BTreeMap;
use std::io::Write;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::time::{Duration, Instant};

/// What a thread has to tell.
enum News {
    /// The first catch of its kind, before it is shrunk: what it is, its run, and its events.
    First(String, u64, u32),
    /// That catch as it was found, if it is to be saved.
    Unshrunk(Box<Small>),
    /// How far the shrinking of such a catch is.
    Shrinking(String, Shrinking),
    /// A catch; made small, if it is worth telling; and whether shrinking gave up.
    Caught(Box<(Catch, Option<Small>, bool)>),
    /// It has ended, and came so far.
    Over(Tally, Covered, Ending),
    Refused(Unplayable),
}

/// Why a thread has ended.
#[derive(PartialEq)]
enum Ending {
    /// It has played all runs of `--faults`.
    Done,
    /// A signal came before its limit.
    Stopped,
    /// It has reached its limit or its first find, or has no limit.
    Other,
}

/// Hunts, and prints finds as they come.
pub fn hunt(how: &HuntArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let run = how.run.as_deref().unwrap_or_default();
    let mut input = input::read(run)?;
    input.add_bugs(&how.bug);
    let mut base = input.scenario.with_deeds(&input.interventions);
    if let Some(checks) = how.checks.given() {
        let why = "--rules, --elects-within and --serves-within are for the runs of `netsplit test`";
        program::test_of(&base).ok_or_else(|| InputError::Unknown(why.to_owned()))?;
        base = with_checks(base, checks);
    }
    if !how.checks.additions().is_empty() {
        let why = "--invariant, --eventually, --sometimes and --request are for the runs of `netsplit test`. In any other, search with --find";
        program::test_of(&base).ok_or_else(|| InputError::Unknown(why.to_owned()))?;
        how.checks.additions().add_to(&mut base);
    }
    check(&base).map_err(InputError::Unplayable)?;
    invariants::require_fields_in(&base)?;
    if how.faults.is_some() && names::size(&base) > MOST_NODES {
        let why =
            format!("with more than {MOST_NODES} nodes, there are too many faults to try all: leave out --faults");
        return Err(InputError::Unknown(why).into());
    }
    // A mistake in it is told before anything else happens.
    how.find.as_deref().map(|text| condition(text, &base)).transpose()?;
    how.save.iter().try_for_each(|path| find_file::check(path, &base))?;
    let only = how.only.map(|asked| only::tolerated(asked, &base)).transpose()?;
    if !has_limit(how) {
        patience::expect_ctrl_c();
    }
    let (started, patience) = (Instant::now(), patience::until_interrupted(how.duration()));
    let (tell, news) = channel();
    let threads = threads(how.threads) as u64;
    let Part { part, of } = how.part;
    let mut summary = Summary::default();
    summary.searched = if how.json { link_to(base.clone()).ok() } else { None };
    (summary.part, summary.condition) = (Some(how.part), how.find.clone());
    summary.only = how.only.map(|only| only.budget.to_string());
    (summary.seed, summary.most_faults) = (how.seed, how.faults);
    let heard = std::thread::scope(|scope| {
        for thread in 0..threads {
            let (tell, base, patience) = (tell.clone(), base.clone(), patience.clone());
            // Two parts have no turn in common, even on machines with different numbers of threads.
            let share = (part - 1 + thread * of, of * threads);
            let most_runs = how.runs.map_or(u64::MAX, |runs| runs.get().saturating_sub(thread).div_ceil(threads));
            scope.spawn(move || {
                let last = go_on(base, how, only, share, most_runs, &patience, &tell);
                let _nobody_hears = tell.send(last.unwrap_or_else(News::Refused));
            });
        }
        drop(tell);
        hear(news, how, &base, (started, &patience), &mut summary, out).inspect_err(|_| patience.end())
    });
    heard?;
    summary.seconds = started.elapsed().as_secs_f64();
    if summary.finds.is_empty() && how.duration().is_some() {
        remark_on_busy_machine(started.elapsed(), threads);
    }
    if !summary.finds.is_empty() && how.find.is_none() && !how.json {
        suggest_retest(how, &base);
    }
    summary.scenario = Some(base);
    summary.tell(how.json, out)?;
    Ok(summary.verdict())
}

/// A time limit counts the clock on the wall, so "nothing found" means less if other programs have had the cores.
fn remark_on_busy_machine(elapsed: Duration, threads: u64) {
    if let Some(percent) = patience::processor_time().and_then(|used| patience::scarce_share(used, elapsed, threads)) {
        remark(&format!(
            "the hunt's threads ran for only {percent}% of the time, because the machine was busy. --runs does the same work under any load"
        ));
    }
}

/// Names the next step, if the code is the user's own.
fn suggest_retest(how: &HuntArgs, base: &Scenario) {
    let can = Capabilities::of(base);
    let find = match &how.save {
        _ if !can.can_edit_source && !can.needs_runtime => return,
        Some(path) => shell::word(path),
        None if can.can_edit_source => "LINK".to_owned(),
        None => return remark("to check a fix with `netsplit retest`, keep the find with --save NAME.netsplit"),
    };
    remark(&format!("after you have changed the code: netsplit retest {find} --program FILE"));
}

fn condition(text: &str, base: &Scenario) -> Result<Wanted, CommandError> {
    let read = Wanted::read(text, base).map_err(InputError::Unplayable)?;
    read.map_err(|mistake| CommandError::Condition { mistake: mistake.into(), text: text.to_owned() })
}

/// One thread's part of a hunt. Returns its last news.
fn go_on(
    base: Scenario,
    how: &HuntArgs,
    only: Option<FaultBudget>,
    (part, of): (u64, u64),
    most_runs: u64,
    patience: &Patience,
    tell: &Sender<News>,
) -> Result<News, Unplayable> {
    let query = how.find.as_deref().and_then(|text| condition(text, &base).ok());
    let mut hunter = Hunter::new(base, query, part, of)?.with_seed(how.seed);
    if let Some(budget) = only {
        hunter = hunter.with_only(budget);
    }
    if let Some(most) = how.faults {
        hunter = hunter.with_faults_up_to(most.into());
    }
    // Whoever stops hearing also ends the patience.
    let tell = |news| drop(tell.send(news));
    // However long it took to begin, "nothing found" stands for one run at least.
    while !hunter.is_done()
        && hunter.done.runs < most_runs
        && (!patience.is_over() || hunter.done.runs == 0 && !patience.is_interrupted())
    {
        let Some(caught) = hunter.turn()? else { continue };
        let is_first = hunter.is_new(&caught);
        if is_first {
            // Shrinking can take minutes, and somebody may kill the hunt meanwhile.
            if how.save.is_some() && !how.no_shrink {
                tell(News::Unshrunk(caught.shrink(&mut |_| false)?.into()));
            }
            tell(News::First(caught.subject(), caught.number, caught.events));
        }
        let mut gave_up = false;
        // The first find is worth shrinking beyond a time limit that nobody has asked for.
        let may_overrun = is_first && how.time.is_none();
        let small = hunter.news(&caught, &mut |shrinking| {
            if is_first {
                tell(News::Shrinking(caught.subject(), shrinking));
            }
            let is_enough = how.no_shrink || if may_overrun { patience.is_interrupted() } else { patience.is_over() };
            gave_up = !how.no_shrink && (shrinking.gave_up || is_enough);
            !is_enough
        })?;
        tell(News::Caught((caught, small, gave_up).into()));
        if how.first {
            break;
        }
    }
    // A hunt without a limit is meant to be stopped.
    let ending = match hunter.is_done() {
        true => Ending::Done,
        false if has_limit(how) && hunter.done.runs < most_runs && patience.is_stopped() => Ending::Stopped,
        false => Ending::Other,
    };
    Ok(News::Over(hunter.done, hunter.covered(), ending))
}

/// Prints finds as they come: each kind once, and again if a run of less than half the length shows it. What comes before
/// that goes to standard error, so that programs read finds alone.
fn hear(
    news: Receiver<News>,
    how: &HuntArgs,
    base: &Scenario,
    (started, patience): (Instant, &Patience),
    summary: &mut Summary,
    out: &mut impl Write,
) -> Result<(), CommandError> {
    // Of each kind that was announced, the events of the shortest run that was printed.
    let mut shortest = BTreeMap::new();
    let mut report = Status::also_in_logs();
    // What was printed first. Only a shorter run of the same replaces it in the saved file.
    let mut first = None;
    let mut has_saved = false;
    let save = |small: &Small| {
        let only = how.only.map(|only| only.budget);
        let Some(path) = &how.save else { return Ok(()) };
        find_file::write_within(path, &small.scenario, &small.link, only)
    };
    for news in news {
        match news {
            // Other threads were stopped in the middle of their shrinking.
            News::First(..) | News::Shrinking(..) | News::Caught(_) if how.first && first.is_some() => {}
            // If this fails, so will saving the shrunk run, which says why.
            News::Unshrunk(found) if !has_saved => has_saved = save(&found).is_ok(),
            News::First(what, run, events) if !how.no_shrink && !shortest.contains_key(&what) => {
                progress::clear();
                remark(&format!(
                    "{what} (run {run}, {events} events, after {:.1} s); shrinking the run",
                    seconds(started.elapsed())
                ));
                shortest.insert(what, u32::MAX);
                report = Status::also_in_logs();
            }
            News::Shrinking(what, shrinking) if shortest.get(&what) == Some(&u32::MAX) => {
                report.show_shrinking(shrinking)
            }
            News::First(..) | News::Unshrunk(_) | News::Shrinking(..) => {}
            News::Caught(caught) => {
                let (caught, small, gave_up) = *caught;
                let what = caught.subject();
                *summary.finds.entry(what.clone()).or_insert(0) += 1;
                let shortest = shortest.entry(what.clone()).or_insert(u32::MAX);
                if let Some(small) = small.filter(|small| small.events < *shortest / 2) {
                    *shortest = small.events;
                    let mut find = json!({
                        "find": what, "run": caught.number, "events": small.events, "seconds": seconds(started.elapsed()),
                        "link": small.link,
                    });
                    if gave_up {
                        find["shrinking-gave-up"] = true.into();
                    }
                    if let Some(text) = find_remark(&small.scenario) {
                        find["remark"] = text.en.into();
                    }
                    if let Some(error) = caught.flaw.as_ref().and_then(|flaw| find_error(&small.scenario, flaw)) {
                        find["mistake"] = error.en.into();
                    }
                    let needed = json!(needed_faults(&caught, &small.scenario, base));
                    needed.as_object().into_iter().flatten().for_each(|(key, faults)| find[key] = faults.clone());
                    progress::clear();
                    let saved = if *first.get_or_insert_with(|| what.clone()) == what { save(&small) } else { Ok(()) };
                    has_saved = true;
                    // A full disk must not hide the link.
                    tell(&find, how.json, out)?;
                    saved?;
                    if how.first || terminal::is_closed() {
                        patience.end();
                    }
                }
            }
            News::Over(done, covered, ending) => {
                summary.is_stopped |= ending == Ending::Stopped;
                summary.is_unfinished |= summary.is_stopped || (how.faults.is_some() && ending != Ending::Done);
                summary.add(done.runs, done.walks, done.events);
                summary.covered.add(&covered);
            }
            News::Refused(unplayable) => return Err(CommandError::Input(InputError::Unplayable(unplayable))),
        }
    }
    Ok(())
}

fn seconds(span: Duration) -> f64 {
    (span.as_secs_f64() * 10.0).round() / 10.0
}

fn has_limit(how: &HuntArgs) -> bool {
    how.duration().is_some() || how.runs.is_some() || how.faults.is_some()
}
