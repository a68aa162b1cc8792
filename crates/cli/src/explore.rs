//! `netsplit explore`: goes through every order of events within bounds.

use crate::args::ExploreArgs;
use crate::input::{self, InputError};
use crate::memory_limit::MemoryLimit;
use crate::progress::{self, Status};
use crate::threads::threads;
use crate::{CommandError, ExitStatus, find_file, never_ran, patience, remark};
use netsplit_analysis::tolerance::NetworkExcess;
use netsplit_run::check::check;
use netsplit_run::{Capabilities, faults, names};
use netsplit_search::hunt::{NotGreen, why_exploration_not_green};
use netsplit_search::space::shared::Progress;
use netsplit_search::space::{
    BadConstraint, Bounds, Exploration, Explored, Growth, MOST_NODES, Scope, Standing, UnsentRequest,
};
use netsplit_search::sweep::link_to;
use netsplit_text::{Localise, grouped, line};
use serde_json::json;
use std::io::{IsTerminal, Write};
use std::time::{Duration, Instant};

/// A log gets its first line of progress after this time. Each pause is twice as long as the one before, up to the longest.
const FIRST_PAUSE: Duration = Duration::from_secs(2);
const LONGEST_PAUSE: Duration = Duration::from_secs(60);

/// Explores, and says what holds in all that was gone through.
pub fn explore(how: &ExploreArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let mut input = input::read(&how.run)?;
    input.add_bugs(&how.bug);
    let base = input.scenario.with_deeds(&input.interventions);
    let about = check(&base).map_err(InputError::Unplayable)?;
    if !Capabilities::of(&base).can_explore {
        let opaque = "explore cannot run a program, because it cannot copy or compare its states: use `netsplit hunt`";
        return Err(InputError::Unknown(opaque.to_owned()).into());
    }
    if names::size(&base) > MOST_NODES {
        let large = format!("with more than {MOST_NODES} nodes, there are too many orders to try: use `netsplit hunt`");
        return Err(InputError::Unknown(large).into());
    }
    how.save.iter().try_for_each(|path| find_file::check(path, &base))?;
    let bounds = Bounds {
        timeouts: how.timeouts,
        crashes: how.crashes,
        requests: how.requests,
        depth: how.depth.unwrap_or(u32::MAX),
        memory: how.memory.saturating_mul(1 << 20),
        judging: true,
        reduced: true,
    };
    let mut exploration = match how.timeline_requests {
        true => Exploration::along_timeline(&base, bounds),
        false => Exploration::new(about, &base, bounds),
    };
    let unsent = exploration.requests.unsent(about, &base);
    let scope = Scope::of(&base, exploration.bounds).map_err(InputError::Unplayable)?;
    let tolerated = exploration.bounds.crashes;
    if tolerated < how.crashes {
        let why = format!("--crashes asks for more than the scenario tolerates. Write --crashes {tolerated}");
        return Err(InputError::Unknown(why).into());
    }
    if let Some(text) = &how.constraint {
        exploration.constrain(text).map_err(InputError::Unplayable)?.map_err(|bad| refusal(bad, text))?;
    }
    warn(&scope);
    let threads = threads(how.threads);
    let patience = patience::until_interrupted(None);
    let mut memory = MemoryLimit::new(bounds.memory);
    let mut reporter = Reporter::new();
    let explored = exploration.run(threads, &mut |progress| {
        reporter.show(progress);
        patience.is_over() || memory.check(progress.space.growth())
    });
    progress::clear();
    let Some((mut explored, covered)) = explored.map_err(InputError::Unplayable)? else {
        let (protocol, left_out) = (&base.protocol, [&scope.unchecked[..], &scope.models].concat().join(", "));
        let nothing =
            format!("{protocol} has no invariants about states alone: use `netsplit hunt`, which checks {left_out}");
        return Err(InputError::Unknown(nothing).into());
    };
    if memory.is_reached() && matches!(explored.standing, Standing::Underway | Standing::Stopped) {
        explored.standing = Standing::Full;
    }
    let link = explored.scenario.clone().map(link_to).transpose().map_err(InputError::Unplayable)?;
    // Neither the file nor the output is lost if the other cannot be written.
    let saved = match (&how.save, &explored.scenario, &link) {
        (Some(path), Some(found), Some(link)) => find_file::write(path, found, link),
        _ => Ok(()),
    };
    let found_nothing = !matches!(explored.standing, Standing::Found(_));
    let not_green = if found_nothing { why_exploration_not_green(&base, scope.checks_a_promise()) } else { Vec::new() };
    // An exploration has no latencies to compare.
    let mut beyond: Vec<_> = explored.scenario.iter().flat_map(|found| NetworkExcess::of(found, &base)).collect();
    beyond.retain(|excess| *excess == NetworkExcess::Reordering);
    if how.json {
        let mut json = in_json(&explored, &scope, link.as_deref());
        json["stopped"] = json!(found_nothing && explored.standing != Standing::Whole && patience.is_stopped());
        json["not-green"] = not_green.iter().map(NotGreen::name).collect();
        json["requests-left-out"] = json!(unsent);
        json["beyond-network"] = json!(beyond);
        if found_nothing {
            never_ran::add_to(&mut json, &base, &covered);
            json["warnings"] = never_ran::warnings(&base, &covered);
        }
        writeln!(out, "{json}")?;
    } else {
        // The first line is the verdict.
        for reason in &not_green {
            writeln!(out, "unknown, because {}", line(&reason.localise().en))?;
        }
        writeln!(out, "{}", explored.statement())?;
        if let Some(growth) = &explored.growth {
            writeln!(out, "{}", line(&advice(growth)))?;
        } else if explored.standing == Standing::Full {
            writeln!(out, "To get to the end, lower the limits, or set --depth or --while.")?;
        }
        link.iter().try_for_each(|link| writeln!(out, "  {link}"))?;
        beyond.iter().try_for_each(|excess| writeln!(out, "  {}", excess.localise().en))?;
        tell_scope(&scope, out)?;
        if found_nothing {
            tell_unsent(&unsent, out)?;
        }
        if found_nothing {
            never_ran::tell(&base, &covered, out)?;
            never_ran::warn(&base, &covered);
        }
    }
    saved?;
    let is_complete = matches!(explored.standing, Standing::Whole | Standing::Deep);
    Ok(if is_complete && not_green.is_empty() { ExitStatus::Well } else { ExitStatus::Violated })
}

fn refusal(bad: BadConstraint, text: &str) -> CommandError {
    match bad {
        BadConstraint::Mistake(mistake) => CommandError::Condition { mistake, text: text.to_owned() },
        other => {
            InputError::Unknown(format!("--while cannot use this condition, because {}", other.localise().en)).into()
        }
    }
}

/// Names the variables that grow, and the option that bounds them, as a shell takes it.
fn advice(growth: &Growth) -> String {
    format!("{} Try --while '{}'", growth.localise().en, growth.constraint.replace('\'', r"'\''"))
}

/// Shows on standard error how far an exploration is.
struct Reporter {
    status: Status,
    started: Instant,
    pause: Duration,
    /// When a log gets its next line, and the variables are looked at.
    due: Instant,
    /// The constraint that was suggested last.
    suggested: Option<String>,
}

impl Reporter {
    fn new() -> Reporter {
        let (status, started) = (Status::on_a_terminal(), Instant::now());
        Reporter { status, started, pause: FIRST_PAUSE, due: started + FIRST_PAUSE, suggested: None }
    }

    fn show(&mut self, progress: &mut Progress) {
        let (states, depth) = (grouped(progress.space.len() as u64), progress.space.depth());
        let words = format!("exploring: {states} states, step {depth}, {} s", self.started.elapsed().as_secs());
        self.status.show(&words);
        if Instant::now() < self.due {
            return;
        }
        self.pause = LONGEST_PAUSE.min(2 * self.pause);
        self.due = Instant::now() + self.pause;
        if !std::io::stderr().is_terminal() {
            remark(&words);
        }
        if let Some(growth) = progress.growth().filter(|it| self.suggested.as_ref() != Some(&it.constraint)) {
            progress::clear();
            remark(&advice(&growth));
            self.suggested = Some(growth.constraint);
        }
    }
}

/// Says what is known before the exploration begins, which may take long.
fn warn(scope: &Scope) {
    if !scope.checked.is_empty() && !scope.checks_a_promise() {
        remark(
            "warning: explore can check no promise of this script, only that it makes no mistake: use `netsplit hunt`",
        );
    }
}

fn tell_scope(scope: &Scope, out: &mut impl Write) -> std::io::Result<()> {
    let mut tell = |names: &[&str], before: &str, after: &str| match names {
        [] => Ok(()),
        names => writeln!(out, "{before} {}.{after}", names.join(", ")),
    };
    let alone = if scope.checks_a_promise() { "" } else { " No promise of the script was checked." };
    tell(&scope.checked, "Checked:", alone)?;
    tell(&scope.unchecked, "Not checked:", " `netsplit hunt` checks every invariant.")?;
    tell(&scope.models, "Not checked: whether what clients see is", "")?;
    let unsought: Vec<_> = scope.unsought.iter().map(String::as_str).collect();
    tell(&unsought, "Not looked for: sometimes", " `netsplit hunt` looks for every `sometimes`.")?;
    let in_words = |name: &&'static str| faults::plural_of(name).map_or(*name, |it| it.en);
    let untolerated: Vec<_> = scope.untolerated.iter().map(in_words).collect();
    tell(&untolerated, "Tried beyond what the scenario tolerates:", " A find may depend on that.")
}

fn tell_unsent(unsent: &[UnsentRequest], out: &mut impl Write) -> std::io::Result<()> {
    if unsent.is_empty() {
        return Ok(());
    }
    let each: Vec<String> = unsent.iter().map(|request| request.localise().en).collect();
    writeln!(out, "Requests not sent: {}.", line(&each.join("; ")))
}

fn in_json(explored: &Explored, scope: &Scope, link: Option<&str>) -> serde_json::Value {
    let Explored { bounds, standing, states, depth, invariants, clock, gambled, .. } = explored;
    let found = if let Standing::Found(find) = standing { Some(find.invariant) } else { None };
    json!({
        "statement": explored.statement(),
        "states": states,
        "depth": depth,
        "whole": *standing == Standing::Whole && explored.fixed.is_empty(),
        "fixed": explored.fixed,
        "while": explored.constraint,
        "cut-off": explored.cut_off,
        "growth": explored.growth,
        "found": found,
        "link": link,
        "invariants": invariants,
        "invariants-left-out": scope.unchecked,
        "consistency-left-out": scope.models,
        "sometimes-left-out": scope.unsought,
        "promise-checked": scope.checks_a_promise(),
        "not-tolerated": scope.untolerated,
        "requests": bounds.requests,
        "timeouts": bounds.timeouts,
        "crashes": bounds.crashes,
        "clock-read": clock,
        "choices-left-out": gambled,
    })
}
