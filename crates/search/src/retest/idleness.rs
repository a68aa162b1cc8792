//! Tells a fix from an edit that makes the code idle, by what the nodes get done.
//!
//! Lines cannot tell that: a right fix may delete one, or leave a branch dead. So both versions play the same few runs, first without
//! faults and then with them. What the old code does in runs that hold, the new code must do in some run: serve each request, and give
//! the checks the changes and values that they look for.
//!
//! What only faults bring about may be a symptom of the bug. So its loss counts only if the edit does nothing but stop code.

use super::activity::Activity;
use super::difference::variables;
use super::near::failing_run;
use super::outcome::{open, tags_of};
use super::{old_checks, setups};
use crate::hunt::successes::served;
use crate::sweep::storm::generate;
use netsplit_analysis::replay::{Judge, first_flaw};
use netsplit_program::invariant_conditions;
use netsplit_protocols::any::Seen;
use netsplit_run::{Capabilities, Recorded, Scenario, Session, script, sometimes};
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, Intervention, InterventionKind, NodeId, Span};
use netsplit_text::CollectSet;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::{ControlFlow, Range};

/// The old code plays this many seeds without faults, and this many with them. A program's runs cost more, and it plays a third.
const CALM_SEEDS: u64 = 6;
const FAULTY_SEEDS: u64 = 18;
/// A run of the old code is cut off after this many events.
const MOST_EVENTS: u32 = 2_000;
/// An activity counts if this many runs of the old code show it. The new code might miss a rarer one by chance.
const LEAST_RUNS: usize = 2;
/// Before an activity is called lost, the new code gets this many times the seeds and the events, and runs that are this much longer.
const PATIENCE: u32 = 4;
const MORE_TIME: Span = Span::secs(300);

/// What the code of a find gets done, and the changed code does not. `only_stops` says whether the edit does nothing but stop code.
pub(super) fn lost(find: &Scenario, changed: &Scenario, only_stops: bool) -> Vec<Activity> {
    // Nobody has edited a built-in protocol, or a script whose bug is switched off.
    let is_program = Capabilities::of(find).needs_runtime;
    let is_built_in = !Capabilities::of(find).can_edit_source;
    if !is_program && find.script() == changed.script() && (is_built_in || find.bugs != changed.bugs) {
        return Vec::new();
    }
    // With a further `sometimes`, the author has said what must still happen.
    let is_bare_stop = only_stops && sometimes::declared(changed).len() <= sometimes::declared(find).len();
    let (usual, mut wanted) = of_old_code(find);
    let (before_failure, at_failure) = of_find(find);
    // A retry is rare, and may end in the failure every time. Then only the find shows it.
    wanted.extend(before_failure.into_iter().filter(|activity| matches!(activity, Activity::SendsAtTimeout(_))));
    wanted.retain(|activity| match activity {
        Activity::StartsAs(..) | Activity::Spreads(_) | Activity::SendsAtTimeout(_) => is_bare_stop,
        Activity::Asserts(_) => only_stops,
        // A check of a bound looks in one direction.
        Activity::Rises(_) | Activity::Falls(_) => usual.contains(activity) && at_failure.contains(activity),
        // A program has no lines to compare.
        _ => usual.contains(activity) || only_stops || is_program,
    });

    let old_requests = requests(find);
    let (calm, faulty) = runs(changed, PATIENCE.into());
    let longer = Vec::from_iter(calm.iter().take(CALM_SEEDS as usize).map(|run| (run.until + MORE_TIME, run)));
    let as_they_are = [changed].into_iter().chain(&calm).chain(&faulty).map(|run| (run.until, run, MOST_EVENTS));
    let longer = longer.into_iter().map(|(until, run)| (until, run, PATIENCE * MOST_EVENTS));
    for (until, scenario, most_events) in as_they_are.chain(longer) {
        if wanted.is_empty() {
            break;
        }
        let Some(mut run) = open(scenario) else { continue };
        run.advance(until, most_events);
        let checks = Checks::of(&*run);
        let done = activities(&*run, &checks, run.trace().len());
        wanted.retain(|activity| !done.contains(activity) && !is_replaced(activity, &done, &checks, &old_requests));
    }
    // A variable that never changes takes no value either.
    let is_implied = |activity: &&Activity| match activity {
        Activity::Becomes(name, _) | Activity::Rises(name) | Activity::Falls(name) | Activity::Spreads(name) => {
            wanted.contains(&Activity::Changes(name.clone()))
        }
        _ => false,
    };
    wanted.iter().filter(|activity| !is_implied(activity)).cloned().collect()
}

/// Whether the edit has renamed what an activity is about, and a run has `done` something in its place.
fn is_replaced(activity: &Activity, done: &BTreeSet<Activity>, checks: &Checks, old_requests: &[&str]) -> bool {
    let is_renamed = match activity {
        Activity::Serves(name) => {
            let is_new =
                |other: &Activity| matches!(other, Activity::Serves(it) if !old_requests.contains(&it.as_str()));
            return !checks.requests.contains(&name.as_str()) && done.iter().any(is_new);
        }
        Activity::Changes(name) | Activity::Rises(name) | Activity::Falls(name) | Activity::Spreads(name) => {
            !checks.reads(name)
        }
        Activity::Becomes(name, value) | Activity::StartsAs(name, value) => !checks.reads(name) || !checks.names(value),
        Activity::SendsMessage(tag) => return !checks.reads(tag),
        Activity::Sends | Activity::SendsAtTimeout(_) | Activity::Asserts(_) => false,
    };
    is_renamed && (checks.words.is_empty() || done.iter().any(|other| matches!(other, Activity::Changes(_))))
}

/// What the old code gets done in runs that hold: without faults, and at all.
fn of_old_code(find: &Scenario) -> (BTreeSet<Activity>, BTreeSet<Activity>) {
    let (calm, faulty) = runs(find, 1);
    let (mut all, failing): (Vec<_>, Vec<_>) = calm.iter().filter_map(played).partition(|(holds, _)| *holds);
    // Code that fails as soon as it has work shows that work only before its failure. But a change there may be the bug's first sign.
    let is_work = |activity: &Activity| matches!(activity, Activity::Serves(_) | Activity::Changes(_));
    let has_worked = all.iter().any(|(_, done)| done.iter().any(is_work));
    for (holds, mut done) in failing {
        done.retain(|it| !has_worked || matches!(it, Activity::Serves(_) | Activity::Rises(_) | Activity::Falls(_)));
        all.push((holds, done));
    }
    let usual = recurring(&all);
    all.extend(faulty.iter().filter_map(played).filter(|(holds, _)| *holds));
    (usual, recurring(&all))
}

/// What the find gets done before the event at which it fails, and what that event does to the variables.
fn of_find(find: &Scenario) -> (BTreeSet<Activity>, BTreeSet<Activity>) {
    let Ok((run, _)) = failing_run(find) else { return Default::default() };
    let (checks, mut at_failure) = (Checks::of(&*run), BTreeSet::new());
    let end = run.violations().first().map_or(run.trace().len(), |violation| violation.event.0);
    add_changes(&*run, &checks, end..run.trace().len().min(end + 1), &mut at_failure);
    (activities(&*run, &checks, end), at_failure)
}

/// Whether a run holds, and what it gets done before any failure.
fn played(scenario: &Scenario) -> Option<(bool, BTreeSet<Activity>)> {
    let mut run = open(scenario)?;
    let (failure, _) = first_flaw(&mut *run, MOST_EVENTS, Judge::Everything);
    let end = failure.as_ref().map_or(run.trace().len(), |(event, _)| event.0);
    Some((failure.is_none(), activities(&*run, &Checks::of(&*run), end)))
}

fn recurring(runs: &[(bool, BTreeSet<Activity>)]) -> BTreeSet<Activity> {
    let all = runs.iter().flat_map(|(_, done)| done);
    all.filter(|it| runs.iter().filter(|(_, done)| done.contains(it)).count() >= LEAST_RUNS).cloned().collect()
}

/// The runs without faults and those with them, for a find with either code. `times` multiplies the seeds.
fn runs(find: &Scenario, times: u64) -> (Vec<Scenario>, Vec<Scenario>) {
    let Some(base) = setups::setups(find, None).pop().map(|setup| setup.scenario) else { return Default::default() };
    let seeds = |count: u64| 0..times * if Capabilities::of(find).needs_runtime { count / 3 } else { count };
    let without_faults = |mut run: Scenario| {
        run.timeline.retain(|planned| matches!(planned.what, Intervention::Invoke(..)));
        Scenario { link: base.link, disk: base.disk, expect: Vec::new(), ..run }
    };
    // A sweep may never draw the find's own requests.
    let own = |seed| without_faults(Scenario { seed, until: find.until + Span::secs(10), ..find.clone() });
    let drawn = seeds(CALM_SEEDS).map(|seed| without_faults(generate(&base, seed)));
    let calm = (0..LEAST_RUNS as u64).map(own).chain(drawn).collect();
    (calm, seeds(FAULTY_SEEDS).map(|seed| generate(&base, seed)).collect())
}

fn requests(scenario: &Scenario) -> Vec<&'static str> {
    open(scenario).iter().flat_map(|run| run.about().ops).map(|form| form.name).collect()
}

/// What the checks of some code look at.
struct Checks {
    /// The names and texts in them.
    words: BTreeSet<String>,
    requests: Vec<&'static str>,
}

impl Checks {
    fn of(run: &dyn Session) -> Checks {
        let scenario = run.scenario();
        let mut words = BTreeSet::new();
        if let Some(design) = script::design(scenario) {
            words = old_checks::words_of_checks(&design.text);
            // A script without any promise can only make a mistake, in any of its variables.
            if design.invariants.is_empty() && run.promise().is_none() && scenario.exam().is_none() {
                let names = design.disk.names.iter().chain(design.memory.names);
                words.extend(names.map(|name| name.to_string()));
            }
        } else if let Recorded::Run(recording) = run.recorded() {
            for condition in invariant_conditions(recording) {
                let is_gap = |sign: char| !sign.is_alphanumeric() && !"_-".contains(sign);
                words.extend(condition.split(is_gap).filter(|it| !it.is_empty()).map(str::to_owned));
            }
        }
        Checks { words, requests: run.about().ops.iter().map(|form| form.name).collect() }
    }

    fn reads(&self, variable: &str) -> bool {
        self.words.contains(variable)
    }

    /// Whether they can ask for a value, which is written as in a script.
    fn names(&self, value: &str) -> bool {
        matches!(value, "true" | "false") || self.words.contains(value.trim_matches('"'))
    }

    /// The truth values and the named texts in a variable.
    fn values_in(&self, value: &Value, found: &mut BTreeSet<String>) {
        match value {
            Value::Bool(_) => _ = found.insert(value.to_string()),
            Value::String(text) if self.words.contains(text) => _ = found.insert(value.to_string()),
            Value::Array(items) => items.iter().for_each(|item| self.values_in(item, found)),
            Value::Object(fields) => fields.values().for_each(|field| self.values_in(field, found)),
            _ => {}
        }
    }
}

/// What a run gets done before the event `end`.
fn activities(run: &dyn Session, checks: &Checks, end: u32) -> BTreeSet<Activity> {
    let mut done = served(run).into_iter().map(Activity::Serves).collect_set();
    if !checks.words.is_empty() {
        add_changes(run, checks, 0..end, &mut done);
        done.extend(tags_of(run).next().map(|_| Activity::Sends));
        let sent = run.trace().messages_in(0..run.trace().sent_before(end)).map(|(_, message)| message.tag.name);
        done.extend(sent.filter(|tag| checks.reads(tag)).map(Activity::SendsMessage));
    }
    let Some(design) = script::design(run.scenario()) else { return done };
    let trace = run.trace();
    let mut lines = BTreeSet::new();
    for (event, row) in trace.events_in(0..end) {
        lines.extend(trace.lines_of(event));
        if let What::Timer(timer) = row.what
            && trace.sent_by(event).next().is_some()
        {
            done.insert(Activity::SendsAtTimeout(timer));
        }
    }
    for line in lines.into_iter().filter_map(|line| design.lines.get(usize::from(line))) {
        if old_checks::count_asserts(&line.text) > 0 {
            done.insert(Activity::Asserts(line.block.split('(').next().unwrap_or_default().trim().to_owned()));
        }
    }
    done
}

/// Adds what some events do to the variables that the checks read.
fn add_changes(run: &dyn Session, checks: &Checks, events: Range<u32>, done: &mut BTreeSet<Activity>) {
    let Recorded::Run(recording) = run.recorded() else { return };
    let faults = run.trace().faults().iter().filter(|fault| fault.kind != InterventionKind::Invoke);
    // A crash resets variables, and that is no work of the code.
    let faults: BTreeSet<EventId> = faults.map(|fault| fault.event).collect_set();
    let mut states: BTreeMap<NodeId, Value> = BTreeMap::new();
    let mut first_nodes: BTreeMap<String, NodeId> = BTreeMap::new();
    recording.review(0..events.end, &mut |seen| {
        let Seen::Over(event, world) = seen else { return ControlFlow::Continue(()) };
        let Some(node) = run.trace().event(event).and_then(|row| row.somewhere()) else {
            return ControlFlow::Continue(());
        };
        let before = states.insert(node, variables(run, world, node)).filter(|_| !faults.contains(&event));
        if event.0 < events.start {
            return ControlFlow::Continue(());
        }
        for (name, new) in states[&node].as_object().into_iter().flatten().filter(|(name, _)| checks.reads(name)) {
            let (mut had, mut has) = (BTreeSet::new(), BTreeSet::new());
            if run.trace().event(event).is_some_and(|row| row.what == What::Boot) {
                checks.values_in(new, &mut has);
                done.extend(has.into_iter().map(|value| Activity::StartsAs(name.clone(), value)));
                continue;
            }
            let Some(old) = before.as_ref().and_then(|state| state.get(name)).filter(|old| *old != new) else {
                continue;
            };
            done.insert(Activity::Changes(name.clone()));
            if let Some((old, new)) = old.as_i64().zip(new.as_i64()) {
                done.insert(if old < new { Activity::Rises(name.clone()) } else { Activity::Falls(name.clone()) });
            }
            if *first_nodes.entry(name.clone()).or_insert(node) != node {
                done.insert(Activity::Spreads(name.clone()));
            }
            checks.values_in(old, &mut had);
            checks.values_in(new, &mut has);
            done.extend(has.difference(&had).map(|value| Activity::Becomes(name.clone(), value.clone())));
        }
        ControlFlow::Continue(())
    });
}
