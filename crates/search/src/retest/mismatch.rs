//! Tells a fix from code that a find no longer fits. Both make the failure go away: so does deleting the invariant, renaming the
//! message that a fault was to hit, or answering nobody.
//!
//! A find cannot be followed if the changed code lacks one of its nodes or requests, or the check that it broke, or if
//! one of its messages or timers is gone and another has come. The same holds if the code never serves one of its kinds
//! of request, if its runs grow twenty times as long, or if a script's nodes come to the same state as before, so that
//! only the check has changed.

use super::outcome::{Outcome, tags_of};
use crate::hunt::successes::served;
use netsplit_analysis::flaws::{ANSWERED, Flaw, promised_models};
use netsplit_analysis::steps::{Action, Steps};
use netsplit_run::names::request_name;
use netsplit_run::program::held;
use netsplit_run::{Capabilities, Scenario, Session, Tree, open_to_judge, script};
use netsplit_script::script::NO_MISTAKES;
use netsplit_sim::{Bilingual, Intervention, Span, told};
use netsplit_text::CollectSet;
use std::collections::BTreeSet;

/// A run without faults plays at most this many events.
const MOST_EVENTS: u32 = 100_000;

/// The first step that the changed code has no place for, and why. `new` is any run of that code.
pub(super) fn find(
    old: &dyn Session,
    new: &dyn Session,
    steps: &Steps,
    flaw: &Flaw,
    outcome: &Outcome,
) -> Option<(usize, Bilingual)> {
    if let Some(refused) = refused_step(old, new, steps) {
        return Some(refused);
    }
    let last = steps.end().saturating_sub(1);
    if let Some(doubt) = &outcome.doubt {
        return Some((last, doubt.clone()));
    }
    if let Some(unshown) = outcome.unjudged.iter().flatten().find(|it| *flaw == Flaw::Invariant(it.invariant)) {
        return Some((last, unshown.why.clone()));
    }
    if let Some(name) = missing_promise(old, new, flaw) {
        return Some((
            last,
            told!(
                "the find violates `{name}`, which the changed code does not check",
                "原运行破坏了 `{name}`，而修改后的代码不再检查它"
            ),
        ));
    }
    if !outcome.has_ended {
        return Some((
            last,
            told!(
                "the runs of the changed code have far more events, and none has ended",
                "修改后代码的运行事件多得多，没有一次运行结束"
            ),
        ));
    }
    // Nobody has edited a built-in protocol.
    let can = Capabilities::of(old.scenario());
    if !can.can_edit_source && !can.needs_runtime {
        return None;
    }
    let codes = [old, new].map(|run| Code::of(run.scenario(), old.scenario()));
    unserved_step(steps, &codes, outcome).or_else(|| renamed_step(old, steps, &codes, outcome))
}

/// The first request of a name that the old code serves, and the changed code never does.
fn unserved_step(steps: &Steps, [before, after]: &[Code; 2], outcome: &Outcome) -> Option<(usize, Bilingual)> {
    for (index, step) in steps.list.iter().enumerate() {
        if let Some(name) = step.request().map(request_name)
            && before.served.contains(name)
            && !after.served.contains(name)
            && !outcome.served.contains(name)
        {
            return Some((
                index,
                told!(
                    "the changed code serves no `{name}`, even without faults",
                    "即使没有故障，修改后的代码也不处理任何 `{name}` 请求"
                ),
            ));
        }
    }
    let is_silent =
        !before.tags.is_empty() && after.tags.is_empty() && outcome.tags.is_empty() && outcome.served.is_empty();
    is_silent.then(|| (0, told!("the changed code sends and serves nothing", "修改后的代码既不发送消息，也不处理请求")))
}

/// The first step that names a node or a request which the changed code lacks.
fn refused_step(old: &dyn Session, new: &dyn Session, steps: &Steps) -> Option<(usize, Bilingual)> {
    if let Some((_, name)) = old.names().iter().enumerate().find(|(id, name)| new.names().get(*id) != Some(name)) {
        return Some((
            0,
            told!(
                "the changed code has other nodes, and {name} is not in its place",
                "修改后的代码节点不同，{name} 不在原来的位置"
            ),
        ));
    }
    for (index, step) in steps.list.iter().enumerate() {
        if let Action::Intervention(what, None) = &step.action
            && (new.validate(what).is_err()
                || step.request().is_some_and(|op| parameters(old, op) != parameters(new, op)))
        {
            let name = step.request().map_or(what.name(), request_name);
            return Some((
                index,
                told!("the changed code does not take this `{name}`", "修改后的代码不接受这个 `{name}`"),
            ));
        }
    }
    None
}

/// The first step whose message or timer seems to have another name.
fn renamed_step(
    old: &dyn Session,
    steps: &Steps,
    [before, after]: &[Code; 2],
    outcome: &Outcome,
) -> Option<(usize, Bilingual)> {
    let is_gone = |name: &str| before.names(name) && !after.names(name);
    let old_tags: BTreeSet<_> = tags_of(old).chain(before.tags.clone()).collect_set();
    let new_tags = &outcome.tags | &after.tags;
    let has_further_timer = outcome.timers.iter().any(|name| !before.names(name) && after.names(name));
    // A fix may keep a message from being sent. But if another type has come instead, it may only be renamed.
    let mut renamed = &old_tags - &new_tags;
    renamed.retain(|tag| new_tags.difference(&old_tags).any(|other| is_gone(tag) || !before.names(other)));
    for (index, step) in steps.list.iter().enumerate() {
        let text = match &step.action {
            Action::Arrival(message, _) | Action::Intervention(_, Some(message))
                if renamed.contains(message.kind.tag) =>
            {
                let tag = message.kind.tag;
                told!(
                    "the find has a message `{tag}`, and the changed code sends none",
                    "原运行有 `{tag}` 消息，而修改后的代码不发送它"
                )
            }
            Action::Timeout(timeout) if is_gone(timeout.name) && (has_further_timer || step.entry().is_some()) => {
                let name = timeout.name;
                told!(
                    "the find has a timer `{name}`, and the changed code has none",
                    "原运行有定时器 `{name}`，而修改后的代码没有"
                )
            }
            _ => continue,
        };
        return Some((index, text));
    }
    None
}

/// The names of the parameters that some code takes in a request.
fn parameters(run: &dyn Session, request: &Tree) -> BTreeSet<&'static str> {
    let forms = run.about().ops.iter().filter(|form| form.name == request_name(request));
    forms.flat_map(|form| form.fields).map(|field| field.name).collect()
}

/// The name of the invariant or promise that the find violates, if the changed code lacks it.
fn missing_promise(old: &dyn Session, new: &dyn Session, flaw: &Flaw) -> Option<&'static str> {
    let has = |run: &dyn Session, name: &str| run.about().invariants.iter().any(|it| it.name == name);
    match *flaw {
        Flaw::Invariant(name) if has(old, name) && !has(new, name) => Some(name),
        Flaw::Consistency(level) if !promised_models(new).contains(&level) => Some(level.name()),
        Flaw::ScriptIsolation(isolation) if script::isolation(new.scenario()) != Some(isolation) => {
            Some(isolation.name())
        }
        Flaw::Deadlock | Flaw::Invariant(ANSWERED)
            if script::answers_within(old.scenario()).is_some() && script::answers_within(new.scenario()).is_none() =>
        {
            Some(ANSWERED)
        }
        _ => None,
    }
}

/// One version of the code, and what it does with a find's requests alone.
#[derive(Default)]
struct Code {
    /// Nothing if it is compiled.
    source: Option<String>,
    /// The types of the messages between its nodes.
    tags: BTreeSet<&'static str>,
    /// The names of the requests that it serves.
    served: BTreeSet<String>,
}

impl Code {
    fn of(scenario: &Scenario, find: &Scenario) -> Code {
        let source = scenario.script().or(held::source(scenario)).map(str::to_owned);
        let mut code = Code { source, ..Code::default() };
        let mut calm =
            Scenario { timeline: find.timeline.clone(), until: find.until + Span::secs(10), ..scenario.clone() };
        calm.timeline.retain(|planned| matches!(planned.what, Intervention::Invoke(..)));
        let Ok(mut run) = open_to_judge(calm) else { return code };
        run.advance(run.scenario().until, MOST_EVENTS);
        code.tags = tags_of(&*run).collect();
        code.served = served(&*run);
        code
    }

    /// Whether its source has a name, outside comments.
    fn names(&self, name: &str) -> bool {
        let lines = self.source.iter().flat_map(|source| source.lines());
        let is_letter = |it: char| it.is_alphanumeric() || it == '_';
        lines.filter_map(|line| line.split("//").next()).any(|code| {
            code.match_indices(name)
                .any(|(at, _)| !code[..at].ends_with(is_letter) && !code[at + name.len()..].starts_with(is_letter))
        })
    }
}

/// The last step, if a script's nodes do exactly what they did, and so only its check can have changed. `new` is the find's timeline
/// with the changed code.
pub(super) fn weaker_check(old: &dyn Session, new: &mut dyn Session, steps: &Steps) -> Option<(usize, Bilingual)> {
    // Only a script brings its own checks.
    let can = Capabilities::of(old.scenario());
    if !can.can_edit_source || can.needs_runtime {
        return None;
    }
    let name = old.violations().first()?.invariant;
    new.advance(old.cursor().time, old.cursor().events);
    let states = |run: &dyn Session| run.nodes().iter().map(|node| run.state(node.id)).collect::<Vec<_>>();
    let is_same = new.cursor() == old.cursor()
        && states(new) == states(old)
        && new.in_flight() == old.in_flight()
        && new.history() == old.history();
    let text = told!(
        "the nodes are in the same state as before, so only the check `{name}` has changed",
        "各节点的状态与原来相同，因此改变的只是检查 `{name}`"
    );
    (is_same && name != NO_MISTAKES)
        .then(|| (steps.list.iter().rposition(|step| step.event.0 < old.cursor().events).unwrap_or(0), text))
}
