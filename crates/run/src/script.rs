//! What is asked of a scenario whose protocol is a script: its design, its warnings, what it printed, and the same scenario
//! with another script.

use crate::capabilities::Capabilities;
use crate::catalogue::{self, SCRIPT};
use crate::check::{Unplayable, check, check_interventions};
use crate::exam;
use crate::model::{Code, Scenario, Workload};
use crate::problem::Problem;
use crate::session::{Recorded, Session};
use netsplit_histories::transactions::Isolation;
use netsplit_histories::verdict::Level;
use netsplit_protocols::any::AnyWorld;
use netsplit_protocols::script;
use netsplit_script::durable_memory;
use netsplit_sim::{Bilingual, EventId, Span, told};
use std::slice;
use std::sync::Arc;

pub use script::{ABOUT, Design, PRINTED, Setting, SourceLine};

/// The script that a scenario runs: its own, or that of an entry of the catalogue. Nothing if it has a mistake.
pub fn design(scenario: &Scenario) -> Option<Arc<Design>> {
    catalogue::design(&scenario.protocol, scenario.script())
}

/// The same run with the script in the scenario, if its protocol is an entry of the catalogue that is written as one.
pub fn editable(scenario: &Scenario) -> Option<Scenario> {
    let system = script::systems::find(&scenario.protocol)?;
    let code = Code::Script { text: Some(system.script.to_owned()), exam: None };
    Some(Scenario { name: String::new(), protocol: SCRIPT.to_owned(), code, ..scenario.clone() })
}

/// The kinds of faults at each level of a scenario's exam. None if it has no exam, or one with a mistake.
pub fn levels(scenario: &Scenario) -> Vec<&'static [&'static str]> {
    scenario.exam().and_then(|exam| script::design(exam).ok()).map(|exam| exam.levels.clone()).unwrap_or_default()
}

/// The time within which a scenario's script promises to answer a request, with the scenario's settings.
pub fn answers_within(scenario: &Scenario) -> Option<Span> {
    script::answers_within(&*design(scenario)?, |name| scenario.config.get(name).cloned().map(Into::into))
}

/// Why it means nothing if the checks of a scenario's script or exam hold: one asks what is durable of a `memory` variable.
pub fn blind_check(scenario: &Scenario) -> Option<Bilingual> {
    let script = design(scenario)?;
    let first = |checks: &Design| {
        let mistake = durable_memory(checks, &script).into_iter().next()?;
        Some((mistake.place(&checks.text).0, mistake.what))
    };
    if let Some((line, what)) = first(&script) {
        return Some(told!(
            [what],
            "a check reads `durable` in line {line} of the script, but {what}",
            "检查在脚本第 {line} 行读取 `durable`，但 {what}"
        ));
    }
    let (line, what) = first(&*exam::design(scenario)?)?;
    Some(told!(
        [what],
        "a check reads `durable` in line {line} of the exam, but {what}",
        "检查在考题第 {line} 行读取 `durable`，但 {what}"
    ))
}

/// The strongest isolation of transactions that a scenario's script promises.
pub fn isolation(scenario: &Scenario) -> Option<Isolation> {
    let design = design(scenario)?;
    Isolation::ALL.into_iter().rfind(|isolation| design.promises.contains(&isolation.name()))
}

/// All consistency models that a scenario's script promises, the strongest first. Those of an exam take their place, but causal
/// convergence stands beside any model, so it counts if either promises it.
pub fn promised_models(scenario: &Scenario) -> Vec<Level> {
    let designs: Vec<_> = exam::design(scenario).into_iter().chain(design(scenario)).collect();
    let has = |design: &Design, level: Level| design.promises.contains(&level.name());
    let decisive = designs.iter().find(|design| Level::USUAL.into_iter().any(|level| has(design, level)));
    let is_promised = |level: &Level| match level {
        Level::CausalConvergence => designs.iter().any(|design| has(design, *level)),
        _ => decisive.is_some_and(|design| has(design, *level)),
    };
    Level::ALL.into_iter().filter(is_promised).collect()
}

/// What a script printed in an event, or a program wrote to its standard error. The cursor must be right after it.
pub fn printed(session: &dyn Session, event: EventId) -> Vec<String> {
    match session.recorded() {
        Recorded::Run(recording) if may_print(session, event) => output(session, recording.world(), event),
        _ => Vec::new(),
    }
}

/// What a script printed in some recorded events, given in order, wherever the cursor is. Those that printed nothing are
/// left out. It replays the run from a checkpoint, if one of them [may have printed](may_print).
pub fn printed_in(session: &dyn Session, events: &[EventId]) -> Vec<(EventId, Vec<String>)> {
    let wanted: Vec<EventId> = events.iter().copied().filter(|event| may_print(session, *event)).collect();
    let mut all = Vec::new();
    if let (Recorded::Run(recording), Some((first, last))) = (session.recorded(), wanted.first().zip(wanted.last())) {
        recording.watch(first.0..last.0 + 1, &mut |event, world| {
            all.extend(wanted.contains(&event).then(|| (event, output(session, world, event))));
        });
    }
    all.retain(|(_, texts)| !texts.is_empty());
    all
}

/// Whether an event ran a line with `print` in it. Few do, and only for those is the node's state worth a look.
pub fn may_print(session: &dyn Session, event: EventId) -> bool {
    let Recorded::Run(recording) = session.recorded() else { return false };
    let mut lines = session.trace().lines_of(event);
    if let Some(design) = script::running_design(recording) {
        return lines.any(|line| script::line_prints(&design, line));
    }
    let has_stderr = Capabilities::of_protocol(&session.scenario().protocol).needs_runtime;
    has_stderr && lines.any(netsplit_program::line_prints)
}

/// What the node of an event has printed, in the world right after it.
fn output(session: &dyn Session, world: &dyn AnyWorld, event: EventId) -> Vec<String> {
    let node = session.trace().event(event).and_then(|row| row.somewhere());
    let state = node.and_then(|node| world.volatile(node)).map(|state| crate::state::tree(state, session.names()));
    let texts = state.as_ref().and_then(|state| state.get(PRINTED)?.as_array()).into_iter().flatten();
    texts.filter_map(|text| text.as_str().map(str::to_owned)).collect()
}

/// The scenario with another script, without what that has no place for: the first one's requests, roles,
/// invariants, kinds of nodes, settings and bugs. An exercise stays whole, since its grade depends on all of that.
///
/// # Errors
/// The script has a mistake, or does not fit the exercise.
pub fn with_other_script(scenario: &Scenario, script: &str) -> Result<Scenario, Unplayable> {
    if !levels(scenario).is_empty() {
        let whole = exam::with_requests(scenario).with_script(script);
        return check(&whole).map(|_| whole);
    }
    let mut whole = scenario.clone().with_script(script);
    if let Some(design) = design(&whole) {
        whole.nodes.retain(|part, _| design.kinds().any(|kind| kind == part));
        whole.bugs.retain(|name| design.bugs().any(|bug| bug == name));
        whole.config.retain(|name, _| design.settings.iter().any(|setting| setting.name == name));
        whole = crate::start_table::fitted(whole);
    }
    let bare = Scenario { timeline: Vec::new(), workload: Vec::new(), expect: Vec::new(), ..whole.clone() };
    let about = check(&bare)?;
    let fits = |workload: &Workload| check(&Scenario { workload: vec![workload.clone()], ..bare.clone() }).is_ok();
    let fitting = |workload: Workload| {
        let alone = |op| Workload { ops: vec![op], ..workload.clone() };
        let ops: Vec<_> = workload.ops.iter().filter(|op| fits(&alone((*op).clone()))).cloned().collect();
        (!ops.is_empty()).then_some(Workload { ops, ..workload })
    };
    let Scenario { mut timeline, workload, mut expect, .. } = whole;
    timeline.retain(|planned| check_interventions(&bare, about, slice::from_ref(planned)).is_ok());
    let workload = workload.into_iter().filter_map(fitting).collect();
    expect.retain(|expected| check(&Scenario { expect: vec![expected.clone()], ..bare.clone() }).is_ok());
    Ok(Scenario { timeline, workload, expect, ..bare })
}

/// What in a scenario's script or exam can run and is hardly meant, each with its place there.
pub fn warnings(scenario: &Scenario) -> Vec<Unplayable> {
    let mut found = Vec::new();
    for (setting, text) in [(SCRIPT, scenario.script()), ("exam", scenario.exam())] {
        for mut warning in script::warnings(text.unwrap_or_default()) {
            warning.setting = setting;
            found.push(Unplayable::new(Problem::Impossible(warning)).within(setting).within("config"));
        }
    }
    found
}
