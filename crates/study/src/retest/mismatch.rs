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
    if let Some((_, name)) = old.names().iter().enumerate().find(|(id, name)| new.names().get(*id) != Some(name)) {
        return Some((
            0,
            told!(
                "the changed code has other nodes, and {name} is not in its place",
                "修改后的代码节点不同，{name} 不在原来的位置"
            ),
        ));
    }
    let before = Code::of(old.scenario(), old.scenario());
    let after = Code::of(new.scenario(), old.scenario());
    let is_gone = |name: &str| before.names(name) && !after.names(name);
    let old_tags: BTreeSet<_> = tags_of(old).chain(before.tags.clone()).collect();
    let new_tags = &outcome.tags | &after.tags;
    // A fix may keep a message from being sent. But if its name is gone, or another has come, it may only be renamed.
    let has_further_tag = new_tags.difference(&old_tags).any(|tag| !before.names(tag));
    let is_own_code = before.source.is_some() || Capabilities::of(old.scenario()).needs_runtime;
    let is_renamed =
        |tag| is_own_code && old_tags.contains(tag) && !new_tags.contains(tag) && (has_further_tag || is_gone(tag));
    for (index, step) in steps.list.iter().enumerate() {
        let text = match &step.action {
            Action::Intervention(what, None) if new.validate(what).is_err() => {
                let name = step.request().map_or(what.name(), names::name_of);
                told!("the changed code does not take this `{name}`", "修改后的代码不接受这个 `{name}`")
            }
            Action::Arrival(message, _) | Action::Intervention(_, Some(message)) if is_renamed(message.kind.tag) => {
                let tag = message.kind.tag;
                told!(
                    "the find has a message `{tag}`, and the changed code sends none",
                    "原运行有 `{tag}` 消息，而修改后的代码不发送它"
                )
            }
            Action::Timeout(timeout) if step.entry().is_some() && is_gone(timeout.name) => {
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
    if before.answers > 0 && after.answers == 0
        || !before.tags.is_empty() && after.tags.is_empty() && after.answers == 0
    {
        let first = steps.places(|step| step.request().is_some()).first().copied().unwrap_or(0);
        return Some((
            first,
            told!("the changed code serves nobody, even without faults", "即使没有故障，修改后的代码也不提供任何服务"),
        ));
    }
    (!outcome.has_ended).then(|| {
        (
            last,
            told!(
                "the runs of the changed code have far more events, and none has ended",
                "修改后代码的运行事件多得多，没有一次运行结束"
            ),
        )
    })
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
        let mut words = lines.flat_map(|line| {
            line.split("//").next().unwrap_or(line).split(|it: char| !it.is_alphanumeric() && it != '_')
        });
        words.any(|word| word == name)
    }
}
