//! Tells a fix from code that a find no longer fits. Both make the failure go away: so does deleting the invariant, renaming the
//! message that a fault was to hit, or answering nobody.

use super::search::{Outcome, tags_of};
use crate::flaws::FlawKind;
use crate::sweep::steps::{Action, Steps};
use netsplit_run::internal::{Capabilities, held};
use netsplit_run::{Scenario, Session, names, open_to_judge, program, script};
use netsplit_sim::{Bilingual, Intervention, Shape, Span, told};
use std::collections::BTreeSet;

/// A run without faults plays at most this many events.
const MOST_EVENTS: u32 = 100_000;

/// The first step that the changed code has no place for, and why. `new` is any run of that code.
pub(super) fn find(
    old: &dyn Session,
    new: &dyn Session,
    steps: &Steps,
    flaw: &FlawKind,
    outcome: &Outcome,
) -> Option<(usize, Bilingual)> {
    if let Some(refused) = refused_step(old, new, steps) {
        return Some(refused);
    }
    let last = steps.end().saturating_sub(1);
    if !still_promises(old, new, flaw) {
        return Some((
            last,
            told!(
                "the find breaks a promise that the changed code does not make",
                "原运行破坏的承诺，修改后的代码已不再作出"
            ),
        ));
    }
    let before = Code::of(old.scenario(), old.scenario());
    let after = Code::of(new.scenario(), old.scenario());
    let has_fallen_silent = !before.tags.is_empty() && after.tags.is_empty();
    if after.answers == 0 && (before.answers > 0 || has_fallen_silent) {
        let first = steps.places(|step| step.request().is_some()).first().copied().unwrap_or(0);
        return Some((
            first,
            told!("the changed code serves nobody, even without faults", "即使没有故障，修改后的代码也不提供任何服务"),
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
    let is_own_code = before.source.is_some() || Capabilities::of(old.scenario()).needs_runtime;
    if is_own_code { renamed_step(old, steps, [&before, &after], outcome) } else { None }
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
            && new.validate(what).is_err()
        {
            let name = step.request().map_or(what.name(), names::name_of);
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
    [before, after]: [&Code; 2],
    outcome: &Outcome,
) -> Option<(usize, Bilingual)> {
    let is_gone = |name: &str| before.names(name) && !after.names(name);
    let old_tags: BTreeSet<_> = tags_of(old).chain(before.tags.clone()).collect();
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

fn still_promises(old: &dyn Session, new: &dyn Session, flaw: &FlawKind) -> bool {
    let has = |run: &dyn Session, name: &str| run.about().invariants.iter().any(|it| it.name == name);
    match flaw {
        FlawKind::Invariant(name) => has(new, name) || !has(old, name),
        FlawKind::Consistency(level) => new.promise() == Some(*level),
        FlawKind::ScriptIsolation(isolation) => script::isolation(new.scenario()) == Some(*isolation),
        FlawKind::Deadlock => script::answers_within(new.scenario()).is_some(),
        _ => true,
    }
}

/// One version of the code, and what it does with a find's requests alone.
#[derive(Default)]
struct Code {
    /// Nothing if it is compiled.
    source: Option<String>,
    /// The types of the messages between its nodes.
    tags: BTreeSet<&'static str>,
    /// The number of requests that it answers.
    answers: usize,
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
        let messages = || run.trace().messages_in(0..u32::MAX).map(|(_, message)| message);
        code.tags = tags_of(&*run).collect();
        code.answers = match program::test_of(scenario) {
            Some(test) => {
                messages().filter(|it| it.tag.shape == Shape::Client && u32::from(it.name.from.0) < test.nodes).count()
            }
            None => run.history().iter().filter(|op| op.answer.is_some()).count(),
        };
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
